"""Find where a person may open a decision, and the deadlines and budgets that they can choose."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.votes import earliest_close, latest_close, open_for, usual_close, voting_begins
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.decisions.form import explain_to_deputy
from bot.services.decisions.form_data import OpeningBrief
from bot.services.decisions.proposals import may_open_some, openers
from bot.services.ledger.budgets import budgets_now, find_ended_budget
from bot.services.participants.acting_chair import could_act, list_acting_chairs
from bot.services.participants.body_roles import bodies_of, body_asked
from bot.services.participants.cover import can_vice_chair_act
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.kept_out import (
    offer_for_new,
)
from bot.services.participants.meeting_roles import list_covered_offices, list_opening_actors
from bot.services.results.facts import get_body
from bot.services.results.withdrawals import acts_for_opener
from bot.terms.countries import bank_holidays
from storage.facts import Act, Body, Decision
from storage.transaction import Transaction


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


def bodies_to_open_in(tx: Transaction, query: BodiesQuery) -> tuple[OpeningBrief, ...]:
    """List the bodies in which the user may open a decision. If there are none, return one with its refusal."""
    requested = body_asked(tx, query.body, query.channel)
    bodies = (requested,) if requested else bodies_of(tx, query.act.person)
    options = [_describe_opening(tx, body, query.act.person, query.way, query.after) for body in bodies]
    options.sort(key=lambda option: option.body.key)
    return tuple(option for option in options if option.may_open.met) or tuple(options[:1])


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
        kept_out=offer_for_new(tx, body.id, earlier),
    )


def may_open_in(tx: Transaction, body: Body, person: str, way: Channel) -> Finding:
    """Return a finding on whether the terms let a person open a decision in any of their capacities."""
    terms = tx.terms(body.terms)
    is_away = can_vice_chair_act(tx, body.id, terms)
    capacities = list_opening_actors(tx, body.id, terms, person, way)
    findings = [may_open_some(terms, actor, way, chair_away=is_away) for actor in capacities]
    finding = next((finding for finding in findings if finding.met), findings[0])
    return explain_to_deputy(tx, body, person, way, finding)


def can_start_for_chair(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person may start a vote, and acts for the Chair on this decision or has her powers as deputy."""
    body = get_body(tx, decision)
    if not could_act(tx, body, person) or not may_open_in(tx, body, person, Channel.REMOTE).met:
        return False
    if list_covered_offices(tx, body.id, tx.terms(body.terms), person):
        return bool(list_acting_chairs(tx, body, decision, may=lambda other: other == person))
    return person in list_acting_chairs(tx, body, decision)


def can_restart_for_chair(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person may correct an open vote for an absent Chair. Unless her deputy, it must be her vote."""
    body = get_body(tx, decision)
    if not can_start_for_chair(tx, decision, person):
        return False
    is_deputy = bool(list_covered_offices(tx, body.id, tx.terms(body.terms), person))
    return is_deputy or acts_for_opener(tx, decision, person)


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
