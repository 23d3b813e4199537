"""Apply a ruling on a declared interest. It sets votes aside or restores them, or changes a closed outcome."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel, Ruling
from bot.services.alternates.applied_mandates import restore_mandates
from bot.services.alternates.at_meetings import restore_deputies
from bot.services.alternates.offers import end_nomination, end_proxy
from bot.services.alternates.restored_offers import find_proxy_bar, restore_nominations, restore_proxies
from bot.services.alternates.vote_stand_ins import ask_for_stand_in
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import announce, notify, notify_each_time, refresh_result
from bot.services.common.permissions import check_timing
from bot.services.decisions.ratification import settle_answer
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.successors import reseat_interests
from bot.services.people.recusals import NOBODY, Recusals, recusals_on
from bot.services.record.awaited_rulings import awaited
from bot.services.record.outcomes import outcome_now, overtaken
from bot.services.record.rules_input import load_facts
from bot.services.record.set_aside_votes import (
    RECUSED,
    is_ruled_out,
    list_stakes,
    restore_cover_votes,
    restore_own_votes,
    tell_restored,
)
from storage.facts import DecisionState, Statement

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from storage.facts import CastBallotFact, Conflict, Decision
    from storage.transaction import Transaction

_MOMENT = timedelta(microseconds=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingEffect:
    """What a ruling did to the votes on an open decision."""

    voided: tuple[str, ...] = ()
    """The IDs of the ballots that it set aside."""
    own: str = ""
    """The one among them that the member cast."""
    restored: tuple[str, ...] = ()
    """What counts again for the member who is told of the ruling, as values of `Counting`."""
    lodged: str = ""
    """What it did to the member's votes on agenda items that are still to be taken, as `find_lodged_effect` says."""


NO_EFFECT = RulingEffect()


def carry_out_ruling(
    tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, *, by: str, at: datetime, told: str = ""
) -> RulingEffect:
    """Record a ruling on an open decision, set aside what it bars, and restore what is no longer barred.

    `told` is a person who needs no separate notice about their own vote, because the ruling's message includes it.
    """
    earlier = recusals_on(tx, decision.id)
    can_restore = earlier != NOBODY or ruling is Ruling.SEND_ALTERNATE
    stakes = list_stakes(tx, decision) if can_restore else None
    tx.rule_conflict(conflict.id, ruling, by, at)
    voided = _withhold(tx, decision, told) if ruling.recuses else ()
    if stakes is not None:
        _restore(tx, decision, _list_seats_concerned(tx, decision, conflict))
    restore_mandates(tx, decision, earlier)
    restored = frozenset() if stakes is None else list_stakes(tx, decision) - stakes
    tell_restored(tx, decision, (stake for stake in restored if stake.person != told))
    ids = tuple(ballot.id for ballot in voided)
    data = {"conflict": conflict.id, "ruling": ruling.value, "voided": list(ids), "of_seat": conflict.seat}
    tx.log(decision.body, "slack:conflict:ruled", data, decision=decision.id)
    ask_for_stand_in(tx, decision)
    return RulingEffect(
        voided=ids,
        own=next((ballot.id for ballot in voided if ballot.cast_by == told), ""),
        restored=tuple(sorted({stake.what.value for stake in restored if stake.person == told})),
    )


def _list_seats_concerned(tx: Transaction, decision: Decision, conflict: Conflict) -> set[str]:
    """Return the seats in which the person with this interest has voted, or has given or held cover."""
    person, proxies = conflict.declared_by, tx.proxies(decision.id)
    return {
        conflict.seat,
        *(ballot.seat for ballot in tx.ballots(decision.id, live_only=False) if ballot.cast_by == person),
        *(answer.seat for answer in tx.statements(decision.id, standing_only=False) if answer.person == person),
        *(n.seat for n in tx.nominations(decision=decision.id) if person in (n.person, n.nominated_by)),
        *(proxy.grantor for proxy in proxies if person in (proxy.holder_person, proxy.lodged_by)),
    }


def _restore(tx: Transaction, decision: Decision, seats: set[str]) -> None:
    """A seat has one vote, so the member's own comes back first, then their proxy, and then a deputy's."""
    restore_own_votes(tx, decision, seats)
    restore_proxies(tx, decision, seats)
    restore_nominations(tx, decision, seats)
    restore_deputies(tx, decision)
    restore_cover_votes(tx, decision, seats)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)


def _withhold(tx: Transaction, decision: Decision, told: str) -> tuple[CastBallotFact, ...]:
    """Set aside the ballots, responses, proxies and nominations that rulings bar, and return those ballots."""
    facts = load_facts(tx, decision)
    ruled, voided = facts.ruled, tuple(ballot for ballot in facts.ballots if is_ruled_out(facts, ballot))
    for ballot in voided:
        tx.mark_ballot(ballot, RECUSED)
        if ballot.cast_by != told:
            data = {"ballot": ballot.id, "seat": ballot.seat, "why": RECUSED}
            notify_each_time(tx, "ballot-void", decision, ballot.cast_by, f"{decision.id}:{ballot.id}", data=data)
    # The count leaves out a response in a barred seat. It has to make way only if someone else can respond there.
    for answer in facts.consensus.values():
        if answer.person in ruled.people and answer.seat not in ruled.seats - ruled.for_alternates:
            tx.update(Statement, answer.id, ended=RECUSED)
    for proxy in facts.proxies:
        if proxy.state in LIVE_OFFER_STATES and (why := find_proxy_bar(proxy, ruled)):
            end_proxy(tx, decision, proxy, why)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)
    _end_barred_alternates(tx, decision, recusals_on(tx, decision.id))
    return voided


def _end_barred_alternates(tx: Transaction, decision: Decision, recusals: Recusals) -> None:
    """End the nominations that rulings bar. If the seat keeps its vote and has not used it, notify its member.

    At a meeting no one is notified, because the deputy only sits out one item and covers the rest.
    """
    is_at_meeting = decision.channel is Channel.MEETING
    barred, holders = recusals.seats - recusals.for_alternates, tx.holders(decision.body)
    for offer in tx.nominations(decision=decision.id):
        if offer.state not in LIVE_OFFER_STATES or not (offer.seat in barred or offer.person in recusals.people):
            continue
        end_nomination(tx, decision, offer, RECUSED, is_silent=is_at_meeting)
        if is_at_meeting:
            continue
        member = holders.get(offer.seat)
        if offer.seat not in barred and member is not None and tx.live_ballot(decision.id, offer.seat) is None:
            data = {"nomination": offer.id, "why": RECUSED, "seat": offer.seat}
            notify_each_time(tx, "alternate-ended", decision, member, offer.id, data=data)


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
    settle_answer(tx, facts)


def ruled_since(decision: Decision, now: datetime) -> datetime:
    """Return the timestamp for a ruling given now. On a closed decision it is always later than the close."""
    return now if decision.closed_at is None else max(now, decision.closed_at + _MOMENT)
