"""Ask the next meeting to ratify a decision that was taken between meetings, and record its answer.

If the meeting was not run in Quorate, the attendance that the form gives is kept as the meeting's own.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import astuple, dataclass, replace
from datetime import datetime, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import find_casting_only
from bot.rules.conduct.meetings import may_ratify
from bot.rules.days.reminders import morning, working_day
from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import Capacity, CastingReply, CastingVote, Choice, MeetingVote
from bot.rules.forecast.ratification import RULING_NEEDED, count_proxy_votes, find_voteless_in
from bot.rules.terms.parts import Terms
from bot.services.agenda.declarations import declarations_first
from bot.services.alternates.at_meetings import (
    choose_deputies,
    list_emptied_seats,
    map_seat_changes,
    return_seats,
    unseat_deputy,
)
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_permission, not_met
from bot.services.decisions.outdated_notices import NOTICE, list_current_notices, retire_outdated_notices
from bot.services.decisions.ratification import ask_to_record, hold_answer, needs_confirming, record_answer
from bot.services.matters.headings import label_items
from bot.services.matters.interests import list_interests, list_ruled_out
from bot.services.matters.kept_out import list_secretaries
from bot.services.meetings.attendance import note
from bot.services.meetings.chairing import check_chair_is_free
from bot.services.meetings.write_up_attendance import check_list_is_known
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.decision_roles import ROLE_SECRETARIAT, SECRETARIAT, actors, offices
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import JUST_AFTER, days_off, has_changed_hands, load_meeting, open_at
from bot.services.participants.presiding import in_the_chair
from bot.services.participants.recusals import list_deputy_rulings
from bot.services.results.denials import denials, is_undermined, ratified_since
from bot.services.results.disputes import disputed, list_successors
from bot.services.results.facts import DecisionFacts
from bot.services.results.meeting_records import find_entry
from bot.services.results.outcomes import outcome_now
from bot.services.results.ratification_meetings import (
    days,
    find_acting_chair,
    list_prompted,
    may_be_asked,
    meeting_since,
    no_meeting,
)
from bot.services.results.ratification_votes import (
    EVERYBODY,
    MeetingAsked,
    find_question,
    find_ratification_item,
    hangs,
    judged_there,
    list_free_proxies,
    needs_secret_vote,
    said_present,
    too_few,
    unruled_there,
)
from bot.services.results.roll import asked_at, cast_free_proxies, find_awaited_nominee, load_as_held, take_roll
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import CASTING_FIELD, apply_casting_reply, ask_how_used, find_casting_vote
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.sittings import change
from bot.services.votes.show_of_hands import (
    CONSENSUS_FIELD,
    NO_VOTE,
    ConsensusReply,
    HandsEntered,
    ShowOfHands,
    Voter,
    build_hands,
    resolve_answers,
)
from storage.facts import (
    Act,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    Meeting,
    PresenceState,
    Ratification,
    SittingState,
)
from storage.queries.inbox import service_result
from storage.transaction import Transaction

AHEAD = timedelta(days=3)
LOOK_AHEAD = timedelta(days=14)
"""Longer than `AHEAD` and any run of days off."""

STILL_OPEN = frozenset(
    {Waiting.RATIFICATION, Waiting.CASTING_VOTE, Waiting.RULING, Waiting.MEMBER, Waiting.CONFIRMATION}
)
"""A decision announced as waiting for any of these may need ratification, either now or once that wait ends."""
WAITING_LIMIT = 200
"""How many of a committee's latest closed decisions are searched for those that await ratification."""


def compute_notice_time(terms: Terms, meeting: Meeting) -> datetime:
    """Return the morning three days before a meeting, or the last working morning before that."""
    zone = ZoneInfo(terms.time_zone)
    day = meeting.held_at.astimezone(zone).date() - AHEAD
    return morning(working_day(day, days_off(terms, meeting.held_at), back=True), zone)


def list_coming_meetings(tx: Transaction, body: str) -> list[Meeting]:
    now = tx.now()
    return [meeting for meeting in tx.meetings(body, after=now) if now < meeting.held_at <= now + LOOK_AHEAD]


def send_notices(tx: Transaction, body: str) -> None:
    for decision, person, about, data in list(_list_unsent(tx, body)):
        retire_outdated_notices(tx, decision)  # The meeting may have moved under an earlier release.
        notify(tx, NOTICE, decision, person, about, data=data)


def _list_unsent(tx: Transaction, body: str) -> Iterator[tuple[Decision, str, str, dict[str, object]]]:
    """Yield each notice that is due. A person gets one for a meeting, and another only if the meeting is moved."""
    for meeting in list_coming_meetings(tx, body):
        told = {notice.to for _, notice in list_current_notices(tx, meeting)}
        for person, number, decision in _list_due(tx, meeting):
            if person in told:
                continue
            told.add(person)
            data: dict[str, object] = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat(), "item": number}
            earlier = sum(notice.to == person for notice in tx.status_messages(decision.id, NOTICE))
            yield decision, person, f"{decision.id}:{earlier}" if earlier else decision.id, data


def _list_due(tx: Transaction, meeting: Meeting) -> Iterator[tuple[str, str, Decision]]:
    """Yield each person who is due to hear of a decision, with its item's number if that has one."""
    items = tx.items(meeting.id)
    labels = label_items(items)
    for item in items:
        is_due = item.kind is ItemKind.RATIFICATION and item.state is ItemState.ACCEPTED and item.id in labels
        decision = tx.decision(item.decision) if is_due else None
        if decision is not None and tx.now() >= compute_notice_time(tx.terms_on(decision), meeting):
            for person in list_prompted(tx, decision, meeting):
                yield person, labels[item.id].cited if labels[item.id].is_numbered else "", decision


def list_reported_seats(tx: Transaction, asked: MeetingAsked) -> tuple[str, ...]:
    """Return the seats that count on this ratification and are already on the meeting's attendance list."""
    present = tx.present_seats(asked.meeting.id)
    return tuple(seat for seat in asked.people if seat in present)


def map_ruled_seats(
    tx: Transaction,
    decision: Decision,
    meeting: Meeting,
    present: Collection[str] = (),
    *,
    deputies: Iterable[tuple[str, str]] | None = None,
    beside: Collection[tuple[str, str]] = (),
) -> dict[str, str]:
    """Return who takes each seat because of the rulings on a ratification, if the meeting has not moved to its item.

    A seat that is left empty has "".
    The form's attendance, which is as for `Ratify`, is used if the meeting was not run in Quorate. The form doesn't
    ask who chaired, so unless that is on record, it was the most senior officer present.
    """
    sitting = tx.sitting(meeting.id)
    if sitting is not None and sitting.began_at is not None:
        item = find_ratification_item(tx, decision, meeting) if sitting.state is SittingState.SITTING else None
        if (
            item is None
            or item.id == sitting.item
            or not list_deputy_rulings(tx, meeting.id)
            or open_at(tx, meeting.id)
        ):
            return {}
        held = load_as_held(tx, meeting)
        return map_seat_changes(tx, held, item, None) | dict.fromkeys(list_emptied_seats(tx, held, item), "")
    if not beside:
        return {}
    held, item = load_as_held(tx, meeting), find_ratification_item(tx, decision, meeting)
    there = {seat: person for seat in present if (person := held.holders.get(seat))} | dict(deputies or ())
    chair = next((seat for seat in (held.sitting.presiding, *held.officers.values()) if seat in there), "")
    held = replace(held, there=there, sitting=replace(held.sitting, item=item.id if item else "", presiding=chair))
    return choose_deputies(tx, held, list_interests(tx, decision.matter), {person for _, person in beside})


@contextmanager
def change_seats(tx: Transaction, asked: MeetingAsked, at: datetime) -> Iterator[None]:
    """Put people in the seats that they take for the answer given at this time, and then put the others back.

    A seat that is emptied stays empty, because the item that its deputy was finishing is over.
    """
    meeting = load_meeting(tx, asked.meeting.id) if asked.seat_changes else None
    if meeting is None:
        yield
        return
    there = tx.present_seats(asked.meeting.id, until=at)
    changes = {seat: person for seat, person in asked.seat_changes.items() if there.get(seat, person) != person}
    for seat in [seat for seat, person in changes.items() if not person]:
        unseat_deputy(tx, meeting, seat, at)
        del changes[seat]
    _seat_people(tx, meeting, changes, at)
    yield
    _seat_people(tx, meeting, {seat: there[seat] for seat in changes}, at + JUST_AFTER)


def _seat_people(tx: Transaction, meeting: MeetingFacts, people: Mapping[str, str], at: datetime) -> None:
    for seat, person in people.items():
        state = PresenceState.PRESENT if meeting.holders.get(seat) == person else PresenceState.ACTING
        note(tx, meeting, seat, person, state, at)


def record_reported_attendance(
    tx: Transaction,
    asked: MeetingAsked,
    vote: MeetingVote,
    *,
    everyone: bool,
    reported: Collection[str] = (),
    at: datetime | None = None,
) -> None:
    """Update the attendance list from the form. Someone who was listed for an earlier item, and is not now, has left.

    Recused members are not in `vote.present`, so they are added if `reported` lists them or `everyone` was present.
    """
    meeting = None if asked.noted else load_meeting(tx, asked.meeting.id)
    if meeting is None:
        return
    now = at or tx.now()
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    for seat, person in {**asked.people, **asked.deputies}.items():
        if seat in asked.seat_changes:
            _record_member_and_deputy(tx, meeting, asked.holders[seat], seat, person, now)
        elif seat not in vote.present:
            if seat in meeting.there:
                note(tx, meeting, seat, meeting.there[seat], PresenceState.LEFT, now)
        elif meeting.there.get(seat) != person:
            note(
                tx,
                meeting,
                seat,
                person,
                PresenceState.ACTING if seat in asked.deputies else PresenceState.PRESENT,
                now,
            )
    absent = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    for seat in vote.recused:
        was_present = seat in reported or (everyone and seat not in absent)
        if (
            was_present
            and seat not in {*meeting.there, *vote.present, *asked.seat_changes}
            and (holder := meeting.holders.get(seat))
        ):
            note(tx, meeting, seat, holder, PresenceState.PRESENT, now)


def _record_member_and_deputy(  # noqa: PLR0917 - as for `note`
    tx: Transaction, meeting: MeetingFacts, member: str, seat: str, deputy: str, now: datetime
) -> None:
    if meeting.there.get(seat) != member:
        note(tx, meeting, seat, member, PresenceState.PRESENT, now)
    listed = load_attendance_list(tx, meeting.meeting.id).present.values()
    if deputy not in {*listed, *meeting.holders.values()}:
        place = next((place for place, person in tx.attendees(meeting.body.id).items() if person == deputy), "")
        note(tx, meeting, place, deputy, PresenceState.ATTENDING, now)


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
    return is_pending or any(True for _ in _list_unsent(tx, query.body))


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
    others = {
        *filter(None, (roll.meeting.presider, *officers)),
        *list_secretaries(tx, decision.body, decision),
    } - ruled_out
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


def list_hands(decision: str, asked: MeetingAsked) -> ShowOfHands:
    """List everyone present who may vote on the ratification, and each free proxy that they hold."""
    voted = [seat for seat, choice in count_proxy_votes(asked.terms, asked.vote).items() if choice is not None]
    hands = build_hands(asked.terms, tuple(_list_voters(asked)), voted)
    listed = {voter.person for hand in hands for voter in hand.voters}
    return ShowOfHands(
        decision=decision,
        terms=asked.terms,
        hands=hands,
        fingerprint=sha256(repr((decision, [astuple(hand) for hand in hands])).encode()).hexdigest()[:16],
        names={person: name for person, name in asked.names.items() if person in listed},
        members={seat: asked.names.get(person, "") for seat, person in asked.holders.items()},
        votes_in=len(voted),
    )


def add_hands(command: Ratify, asked: MeetingAsked, entered: HandsEntered) -> Ratify:
    """Return the command with these answers, which must be complete. Anyone who was not listed did not vote."""
    hands = list_hands(command.decision, asked).hands
    answers = resolve_answers(hands, entered)
    votes = [(voter, answers[hand.key][0]) for hand in hands for voter in hand.voters]
    in_person = {voter.seat: answer for voter, answer in votes if not voter.proxy}
    cast = {voter.seat: Choice(answer) for voter, answer in votes if voter.proxy and answer != NO_VOTE}
    # A chair with no ordinary vote has not withheld one, so the others can still be unanimous.
    seats = [seat for seat in asked.vote.counted if seat != find_casting_only(asked.terms, asked.vote.presiding)]

    def list_seats(answer: str) -> tuple[str, ...]:
        return tuple(seat for seat in seats if in_person.get(seat, NO_VOTE) == answer)

    return replace(
        command,
        voted=True,
        against=list_seats(Choice.AGAINST),
        abstained=list_seats(Choice.ABSTAIN),
        not_voting=list_seats(NO_VOTE),
        proxy_votes=tuple(cast.items()),
        unused_proxies=tuple(proxy.grantor for proxy in asked.vote.proxies if proxy.grantor not in cast),
    )


def _list_voters(asked: MeetingAsked) -> Iterator[Voter]:
    vote, people = asked.vote, asked.people
    voteless = find_voteless_in(asked.terms, vote)
    for seat in vote.counted:
        if seat in people and seat in asked.terms.voters and seat not in voteless:
            capacity = Capacity.ALTERNATE if seat in vote.acting else Capacity.SELF
            yield Voter(seat=seat, person=people[seat], capacity=capacity)
    for proxy in list_free_proxies(asked, vote.present):
        yield Voter(seat=proxy.grantor, person=people[proxy.holder], proxy=proxy.grantor)
