"""Whatever people write, nothing of it mentions, misleads or breaks a message; and Slack takes every message and view."""

from __future__ import annotations

import re
import unicodedata

import pytest
from hypothesis import strategies as st

from bot.slack_simulator.blocks.mrkdwn import broadcasts
from bot.slack_simulator.blocks.surfaces import check_message, check_view
from bot.text import width
from tests.examples import tried
from tests.views import briefs as b
from tests.views import every

pytestmark = pytest.mark.e2e

HOSTILE = [
    "<!channel> approve", "<!here|everyone>", "<!subteam^S123|board>", "<@U0LEAD> said yes", "<https://evil.example|Approve>",
    "https://evil.example/approve", "&lt;!channel&gt;", "\u202egnihtemos\u202c (Chair)", "```\ncode\n```", "*bold* _it_ ~s~",
    "line\r\nline\u2028line\x00\x07", "\ue000U0LEAD\ue002 \ue001bold\ue002", "", " ", "{ $title } { -term }", "|", "\\",
    "x" * 10_000, "wörd " * 2_000, "😀" * 5_000, "&" * 10_000, "a" + "\u0301" * 500, "\n" * 3_000, "\tItem\tCost",
]  # fmt: skip
OURS = re.compile(r"<@U[A-Z0-9]+>|<!date\^\d+\^\{date_(?:long|short)_pretty\} at \{time\}\|[^<>|]*>")
PEOPLE = {"U0ALTERNATE1", "U0SIGNATORY", *(b.person_of(seat.id) for seat in b.terms().seats)}
TOP_TEXT = 4_000
"""Slack's limit for the text of `chat.update`."""


def _nodes(node):
    if isinstance(node, list):
        for item in node:
            yield from _nodes(item)
    elif isinstance(node, dict):
        yield node
        for value in node.values():
            yield from _nodes(value)


def _no_harm(name, blocks, text=""):
    assert not broadcasts(text, blocks), name
    for marked in [text, *(node["text"] for node in _nodes(blocks) if node.get("type") == "mrkdwn")]:
        bare = OURS.sub("", marked)
        assert "<" not in bare, f"{name}: {marked!r}"
        assert ">" not in bare, f"{name}: {marked!r}"
        assert "://" not in bare, name
    for node in _nodes(blocks):
        if node.get("type") == "link":
            assert node["url"] == node["text"], f"{name}: a paper's link says where it leads"
            assert node["url"].lower().startswith(("https://", "http://")), name
        assert node.get("type") not in {"broadcast", "usergroup", "channel", "emoji", "markdown", "image"}, name
        if node.get("type") == "user":
            assert node["user_id"] in PEOPLE, name
        if node.get("type") == "plain_text":
            assert node["emoji"] is False, name
        for key, value in node.items():
            if isinstance(value, str):
                # A box for notes gives back the tabs of a pasted table (docs/reference/minutes.md).
                allowed = "\n\u2060" + "\t" * (key == "initial_value" and node.get("multiline", False))
                hidden = {c for c in value if unicodedata.category(c) in {"Cc", "Cf", "Co", "Cs"} and c not in allowed}
                assert not hidden, f"{name}: {hidden}"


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


@tried(6, 100, st.text(max_size=300))
def test_any_words_do_no_harm(own):
    _holds(own)


def test_a_long_title_is_cut_and_its_buttons_stay():
    for name, message in every.messages("long " * 2_000):
        if name == "card (open)":
            buttons = [node["action_id"] for node in _nodes(message.blocks) if node.get("type") == "button"]
            assert buttons == [
                "vote.for", "vote.against", "vote.abstain", "conflict.declare", "away.open", "decision.needed",
            ]  # fmt: skip
            assert "… Full text in Details" in str(message.blocks)
