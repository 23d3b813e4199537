"""Buttons for minutes and meetings, with a confirmation dialog on those that cannot be undone."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, asking_first, button

if TYPE_CHECKING:
    from bot.text import Words

FINAL = {
    "minutes.send": "send-minutes",
    "minutes.approve": "approve-minutes",
    "minutes.release": "release-minutes",
    "entry.refuse": "entry-refuse",
    "group.end": "group-end",
    "matter.same": "matter-same",
    "matter.different": "matter-different",
    "alternate.not-sent": "not-sent",
    "alternate.attends": "only-attends",
}
"""The message key of the confirmation dialog for each action that cannot be undone."""


def final(made: Block, words: Words, *, is_nomination: bool = False) -> Block:
    """Return the button `made` with a confirmation dialog added if its action cannot be undone."""
    name = FINAL.get(made["action_id"])
    if name is None:
        return made
    name = "not-nominated" if is_nomination else name
    title, sure = words.say(f"{name}-title"), words.say(f"{name}-sure")
    yes = words.say(f"{name}-yes") if words.has(f"{name}-yes") else made["text"]["text"]
    return asking_first(made, title, sure, yes, words.say("close-form"))


def sending(asked: str, words: Words, *, authority: bool, is_nomination: bool = False) -> list[Block]:
    """Return the buttons with which a member confirms or denies having sent a deputy.

    `authority` adds the answer that the deputy attends without authority to vote.
    """
    answers = ("sent", "attends", "not-sent") if authority else ("sent", "not-sent")
    return [
        final(
            button(f"alternate.{answer}", words.say(f"button-alternate-{answer}"), asked),
            words,
            is_nomination=is_nomination,
        )
        for answer in answers
    ]


def minutes_button(name: str, meeting: str, words: Words) -> Block:
    """Return a button for a meeting's minutes. `name` is "notes", "send", "approve" or "release"."""
    element = button(f"minutes.{name}", words.say(f"button-{name}-minutes"), meeting)
    return final(element, words)
