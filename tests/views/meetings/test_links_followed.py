"""A link that people enter can be followed wherever a meeting is shown; nothing else of their words is one."""

import json
from dataclasses import replace

import pytest

from bot.documents.model import Run
from bot.text import linked
from bot.text.marks import elements
from bot.views.components.documents import _render_section
from bot.views.messages import AT_MEETINGS
from bot.views.papers.layout import typed as render_typed
from tests.support.views.meetings.meeting_briefs import DATA, SAY, called

TEAMS = "https://teams.example.org/l/meetup-join/" + "19%3ameeting_" * 40
PAPERS = [f"https://example.org/sites/papers/{'x' * 250}{at}" for at in range(6)]


def links(node):
    """Every address that can be followed, in order."""
    if isinstance(node, list):
        return [one for item in node for one in links(item)]
    if not isinstance(node, dict):
        return []
    return ([node["url"]] if node.get("type") == "link" else []) + links(list(node.values()))


@pytest.mark.parametrize("kind", ["meeting-notice", "agenda"])
def test_the_link_to_join_and_those_to_papers_can_be_followed(kind):
    at = called()
    first = at.items[0]
    items = (replace(first, item=replace(first.item, papers="\n".join(PAPERS))), *at.items[1:])
    at = replace(at, sitting=replace(at.sitting, place=f"Room 2, or {TEAMS}"), items=items)
    shown = AT_MEETINGS[kind](at, DATA, SAY)
    assert set(links(shown.blocks)) == ({TEAMS} if kind == "meeting-notice" else set(PAPERS))


def test_markup_and_formulas_stay_text():
    at = called()
    typed = "*bold* <@U0LEAD> =HYPERLINK(1) %0A javascript:alert(1)"
    shown = AT_MEETINGS["meeting-notice"](replace(at, sitting=replace(at.sitting, place=typed)), DATA, SAY)
    assert not links(shown.blocks)
    assert typed in json.dumps(shown.blocks)


@pytest.mark.parametrize(
    ("address", "label"),
    [
        ("https://mair:hunter2@example.org/a", "https://example.org/a"),
        ("https://example.org/@mair?to=a@b.example", "https://example.org/@mair?to=a@b.example"),
    ],
)
def test_a_links_label_leaves_out_credentials_in_slack_and_in_documents(address, label):
    element = {"type": "link", "url": address, "text": label}
    assert elements(linked(address)) == [element]
    assert render_typed(address, SAY) == (Run(words=label, link=address),)
    assert _render_section(render_typed(address, SAY))["elements"] == [element]
