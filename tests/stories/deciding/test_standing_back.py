"""The Lead stands back from a vote on spending, and it is still carried, signed and ratified."""

import re
from datetime import UTC, datetime, timedelta

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from tests.stories.deciding.helpers.upgraded import open_upgraded_workspace
from tests.support.outside.phone import HUW, Phone
from tests.support.services.world import SEATS
from tests.support.stories.console import Console
from tests.support.stories.forms import find_option, read_page, read_store, submit, wait_for_confirmation
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown, text_of
from tests.support.stories.years import YEAR

TITLE = "Frailty reviews in the practices"
LEAD, SECRETARY = "U0LEAD", "U0SECRETARY"
GPS = ("lead", "gp", "mental-health", "medicines")
"""The roles that GPs hold in this story."""
STAND_IN, OPPONENTS = "ahp", ("optometry", "dental")


class Cluster:
    """One cluster's people, using its screens."""

    def __init__(self, workspace, tx, key):
        self.workspace, self.slack, body = workspace, workspace.slack, tx.body_by_key(key)
        self.channel, self.members, self.lead = body.channel, tx.holders(body.id), tx.holders(body.id)["lead"]
        self.secretary, self.signatory = (tx.officers(body.id, office)[0] for office in ("secretariat", "signatory"))
        self.meets_at = tx.meetings(body.id, after=tx.now())[0].held_at
        self.card = ""

    async def find_post(self, text):
        def find():
            posts = self.slack.messages(self.channel, self.secretary)
            return next((post for post in posts if TITLE in shown(post) and text in shown(post)), None)

        return await self.workspace.until(find, f"{text!r} in the channel")

    async def tap(self, seat, action):
        await self.slack.press(self.members[seat], self.channel, self.card, action)

    async def start_vote(self, budget=""):
        await self.slack.command(self.lead, self.channel, "/quorate open")
        proposal = {"title": TITLE, "text": "That we pay the practices for frailty reviews.", "amount": "12800"}
        outcome = await submit(self.workspace, self.lead, **proposal)
        if budget:
            chosen = find_option(self.workspace, self.lead, "budget", budget)
            outcome = await submit(self.workspace, self.lead, budget=chosen)
        assert outcome.result == "clear"
        self.card = (await self.find_post("0 of 12 have voted"))["ts"]

    async def rule_out(self, seat):
        nature = f"My practice would be paid ({seat})."
        await self.tap(seat, "conflict.declare")
        await submit(self.workspace, self.members[seat], kind="financial", nature=nature)
        await self.workspace.answer(self.secretary, nature, "conflict.rule.withdraw")


async def load_cluster(workspace, key="cluster"):
    return await read_store(workspace, lambda tx: Cluster(workspace, tx, key))


async def carry_without_the_gps(cluster):
    """Eight can vote, so 75% is six (clause 3.2.4)."""
    workspace, stand_in = cluster.workspace, cluster.members[STAND_IN]
    for seat in GPS:
        await cluster.rule_out(seat)
    await cluster.find_post("Not quorate until the Lead names a stand-in")
    await workspace.answer(cluster.lead, "Name a member to stand in", "stand-in.name")
    assert len(Console(cluster.slack, cluster.lead, cluster.channel).options("member")) == 8
    assert (await submit(workspace, cluster.lead, member=stand_in)).result == "clear"
    await workspace.told(stand_in, "The Lead has named you to stand in.")
    await cluster.find_post("standing in, votes")
    for seat in SEATS:  # The GPs try too, and are refused.
        await cluster.tap(seat, "vote.against" if seat in OPPONENTS else "vote.for")
    await workspace.advance(timedelta(minutes=6))
    await cluster.find_post("6 for, 2 against")
    await cluster.tap(STAND_IN, "decision.explain")
    assert "stood in for them" in read_page(workspace, stand_in)


async def sign_and_ratify(cluster, apologies=0):
    """The budget has £20,000 before this £12,800."""
    workspace = cluster.workspace
    await workspace.answer(cluster.signatory, "£7,200 left", "signature.sign")
    await cluster.find_post("Signed by")
    await workspace.move(to=cluster.meets_at.isoformat())
    chair = Console(cluster.slack, cluster.lead, cluster.channel)
    await chair.start()
    await chair.open_business()
    await chair.go_to(TITLE)
    assert chair.submit_label == "Hand over the chair"
    await chair.submit(chair=STAND_IN)
    secretary = Console(cluster.slack, cluster.secretary, cluster.channel)
    assert f"{8 - apologies} count for this item" in await secretary.open()
    await secretary.submit(ratification="Ratified without a count")
    await secretary.close_meeting(confirmed="yes")
    await cluster.find_post("Carried and final")
    assert (await read_store(workspace, lambda tx: verify(tx, VerifyQuery(act=tx.act)))).problems == ()


async def test_spending_is_decided_without_the_lead_and_three_gps(demo):
    await demo.slack.command(SECRETARY, CHANNEL, "/quorate budgets")
    page = await demo.shown_privately(SECRETARY, "Rhydfelin Cluster budgets")
    await demo.slack.press(SECRETARY, CHANNEL, page["ts"], "budget.enter")
    period = {"begins": f"{YEAR}-04-01", "ends": f"{YEAR + 1}-03-31"}
    await submit(demo, SECRETARY, name="Cluster fund", source="PCPG", amount="20000", **period)
    await submit(demo, SECRETARY)
    cluster = await load_cluster(demo)
    await cluster.start_vote()
    await carry_without_the_gps(cluster)
    await sign_and_ratify(cluster)


@pytest.mark.provokes("undeliverable", only="channel_not_found")  # Some kept messages name made-up conversations.
async def test_the_same_after_upgrading_0_5_0(tmp_path):
    """This cluster has two budgets, needs its landlord's consent to spend, and meets on 21 January."""
    async with open_upgraded_workspace("0139", tmp_path, datetime(2027, 1, 21, 10, tzinfo=UTC)) as workspace:
        cluster = await load_cluster(workspace, "harbour")
        await cluster.start_vote(budget="2026/27")
        await carry_without_the_gps(cluster)
        await workspace.answer(cluster.secretary, f"Confirm the result: {TITLE}", "rule.met")
        await sign_and_ratify(cluster, apologies=2)


async def test_a_lead_who_will_miss_a_vote_names_a_member_who_votes_on_the_web(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        cluster = await load_cluster(workspace)
        await cluster.start_vote()
        await cluster.tap("lead", "away.open")
        assert "A member stands in" in str((await submit(workspace, LEAD, person="U0GP")).errors)
        await Console(workspace.slack, LEAD, CHANNEL).choose("cover", "A member stands in")
        await submit(workspace, LEAD, member=find_option(workspace, LEAD, "member", "Huw Bevan"))
        await wait_for_confirmation(workspace, LEAD, "stands in for you on this vote.")
        letter = await workspace.emailed(HUW, "vote or abstain yourself")
        phone = Phone(workspace)
        await phone.sign_in(re.search(r"http://\S+", text_of(letter))[0])
        assert "You abstained." in (await phone.press("Abstain")).text
        await cluster.find_post("1 of 12")
        await cluster.tap("lead", "decision.needed")
        assert "stood in for them" in read_page(workspace, LEAD)
        assert "stand-in.name" not in str(workspace.slack.view(LEAD))
