"""The schema for a body's members, classes of decision and channels, and for who votes and how."""

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from bot.rules.facts.record import Channel
from bot.rules.schema.basics import (
    MAX_NUMBER,
    MAX_SEATS,
    SHARE,
    Actor,
    Id,
    IdOrBlank,
    Office,
    Positive,
    Said,
    Slot,
    Small,
    VotesOrBlank,
    Weight,
    Words,
)
from bot.rules.schema.calendar import DiscussionForm, NotAgainForm, NoticeForm, OpenFor
from bot.rules.schema.counting import QuorumForm, RuleForm, WhoForm

Share = Annotated[str, Field(pattern=f"^(?:{SHARE.pattern})$")]
Phrase = Annotated[str, Field(min_length=2, max_length=60)]


class OrganisationForm(Slot):
    """An organisation that seats represent."""

    id: Id
    title: Words
    weights: dict[Id, Weight] = Field(default_factory=dict)


class EachForm(Slot):
    """Creates one seat for each name entered in a blank. `title` is the title of each such seat."""

    blank: Id
    title: Words


class MoreMembersForm(Said):
    """Extra members that the body adds through a blank, one per line as "title, organisation"."""

    blank: Id


class SeatForm(Slot):
    """A seat in the core membership. `leads` names the organisation whose vote it casts.

    `each` creates one seat for each name in a blank. `number` creates identical seats (`member-1`, `member-2`), which a
    list of people fills row by row. Their IDs leave out any `skipped_numbers`, and with `first_unnumbered` the ID of
    number 1 is just `member`. With `chair_of`, the seat belongs to the chair of a body that has those terms.
    """

    id: Id
    title: Words
    each: EachForm | None = None
    number: Annotated[int, Field(ge=1, le=MAX_SEATS)] | None = None
    skipped_numbers: tuple[Annotated[int, Field(ge=1)], ...] = ()
    first_unnumbered: bool = False
    organisations: tuple[IdOrBlank, ...] = ()
    votes: VotesOrBlank = True
    classes: tuple[Id, ...] = ("core",)
    leads: Id | None = None
    chair_of: Id | None = None
    weights: dict[Id, Weight] = Field(default_factory=dict)


class AttendeeForm(Slot):
    """A place in attendance. Its holder may see and speak, but is not counted in any quorum or vote."""

    id: Id
    title: Words
    organisation: str = ""


class OfficeForm(Said):
    """An office and the seat that holds it. `apart_from` names an office that another organisation must hold."""

    office: Office
    seat: IdOrBlank
    apart_from: Office | None = None


class ConsensusForm(Said):
    """A requirement to seek consensus first. In the channels `before_a_vote`, no vote opens until that is tried.

    With `block`, only a member who blocks prevents agreement, and a concern is just noted.
    """

    before_a_vote: tuple[Channel, ...] = (Channel.MEETING,)
    block: bool = False


class SilenceForm(Said):
    """Treats silence as assent (lazy consensus) once the matter has been open for `after_days` days of 24 hours.

    `channels` says where this applies. The default is votes between meetings only.
    """

    after_days: Positive
    channels: Annotated[tuple[Channel, ...], Field(min_length=1)] = (Channel.REMOTE,)


class EarlyCloseForm(Said):
    """Lets a vote close early, after `after_days`, once everyone has voted or the outcome is certain.

    An outcome is never certain while ballots can be changed, so `outcome-certain` requires `may_change: false`.
    The vote stays open for `wait_minutes` after the last vote or change of vote, so that a slip can be put right.
    """

    when: Literal["all-answered", "outcome-certain"]
    after_days: Small = 0
    wait_minutes: Small = 0


class ConsultForm(Said):
    """A requirement to consult before a matter is put or decided alone. `whom` is text: "two other members"."""

    whom: Words


class CostForm(Slot):
    """The costs to which a spending class applies: those `over` a whole amount, or of `at_least` that."""

    over: Annotated[int, Field(ge=1, le=MAX_NUMBER)] | None = None
    at_least: Annotated[int, Field(ge=1, le=MAX_NUMBER)] | None = None

    @model_validator(mode="after")
    def _check_one_amount(self) -> Self:
        if (self.over is None) is (self.at_least is None):
            raise ValueError("must say one of: over, at_least")
        return self

    @property
    def line_pence(self) -> int:
        """The amount that the terms name."""
        return 100 * (self.over or self.at_least or 0)

    @property
    def least_pence(self) -> int:
        """The smallest cost that is included."""
        return self.line_pence + (self.over is not None)


class ClassForm(Said):
    """A class of decision and its voting rule. `vote_by_channel` overrides `vote` for a channel.

    `quorum`, `open_for`, `consensus`, `discussion`, `consult`, `seconded` and `shown` override the settings of the body
    or the channel. `voters` restricts who may vote. With `silence`, it can carry without a vote in favour. With
    `needs_ratification`, a later meeting must confirm it.

    `only_in` restricts the channels, and `at_meetings` the kinds of meeting. `notice` is the notice required of the
    matter itself. `only_after` names a class under which the matter must first have been lost.

    A spending class with `cost` is a band. The highest band that a decision's cost reaches applies to it.

    `special` business always needs its own majority: neither a consensus nor a fallback's vote replaces it. It can have
    a cost, and must then meet the rules for that spending too.
    """

    id: Id
    title: Words
    financial: bool
    special: bool = False
    cost: CostForm | None = None
    vote: RuleForm
    vote_by_channel: dict[Channel, RuleForm] = Field(default_factory=dict)
    quorum: QuorumForm | None = None
    voters: WhoForm | None = None
    consensus: ConsensusForm | None = None
    open_for: OpenFor | None = None
    discussion: DiscussionForm | None = None
    consult: ConsultForm | None = None
    only_in: Annotated[tuple[Channel, ...], Field(min_length=1)] | None = None
    at_meetings: tuple[Id, ...] = ()
    notice: NoticeForm | None = None
    seconded: RuleForm | None = None
    not_again: NotAgainForm | None = None
    only_after: Id | None = None
    shown: Literal["as-cast", "after-the-close", "never"] | None = None
    silence: SilenceForm | None = None
    needs_signature: bool = False
    needs_ratification: bool = False
    ratification_only: bool = False
    needs_plan_line: bool = False

    @property
    def ways(self) -> tuple[Channel, ...] | None:
        """The channels to which this class is restricted, or None if it is not restricted."""
        return self.only_in or ((Channel.MEETING,) if self.at_meetings else None)


class ReminderForm(Said):
    """A reminder, sent `days_before` the deadline, to members who have not voted."""

    days_before: Positive


class StopForm(RuleForm):
    """The support needed to stop an open vote. With `to_meeting`, the matter goes on the next meeting's agenda."""

    to_meeting: bool = False


class ChannelForm(Said):
    """The rules for one channel: whether decisions may be taken in it, who opens them, and what they need.

    With `alone`, the person who opens a decision takes it, and no one votes. With `in_person`, an alternate cannot open
    one. `quorum` overrides the body's. `seconded` (not for `urgent`) is the support needed before the vote opens.
    `amended` (`remote` only) allows the text of an open vote to be changed, which restarts the vote.
    With `vice_chair_if_away` (`urgent` only), the vice-chair may act while the chair is away or the office is vacant.
    """

    allowed: bool
    opened_by: tuple[Actor, ...] = ()
    in_person: bool = False
    alone: bool = False
    needs_reason: bool = False
    seconded: RuleForm | None = None
    stopped: StopForm | None = None
    discussion: DiscussionForm | None = None
    amended: Said | None = None
    consult: ConsultForm | None = None
    needs_ratification: bool = False
    open_for: OpenFor = OpenFor()
    early_close: EarlyCloseForm | None = None
    quorum: QuorumForm | None = None
    reminders: tuple[ReminderForm, ...] = ()
    vice_chair_if_away: bool = False


class BallotsForm(Said):
    """The rules for ballots: who holds a vote, how it is weighted, and when others can see it.

    `unit` gives one vote to each seat or each organisation, and `on_split` applies if an organisation's members
    disagree. `by` names the weight of votes, including in rules that name none. By default each vote counts as one.
    With `may_change`, a ballot can be changed until the close. `shown` says when members see how others voted.
    `reasons` lists the responses (against, block) that count only with a reason.
    """

    unit: Literal["seat", "organisation"] = "seat"
    on_split: Literal["no-vote"] = "no-vote"
    by: Id | None = None
    may_change: bool = True
    shown: Literal["as-cast", "after-the-close", "never"] = "after-the-close"
    reasons: Annotated[tuple[Literal["against", "block"], ...], Field(min_length=1)] | None = None


class ConflictsForm(Said):
    """The effects of recusal. No decision can be taken if more than the share `at_most` of members are recused.

    An interest must be declared within `declare_within_days` of beginning or changing. With `members_decide`, a member
    who declares one decides whether to vote, and no one else rules on it. Otherwise `directors_decide` leaves the
    chair's interest, or all interests, to the other directors, and the secretary records what they decided.
    """

    counts_as_present: bool = False
    stays_in_base: bool = False
    quorum_shrinks: bool = False
    at_most: Share | None = None
    declare_within_days: Positive | None = None
    members_decide: bool = False
    directors_decide: Literal["chair", "all"] | None = None

    @property
    def can_chair_rule(self) -> bool:
        """Whether the person in the chair rules on other members' interests."""
        return not self.members_decide and self.directors_decide != "all"


class VacanciesForm(Said):
    """Whether vacant seats still count in the base of a share, although no one can cast their votes."""

    stay_in_base: bool = False


class AlternatesForm(Said):
    """The rules for alternates, whom members may send in their place.

    `at_most` limits how many act at once, in order of notice. `votes` and `counts_as_present` say whether they vote and
    count towards the quorum. `authority` cites a clause under which they vote only with the member's delegated
    authority. With `confirmed_later`, the person running the meeting can admit an alternate, and the member confirms
    afterwards.

    `hours_before` or `working_days_before` sets the deadline for naming one. `meetings_a_year` limits the meetings to
    which a member may send one in a calendar year.
    """

    must_be_notified: bool = True
    at_most: Small | None = None
    votes: bool = True
    counts_as_present: bool = True
    authority: Said | None = None
    confirmed_later: bool = True
    hours_before: Positive | None = None
    working_days_before: Positive | None = None
    meetings_a_year: Small | None = None

    @model_validator(mode="after")
    def _check_one_deadline(self) -> Self:
        if self.hours_before is not None and self.working_days_before is not None:
            raise ValueError("must say one of: hours_before, working_days_before")
        return self


class ChairsDeputyForm(Said):
    """A deputy who covers the Chair or Vice Chair for a period starts votes, arranges meetings and agrees agendas.

    With `named_by_members`, more than half of the members in post can name a deputy for an absent Chair who has none.
    """

    named_by_members: bool = False


class ProxiesForm(Said):
    """The rules for proxy votes. `per_holder` limits how many each member may hold, and `at_most` the total.

    With `must_be_instructed`, the member must say how the proxy votes. Otherwise the holder may be left to choose.
    """

    per_holder: Positive = 1
    at_most: Small | None = None
    counts_as_present: bool = False
    must_be_instructed: bool = False


class ContractorForm(Slot):
    """A kind of contractor, such as GP practices, and the `role` that represents it.

    Spending that uses one of the `phrases` may concern that role, and anyone whose register entry uses one too.
    `names` are further words that show such a business only in the name of a registered organisation.
    """

    role: Id
    phrases: Annotated[tuple[Phrase, ...], Field(min_length=1, max_length=100)]
    names: Annotated[tuple[Phrase, ...], Field(max_length=100)] = ()
