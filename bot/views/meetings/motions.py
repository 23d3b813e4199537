"""Who proposes and who seconds a decision at a meeting: asked in its form, and said in the minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.record import Channel
from bot.text import own
from bot.views.components import form
from bot.views.components.form import Field

if TYPE_CHECKING:
    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

NAME = 75
TRIED = 100
"""Of so many members it is asked whether they could propose something alone."""


def supporters_asked(brief: MeetingBrief, words: Words) -> list[Block]:
    """Two fields with the members who have come; none where the terms ask for no seconder."""
    rules = [seconders(brief.terms, name, Channel.MEETING) for name in brief.terms.classes]
    if not any(rules):
        return []
    latest = {one.seat: one for one in brief.presences if one.seat in brief.terms.seat_ids}
    there = {one.person for one in latest.values() if one.state in ("present", "acting")}
    people = sorted(((one, _name(brief, one, words)) for one in there), key=lambda one: one[1])

    hint = words.say("motion-hint" if all(rules) else "motion-hint-some")
    first = Field(name="proposed_by", label=words.say("motion-proposer"), hint=hint, optional=not all(rules))
    alone = any(one is None or enough_ask(brief.terms, one, (seat,)).met for one in rules for seat in [*latest][:TRIED])
    others = Field(name="seconded_by", label=words.say("motion-seconders"), optional=alone)
    return [form.one_of(first, people), form.some_of(others, people)]


def supporters(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """One sentence; empty where nobody was named."""
    if not put.supported_by:
        return ""
    first, *others = (_name(brief, one, words) for one in put.supported_by)
    if not others:
        return words.say("motion-proposed", who=first)
    return words.say("motion-seconded", who=first, others=words.listing(others))


def _name(brief: MeetingBrief, person: str, words: Words) -> str:
    return own(brief.names.get(person, ""), NAME) or words.say("somebody")
