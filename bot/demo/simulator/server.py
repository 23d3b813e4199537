"""The Slack simulator's server, which assembles its parts and starts and stops them together."""

import time
from collections.abc import Callable, Mapping
from functools import cached_property, partial
from pathlib import Path
from typing import Any, Self

import aiohttp
from aiohttp import web

from bot.demo.simulator.api import dispatch
from bot.demo.simulator.deliveries import Answer, Deliveries, Payloads
from bot.demo.simulator.errors import Json
from bot.demo.simulator.fault_injection import FaultInjector
from bot.demo.simulator.frontend.clock import Clock, Hub, Player
from bot.demo.simulator.frontend.guide import Guide
from bot.demo.simulator.frontend.routes import FrontendRoutes
from bot.demo.simulator.frontend.timeline import TimelineRoutes
from bot.demo.simulator.frontend.users import Acts, Forms, Hands
from bot.demo.simulator.sockets import Sockets
from bot.demo.simulator.stage import Stage
from bot.demo.simulator.workspace.call_log import Ledger
from bot.demo.simulator.workspace.manifest import read_manifest
from bot.demo.simulator.workspace.modals import Modals
from bot.demo.simulator.workspace.triggers import Passes
from bot.demo.simulator.workspace.world import SHIPPED, World, read_workspace

MAX_BYTES = 1_048_576
SIGNING_SECRET = "rehearsal-signing-secret"  # noqa: S105  # only used by the simulator


class SlackSimulator(Hands):
    """A simulated Slack workspace. Call `start()`, connect to `url` or `api_url`, and call `stop()` at the end.

    `events_url` and `clock_url` can be set at any time, and `signing_secret` before starting. If `events_url` is None,
    deliveries use Socket Mode. `clock` returns Slack's own time in seconds since 1970, and `offset` is how far ahead
    the app's clock starts. `deadline_seconds` is how long the app has to respond, and `retry_scale` multiplies the
    delays before an event is retried.
    """

    def __init__(
        self,
        *,
        workspace: Path | str | Mapping[str, Any] = SHIPPED,
        manifest: Path | str | Mapping[str, Any] | None = None,
        host: str = "127.0.0.1",
        port: int = 0,
        events_url: str | None = None,
        clock_url: str | None = None,
        signing_secret: str = SIGNING_SECRET,
        strict: bool = True,
        deadline_seconds: float = 3.0,
        retry_scale: float = 1.0,
        socket_seconds: float = 3600.0,
        clock: Callable[[], float] = time.time,
        offset: float = 0.0,
    ) -> None:
        world = read_workspace(workspace, clock, offset)
        self.host = host
        self.port = port
        stage = Stage(
            world=world,
            manifest=read_manifest(manifest),
            modals=Modals(world),
            passes=Passes(clock=clock, team=world.team_id),
            sockets=Sockets(clock=clock, app_id=world.app.id, life_seconds=socket_seconds),
            ledger=Ledger(clock=clock, shift=lambda: world.offset),
            weather=FaultInjector(),
            strict=strict,
        )
        self.hub = Hub(world)
        self.deliveries = Deliveries(
            stage=stage,
            payloads=Payloads(stage),
            signing_secret=signing_secret,
            events_url=events_url,
            deadline_seconds=deadline_seconds,
            retry_scale=retry_scale,
        )
        self.clock = Clock(hub=self.hub, url=clock_url)
        self.player = Player(clock=self.clock, settled=self.deliveries.settled)
        acts = Acts(stage, self.deliveries, self.deliveries.payloads)
        super().__init__(stage, acts, Forms(acts))
        self._connect(stage)
        self._runner: web.AppRunner | None = None

    def _connect(self, stage: Stage) -> None:
        """Connect the workspace's change notifications to the browser pages and the app."""
        stage.world.tell = self.hub.tell
        stage.world.announce = self.deliveries.announce
        stage.ledger.heard = lambda: self.hub.tell({"type": "sent"}, ("",))

    @property
    def world(self) -> World:
        return self.stage.world

    @property
    def ledger(self) -> Ledger:
        return self.stage.ledger

    @property
    def weather(self) -> FaultInjector:
        return self.stage.weather

    @property
    def sockets(self) -> Sockets:
        return self.stage.sockets

    @property
    def url(self) -> str:
        return self.stage.url

    @property
    def api_url(self) -> str:
        """The URL to pass to the Slack SDK as `base_url`."""
        return f"{self.stage.url}/api/"

    @property
    def events_url(self) -> str | None:
        return self.deliveries.events_url

    @events_url.setter
    def events_url(self, url: str | None) -> None:
        self.deliveries.events_url = url

    @property
    def clock_url(self) -> str | None:
        return self.clock.url

    @clock_url.setter
    def clock_url(self, url: str | None) -> None:
        self.clock.url = url

    @cached_property
    def guide(self) -> Guide:
        """The demo's guided tour for new users."""
        return Guide(hands=self, clock=self.clock)

    async def start(self) -> None:
        """Start the HTTP server. Raise OSError if the port is in use."""
        await self.deliveries.start()
        self.clock.session = aiohttp.ClientSession()
        app = web.Application(client_max_size=MAX_BYTES)
        app.add_routes(
            [
                web.route("*", "/api/{method}", self._api),
                web.post("/respond/{team}/{name}", self._respond),
                web.post("/upload/{file}", partial(dispatch.take, self.stage)),
                web.get("/files/{file}/{name}", partial(dispatch.give, self.stage)),
                web.get("/link/", self.sockets.serve),
                *FrontendRoutes(self.stage, self.acts, self.forms, self.hub, self.clock).routes(),
                *TimelineRoutes(self.stage, self.player).routes(),
                *self.guide.routes(),
            ]
        )
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=1.0)
        await self._runner.setup()
        site = web.TCPSite(self._runner, self.host, self.port)
        await site.start()
        self.port = self._runner.addresses[0][1]
        self.stage.url = f"http://{self.host}:{self.port}"

    async def stop(self) -> None:
        """Stop the server and discard any pending deliveries."""
        self.hub.close()
        await self.player.close()
        await self.deliveries.stop()
        self.sockets.drop()
        if self._runner is not None:
            await self._runner.cleanup()
        if self.clock.session is not None:
            await self.clock.session.close()

    async def __aenter__(self) -> Self:
        await self.start()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.stop()

    async def _api(self, request: web.Request) -> web.StreamResponse:
        return await dispatch.serve(self.stage, request)

    async def _respond(self, request: web.Request) -> web.StreamResponse:
        return await dispatch.serve_response_url(self.stage, request)

    async def deliver(self, kind: str, payload: Json) -> Answer:
        """Deliver a payload, with any injected faults. `kind` is events_api, interactive or slash_commands."""
        return await self.deliveries.send(kind, payload)

    async def settled(self) -> None:
        """Wait until every pending event has been acknowledged or has run out of retries."""
        await self.deliveries.settled()
