"""Who hears that a member has missed so much that something follows: the member, at once."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.missed import find_triggered_rules
from bot.services.common.messages import describe_body, notify_about_body
from bot.services.people.missed import missed_by

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Body
    from storage.transaction import Transaction


def tell_missed(tx: Transaction, body: Body, at: datetime, *, after: str, votes: bool) -> None:
    """Tell every member who has now missed as much as a clause names. `after`: the meeting or vote that it was.

    `votes`: it was a vote between meetings. Whoever had missed so much before has heard of it.
    """
    terms = tx.terms(body.terms)
    if not any(bool(one.votes) == votes for one in terms.meetings.missed):
        return
    holders = tx.holders(body.id)
    for seat, missed in missed_by(tx, body.id, terms, at).items():
        person = holders.get(seat)
        for rule in find_triggered_rules(terms, missed):
            much = missed.votes if rule.votes else missed.without_word if rule.without_word else missed.meetings
            if person is None or bool(rule.votes) != votes or much != rule.number:
                continue
            what = "votes" if votes else "meetings"
            said = {**describe_body(body, terms), "then": rule.then, "number": rule.number, "what": what}
            about = f"{after}:{seat}:{rule.then}"
            notify_about_body(tx, "member-missed", body, person, about, data={**said, "clause": rule.clause})
