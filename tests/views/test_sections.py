"""Sections, menus and small print."""

import pytest

from bot.handlers.core.interactions import from_action
from bot.text import own, person, stress, strong, width, words
from bot.views.components.blocks import PARAGRAPH, actions, button, menu, message, section
from bot.views.components.languages import both


def markup(*lines):
    return section(*lines)["text"]["text"]


def test_bold_lines_and_people():
    assert markup(strong(f"Rule on {person('U1')}"), "", f"Vote {stress('For')}") == "*Rule on <@U1>*\nVote *For*"


@pytest.mark.parametrize(
    ("title", "banned"),
    [
        ("a* b", "a*"),
        ("Do ~not~ pay", "~"),
        ("_a_", "_"),
        ("`a`", "`"),
        ("<!here>", "<"),
        (":tada:", ":t"),
        ("\ue004a", "**"),
    ],
)
def test_a_title_cannot_become_markup(title, banned):
    assert banned not in markup(strong(own(title)))


def test_a_single_tilde_is_kept():
    assert markup(own("About ~£500")) == "About ~£500"


@pytest.mark.parametrize("lines", [["&" * 5000], ["word " * 500] * 5, ["a"] * 4000])
def test_a_section_fits_slacks_limit(lines):
    assert width(markup(*lines)) <= PARAGRAPH


def test_a_choice_from_a_menu_reaches_the_buttons_handler():
    overflow = menu(None, button("decision.needed", "Details", "D1|2"))
    action = {"action_id": overflow["action_id"], "selected_option": overflow["options"][0]}
    tap = from_action({"actions": [action], "user": {"id": "U1"}, "team": {"id": "T1"}}, {})
    assert (tap.name, tap.value) == ("decision.needed", "D1|2")


def test_a_bilingual_message_pairs_its_menu_and_keeps_the_small_print_last():
    def render(label, footer):
        return message([label], [section(label), actions("row", menu(button("a", label, "1")))], footer=footer)

    *_, row, welsh, english = both(
        render("Manylion", "Cynnig"), render("Details", "Proposal"), (words("cy"), words())
    ).blocks
    assert row["elements"][0]["options"][0]["text"]["text"] == "Manylion / Details"
    assert [block["elements"][0]["text"] for block in (welsh, english)] == ["Cynnig", "Proposal"]


def test_each_row_of_buttons_stays_below_its_entry_in_a_list():
    blocks = [block for name in "ab" for block in (section(name), actions(name, button("open", "Open", name)))]
    assert message(["List"], blocks).blocks == blocks
