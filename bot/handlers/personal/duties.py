"""What people owe: the list, saying that a duty is done, and taking that back."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.rules.facts.findings import Refusal
from bot.services.common.fields import FieldErrors
from bot.services.duties.lists import DutiesQuery, duties_of, duties_to_say
from bot.services.duties.settled import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from bot.views.components import pages
from bot.views.components.blocks import note
from bot.views.duties import pages as duty_pages
from bot.views.votes import decision_forms


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate duties`: what one owes; for whoever runs a body, what everybody owes there."""
    brief = await desk.read(duties_of, DutiesQuery(act=tap.act, channel=tap.channel))
    message = duty_pages.duties(brief, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate done`: which duty, and a note or a link; a button is about one already."""
    found = await desk.read(duties_to_say, DutiesQuery(act=tap.act, channel="" if tap.value else tap.channel))
    said = await desk.words(tap)
    if not tap.value:
        await desk.open_modal(tap, duty_pages.choosing_duty(found, said))
        return None
    line = next((one for one in found if f"{one.owed.body}:{one.owed.key}" == tap.value), None)
    await desk.open_modal(tap, duty_pages.choosing_duty((), said) if line is None else duty_pages.saying(line, said))
    return None


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    chosen, alike, _ = (tap.entered("duty") or tap.value).partition(duty_pages.ALIKE)
    body, _, duty = chosen.partition(":")
    needed = tap.entered("became") != duty_pages.BECAME[1]
    command = SayDutyDone(act=tap.act, body=body, duty=duty, note=tap.entered("note"), needed=needed, alike=bool(alike))
    result = await desk.run(say_duty_done, command)
    said = await desk.words(tap)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": decision_forms.field_errors(result.errors, tap.view, said)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, said)}
    return await desk.confirm(tap, note([said.say("action-finished-done" if needed else "duty-recorded-dropped")]))


async def undo(desk: HandlerContext, tap: Interaction) -> Answer:
    """Reopen a task. In the list of tasks, the list itself shows the change."""
    result = await desk.run(take_back_duty, TakeBackDuty(act=tap.act, done=tap.value))
    words = await desk.words(tap)
    if not isinstance(result, Refusal):
        await desk.send_ephemeral(tap, words.say("duty-undone"))
    elif tap.view.get("type") == "modal":
        await desk.update_modal(tap, pages.refusal(result.finding, None, words))
    return None


ACTIONS = {"duty.done": ask, "duty.undo": undo}
VIEWS = {"duty.done": record}
VERBS = {"duties": show, "done": ask}
