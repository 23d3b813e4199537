"""Let a slip remove the need for a second person that it created. Every other step is still permanent."""

from alembic import op

revision = "0139"
down_revision = "0138"
branch_labels = None
depends_on = None

_IS_SLIP = (
    "OLD.kind = 'to-confirm' AND EXISTS (SELECT 1 FROM tableddecisions AS motion JOIN recordcorrections AS correction"
    " ON correction.team = motion.team AND correction.meeting = motion.meeting"
    " WHERE motion.team = OLD.team AND motion.decision = OLD.decision"
    " AND correction.state = 'applying' AND correction.is_slip)"
)
_TRIGGER = "steps_delete_1"
_MESSAGE = "steps are only added to"


def upgrade() -> None:
    create = f"CREATE TRIGGER {_TRIGGER} BEFORE DELETE ON steps"
    if op.get_bind().dialect.name == "sqlite":
        op.execute(f"DROP TRIGGER {_TRIGGER}")
        op.execute(f"{create} WHEN NOT ({_IS_SLIP}) BEGIN SELECT RAISE(ABORT, '{_MESSAGE}'); END")
        return
    op.execute(
        "CREATE FUNCTION refuse_unless_slip() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
        f" IF {_IS_SLIP} THEN RETURN OLD; END IF;"
        " RAISE EXCEPTION '%', TG_ARGV[0] USING ERRCODE = 'check_violation'; END $$"
    )
    op.execute(f"DROP TRIGGER {_TRIGGER} ON steps")
    op.execute(f"{create} FOR EACH ROW EXECUTE FUNCTION refuse_unless_slip('{_MESSAGE}')")
