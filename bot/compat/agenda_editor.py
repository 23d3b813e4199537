"""The old Edit agenda screen, which is now part of the Agenda page."""

from __future__ import annotations

from bot.services.read_models.meeting import MeetingBrief
from bot.text import Words
from bot.views.components.blocks import Block
from bot.views.meetings.pages import agenda
from bot.views.meetings.papers import offer_adding, offer_sending

PAGE = "page.edit-agenda"
NAME = 100
MAX_NAMED = 5


def edit_agenda(
    brief: MeetingBrief, words: Words, outcome: str = "", *, is_asked: bool = False, showing: str = ""
) -> Block:
    return agenda(brief, words, outcome, showing=showing, is_asked=is_asked)


def papers_buttons(brief: MeetingBrief, words: Words) -> list[Block]:
    return [*offer_adding(brief, words), *offer_sending(brief, words)]
