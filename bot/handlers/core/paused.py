"""The gate in front of every handler: a request about a committee that is on hold after a restore is told to wait."""

from __future__ import annotations

import re
from dataclasses import replace

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.incidents import show_after_button
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral
from bot.services.restore.gate import GateQuery, Pause, pass_gate
from bot.views.bodies.paused import TITLE, render_pause, render_pause_page

_ID = re.compile(r"(?<![0-9A-Z])[0-9A-HJKMNP-TV-Z]{10}(?![0-9A-Z])")
_MAX_IDS = 20
_PROTECTING = frozenset({"interests.publication", "interest.withhold", "feed.stop"})
"""These show people only their own entries, and can't wait."""
_PERSONAL = frozenset(
    {
        *("help", "home.help", "language", "iaith", "notify", "notices", "setup", "web", "link"),
        *("access.own", "account.link", "address.own", "browser"),
    }
)
"""The handlers, or the families of them, that need no existing committee."""


async def check_request(desk: HandlerContext, tap: Interaction, handler: Handler) -> tuple[Interaction, Handler]:
    """Return the request and the handler to run. Events are let through, and Home asks the gate when it is drawn."""
    if tap.event or tap.name in _PROTECTING:
        return tap, handler
    query = GateQuery(
        act=tap.act,
        ids=_ID.findall(f"{tap.value} {tap.view.get('private_metadata', '')} {tap.text}")[:_MAX_IDS],
        text=tap.text,
        channel=tap.channel,
        is_personal=tap.name in _PERSONAL or tap.name.partition(".")[0] in _PERSONAL,
    )
    passage = await pass_gate(desk.store, query)
    if (pause := passage.pause) is not None:
        return tap, lambda desk, tap: _answer(desk, tap, pause)
    return replace(tap, act=passage.act) if passage.act.paused else tap, handler


async def _answer(desk: HandlerContext, tap: Interaction, pause: Pause) -> Answer:
    words = await desk.words(tap)
    message = render_pause(pause, words)
    if tap.act.via == "command":
        return build_ephemeral(message.text, message.blocks)
    if tap.act.via == "form":
        return {"response_action": "update", "view": render_pause_page(pause, words)}
    await show_after_button(desk, tap, message.text, words, TITLE)
    return None
