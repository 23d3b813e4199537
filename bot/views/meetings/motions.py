"""Ask who proposed and seconded a motion, and describe them for the minutes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.support import seconders
from bot.rules.facts.record import Channel
from bot.text import own
from bot.views.components import form
from bot.views.components.form import Field

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.items import PutBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

NAME = 75


def needs_supporters(brief: MeetingBrief) -> bool:
    return any(seconders(brief.terms, name, Channel.MEETING) for name in brief.terms.classes)


def ask_supporters(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the proposer and seconder fields, listing the members present."""
    latest = {presence.seat: presence for presence in brief.presences if presence.seat in brief.terms.seat_ids}
    present = {presence.person for presence in latest.values() if presence.state in ("present", "acting")}
    people = sorted(((member, _get_name(brief, member, words)) for member in present), key=lambda member: member[1])
    first = Field(name="proposed_by", label=words.say("motion-proposer"), optional=True)
    hint = words.say("motion-hint") if needs_supporters(brief) and not brief.has_dispersed else ""
    others = Field(name="seconded_by", label=words.say("motion-seconders"), hint=hint, optional=True)
    return [form.one_of(first, people), form.some_of(others, people)]


def supporters(put: PutBrief, brief: MeetingBrief, words: Words) -> str:
    """Return a sentence that names a motion's proposer and seconders, or "" if none were recorded."""
    return describe_support([who and _get_name(brief, who, words) for who in put.supported_by], words)


def describe_support(names: Sequence[str], words: Words) -> str:
    """Return the sentence for a proposer ("" if not known) and then any seconders, or "" if no one is named."""
    proposer, *others = names or ("",)
    if not others:
        return words.say("motion-proposed", who=proposer) if proposer else ""
    if not proposer:
        return words.say("motion-only-seconded", others=words.listing(others))
    return words.say("motion-seconded", who=proposer, others=words.listing(others))


def _get_name(brief: MeetingBrief, person: str, words: Words) -> str:
    return own(brief.names.get(person, ""), NAME) or words.say("somebody")
