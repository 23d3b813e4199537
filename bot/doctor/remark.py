"""What a look at one thing came to."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum


class Grade(Enum):
    WELL = "ok"
    NOTE = "note"
    """It works; somebody may want to know."""
    TROUBLE = "mend"


@dataclass(frozen=True, slots=True)
class Remark:
    """`mend`: what to do about it, a sentence; "" where all is well."""

    grade: Grade
    said: str
    mend: str = ""


def well(said: str) -> Remark:
    return Remark(Grade.WELL, said)


def note(said: str, mend: str) -> Remark:
    return Remark(Grade.NOTE, said, mend)


def trouble(said: str, mend: str) -> Remark:
    return Remark(Grade.TROUBLE, said, mend)
