"""Remember what people were last told about each closed decision, so that a change gets a new message."""

import sqlalchemy as sa
from alembic import op

revision = "0150"
down_revision = "0149"
branch_labels = None
depends_on = None

TABLE = "announcedstates"


def upgrade() -> None:
    requests = ("wants_signature", "wants_casting_vote", "wants_amount")
    op.create_table(
        TABLE,
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "decision")),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("allows_spending", sa.Boolean(), nullable=True),
        *(sa.Column(name, sa.Boolean(), nullable=False) for name in requests),
        sa.PrimaryKeyConstraint("team", "decision", name=op.f(f"pk_{TABLE}")),
        sa.ForeignKeyConstraint(
            ["team", "decision"], ["decisions.team", "decisions.id"], name=op.f(f"fk_{TABLE}_team_decision")
        ),
    )
