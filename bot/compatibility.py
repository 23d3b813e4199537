"""The `QUORATE_COMPAT` setting: which release programs expect, where two releases disagree."""

from __future__ import annotations

import os
from enum import StrEnum

from bot.environment import SettingsError, read_environment

_SETTING = "quorate_compat"


class Compatibility(StrEnum):
    V0_1 = "0.1"
    """Programs written against 0.1 run unedited."""
    V0_2 = "0.2"


DEFAULT_COMPATIBILITY = Compatibility.V0_2


def parse_compatibility(value: object) -> Compatibility:
    """Raises `ValueError` unless `value` names a release that can be followed."""
    try:
        return Compatibility(str(value))
    except ValueError:
        raise ValueError(f"must be {' or '.join(Compatibility)}") from None


def read_compatibility() -> Compatibility:
    """Return the release to follow. No other setting is read. Raises `SettingsError` if this one is invalid."""
    value = read_environment(os.environ, [_SETTING]).get(_SETTING, DEFAULT_COMPATIBILITY)
    try:
        return parse_compatibility(value)
    except ValueError as error:
        raise SettingsError((f"{_SETTING.upper()}: {error}",)) from None
