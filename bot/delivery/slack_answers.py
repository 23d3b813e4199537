"""Classifies Slack's errors: whether the call may have taken effect, and whether to retry it."""

from __future__ import annotations

from enum import Enum, auto

import aiohttp
from slack_sdk.errors import SlackApiError

TOO_MANY, SERVER_ERROR = 429, 500
MAX_WAIT_SECONDS = 600.0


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
        file_type_not_allowed file_upload_size_restricted file_uploads_disabled file_uploads_except_images_disabled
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
