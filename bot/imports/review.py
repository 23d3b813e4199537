"""Collects the questions and notes that an import raises before anything is stored."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

LEAVE_OUT, IMPORT = "leave-out", "import"


class Option(NamedTuple):
    """A possible answer. `kind` chooses its label if `value` does not, and `text` is quoted in the label."""

    value: str
    kind: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """A question for the person importing. `subject` is its heading or field, and `detail` the text that raised it."""

    kind: str
    options: tuple[Option, ...]
    sheet: str = ""
    rows: tuple[int, ...] = ()
    subject: str = ""
    detail: str = ""
    default: str = ""
    """The answer that applies if none is given. Without one, the question holds up the import."""
    presumed: str = ""
    """The answer to take, with a warning, if no one can be asked. It is set only for rows that look ordinary."""

    @property
    def key(self) -> str:
        """A short ID that is the same each time the workbook is read."""
        identity = (self.kind, self.sheet, self.rows, self.subject, self.detail)
        return hashlib.sha256(repr(identity).encode()).hexdigest()[:8]


@dataclass(slots=True)
class Review:
    """Collects questions and notes while a workbook is read with the `answers` given so far."""

    answers: Mapping[str, str] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)
    """The questions that have not been answered."""
    unused: dict[tuple[str, str, str], list[int]] = field(default_factory=dict)
    """What is not imported: the row numbers, if any, by sheet, reason and column."""
    readings: dict[tuple[str, str, str], list[int]] = field(default_factory=dict)
    """The same for what is imported, but not quite as it was written."""

    @property
    def open_questions(self) -> list[Question]:
        return [question for question in self.questions if not question.default]

    def copy(self) -> Review:
        unused, readings = ({key: [*rows] for key, rows in notes.items()} for notes in (self.unused, self.readings))
        return Review(self.answers, [*self.questions], unused, readings)

    def ask(self, question: Question) -> str:
        """Return the answer, or the default. Return "" while there is neither."""
        answer = self.answers.get(question.key, "")
        if any(answer == option.value for option in question.options):
            return answer
        self.questions.append(question)
        return question.default

    def skip(self, sheet: str, reason: str, rows: Iterable[int] = (), column: str = "") -> None:
        self.unused.setdefault((sheet, reason, column), []).extend(rows)

    def explain(self, sheet: str, reason: str, rows: Iterable[int] = (), column: str = "") -> None:
        self.readings.setdefault((sheet, reason, column), []).extend(rows)
