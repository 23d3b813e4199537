"""The demo that the command starts has a past that verifies on any day, and tours that outlast a visitor's detours."""

import asyncio
import io
from datetime import datetime, timedelta

import pytest

from bot.cli.records import verify
from bot.services.duties.lists import DutiesQuery, duties_of
from storage.facts import Act
from tests.support.databases import sqlite_url
from tests.support.guided_vote import call
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_workspace, shown
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.e2e

DAYS = [
    "2027-01-18T10:00:00+00:00",  # The past meeting would fall on a bank holiday, and the year changes after it.
    "2027-04-01T07:30:00+00:00",  # The first day of a financial year, just after Easter and the clock change.
]
MORE_DAYS = [
    "2026-12-31T23:40:00+00:00",
    "2027-02-14T12:00:00+00:00",  # A Sunday, with Christmas among the past votes.
    "2027-03-26T15:00:00+00:00",
    "2027-05-20T12:00:00+00:00",  # The past spans the end of a financial year.
    "2028-02-29T08:00:00+00:00",
    "2031-08-30T20:00:00+00:00",
]


def open_demo(tmp_path, **options):
    return open_workspace(sqlite_url(tmp_path), with_email=True, with_history=True, **options)


@pytest.mark.parametrize("day", [*DAYS, *in_long_tier(MORE_DAYS)])
async def test_the_history_verifies_and_leaves_nothing_long_overdue(tmp_path, day):
    async with open_demo(tmp_path, begins=datetime.fromisoformat(day)) as workspace:
        demo, slack = workspace.demo, workspace.slack
        await workspace.move(seconds=0, settle=True)
        assert len(workspace.cards()) == 1
        assert not any("Spirometry" in shown(message) for message in list_dms(slack, "U0SIGNATORY"))

        await slack.command("U0SECRETARY", CHANNEL, "/quorate decisions")
        log = (await workspace.shown_privately("U0SECRETARY", "Decision log"))["text"]
        assert (log.count(". Carried and final. "), log.count(". Not carried. ")) == (3, 1)
        assert "Cluster development fund: £73,800 left" in log  # £90,000, less £6,800 and £9,400
        await slack.command("U0SECRETARY", CHANNEL, "/quorate minutes")
        assert "Spirometry training for practice nurses – £6,800 – Ratified" in shown(
            {"text": "", **slack.view("U0SECRETARY")}
        )

        act = Act(team=slack.world.team_id, person="U0SECRETARY", request="", via="test")
        committees = (await demo.bot.store.read(duties_of, DutiesQuery(act=act))).bodies
        due = {line.owed.key: line.owed.due for committee in committees for line in committee.lines}
        assert len(committees) == 3
        assert not {task for task, at in due.items() if at < demo.clock.now() - timedelta(days=7)}
        out = io.StringIO()
        status = await asyncio.to_thread(verify, "cluster", database=demo.database, out=out, err=out)
        assert status == 0, out.getvalue()


async def test_a_tour_says_so_when_the_visitor_does_something_else_and_can_then_be_taken_again(tmp_path):
    async with open_demo(tmp_path) as workspace:
        slack = workspace.slack

        async def ask(**order):
            return (await asyncio.to_thread(call, slack.url, "guide", order or None))["guide"]

        async def tap(person, channel, title, action):
            def find_card():
                cards = (message for message in slack.messages(channel, person) if title in message["text"])
                return next((card for card in cards if action in slack.actions(card)), None)

            await slack.press(person, channel, (await workspace.until(find_card, title))["ts"], action)

        await ask(do="tour", title="Name a deputy")
        assert "not quorate, so nothing was decided, even with 5 in favour" in (await ask(do="next"))["words"]
        await ask(do="next")
        await workspace.advance(timedelta(days=7))
        ending = await ask()
        assert "“Eye tests at home in Pentre” ended before the tour did" in ending["words"]
        assert not any(tour["done"] for tour in ending["tours"])
        await ask(do="tour", title="Lodge a proxy")
        await workspace.advance(timedelta(days=12))
        assert "Choose the tour again" in (await ask())["words"]
        assert (await ask(do="tour", title="Lodge a proxy"))["number"] == 1

        for matter in ("Beds", "Care homes"):
            await ask(do="leave")
            await ask(do="tour", title="Partners who disagree")
            await slack.command("U0CCGCHIEFFINANCEOFFICER", "C0PMG", "/quorate extraordinary")
            await workspace.fill_in("U0CCGCHIEFFINANCEOFFICER", time="09:30", matters=matter)
            assert (await ask(do="step", button="Hold the meeting"))["number"] == 3
        await tap("U0CCGCHIEFFINANCEOFFICER", "C0PMG", "care home in Brynhyfryd", "vote.for")
        assert (await ask(do="step", button="Let them accept"))["number"] == 4
        assert "Carried, because both partners agreed" in (await ask(do="step", button="Close the meeting"))["words"]

        await ask(do="tour", title="Write up a meeting")
        starts = datetime.fromisoformat((await workspace.moments("label"))["To the next meeting (pcpg)"])
        await workspace.move(to=starts.isoformat())
        await ask(do="tour", title="Write up a meeting")
        assert workspace.demo.clock.now().date() > starts.date()
        await slack.command("U0SECRETARY", "C0PCPG", "/quorate run")
        await slack.press_view("U0SECRETARY", "console.everyone")
        await slack.submit("U0SECRETARY")
        assert "No one had an interest" in (await ask())["words"]
