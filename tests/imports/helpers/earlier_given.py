import asyncio

import pytest

from bot.services.consequences import open_store
from storage.facts import Act, Person, PersonKind
from tests.support.databases import sqlite_url

PEOPLE = {"U0SECRETARY": "Mair Hopkin", "U0STEWARD": "Siân Maddocks"}


@pytest.fixture
def known(tmp_path):
    """The database's address, once Slack has told who is there."""

    async def remember():
        store = open_store(url)
        await store.start()
        for ident, name in PEOPLE.items():
            person = Person(team="T1", id=ident, name=name, kind=PersonKind.MEMBER)
            await store.run(lambda tx, _, one=person: tx.put_person(one), _Told(ident))
        await store.stop()

    url = sqlite_url(tmp_path)
    asyncio.run(remember())
    return url


class _Told:
    def __init__(self, request):
        self.act = Act(team="T1", person="", request=request, via="test")
