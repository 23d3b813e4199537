"""The whole form: terms of reference as they are written, before anything is worked out from them."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field, field_validator

from bot.rules.facts.record import Channel
from bot.rules.schema.after_slots import AbsenceForm, FailureForm, RatificationForm, SignatureForm, TieForm
from bot.rules.schema.basics import MAX_SEATS, Id, Said, Slot, Words
from bot.rules.schema.blank_slots import BlankForm, Reading
from bot.rules.schema.duty_slots import BodyLadderForm, DutyForm
from bot.rules.schema.guidance_slots import GuidanceForm
from bot.rules.schema.meeting_slots import MeetingsForm
from bot.rules.schema.people_slots import AlternatesForm, BallotsForm, ConflictsForm, ProxiesForm, VacanciesForm
from bot.rules.schema.rule_slots import QuorumForm
from bot.rules.schema.slots import (
    AttendeeForm,
    ChannelForm,
    ClassForm,
    ConsensusForm,
    MoreMembersForm,
    OfficeForm,
    OrganisationForm,
    SeatForm,
)

Language = Annotated[str, Field(pattern="^[a-z]{2,3}$")]


class TermsForm(Slot):
    """Terms of reference, slot by slot. A slot that is left out is something the terms do not provide for.

    `parent`: the terms of the body above; `parent_blank`: the blank that names it, where it is outside.
    `agreed`: the blank that says on which day the terms were agreed. Years count from it; without it, from the day on
    which the body was set up. `titles`: names in another language ("cy"), each under the title that a seat, a place in
    attendance, a class, an organisation or a duty has here, or under the name of a kind of meeting.
    """

    id: Id
    title: Words
    source: Annotated[str, Field(max_length=300)] = ""
    parent: Id | None = None
    parent_blank: Id | None = None
    agreed: Id | None = None
    time_zone: str
    holidays: Annotated[str, Field(min_length=1, max_length=100)]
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
    vacancies: VacanciesForm = VacanciesForm()
    alternates: AlternatesForm | None = None
    stand_in: Said | None = None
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
    ladder: BodyLadderForm = BodyLadderForm()

    @field_validator("channels")
    @classmethod
    def _unsaid(cls, said: dict[Channel, ChannelForm]) -> dict[Channel, ChannelForm]:
        """A channel of which the terms do not speak gives no power to decide."""
        return said | {one: ChannelForm(allowed=False) for one in Channel if one not in said}
