from datetime import UTC, datetime, timedelta
from functools import cache
from zoneinfo import ZoneInfo

ZONES = ("Europe/London", "Europe/Dublin", "America/New_York", "Australia/Sydney")
AT_MIDNIGHT = ("Asia/Beirut", "Africa/Cairo", "America/Havana", "America/Santiago", "America/Asuncion")
"""Zones whose clocks skip midnight, or go back over it."""
SECOND, MINUTE, HOUR = timedelta(seconds=1), timedelta(minutes=1), timedelta(hours=1)


@cache
def changes(name: str) -> tuple[datetime, ...]:
    """Every moment from 2020 to 2045 at which the clocks of a zone change."""
    zone, found = ZoneInfo(name), []
    at, end = datetime(2020, 1, 1, tzinfo=UTC), datetime(2046, 1, 1, tzinfo=UTC)
    while at < end:
        step = at + timedelta(days=7)
        if offset(at, zone) != offset(step, zone):
            low, high = at, step
            while high - low > SECOND:
                middle = low + timedelta(seconds=(high - low) // SECOND // 2)
                low, high = (middle, high) if offset(middle, zone) == offset(at, zone) else (low, middle)
            found.append(high)
        at = step
    return tuple(found)


def offset(at, zone):
    return at.astimezone(zone).utcoffset()
