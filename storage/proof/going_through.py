"""Goes through a log once, in order, and finds again what it says of each decision: a long one is never held whole."""

from __future__ import annotations

import json
from array import array
from collections.abc import Iterator, Mapping
from typing import Any

from storage.facts import AuditEvent
from storage.proof.checkpoints import CheckpointQueries

NEAR = 50
"""Events of one decision with so few of others between them are read at once."""


class GoingThrough:
    """`events`: how many went by."""

    def __init__(self, tx: CheckpointQueries, body: str) -> None:
        self._tx, self._body = tx, body
        self._places: dict[str, array[int]] = {}
        self.events = 0

    def log(self) -> Iterator[AuditEvent]:
        """The body's log from its beginning."""
        for event in self._tx.audit(self._body):
            self.events += 1
            if (said := _said(event)) is not None:
                self._places.setdefault(str(said["data"].get("decision", "")), array("q")).append(event.seq)
            yield event

    def about(self, decision: str) -> list[Mapping[str, Any]]:
        """The words of the events about a decision, once the log has gone by."""
        places, found = self._places.get(decision, array("q")), []
        wanted, first = frozenset(places), 0
        for number, place in enumerate(places, 1):
            if number < len(places) and places[number] - place <= NEAR:
                continue
            start = places[first]
            page = self._tx.audit_page(self._body, start - 1, place - start + 1)
            found += [said for one in page if one.seq in wanted and (said := _said(one)) is not None]
            first = number
        return found


def _said(event: AuditEvent) -> Mapping[str, Any] | None:
    """An event's own words; None: it has none, and the check of the chain names it."""
    try:
        said = json.loads(event.bytes)
        return said if isinstance(said["data"], dict) else None
    except (ValueError, KeyError, TypeError):
        return None
