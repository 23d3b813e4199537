"""Beside what is written down of a meeting: which partners are not there, and that nobody commits them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own_lines, title_of
from bot.views.components.blocks import Block, context

if TYPE_CHECKING:
    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

POSITION = 500


def partners_away(brief: MeetingBrief, item: str, words: Words) -> list[Block]:
    """A line for each partner that is not there; `item`: of the agenda, or "" where all of it is written about."""
    return [context(_line(one, brief, item, words)) for one in brief.around.partners_away]


def _line(one: AbsentPartner, brief: MeetingBrief, item: str, words: Words) -> str:
    rule = brief.terms.absence
    facts = {
        "organisation": title_of(brief.terms, one.organisation),
        "cited": words.cited("" if rule is None else rule.clause),
    }
    wrote = one.on(item) if item else one.positions
    if not wrote:
        return words.say("partner-away", **facts)
    said = [own_lines(view.words, POSITION) for view in wrote if view.words]
    return (
        words.say("partner-away-wrote", **facts, position=" ".join(said))
        if said
        else words.say("partner-away-sent", **facts)
    )
