"""What an old reminder says of a duty once nothing is asked any more: what became of it, and who did it."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.rules.days.reminders import RungKind
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.duty import line_of
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.reminders.digests import Became, what_became
from bot.services.reminders.repeated_requests import THE_SAME_HOURS, just_asked
from tests.services.duties.owing import owed
from tests.services.duty_acts import PLAN
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import HELD, attended, begun, called
from tests.support.services.participation.routes import Business
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import DEADLINE, MEETING, PEOPLE, SECRETARY, SIGNATORY, START

LEAD, GP, DENTAL = PEOPLE["lead"], PEOPLE["gp"], PEOPLE["dental"]


async def line(world, key, person=LEAD):
    """A duty as a digest told it to somebody, while it was owed."""
    one = (await owed(world, world.now + timedelta(days=200)))[key]
    return line_of(one, team="T1", person=person, day=world.now.date(), kind=RungKind.OWNER, late=False)


async def became(world, told):
    """What became of it, and by whom."""

    def ask(tx):
        said = {one.key: one for one in tx.duties_done(world.body, date.min)}
        return what_became(tx, told, said, None)

    found = await world.look(ask)
    return found.became, found.by


@pytest.mark.parametrize(("needed", "word"), [(True, Became.DONE), (False, Became.NOT_NEEDED)])
async def test_what_somebody_said_of_it_and_who(world, needed, word):
    told = await line(world, PLAN)
    said = {"body": world.body, "duty": PLAN, "needed": needed, "note": "See the minutes"}
    await world.do(say_duty_done, SayDutyDone, SECRETARY, **said)
    assert await became(world, told) == (word, (SECRETARY,))


async def test_what_is_with_somebody_else_now(world):
    told = await line(world, PLAN)
    still = (await owed(world, START + timedelta(days=200)))[PLAN]
    found = await world.look(lambda tx: what_became(tx, told, {}, still))
    assert (found.became, found.by) == (Became.WITH_OTHERS, (LEAD,))


@pytest.mark.parametrize(
    ("at", "word"), [("2027-03-31T22:59:59", Became.NOT_NEEDED), ("2027-03-31T23:00:00", Became.MISSED)]
)
async def test_what_fell_away_before_its_day_is_not_needed_and_after_it_was_missed(world, at, word):
    """The clocks went forward on the 28th."""
    told = await line(world, PLAN)
    world.now = datetime.fromisoformat(at).replace(tzinfo=UTC)
    assert await became(world, told) == (word, ())


async def test_around_a_meeting_each_did_their_part_or_missed_it(world):
    meeting = await called(world)
    keys = {name: f"{name}:{meeting}" for name in ("papers", "agenda", "declarations")}
    told = {name: await line(world, key, DENTAL) for name, key in keys.items()}
    mine = await line(world, keys["declarations"], GP)
    await world.do(declare_nothing, DeclareNothing, GP, meeting=meeting)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    assert {name: (await became(world, one))[0] for name, one in told.items()} == dict.fromkeys(
        keys, Became.MEETING_PASSED
    )
    assert await became(world, mine) == (Became.DONE, ())
    minutes = await line(world, f"minutes:{meeting}")
    assert (await became(world, minutes))[0] is Became.NOT_NEEDED
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")


async def test_of_a_meeting_that_was_not_held_nothing_was_needed(world):
    meeting = await called(world)
    told = [await line(world, f"{name}:{meeting}") for name in ("papers", "agenda", "declarations")]
    await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    assert [await became(world, one) for one in told] == [(Became.NOT_NEEDED, ())] * 3


async def test_who_voted_and_who_did_not(world):
    decision = await world.opened()
    told = {seat: await line(world, f"vote:{decision}:{seat}", PEOPLE[seat]) for seat in ("gp", "dental")}
    await world.vote(decision, "gp")
    await world.close(decision, DEADLINE)
    assert [(await became(world, told[seat]))[0] for seat in ("gp", "dental")] == [Became.DONE, Became.MISSED]


async def test_who_signed_and_what_was_withdrawn(world):
    first, second = await world.opened(**URGENT), await world.opened(**URGENT, title="Another", if_asked="different")
    told = [await line(world, f"signature:{one}", SIGNATORY) for one in (first, second)]
    await world.do(sign, Sign, SIGNATORY, decision=first, signed=True)
    assert await became(world, told[0]) == (Became.DONE, (SIGNATORY,))
    vote = await world.opened(if_asked="different")
    open_one = await line(world, f"vote:{vote}:gp", GP)
    await withdraws(world, vote)
    assert await became(world, open_one) == (Became.NOT_NEEDED, ())


@pytest.mark.parametrize(("later", "same"), [(-1, True), (0, False), (1, False)])
async def test_what_was_asked_in_a_message_of_its_own_is_not_asked_again_within_hours(world, later, same):
    decision = await world.opened(**URGENT)
    one = (await owed(world))[f"signature:{decision}"]
    (at,) = [await world.look(lambda tx: tx.posted_at(f"signature-request:{decision}:{SIGNATORY}"))]
    moment = at + THE_SAME_HOURS + timedelta(seconds=later)
    assert await world.look(lambda tx: just_asked(tx, one, SIGNATORY, moment)) is same
    assert await world.look(lambda tx: just_asked(tx, one, LEAD, moment)) is False


@pytest.mark.parametrize("is_approved", [False, True])
async def test_approving_minutes_is_done_only_if_they_were_approved(world, is_approved):
    meeting = await begun(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    told = await line(world, f"minutes-approval:{meeting}")
    world.now = MEETING
    (following,) = await world.look(lambda tx: tx.meetings(world.body, HELD))
    await world.do(begin, Begin, LEAD, meeting=following.id)
    await attended(world, following.id)
    if is_approved:
        await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=following.id, confirmed=True)
    assert await became(world, told) == (Became.DONE if is_approved else Became.MEETING_PASSED, ())


@pytest.mark.parametrize(("accept", "word"), [(None, Became.CLOSED), (True, Became.DONE), (False, Became.DONE)])
async def test_a_request_to_deputise_is_done_only_if_it_was_answered(world, accept, word):
    request = await name(world, scope="meeting", meeting=await called(world))
    told = await line(world, f"answer-mandate:{request.mandate}", SECRETARY)
    if accept is not None:
        await answer(world, request, accept=accept)
    world.now = HELD + timedelta(days=2)
    assert await became(world, told) == (word, ())


async def test_a_member_who_is_ruled_out_of_an_open_vote_has_not_voted(world):
    vote = Business(world, await world.opened(), is_vote=True)
    told = await line(world, f"vote:{vote.id}:gp", GP)
    assert await vote.rule(await vote.declare(GP), LEAD)
    assert await became(world, told) == (Became.CLOSED, ())
