"""Find out what a service would do, without keeping any of it."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from storage.transaction import Transaction

C = TypeVar("C")
R = TypeVar("R")


def make_rehearsal(service: Callable[[Transaction, C], R]) -> Callable[[Transaction, C], R]:
    """Return a service that gives the same result, and discards the writes, messages and events."""

    def rehearse(tx: Transaction, command: C) -> R:
        with tx.rehearse() as trial:
            return service(trial, command)

    return rehearse
