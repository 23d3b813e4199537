"""Tables for meetings' states, agendas, agreements, attendance, invitations, motions, actions and corrections."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import Column, ForeignKeyConstraint, Index, String, Text, UniqueConstraint, text
from sqlmodel import Field

from storage.columns import Document, Instant, Words
from storage.facts.meetings import (
    Consent,
    ItemKind,
    ItemState,
    MinutesState,
    OutsideNotice,
    PresenceState,
    SittingState,
)
from storage.tables.base import Row, column, holds, number, owned


def _reference_meeting() -> ForeignKeyConstraint:
    return ForeignKeyConstraint(("team", "meeting"), ("meetings.team", "meetings.id"))


class Sittings(Row, table=True):
    team: str = Field(primary_key=True)
    meeting: str = Field(primary_key=True)
    body: str
    called_by: str
    called_at: datetime = column(Instant())
    matters: str = column(Text())
    place: str = column(Text())
    state: SittingState = column(Words(SittingState))
    began_at: datetime | None = column(Instant(), nullable=True)
    closed_at: datetime | None = column(Instant(), nullable=True)
    presiding: str
    item: str
    agenda_agreed_at: datetime | None = column(Instant(), nullable=True)
    papers_sent_at: datetime | None = column(Instant(), nullable=True)
    financial_log: str | None = column(Text(), nullable=True)
    minutes: MinutesState = column(Words(MinutesState))
    minutes_approved_at: datetime | None = column(Instant(), nullable=True)
    minutes_sent_at: datetime | None = column(Instant(), nullable=True)
    released_at: datetime | None = column(Instant(), nullable=True)
    reason: str = column(Text())
    lasts: int | None
    agenda_posts: str | None = None
    agenda_edited_at: datetime | None = column(Instant(), nullable=True)
    consent: str | None = None
    start_time: str | None = None
    end_time: str | None = None
    outside_notice: OutsideNotice | None = column(Words(OutsideNotice), nullable=True)
    approving_meeting_at: datetime | None = column(Instant(), nullable=True)
    approved_outside_at: datetime | None = column(Instant(), nullable=True)
    taken_order: str | None = None
    named_votes: str | None = None
    reopened_at: datetime | None = column(Instant(), nullable=True)
    has_entries: bool | None = None
    name: str | None = column(Text(), nullable=True)
    opening_words: str | None = column(Text(), nullable=True)
    __table_args__ = (
        _reference_meeting(),
        owned("bodies", "body"),
        Index(None, "team", "body", "state"),
        holds("state", "state IN ('called', 'sitting', 'closed', 'stood-down')"),
        holds("closed", "(state = 'closed') = (closed_at IS NOT NULL)"),
        holds("minutes", "minutes IN ('none', 'draft', 'approved')"),
        holds("approved", "(minutes = 'approved') = (minutes_approved_at IS NOT NULL)"),
    )


class AgendaItems(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    place: int
    kind: ItemKind = column(Words(ItemKind))
    title: str = column(Text())
    words: str = column(Text())
    papers: str = column(Text())
    proposed_by: str
    proposed_at: datetime = column(Instant())
    late: bool
    state: ItemState = column(Words(ItemState))
    decision: str
    note: str = column(Text())
    settled_at: datetime | None = column(Instant(), nullable=True)
    notified_at: datetime | None = column(Instant(), nullable=True)
    left_off_by: str | None
    confidential: str | None = column(Text(), nullable=True)
    translated: Mapping[str, str] | None = column(Document(), nullable=True)
    matter: str | None = None
    presenter: str = Field(default="", sa_column=Column(String(), nullable=False, server_default=text("''")))
    minutes_allowed: int | None = None
    standing: str = Field(default="", sa_column=Column(String(), nullable=False, server_default=text("''")))
    former_titles: str | None = column(Text(), nullable=True)
    proposed_title: str | None = column(Text(), nullable=True)
    renamed_at: datetime | None = column(Instant(), nullable=True)
    progress: str = Field(default="", sa_column=Column(String(), nullable=False, server_default=text("''")))
    motion_text: str | None = column(Text(), nullable=True)
    motion_cost: str | None = column(Text(), nullable=True)
    uploads: str = Field(default="", sa_column=Column(String(), nullable=False, server_default=text("''")))
    link_dates: str | None = None
    papers_withdrawn: str | None = None
    first_settled_at: datetime | None = column(Instant(), nullable=True)
    deferred_until: str | None = None
    label: str | None = None
    on_summons: bool | None = None
    heading: str | None = None
    motion_covers: str | None = None
    inherits_confidentiality: bool | None = None
    has_current_numbering: bool | None = None
    can_be_unnumbered: bool | None = None
    letter: str | None = None
    authority_seat: str | None = None
    authority_person: str | None = None
    authority_recorded_by: str | None = None
    task: str | None = None
    __table_args__ = (
        _reference_meeting(),
        owned("bodies", "body"),
        Index(None, "team", "meeting", "place"),
        Index(None, "team", "matter"),
        Index(None, "team", "body", "deferred_until"),
        holds("kind", "kind IN ('declarations', 'minutes', 'ratification', 'noting', 'matter', 'standing')"),
        holds("state", "state IN ('proposed', 'accepted', 'not-taken', 'done', 'deferred', 'referred')"),
    )


class Agreements(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    about: Consent = column(Words(Consent))
    seat: str
    person: str
    at: datetime = column(Instant())
    __table_args__ = (
        _reference_meeting(),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("about", "about IN ('agenda', 'stand-down')"),
    )


class Presences(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    seat: str
    person: str
    state: PresenceState = column(Words(PresenceState))
    recorded_by: str
    at: datetime = column(Instant())
    correction: str | None = None
    __table_args__ = (
        _reference_meeting(),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('present', 'acting', 'attending', 'apologies', 'expected', 'left')"),
    )


class Invitations(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    item: str
    person: str
    invited_by: str
    at: datetime = column(Instant())
    access: bool | None
    __table_args__ = (
        _reference_meeting(),
        owned("agendaitems", "item"),
        UniqueConstraint("team", "id"),
        UniqueConstraint("team", "item", "person"),
        Index(None, "team", "meeting"),
    )


class TabledDecisions(Row, table=True):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    meeting: str
    item: str
    agreed: bool
    presiding: str
    looked_at: str | None = column(Text(), nullable=True)
    supported_by: str | None = column(Text(), nullable=True)
    counted: bool | None = None
    covers: str | None = None
    covers_chosen: bool | None = None
    __table_args__ = (
        _reference_meeting(),
        owned("decisions", "decision"),
        ForeignKeyConstraint(("team", "item"), ("agendaitems.team", "agendaitems.id")),
        Index(None, "team", "meeting"),
    )


class ActionPoints(Row, table=True):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    item: str
    words: str = column(Text())
    owner: str
    due: str
    entered_by: str
    entered_at: datetime = column(Instant())
    done_at: datetime | None = column(Instant(), nullable=True)
    position: str | None
    earlier: str | None
    done_meeting: str | None
    changed_at: datetime | None = column(Instant(), nullable=True)
    removed_at: datetime | None = column(Instant(), nullable=True)
    __table_args__ = (
        _reference_meeting(),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        Index(None, "team", "owner"),
    )


class Corrections(Row, table=True):
    number: int | None = number()
    team: str
    id: str
    meeting: str
    person: str
    words: str = column(Text())
    at: datetime = column(Instant())
    answers: str | None
    taken: bool | None
    __table_args__ = (_reference_meeting(), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))
