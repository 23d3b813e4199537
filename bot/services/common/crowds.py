"""A body with very many members hears together, in its channel, what each member of a smaller one is told alone."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection

MAX_TOLD = 300
"""The most people who are each sent the same message."""


def is_crowd(people: Collection[object]) -> bool:
    """Whether these are so many that the channel is told, and not each of them."""
    return len(people) > MAX_TOLD


def told_alone(people: tuple[str, ...]) -> tuple[str, ...]:
    """Those who are each sent a message that the channel has too: all of them, or nobody where they are very many."""
    return () if is_crowd(people) else people
