"""Find what a person's web page shows: their committees, the people it may offer, and their own messages.

The page's answer to a button is stored in the inbox, like the result of any other request.
"""

from dataclasses import dataclass

from bot.rules.conduct.votes import may_deputise_from
from bot.services.minutes.actions import is_owner
from bot.services.participants.body_roles import bodies_of, find_people_of, has_part, list_bodies_with, may_sit
from bot.services.participants.contacts import plain_name
from bot.services.participants.cover import list_asked_deputies
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingQuery
from storage.facts import Act, AppointmentState, Body, OfferState, OutboxMessage, PersonKind
from storage.facts.addresses import Address
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnQuery:
    """A query that needs only the person who makes it, and their workspace."""

    act: Act


def list_own_bodies(tx: Transaction, person: str) -> tuple[Body, ...]:
    """Return the bodies in which a person has a role or, failing that, any other part."""
    if not may_sit(tx.person(person)):
        return ()
    return bodies_of(tx, person) or list_bodies_with(tx, person)


def list_offered_people(tx: Transaction, query: OwnQuery) -> list[tuple[str, str]]:
    """Return the ID and name of everyone whom the person can choose in a form, sorted by name.

    Someone outside Slack gets the people of their own bodies and those who have deputised there. A Slack user also
    gets the workspace, which they can see in Slack anyway.
    """
    ids: set[str | None] = set()
    for body in bodies_of(tx, query.act.person):
        ids |= {*tx.holders(body.id).values(), *tx.attendees(body.id).values()}
        ids |= {entry.person for entry in tx.appointments(body.id) if entry.state is AppointmentState.CURRENT}
        ids |= {offer.person for offer in tx.nominations(body=body.id) if offer.state is not OfferState.DECLINED}
        ids |= {person for _, person in list_asked_deputies(tx, body.id)}
    people = tx.people(filter(None, ids))
    if (reader := tx.person(query.act.person)) is not None and reader.kind is not PersonKind.OUTSIDE:
        people |= {person.id: person for person in tx.everybody() if person.kind is not PersonKind.OUTSIDE}
    ordered = sorted(filter(may_sit, people.values()), key=lambda person: (plain_name(person.name), person.id))
    return [(person.id, person.name) for person in ordered]


def describe_roles(tx: Transaction, query: OwnQuery) -> dict[str, str]:
    """Return the role of everyone in the person's bodies, by ID."""
    reader = query.act.person
    return {person: role for body in bodies_of(tx, reader) for person, role in find_people_of(tx, body, reader).items()}


def list_barred_at_meeting(tx: Transaction, query: MeetingQuery) -> frozenset[str]:
    """Return the members whose own seat stops them deputising for anyone at a meeting."""
    meeting = tx.meeting(query.meeting)
    if meeting is None or (body := tx.body(meeting.body)) is None:
        return frozenset()
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    return frozenset(
        holder
        for held, holder in holders.items()
        if holder and not any(may_deputise_from(terms, held, seat) for seat in holders)
    )


def list_addresses(tx: Transaction, _query: OwnQuery) -> tuple[Address, ...]:
    return tx.addresses()


def list_secretaries(tx: Transaction, query: OwnQuery) -> list[tuple[str, tuple[str, ...]]]:
    """Return the name of each of the person's bodies, with the IDs of its secretaries."""
    return [(body.name, tx.officers(body.id, SECRETARIAT)) for body in list_own_bodies(tx, query.act.person)]


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepPage:
    """The page is stored under the act's request key."""

    act: Act
    encrypted: str


@service_result
@dataclass(frozen=True, slots=True)
class KeptPage:
    encrypted: str


def keep_page(_tx: Transaction, command: KeepPage) -> KeptPage:
    return KeptPage(command.encrypted)


def find_kept_page(tx: Transaction, query: OwnQuery) -> str:
    """Return the page that is stored under the act's request key, or "" if there is none."""
    result = tx.find_result(query.act.request)
    return result.encrypted if isinstance(result, KeptPage) else ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnMessageQuery:
    """Names one of the person's messages by its ID or, if that is empty, by its key."""

    act: Act
    id: str = ""
    key: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SubjectQuery:
    """Names a decision or a meeting of a body."""

    act: Act
    body: str
    decision: str | None = None
    meeting: str = ""


def find_own_message(tx: Transaction, query: OwnMessageQuery) -> OutboxMessage | None:
    """Return a message if it is addressed to the person, and they have a part in its body or own its action.

    A key comes from the person's own press, never from a link. They are owed that answer even if they have left.
    """
    person = query.act.person
    if not query.id:
        return message if (message := tx.message(query.key)) is not None and message.to == person else None
    message = tx.message_to(person, query.id)
    if message is None or not message.body or has_part(tx, message.body, person):
        return message
    is_own_action = message.kind == "action-given" and is_owner(tx, str(message.data.get("action", "")), person)
    return message if is_own_action else None


def list_own_messages(tx: Transaction, query: SubjectQuery) -> list[OutboxMessage]:
    """Return the person's messages about a decision or a meeting, newest first."""
    messages = tx.messages_to(query.act.person, query.body, query.decision)
    return [message for message in messages if query.decision or message.data.get("meeting") == query.meeting]
