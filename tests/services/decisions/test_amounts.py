"""Nobody commits money by an ordinary decision, nor another sum than the words say."""

from time import process_time
from timeit import repeat

import pytest

from bot.services.checks.fields import FieldErrors
from bot.services.decisions.costs import garbled, money_named, pounds_named
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.text import words
from bot.views.decisions.wording import kind
from tests.support.services.meeting_world import close, gathered, matters, put
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import PEOPLE
from tests.support.services.write_up_world import get_result


@pytest.mark.parametrize(
    ("words", "named"),
    [
        ("That we spend £12,500 on it.", "£12,500"),
        ("A grant of £ 500.", "£ 500"),
        ("It costs 2,000 pounds.", "2,000 pounds"),
        ("It costs 2 million pounds", "2 million pounds"),
        ("Up to £5k a year", "£5k"),
        ("That we pay Jones 5,000 pounds.", "5,000 pounds"),
        ("Plots 1,2,3 cost,5,000 pounds", "5,000 pounds"),
        ("GBP 300, at most", "GBP 300"),
        ("£0.245 per kWh", "£0.245"),
        ("Costia 500 o bunnoedd", "500 o bunnoedd"),
        ("It needs two thousand pounds", "two thousand pounds"),
        ("For a hundred and fifty pounds", "hundred and fifty pounds"),
        ("A fifty-thousand-pound grant", "fifty-thousand-pound"),
        ("It comes to 50,000 euros", "50,000 euros"),
        ("Half a million pounds for the hub", "Half a million pounds"),
        ("£½m", "£½m"),
    ],
)
def test_a_sum_of_money_is_seen_in_plain_words(words, named):
    assert money_named(words) == named


@pytest.mark.parametrize(
    "words",
    [
        "",
        "That we meet on 12 March 2027 at 14:00.",
        "A population of 25,000 people",
        "The hub is 5 km away, and 12 of 14 practices are in it.",
        "That clause 3.2.4 is looked at, with 75% of members.",
        "Payment terms for 2 practices",
        "£ signs",
        "That we give 1,200 patients a leaflet, and the budget of 2027 a date.",
        "That we transfer 250 patients to the hub by 2028",
        "That we spend 90 minutes on it",
        "That we ask the county to resurface 100m of the footpath",
        "That we hold a 5k run, and pay 2 marshals",
        "That we grant 300 licences to half a million residents",
        "Half of them, a quarter of a mile away",
    ],
)
def test_other_numbers_are_no_money(words):
    assert money_named(words) == ""


@pytest.mark.parametrize(
    ("words", "sums"),
    [
        ("12 chairs at £250 each, £3,000 in all.", {"£250": 25_000, "£3,000": 300_000}),
        ("£ 12 500.50 for it", {"£ 12 500.50": 1_250_050}),
        ("It costs 2 million pounds", {"2 million pounds": 200_000_000}),
        ("£1.5m, and £50k more", {"£1.5m": 150_000_000, "£50k": 5_000_000}),
        ("200m of fencing for £900", {"£900": 90_000}),
        ("Pay 2 nurses for a 50m hose at €900", {}),
        ("£0.245 per kWh, about £900 a year", {"£900": 90_000}),
    ],
)
def test_a_sum_in_figures_is_read_to_the_penny_and_other_numbers_are_not_taken_for_one(words, sums):
    assert pounds_named(words) == sums


ORDINARY = {"decision_class": "ordinary", "amount": ""}
CHAIRS = ORDINARY | {"text": "That we buy twelve chairs for £3,000."}


def wrong(answer):
    assert isinstance(answer, FieldErrors), answer
    return {field: finding.code for field, finding in answer.errors.items()}


@pytest.mark.parametrize("typed", ["", "0", "£0.00"])
async def test_a_sum_in_the_words_is_asked_about_whatever_stands_in_the_amount(world, typed):
    """A 0 is typed by habit; it says nothing of the £3,000."""
    answer = await world.open(**CHAIRS | {"amount": typed})
    assert wrong(answer) == {"money": "money-unsaid"}
    assert answer.errors["money"].facts["named"] == "£3,000"
    assert wrong(await world.open(**CHAIRS, money="some")) == {"class": "class-has-no-money"}


async def test_that_no_money_is_committed_stays_on_record_with_the_decision(either):
    said = await either.brief(await either.opened(**CHAIRS, money="none"))
    silent = await either.brief(await either.opened(**ORDINARY | {"amount": "0"}))
    assert (said.amount_pence, silent.amount_pence) == (0, None)
    assert "says it involves no spending" in kind(said, words())
    assert "money" not in kind(silent, words())


async def test_once_a_member_says_that_it_does_the_decision_is_no_longer_said_to_commit_none(world):
    decision = await world.opened(**CHAIRS, money="none")
    await world.do(say_money, SayMoney, PEOPLE["gp"], decision=decision, reason="Chairs cost money.")
    assert kind(await world.brief(decision), words()) == "Financial decision, taken between meetings"


async def test_nobody_commits_a_sum_alone_as_if_there_were_no_money(world):
    """There is no vote in which anybody could object, and no signatory would be asked."""
    hidden = URGENT | ORDINARY | {"text": "That we order dressings.", "reason": "The offer of £1,800 ends today."}
    for form in (URGENT | CHAIRS, hidden):
        assert wrong(await world.open(**form)) == {"money": "money-unsaid"}
        assert await get_result(world, await world.opened(**form, money="none", if_asked="different")) == (
            "undetermined",
            "confirmation",
        )


async def test_whoever_decides_alone_always_says_whether_it_commits_money(world):
    facts = URGENT | ORDINARY | {"text": "That we order dressings."}
    assert wrong(await world.open(**facts)) == {"money": "money-unsaid"}
    brief = await world.brief(await world.opened(**facts, money="none"))
    assert (brief.outcome.result, brief.amount_pence) == ("carried", 0)


async def test_at_a_meeting_a_sum_on_the_agenda_or_put_before_is_asked_about_too(world):
    meeting = await gathered(world, matters="A dressings fridge for £2,400\nFlu clinics")
    _, flu = [one.id for one in await matters(world, meeting)]
    assert (await put(world, meeting)).errors["money"].facts == {"named": "£2,400", "is_earlier": True}
    assert wrong(await put(world, meeting, consensus="agreed")) == {"money": "money-unsaid"}
    silent = await put(world, meeting, money="none")
    assert (await close(world, silent.decision)).result == "lost"
    spent = await put(world, meeting, item=flu, decision_class="financial", amount="500", if_asked="different")
    await close(world, spent.decision)
    assert (await put(world, meeting, item=flu)).errors["money"].facts == {"named": "£500", "is_earlier": True}


async def test_what_was_about_money_is_not_opened_again_as_if_there_were_none(world):
    spent = await world.opened()
    await withdraws(world, spent)
    bare = ORDINARY | {"title": "The clinic", "text": "That we go ahead."}
    assert (await world.open(**bare, after=spent)).errors["money"].facts == {"named": "£12,500", "is_earlier": True}


@pytest.mark.parametrize(
    ("text", "amount", "code"),
    [
        ("That we spend £9,000 on a trolley.", "900", "cost-unconfirmed"),
        ("That we spend £9,000 on a trolley.", "8,999.99", "cost-unconfirmed"),
        ("That we spend £9,000 on a trolley.", "9000.00", None),
        ("That we spend £9,000 on a trolley.", "9,000.01", "cost-unconfirmed"),
        ("That we buy 12 chairs at £250 each.", "3,000", "cost-unconfirmed"),
        ("That we buy 12 chairs at £250 each, £3,000 in all.", "3,000", None),
        ("That we grant £50,000, of which £500 now.", "500", "cost-unconfirmed"),
        ("That we grant £50,000, of which £500 now.", "50,000", None),
        ("Pay: Clerk £109.58, hall £15, NRCC £15, mowing £456.84.", "596.41", "cost-unconfirmed"),
        ("Pay: Clerk £109.58, hall £15, NRCC £15, mowing £456.84.", "596.42", None),
        ("Pay: Clerk £109.58, hall £15, NRCC £15, mowing £456.84.", "596.43", "cost-unconfirmed"),
        ("Pay: Clerk £109.58, mowing £456.84. Total £566.42.", "566.41", "cost-unconfirmed"),
        ("Pay: Clerk £109.58, mowing £456.84. Total £566.42.", "566.42", None),
        ("Pay: Clerk £109.58, mowing £456.84. Total £566.42.", "566.43", "cost-unconfirmed"),
        ("Pay: Clerk £100, hall £50, mowing £50.", "200", None),
        ("Pay: Clerk £100, mowing £400, software $50.", "500", "cost-unconfirmed"),
        ("That we buy a trolley.", "900", None),
        ("That we buy 200m of fencing for £900.", "900", None),
        ("That we pay £0.245 per kWh, about £900 a year.", "900", None),
        ("That we buy a trolley.", "0", "amount-zero"),
    ],
)
async def test_a_cost_is_questioned_unless_it_is_the_largest_sum_in_the_words_or_their_total(world, text, amount, code):
    answer = await world.open(text=text, amount=amount)
    if code is None:
        assert (await world.brief(answer.decision)).amount_pence > 0
    else:
        assert wrong(answer) == {"money" if code == "cost-unconfirmed" else "amount": code}


async def test_a_sum_that_the_title_repeats_is_not_added_twice(world):
    answer = await world.open(title="£500 to Jones", text="That we pay Jones £500.", amount="1,000")
    assert wrong(answer) == {"money": "cost-unconfirmed"}


async def test_nobody_agrees_at_once_to_a_sum_as_if_there_were_no_money(world):
    """Nobody could say so after the close, and no signatory would be asked."""
    meeting = await gathered(world)
    sum_named = {"title": "£50,000 to Jones", "text": "That we pay Jones £50,000."}
    answer = await put(world, meeting, consensus="agreed", money="none", **sum_named)
    assert await get_result(world, answer.decision) == ("undetermined", "confirmation")


HUB = ORDINARY | {"title": "The hub", "text": "That we take the hub on for a year."}


@pytest.mark.parametrize("said", ["after", "in the same words"])
async def test_what_a_member_said_commits_money_is_not_then_decided_alone_as_if_there_were_none(world, said):
    decision = await world.opened(**HUB)
    await world.do(say_money, SayMoney, PEOPLE["dental"], decision=decision, reason="The hub charges rent.")
    await withdraws(world, decision)
    words = HUB | ({"after": decision, "text": "That we go ahead."} if said == "after" else {})
    again = await world.open(**words, after=decision) if said != "after" else await world.open(**words)
    assert wrong(again) == {"money": "money-unsaid"}
    action = await world.opened(**URGENT | words, money="none", if_asked="same")
    assert {"confirmation", "signature"} & {*await get_result(world, action)}


@pytest.mark.parametrize("written", ["£50.000", "£1.500,00", "50.000 pounds", "£2-3k", "£1.5 – 2 million", "£2 mil"])
async def test_a_sum_that_cannot_be_read_is_asked_about(world, written):
    """Otherwise £50 would be signed for what the words call fifty thousand."""
    form = {"text": f"That we pay Jones {written}.", "amount": "£50"}
    answer = await world.open(**form)
    assert wrong(answer) == {"money": "cost-unconfirmed"}
    assert answer.errors["money"].facts["named"] == written
    assert (await world.brief(await world.opened(**form, money="some"))).decision.cost_confirmed_by


async def test_a_length_is_agreed_with_no_question_and_no_second_person(world):
    text = "That we ask the county to resurface 100m of the footpath."
    answer = await put(world, await gathered(world), consensus="agreed", text=text)
    assert await get_result(world, answer.decision) == ("carried",)


@pytest.mark.parametrize("run", ["123,", "1.", "1,,", "123 ", "one ", "1"])
def test_a_long_run_of_numbers_is_searched_in_linear_time(run):
    def measure(count):
        return min(repeat(lambda: money_named(run * count), timer=process_time, number=1, repeat=3))

    assert measure(8 * 699) < 24 * measure(699)  # It would be 64 times as long if it grew with the square.


def test_two_sums_that_are_both_whole_are_no_range_that_is_unclear():
    assert [garbled(one) for one in ("£2,000 - £3,000", "£2k - 3k", "£5,000 - 2 thousand people gain")] == ["", "", ""]
