"""Record that a result or a casting vote was entered by one person, and what a second person answered."""

import sqlalchemy as sa
from alembic import op

revision = "0099"
down_revision = "0098"
branch_labels = None
depends_on = None

_CHECKS = {
    "ck_steps_kind": (
        "kind IN ('vote', 'casting', 'confirmed', 'money', 'casting-declined', 'casting-lapsed', 'casting-no-voter',"
        " 'agreed', 'to-confirm', 'casting-recorded', 'entry-confirmed', 'entry-refused')"
    ),
    "ck_steps_casting": "(kind IN ('casting', 'casting-recorded')) = (choice IS NOT NULL)",
}


def upgrade() -> None:
    connection = op.get_bind()
    triggers: list[str] = []
    if connection.dialect.name == "sqlite":  # It rebuilds the table to change a constraint, and drops the triggers.
        query = sa.text("SELECT sql FROM sqlite_master WHERE type = 'trigger' AND tbl_name = 'steps'")
        triggers += connection.execute(query).scalars()
    with op.batch_alter_table("steps") as steps:
        for name, condition in _CHECKS.items():
            steps.drop_constraint(op.f(name), type_="check")
            steps.create_check_constraint(op.f(name), condition)
    for trigger in triggers:
        op.execute(trigger)
