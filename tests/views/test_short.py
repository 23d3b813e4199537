"""Whoever has ten seconds reads what is asked, and finds the button: no message has a page of our words before it."""

import re
from functools import cache

import pytest

from bot.views.messages import AT_MEETINGS, RENDER
from tests.support.views import every
from tests.support.views.bodies import bodies as bodies_helpers
from tests.support.views.meetings import around_meetings as around_meetings_helpers
from tests.support.views.meetings import meetings as meetings_helpers
from tests.support.views.reading import read

MAX_WORDS = 60
THEIRS = "Clinic"
"""Stands for whatever people wrote: those words are not ours."""
LISTS = {"restore-notice", "balances-changed"}
"""These have a row for each decision, so the limit applies to the opening together with any one row."""
_WORD = re.compile(r"[^\W_][\w’'.,:/-]*")


def _before_the_first_button(blocks) -> list[str]:
    """Our own words up to the first button, or all of them where there is none."""
    first = next((at for at, block in enumerate(blocks) if block["type"] == "actions"), len(blocks))
    lines = [line for line in read(blocks[:first]) if not line.startswith("> ")]
    plain = re.sub(r"<!date\^\d+\^[^|]*\|([^>]*)>", r"\1", " ".join(lines))
    return [word for word in _WORD.findall(plain) if THEIRS not in word]


@cache
def _drawn():
    """Render every message once for all the tests."""
    places = (every, bodies_helpers, meetings_helpers, around_meetings_helpers)
    return [message for place in places for message in place.messages(THEIRS)]


@pytest.mark.parametrize("kind", sorted({*RENDER, *AT_MEETINGS} - LISTS))
def test_the_first_button_comes_within_sixty_words(kind):
    said = {name: _before_the_first_button(drawn.blocks) for name, drawn in _drawn() if name.partition(" (")[0] == kind}
    long = {name: f"{len(words)} words: {' '.join(words)}" for name, words in said.items() if len(words) > MAX_WORDS}
    assert said
    assert not long, "\n".join(f"{name}: {words}" for name, words in long.items())


@pytest.mark.parametrize("kind", sorted(LISTS))
def test_the_opening_of_a_list_and_any_row_come_within_sixty_words(kind):
    messages = [drawn.blocks for name, drawn in _drawn() if name.partition(" (")[0] == kind]
    lengths = [len(_before_the_first_button([blocks[0], row])) for blocks in messages for row in blocks[1:]]
    assert 0 < max(lengths) <= MAX_WORDS
