"""A PDF is read across its pages, and whatever could not be read is reported."""

import pytest

from bot.terms.interview.documents.read import read_document
from tests.support.interview.documents.files import caveats, draw, outline, page, pdf

RULE = "The quorum is four members, one of whom must be the Chair."
SIDEWAYS = "0 1 -1 0"


def read(*pages, **options):
    return read_document(pdf(*pages, **options), "terms.pdf")


def test_a_sentence_crosses_a_page_without_its_running_head_and_foot():
    def framed(number, *lines):
        return page("Safety Panel, approved 2/3/2026", "", *lines) + draw(280, 40, f"- {number + 6} -")

    document = read(
        framed(
            1,
            {60: "3", 100: "Quorum"},
            {60: "3.1", 100: "No business may be done at any meeting unless there are"},
            {100: "four members in the room, and one of those must be the Deputy"},
        ),
        framed(2, "Chair or the Chair.", "", "3.2 Ties are lost."),
    )
    assert outline(document) == [
        "3 #Quorum",
        "3.1 No business may be done at any meeting unless there are four members in the room, and one of those must be the Deputy Chair or the Chair.",
        "3.2 Ties are lost.",
    ]
    assert (document.pages, caveats(document)) == (2, {"margins": {"text": "Safety Panel, approved 2/3/2026"}})


def test_text_that_happens_to_end_two_pages_is_kept():
    document = read(page("1. Papers go out before the", "meeting."), page("2. Minutes go out after the", "meeting."))
    assert outline(document) == ["1 Papers go out before the meeting.", "2 Minutes go out after the meeting."]


def test_a_number_at_the_foot_is_removed_only_if_it_is_the_page_number():
    assert outline(read(page("The quorum is", "4"))) == ["The quorum is 4"]
    assert outline(read(page(RULE, "", "1"))) == [RULE]


def test_a_soft_hyphen_is_read_as_a_hyphen():
    document = read(page("A motion needs two\xadthirds of the votes of the whole Com\xad", "mittee."))
    assert outline(document) == ["A motion needs two-thirds of the votes of the whole Committee."]


def test_a_layout_table_is_read_cell_by_cell():
    document = read(
        page(
            {60: "Quorum", 200: "The quorum is four members, one of whom"},
            {200: "must be the Chair."},
            {60: "Frequency of", 200: "The Panel meets in every month of the year"},
            {60: "meetings", 200: "except August."},
        )
    )
    assert outline(document) == [
        "#Quorum",
        RULE,
        "#Frequency of meetings",
        "The Panel meets in every month of the year except August.",
    ]
    assert caveats(document) == {"columns": {"pages": "1"}}


def test_a_table_of_data_is_read_row_by_row():
    document = read(page({60: "Role", 200: "Vote"}, {60: "Chair", 200: "Yes"}, {60: "Clerk", 200: "No"}, RULE))
    assert (outline(document), document.caveats) == (["Role | Vote", "Chair | Yes", "Clerk | No", RULE], ())


def test_two_columns_are_not_read_across():
    left = [
        "A meeting may not begin",
        "until four of the members",
        "have come into the room",
        "and the Clerk has counted",
        "all of them twice.",
    ]
    right = [
        "A motion is carried when",
        "more of those who vote",
        "are for it than are against",
        "and the Chair has declared",
        "that this is so.",
    ]
    document = read(page(*left) + page(*({320: line} for line in right)))
    assert (outline(document), list(caveats(document))) == ([" ".join(left), " ".join(right)], ["columns"])


def test_pages_without_text_and_rotated_text_are_reported():
    document = read(page(RULE) + draw(30, 300, "Draft", SIDEWAYS), "/Picture Do", "", page("Ties are lost."), "")
    assert outline(document) == [RULE, "Ties are lost."]
    assert caveats(document) == {"rotated": {"pages": "1"}, "blank-pages": {"pages": "2–3, 5"}}


def test_a_page_that_is_all_sideways_is_read():
    document = read(draw(100, 60, RULE, SIDEWAYS))
    assert (outline(document), document.caveats) == ([RULE], ())


def test_text_in_an_embedded_form_is_read():
    assert outline(read("/Form Do", form=page(RULE))) == [RULE]


def test_a_file_that_opens_without_a_password_is_read():
    assert outline(read(page(RULE), password="")) == [RULE]


FULL_ITEM = "A talk by the warden about the trees and hedges that were planted last spring"
NEXT_PARAGRAPH = ("If six growers ask for another meeting, the Secretary shall call one to be held", "within a month.")


@pytest.mark.parametrize("stop", ["", "."])
@pytest.mark.parametrize("marker", ["-", "(a)"])
def test_a_paragraph_is_not_joined_to_a_last_item_that_fills_its_line(marker, stop):
    document = read(page("Each meeting will include:", f"{marker} {FULL_ITEM}{stop}", *NEXT_PARAGRAPH))
    assert [(each.text, each.lead_in) for each in document.sentences[1:]] == [
        (FULL_ITEM + stop, "Each meeting will include:"),
        (" ".join(NEXT_PARAGRAPH), ""),
    ]


@pytest.mark.parametrize(
    "lines",
    [
        (f"- {FULL_ITEM}", "Bank Holiday"),
        (f"- {FULL_ITEM}.", {80: "It is short."}),
        (f"- {FULL_ITEM}.", "It is short.", "- Questions"),
    ],
)
def test_an_item_that_wraps_stays_in_its_list(lines):
    _, *items = read(page("Each meeting will include:", *lines)).sentences
    assert {each.lead_in for each in items} == {"Each meeting will include:"}
    assert items[0].text != FULL_ITEM
