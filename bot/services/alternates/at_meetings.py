"""Seat a deputy at a meeting, and give the seat back when its member returns or their item is over."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless, may_send
from bot.rules.conduct.votes import find_barring_seat, may_nominate_alternate
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.parts import Terms
from bot.services.alternates.mandates import seat_in
from bot.services.alternates.messages import tell_mandate
from bot.services.alternates.vote_cover import end_nomination, nominations_for
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.matters.headings import find_scope
from bot.services.matters.interests import MatterInterest, list_item_interests
from bot.services.participants.attendance import AttendanceList, latest, load_attendance_list, unsent
from bot.services.participants.attendance_history import sent_enough
from bot.services.participants.body_roles import may_sit
from bot.services.participants.cover import list_cover_at, list_item_cover, list_meeting_cover, list_register
from bot.services.participants.meeting_facts import MeetingFacts, dispersed, find_current_meeting
from bot.services.participants.meeting_roles import (
    after_votes,
    list_ended_since,
    list_notified_seats,
    load_meeting,
    open_at,
)
from bot.services.participants.presiding import in_the_chair, rank_officers
from bot.services.participants.recusals import (
    as_conflict,
    find_replaced_members,
    list_declared_at,
    recusals,
    recusals_on,
    recusals_on_item,
)
from bot.services.participants.seats import judged_as_of
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.facts import would_displace_vote
from bot.services.results.meeting_records import is_waiting, list_entries
from bot.services.results.outcomes import ended
from bot.services.results.roll import list_mandates
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import find_casting_voter, needs_casting_vote
from bot.services.results.write_ups import has_card
from bot.services.shared_writes.confirmations import request_confirmations
from bot.services.shared_writes.meeting_messages import refresh_panel, tell_at
from bot.services.shared_writes.messages import notify, notify_each_time, refresh_card, retire_request
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.shared_writes.set_aside_votes import (
    RECUSED,
    end_set_aside,
    restore_members_vote,
    void_displaced_votes,
)
from bot.services.shared_writes.sittings import store_presence
from storage.facts import (
    Act,
    AgendaItem,
    Body,
    CastBallotFact,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    Nomination,
    OfferState,
    Presence,
    PresenceState,
    SittingState,
)
from storage.facts.around_meetings import Sending
from storage.message_keys import make_key
from storage.queries.inbox import service_result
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


def follow_rulings(tx: Transaction, body: str) -> None:
    """Seat whoever the rulings now allow on the item that a meeting in progress is taking."""
    current = tx.sitting_now(body)
    if current and (meeting := load_meeting(tx, current, lock=False)) is not None:
        item = tx.item(meeting.sitting.item)
        covers = (item.motion_covers or "").split() if item else ()
        if not (votes := open_at(tx, current)):
            return_seats(tx, meeting, meeting.sitting.item, covers)
        elif item is not None and meeting.terms.alternates is not None:
            _follow_during_votes(tx, meeting, votes, list_item_interests(tx, item, covers))


def _follow_during_votes(
    tx: Transaction, meeting: MeetingFacts, votes: Collection[Decision], interests: Collection[MatterInterest]
) -> None:
    """Pass a seat as a ruling on the open motions requires. A deputy who has used it keeps it until they close."""
    before, ruled = meeting.there, [recusals_on(tx, vote.id) for vote in votes]
    for seat, member in map_displaced_members(tx, meeting).items():
        is_kept = seat not in before or any(seat in row.seats for row in ruled) or _has_casting_vote(tx, meeting, seat)
        if not is_kept and not any(_has_used_seat(tx, vote, seat, member, before[seat]) for vote in votes):
            put_out(tx, meeting, seat, before[seat], RECUSED)
            unseat_deputy(tx, meeting, seat, tx.now())
            store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
            for vote in votes:
                restore_members_vote(tx, vote, seat)
    meeting = replace(meeting, there=tx.present_seats(meeting.meeting.id))
    if all(row.for_alternates for row in ruled):
        meeting = _seat_deputies(tx, meeting, meeting.sitting.item, interests)
    if meeting.there != before:
        refresh_panel(tx, meeting)
        for vote in votes:
            void_displaced_votes(tx, vote)
            refresh_card(tx, vote)


def _has_used_seat(tx: Transaction, vote: Decision, seat: str, member: str, deputy: str) -> bool:
    """Return whether a deputy has voted in a seat, even if that is set aside, or a vote depends on their having it."""
    facts = load_facts(tx, vote)
    has_voted = any((row.seat, row.cast_by) == (seat, deputy) for row in tx.ballots(vote.id, live_only=False))
    has_voted |= any((row.seat, row.person) == (seat, deputy) for row in tx.statements(vote.id, standing_only=False))
    return has_voted or facts.count_voters.get(seat) == deputy or would_displace_vote(facts, seat, member)


def return_vacated_seats(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Seat again each member who made room for a deputy who has since left, unless a vote is open."""
    if meeting.sitting.state is not SittingState.SITTING or meeting.terms.alternates is None:
        return meeting
    vacated = {seat: member for seat, member in map_displaced_members(tx, meeting).items() if seat not in meeting.there}
    if not vacated or open_at(tx, meeting.meeting.id):
        return meeting
    for seat, member in vacated.items():
        store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
    return replace(meeting, there=tx.present_seats(meeting.meeting.id))


def return_seats(tx: Transaction, meeting: MeetingFacts, item: str, covers: Collection[str] = ()) -> MeetingFacts:
    """Seat again each member who made room for a deputy, as the meeting moves to `item` (an ID, or "" for none).

    A deputy stays if they may vote instead on that item too, or still have a casting vote to give. One who is already
    in the room takes the seat of a member whom a ruling on that item replaces. No seat changes hands during a vote.
    If the member has said meanwhile that they are leaving, the seat is left empty.
    """
    if meeting.sitting.state is not SittingState.SITTING or meeting.terms.alternates is None:
        return meeting
    displaced, departed = map_displaced_members(tx, meeting), map_departed_members(tx, meeting)
    if not (displaced or departed or list_declared_at(tx, meeting.meeting.id)) or open_at(tx, meeting.meeting.id):
        return meeting
    following = tx.item(item) if item else None
    interests = list_item_interests(tx, following, covers) if following else ()
    replaced = {interest.declared_by for interest in interests if interest.ruling is Ruling.SEND_ALTERNATE}
    for seat, member in displaced.items():
        if seat not in meeting.there or not (member in replaced or _has_casting_vote(tx, meeting, seat)):
            store_presence(tx, meeting, seat, member, PresenceState.PRESENT, now=tx.now())
    for seat, member in departed.items():
        if not (member in replaced or _has_casting_vote(tx, meeting, seat)):
            unseat_deputy(tx, meeting, seat, tx.now())
    meeting = replace(meeting, there=tx.present_seats(meeting.meeting.id))
    return _seat_deputies(tx, meeting, item, interests) if replaced else meeting


def unseat_deputy(tx: Transaction, meeting: MeetingFacts, seat: str, now: datetime) -> None:
    """Empty a seat. Its deputy has not left, and so stays in attendance."""
    deputy = meeting.there[seat]
    store_presence(tx, meeting, seat, deputy, PresenceState.LEFT, now=now)
    if deputy not in load_attendance_list(tx, meeting.meeting.id).present.values():
        place = next((place for place, person in tx.attendees(meeting.body.id).items() if person == deputy), "")
        store_presence(tx, meeting, place, deputy, PresenceState.ATTENDING, now=now)


def is_replaced(tx: Transaction, item_id: str, member: str) -> bool:
    """Return whether a ruling lets a deputy vote instead of a member on an item."""
    item = tx.item(item_id) if item_id else None
    return item is not None and member in find_replaced_members(tx, item)


def may_vote_instead(
    interests: Collection[MatterInterest], member: str, deputy: str, chair: str | None, *, is_called: bool = False
) -> bool:
    """Return whether a deputy has no interest and did not give the ruling, and neither person is in the chair.

    If one who `is_called` for the item gave the ruling, it was the member who called them.
    A member who is in the chair hands it over first, because it would otherwise pass to the deputy with the seat.
    """
    rulers = {row.ruled_by for row in interests if (row.declared_by, row.ruling) == (member, Ruling.SEND_ALTERNATE)}
    has_interest = any(row.declared_by == deputy and row.ruling is not Ruling.TAKE_PART for row in interests)
    return bool(rulers) and not has_interest and (is_called or deputy not in rulers) and chair not in (member, deputy)


def choose_deputies(
    tx: Transaction, meeting: MeetingFacts, interests: Collection[MatterInterest], present: Collection[str]
) -> dict[str, str]:
    """Return, by seat, who votes instead of a member who is there, on the item that `meeting` is taking.

    It is the member's first deputy who is among the people `present` and may do so. One called for the item is first.
    """
    seats = recusals(as_conflict(meeting, interest) for interest in interests).for_alternates
    if not seats or meeting.terms.alternates is None:
        return {}
    cover = list_item_cover(tx, meeting.body.id, meeting.meeting.id)
    called = [mandate for mandate in cover if _is_for(tx, mandate, meeting.sitting.item)]
    others = sorted(list_mandates(tx, meeting), key=lambda mandate: (mandate.only_when_away, mandate.rank))
    chosen = {}
    for mandate in (*called, *others):
        seat, member, deputy = mandate.seat, mandate.given_by, mandate.person
        if mandate.kind is not MandateKind.ALTERNATE or seat not in seats or meeting.there.get(seat) != member:
            continue
        if (
            deputy in present
            and may_vote_instead(interests, member, deputy, meeting.presider, is_called=bool(mandate.item))
            and seat in list_notified_seats(tx, meeting, deputy)
            and check_deputy(tx, meeting, seat, deputy) is None
        ):
            chosen[seat] = deputy
            meeting = replace(meeting, there={**meeting.there, seat: deputy})
    return chosen


def map_seat_changes(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, at: datetime | None) -> dict[str, str]:
    """Return who would have taken each seat, had the meeting moved to an item at a moment. Nothing is stored."""
    meeting = replace(meeting.at_item(item.id), there=tx.present_seats(meeting.meeting.id, until=at))
    replaced, displaced = find_replaced_members(tx, item), map_displaced_members(tx, meeting, at)
    returned = {seat: member for seat, member in displaced.items() if member not in replaced}
    if not replaced:
        return returned
    present = AttendanceList(tx.presences(meeting.meeting.id, at)).present.values()
    meeting = replace(meeting, there={**meeting.there, **returned})
    return returned | choose_deputies(tx, meeting, list_item_interests(tx, item), set(present))


def _seat_deputies(
    tx: Transaction, meeting: MeetingFacts, item: str, interests: Collection[MatterInterest]
) -> MeetingFacts:
    present, at_item = set(load_attendance_list(tx, meeting.meeting.id).present.values()), meeting.at_item(item)
    for seat, deputy in choose_deputies(tx, at_item, interests, present).items():
        votes = open_at(tx, meeting.meeting.id)
        would_displace = any(would_displace_vote(load_facts(tx, vote), seat, deputy) for vote in votes)
        if not would_displace and may_act_here(tx, at_item, seat, deputy) is None:
            named_since(tx, at_item, seat, deputy, tx.now())
            store_presence(tx, at_item, seat, deputy, PresenceState.ACTING, now=tx.now())
            take_seat(tx, at_item, seat, deputy, tx.now())
            at_item = replace(at_item, there={**at_item.there, seat: deputy})
    return replace(meeting, there=at_item.there)


def _is_for(tx: Transaction, cover: Mandate, item_id: str) -> bool:
    item = tx.item(item_id)
    return item is not None and cover.item in (item.id, *(heading.id for heading in find_scope(tx, item).headings))


def map_displaced_members(tx: Transaction, meeting: MeetingFacts, until: datetime | None = None) -> dict[str, str]:
    """Return the members, by seat, who were last recorded as present but whose seat a deputy has taken since."""
    entries = (entry for entry in tx.comings(meeting.meeting.id) if until is None or entry.at <= until)
    last = {entry.seat: entry for entry in entries if entry.person == meeting.holders.get(entry.seat)}
    present = {seat: entry.person for seat, entry in last.items() if entry.state is PresenceState.PRESENT}
    return {seat: member for seat, member in present.items() if meeting.there.get(seat) != member}


def map_departed_members(tx: Transaction, meeting: MeetingFacts, until: datetime | None = None) -> dict[str, str]:
    """Return the members, by seat, who said that they were leaving while the deputy who has their seat had it.

    They may have meant only the room, so that gives the deputy no other item. Nor does the deputy's own "here".
    """
    covered = {seat: who for seat, who in meeting.there.items() if meeting.holders.get(seat) not in (None, who)}
    entries = [row for row in tx.comings(meeting.meeting.id) if until is None or row.at <= until] if covered else []
    departed = {}
    for seat, deputy in covered.items():
        member = meeting.holders[seat] or ""
        rows = [(row.person, row.state, row.recorded_by) for row in entries if row.seat == seat]
        rows = [row for row in rows if row != (deputy, PresenceState.ACTING, deputy)]
        if rows[-2:] == [(member, PresenceState.LEFT, member), (deputy, PresenceState.ACTING, member)]:
            departed[seat] = member
    return departed


def list_emptied_seats(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> list[str]:
    """List the seats that would be left empty if the meeting moved to an item. Nothing is stored."""
    departed = map_departed_members(tx, meeting)
    return [seat for seat, member in departed.items() if member not in find_replaced_members(tx, item)]


def _has_casting_vote(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting.meeting.id)))
    ties = (motion for motion in motions if needs_casting_vote(tx, motion, ended(tx, motion)))
    voters = (find_casting_voter(tx, load_facts(tx, tie)) for tie in ties)
    return any(voter is not None and voter.seat == seat for voter in voters)


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToReturn:
    """`mandate` is that of the alternate who is in the member's seat at the meeting in progress."""

    act: Act
    mandate: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnAsked:
    """`asked` is the person in the chair, who has been asked for permission."""

    mandate: str
    body: str
    seat: str
    asked: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerReturn:
    act: Act
    mandate: str
    agree: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnAnswered:
    mandate: str
    body: str
    seat: str
    agreed: bool


def ask_to_return(tx: Transaction, command: AskToReturn) -> ReturnAsked | Refusal:
    """Ask the chair for permission to take a seat back. The alternate keeps it until the chair agrees."""
    locked = _lock_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body, meeting = locked
    terms = tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, mandate.seat)
    finding = seat if isinstance(seat, Finding) else _check_alternate_seated(tx, terms, mandate, meeting)
    if finding is not None:
        return refuse_in(tx, "return", finding, body=body.id)

    now = tx.now()
    tx.update_mandate(mandate.id, return_asked_at=now)
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "meeting": meeting}
    chair = presiding_at(tx, body, terms, meeting, but=command.act.person)
    tx.log(body.id, "slack:return:asked", {**data, "asked": chair})
    if chair:
        retire_request(tx, "return-asked", mandate.id, chair)
        tell_mandate(tx, "return-asked", body, mandate, chair, anew=True, back=command.act.person, answer="")
    tx.retire_message(make_key("return-noted", mandate.id, command.act.person))
    tell_mandate(tx, "return-noted", body, mandate, command.act.person, anew=True, back=command.act.person, by=chair)
    return ReturnAsked(mandate=mandate.id, body=body.id, seat=mandate.seat, asked=chair)


def answer_return(tx: Transaction, command: AnswerReturn) -> ReturnAnswered | Refusal:
    """Allow or refuse a member's return. If allowed, they replace the alternate, and votes already cast stand."""
    locked = _lock_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body, meeting = locked
    terms, member = tx.terms(body.terms), tx.holders(body.id).get(mandate.seat) or mandate.given_by
    chair = presiding_at(tx, body, terms, meeting, but=member)
    roles = frozenset({Role.PRESIDING} if chair == command.act.person else ())
    finding = check_role("return-answer", roles, terms) or _check_can_answer(
        tx, terms, mandate, meeting, agree=command.agree
    )
    if finding is not None:
        return refuse_in(tx, "return-answer", finding, body=body.id)

    now = tx.now()
    agreed_by = command.act.person if command.agree else None
    tx.update_mandate(mandate.id, return_asked_at=None, return_agreed_by=agreed_by)

    if command.agree:
        tx.add(
            Presence(
                team=body.team,
                id=tx.new_id(),
                meeting=meeting,
                seat=mandate.seat,
                person=member,
                state=PresenceState.PRESENT,
                recorded_by=command.act.person,
                at=after_votes(tx, meeting, now),
            )
        )
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "meeting": meeting, "agreed": command.agree}
    tx.log(body.id, "slack:return:answered", data)
    answer = "yes" if command.agree else "no"
    for person in dict.fromkeys((member, *([mandate.person] if command.agree else []))):
        details = {"back": member, "answer": answer, "by": command.act.person}
        tx.retire_message(make_key("return-answered", mandate.id, person))
        tell_mandate(tx, "return-answered", body, mandate, person, anew=True, **details)
    tell_mandate(tx, "return-asked", body, mandate, command.act.person, anew=True, back=member, answer=answer)
    return ReturnAnswered(mandate=mandate.id, body=body.id, seat=mandate.seat, agreed=command.agree)


def presiding_at(tx: Transaction, body: Body, terms: Terms, meeting: str, *, but: str) -> str:
    """Return the person in the chair, or the next officer if that is `but`. Return "" if there is no one."""
    present = tx.present_seats(meeting).items()
    officers = sorted(rank_officers(terms, tx.holders(body.id), present), key=lambda place: place not in present)
    candidates = [person for _, person in (*filter(None, [in_the_chair(tx, meeting)]), *officers)]
    return next((person for person in (*candidates, *tx.officers(body.id, "secretariat")) if person != but), "")


def _lock_mandate(tx: Transaction, mandate_id: str) -> tuple[Mandate, Body, str] | None:
    """Lock and return an alternate's mandate, its body, and the ID of the meeting in progress ("" if none)."""
    mandate = tx.mandate(mandate_id)
    if mandate is None or mandate.kind is not MandateKind.ALTERNATE:
        return None
    meeting = find_current_meeting(tx, mandate.body) or ""
    if meeting:
        tx.lock_meeting(meeting)
    tx.lock_mandates(mandate.body)
    mandate, body = tx.mandate(mandate_id) or mandate, tx.body(mandate.body)
    return (mandate, body, meeting) if body else None


def _check_alternate_seated(tx: Transaction, terms: Terms, mandate: Mandate, meeting: str) -> Finding | None:
    if mandate.state is not OfferState.ACCEPTED:
        return not_met(terms, "offer-ended", "alternates", state=mandate.state.value)
    if not meeting:
        return not_met(terms, "no-meeting-now", "alternates")
    if tx.present_seats(meeting).get(mandate.seat) != mandate.person:
        return not_met(terms, "nobody-in-your-seat", "alternates", seat=mandate.seat)
    return None


def _check_can_answer(tx: Transaction, terms: Terms, mandate: Mandate, meeting: str, *, agree: bool) -> Finding | None:
    """Return why a request to return cannot be answered now: there is none, or agreeing would interrupt a vote."""
    if mandate.return_asked_at is None:
        return not_met(terms, "already-answered", "alternates", state=mandate.state.value)
    if (finding := _check_alternate_seated(tx, terms, mandate, meeting)) is not None or not agree:
        return finding
    motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting))
    voting = next((d for d in motions if d is not None and d.state is DecisionState.OPEN), None)
    return not_met(terms, "item-still-open", "alternates", ref=voting.ref) if voting else None
