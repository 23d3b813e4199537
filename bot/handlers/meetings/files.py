"""Slack handlers for downloading a document as a file, from its button or `/quorate file`."""

from __future__ import annotations

from datetime import date

from bot.handlers.core.answers import render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.references import decision_typed
from bot.services.common.files import Tongue
from bot.services.read_models.asking import AskFile, OfferQuery, ask_file, offered
from bot.services.read_models.documents import Document, DocumentQuery, document
from bot.services.read_models.outside import NoticeBrief
from bot.views.components import pages
from bot.views.papers.documents import DOCUMENTS
from bot.views.papers.file_form import BOTH_PARTS, PARTS, asking, list_choices, value_of


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the download form, with the button's document selected."""
    about = tap.value.partition(" ")[2]
    await _open_form(desk, tap, OfferQuery(act=tap.act, about=about, channel=tap.channel), tap.value)
    return None


async def typed(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the download form with the typed document selected (`/quorate file minutes`).

    A decision's reference selects that decision's notice.
    """
    first, _, rest = tap.text.strip().partition(" ")
    wanted = next((kind.value for kind in Document if kind == first.lower()), "")
    if wanted == Document.NOTICE or (not wanted and decision_typed(tap.text).refs):
        return await _open_notice_form(desk, tap, rest.strip() if wanted else tap.text.strip())
    await _open_form(desk, tap, OfferQuery(act=tap.act, channel=tap.channel), wanted)
    return None


async def _open_notice_form(desk: HandlerContext, tap: Interaction, reference: str) -> Answer:
    """Open the download form for the notice of the named decision, or else of the last one that closed."""
    query = DocumentQuery(act=tap.act, document=Document.NOTICE, about=reference, channel=tap.channel)
    result = await desk.read(document, query)
    if isinstance(result, Refusal):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, result.finding))
    elif isinstance(result.about, NoticeBrief):
        about = result.about.decision.decision.id
        await _open_form(desk, tap, OfferQuery(act=tap.act, about=about, channel=tap.channel), Document.NOTICE.value)
    return None


async def _open_form(desk: HandlerContext, tap: Interaction, query: OfferQuery, wanted: str) -> None:
    words, offers = await desk.words(tap), await desk.read(offered, query)
    if offers:
        await desk.open_modal(tap, asking(offers, words, about=query.about, wanted=wanted))
    else:
        await desk.open_modal(tap, pages.page(words, "file", [words.say("file-none")]))


async def changed(desk: HandlerContext, tap: Interaction) -> Answer:
    """Render the download form again for the selected document, which may have other formats or a date range."""
    about = str(tap.view.get("private_metadata", ""))
    chosen = tap.all_entered.get("what", "").partition(" ")[2]
    offers = await desk.read(offered, OfferQuery(act=tap.act, about=about, channel=tap.channel, chosen=chosen))
    # An action in a form has no channel, so the query finds the documents of all the person's committees.
    listed = list_choices(tap.view)
    offers = tuple(offer for offer in offers if value_of(offer) in listed)
    if offers:
        await desk.update_modal(tap, asking(offers, await desk.words(tap), about=about, entered=tap.all_entered))
    return None


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Request the selected document, which arrives as a message. Fields that the form lacks take their defaults."""
    named, _, about = tap.entered("what").partition(" ")
    body = about[1:] if about.startswith("=") else ""
    since = (_read_date(tap, "year") if named == Document.LOG else None) or _read_date(tap, "since")
    query = DocumentQuery(
        act=tap.act, document=Document(named), body=body, about="" if body else about, since=since,
        until=_read_date(tap, "until"), part_two=tap.all_entered.get(PARTS) == BOTH_PARTS,
    )  # fmt: skip
    forms, chosen = DOCUMENTS[query.document].forms, {"form": "", "tongue": Tongue.MINE.value, **tap.all_entered}
    if chosen["form"] not in forms:  # also if the form was submitted before it was updated for this document
        chosen["form"] = forms[0]
    command = AskFile(act=tap.act, query=query, forms=(chosen["form"],), tongue=Tongue(chosen["tongue"]))
    return await respond_to_form(desk, tap, await desk.run(ask_file, command), "file-comes")


def _read_date(tap: Interaction, name: str) -> date | None:
    return date.fromisoformat(value) if (value := tap.all_entered.get(name, "")) else None


ACTIONS = {"file.ask": ask, "file.what": changed}
VIEWS = {"file": send}
VERBS = {"file": typed}
