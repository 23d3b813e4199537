"""Slack shows at most three modals, so whatever is opened from the third takes its place."""

from types import SimpleNamespace

import pytest

from bot.handlers.core.context import restore_slack_ids
from tests.simulation.screens import Screens, list_buttons

LEAD = "U0LEAD"


@pytest.mark.parametrize(
    ("route", "form"),
    [
        (("home.admin", "members", "attendance.show", "file.ask"), "file"),
        (("home.admin", "members", "terms.read", "guidance.enter"), "guidance.enter"),
        (("settings", "home.calendar", "dates.show", "dates.choose"), "meeting.call"),
    ],
)
async def test_a_form_opened_from_the_third_modal_replaces_it(demo, route, form):
    slack, screens, depths = demo.slack, Screens(demo.slack), []
    await slack.home(LEAD)
    for name in route:
        buttons = list_buttons(screens.get_modal(LEAD) or screens.get_home(LEAD))
        button = next(button for button in buttons if name == button.name or button.value.endswith(name))
        await slack.press_view(LEAD, button.action, button.value, block_id=button.block, home=not depths)
        depths.append(slack.view(LEAD)["depth"])
    assert depths == [1, 2, 3, 3]
    assert slack.view(LEAD)["callback_id"] == form


@pytest.mark.parametrize(
    ("root", "below", "expected"),
    [("V1", None, "push"), ("V1", "V1", "push"), ("V1", "V2", "update"), (None, "V2", "push")],
    ids=["first", "second", "third", "web page"],
)
def test_a_submitted_form_is_replaced_only_if_it_is_the_third_modal(root, below, expected):
    tap = SimpleNamespace(view={"root_view_id": root, "previous_view_id": below}, marks={})
    answer = restore_slack_ids(tap, {"response_action": "push", "view": {"blocks": []}})
    assert answer == {"response_action": expected, "view": {"blocks": []}}
