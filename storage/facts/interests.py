"""Members' declared interests, rulings on them, and annual confirmations."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any

from sqlalchemy import ColumnElement, Index, Select, Table, Text, UniqueConstraint, literal_column
from sqlmodel import Field

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import Confirms
from storage.columns import Instant, Words
from storage.facts.base import Fact, Numbered, Row, column, flag, holds, owned, table_of, where


class InError(StrEnum):
    """How a member's request to withdraw an interest that they declared in error stands.

    Agreement is stored with the ruling `take-part`, so the count needs to know nothing about it.
    """

    ASKED = "asked"
    AGREED = "agreed"
    REFUSED = "refused"
    SLIP = "slip"
    """Its recorder removed it before anyone was told. No query returns it, so only the audit log shows it."""


class InterestEnd(StrEnum):
    """Why a declaration no longer applies: the interest ended, was amended, or was superseded by a later one."""

    STANDS = ""
    ENDED = "ended"
    CHANGED = "changed"
    OVERTAKEN = "overtaken"


class Interest(Fact):
    """A standing interest declared in one body. A declaration is never edited: a new one replaces it."""

    team: str
    id: str
    body: str
    person: str
    kind: str
    """`financial`, `professional`, `personal` or `indirect`, or `nothing` for a nil return (readings, 32)."""
    nature: str = column(Text())
    organisation: str = column(Text())
    starts_on: date | None
    """The first day of the interest, if given."""
    ends_on: date | None
    """The last day of the interest, or None if it continues."""
    declared_at: datetime = column(Instant())
    replaces: str | None = None
    """The ID of the declaration that this one amends."""
    changed_on: date | None = None
    """The date on which the amendment took effect, if given."""
    ended: InterestEnd = column(Words(InterestEnd), default=InterestEnd.STANDS)
    ended_at: datetime | None = column(Instant(), default=None)
    earlier: str | None = None
    """Identifies the imported row, if this was recorded before the body used Quorate."""

    order_by = ("number",)

    @property
    def has_declaration_date(self) -> bool:
        """False for an imported interest with no date, whose `declared_at` is only the moment of its import.

        An imported date is stored as a whole hour of local time, and the moment of an import never is.
        """
        at = self.declared_at
        return self.earlier is None or not (at.minute % 15 or at.second or at.microsecond)


class Interests(Interest, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "body", "person"),
        holds("kind", "kind IN ('financial', 'professional', 'personal', 'indirect', 'nothing')"),
        holds("ended", "ended IN ('', 'ended', 'changed', 'overtaken') AND (ended = '') = (ended_at IS NULL)"),
        where("kind = 'nothing' AND ended = ''", "uq_interests_nothing", "team", "body", "person", unique=True),
    )


class Round(Fact):
    """A request for a body's members to give an annual confirmation by the end of `due_on`."""

    team: str
    id: str
    body: str
    confirms: Confirms = column(Words(Confirms))
    due_on: date
    clause: str
    asked_at: datetime = column(Instant())
    told_at: datetime | None = column(Instant(), default=None)
    """When the chair was told who had not responded by the due date."""


class Rounds(Round, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        UniqueConstraint("team", "body", "confirms", "due_on", name="uq_rounds_due"),
        owned("bodies", "body"),
        holds("confirms", "confirms IN ('declarations', 'membership')"),
    )


class Confirmation(Fact):
    """A member's response to a round, of which the latest counts.

    `confirmed` is False if the member is not continuing.
    """

    team: str
    id: str
    body: str
    person: str
    confirms: Confirms = column(Words(Confirms))
    confirmed: bool
    at: datetime = column(Instant())
    round: str | None = None
    """The ID of the round, or None if the confirmation was not requested."""


class Confirmations(Confirmation, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("rounds", "round"),
        Index(None, "team", "body", "person"),
        holds("confirms", "confirms IN ('declarations', 'membership')"),
        holds("yes", "confirmed OR confirms = 'membership'"),
    )


class ItemConflict(Fact):
    """An interest declared on one agenda item. Its ruling applies to every decision under that item."""

    team: str
    id: str
    body: str
    meeting: str
    item: str
    seat: str
    declared_by: str
    kind: str
    nature: str = column(Text())
    declared_at: datetime = column(Instant())
    ruling: Ruling | None = column(Words(Ruling), default=None)
    ruled_by: str | None = None
    ruled_at: datetime | None = column(Instant(), default=None)
    asked: str | None = None
    """The person who was asked to rule, and who keeps that right. None if no one was eligible."""
    raised_by: str | None = None
    """The person who asked the member to abstain, which counts as a ruling. None if the member declared it."""
    interest: str | None = None
    """The ID of the declaration, if that was made on another occasion of the same matter."""
    in_error: InError | None = column(Words(InError), default=None)
    recorded_by: str | None = None
    """The secretary who entered it for the member in a vote between meetings, and so never rules on it."""

    @classmethod
    def select(cls) -> Select[Any]:
        return super().select().where(exclude_slips(table_of(cls)))


class ItemConflicts(ItemConflict, Numbered, table=True):
    __tablename__ = "item_conflicts"
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("meetings", "meeting"),
        Index(None, "team", "meeting"),
        holds("kind", "kind IN ('financial', 'professional', 'personal', 'indirect', 'unstated')"),
        holds("ruling", "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')"),
        holds("ruled", "(ruling IS NULL) = (ruled_at IS NULL) AND (ruling IS NULL) = (ruled_by IS NULL)"),
    )


class Conflict(Fact):
    """An interest declared on one decision. It bars no one until the chair has ruled on it."""

    team: str
    id: str
    decision: str
    seat: str
    declared_by: str
    kind: str
    """financial, professional, personal or indirect (readings, 32)."""
    nature: str = column(Text())
    declared_at: datetime = column(Instant())
    ruling: Ruling | None = column(Words(Ruling), default=None)
    ruled_by: str | None = None
    ruled_at: datetime | None = column(Instant(), default=None)
    bars_seat: bool = flag(default=True)
    """Whether a ruling bars everyone who acts in the seat. False if an alternate declared it and is barred alone."""
    bars_person: bool = flag(default=True)
    """Whether a ruling bars the declarer in every seat. False on decisions that ended before that rule existed."""
    asked: str | None = None
    """The person who was asked to rule, and who keeps that right. None if no one was eligible."""
    raised_by: str | None = None
    """The person who asked the member to abstain, which counts as a ruling. None if the member declared it."""
    interest: str | None = None
    """The ID of the declaration, if that was made on another occasion of the same matter."""
    in_error: InError | None = column(Words(InError), default=None)
    recorded_by: str | None = None
    """The secretary who entered it for the member in a vote between meetings, and so never rules on it."""
    part: str | None = None
    """The ID of the sub-item that it came from, if this is a motion under a heading."""
    is_later: bool | None = None
    """A restore lost the later business in which it was declared. Only the matter lists it, and not this decision."""

    @classmethod
    def select(cls) -> Select[Any]:
        return super().select().where(exclude_slips(table_of(cls)))


class Conflicts(Conflict, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        holds("ruling", "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')"),
        holds("ruled", "(ruling IS NULL) = (ruled_at IS NULL) AND (ruling IS NULL) = (ruled_by IS NULL)"),
    )


class MatterRuling(Fact):
    """A ruling on an interest in a matter. The latest one applies on every occasion that is not over."""

    team: str
    id: str
    body: str
    matter: str
    interest: str
    """The ID of the `Conflict` or `ItemConflict` in which the interest was declared."""
    ruling: Ruling = column(Words(Ruling))
    ruled_by: str
    ruled_at: datetime = column(Instant())
    reason: str = column(Text(), default="")
    """Why it changes an earlier ruling."""
    recorded_by: str | None = None
    """Who entered it as what happened, or as a correction. None if `ruled_by` gave it in Quorate."""
    lifted: Ruling | None = column(Words(Ruling), default=None)
    """The bar that it replaced, if only its recorder says that the member took part."""
    is_mistake: bool | None = None
    """It removes a recorder's entry or replaces its words, so the member withdrew nothing."""

    order_by = ("number",)


class MatterRulings(MatterRuling, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "matter"),
        Index(None, "team", "interest"),
        holds("ruling", "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')"),
    )


class Asked(Row, table=True):
    """The people who were asked in a round, who are the members in post on that day."""

    team: str = Field(primary_key=True)
    round: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    __table_args__ = (owned("rounds", "round"),)


def exclude_slips(table: Table) -> ColumnElement[bool]:
    """Leave out the interests that were only a recorder's slip. Their rows are never deleted."""
    return table.c.in_error.is_distinct_from(literal_column(f"'{InError.SLIP}'"))
