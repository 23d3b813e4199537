"""The part of the form that is about people: what a vote is one of, conflicts, vacant seats, alternates, proxies."""

from __future__ import annotations

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from bot.rules.schema.basics import SHARE, Id, Positive, Said, Small

Share = Annotated[str, Field(pattern=f"^(?:{SHARE.pattern})$")]


class BallotsForm(Said):
    """What a vote is one of, and how votes are handed in.

    `unit`: a seat or an organisation; `on_split`: what becomes of an organisation that disagrees with itself; `by`: the
    weight by which votes count, also in rules that name none (each counts one where it is left out). `may_change`: a
    ballot may be changed until the close. `shown`: when members see how others voted: as they are cast, after the
    close, or never. `reasons`: a vote against, or a block, counts only with its reason.
    """

    unit: Literal["seat", "organisation"] = "seat"
    on_split: Literal["no-vote"] = "no-vote"
    by: Id | None = None
    may_change: bool = True
    shown: Literal["as-cast", "after-the-close", "never"] = "after-the-close"
    reasons: Annotated[tuple[Literal["against", "block"], ...], Field(min_length=1)] | None = None


class ConflictsForm(Said):
    """What being recused takes away. `at_most`: above this share of the members in post, no decision.

    `declare_within_days`: so many days after an interest begins or changes it is to be declared. `members_decide`:
    whoever declares one says whether they vote, and nobody else rules on it.
    """

    counts_as_present: bool = False
    stays_in_base: bool = False
    quorum_shrinks: bool = False
    at_most: Share | None = None
    declare_within_days: Positive | None = None
    members_decide: bool = False


class VacanciesForm(Said):
    """Whether the votes of vacant seats stay in the base of a share, where nobody can cast them."""

    stay_in_base: bool = False


class AlternatesForm(Said):
    """Members may send somebody in their place.

    `at_most`: so many at once, the first notified first; `votes`: they vote; `counts_as_present`: to the quorum.
    `authority`: the clause by which they vote only with authority that the member has delegated to them.
    `confirmed_later`: whoever runs the meeting can seat somebody, and the member says afterwards that they sent them.
    `hours_before`, `working_days_before`: they are named so long before a meeting. `meetings_a_year`: a member sends
    somebody to so many in a calendar year.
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
    def _one_deadline(self) -> Self:
        if self.hours_before is not None and self.working_days_before is not None:
            raise ValueError("must say one of: hours_before, working_days_before")
        return self


class ProxiesForm(Said):
    """Members may lodge a vote; each holder carries so many, and there are `at_most` so many in all.

    `must_be_instructed`: the member says how it votes; otherwise the holder may be left free to choose.
    """

    per_holder: Positive = 1
    at_most: Small | None = None
    counts_as_present: bool = False
    must_be_instructed: bool = False
