"""Slack handlers for statements that are not votes: spending, written positions, views and lack of authority."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral, confirm_command, make_decision_command
from bot.handlers.core.overspending import confirm_spending
from bot.handlers.votes.own_vote import refresh_details
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.common.fields import FieldErrors
from bot.services.decisions.committed import RecordCommitted, record_committed
from bot.services.decisions.money import MoneySaid, SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.votes.approvals import NeedApproval, need_approval
from bot.services.votes.comments import AddComment, Commented, add_comment
from bot.services.votes.my_votes import MeantQuery, meant
from bot.services.votes.statements import (
    LackAuthority,
    StatePosition,
    lack_authority,
    state_position,
)
from bot.views.decisions import comments
from bot.views.votes import committed, statement_forms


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
    is_confidential = comments.CONFIDENTIAL_FIELD in tap.all_entered
    field = comments.CONFIDENTIAL_FIELD if is_confidential else comments.FIELD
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
        message = statement_forms.render_position_ahead(await desk.words(tap))
        return build_ephemeral(message.text, message.blocks)
    return await make_decision_command(ask_position, offered_for="position")(desk, tap)


ask_position = make_modal_handler(statement_forms.position)
ask_money = make_modal_handler(statement_forms.money)
ask_back = make_modal_handler(statement_forms.money_back)

ACTIONS = {
    "comment.add": make_modal_handler(comments.render_form),
    "money.say": ask_money,
    "money.back": ask_back,
    "money.committed": make_modal_handler(committed.render_form),
    "authority.lack": lack,
    "authority.given": given,
    "approval.need": must_agree,
    "position.state": ask_position,
}
VIEWS = {
    "comment.add": save_comment,
    "money.say": commits_money,
    "money.back": commits_none,
    "money.committed": save_committed,
    "position.state": state,
}
VERBS = {
    "money": make_decision_command(ask_money, offered_for="money"),
    "authority": make_decision_command(lack, offered_for="authority"),
    "authorised": make_decision_command(given, offered_for="authority"),
    "approval": make_decision_command(must_agree, ended=True, offered_for="approval"),
    "position": on_position_command,
}
