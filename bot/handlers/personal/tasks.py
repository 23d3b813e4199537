"""Open a task from its row, keep the open task or list up to date, and remind others of an overdue task."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.personal.committees import render_screen, render_tasks
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.duties.single_task import (
    RemindOwners,
    TaskQuery,
    find_request,
    find_task,
    remind_owners,
)
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.register import BriefQuery, brief
from bot.services.read_models.ruling_request import RequestQuery, read_ruling_request
from bot.services.read_models.write_up_request import read_write_up_request
from bot.views.components import home_pages
from bot.views.components.blocks import note
from bot.views.components.form import modal
from bot.views.duties import pages, task
from bot.views.messages import render

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.views.components.blocks import Block

_LIST = "page.duties"
_COVER_TASKS = {
    **dict.fromkeys(("answer-mandate", "answer-mandate-proxy"), "mandate-offer"),
    "agree-deputy": "deputy-proposed",
}
_RULING_TASKS = {"rule-on-conflict": "conflict-ruling", "rule-on-item": "item-ruling"}
_REQUESTS = {
    "vote": ("reminder", "seat"),
    "consent": ("reminder", "seat"),
    "answer-nomination": ("alternate-offer", "nomination"),
    "answer-proxy": ("proxy-offer", "proxy"),
    "vote-proxy": ("proxy-ballot", "proxy"),
    "signature": ("signature-request", ""),
    "casting-vote": ("casting-request", ""),
    "result-confirmation": ("confirmation-request", ""),
}
"""Maps the name in a task's key, `name:decision[:ID]`, to its request message and that message's field for the ID."""


async def open_task(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render_task(desk, tap, has_acted=False))
    return None


async def _render_task(desk: HandlerContext, tap: Interaction, *, has_acted: bool) -> Block:
    """Show the same request as the task's own message. After an answer, that request shows the outcome."""
    body, _, key = tap.value.partition(":")
    task_query = TaskQuery(act=tap.act, body=body, key=key)
    current, words = await desk.read(find_task, task_query), await desk.words(tap)
    name, decision, about, *_ = (*key.split(":"), "", "")
    request = None
    if current is not None and current.question:
        request = render("matter-question", None, current.question, (words,))
    elif current is not None and current.proposal:
        request = render("proposal-made" if name == "proposal" else "petition-due", None, current.proposal, (words,))
    elif name in _COVER_TASKS and (data := await desk.read(find_request, task_query)):
        request = render(_COVER_TASKS[name], None, data, (words,))
    elif name in _RULING_TASKS and (current is not None or has_acted):
        asked = RequestQuery(act=tap.act, conflict=key.rpartition(":")[2], owed=current is not None)
        if (subject := await desk.read(read_ruling_request, asked)) is not None:
            request = render(_RULING_TASKS[name], subject, {"conflict": asked.conflict}, (words,))
    elif name == "write-up-confirmation" and (current is not None or has_acted):
        meeting = MeetingQuery(act=tap.act, meeting=decision, reader=tap.act.person)
        request = render("write-up-request", await desk.read(read_write_up_request, meeting), {}, (words,), again=True)
    elif name in _REQUESTS and (has_acted if current is None else current.line.owed.act != "confirm-correction"):
        is_declined = current is not None and current.line.owed.act == "settle-signature"
        kind, field = ("signature-given", "") if is_declined else _REQUESTS[name]
        kind = "restore-check" if current is not None and current.line.owed.act == "confirm-restored" else kind
        query = BriefQuery(act=tap.act, decision=decision, reader=tap.act.person, owed=current is not None)
        request = render(kind, await desk.read(brief, query), {field: about}, (words,), again=current is None)
    if request is not None:
        return task.render_page(request.blocks, tap.value, words)
    return task.render_page(task.render_task(current.line, words) if current else [], tap.value, words)


def shows_tasks(tap: Interaction) -> bool:
    return tap.view.get("callback_id") in {task.CALLBACK_ID, _LIST}


async def refresh_tasks(desk: HandlerContext, tap: Interaction) -> None:
    """Render the open task or list of tasks again, after one of its buttons has been pressed."""
    if tap.view["callback_id"] == _LIST and tap.view.get("private_metadata"):
        view = await render_screen(desk, replace(tap, value=tap.view["private_metadata"]), render_tasks)
    elif tap.view["callback_id"] == _LIST:
        words, tasks = await desk.words(tap), await desk.read(duties_of, DutiesQuery(act=tap.act))
        view = home_pages.page("duties", pages.duties(tasks, words).blocks, words)
    else:
        view = await _render_task(desk, replace(tap, value=tap.view["private_metadata"]), has_acted=True)
    await desk.update_modal(tap, view)


async def remind(desk: HandlerContext, tap: Interaction) -> Answer:
    body, _, key = tap.value.partition(":")
    result = await desk.run(remind_owners, RemindOwners(act=tap.act, body=body, key=key))
    words = await desk.words(tap)
    outcome = note([task.describe_reminded(result, words)])
    if tap.channel:
        await desk.send_ephemeral(tap, outcome.text, outcome.blocks)
    else:
        title, close = words.say("title-task-reminder"), words.say("close-page")
        await desk.open_modal(tap, modal("page.reminded", title, outcome.blocks, close=close))
    return None


ACTIONS = {"task.open": open_task, "task.remind": remind}
