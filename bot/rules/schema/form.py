"""The top-level model of a terms of reference file, before anything is derived from it."""

from typing import Annotated

from pydantic import Field, field_validator

from bot.rules.facts.record import Channel
from bot.rules.schema.basics import MAX_SEATS, BlankForm, GuidanceForm, Id, Reading, Said, Slot, Words
from bot.rules.schema.calendar import BodyLadderForm, DutyForm, MeetingsForm
from bot.rules.schema.counting import (
    AbsenceForm,
    FailureForm,
    QuorumForm,
    RatificationForm,
    SignatureForm,
    TieForm,
    UncheckedForm,
)
from bot.rules.schema.membership import (
    AlternatesForm,
    AttendeeForm,
    BallotsForm,
    ChairsDeputyForm,
    ChannelForm,
    ClassForm,
    ConflictsForm,
    ConsensusForm,
    ContractorForm,
    MoreMembersForm,
    OfficeForm,
    OrganisationForm,
    ProxiesForm,
    SeatForm,
    VacanciesForm,
)

Language = Annotated[str, Field(pattern="^[a-z]{2,3}$")]


class TermsForm(Slot):
    """Terms of reference as they are written. An omitted section is something that the terms do not provide for.

    `parent` is the ID of the parent body's terms. If that body is external, `parent_blank` is the blank that names it.
    `agreed` is the blank for the date on which the terms were agreed. Years are counted from that date or, without it,
    from when the body was set up.

    `varied` names the topics in which a committee has changed the terms that it started from. `unanswered` names
    those that a draft has yet to set, each with any question after a dot.

    `titles` holds translations by language ("cy"). Each is keyed by the title of a seat, attendee, class, organisation
    or duty, or by the name of a kind of meeting.
    """

    id: Id
    title: Words
    source: Annotated[str, Field(max_length=300)] = ""
    parent: Id | None = None
    parent_blank: Id | None = None
    agreed: Id | None = None
    time_zone: str
    holidays: Annotated[str, Field(min_length=1, max_length=100)]
    currency: Annotated[str, Field(pattern="^[A-Z]{3}$")] = "GBP"
    year_start_month: Annotated[int, Field(ge=1, le=12, strict=True)] = 4
    words: dict[Id, Annotated[str, Field(min_length=1, max_length=60)]] = Field(default_factory=dict)
    titles: dict[Language, dict[Words, Annotated[str, Field(min_length=1, max_length=150)]]] = Field(
        default_factory=dict
    )
    readings: tuple[Reading, ...] = ()
    blanks: tuple[BlankForm, ...] = ()
    organisations: tuple[OrganisationForm, ...] = ()
    seats: Annotated[tuple[SeatForm, ...], Field(min_length=1, max_length=MAX_SEATS)]
    more_members: MoreMembersForm | None = None
    attendees: tuple[AttendeeForm, ...] = ()
    offices: tuple[OfficeForm, ...] = ()
    membership: Said = Said()
    attendance: Said = Said()
    invitation: Said | None = None
    quorum: QuorumForm
    ballots: BallotsForm = BallotsForm()
    conflicts: ConflictsForm = ConflictsForm()
    contractors: Annotated[tuple[ContractorForm, ...], Field(max_length=30)] = ()
    vacancies: VacanciesForm = VacanciesForm()
    alternates: AlternatesForm | None = None
    stand_in: Said | None = None
    chairs_deputy: ChairsDeputyForm | None = None
    proxies: ProxiesForm | None = None
    consensus: ConsensusForm | None = None
    classes: Annotated[tuple[ClassForm, ...], Field(min_length=1)]
    channels: dict[Channel, ChannelForm] = Field(default_factory=dict, validate_default=True)
    signature: SignatureForm | None = None
    ratification: RatificationForm | None = None
    deferral: Said | None = None
    approval: Said | None = None
    absence: AbsenceForm | None = None
    confirmation: Said | None = None
    tie: TieForm = TieForm(casting_vote=False)
    failure: FailureForm | None = None
    meetings: MeetingsForm = MeetingsForm()
    duties: tuple[DutyForm, ...] = ()
    guidance: Annotated[tuple[GuidanceForm, ...], Field(max_length=30)] = ()
    unchecked: Annotated[tuple[UncheckedForm, ...], Field(max_length=30)] = ()
    counts_first: tuple[str, ...] = ()
    varied: tuple[Id, ...] = ()
    unanswered: tuple[Annotated[str, Field(max_length=60)], ...] = ()
    ladder: BodyLadderForm = BodyLadderForm()

    @field_validator("channels")
    @classmethod
    def _disallow_unlisted(cls, channels: dict[Channel, ChannelForm]) -> dict[Channel, ChannelForm]:
        """Mark every channel that the terms do not mention as not allowed."""
        return channels | {channel: ChannelForm(allowed=False) for channel in Channel if channel not in channels}
