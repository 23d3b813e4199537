"""Any voting member can say, until the close, that a decision involves spending: it then needs what money needs."""

import pytest

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.briefs.search import LogQuery
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.spending_flags import MoneySaid
from storage.facts import PresenceState
from tests.services.decisions.helpers.explaining import tamper
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.alternates.alternates import answer as answer_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import PARTNERS, partners, seeking_agreement
from tests.support.services.decisions.money_said import HIDDEN, problems, says
from tests.support.services.meeting_world import SEVEN, gathered, here, look, put
from tests.support.services.meeting_world import close as close_at_the_meeting
from tests.support.services.shown import list_log_lines
from tests.support.services.world import (
    ATTENDING,
    CHANNEL,
    COLLEAGUE,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    STRANGER,
    refused,
)


@pytest.mark.parametrize(
    ("votes", "unsaid", "said"),
    [(6, "lost", "lost"), (7, "carried", "lost"), (8, "carried", "lost"), (9, "carried", "carried")],
)
async def test_seven_of_twelve_carry_what_hides_its_money_and_nine_once_a_member_says_so(either, votes, unsaid, said):
    world = either
    before, after = await world.opened(**HIDDEN), await world.opened(**HIDDEN)
    for decision in (before, after):
        await world.votes(decision, SEATS[:votes])
    assert isinstance(await says(world, after), MoneySaid)
    assert (await world.close(before)).result == unsaid
    closed = await world.close(after)
    assert closed.result == said
    assert (Waiting.SIGNATURE in closed.waiting_for) is (said == "carried")
    asked = [(p["to"], p["decision"]) for p in await world.parcels("signature-request")]
    assert asked == ([(SIGNATORY, after)] if said == "carried" else [])
    announced = (await world.brief(after)).decision.outcome
    assert (announced.needed, announced.base) == (9, 12)
    assert announced.findings[0].code == "commits-money"
    assert await problems(world) == ()


async def test_the_votes_stand_can_be_changed_and_everybody_who_cast_one_is_told(world):
    decision = await world.opened(**HIDDEN)
    await answer_nomination(world, await nominate(world, decision, by="nursing"))
    await world.votes(decision, ("gp", "pharmacy"))
    await world.vote(decision, COLLEAGUE)
    await says(world, decision)
    assert (await world.brief(decision)).votes_received == 3
    told = {message["to"] for message in await world.parcels("rule-changed")}
    assert told == {*PEOPLE.values(), COLLEAGUE} - {PEOPLE["dental"], PEOPLE["nursing"]}
    assert [message["to"] for message in await world.parcels("money-said")] == [CHANNEL]
    assert (await world.vote(decision, "gp", Choice.AGAINST)).replaced is Choice.FOR


async def test_what_people_were_told_of_it_asks_for_nothing_more_once_it_has_closed(world):
    decision = await world.opened(**HIDDEN)
    await says(world, decision)
    while messages := await world.store.claim(100, world.now, 60):
        for one in messages:
            await world.store.mark_sent(one, f"D{one.to}", one.sent_ts or "1.1")
    before = {message["key"]: message["version"] for message in await world.parcels("rule-changed")}
    await world.close(decision)
    after = {message["key"]: message["version"] for message in await world.parcels("rule-changed")}
    assert len(before) == 11
    assert after == {key: version + 1 for key, version in before.items()}


async def test_who_said_so_why_and_what_changed_stands_with_the_decision(world):
    decision = await world.opened(**HIDDEN)
    await says(world, decision, reason="  The hub\ncharges rent. ")
    brief = await world.brief(decision)
    word = brief.money.word
    assert (word.commits, word.person, word.seat) == (True, PEOPLE["dental"], "dental")
    assert (word.words, word.amount_pence) == ("The hub\ncharges rent.", None)
    assert (brief.decision.judged_as, brief.class_title, brief.decision.decision_class) == (
        "financial",
        "Financial",
        "ordinary",
    )
    assert brief.outlook.needed == 9
    (line,) = await world.ask(list_log_lines, LogQuery, PEOPLE["gp"], channel=CHANNEL)
    assert line.class_title == "Financial"
    assert "slack:money:said" in await world.events()


@pytest.mark.parametrize("by", [*ATTENDING.values(), SECRETARY, SIGNATORY, STRANGER])
async def test_only_who_votes_on_it_can_say_so(world, by):
    decision = await world.opened(**HIDDEN)
    assert not isinstance(await says(world, decision, by=by), MoneySaid)
    assert (await world.brief(decision)).decision.judged_as == "ordinary"


async def test_the_alternate_who_acts_in_a_seat_can_say_so_and_who_is_recused_cannot(world):
    decision = await world.opened(**HIDDEN)
    conflict = await declare(world, decision, "pharmacy")
    await rule(world, conflict, Ruling.SPEAK)
    refused(await says(world, decision, by="pharmacy"), "recused", "3.2.7")
    await rule(world, conflict, Ruling.WITHDRAW)
    refused(await says(world, decision, by="pharmacy"), "ruled-to-leave", "3.2.7")
    await answer_nomination(world, await nominate(world, decision, by="nursing"))
    assert isinstance(await says(world, decision, by=COLLEAGUE), MoneySaid)


async def test_it_is_said_once_and_stays_said_until_it_is_taken_back(world):
    decision = await world.opened(**HIDDEN)
    first = await says(world, decision, request="tap")
    again = await says(world, decision, request="tap")
    assert again == first
    for by in ("dental", "gp", "lead"):
        refused(await says(world, decision, by=by), "judged-as-money", "3.2.4")
    refused(await says(world, await world.opened(if_asked="different"), by="gp"), "judged-as-money", "3.2.4")
    assert len(await world.parcels("money-said")) == 1
    assert (await world.events()).count("slack:money:said") == 1


async def test_the_lead_can_withdraw_it_and_open_it_again_under_the_class_for_money(world):
    decision = await world.opened(**HIDDEN)
    await says(world, decision)
    await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason="We name the sum")
    assert (await world.brief(decision)).decision.judged_as == "financial"
    refused(await says(world, decision, by="gp"), "decision-withdrawn")


async def test_a_reason_is_needed(world):
    decision = await world.opened(**HIDDEN)
    for reason, code in (("  ", "reason-empty"), ("x" * 501, "reason-too-long")):
        answer = await says(world, decision, reason=reason)
        assert isinstance(answer, FieldErrors)
        assert answer.errors["reason"].code == code
    assert (await world.brief(decision)).decision.judged_as == "ordinary"


async def test_where_the_terms_know_no_class_for_money_there_is_nothing_to_say(world):
    await partners(world)
    officer = PARTNERS["ccg-chief-finance-officer"]
    refused(await says(world, await world.opened(by=officer, **HIDDEN), by=officer), "no-money-class", "1.1")


async def test_while_agreement_is_sought_it_changes_what_carries_it_and_asks_for_the_signature(world):
    await seeking_agreement(world)
    decision = await world.opened(**HIDDEN)
    await says(world, decision)
    brief = await world.brief(decision)
    assert (brief.consenting, brief.decision.judged_as) == (True, "financial")


@pytest.mark.parametrize(("votes", "result", "waits"), [(8, "lost", set()), (9, "carried", {Waiting.SIGNATURE})])
async def test_at_a_meeting_it_needs_nine_too_and_stands_in_the_financial_log(world, votes, result, waits):
    there = ("lead", *SEVEN, "medicines", "third-sector")
    meeting = await gathered(world, there[1:])
    decision = (await put(world, meeting)).decision
    await world.votes(decision, there[:votes])
    assert (await says(world, decision)).closes_at == ""
    closed = await close_at_the_meeting(world, decision)
    assert (closed.result, set(closed.waiting_for)) == (result, waits)
    assert [one.decision.id for one in (await look(world, meeting)).money] == [decision]
    assert await problems(world) == ()


async def test_at_a_meeting_only_who_is_there_can_say_so(world):
    """A member who is away cannot, nor whoever has left; the alternate who is there for a member can."""
    meeting = await gathered(world)
    await named(world, meeting, "third-sector")
    await acts(world, meeting, "third-sector")
    decision = (await put(world, meeting)).decision
    refused(await says(world, decision, "medicines"), "not-at-the-meeting")
    await here(world, meeting, "gp", PresenceState.LEFT)
    refused(await says(world, decision, "gp"), "not-at-the-meeting")
    assert (await world.brief(decision)).decision.judged_as == "ordinary"
    assert isinstance(await says(world, decision, COLLEAGUE), MoneySaid)


async def test_what_the_lead_decides_alone_is_closed_at_once(world):
    urgent = {**HIDDEN, "date": "", "time": "", "reason": "The roof is off.", "channel": Channel.URGENT}
    refused(await says(world, await world.opened(**urgent, money="none")), "decision-closed")


@pytest.mark.parametrize(
    "statement",
    [
        "UPDATE decisions SET money_class = NULL",
        "UPDATE decisions SET money_class = 'planned'",
        "DELETE FROM money_words",
        "UPDATE money_words SET person = 'U01'",
        "UPDATE decisions SET closes_at = '2026-12-09T17:00:00.000000+00:00'",
    ],
)
async def test_whoever_undoes_it_behind_the_log_is_found_out(world, statement):
    decision = await world.opened(**HIDDEN)
    await says(world, decision)
    assert await problems(world) == ()
    tamper(world, statement)
    assert any("log" in problem for problem in await problems(world))
