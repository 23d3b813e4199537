"""Find the business that followed from an agenda item or a decision, and so may repeat its words. Writes nothing."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Protocol

from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.common.fields import clean_text
from bot.services.matters.headings import find_motion_scope
from bot.services.matters.labels import label_items, list_headings
from bot.services.record.matter_links import REPLACES, REPLACES_OTHER, RESCINDS
from storage.facts import AgendaItem, Decision, ItemKind
from storage.facts.petitions import Petition

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.record.matter_links import Links
    from storage.transaction import Transaction

KEPT_OPEN = "slack:agenda:item-open-by-choice"
_EVER = datetime(1970, 1, 1, tzinfo=UTC)
_QUOTED = 40
"""How much of a title shows that it is quoted. A form that copies a long one shortens it."""


@dataclass(frozen=True, slots=True)
class Business:
    """Agenda items and decisions, by ID."""

    items: dict[str, AgendaItem] = field(default_factory=dict)
    decisions: dict[str, Decision] = field(default_factory=dict)

    def select_open(self) -> Business:
        """Return those that are not confidential."""
        return Business(
            {ident: item for ident, item in self.items.items() if item.confidential is None},
            {ident: decision for ident, decision in self.decisions.items() if decision.confidential is None},
        )


class _Form(Protocol):
    @property
    def confidential(self) -> str: ...
    @property
    def is_reason_preset(self) -> bool: ...


def choose_confidentiality(tx: Transaction, form: _Form, links: Links, *followed: str) -> str:
    """Return why new business is confidential, or "" if it is public. It has these links, and follows these decisions.

    An empty field is an answer only if someone cleared it. A decision may have been marked since the form was opened.
    """
    if form.is_reason_preset or clean_text(form.confidential):
        return form.confidential
    decisions = (tx.decision(ident) for ident in dict.fromkeys((*followed, links.replaces)) if ident)
    earlier = (*decisions, *(matter.occasion for matter in links.same))
    return next((business.confidential for business in earlier if business and business.confidential), "")


def is_open_by_choice(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether someone moved an item to Part I or cleared its reason, perhaps before it was carried over."""
    chosen = {json.loads(event.bytes)["data"]["item"] for event in tx.entries_of(item.body, KEPT_OPEN)}
    copies = (other for other in tx.matter_items(item.matter) if not set(other.titles).isdisjoint(item.titles))
    return any(copy.id in chosen for copy in copies)


def follows_heading(item: AgendaItem) -> bool:
    """Return whether an item takes its heading's confidentiality.

    The declarations never do, because they hold the interests in all the public business.
    """
    has_own = item.confidential is not None and not item.inherits_confidentiality
    return not has_own and item.kind is not ItemKind.DECLARATIONS


def list_following_parts(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    """Return the parts, at any depth, whose confidentiality is this item's."""
    items = tx.items(item.meeting)
    numbered = {ident: label.heading for ident, label in label_items(items).items()}
    headings = {part.id: part.heading or numbered.get(part.id) for part in items if follows_heading(part)}
    return [part for part in items if item.id in list_headings(part.id, headings)]


def list_item_motions(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the motions that were put under an item, or that cover it."""
    put = (row for row in tx.tabled_at(item.meeting) if item.id in (row.item, *(row.covers or "").split()))
    return [motion for row in put if (motion := tx.decision(row.decision)) is not None]


def trace_business(tx: Transaction, sources: Iterable[AgendaItem | Decision]) -> Business:
    """Return the sources, with their parts and motions and everything that followed from them, at any remove."""
    traced, waiting = Business(), list(sources)
    while waiting:
        for source in waiting:  # This grows as it is read.
            if isinstance(source, AgendaItem) and source.id not in traced.items:
                traced.items[source.id] = source
                waiting += [*list_following_parts(tx, source), *list_item_motions(tx, source)]
                waiting += _list_later_items(tx, source, source.proposed_at, source.meeting)
            elif isinstance(source, Decision) and source.id not in traced.decisions:
                traced.decisions[source.id] = source
                tabled = tx.tabled(source.id)
                waiting += tx.opened_again(source.id)
                waiting += _list_later_items(tx, source, source.opened_at, tabled.meeting if tabled else "")
        waiting = [item for decision in traced.decisions if (item := _find_untraced_item(tx, decision, traced))]
    return traced


def _find_untraced_item(tx: Transaction, decision: str, traced: Business) -> AgendaItem | None:
    """Return the item that must be hidden for a motion to be, because a motion is as confidential as its item."""
    if (tabled := tx.tabled(decision)) is None:
        return None
    scope = find_motion_scope(tx, tabled)
    return None if any(item.id in traced.items for item in (scope.item, *scope.parts)) else scope.item


def _list_later_items(
    tx: Transaction, source: AgendaItem | Decision, since: datetime, meeting: str
) -> list[AgendaItem]:
    """Return the items that continue a source. One that has been taken counts only if it has the source's title."""

    def follows(item: AgendaItem) -> bool:
        if item.decision == source.id:
            return True
        is_about_other_decision = bool(item.decision) and item.kind is not ItemKind.MATTER
        if is_about_other_decision or item.proposed_at < since or item.meeting == meeting:
            return False
        if meeting and _is_held_before(tx, item.meeting, meeting):
            return False
        return lies_ahead(item) or is_automatic(item) or _quotes(item, source.title)

    return [item for item in tx.matter_items(source.matter) if follows(item)]


def _is_held_before(tx: Transaction, first: str, second: str) -> bool:
    one, other = tx.meeting(first), tx.meeting(second)
    return one is not None and other is not None and one.held_at < other.held_at


def _quotes(item: AgendaItem, title: str) -> bool:
    return bool(title) and any(title[:_QUOTED].casefold() in text.casefold() for text in (*item.titles, item.words))


def list_petitions_about(tx: Transaction, body: str, decisions: Iterable[Decision]) -> list[Petition]:
    """Return members' requests to stop these decisions' votes, and proposals that began them or would follow them."""
    ids, matters = set[str](), set[str]()
    for decision in decisions:
        ids.add(decision.id)
        matters.add(decision.matter)

    def is_about(petition: Petition) -> bool:
        form = petition.form or {}
        named = {petition.decision, petition.became, form.get("after")}
        answers = form.get("same_matter")
        for matter, answer in answers.items() if isinstance(answers, dict) else ():
            if matter in matters and answer in (REPLACES, RESCINDS):
                return True
            named.add(answer.removeprefix(REPLACES_OTHER))
        return not ids.isdisjoint(named)

    return list(filter(is_about, tx.all(Petition, body=body))) if ids else []


def find_open_followers(tx: Transaction, body: str) -> Business:
    """Return a body's public business that followed from confidential business. Some may be public on purpose.

    Before 0.8.0, a member's item to rescind a decision was not linked to it. That is known by what its form filled in.
    """
    items = tx.items_since(body, _EVER)
    decisions = [decision for decision in tx.decisions_since(body, _EVER) if decision.confidential is not None]
    unlinked = [
        item
        for decision in decisions
        for item in items
        if decision.ref in item.words and _quotes(item, decision.title) and item.proposed_at >= decision.opened_at
    ]
    hidden = [item for item in items if item.confidential is not None]
    return trace_business(tx, (*hidden, *decisions, *unlinked)).select_open()
