"""Storage errors. After any of these, the user must be told that their action was not recorded."""

from datetime import datetime


class NotStoredError(Exception):
    """The commit failed or its outcome is unknown, so the request must not be acknowledged."""


class SchemaError(Exception):
    """The schema does not match this version. Migrate the database, or run the newer version."""


class NewerSchemaError(SchemaError):
    """A newer version of Quorate created or upgraded the database, so this version must not touch it."""

    def __init__(self, revision: str) -> None:
        super().__init__(f"it was made by a newer version of Quorate (revision {revision}). Upgrade Quorate.")


class UnfinishedRestoreError(SchemaError):
    """`pg_restore` loaded the database, and no one has compared it with the one that it replaces."""

    def __init__(self) -> None:
        super().__init__(
            "it was loaded from a backup, so it may be out of date. "
            "Run quorate restore --after-pg-restore (see docs/administration/restoring.md)."
        )


class OutdatedError(NotStoredError):
    """The database lacks something that it once had, so a snapshot or an older file has taken its place."""

    def __init__(self) -> None:
        super().__init__(
            "it is an older copy, which lacks changes that Quorate has recorded. Check DATABASE_URL. "
            "If the newer one is lost, follow “After a snapshot” in docs/administration/restoring.md."
        )


class ReplacedError(NotStoredError):
    """The SQLite file was moved, deleted or overwritten while this process had it open."""

    def __init__(self) -> None:
        super().__init__(
            "its file was moved, deleted or overwritten while Quorate was running. Put it back beside its -wal file, "
            "or restore a backup (see docs/administration/restoring.md)."
        )


class DamagedError(NotStoredError):
    """A database or a backup is inconsistent, as when a file was copied over the database but the journal stayed."""


class InUseError(Exception):
    """Some program has the database open, so it can't be replaced."""


class DumpError(Exception):
    """A PostgreSQL database could not be dumped, or replaced from a dump. The message says why, and has no secret."""


class ForgetfulError(Exception):
    """The database's configuration is not durable, so committed votes could be lost."""


class FrozenError(Exception):
    """A body's record was restored from an older copy. It accepts no events until an officer accepts the loss."""

    def __init__(self, since: datetime, body: str = "") -> None:
        """Events after `since` are missing from the record of the body with this ID."""
        super().__init__(since)
        self.since, self.body = since, body
