"""The reader and the period of a register or report, and the names that its readers may know."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.terms.parts import APRIL, Terms
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Readers, Shown, can_see
from storage.facts import Body, PlaceKind
from storage.transaction import Transaction


def find_financial_year(day: date, start_month: int = APRIL) -> int:
    """Return the calendar year in which the financial year that contains a day starts."""
    return day.year if day.month >= start_month else day.year - 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """The reader and period for which a body's records are loaded.

    `since` and `until` are the first and last days, or None for no limit. `roles` are the reader's roles in the body.
    An empty `reader` means the whole audience in `readers`, so nothing confidential may be included.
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
        """The last day covered: `until`, or today if that is earlier or `until` is not set."""
        return min(self.until or self.today, self.today)

    @property
    def year(self) -> tuple[date, date]:
        """The first and last days of the financial year that contains `since`, or else today."""
        month = self.terms.year_start_month
        first = date(find_financial_year(self.since or self.today, month), month, 1)
        return first, first.replace(year=first.year + 1) - timedelta(days=1)

    @property
    def within(self) -> bool:
        """Whether the readers belong to the body."""
        return self.readers is Readers.MEMBERS

    def day(self, moment: datetime) -> date:
        """Return the date of a moment in the body's time zone."""
        return moment.astimezone(ZoneInfo(self.terms.time_zone)).date()

    def holds(self, moment: datetime) -> bool:
        """Return whether a moment falls in the requested period."""
        day = self.day(moment)
        return (self.since is None or self.since <= day) and (self.until is None or day <= self.until)

    def sees(self, shown: Shown) -> bool:
        return can_see(shown, self.roles)


def names_told(tx: Transaction, asked: Asked, people: Iterable[str | None]) -> Mapping[str, str]:
    """Return the names, by user ID, that the readers may see. Anyone left out is shown by their role.

    People in the body see every name, outsiders see members and officers, and the public sees only members.
    """
    wanted = {person for person in people if person}
    if not asked.within:
        wanted &= _find_nameable(tx, asked)
    return {ident: profile.name for ident, profile in tx.people(wanted).items()}


def _find_nameable(tx: Transaction, asked: Asked) -> frozenset[str]:
    body, kinds = asked.body.id, {PlaceKind.SEAT}
    if asked.readers is Readers.OUTSIDE:
        kinds |= {PlaceKind.OFFICE}
    posted = {post.person for post in tx.appointments(body) if post.kind in kinds}
    return frozenset(posted | {person for person in tx.holders(body).values() if person})
