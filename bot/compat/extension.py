"""The old answer to a request to extend a deadline, which was always a refusal."""

from __future__ import annotations

from dataclasses import dataclass

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral, make_decision_command
from bot.rules.facts.findings import Refusal
from bot.services.common.looking import find_visible_decision
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.read_models.register import BriefQuery, brief
from bot.views.votes.further_buttons import reopening
from storage.facts import Act
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtendQuery:
    """A request to extend a deadline. `decision` is an ID or a reference, and `channel` is where it was made."""

    act: Act
    decision: str
    channel: str = ""


def extend(tx: Transaction, query: ExtendQuery) -> Refusal:
    """Refuse, without checking roles or writing anything. `extend_vote` is what extends a vote."""
    decision = find_visible_decision(tx, query.decision, query.act.person, query.channel)
    if decision is None:
        return refuse_unknown("no-such-decision")
    closes = decision.closes_at.isoformat() if decision.closes_at else ""
    terms = tx.terms_on(decision)
    return Refusal(finding=not_met(terms, "never-extended", "opening", ref=decision.ref, closes_at=closes))


async def _refuse_extension(desk: HandlerContext, tap: Interaction) -> Answer:
    words = await desk.words(tap)
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, reader=tap.act.person, outlook=False)
    decision = await desk.read(brief, query)
    refusal = await desk.read(extend, ExtendQuery(act=tap.act, decision=tap.value, channel=tap.channel))
    message = reopening(
        words.reason(refusal.finding, decision.terms if decision else None, marked=True), decision, words
    )
    return build_ephemeral(message.text, message.blocks)


no_extension = make_decision_command(_refuse_extension)
"""It never moves a deadline, and offers to reopen the decision instead."""
