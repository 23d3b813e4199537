"""An answer to a form or a button that stays in Slack must not keep the words of business that is hidden or erased."""

import pytest

from bot.services.agenda.adding_items import LeaveOut, leave_out
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.erasure import Erase, WordsErased, erase
from storage.facts import Act
from tests.support.simulated import list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.meetings.console import MOTION, chair, read_item, secretary
from tests.support.stories.meetings.running import GP, LEAD, SECRETARY, console, workspace
from tests.support.stories.workspace import shown

__all__ = ["chair", "secretary", "workspace"]

ITEM = "Winter pressures"


async def run(workspace, service, command, by=SECRETARY, **facts):
    act = Act(team=workspace.slack.world.team_id, person=by, via="button")
    answer = await workspace.demo.bot.store.run(service, command(act=act, **facts))
    await workspace.move(seconds=1, settle=True)
    return answer


async def mark(workspace):
    item = await read_item(workspace, ITEM)
    assert (await run(workspace, keep_confidential, KeepConfidential, item=item.id, reason="Staffing")).confidential


def list_kept(workspace, person, words):
    return [shown(kept) for kept in list_dms(workspace.slack, person) if not kept["ephemeral"] and words in shown(kept)]


@pytest.fixture
async def returned(workspace, chair, secretary):
    await chair.close_meeting(confirmed="yes")
    await chair.press("minutes.send")
    await secretary.choose("notes", "Nurse Pangolin was named.")
    await secretary.submit(text=MOTION)
    await workspace.slack.dismiss(SECRETARY)
    return await workspace.told(SECRETARY, "Pangolin")


async def test_returned_notes_move_to_a_window_when_their_item_is_marked(workspace, returned):
    await mark(workspace)
    assert list_kept(workspace, SECRETARY, "Pangolin") == []
    assert "Nurse Pangolin was named." in await workspace.open_message(SECRETARY, returned)


@pytest.mark.usefixtures("returned")
async def test_erasing_reaches_returned_notes(workspace):
    body = await read_store(workspace, lambda tx: tx.body_by_key("cluster").id)
    gone = {"words": "Pangolin", "person": "", "reason": "A mistake", "instead": "Erased"}
    assert isinstance(await run(workspace, erase, Erase, body=body, **gone), WordsErased)
    assert list_kept(workspace, SECRETARY, "Pangolin") == []


async def test_a_receipt_for_an_interest_declared_from_home_follows_its_item(workspace, chair):
    await workspace.slack.home(GP)
    await workspace.slack.press_view(GP, "interest.declare", block_id="personal", home=True)
    form = console(workspace, GP)
    await form.choose("about", "An agenda item")
    await form.submit(item=ITEM, kind="personal", nature="My sister runs the ward.")
    receipt = await workspace.told(GP, "Interest declared.")
    assert ITEM in shown(receipt)

    await mark(workspace)
    assert list_kept(workspace, GP, ITEM) == []
    assert ITEM in await workspace.open_message(GP, receipt)

    await workspace.slack.dismiss(GP)
    await chair.open()
    await chair.submit(ruling="Must withdraw")
    window = await workspace.open_message(GP, receipt)
    assert ("Interest declared." in window, ITEM in window) == (True, False)


@pytest.mark.parametrize("is_marked_first", [True, False])
async def test_a_refusal_that_lasts_does_not_quote_an_item(workspace, chair, is_marked_first):
    await chair.next_item()
    if is_marked_first:
        await mark(workspace)
    item = await read_item(workspace, ITEM)
    assert (await run(workspace, leave_out, LeaveOut, LEAD, item=item.id)).finding.code == "item-settled"
    (refusal,) = list_kept(workspace, LEAD, "already been dealt with")
    assert ("This item has" in refusal, ITEM in refusal) == (True, False)
