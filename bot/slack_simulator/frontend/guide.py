"""The first steps in a rehearsal: what to do next, and a hand where others would have to act."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from aiohttp import web

from bot.slack_simulator.errors import DeskError, Json
from bot.slack_simulator.frontend.clock import Clock
from bot.slack_simulator.frontend.hands import Hands
from bot.slack_simulator.frontend.routes import answering, body
from bot.slack_simulator.workspace.state import Message


@dataclass(frozen=True, slots=True)
class Step:
    """`words` say what to do, as `who` in `place`; it is done once somebody reads what `until` says.

    `until` is {user, place, says}: a pattern in a message. A `button` of the guide does the `deeds` of others.
    """

    words: str
    who: str
    place: str
    until: Mapping[str, str] | None = None
    button: str = ""
    deeds: Sequence[Mapping[str, Any]] = ()


@dataclass(slots=True)
class Guide:
    """Where somebody new stands. Steps are never gone back to, also where a message changed since."""

    hands: Hands
    clock: Clock
    steps: tuple[Step, ...] = ()
    reached: int = 0
    begin_anew: Callable[[], None] | None = None
    """Ends this rehearsal and begins another in its place, where that can be done."""

    def routes(self) -> list[web.RouteDef]:
        return [
            web.get("/desk/guide", answering(self.look)),
            web.post("/desk/guide", answering(self.act)),
        ]

    async def look(self, _request: web.Request) -> Json:
        """The step that comes next; none where nobody is guided."""
        while self.reached < len(self.steps) and self._done(self.steps[self.reached]):
            self.reached += 1
        if not self.steps:
            return {"guide": None}
        last = min(self.reached, len(self.steps) - 1)
        step = self.steps[last]
        place = self.hands.dm_channel(step.who) if step.place == "messages" else step.place
        told = {"number": last + 1, "of": len(self.steps), "words": step.words, "button": step.button}
        return {"guide": {**told, "who": step.who, "place": place, "again": self.begin_anew is not None}}

    async def act(self, request: web.Request) -> Json:
        """Do what the step's button says, or (`do`: again) begin the rehearsal anew. Raises DeskError."""
        order = await body(request)
        if order.get("do") == "again":
            if self.begin_anew is None:
                raise DeskError("no_anew", "Stop the demo and start it again.")
            self.begin_anew()
            return {}
        step = self.steps[min(self.reached, len(self.steps) - 1)]
        for deed in step.deeds:
            await self._do(deed)
        return await self.look(request)

    def _done(self, step: Step) -> bool:
        if step.until is None:
            return False
        user = step.until["user"]
        place = self.hands.dm_channel(user) if step.until["place"] == "messages" else step.until["place"]
        channel = self.hands.acts.channel(user, place)
        return any(re.search(step.until["says"], message.text) for message in channel.messages.values())

    async def _do(self, deed: Mapping[str, Any]) -> None:
        """One deed: the clock goes to a `moment`, or each of `by` presses a button, types a command, fills a form."""
        if "moment" in deed:
            clock = await self.clock.read()
            ahead = [one for one in (clock or {}).get("moments", ()) if re.search(deed["moment"], one["label"])]
            if not ahead:
                raise DeskError("no_moment", "That time has already passed.")
            await self.clock.move({"moment": ahead[0]["id"], "settle": True})
            return
        for user in deed["by"]:
            if "press" in deed:
                message = self._message(user, deed)
                await self.hands.press(user, deed["place"], message.ts, deed["press"])
            elif "command" in deed:
                await self.hands.command(user, deed["place"], deed["command"])
            elif "tap" in deed:
                await self.hands.press_view(user, deed["tap"])
            else:
                await self.hands.submit(user, dict(deed["fills"]))

    def _message(self, user: str, deed: Mapping[str, Any]) -> Message:
        channel = self.hands.acts.channel(user, deed["place"])
        found = [one for one in channel.messages.values() if re.search(deed["on"], one.text)]
        if not found:
            raise DeskError("message_not_found", "That message is gone.")
        return found[-1]


def read_steps(told: Sequence[Mapping[str, Any]]) -> tuple[Step, ...]:
    """The steps as a story's file has them."""
    return tuple(Step(**one) for one in told)
