"""A departure that is entered after a close recounts nothing, but disputes a result that rests on the member.

The cluster has 12 members. Spending needs three quarters of those in post: 9 of 12 or 11, and 8 of 10. Other business
needs more than half: 7 of 12, and 6 of 11. A vote opens on 24 November, and closes on 1 December.
"""

from datetime import timedelta

import pytest

from bot.handlers.core.meeting_answers import approve_and_store
from bot.rules.facts.record import Channel, Choice
from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.handovers import change_places
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes
from bot.services.results.status import read_status
from bot.services.votes.proxies import CastForProxy, cast_for_proxy
from bot.text import words
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.duties.owing import owed
from tests.services.minutes.stored_world import Held, approve, send
from tests.services.votes.helpers.one_vote import acts
from tests.services.votes.helpers.proxy_votes import give
from tests.storage.released.heath import give_cover
from tests.support.services.bodies.boards import ask, list_told
from tests.support.services.bodies.late_departures import appoint_from, enter, resign
from tests.support.services.corrections.correcting import confirm, correct
from tests.support.services.deciding import adopt
from tests.support.services.decisions.spending import finish, start
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, attended, called, close, gathered, here, matters, put
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.meetings.proxy_world import SPENDING
from tests.support.services.meetings.unnamed_counts import count
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    MEETING,
    OTHER,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    refused,
    terms_data,
)
from tests.support.services.write_up_world import audit, record_hands

LEAD, GP, DENTIST = (PEOPLE[seat] for seat in ("lead", "gp", "dental"))
OTHERS = [seat for seat in SEATS if seat != "dental"]
NOTICE, WARNING, SPENDING_NOTICE = "departure-dispute", "departure-after-decision", "signed-disputed"
PUT_RIGHT = "To put a last day right, appoint the person again from the next day."


async def read(world, decision):
    return await world.look(lambda tx: read_status(tx, tx.decision(decision)))


async def is_disputed(world, decision):
    return (await read(world, decision)).is_disputed


async def carry(world, others=8, choice=Choice.FOR, **changes):
    """The dentist and this many others vote on the 27th."""
    decision = await world.opened(**changes)
    world.now += timedelta(days=3)
    await world.votes(decision, OTHERS[:others])
    await world.vote(decision, "dental", choice)
    await world.close(decision)
    return decision


async def end_meeting(world, meeting):
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    world.now += timedelta(days=1)


async def carry_motion(world, others=8):
    """The dentist and this many others attend on 3 December, and all vote for spending."""
    meeting = await gathered(world, [*OTHERS[1:others], "dental"])
    motion = (await put(world, meeting, **SPENDING)).decision
    await world.votes(motion, [*OTHERS[:others], "dental"])
    await close(world, motion)
    await end_meeting(world, meeting)
    return meeting, motion


async def hold_next_meeting(world, seats):
    world.now = MEETING
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, seats)
    return meeting


@pytest.mark.parametrize(("others", "expected"), [(7, False), (8, True), (9, False)])
async def test_a_vote_is_disputed_only_if_it_rests_on_the_leaver_and_is_never_recounted(
    either, tmp_path, others, expected
):
    decision = await carry(either, others)
    announced = (await either.brief(decision)).outcome
    await resign(either)
    assert await is_disputed(either, decision) is expected
    assert (await either.brief(decision)).outcome == announced
    assert sorted(await list_told(either, NOTICE)) == ([CHANNEL, LEAD, SECRETARY] if expected else [])
    assert await list_told(either, WARNING) == []
    assert await audit(either, tmp_path) == ""


@pytest.mark.parametrize(("last_day", "expected"), [("2026-11-23", True), ("2026-11-26", True), ("2026-11-27", False)])
async def test_a_vote_cast_by_the_end_of_the_last_day_stands(world, last_day, expected):
    decision = await carry(world)
    await resign(world, last_day)
    assert await is_disputed(world, decision) is expected


@pytest.mark.parametrize(("present", "expected"), [(5, True), (6, False)])
async def test_a_motion_is_disputed_if_its_quorum_needed_the_leaver(world, present, expected):
    """Half of the members must be present: 6 of 12 or of 11. The dentist's vote itself changes nothing."""
    meeting = await gathered(world, [*OTHERS[1:present], "dental"])
    motion = (await put(world, meeting)).decision
    await world.votes(motion, OTHERS[:present], Choice.AGAINST)
    await world.vote(motion, "dental", Choice.ABSTAIN)
    assert (await close(world, motion)).result == "lost"
    await end_meeting(world, meeting)
    await resign(world)
    assert await is_disputed(world, motion) is expected


@pytest.mark.parametrize("leaver", ["seat:dental", "attendee:finance"])
async def test_a_motion_that_rests_on_a_deputy_is_disputed_if_they_or_their_member_had_left(world, leaver):
    deputy = ATTENDING["finance"]
    await give_cover(world, "dental", "period", "deputy", deputy, first="2026-11-24", last="2026-12-08")
    meeting = await gathered(world, OTHERS[1:8])
    accepted(await here(world, meeting, deputy))
    motion = (await put(world, meeting, **SPENDING)).decision
    await world.votes(motion, [*OTHERS[:8], deputy])
    assert (await close(world, motion)).votes_for == 9
    await end_meeting(world, meeting)
    await resign(world, "2026-11-30", leaver)
    assert await is_disputed(world, motion)


async def test_the_chair_and_secretary_have_a_task_until_the_dispute_ends(world):
    async def list_owners():
        tasks = (await owed(world)).values()
        return [set(task.owners) for task in tasks if task.name.startswith("disputed-")]

    await carry(world)
    await resign(world)
    assert await list_owners() == [{LEAD, SECRETARY}]
    await appoint_from(world, DENTIST)
    assert await list_owners() == []


async def test_the_next_meeting_puts_a_disputed_motion_again(world):
    meeting, motion = await carry_motion(world)
    held = Held(meeting, "", "", motion, "")
    await send(world, held)
    await resign(world)
    following = await hold_next_meeting(world, OTHERS[1:])
    matter = (await world.brief(motion)).decision.matter
    (item,) = (item for item in await matters(world, following) if item.matter == matter)
    refused(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=meeting), "minutes-departure")
    again = (await put(world, following, item=item.id, if_asked="replaces", **SPENDING)).decision
    await world.votes(again, OTHERS)
    await close(world, again)
    assert (await read(world, motion)).state == "replaced"
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=meeting))


async def test_two_departures_that_matter_only_together_dispute_it(world):
    decision = await carry(world, 9)
    await resign(world, "2026-11-25")
    assert not await is_disputed(world, decision)
    await resign(world, "2026-11-25", "seat:gp")
    assert await is_disputed(world, decision)


async def test_a_disputed_vote_cannot_be_signed_or_ratified_but_can_be_refused(world):
    decision = await carry(world)
    await resign(world)
    refused(await signs(world, decision), "departure-disputed")
    await hold_next_meeting(world, OTHERS[1:])
    refused(await ratifies(world, decision), "departure-disputed")
    accepted(await ratifies(world, decision, ratified=False, against=OTHERS))
    assert (await read(world, decision)).state == "not-ratified"


async def test_signed_spending_stops_and_resumes_when_the_date_is_put_right(world, tmp_path):
    decision = await carry(world)
    await signs(world, decision)
    inbox = Inbox(world, SPENDING_NOTICE, NOTICE, "appointment-over")
    await resign(world)
    stops = dict(await inbox.read_new("Stop: result disputed"))
    assert stops.keys() >= {SIGNATORY, LEAD}
    assert "is now recorded as having left by then" in stops[SIGNATORY]
    assert any("Stop: result disputed" in text for text in await inbox.texts(CHANNEL))
    assert any("ends if their last day is put right, ratification is" in text for text in await inbox.texts(SECRETARY))
    assert any("depends on a later one may be disputed" in text for text in await inbox.texts(DENTIST))

    await appoint_from(world, DENTIST)
    assert (await read(world, decision)).allows_action
    assert {to for to, text in await inbox.read_new() if "resume" in text} >= stops.keys()
    assert "no longer puts this result in dispute" in "".join(await inbox.texts(SECRETARY))
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("last_day", "expected"), [("2026-11-26", True), ("2026-11-27", False)])
async def test_an_appointment_that_has_already_ended_is_a_departure(world, last_day, expected):
    decision = await carry(world)
    await resign(world)
    await enter(world, ask(world, DENTIST, "seat:dental", since="2026-11-21", until=last_day, outgoing=""))
    assert await is_disputed(world, decision) is expected


async def test_a_backdated_successor_is_a_departure(world):
    decision = await carry(world)
    await appoint_from(world, OTHER)
    assert await is_disputed(world, decision)


async def test_a_new_vote_ends_the_dispute_and_undoing_the_departure_then_revives_nothing(world):
    decision = await carry(world)
    await signs(world, decision)
    await resign(world)
    again = await start(world, after=decision)
    await finish(world, again, Choice.AGAINST, OTHERS)
    await appoint_from(world, DENTIST)
    status = await read(world, decision)
    assert (status.allows_action, status.successor) == (False, (await world.brief(again)).decision.ref)


async def test_a_departure_that_was_entered_during_the_vote_is_not_applied_again(world):
    decision = await world.opened()
    await world.votes(decision, [*OTHERS[:9], "dental"])
    await resign(world)
    await world.close(decision)
    await appoint_from(world, OTHER, "2026-12-01")
    assert (await world.brief(decision)).decision.later_departures is None


@pytest.mark.parametrize("cover", ["deputy", "instruction", "free proxy"])
async def test_a_vote_cast_for_the_leaver_disputes_it(world, cover):
    decision = await world.opened()
    await world.votes(decision, OTHERS[:8])
    await cast_through(world, decision, cover)
    assert (await world.close(decision)).votes_for == 9
    await resign(world)
    assert await is_disputed(world, decision)


async def cast_through(world, decision, cover):
    if cover == "deputy":
        await acts(world, decision, "dental", COLLEAGUE)
        await world.vote(decision, COLLEAGUE)
        return
    proxy = await give(world, decision, "dental", "gp", Choice.FOR if cover == "instruction" else None)
    if cover == "free proxy":
        accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR))


@pytest.mark.parametrize(("cover", "expected"), [("instruction", False), ("free proxy", True)])
async def test_a_holder_who_had_left_matters_only_if_they_chose_the_vote(world, cover, expected):
    decision = await world.opened()
    await world.votes(decision, [seat for seat in OTHERS if seat != "gp"][:8])
    await cast_through(world, decision, cover)
    assert (await world.close(decision)).votes_for == 9
    await resign(world, place="seat:gp")
    assert await is_disputed(world, decision) is expected


@pytest.mark.parametrize(("shown", "expected"), [(None, False), ("never", True)])
async def test_a_dispute_does_not_show_how_the_leaver_voted_in_a_secret_ballot(world, shown, expected):
    terms = terms_data()
    if shown:
        terms["ballots"] = terms.get("ballots", {}) | {"shown": shown}
    await adopt(world, terms, seats=PEOPLE)
    decision = await carry(world, 9, Choice.AGAINST)
    await resign(world)
    assert await is_disputed(world, decision) is expected


@pytest.mark.parametrize("shown", ["after-the-close", "never"])
async def test_the_officers_are_told_how_to_put_the_date_right_and_who_left_unless_the_ballot_is_secret(world, shown):
    terms = terms_data()
    terms["ballots"] = terms.get("ballots", {}) | {"shown": shown}
    await adopt(world, terms, seats=PEOPLE)
    await carry(world)
    inbox = Inbox(world, NOTICE)
    await resign(world, place="attendee:finance")
    await resign(world)
    who = "Someone who was counted as a member" if shown == "never" else f"Person {DENTIST} was counted, and"
    for officer in (LEAD, SECRETARY):
        (notice,) = await inbox.texts(officer)
        assert f"{who} is now recorded as having left by then." in notice
        assert (DENTIST in notice) is (shown != "never")
        assert PUT_RIGHT in notice
    (public,) = await inbox.texts(await world.look(lambda tx: tx.body(world.body).channel))
    assert (DENTIST in public, PUT_RIGHT in public) == (False, False)


async def test_entering_a_departure_again_says_how_to_put_its_date_right(world):
    await resign(world)
    facts = {"body": world.body, "place": "seat:dental", "agreed": "Resigned", "until": "2026-11-23"}
    error = (await world.do(change_places, EndAppointment, SECRETARY, **facts)).errors["place"]
    assert words().field_error(error, None) == f"Choose another role. That one is already vacant. {PUT_RIGHT}"
    assert "penodwch y person eto" in words("cy").field_error(error, None)


async def test_a_confidential_dispute_is_not_explained_in_the_channel(world):
    decision = await carry(world, confidential="Staffing")
    await signs(world, decision)
    inbox = Inbox(world, SPENDING_NOTICE, NOTICE, "result")
    await resign(world)
    assert await is_disputed(world, decision)
    assert CHANNEL not in await list_told(world, NOTICE)
    assert DENTIST not in await list_told(world, NOTICE)
    assert "Wound clinic" not in "".join(await inbox.texts(CHANNEL))
    assert SIGNATORY in dict(await inbox.read_new("Stop"))


async def test_a_chair_who_had_left_is_not_the_one_who_is_told(world):
    decision = await carry(world)
    await resign(world, place="seat:lead")
    assert await is_disputed(world, decision)
    told = await list_told(world, NOTICE)
    assert (SECRETARY in told, LEAD in told) == (True, False)


@pytest.mark.parametrize("is_signed", [False, True])
async def test_a_chairs_action_by_someone_who_had_left_is_disputed_unless_it_is_final(world, is_signed):
    action = await world.opened(channel=Channel.URGENT, reason="The freezer has failed.", date="", time="")
    if is_signed:
        await signs(world, action)
    world.now += timedelta(days=1)
    await resign(world)
    assert not await is_disputed(world, action)
    await resign(world, place="seat:lead")
    assert await is_disputed(world, action) is not is_signed
    assert sorted(await list_told(world, WARNING)) == ([SIGNATORY, SECRETARY] if is_signed else [])


@pytest.mark.parametrize(("others", "expected"), [(8, True), (9, False)])
async def test_a_motion_is_disputed_while_its_minutes_can_be_corrected(world, tmp_path, others, expected):
    meeting, motion = await carry_motion(world, others)
    await resign(world)
    assert await is_disputed(world, motion) is expected
    assert ("is now recorded as having left by then" in await read_minutes(world, meeting)) is expected
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("last_day", "expected"), [("2026-12-02", True), ("2026-12-03", False)])
async def test_a_member_counts_at_a_meeting_on_their_last_day(world, last_day, expected):
    _, motion = await carry_motion(world)
    await resign(world, last_day)
    assert await is_disputed(world, motion) is expected


@pytest.mark.parametrize(("votes_for", "expected"), [(9, True), (10, False)])
async def test_a_count_without_names_is_disputed_if_the_leaver_could_have_decided_it(world, votes_for, expected):
    meeting = await gathered(world, SEATS[1:])
    motion = (await put(world, meeting, SECRETARY, **SPENDING)).decision
    accepted(await count(world, motion, votes_for, 12 - votes_for, 0))
    await end_meeting(world, meeting)
    await resign(world)
    assert await is_disputed(world, motion) is expected


async def test_a_correction_that_takes_the_leaver_out_ends_the_dispute(world):
    meeting = await gathered(world, [*OTHERS[1:8], "dental"])
    motion = (await put(world, meeting, SECRETARY, **SPENDING)).decision
    await record_hands(world, motion)
    await end_meeting(world, meeting)
    await resign(world)
    assert await is_disputed(world, motion)
    await correct(world, meeting, AttendanceChange(seat="dental", person=DENTIST, state=PresenceState.EXPECTED))
    await confirm(world, meeting)
    assert (await read(world, motion)).state == "not-carried"


async def test_an_approved_motion_stands_and_its_chair_and_signatory_are_warned(world):
    meeting, motion = await carry_motion(world)
    await signs(world, motion)
    held = Held(meeting, "", "", motion, "")
    await send(world, held)
    await end_meeting(world, await approve(world, held))
    inbox = Inbox(world, WARNING)
    await resign(world)
    assert (await read(world, motion)).allows_action
    assert sorted(await list_told(world, WARNING)) == [LEAD, SIGNATORY]
    assert "was later recorded as having left by then" in (await inbox.texts(SIGNATORY))[0]
    assert "decision.again" in await inbox.actions(LEAD)


@pytest.mark.parametrize(("others", "told"), [(8, [LEAD, SIGNATORY]), (9, [])])
async def test_a_ratified_vote_stands_with_a_warning_if_it_rests_on_the_leaver(world, others, told):
    decision = await carry(world, others)
    await signs(world, decision)
    meeting = await hold_next_meeting(world, OTHERS[1:])
    accepted(await ratifies(world, decision))
    await end_meeting(world, meeting)
    await resign(world)
    assert (await read(world, decision)).allows_action
    assert sorted(await list_told(world, WARNING)) == told


@pytest.mark.parametrize(("others", "expected"), [(8, True), (9, False)])
async def test_a_ratification_that_rests_on_the_leaver_is_asked_again(world, tmp_path, others, expected):
    decision = await carry(world, 11)
    await signs(world, decision)
    meeting = await hold_next_meeting(world, [*OTHERS[1:others], "dental"])
    accepted(await ratifies(world, decision, voted=True))
    await end_meeting(world, meeting)
    await resign(world, "2026-12-05")
    status = await read(world, decision)
    assert (status.is_ratification_disputed, status.allows_action) == (expected, not expected)
    assert (SIGNATORY in await list_told(world, SPENDING_NOTICE)) is expected
    assert await audit(world, tmp_path) == ""
    await appoint_from(world, DENTIST, "2026-12-06")
    assert (await read(world, decision)).allows_action


async def test_approving_the_minutes_does_not_restore_a_fallen_ratification(world):
    meeting = await called(world)
    decision = await carry(world, 11)
    await signs(world, decision)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, [*OTHERS[1:8], "dental"])
    accepted(await ratifies(world, decision, voted=True))
    await end_meeting(world, meeting)
    await resign(world, "2026-12-02")
    held = Held(meeting, "", "", decision, "")
    await send(world, held)
    await end_meeting(world, await hold_next_meeting_and_approve(world, meeting))
    await appoint_from(world, OTHER, "2026-12-11")
    assert (await read(world, decision)).is_ratification_disputed


async def hold_next_meeting_and_approve(world, earlier):
    meeting = await hold_next_meeting(world, OTHERS[1:])
    accepted(await world.do(approve_and_store, ApproveMinutes, LEAD, meeting=earlier))
    return meeting
