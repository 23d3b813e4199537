"""Import a workbook of earlier records: upload it, answer its questions, check the preview and confirm."""

import asyncio
import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from functools import partial
from typing import Any

from bot.handlers.bodies.members import ask_in_a_body, not_recorded
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import NotHandedOverError, answer_in_time, get_uploaded_file, read_file
from bot.imports.earlier import Lines, lines_in
from bot.imports.earlier_layout import is_wanted
from bot.imports.files import read_workbook
from bot.imports.tables import MAX_BYTES, UnreadableError
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.days import DateOrder
from bot.services.checks.fields import CurrencyQuery, FieldErrors, LocalTimeQuery, read_currency, read_local_time
from bot.services.imports.record_imports import PreviewQuery, TakeEarlier, preview_earlier, take_earlier
from bot.text import Words, plainly
from bot.views.bodies import record_imports as views
from bot.views.bodies.member_lists import explain_unreadable
from bot.views.bodies.record_imports import render_preview
from bot.views.components.blocks import note

_URL = "url_private_download"
_MAX_STATE = 3_000
"""Slack's limit on the length of a view's private metadata."""
WAIT_SECONDS = 2.0
"""How long the acknowledgement waits for the workbook. Reading one keeps the processor busy, hence the margin."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Upload:
    """The state that the preview carries between pages. The workbook stays in Slack, and is read again each time."""

    body: str
    url: str
    answers: Mapping[str, str] = field(default_factory=dict)
    digest: str = ""
    """The digest of the changes on the page, or "" on a page of questions."""


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for uploading a workbook of earlier records (`/quorate earlier`)."""
    await ask_in_a_body(context, interaction, "earlier.ask", partial(views.asking, reads_files=context.reads_files))
    return None


async def give(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the preview of an uploaded workbook."""
    return await _read(
        context, interaction, _Upload(body=interaction.value, url=(get_uploaded_file(interaction) or {}).get(_URL, ""))
    )


async def answer_preview(context: HandlerContext, interaction: Interaction) -> Answer:
    """Take the answers on a page of the preview. Import if the page showed exactly what would now be stored."""
    upload = _Upload(**json.loads(interaction.value))
    return await _read(context, interaction, replace(upload, answers={**upload.answers, **interaction.all_entered}))


async def _read(context: HandlerContext, interaction: Interaction, upload: _Upload) -> Answer:
    words = await context.words(interaction)

    def render(errors: list[str]) -> Mapping[str, Any]:
        finished = views.render_notice(words.say("preview-finished"), words)
        return views.ask_again(upload.body, errors, words) if errors else finished

    work, waiting = (
        _preview_or_import(context, interaction, upload),
        views.render_notice(words.say("preview-working"), words),
    )
    return await answer_in_time(context, interaction, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)


def _parse(data: bytes, answers: Mapping[str, str], order: DateOrder, currency: str) -> Lines:
    return lines_in(read_workbook(data, is_wanted), answers, order, currency)


async def _preview_or_import(context: HandlerContext, interaction: Interaction, upload: _Upload) -> Answer:
    words = await context.words(interaction)
    currency = await context.read(read_currency, CurrencyQuery(act=interaction.act, body=upload.body))
    try:
        data = await read_file(context, {_URL: upload.url}, MAX_BYTES)
        order = (await context.read(read_local_time, LocalTimeQuery(act=interaction.act, body=upload.body))).date_order
        lines = await asyncio.to_thread(_parse, data, upload.answers, order, currency)
    except NotHandedOverError:
        return _reject(interaction, upload, [words.say("file-not-read")], words)
    except UnreadableError as error:
        reason = words.say("earlier-no-workbook") if error.why == "no-table" else explain_unreadable(error, words)
        return _reject(interaction, upload, [reason], words)
    if upload.digest:
        command = TakeEarlier(act=interaction.act, body=upload.body, sheets=lines, digest=upload.digest)
        result = await context.run(take_earlier, command)
        if isinstance(result, Refusal):
            return await not_recorded(context, interaction, result)
        if not isinstance(result, FieldErrors):
            return await context.confirm(interaction, note([views.taken(result, words)]))
    preview = await context.read(preview_earlier, PreviewQuery(act=interaction.act, body=upload.body, lines=lines))
    if isinstance(preview, Refusal):
        return await not_recorded(context, interaction, preview)
    if preview.problems:
        return _reject(interaction, upload, views.doubts(preview.problems, words), words)
    upload = replace(upload, digest="" if preview.review.open_questions else preview.digest)
    state = json.dumps(asdict(upload), separators=(",", ":"))
    if len(state) > _MAX_STATE:
        return _reject(interaction, upload, [words.say("preview-too-many-questions")], words)
    return {"response_action": "update", "view": render_preview(preview, state, words)}


def _reject(interaction: Interaction, upload: _Upload, problems: list[str], words: Words) -> Answer:
    """Show the problems on the upload form, going back to it from the preview."""
    if interaction.name == "earlier.give":
        return {"response_action": "errors", "errors": {"file": plainly("\n".join(problems))}}
    return {"response_action": "update", "view": views.ask_again(upload.body, problems, words)}


ACTIONS = {"earlier.ask": ask}
VIEWS = {"earlier.give": give, "earlier.preview": answer_preview}
VERBS = {"earlier": ask}
