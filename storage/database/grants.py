"""Privileges for a PostgreSQL role that does not own the tables. For that role the audit log is append-only."""

from sqlalchemy import Engine, text

from storage.database.failures import SchemaError

LOG = "events"


def require_role(database: Engine, role: str) -> None:
    """Raise the server's error if the role does not exist, or SchemaError on SQLite, which has no roles."""
    if database.dialect.name != "postgresql":
        raise SchemaError("only PostgreSQL knows roles")
    with database.connect() as connection:
        connection.execute(text("SELECT CAST(quote_ident(:role) AS regrole)"), {"role": role})


def grant(database: Engine, role: str) -> None:
    """Give a role the privileges needed to run the app. Raises like `require_role`."""
    require_role(database, role)
    name = database.dialect.identifier_preparer.quote_identifier(role)
    with database.begin() as connection:
        for statement in (
            f"GRANT USAGE ON SCHEMA public TO {name}",
            f"GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO {name}",
            f"GRANT USAGE, SELECT ON ALL SEQUENCES IN SCHEMA public TO {name}",  # pg_dump reads them
            f"REVOKE UPDATE, DELETE ON {LOG} FROM {name}",
        ):
            connection.exec_driver_sql(statement)
