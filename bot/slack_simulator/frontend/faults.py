"""Bad days behind the bot: the desk asks it by URL what of its own can break, and to break it."""

from __future__ import annotations

from dataclasses import dataclass
from urllib.parse import urljoin

import aiohttp

from bot.slack_simulator.errors import DeskError, Json
from bot.slack_simulator.frontend.clock import Clock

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
