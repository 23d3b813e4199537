"""What a topic of "Your rules" works with: its questions and answers, shares, and the types of decision."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Any, Literal

from bot.rules.facts.conditions import JUST_OVER_HALF
from bot.rules.parsing.money import PENCE, names_other_currency, sum_typed
from bot.rules.parsing.numbers import ALL, MAJORITY, Share, parse_exact_share
from bot.rules.schema.basics import ABOVE_LIMIT, ABOVE_OWN_LIMIT, MAX_NUMBER, OWN_RULE, Office
from bot.rules.schema.basics import SHARE as WRITTEN_SHARE
from bot.rules.terms.parts import Terms

Data = dict[str, Any]
KEEP = "keep"
"""The answer that stands for a rule which the form can't express. Any other answer replaces that rule."""
YES, NO, CLAUSE = "yes", "no", "clause"
OTHER, SHARE = "other", "share"
"""The answer that leads to a field for typing one instead, and the unit of such a field that takes a share."""
NEW = "new:"
"""The start of an answer that names something which is added on the same form."""
BECAME, ORGANISATION = "became.", "organisation."
"""The starts of the questions that a new list of roles raises: what a role is now, and whose a new name is."""
_CITATION = ("clause", "words", "reading")

SAME, HALF, EVERYONE = "same", "half", "everyone"
REMOTE_RULES: dict[str, Data] = {
    # With "more than half", a casting vote could carry an even split, which is not a majority of the members.
    HALF: {"count": "for", "at_least": str(JUST_OVER_HALF), "of": "eligible"},
    EVERYONE: {"count": "for", "at_least": "all", "of": "eligible"},
}
HALF_OF_HEADS: tuple[Data, Data] = (
    {**REMOTE_RULES[HALF], "of": "in_post"},
    {**REMOTE_RULES[HALF], "of": "in_post", "of_who": {"votes": True}},
)
"""More than half of the members in post, or of those with a vote, including any who are barred."""
OWN_LIMIT = "own-limit"
"""The ID of the unchecked rule that holds spending above the most that the committee can approve."""
_NOT_URGENT = ["meeting", "remote"]
_WELSH = {
    "Spending": "Gwariant",
    "Larger spending": "Gwariant mwy",
    "Spending that needs a vote": "Gwariant sydd angen pleidlais",
    "Spending above the limit": "Gwariant dros y terfyn",
}

MORE_THAN = "more than "
"""Starts a typed share that must be exceeded."""
_NAMED = {
    "quarter": Share(1, 4),
    "third": Share(1, 3),
    "half": Share(1, 2),
    "majority": MAJORITY,
    "three-fifths": Share(3, 5),
    "two-thirds": Share(2, 3),
    "three-quarters": Share(3, 4),
    "all": ALL,
}

PLACE = ("place.holidays", "place.time_zone")
ROLES = "members.voters"


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """A field and its current answer. The answer to `several` is its options joined by commas, in their order."""

    name: str
    kind: Literal["choice", "several", "number", "text", "lines"]
    value: str = ""
    options: tuple[str, ...] = ()
    titles: Mapping[str, str] = field(default_factory=dict)
    """The titles of the options that come from the terms, such as roles."""
    about: str = ""
    """What a repeated question is about, such as a kind of meeting."""
    unit: str = ""
    optional: bool = False
    follows: str = ""
    """The question whose answer must be `OTHER` for this one to be asked."""
    takes_new: bool = False
    """Whether an answer that starts with `NEW` is allowed, as well as the options."""
    is_rare: bool = False
    """Whether it waits under More options while it has no answer."""


class UnfitAnswerError(ValueError):
    """An answer that can't be saved. `why` names the message, and `facts` are its arguments."""

    def __init__(self, name: str, why: str, **facts: str | int) -> None:
        self.name, self.why, self.facts = name, why, facts
        super().__init__(f"{name}: {why}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """Terms with the answers to their choices applied. A topic changes `data`, and `terms` stays as it was."""

    data: Data
    terms: Terms
    subject: str = ""
    """The ID of the entry that the form is about, if its topic has several."""
    left: tuple[str, ...] = ()
    """The sentences that an earlier set-up left to people."""
    is_placeholder: bool = False
    """Whether the topic's rules only stand in until the committee gives its own."""
    phrases: Mapping[str, str] = field(default_factory=dict)
    """Wording in the author's language, for anything that a form adds to the terms."""

    @property
    def chair_office(self) -> str:
        """The office that a form means by "the Chair". A committee may have only Chairs who take turns."""
        takes_turns = Office.ALTERNATE_CHAIR in self.terms.offices and Office.CHAIR not in self.terms.offices
        return Office.ALTERNATE_CHAIR.value if takes_turns else Office.CHAIR.value


@dataclass(frozen=True, slots=True)
class Answers:
    values: Mapping[str, str]
    changed: frozenset[str]
    used: set[str] = field(default_factory=set, compare=False)
    """The answers that have been read, and so went into the rule that was written."""

    def __getitem__(self, name: str) -> str:
        self.used.add(name)
        return self.values.get(name, "")

    def has_changed(self, *names: str) -> bool:
        return not self.changed.isdisjoint(names)

    def get_several(self, name: str) -> list[str]:
        return [value for value in self[name].split(",") if value]

    def get_number(self, name: str, *, least: int = 0, most: int = 1000) -> int | None:
        """Return a whole number, which may have commas, or None if the field is empty."""
        if not self[name]:
            return None
        match = re.fullmatch(r"([0-9]{1,10}|[0-9]{1,3}(?:,[0-9]{3}){1,3})(?:\.00)?", self[name])
        number = int(match[1].replace(",", "")) if match else -1
        if not least <= number <= most:
            raise UnfitAnswerError(name, "number", least=least, most=most)
        return number

    def get_amount(self, name: str, currency: str) -> int | None:
        """Return a whole amount of money, typed in any way that a cost can be, or None if the field is empty."""
        if not self[name]:
            return None
        pence = sum_typed(self[name], currency)
        if pence is None and names_other_currency(self[name], currency):
            raise UnfitAnswerError(name, "other-currency", code=currency)
        if not isinstance(pence, int) or pence % PENCE or not 1 <= pence // PENCE <= MAX_NUMBER:
            raise UnfitAnswerError(name, "number", least=1, most=MAX_NUMBER)
        return pence // PENCE

    def cite(self, section: Mapping[str, Any] | None = None, **keys: Any) -> Data:
        """Return a changed section. It loses the old quotation and reading, and has the committee's own clause."""
        merged = {**strip_citation(section or {}), **keys, "clause": self[CLAUSE] or None}
        merged |= {"reading": OWN_RULE} if "rule" in merged and not self[CLAUSE] else {}
        return {key: value for key, value in merged.items() if value is not None}


@dataclass(frozen=True, slots=True)
class Topic:
    ask: Callable[[Source], Iterable[Question]]
    write: Callable[[Source, Answers], None]


def pick_renamings(values: Mapping[str, str]) -> dict[str, str]:
    """Return the answers about a new list of roles. They describe one change, so the terms never show them again."""
    return {name: value for name, value in values.items() if name.startswith((BECAME, ORGANISATION))}


def strip_citation(section: Mapping[str, Any]) -> Data:
    return {key: value for key, value in section.items() if key not in _CITATION}


def choose(name: str, value: str | None, options: Iterable[str], **more: Any) -> Question:
    """Ask a question with one answer. If the current one is not an option, it can be kept."""
    options = tuple(options)
    if value in options:
        return Question(name=name, kind="choice", value=value, options=options, **more)
    return Question(name=name, kind="choice", value=KEEP, options=(KEEP, *options), **more)


def ask_whether(name: str, value: object) -> Question:
    return choose(name, YES if value else NO, (NO, YES))


def tick(name: str, values: Iterable[str], options: Iterable[str], **more: Any) -> Question:
    ticked = tuple(values)
    options = tuple(dict.fromkeys((*options, *ticked)))
    value = ",".join(option for option in options if option in ticked)
    return Question(name=name, kind="several", value=value, options=options, **more)


def ask_number(name: str, value: object, **more: Any) -> Question:
    return Question(name=name, kind="number", value="" if value is None else str(value), optional=True, **more)


def put(data: Data, key: str, value: object) -> None:
    """Set a key, or remove it if the value is empty or false."""
    if value:
        data[key] = value
    else:
        data.pop(key, None)


def make_id(title: str, taken: Iterable[str], default: str = "role") -> str:
    stem, used = "-".join(re.findall(r"[a-z0-9]+", title.lower()))[:50].strip("-") or default, set(taken)
    return next(name for name in (stem, *(f"{stem}-{count}x" for count in range(2, len(used) + 3))) if name not in used)


# What several forms need to know about the types of decision.
# Other rules are stored in the types: the majority between meetings, and the limits on spending. `reshaping` takes them
# out while a form changes the types, and puts them back afterwards.


def get_ordinary(data: Data) -> Data:
    kinds: list[Data] = data["classes"]
    return next((kind for kind in kinds if not (kind["financial"] or kind.get("special"))), kinds[0])


def get_rule(section: Data) -> Data:
    return strip_citation(section["rule"])


def is_planned(kind: Data) -> bool:
    return bool(kind.get("ratification_only") or kind.get("needs_plan_line"))


def list_spending(data: Data) -> list[Data]:
    """Return the types of spending that are voted on, lowest cost first."""
    return sorted((kind for kind in data["classes"] if kind["financial"] and not is_planned(kind)), key=_get_least)


def _get_least(kind: Data) -> int:
    """Return the smallest cost in a band, in pence, or 0 for any other type."""
    cost = kind.get("cost") or {}
    return int(100 * cost["over"] + 1 if "over" in cost else 100 * cost.get("at_least", 0))


def add_class(data: Data, like: Data, name: str, title: str, **keys: object) -> Data:
    kind = {**deepcopy(strip_citation(like)), "financial": True, "title": title, **keys}
    kind["id"] = make_id(name, (other["id"] for other in data["classes"]))
    data["classes"].append(kind)
    data.setdefault("titles", {}).setdefault("cy", {}).setdefault(title, _WELSH[title])
    return kind


def ensure_spending(data: Data) -> Data:
    """Return the type for the smallest spending, adding one with the ordinary majority if there is none."""
    below = [kind for kind in list_spending(data) if "cost" not in kind]
    votes = {key: value for key, value in get_ordinary(data).items() if key in ("vote", "vote_by_channel")}
    return below[0] if below else add_class(data, votes, "spending", "Spending")


@dataclass(slots=True)
class Limits:
    """The most that a chair's action can spend, and that the committee can approve, without decimals."""

    urgent: int | None
    own: int | None


def get_own_limit_rule(data: Data) -> Data | None:
    return next((rule for rule in data.get("unchecked", ()) if rule["id"] == OWN_LIMIT and "of_class" in rule), None)


def read_limits(data: Data) -> Limits:
    """Return the limits that the forms have set."""
    kinds, rule = list_spending(data), get_own_limit_rule(data)
    barred = [kind for kind in kinds if kind.get("only_in") == _NOT_URGENT]
    above = [kind for kind in kinds if barred and _get_least(kind) >= _get_least(barred[0])]
    held = next((kind for kind in kinds if rule and kind["id"] == rule["of_class"]), {})
    return Limits(
        urgent=barred[0].get("cost", {}).get("over") if barred and barred == above else None,
        own=held.get("cost", {}).get("over"),
    )


def remove_limits(data: Data) -> Limits:
    """Take out the bands that exist only for a limit. The rule about the committee's own limit keeps its place."""
    limits = read_limits(data)
    for kind in list_spending(data) if limits.urgent is not None else ():
        if _get_least(kind) > 100 * (limits.urgent or 0):
            del kind["only_in"]
    unneeded = {ABOVE_OWN_LIMIT, *([ABOVE_LIMIT] if limits.urgent is not None else [])}
    data["classes"] = [kind for kind in data["classes"] if kind["id"] not in unneeded]
    return limits


def _add_limits(data: Data, limits: Limits) -> None:
    if limits.urgent is not None:
        _divide_at(data, limits.urgent, ABOVE_LIMIT, "Spending that needs a vote")
        for kind in list_spending(data):
            if _get_least(kind) > 100 * limits.urgent:
                kind["only_in"] = [way for way in kind.get("only_in", _NOT_URGENT) if way != "urgent"]
    if limits.own is not None and (rule := get_own_limit_rule(data)):
        rule["of_class"] = _divide_at(data, limits.own, ABOVE_OWN_LIMIT, "Spending above the limit")["id"]


def _divide_at(data: Data, limit: int, name: str, title: str) -> Data:
    """Return the band that starts just above a limit, dividing the band in which it falls if there is none."""
    ensure_spending(data)
    within = [kind for kind in list_spending(data) if _get_least(kind) <= 100 * limit + 1][-1]
    cost = {"over": limit}
    return within if within.get("cost") == cost else add_class(data, within, name, title, cost=cost)


def build_half_rule(data: Data) -> Data:
    """Return "more than half of all members". The charity model reads it as the whole board, even those barred."""
    if data["id"] != "charity" or data.get("ballots", {}).get("unit") == "organisation":
        return deepcopy(REMOTE_RULES[HALF])
    everyone, voters = deepcopy(HALF_OF_HEADS)
    return everyone if all(seat.get("votes", True) is True for seat in data["seats"]) else voters


def _build_remote_rule(data: Data, kind: Data, mode: str) -> Data | None:
    """Half of all members is not enough for a type that needs more than the ordinary majority.

    Terms that already need half keep their way of counting it.
    """
    if mode != HALF:
        return REMOTE_RULES.get(mode)
    ordinary = get_ordinary(data)
    current = _get_remote_rule(ordinary)
    half = current if current in (REMOTE_RULES[HALF], *HALF_OF_HEADS) else build_half_rule(data)
    is_ordinary = get_rule(kind["vote"]) == get_rule(ordinary["vote"]) and not kind.get("special")
    return half if is_ordinary else {"all": [get_rule(kind["vote"]), half]}


def _get_remote_rule(kind: Data) -> Data | None:
    section = kind.get("vote_by_channel", {}).get("remote")
    return section and get_rule(section)


def read_remote_mode(data: Data) -> str | None:
    """Return what carries a vote between meetings, or None if the form can't say it."""
    kinds, modes = data["classes"], (SAME, EVERYONE, HALF)
    fitting = (
        mode for mode in modes if all(_get_remote_rule(row) == _build_remote_rule(data, row, mode) for row in kinds)
    )
    return next(fitting, None)


def get_remote_citation(data: Data) -> Data:
    remote = get_ordinary(data).get("vote_by_channel", {}).get("remote", {})
    return {key: remote[key] for key in ("clause" if remote.get("clause") else "reading", "words") if key in remote}


def write_remote_mode(data: Data, mode: str, citation: Data) -> None:
    for kind in data["classes"]:
        if _get_remote_rule(kind) != (rule := _build_remote_rule(data, kind, mode)):
            rules = dict(kind.get("vote_by_channel", {}))
            put(rules, "remote", rule and {**(citation or {"reading": OWN_RULE}), "rule": deepcopy(rule)})
            put(kind, "vote_by_channel", rules)


@contextmanager
def reshaping(data: Data) -> Iterator[Limits]:
    """Yield the limits, which the form can change."""
    mode, limits = read_remote_mode(data), remove_limits(data)
    citation = get_remote_citation(data)
    yield limits
    if mode is not None:
        write_remote_mode(data, mode, citation)
    _add_limits(data, limits)


def read_share(rule: Data) -> Share | None:
    """Return the share that a comparison must reach, or None if it has no such share."""
    key = "more_than" if "more_than" in rule else "at_least"
    written = rule.get(key)
    if not isinstance(written, str) or (match := WRITTEN_SHARE.fullmatch(written)) is None:
        return None
    share = Share(int(match[1] or 1), int(match[2] or 1), is_strict=key == "more_than")
    return share if share.top <= share.bottom - share.is_strict else None


def name_typed(name: str) -> str:
    """Return the name of the field for a share that is not in the list."""
    return f"{name}-typed"


def ask_share(
    name: str, value: Share | str | None, options: Iterable[str], *, is_rare: bool = False
) -> Iterator[Question]:
    """Ask for a share. `value` can also be an option, "" if there is none yet, or None for a rule to be kept."""
    options, typed = (*options, OTHER), ""
    if isinstance(value, Share):
        named = _find_name(value)
        value, typed = (named, "") if named in options else (OTHER, _write_share(value))
    if value == "":
        yield Question(name=name, kind="choice", options=options, is_rare=is_rare)
    else:
        yield choose(name, value, options, is_rare=is_rare)
    yield Question(
        name=name_typed(name), kind="text", value=typed, unit=SHARE, optional=True, follows=name, is_rare=is_rare
    )


def get_comparison(answers: Answers, name: str) -> Data:
    """Return the chosen or typed share as it is written in the terms."""
    share = _NAMED.get(answers[name]) or parse_exact_share(answers[name_typed(name)])
    if share is None:
        raise UnfitAnswerError(name_typed(name), "share")
    return dict(_NAMED.get(_find_name(share), share).comparison)


def tidy_share(text: str) -> str:
    """Return a typed share as the form would show it, so that two ways of writing it are the same answer."""
    share = parse_exact_share(text)
    return text.strip() if share is None else _write_share(share)


def _find_name(share: Share) -> str:
    value = (Fraction(share.top, share.bottom), share.is_strict)
    return next((name for name, row in _NAMED.items() if (Fraction(row.top, row.bottom), row.is_strict) == value), "")


def _write_share(share: Share) -> str:
    """Write a percentage only if it reads back as the same share, which 66.7% does not."""
    fraction, prefix = f"{share.top}/{share.bottom}", MORE_THAN if share.is_strict else ""
    percentage = f"{prefix}{100 * share.top / share.bottom:g}%"
    return percentage if share.is_all or parse_exact_share(percentage) == share else prefix + fraction


def list_unanswered(data: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return each topic whose form has yet to be saved, with its questions that must have no preset answer."""
    topics: dict[str, list[str]] = {}
    for entry in data.get("unanswered", ()):
        topic, _, question = entry.partition(".")
        topics.setdefault(topic, []).extend(filter(None, [question]))
    return topics


def mark_answered(data: Data, topic: str) -> None:
    put(data, "unanswered", [entry for entry in data.get("unanswered", ()) if entry.partition(".")[0] != topic])
