"""What members say that is no vote: that it commits money, a position in writing, views, a lack of authority."""

from __future__ import annotations

from bot.handlers.core.answers import after, opens
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import on_decision, told
from bot.rules.facts.record import Choice
from bot.services.decisions.money import SayMoney, TakeMoneyBack, say_money, take_money_back
from bot.services.votes.approvals import NeedApproval, need_approval
from bot.services.votes.statements import (
    LackAuthority,
    ShareViews,
    StatePosition,
    lack_authority,
    share_views,
    state_position,
)
from bot.views.votes import statement_forms


async def lack(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(lack_authority, LackAuthority(act=tap.act, decision=tap.value))
    return await told(desk, tap, result, "lacking-done")


async def given(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(lack_authority, LackAuthority(act=tap.act, decision=tap.value, lacks=False))
    return await told(desk, tap, result, "authority-given-done")


async def must_agree(desk: HandlerContext, tap: Interaction) -> Answer:
    """One's organisation must still agree; the receipt comes as a message."""
    result = await desk.run(need_approval, NeedApproval(act=tap.act, decision=tap.value))
    return await told(desk, tap, result, "approval-done")


async def state(desk: HandlerContext, tap: Interaction) -> Answer:
    command = StatePosition(
        act=tap.act,
        decision=tap.value,
        choice=Choice(tap.entered("choice")),
        words=tap.entered("words"),
        organisation=tap.entered("organisation"),
    )
    return await after(desk, tap, await desk.run(state_position, command), "position-done")


async def share(desk: HandlerContext, tap: Interaction) -> Answer:
    command = ShareViews(act=tap.act, decision=tap.value, words=tap.entered("words"))
    return await after(desk, tap, await desk.run(share_views, command), "views-done")


async def commits_money(desk: HandlerContext, tap: Interaction) -> Answer:
    command = SayMoney(act=tap.act, decision=tap.value, reason=tap.entered("reason"), amount=tap.entered("amount"))
    return await after(desk, tap, await desk.run(say_money, command), "money-done")


async def commits_none(desk: HandlerContext, tap: Interaction) -> Answer:
    command = TakeMoneyBack(act=tap.act, decision=tap.value, reason=tap.entered("reason"))
    return await after(desk, tap, await desk.run(take_money_back, command), "money-done")


ask_position = opens(statement_forms.position)
ask_views = opens(statement_forms.views)
ask_money = opens(statement_forms.money)
ask_back = opens(statement_forms.money_back)

ACTIONS = {
    "money.say": ask_money,
    "money.back": ask_back,
    "authority.lack": lack,
    "authority.given": given,
    "approval.need": must_agree,
    "position.state": ask_position,
    "view.share": ask_views,
}
VIEWS = {"money.say": commits_money, "money.back": commits_none, "position.state": state, "view.share": share}
VERBS = {
    "money": on_decision(ask_money),
    "authority": on_decision(lack),
    "authorised": on_decision(given),
    "approval": on_decision(must_agree, ended=True),
    "position": on_decision(ask_position),
    "views": on_decision(ask_views),
}
