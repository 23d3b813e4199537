"""Say when one person's word is not enough for a result, and choose who confirms it."""

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.decision.money import is_rule_avoided
from bot.rules.decision.stages import needs_unanimity
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import OPEN_QUESTIONS, Outcome, Result
from bot.rules.facts.record import Capacity, Channel, Choice, Entry, MeetingVote
from bot.rules.terms.parts import Terms
from bot.services.matters.interests import get_interest_id, has_interest, has_stake
from bot.services.matters.kept_out import list_secretaries
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import Occasion, find_recorded_lift, list_lifters, presides_there
from bot.services.participants.recusals import list_declared_at
from bot.services.participants.seats import as_at_meeting, list_backdated, map_departures, seated_under, terms_on
from bot.services.results.disputes import is_disputed
from bot.services.results.doubts import list_awaited_on_answer, list_awaited_on_motion
from bot.services.results.facts import ENTRY_STEPS, DecisionFacts
from bot.services.results.meeting_records import is_waiting, read_held_answer
from bot.services.results.outcomes import is_unconfirmed, opened_again
from bot.services.results.ratification_votes import judged_there
from bot.services.results.roll import map_witnesses
from bot.services.results.rules_input import build_record, load_facts, load_facts_with
from bot.services.results.ties import (
    find_casting_voter,
    is_awaiting_ruling,
    is_casting_second_hand,
    is_tie_in_doubt,
    list_casting_confirmer,
)
from bot.services.results.write_ups import has_card
from storage.facts import (
    CastBallotFact,
    Conflict,
    Decision,
    ItemConflict,
    MatterRuling,
    Meeting,
    PlaceKind,
    Ratification,
    Sitting,
    Step,
    StepKind,
)
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Change:
    """`without` is None if the facts can't be told without the change, because the votes have no names."""

    why: str
    author: str
    without: DecisionFacts | None


def map_newcomers(tx: Transaction, meeting: Meeting, terms: Terms) -> dict[str, str]:
    """Return the members who joined by an appointment that was backdated to a meeting, each with who entered it."""
    posts = list_backdated(tx, meeting, terms, tx.now())
    earlier = (post for post in tx.appointments(meeting.body) if post.entered_at <= meeting.held_at) if posts else ()
    seated = (post for post in earlier if post.kind is PlaceKind.SEAT)
    members = {post.person for post in seated if post.ended_at is None or post.ended_at > meeting.held_at}
    return {post.person: post.entered_by for post in posts if post.person not in members}


def list_changes(tx: Transaction, facts: DecisionFacts) -> list[Change]:
    """List the backdated appointments and departures, and the interests that set aside a member's own vote.

    Each change's `without` also undoes those before it, because several together can decide a result.
    """
    room = facts.room
    meeting = tx.meeting(room.meeting) if room else None
    if room is None or meeting is None:
        return []
    changes, undone = [], facts
    for ballot, author in _list_set_aside(tx, facts):
        undone = _restore(undone, ballot)
        changes.append(Change(why="interest-entered", author=author, without=undone))
    newcomers = map_newcomers(tx, meeting, tx.terms_on(facts.decision))
    for seat, person in room.there.items():
        if person in newcomers:
            undone = _vacate(undone, seat)
            changes.append(Change(why="appointment", author=newcomers[person], without=undone))
    for seat, post in map_departures(tx, meeting, tx.terms_on(facts.decision), tx.now()).items():
        undone = _reinstate(undone, seat, post.person)
        changes.append(Change(why="appointment", author=post.ended_by or "", without=undone))
    changes += list_departure_changes(tx, facts)
    return changes if facts.unnamed is None else [replace(change, without=None) for change in changes]


def list_departure_changes(tx: Transaction, facts: DecisionFacts) -> list[Change]:
    """List the departures that were entered during a vote: each by itself, and then all of them together."""
    departures = facts.departures
    trials = [(row, tuple(other for other in departures if other is not row)) for row in departures]
    trials += [(departures[-1], ())] if len(departures) > 1 else []
    return [
        Change(why="appointment", author=row.entered_by[0], without=load_facts_with(tx, facts.decision, others))
        for row, others in trials
    ]


def _list_set_aside(tx: Transaction, facts: DecisionFacts) -> Iterator[tuple[CastBallotFact, str]]:
    """Yield each vote that a member cast and that an interest set aside, if someone else entered it, with who did.

    An absence sets aside no such vote: it still counts, and only a correction that its member agrees to can remove it.
    """
    decision = facts.decision
    if not facts.ruled.people:
        return
    recorded = {vote.ballot for vote in tx.recorded_votes(decision.id) if vote.recorded_by != vote.person}
    cast = sorted(tx.ballots(decision.id, live_only=False), key=lambda ballot: (ballot.live, ballot.cast_at))
    for ballot in {ballot.seat: ballot for ballot in cast}.values():
        if ballot.ended == "recused" and ballot.id not in recorded:
            interests = (row for row in facts.conflicts if _is_about(row, ballot) and row.ruling and row.ruling.recuses)
            authors = [_find_author(tx, decision.body, interest) for interest in interests]
            if authors and all(authors):
                yield ballot, authors[-1]


def _is_about(interest: Conflict, ballot: CastBallotFact) -> bool:
    return interest.declared_by == ballot.cast_by or interest.seat == ballot.seat


def _find_author(tx: Transaction, body: str, interest: Conflict) -> str:
    """Return who entered an interest for a member, or "" if the member did. Only the audit log keeps that."""
    if interest.raised_by is not None:
        return interest.raised_by
    events = (json.loads(event.bytes) for event in tx.entries_of(body, "slack:item-conflict:declared"))
    authors = {event["data"]["conflict"]: event["actor"]["user"] for event in events if event["data"].get("aloud")}
    return str(authors.get(get_interest_id(interest), ""))


def _restore(facts: DecisionFacts, ballot: CastBallotFact) -> DecisionFacts:
    room = facts.room
    if room is not None:
        sent = room.sent | {ballot.seat} if ballot.capacity is Capacity.ALTERNATE else room.sent - {ballot.seat}
        room = replace(room, there={**room.there, ballot.seat: ballot.cast_by}, sent=sent)
    ballots = (*(other for other in facts.ballots if other.seat != ballot.seat), replace(ballot, live=True, ended=""))
    conflicts = tuple(row for row in facts.conflicts if not _is_about(row, ballot))
    return replace(facts, room=room, ballots=ballots, conflicts=conflicts)


def _reinstate(facts: DecisionFacts, seat: str, person: str) -> DecisionFacts:
    """Return the facts with a leaver as an absent member, unless someone has their seat."""
    electorate = (replace(row, person=row.person or person) if row.seat == seat else row for row in facts.electorate)
    return replace(facts, electorate=tuple(electorate))


def _vacate(facts: DecisionFacts, seat: str) -> DecisionFacts:
    room = facts.room and replace(facts.room, there={key: who for key, who in facts.room.there.items() if key != seat})
    return replace(
        facts,
        room=room,
        electorate=tuple(replace(row, person=None) if row.seat == seat else row for row in facts.electorate),
        ballots=tuple(ballot for ballot in facts.ballots if ballot.seat != seat),
        proxies=tuple(
            proxy for proxy in facts.proxies if proxy.grantor != seat and (proxy.is_binding or proxy.holder != seat)
        ),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedLift:
    """A result depends on `recorder`'s word that a barred member took part. One of `rulers` must confirm it."""

    recorder: str
    rulers: frozenset[str]


def find_motion_lift(tx: Transaction, facts: DecisionFacts, counters: Collection[str]) -> RecordedLift | None:
    """Return the lifted bars on which a motion's result depends. `counters` recorded its votes."""
    motion = facts.decision
    lifts = _map_lifts(tx, facts.conflicts if facts.room else (), motion.matter, counters)
    if not lifts or not _could_differ(tx, facts.as_confirmed, lifts):
        return None
    occasion = Occasion.for_vote(tx, motion, tx.terms_on(motion), presides_there(tx, motion))
    return _describe(tx, occasion, motion.matter, lifts)


def find_answer_lift(tx: Transaction, decision: Decision, answer: Ratification) -> RecordedLift | None:
    """Return the lifted bars on which a meeting's answer on a ratification depends."""
    item = next((item for item in tx.items(answer.meeting) if item.decision == decision.id), None)
    if item is None:
        return None
    entries = (entry for entry in list_declared_at(tx, item.meeting) if entry.item == item.id)
    lifts = _map_lifts(tx, entries, item.matter, [answer.recorded_by])
    meeting = load_meeting(tx, item.meeting, lock=False) if lifts else None
    if meeting is None:
        return None
    if answer.vote is not None and tx.terms_on(decision).ballots.shown != "never":
        without = _without_rulings(answer.vote, {entry.seat for entry in lifts})
        if judged_there(tx, decision, without, ratified=answer.ratified).met:
            return None
    return _describe(tx, Occasion.for_item(tx, meeting, item.id), item.matter, lifts)


def _map_lifts(
    tx: Transaction, entries: Iterable[Conflict | ItemConflict], matter: str, counters: Collection[str]
) -> dict[Conflict | ItemConflict, MatterRuling]:
    """A ruler who entered all the votes has counted the member in, so is not asked again."""
    lifts = ((entry, find_recorded_lift(tx, entry, matter)) for entry in entries)
    return {entry: lift for entry, lift in lifts if lift is not None and set(counters) != {lift.ruled_by}}


def _describe(
    tx: Transaction, occasion: Occasion, matter: str, lifts: dict[Conflict | ItemConflict, MatterRuling]
) -> RecordedLift:
    return RecordedLift(
        recorder=next(iter(lifts.values())).recorded_by or "",
        rulers=frozenset.intersection(*(frozenset(list_lifters(tx, occasion, entry, matter)) for entry in lifts)),
    )


def _could_differ(tx: Transaction, facts: DecisionFacts, lifts: Collection[Conflict | ItemConflict]) -> bool:
    """Count the motion as if these interests had no ruling yet, so that the rules try every answer.

    A secret ballot always waits, because otherwise the wait would reveal the member's vote.
    """
    terms = tx.terms_on(facts.decision)
    unruled = (
        replace(entry, ruling=None, ruled_by=None, ruled_at=None) if entry in lifts else entry
        for entry in facts.conflicts
    )
    counted, without = (
        decide(terms, build_record(version, at_close=True), at=facts.decision.closed_at)
        for version in (facts, replace(facts, conflicts=tuple(unruled)))
    )
    if counted.is_void or counted.result is Result.INQUORATE:
        return False
    return terms.ballots.shown == "never" or without.result is Result.UNDETERMINED or without.result != counted.result


def _without_rulings(vote: MeetingVote, seats: set[str]) -> MeetingVote:
    """Put in doubt the seats' own votes, and any that their deputies cast or that they cast as proxies."""
    return replace(
        vote,
        unruled=(*vote.unruled, *sorted(seats)),
        alternates=tuple(replace(row, unruled=True) if row.seat in seats else row for row in vote.alternates),
        proxies=tuple(replace(row, unruled=True) if row.holder in seats else row for row in vote.proxies),
    )


# The rule for when one person's word is not enough for a result. It only reads, and never looks at the clock.
# Votes that members cast themselves need no confirmation. What one person entered for others does, if it carries
# spending that no signatory will see, binds partners who must be unanimous, was entered by someone with an interest, or
# belongs to a meeting that was not called in Quorate or was reopened. So does a result that depends on their change to
# who counts.


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """Why a result needs a second person, as the audit log gives it, and whose word it rests on."""

    why: str
    author: str


def find_motion_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> Doubt | None:
    """Return why a motion that the actor is closing needs a second person, or None if it does not."""
    doubt = _find_entry_doubt(tx, meeting, facts)
    if doubt is None and facts.conflicts and (lift := find_motion_lift(tx, facts, list_recorders(tx, facts))):
        return Doubt(why="bar-lifted", author=lift.recorder)
    return doubt


def _find_entry_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> Doubt | None:
    motion, terms, changes = facts.decision, tx.terms_on(facts.decision), list_changes(tx, facts)
    if not (changes or _has_possible_doubt(tx, meeting, facts)) or (outcome := _count(terms, facts)).is_void:
        return None
    for change in changes:
        if change.without is None or _differs(terms, outcome, [change.without]):
            return Doubt(why=change.why, author=change.author)
    if outcome.result is Result.INQUORATE:
        return None
    if _may_carry(outcome) and has_avoided_rule(tx, motion) and not _had_card(tx, facts):
        return Doubt(why="cost", author=motion.cost_confirmed_by or tx.act.person)
    authors = list_recorders(tx, facts) or (tx.act.person,)
    author = next((person for person in authors if has_stake(tx, motion, person)), "")
    why = "interest" if author else find_meeting_doubt(meeting)
    if not why and _may_carry(outcome):
        # If the terms want the Chair's word on each result anyway, one tap gives it for the whole meeting.
        is_for_chair = terms.confirmation is not None and meeting.presider not in authors
        why = _find_stake(terms, motion, motion.channel) or ("terms" if is_for_chair else "")
    return Doubt(why=why, author=author or authors[-1]) if why and _rests_on_entries(tx, facts, outcome) else None


def _has_possible_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """Return whether any result could need a second person, so that most motions need not be counted twice."""
    motion, terms = facts.decision, tx.terms_on(facts.decision)
    if motion.cost_confirmed_by or terms.confirmation is not None or find_meeting_doubt(meeting):
        return True
    authors = list_recorders(tx, facts) or (tx.act.person,)
    is_interested = any(has_stake(tx, motion, person) for person in authors)
    return is_interested or bool(_find_stake(terms, motion, motion.channel))


def find_vote_doubt(tx: Transaction, facts: DecisionFacts) -> Doubt | None:
    """Return why a vote between meetings that is closing needs a second person, or None if it does not."""
    vote, terms = facts.decision, tx.terms_on(facts.decision)
    for change in list_departure_changes(tx, facts):
        if change.without is None or _differs(terms, _count(terms, facts), [change.without]):
            return Doubt(why=change.why, author=change.author)
    why = _find_stake(terms, vote, vote.channel)
    recorders = list_recorders(tx, facts) if why else ()
    if not recorders or not _may_carry(outcome := _count(terms, facts)):
        return None
    return Doubt(why=why, author=recorders[-1]) if _rests_on_entries(tx, facts, outcome) else None


def is_answer_unchecked(tx: Transaction, meeting: MeetingFacts, answer: Ratification | None = None) -> bool:
    """Return whether a meeting's answer on a ratification needs a second person. It is always entered for others."""
    decision = tx.decision(answer.decision) if answer else None
    if find_meeting_doubt(meeting) or answer is None or decision is None:
        return bool(find_meeting_doubt(meeting))
    if is_casting_second_hand(answer):
        return True
    if has_interest(tx, decision.matter, answer.recorded_by) or find_answer_lift(tx, decision, answer):
        return True
    if answer.ratified and _find_stake(tx.terms_on(decision), decision, Channel.MEETING):
        return True
    seats, vote = list_newcomer_seats(tx, meeting), answer.vote
    leavers = map_leavers(tx, meeting)
    if vote is None or (seats.isdisjoint(vote.present) and not leavers):
        return False

    def drop(listed: Iterable[str]) -> tuple[str, ...]:
        return tuple(seat for seat in listed if seat not in seats)

    without = replace(vote, present=drop(vote.present), against=drop(vote.against), abstained=drop(vote.abstained))
    without = replace(without, not_voting=drop(vote.not_voting), vacant=(*drop(vote.vacant), *sorted(seats)))
    restored = replace(without, vacant=tuple(seat for seat in without.vacant if seat not in leavers))
    return not all(judged_there(tx, decision, other, ratified=answer.ratified).met for other in (without, restored))


def find_meeting_doubt(meeting: MeetingFacts) -> str:
    """Return why everything that is now entered for a meeting needs a second person, or ""."""
    if meeting.sitting.outside_notice is not None:
        return "uncalled"
    return "" if meeting.sitting.reopened_at is None else "reopened"


def list_newcomer_seats(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats of those present whose appointments were backdated to the meeting."""
    newcomers = map_newcomers(tx, meeting.meeting, meeting.terms)
    return {seat for seat, person in meeting.there.items() if person in newcomers}


def map_leavers(tx: Transaction, meeting: MeetingFacts) -> dict[str, str]:
    """Return, by seat, those whose departures were backdated to before the meeting."""
    return {seat: post.person for seat, post in map_departures(tx, meeting.meeting, meeting.terms, tx.now()).items()}


def list_recorders(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who recorded the votes that count for other people, their number, or that everyone agreed."""
    people = list(_map_recorded(tx, facts).values())
    if facts.unnamed is not None and (count := tx.unnamed_count(facts.decision.id)) is not None:
        people.append(count.recorded_by)
    if facts.room is not None and facts.room.agreed and not facts.decision.is_corrected:
        steps = (step.person for step in facts.steps if step.kind is StepKind.AGREED)
        people.append(next(steps, facts.decision.opened_by))
    return tuple(dict.fromkeys(people))


def has_avoided_rule(tx: Transaction, decision: Decision) -> bool:
    """Return whether an answer about a decision's cost avoids a signature, a higher majority or a second person."""
    if decision.cost_confirmed_by is None:
        return False
    terms, channel = tx.terms_on(decision), decision.channel
    if is_rule_avoided(terms, decision.judged_as, channel, decision.named_pence):
        return True
    as_named = replace(decision, amount_pence=decision.named_pence or 1)  # Any sum will do if it can't be read.
    stakes = [_find_stake(terms, version, channel) for version in (decision, as_named)]
    return channel is Channel.MEETING and stakes[0] != stakes[1] == "spending"


def has_personal_votes(tx: Transaction, motion: Decision) -> bool:
    recorded = {vote.ballot for vote in tx.recorded_votes(motion.id)}
    return any(ballot.id not in recorded for ballot in tx.ballots(motion.id))


def _find_stake(terms: Terms, decision: Decision, channel: Channel) -> str:
    """Return whether carrying a decision commits "spending" that no signatory will see, binds "partners", or ""."""
    kind = terms.decision_class(decision.judged_as)
    is_signed_for = kind.needs_signature and terms.signature is not None
    if (kind.financial or decision.amount_pence) and not (is_signed_for or decision.rescinds or decision.lacks_cost):
        return "spending"
    has_partners = len({terms.seat(seat).organisation for seat in terms.voters} - {None, ""}) > 1
    return "partners" if has_partners and needs_unanimity(kind.vote_in(channel).condition) else ""


def _had_card(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether members were shown a motion's cost on a card, from which they could report spending."""
    return not (facts.room and facts.room.agreed) and has_card(tx, facts.decision)


def _map_recorded(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return who recorded each vote that counts and is not their own, by its reference."""
    live, recorded = facts.live_votes, tx.recorded_votes(facts.decision.id)
    for_others = (vote for vote in recorded if vote.recorded_by != vote.person)
    return {vote.ballot: vote.recorded_by for vote in for_others if vote.ballot in live}


def _rests_on_entries(tx: Transaction, facts: DecisionFacts, outcome: Outcome) -> bool:
    """Return whether the result could be different if what was entered for others were untrue."""
    if facts.unnamed is not None or (facts.room is not None and facts.room.agreed):
        return True
    recorded = _map_recorded(tx, facts)
    if not recorded:  # It can still be only the closer's word that no one else wished to vote.
        voters = {*(ballot.cast_by for ballot in facts.ballots), *(said.person for said in facts.consensus.values())}
        return voters <= {tx.act.person}
    others = (_with_choice(facts, recorded, choice) for choice in (None, Choice.AGAINST, Choice.FOR))
    return _is_open(outcome) or _differs(tx.terms_on(facts.decision), outcome, others)


def _with_choice(facts: DecisionFacts, votes: Collection[str], choice: Choice | None) -> DecisionFacts:
    """Return the facts as if these votes had all been `choice`, or had not been cast."""
    ballots = [ballot for ballot in facts.ballots if ballot.id not in votes]
    proxy_votes = [vote for vote in facts.proxy_votes if vote.id not in votes]
    if choice is not None:
        ballots += [replace(ballot, choice=choice, reason="-") for ballot in facts.ballots if ballot.id in votes]
        proxy_votes += [replace(vote, choice=choice) for vote in facts.proxy_votes if vote.id in votes]
    return replace(facts, ballots=tuple(ballots), proxy_votes=tuple(proxy_votes))


def _count(terms: Terms, facts: DecisionFacts) -> Outcome:
    return decide(terms, build_record(facts, at_close=True), at=facts.decision.closed_at)


def _differs(terms: Terms, outcome: Outcome, others: Iterable[DecisionFacts]) -> bool:
    """A result that awaits someone's answer could depend on anything."""
    is_unknown = outcome.result is Result.UNDETERMINED
    return is_unknown or any(_count(terms, facts).result is not outcome.result for facts in others)


def _is_open(outcome: Outcome) -> bool:
    return not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)


def _may_carry(outcome: Outcome) -> bool:
    return outcome.result is Result.CARRIED or _is_open(outcome)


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
    is_entry = is_unconfirmed(tx, decision) and load_facts(tx, decision).entry is Entry.UNCONFIRMED
    return decision.withdrawn_at is None and is_entry and not opened_again(tx, decision)


def list_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who is asked to confirm a result: its chair, or else the next officer, or else every member present.

    Someone who is away is still asked, and so are those next in that order. If the result depends on a bar that a
    recorder lifted, only the person who rules is asked.
    """
    if not is_answerable(tx, facts.decision):
        return ()
    if tx.terms_on(facts.decision).channels[facts.decision.channel].alone:
        return _list_action_confirmers(tx, facts)
    if givers := list_awaited_givers(tx, facts):
        return tuple(givers.values())
    lift = find_motion_lift(tx, facts, list_recorders(tx, facts))
    if facts.recorded_casting is not None:
        casters = _list_casting_confirmer(tx, facts, facts.recorded_casting)
        return tuple(person for person in casters if lift is None or person in lift.rulers)
    terms, eligible = tx.terms_on(facts.decision), _map_eligible(tx, facts)
    if lift is not None:
        return tuple(sorted(lift.rulers.intersection(eligible.values())))
    chair = presides_there(tx, facts.decision)
    offices = (seat for seat in terms.may_preside if facts.room is None or seat not in facts.room.sent)
    return choose_confirmers(tx, facts.decision.body, (chair[0] if chair else "", *offices), eligible)


def _list_action_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who confirms the cost of a chair's action: another officer, or else a secretary, or else any member."""
    action, terms = facts.decision, tx.terms_on(facts.decision)
    holders = seated_under(tx, action.body, terms)
    people = {seat: holders.get(seat) for seat in (*terms.may_preside, *sorted(terms.voters))}
    secretaries = {f"{SECRETARIAT}:{person}": person for person in list_secretaries(tx, action.body, action)}
    eligible = {
        place: person
        for place, person in (people | secretaries).items()
        if person and person not in list_authors(facts) and not has_interest(tx, action.matter, person)
    }
    return choose_confirmers(tx, action.body, (*terms.may_preside, *secretaries), eligible)


def list_entry_confirmers(tx: Transaction, entry: MeetingEntry) -> tuple[str, ...]:
    """Return who is asked to confirm a ratification, an approval of minutes or an appointment, as for a motion."""
    meeting, sitting = tx.meeting(entry.meeting), tx.sitting(entry.meeting)
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if meeting is None or sitting is None or entry.awaits_member or not can_take_effect(tx, entry):
        return ()
    if entry.is_approval and (chair := _find_signing_chair(tx, meeting, entry)):
        return (chair,)
    if givers := list_entry_givers(tx, entry):
        return tuple(givers.values())
    answer = read_held_answer(entry)
    lift = find_answer_lift(tx, decision, answer) if decision else None
    if decision is not None and is_casting_second_hand(answer):
        casters = list_casting_confirmer(tx, decision, meeting, answer)
        return tuple(person for person in casters if lift is None or person in lift.rulers)
    return choose_meeting_confirmers(
        tx,
        meeting,
        sitting,
        {entry.recorded_by},
        lambda person: not (decision and has_interest(tx, decision.matter, person)),
        at=entry.at,
        among=lift.rulers if lift else None,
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
    among: frozenset[str] | None = None,
) -> tuple[str, ...]:
    """Choose among the members and deputies present `at` a moment, or at the close, who have no stake in an entry."""
    terms = tx.terms(terms_on(tx, meeting.body, meeting.held_at))
    there, holders = tx.present_seats(meeting.id, until=at), seated_under(tx, meeting.body, terms)
    excluded = {*authors, *map_newcomers(tx, meeting, terms)}
    excluded |= {denial.person for denial in tx.denials_at(meeting.id)}
    own_seats = [seat for seat, person in (*holders.items(), *there.items()) if person in authors]
    own_partners = _find_partners(terms, own_seats) if are_partners_unanimous(terms) else set()
    witnesses = map_witnesses(tx, meeting, there, holders, lambda person: person not in excluded and is_free(person))
    members = as_at_meeting(tx, meeting, holders, there)
    offices = (seat for seat in terms.may_preside if there.get(seat) == members.get(seat))
    eligible = _without_partners(terms, witnesses, own_partners)
    if among is not None:
        return tuple(sorted(among.intersection(eligible.values())))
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
    excluded.update(who for row in facts.departures for who in (*row.entered_by, row.successor) if who)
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
        excluded |= {who for who in deputies if not can_read_decision(tx, decision, who)}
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
