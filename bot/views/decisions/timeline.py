"""The dated events of a closed decision, for its result and for "How it was decided"."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.decisions.periods import is_veto
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

MAX_NOTE = 1000
_STEP_KEYS = {
    "casting": "event-casting",
    "casting-declined": "event-casting-declined",
    "casting-recorded": "event-casting-recorded",
    "confirmed": "event-confirmed",
    "entry-confirmed": "event-entry-confirmed",
    "entry-refused": "event-entry-refused",
}


def list_events(brief: DecisionBrief, words: Words) -> list[str]:
    """List everything from the opening to the ratification, earliest first."""
    opened = words.past(brief.dated_at or brief.decision.opened_at, brief.decision.zone)
    events = [(brief.decision.opened_at, words.say("event-opened", date=opened))]
    if brief.decision.closed_at is not None:
        events.append((brief.decision.closed_at, _describe_close(brief, brief.decision.closed_at, words)))
    if (who := brief.periods.extended_by) and (at := brief.periods.extended_at):
        events.append(
            (
                at,
                words.say(
                    "event-extended", who=by_names(brief, [who], words), date=words.past(at, brief.decision.zone)
                ),
            )
        )
    for step in brief.steps:
        if step.kind in _STEP_KEYS:
            facts = {"who": by_names(brief, [step.person], words), "date": words.past(step.at, brief.decision.zone)}
            choice = words.say(f"choice-{step.choice}") if step.choice else ""
            event = words.say(_STEP_KEYS[step.kind], choice=choice, **facts)
            note = words.say("quoted", text=own(step.words, MAX_NOTE))
            events.append((step.at, words.say("colon", label=event, said=note) if step.words else event))
    return [event for _, event in sorted((*events, *_list_approvals(brief, words)), key=lambda event: event[0])]


def list_completed_steps(brief: DecisionBrief, words: Words) -> list[str]:
    """List the signature or veto, and the ratification."""
    return [event for _, event in _list_approvals(brief, words)]


def _describe_close(brief: DecisionBrief, closed_at: datetime, words: Words) -> str:
    day, rule = (
        words.past(brief.dated_at or closed_at, brief.decision.zone),
        brief.terms.channels[brief.decision.channel].early_close,
    )
    if rule is None or brief.decision.closes_at is None or closed_at >= brief.decision.closes_at:
        return words.say("event-closed", date=day)
    return words.say("event-closed-early", date=day, why=rule.when) + words.cited(rule.clause)


def _list_approvals(brief: DecisionBrief, words: Words) -> list[tuple[datetime, str]]:
    events = []
    if (signature := brief.signature) is not None:
        key = "event-signed" if signature.signed else "event-vetoed" if is_veto(brief) else "event-declined"
        who = by_names(brief, [signature.person], words)
        events.append((signature.at, words.say(key, who=who, date=words.past(signature.at, brief.decision.zone))))
    if brief.periods.unopposed:
        events.append((brief.decision.closed_at or brief.decision.opened_at, words.say("event-unopposed")))
    if (answer := brief.ratification) is not None and not brief.ratifying.is_unannounced:
        day = words.past(brief.ratifying.at or answer.at, brief.decision.zone)
        events.append((answer.at, words.say("event-ratified" if answer.ratified else "event-not-ratified", date=day)))
    return events
