"""The page on which somebody chooses how much they are sent."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, actions, bullets, button, paragraph, rich
from bot.views.components.form import modal
from storage.facts import Notices

if TYPE_CHECKING:
    from bot.text import Words


def page(now: Notices, words: Words, *, recorded: bool = False) -> Block:
    """What holds now, what each choice means, and a button for each of the others."""
    first = words.say("notices-recorded" if recorded else "notices-now", chosen=words.say(f"notices-{now}"))
    others = [
        button(f"notices.{one}", words.say(f"button-notices-{one}"), one.value) for one in Notices if one is not now
    ]
    meanings = bullets([words.say(f"notices-{one}-means") for one in Notices])
    blocks = [rich(paragraph(first), meanings), actions("notices", *others)]
    return modal("notices", words.say("notices-title"), blocks, close=words.say("close-page"))
