"""Decide whether business that was carried over can be removed from an agenda."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING

from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.leftovers import CARRIED
from bot.services.agenda.order import is_listed
from bot.services.common.permissions import not_met
from bot.services.matters.headings import find_scope, list_parts
from bot.services.matters.interests import has_interest
from bot.services.record.outcomes import list_motions
from bot.services.record.referrals import list_referrals
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def check_carried_over(tx: Transaction, terms: Terms, item: AgendaItem) -> Finding | None:
    """Of the business that was carried over, only what is ordinary and was not reached can be removed."""
    if _is_carried_over(tx, item) and not _was_only_unreached(tx, item):
        return not_met(terms, "item-carried-over", "meeting")
    return check_remover(tx, terms, item)


def check_remover(tx: Transaction, terms: Terms, item: AgendaItem) -> Finding | None:
    """No one can remove carried-over business if they have an interest in it, its headings or its parts."""
    related = (item, *find_scope(tx, item).headings, *list_parts(tx.items(item.meeting), item.id))
    if _is_carried_over(tx, item) and any(has_interest(tx, other.matter, tx.act.person) for other in related):
        return not_met(terms, "removal-by-interested", "meeting")
    return None


def _is_carried_over(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether this is the only item here for a matter that an earlier meeting or vote left unfinished."""
    if item.kind is not ItemKind.MATTER:
        return False
    if any(other.meeting == item.meeting and is_listed(other) for other in _list_others(tx, item)):
        return False
    return (
        is_automatic(item) or bool(item.decision) or any(last.state in CARRIED for last in _list_earlier(tx, item)[-1:])
    )


def _was_only_unreached(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether no meeting, vote or sub-committee has passed a matter on since it was last dealt with."""
    if item.decision or list_referrals(tx, item.matter):
        return False
    since = list(takewhile(lambda other: other.state is not ItemState.DONE, reversed(_list_earlier(tx, item))))
    from_below = {sent.item for sent in tx.sent_here(item.body)}
    if not (since or item.task) or not from_below.isdisjoint(other.id for other in (item, *since)):
        return False
    return all(
        (lies_ahead(other) or other.state is ItemState.NOT_TAKEN) and not list_motions(tx, other) for other in since
    )


def _list_others(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    return [other for other in tx.matter_items(item.matter) if other.id != item.id and other.kind is item.kind]


def _list_earlier(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    others = _list_others(tx, item)
    return [other for other in others if other.meeting != item.meeting and other.proposed_at <= item.proposed_at]
