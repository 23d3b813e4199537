"""What happened at a meeting, and the checks that find it in the record."""

from collections.abc import Callable
from enum import StrEnum
from typing import Any

from tests.write_ups.meetings.record import Record

Check = Callable[[Record], bool]


class Label(StrEnum):
    TRUTHFUL = "truthful"
    WORKAROUND = "workaround"
    """The record is not wrong, but has it only as a note, or the secretary must add something by hand."""
    FALSE = "false"
    IMPOSSIBLE = "impossible"


class Event:
    """`workaround` says what is missing from the record. The checks then cover what it does have."""

    def __init__(self, what: str, check: Check, *checks: Check, workaround: str = "") -> None:
        self.what, self.checks, self.workaround = what, (check, *checks), workaround

    def judge(self, record: Record) -> Label:
        if not all(check(record) for check in self.checks):
            return Label.FALSE
        return Label.WORKAROUND if self.workaround else Label.TRUTHFUL


def says(heading: str, *phrases: str) -> Check:
    return lambda record: all(phrase in record.find(heading) for phrase in phrases)


def says_only(heading: str, *lines: str) -> Check:
    return lambda record: record.find(heading) == "\n".join(lines)


def lists(label: str, *names: str) -> Check:
    """Check a line of the attendance list."""

    def check(record: Record) -> bool:
        lines = [line for line in record.minutes["Attendance"] if line.startswith(f"{label}:")]
        return len(lines) == 1 and all(name in lines[0] for name in names)

    return check


def in_order(*headings: str) -> Check:
    """Check that these items follow one another directly in the minutes."""

    def check(record: Record) -> bool:
        titles = list(record.minutes)
        runs = (titles[start : start + len(headings)] for start in range(len(titles) - len(headings) + 1))
        return any(all(words in title for words, title in zip(headings, run, strict=True)) for run in runs)

    return check


def has_row(sheet: str, *cells: Any) -> Check:
    """Check that one row of a register or the log has all of these values."""
    return lambda record: any(all(cell in row.values() for cell in cells) for row in record.sheets[sheet])


def by_consensus(title: str) -> Check:
    """Check the stored route, because documents word a consensus like any other agreement without a count."""
    return lambda record: title in record.by_consensus


def write_notes(subject: str, length: int) -> str:
    """Return exactly `length` characters of discussion, in numbered sentences so that a lost piece would show."""
    sentences = (f"Members discussed point {number} of {subject}." for number in range(1, length))
    return " ".join(sentences)[: length - 1].strip().ljust(length - 1, "s") + "."
