"""A member and her deputy both attend. The deputy counts, and reads what is confidential, only under a ruling."""

import re
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal, Waiting
from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.sub_items import set_heading
from bot.services.console.commands import FinishItem, OpenItem, finish_item, open_item
from bot.services.console.steps import Stage
from bot.services.corrections.drafts import DraftVotes, draft_votes, save_attendance
from bot.services.meetings.attendance import NoteOthers, guest_key
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import NobodyDeclares, TakeItem, nobody_declares, take_item
from bot.services.participants import attendance
from bot.services.participants.confidentiality import decision_told, is_item_hidden
from storage.facts import ItemState, PresenceState
from storage.facts.record_corrections import AttendanceChange, SeatVote
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.services.meetings.helpers.one_line_each import (
    EXECUTIVE,
    OTHERS,
    S151,
    carry_by_hands,
    close,
    find_occupant,
    finish,
    name_s151,
    open_form,
    read_minutes,
    start,
)
from tests.support.services.alternates import naming
from tests.support.services.alternates.acting_here import acts
from tests.support.services.corrections.correcting import confirm, correct, draft, get_count, read
from tests.support.services.meeting_world import HELD, LEAD, add, called, here, look, matters, put
from tests.support.services.meeting_world import close as close_vote
from tests.support.services.participation.routes import Business, carry
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY, Query
from tests.support.services.write_up_world import audit, enter_motion, record_hands
from tests.support.views.papers.reading import find_list

DEPUTY = f"{EXECUTIVE}:{COLLEAGUE}"
TITLES = ("Beds", "Vans", "Rent")


async def prepare(world, *, has_seat=False, is_arranged=False, **item):
    """The partnership needs both partners (clause 4.2). The Council's one voter is replaced on Vans, item 4."""
    if has_seat:
        meeting = await name_s151(world, is_arranged=is_arranged)
    else:
        meeting, _ = await partners(world)
        scope = {"scope": "meeting", "meeting": meeting} if is_arranged else {}
        await naming.answer(world, await naming.name(world, by=COUNCIL, authority=True, **scope))
    items = [(await add(world, meeting, CHIEF, title=title, **item)).item for title in TITLES]
    business = Business(world, items[1], is_vote=False)
    assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
    return meeting, items


async def take(world, item):
    world.now += timedelta(minutes=5)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))


async def list_readable(world, items):
    return await world.look(lambda tx: [item for item in items if not is_item_hidden(tx, item, COLLEAGUE)])


@pytest.mark.parametrize(("has_seat", "days_late"), [(False, 0), (False, 3), (True, 0)])
async def test_both_are_ticked_and_the_deputy_counts_on_her_item_only(world, tmp_path, has_seat, days_late):
    meeting, items = await prepare(world, has_seat=has_seat, is_arranged=not days_late)
    world.now = HELD + timedelta(days=days_late)
    await start(world, meeting, *OTHERS, EXECUTIVE, S151 if has_seat else DEPUTY)
    accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=meeting))
    for title, item in zip(TITLES, items, strict=True):
        await take(world, item)
        assert await find_occupant(world, meeting, EXECUTIVE) == (COLLEAGUE if title == "Vans" else COUNCIL)
        assert (await open_form(world, meeting)).step.stage is not Stage.NOT_QUORATE
        if title == "Vans":
            decision = (await put(world, meeting, SECRETARY, item)).decision
            await carry_by_hands(world, decision)
            assert await get_count(world, decision) == ("carried", 2, 0)
        await finish(world, item)
    minutes = await close(world, meeting)
    assert ", for item 4" in find_list(minutes, "Present:" if has_seat else "In attendance:")
    assert "from item" not in minutes
    assert "The meeting was quorate (2 partners present, 2 required)." in minutes
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_arranged", [False, True])
async def test_she_reads_and_votes_on_no_other_confidential_business(world, is_arranged):
    meeting, items = await prepare(world, is_arranged=is_arranged, confidential="Commercial")
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    motions = []
    for title, item in zip(TITLES, items, strict=True):
        await take(world, item)
        wording = {"title": title, "text": f"That we pay for {title}.", "if_asked": "different"}
        motions.append((await put(world, meeting, CHIEF, item, **wording)).decision)
        assert isinstance(await world.vote(motions[-1], COLLEAGUE), Refusal) is (title != "Vans")
        assert set(await list_readable(world, items)) <= {items[1]}
        for voter in (FINANCE, COUNCIL):
            await world.vote(motions[-1], voter)
        await close_vote(world, motions[-1], CHIEF)
        await finish(world, item)
    await close(world, meeting)
    assert await list_readable(world, items) == [items[1]]
    stored = await world.look(lambda tx: [tx.decision(motion) for motion in motions])
    shown = await world.look(lambda tx: [row.id for row in stored if decision_told(tx, row, COLLEAGUE) is row])
    assert shown == [motions[1]]


async def test_a_ruling_on_a_heading_gives_her_its_parts(world):
    meeting, items = await prepare(world, confidential="Commercial")
    beds, vans, rent = items
    await world.store.run(lambda tx, _: set_heading(tx, tx.item(rent), tx.item(vans)), Query(act=world.act(CHIEF, "")))
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    await take(world, rent)
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    await take(world, beds)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
    assert await list_readable(world, items) == [vans, rent]


async def test_she_votes_on_a_heading_whose_motion_covers_her_part(world):
    meeting, (beds, vans, _) = await prepare(world)
    await world.store.run(lambda tx, _: set_heading(tx, tx.item(vans), tx.item(beds)), Query(act=world.act(CHIEF, "")))
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=meeting))
    await take(world, beds)
    assert (await open_form(world, meeting)).step.stage is not Stage.NOT_QUORATE
    decision = accepted(await put(world, meeting, SECRETARY, beds, covers=(vans,))).decision
    await carry_by_hands(world, decision)
    assert await get_count(world, decision) == ("carried", 2, 0)
    await finish(world, beds)
    assert ", for item" in find_list(await close(world, meeting), "In attendance:")


@pytest.mark.parametrize("has_come", [True, False])
async def test_a_deferral_is_put_down_to_the_quorum_only_if_she_was_not_there(world, has_come):
    meeting, (_, vans, _) = await prepare(world)
    await start(world, meeting, *OTHERS, EXECUTIVE, *([DEPUTY] if has_come else []))
    await take(world, vans)
    world.now += timedelta(minutes=5)
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=vans, outcome=ItemState.DEFERRED))
    await close(world, meeting)
    (entry,) = (entry for entry in (await look(world, meeting)).items if entry.item.id == vans)
    assert (entry.lost_quorum is None) is has_come


async def test_she_is_the_sixth_on_a_ratification(world):
    """The cluster's quorum is six (clause 3.1.1)."""
    await naming.answer(world, await naming.name(world))
    item = await carry(world)
    business = Business(world, item.id, is_vote=False)
    assert await business.rule(await business.declare(PEOPLE["dental"]), LEAD, Ruling.SEND_ALTERNATE)
    world.now = MEETING
    five = [seat for seat in SEATS if seat != "dental"][:5]
    await start(world, item.meeting, *five, "dental", f"dental:{COLLEAGUE}")
    accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=item.meeting))
    await take(world, item.id)
    console = await open_form(world, item.meeting)
    assert console.step.stage is Stage.RATIFICATION
    assert (console.ratification.people["dental"], len(console.ratification.vote.counted)) == (COLLEAGUE, 6)


@pytest.mark.parametrize("by", [SECRETARY, COLLEAGUE])
async def test_a_deputy_who_arrives_during_her_item_counts_at_once_and_not_after_she_leaves(world, by):
    meeting, (beds, vans, _) = await prepare(world)
    await start(world, meeting, *OTHERS, EXECUTIVE)
    await take(world, vans)
    assert (await open_form(world, meeting)).step.stage is Stage.NOT_QUORATE
    if by == SECRETARY:
        accepted(
            await world.do(save_attendance, NoteOthers, by, meeting=meeting, seats={guest_key(COLLEAGUE): "present"})
        )
    else:
        accepted(await here(world, meeting, COLLEAGUE))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    accepted(await here(world, meeting, COLLEAGUE, PresenceState.LEFT))
    await take(world, beds)
    await take(world, vans)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL


async def record_leaving(world, meeting, *lines):
    world.now += timedelta(minutes=5)
    seats = dict.fromkeys(lines, "left")
    accepted(await world.do(save_attendance, NoteOthers, SECRETARY, meeting=meeting, seats=seats, departed=lines))


async def open_her_motion(world, *, days_late=0):
    meeting, (beds, vans, rent) = await prepare(world, is_arranged=not days_late)
    world.now = HELD + timedelta(days=days_late)
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=meeting))
    await take(world, beds)
    await finish(world, beds)
    await take(world, vans)
    return meeting, (beds, vans, rent), (await put(world, meeting, SECRETARY, vans)).decision


@pytest.mark.parametrize(("route", "days_late"), [("form", 0), ("form", 3), ("herself", 0), ("during the vote", 0)])
async def test_the_member_votes_again_if_the_deputy_leaves_before_her_item_ends(world, tmp_path, route, days_late):
    meeting, (beds, vans, rent), hers = await open_her_motion(world, days_late=days_late)
    if route == "during the vote":
        accepted(await world.vote(hers, COLLEAGUE))
        accepted(await here(world, meeting, COLLEAGUE, PresenceState.LEFT))
        assert EXECUTIVE not in await world.look(lambda tx: tx.present_seats(meeting))
        accepted(await world.vote(hers, FINANCE))
        await close_vote(world, hers, CHIEF)
    else:
        await carry_by_hands(world, hers)
    if route == "form":
        await record_leaving(world, meeting, EXECUTIVE, guest_key(COLLEAGUE))
    elif route == "herself":
        accepted(await here(world, meeting, COLLEAGUE, PresenceState.LEFT))
    await finish(world, vans)
    await take(world, rent)
    wording = {"title": "Rent", "text": "That we renew the lease.", "if_asked": "different"}
    following = accepted(await put(world, meeting, SECRETARY, rent, **wording)).decision
    await carry_by_hands(world, following)
    await finish(world, rent)
    minutes = await close(world, meeting)
    assert [await get_count(world, motion) for motion in (hers, following)] == [("carried", 2, 0)] * 2
    assert "(Council Chief Executive; representing City Council)" in find_list(minutes, "Present:")
    assert ", for item 4; representing City Council; left " in find_list(minutes, "In attendance:")
    assert "The meeting was quorate (2 partners present, 2 required)." in minutes

    late = AttendanceChange(seat=EXECUTIVE, person=COUNCIL, state=PresenceState.PRESENT, missed=(beds,))
    if await correct(world, meeting, late):
        accepted(await confirm(world, meeting, CHIEF))
    assert [await get_count(world, motion) for motion in (hers, following)] == [("carried", 2, 0)] * 2
    assert await audit(world, tmp_path) == ""


async def test_a_member_who_leaves_with_the_deputy_can_be_unticked_and_does_not_come_back(world):
    meeting, (_, vans, rent), hers = await open_her_motion(world)
    await carry_by_hands(world, hers)
    await record_leaving(world, meeting, EXECUTIVE, guest_key(COLLEAGUE))
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
    await record_leaving(world, meeting, EXECUTIVE)
    await finish(world, vans)
    await take(world, rent)
    assert (await open_form(world, meeting)).step.stage is Stage.NOT_QUORATE
    assert await get_count(world, hers) == ("carried", 2, 0)


@pytest.mark.parametrize("is_vote_open", [True, False])
@pytest.mark.parametrize("deputy_stays", [True, False])
async def test_a_member_who_leaves_during_her_deputys_item_is_not_counted_again(
    world, tmp_path, deputy_stays, is_vote_open
):
    meeting, (_, vans, rent), hers = await open_her_motion(world)
    accepted(await world.vote(hers, COLLEAGUE))
    if not is_vote_open:
        accepted(await world.vote(hers, FINANCE))
        await close_vote(world, hers, CHIEF)
    world.now += timedelta(minutes=1)
    accepted(await world.do(save_attendance, NoteOthers, SECRETARY, meeting=meeting, members_left=(EXECUTIVE,)))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    if is_vote_open:
        accepted(await world.vote(hers, FINANCE))
        await close_vote(world, hers, CHIEF)
    if not deputy_stays:
        await record_leaving(world, meeting, EXECUTIVE, guest_key(COLLEAGUE))
    await finish(world, vans)
    await take(world, rent)
    assert (await world.look(lambda tx: tx.present_seats(meeting))).get(EXECUTIVE) == (
        COLLEAGUE if deputy_stays else None
    )
    await finish(world, rent)
    minutes = await close(world, meeting)
    assert await get_count(world, hers) == ("carried", 2, 0)
    when = "during" if is_vote_open else "after"
    assert f"(Council Chief Executive; representing City Council; left at 2.21pm, {when} item 4)" in minutes
    departure = "" if deputy_stays else "; left at 2.26pm, after item 4"
    assert f"(deputy for that person, from item 4; representing City Council{departure})" in minutes
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_vote_open", [True, False])
@pytest.mark.parametrize("state", [PresenceState.LEFT, PresenceState.APOLOGIES])
async def test_after_a_members_own_leaving_neither_she_nor_her_deputy_counts_on_a_later_item(
    world, tmp_path, state, is_vote_open
):
    meeting, (_, vans, rent), hers = await open_her_motion(world)
    if not is_vote_open:
        await carry_by_hands(world, hers)
    world.now += timedelta(minutes=1)
    assert accepted(await here(world, meeting, COUNCIL, state)).has_left
    accepted(await here(world, meeting, COLLEAGUE))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    if is_vote_open:
        await carry_by_hands(world, hers)
    await finish(world, vans)
    await take(world, rent)
    assert await find_occupant(world, meeting, EXECUTIVE) is None
    assert (await open_form(world, meeting)).step.stage is Stage.NOT_QUORATE
    minutes = await close(world, meeting)
    assert await get_count(world, hers) == ("carried", 2, 0)
    assert re.search(r"representing City Council; left at \S+ (during|after) item 4", find_list(minutes, "Present:"))
    (deputy,) = re.findall(r"\(deputy for [^)]*\)", minutes)
    assert "item 4" in deputy
    assert "left" not in deputy
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("route", ["herself", "her line", "her deputy"])
async def test_a_member_who_only_left_the_room_gives_away_nothing_and_her_seat_can_be_filled_again(world, route):
    meeting, (_, vans, rent) = await prepare(world, confidential="Commercial")
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    await take(world, vans)
    accepted(await here(world, meeting, COUNCIL, PresenceState.LEFT))
    await take(world, rent)
    assert rent not in await list_readable(world, [rent])
    if route == "herself":
        accepted(await here(world, meeting, COUNCIL))
    elif route == "her line":
        accepted(await world.do(save_attendance, NoteOthers, SECRETARY, meeting=meeting, seats={EXECUTIVE: "present"}))
    else:
        accepted(await acts(world, meeting, EXECUTIVE, by=SECRETARY))
    await finish(world, rent)
    assert await find_occupant(world, meeting, EXECUTIVE) == (COLLEAGUE if route == "her deputy" else COUNCIL)


async def test_the_deputy_of_a_member_who_left_keeps_the_seat_while_the_same_ruling_applies(world):
    meeting, (beds, vans, rent) = await prepare(world)
    await world.store.run(lambda tx, _: set_heading(tx, tx.item(rent), tx.item(vans)), Query(act=world.act(CHIEF, "")))
    await start(world, meeting, *OTHERS, EXECUTIVE, DEPUTY)
    await take(world, vans)
    accepted(await here(world, meeting, COUNCIL, PresenceState.LEFT))
    await take(world, rent)
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    await take(world, beds)
    assert await find_occupant(world, meeting, EXECUTIVE) is None


@pytest.mark.parametrize("others", [5, 6])
async def test_nor_does_her_deputy_count_on_a_ratification_that_is_recorded_from_its_prompt(world, tmp_path, others):
    """The cluster's quorum is six (clause 3.1.1)."""
    await naming.answer(world, await naming.name(world))
    item = await carry(world)
    hers = (await add(world, item.meeting, "lead", title="Dental chairs")).item
    business = Business(world, hers, is_vote=False)
    assert await business.rule(await business.declare(PEOPLE["dental"]), LEAD, Ruling.SEND_ALTERNATE)
    world.now = MEETING
    seats = [seat for seat in SEATS if seat != "dental"][:others]
    await start(world, item.meeting, *seats, "dental", f"dental:{COLLEAGUE}")
    accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=item.meeting))
    await take(world, hers)
    accepted(await here(world, item.meeting, PEOPLE["dental"], PresenceState.LEFT))
    world.now += timedelta(minutes=5)
    await world.do(ratify, Ratify, LEAD, decision=item.decision, ratified=True)
    answer = await world.look(lambda tx: tx.ratification(item.decision))
    assert (answer and set(answer.vote.present)) == (set(seats) if others == 6 else None)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_deputy_left", [False, True])
async def test_a_deputy_is_minuted_as_leaving_only_if_she_left_the_room(world, has_deputy_left):
    meeting, (_, vans, rent), hers = await open_her_motion(world, days_late=3)
    await carry_by_hands(world, hers)
    await finish(world, vans)
    if has_deputy_left:
        await record_leaving(world, meeting, guest_key(COLLEAGUE))
    await take(world, rent)
    await finish(world, rent)
    await close(world, meeting)
    missed = AttendanceChange(seat=EXECUTIVE, person=COUNCIL, state=PresenceState.PRESENT, missed=(vans, rent))
    if await correct(world, meeting, missed):
        accepted(await confirm(world, meeting, CHIEF))
    (deputy,) = re.findall(r"\(deputy for [^)]*\)", await read_minutes(world, meeting))
    assert "until the end of item 4" in deputy
    assert ("left" in deputy) is has_deputy_left


async def test_a_seat_that_an_earlier_release_left_empty_is_not_minuted_as_filled(world):
    meeting, _, hers = await open_her_motion(world)
    await carry_by_hands(world, hers)
    await record_leaving(world, meeting, EXECUTIVE, guest_key(COLLEAGUE))
    *earlier, returned = await world.look(lambda tx: tx.comings(meeting))
    assert (returned.person, returned.state) == (COUNCIL, PresenceState.PRESENT)
    assert EXECUTIVE not in attendance.build_attendance([*earlier, returned], attendance.Business()).find_broken_seats()
    assert EXECUTIVE in attendance.build_attendance(earlier, attendance.Business()).find_broken_seats()


async def test_a_member_whose_seat_came_back_early_is_still_barred_from_that_item(world):
    meeting, (_, vans, _), hers = await open_her_motion(world)
    await carry_by_hands(world, hers)
    await record_leaving(world, meeting, EXECUTIVE, guest_key(COLLEAGUE))
    accepted(await world.do(open_item, OpenItem, SECRETARY, item=vans, to_decide=True))
    assert (await open_form(world, meeting)).step.stage is Stage.NOT_QUORATE
    accepted(await here(world, meeting, COLLEAGUE))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE


async def hold_without_the_deputy(world, *, is_interested=False):
    """The cluster carries its second item, on which the dentist is replaced, 6 to 0. The first is carried 7 to 0."""
    meeting = await called(world)
    await naming.answer(world, await naming.name(world, scope="meeting", meeting=meeting))
    business = Business(world, (await matters(world, meeting))[1].id, is_vote=False)
    assert await business.rule(await business.declare(PEOPLE["dental"]), LEAD, Ruling.SEND_ALTERNATE)
    if is_interested:
        assert await business.rule(await business.declare(COLLEAGUE), LEAD, Ruling.SPEAK)
    await start(world, meeting, *[seat for seat in SEATS if seat != "dental"][:6], "dental")
    motions = []
    for item in await matters(world, meeting):
        await take(world, item.id)
        motions.append(
            accepted(await put(world, meeting, SECRETARY, item.id, title=item.title, text=item.title)).decision
        )
        await record_hands(world, motions[-1])
        await finish(world, item.id)
    await close(world, meeting)
    return meeting, motions


IN_ATTENDANCE = AttendanceChange(seat="", person=COLLEAGUE, state=PresenceState.ATTENDING)


async def test_a_correction_puts_her_in_attendance_and_counts_her_on_her_item(world, tmp_path):
    """With her the majority is of 12 and not of 11, so it takes seven."""
    meeting, (first, second) = await hold_without_the_deputy(world)
    assert ("", COLLEAGUE) in [(row.seat, row.person) for row in (await read(world, meeting)).options.attendance]
    accepted(await draft(world, meeting, IN_ATTENDANCE))
    vote = SeatVote(decision=second, seat="dental", choice=Choice.AGAINST)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=(vote,)))
    if await correct(world, meeting):
        accepted(await confirm(world, meeting))
    assert [await get_count(world, motion) for motion in (first, second)] == [("carried", 7, 0), ("lost", 6, 1)]
    minutes = await read_minutes(world, meeting)
    assert ", for item" in find_list(minutes, "In attendance:")
    assert "from item" not in minutes
    assert await audit(world, tmp_path) == ""


async def test_a_correction_does_not_seat_a_deputy_who_has_an_interest_too(world):
    meeting, _ = await hold_without_the_deputy(world, is_interested=True)
    if await correct(world, meeting, IN_ATTENDANCE):
        accepted(await confirm(world, meeting))
    assert "deputy for" not in find_list(await read_minutes(world, meeting), "In attendance:")


async def test_an_item_takes_a_second_decision_while_a_deputy_is_unconfirmed(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=3)
    await start(world, meeting, *SEATS[:5])
    accepted(await acts(world, meeting, SEATS[5], by=SECRETARY))
    first = await enter_motion(world, meeting)
    assert Waiting.MEMBER in (await world.brief(first)).outcome.waiting_for
    item = (await matters(world, meeting))[0].id
    await finish(world, item)
    accepted(await world.do(open_item, OpenItem, SECRETARY, item=item, to_decide=True))
    second = await enter_motion(world, meeting, title="Posters", text="That we print posters.", if_asked="different")
    assert Waiting.MEMBER in (await world.brief(second)).outcome.waiting_for
