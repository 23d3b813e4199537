"""The base classes of stored rows, and the helpers that declare their columns and constraints."""

import dataclasses
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from operator import itemgetter
from typing import Any, ClassVar, Self, cast, dataclass_transform

from pydantic import BaseModel
from pydantic_core import PydanticUndefined
from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    MetaData,
    Select,
    Table,
    bindparam,
    false,
    inspect,
    select,
    text,
    true,
)
from sqlmodel import Field, SQLModel

from storage.columns import Number

METADATA = MetaData(
    naming_convention={
        "ix": "ix_%(table_name)s_%(column_0_N_name)s",
        "uq": "uq_%(table_name)s_%(column_0_N_name)s",
        "ck": "ck_%(table_name)s_%(constraint_name)s",
        "fk": "fk_%(table_name)s_%(column_0_N_name)s",
        "pk": "pk_%(table_name)s",
    }
)
EMPTY = text("''")
"""The `server_default` for an empty string, in the form that Alembic can compare."""


def column(
    kind: Any,
    *,
    default: Any = PydanticUndefined,
    default_factory: Callable[[], Any] | None = None,
    server_default: Any = None,
    **options: Any,
) -> Any:
    """Declare a field with an explicit column type. Rows that are older than the column get its `server_default`."""
    return Field(
        default,
        default_factory=default_factory,
        sa_type=kind,
        sa_column_kwargs={"default": None, "server_default": server_default},  # An insert may leave the column out.
        **options,
    )


def flag(*, default: bool) -> Any:
    """Declare a boolean field whose default also applies to rows that are older than the column."""
    return column(Boolean, default=default, server_default=true() if default else false())


def owned(table: str, *columns: str) -> ForeignKeyConstraint:
    """Declare a foreign key within one workspace, from `team` and the given column to a table's `team` and `id`."""
    return ForeignKeyConstraint(("team", *columns), (f"{table}.team", f"{table}.id"))


def holds(name: str, condition: str) -> CheckConstraint:
    """Declare a named check constraint."""
    return CheckConstraint(condition, name=name)


def where(condition: str, name: str, *columns: str, unique: bool = False) -> Index:
    """Declare a partial index, for both SQLite and PostgreSQL, on the rows that match a condition."""
    return Index(name, *columns, unique=unique, sqlite_where=text(condition), postgresql_where=text(condition))


@dataclass_transform(kw_only_default=True, frozen_default=True, field_specifiers=(Field, column, flag))
class Row(SQLModel, frozen=True):  # type: ignore[misc]  # mypy reads only this keyword, and SQLModel only the config
    """The base class of all tables. A table class is never instantiated."""

    metadata: ClassVar[MetaData] = METADATA
    model_config = {"frozen": True, "defer_build": True}  # Building every validator would slow each start.


class Numbered(Row):
    """Gives a table an auto-incrementing primary key, which records the order of insertion."""

    number: int | None = Field(default=None, primary_key=True, sa_type=cast("Any", Number))


class Fact(Row):
    """The base class of the data models that services receive. Each has one `table=True` subclass beside it.

    A fact is frozen and hashable. Its values are not validated, because that would turn a `Title` into a plain string.
    Type checkers take every SQLModel for a dataclass, so `dataclasses.replace`, `fields` and `asdict` accept a fact.
    """

    id_field: ClassVar[str] = "id"
    """The field that identifies a row within its workspace."""
    order_by: ClassVar[tuple[str, ...]] = ()
    """The columns by which `tx.all` sorts. Without them, only a named query can list the rows."""
    has_own_methods: ClassVar[bool] = False
    """Whether reading or writing a row involves more than the row, so that `tx.get`, `add` and `update` refuse it."""
    uncompared: ClassVar[tuple[str, ...]] = ()
    """The fields that equality ignores."""
    field_names: ClassVar[tuple[str, ...]]
    __shape__: ClassVar[_Shape]

    @classmethod
    def __pydantic_init_subclass__(cls, **kwargs: Any) -> None:
        if cls.__annotations__:  # Most table classes add no field.
            cls.field_names = tuple(cls.model_fields)
            cls.__shape__ = _Shape(cls)
            cls.__dataclass_fields__ = _describe_as_dataclass(cls)

    def __init__(self, /, **values: Any) -> None:
        shape = self.__shape__
        if not shape.required <= values.keys() <= shape.names:
            wrong = (shape.required - values.keys()) | (values.keys() - shape.names)
            raise TypeError(f"{type(self).__name__} has missing or unknown fields: {', '.join(sorted(wrong))}")
        made = {name: make() for name, make in shape.factories if name not in values}
        _fill(self, {**shape.defaults, **made, **values}, shape.names)

    # Otherwise pydantic would pass raw JSON values to `__init__` when it reads a service's stored result.
    __init__.__pydantic_base_init__ = True  # type: ignore[attr-defined]  # as on pydantic's RootModel

    @classmethod
    def from_row(cls, row: Sequence[Any]) -> Self:
        """Build a fact from a row of `select`. It is several times quicker than `model_construct`."""
        fact = object.__new__(cls)
        _fill(fact, dict(zip(cls.field_names, row, strict=False)), cls.__shape__.names)
        return fact

    @classmethod
    def select(cls) -> Select[Any]:
        """Build a query for one workspace's rows. It has the bind parameter `team`."""
        return select(*columns_of(cls)).where(table_of(cls).c.team == bindparam("team"))

    @classmethod
    def select_by_id(cls) -> Select[Any]:
        """Build a query for the row whose `id_field` is the bind parameter `by`."""
        return cls.select().where(table_of(cls).c[cls.id_field] == bindparam("by"))

    def model_copy(self, *, update: Mapping[str, Any] | None = None, deep: bool = False) -> Self:
        """Copy the fact, but refuse a misspelt field, which pydantic would accept."""
        return type(self)(**{**vars(super().model_copy(deep=deep)), **(update or {})})

    def __eq__(self, other: object) -> bool:
        if type(other) is not type(self):
            return NotImplemented
        compared = self.__shape__.compared
        return self is other or compared(self.__dict__) == compared(other.__dict__)

    def __hash__(self) -> int:
        return hash(self.__shape__.compared(self.__dict__))


class _Shape:
    """What building and comparing one class of fact needs, worked out once."""

    def __init__(self, model: type[Fact]) -> None:
        fields = model.model_fields
        self.names = set(fields)
        self.required = {name for name, field in fields.items() if field.is_required()}
        self.defaults = {name: field.default for name, field in fields.items()}
        self.factories: list[tuple[str, Any]] = [
            (name, field.default_factory) for name, field in fields.items() if field.default_factory
        ]
        self.compared: Callable[[dict[str, Any]], object] = itemgetter(
            *(name for name in fields if name not in model.uncompared)
        )


_set_values, _set_names, _set_extra, _set_private = (
    vars(BaseModel)[slot].__set__
    for slot in ("__dict__", "__pydantic_fields_set__", "__pydantic_extra__", "__pydantic_private__")
)


def _fill(fact: Fact, values: dict[str, Any], names: set[str]) -> None:
    """Set the four attributes that every pydantic model has, as `model_construct` does."""
    _set_values(fact, values)
    _set_names(fact, names)
    _set_extra(fact, None)
    _set_private(fact, None)


def _describe_as_dataclass(model: type[Fact]) -> dict[str, dataclasses.Field[Any]]:
    specs = []
    for name, field in model.model_fields.items():
        default: dict[str, Any] = {}
        if field.default_factory:
            default["default_factory"] = field.default_factory
        elif not field.is_required():
            default["default"] = field.default
        specs.append((name, field.annotation, dataclasses.field(**default)))
    described = dataclasses.make_dataclass(model.__name__, specs, kw_only=True, init=False, repr=False, eq=False)
    return {field.name: field for field in dataclasses.fields(described)}


@cache
def table_of(model: type[Row]) -> Table:
    """Return the SQLAlchemy Core table of a table class, or of the fact that it extends."""
    if Fact in model.__bases__:
        (model,) = (table for table in model.__subclasses__() if hasattr(table, "__table__"))
    return cast("Table", cast("Any", inspect(model)).local_table)


def columns_of(model: type[Fact]) -> tuple[Column[Any], ...]:
    """Return the columns of a fact's fields, in the order that `from_row` expects."""
    return tuple(table_of(model).c[name] for name in model.field_names)
