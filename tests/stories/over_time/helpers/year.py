import asyncio

import aiohttp

TIMEOUT_SECONDS = 1800.0


async def played(workspace, days):
    """The run, begun and followed by the desk's own door; then every line of what went out."""
    async with aiohttp.ClientSession(base_url=workspace.slack.url) as context:

        async def ask(path, order=None):
            called = context.get(path) if order is None else context.post(path, json=order)
            async with called as answer:
                return await answer.json()

        assert (await ask("/desk/play", {"do": "play", "days": days, "step": "day"}))["ok"]
        async with asyncio.timeout(TIMEOUT_SECONDS):
            while (run := (await ask("/desk/play"))["play"])["state"] == "playing":  # noqa: ASYNC110  asked as the page may
                await asyncio.sleep(0.2)
        assert (run["state"], run["trouble"]) == ("done", "")
        assert run["now"] >= run["until"]
        return [line for line in (await ask("/desk/timeline"))["lines"] if line["what"] == "message"]
