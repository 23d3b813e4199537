"""The parts of a message about an objection that say how to settle it, or how it was settled."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Message, actions, button, section
from bot.views.votes.naming import by_name
from storage.facts.around_meetings import VOTE_CLAIMS

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block


def add_correcting(
    render: Callable[..., Message], brief: DecisionBrief, who: str, claim: str | None, words: Words
) -> Message:
    """Render a message about an objection. Those who can correct the minutes also get the claim and a button.

    `render` takes further blocks. The notification never says how anyone claims to have voted.
    """
    plain = render()
    if brief.reader is None or not brief.reader.corrects_minutes or brief.dispute is None or brief.dispute.again:
        return plain
    blocks: list[Block] = []
    if claim in VOTE_CLAIMS and brief.terms.ballots.shown != "never" and not brief.withheld:
        blocks.append(section(words.say(f"correct-objects-{claim}", who=by_name(brief, who))))
    blocks.append(
        actions("correct", button("correct.open", words.say("button-correct-minutes"), brief.dispute.meeting))
    )
    return Message(plain.text, render(*blocks).blocks)


def describe_ending(brief: DecisionBrief, who: str, words: Words) -> str:
    """Give the outcome of someone's objection to how they were counted. Return "" unless it was settled."""
    ending = (
        "upheld"
        if who in brief.recording.endings.upheld
        else "overruled"
        if who in brief.recording.endings.overruled
        else ""
    )
    return words.say(f"objection-{ending}", who=by_name(brief, who)) if ending else ""
