"""Render earlier actions as tick boxes: under matters arising in "Run meeting", and in a form of their own."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import actions, button, context, section
from bot.views.components.form import Field
from bot.views.meetings.meeting import which
from bot.views.minutes.action_forms import describe_effect
from bot.views.minutes.actions import ACTION
from storage.facts import EVERYONE

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.minutes.arising import Arising
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import ActionPoint

CALLBACK = "action.arising"
GROUP_SIZE, MAX_INLINE, PAGE_SIZE = 10, 20, 100
_MAX_NAME = 35
_FIELD = "arising."
_WAS_TICKED = "+"
"""Ends the value of a box that was drawn ticked. Only what the reader changes is saved, so two people can tick."""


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
    page = max(0, min(page, (total - 1) // PAGE_SIZE))
    first = page * PAGE_SIZE
    shown = arising.actions[first : first + PAGE_SIZE]
    blocks = [which(brief, words)]
    if not shown:
        blocks.append(section(words.say("arising-none")))
        return form.modal("page.arising", words.say("title-earlier-actions"), blocks, close=words.say("close-page"))
    buttons = [button("action.tick-all", words.say("button-tick-all"), str(page))]
    if total > PAGE_SIZE:
        blocks.append(context(words.say("actions-shown", first=first + 1, last=first + len(shown), count=total)))
        turns = [("previous", page - 1)] * (page > 0) + [("next", page + 1)] * (first + len(shown) < total)
        buttons += [button(f"action.turn~{name}", words.say(f"button-arising-{name}"), str(to)) for name, to in turns]
    blocks.append(actions("controls", *buttons))
    blocks += _render_boxes(shown, arising, meeting, words, action=f"ticks~{tick_all}", are_all_ticked=bool(tick_all))
    blocks += describe_effect(brief, words)
    return form.sheet(CALLBACK, "earlier-actions", blocks, words, about=f"{meeting} {back}".strip())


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
