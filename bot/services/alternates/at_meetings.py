"""Decide who may deputise for a member at a meeting, and give them the member's vote on its decisions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import are_deputies_voteless, may_send
from bot.rules.conduct.votes import find_barring_seat, may_nominate_alternate
from bot.services.alternates.offers import end_nomination, nominations_for
from bot.services.common.cover import list_cover_at, list_meeting_cover, list_register
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify, notify_each_time
from bot.services.common.permissions import not_met
from bot.services.common.write_ups import has_card
from bot.services.people.at_meeting import after_votes, list_notified_seats, load_meeting, open_at
from bot.services.people.attendance import load_attendance_list
from bot.services.people.came import sent_enough
from bot.services.people.in_body import may_sit
from bot.services.people.meeting_cover import list_ended_since
from bot.services.people.meeting_hours import dispersed
from bot.services.people.meeting_messages import tell_at
from bot.services.people.recusals import recusals_on, recusals_on_item
from bot.services.people.seats import judged_as_of
from bot.services.people.unconfirmed_alternates import latest, unsent
from bot.services.record.confirmation_requests import request_confirmations
from bot.services.record.meeting_entries import is_waiting, list_entries
from bot.services.record.set_aside_votes import end_set_aside, restore_members_vote
from storage.facts import DecisionState, MandateKind, Nomination, OfferState
from storage.facts.around_meetings import Sending

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import CastBallotFact, Decision
    from storage.transaction import Transaction


def may_act_here(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return why the person cannot deputise in a seat at this meeting, or None if they can."""
    return check_deputy(tx, house, seat, person) or _check_seat_free(tx, house, seat, person)


def check_deputy(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return why the person could not deputise in a seat at this meeting even if it were free, or None."""
    if house.holders.get(seat) is None:
        return not_met(house.terms, "seat-vacant", "membership", seat=seat)
    elsewhere = [other for other, who in house.there.items() if who == person and other != seat]
    finding = may_nominate_alternate(
        house.terms,
        by=seat,
        person=person,
        holds_seat=find_barring_seat(house.terms, house.seats_of(person), seat),
        acts_for=[other for other in elsewhere if other in house.holders and house.holders[other] != person],
    )
    if not finding.met:
        return finding
    if not may_sit(tx.person(person)):
        return not_met(house.terms, "not-in-workspace", "alternates", person=person)
    if (over_limit := sent_enough(tx, house.terms, house.meeting, seat)) is not None:
        return over_limit
    rule, named = house.terms.alternates, seat in list_notified_seats(tx, house, person)
    if not named and not (in_time := may_send(house.terms, named=tx.now(), until=house.named_until)).met:
        return in_time
    if rule is not None and not rule.confirmed_later and not named:
        return not_met(house.terms, "not-named-before", "alternates", seat=seat, person=person)
    sending = latest(tx.sendings(house.meeting.id)).get((seat, person))
    if sending is not None and sending.sent is False and not _is_named(tx, house, seat, person):
        return not_met(house.terms, "not-sent", "alternates", seat=seat, person=person)
    return None


def vouch(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """Record that the person was sent as a member's alternate. Unless the member named them, ask for confirmation."""
    if _is_named(tx, house, seat, person):
        named_since(tx, house, seat, person, now)
    elif (seat, person) not in latest(tx.sendings(house.meeting.id)):
        sending = _record_sending(tx, house, seat, person, now, sent=None)
        tell_at(tx, "alternate-noted", house, sending.member, sending.id, sending=sending.id)


def named_since(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """Treat an alternate as confirmed if the member has named them since being asked, overriding any earlier answer.

    An alternate who was sent only to attend can vote once the member gives them the authority.
    """
    sending = latest(tx.sendings(house.meeting.id)).get((seat, person))
    if sending is None or not _is_named(tx, house, seat, person):
        return
    if not sending.sent or (sending.attends and _is_authorised(tx, house, sending)):
        _record_sending(tx, house, seat, person, now, sent=True)
        _stop_waiting(tx, house, seat)


def _stop_waiting(tx: Transaction, meeting: MeetingFacts, seat: str) -> None:
    """The member no longer has a question to answer, so a second person confirms what waited for their deputy."""
    if any(row.seat == seat and row.sent is None for row in latest(tx.sendings(meeting.meeting.id)).values()):
        return
    for entry in list_entries(tx, meeting.meeting):
        if seat in entry.awaited_deputies and is_waiting(tx, entry):
            tx.set_awaited_deputies(entry, tuple(other for other in entry.awaited_deputies if other != seat))
            request_confirmations(tx, entry.meeting)
            if entry.is_ratification:
                tx.changed(decision=entry.about)


def _record_sending(
    tx: Transaction, meeting: MeetingFacts, seat: str, person: str, now: datetime, *, sent: bool | None
) -> Sending:
    member = meeting.holders[seat] or ""
    sending = Sending(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        seat=seat,
        member=member,
        person=person,
        said_by=member if sent else tx.act.person,
        sent=sent,
        at=after_votes(tx, meeting.meeting.id, now),
    )
    tx.add_sending(sending)
    data = {"meeting": meeting.meeting.id, "of_seat": seat, "person": person, "named": sent is True}
    tx.log(meeting.body.id, "slack:alternate:vouched-for", data)
    return sending


def _is_authorised(tx: Transaction, meeting: MeetingFacts, sending: Sending) -> bool:
    """Return whether the member has since named this alternate with the authority to vote."""
    return any(
        (mandate.given_by, mandate.seat, mandate.person, mandate.authority)
        == (sending.member, sending.seat, sending.person, True)
        and mandate.given_at > sending.at
        for mandate in (
            *list_meeting_cover(tx, meeting.meeting, MandateKind.ALTERNATE),
            *list_register(tx, meeting.body.id),
        )
    )


def _is_named(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> bool:
    """Return whether the member named this alternate for the meeting or an open vote, or is recording them now."""
    member = meeting.holders[seat]
    if tx.act.person == member or seat in list_notified_seats(tx, meeting, person):
        return True
    nominations = (
        nomination
        for decision in open_at(tx, meeting.meeting.id)
        for nomination in tx.nominations(decision=decision.id)
    )
    return any(
        (nomination.seat, nomination.person, nomination.nominated_by) == (seat, person, member)
        for nomination in nominations
        if nomination.state in LIVE_OFFER_STATES
    )


def gives_way(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> bool:
    """Return whether an unconfirmed alternate in the seat must give way to `person`, whom the member named."""
    acting = house.there.get(seat, "")
    return acting != person and (seat, acting) in unsent(tx, house.meeting.id) and _is_named(tx, house, seat, person)


def _find_confirmed_alternate(tx: Transaction, meeting: MeetingFacts, seat: str) -> str | None:
    """Return the confirmed alternate who is present in the seat, or None."""
    acting = meeting.there.get(seat)
    if acting is None or acting == meeting.holders[seat] or (seat, acting) in unsent(tx, meeting.meeting.id):
        return None
    return acting


def _check_seat_free(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return why the person cannot take over the seat now, or None.

    A member who is present keeps it unless a ruling lets an alternate in, and a confirmed alternate keeps it too. It
    changes hands only between votes, unless an unconfirmed alternate gives way to a named one.
    """
    if gives_way(tx, meeting, seat, person):
        return None
    if (sent := _find_confirmed_alternate(tx, meeting, seat)) not in (None, person) and not _is_named(
        tx, meeting, seat, person
    ):
        return not_met(meeting.terms, "alternate-is-there", "alternates", seat=seat, person=sent)
    open_votes, member = open_at(tx, meeting.meeting.id), meeting.holders[seat]
    own_seats = meeting.seats_of(member or "")
    makes_room = any(_is_replaced_by_ruling(tx, meeting, own, open_votes) for own in own_seats)
    if member in map(meeting.there.get, own_seats) and not makes_room:
        return not_met(meeting.terms, "member-is-there", "alternates", seat=seat)
    may_have_been = {person, None, *([member] if makes_room else [])}
    last = load_attendance_list(tx, meeting.meeting.id, meeting.holders).get_entry(seat)
    for decision in open_votes:
        before = tx.present_seats(meeting.meeting.id, until=decision.opened_at).get(seat)
        since = last.person if last is not None and last.at >= decision.opened_at else None
        if not may_have_been.issuperset((before, since)):
            return not_met(meeting.terms, "vote-still-open", "alternates", ref=decision.ref)
    return None


def _is_replaced_by_ruling(tx: Transaction, meeting: MeetingFacts, seat: str, open_votes: tuple[Decision, ...]) -> bool:
    """Return whether a ruling on the current business tells the member to withdraw and send an alternate."""
    return seat in recusals_on_item(tx, meeting, meeting.sitting.item).for_alternates or any(
        seat in recusals_on(tx, vote.id).for_alternates for vote in open_votes
    )


def put_out(tx: Transaction, house: MeetingFacts, seat: str, person: str, why: str) -> None:
    """End an alternate's right to vote in a seat on the meeting's open motions, and void their votes on them."""
    for decision in _lock_open_votes(tx, house):
        for nomination in nominations_for(tx, decision, seat):
            if nomination.person == person:
                end_nomination(tx, decision, nomination, why)
        _void_ballot(tx, decision, seat, person, why)


def only_to_attend(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> None:
    """Void an alternate's votes on open motions and notify them, because they were sent only to attend."""
    for decision in _lock_open_votes(tx, house):
        ballot = _void_ballot(tx, decision, seat, person, "attends")
        if ballot is not None:
            data = {"ballot": ballot.id, "seat": seat, "why": "attends"}
            notify_each_time(tx, "ballot-void", decision, person, f"{decision.id}:{ballot.id}", data=data)


def _lock_open_votes(tx: Transaction, meeting: MeetingFacts) -> Iterator[Decision]:
    for tabled in tx.tabled_at(meeting.meeting.id):
        decision = tx.lock_decision(tabled.decision, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN:
            yield decision


def _void_ballot(tx: Transaction, decision: Decision, seat: str, person: str, why: str) -> CastBallotFact | None:
    """Void the person's ballot in a seat and return it, or return None if they had not cast one."""
    cast = tx.live_ballot(decision.id, seat)
    if cast is None or cast.cast_by != person:
        earlier = (ballot for ballot in tx.ballots(decision.id, live_only=False) if ballot.seat == seat)
        end_set_aside(tx, decision, {ballot.id for ballot in earlier if ballot.cast_by == person}, why)
        return None
    tx.void_ballots(decision.id, seat, why)
    restore_members_vote(tx, decision, seat)
    return cast


def take_seat(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """Give an arriving alternate the seat's vote on open motions, replacing any alternate who must give way."""
    if gives_way(tx, house, seat, person):
        put_out(tx, house, seat, house.there[seat], "named-came")
    for decision in open_at(tx, house.meeting.id):
        let_act(tx, decision, seat, person, now)
        if has_card(tx, decision):
            ask_for_vote(tx, house, decision, seat, person)


def let_those_there_act(tx: Transaction, house: MeetingFacts, decision: Decision, now: datetime) -> None:
    """Give each alternate present their seat's vote on a new motion."""
    for seat, person in house.there.items():
        if seat in house.holders and house.holders[seat] != person:
            let_act(tx, decision, seat, person, now)


def restore_deputies(tx: Transaction, decision: Decision) -> None:
    """Give an open motion's vote back to each deputy in the room who lost it to a ruling that has since changed."""
    tabled = tx.tabled(decision.id)
    nominations = tx.nominations(decision=decision.id) if tabled else ()
    ended = {(nomination.seat, nomination.person) for nomination in nominations if nomination.state is OfferState.ENDED}
    if tabled is None or not ended or (meeting := load_meeting(tx, tabled.meeting, lock=False)) is None:
        return
    acting = {nomination.seat for nomination in nominations if nomination.state is OfferState.ACCEPTED}
    barred = recusals_on(tx, decision.id).barred(meeting.there, acting=True)
    for seat, person in sorted(ended):
        if meeting.there.get(seat) == person and seat not in acting | barred:
            let_act(tx, decision, seat, person, tx.now())
            if has_card(tx, decision):
                ask_for_vote(tx, meeting, decision, seat, person)


def ask_for_vote(tx: Transaction, house: MeetingFacts, decision: Decision, seat: str, person: str) -> None:
    """Send an alternate a direct request to vote, because they may not be in the channel where the vote is posted."""
    if dispersed(house.terms, house.meeting, tx.now()) is not None or are_deputies_voteless(house.terms):
        return
    if seat in house.terms.voters and _find_authority(tx, decision, seat, person) is not False:
        notify(tx, "reminder", decision, person, f"{decision.id}:{seat}", data={"seat": seat, "here": True})


def let_act(tx: Transaction, decision: Decision, seat: str, person: str, now: datetime) -> None:
    """Give an alternate at the meeting the seat's vote on this decision, ending any other alternate's nomination."""
    accepted = [n for n in tx.nominations(decision=decision.id) if n.seat == seat and n.state is OfferState.ACCEPTED]
    if any(n.person == person for n in accepted):
        return
    for other in accepted:
        tx.update(Nomination, other.id, state=OfferState.ENDED, answered_at=now)
    nomination = Nomination(
        team=decision.team,
        id=tx.new_id(),
        body=decision.body,
        decision=decision.id,
        seat=seat,
        person=person,
        nominated_by=tx.act.person,
        nominated_at=now,
        state=OfferState.ACCEPTED,
        answered_at=now,
        authority=_find_authority(tx, decision, seat, person),
    )
    tx.add(nomination)
    tx.log(decision.body, "slack:nomination:at-the-meeting", {"of_seat": seat, "person": person}, decision=decision.id)


def _find_authority(tx: Transaction, decision: Decision, seat: str, person: str) -> bool | None:
    """Return whether the member's latest mandate gives this alternate authority to vote, or None if unstated."""
    tabled = tx.tabled(decision.id)
    meeting = tabled.meeting if tabled else None
    held = tx.meeting(meeting) if meeting else None
    at = judged_as_of(held, decision.opened_at) if held else decision.opened_at
    cover = list_cover_at(tx, decision.body, at, MandateKind.ALTERNATE, meeting=meeting)
    cover += list_register(tx, decision.body)
    cover += list_ended_since(tx, held, tx.sitting(held.id)) if held else []
    mandates = [mandate for mandate in cover if (mandate.seat, mandate.person) == (seat, person)]
    newest = max(mandates, key=lambda mandate: (not mandate.only_when_away, mandate.given_at), default=None)
    return newest.authority if newest else None
