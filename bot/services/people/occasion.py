"""The people around a vote or an agenda item, in one shape, so that the same rules apply to both."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from bot.rules.terms.parts import Terms
from bot.services.common.cover import list_cover_at, list_meeting_cover
from bot.services.people.addresses import find_unconfirmed, is_unconfirmed_on
from bot.services.people.at_meeting import named_for
from bot.services.people.confidence import can_read_decision
from bot.services.people.elected_officers import map_officers_for_vote
from bot.services.people.in_body import rank_offices
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.officer_seats import map_officers
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.recusals import Recusals, find_interested, recusals_on, recusals_on_item
from bot.services.people.room import room_of
from bot.services.people.seats import seated_under
from bot.services.people.unconfirmed_alternates import unsent
from storage.facts import Decision, MandateKind, OfferState, PlaceKind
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
            secretaries=tuple(tx.officers(decision.body, SECRETARIAT)),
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
            secretaries=tuple(tx.officers(body, SECRETARIAT)),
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
