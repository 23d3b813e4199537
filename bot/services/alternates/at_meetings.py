"""Decide who may deputise for a member at a meeting, and give them the member's vote on its decisions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.acting import may_send
from bot.rules.conduct.votes import find_barring_seat, may_nominate_alternate
from bot.rules.facts.record import Ruling
from bot.services.alternates.offers import end_nomination, nominations_for
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify, refresh_receipt
from bot.services.common.permissions import not_met
from bot.services.people.at_meeting import after_votes, lasts, load_meeting, named_for, open_at, tell_at
from bot.services.people.came import sent_enough
from bot.services.people.recusals import recusals_on
from bot.services.people.unconfirmed_alternates import latest, unsent
from storage.facts import DecisionState, MandateKind, Nomination, OfferState, PersonKind
from storage.facts.around_meetings import Sending

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import CastBallotFact, Decision
    from storage.transaction import Transaction


def may_act_here(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Why somebody may not act in a seat here: what the terms say of alternates, or the seat is taken."""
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
    known = tx.person(person)
    if known is None or known.kind is not PersonKind.MEMBER:
        return not_met(house.terms, "not-in-workspace", "alternates", person=person)
    if (enough := sent_enough(tx, house.terms, house.meeting, seat)) is not None:
        return enough
    rule, named = house.terms.alternates, seat in named_for(tx, house, person)
    if not named and not (in_time := may_send(house.terms, named=tx.now(), until=house.named_until)).met:
        return in_time
    if rule is not None and not rule.confirmed_later and not named:
        return not_met(house.terms, "not-named-before", "alternates", seat=seat, person=person)
    said = latest(tx.sendings(house.meeting.id)).get((seat, person))
    if said is not None and said.sent is False and not _named(tx, house, seat, person):
        return not_met(house.terms, "not-sent", "alternates", seat=seat, person=person)
    return _taken(tx, house, seat, person)


def vouch(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """Whoever runs the meeting says that the member sent them: unless the member has said so, ask at once."""
    if _named(tx, house, seat, person):
        named_since(tx, house, seat, person, now)
    elif (seat, person) not in latest(tx.sendings(house.meeting.id)):
        sending = _say(tx, house, seat, person, now, sent=None)
        tell_at(tx, "alternate-noted", house, sending.member, sending.id, sending=sending.id)


def named_since(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """A member who has named them since they were asked has answered so: what was said before holds no more.

    Whoever was sent only to attend votes once the member gives them the authority.
    """
    said = latest(tx.sendings(house.meeting.id)).get((seat, person))
    if said is None or not _named(tx, house, seat, person):
        return
    if not said.sent or (said.attends and _authorised(tx, house, said)):
        _say(tx, house, seat, person, now, sent=True)


def _say(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime, *, sent: bool | None) -> Sending:
    member = house.holders[seat] or ""
    sending = Sending(
        team=house.meeting.team,
        id=tx.new_id(),
        meeting=house.meeting.id,
        seat=seat,
        member=member,
        person=person,
        said_by=member if sent else tx.act.person,
        sent=sent,
        at=after_votes(tx, house.meeting.id, now),
    )
    tx.add_sending(sending)
    data = {"meeting": house.meeting.id, "of_seat": seat, "person": person, "named": sent is True}
    tx.log(house.body.id, "slack:alternate:vouched-for", data)
    return sending


def _authorised(tx: Transaction, house: MeetingFacts, said: Sending) -> bool:
    """Whether the member has named them since, with the authority to vote."""
    named = [one for one in tx.mandates(house.body.id, MandateKind.ALTERNATE) if one.given_by == said.member]
    return any(
        (one.seat, one.person, one.state, one.authority) == (said.seat, said.person, OfferState.ACCEPTED, True)
        and one.given_at > said.at
        and lasts(one, house.meeting.held_at, house.meeting.id)
        for one in named
    )


def _named(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> bool:
    """Whether the member has named them: for the meeting, for what is being voted on, or by noting them now."""
    member = house.holders[seat]
    if tx.act.person == member or seat in named_for(tx, house, person):
        return True
    sent = (one for decision in open_at(tx, house.meeting.id) for one in tx.nominations(decision=decision.id))
    return any(
        (one.seat, one.person, one.nominated_by) == (seat, person, member)
        for one in sent
        if one.state in LIVE_OFFER_STATES
    )


def gives_way(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> bool:
    """Whether somebody is there whom the member has not confirmed, and makes room for whom the member named."""
    acting = house.there.get(seat, "")
    return acting != person and (seat, acting) in unsent(tx, house.meeting.id) and _named(tx, house, seat, person)


def _sent_there(tx: Transaction, house: MeetingFacts, seat: str) -> str | None:
    """The alternate who is there for a member who sent them."""
    acting = house.there.get(seat)
    if acting is None or acting == house.holders[seat] or (seat, acting) in unsent(tx, house.meeting.id):
        return None
    return acting


def _taken(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> Finding | None:
    """A member who is there keeps the seat, unless a ruling lets an alternate in; so does whom the member has sent.

    It changes hands between votes, but for whom the member named.
    """
    if gives_way(tx, house, seat, person):
        return None
    if (sent := _sent_there(tx, house, seat)) not in (None, person) and not _named(tx, house, seat, person):
        return not_met(house.terms, "alternate-is-there", "alternates", seat=seat, person=sent)
    running, member = open_at(tx, house.meeting.id), house.holders[seat]
    makes_room = _let_in(tx, house, seat, running)
    if house.there.get(seat) == member and not makes_room:
        return not_met(house.terms, "member-is-there", "alternates", seat=seat)
    may_have_been = {person, None, *([member] if makes_room else [])}
    last = next((one for one in tx.presences(house.meeting.id) if one.seat == seat), None)
    for decision in running:
        before = tx.present_seats(house.meeting.id, until=decision.opened_at).get(seat)
        since = last.person if last is not None and last.at >= decision.opened_at else None
        if not may_have_been.issuperset((before, since)):
            return not_met(house.terms, "vote-still-open", "alternates", ref=decision.ref)
    return None


def _let_in(tx: Transaction, house: MeetingFacts, seat: str, running: tuple[Decision, ...]) -> bool:
    """Whether the member was told to withdraw from what is being taken, and to send an alternate."""
    ruled = (one.ruling for one in tx.item_conflicts(house.meeting.id, house.sitting.item) if one.seat == seat)
    return Ruling.SEND_ALTERNATE in ruled or any(seat in recusals_on(tx, one.id).for_alternates for one in running)


def put_out(tx: Transaction, house: MeetingFacts, seat: str, person: str, why: str) -> None:
    """Somebody acts in a seat no more on what is still open, and what they voted there is void."""
    for decision in _open_locked(tx, house):
        for nomination in nominations_for(tx, decision, seat):
            if nomination.person == person:
                end_nomination(tx, decision, nomination, why)
        _void(tx, decision, seat, person, why)


def only_to_attend(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> None:
    """Somebody stays in a seat and votes there no more; what they voted on what is still open is void."""
    for decision in _open_locked(tx, house):
        ballot = _void(tx, decision, seat, person, "attends")
        if ballot is not None:
            refresh_receipt(tx, ballot)
            data = {"ballot": ballot.id, "seat": seat, "why": "attends"}
            notify(tx, "ballot-void", decision, person, f"{decision.id}:{ballot.id}", data=data)


def _open_locked(tx: Transaction, house: MeetingFacts) -> Iterator[Decision]:
    for tabled in tx.tabled_at(house.meeting.id):
        decision = tx.lock_decision(tabled.decision, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN:
            yield decision


def _void(tx: Transaction, decision: Decision, seat: str, person: str, why: str) -> CastBallotFact | None:
    """The vote that somebody had cast in a seat, which counts no more; None where there was none."""
    cast = tx.live_ballot(decision.id, seat)
    if cast is None or cast.cast_by != person:
        return None
    tx.void_ballots(decision.id, seat, why)
    return cast


def take_seat(tx: Transaction, house: MeetingFacts, seat: str, person: str, now: datetime) -> None:
    """Whoever is there for a member from now on votes in the seat on what is open, instead of whoever made room."""
    if gives_way(tx, house, seat, person):
        put_out(tx, house, seat, house.there[seat], "named-came")
    for decision in open_at(tx, house.meeting.id):
        let_act(tx, decision, seat, person, now)
        ask_for_vote(tx, house, decision, seat, person)


def let_those_there_act(
    tx: Transaction, house: MeetingFacts, decision: Decision, now: datetime, *, votes: bool
) -> None:
    """Whoever is there for a member votes in the seat on what was just put. `votes`: it was not agreed already."""
    for seat, person in house.there.items():
        if seat in house.holders and house.holders[seat] != person:
            let_act(tx, decision, seat, person, now)
            if votes:
                ask_for_vote(tx, house, decision, seat, person)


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
            ask_for_vote(tx, meeting, decision, seat, person)


def ask_for_vote(tx: Transaction, house: MeetingFacts, decision: Decision, seat: str, person: str) -> None:
    """Whoever votes in a member's seat may not be in the body's channel, where the vote is."""
    if seat in house.terms.voters and _authority(tx, decision, seat, person) is not False:
        notify(tx, "reminder", decision, person, f"{decision.id}:{seat}", data={"seat": seat, "here": True})


def let_act(tx: Transaction, decision: Decision, seat: str, person: str, now: datetime) -> None:
    """Give somebody who acts at the meeting the right to vote in the seat on this decision."""
    here = [n for n in tx.nominations(decision=decision.id) if n.seat == seat and n.state is OfferState.ACCEPTED]
    if any(n.person == person for n in here):
        return
    for other in here:
        tx.answer_nomination(other.id, OfferState.ENDED, now)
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
        authority=_authority(tx, decision, seat, person),
    )
    tx.add_nomination(nomination)
    tx.log(decision.body, "slack:nomination:at-the-meeting", {"of_seat": seat, "person": person}, decision=decision.id)


def _authority(tx: Transaction, decision: Decision, seat: str, person: str) -> bool | None:
    """What the member said of it who named them for this meeting or time; None: nothing."""
    tabled = tx.tabled(decision.id)
    given = [
        one
        for one in tx.mandates(decision.body, MandateKind.ALTERNATE)
        if (one.seat, one.person, one.state) == (seat, person, OfferState.ACCEPTED)
        and lasts(one, decision.opened_at, tabled.meeting if tabled else None)
    ]
    return max(given, key=lambda one: one.given_at).authority if given else None
