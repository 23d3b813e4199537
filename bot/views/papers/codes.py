"""The stable codes that JSON gives beside the words of a table. `docs/reference/files.md` lists them.

A cell's words are chosen by its code, or from the same fact, so the two can't disagree.
"""

from __future__ import annotations

from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.services.record.outcomes import UNDECIDED
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.services.registers.acting import ActingLine
    from bot.services.registers.decisions import DecisionLine
    from bot.services.registers.financial_log import LogLine, MeetingLog
    from bot.services.registers.interests import InterestLine
    from bot.services.registers.registers import ToRatify

IN_DOUBT = "in-doubt"
"""The result of a disputed decision, so that no program counts it as carried."""


class Status(StrEnum):
    OPEN = "open"
    WITHDRAWN = "withdrawn"
    CORRECTED = "corrected"
    RECONSIDERED = "reconsidered"
    DISPUTED = "disputed"
    NO_DECISION = "no-decision"
    SIGNATURE_DECLINED = "signature-declined"
    AWAITING = "awaiting"
    FINAL = "final"
    IMPORTED = "imported"


class Method(StrEnum):
    MEETING_VOTE = "meeting-vote"
    MEETING_AGREED = "meeting-agreed"
    REMOTE_VOTE = "remote-vote"
    REMOTE_AGREED = "remote-agreed"
    URGENT = "urgent"


def classify_status(line: DecisionLine) -> Status:
    if line.decision.current_state != DecisionState.CLOSED:
        return Status.CORRECTED if line.decision.corrected_as else Status(line.decision.current_state)
    if line.again:
        return Status.RECONSIDERED
    if line.is_disputed:
        return Status.DISPUTED
    if line.outcome is not None and (line.outcome.result in UNDECIDED or line.outcome.is_void):
        return Status.NO_DECISION
    if Waiting.SIGNATURE in line.waits and line.signature is not None and not line.signature.signed:
        return Status.SIGNATURE_DECLINED
    return Status.AWAITING if line.waits else Status.FINAL


def classify_log_status(entry: LogLine) -> str:
    return "not-ratified" if entry.refused else classify_status(entry.line)


def classify_result(line: DecisionLine) -> str | None:
    if line.outcome is None:
        return None
    return IN_DOUBT if line.is_disputed else line.outcome.result


def classify_method(line: DecisionLine) -> Method:
    channel = line.decision.channel
    if line.terms.channels[channel].alone:
        return Method.URGENT
    findings = line.outcome.findings if line.outcome is not None else ()
    is_agreed = line.agreed or any(finding.code == "consensus" and finding.met for finding in findings)
    if channel is Channel.MEETING:
        return Method.MEETING_AGREED if is_agreed else Method.MEETING_VOTE
    return Method.REMOTE_AGREED if is_agreed else Method.REMOTE_VOTE


def list_waits(line: DecisionLine) -> tuple[str, ...]:
    return tuple(sorted(line.waits))


def classify_due(entry: ToRatify) -> str:
    return "unknown" if entry.due is None else "late" if entry.late else "ahead"


def classify_interest(line: InterestLine) -> str | None:
    if line.on_matter is not None:
        return "asked-to-abstain" if line.on_matter.made.raised_by else line.on_matter.made.kind
    if line.interest is not None:
        return line.interest.kind
    if line.unpublished:
        return line.unpublished
    if line.nothing:
        return "nothing"
    return None if line.declared else "not-declared"


def list_rulings(line: InterestLine) -> tuple[str, ...]:
    return tuple(str(matter.made.ruling) for matter in line.rulings)


def classify_instruction(line: ActingLine) -> str | None:
    return (line.choice or "free") if line.told else None


def classify_note(meeting: MeetingLog) -> str | None:
    if meeting.day is None:
        return "no-meeting"
    if meeting.added is None:
        return "unconfirmed"
    if meeting.added:
        return "added"
    return None if meeting.decisions or meeting.withheld or meeting.listed_earlier else "nil"
