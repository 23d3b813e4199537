"""A meeting on the page: the notice while the date is picked, the page from which it is run, the panel for all."""

from datetime import datetime, timedelta

import pytest
from playwright.async_api import expect

from tests.support.browsers import NARROW

pytestmark = pytest.mark.browser


async def test_a_meeting_is_called_and_run_in_a_window(demo, visit):
    now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    days = [(now + timedelta(days=ahead)).date().isoformat() for ahead in (3, 10)]
    window = await visit(viewport=NARROW)
    await window.type("/quorate meeting new")
    await expect(window.dialog).to_be_visible()
    await window.fill(kind="Additional", date=days[0])
    await expect(window.dialog).to_contain_text("meetings need")
    await window.picture("meeting-too-soon")
    await window.fill(date=days[1], time="14:00", place="Town hall", matters="Winter pressures\nFlu clinics")
    await expect(window.dialog).to_contain_text("This meets the")
    await window.picture("meeting-form")
    await window.send()
    await window.fill(part_two=("None",))
    await window.send()
    await window.sees("Meeting called.")
    await window.sees("For discussion", "Winter pressures")
    await window.picture("meeting-notice")
    await demo.move(to=f"{days[1]}T14:00:00+00:00")
    await window.type("/quorate run")
    here = ("Carys Llewellyn", "Dr Rhodri Pugh", "Anita Desai", "Huw Bevan", "Siân Maddocks", "Margaret Osei")
    await window.fill(present=here)
    await window.picture("meeting-start")
    await window.send()
    await expect(window.dialog).to_contain_text("Quorate, 6 present")
    await tap(window, "meeting.attendance")
    await window.fill(apologies=("Tomos Vaughan",))
    await window.picture("meeting-attendance")
    await window.send()
    await window.fill(interests="None")
    await window.send()
    await window.fill(text="That we hold flu clinics on Saturdays.")
    await window.picture("meeting-item")
    await window.send()
    await window.fill(how="Show of hands")
    await window.picture("meeting-motion")
    await window.send()
    await window.tap(window.dialog, "console.names")
    await window.fill(most="For")
    await window.fill(against=("Huw Bevan",))
    await expect(window.dialog).to_contain_text("5 for, 1 against")
    await window.picture("meeting-hands")
    await window.tap(window.dialog, "console.slack")
    await expect(window.dialog).to_contain_text("0 of 6 have voted")
    await window.picture("meeting-vote")
    await window.close()
    await window.sees("In the chair: ", "A vote is open")
    await window.picture("meeting-panel")


async def tap(window, action):
    """Tap a button of the open page, and wait for what it opens."""
    await window.dialog.locator(f'[data-action-id="{action}"]').click()
