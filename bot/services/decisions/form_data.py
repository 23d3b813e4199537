"""The data for proposing a decision: the form's options, the submitted form and the validated draft."""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from datetime import date, datetime
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.agenda.papers import CheckedFile
from bot.services.checks.fields import DecisionDetails
from bot.services.ledger.budgets import BudgetBrief
from bot.services.participants.kept_out import (
    KeptOutChoices,
)
from storage.facts import Act, Body


@dataclass(frozen=True, slots=True, kw_only=True)
class Draft(DecisionDetails):
    """A validated form, with cleaned text and the amount in pence. `closes_at` is None if it has no deadline."""

    title: str
    text: str
    decision_class: str
    channel: Channel
    amount_pence: int | None
    closes_at: datetime | None
    entered: str
    zone: str
    reason: str
    budget: str = ""
    project: str = ""
    confidential: str | None = None
    kept_from: str | None = None
    opened_by: str = ""
    """The person in whose name the decision is opened. If empty, it is the actor."""
    holders: Mapping[str, str | None] | None = None
    """The seat holders at the meeting to which it is put. If None, the current holders are used."""
    matter: str = ""
    """The ID of the matter that it continues. If empty, it follows the decision that it replaces, or is new."""
    rescinds: bool = False
    replaced_pence: int | None = None
    cost_confirmed_by: str | None = None
    named_pence: int | None = None
    lacks_cost: bool | None = None
    was_asked: bool | None = None
    """This and the four fields above are as in `Decision`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenDecision(DecisionDetails):
    """The submitted form for a new decision.

    `amount` is as typed. `date` and `time` are in `zone`, which defaults to the opener's. `which` is `first`
    or `second`, for a time that occurs twice when the clocks go back.

    `money` is `none` or `some`, if the form asked whether money is committed. `under` is the text of the agenda item.
    `agreed` means that everyone at a meeting agrees without a vote.

    `budget` is the budget that pays for it. `project` describes how a project is evaluated and its money governed.

    `proposal` is the ID of the member's proposal that is being taken up. `after` is the ID of an ended decision to
    reopen. If that one failed to reach consensus, this one starts with a vote.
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
    budget: str = ""
    project: str = ""
    confidential: str = ""
    """The reason for keeping the decision confidential. If empty, it has that of any decision that it follows."""
    kept_from: tuple[str, ...] = ()
    """Who must not read it, besides those whom any business that it follows is kept from."""
    is_reason_preset: bool = False
    """The form was filled in with such a reason, so an empty `confidential` is a choice to make this one public."""
    copied_from: str = ""
    """The ID of the decision whose words filled in the form, if that is not `after`."""
    money: str = ""
    under: str = ""
    agreed: bool = False
    after: str = ""
    proposal: str = ""
    files: tuple[CheckedFile, ...] = ()
    """The files on the form. Once they are stored, their IDs are in `uploads` instead."""
    uploads: tuple[str, ...] = ()
    papers_from: str = ""
    """The ID of the decision whose uploaded papers it keeps. By default they are those of `proposal` or `after`."""
    dropped: tuple[str, ...] = ()
    """The IDs of any of those papers that are not to be kept."""
    elsewhere: str = ""
    """The language of the translations in `title_there` and `text_there`, or "" if there are none."""
    title_there: str = ""
    text_there: str = ""
    matter: str = ""
    """The ID of the matter that it continues, if that does not follow from `after`."""
    same_matter: Mapping[str, str] = field(default_factory=dict)
    """By the ID of an earlier matter, the answer to whether this is the same: `same`, `replaces` or `different`.

    It also holds the answers to which decision is replaced or rescinded.
    """
    can_ask: bool
    """Whether a missing answer is a field error. If not, the Chair is asked."""
    withdraws: str = ""
    """The ID of the chair's action that this one corrects, which is withdrawn for `withdrawal_reason`."""
    withdrawal_reason: str = ""
    confirmed: tuple[str, ...] = ()
    """The IDs of the questions in which someone else confirmed that a chair's action is a different matter."""
    rescinds: bool = False
    """Whether it rescinds the decision in `after` instead of replacing it."""
    hours: int = 0
    """If set, the vote closes this many hours after it starts, and `date` and `time` are ignored."""

    @property
    def opened_by(self) -> str:
        """The ID of the person who opens the decision."""
        return self.act.person

    replaces: str = ""
    """For a motion: the decision that it is said to replace. Its `after` is only the last motion on the matter."""


def as_kept(form: OpenDecision) -> dict[str, object]:
    """Serialise a form, without its `act` and `files`, so that it can be opened later. `as_typed` is the inverse."""
    return {spec.name: getattr(form, spec.name) for spec in fields(form) if spec.name not in ("act", "files")}


def as_typed(kept: Mapping[str, Any], act: Act) -> OpenDecision:
    """Restore a stored form in the name of the person in `act`, who can no longer be asked any questions."""
    restored = {name: tuple(kept.get(name, ())) for name in ("confirmed", "uploads", "dropped", "kept_from")}
    return OpenDecision(**{**kept, **restored, "channel": Channel(kept["channel"]), "act": act, "can_ask": False})


@dataclass(frozen=True, slots=True, kw_only=True)
class OpeningBrief:
    """The options for the form for a new decision, and whether this reader may open one."""

    body: Body
    terms: Terms
    may_open: Finding
    earliest: datetime
    """The first deadline that the terms allow for any decision opened now (UTC)."""
    zone: str
    earliest_of: Mapping[str, datetime] = field(default_factory=dict)
    """The earliest deadline that the terms allow for each class of decision (UTC)."""
    usual: datetime | None = None
    """The form's default deadline (UTC), or None if the terms do not allow that day for every class."""
    budgets: tuple[BudgetBrief, ...] = ()
    """The budgets that are current or future today."""
    today: date | None = None
    proposes: bool = False
    """Whether the reader is a member or secretary who cannot start a vote between meetings, but can propose one."""
    can_vote_instead: bool = False
    """For the urgent route, whether the reader can start or propose a vote between meetings."""
    kept_out: KeptOutChoices = field(default_factory=KeptOutChoices)
