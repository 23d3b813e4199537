"""Slack handlers for the For, Against and Abstain buttons, and for `/quorate vote`."""

from __future__ import annotations

from bot.handlers.core.answers import open_decision_modal, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import make_message_command
from bot.handlers.votes.own_vote import on_change_vote, on_check_vote, show_outcome
from bot.rules.facts.record import Choice
from bot.services.common.fields import FieldErrors
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.typed_votes import is_like_a_vote
from bot.views.votes import statement_forms

_CHOICES = {f"vote.{choice.value}": choice for choice in Choice}


async def on_vote_button(desk: HandlerContext, tap: Interaction) -> Answer:
    """Cast a ballot. The service queues the receipt, or a refusal with its clause, as a direct message.

    If the terms require a reason for a vote against, open a form that asks for it first.
    """
    command = CastBallot(act=tap.act, decision=tap.value, choice=_CHOICES[tap.name])
    result = await desk.run(cast_ballot, command)
    if isinstance(result, FieldErrors):
        await open_decision_modal(desk, tap, statement_forms.against)
    else:
        show_outcome(desk, tap, result)
    return None


async def on_against_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """Cast a vote against, with the reason entered in the form."""
    command = CastBallot(act=tap.act, decision=tap.value, choice=Choice.AGAINST, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(cast_ballot, command), "against-done")


async def on_vote_command(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the vote card privately to the person who typed `/quorate vote`.

    Typed text never counts as a vote, so "vote for" and the like get the buttons and a note that says so.
    """
    return await make_message_command("nudge" if is_like_a_vote(tap.text) else "card")(desk, tap)


ACTIONS = {
    "vote.for": on_vote_button,
    "vote.against": on_vote_button,
    "vote.abstain": on_vote_button,
    "vote.check": on_check_vote,
    "vote.change": on_change_vote,
}
VIEWS = {"vote.against": on_against_form}
VERBS = {"vote": on_vote_command}
