"""A decision as somebody proposes it: the form as it is offered, as it was sent, and as it was read."""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import TYPE_CHECKING, Any

from bot.rules.facts.record import Channel
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.record.budgets import BudgetBrief
    from storage.facts import Body


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft:
    """A form read: words cleaned, the amount in pence, the deadline an instant. `closes_at` None: decided at once."""

    title: str
    text: str
    decision_class: str
    channel: Channel
    amount_pence: int | None
    closes_at: datetime | None
    entered: str
    zone: str
    reason: str
    plan_line: str
    budget: str = ""
    project: str = ""
    confidential: str | None = None
    consulted: str | None = None
    papers: str | None = None
    opened_by: str = ""
    """In whose name it is opened; "": whoever acts."""
    holders: Mapping[str, str | None] | None = None
    """Who held the seats at the meeting to which it is put; None: whoever holds them now."""
    matter: str = ""
    """The ID of the matter that it continues. If empty, it follows the decision that it replaces, or is new."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenDecision:
    """A form as filled in. `amount`: pounds as typed; `date`, `time`: in `zone`, by default the opener's own.

    `which`: of two equal times in the night in which clocks go back, `first` or `second`.

    `money`: whether it commits some, where that was asked (`none` or `some`); `under`: the words of its agenda item.

    `agreed`: all at a meeting agree to it at once, and nobody votes.

    `plan_line`: the line of the plan, or the instruction, that it falls under; `budget`: out of which it is paid;
    `project`: how a project is evaluated, and its money governed.

    `proposal`: what a member proposed (its id), for which it is opened.

    `after`: the ended decision (its id) that this one opens again; where agreement was sought in vain, with a vote.
    """

    act: Act
    body: str
    title: str
    text: str
    decision_class: str
    channel: Channel = Channel.REMOTE
    amount: str = ""
    date: str = ""
    time: str = ""
    which: str = ""
    zone: str = ""
    reason: str = ""
    plan_line: str = ""
    budget: str = ""
    project: str = ""
    confidential: str = ""
    """Why it is kept among the members; empty: it is not."""
    money: str = ""
    under: str = ""
    agreed: bool = False
    after: str = ""
    proposal: str = ""
    consulted: str = ""
    """Who was consulted, where principles of the terms ask for it."""
    papers: str = ""
    """What members can read before they vote, a link or a name a line."""
    elsewhere: str = ""
    """The other language in which `title_there` and `text_there` say the same; "": none."""
    title_there: str = ""
    text_there: str = ""
    matter: str = ""
    """The ID of the matter that it continues, if that does not follow from `after`."""
    same_matter: Mapping[str, str] = field(default_factory=dict)
    """By the ID of an earlier matter, the answer to whether this is the same: `same`, `replaces` or `different`."""
    can_ask: bool = False
    """Whether a missing answer is a field error. If not, the Chair is asked."""
    confirmed: tuple[str, ...] = ()
    """The IDs of the questions in which someone else confirmed that a chair's action is a different matter."""

    @property
    def opened_by(self) -> str:
        """Who opens it."""
        return self.act.person


def as_kept(form: OpenDecision) -> dict[str, object]:
    """A form as it waits to be opened; `as_typed` reads it back."""
    return {one.name: getattr(form, one.name) for one in fields(form) if one.name != "act"}


def as_typed(kept: Mapping[str, Any], act: Act) -> OpenDecision:
    """Return a stored form, in the name of the person in `act`. They are no longer there to be asked anything."""
    restored = {"channel": Channel(kept["channel"]), "confirmed": tuple(kept.get("confirmed", ()))}
    return OpenDecision(**{**kept, **restored, "act": act, "can_ask": False})


@dataclass(frozen=True, slots=True, kw_only=True)
class OpeningBrief:
    """What a form for a new decision needs, and whether this reader may open one."""

    body: Body
    terms: Terms
    may_open: Finding
    earliest: datetime
    """The first deadline that the terms allow for any decision opened now (UTC)."""
    zone: str
    earliest_of: Mapping[str, datetime] = field(default_factory=dict)
    """By class of decisions: the first deadline that the terms allow (UTC)."""
    usual: datetime | None = None
    """The deadline with which the form begins (UTC); None where the terms allow no such day for some class."""
    budgets: tuple[BudgetBrief, ...] = ()
    """Those out of which money can be decided on today."""
    proposes: bool = False
    """The reader is a member who may open none outside a meeting, and can propose one to those who may."""
