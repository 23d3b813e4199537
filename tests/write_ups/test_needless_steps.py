"""A write-up offers one button for each item, and asks only what it needs to know."""

import pytest

from bot.handlers.core.meeting_answers import confirm_and_store
from bot.services.decisions.confirming import AnswerEntries
from bot.services.minutes.stored import find_stored
from tests.write_ups.meetings.committees import CAT
from tests.write_ups.models import close, open_write_up, read_record, send_own_minutes, start

pytestmark = pytest.mark.e2e
AGENDA = ("Roads", "Parks")


def read_preset(screen) -> str:
    return screen.field("next")["element"]["initial_option"]["value"]


async def test_agreement_is_preset_only_for_a_new_motion(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (_, screen):
        await start(screen)
        blocks = screen.view["blocks"]
        at = blocks.index(screen.find_row("Roads"))
        assert [block["type"] for block in blocks[at - 1 : at + 3]] == ["divider", "section", "actions", "divider"]
        top, *rows = (
            [element["text"]["text"] for element in block["elements"] if element["type"] == "button"]
            for block in blocks
            if block["type"] == "actions"
        )
        assert top == ["Attendance", "Edit notes"]
        assert {len(buttons) for buttons in rows} == {1}

        await screen.tap_row("Roads", "Decision")
        assert read_preset(screen) == "agreed"
        await screen.choose("next", "hands")
        await screen.choose("text", "That the road be closed.")
        await screen.press("console.rows")
        await screen.tap_row("Roads", "Decision")
        assert screen.field("text")["element"]["initial_value"] == "That the road be closed."
        assert read_preset(screen) == "put"


async def test_a_second_decision_is_asked_about_only_if_it_may_replace_the_first(tmp_path):
    async with open_write_up(tmp_path, AGENDA, part_two={"Parks": "Tenders"}) as (_, screen):
        await start(screen)
        await screen.tap_row("Parks", "Record interest")
        await screen.submit(member=CAT, kind="Personal", nature="Lives next door", ruling="Left the room")
        await screen.add_decision("Parks", "That the gate be painted.")
        await screen.add_decision("Parks", "That dogs be kept on leads.")
        assert "Decision recorded." in screen.text

        await screen.tap_row("Parks", "Decision")
        assert "replace or rescind" in str(screen.field("next"))
        await screen.submit(next="put", text="That the gate be oiled instead.")
        assert any("gate be painted" in option for option in screen.options("replaces"))
        for text in ("That the gate be painted.", "That the rule on dogs be rescinded."):
            await screen.press("console.discuss")
            await screen.submit(next="agreed", text=text)
            assert screen.field("replaces"), text
            assert not screen.field("same.rescinds"), "one question is enough"


@pytest.mark.parametrize("refused", [None, 0, 1], ids=["confirmed", "approval refused", "decision refused"])
async def test_she_is_asked_to_check_her_file_only_if_a_result_changed(tmp_path, refused):
    async with open_write_up(tmp_path, AGENDA, earlier_minutes="sent") as (council, screen):
        await start(screen)
        await screen.tap_row("Minutes of", "Record outcome")
        await screen.submit(minutes="approved")
        await screen.add_decision("Parks", "That a swing be bought.", amount="100")
        await close(screen, untouched="Dealt with")
        await send_own_minutes(screen)
        ((chair, entries),) = await council.read(council.list_requests)
        if refused is None:
            await council.give_confirmations()
            assert "awaits confirmation" not in (await read_record(council)).part_one
        else:
            answer = {"decisions": (entries[refused],), "is_correct": False}
            await council.run(confirm_and_store, AnswerEntries, council.find_name(chair), **answer)
        stored = await council.read(lambda tx: find_stored(tx, council.body, council.meeting))
        assert stored.file.is_note_changed is (refused is not None)
