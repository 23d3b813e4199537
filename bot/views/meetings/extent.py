"""Show which lines a safeguard on an agenda item covers, and where it stops."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components.blocks import LABEL, OPTIONS, Block, bullets, rich, section
from storage.facts import ItemKind

if TYPE_CHECKING:
    from bot.services.agenda.extent import Extent
    from bot.text import Words
    from storage.facts import AgendaItem

_MAX_PARTS = 20
_UNTITLED = {ItemKind.DECLARATIONS: "item-declarations", ItemKind.MINUTES: "agenda-last-minutes"}


def render_extent(extent: Extent, words: Words) -> list[Block]:
    """List the covered parts, and name the next line. A long list loses its middle, because its end matters most."""
    names = [_name_line(part, extent, words) for part in extent.parts]
    if len(names) > _MAX_PARTS:
        names[_MAX_PARTS - 2 : -1] = [words.say("shared-ruling-items.more", count=len(names) - _MAX_PARTS + 1)]
    blocks = [rich(bullets(names))] if names else []
    if extent.stops_before is not None:
        blocks.append(section(words.say("extent-stops", line=_name_line(extent.stops_before, extent, words))))
    return blocks


def list_further_lines(extent: Extent, words: Words) -> list[tuple[str, str]]:
    """Return the ID and name of each line that "Also cover down to" offers."""
    return [(line.id, _name_line(line, extent, words)) for line in extent.further[:OPTIONS]]


def _name_line(item: AgendaItem, extent: Extent, words: Words) -> str:
    if item.title or item.kind is ItemKind.MATTER:
        title = words.called(own(item.title, LABEL))
    elif item.decision:  # Its reader may not be allowed to read that decision's title.
        title = words.say("extent-earlier-decision")
    else:
        title = words.say(_UNTITLED.get(item.kind, f"item-standing-{item.standing}"))
    return f"{extent.numbers.get(item.id, '')} {title}".strip()
