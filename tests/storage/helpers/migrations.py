import json
from pathlib import Path

import pytest
from alembic.script import ScriptDirectory
from sqlalchemy import text

from storage.migrations import config
from tests.support.databases import postgres_url, sqlite_url

LATER = '''
"""Later: decisions have a colour, and conflicts a longer kind."""
import sqlalchemy as sa
from alembic import op

revision = "9999"
down_revision = "{head}"


def upgrade() -> None:
    with op.batch_alter_table("decisions") as table:
        table.add_column(sa.Column("colour", sa.String(), nullable=False, server_default="red"))
    with op.batch_alter_table("conflicts") as table:
        table.alter_column("kind", type_=sa.Text())
'''


@pytest.fixture(params=["sqlite", "postgres"])
def empty(request, tmp_path):
    return sqlite_url(tmp_path, migrated=False) if request.param == "sqlite" else postgres_url(migrated=False)


def revisions():
    script = ScriptDirectory.from_config(config())
    return [revision.revision for revision in reversed(list(script.walk_revisions()))]


def later(tmp_path, text=LATER):
    folder = tmp_path / "later"
    folder.mkdir()
    (folder / "r9999_later.py").write_text(text.format(head=revisions()[-1]))
    return config(folder)


def load_first(database):
    """What a program of the first revision wrote, as it lay in its tables."""
    kept = json.loads((Path(__file__).parents[1] / "first_revision.json").read_text())
    with database.begin() as connection:
        connection.execute(text("DELETE FROM instance"))
        for table, rows in kept.items():
            for row in rows:
                given = {key: bytes.fromhex(v["hex"]) if isinstance(v, dict) else v for key, v in row.items()}
                names, binds = ", ".join(f'"{key}"' for key in given), ", ".join(f":{key}" for key in given)
                connection.execute(text(f"INSERT INTO {table} ({names}) VALUES ({binds})"), given)  # noqa: S608 - ours
