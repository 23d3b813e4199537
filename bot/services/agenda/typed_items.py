"""Link a newly typed agenda item to the earlier matter that it continues, or ask the Chair about it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.agenda.leftovers import bring
from bot.services.matters.labels import find_by_number, label_items, map_numbers, strip_marks
from bot.services.matters.resemblance import Wording
from bot.services.record.matter_links import Doubt, NewBusiness, find_links
from bot.services.record.matter_questions import record_links

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime
    from typing import Any

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.matter_links import Links
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def add_linked_item(tx: Transaction, meeting: MeetingFacts, now: datetime, links: Links, **fields: Any) -> AgendaItem:
    """Enter an item in the matter that `links` gives it. `fields` are passed to `bring`."""
    item = bring(tx, meeting, now, matter=links.matter, **fields)
    record_links(tx, meeting.body, links, item, tx.act.person)
    return item


def find_links_unasked(tx: Transaction, meeting: MeetingFacts, title: str, words: str = "") -> Links:
    """Return the links of an item that arrives without a form in which to ask about them."""
    return find_item_links(tx, NewBusiness(body=meeting.body.id, person=tx.act.person, wording=Wording(title, words)))


def find_line_links(tx: Transaction, meeting: MeetingFacts, title: str, heading: str = "") -> Links:
    """Return the links of a line of an agenda, whose title may be one that comes up at every meeting."""
    new = NewBusiness(
        body=meeting.body.id, person=tx.act.person, wording=Wording(title), may_recur=True, heading=heading
    )
    return find_item_links(tx, new)


def find_numbered_heading(items: Sequence[AgendaItem], number: str) -> str:
    """Return the ID of the item that a new item with this number would be under, or ""."""
    return find_by_number(strip_marks(number), map_numbers(label_items(items))) or ""


def find_item_links(tx: Transaction, new: NewBusiness) -> Links:
    """Link an item to at most one matter, preferring one with interests. The Chair is asked about any others."""
    links = find_links(tx, replace(new, is_item=True))
    same = sorted(links.same, key=lambda earlier: not earlier.interests)
    others = (Doubt(earlier=earlier, denied=False, conflicted=False) for earlier in same[1:])
    return replace(links, same=tuple(same[:1]), doubts=(*links.doubts, *others))
