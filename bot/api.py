"""The supported Python API: load terms, decide, run cases and start the app. See `docs/contributing/python-api.md`."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.parts import Terms
from bot.runtime.settings import SettingsError, read_settings
from bot.terms.cases.run import Verdict, check
from bot.terms.reading import load_terms
from bot.terms.strict_yaml import ReadingError
lazy from bot.app import Quorate
lazy from bot.runtime.logs import protect_logs

__all__ = [
    "Ballot",
    "Channel",
    "Choice",
    "Finding",
    "Outcome",
    "ReadingError",
    "Record",
    "Result",
    "SettingsError",
    "Terms",
    "Verdict",
    "Waiting",
    "decide",
    "load_terms",
    "run_app",
    "run_cases",
]


def run_cases(path: str | Path) -> list[Verdict]:
    """Run every case in a file. Raise ReadingError if the file or its terms cannot be read."""
    return list(check(Path(path)))


@asynccontextmanager
async def run_app() -> AsyncIterator[str]:
    """Run the app with the settings in the environment until the block ends, and yield its web server's URL.

    Raise SettingsError if a setting is missing or wrong.
    """
    settings = read_settings()
    protect_logs(settings.quorate_log)
    app = Quorate(settings, folder=Path.cwd())
    await app.start()
    try:
        yield app.url
    finally:
        await app.stop()
