"""Slack handlers for a proposal between meetings, which someone who can start a vote starts, edits or declines."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.handlers.core.answers import ask_about_spending, confirm_sent, keep_refused_form, respond_to_form, show_outcome
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.overspending import read_warning
from bot.handlers.decisions.vote_papers import Files, read_paper_options, submit_with_files
from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import FieldErrors
from bot.services.decisions.amounts import MONEY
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
from bot.services.proposal_starting import get_proposed_deadline, start_proposal
from bot.services.read_models.register import BodiesQuery, bodies_to_open_in
from bot.services.record.matter_links import FIELD_PREFIX
from bot.services.votes.seconding import ToBeSeconded
from bot.views.components import pages
from bot.views.components.blocks import Block
from bot.views.decisions import opening_form
from bot.views.decisions.new_decision import URGENT_SUFFIX
from bot.views.decisions.same_matter import render_question
from bot.views.votes import proposals
from storage.facts.proposals import BY_URGENT_VOTE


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
        entered |= opening_form.preset_urgent_close(bodies[0])
        errors = {name: finding for name, finding in errors.items() if name != "date"}  # The form asks for it.
    by_field = {name: finding for name, finding in errors.items() if name != "date"}
    papers = await read_paper_options(desk, tap, proposal.id)
    form = opening_form.opening(bodies, words, entered, by_field, proposal=proposal.id, papers=papers)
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


ACTIONS = {"proposal.take": take, "proposal.edit": edit, "proposal.withdraw": withdraw, "proposal.decline": ask_why}
VIEWS = {"decision.propose": send, "proposal.decline": refuse}
