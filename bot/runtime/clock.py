"""The single source of the current time, so that the demo can move it."""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta


def _host_now() -> datetime:
    return datetime.now(UTC)


@dataclass(slots=True)
class Clock:
    """A time source plus an offset. Only the demo has an offset: it may start on any day, then only moves forwards.

    No one's rights depend on this clock. Deadlines are compared with the database's time, to which the same offset is
    added inside the transaction.
    """

    offset: timedelta = field(default_factory=timedelta)
    by: Callable[[], datetime] = _host_now
    """The time source: the host's clock until a store is open, then the database's, which all processes share."""

    def now(self) -> datetime:
        """Return the current time as an aware datetime in UTC."""
        return self.by() + self.offset

    def move_to(self, instant: datetime) -> None:
        """Move the clock to `instant`. Raises `ValueError` if it is naive or in the past."""
        if instant.tzinfo is None:
            raise ValueError("the clock moves to an aware instant")
        new_offset = instant - self.by()
        if new_offset < self.offset:
            raise ValueError("the clock only moves forwards")
        self.offset = new_offset

    def advance(self, step: timedelta) -> None:
        """Move the clock forwards by `step`. Raises `ValueError` if it is negative."""
        if step < timedelta(0):
            raise ValueError("the clock only moves forwards")
        self.offset += step
