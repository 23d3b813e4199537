"""Let messages follow their subject: store each one's meeting and the hash of what was sent, and index the subjects."""

import json
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0111"
down_revision = "0110"
branch_labels = None
depends_on = None

_PAGE_SIZE = 1_000
_SELECT_PAGE = sa.text(
    "SELECT number, team, data FROM outbox WHERE number > :after"
    """ AND (data LIKE '%"meeting%' OR data LIKE '%"conflict"%') ORDER BY number LIMIT :most"""
)
_SET_MEETING = sa.text("UPDATE outbox SET meeting = :meeting WHERE number = :number")


def upgrade() -> None:
    op.add_column("outbox", sa.Column("meeting", sa.String(), nullable=True))
    op.add_column("outbox", sa.Column("sent_hash", sa.String(), nullable=False, server_default=sa.text("''")))
    op.add_column("outbox", sa.Column("redraw", sa.Integer(), nullable=False, server_default="0"))
    op.execute("UPDATE outbox SET sent_hash = 'unknown' WHERE sent_ts <> '' AND taken > 0")
    _fill_meetings()
    op.drop_index("ix_outbox_asking", "outbox")
    op.drop_index("ix_outbox_status", "outbox")
    for name, columns, condition in (
        ("ix_outbox_decision", ["team", "decision", "to", "kind"], "decision IS NOT NULL"),
        ("ix_outbox_meeting", ["team", "meeting", "to"], "meeting IS NOT NULL"),
        ("ix_outbox_redraws", ["redraw", "ready_at", "number"], "state = 'pending' AND redraw > 0"),
    ):
        only = sa.text(condition)
        op.create_index(name, "outbox", columns, sqlite_where=only, postgresql_where=only)


def _fill_meetings() -> None:
    """A message names its meeting in its data, unless it is about an interest in one of the meeting's items."""
    connection = op.get_bind()
    interests = connection.execute(sa.text("SELECT team, id, meeting FROM item_conflicts"))
    by_interest = {(team, ident): meeting for team, ident, meeting in interests}
    after = 0
    while page := connection.execute(_SELECT_PAGE, {"after": after, "most": _PAGE_SIZE}).all():
        rows: list[dict[str, Any]] = []
        for number, team, text in page:
            data = json.loads(text)
            meeting = data.get("meeting") or data.get("meeting_id") or by_interest.get((team, data.get("conflict")))
            if isinstance(meeting, str):
                rows.append({"number": number, "meeting": meeting})
        if rows:
            connection.execute(_SET_MEETING, rows)
        after = page[-1].number
