"""HTTP endpoint that reads and moves the demo's clock. A live installation does not have it."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Protocol

from aiohttp import web

from bot.clock import Clock
from bot.services.read_models.register import MomentsQuery, moments
from storage.database.failures import NotStoredError
from storage.facts import Act
from storage.store import Store

PATH = "/rehearsal/clock"
SETTLE_SECONDS = 20.0
"""The longest that one request waits for due work to finish. The client can send another to keep waiting."""
POLL_SECONDS = 0.01
EMPTY_POLLS_NEEDED = 2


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
        return [web.get(PATH, self.look), web.post(PATH, self.move)]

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
