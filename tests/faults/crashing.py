"""A harness for killing the bot while Slack's responses are in flight."""

import asyncio
from collections import Counter

import aiohttp
from aiohttp import web

from bot.demo.simulator import SlackSimulator
from bot.rules.facts.record import Choice
from bot.services.consequences import open_store
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage import tables as t
from storage.facts import Act
from tests.bench import SECRET
from tests.support.cluster import open_cluster
from tests.support.faults.bot_process import BotProcess
from tests.support.faults.slack_requests import pending, rows
from tests.support.simulated import list_posted
from tests.support.waiting import until


def posts(slack, since=0.0):
    """Count how often Slack accepted each outbox message as new. More than once is a duplicate."""
    return Counter(e.metadata["event_payload"]["parcel"] for e in list_posted(slack.ledger, since=since) if e.metadata)


class Crashing:
    """A simulated workspace, a bot in another process, and a proxy between them that can hold back Slack's responses."""

    def __init__(self, database_url):
        self.through = asyncio.Event()
        self.through.set()
        self.held, self.unasked = "chat.postMessage", ""
        """The API method whose responses are held back, and the one whose requests are held back."""
        self.url = database_url
        self.slack = SlackSimulator(signing_secret=SECRET)
        self.store = open_store(self.url)

    async def __aenter__(self):
        await self.slack.start()
        self.api_url = await self._start_proxy()
        await self.store.start()
        self.decision = await open_cluster(self.store, self.slack.world.team_id)
        return self

    async def _start_proxy(self):
        """Start the proxy and return its API URL. It holds back the chosen calls while `through` is not set."""
        self.session = aiohttp.ClientSession()

        async def call(request):
            method, raw = request.match_info["method"], await request.read()
            names = ("Authorization", "Content-Type")
            headers = {name: request.headers[name] for name in names if name in request.headers}
            if method == self.unasked and not self.through.is_set():
                await self.through.wait()
                if request.transport is None or request.transport.is_closing():
                    return web.Response()  # the caller was killed, so drop its request
            where = f"{self.slack.api_url}{method}?{request.query_string}"
            async with self.session.request(request.method, where, data=raw, headers=headers) as answer:
                body, status, kind = await answer.read(), answer.status, answer.content_type
            if method == self.held:
                await self.through.wait()
            return web.Response(body=body, status=status, content_type=kind)

        site = web.Application()
        site.router.add_route("*", "/api/{method}", call)
        self.runner = web.AppRunner(site, access_log=None, shutdown_timeout=1)
        await self.runner.setup()
        await web.TCPSite(self.runner, "127.0.0.1", 0).start()
        return f"http://127.0.0.1:{self.runner.addresses[0][1]}/api/"

    async def __aexit__(self, *_):
        self.through.set()
        await self.runner.cleanup()
        await self.session.close()
        await self.store.stop()
        await self.slack.stop()

    async def vote(self, person, choice=Choice.FOR):
        act = Act(team=self.slack.world.team_id, person=person, request=f"vote-{person}")
        return await self.store.run(cast_ballot, CastBallot(act=act, decision=self.decision, choice=choice))

    async def bot(self, offset=None, *, history=True):
        process = BotProcess(
            self.url, self.api_url, offset=offset, token=self.slack.world.app.bot_token, history=history
        )
        await asyncio.to_thread(process.start)
        return process

    async def settled(self):
        """Wait until the outbox has no pending messages."""

        async def settled():
            return not await pending(self.store)

        await until(settled, "the end of what is owed")

    async def reminders(self):
        """Return the recipient of each queued reminder, and how often Slack received each, both by outbox ID."""
        queued = await rows(self.store, t.Outbox, "id", "to", "key", kind="reminder")
        recipients = {row["id"]: row["to"] for row in queued if not row["key"].endswith(":opened")}
        return recipients, {
            message_id: times for message_id, times in posts(self.slack).items() if message_id in recipients
        }
