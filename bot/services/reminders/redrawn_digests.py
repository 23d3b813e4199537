"""Refresh a sent digest when one of its tasks is finished, so that the row loses its button."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.days.dates import DAY
from bot.services.reminders.reminders import digest_key, list_readers, owed_now
from storage.facts import Act
from storage.facts.digests import Shown

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from bot.rules.days.ladder import RungKind
    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.facts.digests import Standing, ToldLine
    from storage.transaction import Transaction

KEPT = 31 * DAY
"""For this long, a digest is updated whenever a task is completed or reopened."""
OWED_KEPT = 366 * DAY
"""For this long, rows still shown as outstanding are updated, so that no one acts on a finished task."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RedrawDigests:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """Digest lines whose displayed state is out of date. `busy` means that some are being sent and must wait."""

    lines: tuple[tuple[ToldLine, str, Shown, bool], ...]
    """Each entry is a line, its digest's key, its new state and whether it is overdue."""
    busy: bool


def told_changes(tx: Transaction, body: Body, owed: Sequence[Duty], now: datetime) -> Changes:
    """Return the body's digest lines whose state no longer matches the outstanding duties. Read-only."""
    stored = tx.told_in(body.id, now.date() - KEPT, now.date() - OWED_KEPT)
    by_key = {duty.key: duty for duty in owed} if stored else {}
    audience: dict[tuple[str, RungKind], tuple[str, ...]] = {}
    lines, busy = [], False
    for line in stored:
        duty = by_key.get(line.duty)
        if duty is not None and (line.duty, line.kind) not in audience:
            audience[line.duty, line.kind] = list_readers(tx, body, duty, line.kind)
        still = line.person in audience.get((line.duty, line.kind), ())
        if still is (line.shown is Shown.OWED):
            continue
        key, status = _find_digest(tx, line, now)
        if status is not None and status.busy:
            busy = True
            continue
        gone = Shown.SETTLED if status is not None and status.sent else Shown.DROPPED
        lines.append((line, key, Shown.OWED if still else gone, line.late))
    return Changes(lines=tuple(lines), busy=busy)


def redraw_digests(tx: Transaction, command: RedrawDigests) -> int:
    """Refresh each digest in which a task was finished or reopened, and return how many rows changed.

    A line that was settled before its digest was sent never appeared in it. No new message is sent.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    changes = told_changes(tx, body, owed_now(tx, body, now), now)
    stale = set()
    for line, key, shown, _ in changes.lines:
        tx.show_line(line.number or 0, shown)
        if Shown.SETTLED in {line.shown, shown}:
            stale.add(key)
    for key in sorted(stale):
        tx.redraw(key=key)
    return len(changes.lines)


def _find_digest(tx: Transaction, line: ToldLine, now: datetime) -> tuple[str, Standing | None]:
    """Return the key and status of the digest that holds a line: its own day's, or later if that was not sent."""
    day, key, status = line.day, "", None
    while day <= max(line.day, now.date() + DAY):
        key = digest_key(line.person, day)
        status = tx.standing(key)
        if status is not None and (status.sent or status.busy):
            break
        day += DAY
    return key, status
