"""Writes a paper as plain text, for email and for copying."""

from bot.documents.model import Bullets, Heading, Paper, Para, Part, Run, Table
from bot.documents.model.paper import list_rows_as_lines, mended
from bot.documents.writers.layout import said


def write(paper: Paper) -> str:
    paper = mended(paper)
    head = "\n".join(line for line in (paper.marking, paper.body, paper.title, paper.subtitle, paper.status) if line)
    return "\n\n".join([head, *filter(None, map(_render_part, paper.parts))]) + "\n"


def _render_part(part: Part) -> str:
    match part:
        case Heading():
            words = said(part.runs).strip()
            heading = f"{words.upper()}\n{'=' * min(len(words), 60)}" if part.level == 1 else words
            return f"{part.marking}\n\n{heading}" if part.marking else heading
        case Para():
            return _render_runs(part.runs) + (" ________" if part.look == "signature" else "")
        case Bullets():
            marks = (f"{at}." if part.numbered else "-" for at in range(1, len(part.items) + 1))
            return "\n".join(f"{mark} {_render_runs(item)}" for mark, item in zip(marks, part.items, strict=True))
        case Table():
            return _render_table(part)


def _render_table(table: Table) -> str:
    """Render a table with one line per row, labelling each cell but the first. Aligned columns break on a phone."""
    if table.is_pasted:
        return "\n".join(map(_render_runs, list_rows_as_lines(table)))
    rows = []
    for row in table.rows:
        first, *rest = (_render_runs(cell).replace("\n", " ") for cell in row)
        named = (f"{name}: {cell}" for name, cell in zip(table.columns[1:], rest, strict=True) if cell)
        rows.append("; ".join([f"- {first}", *named]))
    return "\n".join([f"{table.about}:", *rows])


def _render_runs(runs: tuple[Run, ...]) -> str:
    return "".join(f"{run.words} ({run.link})" if run.link and run.link != run.words else run.words for run in runs)
