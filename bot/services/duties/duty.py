"""The `Duty` model, its stored form in a digest, and the people who own each duty."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from typing import TypedDict

from bot.rules.calendar.duties import Due
from bot.rules.days.reminders import Ladder, RungKind
from bot.rules.parsing.money import STERLING
from bot.rules.schema.basics import Actor, Office
from bot.rules.schema.calendar import OWN, PARENT_CHAIR
from bot.rules.terms.parts import Terms
from bot.rules.terms.titles import titled
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import in_charge, members, those_presiding
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import list_covered_offices
from bot.services.participants.parents import goes_up, parent_here
from bot.services.participants.recusals import ToRule
from storage.facts import Body
from storage.facts.digests import ToldLine
from storage.transaction import Transaction

OF_THE_TERMS = frozenset(
    {
        *(OWN, "alternate", "vacancy", "missed-meetings", "member-absent", "member-taken-up"),
        *("answer-mandate", "answer-mandate-proxy", "agree-deputy"),
        *("business-meeting", "business-meeting-several", "send-agreed"),
    }
)
"""The duties whose title comes from the terms, or is a person's name. Any other duty's title was typed by a user."""

_OWNERS, _DECLARER, _PENCE = "owners", "declarer", "pence"
"""Stored with a digest line's words, so that its row can still be shown once the task is gone."""

COVER_BEGINS, COVER_ENDS, TO_RATIFY = "cover-begins", "cover-ends", "to-ratify"
"""Also stored with a task's words: the period of a request for cover, and how many decisions await a meeting."""
IS_URGENT = "is-urgent"
"""Among the words of a task to vote if the vote is urgent."""

NO_DAY = datetime.max.replace(tzinfo=UTC)
"""The deadline of an undated duty, which is never overdue and sends no reminders."""

MEMBERS = "members"
_OFFICES = {
    Actor.CHAIR: Office.CHAIR,
    Actor.VICE_CHAIR: Office.VICE_CHAIR,
    Actor.ALTERNATE_CHAIR: Office.ALTERNATE_CHAIR,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Duty:
    """An outstanding task. Duties are derived, so a completed duty no longer exists."""

    key: str
    """A stable key, unique within the body: "papers:MEETING", "vote:DECISION:SEAT", "terms-review:2027-03-01"."""
    name: str
    """Selects the message `duty-<name>`. A custom duty from the terms is named `own` and shown by its `title`."""
    body: str
    subject: str
    """The ID that the duty's button acts on: a meeting, decision, conflict, offer or action. Empty for the body."""
    title: str
    """The subject's display title, or "" if it has none."""
    due: datetime
    """The deadline in UTC. A duty due on a date is due at the local midnight that ends it."""
    on: date
    """The due date in the body's time zone."""
    clause: str
    owners: tuple[str, ...]
    """The people who still have to do it. Falls back to the Chair, and then to the secretaries."""
    act: str
    """The action that completes the duty, which selects its buttons. `duty-done` must be marked as done by hand."""
    ladder: Ladder
    since: datetime | None = None
    """When the duty becomes actionable and appears on Home. If None, it appears only when it is due soon."""
    helpers: tuple[str, ...] = ()
    """Other people who may do it. It appears on their Home too, but they are not reminded."""
    decision: str = ""
    """The ID of the related decision, or ""."""
    ref: str = ""
    """The related decision's reference."""
    text: str = ""
    """The related decision's text."""
    amount_pence: int | None = None
    currency: str = STERLING
    to_rule: ToRule | None = None
    """The conflict of interest to rule on, if it concerns a decision."""
    meeting: str = ""
    """The ID of the related meeting, or ""."""
    held_at: datetime | None = None
    """When that meeting is held."""
    zone: str = ""
    """The body's time zone."""
    words: Mapping[str, str] = field(default_factory=dict)
    """The body's own vocabulary, from its terms."""
    asks: str = ""
    """What the parent body is asked to do with the submission. Empty unless the duty is owed to the parent."""
    confidential_item: str = ""
    """The ID of the confidential agenda item that gave rise to this action, if one did."""
    confidential_match: str = ""
    """The ID of the confidential decision or item that this task compares with new business, if it does."""
    is_chased_weekly: bool = False
    """Whether its owner is reminded at the start of each week while it is overdue."""
    waits_for: str = ""
    """The absent officer who keeps the task, because no one at work may do it."""

    @property
    def sort(self) -> tuple[str, ...]:
        """Return the key shared by all occurrences of a recurring duty, such as a body's monthly reports."""
        return (self.body, self.name, self.title, self.decision, self.meeting)

    @property
    def shared_title(self) -> str:
        """The title, unless it differs for each person who has this task."""
        return "" if self.name == "alternate" else self.title

    @property
    def group(self) -> tuple[object, ...]:
        """Return the key shared by several people's tasks that are shown and chased as a single task."""
        ruling = self.key if self.name.startswith("rule-on") else ""
        return (self.body, self.name, self.shared_title, self.ref, self.held_at, self.due, ruling)

    @property
    def declarer(self) -> str:
        """The person whose interest is to be ruled on, or "" if there is none."""
        return self.to_rule.conflict.declared_by if self.to_rule else self.words.get(_DECLARER, "")

    @property
    def has_day(self) -> bool:
        """Return whether the duty has a deadline."""
        return self.due < NO_DAY

    def can_be_done(self, now: datetime) -> bool:
        """Return whether the duty has become actionable."""
        return self.since is not None and self.since <= now

    def concerns(self, person: str) -> bool:
        """Return whether the person is one of the duty's owners or helpers."""
        return person in self.owners or person in self.helpers


class DutyFields(TypedDict, total=False):
    """The fields of `Duty` that a source of duties can set by keyword. See `BodyThatDay.owed`."""

    key: str
    name: str
    body: str
    subject: str
    title: str
    due: datetime
    clause: str
    ladder: Ladder
    since: datetime | None
    helpers: tuple[str, ...]
    decision: str
    ref: str
    text: str
    amount_pence: int | None
    currency: str
    to_rule: ToRule | None
    meeting: str
    held_at: datetime | None
    zone: str
    words: Mapping[str, str]
    asks: str
    confidential_item: str
    confidential_match: str
    is_chased_weekly: bool
    waits_for: str


def line_of(owed: Duty, *, team: str, person: str, day: date, kind: RungKind, late: bool) -> ToldLine:
    """Build the stored record of a duty's line in a person's daily digest."""
    return ToldLine(
        team=team,
        person=person,
        day=day,
        body=owed.body,
        duty=owed.key,
        kind=kind,
        name=owed.name,
        title=owed.title,
        ref=owed.ref,
        clause=owed.clause,
        due=owed.due,
        due_on=owed.on,
        held_at=owed.held_at,
        zone=owed.zone,
        words={
            **owed.words,
            _OWNERS: " ".join(owed.owners),
            _DECLARER: owed.declarer,
            _PENCE: str(owed.amount_pence or ""),
        },
        late=late,
    )


def once_owed(line: ToldLine, terms: Terms) -> Duty:
    """Rebuild a task as a digest listed it. Nothing can be done about it any more."""
    owners = line.words.get(_OWNERS, line.person if line.kind is RungKind.OWNER else "")
    return Duty(
        key=line.duty,
        name=line.name,
        body=line.body,
        subject="",
        title=titled(terms, line.title) if line.name in OF_THE_TERMS else line.title,
        due=line.due,
        on=line.due_on,
        clause=line.clause,
        owners=tuple(owners.split()),
        amount_pence=int(line.words.get(_PENCE) or 0) or None,
        currency=terms.currency,
        act="",
        ladder=Ladder(),
        ref=line.ref,
        held_at=line.held_at,
        zone=line.zone,
        words=line.words,
    )


def has_list_of(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a person gets the weekly list for a body, and chases its overdue tasks."""
    return person in tx.officers(body.id, SECRETARIAT) or person in list_acting_chairs(tx, body)


def is_chasing_deputy(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a deputy has the Chair's lists, and so may see and chase other people's overdue tasks."""
    return bool(list_covered_offices(tx, body.id, tx.terms(body.terms), person)) and person in list_acting_chairs(
        tx, body
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyPeople:
    """A body and its current seat holders."""

    tx: Transaction
    body: Body
    terms: Terms
    holders: Mapping[str, str | None]

    @property
    def presiding(self) -> tuple[str, ...]:
        """Return who holds the Chair's office, and so has any duty with no other owner until `pass_on` moves it."""
        return those_presiding(self.tx, self.body)

    @property
    def secretariat(self) -> tuple[str, ...]:
        """Return the secretaries, or the people in the chair if there are none."""
        return self.tx.officers(self.body.id, SECRETARIAT) or self.presiding

    @property
    def members(self) -> tuple[str, ...]:
        """Return everyone who holds a seat, without duplicates."""
        return tuple(members(self.tx, self.body))

    def in_seats(self, seats: Iterable[str]) -> tuple[str, ...]:
        """Return the distinct holders of these seats, or the people in the chair if all are vacant."""
        people = dict.fromkeys(holder for seat in seats if (holder := self.holders.get(seat)) is not None)
        return tuple(people) or self.presiding

    def owing(self, due: Due) -> tuple[str, ...]:
        """Return the distinct people who are responsible for a duty defined in the terms."""
        return tuple(dict.fromkeys(person for owner in (due.owner, *due.also) for person in self.who(owner)))

    def who(self, owner: str) -> tuple[str, ...]:
        """Return the people meant by an owner in the terms: an office, seat, organisation or the parent body.

        The Chair is responsible for the members' collective duties. If no one is found, the secretaries are.
        """
        terms = self.terms
        if owner in _OFFICES:
            return self.in_seats(terms.offices.get(_OFFICES[Actor(owner)], terms.may_preside))
        if owner in terms.seat_by_id:
            return self.in_seats((owner,))
        if owner in terms.attendee_ids:
            person = self.tx.attendees(self.body.id).get(owner)
            return self.presiding if person is None else (person,)
        if owner in terms.organisations:
            return self.in_seats(self._list_seats_of(owner))
        return self._resolve_group(owner) or self.tx.officers(self.body.id, owner) or self.secretariat

    def _resolve_group(self, owner: str) -> tuple[str, ...]:
        """Return the people for an owner that means the members or the parent body, or () for any other."""
        if owner == MEMBERS:
            return self.presiding
        if owner == Actor.MEMBER:
            return self.members
        if owner == Actor.VOTING_MEMBER:
            return self.in_seats(seat.id for seat in self.terms.seats if seat.id in self.terms.voters)
        above = parent_here(self.tx, self.body) if goes_up(self.terms, owner) else None
        if above is None:
            return ()
        officers = frozenset().union(*in_charge(self.tx, above.id, self.tx.terms(above.terms)))
        chair = list_acting_chairs(self.tx, above, may=officers.__contains__)
        return chair if owner == PARENT_CHAIR else self.tx.officers(above.id, SECRETARIAT) or chair

    def _list_seats_of(self, organisation: str) -> tuple[str, ...]:
        """Return an organisation's voting seats, or all of its seats if none of them votes."""
        seats = [seat for seat in self.terms.seats if organisation in seat.organisations]
        return tuple(seat.id for seat in seats if seat.votes) or tuple(seat.id for seat in seats)
