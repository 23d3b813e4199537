"""Find the rulings and declarations that a restore lost. Those that could stop someone acting are put back."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import NOT_DESCRIBED, UNSTATED
from bot.services.agenda.items import is_item_pending
from bot.services.conflicts.subjects import Subject, load_item, load_vote
from bot.services.decisions.interests import apply_interests, record_ruling
from bot.services.matters.headings import label_items
from bot.services.matters.interests import find_entry, list_interests
from bot.services.participants.confidentiality import AWAY
from bot.services.participants.decision_roles import seats_of
from bot.services.participants.presiding import choose_ruler
from bot.services.restore.sent_messages import name_decision
from storage.facts import AgendaItem, Conflict, Decision, DecisionState, InError, ItemConflict
from storage.snapshot import Row, Snapshot
from storage.transaction import Transaction

UNRULED, IN_ERROR = "unruled", "in-error"
_STATES = (Ruling.WITHDRAW, Ruling.SEND_ALTERNATE, Ruling.SPEAK, UNRULED, Ruling.TAKE_PART, IN_ERROR)
"""From the strictest to the mildest."""
_DECISION_COLUMNS = ("id", "body", "matter", "confidential", "ref", "title", "is_removed", "closed_at")
_BAR_COLUMNS = ("seat", "kind", "nature", "declared_at", "raised_by", "recorded_by")
_RULING_COLUMNS = ("id", "matter", "interest", "ruling", "ruled_by", "ruled_at")
_ITEM_COLUMNS = ("id", "body", "matter", "confidential", "title", "meeting", "heading", "decision", "settled_at")


@dataclass(frozen=True, slots=True, kw_only=True)
class Bar:
    """A ruling on one person's interest. Only the old database can give the fields that have defaults."""

    person: str
    ruling: Ruling | None
    """None if the interest still awaits one. Until then, its person can't confirm a decision on the matter."""
    ruled_by: str
    occasions: tuple[str, ...]
    """The votes and agenda items in the backup that are about the matter."""
    seat: str = ""
    kind: str = UNSTATED
    nature: str = NOT_DESCRIBED
    declared_at: datetime | None = None
    ruled_at: datetime | None = None
    raised_by: str | None = None
    recorded_by: str | None = None


def keep_bar(tx: Transaction, bar: Bar) -> list[Decision | AgendaItem]:
    """Apply a bar to each matter that lacks it, and return where. The matters may have been joined since."""
    loaded = (load_vote(tx, ident) or load_item(tx, ident) for ident in bar.occasions)
    subjects = sorted(filter(None, loaded), key=lambda subject: (not _is_ahead(tx, subject), _is_closed(subject)))
    return [subject.record for subject in subjects if _apply(tx, subject, bar)]


def is_in_force(tx: Transaction, occasion: str, person: str, ruling: str | None) -> bool:
    record = tx.decision(occasion) or tx.item(occasion)
    interests = list_interests(tx, record.matter) if record else ()
    return any(interest.declared_by == person and interest.ruling == ruling for interest in interests)


def find_seat(tx: Transaction, subject: Subject[Any], person: str) -> str:
    """Return the seat that a person holds or acts in on a vote or an item, or "" if there is none."""
    record = subject.record
    if isinstance(record, Decision):
        return next(iter(seats_of(tx, record, person)), "")
    seats = (seat for seat, holder in tx.holders(record.body).items() if holder == person)
    covered = (cover.seat for cover in tx.mandates_of(person) if (cover.body, cover.person) == (record.body, person))
    return next(seats, None) or next(covered, "")


def _is_ahead(tx: Transaction, subject: Subject[Any]) -> bool:
    record = subject.record
    return record.state is DecisionState.OPEN if isinstance(record, Decision) else is_item_pending(tx, record)


def _is_closed(subject: Subject[Any]) -> bool:
    return isinstance(subject.record, Decision) and subject.record.state is DecisionState.CLOSED


def _apply(tx: Transaction, subject: Subject[Any], bar: Bar) -> bool:
    record = subject.record
    if is_in_force(tx, record.id, bar.person, bar.ruling):
        return False
    if bar.ruling is None:
        return _declare_again(tx, subject, bar)
    own = (interest for interest in list_interests(tx, record.matter) if interest.declared_by == bar.person)
    entry = next((find_entry(tx, interest.id) for interest in own if interest.in_error is not InError.AGREED), None)
    if entry is None:
        entry = _add_entry(tx, subject, bar)
    if entry is not None:
        record_ruling(tx, record, entry, bar.ruling, by=bar.ruled_by, at=bar.ruled_at)
    return entry is not None


def _declare_again(tx: Transaction, subject: Subject[Any], bar: Bar) -> bool:
    """An item that is over takes no declaration, because its minutes would say that it was made at the meeting."""
    is_over = isinstance(subject.record, AgendaItem) and not _is_ahead(tx, subject)
    if is_over or _add_entry(tx, subject, bar) is None:
        return False
    apply_interests(tx, subject.record.matter)
    return True


def _add_entry(tx: Transaction, subject: Subject[Any], bar: Bar) -> Conflict | ItemConflict | None:
    seat = bar.seat or find_seat(tx, subject, bar.person)
    if seat not in subject.terms.seat_ids:
        return None
    entry: Conflict | ItemConflict = subject.make_entry(seat, bar.person, bar.kind, bar.nature)
    declared_at = bar.declared_at or entry.declared_at
    entry = replace(entry, declared_at=declared_at, raised_by=bar.raised_by, recorded_by=bar.recorded_by)
    if isinstance(entry, Conflict) and _is_closed(subject):  # An entry of the vote's own would change its count.
        entry = replace(entry, is_later=True)
        if bar.ruling is not None:
            entry = replace(entry, ruling=bar.ruling, ruled_by=bar.ruled_by, ruled_at=bar.ruled_at or tx.now())
        tx.add(entry)
    else:
        subject.store(entry, choose_ruler(subject.load_occasion(), entry))
    return entry


# Find the rulings and declarations that a restore has lost. Those that could stop someone acting are put back.
# The two databases' records are compared, and not their events, so a ruling that was changed twice is named once.


@dataclass(frozen=True, slots=True, kw_only=True)
class LostRuling:
    """How one member's interest in one piece of business stood, where the backup says otherwise."""

    person: str
    name: str
    state: str
    """A `Ruling`, or `UNRULED`, or `IN_ERROR` if the declaration had been withdrawn or removed."""
    lacks_declaration: bool
    occasion: str
    """The ID of the decision or agenda item."""
    kept_on: tuple[str, ...]
    """The votes and items in the backup that are about the same matter."""
    business: dict[str, str]
    """A decision's `ref`, or when an item's meeting is `held_at`. Its `title` is empty if it is confidential."""
    hidden_from: frozenset[str]
    """The people whom a ruling in either database excludes from it, if it is confidential."""


class _Interests:
    """One database's interests in votes and agenda items, with their rulings."""

    def __init__(self, team: str, database: Snapshot) -> None:
        decisions = database.rows("decisions", *_DECISION_COLUMNS, team=team)
        items = database.rows("agendaitems", *_ITEM_COLUMNS, team=team)
        self.occasions = {row["id"]: row for row in (*decisions, *items)}
        self.entries = {
            row["id"]: {**row, "occasion": row[column], "interest": row.get("interest") or row["id"]}
            for table, column in (("conflicts", "decision"), ("item_conflicts", "item"))
            for row in database.rows(table, team=team)
            if row[column] in self.occasions
        }
        self.declared = {entry["interest"] for entry in self.entries.values()}
        self.rulings = database.rows("matterrulings", *_RULING_COLUMNS, team=team)
        self._latest = {(row["matter"], row["interest"]): row["ruling"] for row in self.rulings}

    def get_matter(self, occasion: str) -> str:
        return str(self.occasions[occasion].get("matter") or occasion)

    def get_ruling_now(self, entry: Row) -> Ruling | None:
        """An entry stops changing once its occasion is over, but its matter's ruling does not."""
        ruling: Ruling | None = self._latest.get((self.get_matter(entry["occasion"]), entry["interest"]))
        return ruling or entry["ruling"]

    def get_last_ruling(self, entry: Row) -> Row:
        """Return the row that says who last ruled on an interest, and when."""
        return next((row for row in reversed(self.rulings) if row["interest"] == entry["interest"]), entry)

    def is_all_before(self, moment: datetime) -> bool:
        """Return whether every ruling was given, and all finished business was finished, before a moment."""
        ends = (row.get("closed_at") or row.get("settled_at") for row in self.occasions.values())
        rulings = (row.get("ruled_at") for row in (*self.rulings, *self.entries.values()))
        return all(other < moment for other in (*ends, *rulings) if other)

    def list_occasions(self, occasion: str, among: Collection[str]) -> tuple[str, ...]:
        """Return those of `among` that are about the same matter as this vote or item."""
        same = (other for other in self.occasions if self.get_matter(other) == self.get_matter(occasion))
        return tuple(other for other in same if other in among)

    def is_confidential(self, occasion: str) -> bool:
        """An item to ratify or note a confidential decision is confidential too."""
        row = self.occasions.get(occasion, {})
        return any(
            about.get("confidential") is not None for about in (row, self.occasions.get(row.get("decision"), {}))
        )

    def list_excluded(self, occasion: str) -> set[str]:
        matter = self.get_matter(occasion) if occasion in self.occasions else None
        entries = (entry for entry in self.entries.values() if self.get_matter(entry["occasion"]) == matter)
        return {
            entry["declared_by"]
            for entry in entries
            if self.get_ruling_now(entry) in AWAY or (entry["occasion"] == occasion and entry["ruling"] in AWAY)
        }


def list_lost_bars(team: str, restored: Snapshot, replaced: Snapshot) -> Iterator[Bar]:
    """Yield the replaced database's bars and interests with no ruling, where the backup says otherwise."""
    backup, later = _Interests(team, restored), _Interests(team, replaced)
    # A heading's ruling reaches its parts, so a declaration goes before its copies.
    for entry, _ in sorted(_find_changes(backup, later), key=lambda change: change[0]["interest"] != change[0]["id"]):
        ruling = later.get_ruling_now(entry)
        if (ruling is None or ruling.recuses) and _get_state(entry, ruling) != IN_ERROR and not entry.get("part"):
            occasions = later.list_occasions(entry["occasion"], backup.occasions)
            details = {name: entry[name] for name in _BAR_COLUMNS if name in entry}
            given = later.get_last_ruling(entry)
            # After an earlier restore, the backup can have later results. An older date would reach into their counts.
            is_latest = given["ruled_at"] is not None and backup.is_all_before(given["ruled_at"])
            yield Bar(
                person=entry["declared_by"],
                ruling=ruling,
                ruled_by=str(given["ruled_by"]),
                ruled_at=given["ruled_at"] if is_latest else None,
                occasions=occasions,
                **details,
            )


def map_lost_rulings(team: str, restored: Snapshot, replaced: Snapshot) -> dict[str, list[LostRuling]]:
    """Return each body's lost rulings, with one for each member and matter."""
    backup, later = _Interests(team, restored), _Interests(team, replaced)
    standing = (entry for entry in backup.entries.values() if _get_state(entry, entry["ruling"]) != IN_ERROR)
    declarers = {(entry["declared_by"], entry["occasion"]) for entry in standing}  # A correction can reword an entry.
    lost = defaultdict(list)
    for entry, state in _choose_entries(_find_changes(backup, later), backup, later):
        occasion, person = later.occasions[entry["occasion"]], entry["declared_by"]
        is_confidential = any(database.is_confidential(occasion["id"]) for database in (backup, later))
        excluded = backup.list_excluded(occasion["id"]) | later.list_excluded(occasion["id"]) if is_confidential else ()
        business = _name_item(team, occasion, restored, replaced) if "meeting" in occasion else name_decision(occasion)
        is_declared = entry["interest"] in backup.declared or (person, occasion["id"]) in declarers
        ruling = LostRuling(
            person=person,
            name=next((row["name"] for row in replaced.rows("people", "name", team=team, id=person)), ""),
            state=str(state),
            lacks_declaration=not (is_declared or entry.get("raised_by")),
            occasion=occasion["id"],
            kept_on=later.list_occasions(occasion["id"], backup.occasions),
            business={**business, "title": ""} if is_confidential else business,
            hidden_from=frozenset(excluded),
        )
        lost[occasion["body"]].append(ruling)
    return lost


def _name_item(team: str, item: Row, restored: Snapshot, replaced: Snapshot) -> dict[str, str]:
    """Give the meeting's date as the officers will now find it."""
    databases = (restored, replaced)
    meetings = (row for db in databases for row in db.rows("meetings", "held_at", team=team, id=item["meeting"]))
    return {"title": item["title"], "held_at": next((row["held_at"].isoformat() for row in meetings), "")}


def _find_changes(backup: _Interests, later: _Interests) -> list[tuple[Row, str]]:
    """Return the later entries that the backup lacks or contradicts, each with its state."""
    known = {row["id"] for row in backup.rulings}
    # The replaced database can itself be an older copy, so a mere difference does not show that anything was lost.
    ruled_since = {row["interest"] for row in later.rulings if row["id"] not in known}
    withdrawn = {entry["interest"] for entry in later.entries.values() if entry.get("in_error") is InError.AGREED}
    changes = []
    for entry in later.entries.values():
        kept, state = backup.entries.get(entry["id"]), _get_state(entry, entry["ruling"])
        is_ruled_since = entry["interest"] in ruled_since
        if kept is None:
            # Business that is itself lost may only have had a copy of a ruling that the backup still has.
            is_new = is_ruled_since or entry["interest"] not in backup.declared or entry["occasion"] in backup.occasions
            if is_new and (state != IN_ERROR or entry["interest"] in backup.declared):
                changes.append((entry, state))
        elif state != _get_state(kept, kept["ruling"]):
            if is_ruled_since or kept["ruling"] is None or entry.get("in_error") is InError.SLIP:
                changes.append((entry, state))
        elif is_ruled_since and (ruling := later.get_ruling_now(entry)) != backup.get_ruling_now(kept):
            # A withdrawal is stored as a ruling to take part, and only the entry that it was made on says so.
            is_withdrawal = ruling is Ruling.TAKE_PART and entry["interest"] in withdrawn
            if not is_withdrawal:
                changes.append((entry, _get_state(entry, ruling)))
    return changes


def _get_state(entry: Row, ruling: Ruling | None) -> str:
    is_withdrawn = entry.get("in_error") is InError.AGREED and not (ruling and ruling.recuses)
    return IN_ERROR if is_withdrawn or entry.get("in_error") is InError.SLIP else ruling or UNRULED


def _choose_entries(changes: list[tuple[Row, str]], backup: _Interests, later: _Interests) -> list[tuple[Row, str]]:
    """Keep one entry for each member and matter, where the officers can act on it, and leave out its copies."""
    changed = {(entry["interest"], entry["occasion"]) for entry, _ in changes}
    on_record = {interest for interest, occasion in changed if occasion in backup.occasions}
    by_matter = defaultdict(list)
    for entry, state in changes:
        interest, occasion = entry["interest"], later.occasions[entry["occasion"]]
        is_kept = occasion["id"] in backup.occasions
        is_borrowed = (interest, entry.get("part") or occasion.get("heading")) in changed
        if not is_borrowed and (is_kept or interest not in on_record):
            matter = (backup if is_kept else later).get_matter(occasion["id"])
            by_matter[entry["declared_by"], matter].append((entry, state))

    def rank(change: tuple[Row, str]) -> tuple[bool, int, bool, bool]:
        entry, state = change
        occasion = backup.occasions.get(entry["occasion"]) or later.occasions[entry["occasion"]]
        is_over = bool(occasion.get("closed_at") or occasion.get("settled_at"))
        is_superseded = state != _get_state(entry, later.get_ruling_now(entry))
        return is_superseded or state == IN_ERROR, _STATES.index(state), is_over, "meeting" not in occasion

    return [min(entries, key=rank) for entries in by_matter.values()]


def describe_rulings(tx: Transaction, rulings: Iterable[LostRuling], reader: str) -> list[dict[str, Any]]:
    """Return an officer's list, by business. One who is excluded from it is told only of their own ruling."""
    listed: dict[str, dict[str, Any]] = {}
    for ruling in rulings:
        if reader == ruling.person or reader not in ruling.hidden_from:
            if ruling.occasion not in listed:
                listed[ruling.occasion] = {**ruling.business, **_label_item(tx, ruling.occasion), "members": []}
            # A name is stored only if the backup lacks the person, so that erasing them later leaves none behind.
            name = "" if tx.person(ruling.person) else ruling.name
            member = {"person": ruling.person, "name": name, "state": ruling.state}
            is_bar = ruling.state in (*AWAY, Ruling.SPEAK, UNRULED)
            given = None if ruling.state == UNRULED else ruling.state
            is_kept = is_bar and any(is_in_force(tx, other, ruling.person, given) for other in ruling.kept_on)
            facts = {"lacks_declaration": ruling.lacks_declaration and not is_kept, "is_kept": is_kept}
            listed[ruling.occasion]["members"].append({**member, **facts})
    return list(listed.values())


def _label_item(tx: Transaction, occasion: str) -> dict[str, str]:
    """Return the number or letter that an item has on the restored agenda. A part without one has its heading's."""
    item = tx.item(occasion)
    labels = label_items(tx.items(item.meeting)) if item else {}
    label = labels.get(occasion)
    while label is not None and not (label.is_numbered or label.letter):
        label = labels.get(label.heading or "")
    if label is None:
        return {}
    return {"number": label.cited} if label.is_numbered else {"letter": label.letter}
