"""What an auditor is given of a log: its exact bytes, and the words and terms for which its marks stand."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from sqlalchemy import bindparam, literal_column, select

from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import Prepared
from storage.proof.checkpoints import CheckpointQueries
from storage.queries.log import EVENTS

AT_A_TIME = 2000
_e, _texts, _terms = EVENTS.table.c, t.table_of(t.Texts), t.table_of(t.Terms)
_WRITTEN = Prepared(
    select(_e.seq, _e.type, _e.decision, _e.bytes)
    .where(_e.team == bindparam("team"), _e.origin == bindparam("origin"), _e.seq >= bindparam("start"))
    .order_by(_e.seq)
    .limit(literal_column(str(AT_A_TIME)))
)
_KEPT = Prepared(
    select(_texts.c.commitment, _texts.c.salt, _texts.c.words)
    .where(_texts.c.team == bindparam("team"), among(_texts.c.commitment))
    .order_by(_texts.c.commitment)
)
_TERMS = Prepared(select(_terms.c.words).where(_terms.c.team == bindparam("team"), _terms.c.sha == bindparam("sha")))


class LogExportQueries(CheckpointQueries):
    """The part of a transaction that gives out a log as it was written, a piece at a time."""

    def written(self, body: str) -> Iterator[tuple[str, str | None, bytes]]:
        """Type, decision and exact bytes of each event, in the order of the log."""
        start, origin = 0, self.origin(body)
        while rows := self._link.rows(_WRITTEN, team=self.team, origin=origin, start=start):
            yield from ((kind, decision, bytes(written)) for _, kind, decision, written in rows)
            start = rows[-1][0] + 1

    def texts_behind(self, commitments: Iterable[str]) -> Iterator[tuple[str, str, str]]:
        """Commitment, salt and words of those that were not erased."""
        asked = list(dict.fromkeys(commitments))
        for start in range(0, len(asked), AT_A_TIME):
            some = asked[start : start + AT_A_TIME]
            yield from (
                (mark, salt, words) for mark, salt, words in self._link.rows(_KEPT, team=self.team, alike=listed(some))
            )

    def terms_as_written(self, sha: str) -> str:
        """The very words whose hash this is. LookupError: there are none."""
        row = self._link.row(_TERMS, team=self.team, sha=sha)
        if row is None:
            raise LookupError(f"no terms {sha} in this workspace")
        return str(row[0])
