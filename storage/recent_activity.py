"""Tracks who acted recently, so that delivery can update their messages first."""

import time

MAX_TRACKED = 1000
"""Stale entries are dropped once more than this many people are tracked."""


class RecentActivity:
    """When each person last ran a command in this process."""

    def __init__(self) -> None:
        self._last_active: dict[str, float] = {}

    def note(self, person: str) -> None:
        self._last_active[person] = time.monotonic()

    def within(self, person: str, seconds: float) -> bool:
        """Return whether the person acted in the last `seconds`."""
        since = time.monotonic() - seconds
        if len(self._last_active) > MAX_TRACKED:
            self._last_active = {user: at for user, at in self._last_active.items() if at > since}
        return self._last_active.get(person, since) > since
