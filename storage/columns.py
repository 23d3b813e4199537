"""Column types for timestamps, enums and small JSON documents that behave the same on SQLite and PostgreSQL."""

import json
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from enum import StrEnum
from functools import cached_property, lru_cache
from operator import methodcaller
from types import UnionType
from typing import Any, cast

from pydantic import TypeAdapter
from sqlalchemy import BigInteger, DateTime, Dialect, Integer, String, Text
from sqlalchemy.types import TypeDecorator, TypeEngine

from bot.rules.terms.titles import Title
from storage.canonical import canonical

Number = BigInteger().with_variant(Integer(), "sqlite")
"""The type of an auto-incrementing column, which gives the order of insertion."""
_TO_UTC = methodcaller("astimezone", UTC)


@lru_cache(maxsize=256)
def _format_utc(value: datetime) -> str:
    return value.astimezone(UTC).isoformat(timespec="microseconds")


class Instant(TypeDecorator[datetime]):
    """An aware datetime, to the microsecond.

    PostgreSQL stores a `timestamptz`. SQLite stores fixed-width UTC text, which sorts chronologically.
    """

    impl = String
    cache_ok = True

    def load_dialect_impl(self, dialect: Dialect) -> TypeEngine[Any]:
        if dialect.name == "postgresql":
            return dialect.type_descriptor(DateTime(timezone=True))
        return dialect.type_descriptor(String(32))

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> Any:
        if value is None:
            return None
        if value.tzinfo is None:
            raise ValueError(f"a moment needs its zone: {value!r}")
        return value if dialect.name == "postgresql" else _format_utc(value)

    def process_result_value(self, value: Any, dialect: Dialect) -> datetime | None:
        if value is None:
            return None
        return self.reader(dialect)(value)

    def reader(self, dialect: Dialect) -> Callable[[Any], datetime]:
        """Return a converter for non-NULL values that skips SQLAlchemy's wrapper. One page can read thousands."""
        return _TO_UTC if dialect.name == "postgresql" else datetime.fromisoformat


class Words(TypeDecorator[StrEnum]):
    """A `StrEnum`, stored as its value."""

    impl = String
    cache_ok = True

    def __init__(self, listed: type[StrEnum]) -> None:
        super().__init__(20)
        self.listed = listed
        self.known = {word.value: word for word in listed}

    def process_bind_param(self, value: StrEnum | None, dialect: Dialect) -> str | None:  # noqa: ARG002 - SQLAlchemy's signature
        if value is None or type(value) is self.listed:
            return value and value.value
        return self.listed(value).value

    def process_result_value(self, value: str | None, dialect: Dialect) -> StrEnum | None:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else self.known[value]

    def reader(self, _dialect: Dialect) -> Callable[[Any], StrEnum]:
        """Return a converter for non-NULL values, like `Instant.reader`."""
        return self.known.__getitem__


class Document(TypeDecorator[Mapping[str, object]]):
    """A small mapping, stored as canonical JSON."""

    impl = Text
    cache_ok = True

    def process_bind_param(self, value: Mapping[str, object] | None, dialect: Dialect) -> str | None:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else canonical(value).decode()

    def process_result_value(self, value: str | None, dialect: Dialect) -> Mapping[str, object] | None:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else json.loads(value)


class Told(Document):
    """The data that an outbox message is rendered from. Each `Title` in it keeps its translations."""

    cache_ok = True

    def process_bind_param(self, value: Mapping[str, object] | None, dialect: Dialect) -> str | None:
        return super().process_bind_param(
            value and {name: _encode_titles(item) for name, item in value.items()}, dialect
        )

    def process_result_value(self, value: str | None, dialect: Dialect) -> Mapping[str, object] | None:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else json.loads(value, object_hook=_decode_title)


_TITLE_KEY = "$title"


def _encode_titles(value: object) -> object:
    if isinstance(value, Title):
        return {**value.elsewhere, _TITLE_KEY: value}
    if isinstance(value, Mapping):
        return {name: _encode_titles(item) for name, item in value.items()}
    return [_encode_titles(item) for item in value] if isinstance(value, list | tuple) else value


def _decode_title(mapping: dict[str, Any]) -> object:
    title = mapping.pop(_TITLE_KEY, None)
    return mapping if title is None else Title(title, mapping)


class Kept(TypeDecorator[Any]):
    """A frozen dataclass, or one of a union of them, stored as JSON."""

    impl = Text
    cache_ok = True

    def __init__(self, cls: type[Any] | UnionType) -> None:
        super().__init__()
        self.cls = cls

    @cached_property
    def adapter(self) -> TypeAdapter[Any]:
        return TypeAdapter(cast("Any", self.cls))

    def process_bind_param(self, value: Any, dialect: Dialect) -> str | None:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else self.adapter.dump_json(value).decode()

    def process_result_value(self, value: str | None, dialect: Dialect) -> Any:  # noqa: ARG002 - SQLAlchemy's signature
        return None if value is None else self.adapter.validate_json(value)
