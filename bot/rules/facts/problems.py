"""Describe a problem in a terms or cases file: what is wrong, where it is, and what was probably meant."""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, get_args, get_origin

from pydantic import BaseModel, ValidationError

Path = tuple[str | int, ...]

MAX_PROBLEMS = 50
"""So many problems are told at once; whoever has more is told the rest when these are mended."""

MAX_KEYS = 20
"""More keys than these are not listed beside the one that was probably meant."""

_MAX_QUOTE_LENGTH = 60

_OF_A_KEY = "[key]"
"""The last step of a path on which pydantic speaks of a key, and not of what stands there."""

MISSING = "is missing"
_WORDS = {
    "missing": MISSING,
    "string_type": "must be text",
    "int_type": "must be a whole number",
    "int_parsing": "must be a whole number",
    "bool_type": "must be true or false",
    "bool_parsing": "must be true or false",
    "list_type": "must be a list",
    "tuple_type": "must be a list",
    "dict_type": "must be a mapping of names to values",
    "model_type": "must be a mapping of names to values",
    "string_too_short": "must not be empty",
    "too_short": "must not be empty",
}
_SMALL = "must be lower-case letters, digits and hyphens"
_EXAMPLES = ("top-field-2", "2/3", "09:30", "12-24", "cy")
_QUOTED = re.compile(r"'([^']*)'")
_OWN_WORDS = "Value error, "

Form = type[BaseModel]
MAX_PLACES = 3


@dataclass(frozen=True, slots=True)
class Problem:
    """One thing that is wrong: the way to it through the document, in words what is wrong, the value, a near miss."""

    path: Path
    message: str
    value: str = ""
    near: str = ""

    def __str__(self) -> str:
        """The problem in one line, without the file and the line, which only a reader knows."""
        where = self.where
        if self.message == MISSING and where:
            return f"{where} {MISSING}"
        value = f" ({_cut(self.value)!r})" if self.value else ""
        near = f"; did you mean {self.near!r}?" if self.near else ""
        return f"{where}: {self.message}{value}{near}" if where else f"{self.message}{value}{near}"

    @property
    def where(self) -> str:
        """The way to it, as people write it: seats.3.office."""
        return ".".join(_cut(str(step)) for step in self.path)

    def facts(self, line: int = 0) -> dict[str, str | int]:
        """What a sentence in any language tells of it. `line`: where it stands in the document (0: not known)."""
        said = {"message": self.message, "where": self.where, "value": _cut(self.value), "near": self.near}
        return {**said, "line": line, "problem": str(self)}


def _cut(word: str) -> str:
    """No more of a word than tells which one is meant."""
    return word if len(word) <= _MAX_QUOTE_LENGTH else word[:_MAX_QUOTE_LENGTH] + "…"


def near(word: object, known: Iterable[str]) -> str:
    """The known word that was probably meant, or "" when none comes near."""
    found = difflib.get_close_matches(str(word).lower(), list(known), n=1)
    return found[0] if found else ""


def shown(value: object) -> str:
    """A value as a message quotes it: short, and only where it is a single word or number."""
    if isinstance(value, bool):
        return str(value).lower()
    return str(value)[:_MAX_QUOTE_LENGTH] if isinstance(value, str | int) else ""


def problems_of(error: ValidationError, form: type[BaseModel]) -> tuple[Problem, ...]:
    """Everything that pydantic found, in our words; `form`: what was to be filled in."""
    found = error.errors(include_url=False)[:MAX_PROBLEMS]
    above = {tuple(one["loc"][:end]) for one in found for end in range(len(one["loc"]))}
    # A list of which every entry is wrong is not empty, though pydantic says so.
    return tuple(_problem(one, form) for one in found if one["type"] != "too_short" or tuple(one["loc"]) not in above)


def _stranger(path: Path, form: type[BaseModel]) -> Problem:
    """A key that cannot be used where it stands: which can, what was probably meant, or where it belongs."""
    key, here = str(path[-1]), keys_at(form, path[:-1])
    if " " in key:
        return Problem(path, "cannot be used here: put quotes around text that contains a comma or colon")
    told, meant, elsewhere = ", ".join(here), near(key, here), ", ".join(places_of(form).get(key, ()))
    if elsewhere and not meant:
        return Problem(path, f"cannot be used here, but as {elsewhere}; use one of: {told}")
    if meant and len(here) > MAX_KEYS:
        return Problem(path, f"cannot be used here (did you mean '{meant}'?)")
    if meant:
        return Problem(path, f"cannot be used here (did you mean '{meant}'?); use one of: {told}")
    return Problem(path, f"cannot be used here; use one of: {told}")


def _problem(one: Any, form: type[BaseModel]) -> Problem:
    path: Path = tuple(step for step in one["loc"] if step != _OF_A_KEY)
    kind = one["type"]
    value = one.get("input")
    if kind == "extra_forbidden":
        return _stranger(path, form)
    if kind in {"literal_error", "enum"}:
        allowed = _QUOTED.findall(str(one.get("ctx", {}).get("expected", "")))
        return Problem(path, "must be one of: " + ", ".join(allowed), shown(value), near(value, allowed))
    if kind == "missing":
        return Problem(path, _WORDS[kind], "", "")
    if kind == "model_type" and (keys := keys_at(form, path)):
        return Problem(path, "must have some of these keys: " + ", ".join(keys), shown(value), "")
    if kind in {"list_type", "tuple_type"} and shown(value):
        return Problem(path, f"must be written like [{shown(value)}]")
    message = str(one["msg"]).removeprefix(_OWN_WORDS)
    return Problem(path, _bound(kind, one) or _unlike(kind, one) or _WORDS.get(kind, message), shown(value), "")


def _unlike(kind: str, one: Any) -> str:
    """How a short word must be written, in our words; "" for every other problem."""
    if kind != "string_pattern_mismatch":
        return ""
    example = next((word for word in _EXAMPLES if re.search(one["ctx"]["pattern"], word)), _EXAMPLES[0])
    return _SMALL if example == _EXAMPLES[0] else f"must be written like {example}"


def _bound(kind: str, one: Any) -> str:
    """How a number is too small or too great, in our words; "" for every other problem."""
    limits = one.get("ctx", {})
    if kind == "greater_than_equal":
        return f"must be at least {limits['ge']}"
    return f"must be at most {limits['le']}" if kind == "less_than_equal" else ""


def keys_of(form: Form) -> Mapping[str, Any]:
    """The keys of a form, as they are written, each with what it can hold."""
    return {field.alias or name: field.annotation for name, field in form.model_fields.items()}


def keys_at(form: Form, path: tuple[str | int, ...]) -> tuple[str, ...]:
    """The keys that can be used where a path leads, from the whole form on."""
    here, inside = [form], 0
    for step in path:
        if inside:
            inside -= 1
            continue
        held = next((keys[str(step)] for one in here if str(step) in (keys := keys_of(one))), None)
        here, inside = list(_forms_in(held)), _layers(held)
    return tuple(dict.fromkeys(key for one in here for key in keys_of(one)))


def _forms_in(held: Any) -> Iterator[Form]:
    """The forms that a key can hold, alone or in a list or a group of names."""
    if isinstance(held, type) and issubclass(held, BaseModel):
        yield held
    for part in get_args(held):
        yield from _forms_in(part)


def _layers(held: Any) -> int:
    """How many steps lead from a key to a form in it: one for a list or a group of names."""
    inner = max((_layers(part) for part in get_args(held)), default=0)
    return inner + (get_origin(held) in {tuple, list, dict})


def _of_channel(way: str, key: str) -> str:
    """The way with the name of the channel in which such a key mostly stands."""
    name = "urgent" if key in {"alone", "needs_reason", "in_person"} else "remote"
    return way.replace("channels.", f"channels.{name}.", 1)


@lru_cache(maxsize=16)
def places_of(form: Form) -> Mapping[str, tuple[str, ...]]:
    """By key: where it can be used in a form, the shortest ways first; no place where there are too many to tell."""
    found: dict[str, list[str]] = {}
    met, waiting = {form}, [("", form)]
    while waiting:
        way, one = waiting.pop(0)
        for key, held in keys_of(one).items():
            found.setdefault(key, []).append(f"{_of_channel(way, key)}{key}")
            for inner in _forms_in(held):
                if inner not in met:
                    met.add(inner)
                    waiting.append((f"{way}{key}.", inner))
    return {key: tuple(ways) for key, ways in found.items() if len(ways) <= MAX_PLACES}
