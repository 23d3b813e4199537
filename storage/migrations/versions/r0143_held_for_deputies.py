"""Store which ratifications and approvals of minutes wait for members to confirm their deputies."""

import sqlalchemy as sa
from alembic import op

revision = "0143"
down_revision = "0142"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("meetingentries", sa.Column("deputy_seats", sa.String(), nullable=True))
