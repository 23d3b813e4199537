"""Play the five meetings, and print how much of each is recorded truthfully: `python -m tests.write_ups.meetings`."""

import argparse
import asyncio
import logging
import sys
from collections import Counter
from pathlib import Path

import structlog

from bot.documents.writers import pdf
from tests.support.databases import run_folder
from tests.write_ups.meetings.events import Label
from tests.write_ups.meetings.playing import play
from tests.write_ups.meetings.record import list_differences
from tests.write_ups.meetings.stories import STORIES

HEADINGS = ("Meeting", "Truthful", "Workaround", "False", "Impossible", "Her taps", "Confirmations", "Same as live")


def format_row(*cells: object) -> str:
    return f"| {' | '.join(map(str, cells))} |"


async def measure(letters: list[str], pdfs: Path | None) -> int:
    """Print the table, then each event that is not truthful. Return 1 if any is false or differs from live."""
    rows, notes, total, has_difference = [format_row(*HEADINGS), "|---" * len(HEADINGS) + "|"], [], Counter(), False
    for letter in letters:
        story = STORIES[letter]
        live, late = [await play(story, run_folder(), is_late=is_late) for is_late in (False, True)]
        labels = {event: event.judge(late.record) for event in story.events}
        counts, differences = Counter(labels.values()), list_differences(live.record, late.record)
        figures = (*(counts[label] for label in Label), late.taps, late.confirmations, "no" if differences else "yes")
        rows.append(format_row(f"{letter}. {story.name}", *figures))
        notes += [
            f"{letter}, {label}: {event.what}. {event.workaround}".strip()
            for event, label in labels.items()
            if label is not Label.TRUTHFUL
        ]
        notes += [f"{letter}, {part}\n    live: {one}\n    late: {other}" for part, (one, other) in differences.items()]
        total, has_difference = total + counts, has_difference or bool(differences)
        if pdfs is not None:
            (pdfs / f"{letter}.pdf").write_bytes(pdf.write(late.paper))
    rows.append(format_row(f"{total.total()} events", *(total[label] for label in Label), "", "", ""))
    sys.stdout.write("\n".join([*rows, "", "The labels are model-labelled.", *notes, ""]))
    return int(has_difference or bool(total[Label.FALSE]))


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.write_ups.meetings", description=__doc__)
    parser.add_argument("--meeting", action="append", choices=list(STORIES), help="play only this one; repeatable")
    parser.add_argument("--pdfs", type=Path, metavar="FOLDER", help="also save each meeting's minutes there")
    options = parser.parse_args()
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.WARNING))
    return asyncio.run(measure(options.meeting or list(STORIES), options.pdfs))


if __name__ == "__main__":
    sys.exit(main())
