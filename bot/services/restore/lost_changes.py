"""Compare the audit logs to find the changes that a restore lost, who made them and whom they were about.

Every lost event is reported unless it is excused here. The people concerned are told only the type of change.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bot.services.shared_writes.restored_bodies import BACKUP_RESTORED
from storage.facts import Act, AppointmentState, PersonKind
from storage.queries.decisions import WORKSPACE_RESTORED
from storage.snapshot import Row, Snapshot
from storage.transaction import Transaction

Event = Mapping[str, Any]

OTHER = "other"
TO_REDO = {
    "membership": (
        *("appointment", "attendee", "handover", "officer", "seat"),
        *("decision:departures", "decision:later-departures", "ballot:copied"),
    ),
    "addresses": ("address",),
    "interests": (
        *("conflict", "item-conflict", "interest", "disclosure", "confirmation"),
        *("matter:answered", "matter:confirmed", "matter:denied", "matter:linked", "matter:questioned"),
        *("matter:joined", "matter:separated"),
    ),
    "cover": ("absence", "alternate", "authority", "cover", "nomination", "proxy", "return", "stand-in"),
    "decisions": ("chairs-action", "casting", "decision", "discussion", "petition", "proposal", "vote"),
    "corrections": (
        *("correction", "objection", "ballot:objected", "count:denied", "record:settled"),
        *("decision:held", "decision:recounted", "decision:released", "decision:struck-out"),
    ),
    "approvals": ("entry", "ratification", "result", "rule", "signature", "veto", "restore:decision-confirmed"),
    "money": ("budget", "money", "decision:funded"),
    "meetings": ("action", "agenda", "count", "guest", "hands", "meeting", "minutes", "write-up"),
    "settings": (
        *("body", "calendar-address", "channel", "channel-language", "contact", "draft", "guidance", "letterhead"),
        *("attaching", "parent", "publishing", "sub-group", "terms"),
    ),
    OTHER: ("checkpoint", "comment", "duty", "earlier", "matter", "paper:issued", "report", "review"),
}
"""The lines of the officers' list of what to do again, each with its events. An event that is not listed is `other`."""
ANNOUNCED = frozenset(
    {
        *("decision:opened", "decision:closed"),
        *("ballot:cast", "ballot:recorded", "casting:given", "consensus:answered", "proxy:voted", "statement:made"),
    }
)
"""Events that need no line in that list, because the channel is told of results and each member of lost votes."""
EXCUSED = {
    "The restore repeats it, and warns the officers if it can't.": (
        "record:erased",
        "record:name-erased",
        "minutes:draft-erased",
        "record:paper-erased",
        "calendar-address:stopped",
    ),
    "It belongs to an earlier restore, and this one does the same again.": (
        "record:restored",
        "restore:done",
        "restore:deadline-moved",
        "restore:protection-kept",
        "restore:decision-doubted",
    ),
    "It is about sending a message, and changes no business.": (
        "channel:back",
        "channel:trouble",
        "confirmation:asked",
        "confirmation:overdue",
        "decision:reminded",
        "members:check-asked",
        "records:check-asked",
        "message:undelivered",
        "person:unreachable",
    ),
    "It is worked out from other events, which are reported.": ("decision:time-given", "mandates:carried"),
}
"""The events that no one is told of, by the reason. Each is named in full, so that no new event is excused unseen."""
VOTES = "votes"
OWN_LINES = (VOTES, *TO_REDO)
"""The lines of the list of what one person lost."""
_NOT_OWN = frozenset({"decision:closed", "checkpoint:witnessed", "paper:issued"})
"""These follow from something else, such as a last vote or a download, so their actor has nothing to do again."""
_SEAT_VOTES = frozenset({"ballot:cast", "ballot:recorded", "proxy:voted"})
_REPEATED = frozenset({"decision:made-confidential", "signature:declined"})
_EXCUSED = frozenset(name for names in EXCUSED.values() for name in names)
_LINE_OF = {name: line for line, names in TO_REDO.items() for name in names}

_PERSON_KEYS = ("person", "of", "given_by", "owner", "outgoing")
_SEAT_KEYS = ("of_seat", "of_seats", "grantor")
_RECORDS = (
    ("absence", "absences", ("person",)),
    ("action", "actionpoints", ("owner",)),
    ("appointment", "appointments", ("person",)),
    ("change", "addresschanges", ("person",)),
    ("conflict", "conflicts", ("declared_by",)),
    ("conflict", "item_conflicts", ("declared_by",)),
    ("handover", "handovers", ("person", "outgoing")),
    ("interest", "interests", ("person",)),
    ("mandate", "mandates", ("person", "given_by")),
    ("nomination", "nominations", ("person", "nominated_by")),
    ("proposal", "proposals", ("proposed_by",)),
    ("proxy", "proxies", ("holder_person", "lodged_by")),
)
"""Each key by which an event names a record, with that record's table and the columns that say whom it is about."""

Change = dict[str, str]
"""A `person`, their `name`, the `place`, and the `state`: `made`, `ended` or `limited` (to end on a later day)."""


@dataclass(frozen=True, slots=True, kw_only=True)
class History:
    """What happened in one log after the backup."""

    since: datetime
    """The time of the last event that the backup has."""
    events: tuple[dict[str, Any], ...] = ()
    """The events that only the replaced database has, apart from an upgrade's. The backup is upgraded too."""
    is_complete: bool = False
    """Whether those events are known to be all that was lost."""


def compare_log(head: Row, restored: Snapshot, replaced: Snapshot | None) -> History:
    """Return the history of the log whose row in the restored `heads` table is `head`."""
    team, origin, since = head["team"], head["origin"], head["lost_since"] or head["at"]
    if replaced is None:
        return History(since=since)
    shared = _count_shared_events(head, restored, replaced)
    later = (json.loads(bytes(row["bytes"])) for row in replaced.events_from(team, origin, shared))
    events = tuple(event for event in later if event["via"]["kind"] != "upgrade")
    # A database that lacks part of the backup is itself an older copy. Later events belong to an earlier restore.
    is_older = any(row["at"] <= since for row in restored.events_from(team, origin, shared))
    # A database that was itself restored does not show what was lost then.
    had_gap = any(event["type"] == BACKUP_RESTORED for event in events)
    return History(since=since, events=events, is_complete=not (is_older or had_gap))


def _count_shared_events(head: Row, restored: Snapshot, replaced: Snapshot) -> int:
    log = {"team": head["team"], "origin": head["origin"]}
    if replaced.rows("events", "leaf", **log, seq=head["size"] - 1) == [{"leaf": head["leaf"]}]:
        return int(head["size"])
    pairs = zip(restored.rows("events", "leaf", **log), replaced.rows("events", "leaf", **log), strict=False)
    return sum(ours == theirs for ours, theirs in pairs)


# What a restore says about each audit event that it has lost. Every event is reported unless it is excused here.
# An event's type is `source:subject:action`. These tables name a `subject:action`, or a whole `subject`. Only the
# committees' logs are compared. The workspace's own log holds no committee business.


def find_line(event_type: str) -> str | None:
    """Return the line of `TO_REDO` that names this type of event, if any does."""
    _, subject, action = event_type.split(":", 2)
    return _LINE_OF.get(f"{subject}:{action}") or _LINE_OF.get(subject)


def is_announced(event_type: str) -> bool:
    return event_type.partition(":")[2] in ANNOUNCED


def is_excused(event: Event) -> bool:
    """Return whether an event's loss needs no mention.

    That is also true of a request that Quorate refused. It has an error code, unlike a person's refusal to confirm.
    """
    is_refused_request = event["type"].endswith(":refused") and "code" in event["data"]
    return is_refused_request or event["type"].partition(":")[2] in _EXCUSED


def find_own_line(event: Event) -> str | None:
    """Return the line that reports an event to the person who caused it, and to those whom it is about."""
    name = event["type"].partition(":")[2]
    if is_excused(event) or name in _NOT_OWN:
        return None
    if name in ANNOUNCED and name != "decision:opened":
        return VOTES
    return find_line(event["type"]) or OTHER


def list_changed_decisions(events: Iterable[Event]) -> set[str]:
    """Return the decisions that these events changed, apart from changes that a restore always repeats."""
    changes = (event for event in events if not (is_excused(event) or event["type"].partition(":")[2] in _REPEATED))
    return {event["data"]["decision"] for event in changes if event["data"].get("decision")}


def count_votes(events: Iterable[Event]) -> int:
    """Count each place's vote on a decision once, however often it changed, and each casting vote.

    A count of hands without names stands for the places' votes on its motion.
    """
    seats: dict[str, set[str]] = defaultdict(set)
    hands: dict[str, int] = {}
    casting: set[str] = set()
    for event in events:
        name, data = event["type"].partition(":")[2], event["data"]
        if name in _SEAT_VOTES:
            seats[data["decision"]].add(data.get("of_seat") or data["seat"])
        elif name == "count:recorded":
            hands[data["decision"]] = data["for"] + data["against"] + data["abstain"]
        elif name == "casting:given":
            casting.add(data["decision"])
    return len(casting) + sum(hands.get(decision) or len(seats[decision]) for decision in {*seats, *hands})


def list_redo_lines(events: Iterable[Event]) -> list[str]:
    """Return the lines of the officers' list that report these events, in the order of `TO_REDO`."""
    types = {event["type"] for event in events if not is_excused(event)}
    lines = {find_line(event_type) or OTHER for event_type in types if not is_announced(event_type)}
    return [line for line in TO_REDO if line in lines]


def map_lost_changes(
    team: str, body: str, events: Iterable[Mapping[str, Any]], replaced: Snapshot
) -> dict[str, list[str]]:
    """Return the types of change that each person lost, in the order of `OWN_LINES`."""
    current = replaced.rows("appointments", "place", "person", team=team, body=body, state=AppointmentState.CURRENT)
    holders = {row["place"]: row["person"] for row in current}
    lines: dict[str, set[str]] = defaultdict(set)
    for event in events:
        if line := find_own_line(event):
            for person in (event["actor"]["user"], *_list_subjects(team, event["data"], holders, replaced)):
                lines[person].add(line)
    kinds = {row["id"]: row["kind"] for row in replaced.rows("people", "id", "kind", team=team)}
    return {
        person: [line for line in OWN_LINES if line in lines[person]]
        for person in sorted(lines)
        if (person in kinds or person in holders.values())
        and kinds.get(person) not in (PersonKind.DEACTIVATED, PersonKind.BOT)
    }


def _list_subjects(team: str, data: Mapping[str, Any], holders: Mapping[str, str], replaced: Snapshot) -> list[str]:
    """Return whom an event is about. A seat may have changed hands, so it is used only if no one is named."""
    named = _read_ids(data, *_PERSON_KEYS)
    for key, table, columns in _RECORDS:
        for ident in _read_ids(data, key):
            for row in replaced.rows(table, *columns, team=team, id=ident):
                named += filter(None, row.values())
    return named or [holders[seat] for seat in _read_ids(data, *_SEAT_KEYS) if seat in holders]


def _read_ids(data: Mapping[str, Any], *keys: str) -> list[str]:
    values: list[Any] = []
    for value in map(data.get, keys):
        values += value if isinstance(value, list) else [value]
    return [value for value in values if value and isinstance(value, str)]


def list_lost_changes(team: str, events: Iterable[Mapping[str, Any]], replaced: Snapshot) -> tuple[Change, ...]:
    """Return the last thing that happened to each appointment, unless it both began and ended after the backup."""
    states: dict[str, list[str]] = {}
    for event in events:
        kind, _, state = event["type"].rpartition(":")
        if kind.endswith(":appointment") and state in ("made", "ended", "limited"):
            states.setdefault(event["data"]["appointment"], []).append(state)
    changes = []
    for appointment, happened in states.items():
        if not {"made", "ended"} <= set(happened):
            for row in replaced.rows("appointments", "person", "place", team=team, id=appointment):
                people = replaced.rows("people", "name", team=team, id=row["person"])
                state = "made" if "made" in happened else happened[-1]
                changes.append({**row, "name": people[0]["name"] if people else "", "state": state})
    return tuple(changes)


@dataclass(frozen=True, slots=True, kw_only=True)
class LostQuery:
    act: Act
    subject: str


def was_restored(tx: Transaction, _query: LostQuery) -> bool:
    """Return whether the workspace has ever lost anything in a restore."""
    return bool(tx.entries_of("", WORKSPACE_RESTORED))


def is_missing(tx: Transaction, query: LostQuery) -> bool:
    return tx.decision(query.subject) is None and not tx.has_id(query.subject)
