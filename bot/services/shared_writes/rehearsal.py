"""Find out what a service would do, without keeping any of it."""

from collections.abc import Callable

from storage.transaction import Transaction


def make_rehearsal[C, R](service: Callable[[Transaction, C], R]) -> Callable[[Transaction, C], R]:
    """Return a service that gives the same result, and discards the writes, messages and events."""

    def rehearse(tx: Transaction, command: C) -> R:
        with tx.rehearse() as trial:
            return service(trial, command)

    return rehearse
