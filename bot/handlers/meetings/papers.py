"""Handlers for adding, uploading and erasing papers, and for downloading a document as a file."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date
from typing import Any

from bot.handlers.core.answers import reject_file, render_refusal_page, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    confirm_meeting_form,
    open_meeting_modal,
    read_meeting_brief,
    refresh_parent_modal,
    resolve_meeting,
    respond_to_meeting_form,
)
from bot.handlers.core.uploaded_files import (
    answer_in_time,
    can_upload_files,
    get_uploaded_file,
    list_uploaded_files,
    read_paper,
)
from bot.handlers.meetings.minutes import build_minutes_request
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.commands import decision_typed
from bot.services.agenda.papers import (
    GONE,
    AddPaper,
    CheckedFile,
    PaperAdded,
    RemovePaper,
    UploadPaper,
    add_paper,
    remove_paper,
    upload_paper,
)
from bot.services.bodies.erasure import ErasePaper, erase_paper, list_erasable
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.editions import NoticeBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.papers import meeting_uploads
from bot.services.checks.fields import FieldErrors, LocalTimeQuery, read_local_time
from bot.services.documents.downloads import AskFile, OfferQuery, ask_file, offered
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.shared_writes.files import ORIGINAL, Tongue
from bot.text import Words, own, strong
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.meetings import papers
from bot.views.papers.downloads import BOTH_PARTS, DOCUMENTS, LOG_PARTS, PART_ONE, PARTS, asking, list_choices, value_of

WAIT_SECONDS = 2.0
"""How long the acknowledgement waits for an upload to be checked and stored."""


async def open_paper_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that adds papers. Files can be uploaded only in Slack, so elsewhere it takes one link."""
    render = papers.render_files_form if can_upload_files(context, interaction) else papers.adding
    await open_meeting_modal(context, interaction, render, "agenda-item")
    return None


async def switch_paper_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Replace the form with another page of it, or with the form for one paper, which also takes a link."""
    meeting, _, page = interaction.value.partition(" ")
    brief, words = await read_meeting_brief(context, interaction, meeting), await context.words(interaction)
    if brief is None:
        view = pages.not_found(words)
    elif page.isdecimal():
        view = papers.render_files_form(brief, words, int(page))
    else:
        view = papers.adding(brief, words, reads_files=can_upload_files(context, interaction))
    await context.update_modal(interaction, view)
    return None


async def add_files(context: HandlerContext, interaction: Interaction) -> Answer:
    """Add each file to the item in whose field it was put."""
    words = await context.words(interaction)
    fields = [name for name in interaction.all_entered if name.startswith(papers.FILES)]
    files = [(name, file) for name in fields for file in list_uploaded_files(interaction, name)]
    if not files:
        return {"response_action": "errors", "errors": dict.fromkeys(fields[:1], words.say("upload-files.missing"))}

    def render(_errors: list[str]) -> Mapping[str, Any]:
        return pages.page(words, "add-papers", [words.say("papers-added-done", count=len(files))])

    work, waiting = (
        _upload_all(context, interaction, files),
        pages.page(words, "add-papers", [words.say("upload-working")]),
    )
    return await answer_in_time(context, interaction, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)


async def _upload_all(
    context: HandlerContext, interaction: Interaction, files: Sequence[tuple[str, Mapping[str, Any]]]
) -> Answer:
    """Take the files in turn, so that only one is in memory. One that is refused does not stop the others."""
    words, added, remarks = await context.words(interaction), 0, []
    for number, (field, file) in enumerate(files):
        result: object = await read_paper(context, file, words)
        if isinstance(result, CheckedFile):
            act = replace(interaction.act, request=f"{interaction.act.request}:{number}")
            item = field.removeprefix(papers.FILES)
            result = await context.run(upload_paper, UploadPaper(act=act, item=item, **asdict(result)))
        added += isinstance(result, PaperAdded)
        if remark := _describe_upload(result, words):
            remarks.append(f"{strong(own(str(file.get('name', '')), papers.TITLE))}\n{remark}")
    done = words.say("papers-added-done", count=added)
    if not remarks:
        return await confirm_meeting_form(context, interaction, done, interaction.value)
    await refresh_parent_modal(context, interaction, done)
    return {"response_action": "update", "view": pages.page(words, "add-papers", [done, *remarks])}


def _describe_upload(result: object, words: Words) -> str:
    """Say why a file was refused or is not in the pack. It is empty if there is nothing to say."""
    match result:
        case PaperAdded(left_out=""):
            return ""
        case PaperAdded():
            return f"{words.say('upload-added-separately')} {words.say(f'upload-{result.left_out}')}"
        case Refusal():
            why = words.why(result.finding, None)
        case FieldErrors():
            why = " ".join(words.field_error(finding, None) for finding in result.errors.values())
        case _:
            why = str(result)
    return f"{words.say('upload-failed')} {why}"


async def add(context: HandlerContext, interaction: Interaction) -> Answer:
    facts = {name: interaction.entered(name) for name in ("item", "title", "link")}
    words, file = await context.words(interaction), get_uploaded_file(interaction)
    if "file" in interaction.all_entered and (file is None) != bool(facts["link"].strip()):
        return reject_file(words.say("upload-missing" if file is None else "upload-both"))
    if file is not None:

        def render(errors: list[str]) -> Mapping[str, Any]:
            lines = [words.say("upload-failed"), *errors] if errors else [words.say("paper-added-done")]
            return pages.page(words, "paper", lines)

        work, waiting = _upload(context, interaction, file), pages.page(words, "paper", [words.say("upload-working")])
        return await answer_in_time(context, interaction, work, seconds=WAIT_SECONDS, waiting=waiting, render=render)
    return await respond_to_meeting_form(
        context, interaction, await context.run(add_paper, AddPaper(act=interaction.act, **facts)), "paper-added-done"
    )


async def _upload(context: HandlerContext, interaction: Interaction, file: Mapping[str, Any]) -> Answer:
    words = await context.words(interaction)
    if isinstance(paper := await read_paper(context, file, words), str):
        return reject_file(paper)
    item, title = interaction.entered("item"), interaction.entered("title")
    command = UploadPaper(
        act=interaction.act, item=item, title=title, ending=paper.ending, data=paper.data, pages=paper.pages
    )
    result = await context.run(upload_paper, command)
    if isinstance(result, PaperAdded) and result.left_out:
        await refresh_parent_modal(context, interaction, words.say("paper-added-done"))
        lines = [words.say("upload-added-separately"), words.say(f"upload-{result.left_out}")]
        return {"response_action": "update", "view": pages.page(words, "paper", lines)}
    return await respond_to_meeting_form(context, interaction, result, "paper-added-done")


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render(context, interaction))
    return None


async def show_next(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the papers of the user's next meeting, from Home."""
    meeting = await resolve_meeting(context, interaction, "papers.show", ahead=True)
    return (
        await show(context, replace(interaction, value=meeting.meeting.id))
        if isinstance(meeting, MeetingBrief)
        else meeting
    )


async def _render(context: HandlerContext, interaction: Interaction, result: object = None, done: str = "") -> Block:
    """Render the Papers page with the outcome of a button. Being in the channel gives no access to uploads."""
    words = await context.words(interaction)
    query = MeetingQuery(act=interaction.act, meeting=interaction.value.split()[0], reader=interaction.act.person)
    if (found := await context.read(meeting_uploads, query)) is None:
        return pages.page(words, "refusal", [words.say("uploads-not-for-you")])
    if isinstance(result, Refusal):
        return papers.render_papers(*found, words, words.reason(result.finding, found[0].terms, marked=True))
    return papers.render_papers(*found, words, words.say(done) if done else "")


async def download(context: HandlerContext, interaction: Interaction) -> Answer:
    """Request one paper. It arrives as a message."""
    query = DocumentQuery(act=interaction.act, document=Document.PAPER, about=interaction.value)
    return await _request(context, interaction, AskFile(act=interaction.act, query=query, forms=(ORIGINAL,)))


async def download_minutes(context: HandlerContext, interaction: Interaction) -> Answer:
    """Request the secretary's own file of the minutes that this meeting is to approve."""
    command = await build_minutes_request(context, interaction, interaction.value.partition(" ")[2])
    return await _request(context, interaction, command)


async def download_all(context: HandlerContext, interaction: Interaction) -> Answer:
    """Request the pack as a PDF, and every paper that it lacks. A browser takes one file, so it gets only the pack."""
    part_two = interaction.name == "papers.pack-both"
    query = DocumentQuery(act=interaction.act, document=Document.PACK, about=interaction.value, part_two=part_two)
    command = AskFile(act=interaction.act, query=query, forms=("pdf",), with_papers=not interaction.act.browser)
    return await _request(context, interaction, command)


async def _request(context: HandlerContext, interaction: Interaction, command: AskFile) -> Answer:
    result = await context.run(ask_file, command)
    await context.update_modal(interaction, await _render(context, interaction, result, "file-comes"))
    return None


async def remove(context: HandlerContext, interaction: Interaction) -> Answer:
    _, item, paper = interaction.value.split()
    result = await context.run(remove_paper, RemovePaper(act=interaction.act_on_page, item=item, paper=paper))
    await context.update_modal(interaction, await _render(context, interaction, result, "upload-removed"))
    return None


async def choose_to_erase(context: HandlerContext, interaction: Interaction) -> Answer:
    """Replace the form that erases text with the one that erases a paper."""
    body, _, skip = interaction.value.partition(" ")
    words, uploads = (
        await context.words(interaction),
        await context.read(list_erasable, ErasePaper(act=interaction.act, body=body)),
    )
    if isinstance(uploads, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, uploads.finding))
    elif uploads[int(skip or 0) :]:
        zone = (await context.read(read_local_time, LocalTimeQuery(act=interaction.act, body=body))).zone
        await context.update_modal(interaction, papers.choose_to_erase(body, uploads, words, int(skip or 0), zone))
    else:
        await context.update_modal(interaction, pages.page(words, "erase-paper", [words.say("uploads-none")]))
    return None


async def preview_erasure(context: HandlerContext, interaction: Interaction) -> Answer:
    uploads = await context.read(list_erasable, ErasePaper(act=interaction.act, body=interaction.value))
    if isinstance(uploads, Refusal):
        return await respond_to_form(context, interaction, uploads, "erase-done")
    if (upload := next((upload for upload in uploads if upload.id == interaction.entered("paper")), None)) is None:
        return await respond_to_form(context, interaction, GONE, "erase-done")
    zone = (await context.read(read_local_time, LocalTimeQuery(act=interaction.act, body=upload.body))).zone
    return {
        "response_action": "update",
        "view": papers.preview_paper_erasure(upload, await context.words(interaction), zone),
    }


async def erase(context: HandlerContext, interaction: Interaction) -> Answer:
    body, paper = interaction.value.split()
    result = await context.run(
        erase_paper, ErasePaper(act=interaction.act, body=body, paper=paper, reason=interaction.entered("reason"))
    )
    done = "upload-erased-not-cleared" if context.store.keeps_erased_text else "erase-done"
    return await respond_to_form(context, replace(interaction, value=body), result, done)


async def open_download_form(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the download form, with the button's document selected."""
    about = interaction.value.partition(" ")[2]
    await _open_form(
        context,
        interaction,
        OfferQuery(act=interaction.act, about=about, channel=interaction.channel),
        interaction.value,
    )
    return None


async def typed(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the download form with the typed document selected (`/quorate file minutes`).

    A decision's reference selects that decision's notice.
    """
    first, _, rest = interaction.text.strip().partition(" ")
    wanted = next((kind.value for kind in Document if kind == first.lower()), "")
    if wanted == Document.NOTICE or (not wanted and decision_typed(interaction.text).refs):
        return await _open_notice_form(context, interaction, rest.strip() if wanted else interaction.text.strip())
    await _open_form(context, interaction, OfferQuery(act=interaction.act, channel=interaction.channel), wanted)
    return None


async def _open_notice_form(context: HandlerContext, interaction: Interaction, reference: str) -> Answer:
    """Open the download form for the notice of the named decision, or else of the last one that closed."""
    query = DocumentQuery(act=interaction.act, document=Document.NOTICE, about=reference, channel=interaction.channel)
    result = await context.read(document, query)
    if isinstance(result, Refusal) and not reference:
        words = await context.words(interaction)
        await context.open_modal(interaction, pages.page(words, "file", [words.say("file-name-decision")]))
    elif isinstance(result, Refusal):
        await context.open_modal(interaction, await render_refusal_page(context, interaction, result.finding))
    elif isinstance(result.about, NoticeBrief):
        about = result.about.decision.decision.id
        await _open_form(
            context,
            interaction,
            OfferQuery(act=interaction.act, about=about, channel=interaction.channel),
            Document.NOTICE.value,
        )
    return None


async def _open_form(context: HandlerContext, interaction: Interaction, query: OfferQuery, wanted: str) -> None:
    words, offers = await context.words(interaction), await context.read(offered, query)
    if offers:
        await context.open_modal(interaction, asking(offers, words, about=query.about, wanted=wanted))
    else:
        await context.open_modal(interaction, pages.page(words, "file", [words.say("file-none")]))


async def changed(context: HandlerContext, interaction: Interaction) -> Answer:
    """Render the download form again for the selected document, which may have other formats or a date range."""
    about = str(interaction.view.get("private_metadata", ""))
    chosen = interaction.all_entered.get("what", "").partition(" ")[2]
    offers = await context.read(
        offered, OfferQuery(act=interaction.act, about=about, channel=interaction.channel, chosen=chosen)
    )
    # An action in a form has no channel, so the query finds the documents of all the person's committees.
    listed = list_choices(interaction.view)
    offers = tuple(offer for offer in offers if value_of(offer) in listed)
    if offers:
        await context.update_modal(
            interaction, asking(offers, await context.words(interaction), about=about, entered=interaction.all_entered)
        )
    return None


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Request the selected document, which arrives as a message. Fields that the form lacks take their defaults."""
    named, _, about = interaction.entered("what").partition(" ")
    body = about[1:] if about.startswith("=") else ""
    since = (_read_date(interaction, "year") if named == Document.LOG else None) or _read_date(interaction, "since")
    query = DocumentQuery(
        act=interaction.act, document=Document(named), body=body, about="" if body else about, since=since,
        until=_read_date(interaction, "until"), part_two=interaction.all_entered.get(PARTS) == BOTH_PARTS,
        part_one=interaction.all_entered.get(LOG_PARTS) == PART_ONE,
    )  # fmt: skip
    forms, chosen = (
        DOCUMENTS[query.document].forms,
        {"form": "", "tongue": Tongue.MINE.value, **interaction.all_entered},
    )
    if chosen["form"] not in forms:  # also if the form was submitted before it was updated for this document
        chosen["form"] = forms[0]
    command = AskFile(act=interaction.act, query=query, forms=(chosen["form"],), tongue=Tongue(chosen["tongue"]))
    return await respond_to_form(context, interaction, await context.run(ask_file, command), "file-comes")


def _read_date(interaction: Interaction, name: str) -> date | None:
    return date.fromisoformat(value) if (value := interaction.all_entered.get(name, "")) else None


ACTIONS = {
    "agenda.paper": open_paper_form,
    "agenda.papers-page": switch_paper_form,
    "agenda.paper-link": switch_paper_form,
    "papers.show": show,
    "papers.get": download,
    "papers.minutes": download_minutes,
    "papers.pack": download_all,
    "papers.pack-both": download_all,
    "papers.remove": remove,
    "papers.erase": choose_to_erase,
    "file.ask": open_download_form,
    "file.what": changed,
}
VIEWS = {
    "agenda.papers": add_files,
    "agenda.paper": add,
    "papers.erase": preview_erasure,
    "papers.erase-now": erase,
    "file": send,
}
VERBS = {"file": typed}
