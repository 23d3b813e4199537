"""The middle of "Run meeting" while a show of hands is entered as three numbers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.services.votes.counts import COUNT_FIELD, MAX_DIGITS, MISSING_FIELD
from bot.text import strong
from bot.views.components import form
from bot.views.components.blocks import Block, section
from bot.views.components.form import Field
from bot.views.meetings.show_of_hands import name_answer

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.findings import Finding
    from bot.services.votes.counts import CountForm
    from bot.text import Words


def has_count_fields(values: Mapping[str, str]) -> bool:
    return any(name.startswith(COUNT_FIELD) for name in values)


def render_count_form(listed: CountForm, values: Mapping[str, str], words: Words) -> list[Block]:
    """Render the three fields. Their IDs change with the voters, which clears what was typed for other voters."""
    proxies = sum(bool(voter.proxy) for voter in listed.voters)
    lines = [
        words.say("count-shared", people=len(listed.voters), votes=listed.votes)
        if listed.has_shared_votes
        else words.say("count-voters", people=len(listed.voters) - proxies, proxies=proxies),
        words.say("count-instructed", count=listed.votes_in) if listed.votes_in else "",
    ]
    fields = (
        Field(name=listed.name_field(choice), label=name_answer(choice, words), optional=choice is not Choice.FOR)
        for choice in Choice
    )
    return [
        section(strong(words.say("hands-heading")), *lines),
        *(form.typed(field, entered=values.get(field.name, ""), most=MAX_DIGITS) for field in fields),
    ]


def ask_about_missing(errors: Mapping[str, Finding], words: Words) -> list[Block]:
    """Render the box that confirms a count that leaves people out. It is optional, as the numbers can be corrected."""
    hint, choices = words.say("count-missing.hint"), [("yes", words.say("count-missing-confirmed"), "")]
    labels = {
        name: words.say("count-missing", missing=finding.facts["missing"])
        for name, finding in errors.items()
        if name.startswith(MISSING_FIELD)
    }
    return [
        form.ticked(Field(name=name, label=label, hint=hint, optional=True), choices) for name, label in labels.items()
    ]
