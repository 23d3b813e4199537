"""The partners split on one motion under an item and agree another, through the screens (clause 4.3)."""

from tests.stories.helpers.one_status import PMG, PMG_CHAIR, start_meeting
from tests.support.stories.one_status import SECRETARY, with_story
from tests.support.stories.workspace import shown
from tests.support.stories.years import YEAR

SPLIT = {"most": "For", "against": ["ccg-chief-finance-officer"]}


@with_story
async def test_a_referral_outlasts_an_unrelated_motion_and_ends_in_a_compromise(story):
    chair = await start_meeting(story, "pmg", PMG_CHAIR, PMG)

    async def split(text, amount, **answers):
        await chair.put(text, "hands", amount, **answers)
        return await chair.submit(**SPLIT)

    await chair.go_to("Flu clinics")
    await split("That we fund ten clinics.", "60000")
    await chair.put("That we print leaflets.", "agreed", "500", replaces="separate decision")
    await story.do(chair.close_meeting())
    minutes = (await story.type(SECRETARY, "/quorate minutes", PMG)).text
    assert ("REFERRED to the next meeting" in minutes, "REFERRED." in minutes) == (True, False)

    form = await story.type(SECRETARY, "/quorate meeting new", PMG)
    await form.submit(date=story.get_day(28), time="10:00", place="Town hall")
    await story.go_to_meeting("pmg")
    await chair.start()
    await chair.open_business()
    assert f"Still to be decided: pmg-{YEAR}-" in await chair.go_to("Flu clinics")
    await chair.discuss()
    assert "Does this continue a referral" in await chair.submit(text="That we fund nine clinics.", amount="54000")
    await chair.submit(how="hands", replaces=f"Continues pmg-{YEAR}-")
    assert "dispute procedure" in await chair.submit(**SPLIT)
    await chair.put("That we fund seven clinics.", "agreed", "45000", replaces="nine clinics")
    await story.do(chair.close_meeting())
    minutes = (await story.type(SECRETARY, "/quorate minutes", PMG)).text
    assert f"This motion was put in place of pmg-{YEAR + 1}-1." in minutes
    await story.type(SECRETARY, "/quorate decisions", PMG)
    log = str(story.slack.messages(PMG, SECRETARY)[-1]["blocks"])
    explanation = (await story.type(SECRETARY, f"/quorate explain pmg-{YEAR + 1}-1", PMG)).text
    for screen in (minutes, log, explanation):
        assert f"Not agreed, then replaced by pmg-{YEAR + 1}-2" in screen
        assert "dispute procedure" not in screen


@with_story
async def test_a_motion_that_its_own_meeting_replaced_is_not_said_to_be_referred(story):
    chair = await start_meeting(story, "pmg", PMG_CHAIR, PMG)
    await chair.go_to("Flu clinics")
    await chair.put("That we fund ten clinics.", "hands", "60000")
    await chair.submit(**SPLIT)
    await chair.put("That we fund seven clinics.", "agreed", "45000", replaces="ten clinics")
    await story.do(chair.close_meeting())
    minutes = (await story.type(SECRETARY, "/quorate minutes", PMG)).text
    assert "NOT AGREED (1 for, 1 against): That we fund ten clinics." in minutes
    assert "A show of hands was taken. Not agreed, then replaced by" in minutes
    explanation = (await story.type(SECRETARY, f"/quorate explain pmg-{YEAR}-1", PMG)).text
    summary = next(shown(post) for post in story.slack.messages(PMG, SECRETARY) if "Meeting summary" in post["text"])
    for screen in (minutes, explanation, summary):
        assert "Not agreed" in screen
        assert "referred" not in screen.lower(), screen


async def refer_and_put_again(story, caller, **notice):
    """The motion has its wording and cost, and there is one question about it."""
    chair = await start_meeting(story, "pmg", PMG_CHAIR, PMG)
    await chair.go_to("Flu clinics")
    await chair.put("That we fund ten clinics.", "hands", "60000")
    await chair.submit(**SPLIT)
    await story.do(chair.close_meeting())
    form = await story.type(caller, "/quorate meeting new", PMG)
    await form.submit(**notice, date=story.get_day(28), time="10:00", place="Town hall")
    await story.go_to_meeting("pmg")
    await chair.start()
    await chair.open_business()
    await chair.go_to("Flu clinics")
    await chair.discuss()
    motion = await chair.submit()
    assert ("That we fund ten clinics." in motion, "£60,000" in motion) == (True, True)
    if not chair.field("replaces"):
        await chair.submit(how="hands")
    await chair.submit(how="hands", replaces=f"Continues pmg-{YEAR}-")
    assert "dispute procedure" in await chair.submit(**SPLIT)


@with_story
async def test_a_referred_motion_is_not_retyped_under_the_item_that_carries_it(story):
    await refer_and_put_again(story, SECRETARY)


@with_story
async def test_a_referred_motion_is_not_retyped_at_a_meeting_that_is_called_for_it(story):
    await refer_and_put_again(story, "U0COUNCILCHIEFEXECUTIVE", kind="extraordinary", matters="Flu clinics")
