"""Give every decision and agenda item a matter, and keep the rulings that are given on a matter's interests."""

from collections import defaultdict
from itertools import pairwise
from typing import TYPE_CHECKING

import sqlalchemy as sa
from alembic import op

from storage.migrations.first.columns import MOMENT, NUMBER, WORD

if TYPE_CHECKING:
    from collections.abc import Iterator

revision = "0063"
down_revision = "0062"
branch_labels = None
depends_on = None

_OCCASIONS = ("decisions", "agendaitems")
_REFERENCES = (
    "SELECT team, id, again_of FROM decisions WHERE again_of IS NOT NULL",
    (
        "SELECT old.team, old.id, corrected.id FROM decisions old"
        " JOIN decisions corrected ON corrected.team = old.team AND corrected.ref = old.corrected_as"
    ),
    "SELECT team, id, decision FROM agendaitems WHERE decision <> '' AND kind IN ('matter', 'ratification', 'noting')",
    "SELECT team, decision, item FROM tableddecisions",
)
"""Each query gives pairs of occasions that belong to the same matter."""
_ITEMS = (
    "SELECT item.team, item.id, item.body, item.meeting, item.title, item.words, item.state, item.left_off_by"
    " FROM agendaitems item JOIN meetings ON meetings.team = item.team AND meetings.id = item.meeting"
    " WHERE item.kind = 'matter' ORDER BY meetings.held_at, item.place"
)


def upgrade() -> None:
    for table in _OCCASIONS:
        op.add_column(table, sa.Column("matter", sa.String(), nullable=True))
        op.execute(f"UPDATE {table} SET matter = id")  # noqa: S608 - the names above
        op.create_index(f"ix_{table}_team_matter", table, ["team", "matter"])
    _link_occasions()
    _link_interests()
    _create_rulings()


def _link_occasions() -> None:
    connection = op.get_bind()
    parents: dict[tuple[str, str], str] = {}

    def find_root(team: str, occasion: str) -> str:
        while (team, occasion) in parents:
            occasion = parents[team, occasion]
        return occasion

    pairs = [tuple(row) for query in _REFERENCES for row in connection.execute(sa.text(query))]
    for team, first, second in (*pairs, *_find_deferrals(connection)):
        roots = find_root(team, first), find_root(team, second)
        if roots[0] != roots[1]:
            parents[team, roots[0]] = roots[1]
    rows = [{"team": team, "id": occasion, "matter": find_root(team, occasion)} for team, occasion in parents]
    for table in _OCCASIONS if rows else ():
        connection.execute(sa.text(f"UPDATE {table} SET matter = :matter WHERE team = :team AND id = :id"), rows)  # noqa: S608 - the names above


def _find_deferrals(connection: sa.Connection) -> Iterator[tuple[str, str, str]]:
    """Pair each unfinished item with its copy on a later agenda. Without a vote, only its words refer to it."""
    copies = defaultdict(list)
    for item in connection.execute(sa.text(_ITEMS)):
        copies[item.team, item.body, item.title, item.words].append(item)
    for items in copies.values():
        for earlier, later in pairwise(items):
            if earlier.state != "done" and not earlier.left_off_by and earlier.meeting != later.meeting:
                yield later.team, later.id, earlier.id


def _link_interests() -> None:
    """Point each copy of a declaration at the first one. Only their details show that they are the same."""
    connection = op.get_bind()
    first: dict[tuple[object, ...], str] = {}
    for table, occasions, column in (("item_conflicts", "agendaitems", "item"), ("conflicts", "decisions", "decision")):
        op.add_column(table, sa.Column("interest", sa.String(), nullable=True))
        entries = sa.text(
            "SELECT c.id, c.team, o.matter, c.declared_by, c.declared_at, c.kind, c.nature"  # noqa: S608 - the names above
            f" FROM {table} c JOIN {occasions} o ON o.team = c.team AND o.id = c.{column} ORDER BY c.number"
        )
        link = sa.text(f"UPDATE {table} SET interest = :interest WHERE team = :team AND id = :id")  # noqa: S608 - the names above
        for entry in connection.execute(entries).all():
            interest = first.setdefault(tuple(entry[1:]), entry.id)
            if interest != entry.id:
                connection.execute(link, {"interest": interest, "team": entry.team, "id": entry.id})


def _create_rulings() -> None:
    op.create_table(
        "matterrulings",
        sa.Column("number", NUMBER, autoincrement=True, nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("team", "id", "body", "matter", "interest")),
        sa.Column("ruling", WORD, nullable=False),
        sa.Column("ruled_by", sa.String(), nullable=False),
        sa.Column("ruled_at", MOMENT, nullable=False),
        sa.Column("reason", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("number", name=op.f("pk_matterrulings")),
        sa.UniqueConstraint("team", "id", name=op.f("uq_matterrulings_team_id")),
        sa.ForeignKeyConstraint(
            ["team", "body"], ["bodies.team", "bodies.id"], name=op.f("fk_matterrulings_team_body")
        ),
        sa.CheckConstraint(
            "ruling IN ('take-part', 'speak', 'withdraw', 'send-alternate')", name=op.f("ck_matterrulings_ruling")
        ),
    )
    op.create_index("ix_matterrulings_team_matter", "matterrulings", ["team", "matter"])
