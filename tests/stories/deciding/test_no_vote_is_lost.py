"""A lodged vote survives leave with a deputy, and a ballot survives a mistaken ruling. Together they carry £6,000.

Spending needs nine of the cluster's twelve members (clause 3.2.4).
"""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from tests.storage.released import heath
from tests.stories.deciding.helpers.upgraded import open_upgraded_workspace
from tests.support.stories.console import Console
from tests.support.stories.forms import read_store, submit
from tests.support.stories.workspace import shown

TITLE = heath.SURGERY
MOTION = "That we fund minor surgery."
ON_LEAVE, RULED_OUT = "dental", "optometry"
SUPPORTERS = ("lead", "gp", "pharmacy", "ahp", "third-sector", "medicines", "nursing")


class Cluster:
    """One cluster's people, using its screens."""

    def __init__(self, workspace, tx, key, deputy):
        self.workspace, self.slack, body = workspace, workspace.slack, tx.body_by_key(key)
        self.channel, self.members, self.deputy = body.channel, tx.holders(body.id), deputy
        self.secretary, self.signatory = (tx.officers(body.id, office)[0] for office in ("secretariat", "signatory"))
        self.today, self.meets_at = tx.now().date(), tx.meetings(body.id, after=tx.now())[0].held_at

    async def type(self, person, words):
        while self.slack.view(person):
            await self.slack.close(person)
        await self.slack.command(person, self.channel, f"/quorate {words}")
        return Console(self.slack, person, self.channel)

    async def find_post(self, text):
        def find():
            posts = self.slack.messages(self.channel, self.secretary)
            return next((post for post in posts if "£6,000" in shown(post) and text in shown(post)), None)

        return await self.workspace.until(find, f"{text!r} in the channel")

    async def add_budget(self):
        await self.type(self.secretary, "budgets")
        page = await self.workspace.shown_privately(self.secretary, "budgets", self.channel)
        await self.slack.press(self.secretary, self.channel, page["ts"], "budget.enter")
        period = {"begins": str(self.today - timedelta(days=30)), "ends": str(self.today + timedelta(days=300))}
        await submit(self.workspace, self.secretary, name="Cluster fund", source="PCPG", amount="20000", **period)
        await submit(self.workspace, self.secretary)

    async def lodge_vote(self):
        await (await self.type(self.secretary, "agenda")).fill_in("agenda.add", title=TITLE)
        form = await self.type(self.members[ON_LEAVE], "agenda")
        await form.press("away.open")
        await form.choose("cover", "A proxy")
        fields = (block for block in form.view["blocks"] if block["type"] == "input")
        item = next(block["block_id"] for block in fields if TITLE in block["label"]["text"])
        await form.submit(holder=self.members["gp"], **{item: "For"})

    async def book_leave(self):
        form = await self.type(self.members[ON_LEAVE], "away")
        await form.choose("miss", "period")
        await form.choose("cover", "deputy")
        await form.submit(person=self.deputy, first=str(self.today), last=str(self.meets_at.date()))
        await self.workspace.answer(self.deputy, "deputise", "mandate.accept")

    async def vote_at_meeting(self, supporters):
        """The deputy attends and tries to vote against. The Lead rules out a member who has voted, and reverses it."""
        workspace, lead, member = self.workspace, self.members["lead"], self.members[RULED_OUT]
        await workspace.move(to=self.meets_at.isoformat())
        chair = Console(self.slack, lead, self.channel)
        await chair.start(*supporters, RULED_OUT, f"{ON_LEAVE}:{self.deputy}")
        await chair.open_business()
        await chair.go_to(TITLE)
        await chair.put(MOTION, amount="6000")
        card = (await self.find_post(" voted"))["ts"]
        for seat in (*supporters, RULED_OUT):
            await self.slack.press(self.members[seat], self.channel, card, "vote.for")
        await self.slack.press(self.deputy, self.channel, card, "vote.against")

        await self.slack.press(member, self.channel, card, "conflict.declare")
        await submit(workspace, member, kind="financial", nature="My practice once used that room.")
        await workspace.answer(lead, "once used that room", "conflict.rule.withdraw")
        await workspace.told(member, "withdraw")
        await workspace.answer(lead, "once used that room", "conflict.rule.take-part")
        await chair.close_vote()
        await chair.close_meeting(confirmed="yes")

    async def sign_and_check(self):
        """The budget has £20,000 before this £6,000."""
        await self.find_post("9 for, 0 against")
        await self.workspace.answer(self.signatory, "£14,000 left", "signature.sign")
        await self.find_post("Signed by")
        minutes = (await self.type(self.secretary, "minutes")).text
        assert f"RESOLVED (9 for, 0 against): {MOTION}" in minutes
        assert f"@{self.members[ON_LEAVE]} voted by proxy" in minutes
        assert f"@{self.deputy} (deputy for @{self.members[ON_LEAVE]})" in minutes
        assert "£6,000 \N{EN DASH} Carried\n" in minutes
        await self.type(self.secretary, "budgets")
        await self.workspace.shown_privately(self.secretary, "Cluster fund: £14,000 left of £20,000", self.channel)
        assert (await read_store(self.workspace, lambda tx: verify(tx, VerifyQuery(act=tx.act)))).problems == ()


async def test_a_lodged_vote_and_a_restored_ballot_make_nine(demo):
    cluster = await read_store(demo, lambda tx: Cluster(demo, tx, "cluster", "U0ALTERNATE1"))
    await cluster.add_budget()
    await cluster.lodge_vote()
    await cluster.book_leave()
    await cluster.vote_at_meeting(SUPPORTERS)
    await cluster.sign_and_check()


@pytest.mark.provokes("undeliverable", only="channel_not_found")  # Some kept messages name made-up conversations.
async def test_the_same_with_a_vote_that_was_lodged_under_0_7_0(tmp_path):
    """The nurse is absent too, and her general instruction is For."""
    async with open_upgraded_workspace("0147", tmp_path, datetime(2026, 12, 14, 10, tzinfo=UTC)) as workspace:
        cluster = await read_store(workspace, lambda tx: Cluster(workspace, tx, "heath", heath.DEPUTY))
        await cluster.add_budget()
        await cluster.book_leave()
        await cluster.vote_at_meeting([seat for seat in SUPPORTERS if seat != "nursing"])
        await cluster.sign_and_check()
