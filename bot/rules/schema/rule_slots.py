"""The part of the form that counts: conditions, the rules that they make, and what a quorum needs."""

from __future__ import annotations

from typing import Literal, Self

from pydantic import Field, model_validator

from bot.rules.schema.basics import CountedSets, Heads, Id, Office, Positive, Said, Slot, Threshold


class WhoForm(Slot):
    """Narrows a count to certain seats."""

    votes: bool | None = None
    office: Office | None = None
    classes: tuple[Id, ...] = ()
    organisations: tuple[Id, ...] = ()
    seats: tuple[Id, ...] = ()


class TableRow(Slot):
    """A row of a table: for a base of this size or smaller (the last row: any larger one), this number."""

    up_to: Heads | None = None
    number: Heads


class ConditionForm(Slot):
    """A condition: `all`, `any` or `not` of others, or one comparison.

    A comparison counts a set (`count`, narrowed by `who`) and says `at_least`, `more_than`, `at_most` or `fewer_than` a
    number, or a share such as "3/4" (or `all`) `of` a base. `plus` and `minus` add to the share and take from it.
    `each: organisation` asks it of every organisation that has a vote. `by` a weight that seats or organisations
    have, instead of one each; `each_organisation_at_most`: no more than so many of one organisation are counted.
    Votes in a rule that names no weight have the one that the ballots name; so many members of a class stay members.
    Formulas have names: `rounded: down` leaves out what the share has beyond a whole number, `root: true` takes the
    share of the base's square root, and `table` (with the threshold `table`) looks the number up by the base's size.
    `[for, abstain]` counts whoever is in either of these sets.
    Ranked ballots cannot be said: a vote is for or against one proposal.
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
    """A condition under the words of its clause."""

    rule: ConditionForm


class FallbackForm(RuleForm):
    """What is enough where there is no quorum: from this attempt on, with this vote, if the next meeting agrees.

    `at_next_meeting`: only at a meeting to which the matter comes again.
    """

    from_attempt: Positive = 1
    at_next_meeting: bool = False
    vote: RuleForm | None = None
    needs_ratification: bool = False


class MissedQuorumForm(Said):
    """What follows where a vote between meetings misses its quorum.

    `extended`: it stays open for so many `days` more, once; `again`: a second vote is held for so many days; `neither`:
    it is neither accepted nor rejected, and can be put again; `above`: the body above decides instead.
    """

    then: Literal["extended", "again", "neither", "above"]
    days: Positive | None = None

    @model_validator(mode="after")
    def _with_days(self) -> Self:
        if (self.then in ("neither", "above")) is (self.days is not None):
            raise ValueError("days goes with then: extended or again, and only there")
        return self


class QuorumForm(Slot):
    """Two quorums, where the terms have two: to meet, and to decide. `without`: what a meeting short of it may do.

    `none`: the terms ask for no quorum. `fallback`: what is enough where there is no quorum. `to_go_on`: what keeps a
    meeting able to decide that has had its quorum. `missed`: what follows where a vote between meetings misses it.
    """

    to_meet: RuleForm | None = None
    to_decide: RuleForm | None = None
    to_go_on: RuleForm | None = None
    none: Said | None = None
    without: Said = Said()
    fallback: FallbackForm | None = None
    missed: MissedQuorumForm | None = None
