"""A meeting is written up after a vote has replaced one of its motions."""

from tests.stories.helpers.one_status import NINE, add_budget, carry, start_meeting
from tests.support.stories.one_status import LEAD, SECRETARY, with_story
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.years import YEAR


@with_story
async def test_the_motion_reaches_the_minutes_without_retyping_and_only_the_vote_counts(story):
    await add_budget(story)
    secretary = await start_meeting(story, "cluster", SECRETARY, CHANNEL, days_late=2)
    vote = await story.type(LEAD, "/quorate open")
    await vote.choose("class", "Financial")
    proposal = {"title": "Boiler repair", "text": "Repair the boiler", "amount": "5000"}
    await story.do(vote.submit(**proposal, date=story.get_day(5), time="17:00"))
    ref = f"cluster-{YEAR}-2"
    await carry(story, ref, NINE)

    await secretary.open()
    await secretary.go_to("Flu clinics")
    await secretary.put("Repair the boiler", "agreed", "4200", notes="Two quotes were read.")
    (field,) = (block["block_id"] for block in secretary.view["blocks"] if "replaced this" in str(block))
    assert "now in its item’s notes" in await secretary.submit(**{field: "replaced this"})
    assert "go back and put" not in await secretary.press("meeting.close")
    minutes = await story.do(secretary.submit(confirmed="yes"))
    for line in ("Two quotes were read.", "Motion agreed: Repair the boiler", "£4,200", f"{ref} replaced this motion"):
        assert minutes.count(line) == 1
    assert "Not reached" not in minutes
    await story.workspace.slack.command(SECRETARY, CHANNEL, "/quorate budgets")
    await story.workspace.shown_privately(SECRETARY, "£95,000 left")
