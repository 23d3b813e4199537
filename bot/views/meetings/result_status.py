"""How a meeting's result or ratification stands. The agenda, the minutes and the financial log share these answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.record.disputes import Dispute
    from bot.text import Words
    from storage.facts import Ratification

_NAMES = {
    "ratified": "paper-ratified",
    "unsigned": "minute-log-unsigned",
    "disputed": "status-disputed",
    "reopened": "minute-log-reopened",
    "rescinded": "minute-log-rescinded",
    "refused": "ended-not-ratified",
    "unconfirmed": "result-undetermined-heading-confirmation",
    "undecided": "result-not-confirmed",
}


def classify_dispute(dispute: Dispute | None) -> str:
    """Return "disputed", "reopened" or "rescinded" if a result cannot be relied on, and otherwise ""."""
    if dispute is None or dispute.stands:
        return ""
    return "rescinded" if dispute.rescinded else "reopened" if dispute.overtaken else "disputed"


def classify_ratification(item: ItemBrief, answer: Ratification, dispute: Dispute | None) -> str:
    """Classify a meeting's ratification as ratified, refused, unsigned, disputed, reopened or rescinded."""
    if dispute is not None and dispute.fallen == answer.meeting:
        return "disputed"
    if not answer.ratified:
        return "refused"
    return classify_dispute(dispute) or ("unsigned" if item.awaits_signature else "ratified")


def name_ratification(item: ItemBrief, answer: Ratification, dispute: Dispute | None, words: Words) -> str:
    """Name the status of a meeting's ratification in a few words, starting with a capital."""
    return words.say(_NAMES[classify_ratification(item, answer, dispute)])


def classify_current_ratification(item: ItemBrief, answer: Ratification) -> str:
    """Classify a ratification as it stands now. A correction can also leave it unconfirmed, or undecided."""
    status, hold = classify_ratification(item, answer, item.dispute), item.about.hold if item.about else None
    if hold is None or status not in ("ratified", "unsigned", "refused"):
        return status
    return "undecided" if hold is Hold.REFUSED else "unconfirmed"


def name_current_ratification(item: ItemBrief, answer: Ratification, words: Words) -> str:
    """Name how a ratification stands now, and say if the signatory has declined."""
    name = words.say(_NAMES[classify_current_ratification(item, answer)])
    return words.say("paper-short-declined", title=name) if item.is_declined else name
