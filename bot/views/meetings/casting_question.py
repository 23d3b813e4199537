"""The question about the casting vote on a tied ratification."""

from __future__ import annotations

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import CastingReply
from bot.text import Words, own, plainly
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block
from bot.views.components.form import Field

_LABELS = {
    CastingReply.FOR.value: "choice-for",
    CastingReply.AGAINST.value: "choice-against",
    CastingReply.NOT_USED.value: "button-casting-decline",
}


def read_casting_reply(value: str) -> CastingReply:
    return CastingReply(value) if value in _LABELS else CastingReply.UNANSWERED


def render_casting_question(name: str, tie: Finding, words: Words) -> Block:
    """Ask how the casting vote was used. No answer is preselected."""
    if tie.facts["own"] == "yes":
        return render_casting_field(Field(name=name, label=words.say("ratify-casting-own")), words)
    who = own(str(tie.facts["name"]), LABEL) or words.say("somebody")
    label = plainly(words.say("ratify-casting-of", who=who))
    return render_casting_field(Field(name=name, label=label, hint=words.say("console-casting-confirmed")), words)


def render_casting_field(field: Field, words: Words, entered: str = "") -> Block:
    choices = [
        (value, words.say(key), "" if value == CastingReply.FOR else words.say("outcome-stops"))
        for value, key in _LABELS.items()
    ]
    return form.picked(field, choices, entered=entered)
