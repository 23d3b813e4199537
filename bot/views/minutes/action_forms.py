"""Render the forms that add, change and remove an action."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.minutes.actions import WORDS_LIMIT
from bot.views.components import form
from bot.views.components.blocks import context, section
from bot.views.components.form import Field, question
from bot.views.meetings.items import numbered_title
from bot.views.meetings.meeting import which
from bot.views.meetings.partners_away import partners_away
from bot.views.minutes.actions import point
from storage.facts import EVERYONE, MinutesState

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block
    from storage.facts import ActionPoint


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
    everyone = Field(name="everyone", label=words.say("action-everyone"), optional=True)
    return [
        *([] if brief.meeting.earlier else partners_away(brief, item, words)),
        form.typed(question("words", "action-words", words, action=f"words~{item}"), entered=text, most=WORDS_LIMIT),
        form.somebody(
            question("owner", "action-owner", words, optional=True), entered="" if owner == EVERYONE else owner
        ),
        form.ticked(everyone, [("yes", words.say("action-everyone.yes"), "")], entered=["yes"] * (owner == EVERYONE)),
        form.day(Field(name="due", label=words.say("action-due"), optional=True), entered=due),
    ]


def _ask_about_position(brief: MeetingBrief, item: str, words: Words, *, is_kept: bool = False) -> list[Block]:
    """If an absent partner sent a position, ask whether the action keeps to it."""
    if not any(partner.on(item) if item else partner.positions for partner in brief.around.partners_away):
        return []
    field = Field(name="keeps", label=words.say("action-keeps"), optional=True)
    return [form.picked(field, [("yes", words.say("action-keeps-yes"), "")], entered="yes" if is_kept else "")]
