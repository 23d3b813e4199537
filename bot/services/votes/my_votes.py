"""List a person's own votes, and work out which decision a typed command refers to. Read-only."""

from dataclasses import dataclass, replace
from datetime import datetime
from difflib import get_close_matches

from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import Capacity, Choice
from bot.rules.parsing.commands import Named, decision_typed
from bot.services.checks.permissions import check_permission
from bot.services.checks.visibility import Shown
from bot.services.participants.confidentiality import decision_told
from bot.services.participants.decision_roles import offices
from bot.services.participants.viewers import find_visible_decision, list_visible_bodies
from bot.services.results.how_reached import was_agreed_without_count
from bot.services.results.withdrawals import check_still_withdrawable, explain_withdrawal, is_chairs_action
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.votes.typed_votes import is_like_a_vote
from storage.facts import Act, CastBallotFact, Decision, DecisionState, LodgedProxy, OfferState, RecordedVote
from storage.transaction import Transaction

LIMIT = 100
"""The number of a body's most recent decisions that are searched."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VotesQuery:
    """Selects the requester's own votes."""

    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class MyVote:
    """One of the reader's ballots, or a proxy that they gave to another member.

    `ended` says why it does not count, and is "" if it does. `received` says how the vote reached the person who
    recorded it, and is "" if the reader cast it.
    """

    ref: str
    title: str
    seat_title: str
    choice: Choice | None
    """None for a free proxy, whose holder chooses."""
    ballot: str
    cast_at: datetime
    zone: str
    acting: bool
    ended: str
    received: str
    carried_by: str | None = None
    """The person who holds the proxy. It is empty if no one does, and None for a vote in person."""
    on_web: bool = False
    was_agreed: bool = False
    """The ballot only stands for the room's agreement."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeantQuery:
    """A typed reference to a decision. `typed` is the text after the subcommand, entered in `channel`.

    `ended` looks for a closed decision, and `withdrawn` includes withdrawn ones. `either` prefers an open decision and
    falls back to a closed one. `waits` prefers one whose result is waiting for that event. `to` is a key of
    `PERMISSIONS` to check, so that the request can be refused before a form opens. `offered_for` is a key that
    only limits the decisions offered to choose from, for a command whose handler gives its own refusal.
    """

    act: Act
    typed: str
    channel: str
    ended: bool = False
    withdrawn: bool = False
    either: bool = False
    waits: Waiting | None = None
    to: str = ""
    offered_for: str = ""


def my_votes(tx: Transaction, query: VotesQuery) -> tuple[MyVote, ...]:
    """Return the reader's ballots, including those recorded for them, and the proxies they gave, newest first."""
    person = query.act.person
    decisions = {decision.id: decision for decision in tx.voted_on(person)}
    tx.together("decisions", list(decisions))
    received = {(vote.decision, vote.ballot): vote.received.value for vote in tx.all(RecordedVote, person=person)}
    cast = [
        _describe_ballot(tx, decisions[ballot.decision], ballot, received.get((ballot.decision, ballot.id), ""))
        for ballot in tx.ballots_by(person)
        if ballot.decision in decisions  # A motion that was removed as a slip is not listed.
    ]
    proxies = (proxy for proxy in tx.proxies_by(person) if proxy.decision in decisions and not proxy.is_withdrawal)
    carried = [_describe_proxy(tx, decisions[proxy.decision], proxy) for proxy in proxies]
    return tuple(sorted((*cast, *carried), key=lambda vote: vote.cast_at, reverse=True))


def _describe_ballot(tx: Transaction, decision: Decision, ballot: CastBallotFact, received: str) -> MyVote:
    return MyVote(
        ref=decision.ref,
        title=decision_told(tx, decision).title,
        seat_title=tx.terms_on(decision).seat(ballot.seat).shown_title,
        choice=ballot.choice,
        ballot=ballot.id,
        cast_at=ballot.cast_at,
        zone=decision.zone,
        acting=ballot.capacity is Capacity.ALTERNATE,
        ended=ballot.ended or ("withdrawn" if decision.state is DecisionState.WITHDRAWN else ""),
        received=received,
        on_web=ballot.on_web,
        was_agreed=bool(received) and was_agreed_without_count(tx, decision),
    )


def _describe_proxy(tx: Transaction, decision: Decision, proxy: LodgedProxy) -> MyVote:
    """Describe a proxy that the reader gave, as a `MyVote`."""
    ended = "" if proxy.state is OfferState.ACCEPTED else proxy.state.value
    return MyVote(
        ref=decision.ref,
        title=decision_told(tx, decision).title,
        seat_title=tx.terms_on(decision).seat(proxy.grantor).shown_title,
        choice=proxy.instruction,
        ballot=proxy.id,
        cast_at=proxy.lodged_at,
        zone=decision.zone,
        acting=False,
        ended="withdrawn" if decision.state is DecisionState.WITHDRAWN else ended,
        received="",
        carried_by=proxy.holder_person,
    )


def meant(tx: Transaction, query: MeantQuery) -> str | Refusal:
    """Return the ID of the decision that a typed command refers to, or a refusal if unclear or not permitted."""
    resolved = _resolve_decision(tx, query)
    decision = tx.decision(resolved) if query.to and isinstance(resolved, str) else None
    finding = None if decision is None else check_officer(tx, query, decision)
    return resolved if finding is None else Refusal(finding=finding)


def check_officer(tx: Transaction, query: MeantQuery, decision: Decision) -> Finding | None:
    """Return why the person's offices don't allow the act named by `query.to`, or None."""
    if query.to == "withdrawal":
        return explain_withdrawal(tx, decision, query.act.person)
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, query.act.person)
    return check_permission(query.to, roles, decision=decision, terms=terms, now=tx.now())


def _resolve_decision(tx: Transaction, query: MeantQuery) -> str | Refusal:
    """Find the decision by its reference, or else take the only candidate in the body's channel.

    Outside that channel, the person is asked to choose. Text such as "vote for" names no decision: typed text is never
    a vote, and the person is shown the buttons instead.
    """
    parsed = decision_typed(query.typed)
    if parsed != Named() and not is_like_a_vote(query.typed):
        lookups = (
            find_visible_decision(tx, ref, query.act.person, query.channel) for ref in parsed.refs or (query.typed,)
        )
        match [decision for decision in lookups if decision is not None]:
            case []:
                return _refuse_reference(
                    tx, next(iter(parsed.refs), parsed.other) or query.typed.strip()[:60], query.act.person
                )
            case [decision]:
                return decision.id
            case several:
                return refuse_unknown("which-decision", refs=tuple(decision.ref for decision in several))
    candidates = meant_here(tx, query)
    if (refusal := _ask_to_choose(tx, query, candidates)) is not None:
        return refusal
    match candidates:
        case []:
            return refuse_unknown("none-closed-here" if query.ended else "no-decision-here")
        case [decision]:
            return decision.id
        case _:
            return refuse_unknown("which-decision", refs=tuple(decision.ref for decision in candidates))


def meant_here(tx: Transaction, query: MeantQuery) -> tuple[Decision, ...]:
    """Return the candidates when no decision is named: each body's open decisions, or the last one that ended.

    In a body's channel, only that body is searched. Elsewhere, every body whose decisions the person can see is.
    """
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (channel_body,) if channel_body else list_visible_bodies(tx, Shown.DECISION, query.act.person)
    decisions = [decision for body in bodies for decision in _list_candidates(tx, body.id, query)]
    return tuple(decision_told(tx, decision) for decision in decisions)


def _list_candidates(tx: Transaction, body: str, query: MeantQuery) -> tuple[Decision, ...]:
    running = () if query.ended else tx.decisions(body=body, state=DecisionState.OPEN, limit=LIMIT)
    if not running and query.to == "withdrawal":
        closed = tx.decisions(body=body, state=DecisionState.CLOSED, limit=LIMIT)
        return tuple(row for row in closed if is_chairs_action(tx, row) and check_still_withdrawable(tx, row) is None)
    if running or not (query.ended or query.either):
        return running
    states = {DecisionState.CLOSED, *((DecisionState.WITHDRAWN,) if query.withdrawn else ())}
    ended = tuple(decision for decision in tx.decisions(body=body, limit=LIMIT) if decision.state in states)
    waiting = tuple(decision for decision in ended if decision.outcome and query.waits in decision.outcome.waiting_for)
    return (waiting or ended)[:1]


def _ask_to_choose(tx: Transaction, query: MeantQuery, candidates: tuple[Decision, ...]) -> Refusal | None:
    """Return a refusal that lists decisions to choose from, or None if no choice is needed.

    It lists the open ones if a closed one was wanted and none exists, and all candidates outside a body's channel.
    """
    running = meant_here(tx, replace(query, ended=False, either=False)) if query.ended and not candidates else ()
    if running:
        return refuse_unknown("nothing-closed-here", refs=tuple(decision.ref for decision in running))
    if candidates and tx.body_in_channel(query.channel) is None:
        return refuse_unknown("decision-elsewhere", refs=tuple(decision.ref for decision in candidates))
    return None


def _refuse_reference(tx: Transaction, typed: str, person: str) -> Refusal:
    """Refuse an unknown reference, and suggest the closest one among the decisions that the person can see."""
    bodies = list_visible_bodies(tx, Shown.DECISION, person)
    known = [decision.ref for body in bodies for decision in tx.decisions(body=body.id, limit=LIMIT)]
    return refuse_unknown("no-such-reference", typed=typed, near=next(iter(get_close_matches(typed, known, 1)), "none"))
