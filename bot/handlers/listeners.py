"""The Bolt app. Middleware parses each request, and a listener runs its handler and then acknowledges it.

Authorization never calls Slack. Bolt's default answers 200 if that call fails, which would acknowledge a vote without
storing it.
"""

import logging
import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

import structlog
from slack_bolt.async_app import AsyncAck, AsyncApp, AsyncBoltContext, AsyncBoltRequest
from slack_bolt.authorization import AuthorizeResult
from slack_bolt.authorization.async_authorize import AsyncAuthorize
from slack_bolt.middleware.async_middleware import AsyncMiddleware
from slack_bolt.oauth.async_oauth_flow import AsyncOAuthFlow
from slack_bolt.response import BoltResponse

from bot.handlers import ACTIONS, COMMAND, EVENTS, VERBS, VIEWS
from bot.handlers.core import interactions
from bot.handlers.core.commands import make_fallback_handler
from bot.handlers.core.context import RUN_MEETING, Answer, Handler, HandlerContext, restore_slack_ids
from bot.handlers.core.guards import (
    answer_not_installed,
    answer_out_of_date,
    check_request,
    clear_used_selects,
    guard_lost_buttons,
    is_installed,
    list_used_selects,
    needs_no_handler,
    resolve_workspace,
)
from bot.handlers.core.incidents import handle_error, reject_malformed, report_incident
from bot.handlers.core.interactions import Interaction, drop_undocumented
from bot.handlers.core.private_answers import ACTING, prepare_for_slack, replace_accounts
from bot.handlers.decisions import looking_up
from bot.handlers.meetings import console
from bot.handlers.personal import confidential_messages, tasks
from bot.oauth.accounts import AbsentError
from bot.runtime.tenant import TEAM
from bot.views.components.message_parts import WINDOW

log = structlog.get_logger(__name__)

_ANY = re.compile("")
_PARSERS = {
    "block_actions": interactions.from_action,
    "view_submission": interactions.from_view,
    "view_closed": interactions.from_view,
    "event_callback": interactions.from_event,
}
_BOLT_LOG = logging.getLogger("slack_bolt.quorate")
_BOLT_LOG.setLevel(logging.ERROR)  # Bolt's warnings quote payloads, which can show how someone voted.


def create_bolt_app(context: HandlerContext, signing_secret: str, oauth_flow: AsyncOAuthFlow | None = None) -> AsyncApp:
    """Create the app that serves both HTTP and Socket Mode.

    There is one listener for each kind of request, which looks the handler up by name. Bolt tries its listeners in
    turn, so one for each of several hundred handlers would cost more than recording a vote does.
    """
    app = AsyncApp(
        name="quorate",
        logger=_BOLT_LOG,
        client=context.client,
        signing_secret=signing_secret,
        before_authorize=ParseInteraction(context),
        authorize=AuthorizeLocally(context),
        oauth_flow=oauth_flow,
        # Acknowledge a request only after its listener has finished, and so after its transaction has committed.
        process_before_response=True,
        ssl_check_enabled=False,  # The HTTP route answers it.
        # When someone deletes a vote card, the event names the bot as its author. Bolt would drop that event.
        ignoring_self_events_enabled=False,
        attaching_function_token_enabled=False,
        attaching_conversation_kwargs_enabled=False,
    )
    _add_listeners(app, context)
    app.error(handle_error)
    return app


def _add_listeners(app: AsyncApp, context: HandlerContext) -> None:
    unknown_verb = make_fallback_handler(VERBS)

    @app.action({"type": "block_actions", "action_id": _ANY})
    async def on_action(ack: AsyncAck, interaction: Interaction) -> None:
        await run_handler(ack, context, interaction, find_action_handler(interaction))

    @app.view(_ANY)
    async def on_view(ack: AsyncAck, interaction: Interaction) -> None:
        handler = _show_picker_errors if interaction.picker_errors else find_view_handler(interaction)
        await run_handler(ack, context, interaction, _ask_again if interaction.unanswered else handler)

    @app.view_closed(_ANY)
    async def on_view_closed(ack: AsyncAck, interaction: Interaction) -> None:
        await run_handler(ack, context, interaction, find_close_handler(interaction))

    @app.command(COMMAND)
    async def on_command(ack: AsyncAck, interaction: Interaction) -> None:
        await run_handler(ack, context, interaction, VERBS.get(interaction.name, unknown_verb))

    @app.event(_ANY)
    async def on_event(ack: AsyncAck, interaction: Interaction) -> None:
        await run_handler(ack, context, interaction, EVENTS.get(interaction.name))


def find_action_handler(interaction: Interaction) -> Handler | None:
    if interaction.name not in ACTIONS:
        return None if needs_no_handler(interaction) else answer_out_of_date
    return guard_lost_buttons(interaction, console.wrap_handler(interaction, ACTIONS[interaction.name]))


def find_view_handler(interaction: Interaction) -> Handler | None:
    if interaction.name not in VIEWS:
        return answer_out_of_date
    return console.wrap_handler(interaction, VIEWS[interaction.name])


def find_close_handler(interaction: Interaction) -> Handler | None:
    return console.save_on_close if interaction.name == RUN_MEETING else None


class ParseInteraction(AsyncMiddleware):
    """Parses the payload into `context["interaction"]`, and selects its workspace.

    This is a class and runs first, because Bolt's argument injection for middleware functions raises on a malformed
    payload before the function can reject it.
    """

    def __init__(self, context: HandlerContext) -> None:
        self._context = context

    async def async_process(
        self,
        *,
        req: AsyncBoltRequest,
        resp: BoltResponse,  # noqa: ARG002  Bolt passes it by name
        next: Callable[[], Awaitable[BoltResponse]],  # noqa: A002  Bolt passes it by name
    ) -> BoltResponse:
        kind = str(req.body.get("type"))
        if kind == "app_rate_limited":
            log.warning("Slack holds back events: too many came in an hour")
            return BoltResponse(status=200)
        parse = interactions.from_command if req.body.get("command") == COMMAND else _PARSERS.get(kind)
        if parse is not None:
            try:
                interaction = parse(req.body, req.context)
                if interaction.view.get("type") == "modal":  # Handlers send a modal's own blocks back to Slack.
                    interaction = replace(interaction, view=drop_undocumented(interaction.view))
            except interactions.PARSE_ERRORS as error:
                return reject_malformed(error)
            organisation, wide = req.context.enterprise_id or "", bool(req.context.is_enterprise_install)
            interaction = await resolve_workspace(self._context, interaction, organisation, organisation_wide=wide)
            req.context["interaction"] = interaction
            await select_workspace(self._context, interaction.act.team, organisation)
        return await next()


class AuthorizeLocally(AsyncAuthorize):
    """Authorizes every request without calling Slack.

    Bolt's default calls `auth.test`, and answers 200 without running a listener if that fails. A vote would then be
    acknowledged but not stored.
    """

    def __init__(self, context: HandlerContext) -> None:
        self._context = context

    async def __call__(self, *, context: AsyncBoltContext, **_ids: Any) -> AuthorizeResult:
        return AuthorizeResult(
            enterprise_id=context.enterprise_id, team_id=context.team_id, bot_token=self._context.client.token
        )


async def select_workspace(context: HandlerContext, team: str, enterprise: str | None) -> None:
    """Make later Slack calls in this task use the token of this workspace, or of its organisation."""
    TEAM.set(team)
    if context.accounts is not None:
        await context.accounts.belongs(team, enterprise or "")


async def run_handler(
    ack: AsyncAck, context: HandlerContext, interaction: Interaction, handler: Handler | None
) -> BoltResponse:
    """Run a handler, then acknowledge the request with its answer. A request with no handler is only acknowledged."""
    context.begin()
    context.vote_screens.learn_hash(interaction.view)
    try:
        if handler and not interaction.act.browser:
            interaction = replace_accounts(interaction, await context.store.linked_accounts.load(interaction.act.team))
        if handler:
            interaction, handler = await check_request(context, interaction, handler)
        ACTING.set(None if interaction.act.browser else interaction.act)
        answer = await _run_if_installed(context, interaction, handler) if handler else None
        if context.home_is_stale(interaction):
            context.run_in_background(_refresh(looking_up.redraw_home, context, interaction))
        elif context.recorded() and not interaction.event and context.open_homes.is_open(interaction.act):
            publish = partial(_refresh, looking_up.redraw_home, context, interaction)
            context.run_in_background(context.open_homes.refresh(interaction.act, publish))
        _refresh_modal(context, interaction)
        if answer and not interaction.act.browser:
            answer = await _prepare_answer(context, interaction, answer)
    except AbsentError:
        answer = await answer_not_installed(context, interaction)
    except Exception as error:  # noqa: BLE001  any fault is logged, and the person is given its incident number
        answer = await report_incident(context, interaction, error)
    match answer:
        case None:
            return await ack()
        case str():
            return await ack(text=answer)
        case _:
            answer = restore_slack_ids(interaction, answer)
            context.note_answer(interaction, answer)
            return await ack(**answer)


def _refresh_modal(context: HandlerContext, interaction: Interaction) -> None:
    if tasks.shows_tasks(interaction) and context.modal_is_stale(interaction):
        context.run_in_background(_refresh(tasks.refresh_tasks, context, interaction))
    elif interaction.view.get("callback_id") == WINDOW and context.modal_is_stale(interaction):
        context.run_in_background(_refresh(confidential_messages.refresh_window, context, interaction))
    elif list_used_selects(interaction) and not context.has_updated_modal(interaction):
        context.run_in_background(_refresh(clear_used_selects, context, interaction))


async def _ask_again(context: HandlerContext, interaction: Interaction) -> Answer:
    """Leave the form as it is, with an error on the first field whose value did not arrive."""
    return {
        "response_action": "errors",
        "errors": {interaction.unanswered[0]: (await context.words(interaction)).say("field-not-sent")},
    }


async def _show_picker_errors(context: HandlerContext, interaction: Interaction) -> Answer:
    words = await context.words(interaction)
    return {
        "response_action": "errors",
        "errors": {name: words.say(key) for name, key in interaction.picker_errors.items()},
    }


async def _prepare_answer(context: HandlerContext, interaction: Interaction, answer: Mapping[str, Any] | str) -> Answer:
    payload = {"text": answer} if isinstance(answer, str) else answer
    prepared = await prepare_for_slack(context.store, interaction.act.team, payload)
    return str(prepared["text"]) if isinstance(answer, str) else prepared


async def _run_if_installed(context: HandlerContext, interaction: Interaction, handler: Handler) -> Answer:
    """Run the handler, and raise AbsentError if the workspace has no token with which to answer.

    A command is then not run. Anything else is, because it may be a vote on a message from an earlier installation.
    """
    if await is_installed(context, interaction.act.team):
        return await handler(context, interaction)
    if interaction.act.via != "command":
        await handler(context, interaction)
    raise AbsentError(interaction.act.team)


async def _refresh(redraw: Handler, context: HandlerContext, interaction: Interaction) -> None:
    try:
        await redraw(context, interaction)
    except AbsentError:
        return  # The app was removed after the request came.
    except Exception as error:  # noqa: BLE001  the request is already acknowledged, but the fault is still reported
        await report_incident(context, interaction, error)
