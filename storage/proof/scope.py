"""Which text an erasure may search, when its user may not read all of a committee's business.

This is an allow-list. Text whose business can't be worked out could be about anything in its committee, so it is
searched only for someone who may read all of that.
"""

import json
import re
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, field
from typing import Any

from storage.proof.text_columns import COPIES

_BY_FIELDS = {
    "": """
        absences addresschanges appointments budgets contacts drafts earlierdecisions guidances handovers interests
        interviews letterheads minutescopies movings parents presences subgroups versions
        sittings.place sittings.reason sittings.name sittings.opening_words
        sittings.matters proxyinstructions.titles
    """,
    "id": "decisions dutiesdone matterquestions matterrulings petitions proposals sentups uploads",
    "id decision": "agendaitems comments",
    "decision": """
        ballots budgetmoves conflicts denials fundings money_words ratifications recorded_votes ruleanswers signatures
        statements steps tableddecisions
    """,
    "item": "actionpoints item_conflicts marks notedrafts viewsshared",
    "decision item": "translations",
    "meeting": "corrections meetingentries recordcorrections sittings.financial_log",
}
BUSINESS_FIELDS = {name: tuple(fields.split()) for fields, names in _BY_FIELDS.items() for name in names.split()}
"""By table or column: the fields of a row that say which business its text is about.

With none, it is about no item or decision, or else it lists several and `Scope.change_readable` tells them apart.
"""
_NOTICE, _TITLES = "sittings.matters", "proxyinstructions.titles"
_EVENT_FIELDS = frozenset(
    {"action", "conflict", "decision", "done", "item", "mark", "petition", "proposal", "sent", "upload"}
)
"""The fields of an audit event that name one piece of business, or a row that belongs to one."""
_EVENTS_WITHOUT_BUSINESS = re.compile(
    r"\w+:(absence|address|appointment|budget|contact|cover|draft|earlier|guidance|handover|interest|letterhead|parent"
    r"|person|record|sub-group|terms|agenda:heading-edited|meeting:(moved|presence|stood-down|venue-changed)"
    r"|minutes:(copied|copy-refused))(:.*)?"
)
_UNSEEN_BY = {"ballots": "decision", "viewsshared": "meeting"}
"""The tables whose text can be unseen although its business is readable, with the field that names that business."""
_UNSEEN_EVENTS = {"slack:ballot:cast": "ballots", "slack:meeting:view-shared": "viewsshared"}
_MAY_BE_ID = re.compile(r"[\w-]+")


def name_unseen(table: str, business: str) -> str:
    """Return the ID that hides only a table's rows about a decision or meeting."""
    return f"{table}-{business}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Scope:
    """What an erasure leaves alone. By default that is nothing."""

    hidden: frozenset[str] = frozenset()
    """The IDs of the business that its user may not read, and of the rows that belong to it."""
    partly_hidden: frozenset[str] = frozenset()
    """The IDs of the meetings and bodies that have such business."""
    notices: Mapping[str, Collection[str]] = field(default_factory=dict)
    """By such a meeting: the rows of its notice that may be read."""

    def has_cell(self, table: str, column: str, row: Mapping[str, Any], body: str) -> bool:
        """Return whether a cell is searched. A copy follows the record, unless it refers to hidden business."""
        if not self.hidden:
            return True
        if table in COPIES:
            return not self._is_mentioned(" ".join(map(str, row.values())))
        if self._is_mentioned(str(row.get("key", ""))):  # A task's key has the ID of what it is about.
            return False
        if self._is_unseen(table, row):
            return False
        fields = BUSINESS_FIELDS.get(f"{table}.{column}", BUSINESS_FIELDS.get(table))
        subjects = [body] if fields is None else [row.get(name) for name in fields]
        return self.hidden.isdisjoint(subjects) and self.partly_hidden.isdisjoint(subjects)

    def has_whole_cell(self, table: str, column: str, row: Mapping[str, Any], body: str) -> bool:
        is_mixed = f"{table}.{column}" in (_NOTICE, _TITLES) and row.get("meeting") in self.partly_hidden
        return not is_mixed and self.has_cell(table, column, row, body)

    def has_event(self, body: str, kind: str, event: str) -> bool:
        """Return whether the texts that an audit event holds or commits to are searched."""
        if self.hidden and kind in _UNSEEN_EVENTS and self._is_unseen(_UNSEEN_EVENTS[kind], json.loads(event)["data"]):
            return False
        if body not in self.partly_hidden:
            return True
        data = json.loads(event)["data"]
        if self._is_mentioned(json.dumps(data)):
            return False
        if any(data.get(name) for name in _EVENT_FIELDS) or _EVENTS_WITHOUT_BUSINESS.fullmatch(kind):
            return True
        return data.get("meeting", body) not in self.partly_hidden

    def change_readable(self, column: str, row: Mapping[str, Any], text: str, change: Callable[[str], str]) -> str:
        """Apply `change` to the text of `table.column`, or to the readable part of a list of a meeting's items.

        Those lists are compared with the items' titles, so they must lose the same words.
        """
        if row.get("meeting") not in self.partly_hidden:
            return change(text)
        if column == _NOTICE:
            readable = self.notices.get(row["meeting"], ())
            return "\n".join(change(line) if line in readable else line for line in text.split("\n"))
        if column == _TITLES:
            titles = json.loads(text)
            shown = {item: title for item, title in titles.items() if item not in self.hidden}
            changed = titles | json.loads(change(json.dumps(shown, ensure_ascii=False)))
            return text if changed == titles else json.dumps(changed, ensure_ascii=False, separators=(",", ":"))
        return change(text)

    def _is_unseen(self, table: str, fields: Mapping[str, Any]) -> bool:
        return table in _UNSEEN_BY and name_unseen(table, str(fields.get(_UNSEEN_BY[table]))) in self.hidden

    def _is_mentioned(self, text: str) -> bool:
        return not self.hidden.isdisjoint(_MAY_BE_ID.findall(text))
