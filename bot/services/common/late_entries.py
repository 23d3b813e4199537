"""Say whether a motion was entered long after its meeting."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import Decision, Meeting

LATE_AFTER = timedelta(hours=18)
"""How long after its scheduled time a meeting must have ended."""


def was_entered_late(meeting: Meeting, motion: Decision) -> bool:
    return motion.opened_at > meeting.held_at + LATE_AFTER
