"""The warnings that a vote lacks a quorum, or enough votes. They say who has taken part, and never how anyone voted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Message, actions, primary
from bot.views.components.message_data import renders, renders_expired
from bot.views.decisions import buttons
from bot.views.decisions.details import closing_time, kept, list_extensions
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


@renders("quorum-warning")
def render_warning(brief: DecisionBrief, data: Data, words: Words) -> Message | None:
    """Warn the channel or the Chair. Return None if the warning no longer applies."""
    if data.get("expired") or brief.withheld or brief.outlook is None:
        return None
    is_inquorate = brief.outlook.quorate is False
    risks = (list_quorum_risks(brief, words, in_full=True) or [words.say("card-quorum-other")]) if is_inquorate else []
    # A quorum may be all that the majority needs, and then there is nothing to add.
    if _has_too_few_votes(brief) and (not is_inquorate or (brief.outlook.needed or 0) > (brief.outlook.quorum or 0)):
        risks = [*risks, words.say("warning-needed", needed=brief.outlook.needed)]
    if not risks:
        return None
    moment = closing_time(brief, words)
    if brief.reader is None:
        lead = words.say("card-answer-by-text" if brief.consenting else "warning-closes", moment=moment)
        label = words.say("button-task-respond" if brief.consenting else "button-task-vote")
        status = " ".join(words.say("full-stop", sentence=line.rstrip(".")) for line in (so_far(brief, words), *risks))
        return compose_about(
            brief, words, lead, status, actions("warning", buttons.about(brief, "vote.check", label, words))
        )
    remind = primary(buttons.about(brief, "vote.remind", words.say("button-remind-now"), words))
    tools = [remind] if data.get("can_remind") else []
    tools += [buttons.extend(brief, words)] if brief.reader.extends else []
    return compose_about(
        brief,
        words,
        Heading(words.say("warning-no-quorum" if is_inquorate else "warning-too-few")),
        kept(brief, words),
        "" if is_inquorate else words.say("full-stop", sentence=so_far(brief, words)),
        *risks,
        _name_waiting(brief, words),
        actions("warning", *tools, buttons.needed(brief, words)),
        facts=[words.say("details-closes", moment=moment)],
    )


@renders_expired("quorum-warning")
def render_expired(brief: DecisionBrief, data: Data, words: Words) -> Message:
    """Replace a warning once enough have voted, the vote is over or extended, or someone else is in the chair."""
    if not running(brief):
        return spent(brief, data, words)
    progress = None if brief.withheld else brief.outlook
    if progress is None or not progress.quorate or _has_too_few_votes(brief):
        return compose_about(brief, words, words.say("warning-expired"), *list_extensions(brief, words))
    needs_more_than_quorum = (progress.needed or 0) > (progress.quorum or 0) and not brief.consenting
    return compose_about(brief, words, words.say("warning-enough" if needs_more_than_quorum else "warning-quorate"))


def _has_too_few_votes(brief: DecisionBrief) -> bool:
    return brief.outlook is not None and brief.outlook.has_too_few_votes and not brief.consenting


def _name_waiting(brief: DecisionBrief, words: Words) -> str:
    names = [by_names(brief, [seat.voter], words) for seat in silent(brief)]
    if not names:
        return ""
    first = names[: MAX_NAMES - 1]
    shortened = words.say("names-and-more", names=", ".join(first), count=len(names) - len(first))
    label = words.say("details-yet-to-respond" if brief.consenting else "details-yet-to-vote")
    return words.say("colon", label=label, said=shortened if len(names) > MAX_NAMES else words.listing(names))
