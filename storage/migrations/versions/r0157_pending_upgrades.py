"""List the steps in `bot/upgrades/` that the data from an earlier release still needs."""

import sqlalchemy as sa
from alembic import op

revision = "0157"
down_revision = "0156"
branch_labels = None
depends_on = None

TABLE = "pendingupgrades"
BODY_STEPS = ("minutes", "headings", "states", "standing-deputies", "balances", "members", "records")


def upgrade() -> None:
    op.create_table(
        TABLE,
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "step", "subject")),
        sa.PrimaryKeyConstraint("team", "step", "subject", name=op.f(f"pk_{TABLE}")),
    )
    for step in BODY_STEPS:
        _add_pending(f"SELECT team, '{step}', id FROM bodies")  # noqa: S608 - a constant
    _add_pending("SELECT DISTINCT team, 'fingerprints', '' FROM fingerprints WHERE source = ''")
    _add_pending(
        "SELECT team, 'drafts', id FROM drafts"
        " WHERE state IN ('open', 'submitted') AND source IN ('document', 'interview', 'questions')"
    )


def _add_pending(select: str) -> None:
    op.execute(f"INSERT INTO {TABLE} (team, step, subject) {select}")
