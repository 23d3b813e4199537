"""Every screen keeps to the glossary and to its budget of words, buttons and fields."""

from __future__ import annotations

import re

import pytest

from tests.gallery.page import render_page
from tests.gallery.screens import TITLE, Screen, list_samples
from tests.gallery.tour import take_tour
from tests.text.glossary import find_banned
from tests.views.reading import controls, read

pytestmark = pytest.mark.e2e

VOTES = frozenset(
    {
        "card",
        "card-direct",
        "reminder",
        "nudge",
        "vote-asked",
        "vote-opened",
        "practice-card",
        "proxy-ballot",
        "proxy-reminder",
    }
)
LISTS = frozenset({"members", "meetings", "register", "activation-request", "setup.review"})
OVER_BUDGET = {
    "decision.open": {"fields": 10},
    "meeting.close": {"words": 37},
    "meeting.put": {"words": 19, "fields": 9},
    "minutes.copy": {"words": 38},
    "ratification.ratified": {"words": 25},
    "ratification.refused": {"words": 27},
    "setup.blanks": {"fields": 20},
    "setup.officers": {"fields": 11},
    "setup.own": {"fields": 10},
    "setup.people": {"fields": 26},
    "setup.questions": {"fields": 10},
}
"""Forms that exceed their budget, with what they use now. Lower these as the forms are shortened."""
TITLES = re.compile(
    rf"“[^”]*”|^Clause .*|^[\w ]+ meeting, \w+ \d+ .*|Wound-care clinic[\w …]*|{TITLE}|Holder of [\w-]+"
    r"|Rhydfelin (?:Pan Cluster Planning Group|Cluster)|Partnership Management Group"
)
"""Quotations, and the names of proposals, meetings, committees and the sample members."""
WORD = re.compile(r"[^\W_][\w’'.,:/-]*")
BLOCK_TYPES = frozenset({"header", "section", "context", "actions", "input", "divider", "rich_text"})
NEVER_HIGHLIGHTED = (
    "vote.for",
    "vote.against",
    "vote.abstain",
    "conflict.rule",
    "item.rule",
    "casting.",
    "ratification.rat",
)


def list_own_lines(blocks) -> list[str]:
    return [TITLES.sub("", line) for line in read(blocks) if not line.startswith("> ")]


def count_leading_words(blocks) -> int:
    """Count the words before the first button or field, leaving out titles and quotations."""
    end = next((at for at, block in enumerate(blocks) if block["type"] in {"actions", "input"}), len(blocks))
    end = next((at + 1 for at, block in enumerate(blocks[:end]) if "accessory" in block), end)
    leading = [block for block in blocks[:end] if block["type"] != "header" and block.get("block_id") != "footer"]
    return len(WORD.findall(" ".join(list_own_lines(leading))))


def find_excess(screen: Screen) -> list[str]:
    """List what is over budget. Pages and the answers to commands are lists, and have no limit on words."""
    rows = [element for block in screen.blocks if block["type"] == "actions" for element in block["elements"]]
    used = {
        "words": count_leading_words(screen.blocks),
        "buttons": sum(element["type"] == "button" and element["action_id"] != "consensus.block" for element in rows),
        "fields": sum(block["type"] == "input" for block in screen.blocks),
        "highlights": sum(element.get("style") == "primary" for element in controls(screen.blocks)),
    }
    limits = {"highlights": 1}
    if screen.surface == "home":
        limits |= {"words": 25 if "not on a committee" in read(screen.blocks)[0] else 15}
    elif screen.kind == "digest":
        limits |= {"words": 15, "buttons": 1}
    elif screen.surface == "message" and screen.kind not in LISTS:
        has_vote = screen.kind in VOTES or any(element["action_id"] == "vote.for" for element in rows)
        limits |= {"words": 35, "buttons": 5} if has_vote else {"words": 40, "buttons": 3}
    elif screen.submit and screen.kind not in LISTS:
        limits |= {"words": 15, "fields": 7} | OVER_BUDGET.get(screen.kind, {})
    return [f"{used[name]} {name} (limit {limit})" for name, limit in limits.items() if used[name] > limit]


@pytest.fixture(scope="module")
async def screens(tmp_path_factory):
    return [*await take_tour(tmp_path_factory.mktemp("tour")), *list_samples()]


@pytest.mark.parametrize(("count", "excess"), [(39, []), (40, []), (41, ["41 words (limit 40)"])])
def test_words_are_counted_without_titles(count, excess):
    blocks = [{"type": "section", "text": {"type": "mrkdwn", "text": f"*{TITLE}*\n{'word ' * count}"}}]
    assert find_excess(Screen(kind="result", note="", surface="message", blocks=blocks)) == excess


async def test_every_screen_keeps_to_the_style(screens):
    """This is one test, so that the tour is taken once however the tests are shared between workers."""
    faults = []
    for screen in screens:
        labels = [element["text"]["text"] for element in controls(screen.blocks) if element["type"] == "button"]
        text = "\n".join([screen.title, screen.submit, *labels, *list_own_lines(screen.blocks)])
        highlighted = (element["action_id"] for element in controls(screen.blocks) if "style" in element)
        problems = [
            *find_excess(screen),
            *find_banned(text),
            *(f"a {block['type']} block" for block in screen.blocks if block["type"] not in BLOCK_TYPES),
            *(f"{action} is highlighted" for action in highlighted if action.startswith(NEVER_HIGHLIGHTED)),
        ]
        faults += [f"{screen.name}: {problem}" for problem in problems]
    assert not faults, "\n".join(faults)
    assert render_page(screens).count("<figure>") == len(screens)
