CALLED = {
    "chat_postMessage": "chat:write", "chat_update": "chat:write", "chat_postEphemeral": "chat:write",
    "conversations_open": "im:write", "conversations_info": {"channels:read", "groups:read"}, "users_info": "users:read", "users_list": "users:read",
    "conversations_members": {"channels:read", "groups:read"},
    "conversations_invite": {"channels:manage", "groups:write"}, "conversations_kick": {"channels:manage", "groups:write"},
    "conversations_history": {"channels:history", "groups:history", "im:history"},
    "conversations_replies": {"channels:history", "groups:history"},
    "files_getUploadURLExternal": "files:write", "files_completeUploadExternal": "files:write",
    "files_info": "files:read",
    "views_open": set(), "views_push": set(), "views_update": set(), "views_publish": set(), "auth_test": set(),
    "oauth_v2_access": set(),
    "apps_connections_open": set(),
    "chat_delete": "chat:write", "files_delete": "files:write", "conversations_list": "groups:read",
}  # fmt: skip
