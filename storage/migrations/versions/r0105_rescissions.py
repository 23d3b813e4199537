"""Record that a decision rescinds the earlier one that it names, instead of replacing it."""

import sqlalchemy as sa
from alembic import op

revision = "0105"
down_revision = "0104"
branch_labels = None
depends_on = None

_TRIGGER = "CREATE TRIGGER decisions_update_rescinds BEFORE UPDATE ON decisions"
_MESSAGE = "decisions: that is frozen"


def upgrade() -> None:
    """Existing rows keep a null, so their fingerprints do not change."""
    op.add_column("decisions", sa.Column("rescinds", sa.Boolean(), nullable=True))
    if op.get_bind().dialect.name == "sqlite":
        op.execute(f"{_TRIGGER} WHEN NEW.rescinds IS NOT OLD.rescinds BEGIN SELECT RAISE(ABORT, '{_MESSAGE}'); END")
    else:
        condition = "NEW.rescinds IS DISTINCT FROM OLD.rescinds"
        op.execute(f"{_TRIGGER} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION refuse('{_MESSAGE}')")
