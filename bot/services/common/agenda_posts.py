"""Find and refresh the messages in which a meeting's agenda was posted."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection

    from storage.facts import Sitting
    from storage.transaction import Transaction


def list_agenda_posts(sitting: Sitting) -> list[str]:
    """Return when the agenda was posted. Before revision 0070, only its agreement and its papers were recorded."""
    recorded = (at.isoformat() for at in (sitting.agenda_agreed_at, sitting.papers_sent_at) if at)
    return list(dict.fromkeys((*(sitting.agenda_posts or "").split(), *recorded)))


def redraw_agenda_posts(tx: Transaction, sitting: Sitting, people: Collection[str]) -> None:
    """Render every posting again: the channel's, and any copies that these people have."""
    for posted_at in list_agenda_posts(sitting):
        key = f"agenda:{sitting.meeting}:{posted_at}"
        tx.redraw(key=key)
        for person in people:
            tx.redraw(key=f"{key}:{person}")
