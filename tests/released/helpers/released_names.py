from __future__ import annotations

from collections import defaultdict
from pathlib import Path

HERE = Path(__file__).parents[1]
FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH = "066c955", "fab34837", "f93654ed", "54304bfc", "963f4e5f", "59b114e9"
SEVENTH = "1d05de31"


def read_release(commit):
    """Each module's public names, with their signatures."""
    modules = defaultdict(dict)
    for line in (HERE / f"{commit}.txt").read_text("utf-8").splitlines():
        location, _, signature = line.partition(" ")
        module, _, name = location.partition(":")
        modules[module].update({name: signature} if name else {})
    return modules


RELEASES = {commit: read_release(commit) for commit in (FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH)}
