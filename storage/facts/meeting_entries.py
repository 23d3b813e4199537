"""What a write-up records, other than a motion, that a second person has to confirm."""

from datetime import datetime
from enum import StrEnum

from sqlalchemy import ForeignKeyConstraint, Index, Text, UniqueConstraint

from bot.rules.facts.record import MeetingVote
from storage.columns import Instant, Kept, Words
from storage.facts.base import Fact, Numbered, column


class EntryKind(StrEnum):
    RATIFIED = "ratified"
    NOT_RATIFIED = "not-ratified"
    MINUTES = "minutes"
    OUTSIDE_MINUTES = "outside-minutes"
    """The approval of minutes that were kept outside Quorate."""
    APPOINTMENT = "appointment"
    """Someone was present as a member under an appointment that was entered after the meeting."""


class MeetingEntry(Fact):
    """Something that a meeting is said to have done. It takes effect only once it is confirmed."""

    team: str
    id: str
    meeting: str
    kind: EntryKind = column(Words(EntryKind))
    about: str
    """The ID of the decision to ratify, of the meeting whose minutes are approved, or of the person appointed."""
    recorded_by: str
    at: datetime = column(Instant())
    note: str = column(Text(), default="")
    vote: MeetingVote | None = column(Kept(MeetingVote), default=None)
    """This and `note` are as in a `Ratification`."""
    is_correct: bool | None = None
    """None until it is confirmed, refused or withdrawn."""
    answered_by: str | None = None
    answered_at: datetime | None = column(Instant(), default=None)
    nominee: str | None = None
    """The seat of the member whose nomination to chair it depends on, until the Chair confirms that."""
    deputy_seats: str | None = None
    """The seats of the unconfirmed deputies on whom it depends, separated by spaces."""

    order_by = ("number",)

    @property
    def awaited_deputies(self) -> tuple[str, ...]:
        return tuple((self.deputy_seats or "").split())

    @property
    def awaits_member(self) -> bool:
        """Whether a nomination or a deputy must be confirmed before anything else can give it effect."""
        return bool(self.nominee or self.deputy_seats)

    @property
    def is_ratification(self) -> bool:
        return self.kind in (EntryKind.RATIFIED, EntryKind.NOT_RATIFIED)

    @property
    def is_approval(self) -> bool:
        return self.kind in (EntryKind.MINUTES, EntryKind.OUTSIDE_MINUTES)


class MeetingEntries(MeetingEntry, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        ForeignKeyConstraint(("team", "meeting"), ("meetings.team", "meetings.id")),
        Index(None, "team", "meeting"),
    )
