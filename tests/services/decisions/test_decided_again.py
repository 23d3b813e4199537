"""Once the same matter was decided again, nothing completes the decision before it: nobody's word, vote or signature."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Signed
from bot.services.meetings.chairing import Begin, begin
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import result as result_message
from storage.facts import ItemKind
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, look, put
from tests.support.services.meetings.following import carried, ratifies, signs
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import COLLEAGUE, DEADLINE, MEETING, SEATS, refused

GRANT = {
    "decision_class": "financial",
    "amount": "50000",
    "title": "£50,000 to Jones",
    "text": "That we pay Jones £50,000.",
}


async def result(world, decision):
    return (await world.brief(decision)).outcome.result


async def voted_down(world, meeting, by="lead", **changes):
    again = (await put(world, meeting, by=by, **changes, if_asked="replaces")).decision
    await world.vote(again, by)
    await world.votes(again, SEVEN[:5], Choice.AGAINST)
    assert (await close(world, again, by)).result == "lost"
    return (await world.brief(again)).decision.ref


async def test_no_ruling_carries_what_was_voted_down_since(either):
    meeting = await gathered(either)
    decision = (await put(either, meeting)).decision
    conflict = await declare(either, decision, "ahp")
    await either.votes(decision, ("lead", *SEVEN[:5]))
    await either.vote(decision, "ahp", Choice.AGAINST)
    assert (await close(either, decision)).result == "undetermined"
    ref = await voted_down(either, meeting)
    assert refused(await rule(either, conflict, Ruling.WITHDRAW), "overtaken").facts["ref"] == ref
    assert await result(either, decision) == "undetermined"


async def test_no_late_word_of_a_member_carries_what_was_voted_down_since(world):
    meeting = await gathered(world, SEVEN[:5])
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN[:5], COLLEAGUE))
    assert (await close(world, decision)).result == "undetermined"
    await voted_down(world, meeting)
    await answers(world, "medicines")
    assert await result(world, decision) == "undetermined"


async def test_a_member_still_says_whom_they_sent_for_what_was_not_decided_again(world):
    meeting = await gathered(world, SEVEN[:5])
    await acts(world, meeting, "medicines")
    first = (await put(world, meeting)).decision
    await world.votes(first, ("lead", *SEVEN[:5], COLLEAGUE))
    await close(world, first)
    other = (
        await put(world, meeting, title="A car park", text="That we ask for a car park.", if_asked="different")
    ).decision
    await world.votes(other, SEVEN[:5], Choice.AGAINST)
    await close(world, other)
    await answers(world, "medicines")
    assert await result(world, first) == "carried"


async def test_no_casting_vote_carries_what_was_voted_down_since(world):
    meeting = await planning_group(world)
    decision = (await put(world, meeting, by=CHAIR)).decision
    await world.vote(decision, PCPG["county-director"])
    await world.vote(decision, PCPG["cluster-lead"], Choice.AGAINST)
    assert (await close(world, decision, CHAIR)).result == "tied"
    again = (await put(world, meeting, by=CHAIR, if_asked="replaces")).decision
    await world.vote(again, PCPG["cluster-lead"], Choice.AGAINST)
    assert (await close(world, again, CHAIR)).result == "lost"
    refused(
        await world.do(give_casting_vote, GiveCastingVote, CHAIR, decision=decision, choice=Choice.FOR), "overtaken"
    )
    assert await result(world, decision) == "tied"


async def test_nobody_signs_or_ratifies_what_was_replaced_since(world):
    decision = await carried(world)
    again = await world.opened(after=decision, date="2026-12-08")
    await world.votes(again, SEATS)
    await world.close(again, DEADLINE + timedelta(days=7))
    world.now = MEETING
    refused(await signs(world, decision), "overtaken")
    refused(await ratifies(world, decision), "overtaken")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await world.do(begin, Begin, LEAD, meeting=meeting)
    items = (await look(world, meeting)).items
    assert [one.item.decision for one in items if one.item.kind is ItemKind.RATIFICATION] == [again]


async def test_the_card_says_which_decision_it_would_replace_whatever_it_is_called_itself(world):
    earlier = await world.brief(await carried(world))
    again = await world.opened(after=earlier.decision.id, title="Biscuits", date="2026-12-08")
    told = card(await world.brief(again), words("en")).text
    assert f"This reopens {earlier.decision.ref}: {earlier.decision.title}. That decision stays in force" in told
    await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=again, reason="Not needed")
    assert earlier.decision.ref not in card(await world.brief(again), words("en")).text
    other = await world.opened(title="Tea", date="2026-12-08", if_asked="different")
    assert "This reopens" not in card(await world.brief(other), words("en")).text


async def test_of_an_earlier_decision_that_was_lost_the_card_does_not_say_that_anything_is_held_up(world):
    earlier = await world.opened()
    await world.votes(earlier, SEATS, Choice.AGAINST)
    await world.close(earlier)
    told = card(await world.brief(await world.opened(after=earlier, date="2026-12-08")), words("en")).text
    assert "This reopens" in told
    assert "is on hold" not in told


async def test_the_card_of_a_second_vote_that_came_to_nothing_says_that_the_first_is_unchanged(world):
    earlier = await carried(world)
    again = await world.opened(after=earlier, date="2026-12-08")
    assert "stays in force unless" in card(await world.brief(again), words("en")).text
    await world.close(again, DEADLINE + timedelta(days=7))
    shown = await world.brief(again)
    assert shown.outcome.result == "inquorate"
    assert "This does not change the earlier decision, cluster-2026-1." in str(
        result_message(shown, words("en")).blocks
    )
    assert isinstance(await signs(world, earlier), Signed)


async def test_a_lost_repeat_of_a_motion_leaves_the_first_to_be_signed(world):
    meeting = await gathered(world, SEATS[1:])
    decision = (await put(world, meeting, **GRANT)).decision
    await world.votes(decision, SEATS)
    assert (await close(world, decision)).result == "carried"
    again = (await put(world, meeting, **GRANT, if_asked="replaces")).decision
    await world.votes(again, SEATS, Choice.AGAINST)
    await close(world, again)
    assert isinstance(await signs(world, decision), Signed)


async def test_a_second_payment_in_the_same_words_leaves_the_first_to_be_signed(world):
    """The hire of a room is paid every month, in the same words."""
    decision = await carried(world)
    await world.opened(date="2026-12-08", if_asked="same")
    assert isinstance(await signs(world, decision), Signed)


@pytest.mark.parametrize("how", ["withdrawn", "inquorate", "ruled"])
async def test_what_was_opened_again_and_not_decided_leaves_the_decision_before_it_as_it_was(world, how):
    decision = await carried(world)
    again = await world.opened(after=decision, date="2026-12-08")
    assert (await world.brief(decision)).dispute is None
    if how == "withdrawn":
        await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=again, reason="By mistake")
    elif how == "ruled":  # with the sixth of them there was a quorum
        await world.votes(again, SEATS[:6])
        conflict = await declare(world, again, "gp")
        assert (await world.close(again, DEADLINE + timedelta(days=7))).result == "undetermined"
        assert (await world.brief(decision)).dispute is None
        await rule(world, conflict, Ruling.WITHDRAW)
        assert await result(world, again) == "inquorate"
    else:
        assert (await world.close(again, DEADLINE + timedelta(days=7))).result == "inquorate"
    assert isinstance(await signs(world, decision), Signed)
