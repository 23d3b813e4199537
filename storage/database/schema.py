"""Checks that a database's schema is one that this version can use or upgrade."""

from collections.abc import Collection, Iterable

from storage.database.failures import NewerSchemaError, SchemaError
from storage.migrations import list_head_revisions, list_known_revisions


def refuse_newer(revisions: Iterable[str]) -> None:
    """Raise NewerSchemaError if any of these revisions is unknown to this version."""
    if unknown := set(revisions) - list_known_revisions():
        raise NewerSchemaError(max(unknown))


def require_current(revisions: Collection[str]) -> None:
    """Raise SchemaError if a database at these revisions is older than this version, or NewerSchemaError."""
    if frozenset(revisions) != list_head_revisions():
        refuse_newer(revisions)
        raise SchemaError("its tables are missing or from an earlier version. Run quorate migrate.")
