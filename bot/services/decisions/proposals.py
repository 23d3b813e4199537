"""A member proposes a decision outside a meeting; whoever may open one takes it up, or declines with the reason."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.common.fields import (
    REASON_LIMIT,
    TEXT_LIMIT,
    TITLE_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    parse_amount,
    wrong_fields,
)
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.in_body import roles_in
from storage.facts import Act
from storage.facts.proposals import Proposal
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

ASKED_LATER = "-"
"""For a reason that the form has still to ask for."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Propose:
    act: Act
    body: str
    title: str
    text: str
    amount: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclineProposal:
    act: Act
    proposal: str
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalQuery:
    act: Act
    proposal: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Proposed:
    """`asked`: who may open it."""

    proposal: str
    asked: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalDeclined:
    proposal: str


def openers(tx: Transaction, body: Body) -> tuple[str, ...]:
    """Who may open a decision outside a meeting, by the terms."""
    terms = tx.terms(body.terms)
    held = (person for seat, person in tx.holders(body.id).items() if person and may_open_some(terms, seat).met)
    return tuple(dict.fromkeys(held))


def may_open_some(terms: Terms, by: str | None, way: Channel = Channel.REMOTE) -> Finding:
    """Whether a seat, or with None the secretariat, may open a decision at all."""
    kind = max(terms.classes, key=lambda name: terms.classes[name].taken_in(way))
    return may_open(terms, by=by, decision_class=kind, channel=way, reason=ASKED_LATER, consensus_tried=True)


def propose(tx: Transaction, command: Propose) -> Proposed | FieldErrors | Refusal:
    """Keep a proposal, and put it before those who may open it."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("proposal", roles_in(tx, body, command.act.person), terms)
    asked = openers(tx, body)
    if finding is None and not asked:
        allowed = may_open_some(terms, terms.chair)
        finding = not_met(terms, "nobody-to-open", "opening") if allowed.met else allowed
    if finding is not None:
        return refuse_in(tx, "proposal", finding, body=body.id)
    title, text = clean_text(command.title), clean_text(command.text, lines=True)
    amount = parse_amount(command.amount) if command.amount.strip() else 0
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "text": check_words(text, name="text", limit=TEXT_LIMIT),
        "amount": amount if isinstance(amount, Finding) else None,
    }
    if (wrong := wrong_fields(errors)) is not None:
        return wrong

    made = Proposal(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        text=text,
        amount=clean_text(command.amount),
        proposed_by=command.act.person,
        proposed_at=tx.now(),
    )
    tx.add_proposal(made)
    tx.log(body.id, "slack:decision:proposed", {"proposal": made.id, "text": tx.text(f"{title}\n{text}")})
    _tell(tx, body, made)
    receipt = {**describe_proposal(body, made), "asked": " ".join(asked)}
    notify_about_body(tx, "proposal-sent", body, made.proposed_by, made.id, data=receipt)
    return Proposed(proposal=made.id, asked=asked)


def decline(tx: Transaction, command: DeclineProposal) -> ProposalDeclined | FieldErrors | Refusal:
    """Say why no decision is opened for it; whoever proposed it hears of it."""
    found = tx.proposal(command.proposal)
    body = tx.lock_body(found.body) if found else None
    found = tx.proposal(command.proposal)
    if found is None or body is None:
        return refuse_unknown("no-such-offer")
    terms = tx.terms(body.terms)
    finding = None
    if command.act.person not in openers(tx, body):
        finding = may_open_some(terms, None)
    elif found.answered_at is not None:
        finding = not_met(terms, "proposal-answered", "opening")
    if finding is not None:
        return refuse_in(tx, "proposal", finding, body=body.id)
    reason = clean_text(command.reason, lines=True)
    if (wrong := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": wrong})
    _answer(tx, body, replace(found, reason=reason), by=command.act.person)
    return ProposalDeclined(proposal=found.id)


def take_up(tx: Transaction, ident: str, decision: Decision) -> None:
    """A decision was opened for a proposal that still waited for an answer."""
    found, body = (tx.proposal(ident) if ident else None), tx.body(decision.body)
    if found is not None and body is not None and found.answered_at is None and found.body == body.id:
        _answer(tx, body, replace(found, decision=decision.id), by=decision.opened_by, ref=decision.ref)


def _answer(tx: Transaction, body: Body, answered: Proposal, *, by: str, ref: str = "") -> None:
    said = replace(answered, answered_by=by, answered_at=tx.now())
    changes = ("decision", "reason", "answered_by", "answered_at")
    tx.update_proposal(said.id, **{name: getattr(said, name) for name in changes})
    reason = tx.text(said.reason) if said.reason else None
    tx.log(body.id, "slack:proposal:answered", {"proposal": said.id, "decision": said.decision, "reason": reason})
    _tell(tx, body, said, ref)
    told = describe_proposal(body, said, ref)
    notify_about_body(tx, "proposal-answered", body, said.proposed_by, said.id, data=told)


def _tell(tx: Transaction, body: Body, one: Proposal, ref: str = "") -> None:
    """Those who may open it get it with its buttons, and see afterwards what became of it."""
    for person in openers(tx, body):
        notify_about_body(
            tx,
            "proposal-made",
            body,
            person,
            one.id,
            data=describe_proposal(body, one, ref),
            anew=one.answered_at is not None,
        )


def describe_proposal(body: Body, one: Proposal, ref: str = "") -> dict[str, object]:
    """Return the data of a message about a proposal. `ref` is that of the vote that was started for it."""
    return {
        "proposal": one.id,
        "body": body.name,
        "title": one.title,
        "text": one.text,
        "amount": one.amount,
        "person": one.proposed_by,
        "by": one.answered_by or "",
        "reason": one.reason,
        "ref": ref,
    }


def proposal_to_open(tx: Transaction, query: ProposalQuery) -> Proposal | None:
    """A proposal as the form to open it is filled in from; None where whoever asks may not, or it is answered."""
    found = tx.proposal(query.proposal)
    body = tx.body(found.body) if found else None
    if found is None or body is None or found.answered_at is not None or query.act.person not in openers(tx, body):
        return None
    return found
