"""A year later a plan is owed: the secretary says that it is done, and the Lead takes that back, through Slack's API."""

from __future__ import annotations

from datetime import timedelta

import pytest

from tests.stories.workspace import CHANNEL, open_prepared_workspace, shown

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
    assert "Produce the spending plan for the year" in shown["text"]
    assert "what everybody has to do" in shown["text"]
    assert "what everybody has to do" not in (await listed(workspace, "U0OPTOMETRY"))["text"]
    await slack.command("U0SECRETARY", CHANNEL, "/quorate done")
    options = slack.view("U0SECRETARY")["blocks"][0]["element"]["options"]
    plan = next(one["value"] for one in options if "spending-plan" in one["value"])
    outcome = await workspace.fill_in("U0SECRETARY", duty=plan, note="https://example.org/plan")
    assert outcome.errors == {}, outcome
    assert "Recorded. Nobody is asked" in str(slack.view("U0SECRETARY"))
    assert (
        "Produce the spending plan"
        not in (await listed(workspace, "U0LEAD"))["text"].split("what everybody has to do")[0]
    )
    await workspace.answer("U0LEAD", "task as done", "duty.undo")
    await workspace.told("U0LEAD", "This was taken back")
    assert (
        "Produce the spending plan for the year"
        in (await listed(workspace, "U0LEAD"))["text"].split("what everybody has to do")[0]
    )
    await slack.command("U0OPTOMETRY", CHANNEL, "/quorate done")
    assert "Nothing here needs your word" in str(slack.view("U0OPTOMETRY"))


async def test_what_was_missed_all_year_is_said_not_to_be_needed_at_once(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    place = slack.dm_channel(user)
    await workspace.advance(YEAR)
    await slack.command(user, place, "/quorate duties")
    report = "Send the monthly report on the pooled funds"
    assert f"{report} – missed 12 times, from Monday 30 November 2026" in shown(slack.dms(user)[-1])
    await slack.command(user, place, "/quorate done")
    options = slack.view(user)["blocks"][0]["element"]["options"]
    (every,) = [one["value"] for one in options if one["text"]["text"].startswith(f"All 12: {report}")]
    outcome = await workspace.fill_in(user, duty=every, became="not-needed", note="")
    assert set(outcome.errors) == {"note"}
    outcome = await workspace.fill_in(user, duty=every, became="not-needed", note="The fund never opened")
    assert outcome.errors == {}, outcome
    await slack.command(user, place, "/quorate duties")
    assert f"{report} – missed" not in shown(slack.dms(user)[-1])
    await workspace.told("U0CHIEFOPERATINGOFFICER", "no longer needed in Partnership Management Group")


def own_page(workspace, user):
    """One's own page as it lies open, without opening it again."""
    return str(workspace.slack.stage.modals.homes[user].given)


async def test_the_page_on_which_it_was_said_to_be_done_shows_that_at_once(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await workspace.advance(YEAR)
    shown = await slack.home(user)
    found = (one for block in shown["blocks"] for one in block.get("elements", ()))
    duty = next(one["value"] for one in found if one.get("action_id") == "duty.done")
    await slack.press_view(user, "duty.done", duty, home=True)
    outcome = await workspace.fill_in(user, note="It is on the shared drive")
    assert outcome.errors == {}, outcome
    assert "Recorded. Nobody is asked" in str(slack.view(user))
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
