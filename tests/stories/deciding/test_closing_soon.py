"""A member abroad reads the deadline's zone, and the buttons on the warnings about a quorum work."""

from datetime import datetime, timedelta

from tests.stories.deciding.talks import workspace
from tests.support.simulated import change_account
from tests.support.stories.workspace import CHANNEL, shown

__all__ = ["workspace"]

HUW, LEAD = "U0DENTAL", "U0LEAD"


async def test_the_chair_chases_a_member_abroad_who_votes_from_the_warning(workspace):
    slack = workspace.slack
    assert "GMT" not in shown(workspace.card())
    await workspace.tap(HUW, "decision.needed")
    assert "GMT" not in str(slack.view(HUW))
    change_account(slack.world, HUW, tz="America/New_York")

    async def details_name_the_zone():
        await workspace.tap(HUW, "decision.needed")
        return "5pm GMT" in str(slack.view(HUW))

    await workspace.until(details_name_the_zone, "the zone in Details")
    closes = next(at for name, at in (await workspace.moments()).items() if name.endswith(":close"))
    await workspace.move(to=(datetime.fromisoformat(closes) - timedelta(hours=2)).isoformat())
    warning = await workspace.said("Voting closes")
    assert "5pm GMT" in shown(warning)
    assert "GMT" not in shown(await workspace.told(LEAD, "may close without a quorum"))

    await workspace.answer(LEAD, "may close without a quorum", "vote.remind")
    await workspace.shown_privately(LEAD, "Reminder sent to", slack.dm_channel(LEAD))
    await workspace.told(HUW, "5pm GMT")
    await slack.press(HUW, CHANNEL, warning["ts"], "vote.check")
    choices = await workspace.shown_privately(HUW, "You haven’t voted.")
    await slack.press(HUW, CHANNEL, choices["ts"], "vote.for")
    assert "5pm GMT" in shown(await workspace.card_says("6 of 12 have voted"))


async def test_the_chair_extends_spending_that_would_fail_eight_to_none(workspace):
    """Five have voted, four of them in favour, and spending needs nine of the twelve (clause 3.2.4)."""
    for voter in ("U0PHARMACY", "U0OPTOMETRY", "U0AHP"):
        await workspace.tap(voter, "vote.for")
    await workspace.card_says("8 of 12 have voted")
    closes = datetime.fromisoformat(next(at for name, at in (await workspace.moments()).items() if ":close" in name))
    await workspace.move(to=(closes - timedelta(hours=2)).isoformat())
    assert "8 of 12 have voted. It needs 9 in favour." in shown(await workspace.said("Voting closes"))
    await workspace.answer(LEAD, "Too few have voted for this to carry", "decision.extend")
    assert not (await workspace.fill_in(LEAD)).errors
    await workspace.card_says("extended the deadline")
    await workspace.told(LEAD, "This warning no longer applies.")

    await workspace.move(to=(closes + timedelta(hours=16)).isoformat())
    await workspace.told(HUW, "extended the deadline")
    for voter in (HUW, "U0THIRDSECTOR"):
        await workspace.tap(voter, "vote.for")
    await workspace.card_says("10 of 12 have voted")
    await workspace.move(to=(closes + timedelta(days=4)).isoformat())
    await workspace.told("U0SIGNATORY", "Signature needed")
