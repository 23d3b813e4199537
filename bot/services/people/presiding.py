"""Find who is in the chair for a decision or a meeting, and who rules on a declared interest."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Office
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.people.away import find_away
from bot.services.people.elected_officers import map_officers_for_vote
from bot.services.people.occasion import Occasion
from bot.services.people.officer_seats import map_officers
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.recusals import Recusals, find_recusal_range
from bot.services.people.seats import seated_under
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Conflict, Decision, ItemConflict
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Presiding:
    """The person who rules on an interest, and their capacity. `person` is None if no one is eligible."""

    person: str | None
    as_what: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Presider:
    """The person in the chair, and the seat in which they preside."""

    seat: str
    person: str


def presider(tx: Transaction, decision: Decision, terms: Terms) -> Presider | None:
    """Return who presides over a decision: its meeting's chair, or else the first officer who is not recused.

    After the close, prefer someone whom no pending ruling could bar, because what they confirm is final.
    """
    ruled, at_worst = find_recusal_range(tx, decision.id)
    is_in_doubt = decision.state is DecisionState.CLOSED and at_worst != ruled
    free = _find_free_presider(tx, decision, terms, at_worst) if is_in_doubt else None
    return free or _find_free_presider(tx, decision, terms, ruled)


def _find_free_presider(tx: Transaction, decision: Decision, terms: Terms, ruled: Recusals) -> Presider | None:
    holders = seated_under(tx, decision.body, terms)
    there = presides_there(tx, decision)
    barred = ruled.barred({**holders, **dict([there] if there else [])})
    officers = map_officers_for_vote(tx, decision, holders) if there else None
    places = (*filter(None, [there]), *rank_officers(terms, holders, officers=officers))
    return next((Presider(seat=seat, person=person) for seat, person in places if seat not in barred), None)


def in_the_chair(tx: Transaction, meeting: str) -> tuple[str, str] | None:
    """Return (seat, person) for the chair of a meeting, now or at its close. None if they are not present."""
    sitting = tx.sitting(meeting)
    there = tx.present_seats(meeting, until=sitting.closed_at) if sitting is not None else {}
    return None if sitting is None or sitting.presiding not in there else (sitting.presiding, there[sitting.presiding])


def presides_there(tx: Transaction, decision: Decision) -> tuple[str, str] | None:
    """Return (seat, person) for the chair of the meeting that a decision was put to, or None if there is none.

    For a closed decision this is the chair at the close, so that no one can be put in the chair to break a tie.
    """
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    sitting = tx.sitting(tabled.meeting) if tabled is not None else None
    if tabled is None or sitting is None:
        return None
    closed = decision.closed_at
    seat = (sitting.presiding if closed is None else tx.presided(tabled.meeting, closed)) or tabled.presiding
    if (hand_over := tx.item_chairs(tabled.meeting, closed).get(tabled.item)) is not None:
        seat = hand_over.seat
    person = tx.present_seats(tabled.meeting, until=closed or sitting.closed_at).get(seat)
    return None if person is None else (seat, person)


def choose_ruler(occasion: Occasion, interest: Conflict | ItemConflict) -> Presiding:
    """Return who rules on an interest. The person first asked keeps that right while eligible and present.

    A secretary is the last resort, so keeps it against an officer only for a ruling that they gave.
    An alternate Chair who has not yet ruled gives way to the one who is in the chair.
    """
    able = _list_eligible(occasion, interest)
    if able and able[0].as_what != SECRETARIAT:
        able = [ruler for ruler in able if ruler.as_what != SECRETARIAT or ruler.person == interest.ruled_by]
    is_in_chair = bool(able) and occasion.chair is not None and able[0].person == occasion.chair[1]
    if is_in_chair and interest.ruling is None and able[0].as_what == Office.ALTERNATE_CHAIR:
        return able[0]
    first_asked = (ruler for ruler in able if ruler.person == interest.asked and not _is_absent(occasion, ruler))
    return next(first_asked, able[0] if able else Presiding(person=None))


def rank_officers(
    terms: Terms,
    members: Mapping[str, str | None],
    deputies: Collection[tuple[str, str]] = (),
    nominated: str = "",
    officers: Mapping[str, str] | None = None,
) -> list[tuple[str, str]]:
    """Return (seat, person) for the Chair, the Vice Chair, the Chair's nominated member, then the Chair's deputy.

    This is the order in which people take the chair, and in which its duties pass. At a meeting that has elected
    officers, `officers` says where they sit.
    """
    officers = officers or map_officers(terms, members, ())
    ranked = [(seat, person) for seat in (*officers.values(), nominated) if (person := members.get(seat))]
    chairs = [seat for office, seat in officers.items() if office != terms.vice_chair]
    chairs += [second for second, first in map_second_seats(terms, members).items() if first in chairs]
    return list(dict.fromkeys([*ranked, *(place for seat in chairs for place in deputies if place[0] == seat)]))


def _list_eligible(occasion: Occasion, interest: Conflict | ItemConflict | None = None) -> list[Presiding]:
    """List who could rule: the meeting's chair, the officers in order, then the secretaries.

    Anyone who is absent from a meeting comes last. No one rules if they, or the member for whom they act, have an
    interest that no ruling has cleared. Nor does an unconfirmed deputy, because a ruling can remove votes.
    Someone who has an interest but can vote rules only if no one else could. Where the other directors decide, the
    secretaries come first, because the task is only to record that. No one rules on an interest that they recorded.
    """
    terms, holders = occasion.terms, occasion.holders
    barred, never = occasion.recusals.seats, occasion.recusals.people
    if interest is not None:
        uncleared = {person for person, can_vote in occasion.interested.items() if not can_vote}
        barred |= {interest.seat, *(seat for seat, person in holders.items() if person in uncleared)}
        never |= {interest.declared_by, *uncleared, *filter(None, [interest.recorded_by])}
        never |= {person for seat, person in occasion.deputies if seat == interest.seat}
    never |= {person for seat in barred if (person := holders.get(seat))}
    officers = rank_officers(terms, holders, (*occasion.deputies, *occasion.other_deputies), officers=occasion.officers)
    rulers = [
        Presiding(person=person, as_what=_get_capacity(occasion, seat, person))
        for seat, person in (*filter(None, [occasion.chair]), *officers)
        if seat not in barred and (seat, person) not in occasion.powerless
    ]
    rulers += [Presiding(person=person, as_what=SECRETARIAT) for person in occasion.secretaries]
    rulers.sort(key=lambda ruler: _is_absent(occasion, ruler))
    if interest is not None and terms.is_left_to_directors(interest.seat):
        rulers.sort(key=lambda ruler: ruler.as_what != SECRETARIAT)
    able = [ruler for ruler in rulers if ruler.person not in never]
    return [ruler for ruler in able if interest is None or ruler.person not in occasion.interested] or able


def _is_absent(occasion: Occasion, ruler: Presiding) -> bool:
    return occasion.present is not None and ruler.as_what != SECRETARIAT and ruler.person not in occasion.present


def list_rulers(tx: Transaction, occasion: Occasion, interest: Conflict | ItemConflict) -> tuple[str, ...]:
    """Return who rules and, if they are away between meetings, the next in order who is not.

    That second person answers a request. They can't ask anyone to abstain, or change someone else's ruling.
    """
    first = choose_ruler(occasion, interest).person
    if first is None:
        return ()
    if occasion.present is not None or interest.raised_by is not None:
        return (first,)
    away = find_away(tx, occasion.body)
    second = next((ruler.person for ruler in _list_eligible(occasion, interest) if ruler.person not in away), None)
    return (first, second) if first in away and second and interest.ruled_by in (None, second) else (first,)


def presiding_over(tx: Transaction, decision: Decision, terms: Terms, conflict: Conflict) -> Presiding:
    """Return who rules on an interest in a vote."""
    return choose_ruler(Occasion.for_vote(tx, decision, terms, presides_there(tx, decision)), conflict)


def list_vote_rulers(tx: Transaction, decision: Decision, conflict: Conflict) -> tuple[str, ...]:
    """Return everyone who is asked, and allowed, to rule on an interest in a vote."""
    occasion = Occasion.for_vote(tx, decision, tx.terms_on(decision), presides_there(tx, decision))
    return list_rulers(tx, occasion, conflict)


def list_vote_chairs(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return who is prompted about a vote between meetings: the first in order, and the first who is not away."""
    occasion = Occasion.for_vote(tx, decision, tx.terms_on(decision), None)
    return _pick_available(tx, occasion, [ruler.person for ruler in _list_eligible(occasion) if ruler.person])


def list_vote_managers(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return who may extend a vote: as `list_vote_chairs`, but passing over anyone who has an interest."""
    occasion = Occasion.for_vote(tx, decision, tx.terms_on(decision), None)
    people = (ruler.person for ruler in _list_eligible(occasion))
    return _pick_available(tx, occasion, [person for person in people if person and person not in occasion.interested])


def _pick_available(tx: Transaction, occasion: Occasion, people: list[str]) -> tuple[str, ...]:
    away = find_away(tx, occasion.body)
    available = [person for person in people if person not in away]
    return tuple(dict.fromkeys((*people[:1], *available[:1])))


def list_item_rulers(tx: Transaction, meeting: MeetingFacts, conflict: ItemConflict) -> tuple[str, ...]:
    """Return everyone who is asked, and allowed, to rule on an interest in an agenda item."""
    return list_rulers(tx, Occasion.for_item(tx, meeting, conflict.item), conflict)


def _get_capacity(occasion: Occasion, seat: str, person: str) -> str:
    if person != occasion.holders.get(seat) and (seat, person) != occasion.chair:
        return "alternate"
    held = next((office for office, own in occasion.officers.items() if own == seat), None)
    office = occasion.terms.seat(held).office if held else None
    return office.value if office is not None else ""
