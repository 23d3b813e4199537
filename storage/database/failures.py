"""Storage errors. After any of these, the user must be told that their action was not recorded."""

from __future__ import annotations

from datetime import datetime


class NotStoredError(Exception):
    """The commit failed or its outcome is unknown, so the request must not be acknowledged."""


class SchemaError(Exception):
    """The schema does not match this version. Migrate the database, or run the newer version."""


class ForgetfulError(Exception):
    """The database's configuration is not durable, so committed votes could be lost."""


class FrozenError(Exception):
    """A body's record was restored from an older copy. It accepts no events until an officer accepts the loss."""

    def __init__(self, since: datetime) -> None:
        """Events after `since` are missing."""
        super().__init__(since)
        self.since = since
