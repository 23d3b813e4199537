"""The Slack Web API clients, and what their errors mean: whether a call took effect, and whether to retry it.

The SDK's own retries are off, because they can post a message twice.
"""

import errno
import socket
import sqlite3
from collections.abc import Awaitable, Callable, Mapping
from enum import Enum, auto
from typing import Any

import aiohttp
import psycopg
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse
from sqlalchemy.exc import DBAPIError

from bot.handlers.core.private_answers import RECIPIENTS, is_outside_id
from bot.oauth.accounts import GONE, Accounts
from bot.runtime.tenant import TEAM
from storage.database.failures import ForgetfulError, FrozenError, NotStoredError, SchemaError

TOO_MANY, SERVER_ERROR = 429, 500
MAX_WAIT_SECONDS = 600.0

NEED_TEAM_ID = frozenset({"users.list"})
"""With an organisation's token, these methods need the workspace's ID."""
_APP_TOKEN = "app"  # noqa: S105  a name for the token, not its value
Prepare = Callable[[Mapping[str, Any]], Awaitable[Mapping[str, Any]]]


class Meaning(Enum):
    PATIENCE = auto()
    """Rate limited. The call had no effect."""
    PASSING = auto()
    """A temporary failure. The call had no effect."""
    OPEN = auto()
    """The outcome is unknown. The call may have taken effect."""
    SHUT_OUT = auto()
    """Slack rejects every call, for now or until the app is fixed. All messages wait, so no one can be notified."""
    GONE = auto()
    """The message to update was deleted or can no longer be edited."""
    FINAL = auto()
    """A permanent failure."""
    UNKNOWN = auto()
    """An error code that is not in `MEANINGS`. It could mean any of the above."""


_CODES_BY_MEANING = {
    Meaning.PATIENCE: "ratelimited rate_limited",
    Meaning.PASSING: """
        ekm_access_denied external_channel_migrating fetch_members_failed file_update_failed invalid_cursor
        request_timeout service_unavailable streaming_state_conflict team_added_to_org update_failed""",
    Meaning.OPEN: "fatal_error internal_error",
    Meaning.SHUT_OUT: """
        accesslimited account_inactive deprecated_endpoint enterprise_is_restricted forbidden_team invalid_auth
        message_limit_exceeded method_deprecated missing_scope not_allowed_token_type not_authed org_login_required
        team_access_not_granted token_expired token_revoked two_factor_setup_required unknown_method""",
    Meaning.GONE: "block_mismatch cant_update_message edit_window_closed message_not_found",
    Meaning.FINAL: """
        access_denied agent_prompt_display_not_allowed already_in_channel alt_txt_too_large app_access_restricted
        as_user_not_supported attachment_payload_limit_exceeded blocked_file_type cannot_dm_bot cannot_reply_to_message
        cant_broadcast_message cant_invite cant_invite_self cant_kick_from_general cant_kick_self
        cant_delete_file cant_delete_message delete_not_allowed file_deleting_disabled
        channel_is_limited_access channel_not_found channels_limit_exceeded draft_already_deleted draft_already_sent
        draft_has_conflict draft_not_found duplicate_channel_not_found duplicate_external_id duplicate_message_not_found
        exchanged_trigger_id expired_trigger_id file_deleted file_is_deleted file_not_found file_share_limit_reached
        file_type_not_allowed file_upload_quota_exceeded file_upload_size_restricted file_uploads_disabled
        file_uploads_except_images_disabled
        hash_conflict insecure_request invalid_arg_name invalid_arguments invalid_array_arg invalid_attachments
        invalid_blocks invalid_blocks_format invalid_channel invalid_charset invalid_form_data invalid_limit
        invalid_metadata_filter_keys invalid_metadata_format invalid_metadata_schema invalid_post_type
        invalid_trigger_id invalid_ts_latest invalid_ts_oldest invalid_user_combination invitee_cant_see_channel
        is_archived is_bot is_inactive limit_required markdown_text_conflict max_file_sharing_exceeded
        messages_tab_disabled metadata_must_be_sent_from_app metadata_too_large method_not_supported_for_channel_type
        missing_args missing_argument missing_file_data missing_post_type missing_profile_id msg_blocks_too_long
        msg_too_long no_dual_broadcast_content_update no_external_invite_permission no_permission no_text no_user
        not_allowed not_enabled not_enough_users not_found not_implemented not_in_channel not_supported
        org_user_not_in_team posting_to_channel_denied push_limit_reached restricted_action
        restricted_action_non_threadable_channel restricted_action_read_only_channel restricted_action_thread_locked
        restricted_action_thread_only_channel send_on_behalf_not_allowed slack_connect_blocked_file_type
        slack_connect_canvas_sharing_blocked slack_connect_clip_sharing_blocked slack_connect_file_link_sharing_blocked
        slack_connect_file_upload_sharing_blocked slack_connect_lists_sharing_blocked snippet_too_large
        storage_limit_reached team_not_found thread_not_found too_many_attachments too_many_contact_cards too_many_users
        unable_to_share_files unknown_snippet_type unknown_subtype ura_max_channels user_deactivated user_disabled
        user_is_external_guest user_is_restricted user_not_found user_not_in_channel user_not_visible
        users_list_not_supplied users_not_found view_too_large""",
}
MEANINGS = {code: meaning for meaning, codes in _CODES_BY_MEANING.items() for code in codes.split()}
"""Every error code that Slack documents for the methods the app calls. A test checks this against Slack's lists."""
_METHOD_ERRORS = frozenset(
    {"missing_scope", "not_allowed_token_type", "deprecated_endpoint", "method_deprecated", "unknown_method"}
)
"""Errors that bar the app from one method only. Its other calls still work."""


def meaning_of(error: SlackApiError) -> Meaning:
    """Classify an error response, including one that did not come from Slack's API."""
    code = code_of(error)
    if status_of(error) == TOO_MANY:
        return Meaning.PATIENCE
    if not code or (status_of(error) >= SERVER_ERROR and code not in MEANINGS):
        return Meaning.OPEN
    return MEANINGS.get(code, Meaning.UNKNOWN)


def is_edit_rate_limited(error: SlackApiError) -> bool:
    return is_rate_limited(error) and str(getattr(error.response, "api_url", "")).endswith("/chat.update")


def is_rate_limited(error: SlackApiError) -> bool:
    """Return whether the call was rate limited."""
    return meaning_of(error) is Meaning.PATIENCE


def is_retryable(error: SlackApiError) -> bool:
    """Return whether a retry could succeed. It cannot if the app is barred from this method."""
    meaning = meaning_of(error)
    retryable = {Meaning.PATIENCE, Meaning.PASSING, Meaning.OPEN, Meaning.SHUT_OUT}
    return meaning in retryable and code_of(error) not in _METHOD_ERRORS


def failed_before_sending(error: Exception) -> bool:
    """Return whether the connection failed before the request was sent, as with a DNS, TCP or TLS error."""
    return isinstance(error, aiohttp.ClientConnectorError | aiohttp.ConnectionTimeoutError)


def seconds_to_wait(error: SlackApiError) -> float:
    """Return the Retry-After delay, capped at ten minutes. The default is one second."""
    header = str(getattr(error.response, "headers", {}).get("Retry-After", ""))
    return min(float(header), MAX_WAIT_SECONDS) if header.isdecimal() else 1.0


def code_of(error: SlackApiError) -> str:
    """Return Slack's error code, or "" if the response is not Slack's JSON."""
    data = getattr(error.response, "data", None)
    return str(data.get("error", "")) if isinstance(data, dict) else ""


def status_of(error: SlackApiError) -> int:
    """Return the HTTP status. For a truncated response the SDK passes aiohttp's response, which calls it `status`."""
    status = getattr(error.response, "status_code", None)
    return int(getattr(error.response, "status", 0) if status is None else status)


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
        except SlackClientError, aiohttp.ClientError, TimeoutError:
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


def is_disk_full(error: BaseException | None) -> bool:
    """Return whether an error, or its cause, is a write that failed for lack of space or because of a quota."""
    if error is None:
        return False
    return (
        (isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG))
        or getattr(error, "sqlite_errorcode", None) in (sqlite3.SQLITE_FULL, sqlite3.SQLITE_IOERR_SHMSIZE)
        or isinstance(error, psycopg.errors.DiskFull)
        or is_disk_full(error.__cause__)
    )


def in_plain_words(error: BaseException) -> str | None:
    """Return a one-line explanation for the operator, with no URL or secret. None means that the error is a bug."""
    if isinstance(error, DBAPIError) and error.orig is not None:
        error = error.orig
    if is_disk_full(error):
        return "The disk is full. Free some space, then run the command again."
    if (message := _describe_database_error(error)) is not None:
        return message
    match error:
        case SlackApiError():
            return f"Slack refuses this app: {code_of(error) or status_of(error)}"
        case aiohttp.ClientError() | SlackClientError() | TimeoutError():
            return f"Slack cannot be reached: {type(error).__name__}"
        case socket.gaierror():
            return f"QUORATE_HOST: is not an address of this machine: {error.strerror}"
        case OSError() if error.filename is not None:
            return f"{error.filename2 or error.filename}: {error.strerror}"
        case OSError() if error.errno in (errno.EADDRINUSE, errno.EACCES, errno.EADDRNOTAVAIL):
            return f"Cannot listen on the port that was set: {error.strerror}"
        case UnicodeEncodeError() if error.encoding != "utf-8":
            return f"This system has no file called {error.object}, for it lacks a letter: set LC_ALL=C.UTF-8 first"
        case _:
            return None


def _describe_database_error(error: BaseException) -> str | None:
    reason = " ".join(str(error).split())
    match error:
        case FrozenError():
            return "The committee is on hold after a restore. An officer must confirm the restore in Slack first."
        case _ if _is_write_failure(error) or _is_write_failure(error.__cause__):
            return "The database cannot be written to. Check that its disk is not full."
        case SchemaError() | ForgetfulError() | NotStoredError():
            return f"The database cannot be used: {reason}"
        case psycopg.OperationalError() | sqlite3.OperationalError() | sqlite3.DatabaseError():
            return f"The database cannot be reached: {reason}"
        case psycopg.ProgrammingError() | psycopg.errors.ReadOnlySqlTransaction():
            return f"The database refuses: {reason}"
        case _:
            return None


def _is_write_failure(error: BaseException | None) -> bool:
    """Return whether SQLite failed to write. It reports a quota or a file size limit as an I/O error."""
    return getattr(error, "sqlite_errorcode", None) in (sqlite3.SQLITE_IOERR_WRITE, sqlite3.SQLITE_IOERR_SHMOPEN)
