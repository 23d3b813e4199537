"""Exports an audit log for an auditor: its exact bytes, and the texts and terms that its hashes refer to."""

from collections.abc import Iterable, Iterator

from sqlalchemy import bindparam, literal_column, select

from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.facts.acts import AuditEvent
from storage.facts.base import table_of
from storage.proof.checkpoints import CheckpointQueries

AT_A_TIME = 2000
_e, _texts, _terms = table_of(AuditEvent).c, table_of(t.Texts), table_of(t.Terms)
_SELECT_EVENTS = (
    select(_e.seq, _e.type, _e.decision, _e.bytes)
    .where(_e.team == bindparam("team"), _e.origin == bindparam("origin"), _e.seq >= bindparam("start"))
    .order_by(_e.seq)
    .limit(literal_column(str(AT_A_TIME)))
)
_SELECT_TEXTS = (
    select(_texts.c.commitment, _texts.c.salt, _texts.c.words)
    .where(_texts.c.team == bindparam("team"), among(_texts.c.commitment))
    .order_by(_texts.c.commitment)
)
_SELECT_TERMS = select(_terms.c.words).where(_terms.c.team == bindparam("team"), _terms.c.sha == bindparam("sha"))


class LogExportQueries(CheckpointQueries):
    """Transaction methods that export an audit log exactly as it was written, a page at a time."""

    def written(self, body: str) -> Iterator[tuple[str, str | None, bytes]]:
        """Yield the type, decision and exact bytes of each event in a body's log, in order."""
        start, origin = 0, self.origin(body)
        while rows := self._link.rows(_SELECT_EVENTS, team=self.team, origin=origin, start=start):
            yield from ((kind, decision, bytes(written)) for _, kind, decision, written in rows)
            start = rows[-1][0] + 1

    def texts_behind(self, commitments: Iterable[str]) -> Iterator[tuple[str, str, str]]:
        """Yield `(commitment, salt, text)` for each of these commitments whose text has not been erased."""
        unique = list(dict.fromkeys(commitments))
        for start in range(0, len(unique), AT_A_TIME):
            batch = unique[start : start + AT_A_TIME]
            yield from (
                (mark, salt, words)
                for mark, salt, words in self._link.rows(_SELECT_TEXTS, team=self.team, alike=listed(batch))
            )

    def terms_as_written(self, sha: str) -> str:
        """Return the exact text of the terms with this hash. Raises LookupError if there are none."""
        row = self._link.row(_SELECT_TERMS, team=self.team, sha=sha)
        if row is None:
            raise LookupError(f"no terms {sha} in this workspace")
        return str(row[0])
