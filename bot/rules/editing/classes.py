"""What several forms need to know about the types of decision.

Other rules are stored in the types: the majority between meetings, and the limits on spending. `reshaping` takes them
out while a form changes the types, and puts them back afterwards.
"""

from __future__ import annotations

from contextlib import contextmanager
from copy import deepcopy
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.editing.questions import make_id, put, strip_citation
from bot.rules.facts.comparing import JUST_OVER_HALF
from bot.rules.schema.basics import ABOVE_LIMIT, ABOVE_OWN_LIMIT, OWN_RULE

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.editing.questions import Data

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
