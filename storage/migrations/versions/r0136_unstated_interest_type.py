"""Let an interest that was declared aloud have no type."""

import sqlalchemy as sa
from alembic import op

revision = "0136"
down_revision = "0135"
branch_labels = None
depends_on = None

_KINDS = "kind IN ('financial', 'professional', 'personal', 'indirect', 'unstated')"


def upgrade() -> None:
    connection = op.get_bind()
    triggers: list[str] = []
    if connection.dialect.name == "sqlite":  # It rebuilds the table to change a constraint, and drops the triggers.
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'item_conflicts'")
        triggers += connection.execute(query).scalars()
    name = op.f("ck_item_conflicts_kind")
    with op.batch_alter_table("item_conflicts") as table:
        table.drop_constraint(name, type_="check")
        table.create_check_constraint(name, _KINDS)
    for trigger in triggers:
        op.execute(trigger)
