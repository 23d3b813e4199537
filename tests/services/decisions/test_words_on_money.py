"""Words on money after the first: it is taken back, ruled on, said again, or given a sum."""

from datetime import datetime, timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.decisions.closing import Closed
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.reminders import Remind, remind
from bot.services.decisions.spending_flags import MoneySaid, TakeMoneyBack, take_money_back
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.closing_votes import PAUSE, still_to_ask
from bot.services.participants.meeting_facts import ItemQuery
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.decisions.money_said import HIDDEN, WHY, problems, says
from tests.support.services.meeting_world import LEAD, SEVEN, gathered, look, put
from tests.support.services.meeting_world import close as close_at_the_meeting
from tests.support.services.world import COLLEAGUE, DEADLINE, PEOPLE, SEATS, SECRETARY, refused


async def takes_back(world, decision, by="dental", reason=""):
    return await world.do(take_money_back, TakeMoneyBack, PEOPLE.get(by, by), decision=decision, reason=reason)


async def test_whoever_said_so_takes_it_back_and_others_have_time_to_say_it_themselves(either):
    world = either
    decision = await world.opened(**HIDDEN)
    await world.votes(decision, SEATS[:8])
    await says(world, decision)
    refused(await takes_back(world, decision, "gp"), "not-your-word")
    refused(await takes_back(world, decision, "lead", WHY), "money-stands")
    world.now = DEADLINE - timedelta(hours=1)
    back = await takes_back(world, decision)
    later = DEADLINE + timedelta(days=1)
    assert (back.decision_class, datetime.fromisoformat(back.closes_at)) == ("ordinary", later)
    assert len(await world.parcels("money-said")) == 2
    refused(await says(world, decision), "money-said-before")
    assert (await world.close(decision, later)).result == "carried"
    assert await problems(world) == ()


async def test_once_it_is_taken_back_another_member_can_say_so(world):
    decision = await world.opened(**HIDDEN)
    await world.votes(decision, SEATS[:8])
    await says(world, decision)
    await takes_back(world, decision)
    assert isinstance(await says(world, decision, "gp"), MoneySaid)
    assert (await world.close(decision)).result == "lost"


async def test_each_message_keeps_to_the_word_that_it_told(world):
    decision = await world.opened(**HIDDEN)
    await says(world, decision)
    await takes_back(world, decision)
    money = (await world.brief(decision)).money
    told = [one["data"]["word"] for one in await world.parcels("money-said")]
    assert told == [money.earlier[0].id, money.word.id]


async def said_a_second_time(world, by="dental", before=(), **changes):
    """A matter that one member's word has stopped, and stops again; or `by` another. `before`: how it was put first."""
    facts = HIDDEN | changes
    first = await world.opened(**facts | dict(before), money="none")
    await world.votes(first, SEATS[:8])
    await says(world, first, by)
    assert (await world.close(first)).result == "lost"
    again = await world.opened(**facts, after=first, money="none", date="2026-12-09")
    await world.votes(again, SEATS[:8])
    await says(world, again)
    return again


async def test_one_member_does_not_stop_a_matter_for_good(world):
    again = await said_a_second_time(world)
    assert "reason" in (await takes_back(world, again, "lead")).errors
    assert isinstance(await takes_back(world, again, "lead", "It is only a name."), MoneySaid)
    refused(await says(world, again), "money-said-before")
    assert (await world.close(again, DEADLINE + timedelta(days=8))).result == "carried"
    assert await problems(world) == ()


async def test_whoever_presides_and_is_recused_does_not_rule_on_money(world):
    again = await said_a_second_time(world)
    await rule(world, await declare(world, again, "lead"), Ruling.SPEAK, SECRETARY)
    assert isinstance(await takes_back(world, again, "lead", "It is only a name."), Refusal)


async def test_against_two_members_whoever_presides_rules_nothing(world):
    again = await said_a_second_time(world)
    await takes_back(world, again, "lead", "It is only a name.")
    assert isinstance(await says(world, again, "gp"), MoneySaid)
    refused(await takes_back(world, again, "lead", "It is only a name."), "money-stands")
    assert (await world.close(again, DEADLINE + timedelta(days=8))).result == "lost"


async def test_nobody_rules_that_a_sum_which_is_named_commits_no_money(world):
    again = await said_a_second_time(world, text="That we take the hub on for £40,000.")
    refused(await takes_back(world, again, "lead", "It is only a name."), "money-stands")


async def test_a_member_who_said_so_on_the_first_vote_and_another_on_the_second_are_two(world):
    again = await said_a_second_time(world, by="gp")
    assert isinstance(await takes_back(world, again, "lead", "It is only a name."), MoneySaid)
    assert isinstance(await says(world, again), MoneySaid)
    refused(await takes_back(world, again, "lead", "It is only a name."), "money-stands")


@pytest.mark.parametrize(
    "so",
    [{"before": {"text": "That we take the hub on for £40,000."}}, {"before": {"title": "£40k hub"}}],
)
async def test_a_matter_is_put_again_in_other_words_and_what_was_said_of_it_before_still_counts(world, so):
    again = await said_a_second_time(world, **so)
    refused(await takes_back(world, again, "lead", "It is only a name."), "money-stands")


@pytest.mark.parametrize("sent", [True, False])
async def test_whoever_presides_unconfirmed_does_not_rule_on_money(world, sent):
    meeting = await gathered(world, SEATS[1:])
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"lead": "left"})
    await acts(world, meeting, "lead", by=SECRETARY)
    for _ in range(2):
        decision = (await put(world, meeting, by=COLLEAGUE, **HIDDEN, money="none", if_asked="replaces")).decision
        await says(world, decision)
        if not await world.look(lambda tx, one=decision: tx.decision(one).again_of):
            await close_at_the_meeting(world, decision, COLLEAGUE)
    if sent:
        await answers(world, "lead")
        assert isinstance(await takes_back(world, decision, COLLEAGUE, "It is only a name."), MoneySaid)
    else:
        refused(await takes_back(world, decision, COLLEAGUE, "It is only a name."), "not-confirmed")


async def asks_first(world, decision, by="lead"):
    """What whoever closes the vote is asked before; None where one tap closes it."""
    return await world.ask(still_to_ask, ItemQuery, PEOPLE[by], about=decision)


async def test_at_a_meeting_whoever_closes_the_vote_is_told_who_took_a_word_on_money_back_and_asks_the_others(either):
    world = either
    meeting = await gathered(world)
    decision = (await put(world, meeting, **HIDDEN, money="none")).decision
    await world.votes(decision, ("lead", *SEVEN))
    await says(world, decision)
    assert await asks_first(world, decision) is None
    await takes_back(world, decision)
    finding = refused(await close_at_the_meeting(world, decision), "money-taken-back")
    assert finding.facts["by"] == PEOPLE["dental"]
    asked = await asks_first(world, decision)
    assert asked.findings == (finding,)
    assert isinstance(await says(world, decision, "gp"), MoneySaid)
    await takes_back(world, decision, "gp")
    refused(await close_at_the_meeting(world, decision, money=asked.money), "money-taken-back")
    closed = await close_at_the_meeting(world, decision, money=(await asks_first(world, decision)).money)
    assert (closed.result, closed.votes_for) == ("carried", 7)
    assert "slack:money:asked" in await world.events()
    minuted = next(one.put[0] for one in (await look(world, meeting)).items if one.put)
    assert [(one.person, one.commits) for one in minuted.money] == [
        (PEOPLE[by], commits) for by in ("dental", "gp") for commits in (True, False)
    ]
    assert await problems(world) == ()


async def test_whoever_takes_a_word_on_money_back_and_presides_does_not_close_the_vote_in_the_same_breath(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, **HIDDEN, money="none")).decision
    await world.votes(decision, ("lead", *SEVEN))
    await says(world, decision, "lead")
    await takes_back(world, decision, "lead")
    word = (await world.brief(decision)).money.word.id
    world.now += PAUSE - timedelta(seconds=1)
    assert await asks_first(world, decision) is None
    refused(await close_at_the_meeting(world, decision, money=word), "money-just-taken-back")
    world.now += timedelta(seconds=1)
    assert (await asks_first(world, decision)).money == word
    assert isinstance(await close_at_the_meeting(world, decision, money=word), Closed)


async def test_what_was_said_to_commit_money_at_a_meeting_is_not_withdrawn_and_then_agreed_at_once(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, **HIDDEN, money="none")).decision
    await says(world, decision)
    await takes_back(world, decision)
    await world.do(withdraw_decision, WithdrawDecision, PEOPLE["lead"], decision=decision, reason="All agree")
    assert (await put(world, meeting, **HIDDEN, consensus="agreed")).errors["money"].code == "money-unsaid"
    assert (await put(world, meeting, **HIDDEN, money="none", consensus="agreed")).result == "undetermined"


async def test_the_member_says_how_much_at_the_most(world):
    decision = await world.opened(**HIDDEN)
    assert "amount" in (await says(world, decision, amount="lots")).errors
    await says(world, decision, amount="£40,000")
    assert (await world.brief(decision)).money.word.amount_pence == 4_000_000


async def test_what_is_not_in_the_plan_needs_what_money_needs_once_a_member_says_so(world):
    facts = {"decision_class": "planned", "plan_line": "IMTP 99"}
    said = await world.opened(**facts)
    unsaid = await world.opened(**facts, title="Flu posters", text="Print posters for the flu clinics.")
    await says(world, said, reason="There is no line 99.")
    for decision in (said, unsaid):
        await world.votes(decision, SEATS[:7])
    assert [(await world.close(one)).result for one in (said, unsaid)] == ["lost", "carried"]


async def test_who_still_owes_a_vote_is_reminded_anew_once_the_deadline_has_moved(world):
    decision = await world.opened(**HIDDEN)

    async def reminded():
        return (await world.store.run(remind, Remind(act=world.act("", ""), decision=decision))).count

    world.now = DEADLINE - timedelta(days=1) + timedelta(minutes=1)
    assert await reminded() == 12
    world.now = DEADLINE - timedelta(hours=1)
    await says(world, decision)
    world.now = DEADLINE + timedelta(minutes=1)
    assert await reminded() == 12
    assert len(await world.reminders()) == 24
