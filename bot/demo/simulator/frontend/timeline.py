"""The timeline page: what the app sent, when, to whom and why, with routes to run the clock forward."""

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from aiohttp import web

from bot.demo.simulator.errors import Json, SimulatedUserError
from bot.demo.simulator.frontend.clock import Player
from bot.demo.simulator.frontend.routes import PAGE, answering, body, page_file
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.call_log import Entry

METHODS = {
    "chat.postMessage": "message",
    "chat.postEphemeral": "private",
    "response_url": "answer",
    "chat.update": "change",
    "chat.delete": "removal",
}
"""The API methods that the timeline lists. Modals and the Home tab are not messages, so they are left out."""
MAX_TEXT_LENGTH = 240
KIND = "kind"
"""The only metadata key that the timeline interprets. It is optional."""


def lines(stage: Stage, after: int = 0) -> list[Json]:
    """Return a timeline row for each message call after ledger entry number `after`, oldest first."""
    return [_build_row(stage, entry) for entry in stage.ledger.entries[max(after, 0) :] if entry.method in METHODS]


def _build_row(stage: Stage, entry: Entry) -> Json:
    payload: dict[str, Any] = (entry.metadata or {}).get("event_payload", {})
    return {
        "number": entry.number,
        "at": datetime.fromtimestamp(entry.at + entry.shift, UTC).isoformat(timespec="seconds"),
        "what": METHODS[entry.method],
        "to": _describe_recipient(stage, entry),
        "channel": entry.channel,
        "ts": entry.ts,
        "thread_ts": entry.thread_ts if entry.thread_ts != entry.ts else None,
        "reader": _find_reader(stage, entry),
        "there": _is_still_posted(stage, entry),
        "words": _summarise(entry.text),
        "kind": str(payload.get(KIND) or ""),
        "event": (entry.metadata or {}).get("event_type"),
        "why": {name: value for name, value in payload.items() if name != KIND},
    }


def _describe_recipient(stage: Stage, entry: Entry) -> Json:
    """Describe the person or channel that the message was sent to."""
    world = stage.world
    if entry.user is not None:
        person = world.people.get(entry.user)
        return {"type": "person", "id": entry.user, "name": person.real_name if person else entry.user}
    channel = world.channels.get(entry.channel or "")
    return {"type": "channel", "id": entry.channel, "name": channel.name if channel else entry.channel}


def _find_reader(stage: Stage, entry: Entry) -> str | None:
    """Return a user who can read the message: its recipient, or the channel's first active human member."""
    world = stage.world
    if entry.user is not None:
        return entry.user
    channel = world.channels.get(entry.channel or "")
    able = (name for name in (channel.members if channel else ()) if name in world.people)
    return next((name for name in able if world.people[name].kind not in {"bot", "deactivated"}), None)


def _is_still_posted(stage: Stage, entry: Entry) -> bool:
    """Return whether the message still exists in its conversation."""
    channel = stage.world.channels.get(entry.channel or "")
    return channel is not None and entry.ts is not None and stage.world.find(channel, entry.ts, entry.user) is not None


def _summarise(text: str | None) -> str:
    """Return the message's text on one line, truncated to `MAX_TEXT_LENGTH`."""
    words = " · ".join(" ".join(line.split()) for line in (text or "").splitlines() if line.strip())
    return words if len(words) <= MAX_TEXT_LENGTH else f"{words[:MAX_TEXT_LENGTH].rpartition(' ')[0]} …"


@dataclass(frozen=True, slots=True)
class TimelineRoutes:
    """The routes that serve the timeline page, list its rows and control the clock."""

    stage: Stage
    player: Player

    def routes(self) -> list[web.RouteDef]:
        return [
            web.get("/timeline", self.page),
            web.get("/desk/timeline", answering(self.timeline)),
            web.get("/desk/play", answering(self.state)),
            web.post("/desk/play", answering(self.play)),
        ]

    async def page(self, _request: web.Request) -> web.StreamResponse:
        return page_file(PAGE / "timeline.html")

    async def timeline(self, request: web.Request) -> Json:
        """Return the timeline rows that follow `after`, the number of the last entry that the page already has."""
        try:
            after = int(request.query.get("after") or 0)
        except ValueError as error:
            raise SimulatedUserError("invalid_after", "after is the number of an entry.") from error
        return {"lines": lines(self.stage, after), "last": len(self.stage.ledger.entries)}

    async def state(self, _request: web.Request) -> Json:
        return {"play": self.player.as_json()}

    async def play(self, request: web.Request) -> Json:
        """Start, pause or stop the clock. The body is {do: play, days, step}, {do: pause} or {do: stop}."""
        order = await body(request)
        match order["do"]:
            case "play":
                return {"play": await self.player.play(order.get("days"), order.get("step", "day"))}
            case "pause":
                return {"play": self.player.pause()}
            case "stop":
                return {"play": self.player.stop()}
            case command:
                raise SimulatedUserError("invalid_order", f"The clock can play, pause and stop, and not {command}.")
