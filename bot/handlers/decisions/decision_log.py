"""Slack handlers for the decision log: its command, its search form and its pages."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.context import find_origin
from bot.handlers.core.naming import build_ephemeral
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.read_models.decision_log import LogQuery, Search, search_log
from bot.views.decisions import log_search
from storage.facts.decision_search import LogOutcome

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.read_models.decision_log import DecisionLog
    from bot.views.components.blocks import Block

_CALLBACK_IDS = frozenset({"decisions.search", "page.decisions"})


async def decisions(desk: HandlerContext, tap: Interaction) -> Answer:
    """Search the decisions of this channel's committee, or of all the user's (`/quorate decisions WORDS`)."""
    search = Search(words=tap.text.strip()[: log_search.MAX_WORDS])
    log, budgets = await desk.read(search_log, LogQuery(act=tap.act, search=search, channel=tap.channel)), []
    if log.body is not None:
        log = replace(log, search=replace(search, body=log.body.id))
        if not search.is_filtered:
            query = BudgetsQuery(
                act=tap.act, channel=tap.channel, body=log.search.body, only_recent=True, max_statuses=0
            )
            budgets = [budget for brief in await desk.read(budgets_shown, query) for budget in brief.budgets]
    message = log_search.render_message(log, budgets, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def _read_log(desk: HandlerContext, tap: Interaction, search: Search) -> DecisionLog:
    channel = find_origin(tap) if search.body else ""
    return await desk.read(search_log, LogQuery(act=tap.act, search=search, channel=channel))


async def render_log(desk: HandlerContext, tap: Interaction, search: Search) -> Block:
    return log_search.render_modal(await _read_log(desk, tap, search), await desk.words(tap))


async def open_log(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await render_log(desk, tap, Search()))
    return None


async def show_page(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the page that a button names. On the web page, Search leads to the fields alone."""
    log, words = await _read_log(desk, tap, log_search.decode_search(tap.value)), await desk.words(tap)
    is_form = tap.name == "decisions.search" and words.is_away
    view = log_search.render_form(log, words) if is_form else log_search.render_modal(log, words)
    if tap.view.get("callback_id") in _CALLBACK_IDS:
        await desk.update_modal(tap, _keep_close_button(tap, view))
    else:
        await desk.open_modal(tap, view)
    return None


async def submit_search(desk: HandlerContext, tap: Interaction) -> Answer:
    outcome = next((outcome for outcome in LogOutcome if outcome == tap.entered("outcome")), None)
    year = int(tap.entered("year")) if tap.entered("year").isdecimal() else None
    search = Search(body=tap.value, words=tap.entered("words"), outcome=outcome, year=year)
    return {"response_action": "update", "view": _keep_close_button(tap, await render_log(desk, tap, search))}


def _keep_close_button(tap: Interaction, view: Block) -> Block:
    """Keep the open log's label, which is Back if a committee's page is beneath it."""
    return {**view, "close": tap.view.get("close") or view["close"]}


ACTIONS = {"decisions.search": show_page, "decisions.older": show_page, "decisions.newest": show_page}
VIEWS = {"decisions.search": submit_search}
VERBS = dict.fromkeys(("decisions", "register", "find"), decisions)
