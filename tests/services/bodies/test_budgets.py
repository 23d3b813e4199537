"""Budgets: what was given, what decisions have promised of it, and what is left, said wherever a sum is decided on."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.confirming import AnswerEntries, answer_entries
from bot.services.decisions.signature import Sign, sign
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.text import words
from bot.views.decisions.card import card
from bot.views.meetings.closing import money_lines
from bot.views.votes import explanation as pages
from tests.support.services.bodies.budgets import YEAR, carried, enters, left
from tests.support.services.meeting_world import LEAD, gathered, look, matters, put
from tests.support.services.planning import CHAIR, planning_group
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import SEATS, SIGNATORY


async def test_a_sum_is_taken_from_the_only_budget_once_it_is_carried_signed_or_not(either):
    """What was left before is said while it is open, and what is left after in the explanation."""
    await enters(either)
    decision = await carried(either)
    assert await left(either) == [(20_000, 0, 20_000)]
    shown = str(pages.needed(await either.brief(decision), words()))
    assert "Budget: Cluster money 2026/27, which had £20,000 left." in shown
    await either.close(decision)
    assert await left(either) == [(20_000, 12_500, 7_500)]
    assert "Cluster money 2026/27: £7,500 left after this. That was the balance at the time of the decision." in str(
        pages.explanation(await either.brief(decision), words())
    )
    await either.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert await left(either) == [(20_000, 12_500, 7_500)]


async def test_what_is_lost_uses_nothing_and_says_nothing_of_what_is_left(world):
    await enters(world)
    decision = await world.opened()
    await world.votes(decision, SEATS[:10], Choice.AGAINST)
    await world.close(decision)
    assert await left(world) == [(20_000, 0, 20_000)]
    assert "left after this" not in str(pages.explanation(await world.brief(decision), words()))


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ("12,499.99", "which had £12,499.99 left. This is £0.01 over budget."),
        ("12,500", "which had £12,500 left."),
        ("12,500.01", "which had £12,500.01 left."),
    ],
)
async def test_a_sum_above_what_is_left_is_warned_of_and_barred_by_nothing(world, given, said):
    await enters(world, amount=given)
    decision = await carried(world)
    brief = await world.brief(decision)
    assert said in str(pages.needed(brief, words()))
    assert ("over budget" in str(card(brief, words()).blocks)) is ("over budget" in said)
    closed = await world.close(decision)
    assert closed.result == "carried"


async def test_of_several_budgets_one_is_named_or_none(world):
    await enters(world)
    other = await enters(world, name="Winter pressures", amount="900")
    unnamed = await world.open()
    assert isinstance(unnamed, FieldErrors)
    assert unnamed.errors["budget"].code == "budget-unnamed"
    assert (await world.open(budget="no such")).errors["budget"].code == "budget-unnamed"
    paid = await world.opened(budget=other.budget)
    assert (await world.brief(paid)).funding.name == "Winter pressures"
    apart = await world.opened(
        budget="-", title="From elsewhere", project="A survey after six months", if_asked="different"
    )
    funding = (await world.brief(apart)).funding
    assert (funding.name, funding.left, funding.project) == ("", None, "A survey after six months")


@pytest.mark.parametrize(("ends", "begins", "pays"), [("12-01", "12-02", "last day"), ("11-30", "12-01", "coming")])
async def test_the_budget_that_covers_the_closing_date_pays_on_its_first_and_its_last_day(world, ends, begins, pays):
    await enters(world, name="over", ends="2026-11-23")
    await enters(world, name="last day", ends=f"2026-{ends}")
    await enters(world, name="coming", begins=f"2026-{begins}")
    # A form asks which budget pays, but an old program can't.
    assert (await world.brief(await world.opened(date="2026-12-01", can_ask=False))).funding.name == pays


async def test_more_and_less_of_a_budget_are_entries_of_their_own(world):
    given = await enters(world)
    more = await enters(world, adds_to=given.budget, name="Winter grant", amount="5,000")
    assert (more.name, more.left_pence) == (YEAR["name"], 25_000_00)
    cut = await enters(world, adds_to=given.budget, name="Entered twice", amount="26,000", less=True)
    assert cut.left_pence == -1_000_00
    assert await left(world) == [(-1_000, 0, -1_000)]
    assert [one for one in await world.events() if "budget" in one] == [
        "slack:budget:entered",
        *["slack:budget:changed"] * 2,
    ]


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"name": " "}, "name"),
        ({"source": ""}, "source"),
        ({"amount": "0"}, "amount"),
        ({"amount": "a lot"}, "amount"),
        ({"begins": ""}, "begins"),
        ({"ends": "2026-03-31"}, "ends"),
        ({"adds_to": "nothing"}, "adds_to"),
    ],
)
async def test_what_is_wrong_with_an_entry_is_said_at_its_field(world, wrong, field):
    answer = await enters(world, **wrong)
    assert isinstance(answer, FieldErrors)
    assert field in answer.errors
    assert await left(world) == []


async def test_a_budget_of_one_day_is_one(world):
    assert (await enters(world, begins="2026-11-24", ends="2026-11-24")).left_pence == 20_000_00


async def test_the_financial_log_names_budget_and_instruction_has_urgent_sums_and_says_what_is_left(world):
    await enters(world)
    urgent = await world.opened(**{**URGENT, "amount": "2,400", "decision_class": "financial"})
    meeting = await gathered(world, SEATS[1:10])
    money = {"decision_class": "financial", "amount": "900", "plan_line": "SFI 7.2", "consensus": "agreed"}
    bought = (await put(world, meeting, title="A freezer", text="That we buy a freezer.", **money)).decision
    log = "\n".join(money_lines(await look(world, meeting, LEAD), words()))
    refs = [(await world.brief(one)).decision.ref for one in (urgent, bought)]
    assert f"Chair’s action: “Wound clinic at the hub” ({refs[0]}). Amount: £2,400." in log
    assert refs[1] in log
    assert "Falls under: SFI 7.2" in log
    assert "Cluster money 2026/27: £16,700 left." in log


@pytest.mark.parametrize("amount", ["", "50,000"])
async def test_where_the_terms_say_nothing_of_money_a_sum_can_be_recorded_and_changes_no_result(world, amount):
    meeting = await planning_group(world)
    await enters(world, by=CHAIR)
    text = "That £50,000 is moved to the hubs."
    item = (await matters(world, meeting))[0].id
    form = {"by": CHAIR, "item": item, "text": text, "amount": amount, "consensus": "agreed"}
    if not amount:
        assert (await put(world, meeting, **form)).errors["money"].code == "money-unsaid"
    put_now = await put(world, meeting, **form, money="" if amount else "none")
    confirmers = await world.look(lambda tx: list_confirmers(tx, load_facts(tx, tx.decision(put_now.decision))))
    await world.do(answer_entries, AnswerEntries, confirmers[0], decisions=(put_now.decision,), is_correct=True)
    brief = await world.brief(put_now.decision, CHAIR)
    assert (brief.amount_pence, brief.outcome.result) == ((50_000_00 if amount else 0), "carried")
    assert brief.outcome.waiting_for <= {"receipts"}
    assert ("£30,000 over budget after this" in str(pages.explanation(brief, words()))) is bool(amount)
