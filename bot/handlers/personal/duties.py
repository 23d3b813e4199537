"""Slack handlers for tasks: list them, mark one as done, and reopen one."""

from __future__ import annotations

from dataclasses import replace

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
    """List the user's tasks (`/quorate duties`). Someone who runs a committee also sees everyone's tasks in it."""
    brief = await desk.read(duties_of, DutiesQuery(act=tap.act, channel=tap.channel))
    message = duty_pages.duties(brief, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that marks a task as done. `/quorate done` asks which task, whereas a button already names one."""
    tasks = await desk.read(duties_to_say, DutiesQuery(act=tap.act, channel="" if tap.value else tap.channel))
    words = await desk.words(tap)
    if not tap.value:
        await desk.open_modal(tap, duty_pages.choosing_duty(tasks, words))
        return None
    earlier = (replace(task, owed=duty, earlier=()) for task in tasks for duty in task.earlier)
    line = next((task for task in (*tasks, *earlier) if f"{task.owed.body}:{task.owed.key}" == tap.value), None)
    await desk.open_modal(tap, duty_pages.choosing_duty((), words) if line is None else duty_pages.saying(line, words))
    return None


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    """Mark a task as done or no longer needed, from the submitted form."""
    chosen, alike, _ = (tap.entered("duty") or tap.value).partition(duty_pages.ALIKE)
    body, _, duty = chosen.partition(":")
    needed = tap.entered("became") != duty_pages.BECAME[1]
    command = SayDutyDone(act=tap.act, body=body, duty=duty, note=tap.entered("note"), needed=needed, alike=bool(alike))
    result = await desk.run(say_duty_done, command)
    words = await desk.words(tap)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": decision_forms.field_errors(result.errors, tap.view, words)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, words)}
    return await desk.confirm(tap, note([words.say("action-finished-done" if needed else "duty-recorded-dropped")]))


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
