"""The form in which the secretary records a member's interest in an open vote, and the member's receipt."""

from __future__ import annotations

from bot.rules.facts.record import Channel
from bot.rules.terms.interests import KINDS, NOT_DESCRIBED, UNSTATED
from bot.services.read_models.decision import ConflictBrief, DecisionBrief
from bot.text import Words, own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, context, section
from bot.views.components.fields import carrier
from bot.views.components.form import Field, question
from bot.views.decisions.in_error import render_ask_button
from bot.views.decisions.layout import Part, Quote, compose_about, get_title
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import seat_title

MAX_NATURE_LENGTH = 500


def can_record_interest(brief: DecisionBrief) -> bool:
    if brief.reader is None or not brief.reader.is_secretariat or brief.withheld:
        return False
    return brief.decision.channel is not Channel.MEETING and not brief.terms.conflicts.members_decide


def render_form(brief: DecisionBrief, words: Words) -> Block:
    members = {
        who: carrier(brief.names.get(who, ""), seat_title(brief, seat.seat), words)
        for seat in brief.seats
        for who in (seat.person, seat.alternate)
        if who and seat.seat in brief.terms.voters
    }
    kinds = [(kind, words.say(f"conflict-kind-{kind}"), "") for kind in KINDS]
    blocks = [
        section(strong(get_title(brief, words)), words.say("record-interest-intro")),
        form.chosen(question("member", "console-declarer", words), list(members.items())),
        form.picked(Field(name="kind", label=words.say("interest-kind"), optional=True), kinds),
        form.typed(question("nature", "console-nature", words, optional=True), lines=True, most=MAX_NATURE_LENGTH),
        context(brief.decision.ref),
    ]
    return form.sheet("conflict.record", "record-interest", blocks, words, about=brief.decision.id)


def render_receipt(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> Message:
    """Tell a member what was recorded in their name. The notification does not say what the interest is."""
    lead = words.say("interest-recorded", who=by_names(brief, [conflict.declaration.recorded_by or ""], words))
    parts: list[Part] = []
    if conflict.declaration.nature != NOT_DESCRIBED and not brief.withheld:
        parts.append(Quote(own_lines(conflict.declaration.nature, MAX_NATURE_LENGTH)))
    if conflict.asked and conflict.declaration.in_error is None:
        parts += [
            words.say("interest-done.vote", who=by_names(brief, [conflict.asked], words)),
            words.say("record-interest-wrong"),
            actions("in-error", render_ask_button(conflict.declaration.id, words)),
        ]
    facts = [] if conflict.declaration.kind == UNSTATED else [words.say(f"conflict-kind-{conflict.declaration.kind}")]
    blocks = compose_about(brief, words, lead, *parts, facts=facts).blocks
    return Message(compose_about(brief, words, lead).text, blocks)


def describe_recorder(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> list[str]:
    if conflict.declaration.recorded_by is None:
        return []
    return [words.say("record-interest-by", who=by_names(brief, [conflict.declaration.recorded_by], words))]
