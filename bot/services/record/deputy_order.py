"""When each deputy was named. If the terms limit how many act at once, this is the order in which they take a place."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.cover import lasts
from bot.services.people.meeting_dates import date_decision
from storage.facts import MandateKind, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Mandate, Nomination
    from storage.transaction import Transaction


def date_namings(mandates: Iterable[Mandate]) -> dict[tuple[str, str], datetime]:
    """Return when each (seat, deputy) was first named in these mandates. When their cover starts does not matter."""
    latest_first = sorted(mandates, key=lambda mandate: mandate.given_at, reverse=True)
    return {(m.seat, m.person): m.given_at for m in latest_first if m.kind is MandateKind.ALTERNATE}


def load_namings(tx: Transaction, facts: DecisionFacts) -> dict[tuple[str, str], datetime]:
    """Return when each (seat, deputy) on a decision was named. Ending cover afterwards does not change the answer."""
    mandates, meeting = tx.mandates_ever(facts.decision.body), facts.room.meeting if facts.room else None
    namings = {}
    for nomination in facts.nominations:
        at, deputy = date_decision(tx, facts.decision, nomination.nominated_at), (nomination.seat, nomination.person)
        named = date_namings(mandate for mandate in mandates if _stood_behind(mandate, nomination, at, meeting))
        namings[deputy] = min(named.get(deputy, nomination.nominated_at), nomination.nominated_at)
    return namings


def _stood_behind(mandate: Mandate, nomination: Nomination, at: datetime, meeting: str | None) -> bool:
    """Return whether a nomination came from a mandate, or the mandate was in force at the moment `at`."""
    if mandate.id == nomination.mandate:
        return True
    if mandate.state is OfferState.DECLINED or mandate.answered_at is None or mandate.answered_at > at:
        return False
    has_ended = mandate.ended_at is not None and mandate.ended_at <= at
    return not has_ended and (mandate.only_when_away or lasts(mandate, at, meeting))
