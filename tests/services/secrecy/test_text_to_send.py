"""The text that a secretary sends by hand says no more than the email would."""

from bot.handlers import VERBS
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import send_and_store
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.minutes.minutes import SendMinutes
from tests.support.services.meeting_world import look
from tests.support.services.minutes.copying import closed
from tests.support.services.secrecy.months import do
from tests.support.services.secrecy.outsiders import RecordingSlack, as_text
from tests.support.services.world import SECRETARY


async def test_before_approval_it_is_the_note_of_decisions_without_the_discussion(world):
    meeting = await closed(world)
    item = (await look(world, meeting, SECRETARY)).items[0].item.id
    await do(world, amend_notes, AmendNotes, SECRETARY, meeting=meeting, notes={item: "Members argued at length."})
    await do(world, send_and_store, SendMinutes, SECRETARY, meeting=meeting)
    shown = {}
    for verb in ("minutes", "copies"):
        slack = RecordingSlack()
        tap = Interaction(act=world.act(SECRETARY), name=verb, trigger="t", channel="C0PMG")
        shown[verb] = as_text([await VERBS[verb](HandlerContext(world.store, slack), tap), slack.shown])
    assert "argued at length" in shown["minutes"]
    assert "argued at length" not in shown["copies"]
    assert "note of decisions" in shown["copies"].lower()
