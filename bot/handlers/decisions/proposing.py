"""A member proposes a decision outside a meeting; whoever may open one takes it up by one tap, or declines."""

from __future__ import annotations

from bot.handlers.core.answers import respond_to_form
from bot.handlers.core.context import Answer, HandlerContext, find_origin
from bot.handlers.core.interactions import Interaction
from bot.services.decisions.proposals import (
    DeclineProposal,
    ProposalQuery,
    Propose,
    Proposed,
    decline,
    proposal_to_open,
    propose,
)
from bot.services.read_models.register import BodiesQuery, bodies_to_open_in
from bot.views.components import pages
from bot.views.decisions import opening_form
from bot.views.votes import proposals


async def send(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("title", "text", "amount")}
    result = await desk.run(propose, Propose(act=tap.act, body=tap.value, **facts))
    if isinstance(result, Proposed) and not find_origin(tap):
        return {"response_action": "clear"}  # A confirmation would be a second direct message, beside the receipt.
    return await respond_to_form(desk, tap, result, "proposed-done")


async def take(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form that opens a decision, filled in."""
    found = await desk.read(proposal_to_open, ProposalQuery(act=tap.act, proposal=tap.value))
    said = await desk.words(tap)
    if found is None:
        await desk.open_modal(tap, pages.page(said, "not-found", [said.say("proposal-over")]))
        return None
    bodies = await desk.read(bodies_to_open_in, BodiesQuery(act=tap.act, body=found.body))
    entered = {"title": found.title, "text": found.text, "amount": found.amount}
    await desk.open_modal(tap, opening_form.opening(bodies, said, entered=entered, proposal=found.id))
    return None


async def ask_why(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, proposals.declining(tap.value, await desk.words(tap)))
    return None


async def refuse(desk: HandlerContext, tap: Interaction) -> Answer:
    command = DeclineProposal(act=tap.act, proposal=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(decline, command), "proposal-declined-done")


ACTIONS = {"proposal.take": take, "proposal.decline": ask_why}
VIEWS = {"decision.propose": send, "proposal.decline": refuse}
