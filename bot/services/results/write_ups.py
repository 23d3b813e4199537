"""Group what is recorded at a meeting, live or afterwards, so that people are told of it together.

A batch has one summary for the channel, and one receipt for each person. They are held, with the requests to sign and
confirm, until the meeting is closed or `MAX_HOLD` has passed, so a meeting that is abandoned is still announced. The
held summary is the batch's only record. A vote that is taken in Slack has its own messages, and so has whatever happens
to a motion once its batch is no longer held.
"""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.rules.facts.record import Channel
from bot.services.participants.meeting_facts import was_entered_late
from storage.facts import Decision, DecisionState
from storage.message_keys import make_key, name_repeat
from storage.transaction import Transaction

MAX_HOLD = timedelta(hours=2)
MAX_IN_BATCH = 30
"""The most entries that fit in one receipt."""
SUMMARY, RECEIPT = "write-up-summary", "write-up-receipt"
SPENDING_NOTICE = "signed-disputed"
"""The notice to stop or resume spending, for any reason. It is never held with a meeting's messages."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """A meeting's entries, in order. `due_at` is when they are announced if the meeting is still open."""

    meeting: str
    body: str
    due_at: datetime
    name: str = ""
    entries: tuple[str, ...] = ()
    """The IDs of its motions, of the decisions to ratify, and of the meetings whose minutes were approved."""
    motions: tuple[Decision, ...] = ()
    """Only `list_batches` fills this in."""

    @property
    def id(self) -> str:
        return self.name or self.motions[0].id

    def get_key(self, kind: str, person: str = "") -> str:
        return make_key(kind, name_repeat(self.meeting, self.id), person or None)


def is_too_late_for_card(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is a motion entered over `LATE_AFTER` after its meeting, when no one can vote."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return meeting is not None and was_entered_late(meeting, decision)


def list_batches(tx: Transaction, meeting: str) -> list[Batch]:
    """Return the batches of a write-up under an earlier release, whose receipts do not list their entries."""
    held = tx.meeting(meeting)
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    late = (motion for motion in motions if held is not None and was_entered_late(held, motion))
    batches: list[Batch] = []
    sitting = tx.sitting(meeting)
    reopened = sitting.reopened_at if sitting else None
    for motion in sorted(late, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref)):
        is_since_reopened = bool(
            batches and reopened and batches[-1].motions[-1].opened_at < reopened <= motion.opened_at
        )
        if (
            batches
            and not is_since_reopened
            and motion.opened_at < batches[-1].due_at
            and len(batches[-1].motions) < MAX_IN_BATCH
        ):
            batches[-1] = replace(batches[-1], motions=(*batches[-1].motions, motion))
        else:
            batches.append(
                Batch(meeting=meeting, body=motion.body, motions=(motion,), due_at=motion.opened_at + MAX_HOLD)
            )
    return batches


def has_card(tx: Transaction, motion: Decision) -> bool:
    """Return whether a motion was put to a vote in Slack."""
    return tx.has_message(make_key("card", motion.id))


def list_held_batches(tx: Transaction, body: str, meeting: str, kind: str = SUMMARY) -> list[Batch]:
    """Return a meeting's batches that are still to be announced, oldest first."""
    batches = {
        str(data["batch"]): Batch(
            meeting=meeting,
            body=body,
            due_at=ready_at,
            name=str(data["batch"]),
            entries=tuple(str(data["entries"]).split()),
        )
        for _, data, ready_at in tx.held_messages(meeting, kind)
        if "entries" in data
    }
    return list(batches.values())


def find_held_batch(tx: Transaction, decision: Decision) -> Batch | None:
    """Return a motion's batch if it is still to be announced, so that its messages will include a change made now."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    held = list_held_batches(tx, decision.body, tabled.meeting) if tabled else []
    return next((batch for batch in held if decision.id in batch.entries), None)


def find_release_time(tx: Transaction, decision: Decision) -> datetime | None:
    """Return when a motion will be announced if its meeting stays open, or None if nothing about it is held."""
    batch = find_held_batch(tx, decision)
    return batch.due_at if batch else None


def find_wording_release(tx: Transaction, decision: Decision) -> datetime | None:
    """Return until when a motion's wording is held, or None if it has been put in Slack or announced."""
    if decision.channel is not Channel.MEETING or has_card(tx, decision):
        return None
    is_open = (tx.decision(decision.id) or decision).state is DecisionState.OPEN
    return decision.opened_at + MAX_HOLD if is_open else find_release_time(tx, decision)
