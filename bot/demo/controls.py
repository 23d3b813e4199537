"""HTTP endpoints that move the demo's clock and inject faults. A live installation does not have them."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Protocol

from aiohttp import web

from bot.runtime.clock import Clock
from bot.services.briefs.register import MomentsQuery, moments
from storage.database.failures import NotStoredError
from storage.database.faults import FaultSwitch
from storage.facts import Act
from storage.store import Store

CLOCK_PATH = "/rehearsal/clock"
SETTLE_SECONDS = 20.0
"""The longest that one request waits for due work to finish. The client can send another to keep waiting."""
POLL_SECONDS = 0.01
EMPTY_POLLS_NEEDED = 2

FAULTS_PATH = "/rehearsal/faults"
WORDS = {
    "only_reads": (
        "The database is read-only",
        "After a failover, Quorate is still connected to the old server. Nothing can be recorded.",
    ),
    "silent": ("The database doesn’t respond", "People wait, then hear that nothing was recorded."),
    "away": ("The database is down", "Connections are lost. When you choose another option, a new server takes over."),
    "clock_ahead": ("The host's clock is two minutes ahead", "Nothing is sent twice or late."),
    "clock_back": (
        "The host's clock went back an hour",
        "Messages continue. Deadlines wait until the clock catches up.",
    ),
}


class Carrier(Protocol):
    """The outbox worker's progress: how many messages it has picked up, and whether any is being sent."""

    @property
    def carried(self) -> int: ...

    @property
    def under_way(self) -> bool: ...


@dataclass(frozen=True, slots=True)
class ClockRoutes:
    """Routes for the demo's clock.

    `GET` returns the time and the upcoming moments worth jumping to. `POST` with `seconds`, `to` or `moment` moves the
    clock and runs the jobs that have become due. With `settle: true`, the response also waits until all due work is
    done and its messages are sent, and `settled` says whether that happened in time.
    """

    clock: Clock
    store: Store
    sweep: Callable[[], Awaitable[None]]
    carrier: Carrier

    def routes(self) -> list[web.RouteDef]:
        return [web.get(CLOCK_PATH, self.look), web.post(CLOCK_PATH, self.move)]

    async def look(self, _request: web.Request) -> web.Response:
        """Return the demo's current time and upcoming moments as JSON."""
        return web.json_response(await self._describe_clock())

    async def move(self, request: web.Request) -> web.Response:
        payload = await request.json()
        try:
            await self._move_clock(payload)
        except (KeyError, TypeError, ValueError) as error:
            return web.json_response({"error": f"The clock was not moved: {error}"}, status=400)
        with suppress(NotStoredError):  # The clock also moves during a simulated fault.
            await self.store.save_demo_offset()
        if payload.get("settle"):
            return web.json_response({"settled": await self._run_until_idle(), **await self._describe_clock()})
        await self.sweep()
        return web.json_response(await self._describe_clock())

    async def _move_clock(self, payload: dict[str, Any]) -> None:
        """Move the clock. Raises `KeyError`, `TypeError` or `ValueError` if the payload is invalid."""
        if "seconds" in payload:
            self.clock.advance(timedelta(seconds=int(payload["seconds"])))
            return
        target = (
            payload.get("to")
            or {moment["id"]: moment["at"] for moment in (await self._describe_clock())["moments"]}[payload["moment"]]
        )
        self.clock.move_to(datetime.fromisoformat(target))

    async def _describe_clock(self) -> dict[str, Any]:
        teams = {body.team for body in await self.store.bodies()}
        acts = [Act(team=team, person="", request="", via="clock") for team in sorted(teams)]
        upcoming = [moment for act in acts for moment in await self.store.read(moments, MomentsQuery(act=act))]
        now = self.clock.now()
        due_times = [
            at for at in (await self.store.next_message_at(now), await self.store.next_check_at(now)) if at is not None
        ]
        return {
            "now": self.clock.now().isoformat(),
            "offset_seconds": self.clock.offset.total_seconds(),
            "moments": [{"id": moment.id, "label": moment.label, "at": moment.at.isoformat()} for moment in upcoming],
            "next": min(due_times).isoformat() if due_times else None,
        }

    async def _run_until_idle(self) -> bool:
        """Run the jobs and send their messages until a run produces no more. Return False on timeout."""
        loop = asyncio.get_running_loop()
        deadline = loop.time() + SETTLE_SECONDS
        while loop.time() < deadline:
            before = self.carrier.carried
            await self.sweep()
            self.store.wake()
            await self._wait_for_empty_outbox(deadline)
            if self.carrier.carried == before:
                return True
        return False

    async def _wait_for_empty_outbox(self, deadline: float) -> None:
        """Wait until the outbox is empty on two polls in a row, because one poll can miss a message just picked up."""
        loop = asyncio.get_running_loop()
        empty_polls = 0
        while empty_polls < EMPTY_POLLS_NEEDED and loop.time() < deadline:
            empty_polls = 0 if await self._has_unsent_messages() else empty_polls + 1
            await asyncio.sleep(POLL_SECONDS)

    async def _has_unsent_messages(self) -> bool:
        return self.carrier.under_way or (await self.store.backlog(self.clock.now()))[0] > 0


@dataclass(frozen=True, slots=True)
class FaultRoutes:
    """Routes for fault injection.

    `GET` lists the faults and the active one. `POST` with `fault` makes it the only active one, and "" clears it.
    """

    breaking: FaultSwitch
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    def routes(self) -> list[web.RouteDef]:
        return [web.get(FAULTS_PATH, self.look), web.post(FAULTS_PATH, self.choose)]

    async def look(self, _request: web.Request) -> web.Response:
        known = [{"id": id_, "label": label, "hint": hint} for id_, (label, hint) in WORDS.items()]
        return web.json_response({"faults": known, "fault": self.breaking.fault})

    async def choose(self, request: web.Request) -> web.Response:
        fault = str((await request.json()).get("fault", ""))
        if fault and fault not in WORDS:
            return web.json_response({"error": f"fault is one of {', '.join(WORDS)}, not {fault!r}"}, status=400)
        async with self._lock:
            await self.breaking.choose(fault)
        return await self.look(request)


def create_fault_routes(store: Store) -> FaultRoutes:
    """Create the routes that inject faults into this store's database."""
    return FaultRoutes(FaultSwitch(store._engine))  # noqa: SLF001  # only the demo may reach the engine
