"""The roll of a meeting: who may vote, who is present, who acts for whom, the proxies held and who is in the chair.

A roll is the facts that a motion would start with if it were put now. `build_record` converts them as for a real
motion, so a count taken before a vote, or for a ratification, cannot differ from the count of the vote itself.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import get_deputy_limit
from bot.rules.conduct.meetings import may_take_chair
from bot.rules.conduct.votes import may_give_proxy
from bot.rules.decision.franchise import build_roll
from bot.rules.facts.record import Channel
from bot.rules.terms.counting_seats import list_officer_seats
from bot.services.common.cover import lasts, list_accepted_cover
from bot.services.matters.headings import find_scope
from bot.services.matters.shared_interests import (
    list_item_interests,
)
from bot.services.people.addresses import find_unconfirmed
from bot.services.people.at_meeting import put_there
from bot.services.people.meeting_cover import list_ended_since
from bot.services.people.moves import reseat_cover
from bot.services.people.on_decision import doubled_seats
from bot.services.people.proxy_instructions import add_unheld, apply_instructions
from bot.services.people.recusals import as_conflict
from bot.services.people.room import Room
from bot.services.people.seats import judged_as_of
from bot.services.people.second_seats import carry_proxy, map_carried_seats, map_present_seats
from bot.services.record.deputy_order import date_namings
from bot.services.record.facts import DecisionFacts
from bot.services.record.rules_input import build_record
from storage.facts import Decision, Elector, LodgedProxy, MandateKind, Nomination, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.rules.facts.record import Record
    from bot.services.matters.interests import MatterInterest
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, ItemConflict, Mandate
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingRoll:
    """The roll of one meeting, for one matter or for the meeting as a whole."""

    meeting: MeetingFacts
    facts: DecisionFacts

    def to_record(self, decision_class: str = "", attempt: int = 1) -> Record:
        """Return the input of `decide` for a motion of this class (by default the first), before anyone has voted."""
        name = decision_class or self.facts.decision.decision_class
        record = build_record(self.facts)
        return replace(record, decision_class=name, attempt=attempt, had_quorum=name in self.meeting.begun)

    @property
    def recused_members(self) -> frozenset[str]:
        """The seats whose own member is ruled out, even if an alternate may vote instead."""
        return self.facts.ruled.seats

    @property
    def ruled_out(self) -> frozenset[str]:
        """The seats in which the person present, or else the member, may take no part."""
        record = self.to_record()
        barred_alternates = {alternate.seat for alternate in record.alternates if alternate.recused}
        return build_roll(self.meeting.terms, record).recused | barred_alternates

    @property
    def ruled_out_people(self) -> frozenset[str]:
        """The people present in those seats, including a deputy who is barred by the ruling on their member."""
        return frozenset(self.meeting.there[seat] for seat in self.ruled_out if seat in self.meeting.there)

    @property
    def unconfirmed_seats(self) -> frozenset[str]:
        """The seats whose deputy is there but does not count, because their address is not confirmed."""
        return frozenset(seat for seat, person in self.meeting.there.items() if person in self.facts.unconfirmed)

    @property
    def instructed_seats(self) -> tuple[str, ...]:
        """The seats whose proxy has an instruction that would count."""
        record = self.to_record()
        counted = build_roll(self.meeting.terms, record).proxied
        return tuple(proxy.grantor for proxy in record.proxies if proxy.grantor in counted)

    @property
    def possible_chairs(self) -> tuple[str, ...]:
        """The seats that can take over the chair: those with an office if any, then members, then alternates."""
        meeting, terms, ruled_out = self.meeting, self.meeting.terms, self.ruled_out
        taking_part = meeting.there.keys() - ruled_out - self.unconfirmed_seats
        present = [seat.id for seat in terms.seats if seat.id in taking_part]
        officers = meeting.officers.values()
        able = tuple(seat for seat in present if seat in officers or may_take_chair(terms, seat))
        members = tuple(seat for seat in able if meeting.there[seat] == meeting.holders.get(seat))
        return tuple(seat for seat in officers if seat in members) or members or able

    @property
    def needs_hand_over(self) -> bool:
        """Whether the person in the chair is ruled out, and someone can take over."""
        return self.meeting.chair_seat in self.ruled_out and bool(self.possible_chairs)


def take_roll(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem | None = None,
    interests: Iterable[MatterInterest | ItemConflict] | None = None,
    *,
    unconfirmed: frozenset[str] | None = None,
) -> MeetingRoll:
    """Take the roll for an agenda item or, without one, for the meeting as a whole.

    The interests are those in the item's scope, with their current rulings, unless `interests` gives others.
    Likewise, `unconfirmed` replaces the deputies whose address keeps them out of a confidential item.
    """
    item_id, closed_at = item.id if item else "", meeting.sitting.closed_at
    if interests is None:
        interests = list_item_interests(tx, item) if item else ()
    stand_ins = put_there(
        tx, meeting.terms, meeting.meeting.id, meeting.holders, closed_at, item=item_id, answers=meeting.nominee_answers
    )
    if unconfirmed is None:
        unconfirmed = find_unconfirmed_at(tx, meeting, item)
    at_item = replace(meeting.at_item(item_id), put_there=stand_ins)
    scope = find_scope(tx, item) if item else None
    mandates = apply_instructions(tx, list_mandates(tx, meeting), meeting.meeting.id, scope)
    roll = assemble_roll(at_item, interests, mandates, unconfirmed=unconfirmed)
    # Until the member answers, a deputy counts here. Whatever depends on that waits when it is recorded.
    sendings = tx.sendings(meeting.meeting.id) if roll.facts.nominations else ()
    answers = tuple(sending for sending in sendings if sending.sent is not None and not sending.stand_in)
    return replace(roll, facts=replace(roll.facts, sendings=answers)) if answers else roll


def find_unconfirmed_at(tx: Transaction, meeting: MeetingFacts, item: AgendaItem | None) -> frozenset[str]:
    """Return the deputies present whose email address keeps them out of an item, because it is confidential."""
    if item is None or find_scope(tx, item).confidential is None:
        return frozenset()
    deputies = (person for seat, person in meeting.there.items() if person != meeting.holders.get(seat, person))
    return frozenset(person for person in deputies if find_unconfirmed(tx, meeting.body.id, person))


def list_mandates(tx: Transaction, meeting: MeetingFacts) -> list[Mandate]:
    """Return the deputies and proxies that are in force at a meeting, and the named deputies who could attend."""
    at = judged_as_of(meeting.meeting, meeting.sitting.closed_at or tx.now())
    cover = [*list_accepted_cover(tx, meeting.body.id), *list_ended_since(tx, meeting.meeting, meeting.sitting)]
    cover = [mandate for mandate in reseat_cover(tx, cover, meeting.holders) if _is_in_force(meeting, mandate, at)]
    return add_unheld(tx, cover, meeting.meeting, meeting.holders)


def assemble_roll(
    meeting: MeetingFacts,
    interests: Iterable[MatterInterest | ItemConflict] = (),
    mandates: Iterable[Mandate] = (),
    *,
    unconfirmed: frozenset[str] = frozenset(),
) -> MeetingRoll:
    """Build the roll from facts that are already loaded. `mandates` must be in force."""
    mandates = sorted(mandates, key=lambda mandate: (not mandate.only_when_away, mandate.given_at, mandate.id))
    holders = meeting.holders
    electorate = tuple(Elector(seat=seat, person=person) for seat, person in holders.items())
    there = {seat: person for seat, person in meeting.there.items() if seat in holders and person not in unconfirmed}
    motion = _draft_motion(meeting)
    seconds = map_carried_seats(meeting.terms, motion, holders)
    counted = map_present_seats(seconds, holders, there)
    there = {counted[seat]: person for seat, person in there.items()}
    presiding = counted.get(meeting.chair_seat, meeting.chair_seat)
    acting = {seat: person for seat, person in there.items() if person != holders[seat]}
    room = Room(meeting=meeting.meeting.id, there=there, agreed=False, presiding=presiding, sent=frozenset(acting))
    facts = DecisionFacts(
        decision=motion,
        electorate=electorate,
        holders=holders,
        doubled=doubled_seats(meeting.terms, electorate, motion),
        officer_seats=list_officer_seats(meeting.terms, seconds),
        lapses=meeting.lapses,
        room=room,
        put_there=meeting.put_there,
        conflicts=tuple(as_conflict(meeting, interest) for interest in interests),
        nominations=_list_nominations(meeting, acting, mandates),
        named_at={} if get_deputy_limit(meeting.terms) is None else date_namings(mandates),
        proxies=_list_proxies(meeting, (carry_proxy(mandate, seconds) for mandate in mandates)),
        unconfirmed=unconfirmed,
        ballots=(),
        signature=None,
        ratification=None,
    )
    return MeetingRoll(meeting=meeting, facts=facts)


def _is_in_force(meeting: MeetingFacts, mandate: Mandate, at: datetime) -> bool:
    """Whether an accepted mandate holds at the meeting. Once that is over, accepting one changes nothing."""
    applies = mandate.only_when_away or lasts(mandate, at, meeting.meeting.id)
    if meeting.holders.get(mandate.seat) != mandate.given_by or not applies:
        return False
    is_open = meeting.sitting.began_at is not None and meeting.sitting.closed_at is None
    is_recorded_for_meeting = mandate.meeting is not None and mandate.recorded_by is not None
    return is_open or is_recorded_for_meeting or (mandate.answered_at is not None and mandate.answered_at <= at)


def _draft_motion(meeting: MeetingFacts) -> Decision:
    return Decision(
        team=meeting.meeting.team,
        id="",
        ref="",
        body=meeting.body.id,
        title="",
        text="",
        decision_class=next(iter(meeting.terms.classes)),
        channel=Channel.MEETING,
        opened_by="",
        opened_at=meeting.meeting.held_at,
        terms=meeting.body.terms,
        text_sha="",
        electorate_sha="",
        edition=meeting.edition,
    )


def _list_nominations(
    meeting: MeetingFacts, acting: Mapping[str, str], mandates: Iterable[Mandate]
) -> tuple[Nomination, ...]:
    named = (mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE)
    authority = {(mandate.seat, mandate.person): mandate.authority for mandate in named}
    return tuple(
        Nomination(
            team=meeting.meeting.team,
            id="",
            body=meeting.body.id,
            decision=None,
            seat=seat,
            person=person,
            nominated_by="",
            nominated_at=meeting.meeting.held_at,
            state=OfferState.ACCEPTED,
            authority=authority.get((seat, person)),
        )
        for seat, person in acting.items()
    )


def _list_proxies(meeting: MeetingFacts, mandates: Iterable[Mandate]) -> tuple[LodgedProxy, ...]:
    """Return each seat's earliest proxy that is instructed, or whose holder is still a member."""
    proxies: dict[str, LodgedProxy] = {}
    for mandate in mandates:
        holder = mandate.holder or ""
        is_held = meeting.holders.get(holder) == mandate.person
        if is_held and mandate.instruction:  # A vote that its holder has no room for counts without them.
            held = sum(proxy.holder == holder for proxy in proxies.values())
            is_held = bool(may_give_proxy(meeting.terms, by=mandate.seat, holder=holder, holder_has=held).met)
        if (is_held or mandate.instruction) and mandate.seat not in proxies:
            proxies[mandate.seat] = LodgedProxy(
                team=mandate.team,
                id=mandate.id,
                decision="",
                grantor=mandate.seat,
                holder=holder if is_held else "",
                holder_person=mandate.person if is_held else "",
                instruction=mandate.instruction,
                is_binding=mandate.instruction is not None,
                lodged_by=mandate.given_by,
                lodged_at=mandate.given_at,
                state=OfferState.ACCEPTED,
            )
    return tuple(proxies.values())
