"""Let the notice that an interest will be published lapse, so that it is sent again after a restore."""

import sqlalchemy as sa
from alembic import op

revision = "0166"
down_revision = "0165"
branch_labels = None
depends_on = None


def upgrade() -> None:
    connection = op.get_bind()
    triggers: list[str] = []
    if connection.dialect.name == "sqlite":  # It rebuilds the table to change a constraint, and drops the triggers.
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'disclosures'")
        triggers += connection.execute(query).scalars()
    with op.batch_alter_table("disclosures") as disclosures:
        name = op.f("ck_disclosures_kind")
        disclosures.drop_constraint(name, type_="check")
        disclosures.create_check_constraint(name, "kind IN ('notified', 'withheld', 'allowed', 'lapsed')")
    for trigger in triggers:
        op.execute(trigger)
