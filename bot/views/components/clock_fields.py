"""What forms say and ask about time: bank holidays, which of two equal times is meant, and how long a meeting is."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.dates import is_working
from bot.rules.days.local_times import in_summer
from bot.services.meetings.calling import LENGTHS
from bot.terms.bank_holidays import bank_holidays
from bot.views.components import form
from bot.views.components.blocks import context, paragraph, rich
from bot.views.components.form import Field, question

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.text import Words
    from bot.views.components.blocks import Block

CALENDAR = range(1980, 2200)
"""Years whose bank holidays are looked up; of others nobody knows them."""
WHICH = "which"
"""The field's name; what is chosen there is `first` or `second`."""


def twice(finding: object) -> bool:
    """Whether what is wrong with a time is only that it comes twice."""
    return getattr(finding, "code", "") == "deadline-happens-twice"


def clock_change(found: Finding | None, terms: Terms, words: Words, entered: Mapping[str, str]) -> list[Block]:
    """Under a time of day: which of two is meant; or that there is no such time, with the two nearest."""
    if found is None:
        return []
    if twice(found):
        return [which_of(found, words, entered.get(WHICH, ""))]
    return [rich(paragraph(words.finding(found, terms), bold=True))]


def which_of(finding: Finding, words: Words, entered: str = "") -> Block:
    """The two moments by the names that people have for them: the first, summer time; the second, winter time."""
    zone = str(finding.facts["zone"])
    choices = []
    for name in ("first", "second"):
        moment = datetime.fromisoformat(str(finding.facts[name]))
        season = "summer" if in_summer(moment, ZoneInfo(zone)) else "winter"
        said = words.say(f"clock-{name}", time=words.clock(moment, zone), season=words.say(f"clock-{season}"))
        choices.append((name, said, ""))
    return form.picked(Field(name=WHICH, label=words.say("clock-which")), choices, entered=entered)


def bank_holiday(entered: str, terms: Terms, words: Words) -> list[Block]:
    """Under a day that was chosen: that it is a bank holiday, where it is one. At weekends the day after them is."""
    try:
        chosen = date.fromisoformat(entered)
    except ValueError:
        return []
    off = bank_holidays(terms.holidays, chosen.year) if chosen.year in CALENDAR else ()
    if is_working(chosen, terms.meetings.off(off)) or not is_working(chosen, terms.meetings.off(())):
        return []
    return [context(words.say("bank-holiday", day=words.due(chosen)))]


def how_long(entered: str, words: Words) -> Block:
    """For how long a meeting is called, where somebody says so."""
    field = question("lasts", "call-lasts", words, optional=True)
    return form.chosen(field, [(str(minutes), length(minutes, words)) for minutes in LENGTHS], entered=entered)


def length(minutes: int, words: Words) -> str:
    """How long something lasts: "1 hour and 30 minutes"."""
    hours, rest = divmod(minutes, 60)
    said = [words.say("length-hours", count=hours)] if hours else []
    said += [words.say("length-minutes", count=rest)] if rest else []
    return words.listing(said)
