"""Turn the facts of a finding (IDs, shares, dates) into the names and forms that people read."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date, datetime
from fractions import Fraction
from functools import lru_cache
from typing import TYPE_CHECKING

from bot.rules.facts.conditions import JUST_OVER_HALF, counts
from bot.rules.terms.titles import label_seats, titled
from bot.text.language import name_share, problem_in_words, problem_whole
from bot.text.marks import own, person

if TYPE_CHECKING:
    from bot.rules.facts.findings import Fact
    from bot.rules.terms.parts import Terms
    from bot.text.language import Tongue

MAX_FACT_LENGTH = 300
SECRETARIAT = "role:secretariat"
HOME_ZONE = "Europe/London"
PERSONS = frozenset({"person", "alternate", "presiding", "by", "holder", "nominee", "of"})
"""Facts that may hold a person's id instead of a seat's."""
PEOPLE = "people"
PROBLEM = "problem"
CHOICES = frozenset({"choice"})
_PAST_MOMENTS = frozenset({"closed_at", "reminded_at"})
_AROUND_A_CLOCK_CHANGE = frozenset({"first", "second"})
"""Moments that only their time zone can tell apart."""
_DAY = re.compile(r"\d{4}-\d{2}-\d{2}")
_INSTANT = re.compile(r"\d{4}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[+-]\d{2}:\d{2})")


def title_of(terms: Terms | None, name: str) -> str:
    """Return the title of a seat, attendee, decision class or organisation. An unknown name is only cleaned."""
    if terms is not None and (title := _map_titles(terms).get(name)) is not None:
        return title
    return own(name, MAX_FACT_LENGTH)


def holder_of(terms: Terms | None, seat: str, words: Tongue) -> str:
    """Return the name of a seat's holder, or the seat's title if it is vacant or the name is not known."""
    find_title = numbered_title_of if words.cites_every_clause else title_of
    return own(words.held.get(seat, ""), MAX_FACT_LENGTH) or find_title(terms, seat)


def numbered_title_of(terms: Terms | None, name: str) -> str:
    """Do as `title_of` does, but keep a role's number, for exports and other output that releases have fixed."""
    seat = terms.seat_by_id.get(name) if terms is not None else None
    return title_of(terms, name) if seat is None else seat.title


def count_titles(titles: Iterable[str], words: Tongue) -> tuple[str, ...]:
    """Give each title once, with a count if it is repeated: "Chair", "3 x Councillor"."""
    return tuple(
        words.say("role-count", count=count, title=title) if count > 1 else title
        for title, count in Counter(titles).items()
    )


def _list_roles(terms: Terms | None, names: Iterable[str], words: Tongue) -> tuple[str, ...]:
    if words.cites_every_clause:
        return tuple(numbered_title_of(terms, name) for name in names)
    return count_titles(titles_of(terms, names), words)


@lru_cache(maxsize=64)
def _map_titles(terms: Terms) -> Mapping[str, str]:
    """Map every ID that the terms define to its title. Terms are immutable, so the result is cached."""
    titles = label_seats(terms)
    titles |= {place.id: place.title for place in terms.attendees}
    return titles | {kind.id: kind.title for kind in terms.classes.values()} | dict(terms.organisations)


def titles_of(terms: Terms | None, names: Iterable[str]) -> tuple[str, ...]:
    """Return the title for each name, in order."""
    return tuple(title_of(terms, name) for name in names)


def kind_of_meeting(terms: Terms | None, kind: str, words: Tongue) -> str:
    """Name a type of meeting from the catalogue, or else as the terms of reference name it."""
    key = f"meeting-kind-{kind}"
    if words.has(key):
        return words.say(key)
    return words.called(own(kind if terms is None else titled(terms, kind), 60))


def body_words(terms: Terms | None) -> dict[str, str]:
    """Return the committee's own words for `alternate` (such as deputy) and `chair` (such as Lead).

    Translations that the terms give, such as `chair-cy: Cynullydd`, are included.
    """
    own = dict(terms.words) if terms is not None else {}
    translations = {name: word for name, word in own.items() if name.startswith(("alternate-", "chair-"))}
    return {"alternate": own.get("alternate", "alternate"), "chair": own.get("chair", "chair"), **translations}


def facts_in_words(facts: Mapping[str, Fact], terms: Terms | None, words: Tongue) -> dict[str, object]:
    """Convert a finding's facts to message variables.

    IDs become titles or names, shares become words, and booleans become "yes" or "no". A list is joined, and its length
    is added as `<name>_count`.
    """
    variables: dict[str, object] = dict(body_words(terms))
    zone = str(facts.get("zone") or (terms.time_zone if terms is not None else "") or HOME_ZONE)
    if "message" in facts:
        variables["problem"] = problem_whole(facts, words)
    for fact, value in facts.items():
        if fact == PROBLEM:
            variables.setdefault(fact, problem_in_words(str(value), words))
            continue
        name = f"{fact}_person" if fact in variables else fact
        if isinstance(value, bool):
            variables[name] = "yes" if value else "no"
        elif isinstance(value, int):
            variables[name] = value
        elif isinstance(value, str):
            variables[name] = _format_fact(fact, value, terms, words, zone)
        else:
            variables[name] = _join_titles(_name_values(fact, value, terms, words), words)
            variables[f"{name}_count"] = len(value)
    if facts.get("share") and facts.get("exact") and not is_empty_share(facts) and not _is_everyone(facts):
        variables["sum"] = sum_in_words(facts, words)
    if "group" in facts:
        variables["group"] = name_group(facts, terms, words)
    return variables


def is_quorum_of_organisations(terms: Terms) -> bool:
    """Return whether the quorum's limit for each organisation makes it a count of organisations."""
    limited = [count for rule in terms.quorums.rules for count in counts(rule.condition) if count.measure is not None]
    return bool(limited) and all(count.counts_organisations for count in limited)


def is_empty_share(facts: Mapping[str, Fact]) -> bool:
    """Return whether a share's arithmetic would explain nothing: it is of no one, or it comes to nothing."""
    return bool(facts.get("exact")) and (facts.get("base") == 0 or Fraction(str(facts["exact"])) <= 0)


def _is_everyone(facts: Mapping[str, Fact]) -> bool:
    """Return whether a share is simply all of its base, which needs no arithmetic."""
    return facts["share"] == "1/1" and str(facts["exact"]) == str(facts.get("base")) == str(facts.get("needed"))


def name_group(facts: Mapping[str, Fact], terms: Terms | None, words: Tongue) -> str:
    """Name a group by its classes of seat, by the titles of its organisations or seats, or by both."""
    classes, members = facts.get("group_classes"), facts["group"]
    titles = _join_titles(_list_roles(terms, members, words), words) if isinstance(members, tuple) and members else ""
    if not (isinstance(classes, tuple) and classes):
        return titles
    names = words.listing(words.say("quoted", text=own(re.sub("[-_]", " ", name), 60)) for name in classes)
    return words.say("group-classes-of" if titles else "group-classes", classes=names, organisations=titles)


def name_roles(facts: Mapping[str, Fact], terms: Terms | None, words: Tongue) -> dict[str, object]:
    """Return the facts `seat` and `seats` as the titles of the roles, not the names of their holders."""
    titles: dict[str, object] = {}
    if isinstance(seat := facts.get("seat"), str):
        titles["seat"] = _list_roles(terms, [seat], words)[0]
    if isinstance(seats := facts.get("seats"), tuple):
        titles["seats"] = _join_titles(_list_roles(terms, seats, words), words)
    return titles


def sum_in_words(facts: Mapping[str, Fact], words: Tongue) -> str:
    """Give the arithmetic behind a threshold, such as "75% of 11 is 8.25", to be followed by the number needed."""
    exact, share, size = str(facts["exact"]), Fraction(str(facts["share"])), int(str(facts.get("base", 0)))
    base, added = str(size), Fraction(exact) - share * size
    if share == JUST_OVER_HALF and not added and facts.get("needed") == size // 2 + 1:
        return words.say("sum-more-than", share=words.share("1/2"), base=base)
    if added and added.denominator == 1:
        base = words.say("sum-plus" if added > 0 else "sum-minus", base=base, count=abs(int(added)))
    is_percentage = (share * 100).denominator == 1 and share != Fraction(1, 2)
    share_text = f"{share * 100}%" if is_percentage else name_share(str(facts["share"]), words)
    if exact.isdigit() and facts.get("needed") != int(exact):
        return words.say("sum-more-than", share=share_text, base=base)
    return words.say(
        "sum-at-least", share=share_text, base=base, exact=_format_mixed_number(exact, words) if "/" in exact else exact
    )


def _format_mixed_number(fraction: str, words: Tongue) -> str:
    """Format a fraction as a mixed number: 11/3 becomes 3 2/3."""
    value = Fraction(fraction)
    whole, rest = divmod(value.numerator, value.denominator)
    return words.say("mixed", whole=whole, rest=f"{rest}/{value.denominator}")


def _name_values(fact: str, values: tuple[str, ...], terms: Terms | None, words: Tongue) -> tuple[str, ...]:
    """Name each value of a list fact: as a mention, as an office that may act, or by its seat's holder."""
    if fact == PEOPLE:
        return tuple(person(value, words.say("somebody")) for value in values)
    if fact != "who":
        if terms is not None and all(value in terms.seat_ids and not words.held.get(value) for value in values):
            return _list_roles(terms, values, words)
        return tuple(holder_of(terms, value, words) for value in values)
    own_words = body_words(terms)
    return tuple(words.say(f"actor-{value}", **own_words) if words.has(f"actor-{value}") else value for value in values)


def _join_titles(titles: tuple[str, ...], words: Tongue) -> str:
    """Join titles into a list, with semicolons if any title contains a comma."""
    called = [words.called(title) for title in titles]
    return "; ".join(called) if any("," in title for title in called) else words.listing(titles)


def _format_fact(fact: str, value: str, terms: Terms | None, words: Tongue, zone: str) -> str:
    if value == SECRETARIAT:
        return words.say("actor-secretariat")
    if fact == "share" and "/" in value:
        return name_share(value, words)
    if fact in CHOICES and value:
        return words.say(f"choice-{value}")
    if fact in PERSONS and terms_lack(terms, value):
        return person(value, words.say("somebody"))
    if (moment := _parse_moment(value)) is not None:
        return _format_moment(fact, moment, zone, words)
    if (day := _parse_day(value)) is not None:
        return words.day(day) if words.now is None else words.due(day)
    return holder_of(terms, value, words)


def _format_moment(fact: str, moment: datetime, zone: str, words: Tongue) -> str:
    """Use the short form on a screen, and the long form in a document, which is rendered without `words.now`."""
    if words.now is None or fact in _AROUND_A_CLOCK_CHANGE:
        return words.moment(moment, zone)
    if fact in _PAST_MOMENTS:
        return words.say("day-at-time", day=words.past(moment, zone), time=words.clock(moment, zone))
    return words.deadline(moment, zone)


def terms_lack(terms: Terms | None, name: str) -> bool:
    """Return whether the terms define no title for this name, in which case it may be a person's ID."""
    return title_of(terms, name) == name


def _parse_moment(value: str) -> datetime | None:
    """Parse an ISO timestamp with an offset. Return None for any other text."""
    if not _INSTANT.fullmatch(value):
        return None
    return datetime.fromisoformat(value)


def _parse_day(value: str) -> date | None:
    return date.fromisoformat(value) if _DAY.fullmatch(value) else None
