"""Slack handlers for a secretary's own file of minutes: upload, keep and download it, and add a public copy."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any

from bot.handlers.core.console_answers import render_current
from bot.handlers.core.context import Answer, HandlerContext, get_meeting_below
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import refuse_if_forbidden, respond_to_meeting_form, show_result_page
from bot.handlers.core.stored_minutes import use_own_and_store
from bot.handlers.core.uploaded_files import WAIT_SECONDS, answer_in_time, get_uploaded_file, read_paper
from bot.rules.facts.findings import Refusal
from bot.services.common.fields import FieldErrors
from bot.services.minutes.minutes import APPROVED_ALREADY
from bot.services.own_minutes import (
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
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.read_models.asking import AskFile, ask_file
from bot.services.read_models.documents import Document, DocumentQuery
from bot.services.read_models.left_out import read_contents
from bot.text import plainly
from bot.views.components import pages
from bot.views.components.blocks import section
from bot.views.minutes import own_file as views
from bot.views.votes import refused

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Mapping

    from bot.services.agenda.uploads import CheckedFile
    from bot.services.read_models.left_out import Contents
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

    RenderForm = Callable[[MeetingBrief, Contents, Words], Block]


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
        view = refused.page(APPROVED_ALREADY, loaded[0], words)
    elif _can_upload(desk, tap):
        view = views.render_upload_form(*loaded, words, tap.value.partition(" ")[2])
    else:
        view = views.render_no_uploads(words)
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
    render = partial(views.render_upload_form, correction=correction)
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
        await desk.open_modal(tap, views.render_keep_form(*loaded, await desk.words(tap)))
        return None
    result = await desk.run(keep_own_minutes, KeepOwnMinutes(act=tap.act_on_page, meeting=tap.value))
    if isinstance(result, FieldErrors):
        return await keep(desk, tap)  # An item has just been made confidential.
    await show_result_page(desk, tap, result, "minutes-file-kept")
    return None


async def confirm_keeping(desk: HandlerContext, tap: Interaction) -> Answer:
    command = KeepOwnMinutes(act=tap.act, meeting=tap.value, confirmed=tap.entered("confirmed"))
    result = await desk.run(keep_own_minutes, command)
    return await _respond(desk, tap, result, "minutes-file-kept", views.render_keep_form)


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
        await desk.open_modal(tap, views.render_public_copy_form(*loaded, words, reads_files=_can_upload(desk, tap)))
    return None


async def upload_public_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    return await _answer_upload(desk, tap, _upload_public_copy(desk, tap), "public-copy", "public-copy-done")


async def _upload_public_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    if isinstance(file := await _read_file(desk, tap, ("pdf",), "public-copy-type"), str):
        return _reject(file)
    command = AddPublicCopy(act=tap.act, meeting=tap.value, file=file, confirmed=tap.entered("confirmed"))
    render = partial(views.render_public_copy_form, reads_files=_can_upload(desk, tap))
    return await _respond(desk, tap, await desk.run(add_public_copy, command), "public-copy-done", render)


async def remove_copy(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remove_public_copy, RemovePublicCopy(act=tap.act_on_page, meeting=tap.value))
    await show_result_page(desk, tap, result, "public-copy-removed")
    return None


ACTIONS = {
    "minutes.own": open_upload,
    "minutes.drop-file": drop_file,
    "minutes.keep-file": keep,
    "minutes.download": download,
    "minutes.public-copy": open_public_copy,
    "minutes.remove-copy": remove_copy,
}
VIEWS = {"minutes.own": upload, "minutes.keep-file": confirm_keeping, "minutes.public-copy": upload_public_copy}
