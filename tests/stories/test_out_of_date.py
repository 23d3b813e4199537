"""A button or form that Quorate doesn't know says that it is out of date, and never looks as if it had worked."""

import pytest

from bot.views.components import form
from bot.views.components.blocks import actions, button, section
from tests.support.stories.workspace import open_prepared_workspace

MEMBER = "U0PHARMACY"
BUTTON = actions("old", button("no.such-button", "Old", "x"))
NOTHING_SAVED = "Nothing was saved, because this form is out of date."


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        yield opened


def show_form(workspace, *blocks, callback="no.such-form"):
    workspace.slack.stage.modals.open(MEMBER, form.modal(callback, "Old", blocks, close="Cancel", submit="Save"))


async def test_an_unknown_button_says_where_to_go(workspace):
    show_form(workspace, BUTTON)
    await workspace.slack.press_view(MEMBER, "no.such-button")
    assert "that button is out of date. Open Home" in str(workspace.slack.view(MEMBER)["blocks"])


async def test_an_unknown_form_stays_open_with_what_was_typed(workspace):
    show_form(workspace, form.typed(form.Field(name="words", label="Views")))
    answer = await workspace.slack.submit(MEMBER, {"words": "Parking"})
    assert answer.errors["words"].startswith(NOTHING_SAVED)
    assert workspace.slack.view(MEMBER)["callback_id"] == "no.such-form"


async def test_an_unknown_form_without_fields_is_replaced_by_the_answer(workspace):
    show_form(workspace, section("Are you sure?"))
    await workspace.slack.submit(MEMBER, {})
    assert NOTHING_SAVED in str(workspace.slack.view(MEMBER)["blocks"])


async def test_changing_a_field_that_has_no_handler_leaves_its_form_alone(workspace):
    show_form(workspace, form.chosen(form.Field(name="scope", label="Scope", action="no.such-field"), [("one", "One")]))
    await workspace.slack.press_view(MEMBER, "no.such-field", "one")
    assert workspace.slack.view(MEMBER)["callback_id"] == "no.such-form"
