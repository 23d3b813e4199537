"""A vote leaves a member one message, and by default its result only if the channel would not tell them."""

from tests.support.simulated import list_dms
from tests.support.stories.one_status import LEAD, with_story
from tests.support.stories.workspace import CHANNEL, shown

PROMPT, ABSENT, KEEN = "U0PHARMACY", "U0OPTOMETRY", "U0AHP"


@with_story
async def test_a_result_goes_to_those_who_chose_it_or_would_miss_something(story):
    settings = await story.type(KEEN, "/quorate notify")
    assert "Results stay in the channel.\nThis is your current setting." in settings.text
    await story.do(settings.press("notices.all"))
    del story.slack.world.channels[CHANNEL].members[ABSENT]
    for action in ("vote.for", "vote.against"):
        await story.press(PROMPT, action, channel=CHANNEL)
    (receipt,) = list_dms(story.slack, PROMPT)
    assert "You voted Against" in shown(receipt)

    await story.wait(days=6)

    def has_result(person):
        return any("4 for, 2 against" in message["text"] for message in list_dms(story.slack, person))

    assert [has_result(person) for person in (PROMPT, ABSENT, KEEN, LEAD)] == [False, True, True, True]
