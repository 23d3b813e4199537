"""Choose the deadline of an urgent vote, when no one has given one."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import open_for
from bot.rules.facts.record import Channel
from bot.services.decisions.decision_types import find_default_types

if TYPE_CHECKING:
    from bot.services.decisions.proposal import OpeningBrief

END_OF_DAY = 17
TIME_TO_ANSWER = timedelta(hours=2)
"""How long after the earliest deadline the end of the day must be, for members to be likely to see the vote."""


def choose_urgent_deadline(
    brief: OpeningBrief, decision_class: str = "", delay: timedelta = timedelta(minutes=1)
) -> dict[str, str]:
    """Return the local date and time: the first full hour that will still be allowed after `delay`.

    A vote that closes once everyone has voted loses nothing by staying open, so a short one runs to 5pm instead.
    """
    terms = brief.terms
    defaults = find_default_types(terms, Channel.REMOTE) or ()
    kinds = [terms.classes[decision_class]] if decision_class in terms.classes else defaults
    earliest = max((brief.earliest_of.get(kind.id, brief.earliest) for kind in kinds), default=brief.earliest)
    close = (earliest + delay + timedelta(minutes=59)).replace(minute=0).astimezone(ZoneInfo(brief.zone))
    periods = [open_for(terms, kind, Channel.REMOTE) for kind in kinds]
    is_short = not any(period.at_least_days or period.at_most_days or period.at_most_hours for period in periods)
    if periods and is_short and terms.channels[Channel.REMOTE].early_close is not None:
        soonest = (earliest + TIME_TO_ANSWER).astimezone(ZoneInfo(brief.zone))
        close = soonest.replace(hour=END_OF_DAY, minute=0, second=0, microsecond=0)
        close += timedelta(days=close < soonest)
    time = f"{close:%H:%M}"
    return {"date": close.date().isoformat(), "time": "00:30" if time == "00:00" else time}  # Midnight is refused.
