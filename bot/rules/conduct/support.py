"""Check joint requests by members: whether enough support one, and when they may act on it themselves."""

from __future__ import annotations

from collections.abc import Collection, Container
from dataclasses import dataclass
from datetime import date

from bot.rules.conduct.actors import not_met
from bot.rules.days.dates import DAY, after_working_days
from bot.rules.facts.conditions import weigh
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.facts.sets import HEADS, IN_PERSON, VOTES
from bot.rules.terms.parts import Terms
from bot.rules.terms.requirements import Rule
from bot.rules.terms.supporting import MEETING, MOTION, STOP, VOTE, of_class

_NOBODY: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class Asked:
    """A request for a meeting by the seats in `by`. `on` is the local day on which enough of them had asked."""

    by: Collection[str]
    on: date
    today: date
    vacant: Collection[str] = _NOBODY
    holidays: Container[date] = ()


def seconders(terms: Terms, decision_class: str, channel: Channel) -> Rule | None:
    """Return the rule on who must second a decision: the class's own, or else the channel's."""
    if channel is Channel.URGENT:
        return None
    rules = terms.supports
    return rules.get(of_class(decision_class)) or rules.get(MOTION if channel is Channel.MEETING else VOTE)


def enough_ask(terms: Terms, rule: Rule, by: Collection[str], vacant: Collection[str] = _NOBODY) -> Finding:
    """Check whether the seats in `by` are enough to meet a rule on support.

    In the rule, `for` counts the supporters who have a vote, and `present` counts all of them.
    """
    asking, filled = terms.seat_ids & frozenset(by), terms.seat_ids - frozenset(vacant)
    sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), _NOBODY)
    sets |= {"seats": terms.seat_ids, "in_post": filled, "vacant": terms.seat_ids - filled, "present": asking}
    sets |= {
        IN_PERSON: asking,
        "entitled": terms.unit_ids,
        "eligible": _get_voting_units(terms, filled),
        "for": _get_voting_units(terms, asking),
    }
    answer = weigh(rule.condition, sets, "for", narrowed=True)
    comparison = answer.deciding or next(iter(answer.telling), None)
    facts = (
        {"count": 0, "needed": 0} if comparison is None else {"count": comparison.counted, "needed": comparison.needed}
    )
    if not answer.met and facts["count"] >= facts["needed"]:  # Enough members, but not the right ones.
        facts["needed"] = 0
    code = "enough-ask" if answer.met else "too-few-ask"
    return Finding(code=code, clause=rule.clause, met=bool(answer.met), facts={**facts}, reading=rule.reading)


def check_named_support(
    terms: Terms, rule: Rule, named: Collection[str], others: Collection[str], vacant: Collection[str] = _NOBODY
) -> Finding | None:
    """Return why the seats in `named` can't have been some of a motion's supporters, or None if they can.

    `others` are the seats that may have supported it without being minuted. Each is tried alone, and then all together.
    """
    additions = ((), *((seat,) for seat in others), others)
    if not named or any(enough_ask(terms, rule, (*named, *added), vacant).met for added in additions):
        return None
    return enough_ask(terms, rule, named, vacant)


def _get_voting_units(terms: Terms, seats: frozenset[str]) -> frozenset[str]:
    """Return the voting units of these seats: the seats themselves, or their organisations."""
    voting = seats & terms.voters
    if terms.ballots.unit == "seat":
        return voting
    return frozenset(home for seat in voting if (home := terms.seat_by_id[seat].organisation) is not None)


def last_day_to_call(terms: Terms, asked: date, holidays: Container[date] = ()) -> date | None:
    """Return the last local day for calling a meeting that members requested, or None if there is no deadline.

    `asked` is the local day on which enough members had asked.
    """
    section = terms.meetings.on_request
    if section is None or section.within_days is None:
        return None
    if section.days == "calendar" or section.within_days == 0:
        return asked + section.within_days * DAY
    return after_working_days(asked, section.within_days, terms.meetings.off(holidays))


def may_call_themselves(terms: Terms, asked: Asked, *, by: str | None, kind: str) -> bool:
    """Return whether a member who requested a meeting may call it, because no one else did so in time."""
    section, rule = terms.meetings.on_request, terms.supports.get(MEETING)
    if section is None or rule is None or not section.themselves or kind != section.kind or by not in asked.by:
        return False
    last = last_day_to_call(terms, asked.on, asked.holidays)
    in_turn = last is not None and (asked.today > last or section.within_days == 0)
    return in_turn and bool(enough_ask(terms, rule, asked.by, asked.vacant).met)


def may_stop(terms: Terms, by: Collection[str], vacant: Collection[str] = _NOBODY) -> Finding:
    """Check whether the seats in `by` are enough to stop an open vote."""
    rule = terms.supports.get(STOP)
    if rule is None:
        return not_met("no-stop", terms.channels[Channel.REMOTE])
    return enough_ask(terms, rule, by, vacant)
