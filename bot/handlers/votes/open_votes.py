"""Declare an interest on the open votes that were chosen in a form for the register or for an agenda item."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.fields import REASON_LIMIT
from bot.services.conflicts.on_decisions import ConflictDeclared, DeclareConflict, declare_conflict
from bot.services.interests.open_votes import OpenVote, OpenVotesQuery, list_open_votes
from bot.services.read_models.register import BriefQuery, brief
from bot.views.components import fields
from bot.views.decisions.open_votes import FIELD, NO_VOTE, render_receipt
from bot.views.decisions.wording import named
from bot.views.votes import rulings

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclaredOnVotes:
    """What happened on each chosen vote, as lines for the receipt, and whether any of the votes is confidential."""

    lines: list[str]
    confidential: bool


async def read_open_votes(desk: HandlerContext, tap: Interaction) -> tuple[OpenVote, ...]:
    return await desk.read(list_open_votes, OpenVotesQuery(act=tap.act))


def list_chosen_votes(tap: Interaction) -> list[str]:
    """Return the IDs of the votes that the form says the interest concerns."""
    return [vote for vote in tap.entered(FIELD).split(",") if vote not in {"", NO_VOTE}]


async def declare_on_chosen_votes(desk: HandlerContext, tap: Interaction) -> DeclaredOnVotes:
    """Declare the form's interest on each chosen vote. The caller has already validated the form."""
    words = await desk.words(tap)
    lines: list[str] = []
    confidential = False
    for vote in list_chosen_votes(tap):
        command = DeclareConflict(
            act=replace(tap.act, request=f"{tap.act.request}:{vote}"),  # Each declaration is deduplicated separately.
            decision=vote,
            kind=tap.entered("kind"),
            nature=_describe_interest(tap),
            votes=fields.VOTES.get(tap.entered("votes"), False),
        )
        result = await desk.run(declare_conflict, command)
        decision = await desk.read(brief, BriefQuery(act=tap.act, decision=vote, reader=tap.act.person, outlook=False))
        lines.append(_describe_result(result, decision, words))
        confidential |= decision is not None and decision.confidential is not None
    return DeclaredOnVotes(lines=lines, confidential=confidential)


async def respond_with_receipt(desk: HandlerContext, tap: Interaction, lines: list[str]) -> Answer:
    """Show the receipt, and offer the open votes that the form did not ask about, such as one that has just opened."""
    asked = {
        option["value"]
        for block in tap.view.get("blocks", ())
        if block.get("block_id") == FIELD
        for option in block["element"]["options"]
    }
    uncovered = [vote for vote in await read_open_votes(desk, tap) if vote.id not in asked and not vote.declared]
    return {"response_action": "update", "view": render_receipt(lines, uncovered, await desk.words(tap))}


def _describe_interest(tap: Interaction) -> str:
    """Return the member's words, with the organisation if they do not name it and there is room."""
    nature, organisation = tap.entered("nature").strip(), tap.entered("organisation").strip()
    with_organisation = f"{nature} ({organisation})"
    return nature if organisation in nature or len(with_organisation) > REASON_LIMIT else with_organisation


def _describe_result(result: object, decision: DecisionBrief | None, words: Words) -> str:
    terms = decision.terms if decision else None
    if decision is None or not isinstance(result, ConflictDeclared):
        reason = words.finding(result.finding, terms, marked=True) if isinstance(result, Refusal) else ""
        return words.say("open-vote-not-declared", reason=reason)
    if result.ruling is not None:
        outcome = words.say(f"own-ruling-done-{result.ruling.value}")
    else:
        outcome = rulings.declared(result.asked, result.asked_as, terms, words)
    return words.say("colon", label=named(decision, words), said=outcome)
