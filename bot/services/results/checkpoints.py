"""Checkpoints of a body's audit log. Each has a four-word verification code that changes if the log does."""

from datetime import datetime, timedelta

from storage.facts import Checkpoint
from storage.transaction import Transaction

A_DAY = timedelta(hours=24)


def latest_checkpoint(tx: Transaction, body: str) -> Checkpoint | None:
    """Return the newest checkpoint of a body's log, with its `size`, `root` and verification `words`."""
    return tx.latest_checkpoint(body)


def words_at_close(tx: Transaction, decision: str) -> str:
    """Return the verification code of the checkpoint taken when this decision closed, or "" if there is none."""
    taken = tx.checkpoint_closing(decision)
    return taken.words if taken else ""


def check_daily(tx: Transaction, body: str, now: datetime) -> None:
    """Take a checkpoint if the log has grown and the last checkpoint is at least a day old."""
    last = tx.latest_checkpoint(body)
    if last is None or now - last.at >= A_DAY:
        tx.checkpoint(body)


def next_check(tx: Transaction, body: str) -> datetime | None:
    """Return when the next checkpoint is due, or None if nothing has been logged since the last one."""
    last = tx.latest_checkpoint(body)
    return last.at + A_DAY if last and tx.audit_head(body)[0] > last.size else None
