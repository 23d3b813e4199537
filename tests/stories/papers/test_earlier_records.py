"""The secretary uploads a workbook of earlier records, answers its questions and confirms the preview."""

import asyncio

from bot.handlers.bodies import earlier as handlers
from tests.stories.papers.helpers.earlier_records import HEAD
from tests.support.imports.workbooks import save
from tests.support.simulated import hand_in
from tests.support.stories.body_set_up import workspace
from tests.support.stories.workspace import CHANNEL
from tests.support.views.reading import read

__all__ = ["workspace"]

USER = "U0SECRETARY"


def show(slack):
    return "\n".join(read(slack.view(USER)["blocks"]))


async def upload(slack, *rows):
    await slack.command(USER, CHANNEL, "/quorate earlier")
    return await slack.submit(USER, {"file": [hand_in(slack, "before.xlsx", save({"Decisions": [HEAD, *rows]}))]})


async def answer(slack, value):
    (field,) = [block["block_id"] for block in slack.view(USER)["blocks"] if block["type"] == "input"]
    return await slack.submit(USER, {field: value})


async def test_nothing_is_imported_until_the_preview_is_confirmed(workspace):
    slack = workspace.slack
    for _ in range(2):
        await upload(slack, ["Falls classes", "12 May 2026", 12.5, "Ann"])
        assert "Decisions: Column D (“Proposer”)." in show(slack)
        await answer(slack, "thousands")
        assert "Decisions: 1 row, for £12,500." in show(slack)
        await slack.close(USER)
    await upload(slack, ["Falls classes", "12 May 2026", 12.5, "Ann"])
    await answer(slack, "thousands")
    assert (await slack.submit(USER, {})).result == "clear"

    await upload(slack, ["Falls classes", "12 May 2026", 13])
    await answer(slack, "thousands")
    assert "Amount: was £12,500, now £13,000." in show(slack)
    await answer(slack, "new")
    assert "Decisions: 1 row, for £13,000." in show(slack), "a different answer is previewed before it is applied"


async def test_a_problem_that_follows_an_answer_leads_back_to_the_upload(workspace):
    slack = workspace.slack
    await upload(slack, ["Falls classes", "some day", 12.5])
    await answer(slack, "thousands")
    assert slack.view(USER)["callback_id"] == "earlier.give"
    assert "Decisions, row 2: Write “some day” as a date" in show(slack)


async def test_a_slow_workbook_is_acknowledged_first_and_previewed_later(workspace, monkeypatch):
    slack = workspace.slack
    monkeypatch.setattr(handlers, "WAIT_SECONDS", 0.0)
    await upload(slack, ["Falls classes", "12 May 2026", 12.5])
    assert "Keep this window open" in show(slack)
    async with asyncio.timeout(30):
        while slack.view(USER)["callback_id"] != "earlier.preview":  # noqa: ASYNC110
            await asyncio.sleep(0.1)
    monkeypatch.undo()
    await answer(slack, "thousands")
    assert "£12,500" in show(slack)
