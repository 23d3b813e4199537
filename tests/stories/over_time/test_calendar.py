"""Calendars as people live them: a look ahead, an address for one's own programme, dates that are proposed and called."""

from datetime import datetime, timedelta
from pathlib import Path

import aiohttp
import pytest

from tests.support.stories.over_time.calendar import link, summaries
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace
from tests.support.stories.years import YEAR

LEAD, GP, PCPG_CHAIR, NOBODY = "U0LEAD", "U0GP", "U0DIRECTOROFPUBLICHEALTH", "U0GUEST"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


def page(workspace, user):
    return str(workspace.slack.view(user)["blocks"])


def told(workspace, user, channel=CHANNEL):
    return workspace.slack.messages(channel, user)[-1]


def kept(workspace, secret):
    """The files of the database in which a secret stands."""
    path = Path(workspace.demo.database.removeprefix("sqlite:///"))
    return [one for one in path.parent.glob(f"{path.name}*") if secret.encode() in one.read_bytes()]


async def read(address):
    async with aiohttp.ClientSession() as session, session.get(address) as answer:
        return answer.status, await answer.read()


async def test_a_member_looks_ahead_and_subscribes_and_the_address_can_be_made_anew_and_stopped(workspace):
    await workspace.slack.command(GP, CHANNEL, "/quorate calendar")
    shown = told(workspace, GP)
    assert f"(cluster-{YEAR}-1)" in shown["text"]
    assert "Agenda and papers due for" in shown["text"]
    await workspace.slack.press(GP, CHANNEL, shown["ts"], "feed.make", block_id="feed.all")
    first = link(workspace, GP)
    status, raw = await read(first)
    assert status == 200
    assert "Rhydfelin Cluster: Ordinary meeting" in summaries(raw)
    assert kept(workspace, first.rpartition("/")[2].removesuffix(".ics")) == []
    await workspace.slack.close(GP)
    await workspace.slack.home(GP)
    await workspace.slack.press_view(GP, "home.go", home=True)
    await workspace.slack.press_view(GP, "home.calendar")
    assert "Replace link" in page(workspace, GP)
    await workspace.slack.press_view(GP, "feed.make", block_id="feed.all")
    second = link(workspace, GP)
    assert second != first
    assert (await read(first))[0] == 404
    assert (await read(second))[0] == 200
    await workspace.slack.close(GP)
    await workspace.slack.press_view(GP, "feed.stop", block_id="feed.all")
    await workspace.until(lambda: "The link is turned off" in page(workspace, GP), "what was stopped")
    assert (await read(second))[0] == 404


async def test_a_meeting_that_is_stood_down_is_cancelled_in_peoples_own_calendars(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate calendar")
    await workspace.slack.press(LEAD, CHANNEL, told(workspace, LEAD)["ts"], "feed.make", block_id="feed.all")
    address = link(workspace, LEAD)
    await workspace.slack.close(LEAD)
    await workspace.slack.command(LEAD, CHANNEL, "/quorate agenda")
    await workspace.slack.press_view(LEAD, "meeting.stand-down")
    await workspace.slack.submit(LEAD, {"reason": "Snow"})
    assert "Rhydfelin Cluster: Cancelled: Ordinary meeting" in summaries((await read(address))[1])


async def test_the_chair_is_proposed_dates_and_calls_one_of_them(workspace):
    await workspace.slack.command(PCPG_CHAIR, "C0PCPG", "/quorate dates")
    proposed = told(workspace, PCPG_CHAIR, "C0PCPG")
    assert "The committee must meet every 2 months (clause 5)" in proposed["text"]
    await workspace.slack.press(PCPG_CHAIR, "C0PCPG", proposed["ts"], "dates.choose", block_id="dates.0")
    form = workspace.slack.view(PCPG_CHAIR)
    assert form["callback_id"] == "meeting.call"
    fields = {block["block_id"]: block["element"] for block in form["blocks"] if block["type"] == "input"}
    day = datetime.fromisoformat(fields["date"]["initial_date"])
    assert (day.weekday(), fields["time"]["initial_time"], fields["kind"]["initial_option"]["value"]) == (
        3,
        "10:00",
        "ordinary",
    )
    outcome = await workspace.slack.submit(PCPG_CHAIR, {})
    assert outcome.errors == {}
    await workspace.told("U0COUNTYDIRECTOR", "Ordinary meeting on ")
    await workspace.slack.command(PCPG_CHAIR, "C0PCPG", "/quorate dates")
    again = told(workspace, PCPG_CHAIR, "C0PCPG")
    assert again["text"] != proposed["text"]
    await workspace.slack.command(GP, CHANNEL, "/quorate dates")
    assert "Only the Lead can call" in told(workspace, GP)["text"]


async def test_whoever_belongs_nowhere_has_no_calendar(workspace):
    answer = await workspace.slack.command(NOBODY, CHANNEL, "/quorate calendar")
    assert "you have no calendar" in str(answer)


async def test_in_the_night_in_which_clocks_go_back_the_form_asks_which_time_is_meant(workspace):
    """The clock is moved to the week before, so that the night is near enough for a vote."""
    now = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    night = _last_sunday(now.year if now < _last_sunday(now.year) - timedelta(days=7) else now.year + 1)
    await workspace.move(seconds=int((night - timedelta(days=6) - now).total_seconds()))
    await workspace.slack.command(LEAD, CHANNEL, "/quorate open")
    await workspace.slack.press_view(LEAD, "open.class", "ordinary")
    await workspace.slack.press_view(LEAD, "open.date", night.date().isoformat())
    await workspace.slack.press_view(LEAD, "open.time", "01:30")
    assert "Which time do you mean?" in page(workspace, LEAD)
    assert "The first: 1:30am, summer time" in page(workspace, LEAD)
    values = {
        "title": "Parking",
        "text": "That we do.",
        "class": "ordinary",
        "date": night.date().isoformat(),
        "time": "01:30",
    }
    outcome = await workspace.slack.submit(LEAD, {**values, "which": "second"})
    assert outcome.errors == {}
    card = await workspace.said("Parking")
    assert "Sun 31 Oct, 1:30am GMT" in card["text"]


def _last_sunday(year):
    """The last Sunday of October."""
    last = datetime.fromisoformat(f"{year}-10-31T00:00:00+00:00")
    return last - timedelta(days=(last.weekday() + 1) % 7)
