"""Rename an agenda item. It keeps its matter, and its new title goes through the same checks as a new item's."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.coming import update_agendas
from bot.services.agenda.items import is_late, set_title
from bot.services.agenda.order import is_listed
from bot.services.agenda.resuming import resume_matter
from bot.services.agenda.typed_items import find_item_links
from bot.services.decisions.matter_interests import join_matters
from bot.services.matters.resemblance import Wording
from bot.services.record.matter_links import NO_LINKS, NewBusiness
from bot.services.record.matter_questions import record_links
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.matter_links import Links
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def find_title_links(tx: Transaction, item: AgendaItem, title: str | None, answers: Mapping[str, str]) -> Links:
    """Return the earlier matters that a new title may continue, or the questions to ask about them."""
    if title is None or title == item.title or item.kind is not ItemKind.MATTER:
        return NO_LINKS
    wording = Wording(title, item.words)
    new = NewBusiness(
        body=item.body, person=tx.act.person, wording=wording, answers=answers, can_ask=True, matter=item.matter
    )
    return find_item_links(tx, new)


def rename(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, title: str, links: Links) -> bool:
    """Give an item a new title, and return whether that awaits agreement.

    It does whenever a new item would be late. Until then the item stays on the agenda under the title that it had.
    """
    if title == item.title:
        tx.update_item(item.id, proposed_title=None)
        tx.log(item.body, "slack:agenda:title-proposed", {"item": item.id, "title": None})
        return False
    waits = is_listed(item) and is_late(meeting, tx.now())
    tx.update_item(item.id, renamed_at=tx.now())
    if waits:
        tx.update_item(item.id, proposed_title=title)
        tx.log(item.body, "slack:agenda:title-proposed", {"item": item.id, "title": tx.text(title)})
    else:
        set_title(tx, item, title)
    if item.kind is ItemKind.MATTER:
        _link_matter(tx, meeting, item, links)
    return waits


def _link_matter(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, links: Links) -> None:
    """Join the item's matter to the one that it is said to continue, so that it has the history of both."""
    record_links(tx, meeting.body, links, item, tx.act.person)
    if links.matter:
        resume_matter(tx, item, links.matter)
        join_matters(tx, item.matter, links.matter)
        update_agendas(tx, item.body)
