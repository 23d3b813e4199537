"""Look up a country's public holidays, its time zones, and whether it writes the day or the month first."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime
from functools import cache
from importlib import resources
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from babel import Locale, UnknownLocaleError
from babel.core import get_global
from babel.languages import get_official_languages
lazy import holidays
lazy from holidays import registry
lazy from holidays.registry import COUNTRIES as COUNTRIES_KNOWN

from bot.rules.parsing.days import DateOrder

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms

COUNTRIES = {"England": "ENG", "Wales": "WLS", "Scotland": "SCT", "Northern Ireland": "NIR"}
"""The nations of the United Kingdom as terms of reference name them, with their subdivision codes."""
NONE = "none"
"""The calendar name for a body that observes no holidays."""
_YEARS_AHEAD = 5
"""How many years ahead to load. This covers the longest period that terms allow, a thousand working days."""
_LOWER_CASE_WORDS = frozenset({"and", "of", "the"})
_CODE = re.compile(r"([A-Z]{2})-(\w[\w -]*)")

_BEST_KNOWN = (
    *("Europe/London", "America/New_York", "America/Chicago", "America/Denver", "America/Los_Angeles"),
    *("America/Anchorage", "America/Toronto", "America/Winnipeg", "America/Edmonton", "America/Vancouver"),
    *("America/Halifax", "Australia/Sydney", "Australia/Adelaide", "Australia/Perth", "Pacific/Auckland"),
    *("Europe/Paris", "Europe/Athens", "Asia/Kolkata", "America/Sao_Paulo", "Europe/Moscow", "Europe/Kyiv"),
)
"""The zones to suggest first."""
_GREENWICH = re.compile(r"GMT[+-]?0?|GREENWICH")
_OFFSET = re.compile(r"(?:GMT|UTC)[+-]\d.*")
_SEASONS = ((2026, 1, 15), (2026, 7, 15))

_KNOWN = {"GB": DateOrder.DAY_FIRST, "US": DateOrder.MONTH_FIRST}


@dataclass(frozen=True, slots=True)
class BankHolidays(Collection[date]):
    """A set of holidays that is loaded on first use, because most decisions count no working days."""

    country: str
    year: int

    def __contains__(self, day: object) -> bool:
        return day in _load_holidays(self.country, self.year)

    def __iter__(self) -> Iterator[date]:
        return iter(_load_holidays(self.country, self.year))

    def __len__(self) -> int:
        return len(_load_holidays(self.country, self.year))


def bank_holidays(country: str, year: int) -> BankHolidays:
    """Return the holidays from the year before `year` to five years after. Raise KeyError for an unknown calendar."""
    if country not in COUNTRIES and country != NONE:
        _resolve_place(country)
    return BankHolidays(country, year)


def why_unknown(country: str) -> tuple[str, tuple[str, ...]] | None:
    """Return the unrecognised part of a calendar's name and the valid alternatives, or None if it is known."""
    if country in COUNTRIES or country == NONE:
        return None
    try:
        _resolve_place(country)
    except KeyError as error:
        what, known = error.args
        return what, known
    return None


def known_names() -> tuple[str, ...]:
    """Return the calendar names that need no region: the nations of the United Kingdom, `none` and every country."""
    return (*COUNTRIES, NONE, *list_countries())


def list_countries() -> list[str]:
    return sorted(_load_country_names().values())


def find_country_code(calendar: str) -> str | None:
    """Return the two-letter code of a calendar's country, or None if it is `none`."""
    if calendar == NONE:
        return None
    return "GB" if calendar in COUNTRIES else _resolve_place(calendar)[0]


def list_regions(country: str) -> list[str]:
    """Return the names of a country's states or provinces. A nation of the United Kingdom has none."""
    return list(_load_regions(country).values())


def split_calendar(calendar: str) -> tuple[str, str]:
    """Return the usual names of a calendar's country and region, such as "Germany" and "Bayern" for "DE-BY"."""
    if calendar in COUNTRIES or calendar == NONE:
        return calendar, ""
    code, part = _resolve_place(calendar)
    country = _load_country_names()[code]
    region = _load_regions(country)[part] if part else ""
    return (region, "") if code == "GB" and region in COUNTRIES else (country, region)


def name_calendar(country: str, region: str) -> str | None:
    """Return the name of the calendar for a country and a typed region, or None if it has no such region."""
    if not region:
        return country
    if not list_regions(country) or why_unknown(typed := f"{country}, {region}"):
        return None
    return ", ".join(filter(None, split_calendar(typed)))


@cache
def _load_country_names() -> dict[str, str]:
    return {
        entry[1]: " ".join(part if part in _LOWER_CASE_WORDS else part.capitalize() for part in name.split("_"))
        for name, entry in COUNTRIES_KNOWN.items()
    }


def _load_regions(country: str) -> dict[str, str]:
    """Return the first name of each of a country's regions, by its code."""
    if country in COUNTRIES or country == NONE:
        return {}
    calendar = getattr(holidays, _resolve_place(country)[0])
    names = {code: name for name, code in reversed(calendar.subdivisions_aliases.items())}
    return {code: names.get(code, code) for code in calendar.subdivisions}


@cache
def _load_holidays(country: str, year: int) -> frozenset[date]:
    if country == NONE:
        return frozenset()
    years = range(year - 1, year + _YEARS_AHEAD + 1)
    code, part = ("GB", COUNTRIES[country]) if country in COUNTRIES else _resolve_place(country)
    return frozenset(holidays.country_holidays(code, subdiv=part, years=years))


@cache
def _resolve_place(name: str) -> tuple[str, str | None]:
    """Return the country and subdivision codes for "Germany", "DE", "Germany, Bayern" or "DE-BY".

    Raise KeyError with the unrecognised part and the valid alternatives.
    """
    known = registry.COUNTRIES
    country, _, part = (name if (coded := _CODE.fullmatch(name)) is None else f"{coded[1]},{coded[2]}").partition(",")
    codes = {_normalise(word): entry[1] for word, entry in known.items()} | {
        entry[1].lower(): entry[1] for entry in known.values()
    }
    code = codes.get(_normalise(country))
    if code is None:
        raise KeyError(country.strip(), known_names())
    if not part.strip():
        return code, None
    calendar = getattr(holidays, code)
    parts = {_normalise(subdivision): subdivision for subdivision in calendar.subdivisions} | {
        _normalise(word): subdivision for word, subdivision in calendar.subdivisions_aliases.items()
    }
    if (region := parts.get(_normalise(part))) is None:
        raise KeyError(part.strip(), (*calendar.subdivisions_aliases, *calendar.subdivisions))
    return code, region


def _normalise(name: str) -> str:
    """Normalise a name by lowering its case and removing accents, spaces and punctuation."""
    return re.sub(r"[\W_]+", "", unicodedata.normalize("NFKD", name)).lower()


@cache
def _load_countries() -> dict[str, str]:
    """Return each zone's country code. Babel's list has outdated names, such as Asia/Calcutta."""
    lines = resources.files("tzdata.zoneinfo").joinpath("zone.tab").read_text("utf-8").splitlines()
    return {cells[2]: cells[0] for cells in (line.split("\t") for line in lines if not line.startswith("#"))}


def find_country(zone: str) -> str | None:
    """Return the code of the country that a zone is in, or None for a zone such as UTC."""
    country = _load_countries().get(zone) or get_global("zone_territories").get(
        get_global("zone_aliases").get(zone, zone)
    )
    return country if country in _load_countries().values() else None


def list_zones(country: str | None) -> list[str]:
    """Return the zones of the country with this code, with the best known first."""
    countries = _load_countries()
    return [zone for zone in dict.fromkeys((*_BEST_KNOWN, *countries)) if countries[zone] == country]


def find_only_zone(country: str | None) -> str | None:
    """Return a country's zone, or None unless the whole country keeps the same time."""
    zones = list_zones(country)
    offsets = {tuple(moment.utcoffset() for moment in list_seasons(zone)) for zone in zones}
    return zones[0] if len(offsets) == 1 else None


def list_seasons(zone: str) -> list[datetime]:
    return [datetime(*day, tzinfo=ZoneInfo(zone)) for day in _SEASONS]


def suggest_zone(typed: str, country: str | None) -> str | None:
    """Return the zone to use instead of an abbreviation or offset, or None if the text is not one.

    Such a name is either unknown or has no summer time. UTC is allowed, because people who enter it mean it.
    """
    name = "".join(typed.upper().split()).removeprefix("ETC/")
    name, local = "GMT" if _GREENWICH.fullmatch(name) else name, list_zones(country)
    if _OFFSET.fullmatch(name):
        return (*local, *_BEST_KNOWN)[0]
    names = {name, f"A{name}"} if country == "AU" else {name}  # Australians write EST for AEST.
    zones = (*local, *_BEST_KNOWN)
    return next((zone for zone in zones if any(moment.tzname() in names for moment in list_seasons(zone))), None)


def find_date_order(*committees: Terms) -> DateOrder:
    """Return the order on which these committees' holidays and time zones all agree.

    The zone counts too, because a committee abroad may still have a model's English holidays.
    """
    orders = set()
    for terms in committees:
        countries = {find_country_code(terms.holidays), find_country(terms.time_zone)}
        orders |= {_find_national_order(country) for country in countries if country}
        if find_country(terms.time_zone) is None and list_seasons(terms.time_zone)[0].utcoffset():
            orders.add(DateOrder.UNKNOWN)  # A zone such as EST says only that the committee is not in the UK.
    return orders.pop() if len(orders) == 1 else DateOrder.UNKNOWN


@cache
def _find_national_order(country: str) -> DateOrder:
    """A country puts the day first only if it does so in English and in each of its official languages."""
    if country in _KNOWN:
        return _KNOWN[country]
    patterns = list(_list_patterns(country))
    is_day_first = bool(patterns) and all(pattern.startswith("d") for pattern in patterns)
    return DateOrder.DAY_FIRST if is_day_first else DateOrder.UNKNOWN


def _list_patterns(country: str) -> Iterable[str]:
    for language in ("en", *get_official_languages(country, de_facto=True)):
        try:
            locale = Locale.parse(f"{language}_{country}", resolve_likely_subtags=False)
        except UnknownLocaleError, ValueError:
            continue
        yield locale.date_formats["short"].pattern
