"""Keep which meetings' approvals of minutes proved to lack a quorum, and which then approved them validly."""

import sqlalchemy as sa
from alembic import op

revision = "0167"
down_revision = "0166"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("sittings", sa.Column("void_approvals", sa.String(), nullable=True))
    op.add_column("sittings", sa.Column("valid_approvals", sa.String(), nullable=True))
