"""The error for a single value in place of a list shows how to write the list."""

import pytest

from bot.terms.strict_yaml import ReadingError
from tests.rules.small_body import changed


def test_the_error_shows_the_value_in_brackets():
    with pytest.raises(ReadingError, match=r"must be written like \[north\]"):
        changed("organisations: [north]", "organisations: north")
