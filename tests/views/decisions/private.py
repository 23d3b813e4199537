"""Render a private message as its recipient reads it."""

from bot.text import words
from bot.views.messages import RENDER
from tests.support.views.reading import buttons, read

SAY = words()


def as_read(kind, brief, data=None):
    message = RENDER[kind](brief, data or {}, SAY)
    return read(message.blocks), [button["action_id"] for button in buttons(message.blocks)], message.text
