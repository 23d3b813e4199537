"""Every message and form that the views can make is rendered as HTML, with the same words and no markup from users."""

import re

import pytest

from tests.gallery.screens import SOURCES, TITLE
from tests.support.outside.rendering import show
from tests.support.views.safe import HOSTILE

OUR_TAGS = {
    *("h2", "p", "div", "hr", "ul", "ol", "li", "blockquote", "pre", "strong", "em", "code", "a", "span", "small"),
    *("button", "details", "summary", "fieldset", "legend", "label", "input", "select", "option", "textarea"),
}
HTML = '</textarea></p><script>alert(1)</script><img src=x onerror="alert(1)"> javascript:alert(1)'
SLACK_ONLY = {"conversations_select", "file_input"}
"""The fields that the page can't offer. It says so instead."""


def list_views(own, sources=SOURCES):
    for source in sources:
        yield from ((name, {"blocks": message.blocks}) for name, message in source.messages(own))
        yield from source.views(own)


def list_texts(node):
    """Yield the words that Slack would show without a further press."""
    if isinstance(node, list):
        for item in node:
            yield from list_texts(item)
    elif isinstance(node, dict):
        if isinstance(node.get("text"), str):
            yield re.sub(r"<[@!][^>]*>|&\w+;", " ", node["text"]) if node["type"] == "mrkdwn" else node["text"]
        if node.get("type") not in SLACK_ONLY:
            yield from list_texts([value for key, value in node.items() if key not in {"confirm", "placeholder"}])


def test_every_screen_has_the_same_words_as_in_slack():
    views = list(list_views(TITLE))
    assert len(views) > 700
    for name, view in views:
        blocks = [block for block in view["blocks"] if block.get("element", {}).get("type") not in SLACK_ONLY]
        shown = set(re.findall(r"\w+", show(view).text))
        missing = [word for word in re.findall(r"\w+", " ".join(list_texts(blocks))) if word not in shown]
        assert not missing, name


@pytest.mark.parametrize(
    "block",
    [
        {"type": "image"},
        {"type": "actions", "elements": [{"type": "datetimepicker", "action_id": "when"}]},
        {"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": [{"type": "emoji"}]}]},
    ],
)
def test_a_new_kind_of_node_fails_instead_of_being_left_out(block):
    with pytest.raises(ValueError, match="cannot render"):
        show({"blocks": [block]})


def test_rule_14_hostile_words_make_no_markup_on_the_page():
    hostile = " ".join([HTML, *(own for own in HOSTILE if len(own) < 40)])
    seen = 0
    for name, view in list_views(hostile):
        page = show(view)
        seen += "<script>" in page.text
        assert page.tags <= OUR_TAGS, name
        assert not [item for item in page.items if any(key.startswith("on") for key in item.attributes)], name
        assert all(link.startswith(("https://", "http://", "webcal://")) for link in page.links), name
        assert "<strong>bold</strong>" not in page.html, name
    assert seen > 300
