"""Checks that the database has a recent backup."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from bot.doctor.remark import Remark, note, trouble, well

MAX_AGE = timedelta(days=2)
"""The timer runs every night, so one missed night is allowed for."""


def check_backup_age(taken_at: datetime | None, now: datetime) -> Remark:
    if taken_at is None:
        advice = "Enable the nightly timer. See “Back up” in docs/guides/administrator.md."
        return note("`quorate backup` has not backed up this database yet.", advice)
    age = max(now - taken_at, timedelta())
    count, unit = (age.days, "day") if age > MAX_AGE else (age // timedelta(hours=1), "hour")
    said = f"The last backup is {count} {unit}{'s' * (count != 1)} old ({taken_at.astimezone(UTC):%Y-%m-%d %H:%M} UTC)."
    if age > MAX_AGE:
        return trouble(said, "Take one now, and find out why the nightly one stopped: `journalctl -u quorate-backup`.")
    return well(said)
