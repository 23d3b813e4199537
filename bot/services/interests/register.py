"""The read model of a body's register of interests: declarations, nil returns and outstanding confirmations."""

import json
from dataclasses import dataclass, replace
from datetime import date, datetime

from bot.rules.calendar.duties import clause_on
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import NOTHING, Confirms
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role, check_role
from bot.services.checks.visibility import WITHHELD, Shown, can_see, redact
from bot.services.interests.confirmations import latest_answers, outstanding, owed_by
from bot.services.interests.form import day_in, stands
from bot.services.matters.interests import get_interest_id, is_mistaken_entry
from bot.services.participants.body_roles import acting_in, bodies_for, members, roles_in, those_presiding
from bot.services.participants.confidentiality import can_read_decision, can_read_item, decision_told, item_told
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import date_at_meeting
from bot.services.participants.viewers import drop_one_off_alternate_role
from storage.facts import Act, AgendaItem, Body, Conflict, Decision, InError, Interest, ItemConflict, Meeting, Round
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestsQuery:
    """Ask for the register of `body`, of the body that meets in `channel`, or of the reader's first body."""

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestQuery:
    act: Act
    interest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclaredBy:
    """One person's declarations in a body. `nothing` is when they recorded that they have nothing to declare."""

    person: str
    seats: tuple[str, ...]
    acting_for: tuple[str, ...]
    """The seats in which they have agreed to deputise, if they have no seat of their own."""
    interests: tuple[Interest, ...]
    inherited: tuple[Interest, ...]
    """Those seats' holders' interests that name an organisation, which also apply to a deputy."""
    nothing: datetime | None
    confirmed_at: datetime | None
    goes_on: bool | None
    """Their latest answer on whether they continue as a member, or None if they have not answered."""
    on_matters: tuple[DeclaredOn, ...] = ()
    """Their declarations on single decisions and agenda items, newest first."""
    nothing_before: bool = False
    """Their "nothing to declare" was recorded before the body used Quorate."""
    is_nothing_undated: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Outstanding:
    """A yearly confirmation that was asked for, and who has not answered."""

    asked: Round
    people: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class InterestsBrief:
    """The register as one reader sees it."""

    body: Body
    terms: Terms
    reader: str
    today: date
    barred: Finding | None
    """Why this reader may not see it; `people` is then empty."""
    people: tuple[DeclaredBy, ...]
    owed: tuple[Round, ...]
    """The confirmation rounds that the reader has yet to answer."""
    asks_membership: bool
    """The reader holds a seat, and the terms require members to confirm each year that they continue."""
    outstanding: tuple[Outstanding, ...]
    """The members who have not answered. Only the Chair, Vice-Chair and secretariat see this."""
    others: tuple[Body, ...]
    """The reader's other bodies."""

    @property
    def mine(self) -> DeclaredBy | None:
        """The reader's own declarations."""
        return next((entry for entry in self.people if entry.person == self.reader), None)


def interests_of(tx: Transaction, query: InterestsQuery) -> InterestsBrief | None:
    """Return a body's register as the reader sees it, or None if there is no such body or the reader has none."""
    reader = query.act.person
    bodies = bodies_for(tx, reader)
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    body = tx.body(query.body) if query.body else channel_body or next(iter(bodies), None)
    if body is None:
        return None
    terms = tx.terms(body.terms)
    roles = roles_in(tx, body, reader)
    refusal = check_role("interest", roles, terms)
    is_officer = reader in those_presiding(tx, body) or reader in tx.officers(body.id, SECRETARIAT)
    return InterestsBrief(
        body=body,
        terms=terms,
        reader=reader,
        today=day_in(terms, tx.now()),
        barred=refusal,
        people=() if refusal else declarants(tx, body, None if reads_all(tx, body, reader) else reader),
        owed=owed_by(tx, body, reader),
        asks_membership=Role.HOLDER in roles and clause_on(terms, Confirms.MEMBERSHIP) is not None,
        outstanding=_list_outstanding(tx, body) if is_officer or Role.VICE_CHAIR in roles else (),
        others=tuple(other for other in bodies if other.id != body.id),
    )


def interest_of(tx: Transaction, query: InterestQuery) -> Interest | None:
    """Return a declaration if it is the reader's own or they may see the whole register, and otherwise None."""
    interest, reader = tx.get(Interest, query.interest), query.act.person
    body = tx.body(interest.body) if interest else None
    if interest is None or body is None:
        return None
    return interest if interest.person == reader or reads_all(tx, body, reader) else None


def reads_all(tx: Transaction, body: Body, reader: str) -> bool:
    """Return whether the reader may see everyone's declarations. A deputy for one decision sees only their own."""
    return can_see(Shown.INTERESTS, drop_one_off_alternate_role(tx, body.id, reader, roles_in(tx, body, reader)))


def _list_outstanding(tx: Transaction, body: Body) -> tuple[Outstanding, ...]:
    rounds = (tx.latest_round(body.id, confirms) for confirms in Confirms)
    silent = (
        Outstanding(asked=round_, people=outstanding(tx, body, round_)) for round_ in rounds if round_ is not None
    )
    return tuple(entry for entry in silent if entry.people)


def declarants(tx: Transaction, body: Body, only: str | None = None) -> tuple[DeclaredBy, ...]:
    """Return the declarations of every member, even those with none, and then of deputies and other declarants.

    `only` limits the result to one person.
    """
    today = day_in(tx.terms(body.terms), tx.now())
    answers = latest_answers(tx, body)
    standing = [entry for entry in tx.interests(body.id) if stands(entry, today)]
    seated = members(tx, body)
    holders = tx.holders(body.id)
    entries: list[DeclaredBy] = []
    acted = acting_in(tx, body)
    matters = declared_on(tx, body)
    declaring = (*(entry.person for entry in standing), *(entry.made.declared_by for entry in matters))
    everybody = dict.fromkeys((*seated, *acted, *declaring))
    for person in everybody if only is None else everybody.keys() & {only}:
        own = [entry for entry in standing if entry.person == person]
        acting = () if person in seated else acted.get(person, ())
        deputised = {holders.get(seat) for seat in acting}
        entries.append(
            DeclaredBy(
                person=person,
                seats=seated.get(person, ()),
                acting_for=acting,
                interests=tuple(entry for entry in own if entry.kind != NOTHING),
                inherited=tuple(entry for entry in standing if entry.person in deputised and entry.organisation),
                nothing=next((entry.declared_at for entry in own if entry.kind == NOTHING), None),
                confirmed_at=answers.get((person, Confirms.DECLARATIONS), (True, None))[1],
                goes_on=answers.get((person, Confirms.MEMBERSHIP), (None, None))[0],
                on_matters=tuple(entry for entry in matters if entry.made.declared_by == person),
                nothing_before=any(entry.earlier for entry in own if entry.kind == NOTHING),
                is_nothing_undated=any(not entry.has_declaration_date for entry in own if entry.kind == NOTHING),
            )
        )
    return tuple(entries)


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclaredOn:
    """A declaration on a matter, with its ruling. `ref` is the decision's reference, or "" for an agenda item."""

    made: Conflict | ItemConflict
    title: str
    ref: str = ""
    closed_at: datetime | None = None
    held_at: datetime | None = None
    """The time of the meeting whose agenda has the item."""
    reason: str = ""
    """Why an earlier ruling was changed to this one."""
    said_at: datetime | None = None
    """The time of the meeting at which it was declared aloud, if someone recorded it on a later day."""
    is_confidential: bool = False
    """It gives its reader the details of confidential business."""

    @property
    def declared_at(self) -> datetime:
        return self.said_at or self.made.declared_at


def declared_on(tx: Transaction, body: Body) -> tuple[DeclaredOn, ...]:
    """List the committee's declarations, newest first. An interest appears once for each ruling that it has had."""
    entries: dict[tuple[str, Ruling | InError | None], Conflict | ItemConflict] = {}
    stored: list[Conflict | ItemConflict] = [*tx.item_conflicts_of(body.id), *tx.conflicts_of(body.id)]
    for entry in sorted(stored, key=lambda entry: entry.interest is not None):
        if is_mistaken_entry(tx, entry):
            continue
        answer = InError.AGREED if entry.in_error is InError.AGREED else entry.ruling
        entries.setdefault((get_interest_id(entry), answer), entry)
    ruled = {interest for interest, ruling in entries if ruling is not None}
    described = (
        _describe(tx, entry) for (interest, ruling), entry in entries.items() if ruling or interest not in ruled
    )
    return tuple(sorted(filter(None, described), key=lambda declared: declared.declared_at, reverse=True))


def _describe(tx: Transaction, entry: Conflict | ItemConflict) -> DeclaredOn | None:
    occasion: Decision | AgendaItem | None
    if isinstance(entry, Conflict):
        occasion = tx.decision(entry.decision)
        declared = None if occasion is None else _describe_on_decision(tx, entry, occasion)
    else:
        occasion, declared = tx.item(entry.item), _describe_on_item(tx, entry)
    if declared is None or occasion is None or entry.interest is None or declared.made.nature == WITHHELD:
        return declared
    rulings = (issued for issued in tx.matter_rulings(occasion.matter) if issued.interest == entry.interest)
    return replace(declared, reason=next((issued.reason for issued in rulings if issued.ruling is entry.ruling), ""))


def _describe_on_decision(tx: Transaction, conflict: Conflict, decision: Decision) -> DeclaredOn:
    visible = decision_told(tx, decision)
    can_read = can_read_decision(tx, decision)
    return DeclaredOn(
        made=conflict if can_read else replace(redact(conflict), nature=WITHHELD),
        title=visible.title,
        ref=decision.ref,
        closed_at=decision.closed_at,
        is_confidential=can_read and decision.confidential is not None,
    )


def _describe_on_item(tx: Transaction, conflict: ItemConflict) -> DeclaredOn:
    stored, meeting = tx.item(conflict.item), tx.meeting(conflict.meeting)
    item = item_told(tx, stored, tx.act.person) if stored else None
    can_read = stored is None or can_read_item(tx, stored, tx.act.person)
    if not can_read:
        conflict = replace(redact(conflict), nature=WITHHELD)
    return DeclaredOn(
        made=conflict,
        title=item.title if item else "",
        held_at=meeting.held_at if meeting else None,
        said_at=meeting.held_at if meeting and _was_recorded_later(tx, conflict, meeting) else None,
        is_confidential=can_read and stored is not None and stored.confidential is not None,
    )


def _was_recorded_later(tx: Transaction, conflict: ItemConflict, meeting: Meeting) -> bool:
    """Return whether an interest was entered for the member after the meeting's day. Only the log says by whom."""
    if date_at_meeting(meeting, conflict.declared_at) >= conflict.declared_at:
        return False
    for event in tx.entries_of(conflict.body, "slack:item-conflict:corrected"):
        change = json.loads(event.bytes)["data"]
        if change.get("nature") and (change["item"], change["person"]) == (conflict.item, conflict.declared_by):
            return True
    events = (json.loads(event.bytes)["data"] for event in tx.entries_of(conflict.body, "slack:item-conflict:declared"))
    return any(data["conflict"] == get_interest_id(conflict) and data.get("aloud") for data in events)
