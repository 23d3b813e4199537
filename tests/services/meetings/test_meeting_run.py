"""At a meeting: who is there, the quorum, decisions under their items, the close, minutes and actions."""

from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.minutes import SendMinutes, send_minutes
from storage.facts import ItemState
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    SEVEN,
    agree,
    call,
    called,
    close,
    gathered,
    look,
    matters,
    put,
)
from tests.support.services.meetings.meeting_run import begun_again, replayed
from tests.support.services.world import CHANNEL, PEOPLE, SECRETARY, refused


async def test_a_decision_is_voted_on_by_those_there_and_closed_by_whoever_presides(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    await either.votes(decision, ("lead", *SEVEN))
    refused(await close(either, decision, "gp"), "not-the-presider")
    closed = await close(either, decision)
    assert (closed.result, closed.votes_for, closed.quorate) == ("carried", 7, True)
    brief = await either.brief(decision)
    assert (brief.decision.outcome.present, brief.decision.outcome.quorum) == (7, 6)
    assert brief.decision.channel == "meeting"
    assert await replayed(either, decision)


async def test_what_came_after_the_close_changes_no_outcome(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    await close(world, decision)
    leaving = dict.fromkeys(SEVEN, "left")
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=leaving)
    assert (await look(world, meeting)).quorum.met is False
    assert await replayed(world, decision)


async def test_what_was_agreed_by_consensus_is_decided_at_once_without_a_vote(world):
    meeting = await gathered(world)
    answer = await put(world, meeting, consensus="agreed")
    assert answer.result == "carried"
    assert await replayed(world, answer.decision)
    refused(await world.vote(answer.decision, "gp"), "decision-closed")


async def test_what_was_agreed_without_a_vote_waits_for_the_summary_and_a_vote_has_a_card(world):
    meeting = await gathered(world)
    await put(world, meeting, consensus="agreed")
    voted = (await put(world, meeting, if_asked="different")).decision
    told = [(one["kind"], one["decision"]) for one in await world.parcels() if one["to"] == CHANNEL and one["decision"]]
    assert told == [("card", voted)]


async def test_consensus_comes_before_a_vote(world):
    meeting = await gathered(world)
    answer = await put(world, meeting, consensus="")
    assert (answer.errors["consensus"].code, answer.errors["consensus"].clause) == ("consensus-unsaid", "3.2.1")


async def test_a_decision_about_money_names_its_amount_and_waits_for_the_signatory(world):
    meeting = await gathered(world, [*SEVEN, "third-sector", "medicines"])
    assert (await put(world, meeting, decision_class="financial")).errors["amount"].code == "amount-or-not-stated"
    answer = await put(world, meeting, decision_class="financial", amount="500", consensus="agreed")
    assert (await world.brief(answer.decision)).outcome.waiting_for == {"signature"}


async def test_one_vote_at_a_time_and_none_left_open_behind(world):
    meeting = await gathered(world)
    first, second = [item.id for item in await matters(world, meeting)]
    decision = (await put(world, meeting, item=first)).decision
    refused(await put(world, meeting, item=second), "vote-still-open")
    refused(await world.do(settle_item, SettleItem, LEAD, item=first, outcome=ItemState.DONE), "vote-still-open")
    refused(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True), "vote-still-open")
    await close(world, decision)
    settled = await world.do(settle_item, SettleItem, LEAD, item=first, outcome=ItemState.DONE, note="Agreed.")
    assert settled.following == second


async def test_a_conflict_takes_the_member_out_of_the_quorum_of_that_decision(world):
    from bot.rules.facts.record import Ruling
    from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
    from tests.support.services.conflicts.conflicts import declare

    meeting = await gathered(world, SEVEN[:5])
    decision = (await put(world, meeting)).decision
    conflict = await declare(world, decision, "gp")
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict.conflict, ruling=Ruling.WITHDRAW)
    (put_here,) = (await look(world, meeting)).open_votes
    assert (put_here.quorum.met, put_here.quorum.present) == (False, 5)
    assert (await look(world, meeting)).quorum.met is True


async def test_a_second_call_is_a_meeting_of_its_own(world):
    first = await called(world)
    second = (await call(world, date="2026-12-04")).meeting
    assert first != second


async def test_whoever_presides_rules_on_a_conflict_at_the_meeting(world):
    from tests.support.services.conflicts.conflicts import declare

    meeting = await gathered(world)
    await world.do(preside, Preside, LEAD, meeting=meeting, seat="gp")
    decision = (await put(world, meeting)).decision
    await declare(world, decision, "dental")
    assert [p["to"] for p in await world.parcels("conflict-ruling")] == [PEOPLE["gp"]]


async def test_only_those_who_are_there_owe_a_vote(world):
    meeting = await gathered(world, SEVEN[:5])
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead",))
    waits = {seat: await waiting(world, seat) for seat in ("lead", "gp", "medicines")}
    assert waits == {"lead": [], "gp": ["vote"], "medicines": []}
    assert decision


async def waiting(world, seat):
    from bot.services.duties.home import HomeQuery, home_of

    home = await world.ask(home_of, HomeQuery, PEOPLE[seat])
    return [wait.act for wait in home.waits if wait.act == "vote"]


async def waits_of(world, person):
    from bot.services.duties.home import HomeQuery, home_of

    return [wait.act for wait in (await world.ask(home_of, HomeQuery, person)).waits]


async def test_what_waits_around_a_meeting_is_on_the_own_page_of_whom_it_waits_for(world):
    meeting = await called(world)
    manager = PEOPLE["development-manager"]
    assert "meeting-agenda" in await waits_of(world, manager)
    assert "meeting-agenda" not in await waits_of(world, PEOPLE["gp"])
    await agree(world, meeting, "development-manager")
    assert "meeting-agenda" not in await waits_of(world, manager)
    world.now = HELD
    assert "meeting-begin" in await waits_of(world, SECRETARY)
    await begun_again(world, meeting)
    assert "meeting-run" in await waits_of(world, LEAD)
    await world.do(add_action, AddAction, LEAD, meeting=meeting, words="Book", owner=PEOPLE["gp"])
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert "meeting-minutes" in await waits_of(world, SECRETARY)
    assert "action" in await waits_of(world, PEOPLE["gp"])
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    assert "meeting-minutes" not in await waits_of(world, SECRETARY)
