"""Handlers for a proposal between meetings, for editing one whose vote is open, and for its papers."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from bot.handlers.core.answers import (
    ask_about_spending,
    confirm_sent,
    keep_refused_form,
    read_warning,
    render_refusal_page,
    respond_to_form,
    show_outcome,
)
from bot.handlers.core.commands import make_decision_command
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.uploaded_files import answer_in_time, list_uploaded_files, read_paper
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.papers import CheckedFile
from bot.services.briefs.documents import Document, DocumentQuery
from bot.services.briefs.papers import VotePapersQuery, read_vote_papers
from bot.services.briefs.register import BodiesQuery, BriefQuery, bodies_to_open_in, brief
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.costs import MONEY
from bot.services.decisions.editing import (
    ChangeQuery,
    ChangeVote,
    RemoveVotePaper,
    VoteChanged,
    change_vote,
    read_change_options,
    remove_vote_paper,
)
from bot.services.decisions.opening import Opened
from bot.services.decisions.proposals import (
    ANSWERS,
    DeclineProposal,
    ProposalQuery,
    Propose,
    Proposed,
    decline,
    proposal_to_open,
    propose,
    withdraw_proposal,
)
from bot.services.documents.downloads import AskFile, ask_file
from bot.services.proposal_starting import get_proposed_deadline, start_proposal
from bot.services.results.earlier_matters import FIELD_PREFIX
from bot.services.shared_writes.files import ORIGINAL
from bot.services.votes.petitions import ToBeSeconded
from bot.text import own, plainly
from bot.views.components import pages
from bot.views.components.blocks import LABEL, Block
from bot.views.decisions import opening
from bot.views.decisions.opening import FILE, KEPT, URGENT_SUFFIX, PaperOptions
from bot.views.decisions.same_matter import render_question
from bot.views.votes import proposals
from bot.views.votes.editing import confirm_change, render_change_form
from bot.views.votes.proposals import render_vote_papers, render_waiting
from storage.facts.proposals import BY_URGENT_VOTE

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


async def ask_change(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form with the title as it was typed, even for a reader who is shown its translation."""
    decision = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False))
    options = await desk.read(read_change_options, ChangeQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    words, is_extending = await desk.words(tap), tap.name not in ("decision.change", "decision.title")
    if decision is None or options is None:
        await desk.open_modal(tap, pages.not_found(words))
        return None
    has_other_fields = isinstance(options.latest, datetime) or options.adds_papers
    bar = options.latest if is_extending else None if has_other_fields else options.title_bar
    if isinstance(bar, Finding):
        await desk.open_modal(tap, await render_refusal_page(desk, tap, bar))
    else:
        papers = await read_paper_options(desk, tap)
        await desk.open_modal(tap, render_change_form(decision, options, words, papers, is_extending=is_extending))
    return None


async def save_change(desk: HandlerContext, tap: Interaction) -> Answer:
    return await submit_with_files(desk, tap, _save)


async def _save(desk: HandlerContext, tap: Interaction, files: Files) -> Answer:
    entered = tap.all_entered
    command = ChangeVote(
        act=tap.act,
        decision=tap.value,
        title=entered.get("title"),
        deadline=(entered["date"], tap.entered("time")) if "date" in entered else None,
        files=files,
        note=tap.entered("note"),
    )
    result = await desk.run(change_vote, command)
    if isinstance(result, VoteChanged):
        return await desk.confirm(tap, confirm_change(result, await desk.words(tap)))
    return await respond_to_form(desk, tap, result, "")


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a proposal from the submitted form, or add the questions that its vote would need answered."""
    return await submit_with_files(desk, tap, _send)


async def _send(desk: HandlerContext, tap: Interaction, files: Files) -> Answer:
    facts = {name: tap.entered(name) for name in ("title", "text", "amount", "budget", "date", "time")}
    is_urgent, tap = tap.value.endswith(URGENT_SUFFIX), replace(tap, value=tap.value.removesuffix(URGENT_SUFFIX))
    answers = {name: tap.entered(name) for name in ANSWERS}
    result = await desk.run(
        propose, Propose(act=tap.act, body=tap.value, is_urgent=is_urgent, answers=answers, files=files, **facts)
    )
    if isinstance(result, Refusal):
        return await keep_refused_form(desk, tap, result)
    if isinstance(result, Proposed):
        return await confirm_sent(desk, tap, result, "proposed-done")
    if needed := result.errors.keys() & {*ANSWERS} - {MONEY, *tap.all_entered}:
        (opening,) = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=tap.value))
        words, papers = await desk.words(tap), await read_paper_options(desk, tap)
        form = proposals.proposing(opening, words, tap.all_entered, is_urgent=is_urgent, needed=needed, papers=papers)
        return {"response_action": "update", "view": form}
    return await ask_about_spending(desk, tap, result) or await respond_to_form(desk, tap, result, "proposed-done")


async def take(desk: HandlerContext, tap: Interaction) -> Answer:
    """Start the vote as it was proposed or, if that is no longer possible, open its form and say why."""
    result = await desk.run(start_proposal, ProposalQuery(act=replace(tap.act, on_page=True), proposal=tap.value))
    if isinstance(result, FieldErrors):
        await desk.open_modal(tap, await _render_opening(desk, tap, result.errors))
    elif isinstance(result, Opened) and (warning := await read_warning(desk, tap, result.decision)):
        words = await desk.words(tap)
        show = desk.update_modal if tap.view.get("type") == "modal" else desk.open_modal
        await show(tap, pages.page(words, "draft-answered", [words.say("decision-opened-done"), warning]))
    else:
        done = "petition-vote-done" if isinstance(result, ToBeSeconded) else "decision-opened-done"
        await show_outcome(desk, tap, result, done)
    return None


async def edit(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that starts a vote, filled in from a proposal."""
    await desk.open_modal(tap, await _render_opening(desk, tap, {}))
    return None


async def _render_opening(desk: HandlerContext, tap: Interaction, errors: Mapping[str, Finding]) -> Block:
    proposal = await desk.read(proposal_to_open, ProposalQuery(act=tap.act, proposal=tap.value))
    words = await desk.words(tap)
    if proposal is None:
        return pages.page(words, "not-found", [words.say("proposal-over")])
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=proposal.body))
    entered = {"title": proposal.title, "text": proposal.text, "amount": proposal.amount}
    entered |= {name: proposal.get_answer(name) for name in ANSWERS if proposal.get_answer(name)}
    entered |= {"budget": proposal.budget} if proposal.budget else {}
    if deadline := get_proposed_deadline(proposal, bodies[0]):
        entered |= deadline
    elif proposal.route == BY_URGENT_VOTE:
        entered |= opening.preset_urgent_close(bodies[0])
        errors = {name: finding for name, finding in errors.items() if name != "date"}  # The form asks for it.
    by_field = {name: finding for name, finding in errors.items() if name != "date"}
    papers = await read_paper_options(desk, tap, proposal.id)
    form = opening.opening(bodies, words, entered, by_field, proposal=proposal.id, papers=papers)
    if not errors:
        return form
    matters = ((name, finding) for name, finding in errors.items() if name.startswith(FIELD_PREFIX))
    questions = [block for name, finding in matters for block in render_question(name, finding, words)]
    why = (
        words.field_error(errors["date"], bodies[0].terms)
        if "date" in errors
        else words.say("proposal-not-started.more")
    )
    return proposals.add_lead(form, words.say("proposal-not-started"), why, questions=questions)


async def withdraw(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.run(withdraw_proposal, ProposalQuery(act=tap.act, proposal=tap.value))
    return None


async def ask_why(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that asks why a proposal is being declined."""
    await desk.open_modal(tap, proposals.declining(tap.value, await desk.words(tap)))
    return None


async def refuse(desk: HandlerContext, tap: Interaction) -> Answer:
    """Decline a member's proposal, with the reason from the form."""
    command = DeclineProposal(act=tap.act, proposal=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(decline, command), "proposal-declined-done")


ACTIONS = {
    "decision.papers": show,
    "proposal.papers": show,
    "vote-papers.get": download,
    "vote-papers.remove": remove,
    "decision.change": ask_change,
    "decision.title": ask_change,
    "decision.extend": ask_change,
    "proposal.take": take,
    "proposal.edit": edit,
    "proposal.withdraw": withdraw,
    "proposal.decline": ask_why,
}
VIEWS = {
    "vote-papers.wait": keep_waiting,
    "decision.change": save_change,
    "decision.title": save_change,
    "decision.propose": send,
    "proposal.decline": refuse,
}
VERBS = {"extend": make_decision_command(ask_change, offered_for="extension")}
