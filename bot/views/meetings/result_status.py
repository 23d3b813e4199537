"""Name a meeting's answer on ratification, from the status of its decision. Agendas, minutes and logs share this."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.decision_status import FINAL, NO_DECISION, NOT_FINAL, State

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.text import Words
    from storage.facts import Ratification

_IN_DOUBT = {State.CONFIRMATION: "unconfirmed", State.NOT_CONFIRMED: "undecided"}
"""The states that a correction can leave, whichever way the meeting answered."""
_AFTER_RATIFYING: dict[State, str | None] = {
    State.DISPUTED: "disputed",
    State.REPLACED: "replaced",
    State.RESCINDED: "rescinded",
    State.VETOED: "vetoed",
    State.DECLINED: "ratified",
    **dict.fromkeys((*FINAL, *NOT_FINAL, State.UNAUTHORISED, State.OPEN, State.WITHDRAWN), None),
    **dict.fromkeys((State.TIED, State.MEMBER, State.RULING, State.SIGNATURE, *NO_DECISION), None),
    **dict.fromkeys((State.NOT_CARRIED, State.TIE_FALLS, State.NOT_RATIFIED), None),
    **_IN_DOUBT,
}
"""How a decision that the meeting ratified stands now. None means that its outstanding steps decide."""
_NAMES = {
    "ratified": "paper-ratified",
    "unsigned": "minute-log-unsigned",
    "provisional": "minute-log-provisional",
    "disputed": "status-disputed",
    "replaced": "minute-log-reopened",
    "rescinded": "minute-log-rescinded",
    "vetoed": "outcome-is-vetoed",
    "refused": "outcome-is-not-ratified",
    "unconfirmed": "outcome-is-confirmation",
    "undecided": "outcome-is-not-confirmed",
}


def classify_ratification(item: ItemBrief, answer: Ratification) -> str:
    """Return one of the keys of `_NAMES`."""
    status = item.status
    if item.dispute is not None and item.dispute.fallen == answer.meeting:
        return "disputed"
    if status is not None and status.state in _IN_DOUBT:
        return _IN_DOUBT[status.state]
    if not answer.ratified:
        return "refused"
    if status is None:
        return "ratified"
    if key := _AFTER_RATIFYING[status.state]:
        return key
    return "unsigned" if status.needs_signature else "provisional" if status.steps else "ratified"


def name_held_answer(item: ItemBrief, words: Words) -> str:
    """Name an answer on ratification that is still to be confirmed, or return "" if the item has none."""
    entry = item.unconfirmed_entry
    if entry is None or not entry.is_ratification:
        return ""
    return words.say("minute-log-held" if entry.kind == "ratified" else "minute-log-held.refused")


def name_ratification(item: ItemBrief, answer: Ratification, words: Words) -> str:
    """Name how a ratification stands in a few words, starting with a capital."""
    return words.say(_NAMES[classify_ratification(item, answer)])
