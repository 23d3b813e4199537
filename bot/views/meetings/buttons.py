"""Buttons around minutes and meetings, with a question first where there is no way back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, asking_first, button

if TYPE_CHECKING:
    from bot.text import Words

FINAL = {
    "minutes.send": "send-minutes",
    "minutes.approve": "approve-minutes",
    "alternate.not-sent": "not-sent",
    "alternate.attends": "only-attends",
}
"""By action: what is asked before it counts. The one goes to all members at once, the other is for good."""


def final(made: Block, words: Words, *, open_ones: int = 0) -> Block:
    """The button, asked about first where its act cannot be taken back. `open_ones`: corrections without an answer."""
    name = FINAL.get(made["action_id"])
    if name is None:
        return made
    title, sure, yes = (words.say(f"{name}-{part}") for part in ("title", "sure", "yes"))
    if open_ones:
        sure = words.say("pair", first=words.say("approve-minutes-open", count=open_ones), second=sure)
    return asking_first(made, title, sure, yes, words.say("close-form"))


def sending(asked: str, words: Words, *, authority: bool) -> list[Block]:
    """A member's answers on whether they sent somebody. `authority`: who is sent may be without any to vote."""
    answers = ("sent", "attends", "not-sent") if authority else ("sent", "not-sent")
    return [final(button(f"alternate.{one}", words.say(f"button-alternate-{one}"), asked), words) for one in answers]


def minutes_button(name: str, meeting: str, words: Words, *, open_ones: int = 0) -> Block:
    """`name`: notes, send or approve."""
    made = button(f"minutes.{name}", words.say(f"button-{name}-minutes"), meeting)
    return final(made, words, open_ones=open_ones)
