"""Handlers for answers that are not votes: consensus, spending, written positions, views and lack of authority."""

from functools import partial

from bot.handlers.core.answers import (
    confirm_spending,
    make_modal_handler,
    open_decision_modal,
    rehearse,
    respond_to_form,
)
from bot.handlers.core.commands import build_ephemeral, confirm_command, make_decision_command
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.votes.voting import refresh_details, show_outcome
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.spending_flags import MoneySaid, SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.votes.consensus import AnswerConsensus, MoveToVote, answer_consensus, move_to_vote
from bot.services.votes.full_votes import CallVote, call_vote
from bot.services.votes.my_votes import MeantQuery, meant
from bot.services.votes.statements import (
    AddComment,
    Commented,
    LackAuthority,
    NeedApproval,
    StatePosition,
    add_comment,
    lack_authority,
    need_approval,
    state_position,
)
from bot.views.decisions import card
from bot.views.decisions.consensus import render_move_on_prompt
from bot.views.votes import forms, signature
from storage.facts import Said


async def lack(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that a member lacks their organisation's authority to decide on this."""
    result = await context.run(lack_authority, LackAuthority(act=interaction.act, decision=interaction.value))
    refresh_details(context, interaction, result)
    return await confirm_command(context, interaction, result, "lacking-done")


async def given(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that a member now has the authority that they lacked."""
    result = await context.run(
        lack_authority, LackAuthority(act=interaction.act, decision=interaction.value, lacks=False)
    )
    refresh_details(context, interaction, result)
    return await confirm_command(context, interaction, result, "authority-given-done")


async def must_agree(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that the member's organisation must still approve the decision. The receipt is sent as a message."""
    result = await context.run(need_approval, NeedApproval(act=interaction.act, decision=interaction.value))
    refresh_details(context, interaction, result)
    return await confirm_command(context, interaction, result, "approval-done")


async def state(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a member's written position on a decision."""
    command = StatePosition(
        act=interaction.act,
        decision=interaction.value,
        choice=Choice(interaction.entered("choice")),
        words=interaction.entered("words"),
        organisation=interaction.entered("organisation"),
    )
    return await respond_to_form(context, interaction, await context.run(state_position, command), "position-done")


async def save_comment(context: HandlerContext, interaction: Interaction) -> Answer:
    is_confidential = card.CONFIDENTIAL_FIELD in interaction.all_entered
    field = card.CONFIDENTIAL_FIELD if is_confidential else card.FIELD
    command = AddComment(
        act=interaction.act,
        decision=interaction.value,
        words=interaction.entered(field),
        is_confidential=is_confidential,
    )
    result = await context.run(add_comment, command)
    if isinstance(result, FieldErrors):
        result = FieldErrors(errors={field: result.errors["words"]})
    was_sent = isinstance(result, Commented) and result.is_confidential
    return await respond_to_form(context, interaction, result, "comment-sent" if was_sent else "comment-posted")


async def commits_money(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a member's statement that a decision involves spending."""
    command = SayMoney(
        act=interaction.act,
        decision=interaction.value,
        reason=interaction.entered("reason"),
        amount=interaction.entered("amount"),
        budget=interaction.entered("budget"),
    )
    result = await context.run(say_money, command)
    if isinstance(result, MoneySaid):
        return await confirm_spending(
            context, interaction, result.decision, (await context.words(interaction)).say("money-done")
        )
    return await respond_to_form(context, interaction, result, "")


async def commits_none(context: HandlerContext, interaction: Interaction) -> Answer:
    """Withdraw the statement that a decision involves spending."""
    command = TakeMoneyBack(act=interaction.act, decision=interaction.value, reason=interaction.entered("reason"))
    return await respond_to_form(context, interaction, await context.run(take_money_back, command), "money-done")


async def save_committed(context: HandlerContext, interaction: Interaction) -> Answer:
    command = RecordCommitted(act=interaction.act, decision=interaction.value, amount=interaction.entered("amount"))
    return await respond_to_form(context, interaction, await context.run(record_committed, command), "committed-done")


async def on_position_command(context: HandlerContext, interaction: Interaction) -> Answer:
    """Ask for a written position on an open vote. If there is none, say how to send views ahead of a meeting."""
    decision = await context.read(
        meant, MeantQuery(act=interaction.act, typed=interaction.text, channel=interaction.channel)
    )
    if isinstance(decision, Refusal) and decision.finding.code == "no-decision-here":
        message = forms.render_position_ahead(await context.words(interaction))
        return build_ephemeral(message.text, message.blocks)
    return await make_decision_command(ask_position, offered_for="position")(context, interaction)


ask_position = make_modal_handler(forms.position)
ask_money = make_modal_handler(forms.money)
ask_back = make_modal_handler(forms.money_back)


async def agree(context: HandlerContext, interaction: Interaction) -> Answer:
    command = AnswerConsensus(act=interaction.act, decision=interaction.value, answer=Said.AGREE)
    result = await context.run(answer_consensus, command)
    show_outcome(context, interaction, result)
    return await confirm_command(context, interaction, result, "agree-done")


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Open the form that asks for a member's concern, or their reason for blocking."""
    block = interaction.name in {"consensus.block", "block"}
    await open_decision_modal(context, interaction, partial(forms.concern, block=block))
    return None


async def answer(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record a member's concern or block, from the submitted form."""
    kind = Said.BLOCK if interaction.name == "consensus.block" else Said.CONCERN
    command = AnswerConsensus(
        act=interaction.act, decision=interaction.value, answer=kind, words=interaction.entered("words")
    )
    return await respond_to_form(context, interaction, await context.run(answer_consensus, command), "concern-done")


async def move_on(context: HandlerContext, interaction: Interaction) -> Answer:
    """End the search for consensus, and move to a vote."""
    result = await context.run(move_to_vote, MoveToVote(act=interaction.act, decision=interaction.value))
    refresh_details(context, interaction, result)
    return await confirm_command(context, interaction, result, "moved-on-done")


async def ask_to_move_on(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer the command with the button, which asks first. If the step would be refused, say why instead."""
    if isinstance(
        await rehearse(context, move_to_vote, MoveToVote(act=interaction.act, decision=interaction.value)), Refusal
    ):
        return await move_on(context, interaction)
    query = BriefQuery(act=interaction.act, decision=interaction.value, channel=interaction.channel, outlook=False)
    decision, words = await context.read(brief, query), await context.words(interaction)
    if decision is None:
        return words.say("page-not-found")
    message = render_move_on_prompt(decision, words)
    return build_ephemeral(message.text, message.blocks)


async def press_call_vote(context: HandlerContext, interaction: Interaction) -> Answer:
    refresh_details(
        context, interaction, await context.run(call_vote, CallVote(act=interaction.act, decision=interaction.value))
    )
    return None


ACTIONS = {
    "comment.add": make_modal_handler(card.render_form),
    "money.say": ask_money,
    "money.back": ask_back,
    "money.committed": make_modal_handler(signature.render_form),
    "authority.lack": lack,
    "authority.given": given,
    "approval.need": must_agree,
    "position.state": ask_position,
    "plan.call-vote": press_call_vote,
    "consensus.agree": agree,
    "consensus.concern": ask,
    "consensus.block": ask,
    "consensus.vote": move_on,
}
VIEWS = {
    "comment.add": save_comment,
    "money.say": commits_money,
    "money.back": commits_none,
    "money.committed": save_committed,
    "position.state": state,
    "consensus.concern": answer,
    "consensus.block": answer,
}
VERBS = {
    "money": make_decision_command(ask_money, offered_for="money"),
    "authority": make_decision_command(lack, offered_for="authority"),
    "authorised": make_decision_command(given, offered_for="authority"),
    "approval": make_decision_command(must_agree, ended=True, offered_for="approval"),
    "position": on_position_command,
    "agree": make_decision_command(agree, offered_for="consensus"),
    "concern": make_decision_command(ask, offered_for="consensus"),
    "block": make_decision_command(ask, offered_for="consensus"),
    "move-on": make_decision_command(ask_to_move_on, offered_for="vote-opening"),
}
