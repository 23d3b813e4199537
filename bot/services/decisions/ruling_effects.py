"""What a ruling on a declared interest does: before the close it takes away votes, after it the outcome follows."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity, Channel
from bot.services.agenda.coming import update_agendas
from bot.services.alternates.applied_mandates import restore_mandates
from bot.services.alternates.at_meetings import restore_deputies
from bot.services.alternates.offers import end_nomination, end_proxy
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import announce, notify, refresh_card, refresh_receipt, refresh_result
from bot.services.common.permissions import check_timing
from bot.services.decisions.casting_vote import ask_presider
from bot.services.decisions.ratification import settle_answer
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import ask_signatories
from bot.services.decisions.successors import reseat_interests
from bot.services.people.recusals import Recusals, find_stopped_deputies, recusals_on
from bot.services.record.awaited_rulings import awaited, redraw_ruling, redraw_rulings
from bot.services.record.facts import CONSENSUS_ANSWERS
from bot.services.record.outcomes import outcome_now, overtaken
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, OfferState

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
    """Record a ruling and what it takes away; the ballots that it made void. `told`: as for `withhold`."""
    earlier = recusals_on(tx, decision.id)
    tx.rule_conflict(conflict.id, ruling, by, at)
    voided = withhold(tx, decision, told) if ruling.recuses else ()
    restore_deputies(tx, decision)
    restore_mandates(tx, decision, earlier)
    data = {"conflict": conflict.id, "ruling": ruling.value, "voided": list(voided), "of_seat": conflict.seat}
    tx.log(decision.body, "slack:conflict:ruled", data, decision=decision.id)
    refresh_card(tx, decision)
    for one in tx.conflicts(decision.id):
        redraw_ruling(tx, decision, one)  # each question says what it does to the sum, and this changed it
    redraw_receipts(tx, decision, conflict)
    tx.redraw(key=f"matter-told:{decision.id}:{conflict.declared_by}")  # A ruling can hide a confidential proposal.
    return voided


def redraw_receipts(tx: Transaction, decision: Decision, conflict: Conflict) -> None:
    """Have the receipts drawn anew that say whether a vote may still fall with the ruling."""
    for ballot in tx.ballots(decision.id):
        if ballot.cast_by == conflict.declared_by or ballot.seat == conflict.seat:
            refresh_receipt(tx, ballot)


def withhold(tx: Transaction, decision: Decision, told: str = "") -> tuple[str, ...]:
    """End whatever the rulings on a decision leave no right to; the ballots that it made void.

    `told`: who hears of their own vote with the ruling.
    """
    ruled = recusals_on(tx, decision.id)
    voided = _ballots(tx, decision, ruled, told)
    for statement in tx.statements(decision.id):
        if (
            statement.kind in CONSENSUS_ANSWERS
            and statement.person in ruled.people
            and statement.seat not in ruled.seats
        ):
            tx.end_statement(statement.id, "recused")
    for proxy in tx.proxies(decision.id):
        if proxy.state in LIVE_OFFER_STATES and (why := _against(proxy, ruled)):
            end_proxy(tx, decision, proxy, why)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)
    _alternates(tx, decision, recusals_on(tx, decision.id))
    return voided


def _ballots(tx: Transaction, decision: Decision, ruled: Recusals, told: str) -> tuple[str, ...]:
    voided = []
    nominations = tx.nominations(decision=decision.id) if decision.channel is Channel.REMOTE else ()
    stopped = find_stopped_deputies(tx.conflicts(decision.id), nominations)
    for ballot in tx.ballots(decision.id):
        acting = ballot.capacity is Capacity.ALTERNATE
        is_stopped = acting and (ballot.seat, ballot.cast_by) in stopped
        if not is_stopped and ballot.seat not in ruled.barred({ballot.seat: ballot.cast_by}, acting=acting):
            continue
        tx.void_ballots(decision.id, ballot.seat, "recused")
        refresh_receipt(tx, ballot)
        if ballot.cast_by != told:
            data = {"ballot": ballot.id, "seat": ballot.seat, "why": "recused"}
            notify(tx, "ballot-void", decision, ballot.cast_by, f"{decision.id}:{ballot.id}", data=data)
        voided.append(ballot.id)
    return tuple(voided)


def _against(proxy: LodgedProxy, ruled: Recusals) -> str:
    """Why a proxy ends: whoever gave it is barred, or whoever would choose how it votes, or has not accepted yet."""
    if proxy.grantor in ruled.seats or proxy.lodged_by in ruled.people:
        return "recused"
    instructed = proxy.instruction is not None and proxy.state is OfferState.ACCEPTED
    return "holder-recused" if proxy.holder_person in ruled.people and not instructed else ""


def _alternates(tx: Transaction, decision: Decision, ruled: Recusals) -> None:
    """A seat that keeps its vote must not lose it in silence with its alternate: its member hears of it."""
    shut, holders = ruled.seats - ruled.for_alternates, tx.holders(decision.body)
    for one in tx.nominations(decision=decision.id):
        if one.state not in LIVE_OFFER_STATES or not (one.seat in shut or one.person in ruled.people):
            continue
        end_nomination(tx, decision, one, "recused")
        member = holders.get(one.seat)
        if one.seat not in shut and member is not None and tx.live_ballot(decision.id, one.seat) is None:
            data = {"nomination": one.id, "why": "recused", "seat": one.seat}
            notify(tx, "alternate-ended", decision, member, one.id, data=data)


def too_late_to_rule(tx: Transaction, decision: Decision, conflict: Conflict, now: datetime) -> Finding | None:
    """Why there is no ruling from the deadline on, unless the result or a ratification waits for this one.

    One that was given stands.
    """
    late = check_timing("ballot", decision, now)
    if late is None or decision.state is not DecisionState.CLOSED:
        return late
    if conflict.ruling is None and (gone := overtaken(tx, decision, "conflicts")) is not None:
        return gone
    waits = any(one.id == conflict.id for one in awaited(tx, load_facts(tx, decision)))
    return None if waits else late


def rule_after_close(tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, now: datetime) -> None:
    """Record the ruling. What was announced and every ballot stay as they are; the outcome follows from all of it."""
    tx.rule_conflict(conflict.id, ruling, tx.act.person, ruled_since(decision, now))
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts)
    if outcome is None:
        return
    data = {"conflict": conflict.id, "ruling": ruling.value, "of_seat": conflict.seat}
    follows = {"result": outcome.result.value, "waiting_for": sorted(outcome.waiting_for)}
    tx.log(decision.body, "slack:conflict:ruled-after-close", {**data, **follows}, decision=decision.id)
    told = {**data, "by": tx.act.person}
    announce(tx, "ruling-given", decision, told, about=conflict.id)
    notify(tx, "ruled-after-close", decision, conflict.declared_by, conflict.id, data=told)
    redraw_rulings(tx, facts)
    refresh_card(tx, decision)
    refresh_result(tx, decision)
    redraw_earlier(tx, decision)
    ask_signatories(tx, facts)
    ask_presider(tx, decision, tx.terms_on(decision), outcome)
    settle_answer(tx, facts)
    update_agendas(tx, decision.body)


def ruled_since(decision: Decision, now: datetime) -> datetime:
    """As of when a ruling holds that is given now: one on a closed decision comes after its close, however close."""
    return now if decision.closed_at is None else max(now, decision.closed_at + _MOMENT)
