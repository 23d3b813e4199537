"""Renders the parts of a paper as WordprocessingML."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from html import escape
from itertools import zip_longest

from bot.papers import Bullets, Heading, Para, Part, Run, Table
from bot.writers.room import columns, fit_to_page, leads_to, said

EDGE, TINT = "B1B4B6", "EAF1F0"
STYLE = {"lead": "lead", "decision": "decision", "quiet": "quiet", "signature": "signature line"}
POINT = 20
"""Word counts in twentieths of a point."""


@dataclass(frozen=True, kw_only=True, slots=True)
class Parts:
    """Renders paper parts for one Word document.

    `ids` maps style names to IDs, `width` is the text width in points, and `titles` has the headings for the table of
    contents. `link` returns the relationship ID for a URL, and `begun` returns the ID of a new list.
    """

    ids: Mapping[str, str]
    width: float
    link: Callable[[str], str]
    begun: Callable[..., int]
    titles: tuple[Heading, ...] = ()

    def written(self, parts: tuple[Part, ...]) -> str:
        """Render parts as XML. Adjacent tables get a paragraph between them, or Word would merge them."""
        out, parts = [], tuple(fit_to_page(part, self.width) for part in parts)
        before: Part | None = None
        for part, after in zip_longest(parts, parts[1:]):
            if isinstance(before, Table) and isinstance(part, Table | Bullets if before.is_pasted else Table):
                out.append(self.line("cell", ""))
            out.append(self._render_part(part, before, after))
            before = part
        if isinstance(before, Table):
            out.append(self.line("cell", ""))
        return "".join(out)

    def line(self, style: str, runs: str, more: str = "") -> str:
        """Render a paragraph in the named style. `more` is XML for extra paragraph properties."""
        return f'<w:p><w:pPr><w:pStyle w:val="{self.ids[style]}"/>{more}</w:pPr>{runs}</w:p>'

    def say(self, runs: tuple[Run, ...]) -> str:
        """Render runs as XML."""
        return "".join(map(self._render_run, runs))

    def contents(self, name: str) -> str:
        """Render a linked table of contents. It has no page numbers, as Word would ask each reader to update them."""
        lines = (
            self.line(
                f"toc {min(title.level, 2)}",
                f'<w:hyperlink w:anchor="_part{at}">{words(said(title.runs))}</w:hyperlink>',
            )
            for at, title in enumerate(self.titles)
        )
        return self.line("heading 1", words(name)) + "".join(lines)

    def _render_part(self, part: Part, before: Part | None, after: Part | None) -> str:
        stays = "<w:keepNext/>" if leads_to(part, after) else ""
        match part:
            case Heading():
                return self.line(
                    f"heading {part.level}", self._render_heading(part), "<w:pageBreakBefore/>" if part.new_page else ""
                )
            case Para():
                return self._render_para(part, stays, after_table=isinstance(before, Table))
            case Bullets():
                number = self.begun(numbered=part.numbered)
                list_ = f'<w:numPr><w:ilvl w:val="0"/><w:numId w:val="{number}"/></w:numPr>'
                style = "list number" if part.numbered else "list bullet"
                return "".join(self.line(style, self.say(item), stays + list_) for item in part.items)
            case Table():
                return self._render_table(part, stays=bool(stays))

    def _render_heading(self, heading: Heading) -> str:
        runs = self.say(heading.runs)
        at = next((at for at, title in enumerate(self.titles) if title is heading), None)
        if at is None:
            return runs
        return f'<w:bookmarkStart w:id="{at}" w:name="_part{at}"/>{runs}<w:bookmarkEnd w:id="{at}"/>'

    def _render_para(self, part: Para, extra: str, *, after_table: bool) -> str:
        runs = self.say(part.runs)
        if part.look == "signature":
            end = round(self.width * POINT)
            extra += f'<w:tabs><w:tab w:val="right" w:leader="underscore" w:pos="{end}"/></w:tabs>'
            runs += f"{words(' ')}<w:r><w:tab/></w:r>"
        if after_table:
            extra += '<w:spacing w:before="200"/>'
        return self.line(STYLE.get(part.look, "normal"), runs, extra)

    def _render_table(self, table: Table, *, stays: bool) -> str:
        """Render a table. Its header row repeats on each page, and no row is split across pages."""
        widths = [round(width * POINT) for width in columns(table, self.width)]
        about = escape(table.about)
        edges = "".join(
            f'<w:{side} w:val="single" w:sz="4" w:space="0" w:color="{EDGE}"/>' for side in ("top", "bottom", "insideH")
        )
        inset = "".join(
            f'<w:{side} w:w="{wide}" w:type="dxa"/>'
            for side, wide in (("top", 45), ("left", 100), ("bottom", 45), ("right", 100))
        )
        grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in widths)
        head = tuple((Run(words=name, bold=True),) for name in table.columns)
        rows = [self._render_row(table, head, widths, head=True, stays=True)] if table.has_headings else []
        rows += (
            self._render_row(table, row, widths, head=False, stays=stays and row is table.rows[-1])
            for row in table.rows
        )
        caption = "" if table.is_pasted else f'<w:tblCaption w:val="{about}"/><w:tblDescription w:val="{about}"/>'
        return (
            f'<w:tbl><w:tblPr><w:tblW w:w="{sum(widths)}" w:type="dxa"/><w:tblBorders>{edges}</w:tblBorders>'
            f'<w:tblLayout w:type="fixed"/><w:tblCellMar>{inset}</w:tblCellMar>'
            '<w:tblLook w:val="0620" w:firstRow="1" w:lastRow="0" w:firstColumn="0" w:lastColumn="0" w:noHBand="1" '
            'w:noVBand="1"/>'
            f"{caption}</w:tblPr><w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"
        )

    def _render_row(
        self, table: Table, row: tuple[tuple[Run, ...], ...], widths: list[int], *, head: bool, stays: bool
    ) -> str:
        shade = f'<w:shd w:val="clear" w:color="auto" w:fill="{TINT}"/>' if head else ""
        cells = (
            f'<w:tc><w:tcPr><w:tcW w:w="{wide}" w:type="dxa"/>{shade}</w:tcPr>'
            + self.line(
                "cell",
                self.say(cell),
                ("<w:keepNext/>" if stays else "") + ('<w:jc w:val="right"/>' if place in table.figures else ""),
            )
            + "</w:tc>"
            for place, (cell, wide) in enumerate(zip(row, widths, strict=True))
        )
        # Word cuts off a row that is taller than the page, unless it may be split.
        is_tall = table.is_pasted and any(
            len(said(cell)) > wide / POINT * 2 for cell, wide in zip(row, widths, strict=True)
        )
        whole = "" if is_tall else "<w:cantSplit/>"
        return f"<w:tr><w:trPr>{whole}{'<w:tblHeader/>' if head else ''}</w:trPr>{''.join(cells)}</w:tr>"

    def _render_run(self, run: Run) -> str:
        look = f'<w:rStyle w:val="{self.ids["hyperlink"]}"/>' if run.link else ""
        look += "<w:b/>" if run.bold else ""
        look += f'<w:lang w:val="{escape(run.lang)}"/>' if run.lang else ""
        written = words(run.words, look)
        return f'<w:hyperlink r:id="{self.link(run.link)}">{written}</w:hyperlink>' if run.link else written


def words(text: str, look: str = "") -> str:
    """Render text as one Word run, with its line breaks and tabs. `look` is XML for the run's properties."""
    pieces = (
        {"\n": "<w:br/>", "\t": "<w:tab/>"}.get(bit) or f'<w:t xml:space="preserve">{escape(bit, quote=False)}</w:t>'
        for bit in re.split("([\n\t])", text)
        if bit
    )
    return f"<w:r>{f'<w:rPr>{look}</w:rPr>' if look else ''}{''.join(pieces)}</w:r>"
