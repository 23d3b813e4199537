"""Correcting someone who was marked present by mistake."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.attendance import NoteOthers, guest_key, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.participants.attendance import load_attendance
from storage.facts import PresenceState
from tests.services.conflicts.denying import hands
from tests.services.meetings.helpers.everybody_heard import gives_proxy, sits
from tests.services.meetings.helpers.one_line_each import finish
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, LEAD, called, close, gathered, here, look, matters, put
from tests.support.services.meetings.proxy_world import lodge, plan
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused

TENTH = SEATS[9]


async def mark(world, meeting, seat, state):
    return await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={seat: state})


async def put_spending(world, meeting):
    """£6,000 needs 9 of the 12 (clause 3.2.4)."""
    decision = (await put(world, meeting, decision_class="financial", amount="6000")).decision
    await world.votes(decision, [SEATS[2]], Choice.AGAINST)
    return decision


async def count(world, decision):
    await close(world, decision)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()
    outcome = (await world.brief(decision)).outcome
    return outcome.result, outcome.votes_for


async def list_attenders(world, meeting):
    return {stay.person for stay in (await world.look(lambda tx: load_attendance(tx, meeting))).stays}


@pytest.mark.parametrize("states", [["expected"], ["left", "expected"], ["apologies", "expected"]], ids=str)
async def test_the_hand_of_someone_who_was_never_there_does_not_count(world, states):
    meeting = await gathered(world, SEATS[1:10])
    decision = await put_spending(world, meeting)
    await hands(world, decision)
    for state in states:
        await mark(world, meeting, TENTH, state)
    assert await count(world, decision) == ("lost", 8)
    assert PEOPLE[TENTH] not in await list_attenders(world, meeting)
    assert [notice["to"] for notice in await world.parcels("ballot-void")] == [PEOPLE[TENTH]]


async def test_a_member_who_sends_apologies_during_a_vote_has_left_and_keeps_their_hand(world):
    meeting = await gathered(world, SEATS[1:10])
    decision = await put_spending(world, meeting)
    await hands(world, decision)
    assert (await here(world, meeting, TENTH, PresenceState.APOLOGIES)).has_left
    assert TENTH not in await world.look(lambda tx: tx.present_seats(meeting))
    assert await count(world, decision) == ("carried", 9)


async def test_apologies_that_are_sent_during_a_later_write_up_are_refused(world):
    meeting = await gathered(world, SEATS[1:10])
    world.now += timedelta(days=2)
    refused(await here(world, meeting, TENTH, PresenceState.APOLOGIES), "meeting-dispersed")
    assert not (await here(world, meeting, SEATS[10], PresenceState.APOLOGIES)).has_left
    assert TENTH in await world.look(lambda tx: tx.present_seats(meeting))


async def test_a_members_apologies_do_not_remove_their_deputy(world):
    meeting = await gathered(world, SEATS[1:9])
    await named(world, meeting, TENTH)
    await acts(world, meeting, TENTH)
    await mark(world, meeting, TENTH, "apologies")
    assert (await world.look(lambda tx: tx.present_seats(meeting)))[TENTH] == COLLEAGUE


async def test_proxy_votes_from_a_member_who_has_left_do_not_turn_their_attendance_into_apologies(world):
    meeting, first, second = await plan(world)
    await sits(world, meeting, LEAD, SEATS[1:10])
    await finish(world, first)
    await mark(world, meeting, "dental", "left")
    accepted(await lodge(world, meeting, {second: "for"}))
    assert PEOPLE["dental"] in await list_attenders(world, meeting)


@pytest.mark.parametrize(
    ("is_personal", "state"), [(False, "left"), (False, "apologies"), (True, "apologies"), (True, "expected")]
)
async def test_a_personal_vote_and_the_hand_of_someone_who_left_still_count(world, is_personal, state):
    meeting = await gathered(world, SEATS[1:10])
    decision = await put_spending(world, meeting)
    await world.votes(decision, [TENTH] * is_personal)
    await hands(world, decision)
    await mark(world, meeting, TENTH, state)
    assert await count(world, decision) == ("carried", 9)
    assert PEOPLE[TENTH] in await list_attenders(world, meeting)


async def test_the_hand_can_be_recorded_again_if_the_correction_was_the_mistake(world):
    meeting = await gathered(world, SEATS[1:10])
    decision = await put_spending(world, meeting)
    await hands(world, decision)
    await mark(world, meeting, TENTH, "expected")
    await mark(world, meeting, TENTH, "present")
    await hands(world, decision)
    assert await count(world, decision) == ("carried", 9)


@pytest.mark.parametrize(
    ("present", "state", "is_disputed"),
    [(10, "expected", True), (10, "apologies", False), (10, "left", False), (11, "expected", False)],
)
async def test_a_closed_vote_keeps_its_hands_but_is_disputed_if_they_decided_it(world, present, state, is_disputed):
    meeting = await gathered(world, SEATS[1:present])
    decision = await put_spending(world, meeting)
    await hands(world, decision, LEAD)
    await mark(world, meeting, TENTH, state)
    assert await count(world, decision) == ("carried", present - 1)
    assert PEOPLE[TENTH] in await list_attenders(world, meeting)
    signed = await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert isinstance(signed, Refusal) is is_disputed
    told = "\n".join(await Inbox(world, "count-denied").texts(PEOPLE[TENTH]))
    assert ("was counted, but is now recorded as absent" in told) is is_disputed
    assert "says" not in told


async def test_arriving_later_counts_on_later_votes_and_leaves_the_earlier_one_disputed(world):
    meeting = await gathered(world, SEATS[1:10])
    first = await put_spending(world, meeting)
    await hands(world, first, LEAD)
    await mark(world, meeting, TENTH, "expected")
    await mark(world, meeting, TENTH, "present")
    item = (await matters(world, meeting))[1].id
    second = (
        await put(world, meeting, LEAD, item, title="Flu", text="That we hold flu clinics.", if_asked="different")
    ).decision
    await hands(world, second, LEAD)
    assert (await world.brief(second)).dispute is None
    assert not (await world.brief(first)).dispute.stands


async def test_a_hand_raised_for_a_proxy_goes_with_its_holder(world):
    meeting = await called(world)
    await gives_proxy(world, meeting, None, seat=SEATS[11])
    await sits(world, meeting, LEAD, SEATS[1:10])
    decision = await put_spending(world, meeting)
    await hands(world, decision)
    await mark(world, meeting, "gp", "expected")
    assert await count(world, decision) == ("lost", 8)


@pytest.mark.parametrize("is_personal", [False, True])
async def test_a_deputy_who_was_never_there_can_be_removed_unless_they_voted_personally(world, is_personal):
    meeting = await gathered(world, SEATS[1:9])
    await named(world, meeting, TENTH)
    await acts(world, meeting, TENTH)
    decision = await put_spending(world, meeting)
    await world.votes(decision, [COLLEAGUE] * is_personal)
    await hands(world, decision)
    response = await mark(world, meeting, TENTH, "expected")
    if is_personal:
        refused(response, "vote-still-open")
    assert await count(world, decision) == (("carried", 9) if is_personal else ("lost", 8))
    assert (COLLEAGUE in await list_attenders(world, meeting)) is is_personal


@pytest.mark.parametrize(("state", "stored"), [("left", "left"), ("apologies", "left"), ("expected", "expected")])
async def test_the_secretary_can_be_removed_with_other_changes(world, state, stored):
    meeting = await called(world)
    world.now = HELD
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    seats = {guest_key(SECRETARY): state, "gp": "present"}
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=seats)
    brief = await look(world, meeting, SECRETARY)
    assert {entry.person: entry.state for entry in brief.presences} == {SECRETARY: stored, PEOPLE["gp"]: "present"}
    assert (SECRETARY in {stay.person for stay in brief.attendance.stays}) is (stored == "left")
