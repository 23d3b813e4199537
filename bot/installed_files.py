"""Detect an installation that mixes files from two releases.

This imports only the standard library, because in such an installation other modules may not load.
"""

from __future__ import annotations

import csv
import hashlib
import re
import shlex
import sys
from base64 import urlsafe_b64encode
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parent.parent
_PACKAGES = ("bot", "storage")
_MESSAGE_ID = re.compile(rb"\n(-?[A-Za-z][\w-]*) *=")


class Damage(NamedTuple):
    problem: str
    repair: str


def find_damage(root: Path) -> Damage | None:
    """Check the packages in `root`. A checkout has no installer's record, so only its messages are checked."""
    records = sorted(root.glob("quorate-*.dist-info/RECORD"))
    faults = [fault for record in records for fault in _compare_with_record(root, record)]
    faults = faults or list(_find_repeated_messages(root))
    if not faults:
        return None
    others = f" (and {len(faults) - 1} more)" if len(faults) > 1 else ""
    problem = f"Quorate's files are not all from one release: {faults[0]}{others}."
    repair = "To repair it, put Quorate's source in a new, empty folder, and"
    if not records:
        return Damage(problem, f"{repair} install it from there.")
    # Reinstalling is not enough, because pip removes only the files that it recorded.
    folders = [*(root / package for package in _PACKAGES), *(record.parent for record in records)]
    remove = shlex.join(["rm", "-rf", *map(str, folders)])
    install = shlex.join([sys.executable, "-m", "pip", "install", "--no-deps", "--no-build-isolation", "."])
    return Damage(problem, f"{repair} rebuild your container image or run this there: {remove} && {install}")


def _compare_with_record(root: Path, record: Path) -> Iterator[str]:
    """Compare the files with the list that the installer wrote. Ignore bytecode, and types that are never shipped."""
    rows = csv.reader(record.read_text("utf-8").splitlines())
    hashes = {row[0]: row[1] for row in rows if len(row) > 1 and row[0].partition("/")[0] in _PACKAGES}
    suffixes = {Path(name).suffix for name in hashes} - {".pyc", ""}
    present = {path.relative_to(root).as_posix() for package in _PACKAGES for path in (root / package).rglob("*")}
    for name in sorted(present | hashes.keys()):
        if Path(name).suffix not in suffixes:
            continue
        if name not in hashes:
            yield f"{name} does not belong"
        elif name not in present:
            yield f"{name} is missing"
        elif hashes[name] and not _has_hash(root / name, hashes[name]):
            yield f"{name} has changed"


def _has_hash(path: Path, recorded: str) -> bool:
    algorithm, _, digest = recorded.partition("=")
    return urlsafe_b64encode(hashlib.new(algorithm, path.read_bytes()).digest()).decode().rstrip("=") == digest


def _find_repeated_messages(root: Path) -> Iterator[str]:
    """Find what no record can show: source that was already mixed, such as one release unpacked over another."""
    defined_in: dict[tuple[str, bytes], str] = {}
    for path in sorted(root.glob("bot/text/*/*.ftl")):
        language, name = path.parent.name, path.name
        messages = _MESSAGE_ID.findall(b"\n" + path.read_bytes())
        if others := {defined_in.setdefault((language, message), name) for message in messages} - {name}:
            yield f"{path.relative_to(root).as_posix()} repeats messages from {min(others)}"
