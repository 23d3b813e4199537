"""Handlers that only read: a vote's details, how it was decided, the decision log, Home and help."""

from __future__ import annotations

import html
import re
from contextlib import suppress
from dataclasses import replace

import aiohttp
import structlog
from slack_sdk.errors import SlackClientError

from bot.handlers.core.answers import make_modal_handler
from bot.handlers.core.commands import build_ephemeral, make_decision_command
from bot.handlers.core.context import Answer, HandlerContext, find_origin
from bot.handlers.core.interactions import Interaction
from bot.services.briefs.available_actions import list_usable_commands
from bot.services.briefs.search import DecisionLog, LogQuery, Search, search_log
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.duties.home import HomeQuery, home_of
from bot.services.participants.body_roles import TermsQuery, find_standing
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.votes.typed_votes import is_like_a_vote
from bot.views.bodies.restore import render_pause
from bot.views.components.blocks import Block, Message, note
from bot.views.components.help import first as first_help
from bot.views.components.help import offer_command
from bot.views.components.help import page as help_page
from bot.views.components.page_links import can_serve_pages
from bot.views.decisions import log as log_views
from bot.views.duties.home import home
from bot.views.votes import explanation
from bot.views.votes.explanation import render_readings
from storage.facts.decision_search import LogOutcome

log = structlog.get_logger(__name__)

_CALLBACK_IDS = frozenset({"decisions.search", "page.decisions"})


async def open_home(desk: HandlerContext, tap: Interaction) -> Answer:
    if tap.event.get("tab", "home") == "home":
        desk.open_homes.record_visit(tap.act)
        with suppress(TimeoutError):  # The call continues in the background.
            await desk.call_with_deadline(publish_home(desk, tap))
    return None


async def publish_home(desk: HandlerContext, tap: Interaction) -> None:
    """Render the user's Home tab from the current facts, and publish it."""
    passage, words = await pass_gate(desk.store, GateQuery(act=tap.act)), await desk.words(tap)
    if passage.pause is None:
        view = home(await desk.read(home_of, HomeQuery(act=passage.act)), words)
    else:
        view = {"type": "home", "blocks": render_pause(passage.pause, words).blocks}
    await desk.client.views_publish(user_id=tap.act.person, view=view)


async def redraw_home(desk: HandlerContext, tap: Interaction) -> None:
    """Refresh the user's Home tab after an action. A Slack failure is only logged, as the action is already stored."""
    try:
        await publish_home(desk, tap)
    except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
        log.warning("home not redrawn", why=type(error).__name__)


async def help_(desk: HandlerContext, tap: Interaction) -> Answer:
    """Answer `/quorate help`, All commands, or a command that does not exist."""
    if tap.name == "home.help" or tap.text == "all":
        message = help_page(await desk.words(tap), await _list_commands(desk, tap))
    else:
        message = await _render_help(desk, tap, "" if tap.name == "help" else tap.name)
    return build_ephemeral(message.text, message.blocks)


def split_mention(text: str, bot: str) -> tuple[bool, str]:
    """Return whether a message mentions the user `bot`, and its text without the mention."""
    rest, count = re.subn(rf"<@{re.escape(bot)}(?:\|[^>]*)?>[,:]?", " ", text)
    return count > 0, rest.strip()


async def answer_direct_message(desk: HandlerContext, tap: Interaction) -> None:
    """Answer privately what was typed in the Messages tab, or with a mention of Quorate.

    A command's word gets a button that runs it, because a message can't open a form and must never record anything.
    Anything else gets the help, with a warning if it looks like a vote.
    """
    text = html.unescape(split_mention(str(tap.event.get("text", "")), tap.bot)[1])
    words = await desk.words(tap)
    if is_like_a_vote(text):
        warning, commands = note([words.say("help-typed-vote")]), await _render_help(desk, tap)
        message = Message(f"{warning.text}\n{commands.text}", [*warning.blocks, *commands.blocks])
    else:
        message = offer_command(text, words, await _list_commands(desk, tap)) or await _render_help(desk, tap)
    await desk.send_ephemeral(tap, message.text, message.blocks)


async def _render_help(desk: HandlerContext, tap: Interaction, unknown: str = "") -> Message:
    standing = await desk.read(find_standing, TermsQuery(act=tap.act))
    home_url = f"slack://app?team={tap.act.team}&id={tap.app}&tab=home" if tap.app else ""
    usable = await _list_commands(desk, tap)
    return first_help(await desk.words(tap), unknown, tap.text, standing=standing, home_url=home_url, usable=usable)


async def _list_commands(desk: HandlerContext, tap: Interaction) -> frozenset[str]:
    usable = await desk.read(list_usable_commands, TermsQuery(act=tap.act, channel=tap.channel))
    return usable if can_serve_pages(desk.site) else usable - {"web", "link"}


needed = make_modal_handler(explanation.needed)
explain = make_modal_handler(explanation.explanation)


async def decisions(desk: HandlerContext, tap: Interaction) -> Answer:
    """Search the decisions of this channel's committee, or of all the user's (`/quorate decisions WORDS`)."""
    search = Search(words=tap.text.strip()[: log_views.MAX_WORDS])
    log, budgets = await desk.read(search_log, LogQuery(act=tap.act, search=search, channel=tap.channel)), []
    if log.body is not None:
        log = replace(log, search=replace(search, body=log.body.id))
        if not search.is_filtered:
            query = BudgetsQuery(
                act=tap.act, channel=tap.channel, body=log.search.body, only_recent=True, max_statuses=0
            )
            budgets = [budget for brief in await desk.read(budgets_shown, query) for budget in brief.budgets]
    message = log_views.render_message(log, budgets, await desk.words(tap))
    return build_ephemeral(message.text, message.blocks)


async def _read_log(desk: HandlerContext, tap: Interaction, search: Search) -> DecisionLog:
    channel = find_origin(tap) if search.body else ""
    return await desk.read(search_log, LogQuery(act=tap.act, search=search, channel=channel))


async def render_log(desk: HandlerContext, tap: Interaction, search: Search) -> Block:
    return log_views.render_modal(await _read_log(desk, tap, search), await desk.words(tap))


async def open_log(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await render_log(desk, tap, Search()))
    return None


async def show_page(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the page that a button names. On the web page, Search leads to the fields alone."""
    log, words = await _read_log(desk, tap, log_views.decode_search(tap.value)), await desk.words(tap)
    is_form = tap.name == "decisions.search" and words.is_away
    view = log_views.render_form(log, words) if is_form else log_views.render_modal(log, words)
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


ACTIONS = {
    "decision.needed": needed,
    "decision.explain": explain,
    "decision.readings": make_modal_handler(render_readings),
    "decisions.search": show_page,
    "decisions.older": show_page,
    "decisions.newest": show_page,
}
VERBS = {
    "explain": make_decision_command(explain, ended=True, withdrawn=True),
    "help": help_,
    **dict.fromkeys(("decisions", "register", "find"), decisions),
}
EVENTS = {"app_home_opened": open_home}
VIEWS = {"decisions.search": submit_search}
