"""The metadata, constraint naming convention and column helpers that all tables share."""

from __future__ import annotations

from typing import Any, ClassVar, cast

from sqlalchemy import (
    Boolean,
    CheckConstraint,
    Column,
    ForeignKeyConstraint,
    Index,
    MetaData,
    Table,
    false,
    inspect,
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


class Row(SQLModel):
    """The base class of all tables. Rows never leave storage: other packages see only `storage.facts`."""

    metadata: ClassVar[MetaData] = METADATA


def table_of(row: Any) -> Table:
    """Return the SQLAlchemy Core table that a row class declares."""
    return cast("Table", inspect(row).local_table)


def column(kind: Any, *, nullable: bool = False, primary_key: bool = False) -> Any:
    """Declare a field with an explicit SQLAlchemy column type."""
    return Field(sa_column=Column(kind, nullable=nullable, primary_key=primary_key))


def flag(*, default: bool) -> Any:
    """Declare a boolean field with a server default, which rows older than the column receive."""
    return Field(
        default=default, sa_column=Column(Boolean, nullable=False, server_default=true() if default else false())
    )


def number() -> Any:
    """Declare an auto-incrementing primary key, which gives the order of insertion."""
    return Field(default=None, sa_column=Column(Number, primary_key=True, autoincrement=True))


def owned(table: str, *columns: str) -> ForeignKeyConstraint:
    """Declare a foreign key within one workspace, from `team` and the given column to a table's `team` and `id`."""
    return ForeignKeyConstraint(("team", *columns), (f"{table}.team", f"{table}.id"))


def holds(name: str, condition: str) -> CheckConstraint:
    """Declare a named check constraint."""
    return CheckConstraint(condition, name=name)


def where(condition: str, name: str, *columns: str, unique: bool = False) -> Index:
    """Declare a partial index, for both SQLite and PostgreSQL, on the rows that match a condition."""
    return Index(name, *columns, unique=unique, sqlite_where=text(condition), postgresql_where=text(condition))
