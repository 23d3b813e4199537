"""Store agenda items and their outcomes, and work out which are late and which the notice named."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypedDict, Unpack
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.facts.findings import Finding, Result
from bot.rules.parsing.agendas import list_readings, read_agenda
from bot.rules.parsing.lists import lines_typed
from bot.services.agenda.item_interests import apply_to_item
from bot.services.agenda.notes import build_note
from bot.services.agenda.numbering import store_letters
from bot.services.agenda.order import is_listed, place_item
from bot.services.agenda.paper_dates import date_links
from bot.services.common.permissions import not_met
from bot.services.common.roles import Phase
from bot.services.common.visibility import WITHHELD
from bot.services.people.at_meeting import days_off, out_of_phase, unfit_at
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import is_agenda_past
from bot.services.people.proxy_vote_receipts import tell_proxy_voters
from bot.services.people.ruling_requests import forward_requests
from bot.services.record.outcomes import list_motions
from bot.services.record.referrals import is_referred, led_to
from storage.facts import AgendaItem, ItemKind, ItemState
from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Meeting, Sitting
    from storage.transaction import Transaction


AFTER_A_VOTE = {
    Result.REFERRED: ItemState.REFERRED,
    Result.DEFERRED: ItemState.DEFERRED,
    Result.DISPUTED: ItemState.DONE,
}
"""The item state that each of these results imposes, whichever outcome the meeting chooses."""


def find_imposed_state(tx: Transaction, item: AgendaItem) -> ItemState | None:
    """Return the state that an item must take because one of its motions is still passed on, or None."""
    if not any(is_referred(tx, motion) for motion in list_motions(tx, item)):
        return None
    result = led_to(tx, item)
    return None if result is None else AFTER_A_VOTE.get(result)


def is_late(house: MeetingFacts, now: datetime, *, by_compiler: bool = False) -> bool:
    """Return whether an item added now would be late.

    It is late after the deadline in the terms, once the agenda is agreed, or if the meeting is limited to its notice.
    Nothing is late on an agenda that is entered after its meeting. The deadline is for submitting items to the people
    who compile the agenda, so it doesn't apply to theirs.
    """
    if is_agenda_past(house.meeting, house.sitting, now):
        return False
    if house.sitting.agenda_agreed_at is not None or names_matters(house):
        return True
    due = None if by_compiler else find_item_deadline(house)
    return due is not None and now.astimezone(ZoneInfo(house.terms.time_zone)).date() > due


def is_late_from(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether an item that this person added now would be late."""
    return is_late(meeting, tx.now(), by_compiler=unfit_at(tx, "agenda-edit", meeting, person) is None)


def find_item_deadline(meeting: MeetingFacts) -> date | None:
    """Return the last day for submitting items to a meeting, or None if the terms set none."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    day = held_at.astimezone(ZoneInfo(terms.time_zone)).date()
    duties = from_meeting(terms, day, days_off(terms, held_at), kind=meeting.meeting.kind)
    return next((duty.on for duty in duties if duty.name == "agenda-items"), None)


def is_other_business(item: AgendaItem) -> bool:
    """Return whether an item was raised under "Any other business": it is late, and accepted without being sent out."""
    return item.late and is_listed(item) and item.notified_at is None


def lies_ahead(item: AgendaItem) -> bool:
    """Return whether an item has yet to be taken."""
    return item.state in (ItemState.PROPOSED, ItemState.ACCEPTED)


def is_held_ratification(item: AgendaItem, about: Decision | None) -> bool:
    """Return whether a ratification can't be taken yet, because a correction that would change it is waiting."""
    is_held = about is not None and about.hold is Hold.CORRECTION
    return is_held and item.kind is ItemKind.RATIFICATION and lies_ahead(item)


def too_late(house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return a finding if the item is settled or its meeting is over, so that nothing can be added to it."""
    if item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        title = item.title if item.confidential is None else WITHHELD
        return not_met(house.terms, "item-settled", "meeting", title=title)
    return out_of_phase(house, Phase.OPEN)


def matters_of(notice: str) -> list[str]:
    """Split the matters in a meeting's notice into agenda item titles, one per line, without their numbering."""
    return [line.title for line in read_agenda(notice)]


def is_in_notice(title: str, notice: str) -> bool:
    """Return whether a notice names this title. Earlier releases left numbers such as 3.1 in an item's title."""
    return any(title in list_readings(line) for line in read_agenda(notice)) or title in lines_typed(notice)


def set_title(tx: Transaction, item: AgendaItem, title: str) -> None:
    """Rename an item. It remembers its earlier titles, and members have had no notice of it under the new one."""
    former = "\n".join(dict.fromkeys(earlier for earlier in item.titles if earlier and earlier != title))
    tx.update_item(
        item.id, title=title, former_titles=former or None, proposed_title=None, notified_at=None, on_summons=None
    )
    tx.log(item.body, "slack:agenda:item-renamed", {"item": item.id, "title": tx.text(title)})
    if item.kind is ItemKind.MATTER and title != item.title:
        tell_proxy_voters(tx, item)


def is_automatic(item: AgendaItem) -> bool:
    """Return whether Quorate put an item on the agenda without anyone proposing it."""
    return not item.proposed_by


def is_withdrawn(item: AgendaItem) -> bool:
    """Return whether Quorate took an item off the agenda, because it moved to another meeting or no longer applies."""
    return item.state is ItemState.NOT_TAKEN and not item.left_off_by


def names_matters(house: MeetingFacts) -> bool:
    """Return whether the meeting can decide only the matters that its notice named."""
    return is_limited_to_notice(house.terms, house.meeting, house.sitting)


def is_limited_to_notice(terms: Terms, meeting: Meeting, sitting: Sitting) -> bool:
    """Return whether a meeting can decide only the business that its notice named."""
    kind = terms.meetings.kinds.get(meeting.kind)
    return kind is not None and kind.names_matters and bool(sitting.called_by)


def not_in_notice(house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return a finding if the meeting is limited to its notice and that omits the item, so it cannot be decided."""
    if not names_matters(house) or is_in_notice(item.title, house.sitting.matters):
        return None
    kind, facts = house.terms.meetings.kinds[house.meeting.kind], {"title": item.title}
    return Finding(code="not-in-the-notice", clause=kind.clause, met=False, facts=facts, reading=kind.reading)


class ItemDetails(TypedDict, total=False):
    """The fields of an `AgendaItem` that `enter_item` stores as they are given."""

    presenter: str
    minutes_allowed: int | None
    standing: str
    former_titles: str | None
    uploads: str
    link_dates: str | None
    label: str | None
    task: str | None


def enter_item(
    tx: Transaction,
    house: MeetingFacts,
    now: datetime,
    *,
    title: str,
    kind: ItemKind = ItemKind.MATTER,
    words: str = "",
    papers: str = "",
    late: bool = False,
    decision: str = "",
    confidential: str | None = None,
    matter: str = "",
    automatic: bool = False,
    is_placed: bool = True,
    **details: Unpack[ItemDetails],
) -> AgendaItem:
    """Store an item in its usual position on the agenda. A late item is only proposed.

    An item about a decision takes that decision's confidentiality and matter. Otherwise it continues `matter`, or
    starts a matter of its own. An `automatic` item has no proposer. Unless `is_placed`, it is left at the end.
    """
    about = tx.decision(decision) if decision else None
    items, item_id = tx.items(house.meeting.id), tx.new_id()
    details.setdefault("link_dates", None if automatic else date_links(papers, (), now))
    item = AgendaItem(
        team=house.meeting.team,
        id=item_id,
        body=house.body.id,
        meeting=house.meeting.id,
        place=max((other.place for other in items), default=0) + 1,
        kind=kind,
        title=title,
        words=words,
        papers=papers,
        proposed_by="" if automatic else tx.act.person,
        proposed_at=now,
        late=late,
        state=ItemState.PROPOSED if late else ItemState.ACCEPTED,
        decision=decision,
        confidential=about.confidential if about and confidential is None else confidential,
        matter=about.matter if about else matter or item_id,
        has_current_numbering=True,
        can_be_unnumbered=True,
        **details,
    )
    return _store_item(tx, item, is_placed=is_placed)


def _store_item(tx: Transaction, item: AgendaItem, *, is_placed: bool) -> AgendaItem:
    tx.add_item(item)
    if is_placed:
        place_item(tx, item)
        if item.confidential is not None:
            store_letters(tx, item.meeting)
    if item.matter != item.id:
        apply_to_item(tx, item)
        forward_requests(tx, item.matter)
    return item


def note_outcome(tx: Transaction, house: MeetingFacts, item: AgendaItem, outcome: ItemState, note: str) -> None:
    """Store and log an item's outcome, with its note for the minutes (which may be empty)."""
    if note != item.note:
        note = build_note(item.note, note)
    tx.update_item(item.id, state=outcome, note=note, settled_at=tx.now())
    data = {"item": item.id, "outcome": outcome.value, "note": tx.text(note) if note else None}
    tx.log(house.body.id, "slack:agenda:item-settled", data)
