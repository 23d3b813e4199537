"""Measure the CPU time needed to read fifty pages of terms of reference, including the start of the process."""

import asyncio
import resource
from textwrap import wrap

from bot.terms.interview.documents.read import read_in_background
from tests.support.interview.documents.files import draw, paragraph, pdf, word

PAGES, CLAUSES_A_PAGE = 50, 12
RULE = (
    "A meeting of the Committee may do no business unless four members are present, of whom one must be the Chair "
    "or the Vice-Chair. Papers are sent to every member at least five working days before meeting {} of the year, and "
    "the minutes follow within ten."
)


def draw_page(clauses: list[str]) -> str:
    """Draw each word separately, which costs the reader more than drawing whole lines."""
    lines = [line for clause in clauses for line in wrap(clause, 90)]
    return "".join(
        draw(40 + 5.5 * len(" ".join([*line.split()[:place], ""])), 800 - 14 * row, f"{text} ")
        for row, line in enumerate(lines)
        for place, text in enumerate(line.split())
    )


def show() -> None:
    pages = [
        [f"{page}.{clause} {RULE.format(page * 7)}" for clause in range(1, CLAUSES_A_PAGE + 1)]
        for page in range(1, PAGES + 1)
    ]
    clauses = [clause for page in pages for clause in page]
    files = {
        "text": "\n".join(clauses).encode(),
        "Word": word(*(paragraph(*(f"{text} " for text in clause.split())) for clause in clauses)),
        "PDF": pdf(*map(draw_page, pages)),
    }
    for form, data in files.items():
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        document = asyncio.run(read_in_background(data, form))
        seconds = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before
        print(f"  {f'{PAGES} pages of {form}, {len(document.sentences):,} sentences':<60}{seconds * 1000:>10.0f} ms")


if __name__ == "__main__":
    show()
