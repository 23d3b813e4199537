"""Everything that people do in Slack, one file a thing; this list is the table of contents."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable, Mapping
from types import ModuleType

import structlog
from slack_bolt.async_app import AsyncAck, AsyncApp
from slack_bolt.request.async_request import AsyncBoltRequest
from slack_bolt.request.internals import extract_enterprise_id, extract_team_id
from slack_bolt.response import BoltResponse

from bot.handlers.bodies import (
    between,
    budgets,
    channels,
    earlier,
    erasing,
    founding,
    languages,
    leaving,
    letterheads,
    matters,
    members,
    publishing,
    restored,
    written_terms,
)
from bot.handlers.core import interactions, slack_people
from bot.handlers.core.context import Answer, Handler, HandlerContext, as_slack_knows_it
from bot.handlers.core.incidents import NotRecordedError, incident
from bot.handlers.core.interactions import Interaction, Payload
from bot.handlers.core.naming import chosen, in_own_words
from bot.handlers.core.reception import EVENT, Receive, Reception, unreadable
from bot.handlers.decisions import casting, looking_up, opening, practising, proposing, ratifying, signing
from bot.handlers.meetings import (
    after_votes,
    attending,
    beforehand,
    calling,
    dates,
    files,
    inviting,
    minutes,
    papers,
    petitions,
    running,
)
from bot.handlers.personal import acting, attendance, calendars, confirming, duties, home_buttons, interests, notices
from bot.handlers.votes import (
    alternates,
    conflicts,
    consensus,
    proxies,
    recording,
    reminding,
    stating,
    typing_votes,
    voting,
)
from bot.tenant import TEAM

HANDLERS = (
    voting,
    conflicts,
    alternates,
    proxies,
    opening,
    practising,
    proposing,
    signing,
    ratifying,
    looking_up,
    slack_people,
    interests,
    confirming,
    founding,
    members,
    written_terms,
    publishing,
    between,
    matters,
    attendance,
    notices,
    budgets,
    letterheads,
    earlier,
    channels,
    leaving,
    erasing,
    restored,
    acting,
    languages,
    calling,
    attending,
    running,
    minutes,
    consensus,
    stating,
    casting,
    recording,
    reminding,
    typing_votes,
    home_buttons,
    inviting,
    papers,
    files,
    duties,
    beforehand,
    calendars,
    dates,
    after_votes,
    petitions,
)
COMMAND = "/quorate"

log = structlog.get_logger(__name__)


def table(name: str, handlers: tuple[ModuleType, ...] = HANDLERS) -> dict[str, Handler]:
    """All that the handlers declare under `name`: ACTIONS, VIEWS, VERBS or EVENTS. ValueError where two clash."""
    merged: dict[str, Handler] = {}
    for module in handlers:
        declared: Mapping[str, Handler] = getattr(module, name, {})
        if twice := merged.keys() & declared.keys():
            raise ValueError(f"declared twice in {name}: {', '.join(sorted(twice))}")
        merged.update(declared)
    return merged


ACTIONS, VIEWS, VERBS, EVENTS = (table(name) for name in ("ACTIONS", "VIEWS", "VERBS", "EVENTS"))
ACTIONS["decision.chosen"] = chosen(VERBS)


def reception(desk: HandlerContext) -> Reception:
    """Whoever taps, sends a form or types a command is received here, and so is whatever happens."""

    def by(
        read: Callable[[Payload, Payload], Interaction],
        handlers: Mapping[str, Handler],
        otherwise: Handler | None = None,
    ) -> Receive:
        async def receive(request: AsyncBoltRequest) -> BoltResponse:
            try:
                tap = read(request.body, request.context)
            except interactions.MISSHAPEN as error:
                return unreadable(error)
            await _arrive(desk, tap, request.context.enterprise_id)
            return await _answer(request.context.ack, desk, tap, handlers.get(tap.name) or otherwise)

        return receive

    return Reception(
        {
            "block_actions": by(interactions.from_action, ACTIONS),
            "view_submission": by(interactions.from_view, VIEWS),
            COMMAND: by(interactions.from_command, VERBS, otherwise=in_own_words(VERBS)),
            EVENT: by(interactions.from_event, EVENTS),
        }
    )


async def tapped(desk: HandlerContext, body: Payload, received: Payload) -> BoltResponse:
    """A button over HTTP, without Bolt's request and context: hundreds come at once when a vote opens."""
    try:
        tap = interactions.from_action(body, {**received, "team_id": extract_team_id(dict(body))})
        enterprise = extract_enterprise_id(dict(body)) if desk.accounts is not None else None
    except interactions.MISSHAPEN as error:
        return unreadable(error)
    try:
        await _arrive(desk, tap, enterprise)
        return await _answer(AsyncAck(), desk, tap, ACTIONS.get(tap.name))  # type: ignore[no-untyped-call]
    except Exception as error:  # noqa: BLE001  as Bolt answers it
        await _fault(error)
        return BoltResponse(status=500)


async def _arrive(desk: HandlerContext, tap: Interaction, enterprise: str | None) -> None:
    TEAM.set(tap.act.team)
    if desk.accounts is not None:
        await desk.accounts.belongs(tap.act.team, enterprise or "")


def bind(app: AsyncApp) -> None:
    """Whatever goes wrong before a handler ever saw it gets its number here, and Bolt does not log it once more."""
    app.error(_fault)


async def _fault(error: Exception) -> None:
    if not isinstance(error, NotRecordedError):
        log.error("incident", incident=secrets.token_hex(4), act="unread", exc_info=error)


async def _answer(
    ack: AsyncAck,
    desk: HandlerContext,
    tap: Interaction,
    handler: Callable[[HandlerContext, Interaction], Awaitable[Answer]] | None,
) -> BoltResponse:
    desk.begin()
    try:
        answer = await handler(desk, tap) if handler else None
        if desk.home_is_stale(tap):
            desk.afterwards(_redraw_home(desk, tap))
    except Exception as error:  # noqa: BLE001  the one place where our own fault becomes a number for a person
        answer = await incident(desk, tap, error)
    match answer:
        case None:
            return await ack()
        case str():
            return await ack(text=answer)
        case _:
            return await ack(**as_slack_knows_it(tap, answer))


async def _redraw_home(desk: HandlerContext, tap: Interaction) -> None:
    """The act is answered already: what goes wrong now gets its number all the same."""
    try:
        await looking_up.redraw_home(desk, tap)
    except Exception as error:  # noqa: BLE001  as above
        await incident(desk, tap, error)
