"""Describe a problem in a terms or cases file: what is wrong, where it is, and what was probably meant."""

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import groupby
from typing import Any, get_args, get_origin

from pydantic import BaseModel, ValidationError

Path = tuple[str | int, ...]

MAX_PROBLEMS = 50
"""The most problems reported at once. The rest are reported after these are fixed."""

MAX_KEYS = 20
"""If more keys than this are valid, only the closest match is suggested."""

_MAX_QUOTE_LENGTH = 60

_UNITS = frozenset({"hours", "working", "days", "weeks", "months", "years"})
_KEY_STEP = "[key]"
"""The last step of a pydantic error path when the error is about a key and not its value."""
_TYPE_STEP = re.compile(r"(?:constrained-)?(?:int|str)|[\w-]+\[.+\]")
"""The last step of a pydantic error path when it names one type in a union, such as `literal['declined']`."""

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
_ID_MESSAGE = "must be lower-case letters, digits and hyphens"
_EXAMPLES = ("top-field-2", "2/3", "09:30", "12-24", "cy")
_QUOTED = re.compile(r"'([^']*)'")
_VALUE_ERROR_PREFIX = "Value error, "

Form = type[BaseModel]
MAX_PLACES = 3


@dataclass(frozen=True, slots=True)
class Problem:
    """A problem in a document: its path, a message, the offending value, and the value that was probably meant."""

    path: Path
    message: str
    value: str = ""
    near: str = ""
    names_file: bool = False
    """The value is a file's path, which is quoted in full."""

    def __str__(self) -> str:
        """Return the problem as one line, without the file name and line number, which only the file reader knows."""
        where = self.where
        if self.message == MISSING and where:
            return f"{where} {MISSING}"
        value = f" ({self._quoted!r})" if self.value else ""
        near = f"; did you mean {self.near!r}?" if self.near else ""
        return f"{where}: {self.message}{value}{near}" if where else f"{self.message}{value}{near}"

    @property
    def _quoted(self) -> str:
        return self.value if self.names_file else _truncate(self.value)

    @property
    def where(self) -> str:
        """The path in dotted form, such as `seats.3.office`."""
        return ".".join(_truncate(str(step)) for step in self.path)

    def facts(self, line: int = 0) -> dict[str, str | int]:
        """Return the arguments for a translated message about the problem. `line` is its line number, or 0."""
        arguments = {"message": self.message, "where": self.where, "value": self._quoted, "near": self.near}
        return {**arguments, "line": line, "problem": str(self)}


def _truncate(word: str) -> str:
    """Shorten a long value for quoting in a message."""
    return word if len(word) <= _MAX_QUOTE_LENGTH else word[:_MAX_QUOTE_LENGTH] + "…"


def near(word: object, known: Iterable[str]) -> str:
    """Return the known word that is closest to `word`, or "" if none is close."""
    matches = difflib.get_close_matches(str(word).lower(), list(known), n=1)
    return matches[0] if matches else ""


def shown(value: object) -> str:
    """Format a value for quoting in a message. Return "" unless it is a string, an integer or a boolean."""
    if isinstance(value, bool):
        return str(value).lower()
    return str(value)[:_MAX_QUOTE_LENGTH] if isinstance(value, str | int) else ""


def problems_of(error: ValidationError, form: type[BaseModel]) -> tuple[Problem, ...]:
    """Convert a pydantic error, raised by validating against the model `form`, to problems in plain words."""
    errors = error.errors(include_url=False)[:MAX_PROBLEMS]
    parent_paths = {tuple(detail["loc"][:end]) for detail in errors for end in range(len(detail["loc"]))}
    # pydantic also reports a list as empty when every entry in it is invalid.
    details = [detail for detail in errors if detail["type"] != "too_short" or tuple(detail["loc"]) not in parent_paths]
    groups = (list(group) for _, group in groupby(details, key=_identify_value))
    return tuple(problem for group in groups for problem in _convert_errors(group, form))


def _identify_value(detail: Any) -> tuple[Path, bool]:
    """Return the path of an error's value, and whether the error is about one of several types that it may have."""
    path = tuple(detail["loc"])
    is_alternative = bool(path) and _TYPE_STEP.fullmatch(str(path[-1])) is not None
    return (path[:-1] if is_alternative else path), is_alternative


def _convert_errors(details: list[Any], form: type[BaseModel]) -> list[Problem]:
    """Convert the errors on one value. pydantic gives one for each type that it may have, which are one problem."""
    path, is_alternative = _identify_value(details[0])
    if not is_alternative or len(details) == 1:
        return [_convert_error(detail, form) for detail in details]
    if not all(map(_list_allowed, details)):
        return [replace(_convert_error(details[0], form), path=path)]
    value, allowed = details[0].get("input"), [word for detail in details for word in _list_allowed(detail)]
    return [Problem(path, "must be one of: " + ", ".join(allowed), shown(value), near(value, allowed))]


def _list_allowed(detail: Any) -> list[str]:
    is_choice = detail["type"] in {"literal_error", "enum"}
    return _QUOTED.findall(str(detail.get("ctx", {}).get("expected", ""))) if is_choice else []


def _find_near_key(key: str, valid_keys: Iterable[str]) -> str:
    """Return the closest valid key that keeps the unit of time, because the same number in another unit is wrong."""
    key = key.replace("business", "working")
    units = _UNITS.intersection(key.split("_"))
    return near(key, (valid for valid in valid_keys if units.issubset(valid.split("_"))))


def _describe_unknown_key(path: Path, form: type[BaseModel]) -> Problem:
    """Describe an unknown key, with the valid keys and either the closest match or where the key belongs."""
    key, valid_keys = str(path[-1]), keys_at(form, path[:-1])
    if " " in key:
        return Problem(path, "cannot be used here: put quotes around text that contains a comma or colon")
    key_list, closest, elsewhere = (
        ", ".join(valid_keys),
        _find_near_key(key, valid_keys),
        ", ".join(places_of(form).get(key, ())),
    )
    if elsewhere and not closest:
        return Problem(path, f"cannot be used here, but as {elsewhere}; use one of: {key_list}")
    if closest and len(valid_keys) > MAX_KEYS:
        return Problem(path, f"cannot be used here (did you mean '{closest}'?)")
    if closest:
        return Problem(path, f"cannot be used here (did you mean '{closest}'?); use one of: {key_list}")
    return Problem(path, f"cannot be used here; use one of: {key_list}")


def _convert_error(detail: Any, form: type[BaseModel]) -> Problem:
    path: Path = tuple(step for step in detail["loc"] if step != _KEY_STEP)
    kind = detail["type"]
    value = detail.get("input")
    if kind == "extra_forbidden":
        return _describe_unknown_key(path, form)
    if kind in {"literal_error", "enum"}:
        allowed = _list_allowed(detail)
        return Problem(path, "must be one of: " + ", ".join(allowed), shown(value), near(value, allowed))
    if kind == "missing":
        return Problem(path, _WORDS[kind], "", "")
    if kind == "model_type" and (keys := keys_at(form, path)):
        return Problem(path, "must have some of these keys: " + ", ".join(keys), shown(value), "")
    if kind in {"list_type", "tuple_type"} and shown(value):
        return Problem(path, f"must be written like [{shown(value)}]")
    message = str(detail["msg"]).removeprefix(_VALUE_ERROR_PREFIX)
    return Problem(
        path,
        _describe_range(kind, detail) or _describe_mismatch(kind, detail) or _WORDS.get(kind, message),
        shown(value),
        "",
    )


def _describe_mismatch(kind: str, detail: Any) -> str:
    """Return the message for a pattern mismatch, or "" for any other kind of error."""
    if kind != "string_pattern_mismatch":
        return ""
    example = next((word for word in _EXAMPLES if re.search(detail["ctx"]["pattern"], word)), _EXAMPLES[0])
    return _ID_MESSAGE if example == _EXAMPLES[0] else f"must be written like {example}"


def _describe_range(kind: str, detail: Any) -> str:
    """Return the message for a number that is out of range, or "" for any other kind of error."""
    limits = detail.get("ctx", {})
    if kind == "greater_than_equal":
        return f"must be at least {limits['ge']}"
    return f"must be at most {limits['le']}" if kind == "less_than_equal" else ""


def keys_of(form: Form) -> Mapping[str, Any]:
    """Map each key of a model, as it is written in the file, to its type annotation."""
    return {field.alias or name: field.annotation for name, field in form.model_fields.items()}


def keys_at(form: Form, path: tuple[str | int, ...]) -> tuple[str, ...]:
    """Return the keys that are valid at a path within the model `form`."""
    models, levels = [form], 0
    for step in path:
        if levels:
            levels -= 1
            continue
        annotation = next((keys[str(step)] for model in models if str(step) in (keys := keys_of(model))), None)
        models, levels = list(_list_models(annotation)), _count_levels(annotation)
    return tuple(dict.fromkeys(key for model in models for key in keys_of(model)))


def _list_models(annotation: Any) -> Iterator[Form]:
    """Yield the models in a type annotation, including those inside lists and mappings."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for part in get_args(annotation):
        yield from _list_models(part)


def _count_levels(annotation: Any) -> int:
    """Return how many list or mapping levels lie between a key with this annotation and its model."""
    inner = max((_count_levels(part) for part in get_args(annotation)), default=0)
    return inner + (get_origin(annotation) in {tuple, list, dict})


def _add_channel_name(path: str, key: str) -> str:
    """Insert into a dotted path the name of the channel under which this key is usually written."""
    name = "urgent" if key in {"alone", "needs_reason", "in_person"} else "remote"
    return path.replace("channels.", f"channels.{name}.", 1)


@lru_cache(maxsize=16)
def places_of(form: Form) -> Mapping[str, tuple[str, ...]]:
    """Map each key to the dotted paths at which it is valid in a model, shortest first.

    Keys that are valid in more than `MAX_PLACES` places are left out.
    """
    paths_by_key: dict[str, list[str]] = {}
    visited, waiting = {form}, [("", form)]
    while waiting:
        prefix, model = waiting.pop(0)
        for key, annotation in keys_of(model).items():
            paths_by_key.setdefault(key, []).append(f"{_add_channel_name(prefix, key)}{key}")
            for inner in _list_models(annotation):
                if inner not in visited:
                    visited.add(inner)
                    waiting.append((f"{prefix}{key}.", inner))
    return {key: tuple(paths) for key, paths in paths_by_key.items() if len(paths) <= MAX_PLACES}
