"""Look up and search decisions: one decision, the register, what awaits a reader and what they may open."""

from __future__ import annotations

import unicodedata
from dataclasses import dataclass
from datetime import UTC, timedelta
from typing import TYPE_CHECKING

from bot.rules.conduct.periods import earliest_close, latest_close, open_for, usual_close, voting_begins
from bot.rules.facts.record import Channel
from bot.services.common.batch_reads import read_decisions
from bot.services.common.looking import find_visible_decision
from bot.services.decisions.form import actors, zone_of
from bot.services.decisions.proposal import OpeningBrief
from bot.services.decisions.proposals import may_open_some
from bot.services.decisions.vote_reminders import reminder_times
from bot.services.people.confidence import decision_told
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.read_models.decision import DecisionBrief, RegisterLine
from bot.services.read_models.decision_for_reader import brief_of
from bot.services.record.budgets import budgets_now
from bot.services.record.disputes import dispute_on
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from bot.services.record.spending import with_cost
from bot.terms.bank_holidays import bank_holidays
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.rules.facts.findings import Finding, Outcome
    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

LIMIT = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class BriefQuery:
    """`decision`: an id or a reference; `reader`: for whom, None for everybody; `outlook`: reckon how it stands.

    `channel`: where it is asked. `names`: with the names of those in the seats, for a form. `owed`: for a message that
    is owed to the reader, whatever they are to the body by now.
    """

    act: Act
    decision: str
    reader: str | None = None
    channel: str = ""
    outlook: bool = True
    names: bool = False
    owed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterQuery:
    """Asks for the decisions of the body that meets in `channel`, or else of all the bodies of whoever asks."""

    act: Act
    channel: str = ""
    limit: int = LIMIT
    words: str = ""
    """Only those in which all these words stand."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodiesQuery:
    """The body `body`, the one that meets in `channel`, or else all the bodies of whoever asks.

    `way`: how the decision is to be taken there.
    """

    act: Act
    channel: str = ""
    body: str = ""
    way: Channel = Channel.REMOTE


@dataclass(frozen=True, slots=True, kw_only=True)
class MomentsQuery:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class Moment:
    """A moment ahead at which something happens by itself."""

    id: str
    label: str
    at: datetime


def brief(tx: Transaction, query: BriefQuery) -> DecisionBrief | None:
    """A decision as the reader may see it; None where there is none, or none for whoever asks."""
    decision = find_visible_decision(tx, query.decision, "" if query.owed else query.act.person, query.channel)
    return (
        None
        if decision is None
        else brief_of(tx, decision, query.reader, tx.now(), reckon=query.outlook, names=query.names)
    )


def register(tx: Transaction, query: RegisterQuery) -> tuple[RegisterLine, ...]:
    """Decisions with what became of them, newest first."""
    bodies = _asked(tx, query)
    if not query.words.strip():
        return register_lines(tx, bodies, None, query.limit)
    found = decisions_with(tx, [body.id for body in bodies], query.words, query.limit)
    return _lines(tx, bodies, found)


def bodies_to_open_in(tx: Transaction, query: BodiesQuery) -> tuple[OpeningBrief, ...]:
    """The bodies whose terms let whoever asks open such a decision; where none does, one with its refusal."""
    here = body_asked(tx, query.body, query.channel)
    asked = (here,) if here else bodies_of(tx, query.act.person)
    found = [_opening(tx, body, query.act.person, query.way) for body in asked]
    found.sort(key=lambda one: one.body.key)
    return tuple(one for one in found if one.may_open.met) or tuple(found[:1])


def moments(tx: Transaction, query: MomentsQuery) -> tuple[Moment, ...]:  # noqa: ARG001 - every query takes one
    """The moments ahead at which something happens by itself, soonest first; a rehearsal goes to them."""
    now = tx.now()
    coming: list[Moment] = []
    running, bodies = tx.decisions(state=DecisionState.OPEN, limit=LIMIT), tx.bodies()
    for decision in running:
        of = f" ({decision.ref})" if len(running) > 1 else ""
        for slot, at in reminder_times(tx.terms_on(decision), decision):
            coming.append(Moment(id=f"{decision.id}:{slot}", label=f"To the reminder{of}", at=at))
        if decision.closes_at is not None:
            coming.append(Moment(id=f"{decision.id}:close", label=f"To the deadline{of}", at=decision.closes_at))
    for body in bodies:
        of = f" ({body.key})" if len(bodies) > 1 else ""
        ahead = tx.meetings(body.id, after=now)
        coming += [Moment(id=m.id, label=f"To the next meeting{of}", at=m.held_at) for m in ahead[:1]]
    return tuple(sorted((m for m in coming if m.at > now), key=lambda m: (m.at, m.id)))


def outcome_of(tx: Transaction, decision: Decision) -> Outcome | None:
    """The outcome as it is now; what waits for nothing is as it was announced."""
    if decision.outcome is None or not decision.outcome.waiting_for:
        return decision.outcome
    return outcome_now(tx, load_facts(tx, decision))


def _asked(tx: Transaction, query: RegisterQuery) -> tuple[Body, ...]:
    here = tx.body_in_channel(query.channel) if query.channel else None
    return (here,) if here else bodies_of(tx, query.act.person)


def register_lines(
    tx: Transaction, bodies: Iterable[Body], state: DecisionState | None, limit: int
) -> tuple[RegisterLine, ...]:
    """The newest decisions of all these bodies: they are chosen first, so that no others are worked out."""
    known = tuple(bodies)
    return _lines(tx, known, tx.latest([body.id for body in known], state, limit=limit))


def _lines(tx: Transaction, bodies: Iterable[Body], chosen: tuple[Decision, ...]) -> tuple[RegisterLine, ...]:
    by_id = {body.id: body for body in bodies}
    read_decisions(tx, chosen)
    return tuple(
        RegisterLine(
            id=decision.id,
            ref=decision.ref,
            body=by_id[decision.body],
            title=decision.title,
            decision_class=decision.judged_as,
            class_title=tx.terms_on(decision).classes[decision.judged_as].title,
            channel=decision.channel,
            amount_pence=with_cost(tx, decision).amount_pence,
            state=decision.state,
            opened_at=decision.opened_at,
            closes_at=decision.closes_at,
            outcome=outcome_of(tx, decision),
            closed_at=decision.closed_at,
            dispute=dispute_on(tx, decision),
            corrected_as=decision.corrected_as,
            is_confidential=decision.confidential is not None,
        )
        for decision in (decision_told(tx, one) for one in chosen)
    )


def _opening(tx: Transaction, body: Body, person: str, way: Channel) -> OpeningBrief:
    terms = tx.terms(body.terms)
    now, allowed = tx.now(), may_open_in(tx, body, person, way)
    member = any(one == body.id for one, _ in tx.seats_of(person))
    soonest = {name: _soonest(terms, name, now) for name in terms.classes}
    return OpeningBrief(
        body=body,
        terms=terms,
        may_open=allowed,
        earliest=min(soonest.values()),
        earliest_of=soonest,
        usual=_usual(terms, max(soonest.values()), now),
        zone=zone_of(tx, terms, person),
        budgets=budgets_now(tx, body, person),
        proposes=way is Channel.REMOTE and allowed.code == "may-not-open" and member,
    )


def may_open_in(tx: Transaction, body: Body, person: str, way: Channel) -> Finding:
    """Whether the terms let somebody open a decision, in whichever right they act."""
    terms = tx.terms(body.terms)
    findings = [may_open_some(terms, actor, way) for actor in actors(tx, body.id, terms, person)]
    return next((finding for finding in findings if finding.met), findings[0])


def _usual(terms: Terms, soonest: datetime, now: datetime) -> datetime | None:
    """The deadline with which the form begins: one that the terms allow for every class."""
    off = bank_holidays(terms.holidays, now.year)
    begins = [(kind, voting_begins(terms, kind, Channel.REMOTE, now, off)) for kind in terms.classes.values()]
    usual = usual_close(terms, soonest, max(at for _, at in begins), off)
    ends = (latest_close(open_for(terms, kind, Channel.REMOTE), at) for kind, at in begins)
    return usual if all(end is None or usual <= end for end in ends) else None


def _soonest(terms: Terms, name: str, now: datetime) -> datetime:
    """The first whole minute at which a decision of this class, opened within the next one, may close."""
    kind, off = terms.classes[name], bank_holidays(terms.holidays, now.year)
    begins = voting_begins(terms, kind, Channel.REMOTE, now, off)
    first = earliest_close(terms, open_for(terms, kind, Channel.REMOTE), begins, off)
    return (first + timedelta(minutes=1)).astimezone(UTC).replace(second=0, microsecond=0)


def decisions_with(tx: Transaction, bodies: Iterable[str], words: str, limit: int) -> tuple[Decision, ...]:
    """The newest decisions of these bodies that have every word in their title, text or reference.

    What is confidential is found by those who read it whole.
    """
    wanted = _folded(words).split()
    found: list[Decision] = []
    for ident, *said in tx.decision_texts(bodies):
        whole = _folded(" ".join(said))
        if len(found) < limit and all(word in whole for word in wanted):
            decision = tx.decision(ident)
            found += [decision] if decision is not None and decision_told(tx, decision) is decision else []
    return tuple(found)


def _folded(text: str) -> str:
    """Without accents, and with no capitals."""
    return "".join(c for c in unicodedata.normalize("NFKD", text) if not unicodedata.combining(c)).casefold()
