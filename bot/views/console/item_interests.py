"""What the Chair needs to know before an item is discussed: who must withdraw, and any other interests."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Ruling
from bot.services.console.steps import Stage
from bot.services.matters.headings import list_parts
from bot.text import holder_of, strong
from bot.views.components.blocks import Block, section
from bot.views.console.parts import name_person
from bot.views.decisions.register_matches import describe_matches
from bot.views.meetings.items import cite_items, declared_on
from bot.views.votes.earlier_rulings import list_change_buttons

if TYPE_CHECKING:
    from bot.services.console.reading import Console
    from bot.services.read_models.items import ItemBrief
    from bot.text import Words


def render_interests(console: Console, words: Words) -> list[Block]:
    brief, item = console.meeting, console.item
    if item is None or console.is_hidden:
        return []
    withdrawing = _list_withdrawing(item)
    lines = []
    if withdrawing:
        names = words.listing([name_person(console, person, words) for person in withdrawing])
        lines.append(strong(words.say("console-must-withdraw", names=names)))
    lines += _describe_part_withdrawals(console, item, words)
    if console.step.stage is not Stage.RULING:  # That step shows the interest itself.
        others = tuple(conflict for conflict in item.declared if conflict.declared_by not in withdrawing)
        lines.append(declared_on(replace(item, declared=others), brief, words))
    declared = {conflict.seat for conflict in item.declared}
    if barred := [holder_of(brief.terms, seat, words) for seat in item.recused if seat not in declared]:
        lines.append(words.say("item-recused", seats=words.listing(barred)))
    lines.append(describe_matches(console.register_matches.get(item.item.id, ()), words))
    return [section(*lines)] if any(lines) else []


def offer_ruling_change(console: Console, words: Words) -> list[Block]:
    declared = console.item.declared if console.item else ()
    changeable = (conflict for conflict in declared if conflict.id in console.rulings_to_change)
    return list_change_buttons({row.id: name_person(console, row.declared_by, words) for row in changeable}, words)


def _list_withdrawing(item: ItemBrief) -> list[str]:
    people = dict.fromkeys(conflict.declared_by for conflict in item.declared if conflict.ruling is Ruling.WITHDRAW)
    return [person for person in people if person not in item.former_members]


def _describe_part_withdrawals(console: Console, heading: ItemBrief, words: Words) -> list[str]:
    """Say who must withdraw from a heading's parts, which may be discussed with it.

    The screen may be shared during Part I, so a public heading says nothing of its confidential parts.
    """
    brief = console.meeting
    parts = {part.id for part in list_parts((entry.item for entry in brief.items), heading.item.id)}
    shown = {
        entry.item.id: entry
        for _, entry in brief.agenda
        if entry.item.id in parts and not entry.is_withheld and (entry.confidential is None or console.is_confidential)
    }
    withdrawals: dict[str, list[str]] = {}
    for ident, part in shown.items():
        already_named = _list_withdrawing(shown.get(part.item.heading or "", heading))
        for member in _list_withdrawing(part):
            if member not in already_named:
                withdrawals.setdefault(name_person(console, member, words), []).append(ident)
    return [
        strong(words.say("console-must-withdraw-from", name=name, items=_name_parts(idents, console, words)))
        for name, idents in withdrawals.items()
    ]


def _name_parts(parts: list[str], console: Console, words: Words) -> str:
    labels = [console.meeting.labels[ident] for ident in parts]
    if all(label.is_numbered for label in labels):
        return words.listing(label.cited for label in labels)
    return cite_items(parts, console.meeting, words)
