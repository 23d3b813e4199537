"""The question whether an interest concerns an open vote, and the confirmation that says which votes it leaves out."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from bot.text import Words, own, strong
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, Message, button, message, section
from bot.views.decisions.in_error import render_ask_button

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.interests.open_votes import OpenVote

FIELD = "open_votes"
NO_VOTE = "none"
MAX_TITLE_LENGTH = 150
MAX_OFFERS = 3


class DeclaredIn(NamedTuple):
    """A new interest's ID, and the vote or agenda item that it is in."""

    conflict: str
    title: str
    is_vote: bool


def render_question(votes: Sequence[OpenVote], words: Words) -> list[Block]:
    """Ask which of the open votes an interest concerns. Nothing is preselected, so that it cannot be skipped."""
    if not votes:
        return []
    choices = [(vote.decision.id, _name_vote(vote, words)) for vote in votes]
    no_vote = (NO_VOTE, words.say("open-votes-none", count=len(votes)))
    field = form.Field(name=FIELD, label=words.say("open-votes", count=len(votes)), hint=words.say("open-votes.hint"))
    if len(votes) == 1:
        question = form.picked(field, [(*choices[0], own(votes[0].committee, MAX_TITLE_LENGTH)), (*no_vote, "")])
    else:
        question = form.several(field, [no_vote, *choices])
    return [question]


def render_own_ruling(votes: Sequence[OpenVote], words: Words) -> list[Block]:
    """Ask whether the member will still vote, if the terms of any of the votes leave that to them."""
    return [fields.own_ruling(words)] if any(vote.own_ruling for vote in votes) else []


def render_confirmation(
    lines: Sequence[str], uncovered: Sequence[OpenVote], words: Words, declared: Sequence[DeclaredIn] = ()
) -> Message:
    """Say what was recorded, and offer a declaration on the open votes that it does not cover."""
    key = "interest-not-covered.other" if any(entry.is_vote for entry in declared) else "interest-not-covered"
    warning = words.say(key, count=len(uncovered)) if uncovered else ""
    label = words.say("interest-not-covered.button")
    offers = [
        section(
            strong(
                vote.decision.ref
                if vote.decision.confidential is not None
                else own(words.called(vote.decision.title), MAX_TITLE_LENGTH)
            ),
            accessory=button(
                "conflict.declare", label, vote.decision.id, words.say("colon", label=label, said=vote.decision.ref)
            ),
        )
        for vote in uncovered[:MAX_OFFERS]
    ]
    if not declared:
        return message([*lines, warning], [section(*lines, warning), *offers])
    titles = {entry: own(words.called(entry.title), MAX_TITLE_LENGTH) for entry in declared}
    subjects = [
        section(strong(title), accessory=render_ask_button(entry.conflict, words)) for entry, title in titles.items()
    ]
    return message(
        [*lines, *titles.values(), warning],
        [section(*lines), *subjects, *([section(warning)] if warning else []), *offers],
    )


def render_problems(lines: list[str], words: Words) -> Block:
    """Say which parts of a declaration were recorded and which were not."""
    return pages.page(words, "interest", lines)


def _name_vote(vote: OpenVote, words: Words) -> str:
    """Put the reference first: it names the committee, and survives when a long option is cut."""
    return words.say("colon", label=vote.decision.ref, said=own(vote.decision.title, MAX_TITLE_LENGTH))
