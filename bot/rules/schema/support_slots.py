"""The part of the form that is about what members have done by asking for it together."""

from __future__ import annotations

from typing import Literal

from bot.rules.schema.basics import Id, Small
from bot.rules.schema.rule_slots import RuleForm


class MeetingOnRequest(RuleForm):
    """So many members have a meeting of this `kind` called. In the `rule`, `for` counts those who ask for it.

    Whoever may call it has `within_days` from the day on which enough had asked; from then on, any of those who asked
    may call it themselves. 0: they may at once. Left out: they never may.
    `themselves: false`: it is due by then, and stays with whoever may call it.
    """

    kind: Id
    within_days: Small | None = None
    themselves: bool = True
    days: Literal["calendar", "working"] = "calendar"
