"""The agenda: items that come by themselves, items that people bring, and the agreement of those who set it."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_set_agenda, sets_agenda
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import PAPERS_LIMIT, links_typed
from bot.services.agenda.agreement import (
    anything_on,
    ask_setters,
    asked_about,
    find_last_change,
    has_unagreed_changes,
    note_edit,
    proposed,
    redraw_questions,
    setters,
)
from bot.services.agenda.coming import prepared, update_agendas
from bot.services.agenda.declarations import ask_to_declare
from bot.services.agenda.invitations import retell_invited
from bot.services.agenda.items import is_late, set_title
from bot.services.agenda.order import place_item
from bot.services.agenda.typed_items import add_linked_item, find_item_links
from bot.services.common.fields import REASON_LIMIT, TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.matters.resemblance import Wording
from bot.services.people.at_meeting import (
    actors_at,
    change,
    first_met,
    load_meeting,
    out_of_phase,
    post_agenda,
    redraw_agenda,
    refresh_panel,
    refuse_at,
    tell_at,
    unfit_at,
)
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.record.matter_links import NewBusiness
from storage.facts import Act, Agreement, Consent, ItemKind, ItemState, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from storage.facts import AgendaItem
    from storage.transaction import Transaction

WORDS_LIMIT = 1500


@dataclass(frozen=True, slots=True, kw_only=True)
class AddItem:
    """`papers`: links, one a line. `confidential`: why it is kept among the members; empty: it is not."""

    act: Act
    meeting: str
    title: str
    words: str = ""
    papers: str = ""
    confidential: str = ""
    same_matter: Mapping[str, str] = field(default_factory=dict)
    can_ask: bool = False
    """This and `same_matter` are as in `OpenDecision`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemAdded:
    """`late`: it waits for those who set the agenda."""

    item: str
    meeting: str
    title: str
    late: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreeAgenda:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaAgreed:
    """`missing`: seats whose agreement is still needed; none: the agenda is set."""

    meeting: str
    missing: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaveOut:
    act: Act
    item: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LeftOut:
    item: str
    meeting: str
    title: str


def add_item(tx: Transaction, command: AddItem) -> ItemAdded | Refusal | FieldErrors:
    """Enter an agenda item. One that comes late, or after the agenda was set, waits for those who set it."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", house, command.act.person)
    if finding is not None:
        return refuse_at(tx, "agenda-item", finding, house)
    title, words = clean_text(command.title), clean_text(command.words, lines=True)
    papers = clean_text(links_typed(command.papers), lines=True)
    confidential = clean_text(command.confidential, lines=True)
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "words": check_words(words, name="text", limit=WORDS_LIMIT, required=False),
        "papers": check_words(papers, name="note", limit=PAPERS_LIMIT, required=False),
        "confidential": check_words(confidential, name="reason", limit=REASON_LIMIT, required=False),
    }
    if (wrong := wrong_fields(errors)) is not None:
        return wrong
    new = NewBusiness(
        body=house.body.id,
        person=command.act.person,
        wording=Wording(title, words),
        answers=command.same_matter,
        can_ask=command.can_ask,
    )
    links = find_item_links(tx, new)
    if links.questions is not None:
        return links.questions

    now = tx.now()
    house = prepared(tx, house, now)
    late = is_late(house, now)
    why = confidential or None
    item = add_linked_item(tx, house, now, links, title=title, words=words, papers=papers, late=late, confidential=why)
    tx.log(house.body.id, "slack:agenda:item-added", {"item": item.id, "late": late, "title": tx.text(title)})
    update_agendas(tx, house.body.id, revived=house.meeting.id)
    if late:
        ask_setters(tx, house, item.id)

    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    return ItemAdded(item=item.id, meeting=house.meeting.id, title=title, late=late)


def agreed_seats(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Seats that have agreed to the agenda as it stands now, and those that nobody holds, which are not waited for."""
    added = find_last_change(tx, house)
    given = {
        seat
        for one in tx.agreements(house.meeting.id)
        if one.about is Consent.AGENDA and (added is None or one.at >= added)
        for seat in (one.seat, *house.seats_of(one.person))
    }
    vacant = {seat for seat in sets_agenda(house.terms) if house.holders.get(seat) is None}
    return frozenset(given | vacant)


def agenda_waits_for(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Seats whose agreement to the agenda is still needed."""
    agreed = agreed_seats(tx, house)
    return tuple(seat for seat in sets_agenda(house.terms) if seat not in agreed)


def agree_agenda(tx: Transaction, command: AgreeAgenda) -> AgendaAgreed | Refusal:
    """Agree to the agenda as it stands. With the last agreement it is set, late items with it, and sent to all."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding = check_may_agree(tx, house, person) or out_of_phase(house, Phase.OPEN)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, house)
    now = tx.now()
    house = prepared(tx, house, now)
    missing_before = agenda_waits_for(tx, house)
    if not anything_on(tx, house):
        return refuse_at(tx, "agenda-agreement", not_met(house.terms, "agenda-still-empty", "meeting"), house)
    if house.sitting.agenda_agreed_at is not None and not missing_before and not has_unagreed_changes(tx, house):
        return refuse_at(tx, "agenda-agreement", not_met(house.terms, "agenda-already-set", "meeting"), house)

    seat = next(iter(house.seats_of(person)), "")
    fact = Agreement(
        team=house.meeting.team,
        id=tx.new_id(),
        meeting=house.meeting.id,
        about=Consent.AGENDA,
        seat=seat,
        person=person,
        at=now,
    )
    tx.add_agreement(fact)
    tx.log(house.body.id, "slack:agenda:agreed", {"meeting": house.meeting.id, "seat": seat})
    for about in asked_about(tx, house):
        tx.redraw(key=f"agenda-asked:{about}:{person}")
    missing = agenda_waits_for(tx, house)

    if missing:
        for other in setters(house):
            if other != person and not set(house.seats_of(other)).isdisjoint(missing):
                tell_at(tx, "agenda-asked", house, other, f"{house.meeting.id}:{now.isoformat()}")
    else:
        _set(tx, house, now)
    return AgendaAgreed(meeting=house.meeting.id, missing=missing)


def _set(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    for item in proposed(tx, house):
        tx.update_item(item.id, state=ItemState.ACCEPTED)
        place_item(tx, item)
    for item in tx.items(house.meeting.id):
        if item.proposed_title and item.state is ItemState.ACCEPTED:
            set_title(tx, item, item.proposed_title)
    update_agendas(tx, house.body.id, revived=house.meeting.id)
    for item in tx.items(house.meeting.id):
        if item.notified_at is None and item.state is ItemState.ACCEPTED:
            tx.update_item(item.id, notified_at=now)
    redraw_questions(tx, house)
    redraw_agenda(tx, house)
    house = change(tx, house, agenda_agreed_at=now)
    if not post_agenda(tx, house, now):
        ask_to_declare(tx, house)
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)


def check_may_agree(tx: Transaction, house: MeetingFacts, person: str) -> Finding | None:
    """Why somebody has no part in setting the agenda; those whom the terms name, each have one."""
    if not set(sets_agenda(house.terms)).isdisjoint(house.seats_of(person)):
        return None
    kind = house.meeting.kind
    findings = [may_set_agenda(house.terms, by=one, kind=kind) for one in actors_at(tx, house, person)]
    finding = first_met(findings)
    return None if finding.met else finding


def leave_out(tx: Transaction, command: LeaveOut) -> LeftOut | Refusal:
    """Leave an item off the agenda; whoever brought it is told."""
    item = tx.item(command.item)
    house = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = check_may_agree(tx, house, command.act.person) or out_of_phase(house, Phase.OPEN)
    if finding is None and item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        finding = not_met(house.terms, "item-settled", "meeting", title=item.title)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, house)
    return leave_off(tx, house, item)


def leave_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> LeftOut:
    """Record that the acting user left an item off, and tell the people concerned."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now(), left_off_by=tx.act.person)
    place_item(tx, item)
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})

    if item.state is ItemState.ACCEPTED:
        note_edit(tx, house)
    if item.proposed_by not in ("", tx.act.person) and item.kind is ItemKind.MATTER:
        tell_at(tx, "item-left-out", house, item.proposed_by, item.id, item=item.id)
    if item.late:
        redraw_questions(tx, house)
    if house.sitting.state is SittingState.SITTING:
        refresh_panel(tx, house)
    retell_invited(tx, house, item.id)
    return LeftOut(item=item.id, meeting=house.meeting.id, title=item.title)
