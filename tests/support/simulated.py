"""Things that tests do in the simulated Slack, and that the demo never does."""

from bot.demo.simulator.deliveries import encode, sign
from bot.demo.simulator.workspace.world import handed_in


def list_dms(slack, user):
    """Return the user's direct messages with the app."""
    return slack.messages(slack.dm_channel(user), user)


def list_posted(ledger, channel=None, since=0.0):
    """Return the accepted `chat.postMessage` calls, optionally for one channel or since a given time."""
    return ledger.find("chat.postMessage", channel=channel, since=since)


def hand_in(slack, name, data):
    """Upload a file as a user, and return the file object to use as the value of a file input."""
    return handed_in(slack.stage.files, slack.world.fresh(), name, data).as_json(slack.stage.url)


def remove_message(slack, channel, ts):
    """Delete a message as a workspace admin can, regardless of its author."""
    place = slack.world.channels[channel]
    slack.world.delete(place, place.messages[ts])


def revoke_tokens(slack, code="token_revoked"):
    """Reject every token with this error code from now on. Pass None to accept tokens again."""
    slack.world.token_error = code


def uninstall_app(slack):
    """Revoke the app's tokens, then send it `tokens_revoked` and `app_uninstalled`."""
    world = slack.world
    revoke_tokens(slack, "account_inactive")
    world.announce({"type": "tokens_revoked", "tokens": {"bot": [world.app.bot_user]}, "event_ts": world.ts()})
    world.announce({"type": "app_uninstalled", "event_ts": world.ts()})


def add_account(world, person):
    """Add a new account to the workspace. Slack announces it with `team_join`, and not with `user_change`."""
    person.team = world.team_id
    world.people[person.id] = person
    world.tell({"type": "conversation"}, None)
    world.announce({"type": "team_join", "user": person.as_user(locale=True), "event_ts": world.ts()})


def change_account(world, user, **changes):
    """Change a user's attributes, for example to rename or deactivate them, and send `user_change`."""
    person = world.people[user]
    for name, value in changes.items():
        setattr(person, name, value)
    person.updated = int(world.clock())
    world.tell({"type": "conversation"}, None)
    event = {"type": "user_change", "user": person.as_user(locale=True), "cache_ts": person.updated}
    world.announce({**event, "event_ts": world.ts()})
    return person


async def verify_url(slack):
    """Send Slack's `url_verification` request, and return whether the app echoes the challenge."""
    challenge = f"challenge-{slack.world.fresh()}"
    answer = await slack.deliver("events_api", {"type": "url_verification", "challenge": challenge, "token": "x"})
    return answer.good and (answer.as_json().get("challenge") == challenge or answer.body == challenge)


async def deliver_raw(slack, kind, payload, *, headers=None, skew=0.0, wrong=False):
    """Send a payload once over HTTP, without fault injection, and return the app's response.

    Bytes are sent unchanged, labelled as JSON for events and as a form otherwise. `headers` override the signed
    headers.
    """
    prepared, content_type = encode(kind, {} if isinstance(payload, bytes) else payload)
    sent = payload if isinstance(payload, bytes) else prepared
    signed = sign(slack.deliveries.signing_secret, sent, content_type, skew=skew, wrong=wrong)
    return await slack.deliveries.request(slack.events_url, sent, {**signed, **(headers or {})})
