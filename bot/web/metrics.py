"""Prometheus metrics for latency, backlog and refusals. They never contain a name, a title or a vote.

Label values are bounded. A value that does not look like a clause or a code, or that would exceed the limit on distinct
values, is counted as "other".
"""

import asyncio
import math
import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import datetime

import structlog
from aiohttp import web
from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram
from prometheus_client.exposition import CONTENT_TYPE_LATEST, generate_latest

from bot.rules.facts.findings import Refusal
from bot.runtime.clock import Clock
from storage.store import Store

log = structlog.get_logger(__name__)

OTHER, NONE = "other", "none"
MAX_CLAUSES, MAX_CODES = 200, 400
DATABASE_SECONDS = 2.0
_CLAUSE = re.compile(r"[0-9]{1,3}(\.[0-9]{1,3}){0,5}(\([a-z0-9]{1,3}\)){0,3}")
_CODE = re.compile(r"[a-z][a-z0-9_-]{1,47}")
_ACK_BUCKETS = (0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 3.0, 5.0)
"""In seconds. Slack shows the user an error after three."""
_SWEEP_BUCKETS = (0.01, 0.05, 0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 15.0, 60.0)


@dataclass(slots=True)
class Bounded:
    """Limits a label to at most `most` distinct values, each of which must match `shape`."""

    shape: re.Pattern[str]
    most: int
    _seen: set[str] = field(default_factory=set)

    def __call__(self, word: str) -> str:
        """Return `word` if it is allowed as a label value, or "other" if not."""
        if word not in self._seen:
            if len(self._seen) >= self.most or not self.shape.fullmatch(word):
                return OTHER
            self._seen.add(word)
        return word


class Metrics:
    """The metrics of one running process. `page` renders them for Prometheus."""

    def __init__(self) -> None:
        self.registry = CollectorRegistry()
        ack_help = "Time to store and acknowledge a request from Slack."
        ack_duration = Histogram(
            "quorate_acknowledgement_seconds",
            ack_help,
            ["transport", "outcome"],
            buckets=_ACK_BUCKETS,
            registry=self.registry,
        )
        self._observe_ack = {
            (transport, outcome): ack_duration.labels(transport, outcome).observe
            for transport in ("http", "socket")
            for outcome in ("taken", "failed")
        }
        self._refusals = self._counter("refusals", "Refused actions, by clause and code.", "clause", "code")
        self._errors = self._counter("slack_errors", "Failed Slack calls, by method and code.", "method", "code")
        sweep_help = "Duration of one run of the reminder job."
        self._sweep_duration = Histogram(
            "quorate_sweep_seconds", sweep_help, buckets=_SWEEP_BUCKETS, registry=self.registry
        )
        self._last_sweep = self._gauge("sweep_finished_timestamp_seconds", "When the reminder job last finished.")
        self._deadline_lag = self._gauge("sweep_lag_seconds", "How long the most overdue vote has waited to close.")
        self._overdue = self._gauge("deadlines_overdue", "Votes that are past their deadline and not yet closed.")
        self._outbox_depth = self._gauge("outbox_messages", "Messages that are due and not yet sent.")
        self._outbox_age = self._gauge("outbox_oldest_seconds", "How long the oldest due message has waited.")
        self._backup_age = self._gauge("backup_age_seconds", "How old the last backup is. Infinite if there is none.")
        self._database_up = self._gauge("database_up", "1 if the database answered this scrape, otherwise 0.")
        self._refused_tokens = self._gauge("slack_tokens_refused", "Tokens that Slack refuses, such as revoked ones.")
        self._clauses = Bounded(_CLAUSE, MAX_CLAUSES)
        self._codes = Bounded(_CODE, MAX_CODES)
        self._slack_codes = Bounded(_CODE, MAX_CODES)

    def _counter(self, name: str, description: str, *labels: str) -> Counter:
        return Counter(f"quorate_{name}", description, labels, registry=self.registry)

    def _gauge(self, name: str, description: str) -> Gauge:
        return Gauge(f"quorate_{name}", description, registry=self.registry)

    def acknowledged(self, transport: str, seconds: float, *, taken: bool) -> None:
        """Record how long a request from Slack took to acknowledge. `transport` is "http" or "socket"."""
        self._observe_ack[transport, "taken" if taken else "failed"](seconds)

    def answered(self, answer: object) -> None:
        """Count a service's result by clause and code if it is a refusal. Other results are ignored."""
        if isinstance(answer, Refusal):
            clause = answer.finding.clause
            self._refusals.labels(self._clauses(clause) if clause else NONE, self._codes(answer.finding.code)).inc()

    def slack_failed(self, method: str, code: str) -> None:
        """Count a failed Slack API call. Only `code` needs bounding, because Quorate chooses `method`."""
        self._errors.labels(method, self._slack_codes(code)).inc()

    def watch_tokens(self, count_refused: Callable[[], int]) -> None:
        """Call `count_refused` at each scrape, for the number of tokens that Slack refuses."""
        self._refused_tokens.set_function(count_refused)

    def swept(self, seconds: float, now: datetime) -> None:
        """Record the duration and end time of a run of the periodic jobs."""
        self._sweep_duration.observe(seconds)
        self._last_sweep.set(now.timestamp())

    async def page(self, store: Store, clock: Clock) -> bytes:
        """Render all metrics, with fresh figures from the database. If it fails, `quorate_database_up` is 0."""
        try:
            await asyncio.wait_for(self._update_database_gauges(store, clock.now()), DATABASE_SECONDS)
        except Exception as error:  # noqa: BLE001  the other metrics are still valid
            log.warning("no figures from the database", trouble=type(error).__name__)
            self._database_up.set(0)
        return generate_latest(self.registry)

    async def _update_database_gauges(self, store: Store, now: datetime) -> None:
        for (count, since), count_gauge, age_gauge in (
            (await store.backlog(now), self._outbox_depth, self._outbox_age),
            (await store.overdue(now), self._overdue, self._deadline_lag),
        ):
            count_gauge.set(count)
            age_gauge.set((now - since).total_seconds() if since else 0)
        taken_at = await store.last_backup_at()
        self._backup_age.set((now - taken_at).total_seconds() if taken_at else math.inf)
        self._database_up.set(1)


def build_metrics_app(page: Callable[[], Awaitable[bytes]]) -> web.Application:
    """Build a separate web application for `/metrics`, so that the site that Slack reaches never serves it."""

    async def handle_metrics(_request: web.Request) -> web.Response:
        return web.Response(body=await page(), headers={"Content-Type": CONTENT_TYPE_LATEST})

    app = web.Application()
    app.router.add_get("/metrics", handle_metrics)
    return app
