"""Measure the CPU time needed to export long minutes and a register of thousands of decisions."""

import resource
import time
from dataclasses import replace
from pathlib import Path
from statistics import median

from bot.documents.writers import written
from tests.support.writers.examples import BOOK, LOG, long_minutes


def draw_on(pauses: Path) -> None:
    """Keep rendering minutes of 60 items, alternately as Word and PDF, whenever the file `pauses` exists.

    Run this in a thread, as the application does. After each document it sleeps one second for each byte in `pauses`.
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
    cases = (
        *((minutes, form, "minutes of 60 items") for form in ("word", "pdf", "page")),
        *((replace(minutes, parts=minutes.parts * 4), form, "four times as long") for form in ("word", "pdf")),
        *(
            (replace(book, sheets=(replace(LOG, rows=book.sheets[0].rows[:rows]),)), "workbook", f"{rows} decisions")
            for rows in (60, 500)
        ),
        *((book, form, f"{ROWS:,} decisions") for form in ("workbook", "csv", "json")),
    )
    for document, form, label in cases:
        written(document, form)  # warm up, so that imports are not measured
        times = []
        for _ in range(ROUNDS):
            before = time.process_time()
            written(document, form)
            times.append(time.process_time() - before)
        print(f"  {label + ' as ' + form:<60}{median(times) * 1000:>10.0f} ms")
    print(
        f"  {'memory at most, Python and all':<60}{resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024:>10} MB"
    )
