"""A year later a plan is owed: the secretary says that it is done, and the Lead takes that back, through Slack's API."""

from datetime import timedelta

import pytest

from tests.stories.over_time.not_held import mark_meetings_not_held
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown
from tests.support.views.reading import read

YEAR = timedelta(days=360)


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as open_one:
        yield open_one


async def listed(workspace, user):
    """What `/quorate duties` answers somebody privately in the channel."""
    before = {one["ts"] for one in workspace.slack.messages(CHANNEL, user)}
    await workspace.slack.command(user, CHANNEL, "/quorate duties")
    return next(one for one in reversed(workspace.slack.messages(CHANNEL, user)) if one["ts"] not in before)


async def test_a_plan_is_owed_said_to_be_done_and_taken_back(workspace):
    slack = workspace.slack
    await workspace.advance(YEAR)
    shown = await listed(workspace, "U0LEAD")
    assert "Produce the annual spending plan" in shown["text"]
    assert "Other tasks: Rhydfelin Cluster" in read(shown["blocks"])
    assert "Other tasks: Rhydfelin Cluster" not in read((await listed(workspace, "U0OPTOMETRY"))["blocks"])
    await slack.command("U0SECRETARY", CHANNEL, "/quorate done")
    options = slack.view("U0SECRETARY")["blocks"][0]["element"]["options"]
    plan = next(one["value"] for one in options if "spending-plan" in one["value"])
    outcome = await workspace.fill_in("U0SECRETARY", duty=plan, note="https://example.org/plan")
    assert outcome.errors == {}, outcome
    assert slack.view("U0SECRETARY") is None
    assert "Produce the annual spending plan" not in (await listed(workspace, "U0LEAD"))["text"]
    await workspace.answer("U0LEAD", "Marked as done by", "duty.undo")
    await workspace.told("U0LEAD", "Task reopened")
    assert "Produce the annual spending plan" in (await listed(workspace, "U0LEAD"))["text"]
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate done")
    assert "You have no task to mark as done" in str(slack.view("U0OPTOMETRY"))


async def test_what_was_missed_all_year_is_said_not_to_be_needed_at_once(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    place = slack.dm_channel(user)
    await workspace.advance(YEAR)
    await slack.command(user, place, "/quorate duties")
    report = "Send the monthly pooled fund report"
    assert f"{report}\n⚠️ 12 overdue since 30 Nov 2026" in shown(list_dms(slack, user)[-1])
    await slack.command(user, place, "/quorate done")
    options = slack.view(user)["blocks"][0]["element"]["options"]
    (every,) = [one["value"] for one in options if one["text"]["text"].startswith(f"All 12: {report}")]
    outcome = await workspace.fill_in(user, duty=every, became="not-needed", note="")
    assert set(outcome.errors) == {"note"}
    outcome = await workspace.fill_in(user, duty=every, became="not-needed", note="The fund never opened")
    assert outcome.errors == {}, outcome
    await slack.command(user, place, "/quorate duties")
    assert f"{report}\n⚠️" not in shown(list_dms(slack, user)[-1])
    await workspace.told("U0CHIEFOPERATINGOFFICER", "Marked as no longer needed by")


def own_page(workspace, user):
    """One's own page as it lies open, without opening it again."""
    return str(workspace.slack.stage.modals.homes[user].given)


async def test_the_page_on_which_it_was_said_to_be_done_shows_that_at_once(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await workspace.advance(YEAR)
    await mark_meetings_not_held(workspace, user)
    shown = await slack.home(user)
    row = next(block for block in shown["blocks"] if block.get("accessory", {}).get("action_id") == "duty.done")
    duty = row["accessory"]["value"]
    await slack.press_view(user, "duty.done", block_id=row["block_id"], home=True)
    outcome = await workspace.fill_in(user, note="It is on the shared drive")
    assert outcome.errors == {}, outcome
    await workspace.told(user, "Marked as done.")
    await workspace.until(lambda: duty not in own_page(workspace, user), "the page without it")


async def test_a_page_of_ones_own_is_left_alone_by_what_is_done_elsewhere(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await workspace.advance(YEAR)
    await slack.home(user)
    before = slack.stage.modals.homes[user].hash
    await slack.command(user, CHANNEL, "/quorate done")
    options = slack.view(user)["blocks"][0]["element"]["options"]
    await workspace.fill_in(user, duty=options[0]["value"], note="")
    assert slack.stage.modals.homes[user].hash == before
