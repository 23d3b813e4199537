"""Set-up says what goes unchecked, needs only the details that results depend on, and lets them be corrected."""

import pytest

from tests.support.stories.body_set_up import GENERAL, open_details, send_for_activation, start_setup, workspace
from tests.support.stories.forms import list_fields, read_page, read_preset, submit_pages
from tests.support.stories.interviews import name_people
from tests.support.stories.your_rules import CHAIR, USER, change_rule, open_rule, read_draft, read_terms, save_rule

__all__ = ["workspace"]

ONLY = "Quorate checks only the rules on this page."
CHARITY = {"fill.casting_vote": "none", "fill.written": "majority"}


@pytest.mark.parametrize("model", ["cluster", "pmg"])
async def test_no_detail_is_required_where_no_result_depends_on_one(workspace, model):
    await start_setup(workspace, model)
    assert all(field["optional"] for field in list_fields(workspace, USER).values())


async def test_not_applicable_leaves_an_optional_detail_empty(workspace):
    await start_setup(workspace, "pmg")
    assert not (
        await submit_pages(workspace, USER, {"fill.monitoring": "n/a", "fill.authorised_officers": "Jo"})
    ).errors
    assert (await read_draft(workspace)).fill == {"authorised_officers": "Jo"}


async def test_the_secretary_and_the_chair_are_told_that_other_rules_go_unchecked(workspace):
    await start_setup(workspace, "charity")
    await submit_pages(workspace, USER, CHARITY)
    assert ONLY in read_page(workspace, USER)
    assert "Members can see how others voted." in read_page(workspace, USER)
    await open_rule(workspace, "confirmed")
    assert read_preset(workspace, USER, "confirmed.applies") == "Every decision"
    await save_rule(workspace, "confirmed", {"words": "Business needs a week’s notice."})
    await workspace.slack.submit(USER, {})
    await name_people(workspace, {"seats.chair": CHAIR})
    await send_for_activation(workspace, USER)
    await workspace.answer(CHAIR, ONLY, "setup.activate")
    await workspace.told(USER, "approved the")
    assert [rule.applies for rule in (await read_terms(workspace, GENERAL)).unchecked] == ["every"]


async def test_a_charity_can_correct_its_model_after_adding_special_business(workspace):
    await start_setup(workspace, "charity")
    await submit_pages(workspace, USER, CHARITY)
    await change_rule(workspace, "business", name="Leases", share="two-thirds", base="members")
    await open_details(workspace, USER)
    assert read_preset(workspace, USER, "fill.written") == "More than half of all the trustees"
    assert not (await submit_pages(workspace, USER, {"fill.constitution": "association", "fill.written": "all"})).errors
    page = read_page(workspace, USER)
    assert "19(3)" in page
    assert "15(3)" not in page
    assert "all 8" in next(line for line in page.splitlines() if line.startswith("Leases: 6 of 8"))


async def test_a_detail_that_a_changed_rule_would_undo_is_refused(workspace):
    await start_setup(workspace, "charity")
    await submit_pages(workspace, USER, CHARITY)
    await change_rule(workspace, "majority", share="two-thirds")
    await open_details(workspace, USER)
    refused = await submit_pages(workspace, USER, {"fill.majority_of": "votes"})
    assert "make this change on Your rules" in refused.errors["fill.majority_of"]
