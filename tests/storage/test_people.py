"""Reading several people, and the names that they had, in one query."""

from datetime import UTC, datetime, timedelta

import pytest

from tests.support.storage.acting import Do, act

RENAMED = datetime(2026, 6, 1, tzinfo=UTC)
TICK = timedelta.resolution


@pytest.mark.parametrize("ids", [["U2", "UNKNOWN", "U0", "U2", "U1"], ["UNKNOWN"], []])
async def test_people_come_in_the_order_asked_for_without_the_unknown(voting, ids):
    people = await voting.read(lambda tx, _: tx.people(ids), Do(act=act()))
    assert [person.id for person in people.values()] == list(people) == (["U2", "U0", "U1"] if "U0" in ids else [])


async def test_each_person_has_the_name_that_they_had_at_the_time(voting):
    again = RENAMED + timedelta(days=30)

    def rename(tx, _):
        tx.rename("U0", "Second name", again)
        tx.rename("U0", "First name", RENAMED)
        tx.rename("U2", "Not asked for", again)

    def read(tx, _):
        people = tx.people(["U0", "U1"]).values()
        now = {person.id: person.name for person in people}
        return now, [tx.names_at(people, at) for at in (RENAMED - TICK, RENAMED, again - TICK, again)]

    await voting.run(rename, Do(act=act()))
    now, names = await voting.read(read, Do(act=act()))
    assert names == [now | {"U0": name} for name in ("First name", "Second name", "Second name", now["U0"])]
