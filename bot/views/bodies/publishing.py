"""The page on which a chair or secretariat says whether a body's decisions may be published."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components.blocks import Block, actions, asking_first, button, divider, paragraph, rich
from bot.views.components.form import modal

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.text import Words
    from storage.facts import Body

NAME, MAX_BODIES = 100, 20


def page(bodies: Sequence[Body], words: Words, *, first: str = "") -> Block:
    """What would be public, how it stands with each body, and the button that changes it."""
    blocks = [rich(paragraph(first))] if first else []
    if not bodies:
        blocks.append(rich(paragraph(words.say("publish-nobody"))))
    else:
        blocks.append(rich(paragraph(words.say("publish-what"))))
    for body in bodies[:MAX_BODIES]:
        name, key = own(body.name, NAME), "on" if body.public else "off"
        said = rich(paragraph(words.say(f"publish-{key}", body=name)))
        blocks += [divider(), said, actions(f"publish-{body.id}", _switch(body, words))]
    return modal("publish", words.say("title-publish"), blocks, close=words.say("close-page"))


def _switch(body: Body, words: Words) -> Block:
    if body.public:
        return button("publish.stop", words.say("button-publish-stop"), body.id)
    label = words.say("button-publish")
    made = button("publish.start", label, body.id)
    return asking_first(made, label, words.say("publish-sure"), label, words.say("close-form"))
