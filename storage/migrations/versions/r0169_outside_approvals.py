"""Keep which meetings approved minutes that were kept outside Quorate, once any approval of them has been void."""

import sqlalchemy as sa
from alembic import op

revision = "0169"
down_revision = "0168"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("sittings", sa.Column("outside_approvals", sa.String(), nullable=True))
