"""Find the messages in which a meeting's agenda was posted."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from storage.facts import Sitting


def list_agenda_posts(sitting: Sitting) -> list[str]:
    """Return when the agenda was posted. Before revision 0070, only its agreement and its papers were recorded."""
    recorded = (at.isoformat() for at in (sitting.agenda_agreed_at, sitting.papers_sent_at) if at)
    return list(dict.fromkeys((*(sitting.agenda_posts or "").split(), *recorded)))
