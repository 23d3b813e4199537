"""Mark the corrections that put a recorder's own slip right, and the motions that they changed or removed."""

import sqlalchemy as sa
from alembic import op

revision = "0135"
down_revision = "0134"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("recordcorrections", sa.Column("is_slip", sa.Boolean(), nullable=True))
    op.add_column("decisions", sa.Column("had_slip", sa.Boolean(), nullable=True))
    op.add_column("decisions", sa.Column("is_removed", sa.Boolean(), nullable=True))
