"""The parts of a paper in Word's own language."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from html import escape
from itertools import zip_longest

from bot.papers import Bullets, Heading, Para, Part, Run, Table
from bot.writers.room import columns, leads_to, said

EDGE, TINT = "B1B4B6", "EAF1F0"
STYLE = {"lead": "lead", "decision": "decision", "quiet": "quiet", "signature": "signature line"}
POINT = 20
"""Word counts in twentieths of a point."""


@dataclass(frozen=True, kw_only=True, slots=True)
class Parts:
    """`ids`: of the styles; `width`: of the text, in points; `titles`: what the list of contents leads to.

    `link`: gives an address its id; `begun`: gives one to a new list.
    """

    ids: Mapping[str, str]
    width: float
    link: Callable[[str], str]
    begun: Callable[..., int]
    titles: tuple[Heading, ...] = ()

    def written(self, parts: tuple[Part, ...]) -> str:
        """Two tables need a paragraph between them, or Word makes one of both."""
        out = []
        before: Part | None = None
        for part, after in zip_longest(parts, parts[1:]):
            if isinstance(before, Table) and isinstance(part, Table):
                out.append(self.line("cell", ""))
            out.append(self._part(part, before, after))
            before = part
        if isinstance(before, Table):
            out.append(self.line("cell", ""))
        return "".join(out)

    def line(self, style: str, runs: str, more: str = "") -> str:
        return f'<w:p><w:pPr><w:pStyle w:val="{self.ids[style]}"/>{more}</w:pPr>{runs}</w:p>'

    def say(self, runs: tuple[Run, ...]) -> str:
        return "".join(map(self._run, runs))

    def contents(self, name: str) -> str:
        """Each leads to its place. No page numbers: Word would ask each reader whether to count them."""
        lines = (
            self.line(f"toc {one.level}", f'<w:hyperlink w:anchor="_part{at}">{words(said(one.runs))}</w:hyperlink>')
            for at, one in enumerate(self.titles)
        )
        return self.line("heading 1", words(name)) + "".join(lines)

    def _part(self, part: Part, before: Part | None, after: Part | None) -> str:
        stays = "<w:keepNext/>" if leads_to(part, after) else ""
        match part:
            case Heading():
                return self.line(
                    f"heading {part.level}", self._marked(part), "<w:pageBreakBefore/>" if part.new_page else ""
                )
            case Para():
                return self._para(part, stays, after_table=isinstance(before, Table))
            case Bullets():
                number = self.begun(numbered=part.numbered)
                list_ = f'<w:numPr><w:ilvl w:val="0"/><w:numId w:val="{number}"/></w:numPr>'
                style = "list number" if part.numbered else "list bullet"
                return "".join(self.line(style, self.say(one), list_) for one in part.items)
            case Table():
                return self._table(part)

    def _marked(self, heading: Heading) -> str:
        runs = self.say(heading.runs)
        at = next((at for at, one in enumerate(self.titles) if one is heading), None)
        if at is None:
            return runs
        return f'<w:bookmarkStart w:id="{at}" w:name="_part{at}"/>{runs}<w:bookmarkEnd w:id="{at}"/>'

    def _para(self, part: Para, more: str, *, after_table: bool) -> str:
        runs = self.say(part.runs)
        if part.look == "signature":
            end = round(self.width * POINT)
            more += f'<w:tabs><w:tab w:val="right" w:leader="underscore" w:pos="{end}"/></w:tabs>'
            runs += f"{words(' ')}<w:r><w:tab/></w:r>"
        if after_table:
            more += '<w:spacing w:before="200"/>'
        return self.line(STYLE.get(part.look, "normal"), runs, more)

    def _table(self, table: Table) -> str:
        """The first row is repeated on each page, and read out as headings. No row is cut in two."""
        widths = [round(one * POINT) for one in columns(table, self.width)]
        about = escape(table.about)
        edges = "".join(
            f'<w:{one} w:val="single" w:sz="4" w:space="0" w:color="{EDGE}"/>' for one in ("top", "bottom", "insideH")
        )
        inset = "".join(
            f'<w:{side} w:w="{wide}" w:type="dxa"/>'
            for side, wide in (("top", 45), ("left", 100), ("bottom", 45), ("right", 100))
        )
        grid = "".join(f'<w:gridCol w:w="{one}"/>' for one in widths)
        head = tuple((Run(words=one, bold=True),) for one in table.columns)
        rows = (self._row(table, row, widths, head=at == 0) for at, row in enumerate((head, *table.rows)))
        return (
            f'<w:tbl><w:tblPr><w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:tblBorders>{edges}</w:tblBorders>'
            f'<w:tblLayout w:type="fixed"/><w:tblCellMar>{inset}</w:tblCellMar>'
            '<w:tblLook w:val="0620" w:firstRow="1" w:lastRow="0" w:firstColumn="0" w:lastColumn="0" w:noHBand="1" '
            'w:noVBand="1"/>'
            f'<w:tblCaption w:val="{about}"/><w:tblDescription w:val="{about}"/></w:tblPr>'
            f"<w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"
        )

    def _row(self, table: Table, row: tuple[tuple[Run, ...], ...], widths: list[int], *, head: bool) -> str:
        shade = f'<w:shd w:val="clear" w:color="auto" w:fill="{TINT}"/>' if head else ""
        cells = (
            f'<w:tc><w:tcPr><w:tcW w:w="{wide}" w:type="dxa"/>{shade}</w:tcPr>'
            + self.line(
                "cell",
                self.say(cell),
                ("<w:keepNext/>" if head else "") + ('<w:jc w:val="right"/>' if place in table.figures else ""),
            )
            + "</w:tc>"
            for place, (cell, wide) in enumerate(zip(row, widths, strict=True))
        )
        return f"<w:tr><w:trPr><w:cantSplit/>{'<w:tblHeader/>' if head else ''}</w:trPr>{''.join(cells)}</w:tr>"

    def _run(self, run: Run) -> str:
        look = f'<w:rStyle w:val="{self.ids["hyperlink"]}"/>' if run.link else ""
        look += "<w:b/>" if run.bold else ""
        look += f'<w:lang w:val="{escape(run.lang)}"/>' if run.lang else ""
        written = words(run.words, look)
        return f'<w:hyperlink r:id="{self.link(run.link)}">{written}</w:hyperlink>' if run.link else written


def words(text: str, look: str = "") -> str:
    """One run, with its line ends and tabs."""
    pieces = (
        {"\n": "<w:br/>", "\t": "<w:tab/>"}.get(one) or f'<w:t xml:space="preserve">{escape(one, quote=False)}</w:t>'
        for one in re.split("([\n\t])", text)
        if one
    )
    return f"<w:r>{f'<w:rPr>{look}</w:rPr>' if look else ''}{''.join(pieces)}</w:r>"
