"""Record a member's comment on a vote, and pass it to those who may read it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.messages import announce, list_deputies, list_members, notify
from bot.services.people.confidence import can_read_in_confidence
from bot.services.votes.statements import WORDS_LIMIT, speaker
from storage.facts import Act
from storage.facts.stating import Comment
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction

COMMENT = "comment"
"""The kind of message that carries a comment."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddComment:
    """`is_confidential` means that the form promised confidence, which holds even if the vote is public by now."""

    act: Act
    decision: str
    words: str
    is_confidential: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Commented:
    comment: str
    is_confidential: bool


def add_comment(tx: Transaction, command: AddComment) -> Commented | Refusal | FieldErrors:
    """Store a comment by anyone who may speak on an open vote. It counts as neither attendance nor a vote."""
    admitted = speaker(tx, command.decision, "comment")
    if isinstance(admitted, Refusal):
        return admitted
    decision, _, right = admitted
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"words": problem})
    comment = Comment(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=right.seat,
        person=tx.act.person,
        words=words,
        is_confidential=command.is_confidential or decision.confidential is not None,
        at=tx.now(),
    )
    tx.add(comment)
    tx.log(decision.body, "slack:comment:made", {"comment": comment.id, "seat": comment.seat}, decision=decision.id)
    _send(tx, decision, comment)
    return Commented(comment=comment.id, is_confidential=comment.is_confidential)


def _send(tx: Transaction, decision: Decision, comment: Comment) -> None:
    data = {"comment": comment.id, "author": comment.person}  # Erasing the author finds the message by this.
    proposer = _find_proposer(tx, decision)
    if not comment.is_confidential:
        announce(tx, COMMENT, decision, data, about=comment.id)
        if proposer and proposer != comment.person and can_read_in_confidence(tx, decision, proposer):
            notify(tx, COMMENT, decision, proposer, comment.id, data=data)  # A reply in the thread alerts no one.
        return
    for person in dict.fromkeys((*list_members(tx, decision.body), *list_deputies(tx, decision), proposer)):
        if person and person != comment.person and can_read_in_confidence(tx, decision, person):
            notify(tx, COMMENT, decision, person, comment.id, data=data)


def _find_proposer(tx: Transaction, decision: Decision) -> str:
    """Return who wrote the proposal, or "" for a motion, whose proposer is in the room."""
    if decision.channel is Channel.MEETING:
        return ""
    proposal = tx.proposal_behind(decision.id)
    return proposal.proposed_by if proposal else decision.opened_by
