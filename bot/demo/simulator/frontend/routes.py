"""JSON routes through which the browser page and the tests act as a user of the simulated workspace."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import aiohttp
from aiohttp import web

from bot.demo.simulator.errors import Json, SimulatedUserError
from bot.demo.simulator.fault_injection import presets
from bot.demo.simulator.frontend import users
from bot.demo.simulator.frontend.clock import Clock, Hub
from bot.demo.simulator.frontend.users import Acts, Forms, Outcome
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.modals import View, as_desk
from bot.demo.simulator.workspace.world import handed_in

PAGE = Path(__file__).parent.parent / "page"
MAX_FILE_BYTES = 25 * 1024 * 1024
"""The largest file that a user can attach to a form."""

POLICY = "default-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; frame-ancestors 'none'"
HERE = frozenset({"127.0.0.1", "localhost", "[::1]"})
Answering = Callable[[web.Request], Awaitable[Json]]

SECONDS = 20.0


@dataclass(frozen=True, slots=True)
class Faults:
    """A client for the bot's own fault-injection endpoint, which is next to its clock endpoint."""

    clock: Clock

    async def ask(self, order: Json | None = None) -> Json:
        """Return the bot's available faults and the active one, after switching to `order["fault"]` if given.

        The result is {"faults": [{"id", "label", "hint"}], "fault": the active fault}.
        """
        if self.clock.url is None or self.clock.session is None:
            return {"faults": [], "fault": ""}
        method, timeout = "GET" if order is None else "POST", aiohttp.ClientTimeout(total=SECONDS)
        url = urljoin(self.clock.url, "faults")
        try:
            async with self.clock.session.request(method, url, json=order, timeout=timeout) as response:
                answer: Json = await response.json()
        except (aiohttp.ClientError, TimeoutError, ValueError) as error:
            raise SimulatedUserError(
                "no_faults", "The bot does not answer, or has nothing that can be broken."
            ) from error
        if "error" in answer:
            raise SimulatedUserError("invalid_fault", str(answer["error"]))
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
            "dismiss": self.dismiss,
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
        """Serve one of the page's static files. Paths outside its directory get a 404."""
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
            "app": users.app_of(self.stage),
            "people": users.people(self.stage),
            "conversations": users.conversations(self.stage, user) if user else [],
            "clock": await self.clock.read(),
            "weather": self.stage.weather.as_json(),
            "mailbox": self.stage.mailbox_url,
        }

    async def messages(self, request: web.Request) -> Json:
        user = request.query.get("as", "")
        channel = self.acts.channel(user, request.query.get("channel", ""))
        return {"messages": users.messages(self.stage, user, channel)}

    async def say(self, request: web.Request) -> Json:
        order = await body(request)
        message = await self.acts.say(order["as"], order["channel"], str(order.get("text", "")), order.get("thread_ts"))
        return {"ts": message.ts if message else None}

    async def action(self, request: web.Request) -> Json:
        order = await body(request)
        user = order["as"]
        if "view_id" in order:
            view = self.stage.modals.find(order["view_id"])
            if view is None or view.user != user:
                raise SimulatedUserError("view_not_found", "That window is no longer open.")
            await self.acts.press(user, view, None, order, order.get("state"))
        else:
            target = order["message"]
            channel = self.acts.channel(user, target["channel"])
            message = self.stage.world.find(channel, target["ts"], user)
            if message is None:
                raise SimulatedUserError("message_not_found", "That message is gone.")
            await self.acts.press(user, channel, message, order, order.get("state"))
        return {}

    async def submit(self, request: web.Request) -> Json:
        order = await body(request)
        outcome: Outcome = await self.forms.submit(order["as"], order["view_id"], order.get("values") or {})
        return {
            "result": outcome.result,
            "errors": outcome.errors,
            "view": self._describe_view(order["as"], outcome.view),
        }

    async def take_file(self, request: web.Request) -> Json:
        """Store a file that a user attaches to a form, and return the file object for the form's field."""
        name, data = request.query["name"], await request.clone(client_max_size=MAX_FILE_BYTES).read()
        file = handed_in(self.stage.files, self.stage.world.fresh(), name, data)
        return {"file": file.as_json(self.stage.url)}

    async def close(self, request: web.Request) -> Json:
        order = await body(request)
        return {"view": self._describe_view(order["as"], await self.forms.close(order["as"], order["view_id"]))}

    async def dismiss(self, request: web.Request) -> Json:
        order = await body(request)
        await self.forms.dismiss(order["as"], order["view_id"])
        return {"view": None}

    async def view(self, request: web.Request) -> Json:
        user = request.query.get("as", "")
        return {"view": self._describe_view(user, self.stage.modals.top(user))}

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
        return self._describe_conditions()

    def _describe_conditions(self) -> Json:
        """Return the fault-injection settings, the presets and the channels that can be archived or shared."""
        named = [channel for channel in self.stage.world.channels.values() if not channel.is_im]
        channels = [
            {"id": channel.id, "name": channel.name, "archived": channel.archived, "shared": channel.ext_shared}
            for channel in named
        ]
        return {"weather": self.stage.weather.as_json(), "presets": presets(), "channels": channels}

    async def happen(self, request: web.Request) -> Json:
        """Archive, restore or externally share a channel, according to the request's `what`."""
        order, world = await body(request), self.stage.world
        channel, action = world.channels.get(str(order.get("channel"))), order.get("what")
        if channel is None or channel.is_im or action not in {"archive", "restore", "share"}:
            raise SimulatedUserError("invalid_deed", "Choose a channel, and what happens to it.")
        if action == "share":
            world.share(channel)
        elif channel.archived is (action == "restore"):
            world.archive(channel, next(iter(channel.members), ""), archived=action == "archive")
        return self._describe_conditions()

    async def change_weather(self, request: web.Request) -> Json:
        try:
            self.stage.weather.change(await body(request))
        except (TypeError, ValueError) as error:
            raise SimulatedUserError("invalid_weather", str(error)) from error
        self.hub.tell({"type": "weather"}, None)
        return self._describe_conditions()

    async def faults(self, _request: web.Request) -> Json:
        return await Faults(self.clock).ask()

    async def choose_fault(self, request: web.Request) -> Json:
        return await Faults(self.clock).ask(await body(request))

    async def ledger(self, request: web.Request) -> Json:
        method = request.query.get("method") or "*"
        try:
            since = float(request.query.get("since") or 0)
        except ValueError as error:
            raise SimulatedUserError("invalid_since", "since is a number of seconds since 1970.") from error
        return {"entries": [entry.as_json() for entry in self.stage.ledger.find(method, since=since)]}

    def _describe_view(self, user: str, view: View | None) -> Json | None:
        return as_desk(view, depth=len(self.stage.modals.stacks.get(user, ())) or 1)


def page_file(path: Path) -> web.FileResponse:
    """Serve a static file with a content security policy that blocks loading from other origins."""
    return web.FileResponse(path, headers={"Content-Security-Policy": POLICY, "Cache-Control": "no-cache"})


async def body(request: web.Request) -> Json:
    """Return the request body as a JSON object. Raise SimulatedUserError if it is not one."""
    if request.content_type != "application/json":
        raise SimulatedUserError("invalid_content_type", "The desk takes JSON.")
    try:
        parsed: Any = await request.json()
    except ValueError as error:
        raise SimulatedUserError("invalid_json", "That was no JSON.") from error
    if not isinstance(parsed, dict):
        raise SimulatedUserError("invalid_json", "The desk takes a JSON object.")
    return parsed


def guard(request: web.Request) -> None:
    """Respond with 403 unless the Host header is a loopback name. Another name that resolves here is refused."""
    host = request.host.rpartition(":")[0] or request.host
    if host not in HERE:
        raise web.HTTPForbidden(text="The demo is only available on this computer.")


def answering(run: Answering) -> Callable[[web.Request], Awaitable[web.StreamResponse]]:
    """Wrap a handler to check the host and respond with JSON: `ok: true`, or `ok: false` and the error."""

    async def handle(request: web.Request) -> web.StreamResponse:
        guard(request)
        try:
            return web.json_response({"ok": True, **await run(request)})
        except SimulatedUserError as error:
            return web.json_response({"ok": False, "error": error.code, "message": error.message})
        except KeyError as error:
            message = f"{error.args[0]} is missing."
            return web.json_response({"ok": False, "error": "missing_field", "message": message})

    return handle
