"""Messages go soon after an outage ends, however long it lasted."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import aiohttp
import pytest

from bot.delivery.retries import RetryPolicy
from bot.runtime.clock import Clock


@pytest.mark.parametrize(
    ("attempts", "are_others_sent", "seconds"),
    [(19, False, 60), (20, False, 60), (500, False, 60), (19, True, 60), (20, True, 600), (21, True, 600)],
)
async def test_retries_slow_down_only_while_other_messages_get_through(attempts, are_others_sent, seconds):
    store, clock = AsyncMock(), Clock()
    policy = RetryPolicy(store, clock)
    request = SimpleNamespace(team="T1", kind="reminder", to="U0GP", body="B1", decision="D1", attempts=attempts)
    if are_others_sent:
        policy.record_success()
    before = clock.now()
    await policy.handle_no_response(request, aiohttp.ServerDisconnectedError(), 0.0)
    retry_at = store.postpone.await_args.args[1]
    assert (retry_at - before).total_seconds() >= seconds
    assert (retry_at - clock.now()).total_seconds() <= seconds * 1.25
