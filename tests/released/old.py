"""Looks up a name by its path in the first release."""

import warnings
from importlib import import_module


def old(location):
    """`old("services.waits:waits_of")` is `from bot.services.waits import waits_of`, without the warning."""
    module, _, name = location.partition(":")
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        return getattr(import_module(module if module.startswith("storage") else f"bot.{module}"), name)
