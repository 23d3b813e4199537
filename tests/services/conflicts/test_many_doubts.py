"""Many deputies whom nobody confirmed, and many interests without a ruling: nobody waits while they are weighed."""

from bot.rules.engine import decide as deciding
from bot.rules.engine import scenarios
from bot.rules.facts.record import Choice
from storage.facts import PresenceState
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import FRIENDS, sound
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, here, put
from tests.support.services.world import SEATS

REST = tuple(seat for seat in SEATS if seat not in {"lead", *SEVEN})


async def doubtful(world):
    """Five are there for members who have not confirmed them, and six members declared an interest: all vote against."""
    meeting = await gathered(world)
    for seat, friend in zip(REST, FRIENDS, strict=False):
        await acts(world, meeting, seat, friend)
    decision = (await put(world, meeting)).decision
    for seat in SEVEN:
        await declare(world, decision, seat)
    await world.votes(decision, (LEAD, *SEVEN, *FRIENDS[:5]), Choice.AGAINST)
    return decision


async def test_a_close_weighs_no_more_ways_than_answers_in_time(world, monkeypatch):
    decision, tried, judged = await doubtful(world), [], scenarios.decide_certain
    monkeypatch.setattr(scenarios, "decide_certain", lambda *facts: tried.append(1) or judged(*facts))
    assert (await close(world, decision)).result == "undetermined"
    assert 0 < len(tried) < 20
    tried.clear()
    assert (await world.brief(decision)).outcome.waiting_for >= {"member"}
    assert 0 < len(tried) < 20


async def test_what_was_announced_when_they_were_weighed_apart_stays(either, monkeypatch):
    """Five declared an interest and left; two are there for members who have not confirmed them: six are needed."""
    meeting = await gathered(either)
    for seat, friend in zip(REST[:2], FRIENDS, strict=False):
        await acts(either, meeting, seat, friend)
    decision = (await put(either, meeting)).decision
    for seat in SEVEN[:5]:
        await declare(either, decision, seat)
        await here(either, meeting, seat, PresenceState.LEFT)
    with monkeypatch.context() as before:
        before.setattr(deciding, "MAX_MISSING_ANSWERS", 7)
        assert (await close(either, decision)).result == "inquorate"
    assert (await either.brief(decision)).outcome.result == "inquorate"
    assert await sound(either)


async def gone_but_for_three(world):
    """Three vote; seven who declared an interest have left, and nobody ruled: there is no quorum, whatever is ruled."""
    meeting = await gathered(world, SEATS[1:])
    decision = (await put(world, meeting)).decision
    for seat in SEATS[1:8]:
        await declare(world, decision, seat)
    for seat in SEATS[1:10]:
        await here(world, meeting, seat, PresenceState.LEFT)
    await world.votes(decision, ("lead", *SEATS[10:]))
    return decision


async def test_many_missing_rulings_do_not_hold_up_a_result_that_none_of_them_changes(either):
    assert (await close(either, await gone_but_for_three(either))).result == "inquorate"
    assert await sound(either)


async def test_what_was_announced_when_nothing_was_claimed_of_many_stays(either, monkeypatch):
    decision = await gone_but_for_three(either)
    with monkeypatch.context() as before:
        before.setattr(deciding, "_choose_strategy", lambda *_: "none")
        assert (await close(either, decision)).result == "undetermined"
    assert (await either.brief(decision)).outcome.result == "undetermined"
    assert await sound(either)
