"""Handlers that erase or publish a committee's record, and set its letterhead."""

import asyncio
from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from bot.documents.writers.letterhead import MAX_BYTES, unfit
from bot.handlers.bodies.members import ask_in_a_body, not_recorded
from bot.handlers.core.answers import reject_file, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import (
    WAIT_SECONDS,
    NotHandedOverError,
    answer_in_time,
    get_uploaded_file,
    read_file,
)
from bot.rules.facts.findings import Refusal
from bot.services.bodies.erasure import Erase, ErasurePreview, WordsErased, erase, preview_erasure
from bot.services.bodies.publishing import PublicQuery, SetPublic, set_public, to_publish
from bot.services.briefs.documents import document
from bot.services.checks.fields import FieldErrors, LocalTimeQuery, read_local_time
from bot.services.documents.letterheads import KeepLetterhead, LetterheadQuery, keep_letterhead, read_body_name
from bot.services.interests.publication import BodyRequest
from bot.services.registers.public_site import preview_site
from bot.views.bodies import erasure, letterheads, publishing
from bot.views.components import form, pages
from bot.views.components.blocks import note
from bot.views.papers import public_site

ERASE = "record.erase"
_NO_PREVIEW = "none"


async def open_erasure_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the erasure form (`/quorate erase`) for this channel's committee, or one that the user is in charge of."""
    await ask_in_a_body(context, interaction, ERASE, erasure.erasing)
    return None


async def submit_erasure(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show a preview of the erasure. Erase only if the form already showed a preview that is still correct."""
    words, token = await context.words(interaction), erasure.read_token(interaction.view)
    entered = {name: interaction.entered(name) for name in ("words", "person", "reason")}
    zone = (await context.read(read_local_time, LocalTimeQuery(act=interaction.act, body=interaction.value))).zone
    instead = erasure.instead(await context.store.now(), entered["reason"], words, zone)
    command = Erase(
        act=interaction.act,
        body=interaction.value,
        words=entered["words"],
        person=entered["person"],
        reason=entered["reason"],
        instead=instead,
        token=token,
    )
    if token:
        result = await context.run(erase, command)
        if isinstance(result, WordsErased):
            lines = [words.say("erase-done"), *erasure.describe_remains(result.remains, result.zone, words)]
            lines += [words.say("erase-file-not-cleared")] if context.store.keeps_erased_text else []
            return await context.confirm(interaction, note(lines))
        if not isinstance(result, FieldErrors):
            return await respond_to_form(context, interaction, result, "erase-done")
    preview = await context.read(preview_erasure, command)
    if isinstance(preview, Refusal):
        await context.run(erase, replace(command, token=_NO_PREVIEW))  # A read cannot log the refusal.
    if not isinstance(preview, ErasurePreview):
        return await respond_to_form(context, interaction, preview, "erase-done")
    return {"response_action": "update", "view": erasure.render_preview(preview, entered, words, again=bool(token))}


async def open_publishing(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the page that shows what would be public, and whether publishing is on."""
    bodies = await context.read(to_publish, PublicQuery(act=interaction.act, channel=interaction.channel))
    await context.open_modal(interaction, publishing.page(bodies, await context.words(interaction)))
    return None


async def choose_publishing(context: HandlerContext, interaction: Interaction) -> Answer:
    """Turn publishing on or off for a committee, and refresh the page."""
    public = interaction.name == "publish.start"
    result = await context.run(set_public, SetPublic(act=interaction.act, body=interaction.value, public=public))
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    words = await context.words(interaction)
    bodies = await context.read(to_publish, PublicQuery(act=interaction.act, channel=interaction.channel))
    await context.update_modal(interaction, publishing.page(bodies, words, first=words.say("publish-done")))
    return None


async def preview(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show one page of the site. The value is the body's ID, then a space and the page's name."""
    body, _, name = interaction.value.partition(" ")
    result = await context.read(preview_site, BodyRequest(act=interaction.act, body=body))
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    words = await context.words(interaction)
    paper = public_site.render_lists(result.site, words).get(name)
    if (query := public_site.list_documents(result.site, interaction.act).get(name)) is not None:
        brief = await context.read(document, query)
        paper = None if isinstance(brief, Refusal) else public_site.render_document(result.site, name, brief, words)
    await context.update_modal(interaction, publishing.render_preview(result, paper, words))
    return None


async def open_letterhead_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form for uploading or removing a letterhead (`/quorate letterhead`)."""
    await ask_in_a_body(
        context, interaction, "letterhead.ask", partial(letterheads.asking, reads_files=context.reads_files)
    )
    return None


async def submit_letterhead(context: HandlerContext, interaction: Interaction) -> Answer:
    """Validate and store the uploaded letterhead, or remove the current one."""
    words = await context.words(interaction)
    if get_uploaded_file(interaction) is None:
        return await _keep(context, interaction)

    def render(errors: list[str]) -> Mapping[str, Any]:
        if errors:
            return form.amend(interaction.view, {"file": " ".join(errors)})
        return pages.page(words, "letterhead", [words.say("letterhead-saved")])

    waiting = pages.page(words, "letterhead", [words.say("upload-working")])
    return await answer_in_time(
        context, interaction, _keep(context, interaction), seconds=WAIT_SECONDS, waiting=waiting, render=render
    )


async def _keep(context: HandlerContext, interaction: Interaction) -> Answer:
    words = await context.words(interaction)
    name, data = "", b""
    if interaction.entered("what") != letterheads.ENDED:
        file = get_uploaded_file(interaction)
        if file is None:
            return reject_file(words.say("letterhead-missing"))
        name = str(file.get("name", ""))
        try:
            data = await read_file(context, file, MAX_BYTES)
        except NotHandedOverError:
            return reject_file(words.say("file-not-read"))
        if problems := await asyncio.to_thread(unfit, data):
            return reject_file(" ".join(letterheads.refused(problems, name, words)))
    result = await context.run(
        keep_letterhead, KeepLetterhead(act=interaction.act, body=interaction.value, name=name, data=data)
    )
    if isinstance(result, Refusal):
        return await not_recorded(context, interaction, result)
    body_name = await context.read(read_body_name, LetterheadQuery(act=interaction.act, body=result.body))
    text = letterheads.kept(body_name, name, words, shown=bool(result.shown))
    return await context.confirm(interaction, note([text]))


ACTIONS = {
    "record.erase": open_erasure_form,
    "publish.start": choose_publishing,
    "publish.stop": choose_publishing,
    "publish.preview": preview,
    "letterhead.ask": open_letterhead_form,
}
VIEWS = {"record.erase": submit_erasure, "letterhead.give": submit_letterhead}
VERBS = {"erase": open_erasure_form, "publish": open_publishing, "letterhead": open_letterhead_form}
