"""The Slack Web API clients, which count failed calls and select each workspace's token."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from bot.delivery.slack_answers import code_of, status_of
from bot.handlers.core.linked_accounts import RECIPIENTS
from bot.handlers.core.outside_names import is_outside_id
from bot.oauth.accounts import GONE, Accounts
from bot.tenant import TEAM

NEED_TEAM_ID = frozenset({"users.list"})
"""With an organisation's token, these methods need the workspace's ID."""
_APP_TOKEN = "app"  # noqa: S105  a name for the token, not its value
Prepare = Callable[[Mapping[str, Any]], Awaitable[Mapping[str, Any]]]


class CountingClient(AsyncWebClient):
    """A client that reports each failed call and never retries.

    The outbox retries instead, after checking whether the message was posted.
    """

    def __init__(self, *, failed: Callable[[str, str], None], prepare: Prepare | None = None, **kwargs: Any) -> None:
        """Create the client, with `failed` as the callback for failed calls.

        It receives the method and Slack's error code, or else a code such as `http_502` or `no_answer`. `prepare`
        rewrites each call's arguments before they are sent.
        """
        super().__init__(retry_handlers=[], **kwargs)
        self._failed, self._prepare = failed, prepare
        self._refused_tokens: set[str] = set()

    def count_refused_tokens(self) -> int:
        """Count the tokens that Slack has refused, and has not accepted since."""
        return len(self._refused_tokens)

    def _name_bot_token(self) -> str:
        return "bot"

    async def api_call(self, api_method: str, *args: Any, **kwargs: Any) -> AsyncSlackResponse:
        for part in ("json", "params", "data"):
            if isinstance(kwargs.get(part), dict):
                if self._prepare is not None:
                    kwargs[part] = await self._prepare(kwargs[part])
                self._refuse_outside_user(api_method, kwargs[part])
        token_name = _APP_TOKEN if api_method == "apps.connections.open" else self._name_bot_token()
        try:
            response = await super().api_call(api_method, *args, **kwargs)
        except SlackApiError as error:
            if code_of(error) in GONE:
                self._refused_tokens.add(token_name)
            self._failed(api_method, code_of(error) or f"http_{status_of(error)}")
            raise
        except (SlackClientError, aiohttp.ClientError, TimeoutError):
            self._failed(api_method, "no_answer")
            raise
        self._refused_tokens.discard(token_name)
        return response

    def _refuse_outside_user(self, api_method: str, arguments: Mapping[str, Any]) -> None:
        """Raise the error that Slack would give for someone who has no account, without asking it."""
        if any(is_outside_id(arguments.get(name)) for name in RECIPIENTS):
            data = {"ok": False, "error": "user_not_found"}
            response = AsyncSlackResponse(
                client=self, http_verb="POST", api_url=api_method, req_args={}, data=data, headers={}, status_code=200
            )
            raise SlackApiError("This person has no Slack account.", response)  # type: ignore[no-untyped-call]


class MultiWorkspaceClient(CountingClient):
    """A client that uses the token of the current tenant."""

    def __init__(self, accounts: Accounts, **kwargs: Any) -> None:
        self._accounts = accounts
        super().__init__(**kwargs)

    @property
    def token(self) -> str | None:
        """The current workspace's token, or None if the app is not installed there."""
        account = self._accounts.at_hand(TEAM.get())
        return None if account is None else account.tokens.access

    @token.setter
    def token(self, _kwargs: str | None) -> None:
        """Ignore the token that the SDK's constructor sets."""

    def count_refused_tokens(self) -> int:
        """Leave out workspaces that have removed the app, because the operator has nothing to fix there."""
        return sum(name == _APP_TOKEN or self._accounts.at_hand(name) is not None for name in self._refused_tokens)

    def _name_bot_token(self) -> str:
        return TEAM.get()

    async def api_call(self, api_method: str, *args: Any, **kwargs: Any) -> AsyncSlackResponse:
        """Call Slack with a current token. Raise AbsentError if the app is not installed in the workspace."""
        team = TEAM.get()
        if team and "auth" not in kwargs:
            account = await self._accounts.of(team)
            if api_method in NEED_TEAM_ID and account.installed.team != team:
                kwargs["params"] = {**(kwargs.get("params") or {}), "team_id": team}
        return await super().api_call(api_method, *args, **kwargs)


def can_read_files(answer: AsyncSlackResponse) -> bool:
    """Check for the `files:read` scope, which Slack lists in a header of every response."""
    scopes = str({name.lower(): value for name, value in answer.headers.items()}.get("x-oauth-scopes", ""))
    return not scopes or "files:read" in scopes.replace(" ", "").split(",")
