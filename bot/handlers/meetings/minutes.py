"""Slack handlers for minutes: amend the notes, request and answer corrections, send copies and release them."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, cast

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    ask_which_meeting,
    make_meeting_handler,
    open_meeting_modal,
    refuse_if_forbidden,
    respond_to_meeting_form,
    show_result_page,
)
from bot.handlers.core.stored_minutes import amend_and_store, answer_and_store
from bot.rules.facts.findings import Refusal
from bot.services.minutes.copies import SEND, CopyMinutes, ReleaseMinutes, copy_minutes, release_minutes
from bot.services.minutes.corrections import (
    AmendNotes,
    AnswerCorrection,
    Correct,
    NotesAmended,
    correct,
)
from bot.services.minutes.witnessing import RecordWitnessed, WitnessRecord, witness_record
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.documents import document
from bot.services.read_models.letters import build_copy_query
from bot.services.read_models.meetings import MeetingsQuery, list_minutes_to_copy, named_meeting
from bot.text import words as get_words
from bot.views.components import pages
from bot.views.meetings import forms
from bot.views.meetings.meeting import heading
from bot.views.meetings.times import read_changed_times, read_changed_venue
from bot.views.minutes import copy_forms, corrections, drafted, notes
from bot.views.minutes.copies import copying_lines
from bot.views.papers.documents import drawn
from bot.writers import plain
from storage.facts import SittingState

if TYPE_CHECKING:
    from bot.papers import Paper

FIELD = "note."
ELSEWHERE = re.compile(r"note-([a-z]+)\.(.+)")


def notes_entered(tap: Interaction) -> dict[str, str]:
    """Return the notes entered in the form, by agenda item ID."""
    return {name.removeprefix(FIELD): text for name, text in tap.all_entered.items() if name.startswith(FIELD)}


def notes_elsewhere(tap: Interaction) -> dict[str, dict[str, str]]:
    """Return the notes entered in other languages, by agenda item ID and then by language."""
    by_item: dict[str, dict[str, str]] = {}
    for name, text in tap.all_entered.items():
        if match := ELSEWHERE.fullmatch(name):
            by_item.setdefault(match[2], {})[match[1]] = text
    return by_item


async def amend(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the amended notes and summary of a meeting's minutes."""
    summary = tap.all_entered.get("summary")
    command = AmendNotes(
        act=tap.act,
        meeting=tap.value,
        notes=notes_entered(tap),
        elsewhere=notes_elsewhere(tap),
        summary=summary,
        shown=tap.prefilled,
        times=read_changed_times(tap.all_entered, tap.view),
        place=read_changed_venue(tap.all_entered, tap.view),
    )
    result = await desk.run(amend_and_store, command)
    redrafted = (
        "notes-redrafted-done" if isinstance(result, NotesAmended) and result.changed else "notes-unchanged-done"
    )
    return await respond_to_meeting_form(desk, tap, result, "notes-amended-done" if summary is None else redrafted)


PUT_RIGHT = "right"


async def ask_correction(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a request to correct the minutes."""
    result = await desk.run(correct, Correct(act=tap.act, meeting=tap.value, words=tap.entered("words")))
    return await respond_to_meeting_form(desk, tap, result, "correction-done")


async def open_answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that answers a requested correction to the minutes."""
    meeting, _, correction = tap.value.partition(" ")
    await open_meeting_modal(
        desk, replace(tap, value=meeting), partial(corrections.answering, asked=correction), "minutes-noting"
    )
    return None


async def answer_asked(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record the answer to a requested correction, with any amended notes."""
    meeting, _, correction = tap.value.partition(" ")
    command = AnswerCorrection(
        act=tap.act,
        meeting=meeting,
        correction=correction,
        taken=tap.entered("became") == PUT_RIGHT,
        words=tap.entered("words"),
        notes=notes_entered(tap),
        elsewhere=notes_elsewhere(tap),
        shown=tap.prefilled,
        times=read_changed_times(tap.all_entered, tap.view),
        place=read_changed_venue(tap.all_entered, tap.view),
        needs_change=True,
    )
    return await respond_to_meeting_form(
        desk, tap, await desk.run(answer_and_store, command), "correction-answered-done", meeting
    )


async def ask_copies(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for sending copies of the minutes, from the button below them or on Home."""
    await _open_copies_form(desk, tap, tap.value)
    return None


async def ask_copies_now(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form for sending copies of the minutes (`/quorate copies`)."""
    briefs = await desk.read(list_minutes_to_copy, MeetingsQuery(act=tap.act, channel=tap.channel))
    if len(briefs) != 1:
        return await ask_which_meeting(desk, tap, briefs, "minutes.copy", "minutes-nothing")
    await _open_copies_form(desk, tap, briefs[0].meeting.id)
    return None


async def _open_copies_form(desk: HandlerContext, tap: Interaction, meeting: str) -> None:
    """Open the form for sending copies of the minutes. If no copies are outstanding, show their status instead."""
    query = MeetingQuery(act=tap.act, meeting=meeting, reader=tap.act.person, channel=tap.channel)
    named = await desk.read(named_meeting, query)
    words = await desk.words(tap)
    copies = named.brief.around.copying if named is not None else None
    if named is None:
        await desk.open_modal(tap, pages.not_found(words))
    elif await refuse_if_forbidden(desk, tap, named.brief, "minutes-copying"):
        return
    elif copies is None or not copies.missing or copies.due is None:
        over = named.brief.sitting.state is SittingState.CLOSED
        empty_text = words.say("copies-none-wanted" if over else "copies-not-closed")
        lines = copying_lines(named.brief, words) or [empty_text]
        await desk.open_modal(tap, pages.page(words, "copy-minutes", [heading(named.brief, words), *lines]))
    else:
        enclosed = await desk.read(document, build_copy_query(tap.act, named.brief.sitting))
        if isinstance(enclosed, Refusal):
            await desk.open_modal(tap, pages.refusal(enclosed.finding, None, words))
            return
        text = plain.write(cast("Paper", drawn(enclosed, get_words(words.language))))  # The same for every reader.
        await desk.open_modal(tap, copy_forms.copying(named, words, mails=desk.mails, text=text))


async def copied(desk: HandlerContext, tap: Interaction) -> Answer:
    """Send copies of the minutes to the selected recipients, or record how they were given a copy."""
    recipients = tuple(filter(None, tap.entered("recipients").split(",")))
    command = CopyMinutes(act=tap.act, meeting=tap.value, recipients=recipients, way=tap.entered("way"))
    key = "copies-going-done" if command.way == SEND else "minutes-copied-done"
    return await respond_to_meeting_form(desk, tap, await desk.run(copy_minutes, command), key)


async def release(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(release_minutes, ReleaseMinutes(act=tap.act_on_page, meeting=tap.value))
    await show_result_page(desk, tap, result, "minutes-released-done")
    return None


async def witness(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that the user has written down the meeting's verification code. The request message is then updated."""
    result = await desk.run(witness_record, WitnessRecord(act=tap.act_on_page, meeting=tap.value))
    if not isinstance(result, RecordWitnessed):
        await show_result_page(desk, tap, result, "")
    elif tap.act_on_page.on_page:
        words = await desk.words(tap)
        kept = words.say("check-noted", check=result.words)
        await desk.update_modal(tap, pages.page(words, "verification-code", [kept]))
    return None


ACTIONS = {
    "minutes.code": make_meeting_handler(drafted.render_verification_code, "witnessing"),
    "minutes.witness": witness,
    "minutes.notes": make_meeting_handler(notes.notes, "minutes-noting"),
    "minutes.correct": make_meeting_handler(forms.correct, "correction"),
    "correction.answer": open_answer,
    "minutes.copy": ask_copies,
    "minutes.release": release,
}
VIEWS = {
    "minutes.notes": amend,
    "minutes.correct": ask_correction,
    "correction.answer": answer_asked,
    "minutes.copy": copied,
}
VERBS = {
    "copies": ask_copies_now,
}
