"""One act in one workspace: everything asked or written through it belongs to that workspace and to nobody else."""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterable
from datetime import datetime
from functools import partial
from hashlib import sha256
from typing import Any, TypeVar

from sqlalchemy import bindparam, select

from bot.rules.terms.titles import Title
from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Prepared
from storage.facts import Act
from storage.queries.row_mapper import RowMapper

F = TypeVar("F")
_CROCKFORD = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ" * 8
"""For each byte a letter that nobody misreads; every letter is as likely."""


_words = t.table_of(t.Translations)
_TRANSLATE = Prepared(
    lambda insert: (
        insert(_words)
        .values({c.name: bindparam(c.name) for c in _words.c})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "id"])
    )
)
_TRANSLATED = Prepared(
    select(_words.c.id, _words.c.words).where(_words.c.team == bindparam("team"), among(_words.c.id))
)


def _letters(count: int) -> str:
    return secrets.token_bytes(count).translate(_CROCKFORD).decode()


class TransactionScope:
    """What every part of a transaction stands on: the team, the act, the wire and the clock."""

    def __init__(
        self, link: DbConnection, act: Act, clock: Callable[[DbConnection], datetime], *, writing: bool = True
    ) -> None:
        self.act = act
        self.team = act.team
        self._link = link
        self._clock = clock
        self._writing = writing
        self._asked: datetime | None = None

    def now(self) -> datetime:
        """The database's time (UTC), with the rehearsal's offset. Ask after locking: before, it may be out of date.

        Who only reads sees everything as it is at one moment.
        """
        if self._writing or self._asked is None:
            self._asked = self._clock(self._link)
        return self._asked

    def together(self, kind: str, ids: Iterable[str]) -> None:
        """Say of which things of a kind (`bodies`, `decisions`, `meetings`, `people`) the same will be asked.

        What is read of one of them is then read of all by one statement.
        """
        self._link.together(kind, ids)

    def at_once(self, of: Iterable[str], *questions: Callable[[str], object]) -> None:
        """Say what will be asked of things that are read `together`: a server gets all of it on one trip."""
        if (first := next(iter(of), None)) is not None:
            self._link.at_once(partial(question, first) for question in questions)

    def new_id(self) -> str:
        """An opaque identity: ten characters that nobody misreads."""
        return _letters(10)

    def new_ballot_ref(self) -> str:
        """A reference that a voter can read out: `7Q3F-2K`."""
        drawn = _letters(6)
        return f"{drawn[:4]}-{drawn[4:]}"

    def _one(self, shelf: RowMapper[F], statement: Prepared, **values: Any) -> F | None:
        return shelf.one(self._link, statement, team=self.team, **values)

    def _all(self, shelf: RowMapper[F], statement: Prepared, **values: Any) -> tuple[F, ...]:
        return shelf.all(self._link, statement, team=self.team, **values)

    def _find(self, shelf: RowMapper[F], by: str) -> F | None:
        return shelf.one(self._link, shelf.find, team=self.team, by=by)

    def _add(self, shelf: RowMapper[F], fact: Any) -> None:
        self._own(fact.team)
        shelf.add(self._link, fact)

    def _own(self, team: str) -> None:
        if team != self.team:
            raise ValueError(f"a fact of workspace {team} in a transaction of {self.team}")

    def _translate(self, words: str) -> dict[str, str]:
        """Keep what words know of themselves in other languages; by language the id under which that is found."""
        if not isinstance(words, Title):
            return {}
        source, kept = sha256(words.encode()).hexdigest(), {}
        for language, said in words.elsewhere.items():
            kept[language] = sha256(f"{source} {language} {said}".encode()).hexdigest()
            named = {"id": kept[language], "source": source, "language": language, "words": said}
            self._link.change(_TRANSLATE, team=self.team, **named)
        return kept

    def _translations(self, ids: Iterable[str]) -> dict[str, str]:
        """What stands under these ids."""
        asked = set(ids)
        return dict(self._link.rows(_TRANSLATED, team=self.team, alike=listed(asked))) if asked else {}
