"""The field in which an agenda is pasted, and the button that fills it from the last meeting."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.parsing.agendas import bullet_indented_lines, read_agenda, separate_cells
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
    first, *later = render_boxes(field, bullet_indented_lines(separate_cells(text)), words)
    blocks = [first, *({**box, "optional": True} for box in later)]
    offer = button(last_agenda, words.say("button-last-agenda"), "-")
    return [*blocks, actions("last-agenda", offer)] if last_agenda else blocks


def add_last_agenda(typed: str, lines: Sequence[AgendaLine], words: Words) -> str:
    """Return the last agenda, followed by any other lines that have been typed."""
    last = [str(replace(line, title=line.title or words.say("agenda-last-minutes"))) for line in lines]
    others = (line for line in map(str, read_agenda(clean_agenda(typed))) if line not in last)
    return "\n".join((*last, *others))
