"""Hashing and verification of an audit log. Each event holds the previous event's hash, so changes are detectable."""

import hashlib
import json
from collections.abc import Iterable
from typing import Any

import rfc8785

from storage.canonical import moment
from storage.facts import AuditEvent

VERSION = 1
"""The version of the event format, which is stored in each event."""


def leaf_hash(written: bytes) -> bytes:
    """Return the RFC 6962 leaf hash (SHA-256) of an event's canonical bytes."""
    return hashlib.sha256(b"\x00" + written).digest()


def genesis(origin: str) -> str:
    """Return the hash, in hex, that a log's first event uses as its `prev`."""
    return hashlib.sha256(origin.encode()).hexdigest()


def verify_chain(
    events: Iterable[AuditEvent], *, origin: str | None = None, size: int | None = None, leaf: str | None = None
) -> list[str]:
    """Check a log's hash chain, and return a description of each problem found.

    The events must be in log order. `origin`, `size` and `leaf` (hex) are expected values from another source, such as
    the log's head or a witness. Without them, a truncated log still looks complete.
    """
    problems: list[str] = []
    count, before = 0, None if origin is None else genesis(origin)
    for event in events:
        problems += [f"event {count}: {problem}" for problem in _check_event(event, count, before, origin)]
        origin = origin or event.origin
        count, before = count + 1, leaf_hash(event.bytes).hex()
    if size is not None and count != size:
        problems.append(f"the log should have {size} events and has {count}")
    if leaf is not None and before is not None and before != leaf:
        problems.append(f"the log should end with {leaf} and ends with {before}")
    return problems


def _check_event(event: AuditEvent, place: int, before: str | None, origin: str | None) -> list[str]:
    parsed = _read(event.bytes)
    if parsed is None:
        return ["its bytes are not canonical"]
    expected_before = before if before is not None else genesis(event.origin)
    checks = {
        "leaf": (event.leaf, leaf_hash(event.bytes).hex()),
        "place": (parsed.get("seq"), place),
        "link to the event before": (parsed.get("prev"), expected_before),
        "origin": (parsed.get("origin"), origin or event.origin),
        "form": (parsed.get("v"), VERSION),
        "copy of its place": (event.seq, parsed.get("seq")),
        "copy of its link": (event.prev, parsed.get("prev")),
        "copy of its origin": (event.origin, parsed.get("origin")),
        "copy of its type": (event.type, parsed.get("type")),
        "copy of its time": (moment(event.at), parsed.get("at")),
    }
    return [
        f"its {label} is {actual!r}, not {expected!r}"
        for label, (actual, expected) in checks.items()
        if actual != expected
    ]


def _read(written: bytes) -> dict[str, Any] | None:
    try:
        parsed = json.loads(written)
        canonical = rfc8785.dumps(parsed)
    except ValueError, rfc8785.CanonicalizationError:
        return None
    return parsed if isinstance(parsed, dict) and canonical == written else None
