"""Record an agenda item's presenter, time and renaming, which items are standing items, and unsent changes."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0070"
down_revision = "0069"
branch_labels = None
depends_on = None

_KINDS = "kind IN ('declarations', 'minutes', 'ratification', 'noting', 'matter', 'standing')"


def upgrade() -> None:
    check = op.f("ck_agendaitems_kind")
    with op.batch_alter_table("agendaitems") as items:
        items.drop_constraint(check, type_="check")
        items.create_check_constraint(check, _KINDS)
    for name in ("presenter", "standing"):
        op.add_column("agendaitems", sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.add_column("agendaitems", sa.Column("minutes_allowed", sa.Integer(), nullable=True))
    op.add_column("agendaitems", sa.Column("former_titles", sa.Text(), nullable=True))
    op.add_column("agendaitems", sa.Column("renamed_at", MOMENT, nullable=True))
    op.add_column("sittings", sa.Column("agenda_edited_at", MOMENT, nullable=True))
    op.add_column("agendaitems", sa.Column("proposed_title", sa.Text(), nullable=True))
    op.add_column("sittings", sa.Column("agenda_posts", sa.String(), nullable=True))
