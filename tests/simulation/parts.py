"""Who has a part in which business, worked out from the appointments, cover and rulings that the steps recorded.

It reads stored rows and imports none of Quorate's rules, so that it can disagree with them.
"""

from __future__ import annotations

import re
import sqlite3
from collections import defaultdict
from datetime import datetime
from typing import Any

MARKER = re.compile(r"zq\d+x")
"""The explorer puts a different marker in everything that it types."""
_ROLES = """SELECT body, person, 'member' AS role, seat AS place FROM seats WHERE person <> ''
    UNION SELECT body, person, 'attendee', attendee FROM attendances WHERE person <> ''
    UNION SELECT body, person, 'officer', office FROM offices"""
_BUSINESS = """SELECT d.id, body, title || ' ' || text AS words, confidential, opened_by AS author, meeting,
        opened_at AS begins, coalesce(closed_at, closes_at, '9') AS ends
        FROM decisions d LEFT JOIN tableddecisions t ON t.decision = d.id
    UNION SELECT coalesce(decision, i.id), i.body, title || ' ' || words, confidential, proposed_by, meeting,
        held_at, held_at FROM agendaitems i JOIN meetings m ON m.id = i.meeting"""
_RULED_OUT = """SELECT * FROM (SELECT decision AS business, declared_by AS person, seat, ruling FROM conflicts
    UNION SELECT item, declared_by, seat, ruling FROM item_conflicts) WHERE ruling IN ('withdraw', 'send-alternate')"""
_GUESTS = """SELECT body, person, meeting FROM (SELECT meeting, person FROM invitations
    UNION SELECT meeting, person FROM sendings UNION SELECT meeting, person FROM presences WHERE state = 'acting')
    JOIN meetings ON meetings.id = meeting"""


class Parts:
    """Everyone's part at one moment."""

    def __init__(self, database: sqlite3.Connection, now: datetime) -> None:
        def read(query: str) -> list[Any]:
            return database.execute(query).fetchall()

        self._now = now.isoformat()
        self.roles, self._business = read(_ROLES), read(_BUSINESS)
        self._ruled_out, self._guests = read(_RULED_OUT), read(_GUESTS)
        self._appointments = read("SELECT * FROM appointments WHERE state <> 'current'")
        self._cover = read("SELECT * FROM mandates WHERE kind = 'alternate' AND state = 'accepted'")
        self._vote_cover = read("SELECT * FROM nominations WHERE state = 'accepted'")

    def group_by_kind(self, body: str) -> dict[str, list[str]]:
        """Return the people who have, had or will have a part in a committee."""
        kinds = {
            row["person"]: "left" if row["state"] == "ended" else "not started" for row in _in(body, self._appointments)
        }
        kinds |= {row["person"]: row["role"] for row in _in(body, self.roles)}
        covers = _in(body, self._cover + self._vote_cover)
        away = {row["seat"] for row in covers}
        kinds |= {row["person"]: "away" for row in _in(body, self.roles) if row["place"] in away}
        kinds |= {row["person"]: "deputy" for row in covers}
        kinds |= {row["person"]: "ruled out" for row in self._ruled_out if row["person"] in kinds}
        groups = defaultdict(list)
        for person, kind in sorted(kinds.items()):
            groups[kind].append(person)
        return dict(groups)

    def has_part(self, person: str, body: str, decision: str | None) -> bool:
        """Return whether someone has any part in a committee's business, or in this decision."""
        rows = self.roles + self._guests
        rows += [row for row in self._cover if (row["ends_at"] or "9") > self._now]
        rows += [row for row in self._vote_cover if decision in {None, row["decision"]}]
        return any(row["person"] == person for row in _in(body, rows))

    def list_public_markers(self) -> set[str]:
        return {
            marker for row in self._business if row["confidential"] is None for marker in MARKER.findall(row["words"])
        }

    def map_readers(self) -> dict[str, set[str]]:
        """Return who may read each marker in the title or text of confidential business."""
        readers = defaultdict(set)
        for business in self._business:
            if business["confidential"] is not None:
                for marker in MARKER.findall(business["words"]):
                    readers[marker] |= self._list_readers(business)
        return readers

    def _list_readers(self, business: Any) -> set[str]:
        rulings = [row for row in self._ruled_out if row["business"] == business["id"]]
        roles = _in(business["body"], self.roles)
        holders = {(row["place"], row["person"]) for row in roles}
        barred = {
            row["seat"] for row in rulings if row["ruling"] == "withdraw" and (row["seat"], row["person"]) in holders
        }
        deputies = [row for row in _in(business["body"], self._cover) if _is_covering(row, business)]
        deputies += [row for row in self._vote_cover if row["decision"] == business["id"]]
        readers = [row for row in roles if row["role"] != "attendee" or row["person"] == business["author"]]
        readers += [row for row in deputies if row["seat"] not in barred]
        readers += [row for row in self._guests if row["meeting"] == business["meeting"]]
        return {row["person"] for row in readers} - {row["person"] for row in rulings}


def _in(body: str, rows: list[Any]) -> list[Any]:
    return [row for row in rows if row["body"] == body]


def _is_covering(cover: Any, business: Any) -> bool:
    if cover["meeting"]:
        return cover["meeting"] == business["meeting"]
    return (cover["begins_at"] or cover["given_at"]) <= business["ends"] and business["begins"] < (
        cover["ends_at"] or "9"
    )
