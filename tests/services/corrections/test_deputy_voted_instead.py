"""A ruling that lets a deputy vote gives the same voters, whenever and by whichever form it is entered.

Nine of the cluster's 12 members attend, with the dentist's deputy. Spending needs all nine votes (clause 3.2.4).
"""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.drafts import Drafted, DraftVotes, draft_votes
from bot.services.corrections.late_entries import BackdateInterest, backdate_interest
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import TakeItem, take_item
from bot.services.record.rules_input import load_facts
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange, ChairChange, InterestChange, SeatVote
from tests.support.services.alternates.naming import answer, name
from tests.support.services.corrections.correcting import LEAD, confirm, draft, get_count, read, save
from tests.support.services.meeting_world import HELD, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    OTHERS,
    SPENDING,
    agree,
    ask_to_ratify,
    count_hands,
    list_errors,
    plan,
    plan_parts,
    plan_ratification,
)
from tests.support.services.meetings.roll import rule_out, seat_deputy
from tests.support.services.participation.deputies import register
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.services.write_up_world import LATER, audit, finish_meeting, record_hands

INSTEAD = Ruling.SEND_ALTERNATE
NINE = ("lead", "dental", *OTHERS[:7])
MEMBERS = {PEOPLE[seat] for seat in NINE}
WITH_DEPUTY = MEMBERS - {DENTIST} | {COLLEAGUE}


def wait(world):
    world.now += timedelta(minutes=2)


async def start(world, meeting, item, present=(*NINE, f"dental:{COLLEAGUE}")):
    world.now = max(world.now, HELD + LATER)
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present))
    await take(world, item)


async def take(world, item):
    wait(world)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    wait(world)


async def record(world, item, ruling=INSTEAD, person=DENTIST):
    wait(world)
    interest = {"item": item, "person": person, "kind": "financial", "nature": "Owns the van", "ruling": ruling}
    result = await world.do(record_interest, RecordInterest, SECRETARY, **interest)
    wait(world)
    return result


def interest(item, ruling=INSTEAD, person=DENTIST, nature="Owns the van"):
    return InterestChange(item=item, person=person, ruling=ruling, interest_kind="financial", nature=nature)


async def complete(world, meeting, result):
    """Give each missing hand as For, then save and confirm whatever is not a slip. Return whose hands were asked."""
    missing = (await read(world, meeting)).drafts.preview.missing
    if votes := tuple(SeatVote(decision=vote.decision, seat=vote.seat, choice=Choice.FOR) for vote in missing):
        result = accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    if isinstance(result, Drafted) and not result.is_saved:
        accepted(await save(world, meeting))
    if (waiting := (await read(world, meeting)).waiting).corrections:
        accepted(await confirm(world, meeting, next(iter(waiting.confirmers), LEAD)))
    wait(world)
    return [vote.person for vote in missing]


async def change(world, meeting, *changes):
    wait(world)
    results = [accepted(await draft(world, meeting, each)) for each in changes]
    return await complete(world, meeting, results[-1])


async def backdate(world, meeting, item):
    assert accepted(await record(world, item)).is_after_decision
    result = await world.do(backdate_interest, BackdateInterest, SECRETARY, item=item, person=DENTIST)
    return await complete(world, meeting, accepted(result))


async def list_voters(world, motion):
    return await world.look(lambda tx: {vote.cast_by for vote in load_facts(tx, tx.decision(motion)).ballots})


async def count_other(world, meeting, item):
    await take(world, item)
    return await count_hands(world, meeting, item, title="Posters", text="Print posters.", if_asked="different")


@pytest.mark.parametrize("route", ["live", "before", "changed-before", "after", "changed-after", "later", "closed"])
async def test_the_deputy_votes_on_that_item_alone_by_every_route(world, tmp_path, route):
    await register(world)
    meeting, item, other = await plan(world)
    await start(world, meeting, item)
    if route == "live":
        await rule_out(world, item, DENTIST, INSTEAD)
    elif route in ("before", "changed-before", "changed-after"):
        accepted(await record(world, item, INSTEAD if route == "before" else Ruling.WITHDRAW))
    if route == "changed-before":
        assert await change(world, meeting, interest(item, nature="")) == []
    motion = await count_hands(world, meeting, item)
    if route == "after":
        assert await backdate(world, meeting, item) == [COLLEAGUE]
    elif route == "changed-after":
        assert await change(world, meeting, interest(item, nature="")) == [COLLEAGUE]
    unrelated = await count_other(world, meeting, other)
    if route == "later":
        assert await change(world, meeting, interest(item)) == [COLLEAGUE]
    await finish_meeting(world, meeting)
    if route == "closed":
        assert await change(world, meeting, interest(item)) == [COLLEAGUE]
    assert (await list_voters(world, motion), await list_voters(world, unrelated)) == (WITH_DEPUTY, MEMBERS)
    assert await get_count(world, motion) == await get_count(world, unrelated) == ("carried", 9, 0)

    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_after", [False, True])
async def test_the_deputy_makes_the_quorum_of_six(world, is_after):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, (*NINE[:6], f"dental:{COLLEAGUE}"))
    if not is_after:
        accepted(await record(world, item))
    motion = accepted(await agree(world, meeting, item, decision_class="ordinary", amount="")).decision
    if is_after:
        assert await backdate(world, meeting, item) == []
    assert (await get_count(world, motion))[0] == "carried"


@pytest.mark.parametrize("is_closed", [False, True])
@pytest.mark.parametrize(
    ("ruling", "voters"), [(Ruling.TAKE_PART, MEMBERS), (None, MEMBERS), (Ruling.WITHDRAW, MEMBERS - {DENTIST})]
)
async def test_correcting_the_ruling_away_unseats_the_deputy_and_back_seats_her(
    world, tmp_path, ruling, voters, is_closed
):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item)
    accepted(await record(world, item))
    motion = await count_hands(world, meeting, item)
    if is_closed:
        await finish_meeting(world, meeting)
    await change(world, meeting, interest(item, ruling, nature=""))
    assert await list_voters(world, motion) == voters
    assert await get_count(world, motion) == (("carried", 9, 0) if DENTIST in voters else ("lost", 8, 0))
    assert (await world.look(lambda tx: tx.present_seats(meeting)))["dental"] == DENTIST
    await change(world, meeting, interest(item, nature="" if ruling else "Owns the van"))
    assert await list_voters(world, motion) == WITH_DEPUTY
    assert await get_count(world, motion) == ("carried", 9, 0)
    assert await audit(world, tmp_path) == ""


async def test_a_deputys_own_vote_is_not_set_aside_without_her(world):
    await register(world)
    meeting, item, _ = await plan(world)
    world.now = HELD
    accepted(
        await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=(*NINE, f"dental:{COLLEAGUE}"))
    )
    await take(world, item)
    accepted(await record(world, item))
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING)).decision
    accepted(await world.do(cast_ballot, CastBallot, COLLEAGUE, decision=motion, choice=Choice.FOR))
    await record_hands(world, motion)
    accepted(await draft(world, meeting, interest(item, Ruling.WITHDRAW, nature="")))
    assert (await read(world, meeting)).drafts.preview.set_aside == (COLLEAGUE,)


async def test_a_deputy_who_was_added_only_for_that_vote_stays_on_the_list(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, NINE)
    accepted(await record(world, item))
    await seat_deputy(world, meeting, "dental", SECRETARY)
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    await change(world, meeting, interest(item, Ruling.WITHDRAW, nature=""))
    assert await list_voters(world, motion) == MEMBERS - {DENTIST}
    await change(world, meeting, interest(item, nature=""))
    assert await list_voters(world, motion) == WITH_DEPUTY


@pytest.mark.parametrize("is_interest_first", [False, True])
async def test_a_deputy_who_was_left_off_the_list_can_be_added_in_either_order(world, is_interest_first):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, NINE)
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    changes = [AttendanceChange(seat="", person=COLLEAGUE, state=PresenceState.ATTENDING), interest(item)]
    assert await change(world, meeting, *changes[:: -1 if is_interest_first else 1]) == [COLLEAGUE]
    assert await list_voters(world, motion) == WITH_DEPUTY


async def test_the_deputy_takes_every_motion_under_the_item(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item)
    first = await count_hands(world, meeting, item)
    accepted(await record(world, item))
    second = await count_hands(world, meeting, item, title="Fuel", text="Buy fuel.", if_asked="different")
    assert await change(world, meeting, interest(item, nature="")) == [COLLEAGUE]
    assert await list_voters(world, first) == await list_voters(world, second) == WITH_DEPUTY


async def test_a_ruling_on_a_heading_seats_the_deputy_for_its_parts(world):
    await register(world)
    meeting, heading, part, _ = await plan_parts(world)
    await start(world, meeting, part)
    motion = await count_hands(world, meeting, part)
    assert await change(world, meeting, interest(heading)) == [COLLEAGUE]
    assert await list_voters(world, motion) == WITH_DEPUTY


@pytest.mark.parametrize("is_interest_first", [False, True])
async def test_the_chairs_deputy_votes_once_someone_else_is_said_to_have_chaired(world, is_interest_first):
    await answer(world, await name(world, COLLEAGUE, by=LEAD, scope="named"), COLLEAGUE)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, (*NINE, f"lead:{COLLEAGUE}"))
    motion = await count_hands(world, meeting, item)
    await finish_meeting(world, meeting)
    changes = [ChairChange(seat="gp", items=(item,)), interest(item, person=LEAD)]
    for each in changes[:: -1 if is_interest_first else 1]:
        await change(world, meeting, each)
    assert await list_voters(world, motion) == MEMBERS - {LEAD} | {COLLEAGUE}


async def test_the_deputy_counts_on_a_ratification(world, tmp_path):
    await register(world)
    decision, meeting, item = await plan_ratification(world)
    world.now = HELD + LATER + timedelta(days=40)
    await start(world, meeting, item, (*NINE[:6], f"dental:{COLLEAGUE}"))
    accepted(await ask_to_ratify(world, decision))
    await change(world, meeting, interest(item))
    assert (await world.look(lambda tx: tx.ratification(decision))).vote.acting == ("dental",)
    await change(world, meeting, interest(item, Ruling.WITHDRAW, nature=""))
    assert await world.look(lambda tx: tx.ratification(decision)) is None, "Five are not a quorum."
    assert await audit(world, tmp_path) == ""


async def test_the_member_who_left_after_the_last_decision_has_still_left(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item)
    await count_hands(world, meeting, item)
    wait(world)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "left"}))
    wait(world)
    await finish_meeting(world, meeting)
    await change(world, meeting, interest(item))
    assert "dental" not in await world.look(lambda tx: tx.present_seats(meeting))


async def test_no_one_votes_instead_of_a_deputy(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, ("lead", *OTHERS[:7], f"dental:{COLLEAGUE}"))
    assert list_errors(await record(world, item, person=COLLEAGUE)) == {"ruling": "no-one-votes-instead"}
    corrected = await draft(world, meeting, interest(item, person=COLLEAGUE))
    assert list_errors(corrected) == {"ruling": "no-one-votes-instead"}


async def test_a_correction_passes_no_seat_during_a_vote(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item)
    accepted(await record(world, item))
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING)).decision
    corrected = await draft(world, meeting, interest(item, Ruling.TAKE_PART, nature=""))
    assert list_errors(corrected) == {"ruling": "vote-still-open"}
    await record_hands(world, motion)
    assert await list_voters(world, motion) == WITH_DEPUTY
