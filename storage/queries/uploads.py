"""Queries for uploaded papers."""

from sqlalchemy import bindparam, delete, select

from storage import tables as t
from storage.facts.base import table_of
from storage.facts.uploads import Upload, UploadFile
from storage.queries.scope import TransactionScope

_u, _i = table_of(Upload).c, table_of(t.IssuedFiles).c
_SELECT_UPLOADS = Upload.select().where(_u.body == bindparam("body")).order_by(_u.added_at, _u.id)
_DELETE = [
    delete(table).where(table.c.team == bindparam("by_team"), table.c.id == bindparam("by"))
    for table in (table_of(Upload), table_of(UploadFile))
]
_SELECT_HOLDERS = {
    table.name: (
        select(table.c.id, table.c.uploads).where(
            table.c.team == bindparam("team"), table.c.body == bindparam("body"), table.c.uploads.is_not(None)
        )
    )
    for table in (table_of(t.Decisions), table_of(t.Proposals))
}
_SELECT_LISTINGS = (
    select(_i.tree)
    .distinct()
    .where(
        _i.team == bindparam("team"),
        _i.body == bindparam("body"),
        _i.at >= bindparam("since"),
        (_i.document == "agenda") | (_i.document == "pack"),
    )
)


class UploadQueries(TransactionScope):
    def add_upload(self, upload: Upload, data: bytes) -> None:
        self._add(upload)
        self._add(UploadFile(team=upload.team, id=upload.id, data=data))

    def upload(self, upload: str) -> Upload | None:
        return self._find(Upload, upload)

    def update_upload(self, upload: str, *, pages: int) -> None:
        self._update(Upload, upload, pages=pages)

    def move_upload(self, upload: str, decision: str) -> None:
        self._update(Upload, upload, decision=decision)

    def decisions_with_upload(self, upload: Upload) -> list[str]:
        return self._list_holders("decisions", upload)

    def proposals_with_upload(self, upload: Upload) -> list[str]:
        return self._list_holders("proposals", upload)

    def _list_holders(self, table: str, upload: Upload) -> list[str]:
        rows = self._link.rows(_SELECT_HOLDERS[table], team=self.team, body=upload.body)
        return [ident for ident, uploads in rows if upload.id in uploads.split()]

    def uploads(self, body: str) -> tuple[Upload, ...]:
        """Return a body's papers, oldest first, including those that were removed from an agenda."""
        return self._all(Upload, _SELECT_UPLOADS, body=body)

    def upload_data(self, upload: str) -> bytes | None:
        file = self._find(UploadFile, upload)
        return None if file is None else bytes(file.data)

    def delete_upload(self, upload: str) -> None:
        for statement in _DELETE:
            self._link.change(statement, by_team=self.team, by=upload)

    def agendas_issued_since(self, upload: Upload) -> list[str]:
        """Return the references to the stored text of the agendas and packs that could list a paper."""
        rows = self._link.rows(_SELECT_LISTINGS, team=self.team, body=upload.body, since=upload.added_at)
        return [tree for (tree,) in rows]
