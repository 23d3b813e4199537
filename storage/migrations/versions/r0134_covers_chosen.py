"""Mark the motions whose recorder chose the parts that they cover."""

import sqlalchemy as sa
from alembic import op

revision = "0134"
down_revision = "0133"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("tableddecisions", sa.Column("covers_chosen", sa.Boolean(), nullable=True))
