"""The yearly confirmation of membership and interests: its prompt, its form and the notices to the chair."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING

from bot.text import Words, own, person, strong
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    button,
    context,
    message,
    note,
    paragraph,
    quote,
    rich,
    section,
)
from bot.views.components.form import Field
from bot.views.components.message_data import renders, renders_expired, text_of
from bot.views.decisions.layout import compose_about
from bot.views.decisions.wording import running, seat_title
from bot.views.people.interests import NAME, ORGANISATION, own_entries
from storage.facts import InError

if TYPE_CHECKING:
    from bot.services.interests.register import InterestsBrief
    from bot.services.read_models.decision import DecisionBrief

Data = Mapping[str, object]


def confirming(brief: InterestsBrief, words: Words) -> Block:
    """Render the form that asks if the reader's interests are correct and, if required, if they will stay on."""
    if brief.barred is not None:
        return pages.refusal(brief.barred, brief.terms, words)
    owed = {request.confirms: request for request in brief.owed}
    blocks = [context(own(brief.body.name, NAME))]
    if brief.owed:
        blocks.append(section(words.say("confirm-due", date=words.due(min(asked.due_on for asked in brief.owed)))))
    if brief.asks_membership:
        choices = [
            ("yes", words.say("confirm-yes"), ""),
            ("no", words.say("confirm-no"), words.say("confirm-no.gloss")),
        ]
        membership = Field(
            name="membership", label=words.say("confirm-asked-membership"), optional="membership" not in owed
        )
        blocks.append(form.picked(membership, choices))
    entries = [words.say("button-nothing")]
    if brief.mine and brief.mine.interests:
        entries = own_entries(brief.mine, words, zone=brief.terms.time_zone)
    blocks.append(rich(paragraph(words.say("interests-yours"), bold=True), *map(quote, entries)))
    right = [
        ("right", words.say("confirm-right"), ""),
        ("changed", words.say("confirm-changed"), words.say("confirm-changed.gloss")),
    ]
    declared = Field(
        name="declarations", label=words.say("confirm-asked-declarations"), optional="declarations" not in owed
    )
    blocks.append(form.picked(declared, right))
    return form.sheet("confirm.yearly", "confirm", blocks, words, about=brief.body.id)


@renders("confirmation-prompt")
def prompt(_brief: DecisionBrief | None, data: Data, words: Words) -> Message | None:
    """Ask a member for a yearly confirmation or, once they have answered, say what was recorded."""
    about, body = text_of(data, "confirms"), text_of(data, "body_id")
    if not about:
        return None
    committee, answer = own(text_of(data, "body"), NAME), data.get("confirmed")
    if isinstance(answer, bool):
        done = words.say(f"confirm-done-{about}" if answer else "confirm-done-stops")
        row = actions("confirm", button("confirm.open", words.say("button-confirm-again"), body))
        return message([done, committee], [section(strong(done)), row], footer=committee)
    question, due = words.say(f"confirm-asked-{about}"), words.say("confirm-due", date=_format_due(data, words))
    how = words.say(f"confirm-how-{about}")
    row = actions(
        "confirm",
        button("confirm.member", words.say("button-go-on"), body) if about == "membership" else None,
        button("confirm.open", words.say("button-confirm"), body),
    )
    return message([question, due, committee, how], [section(strong(question), f"{due} {how}"), row], footer=committee)


@renders("confirmations-missing")
def missing(_brief: DecisionBrief | None, data: Data, words: Words) -> Message | None:
    """Tell the chair who missed the confirmation deadline, and that no one is removed for it."""
    silent = data.get("people")
    if not isinstance(silent, list | tuple) or not silent:
        return None
    people = words.listing(person(str(who), words.say("somebody")) for who in silent)
    lead = words.say(f"confirm-silent-{text_of(data, 'confirms')}", people=people, date=_format_due(data, words))
    lines, committee = [lead, words.say("confirm-missing-next")], own(text_of(data, "body"), NAME)
    show = button("interests.show", words.say("button-interests"), text_of(data, "body_id"))
    return message([*lines, committee], [section(*lines), actions("interests", show)], footer=committee)


@renders("member-stops")
def stops(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell the chair that a member will not continue on the committee."""
    who = person(text_of(data, "person"), words.say("somebody"))
    return note([words.say("confirm-stops", who=who, body=own(text_of(data, "body"), NAME))])


@renders("interest-suggestion")
def render_timely_suggestion(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Return None once voting has ended, so that a reminder which is too late is not sent."""
    return suggestion(brief, data, words) if running(brief) else None


@renders_expired("interest-suggestion")
def suggestion(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Tell a voter why they may have an interest in a proposal, with a button that fills in the form."""
    key = "suggested-own" if data.get("own") is not False else "suggested-with-the-seat"
    if contractor := text_of(data, "contractor"):
        key = f"suggested-contractor-{contractor}"
    reason = words.say(
        key,
        organisation=own(text_of(data, "organisation"), ORGANISATION),
        seat=seat_title(brief, text_of(data, "seat")),
    )
    declared = brief.reader is not None and any(
        c.declaration.declared_by == brief.reader.person.id and c.declaration.in_error is not InError.AGREED
        for c in brief.conflicts
    )
    if declared or not running(brief):
        outcome = words.say("suggested-declared" if declared else "suggested-closed")
        return compose_about(brief, words, outcome)
    question, label = words.say("suggested-question"), words.say("button-declare-interest")
    value = f"{brief.decision.id}:{text_of(data, 'interest')}"
    row = actions(
        "suggested", button("interest.use", label, value, words.say("colon", label=label, said=brief.decision.ref))
    )
    return compose_about(brief, words, question, section(reason), words.say("suggested-yours"), row)


def _format_due(data: Data, words: Words) -> str:
    due = text_of(data, "due_on")
    return words.due(date.fromisoformat(due)) if due else words.say("no-deadline")
