"""The button that brings what is shown as a file."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, actions, button

if TYPE_CHECKING:
    from bot.text import Words


def file_button(document: str, about: str, words: Words) -> Block:
    """*As a file*: the form with this document filled in. `about`: its meeting or decision, or `=` and its body."""
    return button("file.ask", words.say("button-file"), f"{document} {about}".strip())


def as_a_file(document: str, body: str, words: Words) -> Block:
    """The same in a row of its own, below a list that a body keeps."""
    return actions(f"file-{body}", file_button(document, f"={body}" if body else "", words))
