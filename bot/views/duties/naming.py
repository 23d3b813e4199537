"""Duties as people read them: what is owed, by when, and under which clause."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import ends
from bot.text import Words, own, person
from bot.views.votes.rulings import by_name

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.duties.duty import Duty

CALLED = 150
"""Characters of what somebody calls the subject of a duty."""
CHAIR, ALTERNATE = "chair", "alternate"
NAMED = 5
"""People who are named of many."""


WITHOUT_DAY = frozenset({"held", "no-meeting"})
"""What says itself when it was."""
SAID = "duty-done"
"""What is settled by somebody's word: once its day has passed it was missed."""


def duty_name(one: Duty, words: Words) -> str:
    """What is to be done, as one says it to whoever does it: "send the draft minutes of ..."."""
    return words.say(
        f"duty-{one.name}" if one.to_rule is None else f"duty-{one.name}-of",
        who="" if one.to_rule is None else by_name(one.to_rule.name, one.to_rule.seat, words),
        title=own(one.title, CALLED),
        ref=one.ref,
        date="" if one.held_at is None else words.date(one.held_at, one.zone),
        sum=words.say("duty-sum", amount=words.money(one.amount_pence)) if one.amount_pence else "",
        **own_words(one.words),
    )


def duty_line(one: Duty, words: Words, *, late: bool, earlier: Sequence[Duty] = ()) -> str:
    """What is to be done, by when, and by which clause. `earlier`: what was missed of the same kind before."""
    duty, cited = duty_name(one, words), words.cited(one.clause)
    if one.name in WITHOUT_DAY:
        said = duty
    elif earlier:
        days = {"first": words.day(earlier[0].on), "day": words.day(one.on)}
        said = words.say("duty-missed-often", duty=duty, count=len(earlier) + 1, cited=cited, **days)
    elif one.has_day:
        key = "duty-due" if not late else "duty-missed" if one.act == SAID else "duty-late"
        said = words.say(key, duty=duty, day=_by(one, words), cited=cited)
    else:
        said = f"{duty}{cited}"
    return capital(said)


def capital(said: str) -> str:
    """A sentence begins with a capital."""
    return said[:1].upper() + said[1:]


def _by(one: Duty, words: Words) -> str:
    """The day; of what is due at a moment, the moment."""
    whole_day = one.due == ends(one.on, ZoneInfo(one.zone))
    return words.day(one.on) if whole_day else words.moment(one.due, one.zone)


def own_words(said: Mapping[str, str]) -> dict[str, str]:
    """The body's own words for its chair and an alternate, as its terms have them."""
    elsewhere = {name: word for name, word in said.items() if name.startswith(("alternate-", "chair-"))}
    return {CHAIR: said.get(CHAIR, CHAIR), ALTERNATE: said.get(ALTERNATE, ALTERNATE), **elsewhere}


def waiting_for(people: Sequence[str], words: Words) -> str:
    """Those who are to do something, by name; of many the first few, and how many more there are."""
    named = [person(one, words.say("somebody")) for one in people]
    if len(named) > NAMED + 1:
        named = [*named[:NAMED], words.say("duty-people-more", count=len(named) - NAMED)]
    return words.listing(named)
