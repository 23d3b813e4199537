"""List the votes and agenda items of one committee in which a person can declare an interest."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.conflicts.items_ahead import ItemToDeclareOn, list_items
from bot.services.interests.open_votes import OpenVote, OpenVotesQuery, check_can_declare, list_open_votes
from bot.services.people.confidence import item_told
from bot.services.people.in_body import bodies_for, those_presiding
from bot.services.people.presets import rank_committees
from storage.facts import Act

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclarationQuery:
    """The context from which the form was opened. The first field that is set selects the committee."""

    act: Act
    vote: str = ""
    meeting: str = ""
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclarationOptions:
    """`committees` are the (ID, name) of all the person's committees. Everything else is about `body`."""

    committees: tuple[tuple[str, str], ...]
    body: str
    terms: Terms | None = None
    votes: tuple[OpenVote, ...] = ()
    items: tuple[ItemToDeclareOn, ...] = ()
    within_days: int | None = None
    """How soon an interest must be registered, if the rules say."""
    is_chair: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class SubjectQuery:
    """Names a vote, an agenda item or a person."""

    act: Act
    id: str


def read_declaration_options(tx: Transaction, query: DeclarationQuery) -> DeclarationOptions | None:
    """Return the options, or None for someone on no committee.

    If the query names none of the person's committees, use the one with the next vote to close or the next meeting.
    """
    person = query.act.person
    bodies = {body.id: body for body in bodies_for(tx, person)}
    votes = list_open_votes(tx, OpenVotesQuery(act=query.act, vote=query.vote))
    bodies |= {vote.decision.body: body for vote in votes if (body := tx.body(vote.decision.body))}
    items = list_items(tx, person, bodies.values(), query.channel)
    meeting = tx.meeting(query.meeting) if query.meeting else None
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    candidates = (
        *(vote.decision.body for vote in votes if vote.decision.id == query.vote),
        meeting.body if meeting else "",
        query.body,
        channel_body.id if channel_body else "",
        *(body.id for body in rank_committees(tx, person, bodies.values())),
    )
    chosen = next((bodies[candidate] for candidate in candidates if candidate in bodies), None)
    if chosen is None:
        return None
    terms = tx.terms(chosen.terms)
    return DeclarationOptions(
        committees=tuple((body.id, body.name) for body in bodies.values()),
        body=chosen.id,
        terms=terms,
        votes=tuple(vote for vote in votes if vote.decision.body == chosen.id),
        items=tuple(item for item in items if item.body_id == chosen.id),
        within_days=terms.conflicts.declare_within_days,
        is_chair=person in those_presiding(tx, chosen),
    )


def check_vote(tx: Transaction, query: SubjectQuery) -> Finding | None:
    """Return why the person cannot declare an interest in this vote, if there is a reason."""
    decision = tx.decision(query.id)
    return None if decision is None else check_can_declare(tx, decision, query.act.person)


def is_confidential(tx: Transaction, query: SubjectQuery) -> bool:
    """Return whether this vote or agenda item is confidential."""
    subject = tx.decision(query.id) or tx.item(query.id)
    return subject is not None and subject.confidential is not None


def find_title(tx: Transaction, query: SubjectQuery) -> str:
    """Name a vote or agenda item for a receipt. A later ruling can't take that back, so it has nothing confidential."""
    if (decision := tx.decision(query.id)) is not None:
        return decision.title if decision.confidential is None else decision.ref
    item = tx.item(query.id)
    return "" if item is None else item_told(tx, item, "").title


def find_name(tx: Transaction, query: SubjectQuery) -> str:
    """Return a person's name, or "" if it is not known."""
    person = tx.person(query.id)
    return person.name if person else ""
