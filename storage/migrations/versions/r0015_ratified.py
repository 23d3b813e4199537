"""Record who was present at a ratification and how the meeting voted. Existing rows have NULL."""

import sqlalchemy as sa
from alembic import op

revision = "0015"
down_revision = "0014"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("ratifications", sa.Column("vote", sa.Text(), nullable=True))
