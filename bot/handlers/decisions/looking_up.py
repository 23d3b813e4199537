"""Handlers that only read: a vote's details, how it was decided, the decision log, Home and help."""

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


async def open_home(context: HandlerContext, interaction: Interaction) -> Answer:
    if interaction.event.get("tab", "home") == "home":
        context.open_homes.record_visit(interaction.act)
        with suppress(TimeoutError):  # The call continues in the background.
            await context.call_with_deadline(publish_home(context, interaction))
    return None


async def publish_home(context: HandlerContext, interaction: Interaction) -> None:
    """Render the user's Home tab from the current facts, and publish it."""
    passage, words = await pass_gate(context.store, GateQuery(act=interaction.act)), await context.words(interaction)
    if passage.pause is None:
        view = home(await context.read(home_of, HomeQuery(act=passage.act)), words)
    else:
        view = {"type": "home", "blocks": render_pause(passage.pause, words).blocks}
    await context.client.views_publish(user_id=interaction.act.person, view=view)


async def redraw_home(context: HandlerContext, interaction: Interaction) -> None:
    """Refresh the user's Home tab after an action. A Slack failure is only logged, as the action is already stored."""
    try:
        await publish_home(context, interaction)
    except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
        log.warning("home not redrawn", why=type(error).__name__)


async def help_(context: HandlerContext, interaction: Interaction) -> Answer:
    """Answer `/quorate help`, All commands, or a command that does not exist."""
    if interaction.name == "home.help" or interaction.text == "all":
        message = help_page(await context.words(interaction), await _list_commands(context, interaction))
    else:
        message = await _render_help(context, interaction, "" if interaction.name == "help" else interaction.name)
    return build_ephemeral(message.text, message.blocks)


def split_mention(text: str, bot: str) -> tuple[bool, str]:
    """Return whether a message mentions the user `bot`, and its text without the mention."""
    rest, count = re.subn(rf"<@{re.escape(bot)}(?:\|[^>]*)?>[,:]?", " ", text)
    return count > 0, rest.strip()


async def answer_direct_message(context: HandlerContext, interaction: Interaction) -> None:
    """Answer privately what was typed in the Messages tab, or with a mention of Quorate.

    A command's word gets a button that runs it, because a message can't open a form and must never record anything.
    Anything else gets the help, with a warning if it looks like a vote.
    """
    text = html.unescape(split_mention(str(interaction.event.get("text", "")), interaction.bot)[1])
    words = await context.words(interaction)
    if is_like_a_vote(text):
        warning, commands = note([words.say("help-typed-vote")]), await _render_help(context, interaction)
        message = Message(f"{warning.text}\n{commands.text}", [*warning.blocks, *commands.blocks])
    else:
        message = offer_command(text, words, await _list_commands(context, interaction)) or await _render_help(
            context, interaction
        )
    await context.send_ephemeral(interaction, message.text, message.blocks)


async def _render_help(context: HandlerContext, interaction: Interaction, unknown: str = "") -> Message:
    standing = await context.read(find_standing, TermsQuery(act=interaction.act))
    home_url = f"slack://app?team={interaction.act.team}&id={interaction.app}&tab=home" if interaction.app else ""
    usable = await _list_commands(context, interaction)
    return first_help(
        await context.words(interaction), unknown, interaction.text, standing=standing, home_url=home_url, usable=usable
    )


async def _list_commands(context: HandlerContext, interaction: Interaction) -> frozenset[str]:
    usable = await context.read(list_usable_commands, TermsQuery(act=interaction.act, channel=interaction.channel))
    return usable if can_serve_pages(context.site) else usable - {"web", "link"}


needed = make_modal_handler(explanation.needed)
explain = make_modal_handler(explanation.explanation)


async def decisions(context: HandlerContext, interaction: Interaction) -> Answer:
    """Search the decisions of this channel's committee, or of all the user's (`/quorate decisions WORDS`)."""
    search = Search(words=interaction.text.strip()[: log_views.MAX_WORDS])
    log, budgets = (
        await context.read(search_log, LogQuery(act=interaction.act, search=search, channel=interaction.channel)),
        [],
    )
    if log.body is not None:
        log = replace(log, search=replace(search, body=log.body.id))
        if not search.is_filtered:
            query = BudgetsQuery(
                act=interaction.act, channel=interaction.channel, body=log.search.body, only_recent=True, max_statuses=0
            )
            budgets = [budget for brief in await context.read(budgets_shown, query) for budget in brief.budgets]
    message = log_views.render_message(log, budgets, await context.words(interaction))
    return build_ephemeral(message.text, message.blocks)


async def _read_log(context: HandlerContext, interaction: Interaction, search: Search) -> DecisionLog:
    channel = find_origin(interaction) if search.body else ""
    return await context.read(search_log, LogQuery(act=interaction.act, search=search, channel=channel))


async def render_log(context: HandlerContext, interaction: Interaction, search: Search) -> Block:
    return log_views.render_modal(await _read_log(context, interaction, search), await context.words(interaction))


async def open_log(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await render_log(context, interaction, Search()))
    return None


async def show_page(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the page that a button names. On the web page, Search leads to the fields alone."""
    log, words = (
        await _read_log(context, interaction, log_views.decode_search(interaction.value)),
        await context.words(interaction),
    )
    is_form = interaction.name == "decisions.search" and words.is_away
    view = log_views.render_form(log, words) if is_form else log_views.render_modal(log, words)
    if interaction.view.get("callback_id") in _CALLBACK_IDS:
        await context.update_modal(interaction, _keep_close_button(interaction, view))
    else:
        await context.open_modal(interaction, view)
    return None


async def submit_search(context: HandlerContext, interaction: Interaction) -> Answer:
    outcome = next((outcome for outcome in LogOutcome if outcome == interaction.entered("outcome")), None)
    year = int(interaction.entered("year")) if interaction.entered("year").isdecimal() else None
    search = Search(body=interaction.value, words=interaction.entered("words"), outcome=outcome, year=year)
    return {
        "response_action": "update",
        "view": _keep_close_button(interaction, await render_log(context, interaction, search)),
    }


def _keep_close_button(interaction: Interaction, view: Block) -> Block:
    """Keep the open log's label, which is Back if a committee's page is beneath it."""
    return {**view, "close": interaction.view.get("close") or view["close"]}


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
