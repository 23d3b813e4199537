"""The Chair checks rules from an interview against the committee's document, in Slack and on the web page."""

import json

from bot.services.bodies.profiles import give_address
from bot.services.setup.activation import AnswerDraft, answer_draft
from bot.terms.interview.terms import list_checks
from tests.stories.helpers.second_person import answer_examples
from tests.support.interview.secretary import EN
from tests.support.outside.phone import Phone
from tests.support.services.bodies.interviewed import LEFT, hall, send
from tests.support.services.world import Query
from tests.support.stories.body_set_up import GENERAL, shown, workspace
from tests.support.stories.console import Console
from tests.support.stories.forms import list_fields, read_page, read_store, submit, wait_for_confirmation
from tests.support.stories.hall import (
    CHAIR,
    REQUEST,
    SECRETARY,
    ask_chair,
    call_meeting_now,
    make_runner,
    read_document,
)
from tests.support.stories.workspace import open_prepared_workspace
from tests.support.waiting import LoopLimit

__all__ = ["workspace"]


def find_hall(workspace):
    return read_store(workspace, lambda tx: tx.body_by_key("hall"))


async def test_the_chair_slips_answers_again_and_approves_with_sentence_beside_rule(workspace):
    await ask_chair(workspace)
    assert "Quorum" not in (await workspace.told(CHAIR, REQUEST))["text"], "the rule would give the answers away"
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    assert "2.1 The quorum is five members." in read_page(workspace, CHAIR)
    first = next(iter(list_fields(workspace, CHAIR).values()))["label"]["text"]
    await answer_examples(workspace, lambda question: read_document(question) != (question == first))
    assert "1 of your answers differs" in read_page(workspace, CHAIR)
    await submit(workspace, CHAIR)
    assert await answer_examples(workspace) == [first]

    blocks = workspace.slack.view(CHAIR)["blocks"]
    rows = [[cell["text"] for cell in block["fields"]] for block in blocks if "fields" in block]
    assert any(row[0] == "“2.1 The quorum is five members.”" and "5" in row[1] for row in rows)
    assert any("own practice" in row[0] for row in rows)
    assert LEFT in read_page(workspace, CHAIR)
    assert await find_hall(workspace) is None
    assert (await submit(workspace, CHAIR)).result == "clear"
    assert first in (await workspace.told(SECRETARY, "approved the rules for Hall Committee"))["text"]
    assert LEFT in (await workspace.told(CHAIR, "Rules to watch at meetings of Hall Committee"))["text"]

    await workspace.slack.command(CHAIR, GENERAL, "/quorate clauses")
    assert LEFT in read_page(workspace, CHAIR).partition("Quorate does not enforce these rules")[2]
    await workspace.slack.close(CHAIR)


async def test_a_wrong_quorum_is_exposed_and_the_author_is_told_which_example_differed(workspace):
    await ask_chair(workspace, hall(quorum_number="4"))
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    page = read_page(workspace, CHAIR)
    assert "Your answer: No. Quorate’s answer: Yes." in page
    assert "2.1 The quorum is five members." in page
    await workspace.slack.press_view(CHAIR, "setup.return")
    await submit(workspace, CHAIR)
    await wait_for_confirmation(workspace, CHAIR, "has been told which answers differed")
    told = await workspace.told(SECRETARY, "asked for changes to the rules for Hall Committee")
    assert "4 are present" in told["text"]
    assert "At first" not in told["text"], "no example is listed twice"
    assert "Their answer: No. Quorate’s answer: Yes." in str(told["blocks"])
    assert await find_hall(workspace) is None


async def test_a_first_attempt_that_differed_is_logged_and_told_even_if_the_form_is_closed(workspace):
    await ask_chair(workspace)
    first = list_checks(hall(), EN)[0]
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace, lambda question: read_document(question) != (question == first.question))
    await workspace.slack.close(CHAIR)
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    await submit(workspace, CHAIR)
    told = await workspace.told(SECRETARY, "approved the rules for Hall Committee")
    assert "At first" in told["text"]
    assert first.question in told["text"]

    def read_log(tx, body, kind):
        (event,) = (event for event in tx.audit(body) if event.type == f"setup:draft:{kind}")
        return json.loads(event.bytes)["data"]

    (example,) = (await read_store(workspace, lambda tx: read_log(tx, "", "examples-differed")))["examples"]
    assert await read_store(workspace, lambda tx: tx.text_of(example["question"])) == first.question
    assert {example["given"], example["expected"]} == {"yes", "no"}
    answered = await read_store(workspace, lambda tx: read_log(tx, tx.body_by_key("hall").id, "answered"))
    assert answered["first_differences"] == [{"person": CHAIR, **example}]


async def test_a_returned_draft_comes_with_the_reason_and_resumes_at_its_summary(workspace):
    await ask_chair(workspace)
    await workspace.answer(CHAIR, REQUEST, "setup.return")
    assert (await submit(workspace, CHAIR, reason="We allow proxies now.")).result == "clear"
    told = await workspace.told(SECRETARY, "asked for changes to the rules for Hall Committee")
    assert "We allow proxies now." in str(told["blocks"])
    await workspace.slack.command(SECRETARY, GENERAL, "/quorate setup")
    await workspace.slack.press_view(SECRETARY, "setup.resume")
    assert shown(workspace, SECRETARY)[0] == "setup.review"


async def test_a_reason_left_open_does_not_return_a_later_submission(workspace):
    draft, do = await ask_chair(workspace), make_runner(workspace)
    await workspace.answer(CHAIR, REQUEST, "setup.return")
    await do(answer_draft, AnswerDraft, SECRETARY, draft=draft, activate=False)
    await send(do, SECRETARY, draft, hall(conflicts="counted"))
    await submit(workspace, CHAIR)
    assert "The draft was changed while this form was open" in read_page(workspace, CHAIR)


async def test_a_form_left_open_does_not_approve_a_changed_draft(workspace):
    draft, do = await ask_chair(workspace), make_runner(workspace)
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    await do(answer_draft, AnswerDraft, SECRETARY, draft=draft, activate=False)
    await send(do, SECRETARY, draft, hall(conflicts="counted"))
    await submit(workspace, CHAIR)
    assert "The draft was changed while this form was open" in read_page(workspace, CHAIR)
    assert await find_hall(workspace) is None


async def test_the_chair_reads_what_is_left_to_people_during_a_meeting(workspace):
    await ask_chair(workspace)
    await workspace.answer(CHAIR, REQUEST, "setup.activate")
    await answer_examples(workspace)
    await submit(workspace, CHAIR)
    await call_meeting_now(workspace)
    console = Console(workspace.slack, CHAIR, GENERAL)
    assert "Quorate does not check 1 of your rules." in await console.open()
    assert LEFT in await console.press("console.left")
    await workspace.slack.close(CHAIR)
    await console.press("console.everyone")
    await console.try_submit()
    assert "Quorate does not check 1 of your rules. Choose Left to people in the menu." in console.text
    before = {block["block_id"] for block in console.view["blocks"] if block["type"] == "actions"}
    assert LEFT in await console.press("console.left")
    await workspace.slack.close(CHAIR)
    after = {block["block_id"] for block in console.view["blocks"] if block["type"] == "actions"}
    assert len(after - before) == 1, "the menu is replaced, so that the same option can be chosen again"


async def test_the_web_page_asks_the_same_examples(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        await ask_chair(workspace)
        email = "carys@example.org"
        await make_runner(workspace)(lambda tx, _: give_address(tx, CHAIR, email), Query, CHAIR)
        phone = Phone(workspace)
        await phone.sign_in(email=email)
        await phone.press("Review")
        page = await phone.press("Approve")
        limit = LoopLimit()
        while questions := {item.group for item in page.items if item.attributes.get("type") == "radio"}:
            limit.count_turn()
            assert await find_hall(workspace) is None
            page = await phone.press("Continue", {text: "Yes" if read_document(text) else "No" for text in questions})
        assert "“2.1 The quorum is five members.”" in page.text
        await phone.press("Approve")
        assert await find_hall(workspace) is not None
