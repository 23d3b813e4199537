"""Show a document as Slack blocks, with the same text as its file, and the buttons that download it."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import groupby, zip_longest

from bot.documents.model import Bullets, Heading, Paper, Para, Run, Table
from bot.documents.model.paper import Part, Runs, list_rows_as_lines
from bot.rules.parsing.text import strip_credentials
from bot.text import Words, cut, width
from bot.views.components.blocks import PARAGRAPH, Block, actions, button, header, rich, split_text

UNSHOWN = frozenset({"signature", "quiet"})
"""Paragraph styles that only appear in files: signature lines and verification instructions."""


def blocks_of(paper: Paper, *, label_cells: bool = False) -> list[Block]:
    """Return a block for each section and item. With `label_cells`, each table cell starts with its heading."""
    status: Block = {"type": "rich_text_section", "elements": [_render_text(paper.status, bold=True)]}
    blocks = [header(f"{paper.body}: {paper.subtitle}"), *([rich(status)] if paper.status else [])]
    pending: list[Block] = []
    for part in drop_signing(paper.parts):
        if isinstance(part, Heading) and pending:
            blocks.append(rich(*pending))
            pending = []
        pending += _render_part(_label_cells(part) if label_cells and isinstance(part, Table) else part)
    return [*blocks, rich(*pending)] if pending else blocks


def drop_signing(parts: Sequence[Part]) -> list[Part]:
    """Leave out the lines to sign on, a heading that has nothing else beneath it, and the small print."""
    return [
        part
        for part, following in zip_longest(parts, parts[1:])
        if not (isinstance(part, Heading) and isinstance(following, Para) and following.look == "signature")
        and not (isinstance(part, Para) and part.look in UNSHOWN)
    ]


def _label_cells(table: Table) -> Table:
    if table.is_pasted:
        return table

    def label(heading: str, cell: Runs) -> Runs:
        return (Run(words=f"{heading}: "), *cell) if any(run.words.strip() for run in cell) else cell

    return replace(table, rows=tuple(tuple(map(label, table.columns, row, strict=False)) for row in table.rows))


def lines_of(parts: Iterable[Part]) -> list[str]:
    """Return each paragraph and list item as a plain line, for notifications and screen readers."""
    lines = (
        runs for part in parts for runs in (part.items if isinstance(part, Bullets) else _get_paragraph_runs(part))
    )
    return ["".join(run.words for run in runs) for runs in lines]


def _get_paragraph_runs(part: Part) -> tuple[Runs, ...]:
    return (part.runs,) if isinstance(part, Para) else ()


def block_of(parts: Iterable[Part]) -> Block:
    """Render parts of a paper as a single rich text block."""
    return rich(*(element for part in parts for element in _render_part(part)))


def _render_part(part: Part) -> list[Block]:
    match part:
        case Heading():
            return [_render_section(part.runs, bold=True)]
        case Para():
            if part.look in UNSHOWN:
                return []
            kind = "rich_text_quote" if part.look == "note" else "rich_text_section"
            return [{**_render_section(runs), "type": kind} for runs in _split_runs(part.runs)]
        case Bullets():
            if any(width("".join(run.words for run in item)) > PARAGRAPH for item in part.items):
                return _render_long_list(part)
            return _render_list(part.items, "ordered" if part.numbered else "bullet")
        case Table(is_pasted=True):
            return [_render_section(runs) for runs in _split_runs(_join_lines(list_rows_as_lines(part)))]
        case _:
            return _render_list((_join_cells(row) for row in part.rows), "bullet")


def _split_runs(runs: Runs) -> list[Runs]:
    """Split a paragraph into as many as it takes to fit Slack's limit."""
    paragraphs: list[list[Run]] = [[]]
    room = PARAGRAPH
    for run in runs:
        is_whole = run.person or run.link or width(run.words) <= PARAGRAPH
        for index, text in enumerate([run.words] if is_whole else split_text(run.words, PARAGRAPH)):
            if paragraphs[-1] and (index or width(text) > room):
                paragraphs.append([])
                room = PARAGRAPH
            paragraphs[-1].append(replace(run, words=text))
            room -= width(text)
    return [tuple(paragraph) for paragraph in paragraphs]


def _render_list(items: Iterable[Runs], style: str) -> list[Block]:
    return [{"type": "rich_text_list", "style": style, "elements": [_render_section(item) for item in items]}]


def _join_lines(lines: Iterable[Runs]) -> Runs:
    """Join lines with as few runs as possible. With an element for each cell, a long table would not fit in a modal."""
    runs = [run for line in lines for run in (*line, Run(words="\n"))][:-1]
    joined: list[Run] = []
    for is_plain, group in groupby(runs, key=lambda run: not (run.bold or run.link or run.person)):
        stretch = list(group)
        joined += [Run(words="".join(run.words for run in stretch))] if is_plain else stretch
    return tuple(joined)


def _render_long_list(part: Bullets) -> list[Block]:
    """Render a list as paragraphs, which can be split. An item in one of Slack's lists would be cut short."""
    marked = ((Run(words=f"{number}. " if part.numbered else "• "), *item) for number, item in enumerate(part.items, 1))
    return [_render_section(runs) for item in marked for runs in _split_runs(item)]


def _join_cells(row: tuple[Runs, ...]) -> Runs:
    """Join the non-empty cells of a table row into one line, separated by dashes."""
    joined: list[Run] = []
    for cell in row:
        if any(run.words.strip() for run in cell):
            joined += [*([Run(words=" – ")] if joined else []), *cell]
    return tuple(joined)


def _render_section(runs: Runs, *, bold: bool = False) -> Block:
    """Convert runs of text to a rich text section, truncated to Slack's limit."""
    elements: list[Block] = []
    room = PARAGRAPH
    for run in runs:
        if room <= 0:
            break
        if run.person:
            elements.append({"type": "user", "user_id": run.person})
        elif ":" in run.link:  # A link between pages of the site leads nowhere in Slack.
            elements.append({"type": "link", "url": run.link, "text": strip_credentials(run.link)})
        elif run.words:
            elements.append(_render_text(cut(run.words, room), bold=bold or run.bold))
        room -= len(run.words)
    return {"type": "rich_text_section", "elements": elements or [_render_text("–")]}


def _render_text(words: str, *, bold: bool = False) -> Block:
    element: Block = {"type": "text", "text": words}
    return {**element, "style": {"bold": True}} if bold else element


def file_button(document: str, about: str, words: Words) -> Block:
    """Return a button that opens the download form with `document` selected.

    `about` is the ID of the document's meeting or decision, or `=` followed by the committee's ID.
    """
    return button("file.ask", words.say("button-file"), f"{document} {about}".strip())


def as_a_file(document: str, body: str, words: Words) -> Block:
    """Return a row containing only the download button, to go below one of a committee's lists."""
    return actions(f"file-{body}", file_button(document, f"={body}" if body else "", words))
