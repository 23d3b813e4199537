"""Whatever people write, nothing of it mentions, misleads or breaks a message; and Slack takes every message and view."""

import unicodedata

import pytest
from hypothesis import strategies as st

from bot.demo.simulator.blocks.surfaces import check_message, check_view
from bot.text import width
from tests.support.examples import tried
from tests.support.views import every
from tests.support.views.safe import HOSTILE, _no_harm, _nodes

pytestmark = pytest.mark.e2e
TOP_TEXT = 4_000
"""Slack's limit for the text of `chat.update`."""


def _holds(own):
    for name, message in every.messages(own):
        check_message(message.blocks)
        assert message.text.strip(), name
        assert width(message.text) <= TOP_TEXT, name
        _no_harm(name, message.blocks, message.text)
    for name, view in every.views(own):
        check_view(view, kind=view["type"])
        _no_harm(name, view["blocks"])
    for said in every.lines(own):
        assert not any(unicodedata.category(c) in {"Cc", "Cf", "Co"} for c in said)


@pytest.mark.parametrize("own", HOSTILE, ids=lambda own: ascii(own[:20]))
def test_hostile_words_do_no_harm(own):
    _holds(own)


@tried(2, 100, st.text(max_size=300))
def test_any_words_do_no_harm(own):
    _holds(own)


def test_typed_words_that_look_like_an_id_mention_no_one():
    _holds("U0")


def test_a_long_title_is_cut_and_its_buttons_stay():
    for name, message in every.messages("long " * 2_000):
        if name == "card (open)":
            buttons = [node["action_id"] for node in _nodes(message.blocks) if node.get("type") == "button"]
            assert buttons == [
                "vote.for", "vote.against", "vote.abstain", "conflict.declare", "away.open", "decision.needed",
            ]  # fmt: skip
            assert "… Full text in Details" in str(message.blocks)
