"""Which columns an erasure covers. A column of long text is covered unless it is excused here, with a reason."""

import json
from collections.abc import Collection, Mapping
from functools import cache
from typing import Any

from sqlalchemy import Text

from storage.columns import Document, Kept
from storage.facts.base import METADATA

COPIES = frozenset({"inbox", "outbox", "toldlines"})
"""Tables that only repeat what is in the record."""
SHORT_TEXT = frozenset(
    {"addresschanges.email", "contacts.name", "contacts.email", "letterheads.name", "presences.person"}
    | {"toldlines.title"}
)
"""The short columns that hold typed text. The other short ones hold IDs, codes and names."""
NOT_SEARCHED = {
    "It comes from the terms of reference, which are never erased.": (
        "terms.words",
        "drafts.terms",
        "drafts.fill",
        "drafts.first_attempts",
        "drafts.history",
    ),
    "These texts are deleted whole, by following the log.": ("texts.words",),
    "Slack gave it when the app was installed.": ("installations.name", "installations.sealed", "installations.scopes"),
    "It holds only IDs, codes, numbers or hashes.": (
        "checkpoints.peaks",
        "decisions.outcome",
        "decisions.departures",
        "decisions.later_departures",
        "decisions.new_officers",
        "dutiesdone.key",
        "editcounts.recent",
        "meetingentries.vote",
        "practices.answers",
        "ratifications.vote",
        "sentups.duty",
        "subgroups.members",
        "tableddecisions.supported_by",
        "unnamed_counts.seats",
    ),
}
"""The columns of long text that no erasure changes, by the reason."""


def _list_columns(*, without: Mapping[str, tuple[str, ...]]) -> dict[str, tuple[str, ...]]:
    excused = {name for names in (*NOT_SEARCHED.values(), *without.values()) for name in names}
    columns = {
        name: tuple(
            column.name
            for column in table.c
            if (isinstance(column.type, Text | Document | Kept) or f"{name}.{column.name}" in SHORT_TEXT)
            and f"{name}.{column.name}" not in excused
        )
        for name, table in sorted(METADATA.tables.items())
    }
    return {table: names for table, names in columns.items() if names}


SEARCHED = _list_columns(without={})
"""The columns that hold typed text or text derived from it, by table."""
NOT_PERSONAL = {
    "It is the committee's business, no matter who entered it.": (
        *("actionpoints.words", "budgetmoves.reason", "budgets.name", "budgets.source"),
        *("agendaitems.title", "agendaitems.words", "agendaitems.papers", "agendaitems.note"),
        *("agendaitems.confidential", "agendaitems.translated", "agendaitems.former_titles"),
        "agendaitems.line_titles",
        *("agendaitems.proposed_title", "agendaitems.motion_text", "agendaitems.motion_cost"),
        *(f"decisions.{name}" for name in SEARCHED["decisions"]),
        *("dutiesdone.title", "dutiesdone.note"),
        *("earlierdecisions.ref", "earlierdecisions.title", "earlierdecisions.result", "fundings.project"),
        *("guidances.title", "guidances.words", "letterheads.name", "marks.title", "marks.whom", "marks.note"),
        *("matterquestions.form", "meetingentries.note", "movings.reason", "notedrafts.shown", "notedrafts.typed"),
        *("notedrafts.saved", "notedrafts.motion_text", "notedrafts.motion_cost", "notedrafts.hands"),
        *("petitions.title", "petitions.form", "proposals.title", "proposals.text", "proposals.reason"),
        *("proposals.form", "proxyinstructions.titles", "ratifications.note", "recordcorrections.preview"),
        *("sentups.title", "sentups.words", "sentups.attention", "sentups.concern", "sentups.own"),
        *("sittings.matters", "sittings.place", "sittings.financial_log", "sittings.reason"),
        *("sittings.name", "sittings.opening_words"),
        *("subgroups.name", "subgroups.purpose", "tableddecisions.looked_at", "translations.words", "uploads.title"),
    ),
    "It is what someone said on the business, or the evidence for their vote, and a result may rest on it.": (
        *("ballots.reason", "denials.words", "money_words.words", "recorded_votes.evidence"),
        *("recorded_votes.objection", "ruleanswers.reason", "signatures.reason", "statements.words", "steps.words"),
        *("comments.words", "viewsshared.words"),
    ),
    "It says why the minutes were corrected, and is listed with them.": (
        "corrections.words",
        "recordcorrections.reason",
    ),
    "It says how the committee was set up, or how it agreed to an appointment or its terms.": (
        *("appointments.agreed", "handovers.agreed", "versions.agreed", "interviews.interview", "interviews.cases"),
        *("drafts.agreed", "drafts.listed", "drafts.outside", "drafts.above", "drafts.seats", "drafts.attendees"),
        *("drafts.officers", "drafts.since", "drafts.interview", "drafts.list_answers"),
    ),
    "It names someone who has no ID, and who is erased as text.": (
        *("contacts.name", "contacts.email", "minutescopies.recipient", "parents.name", "parents.email"),
        "presences.person",
    ),
    "The whole row is deleted with its person.": ("addresschanges.email", "addresschanges.successor"),
}
"""The typed columns that lose only a person's name and address when the person is erased, by the reason."""
SUBJECT_COLUMNS = ("person", "declared_by")
"""The columns that say whom a row is about."""
_PERSONAL_FIELDS = ("nature", "reason")
"""The fields of a JSON column that hold text about the row's person."""
PERSONAL = {table: names for table, names in _list_columns(without=NOT_PERSONAL).items() if table not in COPIES}
"""The columns that are erased with the person whom their row is about, by table."""


@cache
def is_json(table: str, column: str) -> bool:
    return isinstance(METADATA.tables[table].c[column].type, Document | Kept) or table == "inbox"


def is_about(table: str, row: Mapping[str, Any], people: Collection[str], interests: Collection[str] = ()) -> bool:
    """Return whether a row is about one of these people, or rules on one of their interests. JSON is given as text."""
    if table == "recordcorrections":
        return json.loads(row["change"]).get("person") in people
    if table == "matterrulings":
        return row["interest"] in interests
    return any(row.get(name) in people for name in SUBJECT_COLUMNS)


def list_personal_text(table: str, column: str, value: str) -> list[str]:
    """Return the text about the person in a cell of a `PERSONAL` column."""
    if not is_json(table, column):
        return [value]
    return [text for name, text in json.loads(value).items() if name in _PERSONAL_FIELDS and text]


def replace_personal_text(table: str, column: str, value: str, instead: str) -> str:
    """Return a cell of a `PERSONAL` column without its text about the person."""
    if not is_json(table, column):
        return instead
    fields = json.loads(value)
    erased = {name: instead for name in _PERSONAL_FIELDS if fields.get(name)}
    return json.dumps(fields | erased, ensure_ascii=False, separators=(",", ":")) if erased else value
