"""Store proxy votes on a meeting's agenda items, and what the member must confirm or can object to."""

import sqlalchemy as sa
from alembic import op

from storage.migrations import added_only
from storage.migrations.first.columns import MOMENT, NUMBER

revision = "0114"
down_revision = "0113"
branch_labels = None
depends_on = None

_TABLE = "proxyinstructions"


def upgrade() -> None:
    required = ("team", "id", "meeting", "mandate", "item", "person", "answer")
    op.create_table(
        _TABLE,
        sa.Column("number", NUMBER, primary_key=True, autoincrement=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in required),
        sa.Column("at", MOMENT, nullable=False),
        sa.Column("recorded_by", sa.String(), nullable=True),
        sa.Column("received", sa.String(), nullable=True),
        sa.Column("received_on", sa.Date(), nullable=True),
        sa.Column("needs_confirmation", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["team", "meeting"], ["meetings.team", "meetings.id"], name=op.f(f"fk_{_TABLE}_team_meeting")
        ),
        sa.UniqueConstraint("team", "id", name=op.f(f"uq_{_TABLE}_team_id")),
    )
    op.create_index(f"ix_{_TABLE}_team_meeting", _TABLE, ["team", "meeting"])
    added_only.keep(_TABLE, "number = NEW.number OR (team = NEW.team AND id = NEW.id)")
    op.add_column("proxies", sa.Column("set_aside_by", sa.String(), nullable=True))
    op.add_column("proxies", sa.Column("unconfirmed_from", sa.String(), nullable=True))
    op.add_column("denials", sa.Column("of_proxy", sa.Boolean(), nullable=True))
    op.add_column("sittings", sa.Column("has_entries", sa.Boolean(), nullable=True))
