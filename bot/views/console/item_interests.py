"""What the Chair needs to know before an item is discussed: who must withdraw, and any other interests."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.console.steps import Stage
from bot.text import holder_of, strong
from bot.views.components.blocks import Block, section
from bot.views.console.parts import name_person
from bot.views.decisions.register_matches import describe_matches
from bot.views.meetings.items import declared_on

if TYPE_CHECKING:
    from bot.services.console.reading import Console
    from bot.text import Words


def render_interests(console: Console, words: Words) -> list[Block]:
    brief, item = console.meeting, console.item
    if item is None or console.is_hidden:
        return []
    withdrawing = dict.fromkeys(
        conflict.declared_by
        for conflict in item.declared
        if conflict.ruling is Ruling.WITHDRAW and conflict.declared_by not in item.former_members
    )
    lines = []
    if withdrawing:
        names = words.listing([name_person(console, person, words) for person in withdrawing])
        lines.append(strong(words.say("console-must-withdraw", names=names)))
    if console.step.stage is not Stage.RULING:  # That step shows the interest itself.
        others = tuple(conflict for conflict in item.declared if conflict.declared_by not in withdrawing)
        lines.append(declared_on(replace(item, declared=others), brief, words))
    declared = {conflict.seat for conflict in item.declared}
    if barred := [holder_of(brief.terms, seat, words) for seat in item.recused if seat not in declared]:
        lines.append(words.say("item-recused", seats=words.listing(barred)))
    lines.append(describe_matches(console.register_matches.get(item.item.id, ()), words))
    return [section(*lines)] if any(lines) else []
