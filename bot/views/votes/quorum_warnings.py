"""The warnings that a vote may close without a quorum. They say who has taken part, and never how anyone voted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Message, actions, primary
from bot.views.decisions import buttons
from bot.views.decisions.details import closing_time, kept
from bot.views.decisions.layout import Heading, compose_about
from bot.views.decisions.presence import silent, so_far
from bot.views.decisions.titles import by_names
from bot.views.decisions.turnout import list_quorum_risks
from bot.views.decisions.wording import running
from bot.views.votes.requests import spent

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.message_data import Data

MAX_NAMES = 3


def render_warning(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Warn the channel or the Chair. Return None if the warning no longer applies."""
    if data.get("expired") or brief.withheld or brief.outlook is None or brief.outlook.quorate is not False:
        return None
    risks = list_quorum_risks(brief, words, in_full=True) or [words.say("card-quorum-other")]
    moment = closing_time(brief, words)
    if brief.reader is None:
        lead = words.say("card-answer-by-text" if brief.consenting else "warning-closes", moment=moment)
        label = words.say("button-task-respond" if brief.consenting else "button-task-vote")
        status = " ".join(words.say("full-stop", sentence=line.rstrip(".")) for line in (so_far(brief, words), *risks))
        return compose_about(
            brief, words, lead, status, actions("warning", buttons.about(brief, "vote.check", label, words))
        )
    remind = primary(buttons.about(brief, "vote.remind", words.say("button-remind-now"), words))
    return compose_about(
        brief,
        words,
        Heading(words.say("warning-no-quorum")),
        kept(brief, words),
        *risks,
        _name_waiting(brief, words),
        actions("warning", *([remind] if data.get("can_remind") else []), buttons.needed(brief, words)),
        facts=[words.say("details-closes", moment=moment)],
    )


def render_expired(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Replace a warning once the vote is quorate or over, its deadline has moved, or someone else is in the chair."""
    if not running(brief):
        return spent(brief, data, words)
    is_quorate = not brief.withheld and brief.outlook is not None and brief.outlook.quorate
    return compose_about(brief, words, words.say("warning-quorate" if is_quorate else "warning-expired"))


def _name_waiting(brief: DecisionBrief, words: Words) -> str:
    names = [by_names(brief, [seat.voter], words) for seat in silent(brief)]
    if not names:
        return ""
    first = names[: MAX_NAMES - 1]
    shortened = words.say("names-and-more", names=", ".join(first), count=len(names) - len(first))
    label = words.say("details-yet-to-respond" if brief.consenting else "details-yet-to-vote")
    return words.say("colon", label=label, said=shortened if len(names) > MAX_NAMES else words.listing(names))
