"""Store the salts of row fingerprints, and mark the workspaces whose existing rows need their first ones."""

import sqlalchemy as sa
from alembic import op

revision = "0073"
down_revision = "0072"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "fingerprints",
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "source", "key", "salt", "digest")),
        sa.PrimaryKeyConstraint("team", "source", "key", name="pk_fingerprints"),
    )
    only = sa.text("source = ''")
    op.create_index("ix_fingerprints_backlog", "fingerprints", ["team"], sqlite_where=only, postgresql_where=only)
    op.execute(
        "INSERT INTO fingerprints (team, source, key, salt, digest) SELECT DISTINCT team, '', '', '', '' FROM heads"
    )
