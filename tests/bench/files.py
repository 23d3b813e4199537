"""What processor time it takes to write the minutes of a long meeting, and a register of thousands of decisions, as files."""

from __future__ import annotations

import resource
import time
from dataclasses import replace
from pathlib import Path
from statistics import median

from bot.writers import written
from tests.writers.examples import BOOK, LOG, long_minutes


def draw_on(pauses: Path) -> None:
    """Minutes of 60 items as Word and as PDF in turn, in a thread as the program does, while this file is there.

    After each nothing is written for as many seconds as that file has letters.
    """
    minutes = long_minutes()
    while True:
        for form in ("word", "pdf"):
            while not pauses.exists():
                time.sleep(0.05)
            pause = pauses.stat().st_size
            written(minutes, form)
            time.sleep(pause)


ROUNDS = 9
ROWS = 5_000


def show() -> None:
    minutes = long_minutes()
    book = replace(BOOK, sheets=(replace(LOG, rows=tuple(LOG.rows[at % 3] for at in range(ROWS))),))
    tried = (
        *((minutes, form, "minutes of 60 items") for form in ("word", "pdf", "page")),
        *((replace(minutes, parts=minutes.parts * 4), form, "four times as long") for form in ("word", "pdf")),
        *(
            (replace(book, sheets=(replace(LOG, rows=book.sheets[0].rows[:rows]),)), "workbook", f"{rows} decisions")
            for rows in (60, 500)
        ),
        *((book, form, f"{ROWS:,} decisions") for form in ("workbook", "csv", "json")),
    )
    for document, form, what in tried:
        written(document, form)  # what it needs is loaded once
        took = []
        for _ in range(ROUNDS):
            before = time.process_time()
            written(document, form)
            took.append(time.process_time() - before)
        print(f"  {what + ' as ' + form:<60}{median(took) * 1000:>10.0f} ms")
    print(
        f"  {'memory at most, Python and all':<60}{resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024:>10} MB"
    )
