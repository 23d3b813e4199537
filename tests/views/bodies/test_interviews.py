"""Slack accepts the interview's forms, whatever the committee's document says and however long it is."""

from __future__ import annotations

import pytest

from bot.interview.document import Sentence
from bot.interview.screen import Field, Quote, Step
from bot.interview.summary import MarkedSentence
from bot.slack_simulator.blocks.surfaces import check_view
from bot.text import words
from bot.views.bodies.conditions import Describer
from bot.views.bodies.interview import Position, render_navigation, render_questions
from bot.views.bodies.interview_summary import render_marked_page
from tests.interview.secretary import terms_for
from tests.views.bodies.interviews import views
from tests.views.body_briefs import SAY, draft
from tests.views.reading import read
from tests.views.test_safe import HOSTILE, _no_harm

POSITION = Position(step="members", digest="0")


def render(*fields):
    step = Step(name="members", title="Members", fields=fields)
    view = render_questions(draft(), POSITION, step, render_navigation(draft(), "", SAY), SAY)
    check_view(view, kind="modal")
    return view["blocks"]


@pytest.mark.e2e
@pytest.mark.parametrize("own", [*HOSTILE, "R&D <x> " * 900, "😀" * 4000], ids=lambda own: ascii(own[:20]))
def test_any_document_is_shown_safely(own):
    for name, view in views(own):
        check_view(view, kind="modal")
        _no_harm(name, view["blocks"])


def test_quotations_never_push_out_a_field_and_say_when_they_are_cut():
    quotes = tuple(Quote(f"1.{number}", "The members are many. " * 100) for number in range(60))
    blocks = render(
        *(Field(name=f"f{n}", label="Who?", kind="text", quotes=quotes, note="Check it.") for n in range(7))
    )
    assert [block["type"] for block in blocks].count("input") == 7
    assert blocks[-1]["type"] == "actions"
    assert "\n".join(read(blocks)).count("The rest is in the whole document") == 7


@pytest.mark.parametrize(
    ("kind", "count", "is_required", "element"),
    [
        ("choice", 6, True, "radio_buttons"),
        ("choice", 7, True, "static_select"),
        ("choice", 2, False, "static_select"),
        ("choices", 10, False, "checkboxes"),
        ("choices", 11, False, "multi_static_select"),
    ],
)
@pytest.mark.parametrize("value", ["", "1"])
def test_a_choice_is_preselected_only_by_its_value(kind, count, is_required, element, value):
    options = tuple((str(number), "A long answer. " * 8) for number in range(count))
    field = Field(name="x", label="Which?", kind=kind, options=options, value=value, is_required=is_required)
    shown = render(field)[1]["element"]
    initial = shown.get("initial_options") or [shown.get("initial_option", {"value": ""})]
    assert (shown["type"], [option["value"] for option in initial]) == (element, [value])


def test_the_marked_document_loses_no_word_of_a_long_sentence_and_reaches_every_page():
    sentences = [MarkedSentence(f"k{number}", Sentence(text=f"Line {number}."), "") for number in range(5_000)]
    sentences.append(MarkedSentence("last", Sentence(text="R&D " * 2_000), "left"))
    view = render_marked_page(draft(), POSITION, sentences, "last", SAY)
    check_view(view, kind="modal")
    assert "Page 101 of 101" in read(view["blocks"])
    assert sum(block["text"]["text"].count("R&amp;D") for block in view["blocks"] if "accessory" in block) == 2_000


@pytest.mark.parametrize(
    ("answers", "described"),
    [
        ({"quorum_share": "half", "quorum_of": "voting", "quorum_both": "smaller"}, "5 of 12 members"),
        ({"quorum_share": "half", "quorum_of": "voting", "quorum_both": "larger"}, "6 of 12 members"),
        (
            {"quorum_chair": "chair", "quorum_groups": "treasurer", "quorum_need": "1"},
            "5 of 12 members, including the Chair and Treasurer",
        ),
        ({"quorum_chair": "either"}, "5 of 12 members, including at least 1 from Chair and Vice-Chair"),
    ],
)
def test_the_list_of_rules_gives_a_quorum_with_several_parts_plainly(answers, described):
    terms = terms_for(**answers)
    assert Describer(terms, words(), is_quorum=True).describe(terms.quorum_to_meet.condition) == described
