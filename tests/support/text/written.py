"""Parse a Fluent catalogue on first use, and share it between the tests that need it."""

from functools import cache

from fluent.syntax import FluentParser
from fluent.syntax import ast as ftl

from bot.text.catalogue import source


@cache
def parsed(language: str) -> dict[str, ftl.Message]:
    """Return a language's Fluent messages by ID. The result is cached because parsing takes a second."""
    body = FluentParser().parse(source(language)).body
    return {entry.id.name: entry for entry in body if isinstance(entry, ftl.Message)}
