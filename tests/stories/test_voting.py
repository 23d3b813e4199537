"""Every entry point to a vote stores the same vote."""

from bot.rules.facts.record import Capacity, Choice
from tests.stories.reminders import REQUEST, open_vote_from_digest, send_digest, send_reminder
from tests.support.storage.looking import list_open_decisions
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace

AGAINST = "vote.against"


async def test_the_card_home_a_request_the_command_a_digest_and_a_reminder_store_the_same_vote(tmp_path):
    async with open_prepared_workspace(tmp_path) as workspace:
        slack = workspace.slack
        await workspace.tap("U0DENTAL", AGAINST)
        await slack.home("U0PHARMACY")
        await slack.press_view("U0PHARMACY", AGAINST, home=True)
        await workspace.answer("U0OPTOMETRY", REQUEST, AGAINST)
        await slack.command("U0AHP", CHANNEL, "/quorate vote")
        await slack.press("U0AHP", CHANNEL, (await workspace.shown_privately("U0AHP", "Wound-care"))["ts"], AGAINST)
        await send_digest(workspace, "U0THIRDSECTOR")
        await open_vote_from_digest(workspace, "U0THIRDSECTOR")
        await slack.press_view("U0THIRDSECTOR", AGAINST)
        reminder = await send_reminder(workspace, "U0MENTALHEALTH")
        await slack.press("U0MENTALHEALTH", slack.dm_channel("U0MENTALHEALTH"), reminder["ts"], AGAINST)
        await workspace.card_says("11 of 12 have voted")

        (decision,) = await list_open_decisions(workspace.demo.bot.store)
        for seat in ("dental", "pharmacy", "optometry", "ahp", "third-sector", "mental-health"):
            vote = await read_store(workspace, lambda tx, seat=seat: tx.live_ballot(decision.id, seat))
            member = f"U0{seat.replace('-', '').upper()}"
            assert (vote.cast_by, vote.capacity, vote.choice) == (member, Capacity.SELF, Choice.AGAINST)
            await workspace.told(member, "You voted Against.")
