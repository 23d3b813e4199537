"""Summarise a committee for Home: its next meeting, and what is wrong according to its tasks and seats."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.schema.duty_slots import OWN
from bot.services.duties.around_meetings import MINUTES_ACTS
from bot.services.duties.awaited import Awaited
from bot.services.duties.home_sections import find_next_meeting, find_running_meeting
from bot.services.duties.lists import merge_owners
from storage.facts import SittingState

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.services.duties.duty import Duty
    from bot.services.duties.lists import DutyLine
    from storage.facts import Body, Meeting
    from storage.transaction import Transaction

_KIND_BY_TASK = {
    **dict.fromkeys(("signature", "signatory"), "signatures"),
    **dict.fromkeys(("minutes", "held"), "minutes"),
    "signature-declined": "declined",
    "ratification": "ratifications",
    "vacancy": "vacancies",
    **dict.fromkeys(("terms-review", "date-of-review"), "reviews"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class CommitteeSummary:
    body: Body
    zone: str
    next_meeting: Meeting | None = None
    without_minutes: tuple[datetime, ...] = ()
    """The start of each past meeting that has not been written up, earliest first."""
    unsent_minutes: tuple[datetime, ...] = ()
    """The same for meetings that have draft minutes, which should have been sent."""
    running_meeting: Meeting | None = None
    overdue_signatures: int = 0
    overdue_ratifications: int = 0
    overdue_reviews: int = 0
    """1 if the review of the terms of reference is overdue. A cluster has two deadlines for that one review."""
    overdue_tasks: int = 0
    """Overdue tasks that no other field counts."""
    vacancies: int = 0
    awaited: Awaited = field(default_factory=Awaited)

    @property
    def has_problem(self) -> bool:
        overdue = (self.overdue_signatures, self.overdue_ratifications, self.overdue_reviews, self.overdue_tasks)
        stopped = self.awaited.declined + self.awaited.disputed
        return bool(self.without_minutes or self.unsent_minutes or stopped or self.vacancies or any(overdue))


def _get_name(duty: Duty) -> str:
    """A task to which the terms give a title is named `own`, so its name in the terms is read from its key."""
    return duty.key.partition(":")[0] if duty.name == OWN else duty.name


def _classify(duty: Duty) -> str:
    return _KIND_BY_TASK.get(_get_name(duty), "other")


def summarise_committee(
    tx: Transaction, body: Body, lines: Iterable[DutyLine], awaited: Awaited, *, is_chased: bool
) -> CommitteeSummary:
    """Summarise a body from its task lines. Other people's tasks count only if `is_chased`, and once overdue."""
    now, terms, holders = tx.now(), tx.terms(body.terms), tx.holders(body.id)
    visible = [line for line in lines if line.mine or (is_chased and line.late)]
    minutes = (line for line in visible if _classify(line.owed) == "minutes")
    missing = [line.owed for line in minutes if line.late or (not line.owed.has_day and line.owed.can_be_done(now))]
    starts = {duty.held_at for duty in missing if duty.held_at is not None}
    drafted = {duty.held_at for duty in missing if duty.act == MINUTES_ACTS[SittingState.CLOSED]}
    late = [line.owed for line in merge_owners(visible) if line.late]
    overdue = Counter(map(_classify, late))
    return CommitteeSummary(
        body=body,
        zone=terms.time_zone,
        next_meeting=find_next_meeting(tx, body),
        without_minutes=tuple(sorted(starts - drafted)),
        unsent_minutes=tuple(sorted(starts & drafted)),
        running_meeting=find_running_meeting(tx, body),
        overdue_signatures=overdue["signatures"],
        overdue_ratifications=overdue["ratifications"],
        overdue_reviews=min(overdue["reviews"], 1),
        overdue_tasks=overdue["other"],
        vacancies=sum(holders.get(seat) is None for seat in terms.seat_ids),
        awaited=awaited,
    )
