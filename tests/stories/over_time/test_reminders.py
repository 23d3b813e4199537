"""Reminders as people get them: day after day of the rehearsal's clock, one message a day, with the buttons in it."""

from datetime import date, datetime, timedelta

import pytest

from tests.support.services.reminded import digests as planned
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_prepared_workspace

LEAD, SECRETARY = "U0LEAD", "U0SECRETARY"
REPORT = "Send the monthly pooled fund report"
SATURDAY = 5


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


def soon(face):
    """When time next brings something, or has just brought it."""
    return max(datetime.fromisoformat(face["next"]), datetime.fromisoformat(face["now"]) + timedelta(seconds=1))


async def goes_by(workspace, days, until=lambda: False):
    """Time passes from one thing that it brings to the next, and all of it is sent; for so many days at most."""
    face = await workspace.move(seconds=1, settle=True)
    end = datetime.fromisoformat(face["now"]) + timedelta(days=days)
    while datetime.fromisoformat(face["now"]) < end and not until():
        face = await workspace.move(to=min(soon(face), end).isoformat(), settle=True)
        assert face["settled"]


def digests(workspace, user):
    """Somebody's reminders, in the order in which they came."""
    return [
        m
        for m in list_dms(workspace.slack, user)
        if m["text"].startswith(("Your week", "Overdue from")) or " to do\n" in m["text"][:20]
    ]


def about(workspace, user, what):
    return [m for m in digests(workspace, user) if what in m["text"]]


async def test_reminders_come_once_a_day_and_end_with_what_is_done(workspace):
    await goes_by(workspace, 40, until=lambda: about(workspace, SECRETARY, REPORT))
    (first,) = about(workspace, SECRETARY, REPORT)
    row = next(block["block_id"] for block in first["blocks"] if REPORT in str(block))
    await workspace.slack.press(
        SECRETARY, workspace.slack.dm_channel(SECRETARY), first["ts"], "duty.done", block_id=row
    )
    outcome = await workspace.fill_in(SECRETARY, note="Sent to the partners")
    assert outcome.errors == {}

    def led():
        return about(workspace, LEAD, "Overdue from others")

    await goes_by(workspace, 18)
    await goes_by(workspace, 60, until=led)
    assert led(), "what is late goes up the ladder"
    (only,) = about(workspace, SECRETARY, f"{REPORT}. Due Mon 30 Nov")
    assert only["ts"] == first["ts"], "nobody is reminded of what is done"
    assert f"{REPORT}. Due Mon 30 Nov. Done." in only["text"]
    for user in (LEAD, SECRETARY, "U0GP"):
        days = [
            date.fromisoformat(day) for day in await planned(workspace.demo.bot, user, workspace.slack.world.team_id)
        ]
        assert days or user == "U0GP", user
        assert len(digests(workspace, user)) <= len(days), "one a day"
        assert not any(day.weekday() >= SATURDAY for day in days)
    assert about(workspace, SECRETARY, " papers. Due")


async def test_what_could_not_be_sent_in_the_day_wakes_nobody_and_comes_the_next_morning(workspace):
    def all_of_them():
        return [m for user in (LEAD, SECRETARY) for m in digests(workspace, user)]

    bot = workspace.demo.bot
    while (waiting := await bot.store.next_message_at(bot.clock.now())) is None:
        face = await workspace.move(seconds=1, settle=True)
        await workspace.move(to=soon(face).isoformat(), settle=True)
    before = all_of_them()
    await workspace.move(to=(waiting + timedelta(hours=14)).isoformat(), settle=True)
    assert all_of_them() == before, "it is ten in the evening"
    await goes_by(workspace, 5, until=lambda: all_of_them() != before)
    assert len(all_of_them()) > len(before)
