"""Find who seems to have an interest in some business, remind them privately, and list them for the officers.

Each person decides whether to declare.
"""

from collections.abc import Collection, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.rules.terms.interests import concerns, find_mentioned, find_registered
from bot.rules.terms.parts import Terms
from bot.services.interests.form import day_in
from bot.services.matters.headings import Scope, find_motion_scope, find_scope, list_parts
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.decision_roles import get_seat_holders
from bot.services.participants.meeting_facts import MeetingFacts, date_at_meeting, date_decision
from bot.services.participants.recusals import find_interested, has_declared
from bot.services.results.facts import is_spending, is_vote_called
from bot.services.shared_writes.messages import notify
from storage.facts import AgendaItem, Decision, DecisionState, Interest, OfferState
from storage.transaction import Transaction

LIMIT = 50
"""The number of a body's newest open decisions that a new declaration is checked against."""


def match_decision(tx: Transaction, decision: Decision) -> tuple[Interest, ...]:
    """Return the matching entries that applied while a decision was open or, for a motion, at its meeting."""
    entries = tx.all(Interest, body=decision.body)
    if not entries:
        return ()
    start = date_decision(tx, decision, decision.opened_at)
    end = date_decision(tx, decision, decision.closed_at or tx.now())
    contractors = find_paid_contractors(tx, decision)
    return match_entries(entries, tx.terms_on(decision), list_texts(tx, decision), start, end, contractors=contractors)


def find_paid_contractors(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the roles of the contractors that a decision mentions, if it involves spending."""
    contractors = tx.terms_on(decision).contractors
    if not contractors or not is_spending(tx, decision):
        return frozenset()
    return find_mentioned(contractors, list_texts(tx, decision))


def match_item(
    tx: Transaction,
    entries: Iterable[Interest],
    meeting: MeetingFacts,
    item: AgendaItem,
    reader: str,
    *,
    contractors: Collection[str] = (),
) -> tuple[Interest, ...]:
    """Return the entries that match an item, its parts or its decisions, using only words that `reader` may read."""
    texts, _ = list_readable(tx, item, reader)
    moment = date_at_meeting(meeting.meeting, tx.now())
    return match_entries(entries, meeting.terms, texts, moment, moment, contractors=contractors)


def list_readable(tx: Transaction, item: AgendaItem, reader: str) -> tuple[list[str], list[Decision]]:
    """Return the words that say what an item is about, and its decisions, as far as `reader` may read them."""
    scope = find_scope(tx, item)
    if any(is_item_hidden(tx, covered.id, reader) for covered in (item, *scope.parts)):
        return [], []
    headings = tuple(heading for heading in scope.headings if not is_item_hidden(tx, heading.id, reader))
    parts = tuple(
        part
        for part in list_parts(tx.items(item.meeting), item.id)
        if part.confidential is None or (scope.confidential is not None and not is_item_hidden(tx, part.id, reader))
    )
    texts = [*_list_item_texts(Scope(item, headings, parts)), item.motion_text or ""]
    motions = (tabled.decision for tabled in tx.tabled_at(item.meeting) if tabled.item == item.id)
    decisions = []
    for decision in map(tx.decision, filter(None, (item.decision, *motions))):
        if decision is not None and can_read_decision(tx, decision, reader):
            decisions.append(decision)
            texts += _list_own_texts(decision)
    return texts, decisions


def match_entries(
    entries: Iterable[Interest],
    terms: Terms,
    texts: Sequence[str],
    start: datetime,
    end: datetime,
    *,
    contractors: Collection[str] = (),
) -> tuple[Interest, ...]:
    """Return the entries that applied at any time from `start` to `end`, and whose organisation a text names.

    An entry also matches if it names the business of one of the `contractors`, which are given by their roles.
    """
    return tuple(
        entry
        for entry in entries
        if _is_in_period(entry, terms, start, end)
        if concerns(entry.organisation, texts, terms.organisations) or _is_contractor(entry, terms, contractors)
    )


def _is_contractor(entry: Interest, terms: Terms, roles: Collection[str]) -> bool:
    return bool(roles) and not find_registered(terms.contractors, entry.organisation, entry.nature).isdisjoint(roles)


def _is_in_period(entry: Interest, terms: Terms, start: datetime, end: datetime) -> bool:
    """An entry that was made afterwards counts, unless it says that the interest began afterwards too."""
    if entry.ended_at is not None and entry.ended_at <= start:
        return False
    if entry.ends_on is not None and entry.ends_on < day_in(terms, start):
        return False
    began = entry.changed_on or entry.starts_on
    return entry.declared_at <= end or began is None or began <= day_in(terms, end)


def list_texts(tx: Transaction, decision: Decision) -> list[str]:
    """Return the words that say what a decision is about. A motion's include those of its item."""
    texts = _list_own_texts(decision)
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    return [*texts, *_list_item_texts(find_motion_scope(tx, tabled))] if tabled else texts


def _list_own_texts(decision: Decision) -> list[str]:
    return [decision.stored_title, decision.text, decision.plan_line, decision.reason]


def _list_item_texts(scope: Scope) -> list[str]:
    """Leave out a heading's summary, which may describe its other parts."""
    own = [text for item in (scope.item, *scope.parts) for text in (item.title, item.words)]
    return [*own, *(heading.title for heading in scope.headings)]


def list_deputies(tx: Transaction, decision: Decision) -> list[tuple[str, str]]:
    """Return each seat that has a deputy on a decision, with that deputy."""
    offers = tx.nominations(decision=decision.id)
    return [(offer.seat, offer.person) for offer in offers if offer.state is OfferState.ACCEPTED]


def find_representatives(tx: Transaction, decision: Decision, roles: Collection[str]) -> set[str]:
    """Return who holds or covers these roles on a decision, including a member who votes in another role."""
    if not roles:
        return set()
    electorate = tx.electorate(decision.id)
    seated = [
        *((elector.seat, elector.person) for elector in electorate),
        *get_seat_holders(tx, decision, electorate).items(),
        *list_deputies(tx, decision),
    ]
    return select_in_roles(tx.terms_on(decision), roles, seated)


def select_in_roles(terms: Terms, roles: Collection[str], seated: Iterable[tuple[str, str | None]]) -> set[str]:
    """Return the people in these roles, from pairs of a seat and a person."""
    seats = {seat.id for seat in terms.seats if seat.role in roles}
    return {person for seat, person in seated if person and seat in seats}


def suggest_on(tx: Transaction, decision: Decision, now: datetime) -> int:
    """Remind each voter of their interests that a new decision seems to concern. Return the number of reminders."""
    named = bearing(tx.interests(decision.body), tx, decision, now)
    return _suggest_all(tx, decision, named) + suggest_to_contractors(tx, decision, now)


def suggest_interest(tx: Transaction, interest: Interest, now: datetime) -> int:
    """Send reminders of a new interest for each open decision that it seems to concern, and return their number.

    That leaves out a decision that its owner may not read, because it would confirm a guess at a name in it.
    """
    count = 0
    for decision in tx.decisions(body=interest.body, state=DecisionState.OPEN, limit=LIMIT):
        if decision.closes_at is None or now < decision.closes_at:
            sent = _suggest_all(tx, decision, bearing((interest,), tx, decision, now))
            sent += suggest_to_contractors(tx, decision, now)
            count += sent if can_read_decision(tx, decision, interest.person) else 0
    return count


def suggest_to_alternate(tx: Transaction, decision: Decision, person: str, now: datetime) -> int:
    """Remind a new alternate of relevant interests, both their own and the member's. Return the number of reminders.

    An interest that names an organisation applies to the seat, whoever occupies it (readings, 14).
    """
    named = bearing(tx.interests(decision.body), tx, decision, now)
    return _suggest_all(tx, decision, named, only=person) + suggest_to_contractors(tx, decision, now)


def suggest_to_contractors(tx: Transaction, decision: Decision, now: datetime) -> int:
    """Remind, once, each voter whose kind of business the spending mentions. Return the number of reminders.

    Anyone who is reminded because the decision names their organisation gets no second message. Planned spending
    has no voters until a vote is called.
    """
    roles, terms = find_paid_contractors(tx, decision), tx.terms_on(decision)
    is_planned = terms.classes[decision.judged_as].ratification_only
    if not roles or (is_planned and not is_vote_called(tx.steps(decision.id))):
        return 0
    register = tx.interests(decision.body)
    named = {entry.person for entry in bearing(register, tx, decision, now)}
    entries = {entry.person: entry.id for entry in match_entries(register, terms, (), now, now, contractors=roles)}
    representatives = find_representatives(tx, decision, roles)
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
    count = 0
    for seat, person in _map_voters(tx, decision, holders).items():
        member = holders.get(seat)
        reason = choose_contractor_reason(person, member, entries, representatives)
        if reason and named.isdisjoint((person, member)) and not has_declared(tx, decision.id, person):
            data = {"interest": entries.get(person, ""), "seat": seat, "contractor": reason}
            notify(tx, "interest-suggestion", decision, person, f"{decision.id}:contractor", data=data)
            count += 1
    return count


def choose_contractor_reason(
    person: str, member: str | None, registered: Container[str | None], representatives: Container[str]
) -> str:
    """Return why spending may concern a person who votes in `member`'s seat, or "" if it doesn't seem to."""
    if person in registered:
        return "entry"
    if person in representatives:
        return "role"
    return "member" if member in registered else ""


def _map_voters(tx: Transaction, decision: Decision, holders: Mapping[str, str | None]) -> dict[str, str]:
    """Map each seat to the person who is expected to vote in it: at a meeting, only those who are present."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    acting = tx.present_seats(tabled.meeting) if tabled else {**holders, **dict(list_deputies(tx, decision))}
    return {seat: person for seat, person in acting.items() if person is not None and seat in holders}


def bearing(interests: Iterable[Interest], tx: Transaction, decision: Decision, now: datetime) -> tuple[Interest, ...]:
    """Return the current interests whose organisation the decision names."""
    return match_entries(interests, tx.terms_on(decision), list_texts(tx, decision), now, now)


def _suggest_all(tx: Transaction, decision: Decision, interests: tuple[Interest, ...], *, only: str = "") -> int:
    """Send a reminder of each interest to the voter who has it, and to any alternate in their seat.

    Return how many were sent. `only` limits the reminders to one person.
    """
    if not interests:
        return 0
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
    voters = [*holders.items(), *list_deputies(tx, decision)]
    return sum(
        _suggest(tx, decision, interest, seat, person)
        for seat, person in voters
        if person is not None and only in {"", person}
        for interest in interests
        if interest.person in {person, holders.get(seat)}
    )


def _suggest(tx: Transaction, decision: Decision, interest: Interest, seat: str, person: str) -> bool:
    """Send the reminder once. Return False if the person has already declared an interest, or may not read it."""
    if has_declared(tx, decision.id, person) or not can_read_decision(tx, decision, person):
        return False
    data = {
        "interest": interest.id,
        "organisation": interest.organisation,
        "kind": interest.kind,
        "seat": seat,
        "own": interest.person == person,
    }
    notify(tx, "interest-suggestion", decision, person, f"{decision.id}:{interest.id}", data=data)
    return True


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
