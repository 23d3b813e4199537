"""Work out how a closed vote would have gone if a departure had been entered on time. Nothing here is stored."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from bot.rules.facts.record import Choice
from bot.services.participants.decision_roles import Room
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import load_facts_with
from storage.facts import StepKind
from storage.facts.departures import Departure
from storage.transaction import Transaction


def list_counts_without(
    tx: Transaction, facts: DecisionFacts, departures: Collection[Departure]
) -> Iterator[DecisionFacts]:
    """Yield the facts without these members, their deputies and their proxies. Yield nothing if there are none.

    In a secret ballot they are tried with each vote that anyone cast, so that a dispute doesn't show how they voted.
    """
    counted = {row.key for row in facts.departures}
    leavers = tuple(row for row in departures if row.key not in counted)
    if not leavers:
        return
    left = load_facts_with(tx, facts.decision, (*facts.departures, *leavers))
    left = replace(
        left,
        room=facts.room and left.room and _remove_from_room(left.room, leavers),
        steps=tuple(
            step
            for step in left.steps
            if step.kind is not StepKind.CASTING
            or not any(row.removes(step.seat, step.person) and row.covers(step.at) for row in leavers)
        ),
    )
    if facts.unnamed is not None:
        seats = {seat for seat, who in facts.count_voters.items() if any(row.removes(seat, who) for row in leavers)}
        left = replace(left, unnamed=replace(facts.unnamed, set_aside=facts.unnamed.set_aside | seats))
    yield left
    if tx.terms_on(facts.decision).ballots.shown == "never":
        yield from (_swap_votes(facts, left, choice) for choice in Choice)


def _remove_from_room(room: Room, leavers: Collection[Departure]) -> Room:
    there = {seat: who for seat, who in room.there.items() if not any(row.removes(seat, who) for row in leavers)}
    return replace(room, there=there, sent=room.sent.intersection(there))


def _swap_votes(facts: DecisionFacts, left: DecisionFacts, choice: Choice) -> DecisionFacts:
    """Return what is `left` if the ballots that went had this choice, as far as the announced totals allow."""
    kept = {ballot.id for ballot in left.ballots}
    gone = [ballot.choice for ballot in facts.ballots if ballot.id not in kept and ballot.choice is not choice]
    ballots = (replace(row, choice=gone.pop()) if gone and row.choice is choice else row for row in left.ballots)
    return replace(left, ballots=tuple(ballots))
