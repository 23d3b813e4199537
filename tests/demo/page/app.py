"""A minimal fake bot for the tests of the simulator's browser page."""

import asyncio
import json
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from urllib.parse import parse_qs

from aiohttp import web

from tests.support.browsers import TIMEOUT_SECONDS

BEGINS = datetime(2026, 11, 24, 12, tzinfo=UTC)
"""The time on the app's clock until it is moved, regardless of the real date and time."""
DAYS_TO = {"reminder": 2, "deadline": 3, "meeting": 10}


@dataclass
class App:
    """A fake bot that records deliveries, returns the responses that a test sets, and keeps a clock."""

    heard: list = field(default_factory=list)
    answers: dict = field(default_factory=dict)
    react: object = None
    woken: object = None
    shift: int = 0
    fault: str = ""
    days_to: dict = field(default_factory=lambda: dict(DAYS_TO))
    url: str = ""

    async def serve(self, request):
        raw = await request.text()
        payload = json.loads(raw) if request.content_type == "application/json" else parse_qs(raw)
        if "payload" in payload:
            payload = json.loads(payload["payload"][0])
        self.heard.append(payload)
        if self.react:
            await self.react(payload)
        answer = self.answers.get(payload.get("type"), "")
        return web.json_response(answer) if answer else web.Response()

    async def clock(self, request):
        if request.method == "POST":
            order = await request.json()
            if "to" in order:
                self.shift = (datetime.fromisoformat(order["to"]) - BEGINS).total_seconds()
            else:
                self.shift += order["seconds"] if "seconds" in order else 86400 * self.days_to[order["moment"]]
            if self.woken:
                await self.woken()
        coming = [
            {"id": name, "label": f"To the {name}", "at": (BEGINS + timedelta(days=days)).isoformat()}
            for name, days in self.days_to.items()
        ]
        now = BEGINS + timedelta(seconds=self.shift)
        offset = (now - datetime.now(UTC)).total_seconds()
        return web.json_response({"now": now.isoformat(), "offset_seconds": offset, "moments": coming})

    async def faults(self, request):
        if request.method == "POST":
            self.fault = (await request.json())["fault"]
        known = [{"id": "silent", "label": "The database doesn’t respond", "hint": "People have to wait."}]
        return web.json_response({"faults": known, "fault": self.fault})

    async def taps(self, count):
        """Wait for exactly `count` button clicks and return their payloads."""
        loop = asyncio.get_running_loop()
        end = loop.time() + TIMEOUT_SECONDS
        while loop.time() < end:
            if len(self.of("block_actions")) >= count:
                break
            await asyncio.sleep(0.01)
        assert len(self.of("block_actions")) == count
        return self.of("block_actions")

    def of(self, kind):
        """Return the received payloads of this type."""
        return [payload for payload in self.heard if payload.get("type") == kind]
