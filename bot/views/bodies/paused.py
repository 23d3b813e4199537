"""The answer to a request about a committee that is on hold after a restore. It names no committee and no business."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, Message, actions, button, note
from bot.views.components.form import modal

if TYPE_CHECKING:
    from bot.services.restore.gate import Pause
    from bot.text import Words

TITLE = "title-paused"
ALL_COMMITTEES = "all"
"""The value of a button about the calendar link that covers all of someone's committees."""


def render_pause(pause: Pause, words: Words) -> Message:
    line = words.say("record-frozen", when=words.moment(pause.since, pause.zone))
    own = [button("interests.publication", words.say("button-withhold"), pause.own_body)] if pause.own_body else []
    rows = [actions("paused", *own)] if own else []
    for body in pause.feeds:
        label = words.say("button-paused-feed", which="one" if body else "all")
        rows.append(actions(f"feed-{body}", button("feed.stop", label, body or ALL_COMMITTEES)))
    return note([line], *rows)


def render_pause_page(pause: Pause, words: Words) -> Block:
    return modal("page.paused", words.say(TITLE), render_pause(pause, words).blocks, close=words.say("close-page"))
