"""Messages for someone who joins a body: its open votes and next meeting, or an introduction to a new body."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.counting_seats import map_second_seats
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import describe_body, notify_about_body
from bot.services.common.outside_copies import select_outside
from bot.services.common.visibility import WITHHELD
from bot.services.record.owing_votes import owing
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


def what_waits(tx: Transaction, body: Body, person: str) -> dict[str, object]:
    """Return message data for a new member: the title and deadline of each vote they owe, and the next meeting."""
    now = tx.now()
    votes = []
    for decision in tx.unsettled(body.id):
        closes = decision.closes_at
        if decision.state is DecisionState.OPEN and closes is not None and closes > now:
            voters = {voter for _, voter in owing(tx.terms_on(decision), load_facts(tx, decision))}
            title = decision.title if decision.confidential is None else WITHHELD  # It goes into a notification.
            votes += [[title, closes.isoformat()]] if person in voters else []
    ahead = next(iter(tx.meetings(body.id, after=now)), None)
    return {"votes": votes, "meeting": ahead.held_at.isoformat() if ahead else "", "body_id": body.id}


def welcome_members(tx: Transaction, body: Body, terms: Terms) -> None:
    """Send each member of a new body one introduction, naming the body, its Chair and the seat in which they count.

    In a very large body only those outside Slack get one, because the others read the announcement in the channel.
    """
    holders = tx.holders(body.id)
    members = {person for person in holders.values() if person}
    told = set(select_outside(tx, members)) if is_crowd(members) else members
    chair = next((holders[seat] for seat in terms.may_preside if holders.get(seat)), "")
    seconds = map_second_seats(terms, holders)
    for seat in terms.seats:
        person = holders.get(seat.id)
        if person is not None and person in told and seat.id not in seconds:
            data = {**describe_body(body, terms), "body_id": body.id, "title": seat.shown_title, "votes": seat.votes}
            data["chair"] = chair if chair != person else ""
            notify_about_body(tx, "body-joined", body, person, body.id, data=data)
