"""The interests in an open vote that still need a ruling, as "Run meeting" shows them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.text import Words, body_words, own_lines, person
from bot.views.components.blocks import Block, paragraph, quote, rich
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import NATURE
from bot.views.votes.rulings import rulings

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief


def render_awaited_rulings(motion: PutBrief, meeting: MeetingBrief, words: Words) -> list[Block]:
    """Say who awaits a ruling. The person who was asked to rule also gets the member's words and the buttons."""
    blocks: list[Block] = []
    alternates = meeting.terms.alternates
    for conflict in motion.conflicts:
        if conflict.ruling is not None:
            continue
        awaited = paragraph(words.say("run-ruling-awaited", who=person(conflict.declared_by)))
        if meeting.reader is None or meeting.reader.person != conflict.asked:
            blocks.append(rich(awaited))
            continue
        choices = rulings(Channel.MEETING, instead=conflict.bars_seat and alternates is not None and alternates.votes)
        blocks += [
            rich(awaited, quote(own_lines(conflict.nature, NATURE))),
            buttons.answer(words, f"ruling.{conflict.id}", conflict.id, *choices, **body_words(meeting.terms)),
        ]
    return blocks
