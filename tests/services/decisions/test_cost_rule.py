"""The cost chooses the rule by every route. Spending needs 7 of 12, 9 over £5,000, and 11 from £20,000."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel, Choice
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.spending_flags import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.text import words
from bot.views.decisions.majorities import must
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.meeting_world import gathered, put
from tests.support.services.meetings.following import signs
from tests.support.services.world import DEADLINE, PEOPLE, SEATS
from tests.support.services.write_up_world import answer, audit, enter_motion, get_result

SMALL = {"decision_class": "small"}
LINES = [("4,999.99", 7), ("5,000", 7), ("5,000.01", 9), ("19,999.99", 9), ("20,000", 11), ("20,000.01", 11)]


async def get_needed(world, decision):
    return (await world.brief(decision)).outlook.needed


async def read_card(world, decision):
    return must(await world.brief(decision), words())


async def report(world, decision, seat, amount=""):
    return await world.do(say_money, SayMoney, PEOPLE[seat], decision=decision, reason="Staff", amount=amount)


async def test_a_large_cost_is_not_carried_by_the_majority_for_a_small_one(world, tmp_path):
    await with_bands(world)
    decision = await world.opened(**SMALL, amount="6,000")
    assert await read_card(world, decision) == "9 of 12 must vote For, because it is over £5,000"
    await world.votes(decision, SEATS[:8])
    assert (await world.close(decision)).result == "lost"
    assert await audit(world, tmp_path) == ""

    def lower_cost(log):
        next(entry for entry in log if entry["type"] == "slack:decision:opened")["data"]["amount_pence"] = 500_000

    assert "not counted under the rule for the cost" in await audit(world, tmp_path, lower_cost)


async def test_each_side_of_each_line_between_meetings(world):
    await with_bands(world)
    for number, (amount, needed) in enumerate(LINES):
        words = {"title": f"Item {number}", "text": f"Buy item {number}."}
        assert await get_needed(world, await world.opened(amount=amount, **words)) == needed


@pytest.mark.parametrize(("amount", "result"), [("5,000", ("carried",)), ("5,000.01", ("lost",))])
async def test_a_show_of_hands(world, tmp_path, amount, result):
    await with_bands(world)
    meeting = await gathered(world, SEATS[1:])
    decision = await enter_motion(world, meeting, against=SEATS[8:], by=PEOPLE["lead"], amount=amount, **SMALL)
    if result == ("carried",):  # No signatory sees small spending.
        await answer(world, "gp", decision)
    assert await get_result(world, decision) == result
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("amount", "is_signed"), [("5,000", False), ("5,000.01", True)])
async def test_consensus_and_chairs_action_need_the_bands_signature(world, amount, is_signed):
    await with_bands(world)
    action = await world.opened(**SMALL, amount=amount, channel=Channel.URGENT, reason="The roof leaks.")
    motion = (await put(world, await gathered(world), consensus="agreed", amount=amount, **SMALL)).decision
    assert ["signature" in await get_result(world, decision) for decision in (action, motion)] == [is_signed] * 2


async def test_planned_spending_that_is_put_to_a_vote_needs_its_bands_majority(world, tmp_path):
    await with_bands(world)
    decision = await world.opened(decision_class="planned", plan_line="Line 4", amount="20,000")
    await world.vote(decision, SEATS[-1], Choice.AGAINST)
    assert await read_card(world, decision) == "11 of 12 must vote For, because it is £20,000 or more"
    await world.votes(decision, SEATS[:10])
    assert (await world.close(decision, DEADLINE + timedelta(days=9))).result == "lost"
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("opened", "amount", "needed"),
    [
        ({"decision_class": "ordinary", "amount": ""}, "", 11),
        ({"decision_class": "ordinary", "amount": ""}, "5,000", 7),
        ({"decision_class": "ordinary", "amount": ""}, "5,000.01", 9),
        ({**SMALL, "amount": "500"}, "6,000", 9),
        ({**SMALL, "amount": "500"}, "", 11),
        ({"decision_class": "planned", "plan_line": "Line 4", "amount": "6,000"}, "", 9),
        ({"decision_class": "planned", "plan_line": "Line 4", "amount": "6,000"}, "10", 9),
    ],
)
async def test_a_members_report(world, tmp_path, opened, amount, needed):
    await with_bands(world)
    decision = await world.opened(**opened)
    await report(world, decision, "gp", amount)
    await world.votes(decision, SEATS[: needed - 1])
    closed = await world.close(decision, DEADLINE + timedelta(days=9))
    assert (closed.result, (await world.brief(decision)).outcome.needed) == ("lost", needed)
    assert await audit(world, tmp_path) == ""


async def test_a_low_report_does_not_block_a_higher_one_and_outlasts_it(world, tmp_path):
    await with_bands(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    await report(world, decision, "gp", "6,000")
    assert (await report(world, decision, "dental", "7,000")).errors["amount"].code == "amount-same-rule"
    await report(world, decision, "dental", "20,000")
    assert await read_card(world, decision) == "11 of 12 must vote For, because a member says it is £20,000 or more"
    await world.do(take_money_back, TakeMoneyBack, PEOPLE["dental"], decision=decision)
    assert await get_needed(world, decision) == 9
    assert (await report(world, decision, "dental", "20,000")).finding.code == "money-said-before"
    await world.close(decision, DEADLINE + timedelta(days=9))
    assert await audit(world, tmp_path) == ""


async def test_correcting_an_open_vote_changes_its_rule(world):
    await with_bands(world)
    decision = await world.opened(**SMALL, amount="600")
    facts = {"title": "Clinic", "text": "Fund it.", "amount": "6,000", "date": "2026-12-01", "time": "17:00"}
    form = OpenDecision(act=world.act(PEOPLE["lead"]), body=world.body, can_ask=True, **facts, **SMALL)
    corrected = await world.do(correct_decision, CorrectDecision, PEOPLE["lead"], decision=decision, form=form)
    assert await get_needed(world, corrected.decision) == 9


@pytest.mark.parametrize(("in_favour", "needed"), [(9, 9), (8, 7)])
async def test_a_replacement_needs_the_rule_for_the_larger_cost_in_force(world, tmp_path, in_favour, needed):
    await with_bands(world)
    first = await world.opened(**SMALL, amount="6,000")
    await world.votes(first, SEATS[:in_favour])
    await world.close(first)
    second = await world.opened(**SMALL, amount="4,000", after=first, date="2026-12-09")
    assert await get_needed(world, second) == needed
    assert ("because it replaces spending that is over £5,000" in await read_card(world, second)) is (needed == 9)
    await world.votes(second, SEATS[:8])
    assert (await world.close(second, DEADLINE + timedelta(days=8))).result == ("lost" if needed == 9 else "carried")
    assert await audit(world, tmp_path) == ""


async def test_a_motion_that_replaces_larger_spending_needs_its_rule(world):
    await with_bands(world)
    meeting, lead = await gathered(world, SEATS[1:]), PEOPLE["lead"]
    first = await enter_motion(world, meeting, by=lead, amount="6,000", **SMALL)
    less = {"text": "That we buy fewer.", "amount": "4,000", "replaces": first, **SMALL}
    assert await get_result(world, await enter_motion(world, meeting, 0, SEATS[8:], lead, **less)) == ("lost",)


@pytest.mark.parametrize(("mistaken", "right", "kind"), [("6,000", "600", "small"), ("6,000", "20,000", "largest")])
@pytest.mark.parametrize("is_declined", [False, True])
async def test_a_corrected_chairs_action_has_the_rule_for_its_new_cost(
    *, world, tmp_path, mistaken, right, kind, is_declined
):
    await with_bands(world)
    action = {**SMALL, "channel": Channel.URGENT, "reason": "The roof leaks."}
    first = await world.opened(**action, amount=mistaken)
    if is_declined:
        await signs(world, first, signed=False, reason="That is not the quote.")
    second = await world.opened(**action, amount=right, withdraws=first, withdrawal_reason="A slip.")
    stored = await world.look(lambda tx: tx.decision(second))
    assert (stored.decision_class, stored.rule_cost_pence) == (kind, stored.amount_pence)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("only_in", "allows_votes", "advice"),
    [
        (["meeting", "remote"], True, "start a vote instead"),
        (["meeting"], True, "take this to a meeting"),
        (["meeting", "remote"], False, "take this to a meeting"),
    ],
)
async def test_a_band_can_keep_large_spending_from_chairs_action(world, only_in, allows_votes, advice):
    terms = banded_terms(planned=allows_votes)
    terms["classes"][1]["only_in"] = only_in
    if not allows_votes:
        terms["channels"]["remote"] = {"clause": "3.2.4", "allowed": False}
    await with_bands(world, terms)
    refusal = await world.open(**SMALL, amount="20,000", channel=Channel.URGENT, reason="The roof leaks.")
    error = words().field_error(refusal.errors["amount"], None)
    assert f"or {advice}. Chair’s action can’t spend £20,000 or more" in error


async def test_the_card_gives_the_cost_as_the_reason_only_if_it_changes_the_number(world):
    terms = banded_terms(planned=False)
    _, _, small, large = terms["classes"]
    small["vote"] = {"clause": "3.2.4", "rule": {"count": "for", "at_least": "51/100", "of": "in_post"}}
    same = {"all": [{"count": "for", "more_than": "1/2", "of": "eligible"}, small["vote"]["rule"]]}
    large["vote_by_channel"] = {"remote": {"clause": "3.2.4", "rule": same}}
    await with_bands(world, terms)
    assert await read_card(world, await world.opened(**SMALL, amount="6,000")) == "Needs 7 in favour"
    motion = (await put(world, await gathered(world), amount="6,000", **SMALL)).decision
    assert await read_card(world, motion) == "9 of 12 must vote For, because it is over £5,000"
