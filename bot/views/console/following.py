"""Redraw "Run meeting" during a vote, when its reader has done nothing and may be typing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.text import strong
from bot.views.components import pages
from bot.views.components.blocks import section
from bot.views.console.motions import TURNOUT, VOTE_BUTTONS, WAITING_FOR
from bot.views.console.parts import Entered
from bot.views.console.screen import NOTES, NOTICE, read_position, read_step, render_console, stop_at_saving

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.console.reading import Console
    from bot.text import Words
    from bot.views.components.blocks import Block

_COUNTS = (TURNOUT, WAITING_FOR)


def shows_vote(view: Mapping[str, Any]) -> bool:
    return bool(read_step(view)[0]) and any(block.get("block_id") in _COUNTS for block in view["blocks"])


def render_again(before: Mapping[str, Any], console: Console | None, words: Words) -> Block:
    """Render the vote as it stands. The notes' blocks stay exactly as they are, so Slack keeps what is typed."""
    key, nonce = read_step(before)
    if console is None:
        return pages.not_found(words)
    if console.step.key != key:
        return _render_moved_on(before, words)
    view = render_console(console, words, Entered(nonce=nonce, request=nonce, position=read_position(before)))
    at = next((at for at, block in enumerate(view["blocks"]) if _is_notes(block)), None)
    if at is None:
        return view
    notice = [block for block in before["blocks"] if block.get("block_id") == NOTICE]
    rest = [block for block in view["blocks"][at:] if not _is_notes(block)]
    return {**view, "blocks": [*notice, *view["blocks"][:at], *filter(_is_notes, before["blocks"]), *rest]}


def _render_moved_on(before: Mapping[str, Any], words: Words) -> Block:
    """Never show the next step unasked, because a tap that was meant for Close vote would take it."""
    blocks = [
        section(strong(words.say("console-moved-on"))) if block.get("block_id") in _COUNTS else block
        for block in before["blocks"]
        if block.get("block_id") not in (NOTICE, VOTE_BUTTONS)
    ]
    view = {name: value for name, value in before.items() if name not in ("id", "hash", "state")}
    return stop_at_saving({**view, "blocks": blocks}, words)


def _is_notes(block: Mapping[str, Any]) -> bool:
    return str(block.get("block_id")).startswith(NOTES)
