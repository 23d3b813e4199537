"""Look up and search decisions: one decision, the register, what awaits a reader and what they may open."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import earliest_close, latest_close, open_for, usual_close, voting_begins
from bot.rules.facts.record import Channel
from bot.services.common.looking import find_visible_decision
from bot.services.decisions.form import explain_to_deputy
from bot.services.decisions.proposal import OpeningBrief
from bot.services.decisions.proposals import may_open_some, openers
from bot.services.decisions.vote_reminders import reminder_times
from bot.services.people.away import can_vice_chair_act
from bot.services.people.chairs_deputy import list_opening_actors
from bot.services.people.in_body import bodies_of, body_asked
from bot.services.people.on_decision import SECRETARIAT
from bot.services.read_models.decision import DecisionBrief, RegisterLine
from bot.services.read_models.decision_for_reader import brief_of
from bot.services.read_models.register_lines import build_lines
from bot.services.record.budgets import budgets_now, find_ended_budget
from bot.terms.bank_holidays import bank_holidays
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

LIMIT = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class BriefQuery:
    """A request for one decision, by ID or reference, as `reader` may see it. None means everyone.

    `channel` is where the request was made. `outlook` adds the forecast, and `names` the members' names for a form.
    `owed` skips the visibility check, for a queued message whose recipient's roles may have changed.
    """

    act: Act
    decision: str
    reader: str | None = None
    channel: str = ""
    outlook: bool = True
    names: bool = False
    owed: bool = False
    certainty: bool = True
    """Whether the forecast says if the result is already certain. That is slow, and no message shows it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BodiesQuery:
    """A request about `body`, or else the body in `channel`, or else all of the user's bodies.

    `way` is how the decision would be taken, and `after` is the ID of one that it would replace or correct.
    """

    act: Act
    channel: str = ""
    body: str = ""
    way: Channel = Channel.REMOTE
    after: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MomentsQuery:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class Moment:
    """A future time at which something is scheduled to happen."""

    id: str
    label: str
    at: datetime


def brief(tx: Transaction, query: BriefQuery) -> DecisionBrief | None:
    """Return a decision as the reader may see it, or None if it doesn't exist or the user may not see it."""
    decision = find_visible_decision(tx, query.decision, "" if query.owed else query.act.person, query.channel)
    if decision is None:
        return None
    return brief_of(
        tx, decision, query.reader, tx.now(), reckon=query.outlook, names=query.names, certainty=query.certainty
    )


def bodies_to_open_in(tx: Transaction, query: BodiesQuery) -> tuple[OpeningBrief, ...]:
    """List the bodies in which the user may open a decision. If there are none, return one with its refusal."""
    requested = body_asked(tx, query.body, query.channel)
    bodies = (requested,) if requested else bodies_of(tx, query.act.person)
    options = [_describe_opening(tx, body, query.act.person, query.way, query.after) for body in bodies]
    options.sort(key=lambda option: option.body.key)
    return tuple(option for option in options if option.may_open.met) or tuple(options[:1])


def moments(tx: Transaction, query: MomentsQuery) -> tuple[Moment, ...]:  # noqa: ARG001 - every query takes one
    """List upcoming reminders, deadlines and meetings, soonest first, so that the demo can skip to them."""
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


def register_lines(
    tx: Transaction, bodies: Iterable[Body], state: DecisionState | None, limit: int
) -> tuple[RegisterLine, ...]:
    """Return register lines for the newest `limit` decisions across these bodies, loading no others."""
    known = tuple(bodies)
    return build_lines(tx, known, tx.latest([body.id for body in known], state, limit=limit))


def _describe_opening(tx: Transaction, body: Body, person: str, way: Channel, after: str) -> OpeningBrief:
    earlier = tx.decision(after) if after else None
    paying = find_ended_budget(tx, body, [earlier], way, reader=person) if earlier else None
    terms = tx.terms(body.terms)
    now, allowed = tx.now(), may_open_in(tx, body, person, way)
    member = any(body_id == body.id for body_id, _ in tx.seats_of(person))
    vote = allowed if way is Channel.REMOTE else may_open_in(tx, body, person, Channel.REMOTE)
    can_propose = vote.code == "may-not-open" and (member or person in tx.officers(body.id, SECRETARIAT))
    can_propose = can_propose and bool(openers(tx, body))
    soonest = {name: _find_earliest_close(terms, name, now) for name in terms.classes}
    return OpeningBrief(
        body=body,
        terms=terms,
        may_open=allowed,
        earliest=min(soonest.values()),
        earliest_of=soonest,
        usual=_default_deadline(terms, max(soonest.values()), now),
        zone=terms.time_zone,
        budgets=budgets_now(tx, body, person, ended=paying),
        today=now.astimezone(ZoneInfo(terms.time_zone)).date(),
        proposes=way is Channel.REMOTE and can_propose,
        can_vote_instead=way is Channel.URGENT and bool(vote.met or can_propose),
    )


def may_open_in(tx: Transaction, body: Body, person: str, way: Channel) -> Finding:
    """Return a finding on whether the terms let a person open a decision in any of their capacities."""
    terms = tx.terms(body.terms)
    is_away = can_vice_chair_act(tx, body.id, terms)
    capacities = list_opening_actors(tx, body.id, terms, person, way)
    findings = [may_open_some(terms, actor, way, chair_away=is_away) for actor in capacities]
    finding = next((finding for finding in findings if finding.met), findings[0])
    return explain_to_deputy(tx, body, person, way, finding)


def _default_deadline(terms: Terms, soonest: datetime, now: datetime) -> datetime | None:
    """Return the form's default deadline, or None if the terms don't allow it for every class."""
    off = bank_holidays(terms.holidays, now.year)
    begins = [(kind, voting_begins(terms, kind, Channel.REMOTE, now, off)) for kind in terms.classes.values()]
    usual = usual_close(terms, soonest, max(at for _, at in begins), off)
    ends = (latest_close(open_for(terms, kind, Channel.REMOTE), at) for kind, at in begins)
    return usual if all(end is None or usual <= end for end in ends) else None


def _find_earliest_close(terms: Terms, name: str, now: datetime) -> datetime:
    """Return the earliest whole minute at which a decision of this class, opened within a minute, may close."""
    kind, off = terms.classes[name], bank_holidays(terms.holidays, now.year)
    begins = voting_begins(terms, kind, Channel.REMOTE, now, off)
    first = earliest_close(terms, open_for(terms, kind, Channel.REMOTE), begins, off)
    return (first + timedelta(minutes=1)).astimezone(UTC).replace(second=0, microsecond=0)
