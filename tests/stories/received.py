"""Record the commands, button clicks and form submissions that reach the bot during a story."""

from contextlib import contextmanager
from typing import TYPE_CHECKING

from bot import handlers
from bot.handlers import listeners
from bot.web.portal import presses

if TYPE_CHECKING:
    from collections.abc import Iterator

TABLES = {"command": "/{}", "button": "{}", "form": "{}+"}
"""The notation for each kind of action: `/agree`, `consensus.agree` or `consensus.concern+`."""


@contextmanager
def listening() -> Iterator[set[str]]:
    """Yield a set that collects the name of every action that reaches a handler within the block."""
    heard: set[str] = set()
    before = listeners.run_handler

    async def answer(ack, context, tap, handler):
        if handler is not None and tap.act.via in TABLES:
            heard.add(TABLES[tap.act.via].format(tap.name))
        return await before(ack, context, tap, handler)

    listeners.run_handler = presses.run_handler = answer
    try:
        yield heard
    finally:
        listeners.run_handler = presses.run_handler = before


def every_act() -> list[frozenset[str]]:
    """Return every action that users can perform, as one set of alternative names for each handler."""
    tables = {"command": handlers.VERBS, "button": handlers.ACTIONS, "form": handlers.VIEWS}
    together: dict[tuple[str, int], set[str]] = {}
    for via, table in tables.items():
        for name, handler in table.items():
            together.setdefault((via, id(handler)), set()).add(TABLES[via].format(name))
    return [frozenset(names) for names in together.values()]
