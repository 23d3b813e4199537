"""Who has just done something: what answers them goes out before what can wait."""

from __future__ import annotations

import time

MANY = 1000


class RecentActivity:
    """People, and when each of them last acted in this process."""

    def __init__(self) -> None:
        self._acted: dict[str, float] = {}

    def note(self, person: str) -> None:
        """Somebody acts now."""
        self._acted[person] = time.monotonic()

    def within(self, person: str, seconds: float) -> bool:
        """Whether this person acted within the last so many seconds."""
        since = time.monotonic() - seconds
        if len(self._acted) > MANY:
            self._acted = {who: at for who, at in self._acted.items() if at > since}
        return self._acted.get(person, since) > since
