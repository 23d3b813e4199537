import dataclasses
from datetime import UTC, datetime

from bot.services.reminders.calendars import CalendarBrief, Entry, EntryKind
from tests.support.views import briefs as b

NOW = datetime(2026, 11, 24, 9, tzinfo=UTC)
HELD = datetime(2026, 12, 3, 14, tzinfo=UTC)


def entry(kind=EntryKind.MEETING, **changes):
    plain = {"uid": "meeting-M0", "kind": kind, "body": b.body(), "zone": "Europe/London", "name": "additional", "modified": NOW, "about": HELD}  # fmt: skip
    return Entry(**{**plain, "at": HELD, **changes} if "on" not in changes else {**plain, **changes})


def brief(*entries, **changes):
    made = CalendarBrief(bodies=(b.body(),), here=b.body(), entries=entries, alive=frozenset(), now=NOW)
    return dataclasses.replace(made, **changes)
