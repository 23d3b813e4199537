"""Knows which keys can be used at a place of a form, and where else a key belongs."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any, get_args, get_origin

from pydantic import BaseModel

Form = type[BaseModel]
MAX_PLACES = 3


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
