"""A body's terms once they are worked out: classes of decisions, rules, blanks, and the whole of them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.rules.days.ladder import Ladder
from bot.rules.facts.problems import near
from bot.rules.facts.record import Channel
from bot.rules.schema.after_slots import AbsenceForm, FailureForm, RatificationForm, SignatureForm, TieForm
from bot.rules.schema.basics import Office, Said
from bot.rules.schema.blank_slots import Reading
from bot.rules.schema.duty_slots import DutyForm
from bot.rules.schema.guidance_slots import GuidanceForm
from bot.rules.schema.meeting_slots import MeetingsForm
from bot.rules.schema.people_slots import AlternatesForm, BallotsForm, ConflictsForm, ProxiesForm, VacanciesForm
from bot.rules.schema.period_slots import DiscussionForm, NotAgainForm, NoticeForm, OpenFor
from bot.rules.schema.slots import ChannelForm, ConsensusForm, ConsultForm, SilenceForm
from bot.rules.terms.blanks import Blank
from bot.rules.terms.requirements import Quorums, Rule
from bot.rules.terms.seats import Attendee, Seat


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionClass:
    """A class of decisions, and what carries one.

    `ratification_only`: it was agreed beforehand in the plan, so it needs no vote, and the next meeting ratifies it.
    """

    id: str
    title: str
    clause: str
    words: str
    reading: str
    financial: bool
    needs_signature: bool
    ratification_only: bool
    needs_plan_line: bool
    vote: Rule
    vote_by_channel: Mapping[Channel, Rule] = field(default_factory=dict)
    quorum: Quorums | None = None
    """Replaces the body's quorum."""
    open_for: OpenFor | None = None
    """Replaces how long the channel keeps a vote open."""
    silence: SilenceForm | None = None
    needs_ratification: bool = False
    voters: frozenset[str] | None = None
    """The seats that alone have a vote on it; None: all that have one."""
    consensus: ConsensusForm | None = None
    """Replaces the body's."""
    discussion: DiscussionForm | None = None
    consult: ConsultForm | None = None
    shown: str | None = None
    """Replaces when the body sees how others voted."""
    only_in: tuple[Channel, ...] | None = None
    at_meetings: tuple[str, ...] = ()
    notice: NoticeForm | None = None
    not_again: NotAgainForm | None = None
    only_after: str | None = None

    def taken_in(self, channel: Channel) -> bool:
        """Whether such a decision may be taken there, if any may."""
        return self.only_in is None or channel in self.only_in

    def vote_in(self, channel: Channel) -> Rule:
        """What carries a vote in this channel."""
        return self.vote_by_channel.get(channel, self.vote)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Terms:
    """Terms of reference with their blanks filled, as far as they are.

    A slot that is None is something that the terms do not provide for. `seat_by_id`, `voters`, `leads` and the like
    are worked out once, so that applying a rule looks things up and searches for nothing.
    """

    id: str
    title: str
    source: str
    parent: str | None
    parent_blank: str | None
    """The blank that names the body above."""
    agreed: str | None
    """The blank that says on which day the terms were agreed."""
    time_zone: str
    holidays: str
    words: Mapping[str, str]
    """The body's own words, singular: `chair` (Lead), `alternate` (deputy), `body` (Cluster)."""
    titles: Mapping[str, Mapping[str, str]]
    """Names in other languages: by language, then by the title that they stand for."""
    seats: tuple[Seat, ...]
    attendees: tuple[Attendee, ...]
    organisations: Mapping[str, str]
    """Titles by id."""
    offices: Mapping[Office, tuple[str, ...]]
    """Seats by office; an office whose blank is open is held by none."""
    membership: Said
    attendance: Said
    invitation: Said | None
    """Others may be invited for one matter."""
    stand_in: Said | None
    """The chair may put another member in the chair, who then counts as the chair."""
    quorum_to_meet: Rule | None
    quorum_to_decide: Rule | None
    """What a decision needs besides the quorum to meet."""
    inquorate: Said
    quorums: Quorums
    quorum_by_channel: Mapping[Channel, Quorums]
    ballots: BallotsForm
    conflicts: ConflictsForm
    vacancies: VacanciesForm
    alternates: AlternatesForm | None
    proxies: ProxiesForm | None
    consensus: ConsensusForm | None
    classes: Mapping[str, DecisionClass]
    channels: Mapping[Channel, ChannelForm]
    supports: Mapping[str, Rule]  # how many members have something done by asking for it: see `supporting`
    signature: SignatureForm | None
    ratification: RatificationForm | None
    deferral: Said | None
    approval: Said | None
    """A member can say that their organisation must still agree; nothing is carried out before it has."""
    absence: AbsenceForm | None
    confirmation: Said | None
    """Whoever presides answers for how a vote was taken, and confirms it after the close."""
    tie: TieForm
    failure: FailureForm | None
    meetings: MeetingsForm
    duties: tuple[DutyForm, ...]
    guidance: tuple[GuidanceForm, ...]
    ladder: Ladder
    """When people are reminded of any other duty."""
    ladders: Mapping[str, Ladder]
    """When people are reminded of a duty, by its name, where the terms say otherwise of it."""
    readings: Mapping[str, Reading]
    blanks: tuple[Blank, ...]
    clauses: Mapping[str, str]
    """The clauses' own words, by number."""
    seat_by_id: Mapping[str, Seat]
    attendee_ids: frozenset[str]
    places: frozenset[str]  # seats, and places in attendance
    voters: frozenset[str]
    """Seats that have a vote, or a say in their organisation's vote."""
    units: tuple[str, ...]
    """What holds a vote: seats, or organisations."""
    weights: Mapping[str, int]
    """What the vote of each unit weighs, where the body's votes are weighed; else nothing."""
    leads: Mapping[str, str]
    """Seats that cast their organisation's vote, by organisation."""
    source_bytes: bytes
    edition: int
    """By which rules of counting they were read (see `facts.record.EDITION`)."""
    casting_among: frozenset[str] | None = None
    """The seats among whose votes alone a casting vote counts; None: wherever votes are counted."""
    seat_ids: frozenset[str] = field(init=False)
    unit_ids: frozenset[str] = field(init=False)
    told_apart: frozenset[str] = field(init=False)
    """Classes of decisions with an electorate of their own, or another way to seek agreement or to show votes."""

    def __post_init__(self) -> None:
        """Seats and units as sets, which a decision of a large body would otherwise make anew."""
        object.__setattr__(self, "seat_ids", frozenset(self.seat_by_id))
        object.__setattr__(self, "unit_ids", frozenset(self.units))
        apart = {name for name, kind in self.classes.items() if kind.voters is not None or kind.consensus or kind.shown}
        object.__setattr__(self, "told_apart", frozenset(apart))

    def seat(self, name: str) -> Seat:
        """The seat of this id. KeyError where there is none."""
        return self.seat_by_id[name]

    def quorum_of(self, kind: DecisionClass, channel: Channel) -> Quorums:
        """What a quorum needs for a decision of this class, in this channel."""
        return kind.quorum or self.quorum_by_channel.get(channel) or self.quorums

    def weight_of(self, units: frozenset[str]) -> int:
        """What these votes weigh: one each, where the terms weigh none."""
        return sum(self.weights[unit] for unit in units) if self.weights else len(units)

    @property
    def chair(self) -> str | None:
        """The chair's seat; None while its blank is open, or where the chair alternates."""
        held = self.offices.get(Office.CHAIR, ())
        return held[0] if held else None

    @property
    def vice_chair(self) -> str | None:
        """The vice-chair's seat; None where there is none."""
        held = self.offices.get(Office.VICE_CHAIR, ())
        return held[0] if held else None

    @property
    def may_preside(self) -> tuple[str, ...]:
        """The seats that may take the chair, the chair's first."""
        return tuple(seat for office in Office for seat in self.offices.get(office, ()))

    @property
    def open_blanks(self) -> tuple[Blank, ...]:
        """Blanks that nobody has filled; a body cannot go live with one."""
        return tuple(blank for blank in self.blanks if blank.open)

    @property
    def fill(self) -> Mapping[str, object]:
        """The values of the blanks that are filled."""
        return {blank.name: blank.value for blank in self.blanks if blank.value is not None}

    def decision_class(self, name: str) -> DecisionClass:
        """A class of decisions. ValueError, with a near miss, where the terms have none of that name."""
        found = self.classes.get(name)
        if found is None:
            guess = near(name, self.classes)
            raise ValueError(
                f"{name!r} is no decision class of {self.id}" + (f"; did you mean {guess!r}?" if guess else "")
            )
        return found
