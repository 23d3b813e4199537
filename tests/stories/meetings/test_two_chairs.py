"""The partnership's two Chairs take turns (clause 1.1), and its minutes say whom each member represents."""

from tests.support.stories.console import Console
from tests.support.stories.one_status import SECRETARY, with_story

PMG, PMG_CHAIR = "C0PMG", "U0CHIEFOPERATINGOFFICER"

FIRST, SECOND = "chief-operating-officer", "council-chief-executive"
CHOOSE = "Choose the person in the chair"


async def open_start(story, user):
    await story.go_to_meeting("pmg")
    screen = Console(story.slack, user, PMG)
    await screen.open()
    return screen


async def close_and_read_minutes(story, screen):
    await screen.open_business()
    await screen.fill_in("meeting.close")
    return (await story.type(SECRETARY, "/quorate minutes", PMG)).text


@with_story
async def test_the_chair_who_is_chosen_chairs_throughout_even_if_the_other_starts_the_meeting(story):
    screen = await open_start(story, PMG_CHAIR)
    await screen.press("console.everyone")
    assert CHOOSE in await screen.try_submit()
    await screen.submit(**{"in-chair": SECOND})
    minutes = await close_and_read_minutes(story, screen)
    assert "(Council Chief Executive; in the chair; representing City Council)" in minutes
    assert "Services; representing Clinical Commissioning Group and City Council; non-voting)" in minutes
    assert minutes.count("the chair") == 1


@with_story
async def test_with_one_chair_present_no_answer_is_needed_and_the_other_cannot_be_chosen(story):
    screen = await open_start(story, SECRETARY)
    ticks = {"present.0": [SECOND, "ccg-chief-finance-officer"], "apologies": ["council-s151-officer"]}
    assert CHOOSE in await screen.try_submit(**ticks, **{"in-chair": FIRST})
    await screen.open()
    await screen.submit(**ticks)
    minutes = await close_and_read_minutes(story, screen)
    assert "(Council Chief Executive; in the chair; representing City Council)" in minutes
    assert "(Council s151 Officer; City Council; non-voting)" in minutes.partition("Apologies")[2]
    assert "(Clinical Commissioning Group; non-voting)" in minutes.partition("Absent")[2]
