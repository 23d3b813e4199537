"""Compare a restored backup with the database that it replaces, and list the steps that reconcile them.

References that were, or may have been, given out after the backup are skipped.
"""

import json
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import chain
from typing import Any

from bot.services.bodies.erasure import erase, erase_paper
from bot.services.restore.acceptance import KeepDoubts, keep_doubts
from bot.services.restore.holds import Entry, Loss, LostBody, hold_and_notify, notify_lost_body
from bot.services.restore.lost_changes import (
    History,
    compare_log,
    list_changed_decisions,
    list_lost_changes,
    map_lost_changes,
)
from bot.services.restore.protections import (
    EndSignIns,
    end_sign_ins,
    find_erasures,
    find_paper_erasures,
    keep_protections,
    keep_stops,
    read_protections,
    read_stops,
)
from bot.services.restore.rulings import map_lost_rulings
from bot.services.restore.sent_messages import CorrectMessages, compare_messages, correct_messages, name_decision
from storage.facts import Act, DecisionState
from storage.queries.decisions import ANY_KEY, WORKSPACE_RESTORED
from storage.snapshot import Row, Snapshot
from storage.transaction import Transaction

_ZONE_MARGIN = timedelta(hours=14)
MIN_GAP, GAP_PER_DAY = 100, 10
"""How many references to skip when no one can tell how many were used, and how many more for each day of the loss."""

Step = tuple[Callable[[Transaction, Any], object], Any]

_DECISION_COLUMNS = ("id", "body", "ref", "title", "confidential", "state", "closed_at", "is_removed", "again_of")


@dataclass(frozen=True, slots=True, kw_only=True)
class SkipReferences:
    act: Act
    since: datetime
    """The time of the last event in the backup."""
    used: tuple[tuple[str, int, int], ...]
    """The `(body key, year, last number)` of each series of references in either database."""
    uncertain: Collection[str]
    """The keys of the bodies that may have used more."""


def read_used_references(team: str, *databases: Snapshot) -> tuple[tuple[str, int, int], ...]:
    used = []
    for database in databases:
        keys = {row["id"]: row["key"] for row in database.rows("bodies", "id", "key", team=team)}
        used += [(keys[row["body"]], row["year"], row["last"]) for row in database.rows("counters", team=team)]
    return tuple(used)


def skip_references(tx: Transaction, command: SkipReferences) -> None:
    """Advance the reference counters past every number that may have been used since the backup.

    A body that the backup lacks has no counter, so its numbers are reserved in the workspace's log.
    """
    last: dict[tuple[str, int], int] = {}
    for key, year, number in command.used:
        last[key, year] = max(number, last.get((key, year), 0))
    now = max(tx.now(), command.since)
    gap = MIN_GAP + GAP_PER_DAY * (now - command.since).days
    # References use the committee's local year, which near midnight on 31 December is not the year in UTC.
    years = range((command.since - _ZONE_MARGIN).year, (now + _ZONE_MARGIN).year + 1)
    for key in (*command.uncertain, ANY_KEY) if command.uncertain else ():
        for year in years:
            last[key, year] = last.get((key, year), 0) + gap
    bodies = {body.key: body.id for body in tx.bodies()}
    reserved = []
    for (key, year), number in sorted(last.items()):
        if key in bodies:
            tx.skip_references(bodies[key], year, number)
        else:
            reserved.append({"key": key, "year": year, "last": number})
    tx.log(
        "",
        WORKSPACE_RESTORED,
        {"until": command.since.isoformat(), "reserved": reserved, "known": sorted(bodies.values())},
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordRestore:
    act: Act
    compared_until: datetime | None
    """The time of the old database's last event, or None if it does not show everything that was lost."""


def record_restore(tx: Transaction, command: RecordRestore) -> None:
    tx.record_restore(command.compared_until)


def plan_restore(restored: Snapshot, replaced: Snapshot | None, *, is_damaged: bool = False) -> list[Step]:
    """Return the services to run on the restored database, each with its command.

    `replaced` is None if it is gone or unreadable. If it `is_damaged`, what it shows is used but may not be all.
    """
    is_damaged = is_damaged or (replaced is not None and replaced.is_outdated())
    databases = [restored] if replaced is None else [restored, replaced]
    teams = {
        row["team"]
        for database in databases
        for table in ("heads", "installations")
        for row in database.rows(table, "team")
    }
    heads = restored.rows("heads")
    taken_at = max((head["lost_since"] or head["at"] for head in heads), default=None)
    steps: list[Step] = []
    for team in sorted(teams):
        histories = {
            head["body"]: compare_log(head, restored, replaced)
            for head in heads
            if head["team"] == team and head["body"]
        }
        if is_damaged:
            histories = {body: replace(history, is_complete=False) for body, history in histories.items()}
        act = Act(team=team, person="", request="", via="terminal", is_restoring=True)
        steps.append((end_sign_ins, EndSignIns(act=act)))
        if replaced is None:
            steps += _plan_unknown_loss(act, histories, restored, taken_at)
        else:
            since = taken_at or min((row["at"] for row in replaced.rows("events", "at", seq=0)), default=None)
            steps += _plan_known_loss(act, histories, restored, replaced, since)
    until = None
    if replaced is not None and not (is_damaged or has_gaps(steps)):
        until = max((head["at"] for head in replaced.rows("heads", "at")), default=None)
    act = Act(team="", person="", request="", via="terminal", is_restoring=True)
    return [*steps, (record_restore, RecordRestore(act=act, compared_until=until))]


def has_gaps(steps: Sequence[Step]) -> bool:
    """Return whether a plan was made without knowing everything that was lost."""
    return any(isinstance(command, Loss) and not command.history.is_complete for _, command in steps)


def is_older_copy(restored: Snapshot, other: Snapshot) -> bool:
    """Return whether `other` lacks part of the restored logs, and adds nothing to them."""
    histories = [compare_log(head, restored, other) for head in restored.rows("heads")]
    return not any(history.events for history in histories) and not all(history.is_complete for history in histories)


def plan_from_earlier(restored: Snapshot, earlier: Snapshot) -> list[Step]:
    """Return the erasures, protections and doubts to repeat from a database that an earlier restore replaced.

    When a newer backup follows an older one, only that database shows what was erased from the newer backup's texts.
    It is ignored in a workspace where it does not continue the backup's logs.

    Run these steps first. Notices are written at the commit, so a later erasure would miss the titles that they quote.
    """
    by_team: dict[str, dict[str, History]] = defaultdict(dict)
    for head in restored.rows("heads"):
        if head["body"]:
            by_team[head["team"]][head["body"]] = compare_log(head, restored, earlier)
    steps: list[Step] = []
    for team, histories in by_team.items():
        if all(history.is_complete for history in histories.values()):
            act = Act(team=team, person="", request="", via="terminal", is_restoring=True)
            # Its tokens and closed accounts may be out of date.
            protections = replace(read_protections(act, restored, earlier), installations=(), deactivated_people=())
            events = {body: history.events for body, history in histories.items()}
            erasures = find_erasures(act, events, restored, earlier).values()
            results = _find_lost_results(team, chain(*events.values()), restored, earlier)
            changed = {body: [row["id"] for row in results[body] if row["state"] == "changed"] for body in events}
            steps += [
                (keep_protections, protections),
                (keep_stops, read_stops(act, chain(*events.values()), earlier)),
                (keep_doubts, KeepDoubts(act=act, decisions=changed)),
                *((erase, command) for in_body in erasures for command in in_body.commands),
                *((erase_paper, command) for command in find_paper_erasures(act, events, earlier)),
            ]
    return steps


def _plan_unknown_loss(
    act: Act, histories: Mapping[str, History], restored: Snapshot, taken_at: datetime | None
) -> Iterator[Step]:
    yield correct_messages, CorrectMessages(act=act)
    if taken_at is not None:
        keys = [row["key"] for row in restored.rows("bodies", "key", team=act.team)]
        used = read_used_references(act.team, restored)
        yield skip_references, SkipReferences(act=act, since=taken_at, used=used, uncertain=keys)
    for body, history in histories.items():
        yield hold_and_notify, Loss(act=act, body=body, history=history)


def _plan_known_loss(
    act: Act, histories: Mapping[str, History], restored: Snapshot, replaced: Snapshot, taken_at: datetime | None
) -> Iterator[Step]:
    keys = {row["id"]: row["key"] for row in restored.rows("bodies", "id", "key", team=act.team)}
    lost_bodies = [row for row in replaced.rows("bodies", team=act.team) if row["id"] not in keys]
    held = {body: history for body, history in histories.items() if history.events or not history.is_complete}
    events = [event for history in held.values() for event in history.events]
    by_body = {body: history.events for body, history in held.items()}
    erasures = find_erasures(act, by_body, restored, replaced)
    results, stops = _find_lost_results(act.team, events, restored, replaced), read_stops(act, events, replaced)

    yield correct_messages, compare_messages(act, _read_decisions(act.team, replaced), histories, restored, replaced)
    yield keep_protections, read_protections(act, restored, replaced)
    yield keep_stops, stops
    yield from ((erase, command) for in_body in erasures.values() for command in in_body.commands)
    yield from ((erase_paper, command) for command in find_paper_erasures(act, by_body, replaced))
    if taken_at is None or not (held or lost_bodies):
        return
    uncertain = [keys[body] for body, history in held.items() if not history.is_complete]
    used = read_used_references(act.team, restored, replaced)
    yield skip_references, SkipReferences(act=act, since=taken_at, used=used, uncertain=uncertain)
    rulings = map_lost_rulings(act.team, restored, replaced)
    for body, history in held.items():
        lost: dict[str, Any] = {"decisions": tuple(results[body])}
        lost["membership"] = list_lost_changes(act.team, history.events, replaced)
        lost["stops"] = frozenset(stop.decision for stop in stops.stops if stop.stands)
        lost["rulings"] = tuple(rulings.get(body, ()))
        changes = map_lost_changes(act.team, body, history.events, replaced)
        erased = {command.person for command in erasures[body].commands} if body in erasures else set()
        lost["changes"] = {person: lines for person, lines in changes.items() if person not in erased}
        yield hold_and_notify, Loss(act=act, body=body, history=history, erasures=erasures.get(body), **lost)
    for row in lost_bodies:
        lost = {"decisions": tuple(results[row["id"]]), "since": taken_at.isoformat()}
        lost["people"] = tuple(map_lost_changes(act.team, row["id"], _read_log(row, replaced), replaced))
        yield notify_lost_body, LostBody(act=act, body=row["id"], name=row["name"], channel=row["channel"], **lost)


def _read_decisions(team: str, database: Snapshot) -> dict[str, Row]:
    return {row["id"]: row for row in database.rows("decisions", *_DECISION_COLUMNS, team=team)}


def _read_log(body: Row, database: Snapshot) -> Iterator[dict[str, Any]]:
    for head in database.rows("heads", "origin", team=body["team"], body=body["id"]):
        for event in database.events_from(body["team"], head["origin"], 0):
            yield json.loads(bytes(event["bytes"]))


def _list_overtaken(
    team: str, decisions: Mapping[str, Row], backed_up: Mapping[str, Row], restored: Snapshot, replaced: Snapshot
) -> set[str]:
    """Return the decisions that a lost event about something else had stopped, such as their replacement."""
    ended = (row for row in decisions.values() if row["state"] is DecisionState.CLOSED and not row.get("is_removed"))
    overtaken = set()
    for row in (row for row in ended if backed_up.get(row["id"], {}).get("state") is not DecisionState.CLOSED):
        earlier = decisions.get(row.get("again_of") or "")
        while earlier is not None and earlier["id"] not in overtaken:
            overtaken.add(earlier["id"])
            earlier = decisions.get(earlier.get("again_of") or "")
    allowed, stopped = (
        {row["decision"] for row in database.rows("announcedstates", "decision", team=team, allows_spending=allows)}
        for database, allows in ((restored, True), (replaced, False))
    )
    return overtaken | (allowed & stopped)


def _find_lost_results(
    team: str, events: Iterable[Mapping[str, Any]], restored: Snapshot, replaced: Snapshot
) -> dict[str, list[Entry]]:
    """Return, by body, the decisions that the backup lacks, or has as open although they had closed.

    One that had ended before the backup is included if the lost `events` changed it, whatever the change was.
    """
    decisions, backed_up = _read_decisions(team, replaced), _read_decisions(team, restored)
    changed = list_changed_decisions(events) | _list_overtaken(team, decisions, backed_up, restored, replaced)
    lost = defaultdict(list)
    for decision in sorted(decisions.values(), key=lambda row: (len(row["ref"]), row["ref"])):
        if decision["id"] not in backed_up and decision.get("is_removed"):
            continue
        if decision["id"] not in backed_up:
            state = "result" if decision["state"] is DecisionState.CLOSED else "gone"
        elif backed_up[decision["id"]]["state"] is DecisionState.OPEN and decision["state"] is DecisionState.CLOSED:
            state = "result"
        elif decision["id"] in changed and backed_up[decision["id"]]["state"] is DecisionState.CLOSED:
            state = "changed"
        else:
            continue
        lost[decision["body"]].append({**name_decision(decision), "id": decision["id"], "state": state})
    return lost
