"""Build and sign Slack's interaction payloads, so that tests can send them repeatedly and in any order."""

import hashlib
import hmac
import json
import secrets
import time
from datetime import timedelta
from string import ascii_lowercase
from typing import Any
from urllib.parse import quote

from sqlalchemy import select

from bot.rules.facts.record import Channel
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, open_decision
from storage import tables as t
from storage.facts import Act
from storage.store import Store
from tests.bench import SECRET, TEAM
from tests.support.clock import read_now


def tap(person: str, action: str, value: str, *, at: int, **more: Any) -> dict[str, Any]:
    """Build the payload of a button click. `at` is a sequence number that sets its timestamp."""
    return {
        "type": "block_actions",
        "user": {"id": person, "team_id": TEAM},
        "team": {"id": TEAM},
        "trigger_id": f"{at}.{value}.{person}",
        "channel": {"id": "C0CLUSTER"},
        "message": {"ts": "1795000000.000100", "text": "", "blocks": []},
        "actions": [
            {"action_id": action, "block_id": "b", "type": "button", "value": value, "action_ts": f"1795000000.{at:06}"}
        ],
    } | more


def form(by: str, callback: str, value: str, *, at: int, **fields: str) -> dict[str, Any]:
    """Build the payload of a form submission with the given text fields."""
    state = {name: {"entry": {"type": "plain_text_input", "value": entered}} for name, entered in fields.items()}
    return {
        "type": "view_submission",
        "user": {"id": by, "team_id": TEAM},
        "team": {"id": TEAM},
        "trigger_id": f"{at}.{value}.{by}",
        "view": {
            "id": f"V{at}", "hash": f"{at}.h", "type": "modal", "callback_id": callback, "private_metadata": value,
            "blocks": [], "state": {"values": state},
        },
    }  # fmt: skip


def signed(payload: dict[str, Any], secret: str = SECRET) -> tuple[bytes, dict[str, str]]:
    """Return the body and signed headers of an HTTP request that carries the payload."""
    raw = b"payload=" + quote(json.dumps(payload), safe="").encode()
    stamp = str(int(time.time()))
    signature = hmac.new(secret.encode(), f"v0:{stamp}:".encode() + raw, hashlib.sha256).hexdigest()
    return raw, {
        "Content-Type": "application/x-www-form-urlencoded",
        "X-Slack-Request-Timestamp": stamp,
        "X-Slack-Signature": f"v0={signature}",
    }


async def open_another(store: Store, body: str, by: str = "U0LEAD", team: str = TEAM) -> str:
    """Open a financial decision and return its ID. Its words are random, so it resembles no earlier matter."""
    title = "".join(secrets.choice(ascii_lowercase) for _ in range(24))
    date = (read_now().date() + timedelta(days=300)).isoformat()
    command = OpenDecision(
        act=Act(team=team, person=by, request="", via="test"), body=body, title=title, text=title,
        decision_class="financial", channel=Channel.REMOTE, amount="12500", date=date, time="12:00", can_ask=True,
    )  # fmt: skip
    opened = await store.run(open_decision, command)
    assert isinstance(opened, Opened), opened
    return opened.decision


async def rows(store: Store, table: Any, *names: str, **where: Any) -> list[dict[str, Any]]:
    """Return the named columns of a table's rows that match `where`, as they are stored."""
    schema = t.table_of(table)
    statement = select(*[schema.c[name] for name in names]).where(
        *[schema.c[key] == value for key, value in where.items()]
    )
    results = await store._read(lambda connection: connection.rows(statement))
    return [dict(zip(names, row, strict=True)) for row in results]


async def pending(store: Any, **where: Any) -> list[dict[str, Any]]:
    """Return the pending outbox messages."""
    return await rows(store, t.Outbox, "id", "key", "kind", state="pending", **where)
