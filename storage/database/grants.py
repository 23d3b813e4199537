"""Privileges for a PostgreSQL role that does not own the tables. For that role the audit log is append-only."""

from __future__ import annotations

from sqlalchemy import Engine

from storage.database.failures import SchemaError

LOG = "events"


def grant(database: Engine, role: str) -> None:
    """Give a role the privileges needed to run the app. Raises SchemaError on SQLite, which has no roles."""
    if database.dialect.name != "postgresql":
        raise SchemaError("only PostgreSQL knows roles")
    name = database.dialect.identifier_preparer.quote_identifier(role)
    with database.begin() as connection:
        for statement in (
            f"GRANT USAGE ON SCHEMA public TO {name}",
            f"GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO {name}",
            f"GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO {name}",
            f"REVOKE UPDATE, DELETE ON {LOG} FROM {name}",
        ):
            connection.exec_driver_sql(statement)
