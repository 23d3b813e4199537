"""Record what members say on a decision besides their votes: comments, positions, views and limits of authority."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel, Choice
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_timing, not_met
from bot.services.participants.confidentiality import can_read_in_confidence
from bot.services.participants.decision_roles import Right, check_alternate_confirmed, right_to_vote
from bot.services.participants.presiding import presider
from bot.services.participants.recusals import is_barred_from_speaking, recusals_on
from bot.services.participants.viewers import get_viewer_roles
from bot.services.shared_writes.messages import announce, list_deputies, list_members, notify
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision, DecisionState, MinutesState, Said, Statement
from storage.facts.stating import Comment
from storage.queries.inbox import service_result
from storage.transaction import Transaction

WORDS_LIMIT = 1000

COMMENT = "comment"
"""The kind of message that carries a comment."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LackAuthority:
    """A statement that the member lacks authority to agree. If `lacks` is False, that statement is withdrawn."""

    act: Act
    decision: str
    lacks: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class StatePosition:
    """An organisation's written position, given in advance. An empty `organisation` means the seat's own."""

    act: Act
    decision: str
    choice: Choice
    words: str = ""
    organisation: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareViews:
    act: Act
    decision: str
    words: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Stated:
    """The recorded statement. `statement` is its ID, or "" if an earlier one was withdrawn."""

    statement: str
    decision: str
    ref: str
    seat: str
    kind: Said


def lack_authority(tx: Transaction, command: LackAuthority) -> Stated | Refusal:
    """Record or withdraw a member's statement that they lack authority to agree, which can defer the matter."""
    admitted = speaker(tx, command.decision, "authority")
    if isinstance(admitted, Refusal):
        return admitted
    decision, terms, right = admitted
    existing = _list_statements(tx, decision, [Said.LACKS_AUTHORITY], right.seat)
    finding = _check_may_defer(tx, decision, terms, right)
    if finding is None and not command.lacks and not existing:
        finding = not_met(terms, "nothing-to-take-back", "deferral", seat=right.seat)
    if finding is not None:
        return refuse(tx, "authority", finding, decision)
    if not command.lacks:
        _end_statements(tx, existing, "taken-back")
        data = {"statement": existing[0].id, "seat": right.seat}
        tx.log(decision.body, "slack:authority:given", data, decision=decision.id)
        return Stated(statement="", decision=decision.id, ref=decision.ref, seat=right.seat, kind=Said.LACKS_AUTHORITY)
    return state(tx, decision, statement_of(tx, decision, right, Said.LACKS_AUTHORITY, ""))


def state_position(tx: Transaction, command: StatePosition) -> Stated | Refusal | FieldErrors:
    """Record an organisation's written position. It is shown, but counts as neither attendance nor a vote."""
    admitted = speaker(tx, command.decision, "position")
    if isinstance(admitted, Refusal):
        return admitted
    decision, terms, right = admitted
    unconfirmed = check_alternate_confirmed(tx, decision, terms, right, command.act.person)
    organisation = unconfirmed or _choose_organisation(terms, right.seat, command.organisation)
    if isinstance(organisation, Finding):
        return refuse(tx, "position", organisation, decision)
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=WORDS_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"words": problem})
    statement = statement_of(tx, decision, right, Said.POSITION, words)
    return state(tx, decision, replace(statement, choice=command.choice, organisation=organisation))


def share_views(tx: Transaction, command: ShareViews) -> Stated | Refusal | FieldErrors:
    """Share a member's views with the chair and members in advance. They count as neither attendance nor a vote."""
    admitted = speaker(tx, command.decision, "view")
    if isinstance(admitted, Refusal):
        return admitted
    decision, _, right = admitted
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"words": problem})
    return state(tx, decision, statement_of(tx, decision, right, Said.VIEW, words))


def speaker(tx: Transaction, ident: str, act: str) -> tuple[Decision, Terms, Right] | Refusal:
    """Lock the decision with ID `ident`, and check that the actor may make the statement `act` on it now.

    Return the decision, its terms and the actor's right to speak for a seat, or else a refusal.
    """
    decision = tx.lock_decision(ident, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    right = right_to_vote(tx, decision, terms, tx.act.person, None)
    if isinstance(right, Finding):
        return refuse(tx, act, right, decision)
    if (late := check_timing(act, decision, now)) is not None:
        return refuse(tx, act, late, decision)
    if decision.state is not DecisionState.OPEN and not get_viewer_roles(tx, decision.body, tx.act.person):
        return refuse(tx, act, not_met(terms, "not-with-this-body", "membership"), decision)
    if is_barred_from_speaking(tx, decision.id, right.seat, tx.act.person, acting=right.capacity is Capacity.ALTERNATE):
        return refuse(tx, act, not_met(terms, "ruled-to-leave", "conflicts", seat=right.seat), decision)
    return decision, terms, right


def _check_may_defer(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    seat, acting = right.seat, right.capacity is Capacity.ALTERNATE
    if terms.deferral is None:
        return not_met(terms, "no-deferral", "membership")
    if seat not in terms.voters:
        return not_met(terms, "not-a-voting-member", "membership")
    if seat in recusals_on(tx, decision.id).barred({seat: tx.act.person}, acting=acting):
        return not_met(terms, "recused", "conflicts", by=seat)
    return check_alternate_confirmed(tx, decision, terms, right, tx.act.person)


def _choose_organisation(terms: Terms, seat: str, named: str) -> str | Finding:
    """Return the organisation for which a seat states a position, or the reason why it cannot state one."""
    if terms.absence is None:
        return not_met(terms, "no-position-wanted", "membership")
    speaks_for = terms.seat(seat).organisations
    if not speaks_for:
        return not_met(terms, "no-organisation", "absence", seat=seat)
    if named and named not in speaks_for:
        return not_met(terms, "organisation-unknown", "absence", organisation=named, seat=seat)
    return named or speaks_for[0]


def statement_of(tx: Transaction, decision: Decision, right: Right, kind: Said, words: str) -> Statement:
    """Build a statement by the actor, for the seat in `right`, without storing it."""
    return Statement(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=right.seat,
        person=tx.act.person,
        capacity=right.capacity,
        kind=kind,
        words=words,
        at=tx.now(),
    )


def _list_statements(tx: Transaction, decision: Decision, kinds: Iterable[Said], seat: str) -> tuple[Statement, ...]:
    return tuple(entry for entry in tx.statements(decision.id) if entry.seat == seat and entry.kind in kinds)


def _end_statements(tx: Transaction, statements: Iterable[Statement], why: str) -> None:
    for statement in statements:
        tx.update(Statement, statement.id, ended=why)


def state(tx: Transaction, decision: Decision, statement: Statement) -> Stated:
    """Store a statement in place of any earlier one of its kind, and notify its author and the chair."""
    superseded = [
        entry
        for entry in tx.statements(decision.id)
        if entry.kind is statement.kind
        and (entry.organisation == statement.organisation if statement.organisation else entry.seat == statement.seat)
    ]
    _end_statements(tx, superseded, "superseded")
    tx.add(statement)
    facts = {"statement": statement.id, "seat": statement.seat, "capacity": statement.capacity.value}
    logged_text = tx.text(statement.words) if statement.words else None
    data = {**facts, "kind": statement.kind.value, "organisation": statement.organisation}
    choice = tx.text(statement.choice.value) if statement.choice else None
    tx.log(
        decision.body, "slack:statement:made", {**data, "choice": choice, "words": logged_text}, decision=decision.id
    )
    facts["kind"] = statement.kind.value
    notify(tx, "statement-receipt", decision, statement.person, statement.id, data=facts)
    presiding = presider(tx, decision, tx.terms_on(decision))
    if presiding is not None and presiding.person != statement.person:
        notify(tx, "statement-shared", decision, presiding.person, statement.id, data=facts)
    return Stated(
        statement=statement.id,
        decision=decision.id,
        ref=decision.ref,
        seat=statement.seat,
        kind=statement.kind,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class AddComment:
    """`is_confidential` means that the form promised confidence, which holds even if the vote is public by now."""

    act: Act
    decision: str
    words: str
    is_confidential: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Commented:
    comment: str
    is_confidential: bool


def add_comment(tx: Transaction, command: AddComment) -> Commented | Refusal | FieldErrors:
    """Store a comment by anyone who may speak on an open vote. It counts as neither attendance nor a vote."""
    admitted = speaker(tx, command.decision, "comment")
    if isinstance(admitted, Refusal):
        return admitted
    decision, _, right = admitted
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"words": problem})
    comment = Comment(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=right.seat,
        person=tx.act.person,
        words=words,
        is_confidential=command.is_confidential or decision.confidential is not None,
        at=tx.now(),
    )
    tx.add(comment)
    tx.log(decision.body, "slack:comment:made", {"comment": comment.id, "seat": comment.seat}, decision=decision.id)
    _send(tx, decision, comment)
    return Commented(comment=comment.id, is_confidential=comment.is_confidential)


def _send(tx: Transaction, decision: Decision, comment: Comment) -> None:
    data = {"comment": comment.id, "author": comment.person}  # Erasing the author finds the message by this.
    proposer = _find_proposer(tx, decision)
    if not comment.is_confidential:
        announce(tx, COMMENT, decision, data, about=comment.id)
        if proposer and proposer != comment.person and can_read_in_confidence(tx, decision, proposer):
            notify(tx, COMMENT, decision, proposer, comment.id, data=data)  # A reply in the thread alerts no one.
        return
    for person in dict.fromkeys((*list_members(tx, decision.body), *list_deputies(tx, decision), proposer)):
        if person and person != comment.person and can_read_in_confidence(tx, decision, person):
            notify(tx, COMMENT, decision, person, comment.id, data=data)


def _find_proposer(tx: Transaction, decision: Decision) -> str:
    """Return who wrote the proposal, or "" for a motion, whose proposer is in the room."""
    if decision.channel is Channel.MEETING:
        return ""
    proposal = tx.proposal_behind(decision.id)
    return proposal.proposed_by if proposal else decision.opened_by


@dataclass(frozen=True, slots=True, kw_only=True)
class NeedApproval:
    act: Act
    decision: str


def need_approval(tx: Transaction, command: NeedApproval) -> Stated | Refusal:
    """Record that the actor's organisation must still approve the decision. This does not change the result.

    A meeting may agree without a vote, so for its decisions this is allowed until the minutes are approved.
    """
    admitted = speaker(tx, command.decision, "approval")
    if isinstance(admitted, Refusal):
        return admitted
    decision, terms, right = admitted
    if (finding := _check_approval_allowed(tx, decision, terms)) is not None:
        return refuse(tx, "approval", finding, decision)
    return state(tx, decision, statement_of(tx, decision, right, Said.LACKS_AUTHORITY, ""))


def _check_approval_allowed(tx: Transaction, decision: Decision, terms: Terms) -> Finding | None:
    if terms.approval is None:
        return not_met(terms, "no-approval-wanted", "membership")
    if decision.state is not DecisionState.CLOSED:
        return None
    tabled = tx.tabled(decision.id)
    sitting = tx.sitting(tabled.meeting) if tabled is not None else None
    is_unapproved = sitting is not None and sitting.minutes is not MinutesState.APPROVED
    return None if is_unapproved else not_met(terms, "approval-too-late", "approval", ref=decision.ref)
