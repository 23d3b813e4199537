"""Checks that every text for which the log holds a mark is in the file, unless it was erased or is a secret vote."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from bot.evidence.verifier.decisions import UNREADABLE, Decisions

HASH = re.compile("[0-9a-f]{64}")
PLAIN_HASH_FIELD = re.compile("terms|root|(.*_)?(sha|sha256|hash)")
"""The fields of an entry that hold an ordinary hash. Any other hash is the mark of a text."""
VOTE_FIELDS = ("choice", "instruction", "record")
"""The fields that say how someone voted, in any type of entry."""
WITHHELD_FIELD = "secret_vote"
"""The field whose text is never exported."""


class MissingTexts:
    """Follows the log and collects the marks that have no text in the file."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self.texts = texts
        self.missing: dict[str, tuple[int, str, Any, bool]] = {}
        """By mark: the number of the entry, its type, its decision and whether the text belongs to a vote."""
        self.classes: dict[str, Any] = {}
        self.erased: set[str] = set()
        self.last_unlisted_erasure = 0
        """The number of the last erasure by an earlier release, which did not log which texts it removed."""

    def add(self, number: int, entry: Any) -> None:
        kind, data = str(entry.get("type")), entry["data"]
        if kind == "slack:decision:opened":
            self.classes[data.get("decision")] = data.get("class")
        if isinstance(entry.get("erased"), list):
            self.erased.update(map(str, entry["erased"]))
        elif kind.endswith(":record:erased") and "places" in data:
            self.last_unlisted_erasure = number
        vote_marks = set(find_vote_marks(data))
        for mark in find_marks(data):
            if mark not in self.texts and mark != data.get(WITHHELD_FIELD):
                self.missing.setdefault(mark, (number, kind, data.get("decision"), mark in vote_marks))

    def judge(self, decisions: Decisions) -> tuple[list[str], int]:
        """Return a problem for each entry that has lost a text, and the number of texts that may have been erased."""
        lost, doubtful = set(), 0
        for mark, (number, kind, decision, is_vote) in self.missing.items():
            if mark in self.erased or (is_vote and not self.shows_votes(decisions, decision)):
                continue
            # A person's name is erased from every body's documents, but only one body's log records the erasure.
            if number < self.last_unlisted_erasure or ":paper:" in kind:
                doubtful += 1
            else:
                lost.add(number)
        problems = [
            f"A text of entry {number} is missing, and the log has no erasure of it." for number in sorted(lost)
        ]
        return problems, doubtful

    def shows_votes(self, decisions: Decisions, decision: str) -> bool:
        if decision not in decisions.closed:
            return False
        try:
            terms = decisions.terms(decisions.closed[decision]["terms"])
            shown = terms.classes.get(self.classes[decision], {}).get("shown") or terms.ballots.get("shown")
        except UNREADABLE:
            return True
        return bool(shown != "never")


def find_vote_marks(value: Any) -> Iterator[str]:
    """Yield the marks of each vote and of the texts beside it, such as its reason.

    These texts are exported only for a decision that has closed, and whose terms show the votes.
    """
    if isinstance(value, dict):
        if any(value.get(field) for field in VOTE_FIELDS):
            yield from find_marks(value)
        else:
            yield from find_vote_marks(list(value.values()))
    elif isinstance(value, list):
        for item in value:
            yield from find_vote_marks(item)


def find_marks(value: Any, field: str = "") -> Iterator[str]:
    if isinstance(value, dict):
        for name, item in value.items():
            yield from find_marks(item, name)
    elif isinstance(value, list):
        for item in value:
            yield from find_marks(item, field)
    elif isinstance(value, str) and HASH.fullmatch(value) and not PLAIN_HASH_FIELD.fullmatch(field):
        yield value
