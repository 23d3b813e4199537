"""An agenda as numbered rows under Part I and Part II, as the Agenda page shows it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.order import is_listed
from bot.services.common.fields import ITEM_TITLE_LIMIT
from bot.text import own, pieces, strong
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    BLOCKS_IN_MODAL,
    TEXT_IN_MESSAGE,
    Block,
    actions,
    bounded,
    bullets,
    button,
    fitted,
    header,
    paragraph,
    rich,
    section,
    spaced,
)
from bot.views.components.shortened import in_pieces
from bot.views.decisions.wording import reason_kept
from bot.views.meetings.items import TITLE, add_letter, add_number, is_named_by_heading, item_title, numbered_title
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

MAX_ROWS = BLOCKS_IN_MODAL - 10
"""The rest of a modal's blocks are kept for its heading and buttons."""
ITEMS_ON_PAGE = 40
"""An item with links takes two rows."""


def number_items(brief: MeetingBrief) -> dict[str, int]:
    """Return the position of each item that is on the agenda, by ID."""
    return {entry.item.id: number for number, entry in brief.agenda}


def list_shown(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the items on the agenda, except withheld parts that nothing would tell from their heading."""
    return [entry for _, entry in brief.agenda if not (entry.is_withheld and is_named_by_heading(entry, brief))]


def render_numbered(lines: Sequence[tuple[ItemBrief, str]], brief: MeetingBrief, lead: str = "") -> list[Block]:
    """Render a line about each item after its number, in blocks that can be dropped from the end if they don't fit."""
    heading = paragraph(f"{lead}\n" if brief.has_typed_numbers else lead, bold=True) if lead else None
    if brief.has_typed_numbers:  # Slack's own lists can only count from 1.
        parts = list(map(paragraph, spaced([add_number(line, entry, brief) for entry, line in lines])))
        return in_pieces(rich(heading, *parts))
    return in_pieces(rich(heading, bullets((line for _, line in lines), numbered=True))) if lines else []


def render_outline(brief: MeetingBrief, words: Words) -> tuple[list[str], list[Block]]:
    """Return a message's lines and blocks for every item's number and title, and then the items awaiting agreement.

    It shows no progress, so a meeting doesn't cause edits. It leaves half of the message for whatever is being asked.
    """
    listed = [(entry, add_letter(item_title(entry, words, TITLE), entry, brief, words)) for entry in list_shown(brief)]
    lines = [add_number(title, entry, brief) for entry, title in listed]
    blocks = render_numbered(listed, brief, words.say("tomorrow-agenda"))
    if waiting := [item_title(entry, words, TITLE) for entry in brief.items if entry.item.state == "proposed"]:
        lines += [words.say("agenda-awaiting"), *waiting]
        blocks += in_pieces(rich(paragraph(words.say("agenda-awaiting"), bold=True), bullets(waiting)))
    return lines, fitted(blocks, BLOCKS_IN_MESSAGE // 2, TEXT_IN_MESSAGE // 2, words.say("cut-agenda"))


def render_rows(
    brief: MeetingBrief,
    words: Words,
    describe: Callable[[ItemBrief], list[str]],
    menu: Callable[[ItemBrief], Block | None] = lambda _: None,
    *,
    showing: str = "",
) -> list[Block]:
    """Render a row for each item. `describe` gives the lines below its title, and `menu` the control beside it.

    A long agenda has pages. This is the one with the item whose ID is `showing`, or else the first.
    """
    entries = [entry for entry in brief.items if entry.item.state != "not-taken"]
    index = next((index for index, entry in enumerate(entries) if entry.item.id == showing), 0)
    start = index - index % ITEMS_ON_PAGE
    groups: dict[str, list[Block]] = {"part-one": [], "part-two": [], "awaiting": []}
    for entry in entries[start : start + ITEMS_ON_PAGE]:
        title = numbered_title(entry, brief, words)
        part = "part-one" if entry.item.confidential is None else "part-two"
        lines = [
            strong(title),
            _describe_removed_heading(entry, brief, words),
            *describe(entry),
            describe_new_title(entry, words),
        ]
        # A section shows a web address as plain text, so lines with links go in a block of their own.
        links = [line for line in lines if any(kind == "link" for kind, _ in pieces(line))]
        rows = groups[part if is_listed(entry.item) else "awaiting"]
        rows.append(section(*(line for line in lines if line not in links), accessory=menu(entry)))
        rows += [rich(*map(paragraph, spaced(links)))] if links else []
    has_part_two = any(entry.item.confidential is not None and is_listed(entry.item) for entry in entries)
    blocks = [] if has_part_two else groups.pop("part-one")
    blocks += [block for name, rows in groups.items() if rows for block in (header(words.say(f"agenda-{name}")), *rows)]
    turns = [
        button(action, words.say(f"button-{action.removeprefix('agenda.')}"), entries[first].item.id)
        for action, first in (
            ("agenda.earlier-items", start - ITEMS_ON_PAGE),
            ("agenda.later-items", start + ITEMS_ON_PAGE),
        )
        if 0 <= first < len(entries)
    ]
    return [*bounded(blocks, MAX_ROWS, words.say("agenda-rows-cut")), *([actions("pages", *turns)] if turns else [])]


def _describe_removed_heading(entry: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    heading = next((other for other in brief.left_off if other.item.id == entry.item.heading), None)
    return words.say("sub-item-of-removed", title=item_title(heading, words)) if heading else ""


def list_arrangements(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Return an item's presenter and time, as far as they are set."""
    item = entry.item
    facts = [who(brief, item.presenter)] if item.presenter else []
    return [*facts, words.say("agenda-minutes", count=item.minutes_allowed)] if item.minutes_allowed else facts


def list_reason(entry: ItemBrief) -> list[str]:
    """Return a list with the reason why an item is confidential, or an empty list if it is not."""
    return [] if entry.item.confidential is None else [reason_kept(entry.item.confidential)]


def describe_new_title(entry: ItemBrief, words: Words) -> str:
    title = entry.item.proposed_title
    return words.say("agenda-new-title", title=own(title, ITEM_TITLE_LIMIT)) if title else ""


def needs_agreement(brief: MeetingBrief) -> bool:
    """Return whether the agenda, or a change to it, has still to be agreed."""
    items = (entry.item for entry in brief.items if entry.item.state != "not-taken")
    is_changed = any(item.state == "proposed" or item.proposed_title for item in items)
    return is_changed or bool(brief.agenda_waits) or brief.sitting.agenda_agreed_at is None
