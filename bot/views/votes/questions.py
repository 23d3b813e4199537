"""Messages that ask somebody for an answer: a ruling, an acceptance, a vote."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.text import Words, body_words, own_lines, person
from bot.views.components.blocks import Block, Message, actions, message, paragraph, quote, rich
from bot.views.components.message_data import text_of
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import after_close, many_recused
from bot.views.decisions.prospects import if_barred, no_way
from bot.views.decisions.titles import in_short
from bot.views.decisions.wording import running, seat_title, until, who_with_seat
from bot.views.votes.earlier_rulings import change_button
from bot.views.votes.rulings import by_name, final_rulings, rulings

if TYPE_CHECKING:
    from bot.services.read_models.decision import ConflictBrief, DecisionBrief

Data = Mapping[str, object]
NATURE = 2000


def conflict_ruling(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """To whoever presides: who declared what, and the rulings as buttons until the close."""
    conflict = next((c for c in brief.conflicts if c.id == text_of(data, "conflict")), None)
    if conflict is None:
        return None
    who = who_with_seat(brief, person(conflict.declared_by), conflict.seat, words)
    key = "ruling-asked" if running(brief) and conflict.ruling is None else "ruling-was-asked"
    asked = words.say(key, who=who, decision=in_short(brief, words))
    as_what = _as_what(conflict, brief, words)
    label = words.say("ruling-kind", kind=words.say(f"kind-{conflict.kind}"))
    nature = own_lines(conflict.nature, NATURE)
    after, row = _ruling(brief, conflict, words)
    shown = rich(paragraph(f"{asked} {as_what}".strip() + f"\n{label}\n"), quote(nature), paragraph(after))
    return message([asked, as_what, f"{label} {nature}", after], [shown, *row])


def _as_what(conflict: ConflictBrief, brief: DecisionBrief, words: Words) -> str:
    if conflict.asked_as in ("", "chair", "alternate-chair"):
        return ""
    own_words = body_words(brief.terms)
    return words.say("ruling-asked-as", role=words.say(f"role-{conflict.asked_as}", **own_words), **own_words)


def _ruling(brief: DecisionBrief, conflict: ConflictBrief, words: Words) -> tuple[str, list[Block]]:
    own_words, rule = body_words(brief.terms), brief.terms.alternates
    choices = rulings(brief.channel, instead=conflict.of_member and rule is not None and rule.votes)
    row = [buttons.answer(words, "ruling", conflict.id, *choices, **own_words)] if running(brief) else []
    if conflict.ruling is None and conflict.asked is not None and not row:
        who = by_name(brief.names.get(conflict.declared_by, ""), seat_title(brief, conflict.seat), words)
        final = final_rulings(conflict.id, brief.ref, who, words)
        return _on_what(brief, words), [actions("ruling", *final), buttons.explain(brief, words)]
    if conflict.ruling is not None:
        ruling = words.say(after_close(conflict, brief.closed_at) or f"ruling-{conflict.ruling}", **own_words)
        said = [words.say("ruling-done", ruling=ruling), many_recused(brief, words)]
        if row:
            said += [
                words.say("ruling-few-left") if said[1] else "",
                no_way(brief, words) if conflict.ruling.recuses else "",
                words.say("ruling-again", moment=until(brief, words)),
            ]
        elif conflict.ruling.recuses and brief.outcome and Waiting.RATIFICATION in brief.outcome.waiting_for:
            row = [change_button(conflict.id, words)]
        return " ".join(filter(None, said)), row
    if brief.outcome is None and not row:
        return words.say("reminder-over"), row
    if not row:
        return words.say("ruling-too-late"), row
    said = [words.say("ruling-please", moment=until(brief, words))]
    return " ".join([*said, *(if_barred(brief, conflict.seat, words) if conflict.of_member else ())]), row


def _on_what(brief: DecisionBrief, words: Words) -> str:
    """What depends on a ruling after the close: the result, or what a meeting answered that was asked to ratify."""
    if brief.answered is None:
        return words.say("ruling-after-close")
    meeting = brief.answered.meeting
    return words.say("ruling-for-ratification", date=words.date(meeting.held_at, meeting.zone))
