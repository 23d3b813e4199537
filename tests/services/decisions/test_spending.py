"""Spending stays with a proposal and is counted once, in the budget, the financial log and on every card."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.cli.doctor.records import check_spending
from bot.rules.facts.record import Channel, Choice
from bot.services.agenda.adding_items import BringToMeeting, bring_to_meeting
from bot.services.briefs.meeting import meeting_of_item
from bot.services.briefs.register import register_lines
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Signed
from bot.services.decisions.spending_flags import TakeMoneyBack, take_money_back
from bot.services.decisions.spending_notices import CommittedRecorded
from bot.services.duties.decision_duties import is_settled
from bot.services.duties.tasks import to_do
from bot.services.ledger.budgets import budgets_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.participants.meeting_facts import ItemQuery
from bot.services.registers.financial_log import budgets_told, financial_log
from bot.text import words
from bot.views.bodies import budgets
from bot.views.decisions.card import card
from bot.views.decisions.funding import left_after
from bot.views.decisions.log import state
from bot.views.decisions.result import result
from bot.views.decisions.same_matter import render_question
from bot.views.meetings.closing import money_lines
from bot.views.papers import minutes
from bot.views.papers.financial_log import financial_log as render_log
from bot.views.papers.minute_summaries import build_spending_table, in_short
from bot.views.votes import answers, forms, signature
from storage.facts import ItemState
from tests.services.upgraded import mark_upgraded
from tests.support.services.bodies.budgets import enters, left
from tests.support.services.decisions.spending import (
    ORDINARY,
    answer,
    ask_register,
    begin_meeting,
    carry,
    carry_motion,
    finish,
    get_spent,
    refuse_ratification,
    say_spending,
    start,
)
from tests.support.services.meeting_world import LEAD, add, attended, close, gathered, look, matters, put
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.upgrades import run_upgrade
from tests.support.views.meetings.consoles import motion_step


async def list_log(world, **days):
    """Return the amount and balance of each line of the financial log, in pounds."""
    log = await ask_register(world, financial_log, **days)
    return [(line.pence // 100, line.left // 100) for line in log.lines]


async def list_tasks(world):
    tasks = await world.look(lambda tx: to_do(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=60)))
    return [(task.name, task.decision, task.owners) for task in tasks if task.decision]


async def test_an_amount_that_a_member_names_is_in_the_budget_and_the_log(either):
    await enters(either)
    decision = await start(either, **ORDINARY)
    await say_spending(either, decision)
    assert await get_spent(either) == 0
    await finish(either, decision)
    assert await get_spent(either) == 5000
    funding = (await either.brief(decision)).funding
    assert (funding.left, funding.after) == (20_000_00, 15_000_00)
    meeting = await begin_meeting(either)
    await ratifies(either, decision)
    assert "Amount: £5,000." in money_lines(await look(either, meeting), words())[0]


@pytest.mark.parametrize(("choice", "spent"), [("second", [0, 5000]), ("", [5000, 0]), ("-", [0, 0])])
async def test_a_member_chooses_among_several_budgets_and_the_first_is_the_default(world, choice, spent):
    await enters(world)
    second = await enters(world, name="Winter pressures")
    decision = await start(world, **ORDINARY)
    assert "Winter pressures" in str(forms.money(await world.brief(decision, PEOPLE["gp"]), words()))
    await say_spending(world, decision, budget=second.budget if choice == "second" else choice)
    await finish(world, decision)
    assert [decided for _, decided, _ in await left(world)] == spent


@pytest.mark.parametrize("ending", ["lost", "inquorate", "withdrawn"])
async def test_spending_stays_when_a_vote_is_started_again(world, ending):
    await enters(world)
    first = await start(world, **ORDINARY)
    await say_spending(world, first)
    if ending == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="A typo")
    else:
        await finish(world, first, Choice.AGAINST, SEATS if ending == "lost" else ())
    second = await finish(world, await start(world, after=first, **ORDINARY), seats=SEATS[:8])
    outcome = (await world.brief(second)).outcome
    assert (outcome.result, outcome.needed) == ("lost", 9)
    await finish(world, await start(world, after=second, **ORDINARY))
    assert await get_spent(world) == 5000


async def test_spending_stays_when_a_vote_is_continued_in_other_words(world):
    """A correction withdraws the vote and starts another on the same matter."""
    first = await start(world, **ORDINARY)
    await say_spending(world, first)
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=first, reason="A typo")
    second = await world.brief(await start(world, matter=first, text="That we open a clinic.", **ORDINARY))
    assert (second.decision.judged_as, second.amount_pence) == ("financial", 5000_00)


async def test_a_statement_that_was_taken_back_does_not_stay(world):
    first = await start(world, **ORDINARY)
    await say_spending(world, first)
    await world.do(take_money_back, TakeMoneyBack, PEOPLE["gp"], decision=first)
    await finish(world, first, Choice.AGAINST)
    assert (await world.brief(await start(world, after=first, **ORDINARY))).decision.judged_as == "ordinary"


async def test_an_amount_named_during_a_lost_second_vote_leaves_the_first_without_authority_to_spend(world):
    await enters(world)
    first = await finish(world, await start(world, **ORDINARY))
    second = await start(world, after=first, **ORDINARY)
    await say_spending(world, second)
    await finish(world, second, Choice.AGAINST)
    for _ in ("before ratification", "after it"):
        assert await get_spent(world) == 0
        brief = await world.brief(first)
        for shown in (str(card(brief, words()).blocks), str(result(brief, words()).blocks)):
            assert "Carried, but no spending is authorised" in shown
            assert not any(claim in shown for claim in ("can start", "Carried and final", "£5,000"))
        assert "Do not spend." in shown
        if brief.ratification is None:
            meeting = await begin_meeting(world)
            await ratifies(world, first)
    assert "No spending is authorised by this decision." in str(minutes.minutes(await look(world, meeting), words()))
    logged = await world.look(lambda tx: register_lines(tx, [tx.body(world.body)], None, 5))
    assert ["but no spending is authorised" in state(line, words()) for line in logged] == [False, True]
    await signs(world, await finish(world, await start(world, after=second, **ORDINARY)))
    assert await get_spent(world) == 5000


async def test_spending_follows_a_vote_to_the_agenda_and_stays_with_its_own_motion(world):
    vote = await start(world, **ORDINARY)
    await say_spending(world, vote)
    await finish(world, vote, seats=())
    await world.do(bring_to_meeting, BringToMeeting, LEAD, decision=vote)
    meeting = await begin_meeting(world)
    amounts = []
    for text in ("That we open a wound clinic.", "That we thank the nurses.", "That we open a wound clinic."):
        motion = (await put(world, meeting, text=text, money="none", if_asked="different")).decision
        amounts.append((await world.brief(motion)).amount_pence)
        await world.votes(motion, SEATS, Choice.AGAINST)
        await close(world, motion)
    assert amounts == [5000_00, 0, 5000_00]


@pytest.mark.parametrize("ending", ["open", "lost", "tied", "inquorate", "withdrawn"])
async def test_a_carried_decision_stays_in_force_unless_the_second_vote_is_carried(world, ending):
    await enters(world)
    first = await carry(world, 4000)
    second = await start(world, after=first, amount="6000")
    assert "stays in force unless this is carried" in card(await world.brief(second), words()).text
    if ending == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=second, reason="Not needed")
    elif ending != "open":
        await world.votes(second, SEATS[:6] if ending == "tied" else ())
        await finish(world, second, Choice.AGAINST, {"lost": SEATS, "tied": SEATS[6:]}.get(ending, ()))
    assert await get_spent(world) == 4000
    assert (await world.brief(first)).dispute is None
    assert {"signature", "ratification"} <= {name for name, about, _ in await list_tasks(world) if about == first}
    assert isinstance(await signs(world, first), Signed)
    await begin_meeting(world)
    assert (await ratifies(world, first)).ratified


async def test_only_the_latest_carried_version_counts_through_chains_and_branches(world):
    await enters(world)
    first = await carry(world, 15_000)
    lost = await finish(world, await start(world, after=first, amount="1000"), Choice.AGAINST)
    third = await carry(world, 16_000, after=lost)
    assert await get_spent(world) == 16_000
    funding = (await world.brief(third)).funding
    assert (funding.left, funding.after) == (20_000_00, 4000_00)
    refused(await signs(world, first), "overtaken")
    fourth = await carry(world, 2000, after=first)
    assert await list_log(world) == [(0, 20_000), (0, 20_000), (2000, 18_000)]
    refused(await signs(world, third), "overtaken")
    await signs(world, fourth, signed=False, reason="No cost code")
    assert await list_log(world) == [(0, 20_000), (16_000, 4000), (0, 4000)]
    assert (await world.brief(first)).funding.after == 5000_00


@pytest.mark.parametrize("route", ["again", "after a lost vote", "typed again", "named by a member"])
async def test_an_ordinary_decision_cannot_replace_spending_in_force(world, route):
    await enters(world)
    if route == "named by a member":
        first = await start(world, **ORDINARY)
        await say_spending(world, first, "4000")
        await finish(world, first)
    else:
        first = await carry(world, 4000)
    link = {"same_matter": {first: "replaces"}, "can_ask": True} if route == "typed again" else {"after": first}
    if route == "after a lost vote":
        link = {"after": await finish(world, await start(world, after=first), Choice.AGAINST)}
    day = (world.now + timedelta(days=6)).date().isoformat()
    form = await world.open(text="That it moves to March.", date=day, **ORDINARY, **link)
    sentence = words().finding(form.errors["class"], None)
    assert "To stop the spending on cluster-2026-1, choose to rescind it" in sentence
    assert "Enter the whole cost as spending, even if it hasn’t changed" in sentence
    await carry(world, 3000, text="That it moves to March.", **link)
    assert await get_spent(world) == 3000


async def test_an_ordinary_decision_can_follow_spending_that_was_lost(world):
    first = await finish(world, await start(world), Choice.AGAINST)
    assert (await world.brief(await start(world, after=first, **ORDINARY))).decision.judged_as == "ordinary"


async def test_an_ordinary_motion_cannot_replace_spending_in_force(world):
    meeting = await gathered(world, SEATS[1:])
    first = await carry_motion(world, meeting, 4000, "That we fund the choir.")
    for link in ({"replaces": first}, {"text": "That we fund the choir."}):
        assert (await put(world, meeting, money="none", **link, if_asked="replaces")).errors[
            "class"
        ].code == "class-replaces-spending"
    assert (await put(world, meeting, money="none")).decision


async def test_a_final_decision_says_that_it_was_replaced(world):
    await enters(world)
    first = await carry(world, 4000)
    await signs(world, first)
    await begin_meeting(world)
    await ratifies(world, first)
    second = await world.brief(await carry(world, 3000, after=first))
    brief = await world.brief(first)
    assert f"replaced by {second.decision.ref}" in result(brief, words()).text
    for shown in (str(card(brief, words()).blocks), str(result(brief, words()).blocks)):
        assert "Replaced by a later vote" in shown
        assert "Carried and final" not in shown


@pytest.mark.parametrize(("amount", "spent"), [(3000, 7000), (4000, 8000), (5000, 9000)])
async def test_chairs_action_on_a_carried_proposal_counts_in_addition_and_does_not_end_it(world, amount, spent):
    await enters(world)
    first = await carry(world, 4000)
    urgent = {**URGENT, "channel": Channel.URGENT, "decision_class": "financial", "amount": str(amount)}
    action = await world.opened(
        **{**urgent, "text": "That we fund the clinic now.", "title": "The clinic", "after": first}
    )
    assert await list_log(world) == [(4000, 16_000), (amount, 20_000 - spent)]
    assert (await world.brief(action)).funding.left == 16_000_00
    assert await get_spent(world) == spent
    assert isinstance(await signs(world, first), Signed)


async def test_two_motions_are_two_sums_unless_one_replaces_the_other(world):
    await enters(world)
    meeting = await gathered(world, SEATS[1:])
    first = await carry_motion(world, meeting, 4000, "That we fund the choir.")
    garden = await carry_motion(world, meeting, 1000, "That we fund the garden.", if_asked="different")
    assert await get_spent(world) == 5000
    item = (await matters(world, meeting))[0].id
    assert first in str(motion_step(*await world.ask(meeting_of_item, ItemQuery, LEAD, about=item), words()))
    await carry_motion(world, meeting, 2500, "That we fund a smaller choir.", replaces=first)
    assert await get_spent(world) == 3500
    await carry_motion(world, meeting, 1000, "That we fund the garden.", replaces=garden)
    assert await get_spent(world) == 3500
    stale = await put(world, meeting, money="none", replaces=first)
    assert stale.errors["replaces"].code == "replaced-not-in-force"


@pytest.mark.parametrize("amount", [1499, 1501])
async def test_the_same_wording_with_another_cost_never_replaces_spending_unasked(world, amount):
    await enters(world)
    meeting, text = await gathered(world, SEATS[1:]), "That we approve the bid."
    await carry_motion(world, meeting, 1500, text)
    repeated = await carry_motion(world, meeting, 1500, text, if_asked="replaces")
    asked = await put(world, meeting, decision_class="financial", amount=str(amount), text=text, can_ask=True)
    assert [question.facts["ids"] for question in asked.errors.values()] == [(repeated,)]
    await carry_motion(world, meeting, 700, "That we buy leaflets.", can_ask=True, is_separate=True)
    await carry_motion(world, meeting, amount, text, can_ask=True, replaces=repeated)
    assert await get_spent(world) == amount + 700


async def test_refused_spending_stays_until_the_chair_says_how_much_was_committed(either):
    await enters(either)
    decision = await carry(either, 6000)
    await signs(either, decision)
    refused(await answer(either, decision, "0"), "spending-not-refused")
    meeting = await refuse_ratification(either, decision)
    assert await get_spent(either) == 6000
    assert [message["to"] for message in await either.parcels("committed-request")] == [LEAD]
    assert "£6,000 counts as spent" in signature.render_request(await either.brief(decision, LEAD), {}, words()).text
    assert not await either.look(lambda tx: is_settled(tx, tx.decision(decision)))
    assert await list_tasks(either) == [("committed", decision, (LEAD,))]
    assert "has not been recorded" in money_lines(await look(either, meeting), words())[0]
    refused(await answer(either, decision, "0", PEOPLE["gp"]), "not-in-charge")
    before = either.now

    await answer(either, decision, "1,500")
    assert await list_log(either) == [(1500, 18_500)]
    assert await get_spent(either) == 1500
    assert await list_tasks(either) == []
    brief = await look(either, meeting)
    assert money_lines(brief, words())[0].startswith("Not ratified")
    for shown in (money_lines(brief, words()), minutes.minutes(brief, words())):
        assert "Already committed: £1,500." in str(shown)
    log = render_log(await ask_register(either, financial_log), words())
    assert "Not ratified. The decision was for £6,000. Already committed: £1,500." in str(log)
    (then,) = await either.look(lambda tx: budgets_of(tx, tx.body(either.body), before))
    assert then.decided == 6000_00


async def test_the_committed_amount_is_between_nothing_and_the_cost_and_can_be_corrected(world):
    await enters(world)
    decision = await carry(world, 6000)
    await refuse_ratification(world, decision)
    for typed, code in (("6000.01", "committed-above-cost"), ("-1", "amount-negative"), ("", "amount-not-a-number")):
        assert (await answer(world, decision, typed)).errors["amount"].code == code
    for pounds in (6000, 5999, 0):
        assert isinstance(await answer(world, decision, str(pounds), SECRETARY), CommittedRecorded)
        assert await list_log(world) == [(pounds, 20_000 - pounds)]


async def test_a_refused_replacement_holds_what_was_committed_and_revives_nothing(world):
    await enters(world)
    first = await carry(world, 4000)
    second = await carry(world, 6000, after=first)
    await signs(world, second)
    await refuse_ratification(world, second)
    assert await get_spent(world) == 6000
    await answer(world, second, "2000")
    assert await get_spent(world) == 2000
    refused(await signs(world, first), "overtaken")
    third = await start(world, amount="1500", after=second)
    shown = card(await world.brief(third), words()).text
    assert "Any cost here includes money already committed" in shown
    assert "is on hold" not in shown
    await finish(world, third)
    assert await list_log(world) == [(0, 20_000), (500, 19_500), (1500, 18_000)]
    brief = await world.brief(third)
    assert (brief.funding.left, brief.funding.after) == (20_000_00, 18_000_00)
    await carry(world, 3000, after=third)
    assert await get_spent(world) == 3000


async def test_the_log_and_the_summary_say_that_the_signatory_declined(world):
    await enters(world)
    decision = await carry(world, 6000)
    await signs(world, decision, signed=False, reason="No cost code")
    meeting = await begin_meeting(world)
    await ratifies(world, decision)

    async def list_screens():
        brief, log = await look(world, meeting), await ask_register(world, financial_log)
        views = (money_lines, build_spending_table, in_short)
        return [*(str(view(brief, words())) for view in views), str(render_log(log, words()))]

    assert ["declined" in screen.lower() for screen in await list_screens()] == [True] * 4
    await signs(world, decision)
    assert ["declined" in screen.lower() for screen in await list_screens()] == [False] * 4


async def test_the_balance_after_a_decision_ignores_later_top_ups_and_cuts(world):
    budget = (await enters(world)).budget
    first = await carry(world, 4000)
    await enters(world, adds_to=budget, amount="5000")
    second = await carry(world, 1000, if_asked="different")
    await enters(world, adds_to=budget, amount="700", less=True)
    assert await list_log(world) == [(4000, 16_000), (1000, 20_000)]
    assert [(await world.brief(decision)).funding.after for decision in (first, second)] == [16_000_00, 20_000_00]
    assert await left(world) == [(24_300, 5000, 19_300)]


async def test_a_budget_over_two_financial_years_remembers_the_first(world):
    budget = (await enters(world, ends="2028-03-31")).budget
    await carry(world, 4000)
    world.now = datetime(2027, 4, 12, 9, tzinfo=UTC)
    await enters(world, adds_to=budget, amount="500")
    await carry(world, 1000, if_asked="different")
    assert await list_log(world) == [(1000, 15_500)]
    assert await list_log(world, since=date(2026, 4, 1)) == [(4000, 16_000)]
    logs = [await ask_register(world, financial_log, since=date(year, 4, 1)) for year in (2026, 2027)]
    assert [log.budgets[0].left for log in logs] == [16_000_00, 15_500_00]


async def test_a_report_shows_the_budget_as_it_stood_on_its_last_day(world):
    await enters(world)
    first = await carry(world, 4000)
    day = world.now.date()
    await carry(world, 6000, after=first)
    (budget,) = await ask_register(world, budgets_told, until=day)
    assert budget.decided == 4000_00


async def add_open_vote_to_agenda(world):
    """Start a vote on £6,000 that closes after the meeting, and return it with the meeting and the same motion."""
    await enters(world)
    world.now = MEETING - timedelta(days=2)
    wording = {"title": "Foot clinic", "text": "That we fund a foot clinic."}
    vote = await start(world, amount="6000", **wording)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    item = await add(world, meeting, "lead", "Foot clinic", same_matter={vote: "same"}, can_ask=True)
    return vote, meeting, {**wording, "item": item.item, "decision_class": "financial", "amount": "6000"}


async def test_a_motion_waits_until_an_open_vote_on_its_matter_has_ended(world):
    vote, meeting, motion = await add_open_vote_to_agenda(world)
    await begin_meeting(world)
    finding = refused(await put(world, meeting, consensus="agreed", **motion), "matter-being-voted-on")
    assert "cluster-2026-1, has no result yet" in words().finding(finding, None)
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=vote, reason="For the meeting")
    assert (await put(world, meeting, consensus="agreed", **motion)).result == "carried"
    assert await get_spent(world) == 6000


async def test_a_motion_replaces_a_vote_in_its_words_that_closed_after_the_item_was_added(world):
    await enters(world)
    wording = {"title": "Foot clinic", "text": "That we fund a foot clinic.", "amount": "6000"}
    vote = await start(world, **wording)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    item = await add(world, meeting, "lead", "Foot clinic", same_matter={vote: "same"}, can_ask=True)
    await finish(world, vote)
    await begin_meeting(world)
    motion = await put(
        world,
        meeting,
        item=item.item,
        decision_class="financial",
        consensus="agreed",
        **wording,
        if_asked="replaces",
    )
    assert motion.result == "carried"
    assert await get_spent(world) == 6000
    refused(await signs(world, vote), "overtaken")


async def test_a_second_vote_cannot_start_while_one_on_the_same_matter_is_open(world):
    vote = await start(world, amount="6000")
    day = (world.now + timedelta(days=6)).date().isoformat()
    second = await world.open(amount="6000", date=day, same_matter={vote: "same"}, can_ask=True)
    refused(second, "matter-being-voted-on")


async def test_chairs_action_reports_that_the_earlier_decision_was_not_ratified(world):
    vote = await carry(world, 6000)
    await refuse_ratification(world, vote)
    await world.opened(**URGENT, amount="6000", same_matter={vote: "same"}, can_ask=True)
    assert {message["data"]["ended"] for message in await world.parcels("urgent-decided")} == {"not-ratified"}


async def replace_signed_spending(world):
    await enters(world)
    first = await carry(world, 6000)
    await signs(world, first)
    return first, await carry(world, 1000, after=first)


async def test_a_smaller_replacements_row_says_what_is_already_committed(world):
    async def read_warnings():
        sheet = render_log(await ask_register(world, financial_log), words()).sheets[0]
        assert "committed" not in sheet.rows[1][-1]
        return {note.row: note.text.partition(". ")[0] for note in sheet.notes if note.column == "status"}

    first, _ = await replace_signed_spending(world)
    assert await read_warnings() == {1: "Money may already be committed (see cluster-2026-1)"}
    await answer(world, first, "5000")
    assert await read_warnings() == {1: "Already committed: £5,000 (see cluster-2026-1)"}
    await answer(world, first, "0")
    assert await read_warnings() == {}


async def test_signed_money_is_held_when_a_smaller_replacement_is_not_ratified(world):
    _, second = await replace_signed_spending(world)
    await refuse_ratification(world, second)
    assert await get_spent(world) == 6000
    request = signature.render_request(await world.brief(second, LEAD), {}, words()).text
    assert "It replaced cluster-2026-1, whose £6,000 counts as spent" in request
    assert (await answer(world, second, "6000.01")).errors["amount"].code == "committed-above-cost"
    await answer(world, second, "5000")
    assert await list_log(world) == [(5000, 15_000), (0, 15_000)]
    log = str(render_log(await ask_register(world, financial_log), words()))
    assert "The decision was for £6,000. This part counts as committed" in log
    assert "This replaced cluster-2026-1, which authorised more. Already committed: £5,000." in log
    third = await carry(world, 2000, after=second)
    assert (await world.brief(third)).funding.left == 20_000_00
    assert await get_spent(world) == 5000
    await answer(world, second, "300")
    assert await list_log(world) == [(0, 20_000), (0, 20_000), (2000, 18_000)]


async def test_reduced_spending_counts_in_full_until_the_chair_says_how_much_was_spent(world):
    first, _ = await replace_signed_spending(world)
    assert await get_spent(world) == 6000
    assert [message["to"] for message in await world.parcels("committed-request")] == [LEAD]
    assert ("committed", first, (LEAD,)) in await list_tasks(world)
    request = signature.render_request(await world.brief(first, LEAD), {}, words()).text
    assert "replaced by a decision that costs less. All £6,000 counts as spent" in request
    for spent, total in ((999, 1000), (1000, 1000), (1001, 1001)):
        await answer(world, first, str(spent))
        assert await get_spent(world) == total
    assert "committed" not in [name for name, *_ in await list_tasks(world)]


async def test_a_declined_replacement_leaves_the_earlier_decision_in_force_until_it_is_signed(world):
    first, second = await replace_signed_spending(world)
    await answer(world, first, "500")
    await signs(world, second, signed=False, reason="No cost code")
    assert await list_log(world) == [(6000, 14_000), (0, 14_000)]
    assert "Spending can start" in str(result(await world.brief(first), words()).blocks)
    tasks = [(name, about) for name, about, _ in await list_tasks(world)]
    assert ("ratification", first) in tasks
    assert ("committed", first) not in tasks
    await signs(world, second)
    assert "Spending can start" not in str(result(await world.brief(first), words()).blocks)
    assert await get_spent(world) == 6000
    assert ("committed", first, (LEAD,)) in await list_tasks(world)
    await answer(world, first, "2500")
    assert await get_spent(world) == 2500


async def test_the_signatory_is_asked_again_about_a_decision_whose_replacement_they_declined(world):
    await enters(world)
    first = await carry(world, 6000)
    second = await carry(world, 9000, after=first)
    await signs(world, second, signed=False, reason="Too much")
    assert isinstance(await signs(world, first), Signed)
    meeting = await begin_meeting(world)
    assert first in [item.item.decision for item in (await look(world, meeting)).items]
    assert await get_spent(world) == 6000


async def test_the_signatory_is_told_what_a_request_replaces(world):
    _, second = await replace_signed_spending(world)
    request = signature.signature_request(await world.brief(second, SIGNATORY), {}, words())
    assert "This replaces cluster-2026-1, and gives the whole cost, including anything already paid." in str(
        request.blocks
    )


async def test_a_declined_decision_shows_no_balance_and_a_later_signature_has_its_own_date(world):
    await enters(world)
    decision = await carry(world, 6000)
    await signs(world, decision, signed=False, reason="Too dear")
    assert left_after(await world.brief(decision), words()) == ""
    world.now += timedelta(days=2)
    await signs(world, decision)
    brief, data = await world.brief(decision), (await world.parcels("signature-given"))[0]["data"]
    assert "£14,000" in left_after(brief, words())
    shown = str(answers.signature_given(brief, data, words()).blocks).replace("\\xa0", " ")
    assert re.findall(r"(declined to sign|signed) on (\d+)", shown) == [("declined to sign", "30"), ("signed", "2")]


async def test_the_minutes_say_that_a_noted_chairs_action_was_replaced(world):
    await enters(world)
    wording = {"title": "A new boiler", "text": "That we replace the boiler.", "amount": "8000"}
    vote = await start(world, **wording)
    await world.opened(**{**URGENT, **wording}, same_matter={vote: "replaces"})
    await finish(world, vote)
    brief = await look(world, await begin_meeting(world))
    assert f"Replaced by {(await world.brief(vote)).decision.ref}" in str(build_spending_table(brief, words()))


async def test_the_budget_page_marks_what_is_not_yet_signed(world):
    await enters(world)
    decision = await carry(world, 6000)

    async def show():
        return budgets.budgets(await world.ask(budgets_shown, BudgetsQuery, LEAD), words()).text

    assert "£6,000 (cluster-2026-1). Carried, not yet final. It awaits a signature" in await show()
    await signs(world, decision)
    assert (await show()).endswith("Carried, not yet final. It awaits ratification at the next meeting.")


@pytest.mark.parametrize(("days", "is_shown"), [(365, True), (366, True), (367, False)])
async def test_the_budget_page_leaves_out_a_budget_that_ended_over_a_year_ago(world, days, is_shown):
    await enters(world, name="Old fund", begins="2020-04-01", ends=str(world.now.date() - timedelta(days=days)))
    page = budgets.budgets(await world.ask(budgets_shown, BudgetsQuery, LEAD, only_recent=True), words()).text
    assert ("Old fund" in page, "ended over a year ago" in page) == (is_shown, not is_shown)
    assert len(await left(world)) == 1


@pytest.mark.parametrize(
    ("reply", "choice", "spent", "is_told"),
    [
        ("replaces", Choice.FOR, 8000, False),
        ("replaces", Choice.AGAINST, 8000, True),
        ("same", Choice.FOR, 16_000, False),
        ("same", Choice.AGAINST, 8000, False),
    ],
)
async def test_chairs_action_during_a_vote_counts_once_if_it_is_the_same_spending(world, reply, choice, spent, is_told):
    await enters(world)
    wording = {"title": "A new boiler", "text": "That we replace the boiler.", "amount": "8000"}
    vote, form = await start(world, **wording), {**URGENT, **wording, "can_ask": True}
    ((field, question),) = (await world.open(**form)).errors.items()
    assert "the same spending as cluster-2026-1" in str(render_question(field, question, words()))
    action = await world.opened(**form, same_matter={vote: reply})
    await signs(world, action)
    assert await get_spent(world) == 8000
    await finish(world, vote, choice)
    assert await get_spent(world) == spent
    assert ((await world.brief(action)).dispute is not None) is (reply == "replaces" and choice is Choice.FOR)
    told = {message["to"] for message in await world.parcels("action-vote-lost")}
    assert told == ({LEAD, SIGNATORY} if is_told else set())
    assert not await world.parcels("committed-request")


async def test_a_replaced_decision_that_was_never_signed_holds_nothing(world):
    await enters(world)
    second = await carry(world, 1000, after=await carry(world, 6000))
    await refuse_ratification(world, second)
    assert await get_spent(world) == 0
    assert not await world.parcels("committed-request")


async def test_an_open_vote_on_spending_cannot_be_started_again_beside_itself(world):
    vote = await start(world, amount="6000")
    day = (world.now + timedelta(days=6)).date().isoformat()
    refused(await world.open(amount="6000", date=day, after=vote), "matter-being-voted-on")


async def test_a_motion_replaces_a_vote_in_its_words_although_the_item_was_deferred(world):
    await enters(world)
    await world.meets(MEETING + timedelta(days=28))
    wording = {"title": "Foot clinic", "text": "That we fund a foot clinic.", "amount": "6000"}
    vote = await start(world, **wording)
    first, second = await world.look(lambda tx: tx.meetings(world.body)[:2])
    item = await add(world, first.id, "lead", "Foot clinic", same_matter={vote: "same"}, can_ask=True)
    await finish(world, vote)
    await begin_meeting(world)
    await world.do(settle_item, SettleItem, LEAD, item=item.item, outcome=ItemState.DEFERRED)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=first.id, confirmed=True)
    world.now = second.held_at
    await world.do(begin, Begin, LEAD, meeting=second.id)
    await attended(world, second.id, SEATS[1:])
    assert (
        await put(
            world,
            second.id,
            decision_class="financial",
            consensus="agreed",
            **wording,
            if_asked="replaces",
        )
    ).result == "carried"
    assert await get_spent(world) == 6000


@pytest.mark.parametrize(("committed", "third", "spent"), [("5000", 900, 5000), ("", 900, 6000), ("5000", 7000, 7000)])
async def test_committed_money_still_counts_after_a_further_replacement(world, committed, third, spent):
    first, second = await replace_signed_spending(world)
    if committed:
        await answer(world, first, committed)
    await signs(world, await carry(world, third, after=second))
    assert await get_spent(world) == spent


async def test_balances_that_an_upgrade_changes_are_listed_once_with_their_causes(world):
    await enters(world)

    async def decide(number, amount, **changes):
        return await carry(world, amount, text=f"That we fund group {number}.", **changes, if_asked="different")

    votes = [
        await start(world, amount="1000", text=f"That we fund group {number}.", if_asked="different")
        for number in range(5)
    ]
    for vote in votes:
        await world.votes(vote, SEATS)
    for vote in votes:
        await world.close(vote, (await world.brief(vote)).decision.closes_at)
    unchanged, declined, unsigned, refused_signed, reduced = votes
    for decision in (unchanged, refused_signed, reduced):
        await signs(world, decision)
    await signs(world, declined, signed=False, reason="No cost code")
    await decide(4, 999, after=reduced)
    await refuse_ratification(world, unsigned)
    await ratifies(world, refused_signed, ratified=False, against=SEATS)
    await answer(world, refused_signed, "200")
    await decide(3, 1000, after=refused_signed)
    bodies = await world.look(lambda tx: [tx.body(world.body)])
    assert await check_spending(world.store, bodies) == []
    await mark_upgraded(world)
    world.now += timedelta(hours=1)
    await signs(world, await decide(5, 1000), signed=False, reason="After the upgrade")
    for _ in range(2):
        await run_upgrade(world.store, "balances")
    (message,) = await world.parcels("balances-changed")
    causes = [(ref[-1], cause) for ref, _, cause in message["data"]["changes"]]
    assert (message["to"], causes) == (
        SECRETARY,
        [("2", "declined"), ("3", "unsigned"), ("4", "included"), ("5", "unanswered")],
    )
    remarks = await check_spending(world.store, bodies)
    assert len(remarks) == 4
    assert "no longer counts, because the signatory declined it" in str(remarks[0])
