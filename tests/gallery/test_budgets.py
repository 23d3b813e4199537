"""Every form and message is in the gallery, and keeps to the glossary and to its budget of words, buttons and fields."""

import re

import pytest

from bot.handlers import ACTIONS, VIEWS
from bot.handlers.core.interactions import drop_undocumented
from bot.views.components.blocks import LINK_BUTTONS
from bot.views.components.form import MORE
from bot.views.console.write_up import ROW
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_DAILY
from tests.gallery.page import render_page
from tests.gallery.screens import TITLE, Screen, list_samples
from tests.gallery.tour import take_tour
from tests.support.stories.coverage_map import RETIRED
from tests.support.text.glossary import find_banned
from tests.support.views.reading import controls, read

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
LISTS = frozenset({"members", "meetings", "register", "activation-request", "setup.review", "earlier.preview"})
LISTS |= {"restore-notice", "balances-changed"}  # These have a row for each decision.
LISTS |= {"correct.save", "correct.settle"}  # These have a row for each correction.
LISTS |= {"check-records"}  # This has a row for each kind of record.
LISTS |= {"setup.differences"}  # This has a row for each example that differs.
FORMS_WITH_LISTS = frozenset({"minutes.own"})
"""These list decisions and actions above their fields. Only their other words count."""
TITLES = re.compile(
    rf"“[^”]*”|^Clause .*|(?<=erification code: ).*|(?<=code on paper: )[^.]*|^[\w ]+ meeting, (?:\w+ )?\d+ .*|Wound-care clinic[\w …]*|{TITLE}|Holder of [\w-]+"
    r"|Rhydfelin (?:Pan Cluster Planning Group|Cluster)|Partnership Management Group|School governing body"
)
"""Quotations, a verification code's random words, and the names of proposals, meetings, committees and the sample members."""
WORD = re.compile(r"[^\W_][\w’'.,:/-]*")
BLOCK_TYPES = frozenset({"header", "section", "context", "actions", "input", "divider", "rich_text"})
RETIRED_FORMS = {act.removesuffix("+") for act in RETIRED if act.endswith("+")}
RETIRED_FORMS -= {"meeting.close-vote", "ratification.ratified"}  # An earlier release's buttons still open these.
"""Forms of earlier releases, which can still be submitted but are never rendered."""
RUN_MEETING_FIELDS = 4
DEPUTY_FIELDS = 2
"""A button reveals these at the start, so they are counted apart, like those under More options."""
SHOW_OF_HANDS_FIELDS = 5
"""An exception, by design: Most voted, the other side, Abstained, Did not vote, and the notes."""
RATIFICATION_VOTE_FIELDS = 6
"""The same exception for a show of hands on a ratification, which is below the Outcome field."""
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


def count_fields(blocks) -> int:
    """Count the fields. A list with one control per row, such as a person for each role, counts as one.

    Its rows are optional, have no hints, use the same control, and are named `list.row`. The lists in a show of hands
    are separate questions, so each counts.
    """
    fields = set()
    for block in (block for block in blocks if block["type"] == "input"):
        name, is_row, _ = block["block_id"].partition(".")
        is_row = is_row and block["optional"] and "hint" not in block and name != "hands"
        fields.add((name, block["element"]["type"]) if is_row else block["block_id"])
    return len(fields)


def get_field_limit(blocks) -> int:
    """Return the number of fields that a step of Run meeting may have."""
    names = {block["block_id"] for block in blocks if block["type"] == "input"}
    if not any(name.startswith("hands.") and name.endswith(".none") for name in names):
        return RUN_MEETING_FIELDS + (DEPUTY_FIELDS if "deputy" in names else 0)
    return RATIFICATION_VOTE_FIELDS if "ratification" in names else SHOW_OF_HANDS_FIELDS


def find_excess(screen: Screen) -> list[str]:
    """List what is over budget. Pages and the answers to commands are lists, and have no limit on words.

    A form without fields is a prompt. The fields that "More options" reveals are counted apart from the others.
    """
    bars = [block for block in screen.blocks if block["type"] == "actions"]
    if any(block.get("block_id", "").startswith(ROW) for block in bars):  # Each row of a write-up has its own budget.
        bars = [max(bars, key=lambda block: sum(element["type"] == "button" for element in block["elements"]))]
    rows = [element for block in bars for element in block["elements"]]
    more = next((at for at, block in enumerate(screen.blocks) if block.get("block_id") == MORE), len(screen.blocks))
    is_list = {"rich_text"} if screen.kind in FORMS_WITH_LISTS else set()
    used = {
        "words": count_leading_words([block for block in screen.blocks if block["type"] not in is_list]),
        "buttons": sum(element["type"] == "button" and element["action_id"] != "consensus.block" for element in rows),
        "fields": count_fields(screen.blocks[:more]),
        "revealed fields": count_fields(screen.blocks[more:]),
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
        if has_vote and any(element["action_id"] == "away.open" and element["type"] == "button" for element in rows):
            limits["buttons"] += 1  # An exception, by design: the button for a deputy or proxy.
    elif screen.submit and screen.kind == "meeting.run":
        has_vote = any(element["action_id"] == "vote.for" for element in rows)
        if more == len(screen.blocks) or screen.blocks[more]["type"] != "header":  # Nothing has been revealed.
            used["fields"] = count_fields(screen.blocks)
        limits |= {"words": 30, "fields": get_field_limit(screen.blocks), "buttons": 5 if has_vote else 3}
        limits |= {"revealed fields": 7}
    elif screen.submit and screen.kind not in LISTS:
        limits |= {"words": 15 if used["fields"] else 40, "fields": 7, "revealed fields": 7}
    return [f"{used[name]} {name} (limit {limit})" for name, limit in limits.items() if used[name] > limit]


def list_missing(screens) -> list[str]:
    """List the forms that Quorate accepts, and the kinds of message that it sends, that have no screen."""
    forms = VIEWS.keys() - RETIRED_FORMS - {screen.kind for screen in screens if screen.submit}
    kinds = {*RENDER, *AT_MEETINGS, *RENDER_DAILY} - {screen.kind for screen in screens if screen.surface == "message"}
    return sorted([*(f"form {name}" for name in forms), *(f"message {kind}" for kind in kinds)])


@pytest.fixture(scope="module")
async def screens(tmp_path_factory):
    return [*await take_tour(tmp_path_factory.mktemp("tour")), *list_samples()]


@pytest.mark.parametrize(("count", "excess"), [(39, []), (40, []), (41, ["41 words (limit 40)"])])
def test_words_are_counted_without_titles(count, excess):
    blocks = [{"type": "section", "text": {"type": "mrkdwn", "text": f"*{TITLE}*\n{'word ' * count}"}}]
    assert find_excess(Screen(kind="result", note="", surface="message", blocks=blocks)) == excess


@pytest.mark.parametrize(
    ("name", "changes", "excess"),
    [
        ("seats.{}", {}, []),
        ("seats.{}", {"optional": False}, ["8 fields (limit 7)"]),
        ("seats.{}", {"hint": {"text": "Choose someone."}}, ["8 fields (limit 7)"]),
        ("seat{}", {}, ["8 fields (limit 7)"]),
    ],
)
def test_only_a_list_may_have_more_than_seven_fields(name, changes, excess):
    field = {"type": "input", "label": {"text": "Role"}, "optional": True, "element": {"type": "users_select"}}
    blocks = [{**field, **changes, "block_id": name.format(row)} for row in range(8)]
    assert find_excess(Screen(kind="form", note="", surface="modal", blocks=blocks, submit="Save")) == excess


@pytest.mark.parametrize(
    ("names", "excess"),
    [
        ("a b c d notes", ["5 fields (limit 4)"]),
        ("hands.x.most hands.x.against hands.x.abstain hands.x.none notes", []),
        ("hands.x.most hands.x.against hands.x.abstain hands.x.none notes more", ["6 fields (limit 5)"]),
    ],
)
def test_only_a_show_of_hands_may_exceed_the_fields_of_run_meeting(names, excess):
    field = {"type": "input", "label": {"text": "Who"}, "optional": True, "element": {"type": "multi_static_select"}}
    blocks = [{**field, "block_id": name} for name in names.split()]
    assert find_excess(Screen(kind="meeting.run", note="", surface="modal", blocks=blocks, submit="Save")) == excess


async def test_every_screen_keeps_to_the_style(screens):
    """This is one test, so that the tour is taken once however the tests are shared between workers."""
    faults = [f"{name}: not in the gallery" for name in list_missing(screens)]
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
    assert not RETIRED_FORMS & {screen.kind for screen in screens}
    assert render_page(screens).count("<figure>") == len(screens)


def _add_unknown_property(node):
    if isinstance(node, list):
        return [_add_unknown_property(item) for item in node]
    if isinstance(node, dict):
        return {"added_by_slack": 1} | {name: _add_unknown_property(value) for name, value in node.items()}
    return node


async def test_whatever_slack_adds_to_a_modal_is_dropped_and_nothing_else(screens):
    for screen in screens:
        if screen.surface == "modal":
            cleaned = drop_undocumented({"blocks": _add_unknown_property(screen.blocks)})
            assert cleaned["blocks"] == screen.blocks, screen.name


def test_no_screen_has_a_button_or_form_that_would_be_called_out_of_date(screens):
    elements = [element for screen in screens for element in controls(screen.blocks)]
    names = {element["action_id"].partition("~")[0] for element in elements if "url" not in element}
    assert names - {"menu"} <= ACTIONS.keys()
    assert {element["action_id"] for element in elements if "url" in element} == set(LINK_BUTTONS)
    assert {screen.kind for screen in screens if screen.submit} <= VIEWS.keys()
