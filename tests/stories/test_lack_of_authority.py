"""The partnership's secretary defers an item because a member lacks authority (clause 5.2)."""

from tests.stories.helpers.one_status import PMG, read_messages, start_meeting
from tests.support.stories.console import Console
from tests.support.stories.one_status import SECRETARY, Story, with_story
from tests.support.stories.workspace import shown

FINANCE, SEAT = "U0CCGCHIEFFINANCEOFFICER", "ccg-chief-finance-officer"


async def check_effects(story: Story) -> None:
    assert "recorded that you need your organisation’s approval" in read_messages(story, FINANCE)
    await story.type(FINANCE, "/quorate duties", PMG)
    assert "Get your organisation’s approval: Flu clinics" in shown(story.slack.messages(PMG, FINANCE)[-1])
    minutes = (await story.type(SECRETARY, "/quorate minutes", PMG)).text
    assert "did not have authority to decide" in minutes
    await story.press(FINANCE, "minutes.correct", "Flu clinics")
    await story.do(Console(story.slack, FINANCE, PMG).submit(words="I had authority."))
    assert "I had authority." in read_messages(story, SECRETARY)


@with_story
async def test_in_a_write_up(story):
    secretary = await start_meeting(story, "pmg", SECRETARY, PMG, days_late=2)
    await secretary.go_to("Flu clinics")
    await secretary.choose("next", "deferred")
    await story.do(secretary.submit(**{"lacks-authority": SEAT}))
    assert "Deferred, because Imran Sheikh lacks authority" in await secretary.press("console.rows")
    await secretary.go_item_by_item()
    await story.do(secretary.close_meeting())
    await check_effects(story)


@with_story
async def test_from_the_menu_at_a_live_meeting(story):
    secretary = await start_meeting(story, "pmg", SECRETARY, PMG)
    await secretary.go_to("Flu clinics")
    await story.do(secretary.fill_in("console.defer", **{"lacks-authority": SEAT}))
    await story.do(secretary.close_meeting())
    await check_effects(story)
