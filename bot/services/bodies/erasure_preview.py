"""Describes what an erasure would change, without showing anyone text that they may not read."""

from __future__ import annotations

import hashlib
from collections import Counter
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.record.similar_matters import can_read
from storage.proof.matching import ELLIPSIS, Phrase, list_json_text
from storage.proof.text_columns import COPIES

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import Body
    from storage.proof.searching import Cell, Plan
    from storage.transaction import Transaction

CONTEXT = 30
"""The number of characters shown on each side of a match."""
KINDS = {
    "decision": ("decisions", "earlierdecisions", "fundings", "ratifications", "signatures", "tableddecisions"),
    "comment": (
        "ballots",
        "comments",
        "denials",
        "money_words",
        "recorded_votes",
        "statements",
        "steps",
        "viewsshared",
    ),
    "interest": ("conflicts", "interests", "item_conflicts", "matterrulings"),
    "agenda": ("agendaitems", "uploads"),
    "meeting": ("corrections", "minutescopies", "movings", "presences", "recordcorrections", "sittings"),
    "action": ("actionpoints", "dutiesdone"),
    "proposal": ("matterquestions", "petitions", "proposals"),
    "membership": (
        "absences",
        "addresschanges",
        "appointments",
        "contacts",
        "drafts",
        "handovers",
        "parents",
        "subgroups",
        "versions",
    ),
    "budget": ("budgetmoves", "budgets"),
    "translation": ("translations",),
}
"""The tables behind each type of place. Any other table is shown as `other`."""
_KIND_OF = {table: kind for kind, tables in KINDS.items() for table in tables}
_QUOTED = frozenset({("decisions", "title"), ("decisions", "text"), ("agendaitems", "title"), ("agendaitems", "words")})
"""The only text that a preview quotes. Other text has its own rules about who may read it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Some text of one type. `ref` is its decision's reference, and `held_at` the time of its meeting."""

    kind: str
    count: int = 1
    ref: str = ""
    held_at: datetime | None = None
    excerpt: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remains:
    """What an erasure leaves. The fields are those of `Plan`, and `fixed` says where else the words appear."""

    log_entries: tuple[datetime, ...] = ()
    similar: int = 0
    other_interests: int = 0
    fixed: tuple[str, ...] = ()
    """`terms` for the committee's name or terms of reference, and `name` for someone's name in Slack.

    `papers` means that there are uploaded papers, which are not searched.
    """


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasurePreview:
    """`token` identifies the request and the places, so that exactly what was shown can be confirmed."""

    body: str
    body_name: str
    zone: str
    places: tuple[Place, ...]
    remains: Remains
    token: str


def list_places(tx: Transaction, plan: Plan, minutes: Mapping[str, set[str]], papers: int) -> tuple[Place, ...]:
    """Group the changes by type, decision and meeting. Those in other bodies are only counted."""
    target = plan.target
    counts: Counter[tuple[str, str, str]] = Counter({("name", "", ""): 1} if target.all_names else {})
    excerpts: dict[tuple[str, str, str], str] = {}
    for cell in (cell for cell in plan.cells if cell.table not in COPIES):
        if cell.body not in ("", target.body):
            counts["elsewhere", "", ""] += 1
            continue
        is_hidden = not _can_read(tx, cell)
        kind = "confidential" if is_hidden else _KIND_OF.get(cell.table, "other")
        # Even the place of an interest or a comment would say something about the person who wrote it.
        is_located = kind in ("decision", "agenda", "meeting")
        group = (kind, cell.decision if kind == "decision" else "", cell.meeting if is_located else "")
        counts[group] += 1
        if not is_hidden and (cell.table, cell.column) in _QUOTED and not excerpts.get(group):
            excerpts[group] = _excerpt(cell.old, Phrase(*target.words.texts, *target.names.texts))
    for body, meetings in minutes.items():
        counts.update(
            ("minutes", "", meeting) if body == target.body else ("elsewhere", "", "") for meeting in sorted(meetings)
        )
    counts["document", "", ""] = papers
    if not +counts and (plan.cells or plan.marks):
        counts["copy", "", ""] = len(plan.cells) + sum(map(len, plan.marks.values()))
    places = (_make_place(tx, group, count, excerpts.get(group, "")) for group, count in counts.items() if count)
    return tuple(sorted(places, key=lambda place: (place.kind != "name", not place.excerpt)))


def _make_place(tx: Transaction, group: tuple[str, str, str], count: int, excerpt: str) -> Place:
    decision, meeting = tx.decision(group[1]) if group[1] else None, tx.meeting(group[2]) if group[2] else None
    ref, held_at = decision.ref if decision else "", meeting.held_at if meeting else None
    return Place(kind=group[0], count=count, ref=ref, held_at=held_at, excerpt=excerpt)


def _can_read(tx: Transaction, cell: Cell) -> bool:
    """Return whether the acting person may read a cell. On a terminal, nothing confidential is readable."""
    subjects = (tx.decision(cell.decision) if cell.decision else None, tx.item(cell.item) if cell.item else None)
    return all(can_read(tx, subject, tx.act.person) for subject in subjects if subject is not None)


def _excerpt(text: str, phrase: Phrase) -> str:
    match = phrase.pattern.search(text)
    if match is None:
        return ""
    start, end = max(0, match.start() - CONTEXT), min(match.end(), match.start() + 4 * CONTEXT) + CONTEXT
    return (ELLIPSIS if start else "") + " ".join(text[start:end].split()) + (ELLIPSIS if end < len(text) else "")


def list_remains(tx: Transaction, body: Body, plan: Plan) -> Remains:
    target = plan.target
    wanted = Phrase(*target.words.texts, *target.names.texts)
    terms = "\0".join((body.name, *list_json_text(tx.terms_as_written(body.terms))))
    names = "\0".join(person.name for person in tx.everybody() if person.id != target.person)
    has_uploads = any(tx.uploads(other.id) for other in (tx.bodies() if target.person else (body,)))
    return Remains(
        log_entries=tuple(sorted(plan.log_entries)),
        similar=plan.similar,
        other_interests=plan.other_interests,
        fixed=("terms",) * wanted.is_in(terms) + ("name",) * target.words.is_in(names) + ("papers",) * has_uploads,
    )


def make_token(request: tuple[str, ...], plan: Plan) -> str:
    """Return a hash of an erasure request and the places that it affects, for confirming a preview.

    Copies are left out, because messages and stored responses come and go while someone reads the preview.
    """
    cells = [(cell.table, cell.column, cell.decision, cell.meeting) for cell in plan.cells if cell.table not in COPIES]
    return hashlib.sha256(repr((request, cells)).encode()).hexdigest()[:24]
