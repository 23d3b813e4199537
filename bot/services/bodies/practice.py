"""A practice vote in a body's channel, in which everyone can try the buttons and nothing is recorded.

It writes no audit events, even for refusals, uses up no reference, and is deleted when it ends.
"""

from dataclasses import dataclass, replace
from datetime import timedelta

from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.parts import Terms
from bot.services.decisions.proposals import may_open_some
from bot.services.participants.decision_roles import actors, doubled_seats
from bot.services.shared_writes.messages import copy_outside
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, Body, Elector
from storage.facts.practices import Practice
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

LASTS = timedelta(hours=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginPractice:
    """Command to start a practice vote in `channel`."""

    act: Act
    channel: str
    body: str = ""
    """The body's ID, for a request from the web page, which has no channel."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TryVote:
    act: Act
    practice: str
    choice: Choice


@dataclass(frozen=True, slots=True, kw_only=True)
class EndPractice:
    """Command to end a practice vote, sent by the person who started it or by the scheduler when it expires."""

    act: Act
    practice: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Practised:
    """The result of starting, voting in or ending a practice vote."""

    practice: str


def check_may_practise(tx: Transaction, body: Body, person: str) -> Finding | None:
    """Return why a person can't start a practice vote, or None if they may start a vote at or between meetings."""
    terms = tx.terms(body.terms)
    allowed = [
        may_open_some(terms, actor, way)
        for way in (Channel.MEETING, Channel.REMOTE)
        for actor in actors(tx, body.id, terms, person)
    ]
    return None if any(finding.met for finding in allowed) else allowed[0]


def begin_practice(tx: Transaction, command: BeginPractice) -> Practised | Refusal:
    """Start a practice vote and queue its card. A body can have only one at a time."""
    channel_body = tx.body_in_channel(command.channel) if command.channel else tx.body(command.body)
    body = tx.lock_body(channel_body.id) if channel_body else None
    if body is None:
        return refuse_unknown("practice-elsewhere")
    person = command.act.person
    if (finding := check_may_practise(tx, body, person)) is not None:
        return Refusal(finding=finding)
    if tx.practice_in(body.id) is not None:
        return refuse_unknown("practice-held")
    practice = Practice(team=tx.team, id=tx.new_id(), body=body.id, begun_by=person, ends_at=tx.now() + LASTS)
    tx.add(practice)
    _post_card(tx, body, practice)
    return Practised(practice=practice.id)


def try_vote(tx: Transaction, command: TryVote) -> Practised | Refusal:
    """Record anyone's practice vote, and queue a receipt that says whether it would count in a real vote."""
    practice = tx.lock_practice(command.practice)
    body = tx.body(practice.body) if practice else None
    if practice is None or body is None or tx.now() >= practice.ends_at:
        return refuse_unknown("practice-over")
    person = command.act.person
    practice = replace(practice, answers={**practice.answers, person: command.choice.value})
    tx.update(Practice, practice.id, answers=practice.answers)
    _post_card(tx, body, practice)
    terms = tx.terms(body.terms)
    votes = any(holder == person and terms.seat(seat).votes for seat, holder in _load_seats(tx, body, terms).items())
    data = {"choice": command.choice.value, "votes": votes}
    tx.post(
        "practice-receipt",
        body=body.id,
        to=person,
        key=make_key("practice-receipt", practice.id, person),
        data=data,
        share=True,
    )
    return Practised(practice=practice.id)


def end_practice(tx: Transaction, command: EndPractice) -> Practised | Refusal:
    """End and delete a practice vote, and post who took part and what a real result would have been."""
    practice = tx.lock_practice(command.practice)
    body = tx.body(practice.body) if practice else None
    if practice is None or body is None:
        return refuse_unknown("practice-over")
    if tx.now() < practice.ends_at and command.act.person != practice.begun_by:
        by = {"by": practice.begun_by, "ends_at": practice.ends_at.isoformat()}
        return Refusal(finding=Finding(code="not-your-practice", met=False, facts=by, reading="state"))
    tx.drop_practice(practice.id)
    _post_card(tx, body, practice, over=True)
    people = tx.people(list(practice.answers))
    names = sorted(person.name for person in people.values())
    data = {"count": len(practice.answers), "names": names, **_simulate_result(tx, body, practice)}
    tx.post("practice-result", body=body.id, to=body.channel, key=make_key("practice-result", practice.id), data=data)
    copy_outside(tx, "practice-result", body.id, practice.id, data)
    return Practised(practice=practice.id)


def _post_card(tx: Transaction, body: Body, practice: Practice, *, over: bool = False) -> None:
    """Queue or update the practice vote's card in the channel."""
    by = tx.person(practice.begun_by)
    data = {
        "practice": practice.id,
        "by": by.name if by else "",
        "count": len(practice.answers),
        "ends_at": practice.ends_at.isoformat(),
        "zone": tx.terms(body.terms).time_zone,
        "over": over,
    }
    key = make_key("practice-card", practice.id)
    tx.post("practice-card", body=body.id, to=body.channel, key=key, data=data, share=True)
    copy_outside(tx, "practice-card", body.id, practice.id, data, share=True)


def _load_seats(tx: Transaction, body: Body, terms: Terms) -> dict[str, str]:
    """Return the current holder of each seat, counting a person with several seats only once."""
    held = {seat: person for seat, person in tx.holders(body.id).items() if person and seat in terms.seat_ids}
    doubled = doubled_seats(terms, [Elector(seat=seat, person=person) for seat, person in held.items()])
    return {seat: person for seat, person in held.items() if seat not in doubled}


def _simulate_result(tx: Transaction, body: Body, practice: Practice) -> dict[str, object]:
    """Return the result that the terms would give for these votes, or no result if it is undetermined."""
    terms = tx.terms(body.terms)
    seats = _load_seats(tx, body, terms)
    voted = {
        seat: Choice(str(practice.answers[person])) for seat, person in seats.items() if person in practice.answers
    }
    remote = terms.channels[Channel.REMOTE].allowed
    record = Record(
        decision_class=next(iter(terms.classes)),
        channel=Channel.REMOTE if remote else Channel.MEETING,
        vacant=terms.seat_ids - seats.keys(),
        present=frozenset() if remote else frozenset(voted),
        ballots=tuple(Ballot(seat=seat, choice=choice) for seat, choice in voted.items() if terms.seat(seat).votes),
    )
    outcome = judge_votes(terms, record)
    if outcome.result is Result.UNDETERMINED:
        return {"remote": remote}
    return {
        "remote": remote,
        "result": outcome.result.value,
        "waits": sorted(step.value for step in outcome.waiting_for),
        "votes": [outcome.votes_for, outcome.votes_against, outcome.abstentions],
        "needed": [outcome.needed, outcome.base],
    }
