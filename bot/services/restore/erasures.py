"""Work out what was erased after a backup, so that it can be erased again.

The log never holds the erased words. They are found by comparing each text in the backup with the same text in the
replaced database, where a marker such as "[Erased on 3 May 2027: reason]" has taken their place.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from bot.services.bodies.erasure import ERASED, Erase
from bot.services.bodies.paper_erasure import PAPER_ERASED, ErasePaper
from storage.proof.erasing import TYPED
from storage.proof.text_columns import PERSONAL, SUBJECT_COLUMNS, is_about
from storage.snapshot import get_key_columns

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from storage.facts import Act
    from storage.snapshot import Row, Snapshot

_DERIVED_TABLES = frozenset({"outbox", "toldlines"})
_OWNER_COLUMNS = ("body", "decision", "meeting", "interest", *SUBJECT_COLUMNS)


@dataclass(slots=True)
class Erasures:
    """The erasures to repeat in one body."""

    commands: list[Erase] = field(default_factory=list)
    texts: set[str] = field(default_factory=set)
    """The commitments of the logged texts that were erased. Any that remain afterwards show that words were missed."""
    has_unmatched: bool = False
    """Whether a text was both edited and erased, so that the erased words cannot be recovered."""


def find_erasures(
    act: Act, events: Mapping[str, Sequence[dict[str, Any]]], restored: Snapshot, replaced: Snapshot
) -> dict[str, Erasures]:
    """Return the erasures among each body's lost `events`, by body."""
    erasures = {
        body: [event for event in lost if event["type"].endswith(ERASED) and "places" in event["data"]]
        for body, lost in events.items()
    }
    people = {event["data"].get("person") for lost in erasures.values() for event in lost} - {None}
    texts = _pair_texts(act.team, people, restored, replaced) if any(erasures.values()) else {}
    by_body = {}
    for body in (body for body, lost in erasures.items() if lost):
        by_body[body] = _find_in_body(act, body, erasures[body], texts.get(body, []), replaced)
        by_body[body].texts = {commitment for event in events[body] for commitment in event.get("erased", ())}
    return by_body


def find_paper_erasures(
    act: Act, events: Mapping[str, Sequence[dict[str, Any]]], replaced: Snapshot
) -> Iterator[ErasePaper]:
    """Yield a command for each uploaded paper that one of the lost `events` erased."""
    for body, lost in events.items():
        for event in (event for event in lost if event["type"].endswith(PAPER_ERASED)):
            data = event["data"]
            rows = replaced.rows("texts", "words", team=act.team, commitment=data["reason"])
            reason = rows[0]["words"] if rows else "…"
            yield ErasePaper(act=act, body=body, paper=data["upload"], reason=reason, first_by=event["actor"]["user"])


def _find_in_body(
    act: Act, body: str, events: Sequence[dict[str, Any]], texts: Sequence[tuple[str, str]], replaced: Snapshot
) -> Erasures:
    erasures, reasons = Erasures(), set()
    for data in (event["data"] for event in events):
        rows = replaced.rows("texts", "words", team=act.team, commitment=data.get("reason"))
        reason = rows[0]["words"] if rows else "…"
        reasons.add(reason)
        erasures.has_unmatched |= not rows
        if person := data.get("person"):
            names = replaced.rows("people", "name", team=act.team, id=person)
            instead = next((row["name"] for row in names if reason in row["name"]), f"[{reason}]")
            erasures.commands.append(_build_erasure(act, body, person=person, reason=reason, instead=instead))
    marker = re.compile(rf"(\[[^\[\]:]+: (?:{'|'.join(map(re.escape, sorted(reasons)))})\])")
    markers: dict[str, str] = {}
    for before, after in texts:
        if before != after and marker.search(after):
            replacements = recover_words(before, marker.split(after))
            erasures.has_unmatched |= replacements is None
            markers |= replacements or {}
    unchanged = "\n".join(before for before, after in texts if before == after)
    for words in sorted(markers, key=len, reverse=True):
        # Words that survive elsewhere were not erased. They were edited out, and what replaced them was erased.
        if not re.search(rf"(?<!\w){re.escape(words)}(?!\w)", unchanged):
            reason = next(reason for reason in sorted(reasons) if f": {reason}]" in markers[words])
            erasures.commands.append(_build_erasure(act, body, words=words, reason=reason, instead=markers[words]))
    return erasures


def _build_erasure(act: Act, body: str, *, reason: str, instead: str, words: str = "", person: str = "") -> Erase:
    return Erase(act=act, body=body, words=words, person=person, reason=reason, instead=instead, is_repeat=True)


def recover_words(before: str, parts: Sequence[str]) -> dict[str, str] | None:
    """Return what replaced each erased phrase of `before`, or None if the text was also edited.

    `parts` is the later text, split so that its odd entries are the markers.
    """
    first, *middle, last = parts
    if not (before.startswith(first) and before.endswith(last) and len(before) > len(first) + len(last)):
        return None
    span, markers, separators = before[len(first) : len(before) - len(last)], middle[::2], middle[1::2]
    phrases = _split(span, separators)
    if phrases is None:
        return None
    from_right = _split(span[::-1], [separator[::-1] for separator in reversed(separators)]) or []
    if phrases != [phrase[::-1] for phrase in reversed(from_right)]:
        return {span: "".join(middle)}  # It is unclear where one phrase ends, so the whole passage is replaced.
    return {phrase: marker for phrase, marker in zip(phrases, markers, strict=True) if phrase != marker}


def _split(text: str, separators: Sequence[str]) -> list[str] | None:
    """Split at the first occurrence of each separator in turn, leaving no part empty."""
    phrases = []
    for separator in separators:
        if (position := text.find(separator, 1)) < 0:
            return None
        phrases.append(text[:position])
        text = text[position + len(separator) :]
    return [*phrases, text] if text else None


def _pair_texts(
    team: str, people: set[str], restored: Snapshot, replaced: Snapshot
) -> dict[str, list[tuple[str, str]]]:
    """Return each body's typed texts as `(in the backup, in the replaced database)`."""
    owners = {
        row["id"]: row["body"]
        for table in ("decisions", "meetings")
        for row in restored.rows(table, "id", "body", team=team)
    }
    interests = {
        row["id"]
        for table in ("conflicts", "item_conflicts")
        for row in restored.rows(table, "id", "declared_by", team=team)
        if row["declared_by"] in people
    }
    pairs: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for table, columns in TYPED.items():
        for before, after in () if table in _DERIVED_TABLES else _pair_rows(team, table, restored, replaced):
            # Erasing a person clears what was recorded about them. It does not erase the same words elsewhere.
            cleared = PERSONAL[table] if table in PERSONAL and is_about(table, before, people, interests) else ()
            body = before.get("body") or owners.get(before.get("decision")) or owners.get(before.get("meeting"), "")
            for column in (column for column in columns if column not in cleared):
                old, new = _list_strings(before.get(column)), _list_strings(after.get(column))
                if len(old) == len(new):
                    pairs[body] += zip(old, new, strict=True)
                elif old:
                    pairs[body].append(("\n".join(old), "\n".join(new)))
    return pairs


def _pair_rows(team: str, table: str, restored: Snapshot, replaced: Snapshot) -> Iterator[tuple[Row, Row]]:
    key, typed = get_key_columns(table), TYPED[table]
    names = dict.fromkeys((*key, *_OWNER_COLUMNS, *typed))
    later = {tuple(map(row.get, key)): row for row in replaced.rows(table, *names, as_text=typed, team=team)}
    for row in restored.rows(table, *names, as_text=typed, team=team):
        if (match := later.get(tuple(map(row.get, key)))) is not None:
            yield row, match


def _list_strings(stored: str | None) -> list[str]:
    """Return a column's text or, if it holds JSON, the strings in it."""
    try:
        return list(_walk(json.loads(stored))) if stored and stored[0] in "[{" else [stored] if stored else []
    except ValueError:
        return [stored or ""]


def _walk(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _walk(item)
