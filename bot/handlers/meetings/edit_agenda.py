"""Open and edit the Agenda page. Each change is saved at once, and the page is then rendered again."""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from slack_sdk.errors import SlackApiError

from bot.handlers.core.answers import ask_about_matters, read_matter_answers
from bot.handlers.core.meeting_answers import (
    make_meeting_handler,
    notify_if_unseen,
    read_meeting_brief,
    refuse_if_forbidden,
    render_agenda_page,
    resolve_meeting,
    respond_to_meeting_form,
)
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.handlers.meetings.agenda_check import ask_about_lines, read_line_answers
from bot.rules.facts.findings import Refusal
from bot.services.agenda.confidences import KeepConfidential, keep_confidential
from bot.services.agenda.last_agenda import LastAgendaQuery, find_last_agenda
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.meetings import agenda_editing as editing
from bot.services.meetings.agenda_heading import EditHeading, edit_heading
from bot.services.meetings.agenda_sending import SendAgenda, send_agenda
from bot.services.people.meeting_facts import ItemQuery
from bot.services.read_models.meeting import MeetingBrief, meeting_of_item
from bot.views.components import pages
from bot.views.console.screen import CALLBACK
from bot.views.meetings import edit_agenda as views
from bot.views.meetings.agenda_lines import add_last_agenda
from bot.views.meetings.confidences import describe_marking
from bot.views.votes.refused import knowing

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.handlers.core.context import Answer, Handler, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.read_models.items import ItemBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

_STEPS = {"agenda.move-up": -1, "agenda.move-down": 1}


async def show_agenda(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await render_agenda_page(desk, tap, await read_meeting_brief(desk, tap)))
    return None


async def show_next_agenda(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await resolve_meeting(desk, tap, "agenda.show")
    if not isinstance(result, MeetingBrief):
        return result
    await desk.open_modal(tap, await render_agenda_page(desk, tap, result))
    return None


async def open_editor(desk: HandlerContext, tap: Interaction) -> Answer:
    """Enter any missing standing items, and open the page. It replaces Run meeting, to leave room for a form."""
    brief = await read_meeting_brief(desk, tap)
    if (
        brief is not None
        and brief.reader is not None
        and brief.reader.edits_agenda
        and (brief.is_agenda_past or not brief.items)
    ):
        await desk.run(editing.prepare_agenda, editing.PrepareAgenda(act=tap.act, meeting=tap.value))
        brief = await read_meeting_brief(desk, tap)
    show = desk.update_modal if tap.view.get("callback_id") in ("page.agenda", CALLBACK) else desk.open_modal
    await show(tap, await render_agenda_page(desk, tap, brief))
    return None


async def _refresh(desk: HandlerContext, tap: Interaction, result: object, key: str = "") -> None:
    """Show the result of a button or menu choice on the screen where it was made."""
    brief = await read_meeting_brief(desk, tap, str(tap.view.get("private_metadata", "")))
    if brief is None or tap.view.get("type") != "modal":
        return
    words = await desk.words(tap)
    outcome = words.say(key) if key else ""
    if isinstance(result, Refusal):
        outcome = knowing(words, brief).reason(result.finding, brief.terms)
    view = await render_agenda_page(desk, tap, brief, outcome, tap.value)
    await notify_if_unseen(desk, tap, result, shown=await desk.update_modal(tap, view))


async def move(desk: HandlerContext, tap: Interaction) -> Answer:
    command = editing.MoveItem(act=tap.act_on_page, item=tap.value, by=_STEPS[tap.name])
    await _refresh(desk, tap, await desk.run(editing.move_item, command))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(send_agenda, SendAgenda(act=tap.act_on_page, meeting=tap.value))
    await _refresh(desk, tap, result, "" if isinstance(result, Refusal) else f"agenda-sent-{result.sent}")
    return None


def _make_form_opener(render: Callable[[MeetingBrief, ItemBrief, Words], Block]) -> Handler:
    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        meeting_item = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
        words = await desk.words(tap)
        if meeting_item is None:
            await desk.open_modal(tap, pages.not_found(words))
        elif not await refuse_if_forbidden(desk, tap, meeting_item[0], editing.EDIT):
            await desk.open_modal(tap, render(*meeting_item, words))
        return None

    return handle


async def _respond(
    desk: HandlerContext, tap: Interaction, result: object, key: str, meeting: str = "", **facts: str
) -> Answer:
    """Answer a form. If it was saved, it closes and the screen beneath shows the change."""
    if not meeting and (meeting_item := await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))):
        meeting = meeting_item[0].meeting.id
    parent = tap.view.get("previous_view_id")
    if parent and not isinstance(result, Refusal | FieldErrors):
        words = await desk.words(tap)
        view = await render_agenda_page(
            desk, tap, await read_meeting_brief(desk, tap, meeting), words.say(key, **facts), tap.value
        )
        with suppress(SlackApiError, TimeoutError):
            await desk.call_with_deadline(desk.client.views_update(view_id=str(parent), view=view))
            return None
    return await respond_to_meeting_form(desk, tap, result, key, meeting, **facts)


async def turn_page(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show another page of a long agenda, on the screen that is open."""
    brief = await read_meeting_brief(desk, tap, str(tap.view.get("private_metadata", "")))
    await desk.update_modal(tap, await render_agenda_page(desk, tap, brief, showing=tap.value))
    return None


async def ask_for_items(desk: HandlerContext, tap: Interaction) -> Answer:
    lines = await desk.read(find_last_agenda, LastAgendaQuery(act=tap.act, meeting=tap.value))
    return await make_meeting_handler(partial(views.add_items, has_last_agenda=bool(lines)), editing.EDIT)(desk, tap)


async def use_last_agenda(desk: HandlerContext, tap: Interaction) -> Answer:
    """Fill Add items with the last meeting's agenda, to be changed before it is added."""
    meeting, words = str(tap.view.get("private_metadata", "")), await desk.words(tap)
    if (brief := await read_meeting_brief(desk, tap, meeting)) is not None:
        lines = await desk.read(find_last_agenda, LastAgendaQuery(act=tap.act, meeting=meeting))
        entered = tap.all_entered | {"titles": add_last_agenda(tap.entered("titles"), lines, words)}
        await desk.update_modal(tap, views.add_items(brief, words, entered))
    return None


async def save_heading(desk: HandlerContext, tap: Interaction) -> Answer:
    name, opening_words = tap.entered("name"), tap.entered("opening_words")
    command = EditHeading(act=tap.act, meeting=tap.value, name=name, opening_words=opening_words)
    return await _respond(desk, tap, await desk.run(edit_heading, command), "agenda-heading-saved", tap.value)


def read_added_items(tap: Interaction) -> editing.AddItems:
    return editing.AddItems(
        act=tap.act,
        meeting=tap.value,
        titles=tap.entered("titles"),
        minutes_date=tap.entered("minutes_date"),
        line_answers=read_line_answers(tap),
    )


async def add_items(desk: HandlerContext, tap: Interaction) -> Answer:
    command = read_added_items(tap)
    result = await desk.run(editing.add_items, command)
    key = "agenda-items-added"
    if isinstance(result, Refusal):  # Shown on the form, so that what was pasted is not lost.
        result = FieldErrors(errors={"": result.finding})
    elif isinstance(result, editing.AgendaEdited) and result.needs_agreement:
        key = "agenda-items-late"
    elif isinstance(result, editing.AgendaEdited) and result.has_waiting_title:
        key = "agenda-titles-wait"
    return await ask_about_lines(desk, tap, command, result) or await _respond(desk, tap, result, key, tap.value)


async def edit_item(desk: HandlerContext, tap: Interaction) -> Answer:
    changes = _read_changes(tap)
    if presenter := changes.get("presenter"):
        await fetch_person_if_unknown(desk, tap, presenter)
    command = editing.EditItem(
        act=tap.act,
        item=tap.value,
        title=changes.get("title"),
        label=changes.get("label"),
        leaves_heading=changes.get("leaves_heading"),
        position=changes.get("position"),
        presenter=changes.get("presenter"),
        minutes=changes.get("minutes"),
        papers=changes.get("papers"),
        same_matter=read_matter_answers(tap),
    )
    result = await desk.run(editing.edit_item, command)
    key = "agenda-title-waits" if getattr(result, "needs_agreement", False) else "agenda-item-saved"
    return await ask_about_matters(desk, tap, result) or await _respond(desk, tap, result, key)


def _read_changes(tap: Interaction) -> dict[str, str]:
    """Return the fields that this user changed, so that saving does not undo what someone else did meanwhile.

    A form that has gained a question was refilled with what was typed, so all of its fields count as changed.
    """
    entered = tap.all_entered
    if read_matter_answers(tap):
        return entered
    initial = {}
    for block in tap.view["blocks"]:
        element = block.get("element", {})
        chosen = element.get("initial_option", {}).get("value", "")
        initial[block.get("block_id")] = element.get("initial_value") or element.get("initial_user") or chosen
    return {name: value for name, value in entered.items() if value != initial.get(name)}


async def show_extent(desk: HandlerContext, tap: Interaction) -> Answer:
    """Redraw "Move to Part II" with the lines that it would now cover."""
    meeting_item = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    if meeting_item and not await refuse_if_forbidden(desk, tap, meeting_item[0], editing.EDIT):
        view = views.move_to_part_two(*meeting_item, await desk.words(tap), tap.entered("down_to"))
        await desk.update_modal(tap, view)
    return None


async def change_part(desk: HandlerContext, tap: Interaction) -> Answer:
    reason, to_part_two = tap.entered("reason"), tap.name == "agenda.part-two"
    # Without a reason the service would move the item to Part I.
    error = check_words(clean_text(reason), name="reason", limit=REASON_LIMIT, required=to_part_two)
    if error is not None:
        return await _respond(desk, tap, FieldErrors(errors={"reason": error}), "agenda-item-saved")
    command = KeepConfidential(act=tap.act, item=tap.value, reason=reason, down_to=tap.entered("down_to"))
    result = await desk.run(keep_confidential, command)
    key, facts = describe_marking(result, await desk.words(tap))
    return await _respond(desk, tap, result, key, **facts)


async def ask_to_remove(desk: HandlerContext, tap: Interaction) -> Answer:
    """Ask for confirmation only if the item can be removed."""
    refusal = await desk.read(editing.check_removal, ItemQuery(act=tap.act, about=tap.value))
    if refusal is None or tap.view.get("type") != "modal":
        return await _make_form_opener(views.remove_item)(desk, tap)
    await _refresh(desk, tap, refusal)
    return None


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(editing.remove_item, editing.RemoveItem(act=tap.act, item=tap.value))
    return await _respond(desk, tap, result, "agenda-item-removed", getattr(result, "meeting", ""))


VERBS = {"agenda": show_next_agenda}
ACTIONS = {
    "agenda.show": show_agenda,
    "agenda.edit": open_editor,
    "agenda.add-items": ask_for_items,
    "agenda.use-last": use_last_agenda,
    "agenda.heading": make_meeting_handler(views.edit_heading, editing.EDIT),
    "agenda.earlier-items": turn_page,
    "agenda.later-items": turn_page,
    "agenda.edit-item": _make_form_opener(views.edit_item),
    "agenda.part-two": _make_form_opener(views.move_to_part_two),
    "agenda.down-to": show_extent,
    "agenda.part-one": _make_form_opener(views.move_to_part_one),
    "agenda.remove": ask_to_remove,
    "agenda.move-up": move,
    "agenda.move-down": move,
    "agenda.send": send,
}
VIEWS = {
    "agenda.add-items": add_items,
    "agenda.heading": save_heading,
    "agenda.edit-item": edit_item,
    "agenda.part-two": change_part,
    "agenda.part-one": change_part,
    "agenda.remove": remove,
}
