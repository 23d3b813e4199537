"""The question whether an interest concerns an open vote, and the receipt that says which votes it covers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components import fields, form, pages
from bot.views.components.blocks import Block, actions, button, paragraph, rich

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.interests.open_votes import OpenVote

FIELD = "open_votes"
NO_VOTE = "none"
MAX_TITLE_LENGTH = 150
MAX_OFFERS = 10


def render_question(votes: Sequence[OpenVote], words: Words) -> list[Block]:
    """Ask which of the open votes an interest concerns. Nothing is preselected, so that it cannot be skipped."""
    if not votes:
        return []
    choices = [(vote.id, _name_vote(vote, words)) for vote in votes]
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


def render_receipt(lines: list[str], uncovered: Sequence[OpenVote], words: Words) -> Block:
    """Say what was recorded, and offer a declaration on each open vote that it does not cover."""
    return add_offers(pages.page(words, "receipt", lines), uncovered, words)


def add_offers(page: Block, votes: Sequence[OpenVote], words: Words) -> Block:
    """Add a button to the page for declaring an interest in each of these votes."""
    blocks = list(page["blocks"])
    label = words.say("button-declare-for-vote")
    for index, vote in enumerate(votes[:MAX_OFFERS]):
        declare = button("conflict.declare", label, vote.id, words.say("button-about", label=label, ref=vote.ref))
        text = words.say("open-vote-not-covered", vote=_name_vote(vote, words))
        blocks += [rich(paragraph(text)), actions(f"open-vote.{index}", declare)]
    return {**page, "blocks": blocks}


def _name_vote(vote: OpenVote, words: Words) -> str:
    """Put the reference first: it names the committee, and survives when a long option is cut."""
    return words.say("colon", label=vote.ref, said=own(vote.title, MAX_TITLE_LENGTH))
