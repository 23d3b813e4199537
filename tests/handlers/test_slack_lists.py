"""The words for "no" in Slack's own lists, one for each method that we call, and what we make of every one of them.

Each list stands on the page of its method, https://docs.slack.dev/reference/methods/ and the method's name; read in 2026.
"""

import pytest

from bot.delivery.slack_client import _CODES_BY_MEANING, MEANINGS, Meaning
from bot.services.bodies import channels
from tests.support.architecture_helpers import CALLED

OF_ANY = """
    access_denied accesslimited account_inactive deprecated_endpoint ekm_access_denied enterprise_is_restricted
    fatal_error internal_error invalid_arg_name invalid_arguments invalid_array_arg invalid_auth invalid_charset
    invalid_form_data invalid_post_type method_deprecated missing_post_type missing_scope no_permission
    not_allowed_token_type not_authed org_login_required ratelimited request_timeout service_unavailable
    team_access_not_granted team_added_to_org token_expired token_revoked two_factor_setup_required"""
VIEW = "duplicate_external_id view_too_large"
TRIGGER = "exchanged_trigger_id expired_trigger_id invalid_trigger_id"
LISTS = {
    "apps.connections.open": "forbidden_team insecure_request missing_args",
    "auth.test": "",
    "chat.delete": "cant_delete_message channel_not_found message_not_found",
    "chat.postEphemeral": """
        cannot_reply_to_message channel_not_found invalid_attachments invalid_blocks invalid_blocks_format is_archived
        is_bot markdown_text_conflict message_limit_exceeded messages_tab_disabled msg_too_long no_text not_in_channel
        restricted_action too_many_attachments unknown_method user_not_in_channel""",
    "chat.postMessage": """
        agent_prompt_display_not_allowed app_access_restricted as_user_not_supported attachment_payload_limit_exceeded
        cannot_reply_to_message channel_not_found draft_already_deleted draft_already_sent draft_has_conflict
        draft_not_found duplicate_channel_not_found duplicate_message_not_found invalid_blocks invalid_blocks_format
        invalid_metadata_format invalid_metadata_schema is_archived markdown_text_conflict message_limit_exceeded
        messages_tab_disabled metadata_must_be_sent_from_app metadata_too_large missing_file_data msg_blocks_too_long
        msg_too_long no_text not_in_channel rate_limited restricted_action restricted_action_non_threadable_channel
        restricted_action_read_only_channel restricted_action_thread_locked restricted_action_thread_only_channel
        send_on_behalf_not_allowed slack_connect_canvas_sharing_blocked slack_connect_file_link_sharing_blocked
        slack_connect_lists_sharing_blocked team_not_found too_many_attachments too_many_contact_cards""",
    "chat.update": """
        as_user_not_supported block_mismatch blocked_file_type cant_broadcast_message cant_update_message
        channel_not_found edit_window_closed external_channel_migrating file_deleted file_is_deleted file_not_found
        file_share_limit_reached invalid_attachments invalid_blocks invalid_blocks_format invalid_metadata_format
        invalid_metadata_schema is_inactive markdown_text_conflict max_file_sharing_exceeded message_limit_exceeded
        message_not_found metadata_must_be_sent_from_app metadata_too_large msg_too_long
        no_dual_broadcast_content_update no_text posting_to_channel_denied slack_connect_blocked_file_type
        slack_connect_canvas_sharing_blocked slack_connect_clip_sharing_blocked slack_connect_file_link_sharing_blocked
        slack_connect_file_upload_sharing_blocked streaming_state_conflict team_not_found too_many_attachments
        unable_to_share_files update_failed""",
    "conversations.history": """
        channel_is_limited_access channel_not_found invalid_cursor invalid_metadata_filter_keys invalid_ts_latest
        invalid_ts_oldest is_bot not_in_channel restricted_action unknown_method""",
    "conversations.info": "channel_is_limited_access channel_not_found",
    "conversations.invite": """
        already_in_channel cant_invite cant_invite_self channel_not_found external_channel_migrating
        invitee_cant_see_channel is_archived method_not_supported_for_channel_type no_external_invite_permission no_user
        not_in_channel org_user_not_in_team ura_max_channels user_is_restricted user_not_found""",
    "conversations.kick": """
        cant_kick_from_general cant_kick_self channel_not_found method_not_supported_for_channel_type no_user
        not_in_channel not_supported restricted_action user_not_found""",
    "conversations.list": "invalid_cursor invalid_limit method_not_supported_for_channel_type",
    "conversations.members": """
        channel_not_found fetch_members_failed invalid_cursor invalid_limit method_not_supported_for_channel_type""",
    "conversations.open": """
        channel_not_found invalid_user_combination method_not_supported_for_channel_type not_enough_users
        too_many_users user_disabled user_not_found user_not_visible users_list_not_supplied""",
    "conversations.replies": "channel_not_found invalid_cursor invalid_ts_latest invalid_ts_oldest thread_not_found",
    "files.completeUploadExternal": """
        channel_not_found channels_limit_exceeded file_not_found file_type_not_allowed file_update_failed
        file_uploads_except_images_disabled invalid_blocks invalid_channel not_in_channel posting_to_channel_denied
        user_is_external_guest""",
    "files.delete": "cant_delete_file delete_not_allowed file_deleted file_deleting_disabled file_not_found",
    "files.getUploadURLExternal": """
        alt_txt_too_large file_type_not_allowed file_upload_quota_exceeded file_upload_size_restricted
        file_uploads_disabled file_uploads_except_images_disabled missing_argument snippet_too_large
        storage_limit_reached unknown_snippet_type unknown_subtype user_is_external_guest""",
    "files.info": "file_deleted file_not_found",
    "oauth.v2.access": "",  # whoever installs the app is told, and no message waits for it
    "users.info": "too_many_users user_not_found user_not_visible",
    "users.list": "invalid_cursor limit_required",
    "views.open": f"{VIEW} {TRIGGER}",
    "views.publish": f"{VIEW} hash_conflict missing_profile_id not_enabled not_implemented",
    "views.push": f"{VIEW} {TRIGGER} not_found push_limit_reached",
    "views.update": f"{VIEW} hash_conflict not_found",
}
NOT_LISTED = "cannot_dm_bot not_allowed user_deactivated users_not_found"
"""Slack's words for a person or a place out of reach that others have met."""


@pytest.mark.parametrize("method", sorted(LISTS))
def test_every_word_of_slacks_list_has_its_place(method):
    missing = {*OF_ANY.split(), *LISTS[method].split()} - MEANINGS.keys()
    assert not missing, f"https://docs.slack.dev/reference/methods/{method} has more: {missing}"


def test_there_is_a_list_for_each_method_that_is_called_and_no_word_stands_twice_or_without_a_source():
    assert {name.replace("_", ".") for name in CALLED} <= LISTS.keys()
    sorted_in = " ".join(_CODES_BY_MEANING.values()).split()
    assert len(sorted_in) == len(MEANINGS)
    assert MEANINGS.keys() == {*" ".join([OF_ANY, NOT_LISTED, *LISTS.values()]).split()}


def test_what_officers_are_told_of_a_place_or_a_person_out_of_reach_is_final():
    assert {MEANINGS[code] for code in {*channels._WHY, *channels._NOBODY}} == {Meaning.FINAL}
