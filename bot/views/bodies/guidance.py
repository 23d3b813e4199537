"""Guidance and principles that the terms name: read with the clauses, and asked about where somebody was consulted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import linked, own, own_lines
from bot.views.components import form
from bot.views.components.blocks import Block, actions, bullets, button, label_and, paragraph, rich
from bot.views.components.form import Field, question

if TYPE_CHECKING:
    from bot.rules.schema.guidance_slots import GuidanceForm
    from bot.services.bodies.members import MembersBrief
    from bot.text import Words

TITLE, TEXT, POINT = 150, 2900, 1000


def guidance(brief: MembersBrief, words: Words) -> list[Block]:
    """Each by its title, with its text or where it can be read; below, what the body added itself."""
    named = {str(one.title): one for one in brief.terms.guidance}
    blocks = [_one(one, brief.guidance.get(title, ""), words) for title, one in named.items()]
    for title, said in brief.guidance.items():
        if title not in named:
            blocks.append(rich(label_and(own(title, TITLE), own_lines(said, TEXT), last=True)))
    if brief.may_appoint:
        blocks.append(actions("guidance", button("guidance.enter", words.say("button-guidance"), brief.body.id)))
    if not blocks:
        return []
    return [rich(paragraph(words.say("guidance-label"), bold=True)), *blocks]


def _one(one: GuidanceForm, entered: str, words: Words) -> Block:
    title = words.say("guidance-title", title=own(one.title, TITLE), cited=words.cited(one.clause))
    said = linked(own_lines(entered, TEXT)) if entered else ("" if one.points else words.say("guidance-missing"))
    named = label_and(title, said, last=True) if said else paragraph(title, bold=True)
    return rich(named, bullets([own(point, POINT) for point in one.points], numbered=True))


def entering(brief: MembersBrief, words: Words) -> Block:
    """Which guidance, and where it is; any other by its own title."""
    # The value of an option is not shown, so it is the plain title as written, whatever the language.
    titles = [(str.__str__(one.title)[:75], words.called(own(one.title, 75))) for one in brief.terms.guidance]
    fields = (
        [form.chosen(Field(name="which", label=words.say("guidance-which"), optional=True), titles)] if titles else []
    )
    fields += [
        form.typed(question("title", "guidance-other", words, optional=bool(titles)), most=TITLE),
        form.typed(question("words", "guidance-words", words, optional=True), lines=True, most=TEXT),
    ]
    return form.sheet("guidance.enter", "guidance", fields, words, about=brief.body.id)
