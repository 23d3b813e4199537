"""A member's proposal for a vote: its form, the request to those who can start it, and their answer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.services.common.fields import parse_amount
from bot.text import Words, own, own_lines, person, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context, header, message, quote, rich, section
from bot.views.components.form import Field, question
from bot.views.components.message_data import text_of
from bot.views.decisions import funding
from bot.views.decisions.new_decision import URGENT_SUFFIX
from bot.views.decisions.opening_form import preset_budget

if TYPE_CHECKING:
    from bot.services.decisions.proposal import OpeningBrief

Data = Mapping[str, object]
TITLE, TEXT, AMOUNT, REASON = 150, 2900, 30, 500


def proposing(
    about: OpeningBrief, words: Words, entered: Mapping[str, str] | None = None, *, is_urgent: bool = False
) -> Block:
    """Render the form in which a member proposes a vote that they cannot start themselves."""
    values = entered or {}
    blocks = [
        context(own(about.body.name, 100)),
        section(words.why(about.may_open, about.terms)),
        form.typed(question("title", "open-title", words), entered=values.get("title", ""), most=TITLE),
        form.typed(
            Field(name="text", label=words.say("open-proposal")), entered=values.get("text", ""), lines=True, most=TEXT
        ),
        form.typed(
            question("amount", "open-amount", words, optional=True), entered=values.get("amount", ""), most=AMOUNT
        ),
        *funding.asked(about.budgets, words, values, optional=True, preset=preset_budget(about, {})),
    ]
    name, suffix = ("propose-urgent", URGENT_SUFFIX) if is_urgent else ("propose", "")
    return form.sheet("decision.propose", name, blocks, words, about=about.body.id + suffix)


def made(_brief: object, data: Data, words: Words) -> Message:
    """Ask those who can start a vote to do so or decline. Once answered, the outcome replaces the question."""
    facts, text = _read_facts(data, words), own_lines(text_of(data, "text"), TEXT)
    pence = parse_amount(typed := text_of(data, "amount"))
    amount = words.money(pence) if typed and isinstance(pence, int) else own(typed, AMOUNT)
    cost = words.say("proposal-amount", amount=amount) if amount else ""
    source = words.say("proposal-made.footer", **facts)  # Small print cannot show a mention.
    proposal = [section(strong(facts["title"]), cost, source), rich(quote(text))]
    if text_of(data, "by") or data.get("moved"):
        answer = "proposal-taken-up" if text_of(data, "ref") else "proposal-declined"
        outcome = words.say("handover-moved" if data.get("moved") else answer, **facts)
        return message([outcome, facts["title"], source], [section(outcome), *proposal])
    question = words.say("proposal-made.urgent" if data.get("urgent") else "proposal-made")
    proposal_id = text_of(data, "proposal") or "-"
    row = actions(
        "proposal",
        button("proposal.take", words.say("submit-opening"), proposal_id),
        button("proposal.decline", words.say("submit-proposal-decline"), proposal_id),
    )
    return message([question, facts["title"], cost, source, text], [header(question), *proposal, row])


def render_receipt(_brief: object, data: Data, words: Words) -> Message:
    """Give the proposer a copy of their proposal, and say who has it. The answer follows as a message of its own."""
    facts, text = _read_facts(data, words), own_lines(text_of(data, "text"), TEXT)
    openers = [person(opener, words.say("somebody")) for opener in text_of(data, "asked").split()]
    key = ("proposal-waits" if len(openers) == 1 else "proposal-waits-for-all") if data.get("away") else "proposal-sent"
    outcome = words.say(key, who=words.listing(openers))
    blocks = [section(strong(facts["title"]), outcome), rich(quote(text))]
    return message([outcome, facts["title"]], blocks, footer=facts["body"])


def answered(_brief: object, data: Data, words: Words) -> Message:
    """Tell the proposer whether the vote has started."""
    facts = _read_facts(data, words)
    outcome = words.say("proposal-taken-up" if text_of(data, "ref") else "proposal-declined", **facts)
    return message([outcome, facts["title"]], [section(strong(facts["title"]), outcome)])


def declining(ident: str, words: Words) -> Block:
    """Render the form that asks why a member's proposal is being declined."""
    fields = [form.typed(question("reason", "proposal-reason", words), lines=True, most=REASON)]
    return form.sheet("proposal.decline", "proposal-decline", fields, words, about=ident)


def _read_facts(data: Data, words: Words) -> dict[str, str]:
    return {
        "who": person(text_of(data, "person"), words.say("somebody")),
        "by": person(text_of(data, "by"), words.say("somebody")),
        "title": own(text_of(data, "title"), TITLE),
        "body": own(text_of(data, "body"), 100),
        "ref": own(text_of(data, "ref"), 60),
        "reason": own(text_of(data, "reason"), REASON),
    }


MESSAGES = {"proposal-made": made, "proposal-sent": render_receipt, "proposal-answered": answered}
