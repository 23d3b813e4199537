"""The schema for who votes and how: ballots, conflicts of interest, vacant seats, alternates and proxies."""

from __future__ import annotations

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from bot.rules.schema.basics import SHARE, Id, Positive, Said, Slot, Small

Share = Annotated[str, Field(pattern=f"^(?:{SHARE.pattern})$")]
Phrase = Annotated[str, Field(min_length=2, max_length=60)]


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
