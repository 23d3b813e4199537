"""The comments on a decision, limited to those that one reader may see."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.people.confidence import can_read_in_confidence
from bot.services.people.recusals import recusals_on
from storage.facts.stating import Comment

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentBrief:
    id: str
    name: str
    words: str
    at: datetime
    is_confidential: bool = False
    is_recused: bool = False
    """Its author may not vote, because of an interest."""


def describe_comments(tx: Transaction, decision: Decision, reader: str) -> tuple[tuple[CommentBrief, ...], int]:
    """Return the comments that the reader may see, and how many there are. An empty `reader` means the channel."""
    if not (comments := tx.all(Comment, decision=decision.id)):
        return (), 0
    has_confidential = any(comment.is_confidential for comment in comments)
    reads_all = has_confidential and can_read_in_confidence(tx, decision, reader)
    people, recusals = tx.people({comment.person for comment in comments}), recusals_on(tx, decision.id)
    visible = tuple(
        CommentBrief(
            id=comment.id,
            name=people[comment.person].name if comment.person in people else "",
            words=comment.words,
            at=comment.at,
            is_confidential=comment.is_confidential,
            is_recused=comment.person in recusals.people,
        )
        for comment in comments
        if reads_all or not comment.is_confidential
    )
    return visible, len(comments)
