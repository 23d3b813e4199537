"""Rename an agenda item. It keeps its matter, and its new title goes through the same checks as a new item's."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.agenda.items import is_in_notice, is_late_from, names_matters, set_title
from bot.services.agenda.order import is_listed
from bot.services.agenda.resuming import resume_matter
from bot.services.agenda.typed_items import find_item_links
from bot.services.common.fields import ITEM_TITLE_LIMIT, check_words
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


def find_title_links(
    tx: Transaction, item: AgendaItem, title: str | None, answers: Mapping[str, str], *, can_ask: bool = True
) -> Links:
    """Return the earlier matters that a new title may continue, or the questions to ask about them."""
    if title is None or title == item.title or item.kind is not ItemKind.MATTER:
        return NO_LINKS
    wording = Wording(title, item.words)
    new = NewBusiness(
        body=item.body, person=tx.act.person, wording=wording, answers=answers, can_ask=can_ask, matter=item.matter
    )
    return find_item_links(tx, new)


def rename(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, title: str, links: Links, *, can_wait: bool = True
) -> bool:
    """Give an item a new title, and return whether that awaits agreement.

    It does whenever a new item would be late. Until then the item stays on the agenda under the title that it had.
    A title in the notice that calls the meeting is never late, so `can_wait` is False for it.
    """
    if title == item.title:
        tx.update_item(item.id, proposed_title=None)
        tx.log(item.body, "slack:agenda:title-proposed", {"item": item.id, "title": None})
        return False
    waits = can_wait and is_listed(item) and is_late_from(tx, meeting, tx.act.person)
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


def check_title(meeting: MeetingFacts, item: AgendaItem, title: str) -> Finding | None:
    """Return why an item can't have this new title, or None."""
    # Notice is judged by the title, so an item must not gain it by being given a title that was in the notice.
    is_borrowed = title != item.title and is_in_notice(title, meeting.sitting.matters) and title not in item.titles
    if is_borrowed:
        return Finding(code="title-in-notice", met=False, reading="entry")
    return check_not_in_notice(meeting, item) or check_words(title, name="title", limit=ITEM_TITLE_LIMIT)


def check_not_in_notice(meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    if not names_matters(meeting) or not is_in_notice(item.title, meeting.sitting.matters):
        return None
    kind = meeting.terms.meetings.kinds[meeting.meeting.kind]
    return Finding(code="item-in-notice", clause=kind.clause, met=False, reading=kind.reading)
