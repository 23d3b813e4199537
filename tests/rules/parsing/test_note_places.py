"""A marker in an item's notes says where its next result or action is minuted."""

import pytest

from bot.rules.parsing.note_places import Place, remove_places, split_at_places


@pytest.mark.parametrize(
    ("notes", "pieces"),
    [
        ("A debate. [result] A concern.", ["A debate. ", Place.RESULT, " A concern."]),
        ("[ Result ]. [ACTION]", [Place.RESULT, Place.ACTION]),
        ("[canlyniad][gweithredu] Diolch.", [Place.RESULT, Place.ACTION, " Diolch."]),
        ("The result [see results] stands.", ["The result [see results] stands."]),
        ("", []),
    ],
)
def test_notes_are_split_at_each_marker(notes, pieces):
    assert split_at_places(notes) == pieces


def test_a_marker_that_is_removed_leaves_a_line_break():
    assert remove_places("A debate.[result]A concern.[action].") == "A debate.\nA concern.\n"
