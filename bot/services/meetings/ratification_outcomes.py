"""Record after a meeting, all at once, who was present and the outcome of each decision that it was to ratify."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import CastingReply, Choice
from bot.rules.terms.parts import Terms
from bot.services.agenda.items import enter_item, note_outcome
from bot.services.checks.fields import FieldErrors
from bot.services.checks.permissions import not_met
from bot.services.checks.visibility import Shown
from bot.services.meetings.ratification import (
    Checked,
    Ratify,
    check_answer,
    check_recorder,
    find_as_reported,
    find_pending_ratifications,
    map_ruled_seats,
    record_reported_attendance,
    store_answer,
)
from bot.services.participants.confidentiality import decision_told
from bot.services.participants.meeting_roles import JUST_AFTER, load_meeting
from bot.services.participants.viewers import list_visible_bodies
from bot.services.results.disputes import disputed
from bot.services.results.ratification_meetings import may_be_asked, meeting_since, no_meeting
from bot.services.results.ratification_votes import MeetingAsked, find_ratification_item
from bot.services.results.roll import asked_at
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.messages import refresh_result
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.ruling_requests import unanswered
from bot.services.shared_writes.sittings import change
from bot.services.votes.show_of_hands import ConsensusReply
from storage.facts import Act, Decision, ItemKind, ItemState, Meeting
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MAX_DECISIONS = 10
"""The most that one form holds. The rest are offered once those are recorded."""


class Answer(StrEnum):
    CONSENSUS = "consensus"
    VOTES = "votes"
    REFUSED = "refused"
    NOT_REACHED = "not-reached"


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingQuery:
    """`about` is the ID of a meeting, or of a decision that the meeting was to ratify."""

    act: Act
    about: str
    deputies: tuple[tuple[str, str], ...] | None = None
    """As for `Ratify`: those ticked in the form so far. So are `present` and `beside`."""
    present: tuple[str, ...] = ()
    beside: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Pending:
    decision: Decision
    asked: MeetingAsked
    can_ratify: bool
    """False while the decision is disputed, when a meeting can only refuse it."""
    is_declined: bool = False
    """The signatory has declined to sign."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingRatifications:
    """The ratifications that the reader can record for one meeting."""

    meeting: Meeting
    body: str
    terms: Terms
    was_run: bool
    """It was started in Quorate, so its attendance is on record."""
    members: Mapping[str, str]
    """The members' names, by seat."""
    present: tuple[str, ...]
    items: tuple[Pending, ...]

    @property
    def asked(self) -> MeetingAsked:
        return self.items[0].asked


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemOutcome:
    decision: str
    answer: Answer
    against: tuple[str, ...] = ()
    abstained: tuple[str, ...] = ()
    proxy_votes: tuple[tuple[str, Choice], ...] = ()
    consensus: ConsensusReply | None = None
    casting: CastingReply | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordOutcomes:
    """Command to record a meeting's attendance and ratifications. The optional fields are as for `Ratify`."""

    act: Act
    meeting: str
    present: tuple[str, ...]
    outcomes: tuple[ItemOutcome, ...]
    declared: str = ""
    deputies: tuple[tuple[str, str], ...] | None = None
    beside: tuple[tuple[str, str], ...] = ()


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class OutcomesRecorded:
    outcomes: tuple[tuple[str, str], ...]
    """Each decision's reference, with `ratified`, `refused`, `waits` (for a ruling), `unconfirmed` or `not-reached`.

    `deputy` means that it waits for a member to confirm their deputy.
    """


def name_field(field: str, decision: str) -> str:
    """Return the name of one decision's form field, which is also the key of its error."""
    return f"{field}.{decision}"


@dataclass(frozen=True, slots=True, kw_only=True)
class RatifiableQuery:
    act: Act
    channel: str = ""


def find_pending(tx: Transaction, query: PendingQuery) -> PendingRatifications | Finding | None:
    """Return what the reader can record, or why they cannot. None if `about` is unknown or nothing is pending."""
    now, meeting = tx.now(), tx.meeting(query.about)
    if meeting is None and (decision := tx.decision(query.about)) is not None:
        meeting = meeting_since(tx, decision, now)
        finding = check_recorder(tx, load_facts(tx, decision), meeting, _build_refusal(query.act, decision))
        if finding is not None:
            return finding
    items = _list_pending(tx, query, meeting) if meeting is not None else ()
    facts = load_meeting(tx, meeting.id, lock=False) if meeting is not None and items else None
    if facts is None:
        return None
    asked = items[0].asked
    people = {**asked.holders, **(asked.people if asked.noted else {})}
    return PendingRatifications(
        meeting=facts.meeting,
        body=facts.body.name,
        terms=asked.terms,
        was_run=asked.noted,
        members={seat: asked.names.get(person, "") for seat, person in people.items()},
        present=tuple(tx.present_seats(facts.meeting.id)),
        items=items,
    )


def list_decisions_to_ratify(tx: Transaction, query: RatifiableQuery) -> tuple[Decision, ...]:
    """Return one decision that a meeting can ratify now from each committee, or only from the channel's."""
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    bodies = (channel_body,) if channel_body else list_visible_bodies(tx, Shown.DECISION, query.act.person)
    pending = (next(find_pending_ratifications(tx, body.id, tx.now()), None) for body in bodies)
    return tuple(decision_told(tx, decision) for decision, _ in filter(None, pending))


def _list_pending(tx: Transaction, query: PendingQuery, meeting: Meeting) -> tuple[Pending, ...]:
    act, items = query.act, []
    for decision, _ in find_pending_ratifications(tx, meeting.body, tx.now()):
        facts = load_facts(tx, decision)
        if unanswered(tx, facts, tx.now()) != meeting or check_recorder(
            tx, facts, meeting, _build_refusal(act, decision)
        ):
            continue
        ruled = map_ruled_seats(tx, decision, meeting, query.present, deputies=query.deputies, beside=query.beside)
        asked = asked_at(tx, facts, meeting, query.deputies, seat_changes=ruled)
        can_ratify = disputed(tx, facts, "ratification") is None
        shown, is_declined = (
            decision_told(tx, decision, act.person),
            bool(facts.signature and not facts.signature.signed),
        )
        items.append(Pending(decision=shown, asked=asked, can_ratify=can_ratify, is_declined=is_declined))
    return tuple(sorted(items, key=lambda item: item.decision.opened_at)[:MAX_DECISIONS])


def _build_refusal(act: Act, decision: Decision) -> Ratify:
    """Return the command that anyone who may record this ratification is allowed to give."""
    return Ratify(act=act, decision=decision.id, ratified=False)


def _build_with_attendance(command: RecordOutcomes, decision: Decision) -> Ratify:
    refusal = _build_refusal(command.act, decision)
    return replace(refusal, present=command.present, declared=command.declared, deputies=command.deputies)


def record_outcomes(tx: Transaction, command: RecordOutcomes) -> OutcomesRecorded | Refusal | FieldErrors:
    """Record every outcome, or none if any of them is not in order."""
    checked: list[Checked | Decision] = []
    errors: dict[str, Finding] = {}
    for outcome in sorted(command.outcomes, key=lambda outcome: outcome.decision):
        result = _check_outcome(tx, command, outcome)
        if isinstance(result, Refusal):
            return result
        if isinstance(result, FieldErrors):
            shared = {"present", "declared"}
            for field, finding in result.errors.items():
                errors[field if field in shared else name_field(field, outcome.decision)] = finding
        else:
            checked.append(result)
    if errors:
        return FieldErrors(errors=errors)
    recorded = []
    for entry, at in _place_in_time(checked, tx.now()):
        if isinstance(entry, Checked):
            stored = store_answer(tx, replace(entry, answer=replace(entry.answer, at=at)))
            state = "waits" if stored.waits else "ratified" if stored.ratified else "refused"
            if stored.is_unconfirmed:
                state = "deputy" if stored.awaits_deputy else "unconfirmed"
            recorded.append((stored.ref, state))
        else:
            _defer(tx, entry, command, at)
            recorded.append((entry.ref, Answer.NOT_REACHED.value))
    return OutcomesRecorded(outcomes=tuple(sorted(recorded)))


def _place_in_time(entries: Sequence[Checked | Decision], now: datetime) -> list[tuple[Checked | Decision, datetime]]:
    """If a seat changes hands for any outcome, give each its own moment, so that the record shows who had the seat."""

    def has_seat_changes(entry: Checked | Decision) -> bool:
        return isinstance(entry, Checked) and bool(entry.asked.seat_changes)

    gap = 2 * JUST_AFTER if any(map(has_seat_changes, entries)) else timedelta()
    in_order = enumerate(sorted(entries, key=has_seat_changes), 1)
    return [(entry, now - gap * (len(entries) - number)) for number, entry in in_order]


def _check_outcome(
    tx: Transaction, command: RecordOutcomes, outcome: ItemOutcome
) -> Checked | Decision | Refusal | FieldErrors:
    """Return an answer that is ready to store, or the decision itself if it was not reached."""
    decision = tx.lock_decision(outcome.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    meeting = may_be_asked(tx, decision, tx.now())
    if meeting is None or meeting.id != command.meeting:
        return refuse(tx, "ratification", no_meeting(tx, decision), decision)
    ratify = _build_with_attendance(command, decision)
    if outcome.answer is Answer.NOT_REACHED:
        facts = load_facts(tx, decision)
        finding = check_recorder(tx, facts, meeting, ratify)
        if finding is None and asked_at(tx, facts, meeting).noted:
            finding = not_met(tx.terms_on(decision), "item-settled", "meeting", title=decision.ref)
        return decision if finding is None else refuse(tx, "ratification", finding, decision)
    is_ratified = outcome.answer is not Answer.REFUSED
    ratify = replace(ratify, ratified=is_ratified, proxy_votes=outcome.proxy_votes, beside=command.beside)
    is_counted_refusal = outcome.answer is Answer.REFUSED and (outcome.against or outcome.abstained)
    if outcome.answer is Answer.VOTES or is_counted_refusal:
        ratify = replace(
            ratify,
            voted=True,
            against=outcome.against,
            abstained=outcome.abstained,
            consensus=outcome.consensus,
            casting=outcome.casting,
        )
    return check_answer(tx, ratify)


def _defer(tx: Transaction, decision: Decision, command: RecordOutcomes, at: datetime) -> None:
    """Note that a meeting did not reach a ratification, which moves it to the next one."""
    facts = load_meeting(tx, command.meeting)
    if facts is None:
        return
    if not facts.stored:
        facts = change(tx, facts, called_at=tx.now())
    if command.present:
        asked = find_as_reported(tx, load_facts(tx, decision), facts.meeting, _build_with_attendance(command, decision))
        record_reported_attendance(tx, asked, asked.vote, everyone=False, reported=command.present, at=at)
    item = find_ratification_item(tx, decision, facts.meeting) or enter_item(
        tx,
        facts,
        tx.now(),
        title=decision.stored_title,
        kind=ItemKind.RATIFICATION,
        decision=decision.id,
        automatic=True,
    )
    note_outcome(tx, facts, item, ItemState.DEFERRED, "")
    refresh_result(tx, decision)
