"""The web page has no script to add a box, so one box takes the whole of an item's notes."""

from datetime import datetime

from tests.support.outside.pages import demo, sign_in_as
from tests.support.stories.meetings.running import LEAD, begun, console

__all__ = ["demo"]


async def test_hide_keeps_long_notes_and_stays_open_if_they_are_too_long(demo):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await begun(demo)
    screen = console(demo)
    await screen.go_to("Winter pressures")
    phone, text = await sign_in_as(demo, LEAD), "word " * 3999 + "final"
    await phone.press("Run meeting")
    refused = await phone.press("Hide", {"Notes for the minutes": f"{text}!"})
    assert "by 1 character" in refused.text
    assert [item.label.strip() for item in refused.items if item.tag == "textarea"][-1] == f"{text}!"
    await phone.press("Hide", {"Notes for the minutes": text})
    page = await phone.press("Run meeting")
    boxes = [item.label.strip() for item in page.items if item.tag == "textarea" and item.group.startswith("Notes")]
    assert " ".join(boxes) == text
