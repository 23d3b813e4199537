"""Take the line that only marked Part II out of each stored notice.

It never became an item, and was left out by its wording whenever the notice was shown. A line is now withheld only
because it is a confidential item's.
"""

import re

import sqlalchemy as sa
from alembic import op

revision = "0154"
down_revision = "0153"
branch_labels = None
depends_on = None

_MARKER = re.compile(
    r"^\W*((part|rhan) (ii|2|two|dau|b)|confidential|exempt)\b|\b[cg]yfrinachol\b|(closed|private) session",
    re.IGNORECASE,
)
_NOTICES = sa.text(
    "SELECT team, meeting, matters FROM sittings WHERE matters <> '' AND EXISTS (SELECT 1 FROM agendaitems"
    " WHERE agendaitems.team = sittings.team AND agendaitems.meeting = sittings.meeting AND confidential IS NOT NULL)"
)
_TITLES = sa.text("SELECT title, former_titles FROM agendaitems WHERE team = :team AND meeting = :meeting")
_UPDATE = sa.text("UPDATE sittings SET matters = :matters WHERE team = :team AND meeting = :meeting")


def upgrade() -> None:
    connection = op.get_bind()
    for team, meeting, matters in connection.execute(_NOTICES).all():
        keys = {"team": team, "meeting": meeting}
        items = connection.execute(_TITLES, keys)
        titles = {_strip_marks(line) for item in items for text in item for line in (text or "").splitlines()}
        kept = "\n".join(row for row in matters.split("\n") if not _is_marker(row) or _strip_marks(row) in titles)
        if kept != matters:
            connection.execute(_UPDATE, {**keys, "matters": kept})


def _strip_marks(text: str) -> str:
    return re.sub(r"^\W+", "", text)


def _is_marker(row: str) -> bool:
    rest, found = row, 1
    while found:
        rest, found = _MARKER.subn("", rest)
    return rest != row and not any(map(str.isalnum, rest))
