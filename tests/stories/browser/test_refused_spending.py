"""A meeting refuses to ratify spending, and the Lead records how much was already committed."""

import pytest
from playwright.async_api import expect

from tests.stories.acts import MESSAGES, Step, play

pytestmark = pytest.mark.browser
LEAD = "Carys Llewellyn"
VOTERS = (
    *("U0LEAD", "U0GP", "U0PHARMACY", "U0DENTAL", "U0OPTOMETRY", "U0NURSING", "U0AHP", "U0MEDICINES"),
    *("U0THIRDSECTOR", "U0MENTALHEALTH", "U0SENIORMANAGER"),
)
REQUEST = ("Record what was already committed",)


async def test_the_lead_records_what_was_committed_before_a_refusal(demo, visit):
    for person in VOTERS:
        await demo.tap(person, "vote.for")
    await demo.move(moment=next(moment for moment in await demo.moments() if moment.endswith(":close")))
    await demo.said("Carried, not yet final")
    state = await demo.move(seconds=1)
    meeting = next(moment for moment in state["moments"] if moment["label"] == "To the next meeting (cluster)")
    await demo.move(moment=meeting["id"])
    await demo.told("U0LEAD", "is due to start")
    request = await demo.told("U0SIGNATORY", "Sign")  # Unsigned spending never starts, so none could be committed.
    await demo.slack.press("U0SIGNATORY", demo.slack.dm_channel("U0SIGNATORY"), request["ts"], "signature.sign")
    await demo.move(seconds=4 * 24 * 3600)
    window = await visit()
    await play(
        window, [Step(who=LEAD, at=MESSAGES, on=("Did the meeting on",), taps="ratification.record", keeps=True)]
    )
    await expect(window.field("present").first).to_be_visible()
    for member in await window.dialog.get_by_role("checkbox").all():
        await member.check()
    await window.dialog.get_by_label("Not ratified").check()
    await window.dialog.get_by_role("button", name="Save").click()
    await window.dialog.get_by_label("Yes, the meeting refused it").check()
    await window.send()
    steps = (
        Step(
            who=LEAD,
            at=MESSAGES,
            on=REQUEST,
            taps="money.committed",
            fills={"amount": "1,500"},
            sees=("now in the financial log",),
        ),
        Step(who=LEAD, at=MESSAGES, sees=("Already committed: £1,500.",)),
    )
    await play(window, steps)
