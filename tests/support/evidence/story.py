"""A scenario that fills an audit log: votes between meetings, a meeting and a witnessed checkpoint."""

from bot.rules.facts.record import Choice
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import WitnessRecord, witness_record
from tests.support.services.meeting_world import HELD, LEAD, attended, called, close, put
from tests.support.services.world import SEATS, SECRETARY


async def played(world):
    """Run the scenario, and return the witnessed verification code and the log size that it covers.

    Votes are held between meetings and at a meeting, the secretary witnesses the record, and then another vote starts.
    """
    meeting = await called(world)
    opened = [await world.opened(title=title, if_asked="different") for title in ("Wound clinic", "Minibus")]
    for decision in opened:
        await world.votes(decision, SEATS[:9])
        await world.vote(decision, "gp", Choice.AGAINST)
    for decision in opened:
        await world.close(decision)
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    motion = await put(world, meeting)
    await world.votes(motion.decision, SEATS[:7])
    await close(world, motion.decision)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    witnessed = await world.do(witness_record, WitnessRecord, SECRETARY, meeting=meeting)
    size = await world.look(lambda tx: tx.latest_checkpoint(world.body).size)
    later = await world.opened(date="2026-12-18", if_asked="different")
    await world.votes(later, SEATS[:4])
    return witnessed.words, size
