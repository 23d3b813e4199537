"""The inbox makes requests idempotent: it stores each result, and a duplicate request gets the stored one."""

import time
from dataclasses import dataclass
from functools import cache
from typing import Any

from pydantic import TypeAdapter
from sqlalchemy import bindparam, delete, insert, select

from bot.rules.facts.findings import Refusal
from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts import Act

REJECTIONS = ("Refusal", "FieldErrors")
"""The result classes which mean that the request was rejected and had no effect."""
_table = t.table_of(t.Inbox)
_RESULT_CLASSES: dict[str, type] = {}

_FIND = select(_table.c.answer_type, _table.c.answer).where(
    _table.c.team == bindparam("team"), _table.c.request == bindparam("request")
)
_DELETE = delete(_table).where(_table.c.team == bindparam("by_team"), _table.c.request == bindparam("by_request"))
_INSERT = insert(_table).values({c.name: bindparam(c.name) for c in _table.c})


@dataclass(frozen=True, slots=True)
class StoredResult:
    """The stored result of an earlier request. `recorded` is False if that request was rejected."""

    value: Any
    recorded: bool = True


def service_result[C](cls: type[C]) -> type[C]:
    """Register a frozen dataclass as a service result that the inbox can store.

    The class name is stored with each result, so never rename the class. The types that its annotations name
    must be imported at run time, not only under `TYPE_CHECKING`.
    """
    registered = _RESULT_CLASSES.get(cls.__name__, cls)
    if (registered.__module__, registered.__qualname__) != (cls.__module__, cls.__qualname__):
        raise TypeError(f"two answers are called {cls.__name__}")
    _RESULT_CLASSES[cls.__name__] = cls
    return cls


service_result(Refusal)


def find_result(link: DbConnection, act: Act) -> StoredResult | None:
    """Return the stored result if this tenant has made the request before."""
    if not act.request:
        return None
    row = link.row(_FIND, team=act.team, request=act.request)
    if row is None:
        return None
    name, answer = row
    value = None if name == "None" else _build_adapter(_RESULT_CLASSES[name]).validate_json(answer)
    return StoredResult(value, recorded=name not in REJECTIONS)


def delete_result(link: DbConnection, act: Act) -> None:
    """Delete the stored result, so that the request is treated as new."""
    link.change(_DELETE, by_team=act.team, by_request=act.request)


def store_result(link: DbConnection, act: Act, answer: Any) -> None:
    """Store the result of a request. Raises TypeError if its class is not registered."""
    if not act.request:
        return
    name, payload = _serialise(answer)
    row = {"request": act.request, "person": act.person, "via": act.via, "answer_type": name, "answer": payload}
    link.change(_INSERT, team=act.team, day=today(), **row)


def today() -> int:
    """Return the days since 1970 by the host's clock, which is good enough because only clean-up uses it."""
    return int(time.time()) // 86_400


def _serialise(answer: Any) -> tuple[str, str]:
    if answer is None:
        return "None", "null"
    name = type(answer).__name__
    if _RESULT_CLASSES.get(name) is not type(answer):
        raise TypeError(f"{name} cannot be stored in the inbox: decorate it with @service_result")
    return name, _build_adapter(_RESULT_CLASSES[name]).dump_json(answer).decode()


@cache
def _build_adapter(cls: type) -> TypeAdapter[Any]:
    """Build an adapter on first use, because building all of them would slow every start."""
    return TypeAdapter(cls)
