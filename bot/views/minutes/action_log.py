"""Render the action log: a page of actions, each with what the reader may do to it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.minutes.action_log import PAGE_SIZE
from bot.text import own, strong
from bot.views.components import form
from bot.views.components.blocks import LABEL, actions, button, context, menu, row_button, section, select_menu
from bot.views.minutes.actions import ACTION, point

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.minutes.action_log import ActionLine, ActionLog
    from bot.text import Words
    from bot.views.components.blocks import Block

CALLBACK = "page.actions"


@dataclass(frozen=True, slots=True)
class Position:
    """Where the reader is in the log. `meeting` or `body` is the one from which they opened it, if any."""

    meeting: str = ""
    is_done: bool = False
    page: int = 0
    body: str = ""

    def __str__(self) -> str:
        return f"{self.meeting}/{'done' if self.is_done else 'open'}/{self.page}/{self.body}".removesuffix("/")

    @classmethod
    def parse(cls, value: str) -> Position:
        """Read a position, or a meeting's ID alone."""
        meeting, state, page, body, *_ = (*value.split("/"), "", "", "")
        return cls(meeting, state == "done", int(page) if page.isdecimal() else 0, body)


def render_log(log: ActionLog, position: Position, words: Words, notice: str = "") -> Block:
    """`notice` is the outcome of the reader's last step."""
    position = replace(position, page=log.page)
    blocks = [section(notice)] if notice else []
    if controls := list(_list_controls(log, position, words)):
        blocks.append(actions("controls", *controls))
    state, first = "done" if position.is_done else "open", log.page * PAGE_SIZE
    if not log.lines:
        blocks.append(section(words.say("actions-none-done" if position.is_done else "actions-none")))
    elif log.total > PAGE_SIZE:
        shown = words.say("actions-shown", first=first + 1, last=first + len(log.lines), count=log.total)
        blocks.append(context(words.say("colon", label=words.say(f"button-actions-{state}"), said=shown)))
    blocks += [_render_row(line, log, words) for line in log.lines]
    turns = [("previous", log.page - 1)] if log.page else []
    turns += [("next", log.page + 1)] if first + len(log.lines) < log.total else []
    buttons = [
        button(f"action.log~{name}", words.say(f"button-actions-{name}"), str(replace(position, page=page)))
        for name, page in turns
    ]
    blocks += [actions("pages", *buttons)] if buttons else []
    return form.modal(CALLBACK, words.say("paper-actions"), blocks, close=words.say("close-page"), about=str(position))


def _list_controls(log: ActionLog, position: Position, words: Words) -> Iterator[Block]:
    label = words.say("title-action")
    if len(log.meetings) == 1:
        yield button("meeting.action", label, log.meetings[0][1])
    elif log.meetings:
        choices = (button("meeting.action", own(body.name, LABEL), meeting) for body, meeting in log.meetings[:100])
        yield select_menu(label, *choices)
    if log.has_arising:
        yield button("action.arising", words.say("title-earlier-actions"), log.meetings[0][1])
    if log.has_others or position.is_done:
        label = words.say("button-actions-open" if position.is_done else "button-actions-done")
        yield button("action.log", label, str(replace(position, is_done=not position.is_done, page=0)))


def _render_row(line: ActionLine, log: ActionLog, words: Words) -> Block:
    summary = point(line.action, words)
    labels = (strong(line.number) if line.number else "", words.say("action-late") if line.late else "")
    facts = [own(line.body.name, LABEL)] if log.has_several_bodies else []
    facts += [words.say("action-confidential")] if line.is_confidential else []
    row = section(" ".join(filter(None, (*labels, summary))), " · ".join(facts), accessory=_render_control(line, words))
    return {**row, "block_id": f"action.{line.action.id}"}


def _render_control(line: ActionLine, words: Words) -> Block | None:
    action, subject = line.action, own(line.action.words, ACTION)
    if action.done_at is None:
        step = row_button(
            "action.close" if line.is_arising else "action.done", "button-done", action.id, subject, words
        )
    else:
        step = row_button("action.reopen", "button-reopen", action.id, subject, words)
    if line.can_keep:
        change = button("action.change", words.say("button-change-action"), action.id)
        return menu(step, change, button("action.remove", words.say("submit-remove-action"), action.id))
    return step if line.mine and not action.done_meeting else None
