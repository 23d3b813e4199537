"""Messages about a ratification: the prompts to run the meeting and record its answer, and the notice to stop."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, person
from bot.views.components.blocks import Message, note, paragraph, rich
from bot.views.components.message_data import Data, text_of
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import declared_line
from bot.views.decisions.hindrances import in_dispute, objections
from bot.views.decisions.titles import in_short
from bot.views.decisions.wording import clause_of, on_whom

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief


def ratification_prompt(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Offer to run the meeting at its start time, and afterwards ask whether it ratified."""
    cited = words.cited(clause_of(brief, "ratification"))
    asked = words.say("ratification-asked", decision=in_short(brief, words), cited=cited)
    if brief.ratification is not None:
        done = "ratification-settled-yes" if brief.ratification.ratified else "ratification-settled-no"
        return note([asked, words.say(done)])
    if brief.dispute is not None and brief.dispute.fallen and brief.dispute.fallen == text_of(data, "meeting"):
        return note([asked, objections(brief, words)])
    if in_dispute(brief):
        refuse = (("ratification.refused", "button-not-ratified"), ("decision.explain", "button-explain"))
        return note([asked, objections(brief, words)], buttons.answer(words, "ratification", brief.id, *refuse))
    answered = brief.answered
    if answered is not None and answered.waits and answered.meeting.id == text_of(data, "meeting"):
        return note([asked, words.say("ratification-waits", seats=on_whom(brief, answered, words))])
    if data.get("starting"):
        lines = [words.say("ratification-starting", body=own(brief.body.name, 100)), in_short(brief, words)]
        run = buttons.answer(words, "ratification", text_of(data, "meeting"), ("meeting.run", "button-run"))
        return note([*lines, declared_line(brief, words), objections(brief, words)], run)
    row = buttons.answer(
        words,
        "ratification",
        brief.id,
        ("ratification.ratified", "button-ratified"),
        ("ratification.refused", "button-not-ratified"),
        ("decision.explain", "button-explain"),
    )
    why = words.say("ratification-why", cited=cited)
    return note([_question(brief, data, words), why, declared_line(brief, words), objections(brief, words)], row)


def render_stop_notice(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Tell one person that a decision was not ratified. The notification names a confidential one by its reference."""
    is_open = brief.confidential is None
    lead = words.say("not-ratified-stop", decision=in_short(brief, words) if is_open else brief.ref)
    when = words.iso_date(text_of(data, "held_at"), brief.zone)
    lines = [
        lead,
        words.say("not-ratified-by", body=own(brief.body.name, 100), date=when),
        words.say("not-ratified-what"),
    ]
    chair = text_of(data, "chair")
    if chair and (brief.reader is None or brief.reader.person.id != chair):
        lines.append(words.say("not-ratified-tell", who=person(chair)))
    title = [] if is_open or brief.withheld else [rich(paragraph(in_short(brief, words)))]
    return note(lines, *title, buttons.explain(brief, words))


def _question(brief: DecisionBrief, data: Data, words: Words) -> str:
    """What the meeting decided; or what follows, where the answer that was recorded does not stand."""
    if (answered := brief.answered) is not None and answered.meeting.id == text_of(data, "meeting"):
        return words.say(
            "ratification-short",
            decision=in_short(brief, words),
            why=words.finding(answered.finding, brief.terms, marked=True),
        )
    held, decision = text_of(data, "held_at") or text_of(data, "meeting_at"), in_short(brief, words)
    if not held:
        return words.say("ratification-asked-now", decision=decision)
    return words.say("ratification-asked-meeting", date=words.iso_date(held, brief.zone), decision=decision)
