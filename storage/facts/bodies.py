"""Records for setting up a body and changing its people: drafts, versions of terms, appointments, contacts."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

INTERVIEWED = ("document", "interview")
"""The sources of a draft whose terms are built by an interview."""
NEVER_BEGAN = "never-began"
"""The reason recorded for an appointment that was cancelled before it took effect."""


class DraftState(StrEnum):
    """The state of a draft body, or of a draft change to its terms."""

    OPEN = "open"
    SUBMITTED = "submitted"
    """The draft awaits confirmation by a second person."""
    ACTIVATED = "activated"
    DROPPED = "dropped"


class PlaceKind(StrEnum):
    """The kinds of position that a person can be appointed to."""

    SEAT = "seat"
    ATTENDEE = "attendee"
    OFFICE = "office"


class AppointmentState(StrEnum):
    COMING = "coming"
    CURRENT = "current"
    ENDED = "ended"


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """A body that is being set up or, if `body` is set, a new version of that body's terms."""

    team: str
    id: str
    started_by: str
    started_at: datetime
    body: str | None = None
    key: str = ""
    name: str = ""
    channel: str = ""
    channel_name: str = ""
    """The channel's name when it was chosen, so that the second person can identify it."""
    shared: bool = False
    """Whether the channel is shared with another workspace."""
    source: str = ""
    """The name of the shipped terms that were chosen, or `own`."""
    terms: Mapping[str, object] = field(default_factory=dict)
    """The terms as written, with their blanks unfilled. Empty until they are chosen."""
    fill: Mapping[str, object] = field(default_factory=dict)
    seats: Mapping[str, object] = field(default_factory=dict)
    attendees: Mapping[str, object] = field(default_factory=dict)
    officers: Mapping[str, object] = field(default_factory=dict)
    """Maps each office to a list of people in this workspace."""
    outside: Mapping[str, object] = field(default_factory=dict)
    """Maps each office to a list of external holders, each as [name, email address]."""
    holds_from: str = ""
    """For a change of terms, the first day on which it applies, as an ISO date in the terms' time zone."""
    agreed: str = ""
    language: str = ""
    """The language of the body's channel: `en`, `cy` or `both`. Empty until it is chosen."""
    since: Mapping[str, object] = field(default_factory=dict)
    """Maps each place to its holder's first day in post (ISO), with `all` as the default.

    Anyone not covered starts when the body is activated.
    """
    above: Mapping[str, object] = field(default_factory=dict)
    """The parent body: either `body` (its ID), or the `name` and `email` of an external parent."""
    listed: str | None = None
    """A pasted list of people, held until the user confirms how it was parsed."""
    list_answers: Mapping[str, object] = field(default_factory=dict)
    """The organisations that were named for its lists, and the answer about each person's vote."""
    interview: Mapping[str, object] = field(default_factory=dict)
    """The dumped `Interview` that the terms are built from. Empty if they come from elsewhere."""
    interview_digest: str | None = None
    """A hash of the finished interview together with the terms built from it. None while a step is open."""
    first_attempts: Mapping[str, object] = field(default_factory=dict)
    """Maps each approver of this submission to the examples that they first answered differently.

    Each has the commitment to its `question`, the answer `given` and the answer `expected`.
    """
    history: Mapping[str, object] = field(default_factory=dict)
    """The dumped `History` of the changes made in "Your rules". Empty until the first, and once the draft has ended."""
    state: DraftState = DraftState.OPEN
    submitted_by: str | None = None
    submitted_at: datetime | None = None
    answered_by: str | None = None
    answered_at: datetime | None = None

    @property
    def begun(self) -> bool:
        """Whether anything has been saved in the draft. Viewing the first step does not count."""
        return bool(self.source if self.body is None else self.holds_from)

    @property
    def was_returned(self) -> bool:
        """Whether the second person has asked for changes since the draft was last submitted."""
        return self.state is DraftState.OPEN and self.answered_by not in {None, self.submitted_by}

    @property
    def is_interviewed(self) -> bool:
        """Whether the terms are to come from an interview, with a document or without."""
        return self.source in INTERVIEWED


@dataclass(frozen=True, slots=True, kw_only=True)
class Version:
    """One version of a body's terms. Append-only."""

    team: str
    body: str
    version: int
    """Versions are numbered from 1."""
    terms: str
    """SHA-256 of the terms (hex)."""
    holds_from: datetime
    agreed: str
    """Free text that says who agreed the version, and when."""
    entered_by: str
    confirmed_by: str
    entered_at: datetime
    has_exact_reminders: bool | None = True
    """None if it was stored before 0.8.0, when the reminders of a task's last week were sent as one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptedInterview:
    """The interview that a version of a body's terms came from. Append-only.

    It is stored apart from the version, because it holds whole documents and versions are read all the time.
    """

    team: str
    body: str
    version: int
    interview: Mapping[str, object]
    cases: Mapping[str, object]
    """The answers to the worked examples, as a list under the key `cases`, like a file of cases."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Appointment:
    """A person's appointment to a seat, an attendee's place or an office, between two inclusive dates."""

    team: str
    id: str
    body: str
    kind: PlaceKind
    place: str
    person: str
    since: str
    """The first day, as an ISO date in the terms' time zone. Empty if it was not recorded."""
    until: str
    """The last day, or empty if no end is set."""
    agreed: str
    entered_by: str
    entered_at: datetime
    state: AppointmentState
    ended_by: str | None = None
    ended_at: datetime | None = None
    ended_why: str = ""
    decision: str | None = None
    """The motion that elected them, if the appointment was made from one."""
    outgoing: str | None = None
    """For an appointment to an office, what was chosen for the person who held it."""
    moved_to: str | None = None
    """The seat in which their membership went on when this appointment ended."""
    member_since: str | None = None
    """The first day of their membership, if they came to this seat from another."""
    member_until: str | None = None
    """The last day of that membership, or empty if no end is set. An office can end sooner.

    A backdated departure also sets it, to the last day that was given.
    """
    began_at: datetime | None = None
    """When it took effect, if that was through a change of office. It never applies to anything earlier."""


class HandoverState(StrEnum):
    ASKED = "asked"
    AGREED = "agreed"
    DECLINED = "declined"


@dataclass(frozen=True, slots=True, kw_only=True)
class Handover:
    """A request to hand over a privileged position, which needs a second person's agreement.

    `leaves` means that the holder leaves and no successor is named yet.
    """

    team: str
    id: str
    body: str
    leaves: bool
    place: str
    person: str
    since: str
    until: str
    agreed: str
    asked_by: str
    asked_at: datetime
    state: HandoverState = HandoverState.ASKED
    answered_by: str | None = None
    answered_at: datetime | None = None
    decision: str | None = None
    outgoing: str | None = None
    """These two are as in `Appointment`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Contact:
    """An office holder outside the workspace, identified by an email address."""

    team: str
    id: str
    body: str
    office: str
    name: str
    email: str
    entered_by: str
    entered_at: datetime
    ended_at: datetime | None = None
