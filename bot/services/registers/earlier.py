"""What a body had decided before it had Quorate, for those who read its register."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown
from bot.services.people.in_body import bodies_of, body_asked
from storage.facts import Act

if TYPE_CHECKING:
    from bot.services.registers.asked import Asked
    from storage.facts.earlier import EarlierDecision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierQuery:
    """Of the body that meets in `channel`, or of all the bodies of whoever asks. `words`: all of them stand in it."""

    act: Act
    channel: str = ""
    words: str = ""


def earlier_shown(tx: Transaction, query: EarlierQuery) -> tuple[EarlierDecision, ...]:
    """Nobody said which of them are confidential, so only people of the body read them; the newest first."""
    here, person = body_asked(tx, "", query.channel), query.act.person
    bodies = (here,) if here else bodies_of(tx, person)
    sought = query.words.casefold().split()
    found = [
        one
        for body in bodies
        if can_see_in_body(tx, Shown.DECISION, body.id, person)
        for one in tx.earlier_decisions(body.id)
        if all(word in f"{one.ref} {one.title} {one.result}".casefold() for word in sought)
    ]
    return tuple(sorted(found, key=lambda one: one.decided_on, reverse=True))


def earlier_lines(tx: Transaction, asked: Asked) -> tuple[EarlierDecision, ...]:
    """Those of the days that are asked for; none for readers outside the body."""
    return tuple(
        one
        for one in (tx.earlier_decisions(asked.body.id) if asked.within else ())
        if (asked.since is None or asked.since <= one.decided_on) and one.decided_on <= asked.last
    )
