"""Build a meeting's vote on a ratification from its roll, and from the answers of those present."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import are_deputies_voteless
from bot.rules.decision.franchise import build_roll
from bot.rules.decision.lodged import can_cast_free_proxy
from bot.rules.decision.missed import NO_LAPSES
from bot.rules.decision.money import find_current_class
from bot.rules.decision.rights import split_alternates
from bot.rules.facts.record import EDITION, FOURTH_EDITION, Alternate, Choice, MeetingVote
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.matters.interests import list_interests
from bot.services.people.addresses import is_unconfirmed_on
from bot.services.people.at_meeting import load_meeting, put_there, without_unconfirmed_nominee
from bot.services.people.came import begun_for
from bot.services.people.missed import lapsed_by
from bot.services.people.seats import judged_as_of, seated_at, terms_on
from bot.services.people.unconfirmed_alternates import map_nominees, not_sent
from bot.services.record.ratification_votes import MeetingAsked, find_ratification_item
from bot.services.record.roll import list_mandates, take_roll
from storage.facts import MandateKind

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Mapping
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from bot.services.record.roll import MeetingRoll
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction


def asked_at(
    tx: Transaction,
    facts: DecisionFacts,
    meeting: Meeting,
    deputies: Iterable[tuple[str, str]] | None = None,
    *,
    recorded: MeetingVote | None = None,
    until: datetime | None = None,
    with_nominee: bool = False,
    also_present: Mapping[str, str] | None = None,
    seat_changes: Mapping[str, str] | None = None,
) -> MeetingAsked:
    """Return the meeting that is asked to ratify, as it is now or was when it closed, before anyone has answered.

    For a meeting that was not run in Quorate, `deputies` has each (seat, deputy) that is said to have attended.
    By default they are those on its attendance list. A deputy who counted in the `recorded` answer still counts.
    `until` gives an earlier attendance. `with_nominee` counts an unconfirmed nomination, for an answer that can wait.
    `also_present` has people, by seat, to count where that attendance has no one.
    `seat_changes` has people, by seat, who take the seat for this item because of the rulings on it, or "" for no one.
    """
    held = replace(load_as_held(tx, meeting, until), nominee_answers=(True, None) if with_nominee else (True,))
    decision, noted = facts.decision, held.sitting.began_at is not None
    named = () if noted else list_named_deputies(tx, held)
    if not noted:
        claimed = tx.present_seats(meeting.id, until=until).items() if deputies is None else deputies
        seats = {person: seat for seat, person in claimed if (seat, person) in named}  # One seat for each person.
        held = replace(held, there={seat: person for person, seat in seats.items()})
    if also_present:
        held = replace(held, there={**also_present, **held.there})
    if seat_changes:
        held = replace(held, there={seat: who for seat, who in {**held.there, **seat_changes}.items() if who})
    held = replace(held, edition=_find_edition(tx, held, decision, recorded))
    item = find_ratification_item(tx, decision, meeting)
    unconfirmed = _find_unconfirmed(tx, held, decision, recorded.acting if recorded else ())
    roll = take_roll(tx, held, item, list_interests(tx, decision.matter), unconfirmed=unconfirmed)
    judged = find_current_class(held.terms, tx.terms_on(decision).decision_class(decision.judged_as))
    vote = _convert_roll(roll, judged.id)
    vote = _keep_binding(tx, vote, decision, meeting, recorded)
    vote = replace(vote, terms="" if held.body.terms == decision.terms else held.body.terms)
    people = {seat.id: held.there.get(seat.id) or held.holders.get(seat.id) for seat in held.terms.seats}
    counted = {seat: person for seat, person in people.items() if person and seat not in (*vote.vacant, *vote.barred)}
    holders = {seat: person for seat in people if (person := held.holders.get(seat)) and seat not in vote.vacant}
    known = tx.people([*counted.values(), *holders.values(), *(person for _, person in named)])
    return MeetingAsked(
        meeting=meeting,
        noted=noted,
        people=counted,
        vote=vote,
        names={ident: person.name for ident, person in known.items()},
        terms=held.terms,
        holders=holders,
        named=named,
        unconfirmed=roll.unconfirmed_seats,
        deputies={} if noted else held.there,
        seat_changes=seat_changes or {},
    )


def _keep_binding(
    tx: Transaction, vote: MeetingVote, decision: Decision, meeting: Meeting, recorded: MeetingVote | None
) -> MeetingVote:
    """Keep the rule by which a stored answer counted each proxy. Before 0.8.0, a deputy outranked an instruction."""
    if not any(proxy.binding for proxy in vote.proxies):
        return vote
    if recorded is None and (stored := tx.ratification(decision.id)) is not None and stored.meeting == meeting.id:
        recorded = stored.vote
    proxies = recorded.proxies if recorded else ()
    earlier = {proxy.grantor for proxy in proxies if proxy.instruction and not proxy.binding} & {*vote.acting}
    kept = (
        replace(proxy, binding=False) if proxy.grantor in earlier and proxy.holder else proxy for proxy in vote.proxies
    )
    return replace(vote, proxies=tuple(kept))


def _find_edition(tx: Transaction, meeting: MeetingFacts, decision: Decision, recorded: MeetingVote | None) -> int:
    """Return the edition that keeps someone with two roles in the seat in which a stored answer counted them."""
    earlier = map_second_seats(meeting.terms, meeting.holders, FOURTH_EDITION)
    changed = earlier.keys() - map_second_seats(meeting.terms, meeting.holders).keys()
    stored = tx.ratification(decision.id) if changed and recorded is None else None
    if stored is not None and stored.meeting == meeting.meeting.id:
        recorded = stored.vote
    return FOURTH_EDITION if recorded is not None and changed.intersection(recorded.doubled) else EDITION


def find_awaited_nominee(tx: Transaction, decision: Decision, meeting: MeetingFacts, vote: MeetingVote | None) -> str:
    """Return the seat whose unconfirmed nomination let someone stand in for the Chair on a ratification, or ""."""
    held = meeting.meeting
    nominees = map_nominees(tx.sendings(held.id)) if vote is not None and vote.stands_in else {}
    if vote is None or None not in nominees.values():
        return ""
    item = find_ratification_item(tx, decision, held)
    item_id = item.id if item else ""
    if vote.presiding in put_there(tx, meeting.terms, held.id, meeting.holders, item=item_id, answers=(True,)):
        return ""
    hand_over = tx.item_chairs(held.id).get(item_id)
    seats = (vote.presiding, tx.presided(held.id, hand_over.at) if hand_over else "")
    return next((seat for seat in seats if nominees.get(seat, False) is None), "")


def _find_unconfirmed(
    tx: Transaction, meeting: MeetingFacts, decision: Decision, counted: Collection[str]
) -> frozenset[str]:
    """Return the deputies present whose address keeps them out of a decision, except in the `counted` seats."""
    deputies = ((seat, person) for seat, person in meeting.there.items() if person != meeting.holders.get(seat, person))
    return frozenset(
        person for seat, person in deputies if seat not in counted and is_unconfirmed_on(tx, decision, person)
    )


def list_named_deputies(tx: Transaction, meeting: MeetingFacts) -> tuple[tuple[str, str], ...]:
    mandates = (mandate for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.ALTERNATE)
    return tuple(dict.fromkeys((mandate.seat, mandate.person) for mandate in mandates if meeting.in_time(mandate)))


def load_as_held(tx: Transaction, meeting: Meeting, moment: datetime | None = None) -> MeetingFacts:
    """Load a meeting with the terms and members of its day, leaving out deputies whom the member denies sending."""
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None:
        raise LookupError(meeting.id)
    sitting, begun = facts.sitting, facts.sitting.began_at is not None
    until = (sitting.closed_at if begun else meeting.held_at) or tx.now()
    at = judged_as_of(meeting, until)
    body = replace(facts.body, terms=terms_on(tx, meeting.body, at))
    terms, denied = tx.terms(body.terms), not_sent(tx.sendings(meeting.id))
    present = tx.present_seats(meeting.id, until=moment or sitting.closed_at) if begun else {}
    holders = seated_at(tx, meeting, terms, until)
    return replace(
        without_unconfirmed_nominee(tx, facts),
        body=body,
        terms=terms,
        holders=holders,
        begun=begun_for(tx, terms, meeting.id, holders, moment or sitting.closed_at),
        there={seat: person for seat, person in present.items() if (seat, person) not in denied},
        lapses=lapsed_by(tx, meeting.body, terms, at) if begun else NO_LAPSES,
    )


def _convert_roll(roll: MeetingRoll, decision_class: str) -> MeetingVote:
    """Convert a roll to the form in which a ratification stores it."""
    meeting, record = roll.meeting, roll.to_record(decision_class)
    alternates = [
        replace(alternate, attends=alternate.attends or are_deputies_voteless(meeting.terms))
        for alternate in record.alternates
    ]

    def in_order(seats: frozenset[str]) -> tuple[str, ...]:
        return tuple(seat.id for seat in meeting.terms.seats if seat.id in seats)

    acting = frozenset(alternate.seat for alternate in alternates)
    surplus = frozenset(alternate.seat for alternate in split_alternates(meeting.terms, record)[1])
    return MeetingVote(
        present=in_order((record.present | acting) - record.doubled),
        acting=in_order(acting - surplus) + in_order(surplus),  # The count takes them in this order.
        vacant=in_order(record.vacant),
        doubled=in_order(record.doubled),
        officer_seats=record.officer_seats,
        unruled_seconds=record.unruled_seconds,
        recused=in_order(build_roll(meeting.terms, record).recused),
        unruled=in_order(record.unruled),
        presiding=record.presiding or "",
        stands_in=record.stands_in,
        had_quorum=record.had_quorum,
        lapsed=tuple(sorted(record.lapsed.items())),
        proxies=record.proxies,
        alternates=tuple(alternate for alternate in alternates if alternate != Alternate(seat=alternate.seat)),
    )


def cast_free_proxies(vote: MeetingVote, choices: Mapping[str, Choice], unused: Collection[str] = ()) -> MeetingVote:
    """Cast each free proxy whose holder is present: as `choices` says, or else as its holder voted.

    The proxies of the seats in `unused` are not cast, and nor are those that a deputy has replaced.
    """
    holders = (proxy.holder for proxy in vote.proxies if can_cast_free_proxy(proxy.holder, vote.counted, vote.acting))
    own = {seat: None if seat in vote.not_voting else vote.get_choice(seat) for seat in holders}
    proxies = (
        replace(proxy, instruction=choices.get(proxy.grantor, own[proxy.holder]))
        if proxy.instruction is None and proxy.holder in own and proxy.grantor not in (*unused, *vote.acting)
        else proxy
        for proxy in vote.proxies
    )
    return replace(vote, proxies=tuple(proxies))


def apply_later_rulings(recorded: MeetingVote, current: MeetingVote) -> MeetingVote:
    """Return a recorded vote with the rulings it was waiting for, taken from the current roll. Nothing else changes."""
    alternates = {alternate.seat: alternate for alternate in current.alternates}
    alternates |= {seat: Alternate(seat=seat, recused=True) for seat in current.doubled}  # Its member is ruled out.
    proxies = {proxy.grantor: proxy for proxy in current.proxies}
    empty = [second for second, _ in recorded.unruled_seconds if second in {*current.doubled} - {*recorded.doubled}]
    return replace(
        recorded,
        vacant=(*recorded.vacant, *empty),
        doubled=(*recorded.doubled, *empty),
        recused=(*recorded.recused, *(seat for seat in recorded.unruled if seat in current.recused)),
        unruled=tuple(seat for seat in recorded.unruled if seat in current.unruled),
        alternates=tuple(
            alternates.get(alternate.seat, Alternate(seat=alternate.seat)) if alternate.unruled else alternate
            for alternate in recorded.alternates
        ),
        proxies=tuple(
            replace(proxy, unruled=now.unruled, recused=now.recused)
            if proxy.unruled and (now := proxies.get(proxy.grantor, replace(proxy, unruled=False)))
            else proxy
            for proxy in recorded.proxies
        ),
    )
