"""Handlers for a proposal between meetings, for editing one whose vote is open, and for its papers."""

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
from bot.services.briefs.register import BriefQuery, brief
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
from bot.services.decisions.opening import Opened, get_proposed_deadline, start_proposal
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in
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


async def read_paper_options(context: HandlerContext, interaction: Interaction, earlier: str = "") -> PaperOptions:
    """Return what a form offers. `earlier` is the vote or proposal that it was filled in from."""
    vote = (
        await context.read(read_vote_papers, VotePapersQuery(act=interaction.act, subject=earlier)) if earlier else None
    )
    uploads = tuple(paper.upload for paper in vote.papers) if vote else ()
    return PaperOptions(takes_files=context.reads_files and not interaction.act.browser, earlier=uploads)


def list_dropped(interaction: Interaction) -> tuple[str, ...]:
    """Return the IDs of the earlier papers that the user has unticked."""
    fields = (block["element"] for block in interaction.view.get("blocks", ()) if block.get("block_id") == KEPT)
    offered = (option["value"] for field in fields for option in field["options"])
    return tuple(paper for paper in offered if paper not in interaction.entered(KEPT).split(","))


async def submit_with_files(
    context: HandlerContext,
    interaction: Interaction,
    submit: Callable[[HandlerContext, Interaction, Files], Awaitable[Answer]],
) -> Answer:
    """Check a form's files, then pass them to `submit`. If one is unfit, nothing is saved and the form is kept."""
    if not (files := list_uploaded_files(interaction)):
        return await submit(context, interaction, ())
    words = await context.words(interaction)

    async def check_and_submit() -> Answer:
        checked = []
        for file in files:
            if isinstance(paper := await read_paper(context, file, words), str):
                error = words.say("vote-file-unfit", fix=paper, name=own(str(file.get("name", "")), LABEL))
                return {"response_action": "errors", "errors": {FILE: plainly(error)}}
            checked.append(paper)
        context.restart_deadline()
        return await submit(context, interaction, tuple(checked))

    def render(errors: list[str]) -> Mapping[str, Any]:
        return pages.receipt(" ".join(errors) or words.say("vote-files-done"), words)

    waiting = render_waiting(interaction.view, words)
    return await answer_in_time(
        context, interaction, check_and_submit(), seconds=WAIT_SECONDS, waiting=waiting, render=render, keeps_form=True
    )


async def keep_waiting(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer a form that is sent again while its files are being checked."""
    return {
        "response_action": "errors",
        "errors": {FILE: plainly((await context.words(interaction)).say("upload-working"))},
    }


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await _render(context, interaction))
    return None


async def _render(context: HandlerContext, interaction: Interaction, result: object = None, done: str = "") -> Block:
    words = await context.words(interaction)
    vote = await context.read(
        read_vote_papers, VotePapersQuery(act=interaction.act, subject=interaction.value.partition(" ")[0])
    )
    if vote is None:
        return pages.page(words, "refusal", [words.say("vote-papers-not-for-you")])
    if isinstance(result, Refusal):
        return render_vote_papers(vote, words, words.reason(result.finding, None, marked=True))
    return render_vote_papers(vote, words, words.say(done) if done else "")


async def download(context: HandlerContext, interaction: Interaction) -> Answer:
    """Request a paper. It arrives as a message."""
    query = DocumentQuery(act=interaction.act, document=Document.PAPER, about=interaction.value)
    result = await context.run(ask_file, AskFile(act=interaction.act, query=query, forms=(ORIGINAL,)))
    await context.update_modal(interaction, await _render(context, interaction, result, "file-comes"))
    return None


async def remove(context: HandlerContext, interaction: Interaction) -> Answer:
    subject, _, paper = interaction.value.partition(" ")
    result = await context.run(
        remove_vote_paper, RemoveVotePaper(act=interaction.act_on_page, subject=subject, paper=paper)
    )
    await context.update_modal(interaction, await _render(context, interaction, result, "upload-removed"))
    return None


async def ask_change(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form with the title as it was typed, even for a reader who is shown its translation."""
    decision = await context.read(
        brief, BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    )
    options = await context.read(
        read_change_options, ChangeQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel)
    )
    words, is_extending = (
        await context.words(interaction),
        interaction.name not in ("decision.change", "decision.title"),
    )
    if decision is None or options is None:
        await context.open_modal(interaction, pages.not_found(words))
        return None
    has_other_fields = isinstance(options.latest, datetime) or options.adds_papers
    bar = options.latest if is_extending else None if has_other_fields else options.title_bar
    if isinstance(bar, Finding):
        await context.open_modal(interaction, await render_refusal_page(context, interaction, bar))
    else:
        papers = await read_paper_options(context, interaction)
        await context.open_modal(
            interaction, render_change_form(decision, options, words, papers, is_extending=is_extending)
        )
    return None


async def save_change(context: HandlerContext, interaction: Interaction) -> Answer:
    return await submit_with_files(context, interaction, _save)


async def _save(context: HandlerContext, interaction: Interaction, files: Files) -> Answer:
    entered = interaction.all_entered
    command = ChangeVote(
        act=interaction.act,
        decision=interaction.value,
        title=entered.get("title"),
        deadline=(entered["date"], interaction.entered("time")) if "date" in entered else None,
        files=files,
        note=interaction.entered("note"),
    )
    result = await context.run(change_vote, command)
    if isinstance(result, VoteChanged):
        return await context.confirm(interaction, confirm_change(result, await context.words(interaction)))
    return await respond_to_form(context, interaction, result, "")


async def send(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a proposal from the submitted form, or add the questions that its vote would need answered."""
    return await submit_with_files(context, interaction, _send)


async def _send(context: HandlerContext, interaction: Interaction, files: Files) -> Answer:
    facts = {name: interaction.entered(name) for name in ("title", "text", "amount", "budget", "date", "time")}
    is_urgent, interaction = (
        interaction.value.endswith(URGENT_SUFFIX),
        replace(interaction, value=interaction.value.removesuffix(URGENT_SUFFIX)),
    )
    answers = {name: interaction.entered(name) for name in ANSWERS}
    result = await context.run(
        propose,
        Propose(
            act=interaction.act, body=interaction.value, is_urgent=is_urgent, answers=answers, files=files, **facts
        ),
    )
    if isinstance(result, Refusal):
        return await keep_refused_form(context, interaction, result)
    if isinstance(result, Proposed):
        return await confirm_sent(context, interaction, result, "proposed-done")
    if needed := result.errors.keys() & {*ANSWERS} - {MONEY, *interaction.all_entered}:
        (opening,) = await context.read(bodies_to_open_in, BodiesQuery(act=interaction.act, body=interaction.value))
        words, papers = await context.words(interaction), await read_paper_options(context, interaction)
        form = proposals.proposing(
            opening, words, interaction.all_entered, is_urgent=is_urgent, needed=needed, papers=papers
        )
        return {"response_action": "update", "view": form}
    return await ask_about_spending(context, interaction, result) or await respond_to_form(
        context, interaction, result, "proposed-done"
    )


async def take(context: HandlerContext, interaction: Interaction) -> Answer:
    """Start the vote as it was proposed or, if that is no longer possible, open its form and say why."""
    result = await context.run(
        start_proposal, ProposalQuery(act=replace(interaction.act, on_page=True), proposal=interaction.value)
    )
    if isinstance(result, FieldErrors):
        await context.open_modal(interaction, await _render_opening(context, interaction, result.errors))
    elif isinstance(result, Opened) and (warning := await read_warning(context, interaction, result.decision)):
        words = await context.words(interaction)
        show = context.update_modal if interaction.view.get("type") == "modal" else context.open_modal
        await show(interaction, pages.page(words, "draft-answered", [words.say("decision-opened-done"), warning]))
    else:
        done = "petition-vote-done" if isinstance(result, ToBeSeconded) else "decision-opened-done"
        await show_outcome(context, interaction, result, done)
    return None


async def edit(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that starts a vote, filled in from a proposal."""
    await context.open_modal(interaction, await _render_opening(context, interaction, {}))
    return None


async def _render_opening(context: HandlerContext, interaction: Interaction, errors: Mapping[str, Finding]) -> Block:
    proposal = await context.read(proposal_to_open, ProposalQuery(act=interaction.act, proposal=interaction.value))
    words = await context.words(interaction)
    if proposal is None:
        return pages.page(words, "not-found", [words.say("proposal-over")])
    bodies = await context.read(bodies_to_open_in, BodiesQuery(act=interaction.act, body=proposal.body))
    entered = {"title": proposal.title, "text": proposal.text, "amount": proposal.amount}
    entered |= {name: proposal.get_answer(name) for name in ANSWERS if proposal.get_answer(name)}
    entered |= {"budget": proposal.budget} if proposal.budget else {}
    if deadline := get_proposed_deadline(proposal, bodies[0]):
        entered |= deadline
    elif proposal.route == BY_URGENT_VOTE:
        entered |= opening.preset_urgent_close(bodies[0])
        errors = {name: finding for name, finding in errors.items() if name != "date"}  # The form asks for it.
    by_field = {name: finding for name, finding in errors.items() if name != "date"}
    papers = await read_paper_options(context, interaction, proposal.id)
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


async def withdraw(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.run(withdraw_proposal, ProposalQuery(act=interaction.act, proposal=interaction.value))
    return None


async def ask_why(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that asks why a proposal is being declined."""
    await context.open_modal(interaction, proposals.declining(interaction.value, await context.words(interaction)))
    return None


async def refuse(context: HandlerContext, interaction: Interaction) -> Answer:
    """Decline a member's proposal, with the reason from the form."""
    command = DeclineProposal(act=interaction.act, proposal=interaction.value, reason=interaction.entered("reason"))
    return await respond_to_form(context, interaction, await context.run(decline, command), "proposal-declined-done")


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
