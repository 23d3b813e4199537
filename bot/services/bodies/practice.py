"""A practice vote in a body's channel: everybody can try the buttons, and nothing of it is on record.

It writes no audit log, not even where it is refused, uses up no reference, and is gone once it is over.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.form import actors
from bot.services.decisions.proposals import may_open_some
from bot.services.people.on_decision import doubled_seats
from storage.facts import Act, Elector
from storage.facts.practices import Practice
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

LASTS = timedelta(hours=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginPractice:
    """`channel`: where it is asked for."""

    act: Act
    channel: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TryVote:
    act: Act
    practice: str
    choice: Choice


@dataclass(frozen=True, slots=True, kw_only=True)
class EndPractice:
    """By whoever began it, or by the sweep once its time is up."""

    act: Act
    practice: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Practised:
    """What was asked for was done."""

    practice: str


def begin_practice(tx: Transaction, command: BeginPractice) -> Practised | Refusal:
    """Owe the card to the channel, for whoever may open a decision there, in whichever way; one at a time."""
    here = tx.body_in_channel(command.channel) if command.channel else None
    body = tx.lock_body(here.id) if here else None
    if body is None:
        return refuse_unknown("practice-elsewhere")
    terms, person = tx.terms(body.terms), command.act.person
    allowed = [
        may_open_some(terms, actor, way)
        for way in (Channel.MEETING, Channel.REMOTE)
        for actor in actors(tx, body.id, terms, person)
    ]
    if not any(finding.met for finding in allowed):
        return Refusal(finding=allowed[0])
    if tx.practice_in(body.id) is not None:
        return refuse_unknown("practice-held")
    one = Practice(team=tx.team, id=tx.new_id(), body=body.id, begun_by=person, ends_at=tx.now() + LASTS)
    tx.add_practice(one)
    _show(tx, body, one)
    return Practised(practice=one.id)


def try_vote(tx: Transaction, command: TryVote) -> Practised | Refusal:
    """Anybody's tap counts here; the receipt says what it would be worth in a real vote."""
    one = tx.lock_practice(command.practice)
    body = tx.body(one.body) if one else None
    if one is None or body is None or tx.now() >= one.ends_at:
        return refuse_unknown("practice-over")
    person = command.act.person
    one = replace(one, answers={**one.answers, person: command.choice.value})
    tx.update_practice(one.id, one.answers)
    _show(tx, body, one)
    terms = tx.terms(body.terms)
    votes = any(who == person and terms.seat(seat).votes for seat, who in _seats(tx, body, terms).items())
    told = {"choice": command.choice.value, "votes": votes}
    tx.post(
        "practice-receipt",
        body=body.id,
        to=person,
        key=f"practice-receipt:{one.id}:{person}",
        data=told,
        share=True,
    )
    return Practised(practice=one.id)


def end_practice(tx: Transaction, command: EndPractice) -> Practised | Refusal:
    """Tell the channel who took part and how a real result would read; then forget it."""
    one = tx.lock_practice(command.practice)
    body = tx.body(one.body) if one else None
    if one is None or body is None:
        return refuse_unknown("practice-over")
    if tx.now() < one.ends_at and command.act.person != one.begun_by:
        by = {"by": one.begun_by, "ends_at": one.ends_at.isoformat()}
        return Refusal(finding=Finding(code="not-your-practice", met=False, facts=by, reading="state"))
    tx.drop_practice(one.id)
    _show(tx, body, one, over=True)
    people = tx.people(list(one.answers))
    names = sorted(person.name for person in people.values())
    told = {"count": len(one.answers), "names": names, **_if_real(tx, body, one)}
    tx.post("practice-result", body=body.id, to=body.channel, key=f"practice-result:{one.id}", data=told)
    return Practised(practice=one.id)


def _show(tx: Transaction, body: Body, one: Practice, *, over: bool = False) -> None:
    """The card in the channel, drawn anew after each tap."""
    by = tx.person(one.begun_by)
    told = {
        "practice": one.id,
        "by": by.name if by else "",
        "count": len(one.answers),
        "ends_at": one.ends_at.isoformat(),
        "zone": tx.terms(body.terms).time_zone,
        "over": over,
    }
    tx.post("practice-card", body=body.id, to=body.channel, key=f"practice-card:{one.id}", data=told, share=True)


def _seats(tx: Transaction, body: Body, terms: Terms) -> dict[str, str]:
    """By seat: who sits there now; nobody counts twice."""
    held = {seat: person for seat, person in tx.holders(body.id).items() if person and seat in terms.seat_ids}
    doubled = doubled_seats(terms, [Elector(seat=seat, person=person) for seat, person in held.items()])
    return {seat: person for seat, person in held.items() if seat not in doubled}


def _if_real(tx: Transaction, body: Body, one: Practice) -> dict[str, object]:
    """How the body's terms would have judged these votes; nothing where they leave something open."""
    terms = tx.terms(body.terms)
    seats = _seats(tx, body, terms)
    voted = {seat: Choice(str(one.answers[person])) for seat, person in seats.items() if person in one.answers}
    remote = terms.channels[Channel.REMOTE].allowed
    record = Record(
        decision_class=next(iter(terms.classes)),
        channel=Channel.REMOTE if remote else Channel.MEETING,
        vacant=terms.seat_ids - seats.keys(),
        present=frozenset() if remote else frozenset(voted),
        ballots=tuple(Ballot(seat=seat, choice=choice) for seat, choice in voted.items() if terms.seat(seat).votes),
    )
    outcome = decide(terms, record)
    if outcome.result is Result.UNDETERMINED:
        return {"remote": remote}
    return {
        "remote": remote,
        "result": outcome.result.value,
        "waits": sorted(one.value for one in outcome.waiting_for),
        "votes": [outcome.votes_for, outcome.votes_against, outcome.abstentions],
        "needed": [outcome.needed, outcome.base],
    }
