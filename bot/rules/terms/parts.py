"""The `Terms` object that the rules apply, with its seats, blanks, rules, quorums and decision classes."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import lru_cache

from bot.rules.days.reminders import Ladder
from bot.rules.facts.conditions import Condition
from bot.rules.facts.problems import near
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING
from bot.rules.schema.basics import Actor, GuidanceForm, Office, Reading, Said, is_gap
from bot.rules.schema.calendar import DiscussionForm, DutyForm, MeetingsForm, NotAgainForm, NoticeForm, OpenFor
from bot.rules.schema.counting import (
    AbsenceForm,
    FailureForm,
    MissedQuorumForm,
    RatificationForm,
    SignatureForm,
    TieForm,
    UncheckedForm,
)
from bot.rules.schema.membership import (
    AlternatesForm,
    BallotsForm,
    ChairsDeputyForm,
    ChannelForm,
    ConflictsForm,
    ConsensusForm,
    ConsultForm,
    ContractorForm,
    CostForm,
    ProxiesForm,
    SilenceForm,
    VacanciesForm,
)

FillValue = str | int | date

APRIL = 4
"""The month in which a financial year starts, unless the terms give another."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Blank:
    """A blank in the terms. `proposed` is the number derived from the terms, for the body to confirm."""

    name: str
    clause: str
    question: str
    kind: str
    proposed: int | None = None
    value: FillValue | None = None
    optional: bool = False
    """Whether it may stay empty. An empty choice uses its first answer."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """The titles of a choice's answers, by name."""
    no_preset: bool = False
    """A new committee must choose for itself. Until then, the first answer applies."""

    @property
    def open(self) -> bool:
        """Whether the blank still needs a value. A placeholder such as "xx" does not count as one."""
        if self.optional and self.value is None:
            return False
        return self.value is None or (self.kind == "text" and is_gap(str(self.value)))

    @property
    def is_answered(self) -> bool:
        """Whether there is an answer to show. A choice always has one."""
        return not self.open and (self.value is not None or self.kind == "choice")


@dataclass(frozen=True, slots=True, kw_only=True)
class Rule:
    """A condition, with the clause, wording and named reading that it comes from."""

    condition: Condition
    clause: str = ""
    words: str = ""
    reading: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Fallback:
    """A lower requirement for when the quorum is missed. `vote` replaces the voting rule unless it is None."""

    rule: Rule
    from_attempt: int
    vote: Rule | None
    needs_ratification: bool
    at_next_meeting: bool = False

    def holds_at(self, attempt: int, channel: Channel) -> bool:
        """Return whether the fallback applies to this attempt in this channel."""
        if self.at_next_meeting and (channel is not Channel.MEETING or attempt == 1):
            return False
        return attempt >= self.from_attempt


@dataclass(frozen=True, slots=True, kw_only=True)
class Quorums:
    """The quorum `rules`, all of which must be met. If there are none, the terms require no quorum.

    `without` cites the effect of having no quorum. `to_go_on` is the quorum to continue, once a meeting has been
    quorate.
    """

    rules: tuple[Rule, ...]
    without: Said
    fallback: Fallback | None = None
    to_go_on: Rule | None = None
    missed: MissedQuorumForm | None = None

    def once_begun(self) -> Quorums:
        """Return the rules for a meeting that has already been quorate: the quorum to continue, if there is one."""
        return self if self.to_go_on is None else replace(self, rules=(self.to_go_on,))


@dataclass(frozen=True, slots=True, kw_only=True)
class Seat:
    """A seat in the core membership. `votes` says whether it has a vote, and `leads` whose vote it casts."""

    id: str
    title: str
    organisations: tuple[str, ...] = ()
    votes: bool = True
    office: Office | None = None
    classes: tuple[str, ...] = ()
    leads: str | None = None
    chair_of: str | None = None
    """The seat belongs to the chair of a body that has the terms with this ID."""
    named: bool = False
    """Whether this is one of several seats that the body named under one title."""
    kind: str = ""
    """The shared title of numbered seats, such as "Member". Empty for any other seat."""
    is_unnumbered: bool = False
    """Whether this is the first of some numbered seats, and has kept the ID that it had as the only one."""

    @property
    def shown_title(self) -> str:
        """The title that people see, which has no number: "Member", where `title` is "Member 2"."""
        return self.kind or self.title

    @property
    def role(self) -> str:
        """The ID under which the seat is written in the terms, which numbered seats share."""
        return self.id.rpartition("-")[0] if self.kind and not self.is_unnumbered else self.id

    @property
    def number(self) -> int:
        """Which copy of its role this is."""
        return 1 if self.id == self.role else int(self.id.rpartition("-")[2])

    def is_one_of(self, seat: str) -> bool:
        """Return whether this is one of the named seats into which `seat` was expanded."""
        return self.named and self.id.startswith(f"{seat}-")

    @property
    def organisation(self) -> str | None:
        """The single organisation that the seat represents, or None if it has several or none."""
        return self.organisations[0] if len(self.organisations) == 1 else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Attendee:
    """A place in attendance, which has no vote and is not counted in any quorum."""

    id: str
    title: str
    organisation: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionClass:
    """A class of decision, with the rules for carrying it.

    `ratification_only` means that it was already agreed in the plan, so it needs no vote and the next meeting ratifies
    it.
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
    """Overrides the body's quorum."""
    open_for: OpenFor | None = None
    """Overrides the channel's voting period."""
    silence: SilenceForm | None = None
    needs_ratification: bool = False
    voters: frozenset[str] | None = None
    """The only seats that may vote on it, or None if all voting seats may."""
    consensus: ConsensusForm | None = None
    """Overrides the body's consensus rule."""
    discussion: DiscussionForm | None = None
    consult: ConsultForm | None = None
    shown: str | None = None
    """Overrides when members see how others voted."""
    only_in: tuple[Channel, ...] | None = None
    at_meetings: tuple[str, ...] = ()
    notice: NoticeForm | None = None
    not_again: NotAgainForm | None = None
    only_after: str | None = None
    cost: CostForm | None = None
    """The costs to which it applies, if it is a band (see `bands`)."""
    special: bool = False
    """Whether it always needs its own majority, even if it has a cost."""
    without_cost: DecisionClass | None = None
    spending_classes: tuple[str, ...] = ()
    """For special business with a cost: the class as it is written, and the classes whose rules were added to it."""

    @property
    def least_pence(self) -> int:
        """The smallest cost in this band, or 0 if it is not a band."""
        return 0 if self.cost is None else self.cost.least_pence

    def taken_in(self, channel: Channel) -> bool:
        """Return whether this class may be decided in a channel. This does not check that the channel is allowed."""
        return self.only_in is None or channel in self.only_in

    def vote_in(self, channel: Channel) -> Rule:
        """Return the voting rule for this class in a channel."""
        return self.vote_by_channel.get(channel, self.vote)


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Terms:
    """Validated terms of reference, with the values of any blanks that have been filled.

    A section that is None is something that the terms do not provide for. `seat_by_id`, `voters`, `leads` and similar
    fields are precomputed, so that applying a rule needs only lookups.
    """

    id: str
    title: str
    source: str
    parent: str | None
    parent_blank: str | None
    """The blank that names the parent body."""
    agreed: str | None
    """The blank for the date on which the terms were agreed."""
    time_zone: str
    holidays: str
    words: Mapping[str, str]
    """The body's own words, singular: `chair` (Lead), `alternate` (deputy), `body` (Cluster)."""
    titles: Mapping[str, Mapping[str, str]]
    """Translations of titles, by language and then by original title."""
    seats: tuple[Seat, ...]
    attendees: tuple[Attendee, ...]
    organisations: Mapping[str, str]
    """The organisations' titles, by ID."""
    offices: Mapping[Office, tuple[str, ...]]
    """The seats that hold each office. An office whose blank is unfilled has none."""
    membership: Said
    attendance: Said
    invitation: Said | None
    """Others may be invited for one matter."""
    stand_in: Said | None
    """The chair may put another member in the chair, who then counts as the chair."""
    quorum_to_meet: Rule | None
    quorum_to_decide: Rule | None
    """The quorum that a decision needs in addition to the quorum to meet."""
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
    supports: Mapping[str, Rule]  # Rules on joint requests by members. See `build_supports`.
    signature: SignatureForm | None
    ratification: RatificationForm | None
    deferral: Said | None
    approval: Said | None
    """A member can say that their organisation must still agree. The decision is not acted on until it has."""
    absence: AbsenceForm | None
    confirmation: Said | None
    """The presiding member is responsible for how a vote was taken, and confirms it after the close."""
    tie: TieForm
    failure: FailureForm | None
    meetings: MeetingsForm
    duties: tuple[DutyForm, ...]
    guidance: tuple[GuidanceForm, ...]
    ladder: Ladder
    """The default reminder schedule for duties."""
    ladders: Mapping[str, Ladder]
    """The reminder schedules of particular duties, by name."""
    readings: Mapping[str, Reading]
    blanks: tuple[Blank, ...]
    clauses: Mapping[str, str]
    """The wording of each clause, by number."""
    seat_by_id: Mapping[str, Seat]
    attendee_ids: frozenset[str]
    places: frozenset[str]  # The IDs of all seats and attendees.
    voters: frozenset[str]
    """Seats that have a vote, or a say in their organisation's vote."""
    units: tuple[str, ...]
    """The voting units: seats, or organisations."""
    weights: Mapping[str, int]
    """The weight of each unit's vote. Empty if votes are not weighted."""
    leads: Mapping[str, str]
    """Seats that cast their organisation's vote, by organisation."""
    source_bytes: bytes
    edition: int
    """The edition of the counting rules under which the terms were read (see `facts.record.EDITION`)."""
    casting_among: frozenset[str] | None = None
    """The group within which a casting vote counts, or None if it is not restricted."""
    unchecked: tuple[UncheckedForm, ...] = ()
    varied: tuple[str, ...] = ()
    """The rules that a person confirms before a decision is carried."""
    currency: str = STERLING
    """The ISO code of the currency of every cost, threshold and budget."""
    year_start_month: int = APRIL
    """The financial year starts on the first day of this month."""
    counts_first: tuple[str, ...] = ()
    """The seats that count if their holder also has another that casts an organisation's vote."""
    contractors: tuple[ContractorForm, ...] = ()
    chairs_deputy: ChairsDeputyForm | None = None
    seat_ids: frozenset[str] = field(init=False)
    unit_ids: frozenset[str] = field(init=False)
    told_apart: frozenset[str] = field(init=False)
    """The decision classes that have their own voters, consensus rule or visibility of votes."""
    bands: tuple[DecisionClass, ...] = field(init=False)
    """The spending classes that the cost chooses, lowest first."""
    special: frozenset[str] = field(init=False)
    """The decision classes for special business."""

    @property
    def is_urgent_delegated(self) -> bool:
        """Whether the secretary can take an urgent decision, which is then not called a chair's action."""
        return Actor.SECRETARIAT in self.channels[Channel.URGENT].opened_by

    def __post_init__(self) -> None:
        """Precompute the derived sets, which would be costly to rebuild for each decision of a large body."""
        object.__setattr__(self, "seat_ids", frozenset(self.seat_by_id))
        object.__setattr__(self, "unit_ids", frozenset(self.units))
        apart = {name for name, kind in self.classes.items() if kind.voters is not None or kind.consensus or kind.shown}
        object.__setattr__(self, "special", frozenset(name for name, kind in self.classes.items() if kind.special))
        object.__setattr__(self, "told_apart", self.special | apart)
        bands = (kind for kind in self.classes.values() if kind.cost is not None)
        object.__setattr__(self, "bands", tuple(sorted(bands, key=lambda kind: kind.least_pence)))

    def seat(self, name: str) -> Seat:
        """Return the seat with this ID. Raise KeyError if there is none."""
        return self.seat_by_id[name]

    def quorum_of(self, kind: DecisionClass, channel: Channel) -> Quorums:
        """Return the quorum rules for a decision: the class's own, or else the channel's, or else the body's."""
        return kind.quorum or self.quorum_by_channel.get(channel) or self.quorums

    def weight_of(self, units: frozenset[str]) -> int:
        """Return the total weight of these units' votes, or their number if votes are not weighted."""
        return sum(self.weights[unit] for unit in units) if self.weights else len(units)

    @property
    def chair(self) -> str | None:
        """The chair's seat, or None if its blank is unfilled or the chair alternates."""
        held = self.offices.get(Office.CHAIR, ())
        return held[0] if held else None

    @property
    def vice_chair(self) -> str | None:
        """The vice-chair's seat, or None if there is none."""
        held = self.offices.get(Office.VICE_CHAIR, ())
        return held[0] if held else None

    @property
    def may_preside(self) -> tuple[str, ...]:
        """The seats that may take the chair, the chair's first."""
        return tuple(seat for office in Office for seat in self.offices.get(office, ()))

    @property
    def is_from_general_model(self) -> bool:
        """Whether these began as one of the four general models. A committee's own file can have the same ID."""
        return self.source.startswith("A starting point: compare it with your own")

    def is_reserve_for_chair(self, seat: str | None) -> bool:
        """Return whether this seat may take chair's action, but only if the Chair is away or the office is vacant."""
        return self.channels[Channel.URGENT].vice_chair_if_away and seat is not None and seat == self.vice_chair

    def is_left_to_directors(self, seat: str) -> bool:
        """Return whether the other directors decide on this seat's interest, so that no one person rules on it."""
        whose = None if self.conflicts.members_decide else self.conflicts.directors_decide
        return whose == "all" or (whose == "chair" and seat == self.chair)

    @property
    def open_blanks(self) -> tuple[Blank, ...]:
        """The blanks that still need a value. A body cannot go live while there are any."""
        return tuple(blank for blank in self.blanks if blank.open)

    @property
    def fill(self) -> Mapping[str, object]:
        """The values of the blanks that are filled."""
        return {blank.name: blank.value for blank in self.blanks if blank.value is not None}

    def decision_class(self, name: str) -> DecisionClass:
        """Return the named decision class. Raise ValueError, suggesting a close match, if there is none."""
        kind = self.classes.get(name)
        if kind is None:
            guess = near(name, self.classes)
            raise ValueError(
                f"{name!r} is no decision class of {self.id}" + (f"; did you mean {guess!r}?" if guess else "")
            )
        return kind


def as_for(terms: Terms, *names: str) -> Terms:
    """Return the terms as they apply to a decision of the named class or classes.

    A decision has two classes if it was reclassified as committing money, and anyone who votes in either may then vote.
    Votes are shown as the last class says, because it was opened under that one and people voted on that promise.
    """
    if not terms.told_apart or terms.told_apart.isdisjoint(names):
        return terms
    return _apply_classes(terms, tuple(name for name in dict.fromkeys(names) if name))


def has_secret_ballots(terms: Terms) -> bool:
    """Return whether the votes on any class of decision are never shown."""
    return any((kind.shown or terms.ballots.shown) == "never" for kind in terms.classes.values())


@lru_cache(maxsize=256)
def _apply_classes(terms: Terms, names: tuple[str, ...]) -> Terms:
    kinds = [terms.decision_class(name) for name in names]
    consensus = next((kind.consensus for kind in kinds if kind.consensus is not None), terms.consensus)
    if any(kind.special for kind in kinds):
        consensus = None  # A bare quorum could otherwise agree what needs a larger majority.
    if kinds[-1].shown is not None:
        terms = replace(terms, ballots=terms.ballots.model_copy(update={"shown": kinds[-1].shown}))
    if any(kind.voters is None for kind in kinds):
        return replace(terms, consensus=consensus)
    voters = terms.voters & frozenset[str]().union(*(kind.voters or () for kind in kinds))
    seats = tuple(seat if seat.id in voters else replace(seat, votes=False) for seat in terms.seats)
    by_organisation = terms.ballots.unit == "organisation"
    units = {seat.organisation if by_organisation else seat.id for seat in seats if seat.votes}
    return replace(
        terms,
        consensus=consensus,
        seats=seats,
        seat_by_id={seat.id: seat for seat in seats},
        voters=voters,
        units=tuple(unit for unit in terms.units if unit in units),
        leads={name: seat for name, seat in terms.leads.items() if seat in voters},
    )
