"""Record that someone has written down the audit log's verification code, which makes tampering detectable."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.refusals import refuse_unknown
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.meeting_messages import retell_at
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Checkpoint
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class WitnessRecord:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RecordWitnessed:
    meeting: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckWords:
    """The audit log's verification code when a meeting closed. `noted` means that the reader has written it down."""

    words: str
    noted: bool


def witness_record(tx: Transaction, command: WitnessRecord) -> RecordWitnessed | Refusal:
    """Record that the acting user has kept a meeting's verification code where no one else can change it."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "witnessing", meeting, command.act.person)
    if finding is not None:
        return refuse_at(tx, "witnessing", finding, meeting)
    checkpoint = _find_checkpoint(tx, meeting)
    if checkpoint is None:
        return refuse_unknown("no-such-meeting-here")

    if not tx.witnessed(checkpoint, command.act.person):
        tx.add_witness(checkpoint, command.act.person, tx.now())
        tx.log(
            meeting.body.id,
            "slack:checkpoint:witnessed",
            {"size": checkpoint.size, "root": checkpoint.root, "words": checkpoint.words},
        )
    retell_at(tx, "minutes-ready", meeting, command.act.person)
    return RecordWitnessed(meeting=meeting.meeting.id, words=checkpoint.words)


def check_words(tx: Transaction, house: MeetingFacts, reader: str | None) -> CheckWords | None:
    """Return the verification code for a closed meeting, or None if it is not closed or has no checkpoint."""
    checkpoint = _find_checkpoint(tx, house)
    return (
        None if checkpoint is None else CheckWords(words=checkpoint.words, noted=tx.witnessed(checkpoint, reader or ""))
    )


def _find_checkpoint(tx: Transaction, meeting: MeetingFacts) -> Checkpoint | None:
    closed = meeting.sitting.closed_at
    return None if closed is None else tx.checkpoint_after(meeting.body.id, closed)
