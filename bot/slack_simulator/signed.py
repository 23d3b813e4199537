"""Signed requests: how Slack proves to the app that a delivery comes from it."""

from __future__ import annotations

import hashlib
import hmac
import json
import time

from yarl import URL

from bot.slack_simulator.errors import Json

FORM = "application/x-www-form-urlencoded"


def encode(kind: str, payload: Json) -> tuple[bytes, str]:
    """Body and content type of a delivery: JSON for events, a form for the rest."""
    match kind:
        case "events_api":
            return json.dumps(payload).encode(), "application/json"
        case "interactive":
            return _form({"payload": json.dumps(payload)}), FORM
        case _:
            return _form(payload), FORM


def _form(values: Json) -> bytes:
    """A form; yarl's encoder is ten times as fast as the standard library's."""
    return URL.build(path="/", query=values).raw_query_string.encode()


def sign(secret: str, body: bytes, content_type: str, *, skew: float = 0.0, wrong: bool = False) -> dict[str, str]:
    """The headers of a delivery. `skew`: seconds by which the timestamp is off; `wrong`: signed with another secret."""
    stamp = str(int(time.time() + skew))
    key = f"not {secret}" if wrong else secret
    digest = hmac.new(key.encode(), b"v0:" + stamp.encode() + b":" + body, hashlib.sha256).hexdigest()
    return {
        "Content-Type": content_type,
        "User-Agent": "Slackbot 1.0 (+https://api.slack.com/robots)",
        "X-Slack-Request-Timestamp": stamp,
        "X-Slack-Signature": f"v0={digest}",
    }
