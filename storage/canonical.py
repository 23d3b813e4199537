"""Canonical JSON (a subset of RFC 8785), so that everyone computes the same hash for a document."""

import unicodedata
from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from datetime import UTC, datetime
from fractions import Fraction
from typing import Any

from pydantic_core import to_json

_MAX_SAFE_INTEGER = 2**53 - 1


def moment(at: datetime) -> str:
    """Format a timestamp for the audit log: UTC, with microseconds and a `Z`."""
    return at.astimezone(UTC).isoformat(timespec="microseconds").removesuffix("+00:00") + "Z"


def plain(value: Any) -> Any:
    """Convert a value to plain JSON types, with sorted keys.

    Raises TypeError for a float or an unsupported class, and ValueError for an integer that JSON cannot hold exactly.
    """
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, str):
        return value if value.isascii() else unicodedata.normalize("NFC", value)
    if isinstance(value, int):
        if abs(value) > _MAX_SAFE_INTEGER:
            raise ValueError(f"{value} is too large a number for a log")
        return int(value)
    if isinstance(value, Mapping):
        items = {_normalise_key(key): item for key, item in value.items()}
        return {key: plain(items[key]) for key in sorted(items)}
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    return _convert_other(value)


def _normalise_key(key: Any) -> str:
    if isinstance(key, str) and key.isascii():
        return key
    if not isinstance(key, str) or max(key, default="") > "\ud7ff":
        raise TypeError(f"a document names things in ordinary characters, not {key!r}")
    return unicodedata.normalize("NFC", key)


def _convert_other(value: Any) -> Any:
    if isinstance(value, AbstractSet):
        return sorted(plain(item) for item in value)
    if isinstance(value, Fraction):
        return f"{value.numerator}/{value.denominator}"
    if isinstance(value, datetime):
        return moment(value)
    raise TypeError(f"a log cannot hold {type(value).__name__}")


def encode(document: Any) -> bytes:
    """Encode the result of `plain` as canonical bytes. Raises ValueError if a string has a lone surrogate.

    The input has no floats, and its keys are sorted and would sort the same in UTF-16. For such input, pydantic's
    encoder writes exactly the bytes that RFC 8785 requires, many times faster than the `rfc8785` package. A test
    compares the two, and verification always uses `rfc8785`.
    """
    return to_json(document)


def canonical(value: Any) -> bytes:
    """Return the canonical bytes of any value that `plain` accepts."""
    return encode(plain(value))
