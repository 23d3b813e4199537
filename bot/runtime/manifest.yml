# The Slack app manifest. `quorate manifest` prints it from the identical copy in the package, bot/runtime/manifest.yml.
# Tests check that the two files match, and that the events and scopes are exactly those that the code uses.
_metadata:
  major_version: 1
display_information:
  name: Quorate
  description: Runs your committee's votes, meetings and minutes
  background_color: "#1d4e4a"
features:
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
  bot_user:
    display_name: Quorate
    always_online: true
  slash_commands:
    - command: /quorate
      description: Votes, meetings and minutes
      usage_hint: "[vote | declare | away | meetings | help]"
      should_escape: false
oauth_config:
  scopes:
    bot:
      - channels:history
      - channels:manage
      - channels:read
      - chat:write
      - commands
      - files:read
      - files:write
      - groups:history
      - groups:read
      - groups:write
      - im:history
      - im:write
      - users:read
    bot_optional: # Slack requires each of these to be in the list above too
      - channels:manage
      - files:read
      - files:write
      - groups:write
settings:
  event_subscriptions:
    bot_events:
      - app_home_opened
      - app_uninstalled
      - channel_archive
      - channel_deleted
      - channel_id_changed
      - channel_left
      - channel_shared
      - channel_unarchive
      - group_archive
      - group_deleted
      - group_left
      - group_unarchive
      - member_joined_channel
      - message.channels
      - message.groups
      - message.im
      - team_join
      - tokens_revoked
      - user_change
  interactivity:
    is_enabled: true
  org_deploy_enabled: false
  socket_mode_enabled: true
  token_rotation_enabled: false
