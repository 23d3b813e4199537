"""One's own votes with their receipts, and which decision somebody means by what they type. Writes nothing."""

from __future__ import annotations

from dataclasses import dataclass, replace
from difflib import get_close_matches
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.rules.parsing.references import Named, decision_typed
from bot.services.common.looking import find_visible_decision, list_visible_bodies
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse_unknown
from bot.services.common.visibility import Shown
from bot.services.people.confidence import decision_told
from bot.services.people.on_decision import offices
from bot.services.record.rules_input import load_facts
from bot.services.record.withdrawals import check_withdrawal
from bot.services.votes.typed_votes import is_like_a_vote
from storage.facts import Act, DecisionState, OfferState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Waiting
    from storage.facts import CastBallotFact, Decision, LodgedProxy
    from storage.transaction import Transaction

LIMIT = 100
"""The newest decisions of a body among which somebody's words are looked for."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VotesQuery:
    """The votes of whoever asks."""

    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class MyVote:
    """One ballot of the reader's, or a vote that another member carries. `ended` "": it counts.

    `received` "": cast by the reader.
    """

    ref: str
    title: str
    seat_title: str
    choice: Choice | None
    """None: as the holder of the proxy chooses."""
    ballot: str
    cast_at: datetime
    zone: str
    acting: bool
    ended: str
    received: str
    carried_by: str = ""
    """Who carries it as a proxy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeantQuery:
    """`typed`: what stands after the sub-verb; `channel`: where it was typed.

    `ended`: one that has closed is meant; `withdrawn`: or was withdrawn; `either`: one that is open, else one closed.
    `waits`: rather one whose result waits for this. `to`: what is to be done with it, where that needs an office (an
    act of `authority`): refused before a form opens.
    """

    act: Act
    typed: str
    channel: str
    ended: bool = False
    withdrawn: bool = False
    either: bool = False
    waits: Waiting | None = None
    to: str = ""


def my_votes(tx: Transaction, query: VotesQuery) -> tuple[MyVote, ...]:
    """Every ballot that the reader cast or that was taken down for them, and every proxy given; the latest first."""
    person = query.act.person
    decisions = {one.id: one for one in tx.voted_on(person)}
    taken_down = {(one.decision, one.ballot): one.received.value for one in tx.recorded_for(person)}
    cast = [
        _of(tx, decisions[one.decision], one, taken_down.get((one.decision, one.id), ""))
        for one in tx.ballots_by(person)
    ]
    carried = [_carried(tx, decisions[one.decision], one) for one in tx.proxies_by(person)]
    return tuple(sorted((*cast, *carried), key=lambda vote: vote.cast_at, reverse=True))


def _of(tx: Transaction, decision: Decision, ballot: CastBallotFact, received: str) -> MyVote:
    return MyVote(
        ref=decision.ref,
        title=decision_told(tx, decision).title,
        seat_title=tx.terms_on(decision).seat(ballot.seat).title,
        choice=ballot.choice,
        ballot=ballot.id,
        cast_at=ballot.cast_at,
        zone=decision.zone,
        acting=ballot.capacity is Capacity.ALTERNATE,
        ended=ballot.ended or ("withdrawn" if decision.state is DecisionState.WITHDRAWN else ""),
        received=received,
    )


def _carried(tx: Transaction, decision: Decision, proxy: LodgedProxy) -> MyVote:
    """A vote that another member carries."""
    ended = "" if proxy.state is OfferState.ACCEPTED else proxy.state.value
    return MyVote(
        ref=decision.ref,
        title=decision_told(tx, decision).title,
        seat_title=tx.terms_on(decision).seat(proxy.grantor).title,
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
    """The id of the decision that is meant, if whoever asks may do with it what they want to."""
    found = _meant(tx, query)
    decision = tx.decision(found) if query.to and isinstance(found, str) else None
    if decision is None:
        return found
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, query.act.person)
    if query.to == "withdrawal":
        finding = check_withdrawal(tx, load_facts(tx, decision), terms, query.act.person, roles)
    else:
        finding = check_permission(query.to, roles, decision=decision, terms=terms, now=tx.now())
    return found if finding is None else Refusal(finding=finding)


def _meant(tx: Transaction, query: MeantQuery) -> str | Refusal:
    """By its reference, else the only one in the channel of its body; whoever types elsewhere is asked which.

    "vote for" names none: nothing typed is a vote, and whoever types it is shown the buttons.
    """
    said = decision_typed(query.typed)
    if said != Named() and not is_like_a_vote(query.typed):
        asked = (find_visible_decision(tx, one, query.act.person, query.channel) for one in said.refs or (query.typed,))
        match [one for one in asked if one is not None]:
            case []:
                return _no_such(tx, next(iter(said.refs), said.other) or query.typed.strip()[:60], query.act.person)
            case [one]:
                return one.id
            case several:
                return refuse_unknown("which-decision", refs=tuple(one.ref for one in several))
    found = meant_here(tx, query)
    if (to_choose := _to_choose(tx, query, found)) is not None:
        return to_choose
    match found:
        case []:
            return refuse_unknown("none-closed-here" if query.ended else "no-decision-here")
        case [one]:
            return one.id
        case _:
            return refuse_unknown("which-decision", refs=tuple(one.ref for one in found))


def meant_here(tx: Transaction, query: MeantQuery) -> tuple[Decision, ...]:
    """The decisions that could be meant where none is named: of each body all that are open, or the last that ended.

    That is the body whose channel it is; elsewhere any in which the person may know of its decisions.
    """
    here = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (here,) if here else list_visible_bodies(tx, Shown.DECISION, query.act.person)
    found = [one for body in bodies for one in _of_body(tx, body.id, query)]
    return tuple(decision_told(tx, one) for one in found)


def _of_body(tx: Transaction, body: str, query: MeantQuery) -> tuple[Decision, ...]:
    running = () if query.ended else tx.decisions(body=body, state=DecisionState.OPEN, limit=LIMIT)
    if running or not (query.ended or query.either):
        return running
    states = {DecisionState.CLOSED, *((DecisionState.WITHDRAWN,) if query.withdrawn else ())}
    over = tuple(one for one in tx.decisions(body=body, limit=LIMIT) if one.state in states)
    waiting = tuple(one for one in over if one.outcome and query.waits in one.outcome.waiting_for)
    return (waiting or over)[:1]


def _to_choose(tx: Transaction, query: MeantQuery, found: tuple[Decision, ...]) -> Refusal | None:
    """Where one must be chosen: what is open, if none has closed; or any, if it is typed outside a body's channel."""
    running = meant_here(tx, replace(query, ended=False, either=False)) if query.ended and not found else ()
    if running:
        return refuse_unknown("nothing-closed-here", refs=tuple(one.ref for one in running))
    if found and tx.body_in_channel(query.channel) is None:
        return refuse_unknown("decision-elsewhere", refs=tuple(one.ref for one in found))
    return None


def _no_such(tx: Transaction, typed: str, person: str) -> Refusal:
    """That no decision is called so, with the reference most like it among those that the person may know of."""
    bodies = list_visible_bodies(tx, Shown.DECISION, person)
    known = [one.ref for body in bodies for one in tx.decisions(body=body.id, limit=LIMIT)]
    return refuse_unknown("no-such-reference", typed=typed, near=next(iter(get_close_matches(typed, known, 1)), "none"))
