"""Correcting attendance keeps both a member and the deputy who voted instead of them on one item."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.briefs.meeting_lists import named_meeting
from bot.services.corrections.drafts import DraftVotes, draft_votes
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.text.marks import person
from bot.views.corrections.forms import ChangeForm, get_key
from bot.views.corrections.wording import describe_change, describe_effects
from bot.views.meetings.attendance import attendance, make_attender_key
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange, SeatVote, VotesChange
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE
from tests.services.meetings.helpers.one_line_each import (
    EXECUTIVE,
    OTHERS,
    S151,
    carry_by_hands,
    close,
    find_occupant,
    finish,
    name_s151,
    read_minutes,
    start,
)
from tests.support.services.alternates.acting_here import acts
from tests.support.services.corrections.correcting import confirm, correct, draft, get_count, read
from tests.support.services.meeting_world import add, called, here, matters, put
from tests.support.services.meeting_world import close as close_vote
from tests.support.services.participation.routes import Business
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import audit
from tests.support.views.papers.reading import find_list

MEMBER = "(Council Chief Executive; representing City Council"


async def hold(world, *titles, until="", by_hands=False):
    """Take these items, numbered from 3, and stay on `until`. The deputy votes on Vans, which is carried 2 to 0."""
    meeting = await name_s151(world, is_arranged=False)
    items = {title: (await add(world, meeting, CHIEF, title=title)).item for title in titles}
    await start(world, meeting, *OTHERS, S151, EXECUTIVE)
    for title, item in items.items():
        world.now += timedelta(minutes=5)
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
        if title == "Vans":
            business = Business(world, item, is_vote=False)
            assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
            decision = (await put(world, meeting, CHIEF, item)).decision
            if by_hands:
                await carry_by_hands(world, decision)
            else:
                for voter in (COLLEAGUE, FINANCE):
                    await world.vote(decision, voter)
                await close_vote(world, decision, CHIEF)
            world.now += timedelta(minutes=5)
        if title == until:
            break
        await finish(world, item)
    return meeting, items, decision


def attended(*missed, has_left=None):
    return AttendanceChange(
        seat=EXECUTIVE, person=COUNCIL, state=PresenceState.PRESENT, missed=missed, has_left=has_left
    )


async def apply(world, meeting, change):
    if not accepted(await draft(world, meeting, change)).is_saved and await correct(world, meeting):
        accepted(await confirm(world, meeting, CHIEF))
    world.now += timedelta(minutes=5)


async def read_brief(world, meeting):
    return await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)


async def read_fields(world, meeting, seat, person):
    brief = await read_brief(world, meeting)
    options = brief.correcting.options
    (row,) = (row for row in options.attendance if (row.seat, row.person) == (seat, person))
    blocks = ChangeForm(brief, options, {"subject": get_key(row)}, words()).render("attendance")["blocks"]
    return {block["block_id"]: block for block in blocks if block["type"] == "input"}


async def read_labels(world, meeting, seat, person):
    return {name: field["label"]["text"] for name, field in (await read_fields(world, meeting, seat, person)).items()}


async def read_hint(world, meeting, seat, person):
    return (await read_fields(world, meeting, seat, person))["state"].get("hint", {}).get("text", "")


async def read_member(world, meeting):
    (row,) = (row for row in (await read(world, meeting)).options.attendance if row.person == COUNCIL)
    return row.state, row.missed, row.has_left


@pytest.mark.parametrize("titles", [("Vans",), ("Beds", "Vans")])
@pytest.mark.parametrize("is_closed", [False, True])
async def test_making_room_is_neither_an_absence_nor_a_departure(world, titles, is_closed):
    meeting, _, _ = await hold(world, *titles, until="Vans")
    if is_closed:
        await close(world, meeting)
    assert await read_member(world, meeting) == (PresenceState.PRESENT, (), None if is_closed else False)
    assert (await draft(world, meeting, attended())).errors["state"].code == "correction-unchanged"


@pytest.mark.parametrize(
    ("titles", "missed", "times"),
    [
        (("Vans", "Rent"), ("Rent",), "left after item 3"),
        (("Beds", "Vans", "Rent"), ("Rent",), "left after item 4"),
        (("Beds", "Vans", "Rent"), ("Vans", "Rent"), "left after item 3"),
        (("Beds", "Rent", "Vans"), ("Beds",), "from item 4"),
    ],
)
@pytest.mark.parametrize("is_closed", [False, True])
async def test_the_deputys_vote_stands_when_the_members_times_are_corrected(
    world, tmp_path, *, titles, missed, times, is_closed
):
    meeting, items, decision = await hold(world, *titles)
    if is_closed:
        await close(world, meeting)
    missed = tuple(items[title] for title in missed)
    if (last := items[titles[-1]]) in missed:  # They also missed the standing items at the end.
        taken = (await read(world, meeting)).options.items
        missed += taken[taken.index(last) + 1 :]

    await apply(world, meeting, attended(*missed))

    assert (await read_member(world, meeting))[1] == missed
    assert await get_count(world, decision) == ("carried", 2, 0)
    assert f"{MEMBER}; {times})" in await (read_minutes if is_closed else close)(world, meeting)
    assert await audit(world, tmp_path) == ""


async def test_a_departure_can_be_moved_to_after_the_deputys_item(world):
    meeting, items, decision = await hold(world, "Beds", "Vans", "Rent")
    await apply(world, meeting, attended(items["Vans"], items["Rent"], has_left=True))
    await apply(world, meeting, attended(items["Rent"], has_left=True))
    assert await get_count(world, decision) == ("carried", 2, 0)
    assert f"{MEMBER}; left after item 4)" in await close(world, meeting)


@pytest.mark.parametrize(("has_left", "occupant"), [(True, COLLEAGUE), (False, COUNCIL)])
async def test_only_a_member_who_stays_gets_the_seat_back(world, has_left, occupant):
    meeting, items, decision = await hold(world, "Beds", "Vans", "Rent", until="Vans")
    await apply(world, meeting, attended(items["Beds"], has_left=has_left))
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    await finish(world, items["Vans"])
    assert await find_occupant(world, meeting, EXECUTIVE) == occupant
    assert await get_count(world, decision) == ("carried", 2, 0)


async def test_the_member_stays_in_the_minutes_if_the_deputy_was_never_there(world):
    meeting, _, decision = await hold(world, "Vans")
    await close(world, meeting)
    await apply(world, meeting, AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.EXPECTED))
    assert MEMBER in find_list(await read_minutes(world, meeting), "Present:")
    assert (await get_count(world, decision))[0] != "carried"


async def test_the_form_asks_about_no_items_before_any_is_taken(world):
    meeting = await called(world)
    await start(world, meeting, *(seat for seat in SEATS if seat != "dental"))
    world.now += timedelta(minutes=5)
    await here(world, meeting, "dental")
    assert list(await read_labels(world, meeting, "dental", PEOPLE["dental"])) == ["subject", "state"]


async def test_a_member_is_not_minuted_as_leaving_if_the_meeting_ended_on_the_deputys_item(world):
    meeting, items, _ = await hold(world, "Beds", "Roof", "Vans", "Rent", until="Vans")
    await close(world, meeting)
    assert (await read(world, meeting)).options.items[-1] == items["Vans"]
    await apply(world, meeting, attended(items["Beds"]))
    assert f"{MEMBER}; from item 4)" in await read_minutes(world, meeting)


async def test_a_deputys_line_is_about_deputising_and_the_preview_says_what_that_means_for_the_member(world):
    meeting, items, _ = await hold(world, "Beds", "Vans", "Rent")
    assert "deputise" in (await read_labels(world, meeting, EXECUTIVE, COLLEAGUE))["missed"]
    assert (await read_labels(world, meeting, S151, COLLEAGUE))["missed"] == "Items missed"
    change = AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.ACTING, missed=(items["Rent"],))
    (line,) = describe_change(await read_brief(world, meeting), change, words())
    assert "deputised, except on item 5." in line
    assert line.endswith("is recorded as not taking part while replaced.")


@pytest.mark.parametrize(("has_left", "ending"), [(True, "and then left."), (False, "present throughout.")])
async def test_the_preview_mentions_a_departure_after_the_latest_item(world, has_left, ending):
    meeting, _, _ = await hold(world, "Vans")
    (line,) = describe_change(await read_brief(world, meeting), attended(has_left=has_left), words())
    assert line.endswith(ending)


@pytest.mark.parametrize("until", ["Vans", "Rent"])
async def test_a_deputys_entry_can_be_changed_before_and_after_they_give_the_seat_back(world, until):
    meeting, _, _ = await hold(world, "Vans", "Rent", until=until)
    form = attendance(await world.ask(named_meeting, MeetingQuery, SECRETARY, meeting=meeting), words())
    (field,) = (block for block in form["blocks"] if block.get("block_id") == "mistake")
    offered = [option["value"].split()[-1] for option in field["element"]["options"]]
    assert offered.count(make_attender_key(EXECUTIVE, COLLEAGUE)) == 1


async def start_with_the_deputy(world):
    """Take Beds, and then reach Vans, on which the absent member's deputy votes instead."""
    meeting = await name_s151(world, is_arranged=True)
    beds, vans, _ = [(await add(world, meeting, CHIEF, title=title)).item for title in ("Beds", "Vans", "Rent")]
    business = Business(world, vans, is_vote=False)
    assert await business.rule(await business.declare(COUNCIL), CHIEF, Ruling.SEND_ALTERNATE)
    await start(world, meeting, *OTHERS, S151)
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=beds))
    return meeting, beds, vans


async def arrive(world, meeting, departed=()):
    seats = {EXECUTIVE: "present"}
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=seats, departed=departed))
    world.now += timedelta(minutes=5)


async def test_a_member_who_arrives_during_the_deputys_item_takes_over_after_it(world, tmp_path):
    meeting, beds, vans = await start_with_the_deputy(world)
    await finish(world, beds)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=vans))
    await arrive(world, meeting)
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    decision = (await put(world, meeting, CHIEF, vans)).decision
    for voter in (COLLEAGUE, FINANCE):
        await world.vote(decision, voter)
    await close_vote(world, decision, CHIEF)
    await finish(world, vans)
    assert await get_count(world, decision) == ("carried", 2, 0)
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL
    await finish(world, (await matters(world, meeting))[-1].id)
    assert f"{MEMBER}; from item 4)" in await close(world, meeting)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_deputy_left", [False, True])
async def test_a_member_takes_over_at_once_on_another_item_or_if_the_deputy_left(world, has_deputy_left):
    meeting, beds, vans = await start_with_the_deputy(world)
    if has_deputy_left:
        await finish(world, beds)
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=vans))
    await arrive(world, meeting, (EXECUTIVE,) if has_deputy_left else ())
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL


def in_own_role(state=PresenceState.PRESENT, missed=()):
    return AttendanceChange(seat=S151, person=COLLEAGUE, state=state, missed=missed)


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize("state", [PresenceState.EXPECTED, PresenceState.APOLOGIES])
async def test_someone_who_was_never_there_did_not_deputise(world, tmp_path, state, is_closed):
    meeting, _, decision = await hold(world, "Beds", "Vans", "Rent", by_hands=True)
    if is_closed:
        await close(world, meeting)
    await apply(world, meeting, in_own_role(state))
    assert (await get_count(world, decision))[0] == "inquorate"
    minutes = await (read_minutes if is_closed else close)(world, meeting)
    present = find_list(minutes, "Present:")
    assert MEMBER in present
    assert COLLEAGUE not in present
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("title", "result"), [("Beds", "carried"), ("Vans", "inquorate"), ("Rent", "carried")])
async def test_a_deputy_loses_only_an_item_that_they_missed_in_their_own_role(world, title, result):
    meeting, items, decision = await hold(world, "Beds", "Vans", "Rent", by_hands=True)
    await close(world, meeting)
    await apply(world, meeting, in_own_role(missed=(items[title],)))
    assert (await get_count(world, decision))[0] == result


async def test_a_vote_that_the_deputy_cast_is_not_dropped_through_their_own_line(world):
    meeting, _, decision = await hold(world, "Beds", "Vans", "Rent")
    await close(world, meeting)
    assert await correct(world, meeting, in_own_role(PresenceState.EXPECTED))
    assert (await read(world, meeting)).waiting.preview.set_aside == (COLLEAGUE,)
    assert await get_count(world, decision) == ("undetermined", 2, 0)


async def test_a_deputys_own_line_is_not_corrected_while_their_vote_is_open(world):
    meeting, beds, _ = await start_with_the_deputy(world)
    await world.vote((await put(world, meeting, CHIEF, beds)).decision, COLLEAGUE)
    assert (await draft(world, meeting, in_own_role(PresenceState.EXPECTED))).errors["state"].code == "vote-still-open"


async def test_not_deputising_leaves_someone_present_in_their_own_role(world):
    meeting, _, _ = await hold(world, "Vans", by_hands=True)
    await close(world, meeting)
    items = (await read(world, meeting)).options.items
    cover = AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.ACTING, missed=items)
    assert (await draft(world, meeting, cover)).errors["missed"].code == "correction-missed"
    await apply(world, meeting, AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.EXPECTED))
    assert COLLEAGUE in find_list(await read_minutes(world, meeting), "Present:")


async def test_a_deputy_for_the_whole_meeting_keeps_the_items_that_they_did_not_miss(world):
    meeting, beds, vans = await start_with_the_deputy(world)
    decision = (await put(world, meeting, CHIEF, beds)).decision
    await carry_by_hands(world, decision)
    for item in (beds, vans):
        await finish(world, item)
    await close(world, meeting)
    await apply(world, meeting, in_own_role(missed=(vans,)))
    rows = (row for row in (await read(world, meeting)).options.attendance if row.person == COLLEAGUE)
    assert {row.seat: row.missed for row in rows} == {S151: (vans,), EXECUTIVE: (vans,)}
    assert await get_count(world, decision) == ("carried", 2, 0)


async def test_each_of_a_deputys_two_lines_points_to_the_other(world):
    meeting, items, decision = await hold(world, "Vans", "Rent", by_hands=True)
    await close(world, meeting)
    assert "also means that they didn’t deputise" in await read_hint(world, meeting, S151, COLLEAGUE)
    assert "only about deputising" in await read_hint(world, meeting, EXECUTIVE, COLLEAGUE)
    assert await read_hint(world, meeting, EXECUTIVE, COUNCIL) == ""

    await apply(world, meeting, in_own_role(missed=(items["Vans"],)))
    assert (await get_count(world, decision))[0] == "inquorate"
    assert (await draft(world, meeting, in_own_role())).needs_votes
    votes = (SeatVote(decision=decision, seat=EXECUTIVE, choice=Choice.FOR),)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    assert await correct(world, meeting)
    accepted(await confirm(world, meeting, CHIEF))
    assert await get_count(world, decision) == ("carried", 2, 0)


async def read_cover(world, meeting):
    """Return the titles of the numbered items on which the deputy is recorded as deputising."""
    (row,) = (
        row
        for row in (await read(world, meeting)).options.attendance
        if (row.seat, row.person) == (EXECUTIVE, COLLEAGUE)
    )
    taken = (await read(world, meeting)).options.items
    items = (item for item in await matters(world, meeting) if item.id in taken and item.id not in row.missed)
    return [item.title for item in items] if row.state is PresenceState.ACTING else []


async def hand_over(world, *, has_deputy_left=False, is_closed=True):
    """The deputy takes Beds, and the member is ticked for Roof, Rent and Vans. Nothing is decided."""
    meeting = await name_s151(world, is_arranged=True)
    titles = ("Beds", "Roof", "Rent", "Vans")
    items = {title: (await add(world, meeting, CHIEF, title=title)).item for title in titles}
    await start(world, meeting, *OTHERS, S151)
    for title, item in items.items():
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
        await finish(world, item)
        if title == "Beds" and has_deputy_left:
            accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={EXECUTIVE: "left"}))
        if title == "Beds":
            await arrive(world, meeting)
    if is_closed:
        await close(world, meeting)
    return meeting, items


NEVER_CAME = AttendanceChange(seat=EXECUTIVE, person=COUNCIL, state=PresenceState.EXPECTED)
EVERY_ITEM = ["Beds", "Roof", "Rent", "Vans"]


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize(
    ("missed", "cover"),
    [(None, EVERY_ITEM), (("Beds", "Roof"), ["Beds", "Roof"]), (("Beds", "Rent"), ["Beds"])],
    ids=["never came", "came later", "stepped out"],
)
async def test_a_deputy_keeps_the_seat_until_the_member_really_came(world, tmp_path, *, missed, cover, is_closed):
    meeting, items = await hand_over(world, is_closed=is_closed)
    await apply(world, meeting, attended(*(items[title] for title in missed)) if missed else NEVER_CAME)
    assert await read_cover(world, meeting) == cover
    assert await find_occupant(world, meeting, EXECUTIVE) == (COUNCIL if missed else COLLEAGUE)
    assert await audit(world, tmp_path) == ""


async def test_a_deputy_who_was_said_to_have_left_is_not_put_back(world):
    meeting, _ = await hand_over(world, has_deputy_left=True)
    await apply(world, meeting, NEVER_CAME)
    assert await read_cover(world, meeting) == ["Beds"]


async def test_a_deputy_who_was_ticked_only_for_a_moment_is_not_put_back(world):
    meeting = await name_s151(world, is_arranged=True)
    items = [(await add(world, meeting, CHIEF, title=title)).item for title in ("Beds", "Roof")]
    await start(world, meeting, *OTHERS, S151)
    await arrive(world, meeting)
    for item in items:
        await finish(world, item)
    await apply(world, meeting, attended(items[0]))
    assert await read_cover(world, meeting) == []


async def test_a_deputy_is_not_put_back_on_an_item_that_they_missed_in_their_own_role(world):
    meeting, items = await hand_over(world)
    await apply(world, meeting, in_own_role(missed=(items["Rent"],)))
    await apply(world, meeting, NEVER_CAME)
    assert await read_cover(world, meeting) == ["Beds", "Roof", "Vans"]


async def test_a_deputy_whose_own_entry_ended_their_cover_is_not_put_back(world):
    meeting, items = await hand_over(world)
    later = (await read(world, meeting)).options.items[2:]
    await apply(
        world, meeting, AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.ACTING, missed=later)
    )
    await apply(world, meeting, attended(items["Beds"], items["Roof"], items["Rent"]))
    assert await read_cover(world, meeting) == ["Beds", "Roof"]


async def test_a_deputy_who_voted_on_one_item_does_not_get_the_rest(world):
    meeting, _, _ = await hold(world, "Beds", "Vans", "Rent")
    await close(world, meeting)
    await apply(world, meeting, NEVER_CAME)
    assert await read_cover(world, meeting) == ["Vans"]


async def test_undoing_a_correction_puts_back_the_deputy_whom_it_displaced(world):
    meeting, items = await hand_over(world)
    await apply(world, meeting, attended())
    assert await read_cover(world, meeting) == []
    await apply(world, meeting, attended(items["Beds"]))
    assert await read_cover(world, meeting) == ["Beds"]


async def test_undoing_a_correction_puts_back_the_member_whom_it_displaced(world):
    meeting, _, _ = await hold(world, "Beds", "Vans", "Rent")
    await close(world, meeting)
    before, items = await read_member(world, meeting), (await read(world, meeting)).options.items
    cover = AttendanceChange(seat=EXECUTIVE, person=COLLEAGUE, state=PresenceState.ACTING, missed=items[2:])
    await apply(world, meeting, cover)
    assert await read_member(world, meeting) != before
    accepted(await draft(world, meeting, replace(cover, missed=(items[0], *items[2:]))))
    assert await read_effects(world, meeting) == [f"This also puts {person(COUNCIL)} back as present."]
    await correct(world, meeting)
    assert await read_member(world, meeting) == before


async def read_effects(world, meeting):
    brief = await read_brief(world, meeting)
    lines = [line for lines in describe_effects(brief, brief.correcting.drafts, words()) for line in lines]
    return [line.partition(" If ")[0] for line in lines if "also puts" in line]


async def test_the_preview_names_a_deputy_who_is_put_back_unless_they_are_corrected_too(world):
    meeting, _ = await hand_over(world)
    accepted(await draft(world, meeting, NEVER_CAME))
    (line,) = await read_effects(world, meeting)
    assert line.endswith("back as deputising for Council Chief Executive.")
    accepted(await draft(world, meeting, replace(NEVER_CAME, person=COLLEAGUE)))
    assert await read_effects(world, meeting) == []
    await correct(world, meeting)
    assert await read_cover(world, meeting) == []


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_deputys_cover_comes_back_with_their_own_attendance(world, tmp_path, is_closed):
    meeting, items = await hand_over(world, is_closed=is_closed)
    await apply(world, meeting, NEVER_CAME)
    await apply(world, meeting, in_own_role(PresenceState.EXPECTED))
    assert await read_cover(world, meeting) == []
    await apply(world, meeting, in_own_role(missed=(items["Roof"],)))
    assert await read_cover(world, meeting) == ["Beds", "Rent", "Vans"]
    await apply(world, meeting, in_own_role())
    assert await read_cover(world, meeting) == EVERY_ITEM
    assert await find_occupant(world, meeting, EXECUTIVE) == COLLEAGUE
    assert await audit(world, tmp_path) == ""


async def test_cover_that_was_removed_on_its_own_line_does_not_come_back(world):
    meeting, _ = await hand_over(world)
    await apply(world, meeting, replace(NEVER_CAME, person=COLLEAGUE))
    await apply(world, meeting, in_own_role(PresenceState.EXPECTED))
    await apply(world, meeting, in_own_role())
    assert await read_cover(world, meeting) == []


async def test_cover_that_comes_back_does_not_displace_a_member_who_has_arrived(world):
    meeting, beds, _ = await start_with_the_deputy(world)
    await finish(world, beds)
    await apply(world, meeting, in_own_role(PresenceState.EXPECTED))
    await arrive(world, meeting)
    await finish(world, (await matters(world, meeting))[-1].id)
    await apply(world, meeting, in_own_role())
    assert await read_cover(world, meeting) == ["Beds"]
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL


async def test_cover_for_one_item_does_not_come_back_for_the_items_that_were_taken_since(world):
    meeting, items, decision = await hold(world, "Vans", "Rent", until="Vans", by_hands=True)
    await apply(world, meeting, in_own_role(PresenceState.EXPECTED))
    await finish(world, items["Rent"])
    assert (await draft(world, meeting, in_own_role())).needs_votes
    votes = (SeatVote(decision=decision, seat=EXECUTIVE, choice=Choice.FOR),)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    assert await correct(world, meeting)
    accepted(await confirm(world, meeting, CHIEF))
    assert await read_cover(world, meeting) == ["Vans"]
    assert await find_occupant(world, meeting, EXECUTIVE) == COUNCIL


async def test_a_deputy_who_is_put_back_can_vote_on_an_open_motion(world):
    meeting = await called(world)
    place = {"place": "attendee:finance", "person": COLLEAGUE, "agreed": "By the cluster"}
    accepted(await world.do(appoint, Appoint, PEOPLE["lead"], body=world.body, **place))
    await start(world, meeting, *SEATS[:7], "finance")
    accepted(await acts(world, meeting, SEATS[-1]))
    assert await find_occupant(world, meeting, SEATS[-1]) == COLLEAGUE
    own_line = AttendanceChange(seat="finance", person=COLLEAGUE, state=PresenceState.ATTENDING)
    await apply(world, meeting, replace(own_line, state=PresenceState.EXPECTED))
    decision = (await put(world, meeting)).decision
    await apply(world, meeting, own_line)
    accepted(await world.vote(decision, COLLEAGUE))


@pytest.mark.parametrize("order", [(0, 1, 2), (0, 2, 1), (2, 0, 1)])
async def test_corrections_to_a_member_and_their_deputy_agree_in_any_order(world, order):
    meeting, _ = await hand_over(world)
    changes = in_own_role(PresenceState.EXPECTED), in_own_role(), NEVER_CAME
    for index in order:
        await apply(world, meeting, changes[index])
    assert await read_cover(world, meeting) == EVERY_ITEM


async def hand_over_after_the_opening(world, *titles):
    """The deputy is there for the welcome and the declarations. The member then takes over."""
    meeting = await name_s151(world, is_arranged=True)
    items = [(await add(world, meeting, CHIEF, title=title)).item for title in titles]
    await start(world, meeting, *OTHERS, S151)
    welcome, declarations = (await world.look(lambda tx: tx.items(meeting)))[:2]
    await finish(world, welcome.id)
    await finish(world, declarations.id)
    await arrive(world, meeting)
    return meeting, items


async def read_present(world, meeting):
    return find_list(await read_minutes(world, meeting), "Present:")


@pytest.mark.parametrize("seat", [EXECUTIVE, S151])
async def test_a_deputy_for_the_opening_items_stays_until_their_own_entry_is_corrected(world, seat):
    meeting, items = await hand_over_after_the_opening(world, "Beds", "Roof", "Rent")
    for item in items:
        await finish(world, item)
    await close(world, meeting)
    await apply(world, meeting, attended(items[1]))
    assert f"{MEMBER}; from item 3; except item 4)" in await read_present(world, meeting)
    assert "until the end of item 2" in await read_present(world, meeting)
    await apply(world, meeting, replace(NEVER_CAME, seat=seat, person=COLLEAGUE))
    assert f"{MEMBER}; except item 4)" in await read_present(world, meeting)
    assert "deputy" not in await read_present(world, meeting)


async def test_a_member_who_took_over_and_missed_every_item_came_last(world, tmp_path):
    meeting, (beds,) = await hand_over_after_the_opening(world, "Beds")
    decision = (await put(world, meeting, CHIEF, beds)).decision
    await carry_by_hands(world, decision)
    world.now += timedelta(minutes=5)
    await close(world, meeting)
    assert (await draft(world, meeting, attended(beds))).needs_votes
    votes = (SeatVote(decision=decision, seat=EXECUTIVE, choice=Choice.FOR),)
    accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    assert not await correct(world, meeting)
    assert await get_count(world, decision) == ("carried", 2, 0)
    assert f"{MEMBER}; arrived late)" in await read_present(world, meeting)
    await apply(world, meeting, replace(NEVER_CAME, person=COLLEAGUE))
    assert f"{MEMBER}; arrived late)" in await read_present(world, meeting)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("came_later", [False, True])
async def test_the_preview_gives_a_vote_to_the_deputy_who_is_put_back(world, came_later):
    meeting, beds, vans = await start_with_the_deputy(world)
    await finish(world, beds)
    await arrive(world, meeting)
    rent = (await matters(world, meeting))[-1].id
    decision = (await put(world, meeting, CHIEF, rent)).decision
    await carry_by_hands(world, decision)
    for item in (rent, vans):
        await finish(world, item)
    await close(world, meeting)
    assert (await draft(world, meeting, attended(beds, rent) if came_later else NEVER_CAME)).needs_votes
    votes = VotesChange(votes=(SeatVote(decision=decision, seat=EXECUTIVE, choice=Choice.FOR),))
    _, line = describe_change(await read_brief(world, meeting), votes, words())
    assert line == f"For: Person {COLLEAGUE} (deputy for Council Chief Executive)"
