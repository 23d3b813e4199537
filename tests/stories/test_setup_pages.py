"""Long set-up steps are split into pages, and moving between them loses nothing."""

from bot.views.bodies import setup
from tests.stories.helpers.setup_pages import DATES, USER
from tests.support.services.bodies.interviewed import hall
from tests.support.stories.body_set_up import open_details, send_for_activation, shown, start_setup, workspace
from tests.support.stories.forms import list_fields, read_page, read_store, submit_pages
from tests.support.stories.interviews import add_old_draft, name_people, resume
from tests.support.stories.your_rules import change_rule
from tests.support.views.body_briefs import SAY, brief

__all__ = ["workspace"]


def enter(workspace, values):
    """Type into the open form without submitting it."""
    view = workspace.slack.stage.modals.top(USER)
    for name, value in values.items():
        view.raw[name] = {name: value}


async def submit_first_of_all_pages(workspace, values):
    """Complete the short form, then reopen the details from "Your rules", and go on to their second page."""
    await workspace.slack.submit(USER, DATES)
    await open_details(workspace, USER)
    await workspace.slack.submit(USER, values)


def read_value(workspace, name):
    element = list_fields(workspace, USER)[name]["element"]
    return element.get("initial_value") or element.get("initial_date") or element["initial_option"]["value"]


async def read_draft(workspace):
    return next(draft for draft in await read_store(workspace, lambda tx: tx.drafts()) if draft.name == "Blaenau")


async def test_a_button_saves_the_page_and_stays_on_it_if_an_answer_is_wrong(workspace):
    slack = workspace.slack
    await start_setup(workspace, "cluster")
    assert read_page(workspace, USER).startswith("Step 2 of 6\n")
    await submit_first_of_all_pages(workspace, DATES)
    assert read_page(workspace, USER).startswith("Step 2 of 6, page 2 of 3\n")
    enter(workspace, {"fill.majority": "13"})
    await slack.press_view(USER, "setup.back")
    assert "It must be from 1 to 12" in read_page(workspace, USER)
    assert read_value(workspace, "fill.majority") == "13"
    enter(workspace, {"fill.majority": "8"})
    await slack.press_view(USER, "setup.back")
    assert read_page(workspace, USER).startswith("Step 2 of 6, page 1 of 3\n")
    assert read_value(workspace, "fill.review_on") == "2027-04-14"
    await slack.submit(USER, {})
    assert read_value(workspace, "fill.majority") == "8"


async def test_an_answer_that_makes_one_on_another_page_wrong_brings_that_field_here(workspace):
    slack = workspace.slack
    await start_setup(workspace, "cluster")
    await submit_first_of_all_pages(workspace, {**DATES, "fill.other_members": "Carers’ Champion"})
    enter(workspace, {"fill.majority": "13"})
    await slack.press_view(USER, "setup.back")
    await slack.submit(USER, {"fill.other_members": ""})
    assert "It must be from 1 to 12" in read_page(workspace, USER)
    assert (await slack.submit(USER, {"fill.majority": "12"})).errors == {}
    fill = (await read_draft(workspace)).fill
    assert (fill["majority"], fill.get("other_members")) == (12, None)


async def test_complete_later_lasts_for_every_page_and_back_leaves_the_review(workspace):
    slack = workspace.slack
    await start_setup(workspace, "pcpg")
    enter(workspace, {"fill.county": "Gwynedd"})
    await slack.submit(USER, {})
    await slack.press_view(USER, "setup.later")
    assert "You’ll need these details before approval." in str(slack.view(USER))
    assert (await submit_pages(workspace, USER, {"fill.meeting_day": "Thursday"})).errors == {}
    fill = (await read_draft(workspace)).fill
    assert (fill["county"], fill["meeting_day"]) == ("Gwynedd", "Thursday")
    for step in ("rules", "people", "people", "officers", "days"):
        assert shown(workspace, USER)[0] == f"setup.{step}"
        await slack.submit(USER, {})
    _, missing, fix, *_ = slack.view(USER)["blocks"]
    assert str(missing).count("Choose Change rules to complete") == 1
    assert "no one" not in str(missing)
    assert "Change rules" in str(fix)
    await slack.press_view(USER, "setup.back")
    assert shown(workspace, USER)[0] == "setup.days"


async def test_a_form_from_before_there_were_pages_saves_everything_and_ends_the_step(workspace):
    await start_setup(workspace, "cluster")
    modals = workspace.slack.stage.modals
    pages = (setup.blanks(brief(), SAY, number=number)["blocks"] for number in (1, 2, 3))
    fields = [block for page in pages for block in page if block["type"] == "input"]
    modals.update(modals.top(USER), {**modals.top(USER).given, "blocks": fields})
    await workspace.slack.submit(USER, {**DATES, "fill.majority": "8", "fill.majority_of": "votes"})
    assert shown(workspace, USER)[0] == "setup.rules"
    fill = (await read_draft(workspace)).fill
    assert (fill["agreed_on"], fill["majority"], fill["majority_of"]) == ("2026-04-14", 8, "votes")


async def test_more_parts_keeps_the_parts_that_were_pasted(workspace):
    await start_setup(workspace, "own")
    enter(workspace, {"own.1": "id: hall"})
    await workspace.slack.press_view(USER, "setup.more")
    assert len(list_fields(workspace, USER)) == setup.OWN_PARTS
    error = (await workspace.slack.submit(USER, {})).errors["own.1"]
    assert "terms of reference. Line 1: title is missing." in error


async def test_a_role_that_was_filled_and_then_removed_does_not_stop_the_approval(workspace):
    slack = workspace.slack
    await add_old_draft(workspace, hall(members="Chair, Vice-Chair, Treasurer, Warden", quorum_number="3"))
    await resume(workspace)
    await change_rule(workspace, "place", holidays="Wales")
    await slack.submit(USER, {})
    await name_people(workspace, {"seats.chair": "U0LEAD", "seats.warden": "U0GP"})
    await slack.press_view(USER, "setup.to.rules")
    await change_rule(workspace, "members", voters="Chair\nVice-Chair\nTreasurer")
    await slack.submit(USER, {})
    await name_people(workspace, {})
    await send_for_activation(workspace, USER)
    await workspace.answer("U0LEAD", "Approve the", "setup.activate")
    await workspace.told(USER, "approved the")
