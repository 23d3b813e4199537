"""Store which outcomes wait for the Chair to confirm a nomination, and which nominations were withdrawn."""

import sqlalchemy as sa
from alembic import op

revision = "0117"
down_revision = "0116"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("meetingentries", sa.Column("nominee", sa.String(), nullable=True))
    op.add_column("sendings", sa.Column("is_withdrawn", sa.Boolean(), nullable=True))
