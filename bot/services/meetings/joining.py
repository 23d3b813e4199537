"""A member joins those who ask for something; once they are enough, it is done."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.meetings.on_request import weigh_meeting
from bot.services.meetings.seconded import weigh_vote
from bot.services.meetings.stopping import weigh_stop
from bot.services.people.in_body import roles_in
from bot.services.votes.petitions import back
from storage.facts import Act, DecisionState
from storage.facts.petitions import Wanted
from storage.queries.inbox import answerable

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.facts.petitions import Petition
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Join:
    act: Act
    petition: str


@answerable
@dataclass(frozen=True, slots=True, kw_only=True)
class Joined:
    petition: str


_WEIGHED: Mapping[Wanted, Callable[[Transaction, Body, Petition], None]] = {
    Wanted.MEETING: weigh_meeting,
    Wanted.VOTE: weigh_vote,
    Wanted.STOP: weigh_stop,
}
"""What is done once one more member asks for it."""


def join(tx: Transaction, command: Join) -> Joined | Refusal:
    """One tap: whoever holds a seat asks for it too."""
    found = tx.petition(command.petition)
    about = tx.lock_decision(found.decision, exclusive=True) if found and found.decision else None
    body = tx.lock_body(found.body) if found else None
    found = tx.petition(command.petition)
    if found is None or body is None:
        return refuse_unknown("no-such-offer")
    terms = tx.terms(body.terms)
    finding = check_role("petition-joining", roles_in(tx, body, command.act.person), terms)
    under = "meeting" if found.wants is Wanted.MEETING else "opening"
    if finding is None and (found.answered_at or (about and about.state is not DecisionState.OPEN)):
        finding = not_met(terms, "petition-over", under)
    if finding is None and not back(tx, body, found):
        finding = not_met(terms, "joined-already", under)
    if finding is not None:
        return refuse_in(tx, "petition-joining", finding, body=body.id)
    _WEIGHED[found.wants](tx, body, found)
    return Joined(petition=found.id)
