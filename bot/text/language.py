"""Format catalogue messages, money, dates, times, lists, shares and problems with terms in one language."""

import datetime as dt
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import lru_cache
from typing import Self
from zoneinfo import ZoneInfo

from babel.core import Locale
from babel.dates import format_date, format_datetime, get_month_names
from babel.lists import format_list
from babel.numbers import format_decimal, get_currency_name

from bot.rules.facts.conditions import JUST_OVER_HALF, Count, Op
from bot.rules.facts.problems import MISSING
from bot.rules.parsing.money import STERLING, format_sum
from bot.rules.terms.titles import Title
from bot.text.catalogue import ENGLISH, catalogue, has, names_currency, sentence
from bot.text.marks import live_date
from bot.text.welsh import WELSH, at_the_end, joined, within

HALF_A_YEAR = dt.timedelta(days=183)
MIDDAY = dt.time(12)
OWN_WORDS = ("alternate", "chair")
ENGLAND = Locale.parse("en_GB")
"""The locale for time zone names (GMT, BST). Welsh uses it too, because Babel has no Welsh ones."""

PREFIX = "problem-"
_FACT = re.compile(r"\{ ?\$([a-z]+) ?\}")
_MARK = "\ue010"


@dataclass(frozen=True, slots=True)
class Tongue:
    """A formatter for one language. Any message that the language lacks falls back to English."""

    language: str
    locale: Locale
    held: Mapping[str, str] = field(default_factory=dict, compare=False)
    """The names of seat holders, by seat, where they are known."""
    mine: frozenset[str] = field(default=frozenset(), compare=False)
    """The reader's own seats, for which messages say "you"."""
    people: Mapping[str, str] = field(default_factory=dict, compare=False)
    """People's names by Slack ID, for places where Slack cannot show a mention."""
    now: dt.datetime | None = field(default=None, compare=False)
    """When the screen is rendered. Without it, every date on a screen has its year."""
    is_away: bool = False
    """Whether the reader is using email or the web page, and so has no Slack commands or channel."""
    reader_zones: frozenset[str] = frozenset()
    """The time zones of the people who will read this, as far as they are known."""
    cites_every_clause: bool = False
    """Whether a finding always ends with its section's clause, as in papers whose released wording must not change."""
    is_for_minutes: bool = False
    currency: str = STERLING
    """The currency of the committee that is being described. A view that shows amounts sets it with `in_currency`."""

    def in_currency(self, currency: str) -> Self:
        """Return the same words for a committee with this currency."""
        return self if currency == self.currency else replace(self, currency=currency)

    def for_minutes(self) -> Self:
        """Return the same words for minutes, in which clerks write 7.30pm, and a status must stay true."""
        return replace(self, is_for_minutes=True)

    def as_released(self) -> Self:
        """Return the same words for a paper that is rendered afresh each time, and must read as it always did."""
        return replace(self, cites_every_clause=True)

    def for_zones(self, zones: frozenset[str]) -> Self:
        """Return the same words for readers in these time zones."""
        return replace(self, reader_zones=zones)

    def away(self) -> Self:
        """Return the same words for email and the web page. They prefer `key.away` and `key.attribute-away`."""
        return replace(self, is_away=True)

    def at(self, now: dt.datetime) -> Self:
        """Return the same words for a screen that is rendered at `now`."""
        return replace(self, now=now)

    def naming(
        self, held: Mapping[str, str], mine: frozenset[str] = frozenset(), people: Mapping[str, str] | None = None
    ) -> Self:
        """Return a copy that refers to seats by their holders' names.

        A seat without a name keeps its title. So do the reader's own seats, `mine`.
        """
        others = {seat: name for seat, name in held.items() if seat not in mine}
        return replace(self, held=others, mine=mine, people=people or {})

    def say(self, key: str, /, **facts: object) -> str:
        """Format the message `key` with `facts`. Raises CatalogueError for an unknown key or a missing fact.

        Titles from the terms are given in this language. The committee's own words for its alternates and chair are
        translated if the terms or the catalogue have a translation. `$currency` and `$currency_code` need not be given.
        """
        if "currency" not in facts and names_currency(key):
            facts |= {"currency": self.name_currency(), "currency_code": self.currency}
        facts = {name: fact.within(self.language) if isinstance(fact, Title) else fact for name, fact in facts.items()}
        if self.language != ENGLISH:
            facts |= {
                name: self._translate_word(str(facts[name]), facts.get(f"{name}-{self.language}"))
                for name in OWN_WORDS
                if name in facts
            }
        if self.is_away and has(self.language, variant := f"{key}{'-' if '.' in key else '.'}away"):
            key = variant
        return self._format(key, facts)

    def _format(self, key: str, facts: Mapping[str, object]) -> str:
        return sentence(self.language, key, facts)

    def called(self, text: str) -> str:
        """Return a title from the terms in this language. Any other text is returned unchanged."""
        return text.within(self.language) if isinstance(text, Title) else text

    def _translate_word(self, word: str, translation: object) -> str:
        if translation:
            return str(translation)
        key = f"word-{word.lower().replace(' ', '-')}"
        if not self.has(key):
            return word
        text = self._format(key, {})
        return text[:1].upper() + text[1:] if word[:1].isupper() else text

    def has(self, key: str) -> bool:
        """Return whether the catalogue has this message, in this language or in English."""
        return has(self.language, key)

    def money(self, pence: int) -> str:
        """Format an amount, with decimals only if it has any: £12,500 or A$75.50."""
        return format_sum(pence, self.currency, self.locale)

    def name_currency(self) -> str:
        """Return the currency's name as it follows "in": pounds, or Australian dollars."""
        if self.currency == STERLING:
            return sentence(self.language, "currency-pounds", {})
        # Babel's Welsh plurals are the mutated forms that follow a number.
        return get_currency_name(self.currency, None if self.language == WELSH else 2, self.locale)

    def number(self, number: int) -> str:
        """Format a number with thousands separators: 12,500."""
        return format_decimal(number, locale=self.locale)

    def date(self, moment: dt.datetime, zone: str) -> str:
        """Format the date of a moment in `zone`: Tuesday 1 December 2026."""
        return self._format_in_zone(moment, zone, "pattern-date")

    def day(self, day: dt.date) -> str:
        """Format a date in full: Tuesday 1 December 2026."""
        return self._day(format_date(day, self.say("pattern-date"), locale=self.locale))

    def short_day(self, day: dt.date) -> str:
        """Format a date for a table, with no-break spaces: 1 Dec 2026."""
        return format_date(day, "d MMM y", locale=self.locale).replace(" ", "\N{NO-BREAK SPACE}")

    def plain_day(self, day: dt.date) -> str:
        """Format a date for a document, with no-break spaces: 1 December 2026."""
        return format_date(day, "d MMMM y", locale=self.locale).replace(" ", "\N{NO-BREAK SPACE}")

    def month(self, number: int) -> str:
        """Return the name of a month, where January is 1."""
        return str(get_month_names(locale=self.locale)[number])

    def iso_date(self, instant: str, zone: str) -> str:
        """Format an ISO timestamp as a full date in `zone`. Text that is not a timestamp is returned unchanged."""
        try:
            return self.date(dt.datetime.fromisoformat(instant), zone)
        except ValueError:
            return instant

    def time(self, moment: dt.datetime, zone: str) -> str:
        """Format a time of day with its zone: 17:00 GMT."""
        return self._format_in_zone(moment, zone, "pattern-time")

    def moment(self, moment: dt.datetime, zone: str) -> str:
        """Format a full date and time: Tuesday 1 December 2026 at 17:00 GMT."""
        return self._format_in_zone(moment, zone, "pattern-moment")

    def deadline(self, moment: dt.datetime, zone: str) -> str:
        """Format a deadline or a meeting for a screen: Wed 30 Dec, 5pm. An hour that occurs twice names its zone."""
        return self.say("day-and-time", day=self.due(moment, zone), time=self._format_exact_time(moment, zone))

    def date_and_clock(self, moment: dt.datetime, zone: str) -> str:
        """Format a moment for a document: Tuesday 1 December 2026 at 5pm. An hour that occurs twice names its zone."""
        return self.say("day-at-time", day=self.date(moment, zone), time=self._format_exact_time(moment, zone))

    def _format_exact_time(self, moment: dt.datetime, zone: str) -> str:
        local = moment.astimezone(ZoneInfo(zone))
        occurs_once = local.utcoffset() == local.replace(fold=1 - local.fold).utcoffset()
        return self.clock(moment, zone) if occurs_once else f"{self._format_clock(local)} {local:%Z}"

    def live_deadline(self, moment: dt.datetime, zone: str) -> str:
        """Like `deadline`, but within a day of it Slack writes "today" or "tomorrow". For Home and digests."""
        written = self.deadline(moment, zone)
        is_near = self.now is not None and self.now <= moment and _to_day(moment, zone) <= self._tomorrow(zone)
        return live_date(moment, self.say("date-token-short"), written) if is_near else written

    def due(self, day: dt.date, zone: str = "") -> str:
        """Format a coming day for a screen: Wed 30 Dec. A moment needs its `zone`."""
        return self._day(self._format_for_screen(_to_day(day, zone), "pattern-due"))

    def past(self, day: dt.date, zone: str = "") -> str:
        """Format a past day, or one end of a period, for a screen: 30 Dec. A moment needs its `zone`."""
        return self._format_for_screen(_to_day(day, zone), "pattern-past")

    def clock(self, moment: dt.datetime, zone: str) -> str:
        """Format a time of day for a screen: 5pm, 9:30am or midday. Welsh uses the 24-hour clock.

        The zone is named if any reader's clock shows another time, and always in email and on the web page.
        """
        local = moment.astimezone(ZoneInfo(zone))
        differs = any(
            moment.astimezone(ZoneInfo(other)).utcoffset() != local.utcoffset() for other in self.reader_zones
        )
        if not (differs or self.is_away):
            return self._format_clock(local)
        name = f"{local:%Z}"  # Some zones have only an offset, such as +04.
        return f"{self._format_clock(local)} {name if name.isalpha() else f'UTC{name}'}"

    def _format_clock(self, moment: dt.datetime) -> str:
        local = moment.time().replace(second=0, microsecond=0)
        if self.language == WELSH:
            return f"{local:%H:%M}"
        if local == MIDDAY:
            return self.say("midday")
        separator = "." if self.is_for_minutes else ":"
        minutes = f"{separator}{local:%M}" if local.minute else ""
        return f"{local.hour % 12 or 12}{minutes}{'am' if local < MIDDAY else 'pm'}"

    def _tomorrow(self, zone: str) -> dt.date:
        return _to_day(self.now or dt.date.min, zone) + dt.timedelta(days=1)

    def _format_for_screen(self, day: dt.date, pattern: str) -> str:
        has_year = self.now is None or abs(day - self.now.date()) > HALF_A_YEAR
        return format_date(day, self.say(pattern) + (" y" if has_year else ""), locale=self.locale)

    def listing(self, names: Iterable[str], *, of_choices: bool = False) -> str:
        """Join names as "a, b and c", or with "or" if `of_choices`. An empty list gives the word for no one."""
        titles = tuple(names)
        if not titles:
            return self.say("nobody")
        labels = [self.called(title) for title in titles]
        if self.language == WELSH and len(labels) > 1 and labels[-1] != titles[-1]:
            labels[-1] = at_the_end(labels[-1], of_choices=of_choices)
        listed = format_list(labels, style="or" if of_choices else "standard", locale=self.locale)
        return joined(listed) if self.language == WELSH else listed

    def share(self, share: str) -> str:
        """Format a fraction in words ("3/4" is "three quarters"), or as a percentage for 20ths to 100ths."""
        top, _, bottom = share.partition("/")
        key = f"share-{top}-{bottom}"
        if bottom in {"20", "25", "50", "100"} and top.isdigit():
            return f"{int(top) * 100 // int(bottom)}%"
        return self.say(key) if self.has(key) else self.say("share-other", top=top, bottom=bottom or "1")

    def _format_in_zone(self, moment: dt.datetime, zone: str, pattern: str) -> str:
        tzinfo = ZoneInfo(zone)
        name = format_datetime(moment, "z", tzinfo=tzinfo, locale=ENGLAND)
        written = self.say(pattern).replace("z", f"'{name}'")
        return self._day(format_datetime(moment, written, tzinfo=tzinfo, locale=self.locale))

    def _day(self, text: str) -> str:
        return within(text) if self.language == WELSH else text


def _to_day(day: dt.date, zone: str) -> dt.date:
    return day.astimezone(ZoneInfo(zone)).date() if isinstance(day, dt.datetime) else day


# Translates the validation errors for terms of reference into the reader's language.
# The rules package reports them in English, for the command line. The catalogue has the same sentences under
# `problem-...`, and an error is matched to its key by its English text.


def problem_in_words(message: str, words: Tongue) -> str:
    """Translate an English validation message. Return it unchanged if the catalogue has no match."""
    if words.language == ENGLISH:
        return message
    for pattern, key in _compile_patterns():
        if (match := pattern.fullmatch(message)) is not None:
            return words.say(key, **match.groupdict())
    return message


def problem_whole(facts: Mapping[str, object], words: Tongue) -> str:
    """Describe a validation error with its location, the offending value and a suggested correction.

    `facts` has `message`, and optionally `line` (0 for none), `where`, `value` and `near`.
    """
    text = problem_in_words(str(facts["message"]), words)
    if facts["message"] == MISSING and facts.get("where"):
        text, facts = words.say("told-problem-missing", where=str(facts["where"])), {**facts, "where": ""}
    if facts.get("value"):
        text = words.say("told-problem-value", said=text, value=str(facts["value"]))
    if facts.get("near"):
        text = words.say("told-problem-near", said=text, near=str(facts["near"]))
    if facts.get("where"):
        text = words.say("colon", label=str(facts["where"]), said=text)
    return words.say("told-problem-line", line=str(facts["line"]), said=text) if facts.get("line") else text


@lru_cache(maxsize=1)
def _compile_patterns() -> tuple[tuple[re.Pattern[str], str], ...]:
    """Return a regex and the key for each English problem message, those with the fewest variables first."""
    patterns = []
    for key, source in catalogue(ENGLISH).beginning(PREFIX):
        names = dict.fromkeys(_FACT.findall(source))
        regex = re.escape(sentence(ENGLISH, key, {name: f"{_MARK}{name}{_MARK}" for name in names}))
        for name in names:
            regex = regex.replace(f"{_MARK}{name}{_MARK}", f"(?P<{name}>.+)")
        patterns.append((len(names), re.compile(regex, re.DOTALL), key))
    return tuple((pattern, key) for _, pattern, key in sorted(patterns, key=lambda entry: entry[0]))


def simplify_share(count: Count) -> Count:
    """Return a comparison as it is worded. The share that is stored for a majority of all is "more than half"."""
    is_adjusted = count.plus or count.down or count.root or count.weighs or count.base in ("for", "against")
    if count.op is Op.AT_LEAST and not is_adjusted and count.share == JUST_OVER_HALF:
        return replace(count, op=Op.MORE_THAN, share=Fraction(1, 2))
    return count


def name_share(share: str, words: Tongue) -> str:
    """Word a share, as a percentage if that is exact and it is no everyday fraction. Exports keep their wording."""
    percentage = 100 * Fraction(share)
    is_everyday = words.has(f"share-{share.replace('/', '-')}")
    if is_everyday or words.cites_every_clause or (100 * percentage).denominator != 1:
        return words.share(share)
    return f"{float(percentage):g}%"
