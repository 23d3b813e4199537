"""Record which interests members know will be published, and which they have asked to withhold.

The table starts empty, so no interest that was declared earlier is published until its member has been told. The
index on proposals finds the member who proposed a vote, for its card.
"""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER, WORD

revision = "0069"
down_revision = "0068"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "disclosures",
        sa.Column("number", NUMBER, nullable=False, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "interest")),
        sa.Column("kind", WORD, nullable=False),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("message", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("number", name=op.f("pk_disclosures")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_disclosures_team_id")),
        sa.ForeignKeyConstraint(["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_disclosures_team_body")),
        sa.CheckConstraint("kind IN ('notified', 'withheld', 'allowed')", name=op.f("ck_disclosures_kind")),
    )
    op.create_index("ix_disclosures_team_body", "disclosures", ["team", "body"])
    op.create_index("ix_disclosures_team_interest", "disclosures", ["team", "interest"])
    op.create_index("ix_proposals_team_decision", "proposals", ["team", "decision"])
