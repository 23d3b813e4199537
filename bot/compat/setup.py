"""Released set-up screens that have been replaced."""

from __future__ import annotations

from collections.abc import Sequence

from bot.text import Words
from bot.views.bodies.review import confirm_sent
from bot.views.components import form
from bot.views.components.blocks import Block


def submitted(asked: Sequence[str], words: Words) -> Block:
    """Return the confirmation that a draft was sent for approval, as a page."""
    blocks = confirm_sent(asked, words).blocks
    return form.modal("page.receipt", words.say("title-setup-review"), blocks, close=words.say("close-page"))
