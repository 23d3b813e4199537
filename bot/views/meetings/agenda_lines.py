"""The field in which an agenda is pasted, and the button that fills it from the last meeting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import align_indents, read_agenda, separate_cells
from bot.services.agenda.pasted import clean_agenda
from bot.views.components.blocks import Block, actions, button
from bot.views.components.boxes import render_boxes

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.parsing.agendas import AgendaLine
    from bot.text import Words
    from bot.views.components.form import Field


def render_lines_field(field: Field, text: str, words: Words, last_agenda: str = "") -> list[Block]:
    """Render as many boxes as the text needs. `last_agenda` is the button's action ID, if there is one to offer."""
    first, *later = render_boxes(field, align_indents(separate_cells(text)), words)
    blocks = [first, *({**box, "optional": True} for box in later)]
    offer = button(last_agenda, words.say("button-last-agenda"), "-")
    return [*blocks, actions("last-agenda", offer)] if last_agenda else blocks


def add_last_agenda(typed: str, lines: Sequence[AgendaLine], words: Words) -> str:
    """Return the last agenda, followed by any other lines that have been typed."""
    last = [replace(line, title=line.title or words.say("agenda-last-minutes")) for line in lines]
    known = set(map(str, last))
    others = (line for line in read_agenda(clean_agenda(typed)) if str(line) not in known)
    return "\n".join(map(_write_line, (*last, *others)))


def _write_line(line: AgendaLine) -> str:
    """Write a line so that it is read at the same depth again."""
    return "\t" * line.indent + f"{line.bullet} {line.text}".lstrip()
