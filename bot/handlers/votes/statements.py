"""Handlers for answers that are not votes: consensus, spending, written positions, views and lack of authority."""

from __future__ import annotations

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


async def lack(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that a member lacks their organisation's authority to decide on this."""
    result = await desk.run(lack_authority, LackAuthority(act=tap.act, decision=tap.value))
    refresh_details(desk, tap, result)
    return await confirm_command(desk, tap, result, "lacking-done")


async def given(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that a member now has the authority that they lacked."""
    result = await desk.run(lack_authority, LackAuthority(act=tap.act, decision=tap.value, lacks=False))
    refresh_details(desk, tap, result)
    return await confirm_command(desk, tap, result, "authority-given-done")


async def must_agree(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record that the member's organisation must still approve the decision. The receipt is sent as a message."""
    result = await desk.run(need_approval, NeedApproval(act=tap.act, decision=tap.value))
    refresh_details(desk, tap, result)
    return await confirm_command(desk, tap, result, "approval-done")


async def state(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's written position on a decision."""
    command = StatePosition(
        act=tap.act,
        decision=tap.value,
        choice=Choice(tap.entered("choice")),
        words=tap.entered("words"),
        organisation=tap.entered("organisation"),
    )
    return await respond_to_form(desk, tap, await desk.run(state_position, command), "position-done")


async def save_comment(desk: HandlerContext, tap: Interaction) -> Answer:
    is_confidential = card.CONFIDENTIAL_FIELD in tap.all_entered
    field = card.CONFIDENTIAL_FIELD if is_confidential else card.FIELD
    command = AddComment(act=tap.act, decision=tap.value, words=tap.entered(field), is_confidential=is_confidential)
    result = await desk.run(add_comment, command)
    if isinstance(result, FieldErrors):
        result = FieldErrors(errors={field: result.errors["words"]})
    was_sent = isinstance(result, Commented) and result.is_confidential
    return await respond_to_form(desk, tap, result, "comment-sent" if was_sent else "comment-posted")


async def commits_money(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's statement that a decision involves spending."""
    command = SayMoney(
        act=tap.act,
        decision=tap.value,
        reason=tap.entered("reason"),
        amount=tap.entered("amount"),
        budget=tap.entered("budget"),
    )
    result = await desk.run(say_money, command)
    if isinstance(result, MoneySaid):
        return await confirm_spending(desk, tap, result.decision, (await desk.words(tap)).say("money-done"))
    return await respond_to_form(desk, tap, result, "")


async def commits_none(desk: HandlerContext, tap: Interaction) -> Answer:
    """Withdraw the statement that a decision involves spending."""
    command = TakeMoneyBack(act=tap.act, decision=tap.value, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(take_money_back, command), "money-done")


async def save_committed(desk: HandlerContext, tap: Interaction) -> Answer:
    command = RecordCommitted(act=tap.act, decision=tap.value, amount=tap.entered("amount"))
    return await respond_to_form(desk, tap, await desk.run(record_committed, command), "committed-done")


async def on_position_command(desk: HandlerContext, tap: Interaction) -> Answer:
    """Ask for a written position on an open vote. If there is none, say how to send views ahead of a meeting."""
    decision = await desk.read(meant, MeantQuery(act=tap.act, typed=tap.text, channel=tap.channel))
    if isinstance(decision, Refusal) and decision.finding.code == "no-decision-here":
        message = forms.render_position_ahead(await desk.words(tap))
        return build_ephemeral(message.text, message.blocks)
    return await make_decision_command(ask_position, offered_for="position")(desk, tap)


ask_position = make_modal_handler(forms.position)
ask_money = make_modal_handler(forms.money)
ask_back = make_modal_handler(forms.money_back)


async def agree(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AnswerConsensus(act=tap.act, decision=tap.value, answer=Said.AGREE)
    result = await desk.run(answer_consensus, command)
    show_outcome(desk, tap, result)
    return await confirm_command(desk, tap, result, "agree-done")


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the form that asks for a member's concern, or their reason for blocking."""
    block = tap.name in {"consensus.block", "block"}
    await open_decision_modal(desk, tap, partial(forms.concern, block=block))
    return None


async def answer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Record a member's concern or block, from the submitted form."""
    kind = Said.BLOCK if tap.name == "consensus.block" else Said.CONCERN
    command = AnswerConsensus(act=tap.act, decision=tap.value, answer=kind, words=tap.entered("words"))
    return await respond_to_form(desk, tap, await desk.run(answer_consensus, command), "concern-done")


async def move_on(desk: HandlerContext, tap: Interaction) -> Answer:
    """End the search for consensus, and move to a vote."""
    result = await desk.run(move_to_vote, MoveToVote(act=tap.act, decision=tap.value))
    refresh_details(desk, tap, result)
    return await confirm_command(desk, tap, result, "moved-on-done")


async def ask_to_move_on(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer the command with the button, which asks first. If the step would be refused, say why instead."""
    if isinstance(await rehearse(desk, move_to_vote, MoveToVote(act=tap.act, decision=tap.value)), Refusal):
        return await move_on(desk, tap)
    query = BriefQuery(act=tap.act, decision=tap.value, channel=tap.channel, outlook=False)
    decision, words = await desk.read(brief, query), await desk.words(tap)
    if decision is None:
        return words.say("page-not-found")
    message = render_move_on_prompt(decision, words)
    return build_ephemeral(message.text, message.blocks)


async def press_call_vote(desk: HandlerContext, tap: Interaction) -> Answer:
    refresh_details(desk, tap, await desk.run(call_vote, CallVote(act=tap.act, decision=tap.value)))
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
