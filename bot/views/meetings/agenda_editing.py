"""The forms that edit an agenda, and the field in which one is pasted."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.rules.parsing.agendas import AgendaLine, align_indents, read_agenda, separate_cells
from bot.rules.parsing.text import PAPERS_LIMIT
from bot.services.agenda.order import list_group
from bot.services.agenda.pasting import clean_agenda
from bot.services.agenda.sub_items import find_extent
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.fields import ITEM_TITLE_LIMIT, REASON_LIMIT
from bot.services.meetings.agenda_editing import NAME_LIMIT, OPENING_LIMIT, OWN_KINDS
from bot.services.participants.kept_out import (
    KeptOutChoices,
)
from bot.text import Words, plainly, strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, section
from bot.views.components.form import Field, question, render_boxes
from bot.views.components.kept_out import ask_who_is_kept_out
from bot.views.meetings.items import item_title, list_further_lines, listed_title, number_items, render_extent

LABEL_LIMIT = 40


def render_lines_field(field: Field, text: str, words: Words, last_agenda: str = "") -> list[Block]:
    """Render as many boxes as the text needs. `last_agenda` is the button's action ID, if there is one to offer."""
    first, *later = render_boxes(field, align_indents(separate_cells(text)), words)
    blocks = [first, *({**box, "optional": True} for box in later)]
    offer = button(last_agenda, words.say("button-last-agenda"), "-")
    return [*blocks, actions("last-agenda", offer)] if last_agenda else blocks


def add_last_agenda(typed: str, lines: Sequence[AgendaLine], words: Words) -> str:
    """Return the last agenda, followed by any other lines that have been typed."""
    last = [replace(line, title=line.title or words.say("agenda-last-minutes")) for line in lines]
    known = set(map(str, last))
    others = (line for line in read_agenda(clean_agenda(typed)) if str(line) not in known)
    return "\n".join(map(_write_line, (*last, *others)))


def _write_line(line: AgendaLine) -> str:
    """Write a line so that it is read at the same depth again."""
    return "\t" * line.indent + f"{line.bullet} {line.text}".lstrip()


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


def edit_item(brief: MeetingBrief, entry: ItemBrief, words: Words, kept_out: KeptOutChoices) -> Block:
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
        part = [numbers[sibling.id] for sibling in list_group([sibling.item for sibling in brief.items], item)]
        choices = [(str(number), _name_position(number, brief, words)) for number in part]
        position = question("position", "agenda-position", words)
        blocks.append(form.chosen(position, choices, entered=str(numbers[item.id])))
    minutes = question("minutes", "agenda-minutes-allowed", words, optional=True)
    papers = question("papers", "agenda-item-papers", words, optional=True)
    blocks += [
        form.somebody(question("presenter", "agenda-presenter", words, optional=True), entered=item.presenter),
        form.typed(minutes, entered=str(item.minutes_allowed or ""), most=10),
        form.typed(papers, entered=item.papers, lines=True, most=PAPERS_LIMIT),
    ]
    if item.confidential is not None and not item.heading:
        blocks += ask_who_is_kept_out(kept_out, words)
    return form.sheet("agenda.edit-item", "edit-item", blocks, words, about=item.id)


def _name_position(position: int, brief: MeetingBrief, words: Words) -> str:
    label = brief.label(position)
    return label.cited if label.is_numbered else listed_title(dict(brief.agenda)[position], brief, words)


def _render_separation(brief: MeetingBrief, entry: ItemBrief, words: Words) -> list[Block]:
    heading = next((other for other in (*brief.items, *brief.left_off) if other.item.id == entry.item.heading), None)
    if heading is None:
        return []
    choice = (heading.item.id, words.say("sub-item-separate.choice"), listed_title(heading, brief, words))
    return [form.ticked(question("leaves_heading", "sub-item-separate", words, optional=True), [choice])]


def _warn_of_parts(brief: MeetingBrief, entry: ItemBrief, key: str, words: Words) -> str:
    label = brief.labels.get(entry.item.id)
    return words.say(key) if label and label.is_heading else ""


def move_to_part_two(
    brief: MeetingBrief, entry: ItemBrief, words: Words, kept_out: KeptOutChoices, down_to: str = ""
) -> Block:
    """Render the form that asks why an item should move to the confidential Part II."""
    parts = _warn_of_parts(brief, entry, "sub-items-to-part-two", words)
    reason = form.typed(question("reason", "agenda-reason", words), most=REASON_LIMIT)
    extent = find_extent([other.item for other in brief.items], entry.item.id, down_to)
    blocks = [section(strong(listed_title(entry, brief, words)), parts), *render_extent(extent, words)]
    if further := list_further_lines(extent, words):
        field = question("down_to", "extent-further", words, optional=True, action="agenda.down-to")
        blocks.append(form.chosen(field, further, entered=down_to, at_once=True))
    blocks += [reason, *ask_who_is_kept_out(kept_out, words)]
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
