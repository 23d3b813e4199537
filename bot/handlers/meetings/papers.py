"""Handlers for adding, uploading, sending and erasing papers, and for downloading a document as a file."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from bot.handlers.core.answers import render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    open_meeting_modal,
    refresh_parent_modal,
    resolve_meeting,
    respond_to_meeting_form,
    show_result_page,
)
from bot.handlers.core.uploaded_files import answer_in_time, get_uploaded_file, read_paper
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.commands import decision_typed
from bot.services.agenda.papers import (
    GONE,
    AddPaper,
    PaperAdded,
    RemovePaper,
    SendPapers,
    UploadPaper,
    add_paper,
    remove_paper,
    send_papers,
    upload_paper,
)
from bot.services.bodies.erasure import ErasePaper, erase_paper, list_erasable
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.editions import NoticeBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.papers import meeting_uploads
from bot.services.checks.fields import LocalTimeQuery, read_local_time
from bot.services.documents.downloads import AskFile, OfferQuery, ask_file, offered
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.shared_writes.files import ORIGINAL, Tongue
from bot.text import plainly
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.meetings import papers
from bot.views.papers.downloads import BOTH_PARTS, DOCUMENTS, PARTS, asking, list_choices, value_of

WAIT_SECONDS = 2.0
"""How long the acknowledgement waits for an upload to be checked and stored."""


async def open_paper_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that adds a paper. Files can be uploaded only in Slack."""
    render = partial(papers.adding, reads_files=desk.reads_files and not tap.act.browser)
    await open_meeting_modal(desk, tap, render, "agenda-item")
    return None


async def add(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("item", "title", "link")}
    words, file = await desk.words(tap), get_uploaded_file(tap)
    if "file" in tap.all_entered and (file is None) != bool(facts["link"].strip()):
        return _reject(words.say("upload-missing" if file is None else "upload-both"))
    if file is not None:

        def render(errors: list[str]) -> Mapping[str, Any]:
            lines = [words.say("upload-failed"), *errors] if errors else [words.say("paper-added-done")]
            return pages.page(words, "paper", lines)

        work, waiting = _upload(desk, tap, file), pages.page(words, "paper", [words.say("upload-working")])
        return await answer_in_time(desk, tap, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)
    return await respond_to_meeting_form(
        desk, tap, await desk.run(add_paper, AddPaper(act=tap.act, **facts)), "paper-added-done"
    )


async def _upload(desk: HandlerContext, tap: Interaction, file: Mapping[str, Any]) -> Answer:
    words = await desk.words(tap)
    if isinstance(paper := await read_paper(desk, file, words), str):
        return _reject(paper)
    item, title = tap.entered("item"), tap.entered("title")
    command = UploadPaper(act=tap.act, item=item, title=title, ending=paper.ending, data=paper.data, pages=paper.pages)
    result = await desk.run(upload_paper, command)
    if isinstance(result, PaperAdded) and result.left_out:
        await refresh_parent_modal(desk, tap, words.say("paper-added-done"))
        lines = [words.say("upload-added-separately"), words.say(f"upload-{result.left_out}")]
        return {"response_action": "update", "view": pages.page(words, "paper", lines)}
    return await respond_to_meeting_form(desk, tap, result, "paper-added-done")


def _reject(message: str) -> Answer:
    return {"response_action": "errors", "errors": {"file": plainly(message)}}


async def out(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that a meeting's agenda and papers have been sent out."""
    result = await desk.run(send_papers, SendPapers(act=tap.act_on_page, meeting=tap.value))
    await show_result_page(desk, tap, result, "papers-out-done")
    return None


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render(desk, tap))
    return None


async def show_next(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the papers of the user's next meeting, from Home."""
    meeting = await resolve_meeting(desk, tap, "papers.show", ahead=True)
    return await show(desk, replace(tap, value=meeting.meeting.id)) if isinstance(meeting, MeetingBrief) else meeting


async def _render(desk: HandlerContext, tap: Interaction, result: object = None, done: str = "") -> Block:
    """Render the Papers page with the outcome of a button. Being in the channel gives no access to uploads."""
    words = await desk.words(tap)
    query = MeetingQuery(act=tap.act, meeting=tap.value.split()[0], reader=tap.act.person)
    if (found := await desk.read(meeting_uploads, query)) is None:
        return pages.page(words, "refusal", [words.say("uploads-not-for-you")])
    if isinstance(result, Refusal):
        return papers.render_papers(*found, words, words.reason(result.finding, found[0].terms, marked=True))
    return papers.render_papers(*found, words, words.say(done) if done else "")


async def download(desk: HandlerContext, tap: Interaction) -> Answer:
    """Request one paper, or the pack as a PDF. It arrives as a message."""
    is_paper = tap.name == "papers.get"
    kind, form = (Document.PAPER, ORIGINAL) if is_paper else (Document.PACK, "pdf")
    query = DocumentQuery(act=tap.act, document=kind, about=tap.value, part_two=tap.name == "papers.pack-both")
    result = await desk.run(ask_file, AskFile(act=tap.act, query=query, forms=(form,)))
    await desk.update_modal(tap, await _render(desk, tap, result, "file-comes"))
    return None


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    _, item, paper = tap.value.split()
    result = await desk.run(remove_paper, RemovePaper(act=tap.act_on_page, item=item, paper=paper))
    await desk.update_modal(tap, await _render(desk, tap, result, "upload-removed"))
    return None


async def choose_to_erase(desk: HandlerContext, tap: Interaction) -> Answer:
    """Replace the form that erases text with the one that erases a paper."""
    body, _, skip = tap.value.partition(" ")
    words, uploads = await desk.words(tap), await desk.read(list_erasable, ErasePaper(act=tap.act, body=body))
    if isinstance(uploads, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, uploads.finding))
    elif uploads[int(skip or 0) :]:
        zone = (await desk.read(read_local_time, LocalTimeQuery(act=tap.act, body=body))).zone
        await desk.update_modal(tap, papers.choose_to_erase(body, uploads, words, int(skip or 0), zone))
    else:
        await desk.update_modal(tap, pages.page(words, "erase-paper", [words.say("uploads-none")]))
    return None


async def preview_erasure(desk: HandlerContext, tap: Interaction) -> Answer:
    uploads = await desk.read(list_erasable, ErasePaper(act=tap.act, body=tap.value))
    if isinstance(uploads, Refusal):
        return await respond_to_form(desk, tap, uploads, "erase-done")
    if (upload := next((upload for upload in uploads if upload.id == tap.entered("paper")), None)) is None:
        return await respond_to_form(desk, tap, GONE, "erase-done")
    zone = (await desk.read(read_local_time, LocalTimeQuery(act=tap.act, body=upload.body))).zone
    return {"response_action": "update", "view": papers.preview_paper_erasure(upload, await desk.words(tap), zone)}


async def erase(desk: HandlerContext, tap: Interaction) -> Answer:
    body, paper = tap.value.split()
    result = await desk.run(erase_paper, ErasePaper(act=tap.act, body=body, paper=paper, reason=tap.entered("reason")))
    done = "upload-erased-not-cleared" if desk.store.keeps_erased_text else "erase-done"
    return await respond_to_form(desk, replace(tap, value=body), result, done)


async def open_download_form(desk: HandlerContext, tap: Interaction) -> Answer:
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


ACTIONS = {
    "agenda.paper": open_paper_form,
    "agenda.papers-out": out,
    "papers.show": show,
    "papers.get": download,
    "papers.pack": download,
    "papers.pack-both": download,
    "papers.remove": remove,
    "papers.erase": choose_to_erase,
    "file.ask": open_download_form,
    "file.what": changed,
}
VIEWS = {"agenda.paper": add, "papers.erase": preview_erasure, "papers.erase-now": erase, "file": send}
VERBS = {"file": typed}
