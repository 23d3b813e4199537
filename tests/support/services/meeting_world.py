"""Helpers that take a cluster meeting through its steps."""

from datetime import UTC, datetime

from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.briefs.meeting import meeting_brief
from bot.services.meetings.agenda_editing import AddItems, add_items
from bot.services.meetings.attendance import NoteOthers, NoteSelf, note_others, note_self
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.participants.meeting_facts import MeetingQuery
from storage.facts import ItemKind, PresenceState
from tests.support.services.world import PEOPLE

HELD = datetime(2026, 12, 3, 14, 0, tzinfo=UTC)
"""Nine days after the world starts, because a meeting needs seven clear days' notice."""
LEAD, DEVELOPMENT_MANAGER = PEOPLE["lead"], PEOPLE["development-manager"]
SEVEN = ("gp", "pharmacy", "dental", "optometry", "nursing", "ahp")
"""Six seats, which make seven with the Lead's."""


async def call(world, by="lead", **changes):
    facts = {
        "body": world.body,
        "kind": "additional",
        "date": "2026-12-03",
        "time": "14:00",
        "place": "Town hall",
        "matters": "Winter pressures\nFlu clinics",
    }
    return await world.do(call_meeting, CallMeeting, PEOPLE.get(by, by), **{**facts, **changes})


async def called(world, **changes):
    """Call a meeting and return its ID."""
    answer = await call(world, **changes)
    assert hasattr(answer, "meeting"), answer
    return answer.meeting


async def begun(world, **changes):
    """Call a meeting, have the Lead start it at `HELD` and return its ID."""
    meeting = await called(world, **changes)
    world.now = HELD
    answer = await world.do(begin, Begin, LEAD, meeting=meeting)
    assert hasattr(answer, "there"), answer
    return meeting


async def gathered(world, seats=SEVEN, **changes):
    """Start a meeting at which the Lead and these members are present, and return its ID."""
    meeting = await begun(world, **changes)
    await attended(world, meeting, seats)
    return meeting


async def attended(world, meeting, seats=SEVEN):
    """Mark these members as present at a meeting that has started."""
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(seats, "present"))


async def here(world, meeting, seat, state=PresenceState.PRESENT):
    """Have a member record their own attendance."""
    return await world.do(note_self, NoteSelf, PEOPLE.get(seat, seat), meeting=meeting, state=state)


async def look(world, meeting, reader=None):
    """Return the meeting's brief as `reader` sees it."""
    return await world.ask(meeting_brief, MeetingQuery, reader or "", meeting=meeting, reader=reader)


async def matters(world, meeting):
    """Return the agenda items that people added, without the standing items."""
    brief = await look(world, meeting)
    return [entry.item for entry in brief.items if entry.item.kind is ItemKind.MATTER]


async def put(world, meeting, by="lead", item=None, **changes):
    item = item or (await matters(world, meeting))[0].id
    facts = {
        "item": item,
        "title": "Flu clinics on Saturdays",
        "text": "That we hold flu clinics on Saturdays until March.",
        "decision_class": "ordinary",
        "consensus": "vote",
        "declared": "Everybody was asked at the start.",
    }
    return await world.do(put_decision, PutDecision, PEOPLE.get(by, by), **{**facts, **changes})


async def close(world, decision, by="lead", *, asked=True, **more):
    """Close a vote at a meeting. `asked` confirms that everyone present who has not voted was asked to."""
    return await world.do(close_vote, CloseVote, PEOPLE.get(by, by), decision=decision, asked=asked, **more)


async def list_receipted(world, entry):
    """Return who has a meeting's receipt for this motion or ratification, once for each receipt."""
    receipts = await world.parcels("write-up-receipt")
    return sorted(receipt["to"] for receipt in receipts if entry in receipt["data"]["entries"].split())


async def add(world, meeting, by="gp", title="A new item", **changes):
    return await world.do(add_item, AddItem, PEOPLE.get(by, by), meeting=meeting, title=title, **changes)


async def add_line(world, meeting, by, title):
    """Paste one line, which leaves any question about a similar matter for later. Return its item."""
    await world.do(add_items, AddItems, PEOPLE.get(by, by), meeting=meeting, titles=title)
    return await world.look(lambda tx: next(item.id for item in tx.items(meeting) if item.title == title))


async def agree(world, meeting, by):
    return await world.do(agree_agenda, AgreeAgenda, PEOPLE.get(by, by), meeting=meeting)
