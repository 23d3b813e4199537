"""Handlers for minutes: amend, correct, send and release them, or keep the secretary's own file instead."""

import re
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, cast

from bot.documents.model import Paper
from bot.documents.writers import plain
from bot.handlers.core.answers import reject_file
from bot.handlers.core.context import Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    amend_and_store,
    answer_and_store,
    ask_which_meeting,
    make_meeting_handler,
    open_meeting_modal,
    read_meeting_brief,
    refuse_if_forbidden,
    render_current,
    respond_to_meeting_form,
    show_result_page,
    use_own_and_store,
)
from bot.handlers.core.uploaded_files import (
    WAIT_SECONDS,
    answer_in_time,
    can_upload_files,
    get_uploaded_file,
    read_paper,
)
from bot.rules.facts.findings import Refusal
from bot.services.agenda.papers import CheckedFile
from bot.services.briefs.documents import Document, DocumentQuery, build_copy_query, document
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import MeetingsQuery, list_minutes_to_copy, named_meeting
from bot.services.checks.fields import FieldErrors
from bot.services.documents.downloads import AskFile, OwnMinutes, ask_file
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
from bot.text import Words, person
from bot.text import words as get_words
from bot.views.components import pages
from bot.views.components.blocks import Block, section
from bot.views.meetings import forms
from bot.views.meetings.closing import read_changed_times, read_changed_venue
from bot.views.meetings.notice import heading
from bot.views.minutes import corrections, minutes, own_minutes
from bot.views.minutes.minutes import copying_lines
from bot.views.papers.downloads import drawn, has_name_of_part_two
from bot.views.votes import answers
from storage.facts import SittingState

FIELD = "note."
ELSEWHERE = re.compile(r"note-([a-z]+)\.(.+)")

RenderForm = Callable[[MeetingBrief, Contents, Words], Block]


def notes_entered(interaction: Interaction) -> dict[str, str]:
    """Return the notes entered in the form, by agenda item ID."""
    return {name.removeprefix(FIELD): text for name, text in interaction.all_entered.items() if name.startswith(FIELD)}


def notes_elsewhere(interaction: Interaction) -> dict[str, dict[str, str]]:
    """Return the notes entered in other languages, by agenda item ID and then by language."""
    by_item: dict[str, dict[str, str]] = {}
    for name, text in interaction.all_entered.items():
        if match := ELSEWHERE.fullmatch(name):
            by_item.setdefault(match[2], {})[match[1]] = text
    return by_item


async def amend(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the amended notes and summary of a meeting's minutes."""
    summary = interaction.all_entered.get("summary")
    command = AmendNotes(
        act=interaction.act,
        meeting=interaction.value,
        notes=notes_entered(interaction),
        elsewhere=notes_elsewhere(interaction),
        summary=summary,
        shown=interaction.prefilled,
        times=read_changed_times(interaction.all_entered, interaction.view),
        place=read_changed_venue(interaction.all_entered, interaction.view),
    )
    result = await context.run(amend_and_store, command)
    redrafted = (
        "notes-redrafted-done" if isinstance(result, NotesAmended) and result.changed else "notes-unchanged-done"
    )
    return await respond_to_meeting_form(
        context, interaction, result, "notes-amended-done" if summary is None else redrafted
    )


PUT_RIGHT = "right"


async def ask_correction(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a request to correct the minutes."""
    result = await context.run(
        correct, Correct(act=interaction.act, meeting=interaction.value, words=interaction.entered("words"))
    )
    if officer := getattr(result, "officer", ""):
        return await respond_to_meeting_form(
            context, interaction, result, "correction-done.officer", who=person(officer)
        )
    return await respond_to_meeting_form(context, interaction, result, "correction-done")


async def open_answer(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that answers a requested correction to the minutes."""
    meeting, _, correction = interaction.value.partition(" ")
    await open_meeting_modal(
        context, replace(interaction, value=meeting), partial(corrections.answering, asked=correction), "minutes-noting"
    )
    return None


async def answer_asked(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record the answer to a requested correction, with any amended notes."""
    meeting, _, correction = interaction.value.partition(" ")
    command = AnswerCorrection(
        act=interaction.act,
        meeting=meeting,
        correction=correction,
        taken=interaction.entered("became") == PUT_RIGHT,
        words=interaction.entered("words"),
        notes=notes_entered(interaction),
        elsewhere=notes_elsewhere(interaction),
        shown=interaction.prefilled,
        times=read_changed_times(interaction.all_entered, interaction.view),
        place=read_changed_venue(interaction.all_entered, interaction.view),
        needs_change=True,
    )
    return await respond_to_meeting_form(
        context, interaction, await context.run(answer_and_store, command), "correction-answered-done", meeting
    )


async def ask_copies(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for sending copies of the minutes, from the button below them or on Home."""
    await _open_copies_form(context, interaction, interaction.value)
    return None


async def ask_copies_now(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for sending copies of the minutes (`/quorate copies`)."""
    briefs = await context.read(list_minutes_to_copy, MeetingsQuery(act=interaction.act, channel=interaction.channel))
    if len(briefs) != 1:
        return await ask_which_meeting(context, interaction, briefs, "minutes.copy", "minutes-nothing")
    await _open_copies_form(context, interaction, briefs[0].meeting.id)
    return None


async def _open_copies_form(context: HandlerContext, interaction: Interaction, meeting: str) -> None:
    """Open the form for sending copies of the minutes. If no copies are outstanding, show their status instead."""
    query = MeetingQuery(
        act=interaction.act, meeting=meeting, reader=interaction.act.person, channel=interaction.channel
    )
    named = await context.read(named_meeting, query)
    words = await context.words(interaction)
    copies = named.brief.around.copying if named is not None else None
    if named is None:
        await context.open_modal(interaction, pages.not_found(words))
    elif await refuse_if_forbidden(context, interaction, named.brief, "minutes-copying"):
        return
    elif copies is None or not copies.missing or copies.due is None:
        over = named.brief.sitting.state is SittingState.CLOSED
        empty_text = words.say("copies-none-wanted" if over else "copies-not-closed")
        lines = copying_lines(named.brief, words) or [empty_text]
        await context.open_modal(interaction, pages.page(words, "copy-minutes", [heading(named.brief, words), *lines]))
    else:
        enclosed = await context.read(document, build_copy_query(interaction.act, named.brief.sitting))
        if isinstance(enclosed, Refusal):
            await context.open_modal(interaction, pages.refusal(enclosed.finding, None, words))
            return
        text = plain.write(cast("Paper", drawn(enclosed, get_words(words.language))))  # The same for every reader.
        await context.open_modal(interaction, minutes.copying(named, words, mails=context.mails, text=text))


async def copied(context: HandlerContext, interaction: Interaction) -> Answer:
    """Send copies of the minutes to the selected recipients, or record how they were given a copy."""
    recipients = tuple(filter(None, interaction.entered("recipients").split(",")))
    command = CopyMinutes(
        act=interaction.act, meeting=interaction.value, recipients=recipients, way=interaction.entered("way")
    )
    key = "copies-going-done" if command.way == SEND else "minutes-copied-done"
    return await respond_to_meeting_form(context, interaction, await context.run(copy_minutes, command), key)


async def release(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(release_minutes, ReleaseMinutes(act=interaction.act_on_page, meeting=interaction.value))
    await show_result_page(context, interaction, result, "minutes-released-done")
    return None


async def witness(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the user has written down the meeting's verification code. The request message is then updated."""
    result = await context.run(witness_record, WitnessRecord(act=interaction.act_on_page, meeting=interaction.value))
    if not isinstance(result, RecordWitnessed):
        await show_result_page(context, interaction, result, "")
    elif interaction.act_on_page.on_page:
        words = await context.words(interaction)
        kept = words.say("check-noted", check=result.words)
        await context.update_modal(interaction, pages.page(words, "verification-code", [kept]))
    return None


def _get_meeting(interaction: Interaction) -> str:
    return interaction.value.partition(" ")[0]


async def _read(context: HandlerContext, interaction: Interaction) -> tuple[MeetingBrief, Contents] | None:
    query = MeetingQuery(
        act=interaction.act,
        meeting=_get_meeting(interaction),
        reader=interaction.act.person,
        channel=interaction.channel,
    )
    return await context.read(read_contents, query)


async def _read_if_allowed(
    context: HandlerContext, interaction: Interaction, action: str
) -> tuple[MeetingBrief, Contents] | None:
    """Return the meeting, or show why the user may not perform `action` and return None."""
    if (loaded := await _read(context, interaction)) is None:
        await context.open_modal(interaction, pages.not_found(await context.words(interaction)))
        return None
    return None if await refuse_if_forbidden(context, interaction, loaded[0], action) else loaded


async def open_upload(context: HandlerContext, interaction: Interaction) -> Answer:
    if (loaded := await _read_if_allowed(context, interaction, "minutes-sending")) is None:
        return None
    words = await context.words(interaction)
    if loaded[0].sitting.has_approved_minutes:
        view = answers.page(APPROVED_ALREADY, loaded[0], words)
    elif can_upload_files(context, interaction):
        view = own_minutes.render_upload_form(*loaded, words, interaction.value.partition(" ")[2])
    else:
        view = own_minutes.render_no_uploads(words)
    await context.open_modal(interaction, view)
    return None


async def upload(context: HandlerContext, interaction: Interaction) -> Answer:
    return await _answer_upload(context, interaction, _upload(context, interaction), "own-minutes", "minutes-file-sent")


async def _upload(context: HandlerContext, interaction: Interaction) -> Answer:
    words, correction = await context.words(interaction), interaction.value.partition(" ")[2]
    file = await _read_file(context, interaction, ENDINGS, "minutes-file-type")
    if file is None or isinstance(file, str):
        return reject_file(file or words.say("finding-minutes-file-type"))
    command = UseOwnMinutes(
        act=interaction.act,
        meeting=_get_meeting(interaction),
        file=file,
        confirmed=interaction.entered("confirmed"),
        summary=interaction.entered("summary").strip() or words.say("minutes-file-replaced"),
        correction=correction,
    )
    render = partial(own_minutes.render_upload_form, correction=correction)
    return await _respond(
        context, interaction, await context.run(use_own_and_store, command), "minutes-file-sent", render
    )


async def _read_file(
    context: HandlerContext, interaction: Interaction, endings: tuple[str, ...], wrong_type: str
) -> CheckedFile | str | None:
    """Return the form's file, or what is wrong with it, or None if there is none."""
    words, file = await context.words(interaction), get_uploaded_file(interaction)
    if file is None:
        return None
    name = str(file.get("name", "")).strip()
    if name.rpartition(".")[2].lower() not in endings:
        return words.say(f"finding-{wrong_type}")
    if has_name_of_part_two(name):
        return words.say("minutes-file-has-part-two")
    return await read_paper(context, file, words)


async def _answer_upload(
    context: HandlerContext, interaction: Interaction, work: Coroutine[Any, Any, Answer], title: str, done: str
) -> Answer:
    words = await context.words(interaction)

    def render(_errors: list[str]) -> Mapping[str, Any]:
        return pages.page(words, title, [words.say(done)])

    waiting = pages.page(words, title, [words.say("upload-working")])
    return await answer_in_time(
        context, interaction, work, seconds=WAIT_SECONDS, waiting=waiting, render=render, keeps_form=True
    )


async def _respond(
    context: HandlerContext, interaction: Interaction, result: object, done: str, render: RenderForm
) -> Answer:
    """Answer a form. If the list to confirm changed while it was open, show the form again with the new list."""
    words = await context.words(interaction)
    if (
        isinstance(result, FieldErrors)
        and "confirmed" in result.errors
        and (loaded := await _read(context, interaction))
    ):
        view = render(*loaded, words)
        view["blocks"].insert(0, section(words.say("finding-minutes-file-unconfirmed")))
        return {"response_action": "update", "view": view}
    running, below = get_meeting_below(interaction), interaction.view.get("previous_view_id")
    if isinstance(result, MinutesFileSaved) and below and running not in ("", result.meeting):
        # The form was opened from the meeting that is about to approve these minutes, so that meeting goes on.
        screen = await render_current(context, interaction, done=words.say(done), meeting=running)
        await context.client.views_update(view_id=str(below), view=screen)
        return None
    return await respond_to_meeting_form(context, replace(interaction, value=_get_meeting(interaction)), result, done)


async def drop_file(context: HandlerContext, interaction: Interaction) -> Answer:
    """Send Quorate's own text as the next draft."""
    summary = (await context.words(interaction)).say("minutes-file-dropped")
    command = UseOwnMinutes(act=interaction.act_on_page, meeting=interaction.value, file=None, summary=summary)
    await show_result_page(context, interaction, await context.run(use_own_and_store, command), "minutes-sent-done")
    return None


async def keep(context: HandlerContext, interaction: Interaction) -> Answer:
    """Keep the file at once, unless the user must first confirm that it leaves out Part II."""
    if (loaded := await _read_if_allowed(context, interaction, "minutes-sending")) is None:
        return None
    if loaded[1].confidential:
        await context.open_modal(interaction, own_minutes.render_keep_form(*loaded, await context.words(interaction)))
        return None
    result = await context.run(keep_own_minutes, KeepOwnMinutes(act=interaction.act_on_page, meeting=interaction.value))
    if isinstance(result, FieldErrors):
        return await keep(context, interaction)  # An item has just been made confidential.
    await show_result_page(context, interaction, result, "minutes-file-kept")
    return None


async def confirm_keeping(context: HandlerContext, interaction: Interaction) -> Answer:
    command = KeepOwnMinutes(act=interaction.act, meeting=interaction.value, confirmed=interaction.entered("confirmed"))
    result = await context.run(keep_own_minutes, command)
    return await _respond(context, interaction, result, "minutes-file-kept", own_minutes.render_keep_form)


async def build_minutes_request(context: HandlerContext, interaction: Interaction, meeting: str) -> AskFile:
    """Ask for the secretary's own file. One that is suspended is confidential, as Part II is."""
    brief = await read_meeting_brief(context, interaction, meeting)
    is_suspended = brief is not None and brief.file is not None and brief.file.is_suspended
    query = DocumentQuery(act=interaction.act, document=Document.MINUTES, about=meeting, part_two=is_suspended)
    return AskFile(act=interaction.act, query=query, forms=("pdf",), minutes=OwnMinutes.FILE)


async def download(context: HandlerContext, interaction: Interaction) -> Answer:
    return await _request(context, interaction, await build_minutes_request(context, interaction, interaction.value))


async def download_note(context: HandlerContext, interaction: Interaction) -> Answer:
    query = DocumentQuery(act=interaction.act, document=Document.MINUTES, about=interaction.value)
    command = AskFile(act=interaction.act, query=query, forms=("pdf",), minutes=OwnMinutes.NOTE)
    return await _request(context, interaction, command)


async def download_for_editing(context: HandlerContext, interaction: Interaction) -> Answer:
    query = DocumentQuery(act=interaction.act, document=Document.MINUTES, about=interaction.value, is_for_editing=True)
    return await _request(context, interaction, AskFile(act=interaction.act, query=query, forms=("word",)))


async def _request(context: HandlerContext, interaction: Interaction, command: AskFile) -> Answer:
    """Request a file, which arrives as a message."""
    result = await context.run(ask_file, command)
    if interaction.view.get("type") == "modal":
        await show_result_page(context, interaction, result, "file-comes")
    elif isinstance(result, Refusal):
        await context.open_modal(interaction, pages.refusal(result.finding, None, await context.words(interaction)))
    elif not interaction.channel.startswith("D"):  # In a direct message, the file itself is the answer.
        await context.send_ephemeral(interaction, (await context.words(interaction)).say("file-comes"))
    return None


async def open_public_copy(context: HandlerContext, interaction: Interaction) -> Answer:
    if (loaded := await _read_if_allowed(context, interaction, "minutes-release")) is not None:
        words = await context.words(interaction)
        await context.open_modal(
            interaction,
            own_minutes.render_public_copy_form(*loaded, words, reads_files=can_upload_files(context, interaction)),
        )
    return None


async def upload_public_copy(context: HandlerContext, interaction: Interaction) -> Answer:
    return await _answer_upload(
        context, interaction, _upload_public_copy(context, interaction), "public-copy", "public-copy-done"
    )


async def _upload_public_copy(context: HandlerContext, interaction: Interaction) -> Answer:
    if isinstance(file := await _read_file(context, interaction, ("pdf",), "public-copy-type"), str):
        return reject_file(file)
    command = AddPublicCopy(
        act=interaction.act, meeting=interaction.value, file=file, confirmed=interaction.entered("confirmed")
    )
    render = partial(own_minutes.render_public_copy_form, reads_files=can_upload_files(context, interaction))
    return await _respond(context, interaction, await context.run(add_public_copy, command), "public-copy-done", render)


async def remove_copy(context: HandlerContext, interaction: Interaction) -> Answer:
    result = await context.run(
        remove_public_copy, RemovePublicCopy(act=interaction.act_on_page, meeting=interaction.value)
    )
    await show_result_page(context, interaction, result, "public-copy-removed")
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
    "minutes.note": download_note,
    "minutes.word": download_for_editing,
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
