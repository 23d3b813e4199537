"""The codes and words for results that releases have fixed. Never change them.

Exports and the original layout of the minutes use them. `docs/reference/files.md` lists the codes.
"""

from dataclasses import replace
from enum import StrEnum

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.facts.record import Channel
from bot.rules.terms.interests import UNSTATED
from bot.services.briefs.items import ItemBrief
from bot.services.registers.financial_log import LogLine, MeetingLog
from bot.services.registers.registers import ActingLine, DecisionLine, InterestLine, ToRatify
from bot.services.results.disputes import Dispute
from bot.services.results.status import FINAL, IN_FORCE, NO_DECISION, NOT_FINAL, REJECTED, SUPERSEDED, MayAct, State
from bot.text import Words
from bot.views.decisions.status import way_out
from storage.facts import Ratification

IN_DOUBT = "in-doubt"
"""The result of a disputed decision, so that no program counts it as carried."""
NOT_RATIFIED, NOT_CARRIED = "not-ratified", "not-carried"
"""Statuses that only the financial log has."""

PUT_OFF = frozenset({Result.DEFERRED, Result.REFERRED, Result.NO_CONSENSUS})
UNDECIDED = frozenset({Result.INQUORATE, Result.UNDETERMINED, Result.DISPUTED})
_STOPPED = {Result.NOT_RATIFIED: "refused", Result.VETOED: "vetoed"}


# The stable codes that JSON gives beside the words of a table. `docs/reference/files.md` lists them.
# A cell's words are chosen by its code, or from the same fact, so the two can't disagree.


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
    PLANNED = "planned"


_CODES: dict[State, Status | None] = {
    State.OPEN: Status.OPEN,
    State.WITHDRAWN: Status.WITHDRAWN,
    State.DECLINED: Status.SIGNATURE_DECLINED,
    **dict.fromkeys((State.DISPUTED, *SUPERSEDED), Status.DISPUTED),
    **dict.fromkeys(NO_DECISION, Status.NO_DECISION),
    **dict.fromkeys((State.TIED, State.MEMBER, State.RULING, State.SIGNATURE, State.CONFIRMATION), None),
    **dict.fromkeys((*FINAL, *NOT_FINAL, State.UNAUTHORISED, *REJECTED), None),
}
"""The code of a line that names no later decision. None means awaiting if a step is left, and otherwise final."""


def classify_status(line: DecisionLine) -> Status:
    status = line.status
    if status.state is State.WITHDRAWN and line.decision.corrected_as:
        return Status.CORRECTED
    if line.again:
        return Status.RECONSIDERED
    return _CODES[status.state] or (Status.AWAITING if status.steps else Status.FINAL)


def classify_permission(line: DecisionLine) -> str:
    """Return whether money may be spent or action taken."""
    may_act = MayAct.NO if line.again else line.status.may_act
    return {MayAct.ONCE_SIGNED: MayAct.NOT_YET, MayAct.STOP: MayAct.NO}.get(may_act, may_act)


def classify_log_status(entry: LogLine) -> str:
    """The financial log has no column for the result, so only a decision that is in force can be final there."""
    code, state = classify_status(entry.line), entry.line.status.state
    if entry.refused and state is not State.CONFIRMATION:
        return NOT_RATIFIED
    return NOT_CARRIED if code is Status.FINAL and state not in IN_FORCE else code


def classify_result(line: DecisionLine) -> str | None:
    if line.outcome is None:
        return None
    return IN_DOUBT if line.is_disputed else line.outcome.result


def classify_method(line: DecisionLine) -> Method:
    channel = line.decision.channel
    if line.terms.channels[channel].alone:
        return Method.URGENT
    if line.reached.is_planned:
        return Method.PLANNED
    findings = line.outcome.findings if line.outcome is not None else ()
    is_agreed = not line.has_figures or any(finding.code == "consensus" and finding.met for finding in findings)
    if channel is Channel.MEETING:
        return Method.MEETING_AGREED if is_agreed else Method.MEETING_VOTE
    return Method.REMOTE_AGREED if is_agreed else Method.REMOTE_VOTE


def list_set_aside(line: DecisionLine) -> tuple[str, ...]:
    """Return the reason for each vote that was set aside."""
    return tuple(sorted(line.reached.set_aside.values()))


def list_waits(line: DecisionLine) -> tuple[str, ...]:
    return tuple(sorted(line.waits if has_released_waits(line) else line.status.steps))


def has_released_waits(line: DecisionLine) -> bool:
    """Return whether to give only the steps that releases gave, which programs match exactly.

    The other steps are added only if a reader would otherwise think that they may pay.
    """
    return bool(line.again or line.waits - {Waiting.RATIFICATION}) or line.status.allows_action


def classify_due(entry: ToRatify) -> str:
    return "unknown" if entry.due is None else "late" if entry.late else "ahead"


def classify_interest(line: InterestLine) -> str | None:
    if line.on_matter is not None and line.on_matter.made.kind == UNSTATED:
        return None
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
    business = (meeting.decisions, meeting.withheld, meeting.listed_earlier, meeting.awaited, meeting.stopped)
    return None if any(business) else "nil"


# Results in the words that releases have fixed, for exports and the first layout of minutes. Never reword them.
# Screens and new papers use `bot.views.decisions.status`.


def ended_as(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Describe an outcome and what it still awaits, or say that it is disputed if `dispute` is open."""
    return words.result(outcome) if dispute is None or dispute.stands else _describe_disputed(outcome, dispute, words)


def in_few_words(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Return an outcome in a few words for a table cell, or say that it is disputed."""
    if dispute is not None and dispute.rescinded:
        return words.say("result-rescinded")
    return words.heading(outcome) if dispute is None or dispute.stands else _describe_disputed(outcome, dispute, words)


def _describe_disputed(outcome: Outcome, dispute: Dispute, words: Words) -> str:
    if dispute.rescinded:
        return words.say("result-rescinded-by", ref=dispute.again)
    if Waiting.CONFIRMATION in outcome.waiting_for and not dispute.overtaken:
        return words.say("result-in-dispute-unconfirmed")
    how = "result-overtaken" if dispute.overtaken else "result-in-dispute"
    return words.say(how, result=_name_announced(outcome, words))


def _name_announced(outcome: Outcome, words: Words) -> str:
    return words.heading(outcome) if outcome.result is Result.UNDETERMINED else words.say(f"result-{outcome.result}")


def describe_way_out(dispute: Dispute | None, words: Words) -> str:
    if dispute is not None and dispute.again and not (dispute.stands or dispute.rescinded):
        return words.say("dispute-again", ref=dispute.again)
    return way_out(dispute and replace(dispute, meeting=""), words)


def choose_motion_label(outcome: Outcome, dispute: Dispute | None) -> str:
    """Return the end of the key of the line under which the summary lists a motion."""
    result, waits = outcome.result, outcome.waiting_for
    if label := _choose_dispute_label(dispute):
        return label
    if Waiting.CONFIRMATION in waits:
        return "unconfirmed"
    if result is Result.CARRIED:
        return "waiting" if waits else "carried"
    if result in PUT_OFF:
        return "deferred"
    return _STOPPED.get(result, "undecided" if result in UNDECIDED or waits else "lost")


def choose_ratification_label(item: ItemBrief, answer: Ratification) -> str:
    if item.dispute is not None and item.dispute.fallen == answer.meeting:
        return "disputed"
    if not answer.ratified:
        return "refused"
    return _choose_dispute_label(item.dispute) or ("unsigned" if item.awaits_signature else "ratified")


def _choose_dispute_label(dispute: Dispute | None) -> str:
    if dispute is None or dispute.stands:
        return ""
    return "rescinded" if dispute.rescinded else "reopened" if dispute.overtaken else "disputed"
