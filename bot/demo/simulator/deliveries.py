"""Build the payloads that Slack delivers to an app, and send them by signed HTTP or Socket Mode, with retries."""

import asyncio
import contextlib
import hashlib
import hmac
import json
import time
from collections import deque
from dataclasses import dataclass, field
from typing import Any

import aiohttp
from yarl import URL

from bot.demo.simulator.errors import Json
from bot.demo.simulator.fault_injection import Rule
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.modals import HOLDS, View, slack_state
from bot.demo.simulator.workspace.world import Channel, Message, Person

VERIFICATION = "rehearsal-verification-token"

FORM = "application/x-www-form-urlencoded"

RETRY_AFTER = (0.0, 60.0, 300.0)
SLIPS_KEPT = 10_000


@dataclass(frozen=True, slots=True)
class Payloads:
    """Builds Slack's payloads for one simulated workspace."""

    stage: Stage

    def event(self, event: Json) -> Json:
        """Wrap an event in the Events API's `event_callback` envelope."""
        world = self.stage.world
        number = world.fresh()
        channel = world.channels.get(str(event.get("channel", "")))
        return {
            "token": VERIFICATION,
            "team_id": world.team_id,
            "api_app_id": world.app.id,
            "event": event,
            "type": "event_callback",
            "event_id": f"Ev{number:010d}",
            "event_time": int(world.clock()),
            "authorizations": [
                {
                    "enterprise_id": None,
                    "team_id": world.team_id,
                    "user_id": world.app.bot_user,
                    "is_bot": True,
                    "is_enterprise_install": False,
                }
            ],
            "is_ext_shared_channel": channel is not None and channel.ext_shared,
            "event_context": f"4-{number:010d}",
        }

    def command(self, person: Person, channel: Channel, command: str, text: str) -> Json:
        """Build the payload of a slash command, in which every value is a string."""
        world = self.stage.world
        return {
            "token": VERIFICATION,
            "team_id": world.team_id,
            "team_domain": world.team_domain,
            "channel_id": channel.id,
            "channel_name": "directmessage" if channel.is_im else channel.name,
            "user_id": person.id,
            "user_name": person.name,
            "command": command,
            "text": text,
            "api_app_id": world.app.id,
            "is_enterprise_install": "false",
            "response_url": self.stage.response_url(self.stage.passes.reply(person.id, channel.id)),
            "trigger_id": self.stage.passes.trigger(person.id),
        }

    def press(self, person: Person, place: Channel | View, message: Message | None, action: Json) -> Json:
        """Build the `block_actions` payload for an action in a message or a view."""
        world = self.stage.world
        payload = self._interaction("block_actions", person)
        if isinstance(place, View):
            home = place.given["type"] == "home"
            view = self.stage.modals.as_slack(place)
            payload |= {
                "container": {"type": "view", "view_id": place.id},
                "view": view,
                "state": view["state"],
                "trigger_id": self.stage.passes.trigger(person.id, None if home else place.id),
            }
        elif message is not None:
            reply = self.stage.passes.reply(person.id, place.id, message.ts)
            payload |= {
                "container": {
                    "type": "message",
                    "message_ts": message.ts,
                    "channel_id": place.id,
                    "is_ephemeral": message.audience is not None,
                },
                "channel": {"id": place.id, "name": "directmessage" if place.is_im else place.name},
                "message": message.as_json(team=world.team_id, metadata=True),
                "state": slack_state(message.blocks, message.state.get(person.id, {})),
                "response_url": self.stage.response_url(reply),
                "trigger_id": self.stage.passes.trigger(person.id),
            }
        return payload | {"actions": [action]}

    def submission(self, person: Person, view: View, *, is_stale: bool = False) -> Json:
        """Build the `view_submission` payload for a modal. A stale one has the previous screen's state."""
        payload = self._interaction("view_submission", person)
        return payload | {
            "trigger_id": self.stage.passes.trigger(person.id, view.id),
            "view": self.stage.modals.as_slack(view) | ({"state": view.earlier_state} if is_stale else {}),
            "response_urls": [],
        }

    def closed(self, person: Person, view: View, *, cleared: bool) -> Json:
        """Build the `view_closed` payload for a modal. Slack sends its blocks, but not what was entered."""
        payload = self._interaction("view_closed", person)
        return payload | {"view": self.stage.modals.as_slack(view) | {"state": {"values": {}}}, "is_cleared": cleared}

    def action(self, block: Json, element: Json, value: Any) -> Json:
        """Build one entry of a payload's `actions`, which identifies the element and its current value."""
        kind = element["type"]
        action: Json = {
            "action_id": element["action_id"],
            "block_id": block["block_id"],
            "type": kind,
            "action_ts": self.stage.world.ts(),
        }
        if kind == "button":
            action |= {name: element[name] for name in ("text", "value", "style", "url") if name in element}
        else:
            action[HOLDS[kind][0]] = value
        return action

    def _interaction(self, kind: str, person: Person) -> Json:
        world = self.stage.world
        return {
            "type": kind,
            "user": {"id": person.id, "username": person.name, "name": person.name, "team_id": person.team},
            "api_app_id": world.app.id,
            "token": VERIFICATION,
            "team": {"id": world.team_id, "domain": world.team_domain},
            "enterprise": None,
            "is_enterprise_install": False,
        }


def encode(kind: str, payload: Json) -> tuple[bytes, str]:
    """Return the body and content type of a delivery: JSON for events, and a form for everything else."""
    match kind:
        case "events_api":
            return json.dumps(payload).encode(), "application/json"
        case "interactive":
            return _encode_form({"payload": json.dumps(payload)}), FORM
        case _:
            return _encode_form(payload), FORM


def _encode_form(values: Json) -> bytes:
    """Encode values as a form, using yarl because it is ten times as fast as the standard library."""
    return URL.build(path="/", query=values).raw_query_string.encode()


def sign(secret: str, body: bytes, content_type: str, *, skew: float = 0.0, wrong: bool = False) -> dict[str, str]:
    """Return the signed headers for a delivery.

    `skew` shifts the timestamp by that many seconds, and `wrong` signs with the wrong secret.
    """
    stamp = str(int(time.time() + skew))
    key = f"not {secret}" if wrong else secret
    digest = hmac.new(key.encode(), b"v0:" + stamp.encode() + b":" + body, hashlib.sha256).hexdigest()
    return {
        "Content-Type": content_type,
        "User-Agent": "Slackbot 1.0 (+https://api.slack.com/robots)",
        "X-Slack-Request-Timestamp": stamp,
        "X-Slack-Signature": f"v0={digest}",
    }


@dataclass(frozen=True, slots=True)
class Answer:
    """The app's response to a delivery. `reason` is Slack's failure code, or empty on success."""

    status: int = 0
    body: str = ""
    reason: str = ""
    final: bool = False

    @property
    def good(self) -> bool:
        return not self.reason

    def as_json(self) -> Json:
        """Return the body parsed as a JSON object, or an empty dict if it is not one."""
        try:
            parsed = json.loads(self.body)
        except ValueError:
            return {}
        return parsed if isinstance(parsed, dict) else {}


@dataclass(frozen=True, slots=True)
class Slip:
    """A record of one delivery attempt."""

    kind: str
    name: str
    attempt: int
    status: int
    reason: str


@dataclass(slots=True)
class Deliveries:
    """Sends payloads to the app: over HTTP if `events_url` is set, otherwise over Socket Mode.

    `retry_scale` multiplies Slack's delays between retries.
    """

    stage: Stage
    payloads: Payloads
    signing_secret: str
    events_url: str | None = None
    deadline_seconds: float = 3.0
    retry_scale: float = 1.0
    slips: deque[Slip] = field(default_factory=lambda: deque(maxlen=SLIPS_KEPT))
    _session: aiohttp.ClientSession | None = None
    _tasks: set[asyncio.Task[None]] = field(default_factory=set)
    _held: list[asyncio.Event] = field(default_factory=list)

    async def start(self) -> None:
        self._session = aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=200))

    async def stop(self) -> None:
        for task in list(self._tasks):
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        if self._session is not None:
            await self._session.close()

    def announce(self, event: Json) -> None:
        """Deliver an event in the background, with retries, if the app subscribes to it."""
        if self._session is None or not self.stage.manifest.hears(event):
            return
        task = asyncio.create_task(self._deliver_event(self.payloads.event(event)))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def settled(self) -> None:
        """Wait until every pending event has been acknowledged or has run out of retries."""
        while pending := {task for task in self._tasks if not task.done()}:
            await asyncio.wait(pending)

    async def _deliver_event(self, payload: Json) -> None:
        reason = ""
        for attempt in range(len(RETRY_AFTER) + 1):
            if attempt:
                await asyncio.sleep(RETRY_AFTER[attempt - 1] * self.retry_scale)
            answer = await self.send("events_api", payload, attempt=attempt, reason=reason)
            if answer.good or answer.final:
                return
            reason = answer.reason

    async def send(self, kind: str, payload: Json, *, attempt: int = 0, reason: str = "") -> Answer:
        """Make one delivery attempt, with any injected faults. If it is duplicated, return the first response."""
        rules = {rule.kind: rule for rule in self.stage.weather.strike("delivery", kind)}
        if "delay" in rules:
            await asyncio.sleep(rules["delay"].seconds)
        if "disconnect" in rules:
            self.stage.sockets.drop()
        if "drop" in rules:
            return self._log_attempt(kind, payload, attempt, Answer(reason="http_timeout"))
        if "reorder" in rules:
            await self._hold(rules["reorder"].seconds)
        copies = 1 + (rules["duplicate"].times if "duplicate" in rules else 0)
        try:
            answers = await asyncio.gather(
                *(self._transmit(kind, payload, attempt, reason, rules) for _ in range(copies)),
            )
        finally:
            self._release()
        return answers[0]

    async def _transmit(self, kind: str, payload: Json, attempt: int, reason: str, rules: dict[str, Rule]) -> Answer:
        if self.events_url is None:
            answer = await self._send_by_socket(kind, payload, attempt, reason, silent="silent" in rules)
        else:
            body, content_type = encode(kind, payload)
            headers = sign(
                self.signing_secret,
                body,
                content_type,
                skew=rules["skewed_timestamp"].seconds if "skewed_timestamp" in rules else 0.0,
                wrong="wrong_signature" in rules,
            )
            if attempt:
                headers |= {"X-Slack-Retry-Num": str(attempt), "X-Slack-Retry-Reason": reason}
            answer = await self.request(self.events_url, body, headers)
        return self._log_attempt(kind, payload, attempt, answer)

    async def request(self, url: str, body: bytes, headers: dict[str, str]) -> Answer:
        """POST a request to the app. A failure is reported in the result's `reason` instead of being raised."""
        if self._session is None:
            return Answer(reason="connection_failed")
        try:
            async with (
                asyncio.timeout(self.deadline_seconds),
                self._session.post(url, data=body, headers=headers, allow_redirects=False) as response,
            ):
                text = await response.text(errors="replace")
        except TimeoutError:
            return Answer(reason="http_timeout")
        except aiohttp.ClientError, OSError:
            return Answer(reason="connection_failed")
        ok = 200 <= response.status < 300  # noqa: PLR2004  # the meaning of HTTP's hundreds
        final = response.headers.get("X-Slack-No-Retry") == "1"
        return Answer(status=response.status, body=text, reason="" if ok else "http_error", final=final)

    async def _send_by_socket(self, kind: str, payload: Json, attempt: int, reason: str, *, silent: bool) -> Answer:
        if not self.stage.sockets.open:
            return Answer(reason="connection_failed")
        ack = await self.stage.sockets.deliver(
            kind, payload, attempt, reason, seconds=self.deadline_seconds, silent=silent
        )
        if ack is None:
            return Answer(reason="http_timeout")
        return Answer(status=200, body=json.dumps(ack["payload"]) if ack.get("payload") else "")

    async def _hold(self, seconds: float) -> None:
        """Wait until another delivery has finished, or for at most `seconds`."""
        gate = asyncio.Event()
        self._held.append(gate)
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await gate.wait()
        if gate in self._held:
            self._held.remove(gate)

    def _release(self) -> None:
        held, self._held = self._held, []
        for gate in held:
            gate.set()

    def _log_attempt(self, kind: str, payload: Json, attempt: int, answer: Answer) -> Answer:
        name = payload.get("event_id") or payload.get("trigger_id") or payload.get("type", "")
        self.slips.append(Slip(kind=kind, name=str(name), attempt=attempt, status=answer.status, reason=answer.reason))
        return answer
