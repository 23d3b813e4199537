"""Correct the Slack messages that were sent or changed after the backup."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.services.restore.lost_changes import History
from bot.services.shared_writes.files import EXPIRY, RECALL
from storage.facts import Act
from storage.message_keys import make_key
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Edits, Request, Restore
from storage.snapshot import Row, Snapshot
from storage.transaction import Transaction

LOST_MESSAGE = "message-lost"
_COLUMNS = ("key", "kind", "body", "to", "decision", "reminder", "state", "version", "sent_channel", "sent_ts")


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectMessages:
    act: Act
    changed: tuple[Row, ...] = ()
    """Messages that the backup knows, as they were last sent. They are rendered again where they now are."""
    lost: tuple[Row, ...] = ()
    """Messages about something that the backup lacks, each with the `data` of the note that replaces it."""
    recalls: tuple[Row, ...] = ()
    """The deletions of files that were still waiting, and that the backup lacks."""


def name_decision(decision: Row) -> dict[str, str]:
    """Return how a message may name a decision. A confidential or removed one has only its reference."""
    is_public = decision.get("confidential") is None and not decision.get("is_removed")
    return {"ref": decision["ref"], "title": decision["title"] if is_public else ""}


def compare_messages(
    act: Act, decisions: Mapping[str, Row], histories: Mapping[str, History], restored: Snapshot, replaced: Snapshot
) -> CorrectMessages:
    """Compare the two outboxes, and return a command to correct the messages that changed or were lost.

    `decisions` are those of the replaced database, by ID. `histories` are by body.
    """
    known = {row["key"]: row for row in restored.rows("outbox", *_COLUMNS, team=act.team)}
    kept_decisions = {row["id"] for row in restored.rows("decisions", "id", team=act.team)}
    later = replaced.rows("outbox", *_COLUMNS, team=act.team)
    changed = {
        row["key"]: row
        for row in later
        if row["key"] in known and row != known[row["key"]] and (row["sent_ts"] or row["state"] == "sent")
    }
    owners = {_get_place(row): row for row in (known | changed).values() if row["sent_ts"]}
    outdated = _find_outdated_notices(act.team, histories, replaced)
    proxy_voters = _find_lost_proxy_voters(act.team, restored, replaced)
    lost = []
    for row in (row for row in later if row["key"] not in known and row["sent_ts"]):
        if (owner := owners.get(_get_place(row))) is not None:
            changed[owner["key"]] = owner  # An older backup had lost this message, and this one has it.
        elif row["key"] in outdated:
            lost.append({**row, "data": {"what": "notice"}})
        elif row["kind"] == LOST_MESSAGE:
            lost += replaced.rows("outbox", *_COLUMNS, "data", team=act.team, key=row["key"])
        elif has_trait(row["kind"], Request.PROXY_VOTE) and (row["decision"], row["to"]) in proxy_voters:
            lost.append({**row, "data": {**name_decision(decisions[row["decision"]]), "what": "vote"}})
        elif _can_be_lost(row["kind"]) and not (row["reminder"] and row["decision"] in kept_decisions):
            subject = name_decision(decisions[row["decision"]]) if row["decision"] else {}
            is_gone = bool(row["decision"]) and row["decision"] not in kept_decisions
            lost.append({**row, "data": {**subject, "what": _classify(row["kind"], is_gone=is_gone)}})
    waiting = (
        row
        for kind in (EXPIRY, RECALL)
        for row in replaced.rows("outbox", "key", "body", "to", "data", team=act.team, kind=kind, state="pending")
    )
    recalls = tuple(row for row in waiting if row["key"] not in known)
    return CorrectMessages(act=act, changed=tuple(changed.values()), lost=tuple(lost), recalls=recalls)


def _find_lost_proxy_voters(team: str, restored: Snapshot, replaced: Snapshot) -> set[tuple[str, str]]:
    """Return the decision and holder of each lost proxy vote. Its request, even a reminder, had become its receipt."""
    kept = {row["id"] for row in restored.rows("proxyvotes", "id", team=team)}
    votes = replaced.rows("proxyvotes", "id", "decision", "cast_by", team=team)
    return {(row["decision"], row["cast_by"]) for row in votes if row["id"] not in kept}


def _find_outdated_notices(team: str, histories: Mapping[str, History], replaced: Snapshot) -> set[str]:
    """Return the keys of the notices about an older backup. What they call lost may be in this one."""
    return {
        row["key"]
        for kind in list_kinds(Restore.NOTICE)
        for row in replaced.rows("outbox", "key", "body", "data", team=team, kind=kind)
        if row["body"] in histories
        and (since := (row["data"] or {}).get("since"))
        and datetime.fromisoformat(since) < histories[row["body"]].since
    }


def _get_place(row: Row) -> tuple[str, str]:
    return row["sent_channel"], row["sent_ts"]


def _can_be_lost(kind: str) -> bool:
    return not (has_trait(kind, Edits.IMPOSSIBLE) or has_trait(kind, Restore.STILL_TRUE))


def _classify(kind: str, *, is_gone: bool) -> str:
    if has_trait(kind, Restore.RESULT):
        return "result"
    if has_trait(kind, Restore.VOTE):
        return "vote"
    if is_gone:
        return "decision"
    return "ruling" if has_trait(kind, Restore.RULING) else "stop" if has_trait(kind, Restore.STOP) else "other"


def correct_messages(tx: Transaction, command: CorrectMessages) -> None:
    tx.doubt_pending_messages()
    for row in command.changed:
        tx.relocate_message(row["key"], *_get_place(row))
        if row["sent_ts"] and not has_trait(row["kind"], Edits.IMPOSSIBLE):
            tx.redraw(key=row["key"])
    bodies = {body.id for body in tx.bodies()}
    for row in command.lost:
        key = make_key(LOST_MESSAGE, f"{row['sent_channel']}:{row['sent_ts']}")
        body = row["body"] if row["body"] in bodies else ""
        # As a reminder, the note is not posted afresh if someone has deleted the message.
        tx.post(LOST_MESSAGE, body=body, to=row["to"], key=key, data=row["data"], reminder=True)
        tx.overwrite(key, _get_place(row))
    for row in command.recalls:
        body = row["body"] if row["body"] in bodies else ""
        copy = {name: row["data"].get(name, "") for name in ("files", "channel", "ts")}
        tx.post(RECALL, body=body, to=row["to"], key=make_key(RECALL, tx.new_id(), row["to"]), data=copy)
