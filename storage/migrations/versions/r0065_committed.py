"""Keep how much was committed before a ratification was refused, and the budget that a member names."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0065"
down_revision = "0064"
branch_labels = None
depends_on = None

_REFUSED = "(team, id) IN (SELECT team, decision FROM ratifications WHERE NOT ratified AND NOT waits)"


def upgrade() -> None:
    op.add_column("decisions", sa.Column("committed_pence", NUMBER, nullable=True))
    op.add_column("decisions", sa.Column("committed_at", MOMENT, nullable=True))
    op.add_column("money_words", sa.Column("budget", sa.String(), nullable=True))
    # Earlier refusals have already returned their money, and it may have been spent again, so none is taken back.
    op.execute(f"UPDATE decisions SET committed_pence = 0 WHERE {_REFUSED}")  # noqa: S608 - constants
