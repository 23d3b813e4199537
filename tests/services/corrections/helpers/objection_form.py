from bot.services.corrections.drafts import AcceptObjection, accept_objection
from bot.services.meetings.motions import record_show_of_hands
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from bot.text import words
from bot.views.votes.objections import render_objection
from tests.support.services.corrections.correcting import (
    TEN,
    confirm,
    read,
    save,
)
from tests.support.services.meeting_world import gathered
from tests.support.services.meetings.unnamed_counts import count, put_motion
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import SPENDING, finish_meeting
from tests.support.views.reading import read as read_blocks

GP, DENTAL = PEOPLE["gp"], PEOPLE["dental"]
ABSENT, SILENT, WITHDRAW = "I was absent", "I was present but did not vote", "I withdraw my objection"


def list_labels(form):
    fields = (block["element"] for block in form["blocks"] if block["type"] == "input")
    return [option["text"]["text"] for field in fields for option in field.get("options", ())]


async def open_form(world, decision, person):
    form = render_objection(await world.brief(decision, person), words())
    return "\n".join(read_blocks(form["blocks"])), list_labels(form)


async def accept_only_objection(world, meeting):
    (objection,) = (await read(world, meeting)).options.objections
    accepted(await world.do(accept_objection, AcceptObjection, SECRETARY, meeting=meeting, key=objection.key))
    assert (await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting, by=(await read(world, meeting)).waiting.confirmers[0]))
    assert (await read(world, meeting)).options.objections == ()


async def hold_count(world, *figures):
    """Count a motion for £6,000, which needs 9 of the 12 members, without names."""
    await world.adopt(meetings=())
    meeting = await gathered(world, SEATS[1:])
    motion = await put_motion(world, meeting, **SPENDING)
    accepted(await count(world, motion, *figures))
    await finish_meeting(world, meeting)
    return meeting, motion


async def hold_vote(world, against):
    """Take a motion for £6,000 with ten present, of whom the GP is recorded as not voting."""
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = await put_motion(world, meeting, **SPENDING)
    listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=motion)
    exceptions = {"against": against, "none": ("gp",)}
    entered = HandsEntered(fingerprint=listed.fingerprint, most="for", exceptions=exceptions, names_shown=True)
    hands = {"decision": motion, "entered": entered, "closes_for_chair": True}
    accepted(await world.do(record_show_of_hands, RecordHands, SECRETARY, **hands))
    await finish_meeting(world, meeting)
    return meeting, motion
