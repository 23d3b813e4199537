"""Work out whether those present at a meeting are a quorum, and whether they are enough to carry a motion."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.quorum import Quorum
from bot.rules.decision.quorum_questions import count_attendance
from bot.rules.decision.rights import can_cast_free_proxy
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Ballot, Capacity, Choice, Record, Ruling
from bot.rules.terms.parts import Terms, as_for
from bot.services.agenda.unfinished_business import attempt_now
from bot.services.matters.interests import MatterInterest
from bot.services.participants.attendance import load_attendance, unsent
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import without_unconfirmed_nominee
from bot.services.results.roll import assemble_roll, list_named_deputies, load_as_held, take_roll
from bot.services.results.rules_input import build_record, load_facts
from storage.facts import AgendaItem, Decision, ItemConflict, Meeting
from storage.transaction import Transaction


def quorum_at(terms: Terms, house: MeetingFacts, *, decision_class: str = "", record: Record | None = None) -> Quorum:
    """Return the quorum among those now present. Pass `record` to count for one decision, with its recusals."""
    kind = terms.decision_class(decision_class or next(iter(terms.classes)))
    if record is None:
        record = assemble_roll(house).to_record(kind.id)
    terms = as_for(terms, kind.id)
    sets = build_sets(terms, build_roll(terms, record))
    return count_attendance(terms, kind, record, sets)


def inquorate(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str) -> Finding | None:
    """Return a finding if those present and not recused on the item are not a quorum, or None.

    The finding says so if recusals or unconfirmed addresses are the cause.
    """
    quorum = quorum_on_item(tx, house, item, decision_class)
    shortfall = _find_quorum_failure(quorum)
    if shortfall is None:
        return None
    roll = take_roll(tx, house, item)
    recused = roll.ruled_out.intersection(house.there) | roll.unconfirmed_seats
    if not recused or quorum_at(house.terms, house, decision_class=decision_class).met is False:
        return shortfall
    facts: dict[str, Fact] = {"present": quorum.present, "needed": quorum.needed or 0, "seats": tuple(sorted(recused))}
    return Finding(
        code="inquorate-on-item", clause=shortfall.clause, met=False, facts=facts, reading=house.terms.conflicts.reading
    )


def inquorate_there(house: MeetingFacts) -> Finding | None:
    """Return a finding if those present are not a quorum, or None."""
    return _find_quorum_failure(quorum_at(house.terms, house))


def without_unsent(tx: Transaction, house: MeetingFacts) -> MeetingFacts:
    """Return the meeting's facts without the alternates, or the Chair's nominee, who have not been confirmed."""
    return without_unconfirmed_nominee(tx, without_unsent_deputies(tx, house))


def without_unsent_deputies(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Return the meeting's facts without the deputies whose members have not confirmed sending them."""
    unconfirmed = unsent(tx, meeting.meeting.id)
    return replace(meeting, there={seat: who for seat, who in meeting.there.items() if (seat, who) not in unconfirmed})


def count_uncounted_proxies(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> int:
    """Count the absent members who have a proxy for an item, unless the terms count proxies as present."""
    if meeting.terms.proxies is None or meeting.terms.proxies.counts_as_present:
        return 0
    return len({proxy.grantor for proxy in take_roll(tx, meeting, item).to_record().proxies} - meeting.there.keys())


def _find_quorum_failure(quorum: Quorum) -> Finding | None:
    return (
        next((finding for finding in reversed(quorum.findings) if finding.met is False), None)
        if quorum.met is False
        else None
    )


def quorum_on_item(tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str = "") -> Quorum:
    """Return the quorum among those who are present and not recused on the item."""
    kind = decision_class or next(iter(house.terms.classes))
    record = take_roll(tx, house, item).to_record(kind, attempt_now(tx, house, item, kind))
    return quorum_at(house.terms, house, decision_class=kind, record=record)


def find_lost_quorum(
    tx: Transaction, meeting: Meeting, item: AgendaItem, interests: Iterable[MatterInterest | ItemConflict]
) -> Quorum | None:
    """Return the quorum on an item when it ended, if it was missed and would have been met but for these interests."""
    interests = tuple(interests)
    held = _with_ruled_deputies(tx, load_as_held(tx, meeting, item.settled_at), item, interests)
    kind = next(iter(held.terms.classes))
    attempt = attempt_now(tx, held, item, kind)

    def count(applied: Iterable[MatterInterest | ItemConflict]) -> Quorum:
        record = take_roll(tx, held, item, applied).to_record(kind, attempt)
        return quorum_at(held.terms, held, decision_class=kind, record=record)

    quorum = count(interests)
    return quorum if quorum.met is False and count(()).met else None


def _with_ruled_deputies(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, interests: Iterable[MatterInterest | ItemConflict]
) -> MeetingFacts:
    """Count each deputy in the room whom a ruling let vote. A seat goes back to its member as the item ends."""
    rulers = {entry.declared_by: entry.ruled_by for entry in interests if entry.ruling is Ruling.SEND_ALTERNATE}
    if not rulers:
        return meeting
    ended_at, there = item.settled_at or tx.now(), dict(meeting.there)
    in_room = {stay.person for stay in load_attendance(tx, item.meeting).stays if stay.covers(ended_at)}
    in_room -= {who for seat, who in there.items() if who != meeting.holders.get(seat)}
    for seat, deputy in list_named_deputies(tx, meeting):
        if there.get(seat) in rulers and deputy in in_room - {rulers[there[seat]], meeting.at_item(item.id).presider}:
            there[seat] = deputy
            in_room.remove(deputy)
    return replace(meeting, there=there)


def quorum_on(tx: Transaction, house: MeetingFacts, decision: Decision) -> Quorum:
    """Return the quorum for an open decision, under its own terms and counting its recusals and voters."""
    record = build_record(load_facts(tx, decision))
    return quorum_at(tx.terms_on(decision), house, decision_class=decision.judged_as, record=record)


@dataclass(frozen=True, slots=True, kw_only=True)
class TooFew:
    """A shortfall: only `votes` can be cast at this meeting, but `needed` must be in favour."""

    decision_class: str
    votes: int
    needed: int


def out_of_reach(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> tuple[TooFew, ...]:
    """Return a shortfall for each decision class that those present could not carry on this item."""
    roll = take_roll(tx, house, item)
    shortfalls = (too_few(house.terms, roll.to_record(name)) for name in house.terms.classes)
    return tuple(shortfall for shortfall in shortfalls if shortfall is not None)


def out_of_reach_now(tx: Transaction, decision: Decision) -> TooFew | None:
    """Return the shortfall if those present cannot carry an open vote. It ignores choices, so reveals none."""
    return too_few(tx.terms_on(decision), build_record(load_facts(tx, decision)))


def too_few(terms: Terms, record: Record) -> TooFew | None:
    """Return the shortfall if even a unanimous vote would not carry.

    Return None if it would, or if there is no quorum, which is reported elsewhere.
    """
    outcome = judge_votes(terms, _assume_all_in_favour(record))
    if not outcome.quorate or outcome.needed is None or outcome.votes_for >= outcome.needed:
        return None
    return TooFew(decision_class=record.decision_class, votes=outcome.votes_for, needed=outcome.needed)


def _assume_all_in_favour(record: Record) -> Record:
    """Return the record as if everyone present, and every proxy that can be cast, voted in favour."""
    acting = {alternate.seat for alternate in record.alternates}
    seats = {*record.present, *acting, *(ballot.seat for ballot in record.ballots)}
    ballots = tuple(
        Ballot(seat=seat, choice=Choice.FOR, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat in sorted(seats)
    )
    proxies = tuple(
        replace(proxy, instruction=Choice.FOR)
        for proxy in record.proxies
        if proxy.instruction is not None or can_cast_free_proxy(proxy.holder, record.present, acting)
    )
    record = replace(record, stand_in_unconfirmed=False)
    return replace(
        record, ballots=ballots, proxies=proxies, unruled=frozenset(), objections=None, closes_at=None, unnamed=None
    )
