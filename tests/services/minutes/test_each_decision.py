"""Minutes tell of each decision what made it valid, whoever left after it, and by whose casting vote it was carried."""

from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.decisions.turnout import so_far
from bot.views.decisions.wording import quorum_so_far
from bot.views.minutes.minutes import minutes
from storage.facts import PresenceState
from tests.services.meetings.helpers.chairing import presides, tied
from tests.services.minutes.helpers.each_decision import shown
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, here, look, put
from tests.support.services.planning import CHAIR, VICE, planning_group
from tests.support.views.meetings.consoles import read_screen

SAY = words()


async def test_a_decision_keeps_its_own_quorum_though_some_have_left_since(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await world.votes(decision, dict.fromkeys(("lead", *SEVEN)))
    for seat in SEVEN[-3:]:
        await here(world, meeting, seat, PresenceState.LEFT)
    brief = await world.brief(decision)
    assert so_far(brief, SAY) == "All 7 have voted"
    assert quorum_so_far(brief, SAY) == "Quorate."
    assert (await close(world, decision)).result == "carried"
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, taken=True)
    said = shown(minutes(await look(world, meeting, LEAD), SAY))
    assert "7 took part" in said
    assert "The meeting was not quorate when it closed (4 present, 6 required)." in said
    assert "but not decide them" not in said
    assert said.count("left at 2") == 3, "when each of them left"


async def test_a_lead_who_left_early_is_not_said_to_have_taken_no_part(world):
    meeting = await gathered(world)
    await here(world, meeting, "lead", PresenceState.LEFT)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, taken=True)
    said = shown(minutes(await look(world, meeting, LEAD), SAY))
    assert "or their deputy to be present (clause 3.1.1)." in said
    assert "has not taken part" not in said


async def test_what_the_casting_vote_carried_is_carried_in_the_minutes(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    assert "Tied" in shown(await read_screen(world, meeting, CHAIR))
    await world.do(give_casting_vote, GiveCastingVote, CHAIR, decision=decision, choice=Choice.FOR)
    after = await look(world, meeting, CHAIR)
    for page, result in ((await read_screen(world, meeting, CHAIR), "Carried"), (minutes(after, SAY), "RESOLVED")):
        assert result in shown(page)
        assert "Tied" not in shown(page)
    assert "RESOLVED, on the Chair’s casting vote (2 for, 2 against):" in shown(minutes(after, SAY))


async def test_the_information_that_was_looked_at_stands_with_the_decision(world):
    """Cluster 3.2.1: consensus “through discussion informed by relevant local data”."""
    meeting = await gathered(world)
    await put(world, meeting, looked_at="  Flu cases by practice, October  ")
    brief = await look(world, meeting, LEAD)
    assert "Evidence considered: Flu cases by practice, October" in shown(minutes(brief, SAY))


async def test_the_minutes_name_a_vice_chair_who_gave_the_casting_vote(world):
    meeting = await planning_group(world)
    await presides(world, meeting, "county-director", CHAIR)
    decision = await tied(world, meeting, by=VICE)
    await world.do(give_casting_vote, GiveCastingVote, VICE, decision=decision, choice=Choice.FOR)
    page = shown(minutes(await look(world, meeting, CHAIR), SAY))
    assert f'on the casting vote of ", "style": {{"bold": true}}}}, {{"type": "user", "user_id": "{VICE}"}}' in page
