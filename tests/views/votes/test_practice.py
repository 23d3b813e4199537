"""The result of a practice vote reads as a real one would."""

import pytest

from tests.views.decisions.private import as_read


@pytest.mark.parametrize(
    ("votes", "needed", "figures"),
    [([1, 0, 0], [1, 1], "1 for, 0 against"), ([9, 2, 1], [9, 12], "9 for, 2 against, 1 abstention (9 needed)")],
)
def test_the_result_gives_the_number_needed_only_if_it_says_something(votes, needed, figures):
    data = {"count": 1, "names": ["Huw Bevan"], "result": "carried", "waits": [], "votes": votes, "needed": needed}
    lines, _, _ = as_read("practice-result", None, data)
    assert lines[1].startswith("In a real vote: Carried")
    assert lines[2:] == [figures, "1 took part: Huw Bevan.", "Nothing is recorded"]
