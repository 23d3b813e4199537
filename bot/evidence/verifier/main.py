"""Says whether a record agrees with itself and with what people noted of it, and what was not checked."""

from __future__ import annotations

import argparse
import hashlib
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import TextIO

from bot.evidence.verifier.bundle import Bundle, UnreadableError
from bot.evidence.verifier.checking import Checked
from bot.evidence.verifier.decisions import UNREADABLE
from bot.evidence.verifier.limits import MAX_FAULTS, TooManyFaultsError

AGREES, DIFFERS, CANNOT_TELL = 0, 2, 3
MAX_PROBLEMS = 20
MAX_WIDTH = 1_000


def main(arguments: Sequence[str] | None = None, out: TextIO | None = None) -> int:
    """Return 0 if the record agrees, 2 if it does not or a `--file` is unknown, and 3 if it cannot be read."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bundle", help="the file that ends in -evidence.zip")
    parser.add_argument("--words", action="append", default=[], help="four words that somebody noted of the record")
    parser.add_argument("--against", help="an older file of the same body: this one must begin with it")
    parser.add_argument(
        "--file", action="append", default=[], help="minutes or another paper: is it one that went out?"
    )
    options = parser.parse_args(arguments)
    return verify(options.bundle, options.words, options.against, options.file, out or sys.stdout)


def verify(bundle: str, words: Sequence[str], against: str | None, files: Sequence[str], out: TextIO) -> int:
    """Verify a bundle, write the report to `out`, and return the exit status."""
    noted = tuple("-".join(code.lower().replace("-", " ").split()) for code in words)
    try:
        status, lines = judge(bundle, noted, against, files)
    except TooManyFaultsError as error:
        status, lines = (
            DIFFERS,
            [*disagreement(error.problems[:MAX_PROBLEMS]), f"Checking stopped after {MAX_FAULTS:,} faults."],
        )
    except (UnreadableError, OSError) as error:
        status, lines = CANNOT_TELL, [f"This cannot be judged. {error}"]
    except MemoryError:
        status, lines = CANNOT_TELL, ["This cannot be judged. This computer has too little memory for it."]
    except UNREADABLE as error:
        status, lines = CANNOT_TELL, [f"This cannot be judged. Part of it has the wrong form ({type(error).__name__})."]
    out.write("\n".join(lines).encode(errors="replace").decode() + "\n")
    return status


def judge(bundle: str, noted: tuple[str, ...], against: str | None, files: Sequence[str]) -> tuple[int, list[str]]:
    """Return the exit status and the lines of the report."""
    older = Bundle(against) if against else None
    checked = Checked(Bundle(bundle), noted, older)
    papers = [paper(checked, name) for name in files]
    wrong, unknown = checked.problems, [line for fits, line in papers if not fits]
    if not checked.log.size:
        raise UnreadableError("The log in it is empty.")
    lines = [*told(checked, noted, against), *(line for fits, line in papers if fits)]
    lines = disagreement(wrong) if wrong else lines
    return DIFFERS if wrong or unknown else AGREES, [*lines, *unknown, *unchecked(checked)]


def disagreement(problems: Sequence[str]) -> list[str]:
    more = [f"And {len(problems) - MAX_PROBLEMS} more."] if len(problems) > MAX_PROBLEMS else []
    return ["THIS RECORD DOES NOT AGREE.", *(f"- {problem[:MAX_WIDTH]}" for problem in problems[:MAX_PROBLEMS]), *more]


def told(checked: Checked, words: Sequence[str], against: str | None) -> Iterator[str]:
    """Yield the report's lines about the checks that passed."""
    decisions, taken = checked.decisions, len(checked.checkpoints)
    points = f"{checked.agreeing} of {taken} checkpoints agree." if taken else "No checkpoint was taken yet."
    yield f"{checked.log.size} entries, in order, none missing or changed. {points}"
    again = f"{counted(decisions.counted, 'decision')} counted again from votes and terms: all as announced."
    yield again if decisions.counted else "No decision was counted again."
    if decisions.ratified:
        yield f"{counted(decisions.ratified, 'ratification')} counted again: the meetings could give them, and did."
    for code in words:
        yield f"The words {code} fit this record."
    if against:
        yield f"It begins with everything that stands in {Path(against).name}."


def list_not_recounted(checked: Checked) -> Iterator[str]:
    """Yield a line for each reason that decisions or ratifications were not recounted."""
    decisions = checked.decisions
    for why, number in sorted(decisions.uncounted.items()):
        yield f"Not counted again: {counted(number, 'decision')}, for {why}."
    for why, every in sorted(decisions.skipped.items()):
        refs = list(dict.fromkeys(every))  # A corrected ratification is in the log twice.
        more = f" and {len(refs) - MAX_PROBLEMS} more" if len(refs) > MAX_PROBLEMS else ""
        named = ", ".join(ref[:MAX_WIDTH] for ref in refs[:MAX_PROBLEMS])
        yield f"Not counted again: the ratification of {named}{more}, because {why}."


def unchecked(checked: Checked) -> Iterator[str]:
    """Yield the report's lines about what could not be checked, and whom to ask."""
    size, decisions = checked.log.size, checked.decisions
    if checked.seen < size:
        entries = f"entries {checked.seen + 1} to {size}"
        yield f"Not checked: whether {entries} are all that there were. Nobody outside has confirmed them."
    newest = max((int(note["size"]) for note in checked.witnesses), default=0)
    if checked.seen < newest:
        people = {note["person"] for note in checked.witnesses if note["size"] == newest}
        listed = checked.bundle.each("people.jsonl")
        names = {row["id"]: str(row.get("name"))[:MAX_WIDTH] for row in listed if str(row.get("id")) in people}
        who = " or ".join(sorted(str(names.get(person, person)) for person in people))
        yield f"Ask {who} for the four words noted after entry {newest}, and run this again with --words."
    yield from list_not_recounted(checked)
    if decisions.from_outside:
        older = counted(decisions.from_outside, "older decision")
        yield f"Not in the log: who was there and who was barred in {older}. That was taken from the database."
    if decisions.void:
        void = counted(decisions.void, "vote")
        yield f"Not checked: why {void} did not count, such as for a conflict of interest."
    if decisions.lapsed:
        lapsed = counted(decisions.lapsed, "member")
        yield f"Not checked: whether {lapsed}, left out for what they had missed, had missed it without a break."
    if checked.before:
        rows = counted(checked.before, "row")
        yield f"Not checked: {rows} recorded before Quorate. They stand as they were written down, and count nowhere."
    if checked.doubtful_texts:
        texts = counted(checked.doubtful_texts, "missing text")
        yield f"Not checked: {texts}, which an erasure may have removed without listing them in this log."
    yield "Not checked: the names in people.jsonl. The log knows people by their Slack IDs, so confirm those in Slack."
    if checked.checkpoints:
        yield "Not checked: the times in checkpoints.txt, missing lines, and older words that you did not give."
    yield "Not checked: whether those who voted were free to."


def paper(checked: Checked, name: str) -> tuple[bool, str]:
    """Return whether the log records this file as issued, and a line for the report."""
    digest = hashlib.sha256()
    with Path(name).open("rb") as file:
        for chunk in iter(lambda: file.read(1 << 20), b""):
            digest.update(chunk)
    mark = digest.hexdigest().encode()
    for entry, at, line in checked.papers:
        if mark in line:
            return True, f"{Path(name).name} is the one that went out on {at[:10]} (entry {entry})."
    return False, (
        f"UNKNOWN FILE: {Path(name).name} is not a file that went out, according to this record. "
        "It may have been edited or saved again, or made after this evidence."
    )


def counted(number: int, what: str) -> str:
    """Format a number with a singular or plural noun."""
    return f"{number} {what}{'' if number == 1 else 's'}"
