"""Work out which deadlines the terms allow an urgent vote."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import discussion, open_for
from bot.rules.facts.record import Channel
from bot.services.decisions.decision_types import find_default_types, list_types

if TYPE_CHECKING:
    from bot.rules.terms.parts import DecisionClass, Terms
    from bot.services.decisions.proposal import OpeningBrief

OFFERED_HOURS = (1, 3)


def list_allowed_hours(brief: OpeningBrief, decision_class: str = "") -> list[int]:
    """Return the offered lengths, in hours, for which the terms let this vote stay open."""
    kinds = _list_possible_types(brief.terms, decision_class) or tuple(list_types(brief.terms, Channel.REMOTE))
    return [hours for hours in OFFERED_HOURS if any(_can_last(brief, kind, timedelta(hours=hours)) for kind in kinds)]


def _can_last(brief: OpeningBrief, kind: DecisionClass, length: timedelta) -> bool:
    period = open_for(brief.terms, kind, Channel.REMOTE)
    if discussion(brief.terms, kind, Channel.REMOTE) is not None or length < period.least:
        return False
    # The deadline is rounded up to the minute, which would take it past a maximum of the same length.
    return period.at_most_hours is None or length < timedelta(hours=period.at_most_hours)


def _list_possible_types(terms: Terms, decision_class: str) -> tuple[DecisionClass, ...]:
    if decision_class in terms.classes:
        return (terms.classes[decision_class],)
    return find_default_types(terms, Channel.REMOTE) or ()


def choose_urgent_deadline(
    brief: OpeningBrief, decision_class: str = "", delay: timedelta = timedelta(minutes=1)
) -> dict[str, str]:
    """Return the local date and time: the first full hour that will still be allowed after `delay`."""
    kinds = _list_possible_types(brief.terms, decision_class)
    earliest = max((brief.earliest_of.get(kind.id, brief.earliest) for kind in kinds), default=brief.earliest)
    close = (earliest + delay + timedelta(minutes=59)).replace(minute=0).astimezone(ZoneInfo(brief.zone))
    time = f"{close:%H:%M}"
    return {"date": close.date().isoformat(), "time": "00:30" if time == "00:00" else time}  # Midnight is refused.
