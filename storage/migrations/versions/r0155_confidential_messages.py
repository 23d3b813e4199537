"""Redraw the direct messages that may hold confidential words, which now open in a window."""

from alembic import op

revision = "0155"
down_revision = "0154"
branch_labels = None
depends_on = None

_KEPT_DECISIONS = """
    SELECT team, id FROM decisions WHERE confidential IS NOT NULL
    UNION SELECT team, decision FROM comments WHERE is_confidential
"""
_KEPT_MEETINGS = """
    SELECT team, meeting FROM agendaitems WHERE confidential IS NOT NULL
    UNION SELECT i.team, i.meeting FROM agendaitems i
        JOIN decisions d ON d.team = i.team AND d.id = i.decision WHERE d.confidential IS NOT NULL
    UNION SELECT t.team, t.meeting FROM tableddecisions t
        JOIN decisions d ON d.team = t.team AND d.id = t.decision WHERE d.confidential IS NOT NULL
"""
_KEPT_BODIES = """
    SELECT team, body FROM decisions WHERE confidential IS NOT NULL
    UNION SELECT team, body FROM agendaitems WHERE confidential IS NOT NULL
"""
_NAMING_OTHER_BUSINESS = """
    'item-ruling', 'item-ruled', 'earlier-ruling', 'abstention-asked', 'matter-marked', 'task-reminder',
    'ratification-prompt', 'confirmation-request', 'signature-request', 'agenda-asked'
"""
_NOT_YET_DECISIONS = (
    "'matter-question', 'proposal-made', 'proposal-sent', 'proposal-answered', 'petition', 'petition-due',"
    " 'meeting-draft-sent'"
)
_NOT_EDITABLE = "'file', 'minutes-copy', 'guest-in', 'guest-out'"
REDRAW = f"""
    UPDATE outbox SET state = 'pending', redraw = 1, version = version + 1, attempts = 0, why = ''
    WHERE state = 'sent' AND sent_ts <> '' AND substr(sent_channel, 1, 1) = 'D' AND kind NOT IN ({_NOT_EDITABLE})
    AND (
        (team, decision) IN ({_KEPT_DECISIONS})
        OR (team, meeting) IN ({_KEPT_MEETINGS})
        OR (kind IN ({_NAMING_OTHER_BUSINESS}) AND (team, body) IN ({_KEPT_BODIES}))
        OR kind IN ({_NOT_YET_DECISIONS})
    )
"""  # noqa: S608  the parts are the constants above


def upgrade() -> None:
    """Mark generously. Delivery edits a message only if it is now different, and never posts a deleted one."""
    op.execute(REDRAW)
