"""What members see in Slack after a restore, on SQLite and with pg_dump and pg_restore."""

from __future__ import annotations

import asyncio
from contextlib import AsyncExitStack
from datetime import timedelta

import pytest

from bot.app import Quorate
from tests.support.clock import read_now
from tests.support.databases import new_database
from tests.support.operating.restoring import Database, erase_text, start_vote
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_workspace, shown

LOST = "lost when Quorate was restored from a backup"


class Story:
    def __init__(self, workspace, database, stack):
        self.workspace, self.slack, self.database, self._stack = workspace, workspace.slack, database, stack

    @property
    def store(self):
        return self.workspace.demo.bot.store

    async def settle(self):
        for _ in range(600):
            if not (await self.store.backlog(await self.store.now()))[0]:
                return
            await asyncio.sleep(0.05)
        pytest.fail("messages are still waiting")

    async def restore(self, *, is_lost=False):
        demo = self.workspace.demo
        await self.settle()
        await demo.bot.stop()
        await self.database.restore(is_lost=is_lost)
        demo.database = self.database.url
        demo.bot = Quorate(demo._build_settings(self._stack), clock=demo.clock, rehearsal=True)
        await demo.bot.start()
        self._stack.push_async_callback(demo.bot.stop)
        self.slack.events_url = demo.bot.url + "/slack/events"
        await self.settle()

    async def start_vote(self, title, **more):
        (team,) = {body.team for body in await self.store.bodies()}
        opened = await start_vote(self.store, title, team, **more)
        await self.settle()
        return opened.ref, self.workspace.cards()[-1]["ts"]

    async def accept(self):
        await self.workspace.answer("U0LEAD", "is paused", "record.accept")
        await self.settle()

    def read(self, ts):
        return next(shown(message) for message in self.slack.messages(CHANNEL, "U0LEAD") if message["ts"] == ts)

    def read_channel(self):
        return "\n".join(map(shown, self.slack.messages(CHANNEL, "U0LEAD")))


@pytest.fixture(params=["sqlite", "postgresql"])
async def story(request, tmp_path):
    database = Database(new_database(request.param, tmp_path), tmp_path)
    async with open_workspace(database.url, begins=read_now()) as workspace, AsyncExitStack() as stack:
        story = Story(workspace, database, stack)
        await story.settle()
        yield story


def number(ref):
    return int(ref.rpartition("-")[2])


async def test_lost_votes_cards_and_results_are_corrected_and_erased_words_stay_erased(story):
    workspace, slack = story.workspace, story.slack
    first = workspace.card()["ts"]
    _, surgery = await story.start_vote("Roof repairs at Pant Glas")
    await story.database.back_up()
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.card_says("6 of 12 have voted")
    await erase_text(story.store, "Pant Glas", (await story.store.bodies())[0].team)
    van, van_card = await story.start_vote("Buy a van")
    await slack.press("U0DENTAL", CHANNEL, van_card, "vote.for")
    secret, _ = await story.start_vote("Settle the Jones claim", confidential="Legal advice")

    await story.restore()

    assert "5 of 12 have voted" in story.read(first)
    assert LOST in story.read(van_card)
    notice = shown(await workspace.said("was restored from a backup. Changes"))
    assert f"{van} and its votes are not on record" in notice
    assert f"{secret} and its votes are not on record" in notice
    assert "Jones" not in story.read_channel()
    own = shown(await workspace.told("U0DENTAL", "Check your votes"))
    assert f"Your vote on {workspace.demo.opened} is not on record" in own
    assert f"{van} is not on record, and nor is your vote" in own
    received = [shown(message) for message in list_dms(slack, "U0DENTAL")]
    assert sum("This vote is not on record" in text for text in received) == 2
    assert not [text for text in received if "Vote recorded" in text]
    assert not [message for message in list_dms(slack, "U0GP") if "Check your votes" in shown(message)]

    await story.accept()
    await slack.press("U0DENTAL", CHANNEL, surgery, "vote.for")
    await workspace.until(lambda: "1 of 12" in story.read(surgery), "the vote")
    assert "Pant Glas" not in story.read_channel()
    assert number((await story.start_vote("Winter leaflets"))[0]) == number(secret) + 1


async def test_a_newer_backup_withdraws_the_old_notices_and_brings_no_erased_words_back(story, tmp_path):
    database = story.database
    await database.back_up()
    older, newer = database.backup, tmp_path / "newer.backup"
    roof, card = await story.start_vote("Roof repairs at Pant Glas")
    await story.slack.press("U0DENTAL", CHANNEL, card, "vote.for")
    await story.settle()
    database.backup = newer
    await database.back_up()
    await erase_text(story.store, "Pant Glas", (await story.store.bodies())[0].team)
    database.backup = older
    await story.restore()
    assert f"{roof} and its votes are not on record" in story.read_channel()

    database.backup = newer
    await story.restore()

    assert "Roof repairs at [Erased" in story.read(card)
    assert "1 of 12" in story.read(card)
    for seen in (story.read_channel(), "\n".join(map(shown, list_dms(story.slack, "U0DENTAL")))):
        assert "Pant Glas" not in seen
        assert "This notice no longer applies" in seen
        assert f"{roof} and its votes are not on record" not in seen
        assert f"{roof} is not on record" not in seen
    await story.accept()


async def test_a_result_that_was_lost_is_withdrawn_from_the_channel(story):
    workspace = story.workspace
    await story.database.back_up()
    await workspace.advance(timedelta(days=9))
    await story.settle()
    (result,) = story.database.rows("outbox", kind="result")

    await story.restore()

    assert "This result is not on record" in story.read(result["sent_ts"])
    await workspace.said(f"The result of {workspace.demo.opened} is not on record")
    assert not story.database.rows("outbox", kind="result"), "nothing closes during the hold"


async def test_without_the_old_database_members_are_warned_and_a_lost_card_says_so(story):
    workspace, slack = story.workspace, story.slack
    await story.database.back_up()
    await workspace.tap("U0DENTAL", "vote.for")
    van, van_card = await story.start_vote("Buy a van")

    await story.restore(is_lost=True)

    await workspace.said("Any vote or result announced here since then is not on record")
    await workspace.told("U0DENTAL", f"You have no vote on record for {workspace.demo.opened}")
    await workspace.told("U0GP", f"You have a vote on record for {workspace.demo.opened}")
    await workspace.told("U0SECRETARY", "Recent erasures")
    await story.accept()
    await workspace.card_says("5 of 12 have voted")
    await slack.press("U0GP", CHANNEL, van_card, "vote.for")
    await workspace.shown_privately("U0GP", LOST)
    await workspace.tap("U0DENTAL", "vote.for")
    await workspace.card_says("6 of 12 have voted")
    assert number((await story.start_vote("Winter leaflets"))[0]) > number(van)


async def test_the_channel_is_told_of_a_lost_signature(story):
    workspace, slack = story.workspace, story.slack
    for row in story.database.rows("electors"):
        if row["person"] and not story.database.rows("ballots", cast_by=row["person"]):
            await workspace.tap(row["person"], "vote.for")
    await workspace.advance(timedelta(days=9))
    await story.settle()
    await story.database.back_up()
    (request,) = story.database.rows("outbox", kind="signature-request")
    await slack.press("U0SIGNATORY", request["sent_channel"], request["sent_ts"], "signature.sign")
    await workspace.said("Signed by Alun Griffiths")

    await story.restore()

    lost = f"{workspace.demo.opened}, such as a withdrawal, correction or signature, is not on record. Do not act on it"
    await workspace.said(lost)
    await workspace.told("U0SIGNATORY", lost)
    assert "Signed by Alun Griffiths" not in story.read_channel()
