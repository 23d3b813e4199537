"""The schema for counting: conditions, the rules built from them, and quorums."""

from __future__ import annotations

from typing import Literal, Self

from pydantic import Field, model_validator

from bot.rules.schema.basics import CountedSets, Heads, Id, Office, Positive, Said, Slot, Threshold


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
