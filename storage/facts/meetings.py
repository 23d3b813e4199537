"""Records of meetings: their state, agendas, attendance, motions, minutes and actions."""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum

from sqlalchemy import ForeignKeyConstraint, Index, String, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Document, Instant, Words
from storage.facts.base import EMPTY, Fact, Numbered, column, holds, owned, where


class SittingState(StrEnum):
    CALLED = "called"
    SITTING = "sitting"
    CLOSED = "closed"
    STOOD_DOWN = "stood-down"


class MinutesState(StrEnum):
    NONE = "none"
    DRAFT = "draft"
    """The draft has been sent to the members, who say whether it is accurate."""
    APPROVED = "approved"


class OutsideNotice(StrEnum):
    """The notice of a meeting that was not called in Quorate, as judged by the terms of its day."""

    SUFFICIENT = "sufficient"
    SHORT = "short"


class ItemState(StrEnum):
    """The state of an agenda item. A `proposed` item came late, and awaits those whom the terms name to accept it."""

    PROPOSED = "proposed"
    ACCEPTED = "accepted"
    NOT_TAKEN = "not-taken"
    DONE = "done"
    DEFERRED = "deferred"
    REFERRED = "referred"


class ItemKind(StrEnum):
    """The type of an agenda item. A person enters a `matter`, and all other types are added automatically.

    `noting` reports a decision that one person took since the last meeting, and needs no vote.
    """

    DECLARATIONS = "declarations"
    MINUTES = "minutes"
    RATIFICATION = "ratification"
    NOTING = "noting"
    MATTER = "matter"
    STANDING = "standing"


class StandingItem(StrEnum):
    """The items of kind `standing`, which take no motions. The first three are on every new agenda."""

    WELCOME = "welcome"
    MATTERS_ARISING = "matters-arising"
    """Holds the place of the minutes until there are some to approve."""
    OTHER_BUSINESS = "other-business"
    CONFIRMATION = "confirmation"
    """A result that still waits for someone to confirm a rule that Quorate can't check."""


class PresenceState(StrEnum):
    """A person's attendance at a meeting.

    `present` is for the seat's holder, `acting` for an alternate in the seat, and `attending` for someone without a
    seat. `expected` means that they said they would come. Once the meeting has closed, it means absent without
    apologies.
    """

    PRESENT = "present"
    ACTING = "acting"
    ATTENDING = "attending"
    APOLOGIES = "apologies"
    EXPECTED = "expected"
    LEFT = "left"


class Consent(StrEnum):
    """The things that need the agreement of two people."""

    AGENDA = "agenda"
    STAND_DOWN = "stand-down"


class Sitting(Fact):
    """The state of a meeting. A meeting that has been entered but not called has no sitting yet."""

    team: str = Field(primary_key=True)
    meeting: str = Field(primary_key=True)
    body: str
    called_by: str
    called_at: datetime = column(Instant())
    matters: str = column(Text(), default="")
    """The business that the notice of the meeting lists."""
    place: str = column(Text(), default="")
    """A room or a link. For an imported meeting, the location of its minutes."""
    state: SittingState = column(Words(SittingState), default=SittingState.CALLED)
    began_at: datetime | None = column(Instant(), default=None)
    closed_at: datetime | None = column(Instant(), default=None)
    presiding: str = ""
    """The seat of the person who is in the chair now."""
    item: str = ""
    """The current agenda item."""
    agenda_agreed_at: datetime | None = column(Instant(), default=None)
    papers_sent_at: datetime | None = column(Instant(), default=None)
    not_taken: str | None = None
    """The due business that its write-up left out: the IDs of matters and of minuted meetings, separated by spaces."""
    """When someone confirmed that the agenda and papers had been sent."""
    financial_log: str | None = column(Text(), default=None)
    """The text confirmed before the meeting closed. Empty if there is nothing to record, or None if unconfirmed."""
    minutes: MinutesState = column(Words(MinutesState), default=MinutesState.NONE)
    minutes_approved_at: datetime | None = column(Instant(), default=None)
    minutes_sent_at: datetime | None = column(Instant(), default=None)
    """When the draft first went to the members."""
    released_at: datetime | None = column(Instant(), default=None)
    """When the approved minutes were made available to the members."""
    reason: str = column(Text(), default="")
    """Why the meeting was cancelled."""
    lasts: int | None = None
    """The planned length in minutes, if given."""
    agenda_posts: str | None = None
    """The times at which the agenda was posted, in ISO format and separated by spaces."""
    agenda_edited_at: datetime | None = column(Instant(), default=None)
    """When the agenda was last edited, if that change has not been sent to the members yet."""
    consent: str | None = None
    """The seats that consent to short notice, separated by spaces. None if the meeting had full notice."""
    start_time: str | None = None
    """The local time (HH:MM) given for the minutes. Empty if it was left blank, or None if no one has been asked."""
    end_time: str | None = None
    """Like `start_time`. If it is the earlier of the two, the meeting passed midnight."""
    taken_order: str | None = None
    """The IDs of the items in the order in which they were taken, separated by spaces, if that has been corrected."""
    reopened_at: datetime | None = column(Instant(), default=None)
    """When the meeting was last reopened, having been closed too early."""
    named_votes: str | None = None
    """The IDs of the motions that are marked as recorded votes, separated by spaces."""
    outside_notice: OutsideNotice | None = column(Words(OutsideNotice), default=None)
    """Set if the meeting was entered afterwards. `called_by` then entered it, and notice was given at `called_at`."""
    approved_outside_at: datetime | None = column(Instant(), default=None)
    """When a meeting approved minutes that were kept outside Quorate. Quorate's own text is then not approved."""
    approving_meeting_at: datetime | None = column(Instant(), default=None)
    """When the meeting that approved the minutes was held. Earlier releases stored it only for a write-up."""
    has_entries: bool | None = None
    """It has a `MeetingEntry`."""
    name: str | None = column(Text(), default=None)
    """What the meeting is called in place of its type, such as "Annual meeting"."""
    opening_words: str | None = column(Text(), default=None)
    """Text for the top of its agenda and minutes, such as a summons."""
    void_approvals: str | None = None
    """The IDs of the meetings that proved to have had no quorum to approve its minutes, separated by spaces."""
    valid_approvals: str | None = None
    """Like `void_approvals`, the meetings whose approval stands. It is only kept once an approval has been void."""
    outside_approvals: str | None = None
    """Those of the meetings in either list that approved minutes that were kept outside Quorate."""

    id_field = "meeting"

    @property
    def lacks_notice(self) -> bool:
        """Whether it was held without due notice, so that it could decide nothing."""
        return self.outside_notice is OutsideNotice.SHORT

    @property
    def approval_dated_at(self) -> datetime | None:
        """When the minutes were approved, as documents give it. `minutes_approved_at` is when they were fixed."""
        return self.minutes_approved_at and (self.approving_meeting_at or self.minutes_approved_at)

    @property
    def has_approved_minutes(self) -> bool:
        """Whether an approval has fixed its minutes, whether they are Quorate's or were kept outside it."""
        return self.minutes is MinutesState.APPROVED or self.approved_outside_at is not None

    @property
    def needs_new_approval(self) -> bool:
        """Whether its minutes are fixed, but only by meetings that proved to have had no quorum."""
        return self.has_approved_minutes and bool(self.void_approvals) and not self.valid_approvals

    @property
    def has_approved_text(self) -> bool:
        """Whether an approval of Quorate's own text stands. The text stays fixed even if its approval proves void."""
        return self.minutes is MinutesState.APPROVED and not self.needs_new_approval and not self.approved_outside_at

    @property
    def valid_approver(self) -> str | None:
        """The ID of the meeting that dates its minutes, once an approval has been void.

        Its approval has stood the longest, but any of Quorate's own text comes before one of outside minutes.
        """
        return min((self.valid_approvals or "").split(), key=self.is_approval_outside, default=None)

    @property
    def validly_approved_at(self) -> datetime | None:
        """When the time to release and copy its minutes starts. An approval that proved void does not start it."""
        if self.minutes_approved_at is None or not self.has_approved_text:
            return None
        return max(self.minutes_approved_at, self.approving_meeting_at or self.minutes_approved_at)

    @property
    def awaits_approval(self) -> bool:
        return not self.has_approved_minutes or self.needs_new_approval

    def is_approval_void(self, meeting: str) -> bool:
        return meeting in (self.void_approvals or "").split()

    def is_approval_outside(self, meeting: str) -> bool:
        return meeting in (self.outside_approvals or "").split()


class Sittings(Sitting, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("bodies", "body"),
        Index(None, "team", "body", "state"),
        holds("state", "state IN ('called', 'sitting', 'closed', 'stood-down')"),
        holds("closed", "(state = 'closed') = (closed_at IS NOT NULL)"),
        holds("minutes", "minutes IN ('none', 'draft', 'approved')"),
        holds("approved", "(minutes = 'approved') = (minutes_approved_at IS NOT NULL)"),
    )


class AgendaItem(Fact):
    """An item on a meeting's agenda, ordered by `place`.

    `decision` is the decision to be ratified or noted. Motions put under the item are stored as `Tabled`.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    meeting: str
    place: int
    kind: ItemKind = column(Words(ItemKind))
    title: str = column(Text())
    words: str = column(Text())
    papers: str = column(Text())
    """Links to papers, one per line."""
    proposed_by: str
    proposed_at: datetime = column(Instant())
    late: bool
    state: ItemState = column(Words(ItemState))
    decision: str = ""
    note: str = column(Text(), default="")
    """The note for the minutes."""
    settled_at: datetime | None = column(Instant(), default=None)
    notified_at: datetime | None = column(Instant(), default=None)
    """When the item first appeared on an agenda that was sent out."""
    left_off_by: str | None = None
    """The person who left it off the agenda. None for an item that moved to an earlier meeting."""
    confidential: str | None = column(Text(), default=None)
    """The reason that it is confidential to the members, or None if it is not confidential."""
    translated: Mapping[str, str] | None = column(Document(), default=None)
    """The IDs of the note's translations, by language. Only storage uses this field."""
    matter: str = Field(default="", nullable=True)
    """The ID of the matter that it belongs to. If it is stored without one, it starts a matter under its own ID."""
    presenter: str = column(String(), default="", server_default=EMPTY)
    """The ID of the person who presents it."""
    minutes_allowed: int | None = None
    standing: str = column(String(), default="", server_default=EMPTY)
    """A `StandingItem` value if its kind is `standing`. Its title is then empty unless someone has renamed it."""
    former_titles: str | None = column(Text(), default=None)
    """The titles that it had before it was renamed, one per line."""
    proposed_title: str | None = column(Text(), default=None)
    """A new title that awaits the agreement of those who set the agenda."""
    renamed_at: datetime | None = column(Instant(), default=None)
    """When a new title was last typed."""
    progress: str = column(String(), default="", server_default=EMPTY)
    """How far "Run meeting" has got where no other fact says so.

    It is "discussion", "motion", "hands", "not-reached" or "no-outcome".
    """
    motion_text: str | None = column(Text(), default=None)
    """A motion that is waiting for the choice of how to decide it. It is not part of the record until then."""
    motion_cost: str | None = column(Text(), default=None)
    """That motion's cost, as typed."""
    uploads: str = column(String(), default="", server_default=EMPTY)
    """The IDs of its uploaded papers, separated by spaces."""
    link_dates: str | None = None
    """When each line of `papers` was added, in ISO format and separated by spaces. A hyphen means unknown."""
    papers_withdrawn: str | None = None
    """The time of each withdrawal of a paper after the agenda was sent, in ISO format and separated by spaces."""
    first_settled_at: datetime | None = column(Instant(), default=None)
    """The earliest `settled_at`, if the meeting has since gone back to the item."""
    deferred_until: str | None = None
    """The first day (ISO) on which a meeting may take it again, if it was deferred beyond the next."""
    authority_seat: str | None = None
    """The seat whose lack of authority deferred it without a vote. This and the next two end with the deferral."""
    authority_person: str | None = None
    """The member or deputy who was in that seat."""
    authority_recorded_by: str | None = None
    task: str | None = None
    """The key of the task in the terms that ends when this item is agreed, such as "spending-plan:2027-03-31"."""
    label: str | None = None
    """The number that was typed before its title, such as "3.1" or "a)". Show it through `label_items`."""
    on_summons: bool | None = None
    """Whether it was on the summons, if someone has said so. Read it through `map_summoned`."""
    heading: str | None = None
    """The ID of the item that it is a part of. Read it through `find_scope`."""
    motion_covers: str | None = None
    """The IDs of the parts that a motion under it covers, separated by spaces, until that motion is decided.

    It is then empty. None means that no motion has been put under it as a heading.
    """
    inherits_confidentiality: bool | None = None
    """Whether it is confidential only because its heading is."""
    has_current_numbering: bool | None = None
    """None if it keeps the rules for numbers and headings from before 0.6.0, by which 3A is not a part of 3."""
    can_be_unnumbered: bool | None = None
    """Whether it has no number on an agenda with typed numbers, unless one is typed for it.

    False if it keeps a number that Quorate gave it, which does not count as typed. None if it is from before 0.7.0.
    """
    letter: str | None = None
    """What names it while it is confidential and has no number. Show it through `label_items`."""
    kept_from: str | None = None
    """The IDs of the people who must not read it, separated by spaces. Read it through `list_kept_from`."""
    line_titles: str | None = column(Text(), default=None)
    """If Quorate added it: the lines of a notice or pasted agenda that were said to be this item, one per line.

    None if someone proposed it, or it is from before 0.9.0.
    """
    takes_decisions: bool | None = None
    """Whether ratifications and chair's actions go under it."""

    uncompared = ("matter",)
    has_own_methods = True

    @property
    def titles_in_notice(self) -> tuple[str, ...]:
        """The titles by which a notice may name it. A line that only resembles an automatic item is other business."""
        return self.titles if self.line_titles is None else tuple(self.line_titles.splitlines())

    @property
    def titles(self) -> tuple[str, ...]:
        """Its title, followed by any that it had before it was renamed."""
        return (self.title, *(self.former_titles or "").splitlines())


class AgendaItems(AgendaItem, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("bodies", "body"),
        Index(None, "team", "meeting", "place"),
        Index(None, "team", "matter"),
        Index(None, "team", "body", "deferred_until"),
        where("kept_from IS NOT NULL", "ix_agendaitems_kept", "team", "body"),
        holds("kind", "kind IN ('declarations', 'minutes', 'ratification', 'noting', 'matter', 'standing')"),
        holds("state", "state IN ('proposed', 'accepted', 'not-taken', 'done', 'deferred', 'referred')"),
    )


class Agreement(Fact):
    """One person's agreement to something that needs two or more people to agree."""

    team: str
    id: str
    meeting: str
    about: Consent = column(Words(Consent))
    seat: str
    person: str
    at: datetime = column(Instant())

    order_by = ("number",)


class Agreements(Agreement, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("about", "about IN ('agenda', 'stand-down')"),
    )


class Presence(Fact):
    """An arrival, departure or apology. Rows are append-only, and the latest for a seat applies."""

    team: str
    id: str
    meeting: str
    seat: str
    """A seat or an attendee's place. Empty for a guest who is invited to one item."""
    person: str
    state: PresenceState = column(Words(PresenceState))
    recorded_by: str
    at: datetime = column(Instant())
    correction: str | None = None
    """The ID of the correction that added this row. Its rows replace all the seat's earlier ones.

    `at` is then only a position among the meeting's items, and not a time that anyone observed.
    """


class Presences(Presence, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        UniqueConstraint("team", "id"),
        Index(None, "team", "meeting"),
        holds("state", "state IN ('present', 'acting', 'attending', 'apologies', 'expected', 'left')"),
    )


class Invitation(Fact):
    """An invitation to one agenda item, for someone who is neither a member nor an attendee. Append-only."""

    team: str
    id: str
    meeting: str
    item: str
    person: str
    invited_by: str
    at: datetime = column(Instant())
    access: bool | None = None
    """Whether the guest may join the body's channel around the time of the item. None if that was not asked."""


class Invitations(Invitation, Numbered, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("agendaitems", "item"),
        UniqueConstraint("team", "id"),
        UniqueConstraint("team", "item", "person"),
        Index(None, "team", "meeting"),
    )


class Tabled(Fact):
    """A decision that was put to a meeting.

    `agreed` means that it passed by consensus, with no vote. `looked_at` is the information that the meeting
    considered.
    """

    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    meeting: str
    item: str
    agreed: bool
    presiding: str
    looked_at: str | None = column(Text(), default=None)
    supported_by: str | None = column(Text(), default=None)
    """The proposer and the seconder, separated by commas."""
    counted: bool | None = None
    """True for a show of hands, False for "Agreed" (which is stored as the same votes), or else None."""
    covers: str | None = None
    """The IDs of the parts of its item that it covers, separated by spaces."""
    covers_chosen: bool | None = None
    """The recorder chose those parts. Otherwise they only lend it their safeguards, and are still to be taken."""

    id_field = "decision"


class TabledDecisions(Tabled, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("decisions", "decision"),
        ForeignKeyConstraint(("team", "item"), ("agendaitems.team", "agendaitems.id")),
        Index(None, "team", "meeting"),
    )


EVERYONE = "everyone"
"""The owner of an action for the whole committee."""


class ActionPoint(Fact):
    """An action agreed at a meeting. `owner` is a person, `EVERYONE` or empty. `due` is YYYY-MM-DD or empty."""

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
    done_at: datetime | None = column(Instant(), default=None)
    position: str | None = None
    """The ID of the absent partner's written position on which this commitment rests. None for other actions."""
    earlier: str | None = None
    """Identifies the imported row, if this was recorded before the body used Quorate."""
    done_meeting: str | None = None
    """The later meeting that closed it under matters arising, whenever that was entered."""
    changed_at: datetime | None = column(Instant(), default=None)
    """When its words, owner or due date were last changed in Quorate."""
    removed_at: datetime | None = column(Instant(), default=None)
    """When it was removed. The row stays, because its number may be in minutes that were sent."""


class ActionPoints(ActionPoint, table=True):
    __table_args__ = (
        owned("meetings", "meeting"),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        Index(None, "team", "owner"),
    )


class Correction(Fact):
    """A member's correction to draft minutes, or the reply to a correction. Append-only."""

    team: str
    id: str
    meeting: str
    person: str
    words: str = column(Text())
    at: datetime = column(Instant())
    answers: str | None = None
    """The ID of the correction that this row replies to."""
    taken: bool | None = None
    """In a reply, whether the correction was accepted."""


class Corrections(Correction, Numbered, table=True):
    __table_args__ = (owned("meetings", "meeting"), UniqueConstraint("team", "id"), Index(None, "team", "meeting"))
