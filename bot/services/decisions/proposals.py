"""Let a member or secretary propose a vote between meetings. Someone who may start one does so, or declines."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING
from bot.rules.terms.parts import Terms
from bot.services.agenda.papers import CheckedFile
from bot.services.alternates.chairs_deputy import can_members_name_deputy
from bot.services.checks.fields import (
    REASON_LIMIT,
    TEXT_LIMIT,
    TITLE_LIMIT,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    describe_currency,
    get_currency,
    parse_amount,
    parse_deadline,
    wrong_fields,
)
from bot.services.checks.permissions import check_role, not_met
from bot.services.decisions.costs import fit_type_to_cost, infer_type
from bot.services.decisions.form import FIELD_OF, check_room, permitted, read_draft, store_files
from bot.services.decisions.form_data import OpenDecision
from bot.services.ledger.spending import NO_BUDGET, list_offered_budgets
from bot.services.participants.body_roles import roles_in
from bot.services.participants.confidentiality import is_form_kept_from
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import ROLE_SECRETARIAT, SECRETARIAT
from bot.services.participants.kept_out import (
    KEPT_FROM,
)
from bot.services.participants.meeting_roles import add_deputies
from bot.services.shared_writes.messages import notify_about_body, retire_closed_request
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Decision
from storage.facts.proposals import BY_MEETING, BY_URGENT_VOTE, Proposal
from storage.message_keys import make_key, name_sent_proposal
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ANSWERS = ("class", "money", "plan_line", "reason", "consulted", "confidential", KEPT_FROM)
"""The further questions about a vote. Most are asked only if it needs them."""
_SHOWN_ANSWERS = ("closes_at", "zone", "money", "type", "plan_line", "consulted")
ASKED_LATER = "-"
"""A placeholder for a required reason that the form has not asked for yet."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Propose:
    act: Act
    body: str
    title: str
    text: str
    files: tuple[CheckedFile, ...] = ()
    amount: str = ""
    is_urgent: bool = False
    budget: str = ""
    date: str = ""
    time: str = ""
    """The deadline, in the proposer's time zone. Without a date, it is set when the vote starts."""
    answers: Mapping[str, str] | None = None
    """The values of the fields in `ANSWERS`. If it is None, they and the deadline are checked when the vote starts."""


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
    """The stored proposal. `asked` lists the people who may start the vote."""

    proposal: str
    asked: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProposalDeclined:
    proposal: str


def openers(tx: Transaction, body: Body, answers: Mapping[str, object] | None = None) -> tuple[str, ...]:
    """Return the members, secretaries and deputies whom the terms allow to start a vote between meetings.

    With a proposal's `answers`, leave out any secretary whom it is kept from.
    """
    terms = tx.terms(body.terms)
    people = (person for seat, person in tx.holders(body.id).items() if person and may_open_some(terms, seat).met)
    secretaries = tx.officers(body.id, SECRETARIAT) if may_open_some(terms, ROLE_SECRETARIAT).met else ()
    readers = (person for person in secretaries if not is_form_kept_from(tx, body.id, answers, person))
    return tuple(dict.fromkeys((*add_deputies(tx, body.id, terms, people), *readers)))


def may_open_some(terms: Terms, by: str | None, way: Channel = Channel.REMOTE, *, chair_away: bool = False) -> Finding:
    """Check whether a seat (or the secretariat, if `by` is None) may open any decision in the channel `way`."""
    kind = max(terms.classes, key=lambda name: terms.classes[name].taken_in(way))
    return may_open(
        terms, by=by, decision_class=kind, channel=way, reason=ASKED_LATER, consensus_tried=True, chair_away=chair_away
    )


def propose(tx: Transaction, command: Propose) -> Proposed | FieldErrors | Refusal:
    """Store a member's proposal, and send it to the people who may start a vote on it."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("proposal", roles_in(tx, body, command.act.person), terms)
    recipients = openers(tx, body, command.answers)
    if finding is None and not recipients:
        allowed = may_open_some(terms, terms.chair)
        finding = not_met(terms, "nobody-to-open", "opening") if allowed.met else allowed
    if finding is not None:
        return refuse_in(tx, "proposal", finding, body=body.id)
    proposal = _read_proposal(tx, body, command)
    if not isinstance(proposal, FieldErrors):
        proposal = _add_answers(tx, body, proposal, command, recipients[0])
    if isinstance(proposal, FieldErrors):
        return proposal
    proposal = replace(proposal, uploads=" ".join(store_files(tx, body.id, command.files)) or None)
    title, text = proposal.title, proposal.text
    tx.add(proposal)
    tx.log(body.id, "slack:decision:proposed", {"proposal": proposal.id, "text": tx.text(f"{title}\n{text}")})
    _notify_openers(tx, body, proposal)
    _send_receipt(tx, body, proposal, recipients, are_away=find_away(tx, body.id).issuperset(recipients))
    return Proposed(proposal=proposal.id, asked=recipients)


def _read_proposal(tx: Transaction, body: Body, command: Propose) -> Proposal | FieldErrors:
    title, text = clean_text(command.title), clean_text(command.text, lines=True)
    amount = parse_amount(command.amount, tx.terms(body.terms).currency) if command.amount.strip() else 0
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "text": check_words(text, name="text", limit=TEXT_LIMIT),
        "amount": amount if isinstance(amount, Finding) else None,
    }
    if (invalid := wrong_fields(errors) or check_room(len(command.files))) is not None:
        return invalid

    offered = {NO_BUDGET, *(budget.id for budget in list_offered_budgets(tx, body))}
    return Proposal(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        title=title,
        text=text,
        amount=clean_text(command.amount),
        proposed_by=command.act.person,
        proposed_at=tx.now(),
        route=BY_URGENT_VOTE if command.is_urgent else None,
        budget=command.budget if amount and command.budget in offered else None,
    )


def _add_answers(
    tx: Transaction, body: Body, proposal: Proposal, command: Propose, opener: str
) -> Proposal | FieldErrors:
    """Add the deadline and the further answers, once they pass the checks that starting the vote now would make."""
    if command.answers is None:
        return proposal
    terms, now = tx.terms(body.terms), tx.now()
    answers = {name: clean_text(command.answers.get(name, ""), lines=True) for name in ANSWERS}
    form = build_opening(terms, replace(proposal, form=answers), replace(command.act, person=opener))
    form = replace(form, date=command.date, time=command.time, zone=terms.time_zone)
    draft = read_draft(tx, body, form, now)
    errors = dict(draft.errors) if isinstance(draft, FieldErrors) else {}
    if not (command.date or command.time):
        errors.pop("date", None)
    if not errors and (finding := permitted(tx, body, form)).code in FIELD_OF:
        errors[FIELD_OF[finding.code]] = finding
    if errors:
        return FieldErrors(errors=errors)
    if command.date and isinstance(deadline := parse_deadline(command.date, command.time, form.zone), Deadline):
        answers |= {"closes_at": deadline.instant.isoformat(), "zone": terms.time_zone}
    if answers["class"]:
        answers["type"] = terms.classes[answers["class"]].title
    return replace(proposal, form={name: value for name, value in answers.items() if value})


def build_opening(terms: Terms, proposal: Proposal, act: Act) -> OpenDecision:
    """Return the form that starts a proposal's vote as it was proposed, without its deadline."""
    money = proposal.get_answer("money")
    return OpenDecision(
        act=act,
        body=proposal.body,
        title=proposal.title,
        text=proposal.text,
        decision_class=fit_type_to_cost(terms, Channel.REMOTE, proposal.get_answer("class"), proposal.amount, money)
        or infer_type(terms, Channel.REMOTE, proposal.amount, money),
        amount=proposal.amount,
        budget=proposal.budget or "",
        money=money,
        plan_line=proposal.get_answer("plan_line"),
        reason=proposal.get_answer("reason"),
        consulted=proposal.get_answer("consulted"),
        confidential=proposal.get_answer("confidential"),
        kept_from=tuple(filter(None, proposal.get_answer(KEPT_FROM).split(","))),
        proposal=proposal.id,
        can_ask=True,
    )


def _send_receipt(tx: Transaction, body: Body, proposal: Proposal, asked: Sequence[str], *, are_away: bool) -> None:
    """A receipt that warns of an absence has its own key, so that it is sent once and notifies the proposer."""
    receipt = {
        **describe_proposal(body, proposal, currency=get_currency(tx, body.id)),
        "asked": " ".join(asked),
        "away": are_away,
        **({"can_name_deputy": True} if are_away and can_members_name_deputy(tx, body) else {}),
    }
    about = name_sent_proposal(proposal.id, are_away=are_away)
    notify_about_body(tx, "proposal-sent", body, proposal.proposed_by, about, data=receipt)


def warn_proposers(tx: Transaction, body_id: str) -> None:
    """Tell those with an unanswered proposal if everyone who could start its vote is now away."""
    proposals = [proposal for proposal in tx.proposals_open(body_id) if proposal.route != BY_MEETING]
    if not proposals or (body := tx.body(body_id)) is None:
        return
    for proposal in proposals:
        asked = openers(tx, body, proposal.form)
        if asked and find_away(tx, body.id).issuperset(asked):
            _send_receipt(tx, body, proposal, asked, are_away=True)


def decline(tx: Transaction, command: DeclineProposal) -> ProposalDeclined | FieldErrors | Refusal:
    """Decline a member's proposal with a reason, and notify the proposer."""
    proposal = _find_vote_proposal(tx, command.proposal)
    body = tx.lock_body(proposal.body) if proposal else None
    proposal = _find_vote_proposal(tx, command.proposal)
    if proposal is None or body is None:
        return refuse_unknown("no-such-offer")
    terms = tx.terms(body.terms)
    finding = None
    # If no one can start it, it is the secretaries' task.
    if command.act.person not in (openers(tx, body, proposal.form) or tx.officers(body.id, SECRETARIAT)):
        finding = may_open_some(terms, None)
    elif proposal.answered_at is not None:
        finding = not_met(terms, "proposal-answered", "opening")
    if finding is not None:
        return refuse_in(tx, "proposal", finding, body=body.id)
    reason = clean_text(command.reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": problem})
    _answer(tx, body, replace(proposal, reason=reason), by=command.act.person)
    return ProposalDeclined(proposal=proposal.id)


def withdraw_proposal(tx: Transaction, command: ProposalQuery) -> ProposalDeclined | Refusal:
    """Let the proposer take back a proposal that has not been answered."""
    stored = _find_vote_proposal(tx, command.proposal)
    if stored is None or (body := tx.lock_body(stored.body)) is None:
        return refuse_unknown("no-such-offer")
    proposal = tx.get(Proposal, stored.id) or stored
    if (finding := check_can_withdraw(tx, body, proposal)) is not None:
        return refuse_in(tx, "proposal", finding, body=body.id)
    _answer(tx, body, proposal, by=command.act.person)
    return ProposalDeclined(proposal=proposal.id)


def check_can_withdraw(tx: Transaction, body: Body, proposal: Proposal) -> Finding | None:
    if proposal.proposed_by != tx.act.person:
        return Finding(code="not-the-proposer", met=False, reading="state")
    return check_unanswered(tx, body.id, proposal.id)


def check_unanswered(tx: Transaction, body: str, ident: str) -> Finding | None:
    """Lock the body, and return a finding if this proposal is answered or its vote already awaits seconders."""
    if not ident:
        return None
    tx.lock_body(body)
    proposal = tx.get(Proposal, ident)
    is_waiting = any(petition.form and petition.form.get("proposal") == ident for petition in tx.petitions_open(body))
    if is_waiting or (proposal is not None and proposal.answered_at is not None):
        return Finding(code="proposal-answered", met=False, reading="state")
    return None


def take_up(tx: Transaction, ident: str, decision: Decision) -> None:
    """Mark the proposal with ID `ident` as taken up by a new decision, if it is still unanswered."""
    proposal, body = (_find_vote_proposal(tx, ident) if ident else None), tx.body(decision.body)
    if proposal is not None and body is not None and proposal.answered_at is None and proposal.body == body.id:
        _answer(tx, body, replace(proposal, decision=decision.id), by=decision.opened_by, vote=decision)


def _find_vote_proposal(tx: Transaction, ident: str) -> Proposal | None:
    proposal = tx.get(Proposal, ident)
    return None if proposal is None or proposal.route == BY_MEETING else proposal


def store_answer(tx: Transaction, answered: Proposal, *, by: str, **logged: str) -> Proposal:
    """Store and log the answer to a proposal for a vote or a meeting."""
    proposal = replace(answered, answered_by=by, answered_at=tx.now())
    changes = ("decision", "reason", "answered_by", "answered_at")
    tx.update(Proposal, proposal.id, **{name: getattr(proposal, name) for name in changes})
    reason = tx.text(proposal.reason) if proposal.reason else None
    data = {"proposal": proposal.id, "decision": proposal.decision, "reason": reason, **logged}
    tx.log(proposal.body, "slack:proposal:answered", data)
    return proposal


def _answer(tx: Transaction, body: Body, answered: Proposal, *, by: str, vote: Decision | None = None) -> None:
    proposal, ref = store_answer(tx, answered, by=by), vote.ref if vote else ""
    is_confidential = bool(proposal.get_answer("confidential")) if vote is None else vote.confidential is not None
    _notify_openers(tx, body, proposal, ref)
    data = describe_proposal(body, proposal, ref, get_currency(tx, body.id)) | {"confidential": is_confidential}
    if not proposal.is_withdrawn:
        notify_about_body(tx, "proposal-answered", body, proposal.proposed_by, proposal.id, data=data)
    changes = {name: value for name, value in data.items() if name in ("by", "withdrawn", "confidential")}
    for are_away in (False, True):  # A receipt loses its button, and may need to hide its title.
        about = name_sent_proposal(proposal.id, are_away=are_away)
        if (receipt := tx.message(make_key("proposal-sent", about, proposal.proposed_by))) is not None:
            notify_about_body(tx, "proposal-sent", body, receipt.to, about, data={**receipt.data, **changes}, anew=True)


def _notify_openers(tx: Transaction, body: Body, proposal: Proposal, ref: str = "") -> None:
    """Send a proposal to the people who may start a vote on it, or update their messages once it is answered."""
    for person in openers(tx, body, proposal.form):
        notify_about_body(
            tx,
            "proposal-made",
            body,
            person,
            proposal.id,
            data=describe_proposal(body, proposal, ref, get_currency(tx, body.id)),
            anew=proposal.answered_at is not None,
        )


def reassign_proposals(tx: Transaction, body_id: str, person: str) -> None:
    """After a person's roles change, send them the open proposals that they can now answer, or remove their buttons."""
    proposals = [proposal for proposal in tx.proposals_open(body_id) if proposal.route != BY_MEETING]
    if not proposals or (body := tx.body(body_id)) is None:
        return
    for proposal in proposals:
        can_answer = person in openers(tx, body, proposal.form)
        if can_answer:
            retire_closed_request(tx, "proposal-made", proposal.id, person, flag="moved")
        if can_answer or tx.posted_at(make_key("proposal-made", proposal.id, person)):
            data = describe_proposal(body, proposal, currency=get_currency(tx, body.id)) | {"moved": not can_answer}
            notify_about_body(tx, "proposal-made", body, person, proposal.id, data=data, anew=True)


def describe_proposal(body: Body, one: Proposal, ref: str = "", currency: str = STERLING) -> dict[str, object]:
    """Return the data of a message about a proposal. `ref` is that of the vote that was started for it."""
    return {
        "proposal": one.id,
        "body": body.name,
        "title": one.title,
        "text": one.text,
        "amount": one.amount,
        **describe_currency(currency),
        "has_papers": bool(one.uploads),
        "person": one.proposed_by,
        "by": one.answered_by or "",
        "reason": one.reason,
        "ref": ref,
        "urgent": one.route == BY_URGENT_VOTE,
        **({"withdrawn": True} if one.is_withdrawn else {}),
        **{name: one.get_answer(name) for name in _SHOWN_ANSWERS if one.get_answer(name)},
        **({"confidential": True, "secrecy": secrecy} if (secrecy := one.get_answer("confidential")) else {}),
        **({"why": why} if (why := one.get_answer("reason")) else {}),
    }


def proposal_to_open(tx: Transaction, query: ProposalQuery) -> Proposal | None:
    """Return a proposal to prefill the vote form, or None if it is answered or the requester may not open it."""
    proposal = _find_vote_proposal(tx, query.proposal)
    body = tx.body(proposal.body) if proposal else None
    if (
        proposal is None
        or body is None
        or proposal.answered_at is not None
        or query.act.person not in openers(tx, body, proposal.form)
    ):
        return None
    return proposal
