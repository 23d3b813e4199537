"""Handlers for tasks: list and open them, mark one as done or reopen it, and remind others of an overdue one."""

from dataclasses import replace

from bot.handlers.core.answers import render_decision_modal
from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.personal.committees import render_screen, render_tasks
from bot.rules.facts.findings import Refusal
from bot.services.briefs.messages import RequestQuery, read_ruling_request, read_write_up_request
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import FieldErrors
from bot.services.duties.lists import (
    DutiesQuery,
    RemindOwners,
    TaskQuery,
    duties_of,
    duties_to_say,
    find_request,
    find_task,
    remind_owners,
)
from bot.services.duties.marking_done import SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from bot.services.participants.meeting_facts import MeetingQuery
from bot.views.components import pages
from bot.views.components.blocks import Block, note
from bot.views.components.form import modal
from bot.views.duties import lists
from bot.views.messages import render
from bot.views.votes import explanation, forms

_LIST = "page.duties"
_COVER_TASKS = {
    **dict.fromkeys(("answer-mandate", "answer-mandate-proxy"), "mandate-offer"),
    "agree-deputy": "deputy-proposed",
}
_RULING_TASKS = {"rule-on-conflict": "conflict-ruling", "rule-on-item": "item-ruling"}
_VOTE_TASKS = frozenset({"vote", "consent", "vote-proxy"})
_REQUESTS = {
    "answer-nomination": ("alternate-offer", "nomination"),
    "answer-proxy": ("proxy-offer", "proxy"),
    "signature": ("signature-request", ""),
    "casting-vote": ("casting-request", ""),
    "result-confirmation": ("confirmation-request", ""),
}
"""Maps the name in a task's key, `name:decision[:ID]`, to its request message and that message's field for the ID."""


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """List the user's tasks (`/quorate duties`). Someone who runs a committee also sees everyone's tasks in it."""
    brief = await context.read(duties_of, DutiesQuery(act=interaction.act, channel=interaction.channel))
    message = lists.duties(brief, await context.words(interaction))
    return build_ephemeral(message.text, message.blocks)


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that marks a task as done. `/quorate done` asks which task, whereas a button already names one."""
    tasks = await context.read(
        duties_to_say, DutiesQuery(act=interaction.act, channel="" if interaction.value else interaction.channel)
    )
    words = await context.words(interaction)
    if not interaction.value:
        await context.open_modal(interaction, lists.choosing_duty(tasks, words))
        return None
    earlier = (replace(task, owed=duty, earlier=()) for task in tasks for duty in task.earlier)
    line = next((task for task in (*tasks, *earlier) if f"{task.owed.body}:{task.owed.key}" == interaction.value), None)
    await context.open_modal(interaction, lists.choosing_duty((), words) if line is None else lists.saying(line, words))
    return None


async def record(context: HandlerContext, interaction: Interaction) -> Answer:
    """Mark a task as done or no longer needed, from the submitted form."""
    chosen, alike, _ = (interaction.entered("duty") or interaction.value).partition(lists.ALIKE)
    body, _, duty = chosen.partition(":")
    needed = interaction.entered("became") != lists.BECAME[1]
    command = SayDutyDone(
        act=interaction.act, body=body, duty=duty, note=interaction.entered("note"), needed=needed, alike=bool(alike)
    )
    result = await context.run(say_duty_done, command)
    words = await context.words(interaction)
    if isinstance(result, FieldErrors):
        return {"response_action": "errors", "errors": forms.field_errors(result.errors, interaction.view, words)}
    if isinstance(result, Refusal):
        return {"response_action": "update", "view": pages.refusal(result.finding, None, words)}
    return await context.confirm(
        interaction, note([words.say("action-finished-done" if needed else "duty-recorded-dropped")])
    )


async def undo(context: HandlerContext, interaction: Interaction) -> Answer:
    """Reopen a task. In the list of tasks, the list itself shows the change."""
    result = await context.run(take_back_duty, TakeBackDuty(act=interaction.act, done=interaction.value))
    words = await context.words(interaction)
    if not isinstance(result, Refusal):
        await context.send_ephemeral(interaction, words.say("duty-undone"))
    elif interaction.view.get("type") == "modal":
        await context.update_modal(interaction, pages.refusal(result.finding, None, words))
    return None


async def open_task(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render_task(context, interaction, has_acted=False))
    return None


async def _render_task(context: HandlerContext, interaction: Interaction, *, has_acted: bool) -> Block:
    """Show the same request as the task's own message, or a vote's Details. After an answer, that shows the outcome."""
    body, _, key = interaction.value.partition(":")
    name, decision, about, *_ = (*key.split(":"), "", "")
    if name in _VOTE_TASKS:
        return dict(await render_decision_modal(context, interaction, decision, explanation.needed))
    task_query = TaskQuery(act=interaction.act, body=body, key=key)
    current, words = await context.read(find_task, task_query), await context.words(interaction)
    request = None
    if current is not None and current.question:
        request = render("matter-question", None, current.question, (words,))
    elif current is not None and current.proposal:
        request = render("proposal-made" if name == "proposal" else "petition-due", None, current.proposal, (words,))
    elif name in _COVER_TASKS and (data := await context.read(find_request, task_query)):
        request = render(_COVER_TASKS[name], None, data, (words,))
    elif name in _RULING_TASKS and (current is not None or has_acted):
        asked = RequestQuery(act=interaction.act, conflict=key.rpartition(":")[2], owed=current is not None)
        if (subject := await context.read(read_ruling_request, asked)) is not None:
            request = render(_RULING_TASKS[name], subject, {"conflict": asked.conflict}, (words,))
    elif name == "write-up-confirmation" and (current is not None or has_acted):
        meeting = MeetingQuery(act=interaction.act, meeting=decision, reader=interaction.act.person)
        request = render(
            "write-up-request", await context.read(read_write_up_request, meeting), {}, (words,), again=True
        )
    elif name in _REQUESTS and (has_acted if current is None else current.line.owed.act != "confirm-correction"):
        is_declined = current is not None and current.line.owed.act == "settle-signature"
        kind, field = ("signature-given", "") if is_declined else _REQUESTS[name]
        kind = "restore-check" if current is not None and current.line.owed.act == "confirm-restored" else kind
        query = BriefQuery(
            act=interaction.act, decision=decision, reader=interaction.act.person, owed=current is not None
        )
        request = render(kind, await context.read(brief, query), {field: about}, (words,), again=current is None)
    if request is not None:
        return lists.render_page(request.blocks, interaction.value, words)
    return lists.render_page(lists.render_task(current.line, words) if current else [], interaction.value, words)


def shows_tasks(interaction: Interaction) -> bool:
    return interaction.view.get("callback_id") in {lists.CALLBACK_ID, _LIST}


async def refresh_tasks(context: HandlerContext, interaction: Interaction) -> None:
    """Render the open task or list of tasks again, after one of its buttons has been pressed."""
    if interaction.view["callback_id"] == _LIST and interaction.view.get("private_metadata"):
        view = await render_screen(
            context, replace(interaction, value=interaction.view["private_metadata"]), render_tasks
        )
    elif interaction.view["callback_id"] == _LIST:
        words, tasks = await context.words(interaction), await context.read(duties_of, DutiesQuery(act=interaction.act))
        view = pages.render_reply_page("duties", lists.duties(tasks, words).blocks, words)
    else:
        view = await _render_task(
            context, replace(interaction, value=interaction.view["private_metadata"]), has_acted=True
        )
    await context.update_modal(interaction, view)


async def remind(context: HandlerContext, interaction: Interaction) -> Answer:
    body, _, key = interaction.value.partition(":")
    result = await context.run(remind_owners, RemindOwners(act=interaction.act, body=body, key=key))
    words = await context.words(interaction)
    outcome = note([lists.describe_reminded(result, words)])
    if interaction.channel:
        await context.send_ephemeral(interaction, outcome.text, outcome.blocks)
    else:
        title, close = words.say("title-task-reminder"), words.say("close-page")
        await context.open_modal(interaction, modal("page.reminded", title, outcome.blocks, close=close))
    return None


ACTIONS = {"duty.done": ask, "duty.undo": undo, "task.open": open_task, "task.remind": remind}
VIEWS = {"duty.done": record}
VERBS = {"duties": show, "done": ask}
