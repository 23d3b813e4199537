"""Translate people's IDs to and from Slack's, and show a message to the person who acted and to no one else."""

import json
import re
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, replace
from http import HTTPStatus
from typing import Any

import aiohttp
import structlog
from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.webhook.async_client import AsyncWebhookClient

from bot.handlers.core.interactions import (
    Interaction,
    add_second_lists,
    find_deputy_committee,
    list_pickers,
    list_preset,
)
from bot.services.participants.body_roles import OutsideQuery, list_outside_people
from bot.services.participants.contacts import NamesQuery, read_names
from bot.text import cut, one_line, own, words
from bot.text.marks import name_as_markup
from bot.views.components.blocks import Block, Message
from bot.views.notifications import as_rich_text
from storage.facts import Act
from storage.facts.addresses import OUTSIDE_PREFIX
from storage.store import Store

_SLACK_ID = re.compile(r"\b[UW][A-Z0-9]+\b")
_MENTION = re.compile(r"<@([A-Z0-9]+)>")
RECIPIENTS = ("user", "users", "user_id", "channel")
_USER_KEYS = frozenset({*RECIPIENTS, "initial_user", "initial_users"})

Payload = Mapping[str, Any]
_ID = f"{OUTSIDE_PREFIX}[A-Z0-9]{{10}}"
_OUTSIDE_ID, _OUTSIDE_MENTION = re.compile(_ID), re.compile(f"<@({_ID})>")
_IN_JSON = re.compile(f'[@"]({_ID})[>"]')
MAX_NAME = 80
MAX_MARKUP = {"mrkdwn": 3000, "text": 4000, "initial_comment": 4000}
"""Slack's limits on a mrkdwn object and on a message's own text. A name can be longer than its mention."""

ACTING: ContextVar[Act | None] = ContextVar("acting", default=None)
"""The request being handled, which says who will see a form."""

log = structlog.get_logger(__name__)


def replace_accounts(interaction: Interaction, accounts: Mapping[str, str]) -> Interaction:
    """Return a request from Slack with people's own IDs: for its sender, and anyone whom they picked or mentioned."""
    if not accounts:
        return interaction
    people = {account: person for person, account in accounts.items()}

    def translate(text: str) -> str:
        return _SLACK_ID.sub(lambda match: people.get(match[0], match[0]), text)

    view = (
        {**interaction.view, "state": json.loads(translate(json.dumps(interaction.view["state"])))}
        if "state" in interaction.view
        else None
    )
    act = replace(interaction.act, person=people.get(interaction.act.person, interaction.act.person))
    return replace(interaction, act=act, text=translate(interaction.text), view=view or interaction.view)


def replace_people(node: Any, accounts: Mapping[str, str], key: str = "") -> Any:
    """Return what is sent to Slack with accounts for recipients, mentions and preselected people.

    The values of buttons and options are left alone, because they come back unchanged.
    """
    if isinstance(node, Mapping):
        return {name: replace_people(value, accounts, name) for name, value in node.items()}
    if isinstance(node, list | tuple):
        return [replace_people(item, accounts, key) for item in node]
    if isinstance(node, str) and key in _USER_KEYS:
        return accounts.get(node, node)
    if isinstance(node, str) and key in ("text", "initial_comment"):
        return _MENTION.sub(lambda match: f"<@{accounts.get(match[1], match[1])}>", node)
    return node


# Keeps the IDs of people who were entered by email address out of Slack, which does not know them.
# Views mention everyone in the same way. On the way out, such a mention becomes the person's name.


def is_outside_id(ident: object) -> bool:
    """Return whether Quorate made this ID. Whether someone takes part by email depends on their kind instead."""
    return isinstance(ident, str) and _OUTSIDE_ID.fullmatch(ident) is not None


async def name_outside_people(store: Store, team: str, payload: Payload) -> Payload:
    """Return the arguments of a Slack call, or an acknowledgement, with names in place of our own IDs.

    Someone who has linked a Slack account gets that account's ID. The database is read only if other such IDs remain.
    """
    accounts = store.linked_accounts.get_cached(team)
    if any(is_outside_id(payload.get(name)) and payload[name] not in accounts for name in RECIPIENTS):
        accounts = await store.linked_accounts.load(team, fresh=True)  # Another process may have just linked them.
    payload = replace_people(payload, accounts) if accounts else payload
    people = frozenset(_IN_JSON.findall(json.dumps(payload, default=str)))
    if not people:
        return payload
    names = await store.read(read_names, NamesQuery(act=Act(team=team, person=""), people=people))
    return replace_outside_ids(payload, names)


def replace_outside_ids(payload: Payload, names: Mapping[str, str]) -> dict[str, Any]:
    """Replace mentions of our own IDs with names, and remove those IDs from user pickers.

    Plain text is left alone, because anything there that looks like a mention was typed by someone.
    """
    return {
        key: _name_mentions(value, names, MAX_MARKUP[key])
        if key in MAX_MARKUP and isinstance(value, str)
        else _replace_in(value, names)
        for key, value in payload.items()
    }


def _replace_in(node: Any, names: Mapping[str, str]) -> Any:
    if isinstance(node, list | tuple):
        return [_replace_in(item, names) for item in node]
    if not isinstance(node, Mapping):
        return node
    match node.get("type"):
        case "mrkdwn":
            return {**node, "text": _name_mentions(node["text"], names, MAX_MARKUP["mrkdwn"])}
        case "user" if is_outside_id(node.get("user_id")):
            style = {"style": node["style"]} if "style" in node else {}
            return {"type": "text", "text": _get_name(node["user_id"], names), **style}
        case "users_select" if is_outside_id(node.get("initial_user")):
            return {key: value for key, value in node.items() if key != "initial_user"}
        case "multi_users_select":
            users = [user for user in node.get("initial_users", ()) if not is_outside_id(user)]
            rest = {key: value for key, value in node.items() if key != "initial_users"}
            return {**rest, "initial_users": users} if users else rest
        case _:
            return {key: _replace_in(value, names) for key, value in node.items()}


def _name_mentions(markup: str, names: Mapping[str, str], limit: int) -> str:
    named, count = _OUTSIDE_MENTION.subn(lambda match: name_as_markup(_get_name(match[1], names)), markup)
    return cut(named, max(limit, len(markup))) if count else markup


def _get_name(person: str, names: Mapping[str, str]) -> str:
    return own(names.get(person, ""), MAX_NAME) or "?"


async def prepare_for_slack(store: Store, team: str, payload: Payload) -> Payload:
    """Return a call's arguments, or an acknowledgement, with second lists in its form and names for our own IDs."""
    act, view = ACTING.get(), payload.get("view")
    if act is not None and isinstance(view, dict) and (pickers := list_pickers(view)):
        preset = frozenset(person for picker in pickers for person in list_preset(picker))
        query = OutsideQuery(act=act, preset=preset, deputy_in=find_deputy_committee(view))
        offer = await store.read(list_outside_people, query)
        if offer.names:
            names = {person: one_line(name) for person, name in offer.names.items()}
            language = words(offer.language)
            payload = {**payload, "view": add_second_lists(view, names, language.say("picker-outside"), language)}
    return await name_outside_people(store, team, payload)


@dataclass(frozen=True, slots=True)
class PrivateAnswer:
    store: Store
    client: AsyncWebClient
    interaction: Interaction
    text: str
    blocks: Sequence[Block] | None = None
    send_direct: Callable[[], Awaitable[object]] | None = None
    """Takes the place of the direct message, for an answer that must be hidden or erased with its business."""

    async def send(self, channel: str, *, replace: bool = False, or_direct: bool = False) -> None:
        """Show the answer in `channel`, by the first route that Slack accepts. If none does, log that.

        With `replace`, it takes the place of the pressed message, but only if no one else can read that message.
        With `or_direct`, the last route is a direct message. That lasts and notifies, and is never updated or erased.
        """
        interaction = self.interaction
        routes: list[Callable[[], Awaitable[object]]] = []
        if replace and interaction.response_url and (interaction.is_ephemeral or interaction.is_on_direct_message):
            routes.append(lambda: self._respond(replace=True))
        if channel:
            routes.append(lambda: self._post_ephemeral(channel))
        if (
            channel and interaction.response_url
        ):  # This works without a token, and in conversations that Quorate is not in.
            routes.append(lambda: self._respond(replace=False))
        if or_direct:
            routes.append(self.send_direct or self._post_direct)
        for route in routes:
            try:
                await route()
            except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
                if route is routes[-1]:
                    log.warning("private answer not shown", trouble=type(error).__name__)
            else:
                return

    async def _post_ephemeral(self, channel: str) -> None:
        place: dict[str, Any] = {"channel": channel}
        if thread := self.interaction.event.get("thread_ts"):
            place["thread_ts"] = thread
        await self.client.chat_postEphemeral(
            **place, user=self.interaction.act.person, text=self.text, blocks=self.blocks
        )

    async def _respond(self, *, replace: bool) -> None:
        content = await name_outside_people(
            self.store, self.interaction.act.team, {"text": self.text, "blocks": self.blocks}
        )
        await post_to_response_url(self.client, self.interaction.response_url, dict(content), replace=replace)

    async def _post_direct(self) -> None:
        blocks = as_rich_text(Message(self.text, list(self.blocks))).blocks if self.blocks else None
        await self.client.chat_postMessage(
            channel=self.interaction.act.person, text=self.text, blocks=blocks, unfurl_links=False, unfurl_media=False
        )


async def post_to_response_url(
    client: AsyncWebClient, url: str, content: dict[str, Any], *, replace: bool = False
) -> None:
    """Add an ephemeral message, or replace the pressed one. Raise SlackClientError if the URL is expired or used up.

    `replace_original` is always sent. Without it, Slack replaces the pressed message for everyone who can read it.
    """
    body = {name: value for name, value in content.items() if value is not None} | {"replace_original": replace}
    if not replace:
        body["response_type"] = "ephemeral"
    webhook = AsyncWebhookClient(url, session=client.session, proxy=client.proxy, retry_handlers=[])
    if (await webhook.send_dict(body)).status_code != HTTPStatus.OK:
        raise SlackClientError
