"""Fields shared by several forms: proxy instructions, proxy holders, delegated authority and interests."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, own
from bot.views.components import form
from bot.views.components.blocks import Block, paragraph, rich
from bot.views.components.form import Field

if TYPE_CHECKING:
    from bot.rules.schema.people_slots import ProxiesForm
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.meeting import MeetingBrief

NOTE = 500

CHOICES = ("for", "against", "abstain")
FREE = "free"
AUTHORITY = {"yes": True, "no": False}
VOTES = {"no": False, "yes": True}
NAME = 60


def instruction(rule: ProxiesForm | None, words: Words, entered: str = "") -> Block:
    """Render the choice of how a proxy must vote. Offer a free vote too if the terms allow it."""
    choices = [(choice, words.say(f"choice-{choice}"), "") for choice in CHOICES]
    hint = words.say("proxy-instruction.hint")
    if rule is not None and not rule.must_be_instructed:
        choices.append((FREE, words.say("proxy-instruction.free"), ""))
    field = Field(name="instruction", label=words.say("proxy-instruction"), hint=hint)
    return form.picked(field, choices, entered=entered)


def carrier(name: str, seat: str, words: Words) -> str:
    """Describe a proxy holder by name and role, or by role alone if the name is unknown."""
    return words.say("proxy-holder-named", name=own(name, NAME), seat=seat) if name else words.called(seat)


def authority(terms: Terms, words: Words, entered: str = "") -> list[Block]:
    """Render the question of whether an alternate has delegated authority, if the terms require it."""
    rule = None if terms.alternates is None else terms.alternates.authority
    if rule is None:
        return []
    facts = body_words(terms)
    choices = [(value, words.say(f"alternate-authority-{value}", **facts), "") for value in AUTHORITY]
    label, hint = words.say("alternate-authority", **facts), words.say("alternate-authority.hint", **facts)
    return [form.picked(Field(name="authority", label=label, hint=hint), choices, entered=entered)]


def own_ruling(words: Words) -> Block:
    """Render the question of whether a member who declares an interest will still vote.

    It is used where the terms leave that decision to the member.
    """
    choices = [(value, words.say(f"own-ruling-{value}"), "") for value in VOTES]
    return form.picked(Field(name="votes", label=words.say("own-ruling")), choices, entered="no")


def render_undeclared(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render a warning, for a form that decides something at a meeting, if declarations are still outstanding."""
    if not brief.around.undeclared:
        return []
    seats = words.listing([holder_of(brief.terms, seat, words) for seat in brief.around.undeclared])
    return [rich(paragraph(words.say("declarations-first", cited=declaring_cited(brief, words), seats=seats)))]


def declaring_cited(brief: MeetingBrief, words: Words) -> str:
    """Return the citation of the clause that requires members to declare interests at a meeting."""
    duty = next((rule for rule in brief.terms.duties if rule.name == "declarations"), brief.terms.conflicts)
    return words.cited(duty.clause)
