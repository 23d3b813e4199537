"""The part of the form that is about members who stay away: after how much of it, and what follows."""

from __future__ import annotations

from typing import Literal, Self

from pydantic import model_validator

from bot.rules.schema.basics import Positive, Said


class MissedForm(Said):
    """What follows once a member has missed so much, each of it running.

    `meetings`: they neither came nor sent anybody; `without_word`: nor did they send apologies; `votes`: they answered
    none between meetings, and came to no meeting since. `then`: they are `not-counted` until they answer or come; they
    have `no-vote` until they come to a meeting; or it is `taken-up` by the body, which whoever presides sees to.
    """

    meetings: Positive | None = None
    without_word: Positive | None = None
    votes: Positive | None = None
    then: Literal["not-counted", "no-vote", "taken-up"]

    @model_validator(mode="after")
    def _one(self) -> Self:
        if sum(one is not None for one in (self.meetings, self.without_word, self.votes)) != 1:
            raise ValueError("must say exactly one of: meetings, without_word, votes")
        return self

    @property
    def number(self) -> int:
        """How many, of whatever it is."""
        return self.meetings or self.without_word or self.votes or 0
