"""Slack shows a menu's search box only on request, so every long menu asks for it."""

import pytest

from bot.demo.simulator.blocks.surfaces import check_view
from bot.handlers.core.interactions import add_second_lists, drop_undocumented
from bot.views.components import form
from bot.views.components.blocks import actions, button, get_options, select_menu
from tests.support.stories.body_set_up import workspace
from tests.support.stories.forms import list_fields
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import USER, open_rule

__all__ = ["workspace"]

FIELD = form.Field(name="who", label="Who")


def make_form(block):
    return form.modal("form", "Title", [block], close="Close", submit="Save")


BUILDERS = {
    "field": lambda names: make_form(form.chosen(FIELD, names.items())),
    "commands": lambda names: make_form(
        actions("row", select_menu("More", *(button("open", name, ident) for ident, name in names.items())))
    ),
    "people outside Slack": lambda names: add_second_lists(make_form(form.somebody(FIELD)), names, "Or"),
}


def list_names(count):
    return {f"X{number:010}": f"Person {number}" for number in range(count)}


async def test_slack_is_sent_the_list_of_countries_with_a_search_box(workspace):
    await workspace.slack.command(USER, CHANNEL, "/quorate terms")
    await open_rule(workspace, "place")
    menu = list_fields(workspace, USER)["place.holidays"]["element"]
    assert len(get_options(menu)) > 200
    assert menu["show_search_input"] is True


@pytest.mark.parametrize("build", BUILDERS.values(), ids=BUILDERS)
@pytest.mark.parametrize(("count", "is_searchable"), [(9, False), (10, False), (11, True), (150, True)])
def test_a_menu_of_over_ten_choices_has_a_search_box_even_when_it_is_sent_back(build, count, is_searchable):
    view = drop_undocumented(build(list_names(count)))
    check_view(view, kind="modal")
    block = view["blocks"][-1]
    menu = block.get("element") or block["elements"][0]
    assert (len(get_options(menu)), menu.get("show_search_input", False)) == (count, is_searchable)


def test_a_multi_select_is_not_sent_a_setting_that_slack_does_not_define_for_it():
    names = list_names(11)
    outside = add_second_lists(make_form(form.somebodies(FIELD)), names, "Or")
    for view in (make_form(form.several(FIELD, names.items())), outside):
        check_view(view, kind="modal")
        assert "show_search_input" not in view["blocks"][-1]["element"]
