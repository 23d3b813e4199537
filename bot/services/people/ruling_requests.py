"""Keep each request for a ruling with the people who can give it, and up to date."""

from __future__ import annotations

from collections.abc import Iterable

from bot.services.common.messages import notify, notify_about_body
from bot.services.matters.interests import get_interest_id
from bot.services.people.at_meeting import load_meeting, open_at
from bot.services.people.confidence import item_told
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.occasion import Occasion
from bot.services.people.presiding import list_item_rulers, list_vote_rulers
from storage.facts import AgendaItem, Conflict, Decision, DecisionState, ItemConflict, ItemState, SittingState
from storage.transaction import Transaction

MAX_OPEN_VOTES = 200


def forward_requests(tx: Transaction, entries: Iterable[Conflict | ItemConflict]) -> None:
    """Send each outstanding request to anyone who can now rule on it and has not had it."""
    on_votes: set[tuple[str, str]] = set()
    waiting = (entry for entry in entries if entry.ruling is None)
    for entry in sorted(waiting, key=lambda entry: isinstance(entry, ItemConflict)):
        if isinstance(entry, ItemConflict):
            _forward_on_item(tx, entry, on_votes)
        elif (decision := tx.decision(entry.decision)) is not None and decision.state is DecisionState.OPEN:
            for person in list_vote_rulers(tx, decision, entry):
                on_votes.add((get_interest_id(entry), person))
                if person != entry.asked:
                    notify(tx, "conflict-ruling", decision, person, entry.id, data={"conflict": entry.id})


def _forward_on_item(tx: Transaction, entry: ItemConflict, on_votes: set[tuple[str, str]]) -> None:
    """`on_votes` holds (interest, person) for the requests on open votes, whose answer also settles the item."""
    item, meeting = tx.item(entry.item), load_meeting(tx, entry.meeting, lock=False)
    if item is None or meeting is None or item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        return
    if meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING):
        for person in list_item_rulers(tx, meeting, entry):
            if person != entry.asked and (get_interest_id(entry), person) not in on_votes:
                send_item_request(tx, meeting, item, entry, person)


def forward_meeting_requests(tx: Transaction, meeting: str) -> None:
    """Forward a meeting's outstanding requests, after its attendance or its chair has changed."""
    _forward_for(tx, open_at(tx, meeting), [meeting])


def forward_body_requests(tx: Transaction, body: str) -> None:
    """Forward a committee's outstanding requests, after an officer has changed or gone away."""
    meetings = [sitting.meeting for sitting in tx.sittings_at_hand(body) if sitting.closed_at is None]
    _forward_for(tx, tx.decisions(body, DecisionState.OPEN, limit=MAX_OPEN_VOTES), meetings)


def _forward_for(tx: Transaction, votes: Iterable[Decision], meetings: Iterable[str]) -> None:
    on_votes = [entry for vote in votes for entry in tx.conflicts(vote.id)]
    forward_requests(tx, [*on_votes, *(entry for meeting in meetings for entry in tx.item_conflicts(meeting))])


def send_item_request(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict, person: str
) -> None:
    """Ask a person to rule on an interest in an item or, if it has a ruling, show that in their request."""
    shown = item_told(tx, item, person)
    data = describe_interest(meeting, item, entry) | ({} if shown is item else {"title": shown.title, "nature": "…"})
    notify_about_body(tx, "item-ruling", meeting.body, person, entry.id, data=data, anew=entry.ruling is not None)


def refresh_item_requests(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> None:
    """Show the entry's ruling in every request that was sent for it."""
    occasion = Occasion.for_item(tx, meeting, item.id)
    seats = {*meeting.terms.may_preside, *(chairing.seat for chairing in tx.chairings(item.meeting))}
    deputies = (person for seat, person in occasion.deputies if seat in seats)
    for person in {entry.asked, *map(occasion.holders.get, seats), *deputies, *occasion.secretaries}:
        if person is not None and tx.posted_at(f"item-ruling:{entry.id}:{person}") is not None:
            send_item_request(tx, meeting, item, entry, person)


def describe_interest(meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> dict[str, object]:
    """Return the data of a message about an interest in an item."""
    terms = meeting.terms
    return {
        "conflict": entry.id,
        "title": item.title,
        "confidential": item.confidential is not None,
        "held_at": meeting.meeting.held_at.isoformat(),
        "zone": meeting.meeting.zone,
        "person": entry.declared_by,
        "seat": terms.seat(entry.seat).title if entry.seat in terms.seat_ids else entry.seat,
        "kind": entry.kind,
        "nature": entry.nature,
        "clause": terms.conflicts.clause,
        "words": dict(terms.words),
        "alternates": terms.alternates is not None and terms.alternates.votes,
        **({} if entry.ruling is None else {"ruling": entry.ruling.value, "by": entry.ruled_by}),
    }
