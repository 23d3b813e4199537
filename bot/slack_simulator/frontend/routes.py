"""JSON routes through which the browser page and the tests act as a user of the simulated workspace."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import aiohttp
from aiohttp import web

from bot.slack_simulator.errors import DeskError, Json
from bot.slack_simulator.fault_injection import presets
from bot.slack_simulator.frontend import picture
from bot.slack_simulator.frontend.acts import Acts
from bot.slack_simulator.frontend.clock import Clock
from bot.slack_simulator.frontend.forms import Forms, Outcome
from bot.slack_simulator.frontend.hub import Hub
from bot.slack_simulator.stage import Stage
from bot.slack_simulator.workspace.files import handed_in
from bot.slack_simulator.workspace.modals import View, as_desk

PAGE = Path(__file__).parent.parent / "page"

POLICY = "default-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; frame-ancestors 'none'"
HERE = frozenset({"127.0.0.1", "localhost", "[::1]"})
Answering = Callable[[web.Request], Awaitable[Json]]

SECONDS = 20.0


@dataclass(frozen=True, slots=True)
class Faults:
    """The door to them stands beside that of the bot's clock."""

    clock: Clock

    async def ask(self, order: Json | None = None) -> Json:
        """{"faults": [{"id", "label", "hint"}], "fault": the one that is on}. With an order {"fault"}: after it."""
        if self.clock.url is None or self.clock.session is None:
            return {"faults": [], "fault": ""}
        method, timeout = "GET" if order is None else "POST", aiohttp.ClientTimeout(total=SECONDS)
        url = urljoin(self.clock.url, "faults")
        try:
            async with self.clock.session.request(method, url, json=order, timeout=timeout) as response:
                answer: Json = await response.json()
        except (aiohttp.ClientError, TimeoutError, ValueError) as why:
            raise DeskError("no_faults", "The bot does not answer, or has nothing that can be broken.") from why
        if "error" in answer:
            raise DeskError("invalid_fault", str(answer["error"]))
        return answer


@dataclass(frozen=True, slots=True)
class FrontendRoutes:
    """The routes under /desk and the page itself."""

    stage: Stage
    acts: Acts
    forms: Forms
    hub: Hub
    clock: Clock

    def routes(self) -> list[web.RouteDef]:
        get: dict[str, Answering] = {
            "state": self.state,
            "messages": self.messages,
            "view": self.view,
            "home": self.published_home,
            "clock": self.read_clock,
            "weather": self.weather,
            "faults": self.faults,
            "ledger": self.ledger,
        }
        post: dict[str, Answering] = {
            "say": self.say,
            "action": self.action,
            "submit": self.submit,
            "close": self.close,
            "file": self.take_file,
            "home": self.open_home,
            "clock": self.move_clock,
            "weather": self.change_weather,
            "faults": self.choose_fault,
            "channel": self.happen,
        }
        return [
            web.get("/", self.page),
            web.get("/page/{file:.+}", self.page),
            web.get("/desk/events", self.events),
            *(web.get(f"/desk/{name}", answering(run)) for name, run in get.items()),
            *(web.post(f"/desk/{name}", answering(run)) for name, run in post.items()),
        ]

    async def page(self, request: web.Request) -> web.StreamResponse:
        """A file of the page; nothing outside its folder."""
        path = (PAGE / request.match_info.get("file", "index.html")).resolve()
        if not path.is_relative_to(PAGE.resolve()) or not path.is_file():
            raise web.HTTPNotFound
        return page_file(path)

    async def events(self, request: web.Request) -> web.StreamResponse:
        guard(request)
        return await self.hub.stream(request, request.query.get("as", ""))

    async def state(self, request: web.Request) -> Json:
        user = request.query.get("as", "")
        world = self.stage.world
        return {
            "team": {"id": world.team_id, "name": world.team_name},
            "me": user,
            "app": picture.app_of(self.stage),
            "people": picture.people(self.stage),
            "conversations": picture.conversations(self.stage, user) if user else [],
            "clock": await self.clock.read(),
            "weather": self.stage.weather.as_json(),
        }

    async def messages(self, request: web.Request) -> Json:
        user = request.query.get("as", "")
        channel = self.acts.channel(user, request.query.get("channel", ""))
        return {"messages": picture.messages(self.stage, user, channel)}

    async def say(self, request: web.Request) -> Json:
        order = await body(request)
        said = await self.acts.say(order["as"], order["channel"], str(order.get("text", "")), order.get("thread_ts"))
        return {"ts": said.ts if said else None}

    async def action(self, request: web.Request) -> Json:
        order = await body(request)
        user = order["as"]
        if "view_id" in order:
            found = self.stage.modals.find(order["view_id"])
            if found is None or found.user != user:
                raise DeskError("view_not_found", "That window is no longer open.")
            await self.acts.press(user, found, None, order, order.get("state"))
        else:
            about = order["message"]
            channel = self.acts.channel(user, about["channel"])
            message = self.stage.world.find(channel, about["ts"], user)
            if message is None:
                raise DeskError("message_not_found", "That message is gone.")
            await self.acts.press(user, channel, message, order, order.get("state"))
        return {}

    async def submit(self, request: web.Request) -> Json:
        order = await body(request)
        outcome: Outcome = await self.forms.submit(order["as"], order["view_id"], order.get("values") or {})
        return {"result": outcome.result, "errors": outcome.errors, "view": self._shown(order["as"], outcome.view)}

    async def take_file(self, request: web.Request) -> Json:
        """A file that somebody puts into a form, which holds it as it is answered here."""
        name, data = request.query["name"], await request.read()
        made = handed_in(self.stage.files, self.stage.world.fresh(), name, data)
        return {"file": made.as_json(self.stage.url)}

    async def close(self, request: web.Request) -> Json:
        order = await body(request)
        return {"view": self._shown(order["as"], await self.forms.close(order["as"], order["view_id"]))}

    async def view(self, request: web.Request) -> Json:
        user = request.query.get("as", "")
        return {"view": self._shown(user, self.stage.modals.top(user))}

    async def published_home(self, request: web.Request) -> Json:
        return {"view": as_desk(self.stage.modals.homes.get(request.query.get("as", "")))}

    async def open_home(self, request: web.Request) -> Json:
        order = await body(request)
        self.acts.home(order["as"])
        return {}

    async def read_clock(self, _request: web.Request) -> Json:
        return {"clock": await self.clock.read()}

    async def move_clock(self, request: web.Request) -> Json:
        clock = await self.clock.move(await body(request))
        return {"clock": clock, **clock}

    async def weather(self, _request: web.Request) -> Json:
        return self._outside()

    def _outside(self) -> Json:
        """The weather, and the channels to which something can happen."""
        found = [one for one in self.stage.world.channels.values() if not one.is_im]
        channels = [
            {"id": one.id, "name": one.name, "archived": one.archived, "shared": one.ext_shared} for one in found
        ]
        return {"weather": self.stage.weather.as_json(), "presets": presets(), "channels": channels}

    async def happen(self, request: web.Request) -> Json:
        """Something happens to a channel: `what` is archive, restore or share."""
        order, world = await body(request), self.stage.world
        channel, what = world.channels.get(str(order.get("channel"))), order.get("what")
        if channel is None or channel.is_im or what not in {"archive", "restore", "share"}:
            raise DeskError("invalid_deed", "Choose a channel, and what happens to it.")
        if what == "share":
            world.share(channel)
        elif channel.archived is (what == "restore"):
            world.archive(channel, next(iter(channel.members), ""), archived=what == "archive")
        return self._outside()

    async def change_weather(self, request: web.Request) -> Json:
        try:
            self.stage.weather.change(await body(request))
        except (TypeError, ValueError) as why:
            raise DeskError("invalid_weather", str(why)) from why
        self.hub.tell({"type": "weather"}, None)
        return self._outside()

    async def faults(self, _request: web.Request) -> Json:
        return await Faults(self.clock).ask()

    async def choose_fault(self, request: web.Request) -> Json:
        return await Faults(self.clock).ask(await body(request))

    async def ledger(self, request: web.Request) -> Json:
        method = request.query.get("method") or "*"
        try:
            since = float(request.query.get("since") or 0)
        except ValueError as why:
            raise DeskError("invalid_since", "since is a number of seconds since 1970.") from why
        return {"entries": [entry.as_json() for entry in self.stage.ledger.find(method, since=since)]}

    def _shown(self, user: str, view: View | None) -> Json | None:
        return as_desk(view, depth=len(self.stage.modals.stacks.get(user, ())) or 1)


def page_file(path: Path) -> web.FileResponse:
    """A file of the page, which loads nothing from anywhere else."""
    return web.FileResponse(path, headers={"Content-Security-Policy": POLICY, "Cache-Control": "no-cache"})


async def body(request: web.Request) -> Json:
    """The JSON object of a POST. Raises DeskError."""
    if request.content_type != "application/json":
        raise DeskError("invalid_content_type", "The desk takes JSON.")
    try:
        given: Any = await request.json()
    except ValueError as why:
        raise DeskError("invalid_json", "That was no JSON.") from why
    if not isinstance(given, dict):
        raise DeskError("invalid_json", "The desk takes a JSON object.")
    return given


def guard(request: web.Request) -> None:
    """Only pages that were opened on this very machine may ask (a name that points here is not enough)."""
    host = request.host.rpartition(":")[0] or request.host
    if host not in HERE:
        raise web.HTTPForbidden(text="The demo is only available on this computer.")


def answering(run: Answering) -> Callable[[web.Request], Awaitable[web.StreamResponse]]:
    """Wrap an answer in ok: true, and a refusal in ok: false with its words."""

    async def handle(request: web.Request) -> web.StreamResponse:
        guard(request)
        try:
            return web.json_response({"ok": True, **await run(request)})
        except DeskError as why:
            return web.json_response({"ok": False, "error": why.code, "message": why.message})
        except KeyError as why:
            words = f"{why.args[0]} is missing."
            return web.json_response({"ok": False, "error": "missing_field", "message": words})

    return handle
