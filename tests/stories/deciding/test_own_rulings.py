"""A body that leaves conflicts to its members: whoever declares one says in the same form whether they vote."""

import pytest

from bot.terms import reading
from tests.support.databases import sqlite_url
from tests.support.simulated import list_dms
from tests.support.stories.forms import wait_for_confirmation
from tests.support.stories.workspace import open_workspace


@pytest.fixture
async def workspace(tmp_path, monkeypatch):
    """The demo's cluster, with this one slot more in its terms."""

    def read(text, name):
        return as_written(text.replace("\nconflicts:\n", "\nconflicts:\n  members_decide: true\n"), name)

    as_written = reading.read_yaml
    monkeypatch.setattr(reading, "read_yaml", read)
    async with open_workspace(sqlite_url(tmp_path)) as open_one:
        yield open_one


async def test_a_member_takes_no_part_and_thinks_better_of_it(workspace):
    for votes, said in (("no", "You’re taking no part"), ("yes", "You can still vote")):
        await workspace.tap("U0DENTAL", "conflict.declare")
        await workspace.fill_in(
            "U0DENTAL", kind="financial", nature="My practice would rent the room out.", votes=votes
        )
        await wait_for_confirmation(workspace, "U0DENTAL", said)
    await workspace.tap("U0DENTAL", "vote.for")
    await wait_for_confirmation(workspace, "U0DENTAL", "Vote recorded")
    assert "My practice would rent" not in str(list_dms(workspace.slack, "U0LEAD"))
