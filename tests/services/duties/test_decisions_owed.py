"""What is owed around a decision: votes, answers, the signature and the ratification."""

from datetime import date, timedelta

from bot.rules.facts.record import Ruling
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.rescheduling import StandDown, stand_down
from tests.services.duties.owing import named, owed
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.meeting_world import HELD, called
from tests.support.services.votes.proxies import answer, give
from tests.support.services.world import COLLEAGUE, DEADLINE, MEETING, PEOPLE, SEATS, SIGNATORY


async def test_a_vote_is_owed_for_each_seat_until_it_is_cast_recused_closed_or_withdrawn(either):
    decision = await either.opened()
    found = await owed(either, DEADLINE)
    vote = found[f"vote:{decision}:gp"]
    assert (vote.owners, vote.due, vote.act, vote.clause) == ((PEOPLE["gp"],), DEADLINE, "vote", "3.2.4")
    assert (len(named(found, "vote")), vote.ladder.before) == (12, (1,))
    assert not named(await owed(either, DEADLINE - timedelta(seconds=1)), "vote")
    await either.vote(decision, "gp")
    conflict = await declare(either, decision, "pharmacy")
    ruling = (await owed(either, DEADLINE))[f"rule-on-conflict:{decision}:{conflict.conflict}"]
    assert (ruling.owners, ruling.due) == ((PEOPLE["lead"],), DEADLINE)
    facts = {"conflict": conflict.conflict, "ruling": Ruling.WITHDRAW}
    await either.do(rule_on_conflict, RuleOnConflict, PEOPLE["lead"], **facts)
    left = await owed(either, DEADLINE)
    assert not named(left, "rule-on-conflict")
    assert not {f"vote:{decision}:gp", f"vote:{decision}:pharmacy"} & set(left)
    assert len(named(left, "vote")) == 10
    either.now = DEADLINE
    assert not named(await owed(either), "vote")


async def test_a_withdrawn_decision_is_owed_nothing(world):
    decision = await world.opened()
    facts = {"decision": decision, "reason": "Not needed"}
    await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], **facts)
    assert not [one for one in (await owed(world, DEADLINE)).values() if one.decision]


async def test_who_is_asked_to_act_or_to_carry_a_proxy_owes_an_answer(world):
    decision = await world.opened()
    asked = await nominate(world, decision)
    given = await give(world, decision, instruction=None)
    found = await owed(world, DEADLINE)
    nomination = found[f"answer-nomination:{decision}:{asked.nomination}"]
    proxy = found[f"answer-proxy:{decision}:{given.proxy}"]
    assert (nomination.owners, nomination.clause, nomination.subject) == ((COLLEAGUE,), "3.2.2", asked.nomination)
    assert (proxy.owners, proxy.due) == ((PEOPLE["gp"],), min(DEADLINE, proxy.due))
    await answer(world, given)
    found = await owed(world, DEADLINE)
    assert not named(found, "answer-proxy")
    assert found[f"vote-proxy:{decision}:{given.proxy}"].owners == (PEOPLE["gp"],)
    accepted = {"nomination": asked.nomination, "accept": True}
    await world.do(answer_nomination, AnswerNomination, COLLEAGUE, **accepted)
    found = await owed(world, DEADLINE)
    assert not named(found, "answer-nomination")


async def test_a_signature_is_owed_by_the_signatory_a_week_after_the_close_until_it_is_given(either):
    decision = await either.opened()
    await either.votes(decision, SEATS)
    await either.close(decision)
    signature = (await owed(either, DEADLINE + timedelta(days=8)))[f"signature:{decision}"]
    assert (signature.owners, signature.on, signature.act) == ((SIGNATORY,), date(2026, 12, 8), "sign")
    assert f"signature:{decision}" not in await owed(either, DEADLINE + timedelta(days=5))
    await either.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert f"signature:{decision}" not in await owed(either, DEADLINE + timedelta(days=8))


async def test_whoever_declined_to_sign_is_not_reminded_and_the_chair_settles_it(either):
    decision = await either.opened()
    await either.votes(decision, SEATS)
    await either.close(decision)
    either.now += timedelta(days=10)
    await either.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="No budget line.")
    left = (await owed(either, DEADLINE + timedelta(days=18)))[f"signature:{decision}"]
    assert left.on == date(2026, 12, 18)
    assert (left.name, left.owners, left.act) == ("signature-declined", (PEOPLE["lead"],), "settle-signature")
    await either.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert f"signature:{decision}" not in await owed(either, DEADLINE + timedelta(days=18))


async def test_ratification_is_owed_at_the_next_meeting_and_at_every_one_until_it_is_settled(either):
    decision = await either.opened(decision_class="ordinary", amount="")
    await either.votes(decision, SEATS)
    await either.close(decision)
    (first,) = await either.look(lambda tx: tx.meetings(either.body))
    found = named(await owed(either, MEETING + timedelta(days=1)), "ratification")
    assert [(one.meeting, one.on, one.owners) for one in found] == [(first.id, date(2026, 12, 10), (PEOPLE["lead"],))]
    either.now = MEETING + timedelta(days=3)
    assert [one.meeting for one in named(await owed(either), "ratification")] == [first.id]
    later = await called(either, date="2027-01-14")
    either.now = HELD + timedelta(days=42)
    assert [one.meeting for one in named(await owed(either), "ratification")] == [later]
    await either.do(ratify, Ratify, PEOPLE["lead"], decision=decision, ratified=True, present=SEATS)
    assert not named(await owed(either, either.now + timedelta(days=60)), "ratification")


async def test_where_no_meeting_is_called_that_could_ratify_the_chair_owes_calling_one(world):
    """Cluster 3.2.6 and 5.1: what was decided remotely is ratified at the next meeting."""
    (meeting,) = await world.look(lambda tx: tx.meetings(world.body))
    await world.do(stand_down, StandDown, PEOPLE["lead"], meeting=meeting.id, reason="Snow")
    decision = await world.opened()
    await world.votes(decision, SEATS[:10])
    await world.close(decision)
    due = (await owed(world))[f"ratifying-meeting:{decision}"]
    assert (due.owners, due.act, due.clause, due.on) == (
        (PEOPLE["lead"],), "call-meeting", "3.2.6", DEADLINE.date() + timedelta(days=7),
    )  # fmt: skip
    assert due.title == await world.look(lambda tx: tx.decision(decision).title)
    await called(world, date="2027-01-14")
    assert not named(await owed(world), "ratifying-meeting")
