"""Handlers for minutes: amend, correct, send and release them, or keep the secretary's own file instead."""

from __future__ import annotations

import re
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, cast

from bot.documents.model import Paper
from bot.documents.writers import plain
from bot.handlers.core.context import Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    amend_and_store,
    answer_and_store,
    ask_which_meeting,
    make_meeting_handler,
    open_meeting_modal,
    refuse_if_forbidden,
    render_current,
    respond_to_meeting_form,
    show_result_page,
    use_own_and_store,
)
from bot.handlers.core.uploaded_files import WAIT_SECONDS, answer_in_time, get_uploaded_file, read_paper
from bot.rules.facts.findings import Refusal
from bot.services.agenda.papers import CheckedFile
from bot.services.briefs.documents import Document, DocumentQuery, build_copy_query, document
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import MeetingsQuery, list_minutes_to_copy, named_meeting
from bot.services.checks.fields import FieldErrors
from bot.services.documents.downloads import AskFile, ask_file
from bot.services.documents.minutes import Contents, read_contents
from bot.services.documents.own_minutes import (
    ENDINGS,
    AddPublicCopy,
    KeepOwnMinutes,
    MinutesFileSaved,
    RemovePublicCopy,
    UseOwnMinutes,
    add_public_copy,
    keep_own_minutes,
    remove_public_copy,
)
from bot.services.minutes.copies import SEND, CopyMinutes, ReleaseMinutes, copy_minutes, release_minutes
from bot.services.minutes.corrections import (
    AmendNotes,
    AnswerCorrection,
    Correct,
    NotesAmended,
    correct,
)
from bot.services.minutes.minutes import APPROVED_ALREADY, RecordWitnessed, WitnessRecord, witness_record
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import Words, plainly
from bot.text import words as get_words
from bot.views.components import pages
from bot.views.components.blocks import Block, section
from bot.views.meetings import forms
from bot.views.meetings.closing import read_changed_times, read_changed_venue
from bot.views.meetings.notice import heading
from bot.views.minutes import corrections, minutes, own_minutes
from bot.views.minutes.minutes import copying_lines
from bot.views.papers.downloads import drawn
from bot.views.votes import answers
from storage.facts import SittingState

FIELD = "note."
ELSEWHERE = re.compile(r"note-([a-z]+)\.(.+)")

RenderForm = Callable[[MeetingBrief, Contents, Words], Block]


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
        await desk.open_modal(tap, minutes.copying(named, words, mails=desk.mails, text=text))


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


def _can_upload(desk: HandlerContext, tap: Interaction) -> bool:
    return desk.reads_files and not tap.act.browser


def _get_meeting(tap: Interaction) -> str:
    return tap.value.partition(" ")[0]


async def _read(desk: HandlerContext, tap: Interaction) -> tuple[MeetingBrief, Contents] | None:
    query = MeetingQuery(act=tap.act, meeting=_get_meeting(tap), reader=tap.act.person, channel=tap.channel)
    return await desk.read(read_contents, query)


async def _read_if_allowed(desk: HandlerContext, tap: Interaction, action: str) -> tuple[MeetingBrief, Contents] | None:
    """Return the meeting, or show why the user may not perform `action` and return None."""
    if (loaded := await _read(desk, tap)) is None:
        await desk.open_modal(tap, pages.not_found(await desk.words(tap)))
        return None
    return None if await refuse_if_forbidden(desk, tap, loaded[0], action) else loaded


async def open_upload(desk: HandlerContext, tap: Interaction) -> Answer:
    if (loaded := await _read_if_allowed(desk, tap, "minutes-sending")) is None:
        return None
    words = await desk.words(tap)
    if loaded[0].sitting.has_approved_minutes:
        view = answers.page(APPROVED_ALREADY, loaded[0], words)
    elif _can_upload(desk, tap):
        view = own_minutes.render_upload_form(*loaded, words, tap.value.partition(" ")[2])
    else:
        view = own_minutes.render_no_uploads(words)
    await desk.open_modal(tap, view)
    return None


async def upload(desk: HandlerContext, tap: Interaction) -> Answer:
    return await _answer_upload(desk, tap, _upload(desk, tap), "own-minutes", "minutes-file-sent")


async def _upload(desk: HandlerContext, tap: Interaction) -> Answer:
    words, correction = await desk.words(tap), tap.value.partition(" ")[2]
    file = await _read_file(desk, tap, ENDINGS, "minutes-file-type")
    if file is None or isinstance(file, str):
        return _reject(file or words.say("finding-minutes-file-type"))
    command = UseOwnMinutes(
        act=tap.act,
        meeting=_get_meeting(tap),
        file=file,
        confirmed=tap.entered("confirmed"),
        summary=tap.entered("summary").strip() or words.say("minutes-file-replaced"),
        correction=correction,
    )
    render = partial(own_minutes.render_upload_form, correction=correction)
    return await _respond(desk, tap, await desk.run(use_own_and_store, command), "minutes-file-sent", render)


async def _read_file(
    desk: HandlerContext, tap: Interaction, endings: tuple[str, ...], wrong_type: str
) -> CheckedFile | str | None:
    """Return the form's file, or what is wrong with it, or None if there is none."""
    words, file = await desk.words(tap), get_uploaded_file(tap)
    if file is None:
        return None
    if str(file.get("name", "")).strip().rpartition(".")[2].lower() not in endings:
        return words.say(f"finding-{wrong_type}")
    return await read_paper(desk, file, words)


def _reject(message: str) -> Answer:
    return {"response_action": "errors", "errors": {"file": plainly(message)}}


async def _answer_upload(
    desk: HandlerContext, tap: Interaction, work: Coroutine[Any, Any, Answer], title: str, done: str
) -> Answer:
    words = await desk.words(tap)

    def render(_errors: list[str]) -> Mapping[str, Any]:
        return pages.page(words, title, [words.say(done)])

    waiting = pages.page(words, title, [words.say("upload-working")])
    return await answer_in_time(desk, tap, work, seconds=WAIT_SECONDS, waiting=waiting, render=render, keeps_form=True)


async def _respond(desk: HandlerContext, tap: Interaction, result: object, done: str, render: RenderForm) -> Answer:
    """Answer a form. If the list to confirm changed while it was open, show the form again with the new list."""
    words = await desk.words(tap)
    if isinstance(result, FieldErrors) and "confirmed" in result.errors and (loaded := await _read(desk, tap)):
        view = render(*loaded, words)
        view["blocks"].insert(0, section(words.say("finding-minutes-file-unconfirmed")))
        return {"response_action": "update", "view": view}
    running, below = get_meeting_below(tap), tap.view.get("previous_view_id")
    if isinstance(result, MinutesFileSaved) and below and running not in ("", result.meeting):
        # The form was opened from the meeting that is about to approve these minutes, so that meeting goes on.
        screen = await render_current(desk, tap, done=words.say(done), meeting=running)
        await desk.client.views_update(view_id=str(below), view=screen)
        return None
    return await respond_to_meeting_form(desk, replace(tap, value=_get_meeting(tap)), result, done)


async def drop_file(desk: HandlerContext, tap: Interaction) -> Answer:
    """Send Quorate's own text as the next draft."""
    summary = (await desk.words(tap)).say("minutes-file-dropped")
    command = UseOwnMinutes(act=tap.act_on_page, meeting=tap.value, file=None, summary=summary)
    await show_result_page(desk, tap, await desk.run(use_own_and_store, command), "minutes-sent-done")
    return None


async def keep(desk: HandlerContext, tap: Interaction) -> Answer:
    """Keep the file at once, unless the user must first confirm that it leaves out Part II."""
    if (loaded := await _read_if_allowed(desk, tap, "minutes-sending")) is None:
        return None
    if loaded[1].confidential:
        await desk.open_modal(tap, own_minutes.render_keep_form(*loaded, await desk.words(tap)))
        return None
    result = await desk.run(keep_own_minutes, KeepOwnMinutes(act=tap.act_on_page, meeting=tap.value))
    if isinstance(result, FieldErrors):
        return await keep(desk, tap)  # An item has just been made confidential.
    await show_result_page(desk, tap, result, "minutes-file-kept")
    return None


async def confirm_keeping(desk: HandlerContext, tap: Interaction) -> Answer:
    command = KeepOwnMinutes(act=tap.act, meeting=tap.value, confirmed=tap.entered("confirmed"))
    result = await desk.run(keep_own_minutes, command)
    return await _respond(desk, tap, result, "minutes-file-kept", own_minutes.render_keep_form)


async def download(desk: HandlerContext, tap: Interaction) -> Answer:
    """Request the file and Quorate's note. They arrive together, as a message."""
    loaded = await _read(desk, tap)
    is_suspended = loaded is not None and loaded[0].file is not None and loaded[0].file.is_suspended
    query = DocumentQuery(act=tap.act, document=Document.MINUTES, about=tap.value, part_two=is_suspended)
    result = await desk.run(ask_file, AskFile(act=tap.act, query=query, forms=("pdf",), needs_original=True))
    if tap.view.get("type") == "modal":
        await show_result_page(desk, tap, result, "file-comes")
    elif isinstance(result, Refusal):
        await desk.open_modal(tap, pages.refusal(result.finding, None, await desk.words(tap)))
    elif not tap.channel.startswith("D"):  # In a direct message, the file itself is the answer.
        await desk.send_ephemeral(tap, (await desk.words(tap)).say("file-comes"))
    return None


async def open_public_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    if (loaded := await _read_if_allowed(desk, tap, "minutes-release")) is not None:
        words = await desk.words(tap)
        await desk.open_modal(
            tap, own_minutes.render_public_copy_form(*loaded, words, reads_files=_can_upload(desk, tap))
        )
    return None


async def upload_public_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    return await _answer_upload(desk, tap, _upload_public_copy(desk, tap), "public-copy", "public-copy-done")


async def _upload_public_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    if isinstance(file := await _read_file(desk, tap, ("pdf",), "public-copy-type"), str):
        return _reject(file)
    command = AddPublicCopy(act=tap.act, meeting=tap.value, file=file, confirmed=tap.entered("confirmed"))
    render = partial(own_minutes.render_public_copy_form, reads_files=_can_upload(desk, tap))
    return await _respond(desk, tap, await desk.run(add_public_copy, command), "public-copy-done", render)


async def remove_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remove_public_copy, RemovePublicCopy(act=tap.act_on_page, meeting=tap.value))
    await show_result_page(desk, tap, result, "public-copy-removed")
    return None


ACTIONS = {
    "minutes.code": make_meeting_handler(minutes.render_verification_code, "witnessing"),
    "minutes.witness": witness,
    "minutes.notes": make_meeting_handler(corrections.notes, "minutes-noting"),
    "minutes.correct": make_meeting_handler(forms.correct, "correction"),
    "correction.answer": open_answer,
    "minutes.copy": ask_copies,
    "minutes.release": release,
    "minutes.own": open_upload,
    "minutes.drop-file": drop_file,
    "minutes.keep-file": keep,
    "minutes.download": download,
    "minutes.public-copy": open_public_copy,
    "minutes.remove-copy": remove_copy,
}
VIEWS = {
    "minutes.notes": amend,
    "minutes.correct": ask_correction,
    "correction.answer": answer_asked,
    "minutes.copy": copied,
    "minutes.own": upload,
    "minutes.keep-file": confirm_keeping,
    "minutes.public-copy": upload_public_copy,
}
VERBS = {
    "copies": ask_copies_now,
}
