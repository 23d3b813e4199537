"""The Agenda page's buttons and menus."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed, list_part, list_with_parts
from bot.services.agenda.outside_minutes import is_typed_minutes
from bot.services.common.visibility import WITHHELD
from bot.services.meetings.agenda_editing import OWN_KINDS
from bot.views.components.blocks import Block, actions, button, menu, more_menu, primary
from bot.views.components.files import file_button
from bot.views.meetings.agenda_rows import ITEMS_ON_PAGE, needs_agreement
from bot.views.meetings.agenda_status import can_edit, can_run, has_business, may_agree
from bot.views.meetings.attendance import invite
from bot.views.meetings.confidences import mark
from bot.views.meetings.meeting import away_button, nothing_to_declare
from bot.views.meetings.moving import offer_change
from bot.views.meetings.papers import offer_adding, offer_sending, offer_update, offer_uploads
from bot.views.meetings.proxy_votes import offer_recording
from bot.views.meetings.standing_down import offer_cancelling

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

MAX_BUTTONS = 3
"""A long agenda has up to two more, which turn its pages."""


def render_controls(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> Block:
    """Render the reader's most useful buttons, with the next step highlighted, and a menu of the rest."""
    steps = list(_list_steps(brief, words, is_waiting=is_waiting))
    choices = [*map(primary, steps[:1]), *steps[1:], *_list_usual(brief, words), *_list_occasional(brief, words)]
    if len(choices) == MAX_BUTTONS + 1 and len(brief.items) <= ITEMS_ON_PAGE:  # A menu of one would save nothing.
        return actions("agenda", *choices)
    return actions("agenda", *choices[:MAX_BUTTONS], more_menu(words.say("details-more"), *choices[MAX_BUTTONS:]))


def _list_steps(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> Iterator[Block]:
    """Yield what is waiting for the reader. These must fit among the buttons, as a menu can't ask for confirmation."""
    meeting = brief.meeting.id
    if can_edit(brief) and brief.is_agenda_past:
        if brief.reader is not None and brief.reader.may_run:
            yield button("meeting.run", words.say("button-held"), meeting)
        return
    if brief.reader is not None and brief.reader.may_run and can_run(brief):
        yield button("meeting.run", words.say("button-run"), meeting)
    if _is_asked_to_agree(brief):
        yield button("agenda.agree", words.say("button-agree-agenda"), meeting)
    elif can_edit(brief) and brief.items and needs_agreement(brief) and not is_waiting:
        key = "button-send-agenda" if brief.sitting.agenda_agreed_at is None else "button-send-update"
        yield button("agenda.send", words.say(key), meeting)
    yield from offer_sending(brief, words) or offer_update(brief, words)


def _is_asked_to_agree(brief: MeetingBrief) -> bool:
    """A secretary who needs no one else's agreement sends the agenda instead, which has the same effect."""
    reader = brief.reader
    if reader is None or not has_business(brief):
        return False
    if brief.agenda_waits:
        return reader.sets_agenda
    is_sender = reader.edits_agenda and not reader.seats
    return needs_agreement(brief) and may_agree(brief) and not is_sender


def _list_usual(brief: MeetingBrief, words: Words) -> Iterator[Block]:
    reader = brief.reader
    if can_edit(brief):
        yield button("agenda.add-items", words.say("title-add-items"), brief.meeting.id)
    yield from offer_adding(brief, words)
    yield from offer_uploads(brief, words)
    if brief.around.mine:
        yield nothing_to_declare(brief, words)
    if not can_edit(brief) and (reader is None or reader.adds):
        yield button("agenda.add", words.say("submit-item"), brief.meeting.id)
    if reader is not None and reader.seats and brief.sitting.state == "called":
        yield away_button(brief, words)
    if reader is not None and words.is_away and brief.sitting.state == "sitting":  # Slack has this in the channel.
        yield button("meeting.leave", words.say("button-leave"), brief.meeting.id)
    yield file_button("agenda", brief.meeting.id, words)


def _list_occasional(brief: MeetingBrief, words: Words) -> Iterator[Block]:
    if can_edit(brief):
        yield button("agenda.heading", words.say("button-agenda-heading"), brief.meeting.id)
        yield button("agenda.add", words.say("button-add-detailed-item"), brief.meeting.id)
    yield from invite(brief, words)
    yield from mark(brief, words)
    yield from offer_recording(brief, words)
    if brief.around.marks:
        yield button("matters.show", words.say("title-matters"), brief.body.id)
    yield from offer_change(brief, words)
    yield from offer_cancelling(brief, words)


def render_item_menu(entry: ItemBrief, brief: MeetingBrief, words: Words) -> Block | None:
    """Render the menu beside an item, for a reader who can edit it."""
    item = entry.item
    if not can_edit(brief) or item.title == WITHHELD or item.state not in ("accepted", "proposed"):
        return None
    part = list_part([sibling.item for sibling in brief.items], item) if is_listed(item) else [item]
    is_own, reader = item.kind in OWN_KINDS, brief.reader
    may_mark = is_own and reader is not None and (reader.is_officer or reader.person == item.proposed_by)
    choices = {
        "edit-item": True,
        "move-up": item != part[0],
        "move-down": part[-1] not in list_with_parts(part, item),
        "part-two" if item.confidential is None else "part-one": may_mark,
        "remove": is_own or is_typed_minutes(entry.minutes_of),
    }
    shown = (name for name, applies in choices.items() if applies)
    return menu(*(button(f"agenda.{name}", words.say(f"button-agenda-{name}"), item.id) for name in shown))
