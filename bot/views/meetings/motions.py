"""Ask who proposed and seconded a motion, and describe them for the minutes."""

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
"""The maximum number of members checked for whether they could propose a motion without a seconder."""


def needs_supporters(brief: MeetingBrief) -> bool:
    return any(seconders(brief.terms, name, Channel.MEETING) for name in brief.terms.classes)


def ask_supporters(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the proposer and seconder fields, listing the members present."""
    rules = [seconders(brief.terms, name, Channel.MEETING) for name in brief.terms.classes]
    latest = {presence.seat: presence for presence in brief.presences if presence.seat in brief.terms.seat_ids}
    present = {presence.person for presence in latest.values() if presence.state in ("present", "acting")}
    people = sorted(((member, _get_name(brief, member, words)) for member in present), key=lambda member: member[1])

    hint = words.say("motion-hint" if all(rules) else "motion-hint-some") if any(rules) else ""
    first = Field(name="proposed_by", label=words.say("motion-proposer"), hint=hint, optional=not all(rules))
    alone = any(
        rule is None or enough_ask(brief.terms, rule, (seat,)).met for rule in rules for seat in [*latest][:TRIED]
    )
    others = Field(name="seconded_by", label=words.say("motion-seconders"), optional=alone)
    return [form.one_of(first, people), form.some_of(others, people)]


def supporters(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """Return a sentence that names a motion's proposer and seconders, or "" if none were recorded."""
    if not put.supported_by:
        return ""
    first, *others = (_get_name(brief, supporter, words) for supporter in put.supported_by)
    if not others:
        return words.say("motion-proposed", who=first)
    return words.say("motion-seconded", who=first, others=words.listing(others))


def _get_name(brief: MeetingBrief, person: str, words: Words) -> str:
    return own(brief.names.get(person, ""), NAME) or words.say("somebody")
