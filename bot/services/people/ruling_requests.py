"""Keep each request for a ruling with the people who can give it, and up to date."""

from __future__ import annotations

from collections.abc import Iterable

from bot.rules.conduct.acting import can_deputies_vote
from bot.services.common.decided_alone import is_decided_alone
from bot.services.common.messages import notify, notify_about_body
from bot.services.matters.interests import awaits_answer, get_interest_id
from bot.services.people.at_meeting import load_meeting, open_at
from bot.services.people.confidence import can_read_item, item_told
from bot.services.people.item_rulings import list_part_entries, needs_own_request
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.presiding import list_item_rulers, list_vote_rulers
from storage.facts import AgendaItem, Conflict, Decision, DecisionState, InError, ItemConflict
from storage.message_keys import name_ruling_request
from storage.transaction import Transaction


def forward_requests(tx: Transaction, matter: str) -> None:
    """Send a matter's outstanding requests to anyone who can now answer and has not had them. Refresh the others."""
    entries = tx.matter_conflicts(matter)
    for entry in entries:
        if isinstance(entry, ItemConflict):
            tx.changed(meeting=entry.meeting)
        else:
            tx.changed(decision=entry.decision)
    on_votes: set[tuple[str, str]] = set()
    for entry in sorted(filter(awaits_answer, entries), key=lambda entry: isinstance(entry, ItemConflict)):
        if isinstance(entry, ItemConflict):
            _forward_on_item(tx, entry, on_votes)
        elif (decision := tx.decision(entry.decision)) is not None and _is_taking_rulings(tx, decision):
            for person in list_vote_rulers(tx, decision, entry):
                on_votes.add((get_interest_id(entry), person))
                send_vote_request(tx, decision, entry, person)


def _is_taking_rulings(tx: Transaction, decision: Decision) -> bool:
    """A closed vote asks only for the rulings that its result depends on, and a chair's action closes at once."""
    return decision.state is DecisionState.OPEN and not is_decided_alone(tx, decision)


def _forward_on_item(tx: Transaction, entry: ItemConflict, on_votes: set[tuple[str, str]]) -> None:
    """`on_votes` holds (interest, person) for the requests on open votes, whose answer also settles the item."""
    item, meeting = tx.item(entry.item), load_meeting(tx, entry.meeting, lock=False)
    if item is None or meeting is None or not needs_own_request(tx, meeting, item, entry):
        return
    for person in list_item_rulers(tx, meeting, entry):
        if (get_interest_id(entry), person) not in on_votes:
            data = describe_item_request(tx, meeting, item, entry, person)
            notify_about_body(tx, "item-ruling", meeting.body, person, _name_request(entry), data=data)


def forward_meeting_requests(tx: Transaction, meeting: str) -> None:
    """Forward a meeting's outstanding requests, after its attendance or its chair has changed."""
    _forward_for(tx, open_at(tx, meeting), [meeting])


def forward_body_requests(tx: Transaction, body: str) -> None:
    """Forward a committee's outstanding requests, after an officer has changed or gone away."""
    meetings = [sitting.meeting for sitting in tx.sittings_at_hand(body)]
    _forward_for(tx, tx.unsettled(body), meetings)


def _forward_for(tx: Transaction, votes: Iterable[Decision], meetings: Iterable[str]) -> None:
    matters = {vote.matter for vote in votes if tx.conflicts(vote.id)}
    items = (tx.item(entry.item) for meeting in meetings for entry in tx.item_conflicts(meeting))
    for matter in sorted(matters | {item.matter for item in items if item}):
        forward_requests(tx, matter)


def send_vote_request(tx: Transaction, decision: Decision, entry: Conflict, person: str, stage: str = "") -> None:
    """Ask a person to rule on an interest in a vote, once at each `stage` after the close."""
    notify(tx, "conflict-ruling", decision, person, _name_request(entry, stage), data={"conflict": entry.id})


def _name_request(entry: Conflict | ItemConflict, stage: str = "") -> str:
    """A request to withdraw is a new message, because updating an old one notifies no one."""
    return name_ruling_request(entry.id, stage, is_in_error=entry.in_error is InError.ASKED)


def describe_item_request(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict, person: str
) -> dict[str, object]:
    """Return the data of a request about an item, without anything that this person may not read."""
    shown = item_told(tx, item, person)
    data = describe_interest(meeting, item, entry) | _describe_parts(tx, entry)
    return data | ({} if can_read_item(tx, item, person) else {"title": shown.title, "nature": "…"})


def _describe_parts(tx: Transaction, entry: ItemConflict) -> dict[str, object]:
    """Return the data that tells a message's reader how many sub-items an interest and its ruling also apply to."""
    parts = list_part_entries(tx, entry)
    return {"parts": len(parts), "parts_differ": any(own.ruling != entry.ruling for _, own in parts)} if parts else {}


def describe_interest(meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> dict[str, object]:
    """Return the data of a message about an interest in an item."""
    terms = meeting.terms
    has_vote = not terms.voters.isdisjoint((entry.seat, *meeting.seats_of(entry.declared_by)))
    return {
        "conflict": entry.id,
        "meeting_id": meeting.meeting.id,
        "title": item.title,
        "confidential": item.confidential is not None,
        "held_at": meeting.meeting.held_at.isoformat(),
        "zone": meeting.meeting.zone,
        "person": entry.declared_by,
        "seat": terms.seat(entry.seat).shown_title if entry.seat in terms.seat_ids else entry.seat,
        "kind": entry.kind,
        "nature": entry.nature,
        "clause": terms.conflicts.clause,
        "words": dict(terms.words),
        "alternates": has_vote and can_deputies_vote(terms) and bool(meeting.seats_of(entry.declared_by)),
        **({} if has_vote else {"no_vote": True}),
        **({"directors": True} if terms.is_left_to_directors(entry.seat) else {}),
        **({} if entry.in_error is None else {"in_error": entry.in_error.value}),
        **({} if entry.ruling is None else {"ruling": entry.ruling.value, "by": entry.ruled_by}),
    }
