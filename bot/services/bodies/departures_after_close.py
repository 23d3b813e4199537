"""Dispute the closed results that rest on a member whose last day was entered late. Nothing is counted again.

The departure is stored beside each result that can still be corrected or is not yet final, and
`bot.services.results.disputes` says whether it matters. An older result stands, and its officers are warned.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Result, Waiting
from bot.services.decisions.interests import warn_officers
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import held_at_meeting, list_departures
from bot.services.results.denials import is_minuted, is_undermined
from bot.services.results.disputes import dispute_on, list_successors, rests_on_leavers
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.messages import announce, notify
from storage.facts import Body, Decision
from storage.facts.departures import Departure, LaterDeparture
from storage.transaction import Transaction

CHANGED = "slack:decision:later-departures"
NOTICE, WARNING = "departure-dispute", "departure-after-decision"


def review_closed_results(tx: Transaction, body: Body, entered_from: datetime) -> None:
    """Apply the departures entered since `entered_from`, and drop any that has been undone. Lock the body first."""
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    entered = list_departures(tx, body.id, zone, {}, start=entered_from, entered_from=entered_from)
    earliest = min((row.left_at for row in entered), default=entered_from)
    for ident in tx.ids_for_departures(body.id, earliest):
        decision = tx.lock_decision(ident, exclusive=True)
        # Undoing a departure must not revive a result that has given way to a new vote.
        if decision is not None and not ((dispute := dispute_on(tx, decision)) and dispute.is_left_to_new_vote):
            _review(tx, decision, zone, entered_from)


def _review(tx: Transaction, decision: Decision, zone: ZoneInfo, entered_from: datetime) -> None:
    facts, before = load_facts(tx, decision), decision.later_departures or ()
    on_answer = _list_at_ratification(tx, facts, zone, entered_from)
    on_vote = _list_at_vote(tx, facts, zone, entered_from)
    is_disputed = _is_disputed(tx, decision)  # Approving the minutes does not end a dispute.
    kept = tuple(row for row in on_answer if is_disputed or not is_minuted(tx, row.ratified_at))
    if on_vote and (is_disputed or _can_be_disputed(tx, replace(decision, later_departures=kept))):
        kept += on_vote
    if kept != before:
        _store(tx, decision, kept)
    older = [row for row in (*on_answer, *on_vote) if row not in kept]
    if any(row.entered_at >= entered_from for row in older):
        _warn_if_decisive(tx, facts, older, entered_from)


def _list_at_vote(
    tx: Transaction, facts: DecisionFacts, zone: ZoneInfo, entered_from: datetime
) -> tuple[LaterDeparture, ...]:
    """Return the departures that affect the vote. A meeting that is still open is corrected instead."""
    decision = facts.decision
    meeting = tx.meeting(facts.room.meeting) if facts.room else None
    holders = {elector.seat: elector.person for elector in tx.frozen_electorate(decision.id)}
    start = meeting.held_at if meeting else decision.opened_at
    departures = list_departures(tx, decision.body, zone, holders, start=start, entered_from=decision.opened_at)
    decided_at = facts.casting.at if facts.casting else decision.closed_at or start
    departures = tuple(row for row in departures if (row.is_before if meeting else row.left_at <= decided_at))
    is_open = meeting is not None and meeting.id == tx.sitting_now(decision.body)
    return _select(decision, departures, "", None if is_open else entered_from)


def _list_at_ratification(
    tx: Transaction, facts: DecisionFacts, zone: ZoneInfo, entered_from: datetime
) -> tuple[LaterDeparture, ...]:
    decision, answer = facts.decision, facts.ratification
    if answer is None or (meeting := tx.meeting(answer.meeting)) is None:
        return ()
    holders = held_at_meeting(tx, meeting, tx.terms_on(decision), meeting.held_at)
    departures = list_departures(tx, decision.body, zone, holders, start=meeting.held_at, entered_from=meeting.held_at)
    is_open = meeting.id == tx.sitting_now(decision.body)
    return _select(
        decision, [row for row in departures if row.is_before], meeting.id, None if is_open else entered_from
    )


def _select(
    decision: Decision, departures: Collection[Departure], ratified_at: str, entered_from: datetime | None
) -> tuple[LaterDeparture, ...]:
    """Keep the departures that the decision already has, and those that have just been entered.

    Any other was entered while the vote or meeting was open, or by a release that let closed results stand.
    """
    known = {row.departure.key for row in decision.later_departures or () if row.ratified_at == ratified_at}
    return tuple(
        LaterDeparture(departure=row, ratified_at=ratified_at)
        for row in departures
        if row.key in known or (entered_from is not None and row.until >= entered_from)
    )


def _can_be_disputed(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result is in minutes that can be corrected, or still waits for a step such as ratification."""
    facts = load_facts(tx, decision)
    if facts.room is not None and not is_minuted(tx, facts.room.meeting):
        return True
    is_declined = facts.signature is not None and not facts.signature.signed  # It can be signed after all.
    outcome = outcome_now(tx, replace(facts, signature=None) if is_declined else facts)
    return outcome is not None and bool(outcome.waiting_for)


def _store(tx: Transaction, decision: Decision, departures: tuple[LaterDeparture, ...]) -> None:
    """Tell the channel, the Chair and the secretaries if this starts or ends a dispute."""
    was_disputed = _is_disputed(tx, decision)
    tx.update_decision(decision.id, later_departures=departures or None)
    decision = replace(decision, later_departures=departures or None)
    is_disputed = _is_disputed(tx, decision)
    data: dict[str, object] = {"people": sorted({row.departure.person for row in departures})}
    if is_disputed == was_disputed:
        tx.log(decision.body, CHANGED, data, decision=decision.id)
        return
    tx.log(decision.body, CHANGED, data | {"disputed": is_disputed}, decision=decision.id)
    about = f"{decision.id}:{tx.new_id()}"
    announce(tx, NOTICE, decision, about=about)
    chairs = list_acting_chairs(tx, get_body(tx, decision), decision)
    for person in sorted({*chairs, *tx.officers(decision.body, SECRETARIAT)}):
        notify(tx, NOTICE, decision, person, about)


def _is_disputed(tx: Transaction, decision: Decision) -> bool:
    dispute = dispute_on(tx, decision)
    return dispute is not None and dispute.has_leaver


def _warn_if_decisive(
    tx: Transaction, facts: DecisionFacts, departures: Collection[LaterDeparture], entered_from: datetime
) -> None:
    trial, answer = replace(facts.decision, later_departures=tuple(departures)), facts.ratification
    is_decisive = rests_on_leavers(tx, replace(facts, decision=trial)) or (
        answer is not None and is_undermined(tx, trial, answer)
    )
    if not is_decisive or list_successors(tx, facts.decision):
        return
    outcome = outcome_now(tx, facts.as_confirmed)
    is_carried = outcome is not None and (outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for)
    for member in sorted({row.departure.person for row in departures if row.entered_at >= entered_from}):
        warn_officers(tx, WARNING, facts.decision, member, is_carried=is_carried)
