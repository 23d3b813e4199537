"""Slack handlers for recording a vote or an interest for a member, objecting to a vote, and listing your votes."""

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.commands import build_ephemeral, make_decision_command
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.record import Choice
from bot.services.conflicts.declaring_and_ruling import ConflictDeclared
from bot.services.conflicts.recording import RecordVoteInterest, record_vote_interest
from bot.services.decisions.objections import (
    Deny,
    ObjectToVote,
    WithdrawObjection,
    deny,
    object_to_vote,
    withdraw_objection,
)
from bot.services.votes.my_votes import VotesQuery, my_votes
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.text import person
from bot.views.votes import forms, rulings
from bot.views.votes.objections import ON_COUNT, ON_VOTE, VOTE, render_objection
from bot.views.votes.receipts import my_votes as message_of
from storage.facts import ReceivedBy
from storage.facts.around_meetings import Denies


async def record(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a member's vote that was received outside Slack, from the submitted form."""
    command = RecordVote(
        act=interaction.act,
        decision=interaction.value,
        seat=interaction.entered("seat"),
        choice=Choice(interaction.entered("choice")),
        received=ReceivedBy(interaction.entered("received")),
        evidence=interaction.entered("evidence"),
        reason=interaction.entered("reason"),
    )
    return await respond_to_form(context, interaction, await context.run(record_vote, command), "vote-recorded-done")


async def record_interest(context: HandlerContext, interaction: Interaction) -> Answer:
    command = RecordVoteInterest(
        act=interaction.act,
        decision=interaction.value,
        person=interaction.entered("member"),
        kind=interaction.entered("kind"),
        nature=interaction.entered("nature"),
    )
    result = await context.run(record_vote_interest, command)
    ruler = person(result.asked) if isinstance(result, ConflictDeclared) and result.asked else ""
    return await respond_to_form(context, interaction, result, "record-interest-done", who=ruler)


async def objects(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record what a member says was true. Forms from earlier releases, which may lack an answer, are read too."""
    answer, ballot, words = (
        interaction.entered(ON_COUNT) or interaction.entered(ON_VOTE),
        interaction.entered("ballot"),
        interaction.entered("words"),
    )
    if answer.startswith(VOTE):
        ballot, _, answer = answer.removeprefix(VOTE).partition(":")
        if answer == Denies.NOTHING:
            withdrawal = WithdrawObjection(act=interaction.act, decision=interaction.value, ballot=ballot)
            return await respond_to_form(
                context, interaction, await context.run(withdraw_objection, withdrawal), "object-confirmed-done"
            )
    elif answer == Denies.NOTHING or interaction.entered(ON_COUNT):
        said, claim = (Denies(answer), "") if answer in set(Denies) else (Denies.AGREEING, answer)
        result = await context.run(
            deny, Deny(act=interaction.act, decision=interaction.value, said=said, claim=claim, words=words)
        )
        return await respond_to_form(
            context, interaction, result, "object-confirmed-done" if said is Denies.NOTHING else "objected-done"
        )
    was_absent = answer == Denies.ABSENT or bool(interaction.entered("absent"))
    command = ObjectToVote(
        act=interaction.act, decision=interaction.value, words=words, ballot=ballot, was_absent=was_absent, claim=answer
    )
    return await respond_to_form(context, interaction, await context.run(object_to_vote, command), "objected-done")


async def votes(context: HandlerContext, interaction: Interaction) -> Answer:
    """List the user's own votes and receipts privately (`/quorate votes`)."""
    message = message_of(
        await context.read(my_votes, VotesQuery(act=interaction.act)), await context.words(interaction)
    )
    return build_ephemeral(message.text, message.blocks)


ask = make_modal_handler(forms.record)
ask_objection = make_modal_handler(render_objection)

ACTIONS = {
    "vote.record": ask,
    "vote.object": ask_objection,
    "conflict.record": make_modal_handler(rulings.render_recording_form),
}
VIEWS = {"vote.record": record, "vote.object": objects, "conflict.record": record_interest}
VERBS = {
    "record": make_decision_command(ask, to="recording"),
    "object": make_decision_command(ask_objection, either=True, offered_for="objection"),
    "votes": votes,
}
