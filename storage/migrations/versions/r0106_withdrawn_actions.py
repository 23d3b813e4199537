"""Let a chair's action be withdrawn, once, without changing its stored state or outcome."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0106"
down_revision = "0105"
branch_labels = None
depends_on = None

_CHANGES = " OR ".join(
    f"NEW.{name} IS DISTINCT FROM OLD.{name}" for name in ("withdrawn_at", "withdrawn_by", "withdrawn_reason")
)
_IS_FORBIDDEN = f"({_CHANGES}) AND (OLD.withdrawn_at IS NOT NULL OR OLD.channel <> 'urgent' OR OLD.state <> 'closed')"
_MESSAGE = "only a closed urgent decision is withdrawn, and only once"


def upgrade() -> None:
    op.add_column("decisions", sa.Column("withdrawn_at", MOMENT, nullable=True))
    op.add_column("decisions", sa.Column("withdrawn_by", sa.String(), nullable=True))
    op.add_column("decisions", sa.Column("withdrawn_reason", sa.Text(), nullable=True))
    trigger = "CREATE TRIGGER decisions_update_withdrawn BEFORE UPDATE ON decisions"
    if op.get_bind().dialect.name == "sqlite":
        condition = _IS_FORBIDDEN.replace("IS DISTINCT FROM", "IS NOT")
        refusal = f"SELECT RAISE(ABORT, '{_MESSAGE}') WHERE NOT EXISTS (SELECT 1 FROM erasing)"  # noqa: S608 - constants
        op.execute(f"{trigger} WHEN {condition} BEGIN {refusal}; END")
    else:
        op.execute(f"{trigger} FOR EACH ROW WHEN ({_IS_FORBIDDEN}) EXECUTE FUNCTION refuse('{_MESSAGE}')")
