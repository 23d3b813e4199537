"""Apply a matter's interests and rulings to each of its votes and agenda items that is not over.

The matter is the source. An occasion keeps an entry for each interest that applied to it, as it keeps its electorate,
so that a closed vote can be recounted after a ruling has been changed.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel, Ruling
from bot.services.agenda.item_interests import apply_to_item
from bot.services.alternates.cover_choices import record_choice
from bot.services.alternates.settling_cover import settle_cover
from bot.services.decisions.casting_vote import EndTie, end_due_tie
from bot.services.decisions.late_interests import warn_of_later_bars
from bot.services.decisions.ruling_effects import carry_out_ruling, rule_after_close, too_late_to_rule
from bot.services.decisions.successors import can_bar_seat
from bot.services.matters.entries import choose_seat, copy_fields
from bot.services.matters.interests import get_interest_id
from bot.services.matters.shared_interests import (
    list_decision_interests,
    list_heading_matters,
    list_part_matters,
    list_ruled_matters,
)
from bot.services.people.bars import find_recorded_lift
from bot.services.people.on_decision import seats_of
from bot.services.people.presiding import Presiding, presiding_over
from bot.services.people.ruling_requests import forward_requests
from bot.services.record.awaited_rulings import forward_awaited
from bot.services.record.ruling_notices import announce_earlier_ruling
from bot.services.votes.calling import call_vote_if_opposed, start_as_vote_if_contested
from storage.facts import Conflict, DecisionState, InError, ItemConflict, MatterRuling
from storage.facts.absences import CoverAnswer

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.matters.interests import MatterInterest
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def record_ruling(
    tx: Transaction,
    occasion: Decision | AgendaItem,
    entry: Conflict | ItemConflict,
    ruling: Ruling,
    reason: str = "",
    *,
    by: str = "",
    lifted: Mapping[str, Ruling] | None = None,
    told: str = "",
) -> tuple[str, ...]:
    """Store a ruling, by default the actor's, and apply it wherever the matter is open or waits for it.

    With `by`, the actor only records what happened. `lifted` has the bars that this lifts on their word, by matter.
    `told` is a member whose message about an item's ruling will say what counts again on its motion. Return that.
    """
    interest = get_interest_id(entry)
    matters = list_ruled_matters(tx, occasion.matter, interest)
    for matter in matters:
        matter_ruling = MatterRuling(
            team=tx.team,
            id=tx.new_id(),
            body=occasion.body,
            matter=matter,
            interest=interest,
            ruling=ruling,
            ruled_by=by or tx.act.person,
            ruled_at=tx.now(),
            reason=reason,
            recorded_by=tx.act.person if by else None,
            lifted=lifted.get(matter) if lifted else None,
        )
        tx.add(matter_ruling)
    if reason:
        data = {"conflict": entry.id, "interest": interest, "ruling": ruling.value, "reason": tx.text(reason)}
        tx.log(occasion.body, "slack:conflict:ruling-changed", data)
    related = _list_related(tx, occasion.matter)
    restored = _apply_to_matters(tx, related, "" if ruling.recuses else told)
    for matter in matters:
        _apply_to_closed_votes(tx, matter, entry, ruling)
    for matter in related:
        request_rulings(tx, matter)
    if ruling.recuses:
        warn_of_later_bars(tx, occasion.matter)
    if ruling is Ruling.SEND_ALTERNATE:
        record_choice(tx, occasion.body, entry.declared_by, interest, CoverAnswer.AWAY)
    settle_cover(tx, occasion.body)  # The caller seats the deputy, or keeps the messages back after a restore.
    return restored


def _apply_to_closed_votes(tx: Transaction, matter: str, entry: Conflict | ItemConflict, ruling: Ruling) -> None:
    interest = get_interest_id(entry)
    for decision in _lock_decisions(tx, matter, DecisionState.CLOSED):
        for conflict in tx.conflicts(decision.id):
            if get_interest_id(conflict) == interest and too_late_to_rule(tx, decision, conflict, tx.now()) is None:
                if entry.in_error is InError.AGREED:
                    tx.mark_in_error(conflict, InError.AGREED)
                rule_after_close(tx, decision, conflict, ruling, tx.now())
        end_due_tie(tx, EndTie(act=tx.act, decision=decision.id))  # The ruling may take the casting vote away.


def join_matters(tx: Transaction, source: str, target: str) -> None:
    """Make the matter `source` part of `target`, so that each has the interests and rulings of both."""
    if source != target:
        tx.merge_matters(source, target)
        apply_interests(tx, target)
        warn_of_later_bars(tx, target)


def apply_interests(tx: Transaction, matter: str) -> None:
    """Bring every vote and agenda item of a matter that is not over up to date with its interests."""
    matters = _list_related(tx, matter)
    _apply_to_matters(tx, matters, "")
    for related in matters:
        request_rulings(tx, related)


def _list_related(tx: Transaction, matter: str) -> list[str]:
    return [matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)]


def _apply_to_matters(tx: Transaction, matters: list[str], told: str) -> tuple[str, ...]:
    """Items go first, because a motion reads its parts. Return what counts again on a motion for the person `told`."""
    for matter in matters:
        for item in tx.matter_items(matter):
            apply_to_item(tx, item, announce=False)
    return tuple(sorted({what for matter in matters for what in _apply_to_open_votes(tx, matter, told)}))


def request_rulings(tx: Transaction, matter: str) -> None:
    """Send each of a matter's outstanding requests to the people who can now answer it."""
    decisions = tx.matter_decisions(matter)
    if decisions or tx.matter_items(matter):
        forward_requests(tx, matter)
        forward_awaited(tx, decisions)


def _apply_to_open_votes(tx: Transaction, matter: str, told: str) -> list[str]:
    restored: list[str] = []
    for decision in _lock_decisions(tx, matter, DecisionState.OPEN):
        if decision.closes_at is None or tx.now() < decision.closes_at:
            restored += apply_to_decision(tx, decision, told=told if decision.channel is Channel.MEETING else "")
            call_vote_if_opposed(tx, decision)
            if decision.channel is Channel.MEETING:
                start_as_vote_if_contested(tx, decision)
    return restored


def _lock_decisions(tx: Transaction, matter: str, state: DecisionState) -> list[Decision]:
    listed = (decision for decision in tx.matter_decisions(matter) if decision.state is state)
    locked = (tx.lock_decision(decision.id, exclusive=True) for decision in listed)
    return [decision for decision in locked if decision is not None and decision.state is state]


def apply_to_decision(tx: Transaction, decision: Decision, *, told: str = "") -> list[str]:
    """Give an open decision an entry for each interest in its matter, with the ruling that applies now.

    Return what counts again for the person `told`, who gets no separate notice of it.
    """
    interests = [_as_applied(tx, decision, interest) for interest in list_decision_interests(tx, decision)]
    entries = {get_interest_id(conflict): conflict for conflict in tx.conflicts(decision.id)} if interests else {}
    added, restored = [], list[str]()
    # Rulings go first, because they affect who can rule on the other interests.
    for interest in sorted(interests, key=lambda interest: interest.ruling is None):
        conflict = entries.get(interest.id)
        if conflict is None and (conflict := _add_to_decision(tx, decision, interest)) is not None:
            added.append(conflict.id)
        if (
            conflict
            and interest.ruling
            and interest.ruled_by
            and interest.ruled_at
            and (conflict.ruling, conflict.in_error) != (interest.ruling, interest.in_error)
        ):
            if conflict.in_error is not interest.in_error:
                tx.mark_in_error(conflict, interest.in_error)
            ruling, by, at = interest.ruling, interest.ruled_by, interest.ruled_at
            restored += carry_out_ruling(tx, decision, conflict, ruling, by=by, at=at, told=told).restored
    if added:
        forward_requests(tx, decision.matter)
    if added and decision.channel is Channel.REMOTE and tx.now() < (decision.closes_at or tx.now()):
        for conflict in tx.conflicts(decision.id):
            if conflict.id in added:
                announce_earlier_ruling(tx, decision, conflict)
    return restored


def _as_applied(tx: Transaction, decision: Decision, interest: MatterInterest) -> MatterInterest:
    """A recorder's word that a barred member took part in a meeting is no ruling on a decision between meetings."""
    if decision.channel is Channel.MEETING or find_recorded_lift(tx, interest, decision.matter) is None:
        return interest
    return replace(interest, ruling=None, ruled_by=None, ruled_at=None)


def _add_to_decision(tx: Transaction, decision: Decision, interest: MatterInterest) -> Conflict | None:
    terms, held = tx.terms_on(decision), seats_of(tx, decision, interest.declared_by)
    seat = choose_seat(interest.seat, held)
    is_alone = terms.channels[decision.channel].alone
    # No one else votes on a chair's action, so it waits for no ruling on anyone else.
    is_irrelevant = is_alone and interest.ruling is None and interest.declared_by != decision.opened_by
    if seat not in terms.seat_ids or is_irrelevant or interest.in_error is InError.AGREED:
        return None
    fields = copy_fields(tx, interest, is_confidential=decision.confidential is not None)
    conflict = Conflict(
        **fields,
        decision=decision.id,
        part=interest.part,
        seat=seat,
        bars_seat=can_bar_seat(tx, decision, seat, interest.declared_by),
    )
    if interest.ruling is None and not is_alone:
        store_declaration(tx, decision, conflict, presiding_over(tx, decision, terms, conflict))
        return conflict
    asked = presiding_over(tx, decision, terms, conflict).person if interest.ruling is None else None
    tx.add(replace(conflict, asked=asked))
    data = {"conflict": conflict.id, "of_seat": seat, "interest": interest.id}
    tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)
    return conflict


def store_declaration(tx: Transaction, decision: Decision, conflict: Conflict, ruler: Presiding) -> None:
    """Store and log an interest in a decision that has no ruling yet, and refresh the messages that mention it."""
    tx.add(replace(conflict, asked=ruler.person))
    facts = {"conflict": conflict.id, "seat": conflict.seat, "kind": conflict.kind}
    data = {**facts, "nature": tx.text(conflict.nature), "asked": ruler.person, "as": ruler.as_what}
    if conflict.recorded_by:
        data["of"] = conflict.declared_by
    tx.log(decision.body, "slack:conflict:declared", data, decision=decision.id)
