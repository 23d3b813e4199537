"""A cluster meeting that is ready to be corrected. Spending needs 9 of its 12 members, and a signature."""

from bot.rules.facts.record import Choice
from bot.services.briefs.corrections import CorrectingQuery, read_correcting
from bot.services.corrections.confirming import AnswerCorrections, answer_corrections
from bot.services.corrections.drafts import DraftChange, SaveCorrections, draft_change, save_corrections
from bot.services.decisions.signature import Sign, sign
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange, HowDecided, ResultChange, SeatVote
from tests.support.services.meeting_world import gathered
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting

LEAD = PEOPLE["lead"]
TEN = SEATS[1:10]
"""With the Lead, ten are present. The last of them is `medicines`."""
TOLD = sorted([CHANNEL, LEAD, *(PEOPLE[seat] for seat in TEN), SIGNATORY, SECRETARY])
"""Those who learn that the motion of `hold_meeting` allows spending."""


async def hold_meeting(world, seats=TEN, against=("gp",), *, is_signed=True):
    """Return a closed meeting, and its motion for £6,000. By default that is carried 9 to 1, and signed."""
    await world.adopt(meetings=())
    meeting = await gathered(world, seats)
    motion = await enter_motion(world, meeting, against=against, **SPENDING)
    await finish_meeting(world, meeting)
    if is_signed:
        accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    return meeting, motion


def never_there(seat, state=PresenceState.APOLOGIES):
    return AttendanceChange(seat=seat, person=PEOPLE[seat], state=state)


def was_there(seat, *missed):
    return AttendanceChange(seat=seat, person=PEOPLE[seat], state=PresenceState.PRESENT, missed=missed)


def voted(motion, **choices):
    votes = (SeatVote(decision=motion, seat=seat, choice=choice and Choice(choice)) for seat, choice in choices.items())
    return ResultChange(decision=motion, how=HowDecided.COUNTED, votes=tuple(votes))


async def read(world, meeting, reader=SECRETARY, **more):
    return (
        await world.ask(read_correcting, CorrectingQuery, reader, meeting=meeting, reader=reader, **more)
    ).correcting


async def draft(world, meeting, change, by=SECRETARY):
    return await world.do(draft_change, DraftChange, by, meeting=meeting, change=change)


async def save(world, meeting, by=SECRETARY):
    shown = (await read(world, meeting, by)).drafts.fingerprint
    return await world.do(save_corrections, SaveCorrections, by, meeting=meeting, reason="A slip.", shown=shown)


async def correct(world, meeting, *changes, by=SECRETARY):
    """Draft and save these changes, and return whether they wait for someone's word."""
    for change in changes:
        accepted(await draft(world, meeting, change, by))
    return accepted(await save(world, meeting, by)).is_waiting


async def confirm(world, meeting, by=LEAD, **more):
    shown = (await read(world, meeting)).waiting.fingerprint
    return await world.do(answer_corrections, AnswerCorrections, by, meeting=meeting, **{"shown": shown, **more})


async def get_count(world, motion):
    outcome = (await world.brief(motion)).outcome
    return outcome.result.value, outcome.votes_for, outcome.votes_against


async def list_told(world, kind, **data):
    return [message["to"] for message in await world.parcels(kind) if data.items() <= message["data"].items()]
