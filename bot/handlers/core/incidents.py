"""Reports faults in Quorate. The person gets the incident number from the log, and whether anything was recorded."""

import secrets
from collections.abc import Awaitable, Coroutine
from contextlib import suppress
from json import JSONDecodeError
from typing import Any

import aiohttp
import structlog
from slack_bolt.async_app import AsyncBoltContext
from slack_bolt.response import BoltResponse
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.context import Answer, HandlerContext, SlowFormError, get_error_code
from bot.handlers.core.interactions import PARSE_ERRORS, Interaction
from bot.services.checks.fields import LocalTimeQuery, read_local_time
from bot.text import Words, words
from bot.views.components.blocks import note
from bot.views.components.help import GROUPS
from bot.views.components.pages import home_with, page_with
from storage.database.failures import FrozenError

log = structlog.get_logger(__name__)


VERBS = frozenset({verb for verbs in GROUPS.values() for verb in verbs})
_TITLE = "title-incident"


class NotRecordedError(Exception):
    """A button press was not stored. Slack gets an error status, so that it shows the person a warning at once."""


async def report_incident(context: HandlerContext, interaction: Interaction, error: Exception) -> Answer:
    """Log a fault with an incident number, and show the number where the person acted.

    Raise NotRecordedError if it was a button press and nothing was stored.
    A slow form is a fault only if it then fails to open.
    """
    if isinstance(error, SlowFormError):
        context.run_in_background(_report_unless_opened(context, interaction, error.opening))
        return None
    number = secrets.token_hex(4)
    recorded = context.recorded()
    catalogue = await _load_catalogue(context, interaction)
    if isinstance(error, FrozenError):
        local = await context.read(read_local_time, LocalTimeQuery(act=interaction.act, body=error.body))
        text = catalogue.say("record-frozen", when=catalogue.moment(error.since, local.zone))
    else:
        text = _log_incident(interaction, error, number, catalogue, recorded=recorded)
    match interaction.act.via:
        case "form":
            return show_in_form(interaction, text, catalogue, _TITLE, recorded=recorded)
        case "command":
            return text
        case "button":
            await show_after_button(context, interaction, text, catalogue, _TITLE)
            if not recorded:
                raise NotRecordedError(number)
        case "event" if interaction.name == "app_home_opened":
            await _try_call(context, context.client.views_publish(user_id=interaction.act.person, view=home_with(text)))
        case _:
            pass  # No one is waiting for an answer to any other event.
    return None


def _log_incident(interaction: Interaction, error: Exception, number: str, catalogue: Words, *, recorded: bool) -> str:
    """Log a fault, and return what to tell the person. An expired trigger is only a delay, so it gets no number."""
    act = describe_for_log(interaction)
    if isinstance(error, SlackApiError) and get_error_code(error) == "expired_trigger_id":
        log.warning("window not opened in time", act=act, via=interaction.act.via, recorded=recorded)
        return catalogue.say("window-late-recorded" if recorded else "window-late")
    log.error("incident", incident=number, act=act, via=interaction.act.via, recorded=recorded, exc_info=error)
    return catalogue.say("incident-recorded" if recorded else "incident", number=number)


async def _report_unless_opened(context: HandlerContext, interaction: Interaction, opening: Awaitable[object]) -> None:
    try:
        await opening
    except Exception as error:  # noqa: BLE001  the request is over, so nothing else would report it
        catalogue = await _load_catalogue(context, interaction)
        text = _log_incident(interaction, error, secrets.token_hex(4), catalogue, recorded=context.recorded())
        context.send_in_order(interaction, [note([text])])


def describe_for_log(interaction: Interaction) -> str:
    """Name the interaction without revealing which button was pressed or anything that was typed."""
    if interaction.act.via == "command":
        return interaction.name if interaction.name in VERBS else "typed"
    return interaction.name.partition(".")[0]


async def _load_catalogue(context: HandlerContext, interaction: Interaction) -> Words:
    try:
        return await context.words(interaction)
    except Exception:  # noqa: BLE001  the person's language is in the database, which may be the fault
        return words()


def show_in_form(interaction: Interaction, text: str, catalogue: Words, title: str, *, recorded: bool) -> Answer:
    """Put the error on the first field, which keeps the input. With no field, or once stored, replace the form."""
    fields = (
        str(block.get("block_id", "")) for block in interaction.view.get("blocks") or () if block.get("type") == "input"
    )
    field = next(fields, "")
    if field and not recorded:
        return {"response_action": "errors", "errors": {field: text}}
    return {"response_action": "update", "view": page_with(text, catalogue, title)}


async def show_after_button(
    context: HandlerContext, interaction: Interaction, text: str, catalogue: Words, title: str
) -> None:
    """Use an ephemeral message in a channel, and a modal elsewhere. If that fails, send a direct message."""
    if interaction.channel or not await _try_call(
        context, context.open_modal(interaction, page_with(text, catalogue, title))
    ):
        await context.send_ephemeral(interaction, text, or_direct=True)


async def _try_call(context: HandlerContext, call: Coroutine[Any, Any, object]) -> bool:
    """Return False if the call fails. If Slack itself is down, the incident is only logged."""
    with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
        await context.call_with_deadline(call)
        return True
    return False


def reject_malformed(error: Exception) -> BoltResponse:
    """Refuse a payload that Slack would not have sent. It is logged as an incident, because it may have been a vote."""
    log.error("incident", incident=secrets.token_hex(4), act="unread", trouble=type(error).__name__)
    return BoltResponse(status=401)


async def handle_error(error: Exception, context: AsyncBoltContext) -> BoltResponse | None:
    """Bolt's error handler: refuse a payload that it could not parse, and log any other fault outside a handler."""
    if "interaction" not in context and isinstance(error, (*PARSE_ERRORS, JSONDecodeError, RecursionError)):
        return reject_malformed(error)
    if not isinstance(error, NotRecordedError):  # That is already logged.
        log.error("incident", incident=secrets.token_hex(4), act="unread", exc_info=error)
    return None
