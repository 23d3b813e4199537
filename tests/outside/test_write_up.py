"""A write-up on the web page has the same agenda, forms and closing question as in Slack."""

from datetime import datetime, timedelta

from tests.support.outside.pages import demo, sign_in_as
from tests.support.stories.meetings import running

__all__ = ["demo"]


async def test_a_meeting_is_written_up_from_its_agenda(demo):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await running.called(demo)
    held = datetime.fromisoformat(f"{running.day(demo, 10)}T14:00:00+00:00")
    await demo.move(to=(held + timedelta(days=2)).isoformat())
    await running.console(demo).start()
    phone = await sign_in_as(demo, running.LEAD)
    await phone.press("Run meeting")
    await phone.press("None declared")
    await phone.press("Decision")
    page = await phone.press("Record outcome", {"Motion": "That we open more beds."})
    assert "Decision recorded." in page.text
    assert "That we open more beds." in page.text
    await phone.press("Defer")
    assert "Deferred to the next meeting" in (await phone.press("Done")).text
    await phone.press("Close meeting")
    answers = {"What happened": "Dealt with", "Is the financial log complete?": "Yes, it’s complete"}
    assert "Meeting closed." in (await phone.press("Close meeting", answers)).text
