"""The running app's jobs close votes one at a time, and know when Slack is lost."""

import asyncio
import time
from contextlib import asynccontextmanager
from datetime import timedelta

import aiohttp
import pytest
from structlog.testing import capture_logs

from bot.app import Quorate
from bot.cli.doctor.workspace import look_at_slack
from bot.demo.simulator import SlackSimulator
from bot.jobs import periodic
from bot.runtime import manifests
from bot.runtime.settings import Settings
from storage.facts import Act
from tests.support.cluster import open_cluster
from tests.support.databases import new_database
from tests.support.services.world import Query
from tests.support.simulated import revoke_tokens, uninstall_app
from tests.support.storage.looking import list_open_decisions
from tests.support.waiting import TIMEOUT_SECONDS, until

CLOSING, SWEEP = "close-due-votes", "reminders-and-ratification-prompts"


@asynccontextmanager
async def serve(tmp_path, database="sqlite"):
    """Yield the simulator, and an app in Socket Mode whose jobs run only when the test says."""
    slack = SlackSimulator(manifest=manifests.SOURCE)
    await slack.start()
    settings = Settings(
        slack_bot_token=slack.world.app.bot_token, slack_app_token=slack.world.app.app_token, quorate_port=0,
        slack_api_url=slack.api_url, database_url=new_database(database, tmp_path), quorate_sweep_seconds=60,
    )  # fmt: skip
    app = Quorate(settings)
    try:
        await app.start()
        await app._scheduler.stop(TIMEOUT_SECONDS)
        app._socket.check_seconds = 0.02
        yield slack, app
    finally:
        await app.stop()
        await slack.stop()


async def run_job(app, name):
    await next(job for job in app._scheduler._jobs if job.name == name).run()


async def start_vote(slack, app):
    await open_cluster(app.store, slack.world.team_id)
    (decision,) = await list_open_decisions(app.store)
    return decision


async def get_health(app):
    async with aiohttp.ClientSession(app.url) as session:
        return [(await session.get(path)).status for path in ("/healthz", "/readyz")]


def count_refused_tokens(app):
    return app.metrics.registry.get_sample_value("quorate_slack_tokens_refused")


@pytest.mark.parametrize(
    ("database", "seconds"), [("sqlite", 0.1), pytest.param("postgresql", 2.5, marks=pytest.mark.long)]
)
async def test_two_jobs_never_wait_for_the_same_vote(tmp_path, monkeypatch, database, seconds):
    """PostgreSQL gives up on a lock after two seconds."""
    attempts, close_due = [], periodic.close_due

    def close_slowly(tx, command):
        attempts.append(command.decision)
        closed = close_due(tx, command)
        time.sleep(seconds)
        return closed

    monkeypatch.setattr(periodic, "close_due", close_slowly)
    async with serve(tmp_path, database) as (slack, app):
        decision = await start_vote(slack, app)
        app.clock.move_to(decision.closes_at + timedelta(seconds=1))
        with capture_logs() as lines:
            await asyncio.gather(run_job(app, CLOSING), run_job(app, SWEEP))
        assert [line for line in lines if line["event"] == "sweep"] == []
        assert attempts == [decision.id]


async def test_a_long_sweep_does_not_delay_a_deadline(tmp_path, monkeypatch):
    is_checking, may_finish = asyncio.Event(), asyncio.Event()

    async def check_slowly(*_):
        is_checking.set()
        await may_finish.wait()

    monkeypatch.setattr(periodic, "_check_body", check_slowly)
    async with serve(tmp_path) as (slack, app), asyncio.timeout(TIMEOUT_SECONDS):
        decision = await start_vote(slack, app)
        sweeping = asyncio.create_task(app.sweep())
        await is_checking.wait()
        app.clock.move_to(decision.closes_at + timedelta(seconds=1))
        await run_job(app, CLOSING)
        assert not await list_open_decisions(app.store)
        may_finish.set()
        await sweeping


@pytest.mark.parametrize("job", [CLOSING, SWEEP])
async def test_a_vote_that_closes_with_no_connection_has_downtime(tmp_path, job):
    async with serve(tmp_path) as (slack, app):
        decision = await start_vote(slack, app)
        slack.weather.add(kind="error", method="apps.connections.open", code="token_revoked")
        await slack.sockets.disconnect("link_disabled")
        await until(lambda: count_refused_tokens(app) == 1, "the app-level token to be refused")

        async def is_alive_but_not_ready():
            return await get_health(app) == [200, 503]

        await until(is_alive_but_not_ready, "the connection to close")
        app.clock.move_to(decision.closes_at - timedelta(minutes=8))
        start = decision.closes_at - timedelta(minutes=8) - app.clock.offset
        for minutes, name in ((0, "heartbeat"), (3, "heartbeat"), (6, "heartbeat"), (9, job)):
            app.store._engine.clock = lambda _link, minutes=minutes: start + timedelta(minutes=minutes)
            await run_job(app, name)
        query = Query(act=Act(team=decision.team, person="", request="", via="test"))
        closed = await app.store.read(lambda tx, _: tx.decision(decision.id), query)
        assert (closed.closed_at, closed.downtime_seconds) == (decision.closes_at, 8 * 60)


async def test_a_revoked_token_shows_in_the_metrics_and_the_doctor_but_not_the_health_routes(tmp_path):
    async with serve(tmp_path) as (slack, app):
        await until(lambda: slack.ledger.find("users.list"), "the app to be idle")
        assert count_refused_tokens(app) == 0
        uninstall_app(slack)
        await until(lambda: count_refused_tokens(app) == 1, "the bot token to be refused")
        assert await get_health(app) == [200, 200]
        revoke_tokens(slack)
        assert [remark.said for remark in await look_at_slack(app.settings, []) if remark.mend] == [
            "Slack refuses SLACK_BOT_TOKEN: token_revoked.",
            "Slack refused a Socket Mode connection for SLACK_APP_TOKEN: token_revoked.",
        ]
        revoke_tokens(slack, None)
        await app.client.apps_connections_open(app_token=slack.world.app.app_token)
        assert count_refused_tokens(app) == 1, "one token says nothing about another"
        await app.client.auth_test()
        assert count_refused_tokens(app) == 0
