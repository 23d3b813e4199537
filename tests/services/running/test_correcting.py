"""A mistake in an open decision is put right before anybody has voted: withdrawn and opened again, both or neither."""

from datetime import timedelta

from bot.rules.facts.record import Channel, Choice
from bot.services.briefs.search import LogQuery
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.decisions.editing import CorrectDecision, MistakeCorrected, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from storage.facts import DecisionState
from tests.support.services.shown import list_log_lines
from tests.support.services.world import CHANNEL, DEADLINE, PEOPLE, refused

LEAD, GP = PEOPLE["lead"], PEOPLE["gp"]


def form(world, **changes):
    facts = {
        "title": "Wound clinic at the hub",
        "text": "That we fund a wound clinic at the hub for two years.",
        "decision_class": "financial",
        "amount": "£12,500.00",
        "date": "2026-12-01",
        "time": "17:00",
        "zone": "Europe/London",
    }
    return OpenDecision(act=world.act(""), body="", channel=Channel.REMOTE, can_ask=True, **{**facts, **changes})


async def corrects(world, decision, by=LEAD, **changes):
    return await world.do(correct_decision, CorrectDecision, by, decision=decision, form=form(world, **changes))


async def test_it_is_withdrawn_and_opened_again_with_its_deadline_and_one_new_message_in_the_channel(either):
    decision = await either.opened()
    before = {one["key"] for one in await either.parcels() if one["to"] == CHANNEL}
    answer = await corrects(either, decision)
    assert isinstance(answer, MistakeCorrected), answer
    assert (answer.was, answer.ref) == ("cluster-2026-1", "cluster-2026-2")
    old, new = [await either.look(lambda tx, one=one: tx.decision(one)) for one in (decision, answer.decision)]
    assert (old.state, old.corrected_as) == (DecisionState.WITHDRAWN, new.ref)
    assert (new.state, new.closes_at, new.again_of) == (DecisionState.OPEN, DEADLINE, None)
    assert new.text.endswith("two years.")
    added = {one["key"] for one in await either.parcels() if one["to"] == CHANNEL} - before
    assert added == {f"card:{new.id}"}
    lines = await either.ask(list_log_lines, LogQuery, LEAD, channel=CHANNEL)
    assert [(line.decision.ref, line.decision.corrected_as) for line in lines] == [(new.ref, None), (old.ref, new.ref)]


async def test_what_is_wrong_with_the_form_leaves_the_decision_as_it_was(world):
    decision = await world.opened()
    before = await world.rows()
    assert isinstance(await corrects(world, decision, title=""), FieldErrors)
    assert isinstance(await corrects(world, decision, date="2026-11-24", time="09:30"), FieldErrors)
    assert await world.rows() == before


async def test_once_somebody_has_voted_or_declared_something_it_can_only_be_withdrawn(world):
    decision = await world.opened()
    assert (await world.brief(decision, LEAD)).reader.corrects
    await world.vote(decision, "gp")
    assert not (await world.brief(decision, LEAD)).reader.corrects
    refused(await corrects(world, decision), "answers-are-in")
    assert not isinstance(
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="A typing mistake."),
        FieldErrors,
    )
    declared = await world.opened(title="Another")
    nature = {"kind": "personal", "nature": "My sister runs it."}
    await world.do(declare_conflict, DeclareConflict, GP, decision=declared, **nature)
    refused(await corrects(world, declared), "answers-are-in")


async def test_only_whoever_may_withdraw_it_corrects_it_and_only_until_the_deadline(world):
    decision = await world.opened()
    assert not (await world.brief(decision, GP)).reader.corrects
    refused(await corrects(world, decision, GP), "not-the-opener", "3.2.6")
    world.now = DEADLINE + timedelta(seconds=1)
    refused(await corrects(world, decision), "decision-closed")


async def test_the_corrected_one_decides_again_what_the_first_one_did(world):
    first = await world.opened()
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="Not yet.")
    second = await world.opened(after=first)
    answer = await corrects(world, second)
    assert (await world.look(lambda tx: tx.decision(answer.decision))).again_of == first


async def test_the_chairs_own_vote_does_not_stop_her_and_is_not_carried_over(world):
    decision = await world.opened()
    await world.vote(decision, "lead", Choice.AGAINST)
    await world.vote(decision, "lead")
    assert (await world.brief(decision, LEAD)).reader.corrects
    answer = await corrects(world, decision)
    assert answer.had_voted
    reader = (await world.brief(answer.decision, LEAD)).reader
    assert (reader.my_ballot, reader.owes) == (None, True)
    assert not (await corrects(world, answer.decision)).had_voted


async def test_the_chairs_vote_and_one_other_do_stop_her(world):
    decision = await world.opened()
    await world.votes(decision, ("lead", "gp"))
    refused(await corrects(world, decision), "answers-are-in")
