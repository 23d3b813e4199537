"""Detects a sustained stream of votes, during which optional work is left out."""

from __future__ import annotations

from collections import deque

MAX_VOTES, WINDOW_SECONDS = 50, 2.0
"""A slow host must be able to exceed this rate while doing the optional work, or it would never stop doing it."""


class VoteRate:
    def __init__(self) -> None:
        self._times: deque[float] = deque(maxlen=MAX_VOTES + 1)

    def record(self, now: float) -> None:
        self._times.append(now)

    @property
    def is_high(self) -> bool:
        """Whether more than `MAX_VOTES` came in the window that ends with the latest."""
        return len(self._times) > MAX_VOTES and self._times[-1] - self._times[0] <= WINDOW_SECONDS
