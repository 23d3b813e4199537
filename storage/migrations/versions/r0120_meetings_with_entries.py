"""Mark every meeting that has entries to confirm, so that finding them no longer depends on when they were made."""

import sqlalchemy as sa
from alembic import op

revision = "0120"
down_revision = "0119"
branch_labels = None
depends_on = None


def upgrade() -> None:
    sittings = sa.table("sittings", sa.column("team"), sa.column("meeting"), sa.column("has_entries", sa.Boolean()))
    entries = sa.table("meetingentries", sa.column("team"), sa.column("meeting"))
    has_any = sa.exists().where(entries.c.team == sittings.c.team, entries.c.meeting == sittings.c.meeting)
    op.execute(sittings.update().where(has_any).values(has_entries=True))
