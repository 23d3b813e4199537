"""Track whether members confirm the deputies who attended a meeting without being named in advance."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from storage.facts.around_meetings import Sending
    from storage.transaction import Transaction


def latest(sendings: Iterable[Sending], until: datetime | None = None) -> dict[tuple[str, str], Sending]:
    """Return the latest answer on whether the member sent each unnamed deputy, by (seat, person)."""
    standing = without_withdrawn(sendings)
    return {(entry.seat, entry.person): entry for entry in standing if until is None or entry.at <= until}


def without_withdrawn(sendings: Iterable[Sending]) -> list[Sending]:
    """Leave out each nomination that was withdrawn, as if it had never been recorded."""
    standing: list[Sending] = []
    for entry in sendings:
        if entry.is_withdrawn:
            standing = [other for other in standing if (other.seat, other.person) != (entry.seat, entry.person)]
        else:
            standing.append(entry)
    return standing


def doubted(sendings: Iterable[Sending], until: datetime | None = None) -> tuple[Sending, ...]:
    """Return the entries for deputies whose member has not confirmed, or has denied, sending them."""
    return tuple(entry for entry in latest(sendings, until).values() if not entry.sent)


def disavowed(sendings: Iterable[Sending]) -> tuple[Sending, ...]:
    """Return the entries for deputies whose member denies sending them."""
    return tuple(entry for entry in latest(sendings).values() if entry.sent is False)


def not_sent(sendings: Iterable[Sending]) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy whose member denies sending them, and who therefore had no part."""
    return frozenset((entry.seat, entry.person) for entry in disavowed(sendings))


def unsent(tx: Transaction, meeting: str) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy at a meeting whose member has not confirmed sending them."""
    return frozenset((entry.seat, entry.person) for entry in doubted(tx.sendings(meeting)))


def only_attends(tx: Transaction, meeting: str, seat: str, person: str) -> bool:
    """Return whether a seat's member says that they sent this deputy to attend but not to vote."""
    sending = latest(tx.sendings(meeting)).get((seat, person))
    return sending is not None and sending.attends


def map_nominees(
    sendings: Iterable[Sending], until: datetime | None = None, *, answered_by: datetime | None = None
) -> dict[str, bool | None]:
    """Map the seat of each member who was recorded by `until` as the Chair's nominee to the Chair's answer, if any."""
    nominations = [entry for entry in without_withdrawn(sendings) if entry.stand_in]
    recorded = {entry.stand_in for entry in nominations if until is None or entry.at <= until}
    answers = latest(nominations, answered_by).values()
    return {entry.stand_in: entry.sent for entry in answers if entry.stand_in and entry.stand_in in recorded}
