"""Reads an audit log in one pass and indexes its events by decision, without holding the log in memory."""

import json
from array import array
from collections.abc import Iterator, Mapping
from typing import Any

from storage.facts import AuditEvent
from storage.proof.checkpoints import CheckpointQueries

NEAR = 50
"""A decision's events are fetched in one query if their sequence numbers are at most this far apart."""


class GoingThrough:
    """A single pass over a body's audit log. `events` counts the events read so far."""

    def __init__(self, tx: CheckpointQueries, body: str) -> None:
        self._tx, self._body = tx, body
        self._places: dict[str, array[int]] = {}
        self.events = 0

    def log(self) -> Iterator[AuditEvent]:
        """Yield the body's events from the start of the log, indexing them by decision."""
        for event in self._tx.audit(self._body):
            self.events += 1
            if (parsed := _parse_event(event)) is not None:
                self._places.setdefault(str(parsed["data"].get("decision", "")), array("q")).append(event.seq)
            yield event

    def about(self, decision: str) -> list[Mapping[str, Any]]:
        """Return the parsed events about a decision. Call this after `log` has been read to its end."""
        seqs, events = self._places.get(decision, array("q")), []
        wanted, first = frozenset(seqs), 0
        for number, seq in enumerate(seqs, 1):
            if number < len(seqs) and seqs[number] - seq <= NEAR:
                continue
            start = seqs[first]
            page = self._tx.audit_page(self._body, start - 1, seq - start + 1)
            events += [parsed for event in page if event.seq in wanted and (parsed := _parse_event(event)) is not None]
            first = number
        return events


def _parse_event(event: AuditEvent) -> Mapping[str, Any] | None:
    """Parse an event's JSON. Return None if it is malformed, which the check of the hash chain reports."""
    try:
        parsed = json.loads(event.bytes)
        return parsed if isinstance(parsed["data"], dict) else None
    except ValueError, KeyError, TypeError:
        return None
