"""Ending a member's cover no longer ends their absence."""

from __future__ import annotations

from bot.services.alternates.ending_absences import end_absences
from bot.services.people.away import list_absences
from storage.facts import Body, Mandate
from storage.transaction import Transaction


def end_absence_with_cover(tx: Transaction, body: Body, cover: Mandate) -> None:
    """End the absence for which cover was arranged, because its member has cancelled the cover or taken over."""
    end_absences(tx, body, [away for away in list_absences(tx, body.id, cover.given_by) if away.cover == cover.id])
