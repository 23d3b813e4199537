"""List, for the officers, who seems to have an interest in some business and has declared nothing."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.terms.contractors import find_mentioned
from bot.services.common.spending import is_spending
from bot.services.interests.matches import find_paid_contractors, list_readable, match_decision, match_item
from bot.services.interests.representatives import find_representatives, list_deputies, select_in_roles
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import find_interested
from storage.facts import Interest

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class RegisterMatch:
    name: str
    organisation: str
    is_by_role: bool = False
    """They represent contractors whom the spending mentions, and have no matching entry."""


def list_undeclared_on_vote(tx: Transaction, vote: Decision) -> tuple[RegisterMatch, ...]:
    """Return the matches among a vote's members and their deputies."""
    entries = match_decision(tx, vote)
    representatives = find_representatives(tx, vote, find_paid_contractors(tx, vote))
    if not (entries or representatives):
        return ()
    members = get_seat_holders(tx, vote, tx.electorate(vote.id)).values()
    people = {*members, *(deputy for _, deputy in list_deputies(tx, vote))}
    return _list_undeclared(tx, vote, entries, representatives, people)


def map_undeclared_on_items(
    tx: Transaction, meeting: MeetingFacts, items: Iterable[AgendaItem], reader: str, costed: Collection[str] = ()
) -> dict[str, tuple[RegisterMatch, ...]]:
    """Return the matches by item ID. Absent members are included, because they may arrive or have a proxy.

    `costed` has the IDs of the items that give a cost before they have a decision.
    """
    register = tx.all(Interest, body=meeting.body.id)
    if not (register or meeting.terms.contractors):
        return {}
    seated = [*meeting.holders.items(), *meeting.there.items()]
    people = {*(person for _, person in seated), *tx.attendees(meeting.body.id).values()}
    matches = {}
    for item in items:
        roles = find_item_contractors(tx, meeting, item, reader, has_cost=item.id in costed)
        entries = match_item(tx, register, meeting, item, reader, contractors=roles) if register else ()
        if entries or roles:
            matches[item.id] = _list_undeclared(
                tx, item, entries, select_in_roles(meeting.terms, roles, seated), people
            )
    return matches


def find_item_contractors(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reader: str, *, has_cost: bool
) -> frozenset[str]:
    """Return the roles of the contractors that an item mentions, if it involves spending."""
    if not meeting.terms.contractors:
        return frozenset()
    texts, decisions = list_readable(tx, item, reader)
    if has_cost or any(is_spending(tx, decision) for decision in decisions):
        return find_mentioned(meeting.terms.contractors, texts)
    return frozenset()


def _list_undeclared(
    tx: Transaction,
    subject: Decision | AgendaItem,
    entries: Sequence[Interest],
    representatives: set[str],
    people: Collection[str | None],
) -> tuple[RegisterMatch, ...]:
    declared = find_interested(tx, subject)
    registered = {entry.person for entry in entries}
    profiles = tx.people({person for person in registered | representatives if person in people} - set(declared))
    matches = [
        RegisterMatch(profiles[entry.person].name, entry.organisation) for entry in entries if entry.person in profiles
    ]
    names = sorted(profiles[person].name for person in representatives - registered if person in profiles)
    return (*dict.fromkeys(matches), *(RegisterMatch(name, "", is_by_role=True) for name in names))
