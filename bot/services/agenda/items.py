"""The items of an agenda: how one is entered and settled, which are late, and which the notice named."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypedDict, Unpack
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.facts.findings import Finding, Result
from bot.rules.parsing.lists import lines_typed
from bot.services.agenda.item_interests import apply_to_item
from bot.services.agenda.order import place_item
from bot.services.common.permissions import not_met
from bot.services.common.roles import Phase
from bot.services.people.at_meeting import days_off, out_of_phase
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import AgendaItem, ItemKind, ItemState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Meeting, Sitting
    from storage.transaction import Transaction


AFTER_A_VOTE = {
    Result.REFERRED: ItemState.REFERRED,
    Result.DEFERRED: ItemState.DEFERRED,
    Result.DISPUTED: ItemState.DONE,
}
"""What the terms make of an agenda item whose decision ended so, whatever anybody says became of it."""


def is_late(house: MeetingFacts, now: datetime) -> bool:
    """Whether an item that comes now is late: past the day that the terms name, or after the agenda was set."""
    if house.sitting.agenda_agreed_at is not None or names_matters(house):
        return True
    zone = ZoneInfo(house.terms.time_zone)
    due = [
        duty.on
        for duty in from_meeting(
            house.terms,
            house.meeting.held_at.astimezone(zone).date(),
            days_off(house.terms, house.meeting.held_at),
            kind=house.meeting.kind,
        )
        if duty.name == "agenda-items"
    ]
    return bool(due) and now.astimezone(zone).date() > due[0]


def lies_ahead(item: AgendaItem) -> bool:
    """Whether an item is still to be taken."""
    return item.state in (ItemState.PROPOSED, ItemState.ACCEPTED)


def too_late(house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Why nothing can be declared on an item any more, or None."""
    if item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        return not_met(house.terms, "item-settled", "meeting", title=item.title)
    return out_of_phase(house, Phase.OPEN)


def matters_of(notice: str) -> list[str]:
    """What a notice says is to be discussed: one matter a line, each an item of the agenda, which numbers them."""
    return lines_typed(notice)


def set_title(tx: Transaction, item: AgendaItem, title: str) -> None:
    """Rename an item. It remembers its earlier titles, and members have had no notice of it under the new one."""
    former = "\n".join(dict.fromkeys(earlier for earlier in item.titles if earlier and earlier != title))
    tx.update_item(item.id, title=title, former_titles=former or None, proposed_title=None, notified_at=None)
    tx.log(item.body, "slack:agenda:item-renamed", {"item": item.id, "title": tx.text(title)})


def is_automatic(item: AgendaItem) -> bool:
    """Return whether Quorate put an item on the agenda without anyone proposing it."""
    return not item.proposed_by


def is_withdrawn(item: AgendaItem) -> bool:
    """Return whether Quorate took an item off the agenda, because it moved to another meeting or no longer applies."""
    return item.state is ItemState.NOT_TAKEN and not item.left_off_by


def names_matters(house: MeetingFacts) -> bool:
    """Whether notice was given of this meeting that had to name its matters."""
    return is_limited_to_notice(house.terms, house.meeting, house.sitting)


def is_limited_to_notice(terms: Terms, meeting: Meeting, sitting: Sitting) -> bool:
    """Return whether a meeting can decide only the business that its notice named."""
    kind = terms.meetings.kinds.get(meeting.kind)
    return kind is not None and kind.names_matters and bool(sitting.called_by)


def not_in_notice(house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Why an item that such a notice did not name is discussed, and not decided; None for every other."""
    if not names_matters(house) or item.title in matters_of(house.sitting.matters):
        return None
    kind, facts = house.terms.meetings.kinds[house.meeting.kind], {"title": item.title}
    return Finding(code="not-in-the-notice", clause=kind.clause, met=False, facts=facts, reading=kind.reading)


class ItemDetails(TypedDict, total=False):
    """The fields of an `AgendaItem` that `enter_item` stores as they are given."""

    presenter: str
    minutes_allowed: int | None
    standing: str
    former_titles: str | None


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
    **details: Unpack[ItemDetails],
) -> AgendaItem:
    """Store an item in its usual position on the agenda; one that comes late is proposed only.

    An item about a decision is confidential if that is, and belongs to its matter. Otherwise it continues `matter`, or
    starts a matter of its own. An `automatic` item has no proposer.
    """
    about = tx.decision(decision) if decision else None
    there, item_id = tx.items(house.meeting.id), tx.new_id()
    item = AgendaItem(
        team=house.meeting.team,
        id=item_id,
        body=house.body.id,
        meeting=house.meeting.id,
        place=max((one.place for one in there), default=0) + 1,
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
        **details,
    )
    return _store_item(tx, item)


def _store_item(tx: Transaction, item: AgendaItem) -> AgendaItem:
    tx.add_item(item)
    place_item(tx, item)
    if item.matter != item.id:
        apply_to_item(tx, item)
    return item


def note_outcome(tx: Transaction, house: MeetingFacts, item: AgendaItem, outcome: ItemState, note: str) -> None:
    """Keep what became of an item, with the words for the minutes ("": none)."""
    tx.update_item(item.id, state=outcome, note=note, settled_at=tx.now())
    data = {"item": item.id, "outcome": outcome.value, "note": tx.text(note) if note else None}
    tx.log(house.body.id, "slack:agenda:item-settled", data)
