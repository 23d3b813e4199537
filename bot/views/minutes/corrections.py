"""Render the messages about corrections to draft minutes, and the form that answers a request."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.services.common.visibility import WITHHELD
from bot.text import own, own_lines, person, plainly
from bot.text import words as words_in
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, button, paragraph, primary, quote, rich, section
from bot.views.components.files import file_button
from bot.views.components.form import Field, question
from bot.views.components.message_data import renders, text_of
from bot.views.meetings.meeting import render_message, which
from bot.views.meetings.times import render_times, render_venue
from bot.views.minutes.notes import note_fields
from bot.views.minutes.own_file import list_download_buttons, own_file_button
from bot.views.papers.corrected import answer_to, became, redraft

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Correction

Data = Mapping[str, object]
NOTE = 1500


def _find_correction(brief: MeetingBrief, ident: str) -> Correction | None:
    return next((entry for entry in brief.corrections if entry.id == ident), None)


def _quote_correction(correction: Correction) -> str:
    """Return a correction's text to quote, or "" if it is withheld.

    Notifications withhold every correction if the meeting has a Part II, whichever item it concerns.
    """
    return "" if correction.words == WITHHELD else own_lines(correction.words, NOTE)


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
        form.typed(question("words", "correction-words", words, optional=True), lines=True, most=NOTE),
    ]
    if brief.file is not None:
        upload = own_file_button(brief.meeting.id, words, has_file=True, correction=asked)
        fields.append(section(words.say("minutes-notes-in-file"), accessory=upload))
    if (notes := note_fields(brief, words)) or brief.file is not None:
        fields += [rich(paragraph(words.say("correction-notes"), bold=True)), *render_times(brief, words)]
        fields += [render_venue(brief, words), *notes]
    quoted = rich(
        paragraph(words.say("correction-said", who=person(request.person))), quote(own_lines(request.words, NOTE))
    )
    about = f"{brief.meeting.id} {asked}"
    return form.sheet(
        "correction.answer", "answer-correction", [which(brief, words), quoted, *fields], words, about=about
    )
