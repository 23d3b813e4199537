"""The forms that edit the notes in minutes or answer a request for a correction, and the messages about them."""

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from bot.rules.terms.titles import elsewhere_of
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import WITHHELD
from bot.text import BOTH, Words, own, own_lines, person, plainly
from bot.text import words as words_in
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, button, context, paragraph, primary, quote, rich, section
from bot.views.components.documents import file_button
from bot.views.components.form import TYPING, Field, get_field_name, is_box, question, read_boxes, render_boxes
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.meetings.closing import render_times, render_venue
from bot.views.meetings.items import listed_title
from bot.views.meetings.notice import heading, render_message, which
from bot.views.meetings.quorum import partners_away
from bot.views.minutes.own_minutes import list_download_buttons, own_file_button
from bot.views.papers.layout import OTHER, answer_to, became, list_redrafts, redraft, tongue_of
from storage.facts import Correction

NOTE, MAX_ITEMS, TITLE = 1500, 90, 100
MAX_TEXT = 40_000
"""The characters of notes in one form. Slack sends them back twice, and the request must be small enough to accept."""
OTHER_ITEM = "other-item"

MAX_CORRECTION = 1500


def notes(brief: MeetingBrief, words: Words) -> Block:
    """Render the form for the times, venue and each item's notes. Once the draft is sent, it asks what has changed."""
    summary = form.typed(question("summary", "notes-summary", words), lines=True, most=NOTE)
    return form.sheet(
        "minutes.notes",
        "notes",
        [
            rich(paragraph(heading(brief, words), bold=True)),
            *partners_away(brief, "", words),
            *([summary] if brief.sitting.minutes == "draft" else []),
            *render_times(brief, words),
            render_venue(brief, words),
            *([rich(paragraph(words.say("minutes-notes-in-file")))] if brief.file is not None else []),
            context(words.say("notes-order")),
            *note_fields(brief, words),
        ],
        words,
        about=brief.meeting.id,
    )


def note_fields(brief: MeetingBrief, words: Words, first: str = "", kept: Sequence[Block] = ()) -> list[Block]:
    """Render the fields of as many items as fit in a form, and a menu of the rest.

    The item `first` is given room before the others. The blocks in `kept` hold unsaved text, and stay as they are.
    """
    items = {entry.item.id: entry for _, entry in _list_noted(brief) if not entry.is_withheld}
    shown = {ident: blocks for ident in items if (blocks := [block for block in kept if _get_item(block) == ident])}
    order = list(items)
    start = order.index(first) if first in items else 0
    for ident in (ident for ident in (*order[start:], *order[:start]) if ident not in shown):
        fields = _render_fields(items[ident], brief, words)
        blocks = [*(block for group in shown.values() for block in group), *fields]
        length = sum(len(block["element"].get("initial_value", "")) for block in blocks)
        if len(blocks) <= MAX_ITEMS and (length <= MAX_TEXT or ident == order[start]):
            shown[ident] = fields
    others = [(ident, listed_title(entry, brief, words)) for ident, entry in items.items() if ident not in shown]
    menu = question(OTHER_ITEM, "notes-other-item", words, optional=True, action=f"{TYPING}~item")
    return [
        *([form.chosen(menu, others, at_once=True)] if others else []),
        *(block for ident in items for block in shown.get(ident, ())),
    ]


def _list_noted(brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return the items whose notes appear in the minutes. A secretary's own file replaces those of Part I."""
    return brief.agenda if brief.file is None else brief.part_two


def show_other_item(view: Mapping[str, Any], brief: MeetingBrief, words: Words, item: str) -> Block:
    """Return an open form with the fields of `item` in place of some that have not been edited."""
    fields = read_boxes(view).items()
    edited = {name.partition(".")[2] for name, boxes in fields if boxes.typed != boxes.shown}
    old = [block for block in view["blocks"] if is_box(block.get("element", {})) or block["block_id"] == OTHER_ITEM]
    new = note_fields(brief, words, item, [block for block in old if _get_item(block) in edited])
    return form.replace_blocks(view, [*(block for block in view["blocks"] if block not in old), *new])


def _get_item(block: Block) -> str:
    return get_field_name(block["block_id"]).partition(".")[2]


def _render_fields(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """Render a field for an item's notes, and one for their translation if there is or should be one."""
    item, title = entry.item, listed_title(entry, brief, words)
    blocks = render_boxes(Field(name=f"note.{item.id}", label=title, optional=True), item.note, words)
    if brief.body.language == BOTH or elsewhere_of(item.note):
        language = _pick_other_language(item.note, words)
        label = words.say(f"note-in-{language}", title=own(title, TITLE))
        field = Field(name=f"note-{language}.{item.id}", label=label, optional=True)
        blocks += render_boxes(field, elsewhere_of(item.note).get(language, ""), words)
    return blocks


def _pick_other_language(note: str, words: Words) -> str:
    """Return the language that a note should be translated into.

    If the note's language can't be detected, it is assumed to be the reader's.
    """
    return next(iter(elsewhere_of(note)), "") or OTHER.get(tongue_of(note) or words.language, "en")


def untranslated(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line for each language that counts the notes not yet translated into it, for a bilingual body."""
    if brief.body.language != BOTH:
        return []
    alone = [
        entry.item.note for _, entry in _list_noted(brief) if entry.item.note and not elsewhere_of(entry.item.note)
    ]
    missing = Counter(_pick_other_language(note, words) for note in alone)
    return [words.say(f"notes-not-in-{language}", count=missing[language]) for language in sorted(missing)]


def _find_correction(brief: MeetingBrief, ident: str) -> Correction | None:
    return next((entry for entry in brief.corrections if entry.id == ident), None)


def _quote_correction(correction: Correction) -> str:
    """Return a correction's text to quote, or "" if it is withheld.

    Notifications withhold every correction if the meeting has a Part II, whichever item it concerns.
    """
    return "" if correction.words == WITHHELD else own_lines(correction.words, MAX_CORRECTION)


@renders("minutes-correction")
def correction(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell the secretary that a member has asked for a correction, with a button until it is answered."""
    request = _find_correction(brief, text_of(data, "correction"))
    if request is None:
        return None
    answer = answer_to(brief, request.id)
    lines = [words.say("correction-said", who=person(request.person)), became(answer, words) if answer else ""]
    buttons = [button("minutes.show", words.say("title-minutes"), brief.meeting.id)]
    if answer is None and brief.sitting.minutes != "approved" and (brief.reader is None or brief.reader.may_run):
        value = f"{brief.meeting.id} {request.id}"
        buttons.append(button("correct.open", words.say("button-correct-minutes"), brief.meeting.id))
        if brief.file is not None:
            buttons.insert(0, own_file_button(brief.meeting.id, words, has_file=True, correction=request.id))
        buttons.insert(0, primary(button("correction.answer", words.say("button-answer-correction"), value)))
    headline = words.say("headline-correction")
    return render_message(brief, words, headline, lines, buttons, quoted=_quote_correction(request))


@renders("minutes-corrected")
def answered(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell a member whether their correction was accepted."""
    request = _find_correction(brief, text_of(data, "correction"))
    answer = None if request is None else answer_to(brief, request.id)
    if request is None or answer is None:
        return None
    headline = words.say("headline-correction-accepted" if answer.taken else "headline-correction-declined")
    lines = [
        words.say("correction-yours", words=own(request.words, 300)) if _quote_correction(request) else "",
        words.say("correction-answered", who=person(answer.person)),
    ]
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    return render_message(brief, words, headline, lines, [show], quoted=_quote_correction(answer))


def describe_deputy_correction(kind: str, language: str) -> str:
    """Word the correction that is listed below draft minutes when a member contradicts the record of their deputy."""
    return plainly(words_in(language).say("deputy-correction", kind=kind))


def redrafted(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """Tell those who were sent an earlier draft of the minutes that there is a new one, and what changed."""
    change = redraft(brief, data, words)
    if not brief.corrections and list_redrafts(brief):  # This reader may not see what was corrected.
        change = len(list_redrafts(brief)) + 1, ""
    if change is None or brief.sitting.minutes != "draft":
        return None
    number, changed = change
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    buttons = [show, *(list_download_buttons(brief, words) or [file_button("minutes", brief.meeting.id, words)])]
    is_same_file = text_of(data, "file") == "same"
    headline = words.say("headline-note-corrected" if is_same_file else "draft-again", number=number)
    lines = [words.say("minutes-file-unchanged") if is_same_file else "", changed]
    return render_message(brief, words, headline, lines, buttons)


def answering(brief: MeetingBrief, words: Words, *, asked: str) -> Block:
    """Render the form that accepts or declines the correction with ID `asked`, and edits the items' notes."""
    request = _find_correction(brief, asked)
    if request is None or answer_to(brief, asked) is not None:
        return pages.not_found(words)
    choices = [(name, words.say(f"correction-became-{name}"), "") for name in ("right", "left")]
    fields = [
        form.picked(Field(name="became", label=words.say("correction-became")), choices),
        form.typed(question("words", "correction-words", words, optional=True), lines=True, most=MAX_CORRECTION),
    ]
    if brief.file is not None:
        upload = own_file_button(brief.meeting.id, words, has_file=True, correction=asked)
        fields.append(section(words.say("minutes-notes-in-file"), accessory=upload))
    if (notes := note_fields(brief, words)) or brief.file is not None:
        fields += [rich(paragraph(words.say("correction-notes"), bold=True)), *render_times(brief, words)]
        fields += [render_venue(brief, words), *notes]
    quoted = rich(
        paragraph(words.say("correction-said", who=person(request.person))),
        quote(own_lines(request.words, MAX_CORRECTION)),
    )
    about = f"{brief.meeting.id} {asked}"
    return form.sheet(
        "correction.answer", "answer-correction", [which(brief, words), quoted, *fields], words, about=about
    )
