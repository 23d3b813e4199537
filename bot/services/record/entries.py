"""Hold a result for a second person, choose who that is, and ask them. `second_person` says which results need one."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import takewhile
from typing import TYPE_CHECKING

from bot.rules.decision.stages import needs_unanimity
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel, Choice, Entry
from bot.services.common.write_ups import add_to_batch, list_held_batches
from bot.services.matters.interests import has_interest
from bot.services.people.away import find_away
from bot.services.people.confidence import decision_told
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.presiding import presides_there
from bot.services.people.seats import seated_under, terms_on
from bot.services.record.disputes import dispute_of, is_disputed
from bot.services.record.facts import ENTRY_STEPS, get_entry
from bot.services.record.first_asked import send_request
from bot.services.record.meeting_entries import is_waiting, list_entries, read_held_answer
from bot.services.record.outcomes import ended, is_unconfirmed, list_motions, opened_again, outcome_now
from bot.services.record.proxy_doubts import list_awaited_on_answer, list_awaited_on_motion
from bot.services.record.ratification_votes import on_record
from bot.services.record.reopenings import find_first_reopening
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import (
    Doubt,
    find_motion_doubt,
    find_vote_doubt,
    has_avoided_rule,
    has_personal_votes,
    list_recorders,
)
from bot.services.record.ties import find_casting_voter, is_awaiting_ruling, is_tie_in_doubt
from bot.services.record.who_counts import map_newcomers
from bot.services.record.witnesses import map_witnesses
from storage.facts import SittingState, Step, StepKind
from storage.facts.meeting_entries import EntryKind, MeetingEntry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.facts.record import MeetingVote
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.people.room import Room
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Meeting, Ratification, Sitting
    from storage.transaction import Transaction

REQUEST = "confirmation-request"
WRITE_UP_REQUEST = "write-up-request"
"""A request that has more than motions to confirm."""
MAX_IN_REQUEST = 8
ENTRY_EVENTS = {
    StepKind.TO_CONFIRM: "slack:entry:to-confirm",
    StepKind.CASTING_RECORDED: "slack:casting:recorded",
    StepKind.ENTRY_CONFIRMED: "slack:entry:confirmed",
    StepKind.ENTRY_REFUSED: "slack:entry:refused",
}
"""The audit log entry for each step."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnProxy:
    """The reader's proxy vote, which is all that they are asked to confirm. `choice` is None if its holder chose."""

    choice: Choice | None
    is_set_aside: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitingEntry:
    """A result that is to be confirmed. `outcome` is what it will then be."""

    decision: Decision
    outcome: Outcome
    agreed: bool
    casting: Choice | None
    is_disputed: bool = False
    newcomers: tuple[str, ...] = ()
    """Those present whose appointments were entered after the meeting began."""
    notice_at: datetime | None = None
    """When notice is said to have been given, if the meeting was not called in Quorate."""
    own_proxy: OwnProxy | None = None
    is_after_reopening: bool = False
    earlier: Outcome | None = None
    """The last result under the same item before it that was not carried, or was refused."""
    present: tuple[str, ...] = ()
    """The voters who are recorded as present, if partners must be unanimous."""
    objections: tuple[tuple[str, str], ...] = ()
    """Who disputes it, each with a `Denial.kind`. That never says how they voted."""


def add_entry_step(
    tx: Transaction, decision: Decision, kind: StepKind, *, seat: str = "", choice: Choice | None = None, by: str = ""
) -> None:
    step = Step(team=decision.team, decision=decision.id, kind=kind, seat=seat, person=by or tx.act.person, at=tx.now())
    tx.add_step(replace(step, choice=choice))


def hold_if_unchecked(tx: Transaction, meeting: MeetingFacts, motion: Decision, closes_at: datetime) -> None:
    """Mark a motion that is being closed as to be confirmed, if one person's word is not enough for its result."""
    if meeting.sitting.lacks_notice:
        return
    facts = load_facts(tx, replace(motion, closed_at=closes_at))
    if (doubt := find_motion_doubt(tx, meeting, facts)) is not None:
        _hold(tx, motion, doubt)
        hold_appointments(tx, meeting)
        return
    awaited = list_awaited_on_motion(tx, facts)
    if seat := next((seat for seat, member in awaited.items() if member != tx.act.person), ""):
        _hold(tx, motion, Doubt(why="proxy", author=tx.act.person), seat=seat)


def hold_vote_if_unchecked(tx: Transaction, vote: Decision, closes_at: datetime) -> None:
    """Mark a vote between meetings that is closing as to be confirmed, if the votes recorded for others need that."""
    if (doubt := find_vote_doubt(tx, load_facts(tx, replace(vote, closed_at=closes_at)))) is not None:
        _hold(tx, vote, doubt)


def hold_action_if_unchecked(tx: Transaction, action: Decision) -> None:
    """Mark a chair's action that is being taken as to be confirmed, if the answer about its cost needs that."""
    if has_avoided_rule(tx, action):
        _hold(tx, action, Doubt(why="cost", author=tx.act.person))


def _hold(tx: Transaction, decision: Decision, doubt: Doubt, *, seat: str = "") -> None:
    add_entry_step(tx, decision, StepKind.TO_CONFIRM, seat=seat, by=doubt.author)
    data = {"seat": seat, "why": doubt.why} | ({} if doubt.author == tx.act.person else {"by": doubt.author})
    tx.log(decision.body, ENTRY_EVENTS[StepKind.TO_CONFIRM], data, decision=decision.id)


def list_awaited_givers(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return, by seat, the absent members who must confirm their proxy vote before anyone confirms a motion."""
    authors = list_authors(facts)
    return {seat: member for seat, member in list_awaited_on_motion(tx, facts).items() if member not in authors}


def list_entry_givers(tx: Transaction, entry: MeetingEntry) -> dict[str, str]:
    """Return, by seat, the absent members who must confirm their proxy vote before anyone confirms a ratification."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    return list_answer_givers(tx, decision, read_held_answer(entry)) if decision else {}


def list_answer_givers(tx: Transaction, decision: Decision, answer: Ratification) -> dict[str, str]:
    awaited = list_awaited_on_answer(tx, decision, answer)
    return {seat: member for seat, member in awaited.items() if member != answer.recorded_by}


def needs_witness(facts: DecisionFacts) -> bool:
    """Return whether someone who was there must confirm a motion. A step has a seat if it waits only for proxies."""
    steps = (step for step in facts.steps if step.kind in ENTRY_STEPS)
    return any(step.kind is not StepKind.TO_CONFIRM or not step.seat for step in steps)


def hold_entry(
    tx: Transaction,
    meeting: MeetingFacts,
    kind: EntryKind,
    about: str,
    *,
    note: str = "",
    vote: MeetingVote | None = None,
    by: str = "",
    nominee: str | None = None,
) -> MeetingEntry:
    """Store a ratification or an approval of minutes as to be confirmed, and ask for that."""
    entry = replace(_build_entry(tx, meeting, kind, about, by or tx.act.person), note=note, vote=vote, nominee=nominee)
    hold_appointments(tx, meeting)
    _store_entry(tx, meeting, entry)
    add_to_batch(tx, meeting.body.id, entry.meeting, about)
    request_confirmations(tx, meeting.meeting.id)
    return entry


def hold_appointments(tx: Transaction, meeting: MeetingFacts) -> None:
    """List as to be confirmed each member who is present under a backdated appointment, once something else waits."""
    newcomers = map_newcomers(tx, meeting.meeting, meeting.terms)
    listed = {entry.about for entry in tx.meeting_entries(meeting.meeting.id)} if newcomers else set()
    for person in sorted(set(newcomers).intersection(meeting.there.values()) - listed):
        _store_entry(tx, meeting, _build_entry(tx, meeting, EntryKind.APPOINTMENT, person, newcomers[person]))


def _build_entry(tx: Transaction, meeting: MeetingFacts, kind: EntryKind, about: str, author: str) -> MeetingEntry:
    held = meeting.meeting
    return MeetingEntry(
        team=held.team, id=tx.new_id(), meeting=held.id, kind=kind, about=about, recorded_by=author, at=tx.now()
    )


def _store_entry(tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry) -> None:
    tx.add_meeting_entry(entry)
    tx.update_sitting(entry.meeting, has_entries=True)
    data = {"entry": entry.id, "meeting": entry.meeting, "kind": entry.kind.value, "about": entry.about}
    details = {"note": tx.text(entry.note) if entry.note else None, "vote": on_record(entry.vote)}
    details |= {"nominee": entry.nominee} if entry.nominee else {}
    decision = entry.about if entry.is_ratification else None
    tx.log(
        meeting.body.id, "slack:write-up:to-confirm", {**data, **details, "by": entry.recorded_by}, decision=decision
    )


def list_authors(facts: DecisionFacts) -> tuple[str, ...]:
    """Return who recorded what is to be confirmed."""
    return tuple(dict.fromkeys(step.person for step in facts.steps if step.kind in ENTRY_STEPS))


def list_withdrawers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the authors who can withdraw an entry. No one can withdraw votes that members cast themselves."""
    if facts.room is None:
        return ()  # A chair's action has its own way of being withdrawn, and a vote has its members' own votes.
    if not has_personal_votes(tx, facts.decision):
        return list_authors(facts)
    is_only_casting = all(step.kind is not StepKind.TO_CONFIRM for step in facts.steps)
    return list_authors(facts) if is_only_casting else ()


def is_answerable(tx: Transaction, decision: Decision) -> bool:
    """Return whether the record of a result can be confirmed or refused now. Unchecked rules come after that."""
    is_entry = is_unconfirmed(tx, decision) and get_entry(tx.steps(decision.id)) is Entry.UNCONFIRMED
    return decision.withdrawn_at is None and is_entry and not opened_again(tx, decision)


def list_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who is asked to confirm a result: its chair, or else the next officer, or else every member present.

    Someone who is away is still asked, and so are those next in that order.
    """
    if not is_answerable(tx, facts.decision):
        return ()
    if tx.terms_on(facts.decision).channels[facts.decision.channel].alone:
        return _list_action_confirmers(tx, facts)
    if givers := list_awaited_givers(tx, facts):
        return tuple(givers.values())
    if facts.recorded_casting is not None:
        return _list_casting_confirmer(tx, facts, facts.recorded_casting)
    terms, eligible = tx.terms_on(facts.decision), _map_eligible(tx, facts)
    chair = presides_there(tx, facts.decision)
    offices = (seat for seat in terms.may_preside if facts.room is None or seat not in facts.room.sent)
    return choose_confirmers(tx, facts.decision.body, (chair[0] if chair else "", *offices), eligible)


def _list_action_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who confirms the cost of a chair's action: another officer, or else a secretary, or else any member."""
    action, terms = facts.decision, tx.terms_on(facts.decision)
    holders = seated_under(tx, action.body, terms)
    people = {seat: holders.get(seat) for seat in (*terms.may_preside, *sorted(terms.voters))}
    secretaries = {f"{SECRETARIAT}:{person}": person for person in tx.officers(action.body, SECRETARIAT)}
    eligible = {
        place: person
        for place, person in (people | secretaries).items()
        if person and person not in list_authors(facts) and not has_interest(tx, action.matter, person)
    }
    return choose_confirmers(tx, action.body, (*terms.may_preside, *secretaries), eligible)


def list_action_request(tx: Transaction, facts: DecisionFacts) -> list[WaitingEntry]:
    """Return a decision between meetings that is to be confirmed, as the only entry in its request."""
    outcome = outcome_now(tx, facts.as_confirmed)
    return (
        [] if outcome is None else [WaitingEntry(decision=facts.decision, outcome=outcome, agreed=False, casting=None)]
    )


def request_action_confirmation(tx: Transaction, action: Decision) -> None:
    """Ask for a decision between meetings to be confirmed, and update the requests that were already sent."""
    send_request(tx, REQUEST, action, list_confirmers(tx, load_facts(tx, action)))
    tx.changed(decision=action.id)


def list_entry_confirmers(tx: Transaction, entry: MeetingEntry) -> tuple[str, ...]:
    """Return who is asked to confirm a ratification, an approval of minutes or an appointment, as for a motion."""
    meeting, sitting = tx.meeting(entry.meeting), tx.sitting(entry.meeting)
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if meeting is None or sitting is None or entry.nominee or not can_take_effect(tx, entry):
        return ()
    if entry.is_approval and (chair := _find_signing_chair(tx, meeting, entry)):
        return (chair,)
    return tuple(list_entry_givers(tx, entry).values()) or choose_meeting_confirmers(
        tx,
        meeting,
        sitting,
        {entry.recorded_by},
        lambda person: not (decision and has_interest(tx, decision.matter, person)),
        at=entry.at,
    )


def can_take_effect(tx: Transaction, entry: MeetingEntry) -> bool:
    """Return whether an entry is waiting, and no new vote or dispute stands in its way."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if not is_waiting(tx, entry):
        return False
    if decision is None:
        return True
    return not (opened_again(tx, decision) or (entry.kind is EntryKind.RATIFIED and is_disputed(tx, decision)))


def _find_signing_chair(tx: Transaction, meeting: Meeting, entry: MeetingEntry) -> str:
    """Return the Chair whose signing of minutes someone else recorded, or "" if they can't confirm it."""
    chair = tx.present_seats(meeting.id, until=entry.at).get(tx.presided(meeting.id, entry.at), "")
    terms = tx.terms(terms_on(tx, meeting.body, meeting.held_at))
    unable = {entry.recorded_by, *map_newcomers(tx, meeting, terms)}
    return chair if chair in tx.holders(meeting.body).values() and chair not in unable else ""


def choose_meeting_confirmers(
    tx: Transaction,
    meeting: Meeting,
    sitting: Sitting,
    authors: set[str],
    is_free: Callable[[str], bool],
    *,
    at: datetime | None = None,
) -> tuple[str, ...]:
    """Choose among the members and deputies present `at` a moment, or at the close, who have no stake in an entry."""
    terms = tx.terms(terms_on(tx, meeting.body, meeting.held_at))
    there, holders = tx.present_seats(meeting.id, until=at), seated_under(tx, meeting.body, terms)
    excluded = {*authors, *map_newcomers(tx, meeting, terms)}
    excluded |= {denial.person for denial in tx.denials_at(meeting.id)}
    own_seats = [seat for seat, person in (*holders.items(), *there.items()) if person in authors]
    own_partners = _find_partners(terms, own_seats) if are_partners_unanimous(terms) else set()
    witnesses = map_witnesses(tx, meeting, there, holders, lambda person: person not in excluded and is_free(person))
    offices = (seat for seat in terms.may_preside if there.get(seat) == holders.get(seat))
    eligible = _without_partners(terms, witnesses, own_partners)
    return choose_confirmers(tx, meeting.body, (sitting.presiding, *offices), eligible)


def are_partners_unanimous(terms: Terms) -> bool:
    return any(needs_unanimity(kind.vote_in(Channel.MEETING).condition) for kind in terms.classes.values())


def choose_confirmers(
    tx: Transaction, body: str, officers: Iterable[str], eligible: Mapping[str, str]
) -> tuple[str, ...]:
    ranked, away = [eligible[seat] for seat in officers if seat in eligible], find_away(tx, body)
    available = next((person for person in ranked if person not in away), None)
    return tuple(dict.fromkeys((*ranked[:1], *([available] if available else eligible.values()))))


def _list_casting_confirmer(tx: Transaction, facts: DecisionFacts, casting: Step) -> tuple[str, ...]:
    """Return the person for whom a casting vote was recorded, if they could still give it themselves."""
    tie = replace(facts, steps=tuple(step for step in facts.steps if step.kind not in ENTRY_STEPS))
    voter = find_casting_voter(tx, tie)
    if voter is None or voter.seat != casting.seat or voter.person in list_authors(facts):
        return ()
    is_in_doubt = casting.choice is Choice.FOR and is_tie_in_doubt(tx, tie)
    return () if is_in_doubt or is_awaiting_ruling(tx, tie, voter) else (voter.person,)


def _map_eligible(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return, by seat, the members in post who have no stake in the entry. For a motion, they or a deputy sat."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    holders, authors = seated_under(tx, decision.body, terms), (*list_authors(facts), *list_recorders(tx, facts))
    meeting = tx.meeting(facts.room.meeting) if facts.room else None
    objectors = {vote.person for vote in tx.recorded_votes(decision.id) if vote.disowned}
    excluded = {*authors, *objectors, *(denial.person for denial in tx.denials(decision.id))}
    if decision.cost_confirmed_by and has_avoided_rule(tx, decision):
        excluded.add(decision.cost_confirmed_by)

    def is_free(person: str) -> bool:
        return person not in excluded and not has_interest(tx, decision.matter, person)

    if facts.room is None or meeting is None:
        people = {seat: person for seat, person in holders.items() if person and is_free(person)}
    else:
        newcomers = map_newcomers(tx, meeting, terms)
        excluded |= {*newcomers, *(newcomers[who] for who in facts.room.there.values() if who in newcomers)}
        deputies = {who for seat, who in facts.room.there.items() if seat in facts.room.sent}
        excluded |= {who for who in deputies if decision_told(tx, decision, who) is not decision}
        people = map_witnesses(tx, meeting, facts.room.there, holders, is_free)
    return _without_partners(terms, people, _find_own_partners(terms, facts, authors))


def _without_partners(terms: Terms, people: Mapping[str, str], partners: set[str]) -> dict[str, str]:
    return {seat: person for seat, person in people.items() if partners.isdisjoint(terms.seat(seat).organisations)}


def _find_own_partners(terms: Terms, facts: DecisionFacts, authors: tuple[str, ...]) -> set[str]:
    """Return the organisations for which the authors vote, if partners must be unanimous."""
    rule = terms.decision_class(facts.decision.judged_as).vote_in(facts.decision.channel)
    if not needs_unanimity(rule.condition):
        return set()
    there = facts.room.there if facts.room else {}
    seats = {seat for seat, person in (*facts.holders.items(), *there.items()) if person in authors}
    return _find_partners(terms, seats)


def _find_partners(terms: Terms, seats: Iterable[str]) -> set[str]:
    return {name for seat in seats if seat in terms.voters and (name := terms.seat(seat).organisation)}


def list_requests(tx: Transaction, meeting: str) -> dict[str, list[list[WaitingEntry]]]:
    """Return each confirmer's waiting entries at a meeting, in one list for each message.

    A confidential motion has a message of its own, because the others can be emailed.
    """
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    requests: dict[str, list[list[WaitingEntry]]] = {}
    for motion in sorted(motions, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref)):
        facts = load_facts(tx, motion) if is_unconfirmed(tx, motion) else None
        outcome = None if facts is None else outcome_now(tx, facts.as_confirmed)
        if facts is None or facts.room is None or outcome is None:
            continue
        entry = _describe_motion(tx, facts, facts.room, outcome)
        for person in list_confirmers(tx, facts):
            entry = replace(entry, own_proxy=_find_own_proxy(facts, person))
            messages = requests.setdefault(person, [])
            shared = (listed for listed in messages if listed[0].decision.confidential is motion.confidential is None)
            if listed := next((listed for listed in shared if len(listed) < MAX_IN_REQUEST), None):
                listed.append(entry)
            else:
                messages.append([entry])
    return requests


def _describe_motion(tx: Transaction, facts: DecisionFacts, room: Room, outcome: Outcome) -> WaitingEntry:
    motion, terms = facts.decision, tx.terms_on(facts.decision)
    held, sitting = tx.meeting(room.meeting), tx.sitting(room.meeting)
    newcomers = map_newcomers(tx, held, terms) if held else {}
    reopened_at, is_in_dispute = find_first_reopening(tx, sitting), is_disputed(tx, motion)
    return WaitingEntry(
        decision=motion,
        outcome=outcome,
        agreed=room.agreed,
        casting=facts.recorded_casting.choice if facts.recorded_casting else None,
        notice_at=sitting.called_at if sitting and sitting.outside_notice else None,
        is_disputed=is_in_dispute,
        newcomers=tuple(person for person in room.there.values() if person in newcomers),
        is_after_reopening=reopened_at is not None and motion.opened_at >= reopened_at,
        earlier=_find_earlier_result(tx, motion, room.item),
        present=list_partners_present(terms, room.there),
        objections=_list_objections(tx, facts) if is_in_dispute else (),
    )


def list_partners_present(terms: Terms, there: Mapping[str, str]) -> tuple[str, ...]:
    """Return the voters who are present, if partners must be unanimous. Each of them is then said to have agreed."""
    voters = tuple(there[seat.id] for seat in terms.seats if seat.id in terms.voters and seat.id in there)
    return voters if are_partners_unanimous(terms) else ()


def _find_earlier_result(tx: Transaction, motion: Decision, item_id: str) -> Outcome | None:
    item = tx.item(item_id)
    earlier = takewhile(lambda other: other.id != motion.id, list_motions(tx, item) if item else ())
    shown = (other for other in earlier if other.confidential is None or motion.confidential is not None)
    failed = [outcome for other in shown if (outcome := ended(tx, other)) is not None and outcome.has_failed]
    return failed[-1] if failed else None


def _list_objections(tx: Transaction, facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    dispute = dispute_of(tx, facts)
    if dispute is None:
        return ()
    disowned = (vote for vote in tx.recorded_votes(facts.decision.id) if vote.disowned and vote.seat in dispute.seats)
    kinds = {vote.person: "vote" for vote in disowned} | {denial.person: denial.kind for denial in dispute.denials}
    return tuple(kinds.items())


def _find_own_proxy(facts: DecisionFacts, person: str) -> OwnProxy | None:
    there = facts.room.there.values() if facts.room else ()
    proxy = next((proxy for proxy in reversed(facts.proxies) if proxy.lodged_by == person not in there), None)
    return None if proxy is None else OwnProxy(choice=proxy.instruction, is_set_aside=bool(proxy.set_aside_by))


def map_other_entries(tx: Transaction, meeting: str) -> dict[str, list[MeetingEntry]]:
    """Return each confirmer's waiting ratifications, approvals of minutes and appointments at a meeting."""
    held, waiting = tx.meeting(meeting), dict[str, list[MeetingEntry]]()
    for entry in list_entries(tx, held) if held else ():
        for person in list_entry_confirmers(tx, entry):
            waiting.setdefault(person, []).append(entry)
    return waiting


def find_shared_motions(messages: Iterable[list[WaitingEntry]]) -> list[WaitingEntry]:
    """Return those of a confirmer's motions that go in one message with their other entries."""
    return next((motions for motions in messages if motions[0].decision.confidential is None), [])


def request_confirmations(tx: Transaction, meeting: str) -> None:
    """Ask each confirmer about a meeting's waiting entries. New entries join a request that is not yet answered.

    Each request waits for the meeting's receipts.
    """
    others, sitting = map_other_entries(tx, meeting), tx.sitting(meeting)
    for person, messages in list_requests(tx, meeting).items():
        shared = find_shared_motions(messages) if person in others else []
        for first, *_ in (motions for motions in messages if motions is not shared):
            send_request(tx, REQUEST, first.decision, [person])
    for person, (entry, *_) in others.items():
        key, data = f"{WRITE_UP_REQUEST}:{entry.id}:{person}", {"meeting": meeting}
        if sitting is not None:
            due_at = next((batch.due_at for batch in list_held_batches(tx, sitting.body, meeting)), None)
            tx.post(WRITE_UP_REQUEST, body=sitting.body, to=person, key=key, data=data, not_before=due_at)
        if sitting is not None and sitting.state is not SittingState.SITTING:
            tx.release_messages([key])
    tx.changed(meeting=meeting)


def is_being_written_up(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result is to be confirmed, and its meeting is still being entered. The write-up can go on."""
    tabled = tx.tabled(decision.id) if is_unconfirmed(tx, decision) else None
    return tabled is not None and tabled.meeting == tx.sitting_now(decision.body)


def will_be_in_force(tx: Transaction, decision: Decision) -> bool:
    """Return whether confirming a result would put it in force."""
    outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
    return outcome is not None and outcome.result is Result.CARRIED and not opened_again(tx, decision)
