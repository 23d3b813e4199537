"""Work out a person's role in a decision, and who is present if it is put to a meeting."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import ATTENDEE, are_deputies_voteless, is_one_of, may_act, name_secretary
from bot.rules.conduct.votes import may_cast
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import THIRD_EDITION, Capacity, Channel
from bot.rules.terms.offices import map_second_seats, rank_seats
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role, not_met
from bot.services.matters import kept_out
from bot.services.participants.attendance import only_attends, unsent
from bot.services.participants.attendance_history import begun_for
from bot.services.participants.contacts import is_unconfirmed_on
from bot.services.participants.cover import (
    ENDED_ON_REQUEST,
    NOT_NEEDED,
    list_cover_at,
    list_current_cover,
    list_register,
)
from bot.services.participants.meeting_facts import dispersed, map_carried_seats, map_present_seats, map_seconds_on
from bot.services.participants.recusals import recusals_on
from bot.services.participants.seats import (
    as_in_vote,
    find_seat,
    judged_as_of,
    seated_under,
    signing_under,
    sitting_still,
)
from bot.services.participants.viewers import get_viewer_roles
from storage.facts import (
    Decision,
    DecisionState,
    Elector,
    LodgedProxy,
    Mandate,
    MandateKind,
    Nomination,
    OfferState,
    PresenceState,
    StepKind,
    Tabled,
)
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.transaction import Transaction

THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING})

SECRETARIAT = kept_out.SECRETARIAT
ROLE_SECRETARIAT = "role:secretariat"
ROLE_SIGNATORY = "role:signatory"
ROLE_NOBODY = "role:none"


@dataclass(frozen=True, slots=True, kw_only=True)
class Room:
    """The attendance for a motion, now or at its close. `there` maps each seat to its member or alternate."""

    meeting: str
    there: Mapping[str, str]
    agreed: bool
    """The motion was agreed by consensus, with no objection and no vote."""
    presiding: str
    """The seat in the chair when the motion was put or, if the chair was then handed over, the one that took it."""

    sent: frozenset[str] = frozenset()
    """The seats in which an alternate is present."""
    vouched: Mapping[str, str] = field(default_factory=dict)
    """For each seat that someone else marked as present, the person who did so."""
    objecting: frozenset[str] = frozenset()
    """For a motion recorded as agreed by all, the seats that deny having agreed."""

    had_quorum: bool = False
    """The meeting has had its quorum, so that a smaller one is enough now."""
    item: str = ""
    """The agenda item under which the motion was put."""
    has_dispersed: bool = False
    """The motion is open but the meeting must have ended, so votes are recorded and no one is asked to vote."""
    lacks_notice: bool = False
    """The meeting was held without due notice."""

    def present(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Return the seats whose own member is present: the member when the decision opened, or a successor."""
        return frozenset(seat for seat in self.there if seat not in self.sent and holders.get(seat) is not None)

    @property
    def deputising(self) -> frozenset[str]:
        """The own seats of non-voting members who are present as deputies, and so count only as deputies."""
        deputies = {self.there[seat] for seat in self.sent if seat in self.there}
        return frozenset(seat for seat, person in self.there.items() if person in deputies) - self.sent

    def acting(self, holders: Mapping[str, str | None]) -> frozenset[str]:
        """Return the seats among `holders` in which an alternate is present."""
        return self.sent.intersection(holders)


def is_agreed(tx: Transaction, motion: Decision, tabled: Tabled) -> bool:
    """Return whether a motion was agreed by consensus: when it was put, or in place of its show of hands."""
    if motion.agreed is not None:
        return motion.agreed
    if tabled.agreed or motion.closed_at is None:
        return tabled.agreed
    return any(step.kind is StepKind.AGREED for step in tx.steps(motion.id))


def room_of(tx: Transaction, decision: Decision, *, without: frozenset[str] = frozenset()) -> Room | None:
    """Return the attendance for a motion at a meeting, ignoring the people in `without`. None for other decisions."""
    if decision.channel is not Channel.MEETING:
        return None
    tabled = tx.tabled(decision.id)
    if tabled is None:
        return None
    there = {
        row.seat: row
        for row in tx.presences(tabled.meeting, until=decision.closed_at)
        if row.state in THERE and row.person not in without
    }
    terms, holders = tx.terms_on(decision), {row.seat: row.person for row in tx.electorate(decision.id)}
    people = {seat: row.person for seat, row in there.items()}
    counted = map_present_seats(map_carried_seats(terms, decision, holders), holders, people)
    there = {counted[seat]: row for seat, row in there.items()}
    hand_over = tx.item_chairs(tabled.meeting, decision.closed_at).get(tabled.item)
    corrected_chair = decision.correction and decision.closed_at and tx.presided(tabled.meeting, decision.closed_at)
    meeting = tx.meeting(tabled.meeting) if decision.closed_at is None else None
    sitting = tx.sitting(tabled.meeting)
    presiding = (corrected_chair or tabled.presiding) if hand_over is None else hand_over.seat
    begun = begun_for(tx, terms, tabled.meeting, holders, decision.closed_at, edition=decision.edition)
    return Room(
        lacks_notice=sitting is not None and sitting.lacks_notice,
        has_dispersed=meeting is not None and dispersed(terms, meeting, tx.now()) is not None,
        had_quorum=decision.judged_as in begun,
        meeting=tabled.meeting,
        there={seat: row.person for seat, row in there.items()},
        agreed=is_agreed(tx, decision, tabled),
        presiding=counted.get(presiding, presiding),
        item=tabled.item,
        sent=frozenset(seat for seat, row in there.items() if row.state is PresenceState.ACTING),
        vouched={seat: row.recorded_by for seat, row in there.items() if row.recorded_by != row.person},
    )


def not_in_the_room(
    tx: Transaction, decision: Decision, terms: Terms, seat: str, person: str, *, by_hands: bool = False
) -> Finding | None:
    """Return a finding if a person cannot vote at a meeting: they are not present in that seat, or it has ended.

    A vote `by_hands` was cast in the room, so it can be entered at any time.
    """
    room = room_of(tx, decision)
    if room is None:
        return None
    if room.there.get(seat) != person:
        return not_met(terms, "not-at-the-meeting", "meeting", seat=seat)
    meeting = tx.meeting(room.meeting) if room.has_dispersed and not by_hands else None
    return None if meeting is None else dispersed(terms, meeting, tx.now())


def check_voter_present(
    tx: Transaction, decision: Decision, seat: str, person: str, *, by_hands: bool, proxy_for: str = ""
) -> Finding | None:
    """Check that someone is at the meeting in `seat`, to cast its vote or the proxy of the seat `proxy_for`.

    Someone whose hand was recorded wrongly can correct that vote after the meeting.
    """
    terms = tx.terms_on(decision)
    absent = not_in_the_room(tx, decision, terms, seat, person, by_hands=by_hands)
    if absent is not None and any(
        vote.by_show_of_hands and vote.disowned and (vote.seat, vote.person) == (proxy_for or seat, person)
        for vote in tx.recorded_votes(decision.id)
    ):
        return not_in_the_room(tx, decision, terms, seat, person, by_hands=True)
    return absent


@dataclass(frozen=True, slots=True, kw_only=True)
class Right:
    """The seat that a person votes in, and whether they vote as its holder or as its alternate."""

    seat: str
    capacity: Capacity


def right_to_vote(tx: Transaction, decision: Decision, terms: Terms, person: str, seat: str | None) -> Right | Finding:
    """Return the seat that a person votes in, or a `Finding` that says why they have none.

    The right comes from the electorate frozen when the decision opened, or from an accepted nomination as alternate.
    `seat` selects one for someone who has several.
    """
    held = seats_of(tx, decision, person)
    if held and terms.voters.isdisjoint(held) and _is_deputising(tx, decision, person):
        held = ()
    seats = held or acting_for(tx, decision, person)
    capacity = Capacity.SELF if held else Capacity.ALTERNATE
    if not seats:
        return _explain_no_seat(tx, decision, terms, person)
    voting = tuple(name for name in seats if terms.seat(name).votes)
    chosen_seat = seat if seat is not None else (*voting, *seats)[0]
    if chosen_seat not in seats:
        if held and chosen_seat in tx.elector_seats(decision.id, person):
            return not_met(terms, "several-seats", "membership", seats=(*held, chosen_seat))
        return not_met(terms, "not-your-seat", "membership", seat=chosen_seat)
    return Right(seat=chosen_seat, capacity=capacity)


def _is_deputising(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a member is also a deputy on this decision. At a meeting, they must be marked as one."""
    seats = acting_for(tx, decision, person)
    room = room_of(tx, decision) if seats else None
    return any(room is None or room.there.get(seat) == person for seat in seats)


def seat_held(tx: Transaction, decision: Decision, terms: Terms, person: str) -> str | Finding:
    """Return the seat that a person holds, preferring a voting seat, or a `Finding` if they hold none.

    Acting as an alternate does not count.
    """
    held = seats_of(tx, decision, person)
    voting = tuple(name for name in held if terms.seat(name).votes)
    return next(iter((*voting, *held)), None) or _explain_no_seat(tx, decision, terms, person)


def seats_of(tx: Transaction, decision: Decision, person: str) -> tuple[str, ...]:
    """Return the seats of the frozen electorate that a person holds now, as the original holder or a successor.

    A seat that was vacant when the decision opened stays vacant for it (readings 19 and 20). Newer terms never remove a
    seat from the electorate.
    """
    frozen = tx.elector_seats(decision.id, person)
    if len(frozen) > 1:
        frozen = rank_seats(tx.terms_on(decision), frozen, decision.edition, alone=decision.channel is Channel.URGENT)
    if decision.state is not DecisionState.OPEN or is_meeting_over(tx, decision):
        return frozen
    current = {seat for body, seat in tx.seats_of(person) if body == decision.body}
    if current == set(frozen) and len(frozen) == 1:
        return frozen
    electorate = tx.electorate(decision.id)
    doubled = doubled_seats(tx.terms_on(decision), electorate, decision)
    countable = {elector.seat for elector in electorate if elector.person is not None} - doubled
    counted = {elector.seat: elector.person for elector in electorate if elector.seat in countable}
    holders = as_in_vote(tx, decision, sitting_still(tx, decision.body, countable), counted)
    held = (seat for seat in countable if holders[seat] == person)
    seats = tuple(sorted(held, key=lambda seat: (seat not in frozen, seat)))
    return _put_voting_seat_first(tx, decision, person, seats) if len(seats) > 1 else seats


def _put_voting_seat_first(tx: Transaction, decision: Decision, person: str, seats: tuple[str, ...]) -> tuple[str, ...]:
    """Order the seats of someone who gained one during a vote. `seats` starts with the one that they had.

    They count in the same seat as if they had held both when the vote opened. But they stay in a seat
    where they have a vote or cover, so as never to count twice, and avoid one whose vote a predecessor has used.
    """
    terms, live = tx.terms_on(decision), (OfferState.OFFERED, OfferState.ACCEPTED)
    votes = {(ballot.seat, ballot.cast_by) for ballot in tx.ballots(decision.id)}
    responses = (entry for entry in tx.statements(decision.id) if entry.kind in CONSENSUS_ANSWERS)
    uses = votes | {(response.seat, response.person) for response in responses}
    uses |= {(proxy.grantor, proxy.lodged_by) for proxy in tx.proxies(decision.id) if proxy.state in live}
    uses |= {(offer.seat, offer.nominated_by) for offer in tx.nominations(decision=decision.id) if offer.state in live}
    used, original = {seat for seat, _ in uses}, tx.elector_seats(decision.id, person)

    def rank(seat: str) -> tuple[bool, ...]:
        is_own = (seat, person) in uses or (seat in used and seat in original)
        return (seat, person) not in votes, not is_own, seat in used

    return tuple(sorted(rank_seats(terms, seats, decision.edition), key=rank))


def doubled_seats(terms: Terms, electorate: Iterable[Elector], decision: Decision | None = None) -> frozenset[str]:
    """Return the seats that do not count because their holder counts in another, by default in a new vote."""
    holders = {elector.seat: elector.person for elector in electorate}
    if decision is None:
        return find_second_seats(terms, holders)
    return frozenset(map_seconds_on(terms, decision, holders))


def find_second_seats(terms: Terms, holders: Mapping[str, str | None]) -> frozenset[str]:
    """Return the doubled seats, given the holder of each seat."""
    return frozenset(map_second_seats(terms, holders))


def find_urgent_seat(terms: Terms, decision: Decision, electorate: Iterable[Elector]) -> str | None:
    """Return the seat in which an urgent decision was taken, or None for any other decision.

    If the person holds several seats, prefer the one whose office has that power under the terms. If no seat
    allowed them to open it, they did so as the secretary.
    """
    if decision.channel is not Channel.URGENT:
        return None
    allowed_actors = {actor.value for actor in terms.channels[decision.channel].opened_by}
    empowered_seats = {
        seat for office, seats in terms.offices.items() if office.value in allowed_actors for seat in seats
    }
    held = [elector.seat for elector in electorate if elector.person == decision.opened_by]
    empowered_seats |= set(filter(terms.is_reserve_for_chair, held))
    seat = min(held, key=lambda seat: seat not in empowered_seats, default=None)
    as_member = is_one_of(terms, seat, terms.channels[decision.channel].opened_by)
    if "secretariat" in allowed_actors and not as_member and decision.edition > THIRD_EDITION:
        return name_secretary(seat)
    return seat


def get_seat_holders(tx: Transaction, decision: Decision, electorate: tuple[Elector, ...]) -> dict[str, str | None]:
    """Map each seat of the electorate to its current holder.

    Once the decision has closed or its meeting is over, use the holder from when it opened. A seat maps to None if it
    was vacant then, or if its holder counts in another seat.
    """
    doubled = doubled_seats(tx.terms_on(decision), electorate, decision)
    frozen = {elector.seat: None if elector.seat in doubled else elector.person for elector in electorate}
    if decision.state is not DecisionState.OPEN or is_meeting_over(tx, decision):
        return frozen
    current = as_in_vote(tx, decision, sitting_still(tx, decision.body, frozen), frozen)
    return {seat: current[seat] if person is not None else None for seat, person in frozen.items()}


def is_meeting_over(tx: Transaction, decision: Decision) -> bool:
    """Whether the decision was put to a meeting that has ended. A successor appointed since then was not at it."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled is not None else None
    return meeting is not None and judged_as_of(meeting, now := tx.now()) < now


def _explain_no_seat(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding:
    """Explain why a person has no seat in this decision: they have left it, or they never had one."""
    former_seats = tx.elector_seats(decision.id, person)
    if former_seats:
        return not_met(terms, "seat-left", "membership", seat=former_seats[0])
    return (
        check_voteless_deputy(tx, decision, terms, person)
        or check_cover_started(tx, decision, terms, person)
        or check_deputy_period(tx, decision, terms, person)
        or check_only_named(tx, decision, terms, person)
        or check_cover_applies(tx, decision, terms, person)
        or explain_non_voter(tx, decision, terms, person)
    )


def find_expired_mandate(tx: Transaction, decision: Decision, offer: Nomination | LodgedProxy) -> Mandate | None:
    """Return the mandate behind a deputy or proxy on a vote between meetings, if its period is over."""
    is_open = decision.channel is Channel.REMOTE and decision.state is DecisionState.OPEN
    mandate = tx.mandate(offer.mandate) if is_open and offer.mandate else None
    return mandate if mandate and mandate.ends_at and mandate.ends_at <= tx.now() else None


def _find_cancelled_mandate(tx: Transaction, offer: Nomination | LodgedProxy) -> Mandate | None:
    """Return the cover that someone ended after its deputy had voted. The nomination stays, so the vote counts."""
    mandate = tx.mandate(offer.mandate) if offer.mandate and offer.state is OfferState.ACCEPTED else None
    return mandate if mandate and mandate.why in (ENDED_ON_REQUEST, NOT_NEEDED) else None


def check_period(tx: Transaction, decision: Decision, terms: Terms, offer: Nomination | LodgedProxy) -> Finding | None:
    """Return a `Finding` with the last day of a deputy or proxy whose cover is over, unless more has begun."""
    expired = find_expired_mandate(tx, decision, offer) or _find_cancelled_mandate(tx, offer)
    if expired is None or is_meeting_over(tx, decision):
        return None
    if any(
        (mandate.seat, mandate.person) == (expired.seat, expired.person)
        for mandate in list_cover_at(tx, decision.body, tx.now(), expired.kind)
    ):
        return None
    is_named = expired.kind is MandateKind.ALTERNATE and list_register(tx, decision.body, expired.seat, expired.person)
    if is_named and expired.seat in recusals_on(tx, decision.id).for_alternates:
        return None  # The ruling is cover for this matter.
    ended_at = min(filter(None, (expired.ends_at, expired.ended_at)))
    day = (ended_at - timedelta(seconds=1)).astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    rule = "alternates" if expired.kind is MandateKind.ALTERNATE else "proxies"
    return not_met(terms, "cover-period-over", rule, seat=expired.seat, day=day)


def check_deputy_period(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    own = (nomination for nomination in tx.nominations(decision=decision.id) if nomination.person == person)
    latest = max(own, key=lambda offer: (offer.state is OfferState.ACCEPTED, offer.nominated_at), default=None)
    if latest is None:
        return None
    return check_period(tx, decision, terms, latest) or _check_ruling_stands(tx, decision, terms, latest)


def _check_ruling_stands(tx: Transaction, decision: Decision, terms: Terms, nomination: Nomination) -> Finding | None:
    """Return a `Finding` if only a ruling let this named deputy vote, and it has since been changed."""
    mandate = tx.mandate(nomination.mandate) if nomination.mandate else None
    if mandate is None or not mandate.only_when_away or nomination.seat in recusals_on(tx, decision.id).for_alternates:
        return None
    return check_only_named(tx, decision, terms, nomination.person)


def check_voteless_deputy(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return a `Finding` for someone who is named or covering as a deputy, if the terms give deputies no vote."""
    if not are_deputies_voteless(terms) or decision.state is not DecisionState.OPEN:
        return None
    mandates = (*list_current_cover(tx, decision.body, MandateKind.ALTERNATE), *list_register(tx, decision.body))
    seat = next((mandate.seat for mandate in mandates if mandate.person == person), None)
    return None if seat is None else may_act(terms, seat=seat, authority=None)


def check_cover_started(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return a `Finding` with the first day of a deputy whose period or meeting still lies ahead."""
    if decision.state is not DecisionState.OPEN:
        return None
    starts = []
    for mandate in list_current_cover(tx, decision.body, MandateKind.ALTERNATE):
        if mandate.person == person and not mandate.item:
            meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
            start = meeting.held_at if meeting else mandate.begins_at
            if start is not None and start > tx.now():
                starts.append((start, mandate.seat))
    if not starts:
        return None
    start, seat = min(starts)
    day = start.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    return not_met(terms, "cover-not-started", "alternates", seat=seat, day=day)


def check_only_named(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return a `Finding` for a named deputy who has no part in an open vote, because their member is not away."""
    named = list_register(tx, decision.body, person=person) if decision.state is DecisionState.OPEN else []
    if not named or any(cover.person == person for cover in list_cover_at(tx, decision.body, tx.now())):
        return None
    return not_met(terms, "member-not-away", "alternates", seat=named[0].seat)


def check_cover_applies(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding | None:
    """Return a `Finding` for a serving deputy who has no part in an open vote.

    It gives no cause, because who has voted, or who has an interest, may be hidden from the deputy.
    """
    if decision.state is not DecisionState.OPEN:
        return None
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tabled.meeting if tabled else None
    cover = list_cover_at(tx, decision.body, tx.now(), MandateKind.ALTERNATE, meeting=meeting)
    seat = next((mandate.seat for mandate in cover if mandate.person == person), None)
    if seat is None or acting_for(tx, decision, person):
        return None
    return not_met(terms, "vote-not-covered", "alternates", seat=seat)


def explain_non_voter(tx: Transaction, decision: Decision, terms: Terms, person: str) -> Finding:
    """Explain why a person without a seat cannot vote, citing the clause that says who can."""
    actor = ATTENDEE if _is_invited(tx, decision, person) else actor_without_seat(tx, decision.body, person)
    finding = may_cast(terms, by=actor, channel=decision.channel)
    return not_met(terms, "not-a-voting-member", "membership") if finding.met else finding


def _is_invited(tx: Transaction, decision: Decision, person: str) -> bool:
    """Whether the person was invited to the meeting that the decision was put to."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    return tabled is not None and any(invitation.person == person for invitation in tx.invitations(tabled.meeting))


def actors(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """Return the seats that a person holds now, the chair's first, or else their capacity without a seat.

    A secretary who holds a seat or is listed in attendance has the secretariat's role too.
    """
    holders = seated_under(tx, body, terms)
    held = [seat for seat, holder in holders.items() if holder == person and seat in terms.seat_ids]
    held.sort(key=lambda seat: (seat != terms.chair, seat))
    capacities = tuple(held) or (actor_without_seat(tx, body, person),)
    is_secretary = ROLE_SECRETARIAT not in capacities and (body, SECRETARIAT) in tx.offices_of(person)
    return (*capacities, ROLE_SECRETARIAT) if is_secretary else capacities


def actor_without_seat(tx: Transaction, body: str, person: str) -> str:
    """Return the rules engine's name for a person without a seat: their attendee place, secretariat, or no role."""
    place = next((name for name, holder in tx.attendees(body).items() if holder == person), None)
    if place is not None:
        return place
    return ROLE_SECRETARIAT if person in tx.officers(body, SECRETARIAT) else ROLE_NOBODY


def acting_for(tx: Transaction, decision: Decision, person: str) -> tuple[str, ...]:
    """Return the seats for which a person is an accepted alternate on this decision."""
    return tuple(
        nomination.seat
        for nomination in tx.nominations(decision=decision.id)
        if nomination.person == person and nomination.state is OfferState.ACCEPTED
    )


def check_alternate_authority(
    tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str
) -> Finding | None:
    """Return a `Finding` if an alternate may not vote: their period is over, or they lack a required authority."""
    if right.capacity is Capacity.SELF:
        return None
    if (expired := check_deputy_period(tx, decision, terms, person)) is not None:
        return expired
    if (unconfirmed := check_deputy_address(tx, decision, person)) is not None:
        return unconfirmed
    accepted = (
        nomination for nomination in tx.nominations(decision=decision.id) if nomination.state is OfferState.ACCEPTED
    )
    authority = next(
        (
            nomination.authority
            for nomination in accepted
            if (nomination.seat, nomination.person) == (right.seat, person)
        ),
        None,
    )
    room = room_of(tx, decision)
    if room is not None and only_attends(tx, room.meeting, right.seat, person):
        authority = False
    finding = may_act(terms, seat=right.seat, authority=authority)
    return None if finding.met else finding


def check_deputy_address(tx: Transaction, decision: Decision, person: str) -> Finding | None:
    """Return a `Finding` if a decision is confidential, and no officer has confirmed this deputy's email address."""
    is_barred = is_unconfirmed_on(tx, decision, person)
    return Finding(code="address-unconfirmed", met=False, reading="state") if is_barred else None


def check_alternate_confirmed(
    tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str
) -> Finding | None:
    """Return a `Finding` if the member has not confirmed their alternate at a meeting.

    An unconfirmed alternate may vote, but may do nothing else that is binding.
    """
    room = room_of(tx, decision) if right.capacity is Capacity.ALTERNATE else None
    if room is None or (right.seat, person) not in unsent(tx, room.meeting):
        return None
    return not_met(terms, "not-confirmed", "alternates", seat=right.seat)


def offices(tx: Transaction, decision: Decision, terms: Terms, person: str) -> frozenset[Role]:
    """Return the offices that a person holds in the committee now, plus `Role.OPENER` for an opener in post.

    Someone whom the decision is kept from has none.
    """
    holders = seated_under(tx, decision.body, terms)
    has_role = {
        Role.CHAIR: terms.chair is not None and holders.get(terms.chair) == person,
        Role.VICE_CHAIR: terms.vice_chair is not None and holders.get(terms.vice_chair) == person,
        Role.SECRETARIAT: person in tx.officers(decision.body, SECRETARIAT),
        Role.SIGNATORY: person in signing_under(tx, decision.body, terms),
        Role.OPENER: decision.opened_by == person and _is_opener_in_post(tx, decision, holders),
    }
    roles = frozenset(role for role, holds in has_role.items() if holds)
    is_officer = Role.CHAIR in roles or Role.VICE_CHAIR in roles
    return frozenset() if roles and not is_officer and kept_out.is_kept_out(tx, decision, person) else roles


def _is_opener_in_post(tx: Transaction, decision: Decision, holders: Mapping[str, str | None]) -> bool:
    """Return whether the opener is secretary or keeps their seat. One who had no seat needs some part today.

    Someone who could only have started a vote as an officer's deputy needs to be covering still.
    """
    person = decision.opened_by
    if seats := [elector.seat for elector in tx.electorate(decision.id) if elector.person == person]:
        seats = [find_seat(tx, decision.body, holders, seat, person) for seat in seats]
        return person in (*map(holders.get, seats), *tx.officers(decision.body, SECRETARIAT))
    terms = tx.terms_on(decision)
    if decision.channel is Channel.REMOTE and not is_one_of(
        terms, ROLE_SECRETARIAT, terms.channels[Channel.REMOTE].opened_by
    ):
        officers = {holders.get(seat) for seat in terms.may_preside}
        periods = (
            cover for cover in list_cover_at(tx, decision.body, tx.now(), MandateKind.ALTERNATE) if cover.begins_at
        )
        return any(cover.person == person and cover.given_by in officers for cover in periods)
    is_deputising = decision.state is DecisionState.OPEN and bool(acting_for(tx, decision, person))
    return is_deputising or bool(get_viewer_roles(tx, decision.body, person))
