"""A ruling that lets a deputy vote gives the same voters, whenever and by whichever form it is entered.

Nine of the cluster's 12 members attend, with the dentist's deputy. Spending needs all nine votes (clause 3.2.4).
"""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.conflicts.recording import ConfirmLateInterest, RecordInterest, confirm_late_interest, record_interest
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.services.corrections.drafts import Drafted, DraftVotes, draft_votes
from bot.services.corrections.late_entries import BackdateInterest, backdate_interest
from bot.services.decisions.interests import KIND as WARNING
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import TakeItem, take_item
from bot.services.results.rules_input import load_facts
from bot.services.results.write_ups import MAX_HOLD
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.text import words
from bot.views.corrections.wording import describe_change
from bot.views.meetings.quorum import presence
from storage.facts import PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    HowDecided,
    InterestChange,
    ResultChange,
    SeatVote,
    VotesChange,
)
from tests.support.services.alternates.naming import answer, name
from tests.support.services.conflicts.item_conflicts import rule
from tests.support.services.corrections.correcting import LEAD, confirm, draft, get_count, read, save
from tests.support.services.meeting_world import HELD, look, put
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
from tests.support.services.past_meeting_world import read_minutes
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


async def open_vote(world):
    await register(world)
    meeting, item, _ = await plan(world)
    world.now = HELD
    present = (*NINE, f"dental:{COLLEAGUE}")
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present))
    await take(world, item)
    motion = accepted(await put(world, meeting, SECRETARY, item, **SPENDING)).decision
    wait(world)
    return meeting, item, motion


async def vote(world, motion, person):
    accepted(await world.do(cast_ballot, CastBallot, person, decision=motion, choice=Choice.FOR))
    wait(world)


@pytest.mark.parametrize("route", ["ruled", "ruled-after-voting", "recorded"])
async def test_a_ruling_during_the_vote_seats_the_deputy_who_is_listed_once(world, tmp_path, route):
    meeting, item, motion = await open_vote(world)
    if route == "ruled-after-voting":
        await vote(world, motion, DENTIST)
    await (record(world, item) if route == "recorded" else rule_out(world, item, DENTIST, INSTEAD))
    brief = await look(world, meeting)
    lines = [line for line in presence(brief, words()) if COLLEAGUE in line or brief.names[COLLEAGUE] in line]
    assert [line.partition(":")[0] for line in lines] == ["Present as deputy"]
    await vote(world, motion, COLLEAGUE)
    await record_hands(world, motion)
    assert await list_voters(world, motion) == WITH_DEPUTY
    assert await get_count(world, motion) == ("carried", 9, 0)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("voter", [None, DENTIST, COLLEAGUE])
async def test_reversing_that_ruling_gives_the_seat_back_unless_the_deputy_has_voted(world, tmp_path, voter):
    _, item, motion = await open_vote(world)
    if voter == DENTIST:
        await vote(world, motion, DENTIST)
    declared = await rule_out(world, item, DENTIST, INSTEAD)
    wait(world)
    if voter == COLLEAGUE:
        await vote(world, motion, COLLEAGUE)
    accepted(await rule(world, declared, Ruling.TAKE_PART, declared.asked))
    assert await list_voters(world, motion) == {voter} - {None}
    wait(world)
    await record_hands(world, motion)
    assert await list_voters(world, motion) == (WITH_DEPUTY if voter == COLLEAGUE else MEMBERS)
    assert await get_count(world, motion) == ("carried", 9, 0)
    assert await audit(world, tmp_path) == ""


async def record_late(world, delay=timedelta()):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item)
    motion = await count_hands(world, meeting, item)
    world.now += delay
    assert accepted(await record(world, item)).is_after_decision
    return meeting, item, motion


async def list_warnings(world, motion):
    """Return what the Chair is offered in each warning that is not held back."""
    rows = await world.look(lambda tx: tx.lock_messages(decision=motion))
    return [row.data["offer"] for row in rows if (row.kind, row.to, row.is_held) == (WARNING, LEAD, False)]


@pytest.mark.parametrize("is_answered", [True, False])
async def test_the_chair_is_warned_once_the_interest_is_left_as_after_the_decision(world, is_answered):
    meeting, item, motion = await record_late(world)
    assert await list_warnings(world, motion) == []
    if is_answered:
        await world.do(confirm_late_interest, ConfirmLateInterest, SECRETARY, item=item, person=DENTIST)
    else:
        await finish_meeting(world, meeting)
    assert await list_warnings(world, motion) == ["meeting" if is_answered else "vote"]


async def test_an_interest_that_is_backdated_as_a_slip_warns_no_one(world):
    meeting, item, motion = await record_late(world)
    result = await world.do(backdate_interest, BackdateInterest, SECRETARY, item=item, person=DENTIST)
    await complete(world, meeting, accepted(result))
    await finish_meeting(world, meeting)
    assert await list_warnings(world, motion) == []
    assert "afterwards" not in await read_minutes(world, meeting)


async def test_putting_another_slip_right_does_not_lose_the_warning(world):
    await register(world)
    meeting, item, _ = await plan(world)
    await start(world, meeting, item, (*NINE, OTHERS[7]))
    motion = await count_hands(world, meeting, item)

    async def change_vote(choice):
        votes = (SeatVote(decision=motion, seat=OTHERS[7], choice=choice),)
        result = await draft(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, votes=votes))
        assert accepted(result).is_saved

    await change_vote(Choice.AGAINST)
    accepted(await record(world, item, Ruling.WITHDRAW))
    await change_vote(Choice.ABSTAIN)
    await finish_meeting(world, meeting)
    assert len(await list_warnings(world, motion)) == 1


@pytest.mark.parametrize("is_refused", [False, True])
async def test_nothing_says_afterwards_of_a_member_who_is_said_to_have_left_before(world, is_refused):
    meeting, item, motion = await record_late(world, MAX_HOLD)
    accepted(await world.do(backdate_interest, BackdateInterest, SECRETARY, item=item, person=DENTIST))
    votes = (SeatVote(decision=motion, seat="dental", choice=Choice.AGAINST),)
    result = accepted(await world.do(draft_votes, DraftVotes, SECRETARY, meeting=meeting, votes=votes))
    assert not result.is_saved
    accepted(await save(world, meeting))
    await finish_meeting(world, meeting)
    waiting = (await read(world, meeting)).waiting.corrections
    if is_refused:
        accepted(await world.do(drop_correction, DropCorrection, LEAD, correction=waiting[0].id))
    minutes = await read_minutes(world, meeting)
    assert bool(await list_warnings(world, motion)) is is_refused
    assert ("declared an interest afterwards" in minutes) is is_refused
    assert ("A correction about this is waiting" in minutes) is not is_refused


@pytest.mark.parametrize("is_instead", [True, False])
async def test_a_corrected_vote_is_named_for_whoever_the_corrected_ruling_seats(world, is_instead):
    await register(world)
    meeting, item, other = await plan(world)
    await start(world, meeting, item)
    if not is_instead:
        accepted(await record(world, item))
    motion = await count_hands(world, meeting, item)
    unrelated = await count_other(world, meeting, other)
    await finish_meeting(world, meeting)
    accepted(await draft(world, meeting, interest(item, INSTEAD if is_instead else Ruling.TAKE_PART)))
    brief = await world.ask(read_correcting, CorrectingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    for decision, is_deputy in ((motion, is_instead), (unrelated, False)):
        votes = VotesChange(votes=(SeatVote(decision=decision, seat="dental", choice=Choice.AGAINST),))
        _, said = describe_change(brief, votes, words())
        assert (" or " in said, "deputy for" in said) == (False, is_deputy)
