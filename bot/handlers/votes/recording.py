"""Slack handlers for recording a vote received by phone, email or letter, objecting to one, and listing your votes."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral, make_decision_command
from bot.rules.facts.record import Choice
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.decisions.presence_denied import Deny, deny
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.views.votes import presence_denied, statement_forms
from bot.views.votes.my_votes import my_votes as message_of
from storage.facts import ReceivedBy
from storage.facts.around_meetings import Denies


async def record(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's vote that was received outside Slack, from the submitted form."""
    command = RecordVote(
        act=tap.act,
        decision=tap.value,
        seat=tap.entered("seat"),
        choice=Choice(tap.entered("choice")),
        received=ReceivedBy(tap.entered("received")),
        evidence=tap.entered("evidence"),
        reason=tap.entered("reason"),
    )
    return await respond_to_form(desk, tap, await desk.run(record_vote, command), "vote-recorded-done")


async def objects(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's objection to a vote, or to other facts, that someone else recorded for them."""
    denied, _, chosen_vote = tap.entered("said").partition(presence_denied.VOTE)
    if denied:
        denial = Deny(act=tap.act, decision=tap.value, said=Denies(denied), words=tap.entered("words"))
        return await respond_to_form(desk, tap, await desk.run(deny, denial), "not-so-done")
    command = ObjectToVote(
        act=tap.act,
        decision=tap.value,
        words=tap.entered("words"),
        ballot=chosen_vote or tap.entered("ballot"),
        was_absent=bool(tap.entered("absent")) or tap.entered("claim") == "absent",
        claim=tap.entered("claim"),
    )
    return await respond_to_form(desk, tap, await desk.run(object_to_vote, command), "objected-done")


async def withdraws(desk: HandlerContext, tap: Interaction) -> Answer:
    """Withdraw a member's objection to a recorded vote."""
    decision, _, ballot = tap.value.partition(" ")
    await desk.run(withdraw_objection, WithdrawObjection(act=tap.act, decision=decision, ballot=ballot))
    return None


async def votes(desk: HandlerContext, tap: Interaction) -> Answer:
    """List the user's own votes and receipts privately (`/quorate votes`)."""
    message = message_of(await desk.read(my_votes, VotesQuery(act=tap.act)), await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


ask = make_modal_handler(statement_forms.record)
ask_objection = make_modal_handler(presence_denied.objection)

ACTIONS = {"vote.record": ask, "vote.object": ask_objection, "objection.withdraw": withdraws}
VIEWS = {"vote.record": record, "vote.object": objects}
VERBS = {
    "record": make_decision_command(ask, to="recording"),
    "object": make_decision_command(ask_objection, either=True, offered_for="objection"),
    "votes": votes,
}
