"""The base class of the query mixins. It scopes every read and write to one tenant."""

import secrets
from collections.abc import Callable, Iterable
from datetime import datetime
from functools import cache, lru_cache, partial
from hashlib import sha256
from typing import Any, cast

from sqlalchemy import bindparam, insert, select, update

from bot.rules.terms.titles import Title
from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Sql, Upsert
from storage.facts import Act
from storage.facts.base import Fact, table_of

_CROCKFORD = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ" * 8
"""Maps a byte to Crockford's base 32, which has no look-alike characters. Each character is equally likely."""


_translations_table = table_of(t.Translations)
_ADD_TRANSLATION = Upsert(
    lambda insert: (
        insert(_translations_table)
        .values({c.name: bindparam(c.name) for c in _translations_table.c})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "id"])
    )
)
_FIND_TRANSLATIONS = select(_translations_table.c.id, _translations_table.c.words).where(
    _translations_table.c.team == bindparam("team"), among(_translations_table.c.id)
)


@cache
def build_find(model: type[Fact]) -> Sql:
    return model.select_by_id()


@cache
def build_insert(model: type[Fact]) -> Sql:
    return insert(table_of(model)).values({name: bindparam(name) for name in model.field_names}).inline()


@cache
def _build_list(model: type[Fact], names: tuple[str, ...]) -> Sql:
    if not model.order_by:
        raise TypeError(f"{model.__name__} has no order_by, so list it with a named query")
    _check_names(model, names)
    columns = table_of(model).c
    query = model.select().where(*(columns[name] == bindparam(name) for name in names))
    return query.order_by(*(columns[name] for name in model.order_by))


@lru_cache(maxsize=256)
def _build_update(model: type[Fact], names: tuple[str, ...]) -> Sql:
    _check_names(model, names)
    table = table_of(model)
    conditions = (table.c.team == bindparam("by_team"), table.c[model.id_field] == bindparam("by"))
    return update(table).where(*conditions).values({name: bindparam(name) for name in names})


def _check_names(model: type[Fact], names: Iterable[str]) -> None:
    if unknown := set(names) - set(model.field_names):
        raise AttributeError(f"{model.__name__} has no {', '.join(sorted(unknown))}")


def _check_is_plain[R: Fact](model: type[R]) -> type[R]:
    if model.has_own_methods:
        raise TypeError(f"{model.__name__} has its own methods on Transaction")
    return model


def update_row(link: DbConnection, model: type[Fact], team: str, by: str, changes: dict[str, Any]) -> None:
    """Update fields of one row. Raises LookupError if there is no such row, AttributeError for an unknown field."""
    if link.change(_build_update(model, tuple(sorted(changes))), by_team=team, by=by, **changes) != 1:
        raise LookupError(f"no {model.__name__} {by} in this workspace")


def _ask_each(question: Callable[[str], object], ids: Iterable[str]) -> None:
    for ident in ids:
        question(ident)


def _random_code(count: int) -> str:
    return secrets.token_bytes(count).translate(_CROCKFORD).decode()


class TransactionScope:
    """The state that all query mixins share: the tenant (`team`), the act, the connection and the clock."""

    def __init__(
        self,
        link: DbConnection,
        act: Act,
        clock: Callable[[DbConnection], datetime],
        *,
        writing: bool = True,
        shared: TransactionScope | None = None,
    ) -> None:
        self.act = act
        self.team = act.team
        self._link = link
        self._clock = clock
        self._writing = writing
        self._shared = shared
        """Where several people's queries share a read, the one that derives what they have in common, for no one."""
        self._asked: datetime | None = None if shared is None else shared.now()
        self._listed: dict[tuple[object, str], Any] = {}
        """What a batched read has already found, by its model or query and an ID."""

    def now(self) -> datetime:
        """Return the database's time in UTC, plus the demo's offset.

        Call this after taking locks, because waiting for one makes an earlier time stale. In a read-only transaction
        the time is fixed by the first call.
        """
        if self._writing or self._asked is None:
            self._asked = self._clock(self._link)
        return self._asked

    def get[R: Fact](self, model: type[R], ident: str) -> R | None:
        """Return this workspace's row with this ID, or None."""
        return self._find(_check_is_plain(model), ident)

    def all[R: Fact](self, model: type[R], /, **equal: object) -> tuple[R, ...]:
        """Return this workspace's rows whose fields have these values, in the model's `order_by`."""
        return self._all(model, _build_list(model, tuple(equal)), **equal)

    def add(self, fact: Fact) -> None:
        """Store a new row. Raises ValueError if it belongs to another workspace."""
        _check_is_plain(type(fact))
        self._add(fact)

    def update(self, model: type[Fact], ident: str, /, **changes: Any) -> None:
        """Change fields of one row. Raises LookupError if there is no such row, AttributeError for an unknown field."""
        self._update(_check_is_plain(model), ident, **changes)

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """Declare that the same queries will be run for each of these IDs, so that each is batched into one statement.

        `kind` is the table that the IDs refer to, such as `bodies`, `decisions`, `meetings` or `people`.
        """
        self._link.together(kind, ids)

    def at_once(self, of: Iterable[str], *questions: Callable[[str], object]) -> None:
        """Prefetch queries about IDs that were passed to `together`. On PostgreSQL they share one round trip.

        Every ID is tried, because an earlier batch may have answered a question for only some of them.
        """
        ids = tuple(of)
        self._link.at_once(partial(_ask_each, question, ids) for question in questions)

    def derive_once[S, F](self, derive: Callable[[Any, S], F], ident: str, source: S) -> F:
        """Return `derive(self, source)`. While reads are batched nothing can change, so the answer is remembered.

        `ident` is the source's ID, or the source itself. An altered copy of the source is derived again.
        The answer may go to several readers, so it must not depend on who asks.
        """
        if self._shared is not None:
            return self._shared.derive_once(derive, ident, source)
        if not self._link.remembers:
            return derive(self, source)
        known: tuple[S, F] | None = self._listed.get((derive, ident))
        if known is None or (known[0] is not source and source != ident):
            known = self._listed[derive, ident] = source, derive(self, source)
        return known[1]

    def new_id(self) -> str:
        """Return a random, opaque ID of ten characters."""
        return _random_code(10)

    def new_ballot_ref(self) -> str:
        """Return a reference that a voter can read out, such as `7Q3F-2K`."""
        code = _random_code(6)
        return f"{code[:4]}-{code[4:]}"

    def _one[R: Fact](self, model: type[R], statement: Sql, **values: Any) -> R | None:
        return self._link.fact(model, statement, team=self.team, **values)

    def _all[R: Fact](self, model: type[R], statement: Sql, **values: Any) -> tuple[R, ...]:
        return self._link.facts(model, statement, team=self.team, **values)

    def _find[R: Fact](self, model: type[R], by: str) -> R | None:
        if (model, by) in self._listed:
            return cast("R | None", self._listed[model, by])
        return self._one(model, build_find(model), by=by)

    def _remember[R: Fact](self, facts: tuple[R, ...]) -> tuple[R, ...]:
        """Return the facts. While reads are batched, `_find` then returns each of them without another query."""
        if self._link.remembers:
            for fact in facts:
                self._listed[type(fact), getattr(fact, fact.id_field)] = fact
        return facts

    def _add(self, fact: Fact) -> None:
        values = vars(fact)
        self._own(values["team"])
        self._link.run(build_insert(type(fact)), values)

    def _update(self, model: type[Fact], by: str, /, **changes: Any) -> None:
        update_row(self._link, model, self.team, by, changes)

    def _own(self, team: str) -> None:
        if team != self.team:
            raise ValueError(f"a fact of workspace {team} in a transaction of {self.team}")

    def _translate(self, words: str) -> dict[str, str]:
        """Store the translations of a `Title` and return their IDs by language. A plain string has none."""
        if not isinstance(words, Title):
            return {}
        source, ids = sha256(words.encode()).hexdigest(), {}
        for language, translation in words.elsewhere.items():
            ids[language] = sha256(f"{source} {language} {translation}".encode()).hexdigest()
            row = {"id": ids[language], "source": source, "language": language, "words": translation}
            self._link.change(_ADD_TRANSLATION, team=self.team, **row)
        return ids

    def _translations(self, ids: Iterable[str]) -> dict[str, str]:
        """Return the text of each translation, by ID."""
        unique_ids = set(ids)
        return dict(self._link.rows(_FIND_TRANSLATIONS, team=self.team, alike=listed(unique_ids))) if unique_ids else {}
