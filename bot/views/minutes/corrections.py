"""Corrections of draft minutes: what is asked for, the form that answers it, and how it stands in the minutes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import own, own_lines, person
from bot.views.components import form, pages
from bot.views.components.blocks import Block, Message, actions, button, message, note, paragraph, quote, rich
from bot.views.components.files import file_button
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.meetings.meeting import dated, which
from bot.views.minutes.notes import note_fields
from bot.views.papers.corrected import answer_to, became, redraft

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Correction

Data = Mapping[str, object]
NOTE = 1500


def _asked(brief: MeetingBrief, ident: str) -> Correction | None:
    return next((one for one in brief.corrections if one.id == ident), None)


def correction(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To the secretariat: what a member says is not accurate, and the way to answer."""
    found = _asked(brief, text_of(data, "correction"))
    if found is None:
        return None
    lead, said = (
        words.say("correction-lead", who=person(found.person), **dated(brief, words)),
        own_lines(found.words, NOTE),
    )
    answer = answer_to(brief, found.id)
    ends = [] if answer is None else [became(answer, words)]
    row = [button("minutes.show", words.say("button-minutes"), brief.meeting.id)]
    runs = brief.reader is None or brief.reader.may_run
    if answer is None and brief.sitting.minutes != "approved" and runs:
        row.insert(
            0, button("correction.answer", words.say("button-answer-correction"), f"{brief.meeting.id} {found.id}")
        )
    shown = [rich(paragraph(lead), quote(said), *(paragraph(one) for one in ends)), actions("minutes", *row)]
    return message([lead, said, *ends], shown)


def answered(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To the member who asked for it: what became of it."""
    found = _asked(brief, text_of(data, "correction"))
    answer = None if found is None else answer_to(brief, found.id)
    if found is None or answer is None:
        return None
    lead = words.say(
        "correction-answered", who=person(answer.person), **dated(brief, words), words=own(found.words, 300)
    )
    row = actions("minutes", button("minutes.show", words.say("button-minutes"), brief.meeting.id))
    return note([lead, became(answer, words)], row)


def redrafted(brief: MeetingBrief, data: Data, words: Words) -> Message | None:
    """To everybody who was sent an earlier draft: that there is another, and what is different."""
    found = redraft(brief, data, words)
    if found is None or brief.sitting.minutes != "draft":
        return None
    number, changed = found
    show = button("minutes.show", words.say("button-minutes"), brief.meeting.id)
    row = actions("minutes", show, file_button("minutes", brief.meeting.id, words))
    return note([words.say("draft-again", number=number, **dated(brief, words)), changed], row)


def answering(brief: MeetingBrief, words: Words, *, asked: str) -> Block:
    """The correction, what became of it, and the notes under the items to be put right."""
    found = _asked(brief, asked)
    if found is None or answer_to(brief, asked) is not None:
        return pages.not_found(words)
    choices = [(name, words.say(f"correction-became-{name}"), "") for name in ("right", "left")]
    fields = [
        form.picked(Field(name="became", label=words.say("correction-became")), choices),
        form.typed(question("words", "correction-words", words, optional=True), lines=True, most=NOTE),
    ]
    if notes := note_fields(brief, words):
        fields += [rich(paragraph(words.say("correction-notes"), bold=True)), *notes]
    said = rich(paragraph(words.say("correction-said", who=person(found.person))), quote(own_lines(found.words, NOTE)))
    about = f"{brief.meeting.id} {asked}"
    return form.sheet(
        "correction.answer", "answer-correction", [which(brief, words), said, *fields], words, about=about
    )
