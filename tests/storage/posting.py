"""Helpers that queue, claim and drain outbox messages."""

from datetime import timedelta

import pytest_asyncio

from tests.support.storage.acting import BODY, Do, act


@pytest_asyncio.fixture
async def posting(voting):
    await drain(voting)
    return voting


async def drain(store):
    while messages := await store.claim(50, await store.now(), 30):
        for message in messages:
            await store.mark_sent(message, message.to, "1.0")


async def post(store, *keys, to="C1", **more):
    def service(tx, _):
        for key in keys:
            tx.post("result", body=BODY, to=to, key=key, **more)

    await store.run(service, Do(act=act()))


async def claim(store, limit=50, later=0, lease=30):
    return await store.claim(limit, await store.now() + timedelta(seconds=later), lease)
