"""Keep stopped the decisions that were withdrawn or refused after the backup."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.services.agenda.coming import update_agendas
from bot.services.decisions.opening import take_back
from bot.services.decisions.ratification import record_answer
from bot.services.decisions.signature import store_signature
from bot.services.decisions.withdrawing_actions import withdraw_action
from bot.services.record.restored import PROTECTION_KEPT
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState, Ratification, Signature

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from storage.facts import Decision
    from storage.snapshot import Row, Snapshot
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Stop:
    """What had stopped one decision in the replaced database."""

    decision: str
    withdrawn_by: str | None = None
    """Who withdrew it, or "" if Quorate did. None if it was not withdrawn."""
    reason: str = ""
    declined: Row | None = None
    """The signatory's last answer, if that was no."""
    not_ratified: Row | None = None
    """A meeting's last answer, if that was no."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepStops:
    act: Act
    stops: tuple[Stop, ...]


def read_stops(act: Act, events: Iterable[Mapping[str, Any]], replaced: Snapshot) -> KeepStops:
    """Find the withdrawals and refusals among the lost events that still stood in the replaced database."""
    stops: dict[str, Stop] = {}
    for event in events:
        name, data = event["type"].partition(":")[2], event["data"]
        stop = stops.get(data.get("decision")) or Stop(decision=data.get("decision"))
        # A vote that was withdrawn by accepting an earlier restore can still be started again.
        if name in ("chairs-action:withdrawn", "decision:withdrawn") and not data.get("restored"):
            texts = replaced.rows("texts", "words", team=act.team, commitment=data.get("reason", ""))
            by, reason = data.get("by") or event["actor"]["user"], texts[0]["words"] if texts else ""
            stops[stop.decision] = replace(stop, withdrawn_by=by, reason=reason)
        elif name == "signature:declined":
            stops[stop.decision] = replace(stop, declined=_find_refusal(act, replaced, "signatures", stop, "signed"))
        elif name == "ratification:recorded":
            answer = _find_refusal(act, replaced, "ratifications", stop, "ratified")
            stops[stop.decision] = replace(stop, not_ratified=answer)
    return KeepStops(act=act, stops=tuple(stops.values()))


def _find_refusal(act: Act, replaced: Snapshot, table: str, stop: Stop, answer: str) -> Row | None:
    rows = replaced.rows(table, team=act.team, decision=stop.decision)
    return next((row for row in rows[-1:] if not (row[answer] or row.get("voided_by") or row.get("waits"))), None)


def keep_stops(tx: Transaction, command: KeepStops) -> int:
    """Apply the withdrawals and refusals that the backup lacks, and return how many. People were told at the time."""
    count = 0
    for stop in command.stops:
        decision = tx.lock_decision(stop.decision, exclusive=True)
        if decision is not None and decision.current_state is not DecisionState.WITHDRAWN:
            with tx.without_messages():
                is_applied = _apply(tx, decision, stop)
                update_agendas(tx, decision.body)  # Once the hold ends, this would be announced again.
            if is_applied:
                tx.log(decision.body, PROTECTION_KEPT, {"kind": "stop", "id": decision.id})
                count += 1
    return count


def _apply(tx: Transaction, decision: Decision, stop: Stop) -> bool:
    is_open = decision.state is DecisionState.OPEN
    if stop.withdrawn_by is not None:
        (take_back if is_open else withdraw_action)(tx, decision, by=stop.withdrawn_by, reason=stop.reason)
        return True
    if is_open:
        return False
    is_applied, signature = False, tx.signature(decision.id)
    if (row := stop.declined) and (signature is None or (not signature.signed and signature.at < row["at"])):
        fields = {name: row[name] for name in ("team", "decision", "person", "signed", "reason", "at")}
        store_signature(tx, load_facts(tx, decision), Signature(**fields))
        is_applied = True
    if (row := stop.not_ratified) and not tx.ratification(decision.id) and (meeting := tx.meeting(row["meeting"])):
        # Its count is left out, because the backup may lack the attendance.
        fields = {name: row[name] for name in ("team", "decision", "meeting", "ratified", "recorded_by", "note", "at")}
        record_answer(tx, decision, meeting, Ratification(**fields))
        is_applied = True
    return is_applied
