"""The action log, the forms that change an action, and the tick boxes for matters arising."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from bot.services.agenda.items import name_action
from bot.services.briefs.meeting import MeetingBrief
from bot.services.minutes.action_log import PAGE_SIZE, ActionLine, ActionLog
from bot.services.minutes.actions import WORDS_LIMIT, Arising
from bot.text import Words, own, person, plainly, strong
from bot.text import words as words_in
from bot.views.components import form
from bot.views.components.blocks import (
    LABEL,
    Block,
    Message,
    actions,
    button,
    context,
    menu,
    row_button,
    section,
    select_menu,
)
from bot.views.components.form import Field, question
from bot.views.components.labels import marked
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.items import TITLE, numbered_title
from bot.views.meetings.notice import render_message, which
from bot.views.meetings.quorum import partners_away
from storage.facts import EVERYONE, ActionPoint, AgendaItem, MinutesState
from storage.facts.acts import REPEATED

ACTION = 500
_WITH_ITEM = ACTION + TITLE

LOG_CALLBACK = "page.actions"

ARISING_CALLBACK = "action.arising"
GROUP_SIZE, MAX_INLINE, ARISING_PAGE_SIZE = 10, 20, 100
_MAX_NAME = 35
_FIELD = "arising."
_WAS_TICKED = "+"
"""Ends the value of a box that was drawn ticked. Only what the reader changes is saved, so two people can tick."""


def point(action: ActionPoint, words: Words, item: AgendaItem | None = None) -> str:
    """Describe an action in one line, with any `item`, its owner, its due date and whether it is done."""
    line = own(name_action(action, item), _WITH_ITEM)
    day = words.due(date.fromisoformat(action.due)) if action.due else ""
    if action.owner:
        who = words.say("action-all-members") if action.owner == EVERYONE else person(action.owner)
        line = words.say("action-line-due" if day else "action-line", words=line, who=who, day=day)
    elif day:
        line = words.say("action-line-unowned-due", words=line, day=day)
    line = marked(line, action.earlier, words)
    if action.position:
        line = words.say("pair", first=line, second=words.say("action-kept"))
    return words.say("pair", first=line, second=words.say("action-done")) if action.done_at else line


@renders("action-given")
def action_given(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell someone about an action that a meeting gave them, or that it has since been removed or reassigned."""
    action = next((action for action in brief.actions if action.id == text_of(data, "action")), None)
    if ended := text_of(data, "ended"):
        title = own(action.words, ACTION) if action else ""
        return render_message(brief, words, words.say(f"headline-action-{ended}"), title=title)
    if action is None:  # Its owner may have been barred from its item.
        has_part_two = any(entry.item.confidential is not None for entry in brief.items)
        return render_message(brief, words, words.say("headline-action-reassigned")) if has_part_two else None
    item = next((entry.item for entry in brief.items if entry.item.id == action.item and not entry.is_withheld), None)
    title, lines = own(name_action(action, item), _WITH_ITEM), [words.say("action-kept")] if action.position else []
    if action.done_at is not None:
        return render_message(brief, words, words.say("headline-action-done"), lines, title=title)
    headline = words.say("headline-action")
    if action.due:
        headline = words.say("headline-action-due", day=words.due(date.fromisoformat(action.due)))
    if REPEATED in data:
        return render_message(brief, words, headline, [*lines, words.say("digest-repeated")], title=title)
    done = button("action.done", words.say("button-done"), action.id)
    return render_message(brief, words, headline, lines, [done], title=title)


def describe_correction(kind: str, number: str, language: str) -> str:
    """Word the correction that is listed below draft minutes when an action in them changes."""
    words = words_in(language)
    return plainly(
        words.say(f"action-correction.{kind}", action=words.say("action-correction", number=number or "none"))
    )


def render_add(brief: MeetingBrief, words: Words, item: str = "", *, back: str = "") -> Block:
    """Render the form that adds an action under `item`, or else under the current item.

    The first field's action ID carries the item, in case the meeting moves on while the form is open. `back` says how
    to return to the action log, if the form was opened from there. It then asks for the item.
    """
    item = item or brief.sitting.item
    titles = {entry.item.id: numbered_title(entry, brief, words) for _, entry in brief.agenda}
    blocks = [which(brief, words), *([context(titles[item])] if item in titles and not back else [])]
    blocks += _ask_about_action(brief, item, None, words)
    if back and titles:
        field = question("item", "action-item", words, optional=not item)
        blocks.append(form.chosen(field, titles.items(), entered=item))
    blocks += _ask_about_position(brief, "" if back else item, words)
    blocks += describe_effect(brief, words)
    return form.sheet("meeting.action", "action", blocks, words, about=f"{brief.meeting.id} {back}".strip())


def render_change(
    brief: MeetingBrief, action: ActionPoint, words: Words, back: str = "", *, has_moved_on: bool = False
) -> Block:
    blocks = [which(brief, words), *_ask_about_action(brief, action.item, action, words)]
    blocks += _ask_about_position(brief, action.item, words, is_kept=bool(action.position))
    blocks += describe_effect(brief, words, has_moved_on=has_moved_on)
    return form.sheet("action.change", "change-action", blocks, words, about=f"{action.id} {back}".strip())


def render_remove(
    brief: MeetingBrief, action: ActionPoint, words: Words, back: str = "", *, has_moved_on: bool = False
) -> Block:
    blocks = [section(point(action, words)), section(words.say("action-remove-warning"))]
    blocks += describe_effect(brief, words, has_moved_on=has_moved_on)
    return form.sheet("action.remove", "remove-action", blocks, words, about=f"{action.id} {back}".strip())


def describe_effect(brief: MeetingBrief, words: Words, *, has_moved_on: bool = False) -> list[Block]:
    """Say what saving does to the meeting's minutes, once they have been sent."""
    if brief.meeting.earlier:
        return []
    if brief.sitting.has_approved_minutes:
        return [context(words.say("action-minutes-approved"))]
    key = "action-minutes-moved-on" if has_moved_on else "action-minutes-sent"
    return [context(words.say(key))] if brief.sitting.minutes is MinutesState.DRAFT else []


def _ask_about_action(brief: MeetingBrief, item: str, action: ActionPoint | None, words: Words) -> list[Block]:
    text, owner, due = (action.words, action.owner, action.due) if action else ("", "", "")
    members = words.say("minute-everyone", model=brief.terms.id)
    everyone = Field(name="everyone", label=words.say("action-everyone"), optional=True)
    return [
        *([] if brief.meeting.earlier else partners_away(brief, item, words)),
        form.typed(question("words", "action-words", words, action=f"words~{item}"), entered=text, most=WORDS_LIMIT),
        form.somebody(
            question("owner", "action-owner", words, optional=True), entered="" if owner == EVERYONE else owner
        ),
        form.ticked(
            everyone,
            [("yes", words.say("action-everyone.yes", everyone=members), "")],
            entered=["yes"] * (owner == EVERYONE),
        ),
        form.day(Field(name="due", label=words.say("action-due"), optional=True), entered=due),
    ]


def _ask_about_position(brief: MeetingBrief, item: str, words: Words, *, is_kept: bool = False) -> list[Block]:
    """If an absent partner sent a position, ask whether the action keeps to it."""
    if not any(partner.on(item) if item else partner.positions for partner in brief.around.partners_away):
        return []
    field = Field(name="keeps", label=words.say("action-keeps"), optional=True)
    return [form.picked(field, [("yes", words.say("action-keeps-yes"), "")], entered="yes" if is_kept else "")]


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
    return form.modal(
        LOG_CALLBACK, words.say("paper-actions"), blocks, close=words.say("close-page"), about=str(position)
    )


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
    summary = point(line.action, words, line.item)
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


def render_inline(
    public: Sequence[ActionPoint], arising: Arising, meeting: str, words: Words, action: str
) -> list[Block]:
    """Render the first boxes for "Run meeting", which sends each tick at once under the ID `action`.

    That screen may be shared with the room during Part I, so confidential actions are only in the form.
    """
    shown = public[:MAX_INLINE]
    fields = _render_boxes(shown, arising, meeting, words, action=action)
    blocks = [{**block, "dispatch_action": True} for block in fields]
    if len(shown) < max(len(public), len(arising.actions)):
        rest = button("action.arising", words.say("title-earlier-actions"), meeting)
        blocks.append(section(words.say("arising-more"), accessory=rest))
    return blocks


def render_form(
    brief: MeetingBrief, arising: Arising, words: Words, *, page: int = 0, back: str = "", tick_all: str = ""
) -> Block:
    """Render one page of the form. `tick_all` is a new token each time that every box is to be ticked."""
    meeting, total = brief.meeting.id, len(arising.actions)
    page = max(0, min(page, (total - 1) // ARISING_PAGE_SIZE))
    first = page * ARISING_PAGE_SIZE
    shown = arising.actions[first : first + ARISING_PAGE_SIZE]
    blocks = [which(brief, words)]
    if not shown:
        blocks.append(section(words.say("arising-none")))
        return form.modal("page.arising", words.say("title-earlier-actions"), blocks, close=words.say("close-page"))
    buttons = [button("action.tick-all", words.say("button-tick-all"), str(page))]
    if total > ARISING_PAGE_SIZE:
        blocks.append(context(words.say("actions-shown", first=first + 1, last=first + len(shown), count=total)))
        turns = [("previous", page - 1)] * (page > 0) + [("next", page + 1)] * (first + len(shown) < total)
        buttons += [button(f"action.turn~{name}", words.say(f"button-arising-{name}"), str(to)) for name, to in turns]
    blocks.append(actions("controls", *buttons))
    blocks += _render_boxes(shown, arising, meeting, words, action=f"ticks~{tick_all}", are_all_ticked=bool(tick_all))
    blocks += describe_effect(brief, words)
    return form.sheet(ARISING_CALLBACK, "earlier-actions", blocks, words, about=f"{meeting} {back}".strip())


def read_ticks(view: Mapping[str, Any]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the IDs of the actions that the reader has ticked in a view, and of those that they have unticked."""
    closed: list[str] = []
    reopened: list[str] = []
    values = (view.get("state") or {}).get("values") or {}
    for block in view.get("blocks") or ():
        name = str(block.get("block_id", ""))
        if not name.startswith(_FIELD) or not values.get(name):  # Slack can leave a field out, which unticks nothing.
            continue
        ticked = {option["value"] for field in values[name].values() for option in field.get("selected_options") or ()}
        for value in (option["value"] for option in block["element"]["options"]):
            if value.endswith(_WAS_TICKED) and value not in ticked:
                reopened.append(value.removesuffix(_WAS_TICKED))
            elif not value.endswith(_WAS_TICKED) and value in ticked:
                closed.append(value)
    return tuple(closed), tuple(reopened)


def _render_boxes(
    shown: Sequence[ActionPoint],
    arising: Arising,
    meeting: str,
    words: Words,
    *,
    action: str,
    are_all_ticked: bool = False,
) -> list[Block]:
    blocks = []
    for number, start in enumerate(range(0, len(shown), GROUP_SIZE)):
        choices = [_describe_box(earlier, arising, meeting, words) for earlier in shown[start : start + GROUP_SIZE]]
        ticked = [value for value, _, _ in choices if are_all_ticked or value.endswith(_WAS_TICKED)]
        label = words.say("arising-ticks-more" if number else "arising-ticks")
        field = Field(name=f"{_FIELD}{number}", label=label, optional=True, action=action)
        blocks.append(form.ticked(field, choices, entered=ticked))
    return blocks


def _describe_box(action: ActionPoint, arising: Arising, meeting: str, words: Words) -> tuple[str, str, str]:
    name = own(arising.names.get(action.owner, ""), _MAX_NAME)
    facts = (
        arising.numbers.get(action.id, ""),
        words.say("action-confidential") if action.id in arising.confidential else "",
        words.say("action-all-members") if action.owner == EVERYONE else name,
        words.say("arising-due", day=words.due(date.fromisoformat(action.due))) if action.due else "",
        words.say("action-done") if action.done_at and not action.done_meeting else "",
    )
    value = f"{action.id}{_WAS_TICKED}" if action.done_meeting == meeting else action.id
    return value, own(action.words, ACTION), " · ".join(filter(None, facts))
