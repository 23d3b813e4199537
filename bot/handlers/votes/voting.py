"""Voting by one tap: For, Against, Abstain."""

from __future__ import annotations

from bot.handlers.core.answers import after, modal_for
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import asking
from bot.rules.facts.record import Choice
from bot.services.common.fields import FieldErrors
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.typed_votes import is_like_a_vote
from bot.views.votes import statement_forms

_CHOICES = {f"vote.{choice.value}": choice for choice in Choice}


async def on_vote_button(desk: HandlerContext, tap: Interaction) -> Answer:
    """A tap is a ballot; the receipt, or the clause that stands in the way, comes as a direct message.

    Where a vote against counts only with its reason, a form asks for that first.
    """
    asked_at = (tap.channel, tap.message) if tap.channel.startswith("D") else ("", "")
    ballot = CastBallot(act=tap.act, decision=tap.value, choice=_CHOICES[tap.name], asked_at=asked_at)
    if isinstance(await desk.run(cast_ballot, ballot), FieldErrors):
        await modal_for(desk, tap, statement_forms.against)
    return None


async def on_against_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """A vote against with its reason, where the terms ask for one."""
    ballot = CastBallot(act=tap.act, decision=tap.value, choice=Choice.AGAINST, reason=tap.entered("reason"))
    return await after(desk, tap, await desk.run(cast_ballot, ballot), "against-done")


async def on_vote_command(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate vote`: the card, for whoever typed it; to "vote for" the buttons, and that nothing typed is a vote."""
    return await asking("nudge" if is_like_a_vote(tap.text) else "card")(desk, tap)


ACTIONS = dict.fromkeys(_CHOICES, on_vote_button)
VIEWS = {"vote.against": on_against_form}
VERBS = {"vote": on_vote_command}
