"""List, for the officers, who has a matching entry in the register of interests and has declared nothing."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.interests.matches import match_decision, match_item
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import find_interested
from storage.facts import OfferState

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision, Interest
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class RegisterMatch:
    name: str
    organisation: str


def list_undeclared_on_vote(tx: Transaction, vote: Decision) -> tuple[RegisterMatch, ...]:
    """Return the matches among a vote's members and their deputies."""
    entries = match_decision(tx, vote)
    if not entries:
        return ()
    members = get_seat_holders(tx, vote, tx.electorate(vote.id)).values()
    deputies = (offer.person for offer in tx.nominations(decision=vote.id) if offer.state is OfferState.ACCEPTED)
    return _list_undeclared(tx, vote, entries, {*members, *deputies})


def map_undeclared_on_items(
    tx: Transaction, meeting: MeetingFacts, items: Iterable[AgendaItem], reader: str
) -> dict[str, tuple[RegisterMatch, ...]]:
    """Return the matches by item ID. Absent members are included, because they may arrive or have a proxy."""
    register = [entry for entry in tx.all_interests(meeting.body.id) if entry.organisation]
    if not register:
        return {}
    people = {*meeting.holders.values(), *meeting.there.values(), *tx.attendees(meeting.body.id).values()}
    return {
        item.id: _list_undeclared(tx, item, entries, people)
        for item in items
        if (entries := match_item(tx, register, meeting, item, reader))
    }


def _list_undeclared(
    tx: Transaction, subject: Decision | AgendaItem, entries: Sequence[Interest], people: Collection[str | None]
) -> tuple[RegisterMatch, ...]:
    declared = find_interested(tx, subject)
    profiles = tx.people({entry.person for entry in entries if entry.person in people and entry.person not in declared})
    matches = (
        RegisterMatch(profiles[entry.person].name, entry.organisation) for entry in entries if entry.person in profiles
    )
    return tuple(dict.fromkeys(matches))
