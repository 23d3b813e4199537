"""The size of the long proofs: short by default, and full with QUORATE_PROOFS=all.

A full proof takes hours, so it runs in parts. Finished parts are recorded in `.proofs`, which lets an interrupted run
resume. `python -m tests.proofs` prints the totals.
"""

import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest

ALL = os.environ.get("QUORATE_PROOFS") == "all"
NOTES = Path(__file__).parent.parent / ".proofs"


def tries(some: int, all_of_them: int) -> int:
    """Return the number of attempts for a proof."""
    return all_of_them if ALL else some


def parts(some: int, all_of_them: int, a_part: int) -> list[tuple[int, int]]:
    """Return `(part, attempts)` parameters: a single short part, or as many parts as the full proof takes."""
    if not ALL:
        return [(0, some)]
    return [(n, min(a_part, all_of_them - n * a_part)) for n in range(-(-all_of_them // a_part))]


def prove(name: str, part: int, work: Callable[[], dict[str, int]]) -> None:
    """Run one part, unless an earlier run finished it. `work` returns the part's counts."""
    note = NOTES / f"{name}-{part}.json"
    if ALL and note.exists():
        pytest.skip(f"done before: {note.read_text(encoding='utf-8')}")
    counts = work()
    print(name, counts)
    if ALL:
        NOTES.mkdir(exist_ok=True)
        note.write_text(json.dumps(counts), encoding="utf-8")


def show() -> None:
    """Print the totals of all finished parts."""
    total: dict[str, dict[str, int]] = {}
    for note in sorted(NOTES.glob("*.json")):
        kind = total.setdefault(note.stem.rpartition("-")[0], {"parts": 0})
        for label, count in {"parts": 1, **json.loads(note.read_text(encoding="utf-8"))}.items():
            kind[label] = kind.get(label, 0) + count
    for name, counts in total.items():
        print(f"{name}: " + ", ".join(f"{count} {label}" for label, count in counts.items()))


if __name__ == "__main__":
    show()
