"""The Chair checks rules from an interview on the page, and reads those left to people during a meeting."""

from tests.stories.steps import MESSAGES
from tests.support.services.bodies.interviewed import LEFT, hall, send
from tests.support.stories.body_set_up import GENERAL
from tests.support.stories.forms import list_fields
from tests.support.stories.hall import (
    CHAIR,
    REQUEST,
    SECRETARY,
    ask_chair,
    call_meeting_now,
    make_runner,
    read_document,
)
from tests.support.stories.text_window import expect
from tests.support.waiting import LoopLimit


async def _answer_examples(window, demo, judge):
    limit = LoopLimit()
    while demo.slack.view(CHAIR)["callback_id"] == "setup.examples":
        limit.count_turn()
        fields = list_fields(demo, CHAIR).items()
        await window.fill(**{name: "Yes" if judge(block["label"]["text"]) else "No" for name, block in fields})
        await window.send()


async def test_the_chair_checks_rules_from_an_interview_and_reads_those_left_to_people(demo, visit):
    draft = await ask_chair(demo, hall(quorum_number="4"))
    window = await visit(CHAIR, GENERAL)
    await window.go(MESSAGES)
    await window.tap(await window.sees(REQUEST), "setup.activate")
    await expect(window.dialog).to_contain_text("The quorum is five members.")
    await window.picture("approval-examples")
    await _answer_examples(window, demo, read_document)
    await window.tap(window.dialog, "setup.return")
    await expect(window.dialog).to_contain_text("What needs to change?")
    await window.send()
    await window.sees("has been told which answers differed")
    await window.sees("asked for changes to the rules for Hall Committee")

    await send(make_runner(demo), SECRETARY, draft, hall())
    await window.tap(await window.sees(REQUEST), "setup.activate")
    await expect(window.dialog).to_contain_text("The quorum is five members.")
    await _answer_examples(window, demo, lambda question: "quorate" in question or read_document(question))
    await expect(window.dialog).to_contain_text("Your answer: Yes. Quorate’s answer: No.")
    await window.picture("approval-differences")
    await window.send()
    await _answer_examples(window, demo, read_document)
    await expect(window.dialog).to_contain_text("Your answers agree")
    await window.picture("approval-rules")
    await window.send()
    await window.sees("Rules to watch at meetings of Hall Committee", LEFT)

    await call_meeting_now(demo)
    await window.go("general")
    await window.type("/quorate run")
    await window.tap(window.dialog, "console.everyone")
    await window.send()
    await window.tap(window.dialog, "console.left")
    await expect(window.dialog).to_contain_text(LEFT)
