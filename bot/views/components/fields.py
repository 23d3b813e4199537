"""Questions that several forms ask: how a proxy votes, who carries it, with which authority an alternate acts."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, own
from bot.views.components import form
from bot.views.components.blocks import Block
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


def instruction(rule: ProxiesForm | None, words: Words, entered: str = "", *, is_secret: bool = False) -> Block:
    """How a proxy votes; or, where the terms allow it, as its holder chooses."""
    choices = [(choice, words.say(f"choice-{choice}"), "") for choice in CHOICES]
    hint = words.say("proxy-instruction.secret" if is_secret else "proxy-instruction.hint")
    if rule is not None and not rule.must_be_instructed:
        choices.append((FREE, words.say("proxy-instruction.free"), ""))
    field = Field(name="instruction", label=words.say("proxy-instruction"), hint=hint)
    return form.picked(field, choices, entered=entered)


def carrier(name: str, seat: str, words: Words) -> str:
    """A member by name and seat; by the seat alone where no name is known."""
    return words.say("proxy-holder-named", name=own(name, NAME), seat=seat) if name else words.called(seat)


def authority(terms: Terms, words: Words, entered: str = "") -> list[Block]:
    """Whether the alternate has delegated authority; only where the terms ask."""
    asked = None if terms.alternates is None else terms.alternates.authority
    if asked is None:
        return []
    facts = body_words(terms)
    choices = [(value, words.say(f"alternate-authority-{value}", **facts), "") for value in AUTHORITY]
    label, hint = words.say("alternate-authority", **facts), words.say("alternate-authority.hint", **facts)
    return [form.picked(Field(name="authority", label=label, hint=hint), choices, entered=entered)]


def own_ruling(words: Words) -> Block:
    """Whether whoever declares a conflict votes all the same, where the terms leave that to them."""
    choices = [(value, words.say(f"own-ruling-{value}"), "") for value in VOTES]
    return form.picked(Field(name="votes", label=words.say("own-ruling")), choices, entered="no")


def asked_how(brief: MeetingBrief, words: Words) -> list[Block]:
    """In the form that opens a vote: how declarations were asked for, while that item has not been dealt with."""
    if not brief.around.undeclared:
        return []
    seats = words.listing([holder_of(brief.terms, seat, words) for seat in brief.around.undeclared])
    label = words.say("declared-how", cited=declaring_cited(brief, words))
    hint = words.say("declared-how.hint", seats=seats)
    return [form.typed(Field(name="declared", label=label, hint=hint), lines=True, most=NOTE)]


def declaring_cited(brief: MeetingBrief, words: Words) -> str:
    """The clause on which members declare interests at a meeting."""
    duty = next((one for one in brief.terms.duties if one.name == "declarations"), brief.terms.conflicts)
    return words.cited(duty.clause)
