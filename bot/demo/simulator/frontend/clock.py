"""Read and move the bot's clock, wait for its scheduled work, and push the changes to open browser pages."""

import asyncio
import json
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import aiohttp
from aiohttp import web

from bot.demo.simulator.errors import Json, SimulatedUserError
from bot.demo.simulator.workspace.world import World

QUEUE = 1000
HEARTBEAT_SECONDS = 15.0

SECONDS = 60.0
LOOK_SECONDS = 2.0

STEPS = {"hour": timedelta(hours=1), "day": timedelta(days=1)}
DAY_BEGINS = timedelta(hours=9)
"""The time of day (UTC) at which a one-day step ends, so that each day has a stop in waking hours."""
MAX_DAYS = 1500
MAX_ROUNDS = 20
SOONEST = timedelta(seconds=1)
TAKEN_SECONDS = 5.0


@dataclass(slots=True)
class Hub:
    """Holds a queue of pending changes for each open page, by user."""

    world: World
    watchers: dict[str, set[asyncio.Queue[Json | None]]] = field(default_factory=dict)

    def tell(self, change: Json, audience: Iterable[str] | None) -> None:
        """Queue a change for the audience's open pages. An audience of None means everyone who may see it."""
        if not self.watchers:
            return
        for user in list(self.watchers) if audience is None else audience:
            if user not in self.watchers:
                continue
            if audience is None and not self._is_visible_to(user, change):
                continue
            for queue in self.watchers[user]:
                if queue.full():
                    queue.get_nowait()
                queue.put_nowait(change)

    def _is_visible_to(self, user: str, change: Json) -> bool:
        channel = self.world.channels.get(str(change.get("channel", "")))
        return channel is None or change["type"] == "conversation" or self.world.sees(user, channel)

    def notice(self, user: str, words: str) -> None:
        """Show a brief notice on one user's pages."""
        self.tell({"type": "notice", "text": words}, (user,))

    async def stream(self, request: web.Request, user: str) -> web.StreamResponse:
        """Stream server-sent events to one page until it is closed or the simulator stops."""
        response = web.StreamResponse(headers={"Content-Type": "text/event-stream", "Cache-Control": "no-store"})
        queue: asyncio.Queue[Json | None] = asyncio.Queue(QUEUE)
        self.watchers.setdefault(user, set()).add(queue)
        try:
            await response.prepare(request)
            await response.write(b": here\n\n")
            while True:
                try:
                    async with asyncio.timeout(HEARTBEAT_SECONDS):
                        change = await queue.get()
                except TimeoutError:
                    await response.write(b": still here\n\n")
                    continue
                if change is None:
                    break
                await response.write(f"data: {json.dumps(change)}\n\n".encode())
        except ConnectionError:
            pass  # the page was closed
        finally:
            self.watchers[user].discard(queue)
            if not self.watchers[user]:
                del self.watchers[user]
        return response

    def close(self) -> None:
        """End every stream."""
        for queues in self.watchers.values():
            for queue in queues:
                if queue.full():
                    queue.get_nowait()
                queue.put_nowait(None)


@dataclass(slots=True)
class Clock:
    """A client for the bot's clock endpoint at `url`. Without a URL the clock cannot be read or moved."""

    hub: Hub
    url: str | None = None
    session: aiohttp.ClientSession | None = None
    moments: dict[str, str] = field(default_factory=dict)

    async def read(self) -> Json | None:
        """Return the state of the bot's clock, or None if it cannot be reached."""
        if self.url is None or self.session is None:
            return None
        try:
            async with self.session.get(self.url, timeout=aiohttp.ClientTimeout(total=LOOK_SECONDS)) as response:
                return self._sync(await response.json())
        except aiohttp.ClientError, TimeoutError, ValueError:
            return None

    async def move(self, order: Json, *, tell: bool = True) -> Json:
        """Move the bot's clock and return its new state, notifying open pages if `tell` is set.

        Raise SimulatedUserError if the bot cannot be reached or refuses.
        """
        if self.url is None or self.session is None:
            raise SimulatedUserError("no_clock", "This bot has no clock that can be moved.")
        world = self.hub.world
        before, world.offset = world.offset, self._predict_offset(order)
        try:
            timeout = aiohttp.ClientTimeout(total=SECONDS)
            async with self.session.post(self.url, json=order, timeout=timeout) as response:
                answer = await response.json()
        except (aiohttp.ClientError, TimeoutError, ValueError) as error:
            world.offset = before
            raise SimulatedUserError("no_clock", "Quorate isn’t responding. Check that it’s running.") from error
        if response.status >= 400 or "now" not in answer:  # noqa: PLR2004  # HTTP's line between yes and no
            world.offset = before
            message = answer.get("message") or answer.get("error") or "The clock was not moved."
            raise SimulatedUserError("clock_refused", str(message))
        clock = self._sync(answer)
        if tell:
            self.hub.tell({"type": "clock", **clock}, None)
        return clock

    def _predict_offset(self, order: Json) -> float:
        """Predict the clock's offset after the move, so that messages posted during it get the new time."""
        world = self.hub.world
        seconds, moment = order.get("seconds"), order.get("to") or self.moments.get(str(order.get("moment")))
        if isinstance(seconds, (int, float)):
            return world.offset + seconds
        try:
            goal = datetime.fromisoformat(str(moment))
        except ValueError:
            return world.offset
        return goal.timestamp() - world.clock() if goal.tzinfo else world.offset

    def _sync(self, answer: Json) -> Json:
        """Copy the offset and named moments from the bot's response, so that Slack's time follows the bot's."""
        self.moments = {str(moment.get("id")): str(moment.get("at")) for moment in answer.get("moments") or ()}
        offset = answer.get("offset_seconds", 0)
        self.hub.world.offset = float(offset) if isinstance(offset, (int, float)) else 0.0
        return answer


@dataclass(slots=True)
class Player:
    """Runs the clock forward, one run at a time. `settled` waits until the app has received every event.

    Between steps, the clock also stops at each time that the app reports (`moments` and `next`), so nothing is skipped.
    At each stop the app is asked to `settle`: to run the jobs that are due and send their messages.
    """

    clock: Clock
    settled: Callable[[], Awaitable[None]]
    state: str = "idle"
    begun: datetime | None = None
    now: datetime | None = None
    until: datetime | None = None
    stops: int = 0
    trouble: str = ""
    _going: asyncio.Event = field(default_factory=asyncio.Event)
    _task: asyncio.Task[None] | None = None
    tell_seconds: float = 0.25
    """The minimum interval between progress updates to open pages."""
    _told: float = 0.0

    def as_json(self) -> Json:
        """Return the run's progress, any error, and its state: idle, playing, paused, stopped, done or failed."""
        moments = {"begun": self.begun, "now": self.now, "until": self.until}
        times = {name: at.isoformat() if at else None for name, at in moments.items()}
        return {"state": self.state, **times, "stops": self.stops, "trouble": self.trouble}

    @property
    def running(self) -> bool:
        return self._task is not None and not self._task.done()

    async def play(self, days: Any, step: Any) -> Json:
        """Start running the clock for `days` days, or resume a paused run. May raise SimulatedUserError."""
        if self.running and self.state == "paused":
            self.state = "playing"
            self._going.set()
            return self._publish()
        if self.running:
            raise SimulatedUserError("already_playing", "The clock is running already.")
        if not isinstance(days, int) or isinstance(days, bool) or not 0 < days <= MAX_DAYS:
            raise SimulatedUserError("invalid_days", f"A run has from 1 to {MAX_DAYS} days.")
        if step not in STEPS:
            raise SimulatedUserError("invalid_step", f"A step is one of: {', '.join(STEPS)}.")
        reading = await self.clock.read()
        if reading is None:
            raise SimulatedUserError("no_clock", "This bot has no clock that can be moved.")
        self.begun = self.now = _read_now(reading)
        self.until = self.now + timedelta(days=days)
        self.state, self.stops, self.trouble = "playing", 0, ""
        self._going.set()
        self._task = asyncio.create_task(self._run(reading, STEPS[step]))
        return self._publish()

    def pause(self) -> Json:
        """Pause the run after the current stop. Raise SimulatedUserError if nothing is running."""
        self._require_running()
        self.state = "paused"
        self._going.clear()
        return self._publish()

    def stop(self) -> Json:
        """End the run after the current stop. Raise SimulatedUserError if nothing is running."""
        self._require_running()
        self.state = "stopped"
        self._going.set()
        return self._publish()

    async def close(self) -> None:
        """Cancel any run when the simulator shuts down."""
        if self._task is not None:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)

    def _require_running(self) -> None:
        if not self.running:
            raise SimulatedUserError("not_playing", "The clock is not running.")

    async def _run(self, reading: Json, step: timedelta) -> None:
        try:
            reading = await self._advance(None)
            while await self._may_go_on() and self.now is not None and self.until is not None and self.now < self.until:
                reading = await self._advance(min(self.until, _next_stop(reading, self.now, step)))
                self.now = max(self.now, _read_now(reading))
                self.stops += 1
                self._publish(lightly=True)
            if self.state == "playing":
                self.state = "done"
        except SimulatedUserError as error:
            self.state, self.trouble = "failed", error.message
        self.clock.hub.tell({"type": "clock", **reading}, None)
        self._publish()

    async def _may_go_on(self) -> bool:
        await self._going.wait()
        return self.state == "playing"

    async def _advance(self, to: datetime | None) -> Json:
        """Move the clock to `to`, and wait until the app has finished the work that became due.

        If the clock is already past that time, continue from where it is. May raise SimulatedUserError.
        """
        stay: Json = {"seconds": 0, "settle": True}
        order: Json = {"to": to.isoformat(), "settle": True} if to else stay
        for _ in range(MAX_ROUNDS):
            try:
                reading = await self.clock.move(order, tell=False)
            except SimulatedUserError as error:
                if error.code != "clock_refused" or order is stay:
                    raise
                order = stay
                continue
            await self._wait_for_events()
            if reading.get("settled", True):
                return reading
            order = stay
        raise SimulatedUserError("not_settled", "Quorate is still sending messages.")

    async def _wait_for_events(self) -> None:
        """Wait a limited time for pending events to be delivered. Rejected events go on being retried."""
        waiting = asyncio.ensure_future(self.settled())
        await asyncio.wait({waiting}, timeout=TAKEN_SECONDS)

    def _publish(self, *, lightly: bool = False) -> Json:
        """Send the run's state to all pages and return it. If `lightly` is set, throttle the updates."""
        state = self.as_json()
        time = asyncio.get_running_loop().time()
        if not lightly or time - self._told >= self.tell_seconds:
            self._told = time
            self.clock.hub.tell({"type": "play", **state}, None)
        return state


def _next_stop(reading: Json, now: datetime, step: timedelta) -> datetime:
    """Return the end of the current step, or an earlier time that the app has reported."""
    begins = DAY_BEGINS if step >= timedelta(days=1) else timedelta(0)
    zero = datetime(2000, 1, 1, tzinfo=UTC) + begins
    stop = zero + ((now - zero) // step + 1) * step
    named = [moment.get("at") for moment in reading.get("moments") or ()] + [reading.get("next")]
    ahead = [at for at in map(_parse_time, named) if at is not None and at > now]
    return max(min([stop, *ahead]), now + SOONEST)


def _read_now(reading: Json) -> datetime:
    """Return the current time from a reading of the app's clock. Raise SimulatedUserError if it has none."""
    now = _parse_time(reading.get("now"))
    if now is None:
        raise SimulatedUserError("no_clock", "Quorate didn’t report the time.")
    return now


def _parse_time(value: object) -> datetime | None:
    try:
        at = datetime.fromisoformat(str(value))
    except ValueError:
        return None
    return at if at.tzinfo else None
