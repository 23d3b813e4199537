"""Find who chairs a decision or a meeting, and who rules on a declared interest.

Only someone who may rule on an interest can relax the ruling that bars its member.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from bot.rules.facts.record import Channel, Ruling
from bot.rules.schema.basics import Office
from bot.rules.terms.offices import map_offices, map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import BODY_ROLES
from bot.services.matters.headings import find_scope, has_business_ahead, list_parts
from bot.services.matters.interests import (
    Ruled,
    awaits_answer,
    find_source,
    get_interest_id,
    list_entries,
    list_interests,
)
from bot.services.matters.kept_out import list_secretaries
from bot.services.participants.attendance import load_attendance_list, unsent
from bot.services.participants.body_roles import rank_offices
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.contacts import find_unconfirmed, is_unconfirmed_on
from bot.services.participants.cover import find_away, list_cover_at, list_current_cover, list_meeting_cover
from bot.services.participants.decision_roles import SECRETARIAT, room_of
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery, map_officers
from bot.services.participants.meeting_roles import load_meeting, map_meeting_deputies, named_for, roles_at
from bot.services.participants.recusals import (
    Recusals,
    find_interested,
    find_recusal_range,
    recusals_on,
    recusals_on_item,
)
from bot.services.participants.seats import map_officers_for_vote, seated_under, signing_office
from bot.services.participants.viewers import get_viewer_roles
from storage.facts import (
    AgendaItem,
    Conflict,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    MandateKind,
    MatterRuling,
    OfferState,
    PlaceKind,
    SittingState,
)
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Occasion:
    """Who has a part in a vote or an agenda item. The chair and the deputies are given as (seat, person)."""

    body: str
    terms: Terms
    holders: Mapping[str, str | None]
    officers: Mapping[str, str]
    """Where each presiding officer sits, as in `map_officers`, but in the order of `rank_offices`."""
    secretaries: tuple[str, ...]
    present: frozenset[str] | None
    """The people at the meeting, or None between meetings."""
    chair: tuple[str, str] | None
    deputies: tuple[tuple[str, str], ...]
    powerless: frozenset[tuple[str, str]]
    """Those who are unconfirmed, cover today but not this business, or attended in a role that has since ended."""
    recusals: Recusals
    interested: Mapping[str, bool]
    """The people with an interest in the matter, and whether a ruling has let each of them vote."""
    other_deputies: tuple[tuple[str, str], ...] = ()
    """Those who cover an absence now but do not have their member's vote, such as one that was already cast."""

    @classmethod
    def for_vote(cls, tx: Transaction, decision: Decision, terms: Terms, chair: tuple[str, str] | None) -> Occasion:
        room, nominations = room_of(tx, decision), tx.nominations(decision=decision.id)
        deputies = tuple((named.seat, named.person) for named in nominations if named.state is OfferState.ACCEPTED)
        covering = list_cover_at(tx, decision.body, tx.now(), MandateKind.ALTERNATE) if room is None else []
        others = [(m.seat, m.person) for m in covering if m.is_for_absence and (m.seat, m.person) not in deputies]
        powerless = frozenset((seat, person) for seat, person in deputies if is_unconfirmed_on(tx, decision, person))
        powerless |= {(seat, person) for seat, person in others if not can_read_decision(tx, decision, person)}
        if room is not None:
            powerless |= _find_powerless(tx, decision.body, room.meeting, room.there)
        holders = seated_under(tx, decision.body, terms)
        officers = map_officers_for_vote(tx, decision, holders) if room else map_officers(terms, holders, ())
        return cls(
            body=decision.body,
            terms=terms,
            holders=holders,
            officers=_sort_officers(tx, decision.body, terms, officers),
            secretaries=list_secretaries(tx, decision.body, decision),
            present=None if room is None else frozenset(room.there.values()),
            chair=chair,
            deputies=deputies,
            other_deputies=tuple(others),
            powerless=powerless,
            recusals=recusals_on(tx, decision.id),
            interested=find_interested(tx, decision),
        )

    @classmethod
    def for_item(cls, tx: Transaction, meeting: MeetingFacts, item: str) -> Occasion:
        meeting, body = meeting.at_item(item), meeting.body.id
        listed = next((row for row in tx.items(meeting.meeting.id) if row.id == item), None)
        acting = [(seat, person) for seat, person in meeting.there.items() if person != meeting.holders.get(seat)]
        deputies = [*acting, *list_named_deputies(tx, meeting)]
        today = [(cover.seat, cover.person) for cover in list_cover_at(tx, body, tx.now(), MandateKind.ALTERNATE)]
        powerless = _find_powerless(tx, body, meeting.meeting.id, meeting.there) | set(today).difference(deputies)
        if listed is not None and listed.confidential is not None:
            powerless |= {(seat, person) for seat, person in deputies if find_unconfirmed(tx, body, person)}
        return cls(
            body=body,
            terms=meeting.terms,
            holders=meeting.in_post,
            officers=_sort_officers(
                tx, body, meeting.terms, map_officers(meeting.terms, meeting.in_post, meeting.elected)
            ),
            secretaries=list_secretaries(tx, body, listed),
            present=None if meeting.sitting.began_at is None else frozenset(meeting.there.values()),
            chair=None if meeting.presider is None else (meeting.chair_seat, meeting.presider),
            deputies=tuple(dict.fromkeys((*deputies, *today))),
            powerless=powerless,
            recusals=recusals_on_item(tx, meeting, item),
            interested={} if listed is None else find_interested(tx, listed),
        )


def _sort_officers(tx: Transaction, body: str, terms: Terms, officers: Mapping[str, str]) -> dict[str, str]:
    return {office: officers[office] for office in rank_offices(tx, body, terms) if office in officers}


def _find_powerless(tx: Transaction, body: str, meeting: str, present: Mapping[str, str]) -> frozenset[tuple[str, str]]:
    """Return the unconfirmed deputies at a meeting, and those who attended as or for a member who has since left."""
    holders = tx.holders(body)
    others = {(seat, person) for seat, person in present.items() if person != holders.get(seat)}
    sitting = tx.sitting(meeting) if others else None
    if sitting is None or sitting.began_at is None or (held := tx.meeting(meeting)) is None:
        return unsent(tx, meeting)
    began = min(sitting.began_at, held.held_at)  # A meeting can be entered days later.
    ended = (post for post in tx.appointments(body) if post.ended_at and post.ended_at >= began)
    vacated = {post.place for post in ended if post.kind is PlaceKind.SEAT and post.person != holders.get(post.place)}
    return unsent(tx, meeting) | {(seat, person) for seat, person in others if seat in vacated}


def list_named_deputies(tx: Transaction, meeting: MeetingFacts) -> list[tuple[str, str]]:
    """Return (seat, person) for each deputy whom a member has named and who may act at this meeting."""
    return [
        (cover.seat, cover.person)
        for cover in list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE)
        if cover.given_by == meeting.holders.get(cover.seat) and cover.seat in named_for(tx, meeting, cover.person)
    ]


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
    """Return who may send a reminder of a vote between meetings: the first in order, and the first who is not away."""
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


def rank_chairs(meeting: MeetingFacts, people: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Return each (seat, person) among these who takes the chair without being chosen by the meeting, in order."""
    places, presiding = list(people), meeting.sitting.presiding
    members = {seat: person for seat, person in places if person == meeting.holders.get(seat)}
    nominated = presiding if presiding in meeting.put_there else ""
    return rank_officers(meeting.terms, members, places, nominated, meeting.officers)


def find_alternate_chairs(meeting: MeetingFacts) -> set[str]:
    """Return the seats of the members who take turns to chair."""
    offices = meeting.terms.offices.get(Office.ALTERNATE_CHAIR, ())
    return {seat for office, seat in meeting.officers.items() if office in offices}


def has_equal_chairs(meeting: MeetingFacts, people: Iterable[tuple[str, str]]) -> bool:
    """Return whether the first two in line for the chair are both alternate Chairs, or both their deputies."""
    first = rank_chairs(meeting, people)[:2]
    capacities = {person == meeting.holders.get(seat) for seat, person in first}
    return len(find_alternate_chairs(meeting).intersection(seat for seat, _ in first)) > 1 and len(capacities) == 1


def find_late_officer(tx: Transaction, meeting: MeetingFacts) -> str:
    """Return the seat of an officer who ranks above the person in the chair, and was added since they took it."""
    chairings, presiding = tx.chairings(meeting.meeting.id), meeting.sitting.presiding
    officers = [meeting.officers.get(office) for office in map_offices(meeting.terms).values()]
    for seat, person in rank_chairs(meeting, meeting.there.items()) if chairings else ():
        if seat == presiding:
            break
        arrival = tx.presence_of(meeting.meeting.id, seat, person)
        is_officer = seat in officers and meeting.holders.get(seat) == person
        if not is_officer or arrival is None:
            continue
        was_overlooked = arrival.correction is not None and all(entry.seat != seat for entry in chairings)
        if arrival.at > chairings[-1].at or was_overlooked:
            return seat
    return ""


def find_absentees(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the people who have sent apologies for a meeting, or are away for it."""
    apologies = set(load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies.values())
    return apologies | find_away(tx, meeting.body.id, meeting.meeting)


def list_expected_chairs(tx: Transaction, meeting: MeetingFacts) -> list[tuple[str, str]]:
    """Return each (seat, person) who is expected at a meeting and could chair it, while their role or cover lasts."""
    absent = find_absentees(tx, meeting)
    members = [(seat, person) for seat, person in meeting.holders.items() if person and meeting.rights_of(person)]
    current = {(cover.seat, cover.person) for cover in list_current_cover(tx, meeting.body.id)}
    deputies = (deputy for deputy in list_named_deputies(tx, meeting) if deputy in current)
    return rank_chairs(meeting, (place for place in (*members, *deputies) if place[1] not in absent))


def seen_at(tx: Transaction, house: MeetingFacts, person: str, channel: str = "") -> frozenset[Role]:
    """Return the roles of a person who views a meeting from `channel`. Before it, the expected chair presides."""
    roles = roles_at(tx, house, person) | get_viewer_roles(tx, house.body.id, person, channel)
    if Role.OFFICER in roles and person in tx.officers(house.body.id, signing_office(tx.terms(house.body.terms))):
        roles |= {Role.SIGNATORY}
    if person and roles.isdisjoint(BODY_ROLES) and person in map_meeting_deputies(tx, house):
        roles |= {Role.ALTERNATE}  # They left before the end.
    presides = (
        bool(person)
        and find_expected_chair(tx, house) == person
        and (house.presider is None or Role.PRESIDING in roles)
    )
    return roles | {Role.PRESIDING} if presides else roles - {Role.PRESIDING}


def find_expected_chair(tx: Transaction, meeting: MeetingFacts) -> str | None:
    """Return who chairs a meeting or is expected to. Of two alternate Chairs, that is the last one to preside."""
    return meeting.presider or presides_or_will(meeting, rank_offices(tx, meeting.body.id, meeting.terms))


def presides_or_will(house: MeetingFacts, offices: tuple[str, ...] = ()) -> str | None:
    """Return the person in the chair or, before the meeting, the Chair's stand-in or else the first of `offices`."""
    seat = house.stand_in or next(iter(offices or house.terms.may_preside), "")
    return house.presider or house.holders.get(seat)


def read_known_terms(tx: Transaction, query: MeetingQuery) -> Terms | None:
    """Return a meeting's terms to anyone who has ever had a role in its body, so that a refusal can use their words."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    posts = tx.appointments(meeting.body.id) if meeting else ()
    return meeting.terms if meeting and any(post.person == query.act.person for post in posts) else None


def asked_to_rule(tx: Transaction, house: MeetingFacts, conflict: ItemConflict) -> str | None:
    """Return who rules on an interest in an item, or None if no one can."""
    return choose_ruler(Occasion.for_item(tx, house, conflict.item), conflict).person


def is_open_to_ruling(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether an interest can still be ruled on under this item.

    A ratification may be recorded after its meeting, so stays open until then, or until a later item takes over.
    """
    is_ahead = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    if is_ahead and has_business_ahead(tx, item):
        return True
    if item.kind is not ItemKind.RATIFICATION or tx.ratification(item.decision) is not None:
        return False
    on_items = [
        row.id for row in list_entries(tx, item.matter, get_interest_id(entry)) if isinstance(row, ItemConflict)
    ]
    return entry.id not in on_items[:-1]


def find_heading_entry(tx: Transaction, item: AgendaItem, entry: Conflict | ItemConflict) -> ItemConflict | None:
    """Return the entry that an interest in a part follows: the one on its outermost heading that is still open."""
    for heading in reversed(find_scope(tx, item).headings):
        for other in tx.item_conflicts(heading.meeting, heading.id):
            if get_interest_id(other) == get_interest_id(entry) and has_business_ahead(tx, heading):
                return other
    return None


def needs_own_request(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether to ask about an unanswered entry. One request on a heading covers all its parts."""
    source = find_heading_entry(tx, item, entry)
    return (source is None or not awaits_answer(source)) and is_open_to_ruling(tx, meeting, item, entry)


def list_part_entries(tx: Transaction, entry: ItemConflict) -> list[tuple[AgendaItem, ItemConflict]]:
    """Return the parts still to be taken that share an interest in their heading, each with its entry."""
    interest = get_interest_id(entry)
    entries = {other.item: other for other in tx.item_conflicts(entry.meeting) if get_interest_id(other) == interest}
    parts = list_parts(tx.items(entry.meeting), entry.item) if len(entries) > 1 else []
    return [(part, entries[part.id]) for part in parts if part.id in entries and has_business_ahead(tx, part)]


def find_ruler(tx: Transaction, entry: Conflict | ItemConflict) -> str | None:
    """Return who can rule on this entry now. None if no one can, or if the terms leave it to the member."""
    if isinstance(entry, Conflict):
        decision = tx.decision(entry.decision)
        if decision is None or (terms := tx.terms_on(decision)).conflicts.members_decide:
            return None
        return presiding_over(tx, decision, terms, entry).person
    meeting = load_meeting(tx, entry.meeting, lock=False)
    return None if meeting is None or meeting.terms.conflicts.members_decide else asked_to_rule(tx, meeting, entry)


# The rule on lifting a bar: only someone who may rule on an interest can relax the ruling that bars its member.
# Anyone else's correction waits for such a person. A recorder's account of what happened is counted, but a result that
# depends on it waits too.


def is_lifting(terms: Terms, bar: Ruling | None, ruling: Ruling | None) -> bool:
    """Return whether putting `ruling` in the place of `bar` needs someone who may rule. None removes the interest.

    Letting a member stay who had to withdraw counts, because they can then speak and read confidential papers.
    """
    return bar is not None and ruling not in (bar, Ruling.WITHDRAW) and not terms.conflicts.members_decide


def list_lifters(tx: Transaction, occasion: Occasion, entry: Conflict | ItemConflict, matter: str) -> tuple[str, ...]:
    """Return who may rule on an interest, even once its occasion is over and others have been declared since."""
    interested = dict(occasion.interested)
    for interest in list_interests(tx, matter):
        if interest.in_error is not InError.AGREED and interest.part is None:
            is_cleared = interest.ruling is not None and find_bar(tx, interest, matter) is None
            interested[interest.declared_by] = is_cleared and interested.get(interest.declared_by, True)
    return list_rulers(tx, replace(occasion, interested=interested), entry)


def find_bar(tx: Transaction, entry: Ruled, matter: str) -> Ruling | None:
    """Return the ruling that bars a member, or that did so until a recorder said that they took part."""
    if entry.ruling is not None and entry.ruling.recuses:
        return entry.ruling
    lift = find_recorded_lift(tx, entry, matter)
    return lift.lifted if lift else None


def find_recorded_lift(tx: Transaction, entry: Ruled, matter: str) -> MatterRuling | None:
    """Return the recorder's account that lets a barred member vote, unless a ruling has been given since."""
    source = find_source(tx, entry, matter) if entry.ruling is Ruling.TAKE_PART else None
    return source if source is not None and source.lifted is not None else None
