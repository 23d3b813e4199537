"""The list of a member's own votes, with their receipts and the reason why any does not count."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from bot.text import Words, own, person, strong
from bot.views.components.blocks import Block, Message, header, message, section
from bot.views.decisions.layout import join_facts

if TYPE_CHECKING:
    from bot.services.votes.my_votes import MyVote

MAX_VOTES = 20


def my_votes(votes: Sequence[MyVote], words: Words) -> Message:
    """List the reader's votes, latest first. The notification reveals none of them."""
    title = words.say("title-page-votes")
    rows = [_render_vote(vote, words) for vote in votes[:MAX_VOTES]] or [section(words.say("votes-empty"))]
    overflow = words.say("votes-more")
    return message([title], [header(title), *rows], rest=overflow, footer=overflow if len(votes) > MAX_VOTES else "")


def _render_vote(vote: MyVote, words: Words) -> Block:
    choice = words.say(f"choice-{vote.choice}" if vote.choice else "proxy-instruction-free")
    if vote.was_agreed:
        choice = words.say("uncounted-choice")
    if vote.carried_by == "":
        choice = words.say("decision-notice-by-proxy", choice=choice)
    elif vote.carried_by:
        choice = words.say("votes-by-proxy", choice=choice, who=person(vote.carried_by))
    elif vote.acting:
        choice = words.say("votes-as-deputy", choice=choice, seat=vote.seat_title)
    choice = words.say("vote-on-web", said=choice) if vote.on_web else choice
    ended = f"votes-ended-{vote.ended}"
    receipt = words.say("proxy-vote-receipt", receipt=vote.ballot)
    return section(
        strong(words.called(own(vote.title, 150))),
        join_facts(choice, words.past(vote.cast_at, vote.zone), receipt, vote.ref),
        words.say(ended if words.has(ended) else "votes-ended-other") if vote.ended else "",
        "" if vote.was_agreed else _describe_recording(vote.received, words),
    )


def _describe_recording(received: str, words: Words) -> str:
    if received == "show-of-hands":
        return words.say("hands-my-vote")
    return words.say("votes-recorded", received=words.say(f"received-{received}")) if received else ""
