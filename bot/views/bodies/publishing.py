"""The page on which a chair or secretariat says whether a body's decisions may be published."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, strong
from bot.views.components.blocks import (
    Block,
    asking_first,
    button,
    section,
)
from bot.views.components.form import modal

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.text import Words
    from storage.facts import Body

NAME, MAX_BODIES = 100, 20


def page(bodies: Sequence[Body], words: Words, *, first: str = "") -> Block:
    """List each committee with its publishing switch, and say what is and is not published."""
    blocks = [section(strong(first))] if first else []
    for body in bodies[:MAX_BODIES]:
        status = words.say("publish-on" if body.public else "publish-off")
        blocks.append(section(strong(words.called(own(body.name, NAME))), status, accessory=_switch(body, words)))
    explanation = ("publish-what", "publish-what.never") if bodies else ("publish-nobody",)
    blocks.append(section(*map(words.say, explanation)))
    return modal("publish", words.say("title-publish"), blocks, close=words.say("close-page"))


def _switch(body: Body, words: Words) -> Block:
    if body.public:
        return button("publish.stop", words.say("button-publish-stop"), body.id)
    label = words.say("button-publish")
    made = button("publish.start", label, body.id)
    return asking_first(made, label, words.say("publish-sure"), label, words.say("close-form"))
