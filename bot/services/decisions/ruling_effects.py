"""Apply a ruling on a declared interest. Before the close it voids votes, and afterwards it changes the outcome."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity, Channel
from bot.services.agenda.coming import update_agendas
from bot.services.alternates.applied_mandates import restore_mandates
from bot.services.alternates.at_meetings import restore_deputies
from bot.services.alternates.offers import end_nomination, end_proxy
from bot.services.alternates.vote_stand_ins import ask_for_stand_in
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import announce, notify, refresh_result
from bot.services.common.permissions import check_timing
from bot.services.decisions.casting_vote import ask_presider
from bot.services.decisions.ratification import settle_answer
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import ask_signatories
from bot.services.decisions.successors import reseat_interests
from bot.services.people.recusals import Recusals, find_stopped_deputies, recusals_on
from bot.services.record.awaited_rulings import awaited
from bot.services.record.outcomes import outcome_now, overtaken
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, OfferState
from storage.facts.stating import CONSENSUS_ANSWERS

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.facts.record import Ruling
    from storage.facts import Conflict, Decision, LodgedProxy
    from storage.transaction import Transaction

_MOMENT = timedelta(microseconds=1)


def carry_out_ruling(
    tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, *, by: str, at: datetime, told: str = ""
) -> tuple[str, ...]:
    """Record a ruling on an open decision, apply its effects, and return the IDs of the ballots that it voided.

    `told` is passed to `withhold`.
    """
    earlier = recusals_on(tx, decision.id)
    tx.rule_conflict(conflict.id, ruling, by, at)
    voided = withhold(tx, decision, told) if ruling.recuses else ()
    restore_deputies(tx, decision)
    restore_mandates(tx, decision, earlier)
    data = {"conflict": conflict.id, "ruling": ruling.value, "voided": list(voided), "of_seat": conflict.seat}
    tx.log(decision.body, "slack:conflict:ruled", data, decision=decision.id)
    ask_for_stand_in(tx, decision)
    return voided


def withhold(tx: Transaction, decision: Decision, told: str = "") -> tuple[str, ...]:
    """End the ballots, responses, proxies and nominations that rulings bar. Return the voided ballots' IDs.

    `told` is a person who needs no separate notice of their voided ballot, because the ruling's message includes it.
    """
    ruled = recusals_on(tx, decision.id)
    voided = _void_barred_ballots(tx, decision, ruled, told)
    for statement in tx.statements(decision.id):
        if (
            statement.kind in CONSENSUS_ANSWERS
            and statement.person in ruled.people
            and statement.seat not in ruled.seats
        ):
            tx.end_statement(statement.id, "recused")
    for proxy in tx.proxies(decision.id):
        if proxy.state in LIVE_OFFER_STATES and (why := _find_proxy_bar(proxy, ruled)):
            end_proxy(tx, decision, proxy, why)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)
    _end_barred_alternates(tx, decision, recusals_on(tx, decision.id))
    return voided


def _void_barred_ballots(tx: Transaction, decision: Decision, recusals: Recusals, informed: str) -> tuple[str, ...]:
    voided = []
    nominations = tx.nominations(decision=decision.id) if decision.channel is Channel.REMOTE else ()
    stopped = find_stopped_deputies(tx.conflicts(decision.id), nominations)
    for ballot in tx.ballots(decision.id):
        acting = ballot.capacity is Capacity.ALTERNATE
        is_stopped = acting and (ballot.seat, ballot.cast_by) in stopped
        if not is_stopped and ballot.seat not in recusals.barred({ballot.seat: ballot.cast_by}, acting=acting):
            continue
        tx.void_ballots(decision.id, ballot.seat, "recused")
        if ballot.cast_by != informed:
            data = {"ballot": ballot.id, "seat": ballot.seat, "why": "recused"}
            notify(tx, "ballot-void", decision, ballot.cast_by, f"{decision.id}:{ballot.id}", data=data)
        voided.append(ballot.id)
    return tuple(voided)


def _find_proxy_bar(proxy: LodgedProxy, recusals: Recusals) -> str:
    """Return the reason why rulings end a proxy, or "" if they do not.

    It ends if its grantor is barred. It also ends if its holder is barred, unless it is instructed and accepted.
    """
    if proxy.grantor in recusals.seats or proxy.lodged_by in recusals.people:
        return "recused"
    instructed = proxy.instruction is not None and proxy.state is OfferState.ACCEPTED
    return "holder-recused" if proxy.holder_person in recusals.people and not instructed else ""


def _end_barred_alternates(tx: Transaction, decision: Decision, recusals: Recusals) -> None:
    """End the nominations that rulings bar. If the seat keeps its vote and has not used it, notify its member.

    At a meeting no one is notified, because the deputy only sits out one item and covers the rest.
    """
    is_at_meeting = decision.channel is Channel.MEETING
    barred, holders = recusals.seats - recusals.for_alternates, tx.holders(decision.body)
    for offer in tx.nominations(decision=decision.id):
        if offer.state not in LIVE_OFFER_STATES or not (offer.seat in barred or offer.person in recusals.people):
            continue
        end_nomination(tx, decision, offer, "recused", is_silent=is_at_meeting)
        if is_at_meeting:
            continue
        member = holders.get(offer.seat)
        if offer.seat not in barred and member is not None and tx.live_ballot(decision.id, offer.seat) is None:
            data = {"nomination": offer.id, "why": "recused", "seat": offer.seat}
            notify(tx, "alternate-ended", decision, member, offer.id, data=data)


def too_late_to_rule(tx: Transaction, decision: Decision, conflict: Conflict, now: datetime) -> Finding | None:
    """Return why it is too late to rule on a conflict, or None if it is not.

    After the deadline, a ruling is allowed only if the result or a ratification is waiting for it, and an existing
    ruling cannot be changed.
    """
    late = check_timing("ballot", decision, now)
    if late is None or decision.state is not DecisionState.CLOSED:
        return late
    if conflict.ruling is None and (superseded := overtaken(tx, decision, "conflicts")) is not None:
        return superseded
    is_awaited = any(entry.id == conflict.id for entry in awaited(tx, load_facts(tx, decision)))
    return None if is_awaited else late


def rule_after_close(tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, now: datetime) -> None:
    """Record a ruling on a closed decision and announce the new outcome. Ballots and the stored result are kept."""
    tx.rule_conflict(conflict.id, ruling, tx.act.person, ruled_since(decision, now))
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts)
    if outcome is None:
        return
    data = {"conflict": conflict.id, "ruling": ruling.value, "of_seat": conflict.seat}
    effect = {"result": outcome.result.value, "waiting_for": sorted(outcome.waiting_for)}
    tx.log(decision.body, "slack:conflict:ruled-after-close", {**data, **effect}, decision=decision.id)
    notice = {**data, "by": tx.act.person}
    announce(tx, "ruling-given", decision, notice, about=conflict.id)
    notify(tx, "ruled-after-close", decision, conflict.declared_by, conflict.id, data=notice)
    refresh_result(tx, decision)
    redraw_earlier(tx, decision)
    ask_signatories(tx, facts)
    ask_presider(tx, decision, tx.terms_on(decision), outcome)
    settle_answer(tx, facts)
    update_agendas(tx, decision.body)


def ruled_since(decision: Decision, now: datetime) -> datetime:
    """Return the timestamp for a ruling given now. On a closed decision it is always later than the close."""
    return now if decision.closed_at is None else max(now, decision.closed_at + _MOMENT)
