"""A casting vote that the secretary records counts once the Chair has confirmed it."""

from tests.stories.meetings.recorded_tie import CHAIR, PCPG, record_casting_vote, start_meeting
from tests.support.stories.meetings.running import workspace
from tests.support.stories.workspace import shown
from tests.support.stories.years import YEAR

__all__ = ["workspace"]


async def test_the_secretary_finishes_the_meeting_alone_and_the_chair_confirms_with_one_tap(workspace):
    secretary = await start_meeting(workspace, "Falls service")
    assert "To be confirmed" in await record_casting_vote(secretary, "Falls service")
    minutes = await secretary.close_meeting()
    assert minutes.index("awaits confirmation by a second person") < minutes.index("RESOLVED, on the")
    assert "Your casting vote: For" in shown(await workspace.told(CHAIR, "Confirm this result"))
    await workspace.answer(CHAIR, "Confirm this result", "entry.confirm")
    await workspace.until(
        lambda: any("Carried" in shown(message) for message in workspace.slack.messages(PCPG, CHAIR)), "the result"
    )


async def test_the_secretary_withdraws_an_entry_from_the_page_about_it(workspace):
    secretary = await start_meeting(workspace, "Falls service")
    await record_casting_vote(secretary, "Falls service")
    await secretary.close_meeting()
    slack, person = workspace.slack, secretary.user
    while slack.view(person):
        await slack.close(person)
    await slack.command(person, PCPG, f"/quorate status pcpg-{YEAR}-1")
    await workspace.until(lambda: "Withdraw entry" in str(slack.view(person)), "the page")
    row = next(block for block in slack.view(person)["blocks"] if "Withdraw entry" in str(block))
    await slack.press_view(person, "entry.refuse", row["elements"][0]["value"], block_id=row["block_id"])
    await workspace.until(lambda: "Withdraw entry" not in str(slack.view(person)), "the page to change")
    assert "Tied, so not carried" in secretary.text
