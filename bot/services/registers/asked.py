"""For whom tables are drawn up, and of which days."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.common.visibility import Readers, can_see

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.common.roles import Role
    from bot.services.common.visibility import Shown
    from storage.facts import Body

APRIL = 4
"""The financial year of public bodies begins with it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """`since`, `until`: the first and the last day, None for all there are. `roles`: what the reader is to the body.

    `reader`: who reads it; "": everybody for whom it is, so that nothing confidential may stand in it.
    """

    body: Body
    terms: Terms
    now: datetime
    reader: str = ""
    roles: frozenset[Role] = frozenset()
    readers: Readers = Readers.MEMBERS
    since: date | None = None
    until: date | None = None

    @property
    def today(self) -> date:
        return self.day(self.now)

    @property
    def last(self) -> date:
        """The day as of which it is: the last one asked for, or today."""
        return min(self.until or self.today, self.today)

    @property
    def year(self) -> tuple[date, date]:
        """The first and the last day of the financial year in which the first day asked for lies, or of this one."""
        day = self.since or self.today
        first = date(day.year if day.month >= APRIL else day.year - 1, APRIL, 1)
        return first, first.replace(year=first.year + 1) - timedelta(days=1)

    @property
    def within(self) -> bool:
        """Whether it is for people of the body."""
        return self.readers is Readers.MEMBERS

    def day(self, moment: datetime) -> date:
        """The body's own day at a moment."""
        return moment.astimezone(ZoneInfo(self.terms.time_zone)).date()

    def holds(self, moment: datetime) -> bool:
        """Whether a moment lies in the days that are asked for."""
        day = self.day(moment)
        return (self.since is None or self.since <= day) and (self.until is None or day <= self.until)

    def sees(self, shown: Shown) -> bool:
        return can_see(shown, self.roles)
