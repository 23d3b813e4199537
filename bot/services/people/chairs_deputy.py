"""Who starts votes, arranges meetings and agrees agendas for a Chair or Vice Chair who is away for a period."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from bot.rules.conduct.meetings import sets_agenda
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.common.cover import is_in_force, list_cover_at
from bot.services.people.addresses import find_unconfirmed
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import actors
from bot.services.people.seats import held_on
from storage.facts import Decision, Mandate, MandateKind, OfferState
from storage.transaction import Transaction


def list_officers_cover(tx: Transaction, body: str, terms: Terms) -> list[tuple[str, Mandate]]:
    """Return (office's seat, cover) for each deputy who has an absent officer's powers now.

    A deputy whose email address is unconfirmed has none, because proposals and drafts can be confidential.
    """
    if terms.chairs_deputy is None:
        return []
    deputies = [cover for cover in list_cover_at(tx, body, tx.now(), MandateKind.ALTERNATE) if cover.begins_at]
    holders = tx.holders(body) if deputies else {}
    return [
        (seat, cover)
        for seat in terms.may_preside
        for cover in deputies
        if cover.given_by == holders.get(seat) and find_unconfirmed(tx, body, cover.person) is None
    ]


def list_covered_offices(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """Return the seats of the officers whose powers a person has now."""
    return tuple(seat for seat, cover in list_officers_cover(tx, body, terms) if cover.person == person)


def add_deputies(tx: Transaction, body: str, terms: Terms, people: Iterable[str]) -> tuple[str, ...]:
    """Return these people, followed by the deputies of any absent officers among them."""
    listed = tuple(people)
    deputies = (cover.person for _, cover in list_officers_cover(tx, body, terms) if cover.given_by in listed)
    return tuple(dict.fromkeys((*listed, *deputies)))


def list_arranging_actors(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """Return the capacities in which a person may start a vote or arrange a meeting."""
    return (*list_covered_offices(tx, body, terms, person), *actors(tx, body, terms, person))


def list_opening_actors(tx: Transaction, body: str, terms: Terms, person: str, way: Channel) -> tuple[str, ...]:
    """Return the capacities in which a person may open a decision. Chair's action never passes to a deputy."""
    return (list_arranging_actors if way is Channel.REMOTE else actors)(tx, body, terms, person)


def list_agreeing_seats(tx: Transaction, meeting: MeetingFacts, person: str) -> tuple[str, ...]:
    """Return the seats for which a person can agree a meeting's agenda or its cancellation."""
    return (*list_covered_offices(tx, meeting.body.id, meeting.terms, person), *meeting.rights_of(person))


def find_excused_setters(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats whose holders are away from now until the meeting, and have no deputy to agree its agenda.

    There are none unless the committee has adopted `chairs_deputy`, and an officer or their deputy can still agree it.
    """
    terms, body = meeting.terms, meeting.body.id
    seats = {seat for seat in sets_agenda(terms) if meeting.in_post.get(seat)}
    absences = tx.absences(body) if terms.chairs_deputy is not None and len(seats) > 1 else ()
    away = {entry.person for entry in absences if entry.includes(tx.now()) and entry.includes(meeting.meeting.held_at)}
    excused = {seat for seat in seats if meeting.in_post[seat] in away}
    if excused:
        excused -= {seat for seat, _ in list_officers_cover(tx, body, terms)}
    return set() if (seats - excused).isdisjoint(terms.may_preside) else excused


def find_covered_officer(tx: Transaction, body: str, terms: Terms, person: str, at: datetime) -> str:
    """Return the officer whose powers a person had at a past moment, or "". The record names them as that deputy."""
    members = {
        cover.given_by
        for cover in list_periods_ever(tx, body, terms)
        if cover.person == person and is_in_force(cover, at)
        if (cover.answered_at or at) <= at <= (cover.ended_at or at)
    }
    holders = held_on(tx, body, terms, at) if members else {}
    return next((holder for seat in terms.may_preside if (holder := holders.get(seat)) in members), None) or ""


def find_officer_started_for(tx: Transaction, decision: Decision) -> str:
    """Return the absent officer as whose deputy someone started a vote between meetings, or ""."""
    if decision.channel is not Channel.REMOTE:
        return ""
    if any(elector.person == decision.opened_by for elector in tx.electorate(decision.id)):
        return ""
    return find_covered_officer(tx, decision.body, tx.terms_on(decision), decision.opened_by, decision.opened_at)


def list_periods_ever(tx: Transaction, body: str, terms: Terms) -> list[Mandate]:
    """Return every period that a deputy accepted, even if it is over. There are none if the terms pass on no powers."""
    return [
        cover
        for cover in (tx.mandates_ever(body) if terms.chairs_deputy else ())
        if cover.kind is MandateKind.ALTERNATE and cover.begins_at
        if cover.answered_at and cover.state is not OfferState.DECLINED
    ]
