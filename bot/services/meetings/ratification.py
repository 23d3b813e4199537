"""Ask the next meeting to ratify a decision taken between meetings, and record its answer."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_ratify
from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import CastingReply, CastingVote, Choice, MeetingVote
from bot.rules.forecast.ratified import RULING_NEEDED, count_proxy_votes
from bot.services.agenda.declarations import declarations_first
from bot.services.alternates.seat_returns import return_seats
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.permissions import check_permission, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.ratification import ask_to_record, hold_answer, needs_confirming, record_answer
from bot.services.matters.interests import list_interests, list_ruled_out
from bot.services.meetings.earlier_lists import check_list_is_known
from bot.services.meetings.hand_over import check_chair_is_free
from bot.services.meetings.ratification_notices import has_notices_due, send_notices
from bot.services.meetings.reported_attendance import (
    change_seats,
    list_reported_seats,
    map_ruled_seats,
    record_reported_attendance,
)
from bot.services.people.at_meeting import has_changed_hands, load_meeting
from bot.services.people.on_decision import ROLE_SECRETARIAT, SECRETARIAT, actors, offices
from bot.services.people.presiding import in_the_chair
from bot.services.record.disputes import disputed, list_successors
from bot.services.record.meeting_entries import find_entry
from bot.services.record.outcomes import outcome_now
from bot.services.record.presence_denials import denials, is_undermined, ratified_since
from bot.services.record.ratification_casting import CASTING_FIELD, apply_casting_reply, ask_how_used, find_casting_vote
from bot.services.record.ratification_meetings import days, find_acting_chair, may_be_asked, meeting_since, no_meeting
from bot.services.record.ratification_roll import asked_at, cast_free_proxies, find_awaited_nominee
from bot.services.record.ratification_votes import (
    EVERYBODY,
    find_question,
    find_ratification_item,
    hangs,
    judged_there,
    needs_secret_vote,
    said_present,
    too_few,
    unruled_there,
)
from bot.services.record.roll import take_roll
from bot.services.record.rules_input import load_facts
from bot.services.votes.show_of_hands import CONSENSUS_FIELD, ConsensusReply
from storage.facts import Act, DecisionState, Ratification, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.services.record.facts import DecisionFacts
    from bot.services.record.ratification_votes import MeetingAsked
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

STILL_OPEN = frozenset(
    {Waiting.RATIFICATION, Waiting.CASTING_VOTE, Waiting.RULING, Waiting.MEMBER, Waiting.CONFIRMATION}
)
"""A decision announced as waiting for any of these may need ratification, either now or once that wait ends."""
WAITING_LIMIT = 200
"""How many of a committee's latest closed decisions are searched for those that await ratification."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Ratify:
    """Command to record that a meeting ratified a decision or refused to. `note` is for the minutes.

    `present` lists the seats that attended, and becomes the attendance list of a meeting that was not run in Quorate.
    `against` and `abstained` are seats among those present.
    """

    act: Act
    decision: str
    ratified: bool
    note: str = ""
    present: tuple[str, ...] = ()
    against: tuple[str, ...] = ()
    abstained: tuple[str, ...] = ()
    declared: str = ""
    """How declarations of interest were invited, if that agenda item has not been dealt with."""
    proxy_votes: tuple[tuple[str, Choice], ...] = ()
    """How each free proxy was cast, by the seat that gave it. One that is not listed follows its holder's own vote."""
    deputies: tuple[tuple[str, str], ...] | None = None
    """Each (seat, deputy) among the seats in `present`. None keeps those that the attendance list already has."""
    beside: tuple[tuple[str, str], ...] = ()
    """Each (seat, deputy) who came as well as the member, and so counts only if a ruling lets them vote instead."""
    voted: bool = False
    """A vote was taken. Its count must then agree with `ratified`, and each voter gets a receipt."""
    not_voting: tuple[str, ...] = ()
    unused_proxies: tuple[str, ...] = ()
    """The seats whose free proxy was not cast."""
    consensus: ConsensusReply | None = None
    """As for `RecordHands`. If the question applies, its answer takes the place of `ratified` and `voted`."""
    casting: CastingReply | None = None
    """Read only on a tie, when anything but a vote for is a refusal. None means that the caller can't be asked."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Ratified:
    """The recorded answer. `waits` means that it is stored but depends on a ruling, which has now been requested."""

    decision: str
    ref: str
    title: str
    meeting: str
    ratified: bool
    waits: bool = False
    is_unconfirmed: bool = False
    """It has no effect, except to stop spending, until a second person confirms it."""
    awaits_nomination: bool = False
    """It is unconfirmed because the Chair has yet to confirm nominating the member in the chair."""
    awaits_deputy: bool = False
    """It is unconfirmed because a member has yet to confirm sending their deputy."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Checked:
    """An answer that is in order and ready to store. `reported` lists the seats that were said to be present."""

    decision: Decision
    asked: MeetingAsked
    answer: Ratification
    reported: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AskedToRatify:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PromptRatification:
    act: Act
    body: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Prompted:
    """The number of the committee's decisions that a meeting is being asked to ratify."""

    count: int


def prompt_ratification(tx: Transaction, command: PromptRatification) -> Prompted:
    """Queue the prompts for a meeting that has decisions to ratify: to run it, or later to record its answers.

    Each is sent once per person and meeting. The notices that go to the Chair ahead of it are queued here too.
    """
    send_notices(tx, command.body)
    pending = list(find_pending_ratifications(tx, command.body, tx.now()))
    for decision, meeting in pending:
        ask_to_record(tx, decision, meeting)
    return Prompted(count=len(pending))


def ratification_due(tx: Transaction, query: PromptRatification) -> bool:
    """Return whether a notice is due, or a past meeting has a decision to ratify, even if prompted. Read-only."""
    now = tx.now()
    has_met = any(meeting.held_at <= now for meeting in tx.meetings(query.body))
    is_pending = has_met and any(True for _ in find_pending_ratifications(tx, query.body, now))
    return is_pending or has_notices_due(tx, query.body)


def find_pending_ratifications(tx: Transaction, body: str, now: datetime) -> Iterator[tuple[Decision, Meeting]]:
    """Yield each decision that awaits ratification, with the meeting that is asked to ratify it."""
    for decision in tx.decisions(body=body, state=DecisionState.CLOSED, limit=WAITING_LIMIT):
        announced = decision.outcome.waiting_for if decision.outcome else frozenset()
        if announced.isdisjoint(STILL_OPEN) or ratified_since(tx, decision) is not None:
            continue
        meeting = may_be_asked(tx, decision, now)
        if meeting is not None and is_awaiting_ratification(tx, load_facts(tx, decision)):
            yield decision, meeting


def find_ratifying_meeting(tx: Transaction, query: AskedToRatify) -> MeetingAsked | None:
    """Return the ratifying meeting's details for the form, or None if none has been held since the decision closed."""
    decision = tx.decision(query.decision)
    meeting = None if decision is None else meeting_since(tx, decision, tx.now())
    if decision is None or meeting is None:
        return None
    facts = load_facts(tx, decision)
    asked = asked_at(tx, facts, meeting, with_nominee=True, seat_changes=map_ruled_seats(tx, decision, meeting))
    if not asked.noted:
        return replace(asked, vote=replace(asked.vote, present=list_reported_seats(tx, asked)))
    return replace(asked, short=too_few(tx, facts, asked))


def ratify(tx: Transaction, command: Ratify) -> Ratified | Refusal | FieldErrors:
    """Record the latest meeting's answer. A refusal ends the decision from now on, and nothing more is awaited.

    If the answer depends on a missing ruling, it is stored and evaluated again once the ruling is given.
    """
    checked = check_answer(tx, command)
    return store_answer(tx, checked) if isinstance(checked, Checked) else checked


def check_answer(tx: Transaction, command: Ratify) -> Checked | Refusal | FieldErrors:
    """Lock the decision and check the answer against the rules, without storing it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, facts = tx.now(), load_facts(tx, decision)
    meeting = meeting_since(tx, decision, now)
    finding = check_recorder(tx, facts, meeting, command)
    if finding is not None or meeting is None:
        return refuse(tx, "ratification", finding or no_meeting(tx, decision), decision)
    note = clean_text(command.note, lines=True)
    if (note_error := check_words(note, name="note", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": note_error})
    if (question := _find_consensus_question(tx, facts, meeting, command)) is not None:
        if command.consensus is ConsensusReply.UNANSWERED:
            return FieldErrors(errors={CONSENSUS_FIELD: question})
        command = _apply_consensus_reply(command)
    asked = find_as_reported(tx, facts, meeting, command)
    if (casting := _enter_casting_vote(tx, decision, asked, command)) is not None:
        if command.casting is CastingReply.UNANSWERED:
            return FieldErrors(errors={CASTING_FIELD: ask_how_used(asked, casting, command.act.person)})
        command = replace(command, ratified=command.ratified and casting.choice is Choice.FOR, voted=True)
    vote = build_meeting_vote(tx, facts, meeting, command)
    vote = declarations_first(tx, meeting, command.declared, vote)
    if isinstance(vote, FieldErrors):
        return vote
    answer = Ratification(
        team=command.act.team,
        decision=decision.id,
        meeting=meeting.id,
        ratified=command.ratified,
        recorded_by=command.act.person,
        note=note,
        at=now,
        vote=vote,
        waits=hangs(tx, facts, vote, ratified=command.ratified),
    )
    checked = Checked(decision=decision, asked=asked, answer=answer, reported=command.present)
    return _check_denials(tx, decision, answer) or checked


def _find_consensus_question(tx: Transaction, facts: DecisionFacts, meeting: Meeting, said: Ratify) -> Finding | None:
    """A disputed decision can only be refused, so there is nothing to ask about it."""
    if said.consensus is None or disputed(tx, facts, "ratification") is not None:
        return None
    vote = _enter_votes(find_as_reported(tx, facts, meeting, said), said)
    return None if _list_unclear(vote) else find_question(tx, facts.decision, vote)


def _apply_consensus_reply(command: Ratify) -> Ratify:
    if command.consensus is ConsensusReply.YES:
        return replace(command, ratified=True, voted=False, against=(), abstained=(), not_voting=())
    return replace(command, ratified=False, voted=True)


def store_answer(tx: Transaction, checked: Checked) -> Ratified:
    """Store a checked answer, with any attendance reported in the form, and return the result."""
    decision, meeting, answer = checked.decision, checked.asked.meeting, checked.answer
    if answer.vote is not None:
        everyone = EVERYBODY in checked.reported
        record_reported_attendance(
            tx, checked.asked, answer.vote, everyone=everyone, reported=checked.reported, at=answer.at
        )
    with change_seats(tx, checked.asked, answer.at):
        held = load_meeting(tx, meeting.id)
        awaits_nomination = held is not None and bool(find_awaited_nominee(tx, decision, held, answer.vote))
        if awaits_nomination and answer.vote is not None:
            without = replace(answer.vote, stands_in=False)
            if judged_there(tx, decision, without, ratified=answer.ratified).met:
                answer, awaits_nomination = replace(answer, vote=without, waits=False), False
        is_unconfirmed = held is not None and needs_confirming(tx, decision, held, answer)
        if held is not None and is_unconfirmed:
            hold_answer(tx, decision, held, answer)
        else:
            record_answer(tx, decision, meeting, answer)
    _end_item(tx, meeting)
    entry = find_entry(tx, meeting, decision.id) if is_unconfirmed else None
    return Ratified(
        decision=decision.id,
        ref=decision.ref,
        title=decision.title,
        meeting=meeting.id,
        ratified=answer.ratified,
        waits=answer.waits,
        is_unconfirmed=is_unconfirmed,
        awaits_nomination=awaits_nomination,
        awaits_deputy=entry is not None and bool(entry.deputy_seats),
    )


def check_recorder(tx: Transaction, facts: DecisionFacts, meeting: Meeting | None, command: Ratify) -> Finding | None:
    """Return the reason why the actor cannot record this answer, or None if they can."""
    finding = _check_may_record(tx, facts, meeting, command, tx.now())
    return finding or _check_not_ruled_out(tx, facts, meeting, command) or _check_list(tx, facts.decision, meeting)


def _check_list(tx: Transaction, decision: Decision, meeting: Meeting | None) -> Finding | None:
    held = load_meeting(tx, meeting.id, lock=False) if meeting else None
    return check_list_is_known(tx, held, find_ratification_item(tx, decision, held.meeting)) if held else None


def _end_item(tx: Transaction, meeting: Meeting) -> None:
    """Give members their seats back from deputies, now that the answer has moved the meeting to its next item."""
    if (facts := load_meeting(tx, meeting.id)) is not None:
        return_seats(tx, facts, facts.sitting.item)


def _check_denials(tx: Transaction, decision: Decision, answer: Ratification) -> FieldErrors | None:
    """Return a form error if members have denied their part in this answer and it does not stand without them."""
    if answer.waits or not is_undermined(tx, decision, answer):
        return None
    seats = tuple(sorted(denial.seat for denial in denials(tx, decision.id) if denial.meeting == answer.meeting))
    return FieldErrors(errors={"against": not_met(tx.terms_on(decision), "denied-before", "ratification", seats=seats)})


def is_awaiting_ratification(tx: Transaction, facts: DecisionFacts) -> bool:
    outcome = outcome_now(tx, facts)
    waits = outcome is not None and Waiting.RATIFICATION in outcome.waiting_for
    return waits and not list_successors(tx, facts.decision)


def _check_may_record(
    tx: Transaction, facts: DecisionFacts, meeting: Meeting | None, command: Ratify, now: datetime
) -> Finding | None:
    """Return the reason why this person cannot record this answer now, or None if they can.

    A meeting can refuse to ratify a disputed decision, but cannot ratify it.
    """
    decision, person = facts.decision, command.act.person
    terms = tx.terms_on(decision)
    chair = in_the_chair(tx, meeting.id) if meeting is not None else None
    presides = (chair is not None and chair[1] == person) or _is_item_chair(tx, decision, meeting, person)
    presides = presides and _keeps_seat(tx, meeting, person)
    presides = presides or (meeting is not None and person == find_acting_chair(tx, decision, meeting))
    roles = offices(tx, decision, terms, person) | ({Role.PRESIDING} if presides else set())
    finding = check_permission("ratification", roles, decision=decision, terms=terms, now=now)
    if finding is not None:
        return finding
    if not is_awaiting_ratification(tx, facts):
        outcome = outcome_now(tx, facts)
        if outcome is not None and Waiting.RATIFICATION in outcome.waiting_for:
            return disputed(tx, facts, "ratification")
        result = outcome.result.value if outcome else ""
        return not_met(terms, "no-ratification-wanted", "ratification", ref=decision.ref, result=result)
    if command.ratified and (dispute := disputed(tx, facts, "ratification")) is not None:
        return dispute
    if meeting is None:
        return no_meeting(tx, decision)
    if (unruled := unruled_there(tx, decision, meeting)) is not None:
        return unruled
    person_actors = [*(terms.may_preside[:1] if presides else ()), *actors(tx, decision.body, terms, person)]
    if person in tx.officers(decision.body, SECRETARIAT):
        person_actors.append(ROLE_SECRETARIAT)
    decided, held_on = days(terms, decision, meeting)
    findings = [may_ratify(terms, by=actor, decided_on=decided, held_on=held_on) for actor in person_actors]
    late = (finding for finding in findings if finding.code == "not-ratified-yet")
    return None if any(finding.met for finding in findings) else next(late, findings[0])


def _check_not_ruled_out(
    tx: Transaction, facts: DecisionFacts, meeting: Meeting | None, command: Ratify
) -> Finding | None:
    """Return a finding if the actor is ruled out of the matter, unless no one else could record the answer."""
    decision, held = facts.decision, load_meeting(tx, meeting.id, lock=False) if meeting else None
    if held is None:
        return None
    item = find_ratification_item(tx, decision, held.meeting)
    roll = take_roll(tx, held, item, list_interests(tx, decision.matter))
    ruled_out = list_ruled_out(tx, decision.matter) | roll.ruled_out_people
    if command.act.person not in ruled_out:
        return None
    officers = (held.in_post.get(seat) for seat in held.terms.may_preside)
    others = {*filter(None, (roll.meeting.presider, *officers)), *tx.officers(decision.body, SECRETARIAT)} - ruled_out
    commands = (replace(command, act=replace(command.act, person=person)) for person in sorted(others))
    if any(_check_may_record(tx, facts, meeting, other, tx.now()) is None for other in commands):
        return not_met(held.terms, "recorder-ruled-out", "conflicts")
    return check_chair_is_free(roll) if held.sitting.state is SittingState.SITTING else None


def _keeps_seat(tx: Transaction, meeting: Meeting | None, person: str) -> bool:
    """Return whether the seat in which a person attended a meeting is still theirs, or their member's."""
    facts = load_meeting(tx, meeting.id, lock=False) if meeting is not None else None
    return facts is not None and any(
        who == person and not has_changed_hands(tx, facts, seat) for seat, who in facts.there.items()
    )


def _is_item_chair(tx: Transaction, decision: Decision, meeting: Meeting | None, person: str) -> bool:
    """Return whether this person was handed the chair for the item under which the decision is ratified."""
    item = find_ratification_item(tx, decision, meeting) if meeting is not None else None
    hand_over = tx.item_chairs(item.meeting).get(item.id) if item is not None else None
    return hand_over is not None and tx.present_seats(hand_over.meeting).get(hand_over.seat) == person


def find_as_reported(tx: Transaction, facts: DecisionFacts, meeting: Meeting, said: Ratify) -> MeetingAsked:
    """Return the meeting with its recorded attendance or, if it was not run in Quorate, with the form's."""
    ruled = map_ruled_seats(tx, facts.decision, meeting, said.present, deputies=said.deputies, beside=said.beside)
    asked = asked_at(tx, facts, meeting, said.deputies, with_nominee=True, seat_changes=ruled)
    if asked.noted:
        return asked
    seats = said.present or tuple(tx.present_seats(meeting.id))
    if EVERYBODY not in seats and asked.deputies.keys() - set(seats):
        deputies = (deputy for deputy in asked.deputies.items() if deputy[0] in seats)
        asked = asked_at(tx, facts, meeting, deputies, seat_changes=ruled)
    present = {*said_present(tx, asked, seats), *asked.vote.acting} - asked.unconfirmed
    return replace(asked, vote=replace(asked.vote, present=tuple(seat for seat in asked.holders if seat in present)))


def build_meeting_vote(
    tx: Transaction, facts: DecisionFacts, meeting: Meeting, said: Ratify
) -> MeetingVote | FieldErrors:
    """Build the meeting's vote from the record and the form, or return errors if it could not have given this answer.

    An answer that depends on a missing ruling is accepted.
    """
    asked = find_as_reported(tx, facts, meeting, said)
    vote = _enter_votes(asked, said)
    if unclear := _list_unclear(vote):
        finding = not_met(asked.terms, "vote-unclear", "ratification", seats=unclear)
        return FieldErrors(errors={"against": finding})
    is_counted = said.voted or said.against or said.abstained
    if said.ratified and not is_counted and needs_secret_vote(asked):
        return FieldErrors(errors={"against": Finding(code="proxy-needs-vote", met=False, reading="state")})
    uncounted, vote = vote, replace(vote, voted=said.voted, needs_majority=said.voted)
    vote = replace(vote, casting=_enter_casting_vote(tx, facts.decision, asked, said))
    checks = (("present", uncounted, False), ("against" if said.ratified else "outcome", vote, said.ratified))
    for field, judged, ratified in checks:
        finding = judged_there(tx, facts.decision, judged, ratified=ratified)
        if not finding.met and finding.code != RULING_NEEDED:
            return FieldErrors(errors={field: finding})
    return vote


def _enter_votes(asked: MeetingAsked, said: Ratify) -> MeetingVote:
    """A deputy's hand is left out where their member's instructed vote counts."""
    instructed = count_proxy_votes(asked.terms, asked.vote).keys() & asked.vote.acting
    against, abstained = (tuple(s for s in seats if s not in instructed) for seats in (said.against, said.abstained))
    vote = replace(asked.vote, against=against, abstained=abstained, not_voting=said.not_voting)
    return cast_free_proxies(vote, dict(said.proxy_votes), said.unused_proxies) if said.ratified or said.voted else vote


def _enter_casting_vote(tx: Transaction, decision: Decision, asked: MeetingAsked, said: Ratify) -> CastingVote | None:
    vote = replace(_enter_votes(asked, said), voted=said.voted)
    if said.casting is None or _list_unclear(vote):
        return None
    casting = find_casting_vote(tx, decision, asked, vote)
    return apply_casting_reply(casting, said.casting) if casting else None


def _list_unclear(vote: MeetingVote) -> tuple[str, ...]:
    """List the seats that have two answers, or an answer although they are not counted."""
    listed = [*{*vote.against}, *{*vote.abstained}, *{*vote.not_voting}]
    return tuple(sorted({seat for seat in listed if seat not in vote.counted or listed.count(seat) > 1}))
