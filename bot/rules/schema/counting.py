"""The schema for conditions, rules and quorums, for the stages after a vote, and for rules that a person checks."""

from typing import Literal, Self

from pydantic import Field, model_validator

from bot.rules.schema.basics import Actor, CountedSets, Heads, Id, Office, Positive, Said, Slot, Small, Threshold

Step = Literal["lost", "referred", "deferred", "disputed"]

Scope = Literal["every", "spending", "remote", "urgent", "class"]


class WhoForm(Slot):
    """A filter that restricts a count to certain seats.

    `in_person` counts a seat as present only if its holder is: an alternate, a proxy or a stand-in does not count.
    """

    votes: bool | None = None
    office: Office | None = None
    classes: tuple[Id, ...] = ()
    organisations: tuple[Id, ...] = ()
    seats: tuple[Id, ...] = ()
    in_person: bool = False


class TableRow(Slot):
    """The `number` required when the base is at most `up_to`. The last row covers every larger base."""

    up_to: Heads | None = None
    number: Heads


class ConditionForm(Slot):
    """A condition: either `all`, `any` or `not` of other conditions, or a single comparison.

    A comparison counts the set `count`, filtered by `who`. A list such as `[for, abstain]` counts anyone in either set.
    It requires `at_least`, `more_than`, `at_most` or `fewer_than` a number, or a share such as "3/4" (or `all`) `of` a
    base. `plus` and `minus` adjust the share. `rounded: down` rounds it down, and `root: true` takes it of the base's
    square root. With the threshold `table`, the number is looked up in `table` by the size of the base.

    `each: organisation` applies the comparison to every organisation that has a vote. `each_organisation_at_most`
    limits how many are counted from one organisation. `by` counts by a weight that seats or organisations have. A rule
    that names no weight uses the one in `ballots` for votes, but a fixed number of certain members is still a number of
    members.

    Ranked ballots are not supported: a vote is for or against one proposal.
    """

    all_: tuple[ConditionForm, ...] | None = Field(default=None, alias="all", min_length=1)
    any_: tuple[ConditionForm, ...] | None = Field(default=None, alias="any", min_length=1)
    not_: ConditionForm | None = Field(default=None, alias="not")
    count: CountedSets | None = None
    who: WhoForm | None = None
    at_least: Threshold | None = None
    more_than: Threshold | None = None
    at_most: Threshold | None = None
    fewer_than: Threshold | None = None
    of: CountedSets | None = None
    of_who: WhoForm | None = None
    plus: Heads = 0
    minus: Heads = 0
    root: Literal[True] | None = None
    rounded: Literal["down"] | None = None
    table: tuple[TableRow, ...] = ()
    each: Literal["organisation"] | None = None
    by: Id | None = None
    each_organisation_at_most: Positive | None = None
    clause: str = ""
    reading: str = ""


class RuleForm(Said):
    """A condition, together with the clause that it implements."""

    rule: ConditionForm


class FallbackForm(RuleForm):
    """A lower requirement that applies when the quorum is missed, from the attempt `from_attempt` onwards.

    `vote` replaces the voting rule, and `needs_ratification` requires the next meeting to ratify. With
    `at_next_meeting`, it applies only at a meeting to which the matter returns.
    """

    from_attempt: Positive = 1
    at_next_meeting: bool = False
    vote: RuleForm | None = None
    needs_ratification: bool = False


class MissedQuorumForm(Said):
    """The consequence when a vote between meetings misses its quorum.

    `extended` keeps it open once for `days` more, and `again` holds a second vote for `days`. With `neither`, it is
    neither accepted nor rejected and can be put again. With `above`, the parent body decides instead.
    """

    then: Literal["extended", "again", "neither", "above"]
    days: Positive | None = None

    @model_validator(mode="after")
    def _check_days(self) -> Self:
        if (self.then in ("neither", "above")) is (self.days is not None):
            raise ValueError("days goes with then: extended or again, and only there")
        return self


class QuorumForm(Slot):
    """The quorum to meet and, if the terms have a second one, the quorum to decide.

    `none` says that the terms require no quorum. `without` cites what an inquorate meeting may do. `fallback` is a
    lower requirement for when the quorum is missed. `to_go_on` is the quorum to continue, once a meeting has been
    quorate. `missed` applies when a vote between meetings misses the quorum.

    A quorum that counts `votes_cast` is made only by those who vote for or against.
    """

    to_meet: RuleForm | None = None
    to_decide: RuleForm | None = None
    to_go_on: RuleForm | None = None
    none: Said | None = None
    without: Said = Said()
    fallback: FallbackForm | None = None
    missed: MissedQuorumForm | None = None


class AloneForm(Said):
    """The signature rule for a decision taken by one person. With `first`, it counts only once it is signed."""

    first: bool = False


class SignatureForm(Said):
    """A requirement that another body, or an officer of it, agrees to a decision.

    `alone` applies if one person decided. With `veto`, a refusal ends the decision. With `within_days`, it takes effect
    unless refused within that many days of the request. `days` says how they are counted, as for a vote.
    """

    office: Id = "signatory"
    of_body: Id
    alone: AloneForm = AloneForm()
    veto: bool = False
    within_days: Positive | None = None
    days: Literal["calendar", "working", "clear"] = "calendar"

    @model_validator(mode="after")
    def _check_veto(self) -> Self:
        if self.within_days is not None and not self.veto:
            raise ValueError("within_days goes with veto: true")
        return self


class RatificationForm(Said):
    """A requirement that the next meeting ratifies a decision. `recorded_by` says who records its answer.

    `also` lists other clauses that require it. `not_before_days` and `within_days` limit the whole days between the
    decision and that meeting.
    """

    also: tuple[Said, ...] = ()
    recorded_by: tuple[Actor, ...]
    not_before_days: Small = 0
    within_days: Small | None = None


class AbsenceForm(Said):
    """The rule for an organisation that no one represents at a meeting, and for its written position."""

    written_position: Literal["noted"] = "noted"


class TieForm(Said):
    """The rule for a tie: a casting vote, or `otherwise` lost, carried, referred or sent to the parent body.

    A tie is an equal vote for and against, as the voting rule counts and weighs votes. A casting vote is one more vote,
    so it cannot carry a decision that needs a larger share. With `only_vote`, the presiding member votes only to break
    a tie, and with `joins_total` that vote is then one of those `eligible`. With `who`, the casting vote counts only
    within that group, if the rule needs a majority of it.
    """

    casting_vote: bool
    only_vote: bool = False
    joins_total: bool = False
    who: WhoForm | None = None
    otherwise: Literal["lost", "carried", "referred", "above"] = "lost"

    @model_validator(mode="after")
    def _check_consistent(self) -> Self:
        if self.only_vote and not self.casting_vote:
            raise ValueError("only_vote goes with casting_vote: true")
        if self.who is not None and not self.casting_vote:
            raise ValueError("who goes with casting_vote: true")
        if self.casting_vote and self.otherwise != "lost":
            raise ValueError("otherwise goes with casting_vote: false")
        return self


class FailureForm(Said):
    """The result of a vote that is not carried: on the `first` attempt, on those `in_between`, and from `then` on.

    `besides` cites another course that remains open. `notice_by` says who gives notice if the result is a dispute.
    """

    first: Step
    in_between: tuple[Step, ...] = ()
    then: Step
    besides: Said = Said()
    notice_by: str = "chair"

    def at(self, attempt: int) -> Step:
        """Return the result if this attempt, counted from 1, is not carried."""
        steps = (self.first, *self.in_between)
        return steps[attempt - 1] if attempt <= len(steps) else self.then


class UncheckedForm(Said):
    """A rule that a person confirms before a decision is carried, such as a veto or an outside approval.

    `applies` is `every` decision, `spending`, `remote` (votes between meetings), `urgent` (chair's action), or `class`
    (the one named in `of_class` and, if that is a cost band, those above it). The holder of the seat `confirmed_by`
    confirms it, and by default the chair.
    """

    id: Id
    applies: Scope = "every"
    of_class: Id | None = None
    confirmed_by: Id | None = None

    @model_validator(mode="after")
    def _check_complete(self) -> Self:
        if not self.words.strip():
            raise ValueError("needs its words, because a person has to read them")
        if (self.applies == "class") is (self.of_class is None):
            raise ValueError("of_class goes with applies: class, and only there")
        return self
