"""Let a casting vote be declined or lapse. A tie that is already waiting gets no deadline, so it keeps waiting."""

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT

revision = "0067"
down_revision = "0066"
branch_labels = None
depends_on = None

_STEPS = "kind IN ('vote', 'casting', 'confirmed', 'money', 'casting-declined', 'casting-lapsed', 'casting-no-voter')"


def upgrade() -> None:
    op.add_column("decisions", sa.Column("casting_until", MOMENT, nullable=True))
    connection = op.get_bind()
    triggers: list[str] = []
    if connection.dialect.name == "sqlite":  # It rebuilds the table to change a constraint, and drops the triggers.
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'steps'")
        triggers += connection.execute(query).scalars()
    name = op.f("ck_steps_kind")
    with op.batch_alter_table("steps") as steps:
        steps.drop_constraint(name, type_="check")
        steps.create_check_constraint(name, _STEPS)
    for trigger in triggers:
        op.execute(trigger)
