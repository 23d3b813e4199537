"""Apologies from someone who has been at a meeting mean that they left. Only *The list was wrong* changes the past."""

import re
from datetime import timedelta

import pytest

from tests.write_ups.meetings.committees import DAN
from tests.write_ups.meetings.playing import identify
from tests.write_ups.models import close, open_cluster_write_up, read_record, read_results

pytestmark = pytest.mark.e2e
NINE = ("lead", "gp", "pharmacy", "optometry", "development-manager", "ahp", "nursing", "medicines", "dental")
EIGHT = list(NINE[:-1])


@pytest.fixture
async def spending(tmp_path):
    """£6,000 needs 9 of the 12 (clause 3.2.4), and all nine who are there vote for it. The dentist is one."""
    async with open_cluster_write_up(tmp_path, ("Locum", "Rota"), delay=timedelta(hours=3)) as (cluster, screen):
        await screen.start(*NINE)
        await screen.tap_row("Declarations", "None declared")
        await screen.add_vote("Locum", "That a locum be hired.", amount="6000")
        yield cluster, screen


async def check_he_left(cluster, screen):
    await screen.add_decision("Rota", "That the rota be kept.")
    await close(screen, untouched="Dealt with", confirmed="yes")
    assert (await read_results(cluster))["Locum"] == ("carried", 9, 9)
    assert (await read_results(cluster))["Rota"][2] == 8
    minutes = (await read_record(cluster)).part_one
    assert re.search(rf"{DAN} \([^)]*left after item 3\)", minutes)
    assert "Apologies:" not in minutes


async def test_moving_a_voter_to_apologies_keeps_his_vote(spending):
    cluster, screen = spending
    await screen.press("meeting.attendance")
    assert "whether they left or the list was wrong" in await screen.try_submit(apologies=["dental"])
    assert "Attendance saved." in await screen.submit(present=EIGHT, apologies=["dental"], why="moved")
    await check_he_left(cluster, screen)


async def test_apologies_that_are_added_after_he_left_keep_his_vote(spending):
    cluster, screen = spending
    await screen.fill_in("meeting.attendance", present=EIGHT, why="moved")
    await screen.fill_in("meeting.attendance", apologies=["dental"])
    await check_he_left(cluster, screen)


async def test_his_own_apologies_keep_his_vote(spending):
    cluster, screen = spending
    slack, user = screen.slack, identify(DAN)
    await slack.command(user, slack.dm_channel(user), "/quorate apologies")
    await slack.press_view(user, "away.change", f"meeting:{cluster.meeting}", block_id="miss")
    assert (await slack.submit(user, {})).errors == {}
    await screen.open()
    await check_he_left(cluster, screen)


async def test_saying_that_the_list_was_wrong_removes_his_vote(spending):
    cluster, screen = spending
    await screen.fill_in("meeting.attendance", present=EIGHT, apologies=["dental"], why="wrong")
    assert (await read_results(cluster))["Locum"] == ("lost", 8, 8)
    await close(screen, untouched="Dealt with", confirmed="yes")
    assert f"Apologies: {DAN}" in (await read_record(cluster)).part_one


async def test_removing_apologies_from_an_old_form_does_not_remove_someone_who_has_arrived_since(spending):
    cluster, screen = spending
    await screen.fill_in("meeting.attendance", present=EIGHT, apologies=["dental"], why="wrong")
    await screen.press("meeting.attendance")
    await screen.slack.command(identify(DAN), screen.slack.dm_channel(identify(DAN)), "/quorate here")
    await screen.submit(apologies=[])
    assert "dental" in await cluster.read(lambda tx: tx.present_seats(cluster.meeting))
