"""Check that a bar is lifted only by someone who may rule on it. The name that is stored with a ruling is ignored."""

import json
import sqlite3
from collections import defaultdict
from dataclasses import dataclass
from typing import Any

from bot.services.conflicts.subjects import load_subject
from bot.services.matters.interests import list_interests
from bot.services.participants.presiding import list_rulers
from bot.services.participants.viewers import SeatedQuery
from storage.facts import Act
from storage.store import Store
from storage.transaction import Transaction

_BUSINESS = "SELECT id, matter FROM agendaitems UNION ALL SELECT id, matter FROM decisions"
_DECLARED = "SELECT item FROM item_conflicts UNION SELECT decision FROM conflicts"


@dataclass(frozen=True)
class Bar:
    must_withdraw: bool
    rulers: frozenset[str]
    interested: frozenset[str]


class BarCheck:
    """Bars are kept by vote or item, and by member, so that moving business to another matter can't hide one."""

    def __init__(self, store: Store, database: sqlite3.Connection, team: str) -> None:
        self._store, self._database = store, database
        self._query = SeatedQuery(act=Act(team=team, person="", request="", via="story"), body="")
        self._bars: dict[tuple[str, str], Bar] = {}
        self._supporters: defaultdict[str, set[str]] = defaultdict(set)
        """The people whose own steps entered or agreed to each correction."""
        self._last_event = 0

    async def list_problems(self, person: str) -> list[str]:
        """Compare the bars with those before this person's step. `person` is empty if time passed."""
        query = "SELECT rowid, type, bytes FROM events WHERE rowid > ? ORDER BY rowid"
        rows = self._database.execute(query, (self._last_event,)).fetchall()
        if person and not rows:
            return []
        self._last_event = rows[-1]["rowid"] if rows else self._last_event
        events = [(row["type"].removeprefix("slack:"), json.loads(row["bytes"])["data"]) for row in rows]
        for kind, data in events:
            if kind in ("correction:entered", "correction:agreed"):
                for correction in data.get("corrections") or [data["correction"]]:
                    self._supporters[correction].add(person)
        matters = {row["id"]: row["matter"] for row in self._database.execute(_BUSINESS)}
        declared = {row[0]: matters[row[0]] for row in self._database.execute(_DECLARED)}
        before = self._bars
        self._bars = await self._store.read(lambda tx, _: _map_bars(tx, declared), self._query)
        members = {
            key[1]
            for key, bar in before.items()
            if key not in self._bars or (bar.must_withdraw and not self._bars[key].must_withdraw)
            if not self._is_allowed(person, bar, events)
        }
        return [f"a bar was lifted by someone who may not rule ({person} for {member})" for member in sorted(members)]

    def _is_allowed(self, person: str, bar: Bar, events: list[tuple[str, Any]]) -> bool:
        applied = [data for kind, data in events if kind == "correction:applied"]
        people = {person}.union(*(self._supporters[name] for data in applied for name in data["corrections"]))
        if not people.isdisjoint(bar.rulers):
            return True
        if any(data["by_meeting"] for data in applied):
            return person not in bar.interested or not bar.rulers
        is_slip = any(data.get("slip") for data in applied)
        is_account = any(kind == "item-conflict:ruled" and "by" in data for kind, data in events)
        return (is_slip or is_account) and person not in bar.interested


def _map_bars(tx: Transaction, declared: dict[str, str]) -> dict[tuple[str, str], Bar]:
    by_matter = {matter: _map_barred(tx, matter) for matter in set(declared.values())}
    return {(name, member): bar for name, matter in declared.items() for member, bar in by_matter[matter].items()}


def _map_barred(tx: Transaction, matter: str) -> dict[str, Bar]:
    """Return each barred member's bar, unless members decide for themselves."""
    interests = [interest for interest in list_interests(tx, matter) if interest.in_error != "agreed"]
    barred = {interest.declared_by for interest in interests if interest.recuses}
    rulers = defaultdict[str, set[str]](set)
    for entry in tx.matter_conflicts(matter):
        subject = load_subject(tx, entry, lock=False) if entry.declared_by in barred else None
        if subject is not None and not subject.terms.conflicts.members_decide:
            rulers[entry.declared_by].update(list_rulers(tx, subject.load_occasion(), entry))
    withdrawn = {interest.declared_by for interest in interests if interest.ruling == "withdraw"}
    interested = frozenset(interest.declared_by for interest in interests)
    return {who: Bar(who in withdrawn, frozenset(people - barred), interested) for who, people in rulers.items()}
