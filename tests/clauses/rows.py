"""Link each test function to the clause that it covers."""

import inspect
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.clauses.room import Room

Act = Callable[["Room"], Awaitable[None]]


@dataclass(frozen=True, slots=True)
class Row:
    """A clause number and a test of it, shown as one row of the generated page."""

    clause: str
    act: Act

    @property
    def name(self) -> str:
        return f"{self.clause}: {self.act.__name__}"

    @property
    def does(self) -> str:
        """Return the test's docstring on one line, for the page."""
        return " ".join((inspect.getdoc(self.act) or "").split())


def clause(number: str) -> Callable[[Act], Act]:
    """Return a decorator that marks a function as a test of this clause."""

    def named(act: Act) -> Act:
        act.clause = number
        return act

    return named


def rows_of(module: object) -> list[Row]:
    """Return a module's rows in source order."""
    return [Row(act.clause, act) for act in vars(module).values() if hasattr(act, "clause")]
