"""The demo's mailbox, and its dentist who has no Slack account."""

import re
import subprocess
import sys

import aiohttp
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from bot.demo.mailbox import PATH, Mailbox
from bot.documents.writers.letter import File, write
from storage.facts import Act, PersonKind
from tests.support.databases import sqlite_url
from tests.support.outside.phone import Phone
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, open_workspace, text_of
from tests.support.stories.years import START

HUW = "huw.bevan@dental.example"


async def test_the_mailbox_shows_an_email_with_its_links_and_attachments_and_no_markup_of_its_own():
    mailbox, site = Mailbox(), web.Application()
    site.add_routes(mailbox.routes())
    for subject in ("Welcome", "<b>Siân’s</b> agenda"):
        letter = write(
            sender=mailbox.sender,
            name="Rhydfelin Cluster",
            recipient=HUW,
            subject=subject,
            body="Open http://127.0.0.1:1/me/T0/?a=1&b=2. <script>",
            at=START,
            message_id="1@rhydfelin.example",
            files=(File(name="agenda ŵ.pdf", media="application/pdf", data=b"%PDF-1.7\xff"),),
        )
        await mailbox.send(letter)
    async with TestClient(TestServer(site)) as client:
        listing = await (await client.get(PATH)).text()
        assert listing.index("&lt;b&gt;Siân’s") < listing.index("Welcome")
        page = await (await client.get(f"{PATH}/1")).text()
        assert f"From: Rhydfelin Cluster &lt;quorate@rhydfelin.example&gt;\nTo: {HUW}" in page
        assert 'href="http://127.0.0.1:1/me/T0/?a=1&amp;b=2"' in page
        assert "<script>" not in page
        assert f'<a href="{PATH}/1/0">agenda ŵ.pdf</a>' in page
        assert await (await client.get(f"{PATH}/1/0")).read() == b"%PDF-1.7\xff"
        assert [(await client.get(f"{PATH}/{gone}")).status for gone in ("2", "1/1")] == [404, 404]


def test_a_live_installation_does_not_load_the_mailbox():
    check = "import sys, bot.app, bot.cli.serve; assert 'bot.demo.mailbox' not in sys.modules"
    subprocess.run([sys.executable, "-c", check], check=True)


async def test_the_dentist_is_seated_by_email_and_stays_so_after_a_restart(tmp_path):
    database = sqlite_url(tmp_path)
    async with open_workspace(database, with_email=True) as workspace:
        assert "U0DENTAL" not in workspace.slack.world.people
        assert "U0DENTAL" not in workspace.slack.world.channels[CHANNEL].members
        async with aiohttp.ClientSession() as session:
            state = await (await session.get(f"{workspace.slack.url}/desk/state?as=U0GP")).json()
            assert "Demo mailbox" in await (await session.get(state["mailbox"])).text()
    async with open_workspace(database, with_email=True, story=False) as workspace:
        assert "U0DENTAL" not in workspace.slack.world.people
        dentist, email = await workspace.demo.bot.store.read(read_dentist, Query())
        assert (dentist.name, dentist.kind, email) == ("Huw Bevan", PersonKind.OUTSIDE, HUW)


async def test_the_guide_leads_to_the_dentists_email_and_on_once_he_has_voted(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as workspace, aiohttp.ClientSession() as session:

        async def reach(words):
            async def look():
                step = (await (await session.get(f"{workspace.slack.url}/desk/guide")).json())["guide"]
                return words in step["words"] and step

            return await workspace.until(look, words)

        await workspace.tap("U0PHARMACY", "vote.for")
        await reach("some have yet to vote")
        await session.post(f"{workspace.slack.url}/desk/guide", json={})
        step = await reach(f"sign in as {HUW}")
        request = await workspace.emailed(HUW, "Vote by")
        listing = await (await session.get(step["mailbox"])).text()
        assert "Pleidlais / Vote: " in listing
        assert "Rhydfelin Cluster" in text_of(workspace.demo.mailbox.letters[0]), "his welcome comes first"
        assert workspace.demo.mailbox.letters[0] is not request
        phone = Phone(workspace)
        await phone.sign_in(re.search(r"http://\S+", text_of(request))[0])
        await phone.press(next(button for button in phone.page.buttons if button.label in ("For", "O blaid")))
        await reach("5 minutes after everyone has voted")


async def test_a_database_in_which_the_dentist_has_a_slack_account_still_has_it(tmp_path):
    async with open_prepared_workspace(tmp_path) as earlier:
        database = earlier.demo.database
    async with open_workspace(database, with_email=True, story=False) as workspace:
        assert "U0DENTAL" in workspace.slack.world.people
        assert "U0DENTAL" in workspace.slack.world.channels[CHANNEL].members


class Query:
    act = Act(team="T0QUORATE", person="", request="", via="test")


def read_dentist(tx, _query):
    (seat,) = (held for held in tx.appointments(tx.body_by_key("cluster").id) if held.place == "dental")
    return tx.person(seat.person), tx.address_of(seat.person).email
