"""The Edit agenda screen, and the forms that open from it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.parsing.links import PAPERS_LIMIT
from bot.services.agenda.order import is_listed, list_part, list_with_parts
from bot.services.agenda.outside_minutes import is_typed_minutes
from bot.services.common.fields import ITEM_TITLE_LIMIT, REASON_LIMIT
from bot.services.common.visibility import WITHHELD
from bot.services.meetings.agenda_editing import OWN_KINDS
from bot.services.meetings.agenda_heading import NAME_LIMIT, OPENING_LIMIT
from bot.text import holder_of, own, plainly, strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, menu, primary, section
from bot.views.components.form import question
from bot.views.decisions.layout import join_facts
from bot.views.meetings.agenda_lines import render_lines_field
from bot.views.meetings.agenda_rows import list_arrangements, list_reason, needs_agreement, number_items, render_rows
from bot.views.meetings.items import item_title, listed_title
from bot.views.meetings.meeting import kind_of
from bot.views.meetings.papers import papers_buttons

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

PAGE = "page.edit-agenda"
NAME, LABEL_LIMIT = 100, 40


def edit_agenda(
    brief: MeetingBrief, words: Words, outcome: str = "", *, is_asked: bool = False, showing: str = ""
) -> Block:
    """Render the Edit agenda screen, with a menu beside each item.

    `outcome` says what the last action did. `is_asked` means that others have been asked to agree the agenda.
    """
    is_waiting = is_asked and needs_agreement(brief) and not brief.is_agenda_past
    words = words.naming(brief.held)
    when = words.deadline(brief.meeting.held_at, brief.meeting.zone)
    status = words.say("agenda-awaiting") if is_waiting else _describe_status(brief, words)
    blocks = [context(join_facts(own(brief.body.name, NAME), when, status))]
    blocks += [section(outcome)] if outcome else []
    heading = button("agenda.heading", words.say("button-agenda-heading"), brief.meeting.id)
    blocks.append(
        section(strong(kind_of(brief, words)), own(brief.sitting.opening_words or "", NAME), accessory=heading)
    )
    blocks += render_rows(
        brief,
        words,
        lambda entry: _describe(entry, brief, words),
        lambda entry: _render_menu(entry, brief, words),
        showing=showing,
    )
    add = button("agenda.add-items", words.say("title-add-items"), brief.meeting.id)
    blocks.append(actions("agenda", add, None if is_waiting else _render_send(brief, words)))
    blocks += [context(note)] if (note := _describe_next(brief, words, is_waiting=is_waiting)) else []
    title, close = words.say("button-home-edit-agenda"), words.say("agenda-done")
    return form.modal(PAGE, title, blocks, close=close, about=brief.meeting.id)


def _describe_status(brief: MeetingBrief, words: Words) -> str:
    if brief.is_agenda_past:
        return words.say("agenda-status-past")
    if brief.sitting.agenda_agreed_at is None:
        return words.say("agenda-status-unsent")
    return words.say("agenda-status-changed" if _has_unsent_changes(brief) else "agenda-status-sent")


def _has_unsent_changes(brief: MeetingBrief) -> bool:
    return needs_agreement(brief) or brief.sitting.agenda_edited_at is not None


def _describe_next(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> str:
    """Say who must agree the agenda before it goes out, or else when the papers are due."""
    if brief.is_agenda_past:
        return words.say("agenda-without-notice") if brief.sitting.lacks_notice else ""
    others = [holder_of(brief.terms, seat, words) for seat in brief.agenda_waits if seat not in brief.mine]
    if others:
        note = words.say("agenda-waiting-for" if is_waiting else "agenda-goes-to", people=words.listing(others))
        is_held_up = brief.around.papers.due is not None and brief.sitting.agenda_agreed_at is None
        return words.say("pair", first=note, second=words.say("papers-wait")) if is_held_up else note
    papers = brief.around.papers
    if papers.due is None or papers.sent_at is not None:
        return ""
    return words.say("agenda-papers-due", day=words.due(papers.due))


def _render_send(brief: MeetingBrief, words: Words) -> Block:
    """Render the button for the next thing to send: the agenda, the papers if they have a deadline, or updates."""
    if brief.is_agenda_past:
        return primary(button("meeting.run", words.say("button-held"), brief.meeting.id))
    papers = [choice for choice in papers_buttons(brief, words) if choice["action_id"] == "agenda.papers-out"]
    if papers and not needs_agreement(brief):
        return primary(papers[0])
    key = "button-send-agenda" if brief.sitting.agenda_agreed_at is None else "button-send-update"
    send = button("agenda.send", words.say(key), brief.meeting.id)
    return primary(send) if _has_unsent_changes(brief) else send


def _describe(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    item, facts = entry.item, list_arrangements(entry, brief, words)
    count = len([line for line in item.papers.splitlines() if line.strip()]) + len(item.uploads.split())
    if count:
        facts.append(words.say("agenda-papers", count=count))
    elif item.kind == "matter" and item.confidential is None and not (entry.asks or brief.is_agenda_past):
        facts.append(words.say("agenda-no-paper"))
    return [join_facts(*list_reason(entry), *facts)]


def _render_menu(entry: ItemBrief, brief: MeetingBrief, words: Words) -> Block | None:
    item = entry.item
    if item.title == WITHHELD or item.state not in ("accepted", "proposed"):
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


def add_items(
    brief: MeetingBrief, words: Words, entered: Mapping[str, str] | None = None, *, has_last_agenda: bool = False
) -> Block:
    """Render the form that adds agenda items, one per line."""
    typed, field = entered or {}, question("titles", "agenda-titles", words, optional=True)
    titles = render_lines_field(field, typed.get("titles", ""), words, "agenda.use-last" if has_last_agenda else "")
    day = question("minutes_date", "agenda-outside-minutes", words, optional=True)
    minutes = form.day(day, entered=typed.get("minutes_date", ""))
    return form.sheet("agenda.add-items", "add-items", [*titles, minutes], words, about=brief.meeting.id)


def edit_heading(brief: MeetingBrief, words: Words) -> Block:
    """Render the form for the meeting's name and opening words."""
    name = question("name", "agenda-meeting-name", words, optional=True)
    opening = question("opening_words", "agenda-opening-words", words, optional=True)
    fields = [
        form.typed(name, entered=brief.sitting.name or "", most=NAME_LIMIT),
        form.typed(opening, entered=brief.sitting.opening_words or "", lines=True, most=OPENING_LIMIT),
    ]
    return form.sheet("agenda.heading", "agenda-heading", fields, words, about=brief.meeting.id)


def edit_item(brief: MeetingBrief, entry: ItemBrief, words: Words) -> Block:
    """Render the form that edits an agenda item. A mandatory item's title is shown but can't be changed."""
    item, numbers, title = entry.item, number_items(brief), plainly(item_title(entry, words))
    blocks = [section(strong(listed_title(entry, brief, words)))]
    if item.kind in OWN_KINDS:
        key = "item-title" if brief.sitting.agenda_agreed_at is None or brief.is_agenda_past else "agenda-agreed-title"
        entered = item.proposed_title or item.title or title
        blocks = [form.typed(question("title", key, words), entered=entered, most=ITEM_TITLE_LIMIT)]
    label = question("label", "agenda-number", words, optional=True)
    blocks.append(form.typed(label, entered=item.label or "", most=LABEL_LIMIT))
    blocks += _render_separation(brief, entry, words)
    if item.id in numbers:
        part = [numbers[sibling.id] for sibling in list_part([sibling.item for sibling in brief.items], item)]
        choices = [(str(number), brief.label(number).cited) for number in part]
        position = question("position", "agenda-position", words)
        blocks.append(form.chosen(position, choices, entered=str(numbers[item.id])))
    minutes = question("minutes", "agenda-minutes-allowed", words, optional=True)
    papers = question("papers", "agenda-item-papers", words, optional=True)
    blocks += [
        form.somebody(question("presenter", "agenda-presenter", words, optional=True), entered=item.presenter),
        form.typed(minutes, entered=str(item.minutes_allowed or ""), most=10),
        form.typed(papers, entered=item.papers, lines=True, most=PAPERS_LIMIT),
    ]
    return form.sheet("agenda.edit-item", "edit-item", blocks, words, about=item.id)


def _render_separation(brief: MeetingBrief, entry: ItemBrief, words: Words) -> list[Block]:
    heading = next((other for other in (*brief.items, *brief.left_off) if other.item.id == entry.item.heading), None)
    if heading is None:
        return []
    choice = (heading.item.id, words.say("sub-item-separate.choice"), listed_title(heading, brief, words))
    return [form.ticked(question("leaves_heading", "sub-item-separate", words, optional=True), [choice])]


def _warn_of_parts(brief: MeetingBrief, entry: ItemBrief, key: str, words: Words) -> str:
    label = brief.labels.get(entry.item.id)
    return words.say(key) if label and label.is_heading else ""


def move_to_part_two(brief: MeetingBrief, entry: ItemBrief, words: Words) -> Block:
    """Render the form that asks why an item should move to the confidential Part II."""
    parts = _warn_of_parts(brief, entry, "sub-items-to-part-two", words)
    reason = form.typed(question("reason", "agenda-reason", words), most=REASON_LIMIT)
    blocks = [section(strong(listed_title(entry, brief, words)), parts), reason]
    return form.sheet("agenda.part-two", "part-two", blocks, words, about=entry.item.id)


def move_to_part_one(brief: MeetingBrief, entry: ItemBrief, words: Words) -> Block:
    """Render the confirmation for moving an item to Part I. Once read, it can't be made confidential again."""
    parts = _warn_of_parts(brief, entry, "sub-items-to-part-one", words)
    blocks = [section(strong(listed_title(entry, brief, words)), words.say("agenda-part-one-warning"), parts)]
    return form.sheet("agenda.part-one", "part-one", blocks, words, about=entry.item.id)


def remove_item(brief: MeetingBrief, entry: ItemBrief, words: Words) -> Block:
    """Render the confirmation for removing an item from the agenda."""
    parts = _warn_of_parts(brief, entry, "sub-items-stay", words)
    blocks = [section(strong(listed_title(entry, brief, words)), words.say("agenda-remove-warning"), parts)]
    if entry.item.id in brief.proxy_voted:
        blocks.append(section(words.say("proxy-votes-remove-warning")))
    return form.sheet("agenda.remove", "remove-item", blocks, words, about=entry.item.id)
