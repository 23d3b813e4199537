"""Every act is classified, and each one that matters can be undone or is confirmed first.

`witness.py` checks the tests that `acts.py` names, as they run.
"""

import re
import sys
from collections import Counter
from pathlib import Path

import pytest

from bot.text import words
from bot.views.decisions.interests import render_answer_buttons
from tests.gallery.screens import list_samples
from tests.support.views.reading import controls, read
from tests.ways_back.acts import CONFIRMED, HARMLESS, OTHERS, UNDONE
from tests.ways_back.derived import find_acts, find_routes, list_services
from tests.ways_back.witness import NAMED_TESTS, SHOWN, Ran, list_faults

ROOT = Path(__file__).parents[2]


def test_every_act_is_classified_once():
    listed = Counter([*(UNDONE.keys() | CONFIRMED.keys()), *" ".join(OTHERS.values()).split()])
    assert find_acts().keys() - listed.keys() == set(), "Say in acts.py how each is undone or confirmed"
    assert listed.keys() - find_acts().keys() == set(), "These are no longer acts"
    assert [act for act, count in listed.items() if count > 1] == []


def test_each_way_back_has_a_control_and_a_test_that_exists():
    assert {way.by for way in UNDONE.values()} - {act for act, routes in find_routes().items() if routes} == set()
    for test in NAMED_TESTS:
        path, _, name = test.partition("[")[0].partition("::")
        assert f"def {name}(" in (ROOT / path).read_text(encoding="utf-8"), test


def test_an_act_that_cannot_be_undone_has_no_control_that_skips_its_confirmation():
    for act, listed in CONFIRMED.items():
        routes = find_routes()[act]
        assert listed.keys() <= routes if act in UNDONE else listed.keys() == routes, act
        assert any(way is not HARMLESS for way in listed.values()), act


@pytest.mark.e2e
def test_each_confirmation_is_on_the_screen_and_no_copy_of_its_button_lacks_one():
    screens = list_samples()
    buttons = [element for screen in screens for element in controls(screen.blocks)]
    buttons += render_answer_buttons("X1", words("en"))
    in_menus = {option["value"].partition("|")[0] for menu in buttons for option in menu.get("options", ())}
    faults = []
    for control, pattern in (entry for listed in CONFIRMED.values() for entry in listed.items()):
        if not isinstance(pattern, str):
            continue
        if control.endswith("+"):
            texts = [
                " ".join(read(screen.blocks)) for screen in screens if screen.submit and f"{screen.kind}+" == control
            ]
        else:
            copies = [button for button in buttons if button["action_id"] == control]
            texts = [button["confirm"]["text"]["text"] for button in copies if "confirm" in button]
            faults += [f"{control} can be pressed unasked"] if len(texts) < len(copies) or control in in_menus else []
        faults += [] if any(re.search(pattern, text, re.DOTALL) for text in texts) else [f"{control} lacks {pattern!r}"]
    assert faults == []


@pytest.mark.parametrize(
    ("source", "expected"),
    [("desk.run(disclose, command)", ["disclose"]), ("Call(disclose)", ["disclose"]), ("desk.read(brief, query)", [])],
)
def test_a_service_is_an_act_unless_it_is_only_read(source, expected):
    services = list_services(sys.modules["bot.handlers.decisions.opening"], source)
    assert [service.__name__ for service in services] == expected


def test_a_named_test_fails_unless_it_shows_what_is_claimed():
    def count_faults(test, *acts, form="", text=""):
        return len(list_faults(test, [Ran(act, form, text) for act in acts]))

    test = UNDONE["open_decision"].test
    assert count_faults(test, "open_decision", "withdraw_decision") == 0
    assert count_faults(test, "withdraw_decision", "open_decision") == count_faults(test, "open_decision") == 1
    act, form, shown = next(entry for entry in SHOWN if entry[0] == "erase")
    assert count_faults(shown.test, act, form=form[:-1], text=shown.words) == 0
    assert count_faults(shown.test, act, form=form[:-1], text="Name") == count_faults(shown.test) == 1
