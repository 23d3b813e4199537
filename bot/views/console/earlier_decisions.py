"""The way back to a decision that needs changing, once the meeting has moved on from its item."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, strong
from bot.views.components import form
from bot.views.components.blocks import Block, button, row_button, section
from bot.views.meetings.items import listed_title

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Decision

MAX_LISTED, MAX_WORDING = 90, 100


def offer_earlier_decisions(brief: MeetingBrief, words: Words) -> Block | None:
    return button("console.change", words.say("change-decision"), brief.meeting.id) if _list_decided(brief) else None


def render_earlier_decisions(brief: MeetingBrief, words: Words) -> Block:
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    blocks = [section(words.say("slip-which"))]
    for entry, motion in _list_decided(brief)[-MAX_LISTED:]:
        wording = own(motion.text, MAX_WORDING)
        cost = words.money(motion.amount_pence) if motion.amount_pence else ""
        change = row_button("console.change", "change-decision", motion.id, wording, words)
        blocks.append(section(strong(listed_title(entry, brief, words)), wording, cost, accessory=change))
    title = words.say("change-decision")
    return form.modal("console.change", title, blocks, close=words.say("close-page"), submit="", about=brief.meeting.id)


def _list_decided(brief: MeetingBrief) -> list[tuple[ItemBrief, Decision]]:
    readable = (entry for entry in brief.items if not entry.is_withheld)
    return [(entry, motion.decision) for entry in readable for motion in entry.put if motion.outcome]
