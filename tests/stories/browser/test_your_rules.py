"""A secretary changes one rule on the page, and then answers for the results that it holds."""

import asyncio

from tests.stories.acts import MESSAGES, OPEN, Step, play
from tests.support.waiting import LONG_TIMEOUT_SECONDS

SECRETARY, LEAD = "Mair Hopkin", "Carys Llewellyn"
RULE = {"confirmed.words": "The landlord must agree.", "confirmed.applies": "Chair’s action"}
DOCUMENT = {"part.1": "9. Consent\n9.1 Building work needs the prior consent of the landlord."}


def take_action(title):
    action = {"title": title, "text": f"That we order {title.lower()}.", "amount": "100", "reason": "It cannot wait."}
    return (
        Step(who=LEAD, types="/quorate urgent", fills=action, keeps=True, shows=("someone else confirms",)),
        Step(who=LEAD, at=OPEN, sends=True, sees=(title, "to confirm that this rule is met")),
    )


async def test_a_rule_is_added_on_the_page_and_then_holds_each_chairs_action(demo, visit):
    steps = (
        Step(who=SECRETARY, types="/quorate terms", taps="rules.document", fills=DOCUMENT, shows=("Quorate has read",)),
        Step(who=SECRETARY, types="/quorate terms", taps="rules.change", row="removing a member", keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="rules.redraw", picks="Another share", shows=("The exact share",)),
        Step(who=SECRETARY, types="/quorate terms", taps="rules.change", row="such as notice of business", keeps=True),
        Step(who=SECRETARY, at=OPEN, taps="rules.find", shows=("prior consent of the landlord",)),
        Step(who=SECRETARY, types="/quorate terms", taps="rules.change", row="such as notice of business", keeps=True),
        Step(who=SECRETARY, at=OPEN, fills=RULE, keeps=True, shows=("· changed",)),
        Step(who=SECRETARY, at=OPEN, fills={"agreed": "Minute 4"}, keeps=True, shows=("Nothing else changes",)),
    )
    window = await visit()
    await play(window, steps)
    async with asyncio.timeout(LONG_TIMEOUT_SECONDS):
        while "still being checked" in await window.dialog.inner_text():
            await window.send()
    asked = {"who": SECRETARY, "at": MESSAGES}
    steps = (
        Step(who=SECRETARY, at=OPEN, sends=True, sees=("Sent for approval.",)),
        Step(who=LEAD, at=MESSAGES, on=("Approve the new rules",), taps="setup.activate", sure=True),
        *take_action("Roof slates"),
        Step(**asked, on=("Confirm the result", "Roof slates"), taps="rule.met", sure=True),
        *take_action("Printer paper"),
        Step(**asked, on=("Confirm the result", "Printer paper"), taps="rule.not-applicable", sure=True),
        *take_action("Wider doors"),
        Step(**asked, on=("Confirm the result", "Wider doors"), taps="rule.not-met", fills={"reason": "Refused."}),
        Step(who=LEAD, sees=("Chair’s action not taken", "Wider doors")),
        Step(who=LEAD, sees=("Roof slates", "confirmed that this rule was met")),
    )
    await play(window, steps)
