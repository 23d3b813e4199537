"""Slack handlers that only read: a vote's details, how it was decided, Home and help."""

from __future__ import annotations

import html
import re
from contextlib import suppress

import aiohttp
import structlog
from slack_sdk.errors import SlackClientError

from bot.handlers.core.answers import make_modal_handler
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.naming import build_ephemeral, make_decision_command
from bot.page_links import can_serve_pages
from bot.services.duties.home import HomeQuery, home_of
from bot.services.people.in_body import TermsQuery, find_standing
from bot.services.restore.gate import GateQuery, pass_gate
from bot.services.usable_commands import list_usable_commands
from bot.services.votes.typed_votes import is_like_a_vote
from bot.views.bodies.paused import render_pause
from bot.views.components.blocks import Message, note
from bot.views.components.help import first as first_help
from bot.views.components.help import offer_command
from bot.views.components.help import page as help_page
from bot.views.duties.home import home
from bot.views.votes import explanation
from bot.views.votes.decided import render_readings

log = structlog.get_logger(__name__)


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

ACTIONS = {
    "decision.needed": needed,
    "decision.explain": explain,
    "decision.readings": make_modal_handler(render_readings),
}
VERBS = {
    "explain": make_decision_command(explain, ended=True, withdrawn=True),
    "help": help_,
}
EVENTS = {"app_home_opened": open_home}
