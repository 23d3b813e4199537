"""Slack handlers for a vote's Papers page, and reading the files on a form that proposes, starts or changes a vote."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import answer_in_time, list_uploaded_files, read_paper
from bot.rules.facts.findings import Refusal
from bot.services.agenda.uploads import CheckedFile
from bot.services.common.files import ORIGINAL
from bot.services.decisions.paper_changes import RemoveVotePaper, remove_vote_paper
from bot.services.read_models.asking import AskFile, ask_file
from bot.services.read_models.documents import Document, DocumentQuery
from bot.services.read_models.vote_papers import VotePapersQuery, read_vote_papers
from bot.text import own, plainly
from bot.views.components import pages
from bot.views.components.blocks import LABEL, Block
from bot.views.decisions.paper_fields import FILE, KEPT, PaperOptions
from bot.views.votes.papers import render_vote_papers, render_waiting

WAIT_SECONDS = 2.0
"""How long the acknowledgement waits for a form's files to be checked and stored."""

Files = tuple[CheckedFile, ...]


async def read_paper_options(desk: HandlerContext, tap: Interaction, earlier: str = "") -> PaperOptions:
    """Return what a form offers. `earlier` is the vote or proposal that it was filled in from."""
    vote = await desk.read(read_vote_papers, VotePapersQuery(act=tap.act, subject=earlier)) if earlier else None
    uploads = tuple(paper.upload for paper in vote.papers) if vote else ()
    return PaperOptions(takes_files=desk.reads_files and not tap.act.browser, earlier=uploads)


def list_dropped(tap: Interaction) -> tuple[str, ...]:
    """Return the IDs of the earlier papers that the user has unticked."""
    fields = (block["element"] for block in tap.view.get("blocks", ()) if block.get("block_id") == KEPT)
    offered = (option["value"] for field in fields for option in field["options"])
    return tuple(paper for paper in offered if paper not in tap.entered(KEPT).split(","))


async def submit_with_files(
    desk: HandlerContext,
    tap: Interaction,
    submit: Callable[[HandlerContext, Interaction, Files], Awaitable[Answer]],
) -> Answer:
    """Check a form's files, then pass them to `submit`. If one is unfit, nothing is saved and the form is kept."""
    if not (files := list_uploaded_files(tap)):
        return await submit(desk, tap, ())
    words = await desk.words(tap)

    async def check_and_submit() -> Answer:
        checked = []
        for file in files:
            if isinstance(paper := await read_paper(desk, file, words), str):
                error = words.say("vote-file-unfit", fix=paper, name=own(str(file.get("name", "")), LABEL))
                return {"response_action": "errors", "errors": {FILE: plainly(error)}}
            checked.append(paper)
        desk.restart_deadline()
        return await submit(desk, tap, tuple(checked))

    def render(errors: list[str]) -> Mapping[str, Any]:
        return pages.receipt(" ".join(errors) or words.say("vote-files-done"), words)

    waiting = render_waiting(tap.view, words)
    return await answer_in_time(
        desk, tap, check_and_submit(), seconds=WAIT_SECONDS, waiting=waiting, render=render, keeps_form=True
    )


async def keep_waiting(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer a form that is sent again while its files are being checked."""
    return {"response_action": "errors", "errors": {FILE: plainly((await desk.words(tap)).say("upload-working"))}}


async def show(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render(desk, tap))
    return None


async def _render(desk: HandlerContext, tap: Interaction, result: object = None, done: str = "") -> Block:
    words = await desk.words(tap)
    vote = await desk.read(read_vote_papers, VotePapersQuery(act=tap.act, subject=tap.value.partition(" ")[0]))
    if vote is None:
        return pages.page(words, "refusal", [words.say("vote-papers-not-for-you")])
    if isinstance(result, Refusal):
        return render_vote_papers(vote, words, words.reason(result.finding, None, marked=True))
    return render_vote_papers(vote, words, words.say(done) if done else "")


async def download(desk: HandlerContext, tap: Interaction) -> Answer:
    """Request a paper. It arrives as a message."""
    query = DocumentQuery(act=tap.act, document=Document.PAPER, about=tap.value)
    result = await desk.run(ask_file, AskFile(act=tap.act, query=query, forms=(ORIGINAL,)))
    await desk.update_modal(tap, await _render(desk, tap, result, "file-comes"))
    return None


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    subject, _, paper = tap.value.partition(" ")
    result = await desk.run(remove_vote_paper, RemoveVotePaper(act=tap.act_on_page, subject=subject, paper=paper))
    await desk.update_modal(tap, await _render(desk, tap, result, "upload-removed"))
    return None


ACTIONS = {"decision.papers": show, "proposal.papers": show, "vote-papers.get": download, "vote-papers.remove": remove}
VIEWS = {"vote-papers.wait": keep_waiting}
