"""A restore reports the loss of every type of audit event, unless that type is excused.

These tests read the types from the source. `tests/support/services/logged.py` checks each event that a service test logs.
"""

from __future__ import annotations

import ast
import re
from functools import cache
from itertools import chain

import pytest

from bot.services.restore.lost_changes import ANNOUNCED, EXCUSED, TO_REDO, list_changed_decisions, list_redo_lines
from bot.text import words
from tests.support.commands import ROOT
from tests.support.lost_events import ADVICE, is_accounted_for

EVENT_TYPE = re.compile(r"(clock|record|setup|slack|sweep|system|terminal):[a-z-]+:[a-z*-]+")


def read_string(node):
    """Return a string literal, with `*` for each variable part. A variable source is taken for `slack`."""
    parts = node.values if isinstance(node, ast.JoinedStr) else [node]
    text = "".join(str(part.value) if isinstance(part, ast.Constant) else "*" for part in parts)
    return re.sub(r"^\*:(?=[a-z-]+:[a-z-]+$)", "slack:", text)


@cache
def list_event_types():
    files = (path for folder in ("bot/services", "bot/upgrades", "storage") for path in (ROOT / folder).rglob("*.py"))
    nodes = (node for path in files for node in ast.walk(ast.parse(path.read_text("utf-8"))))
    texts = (read_string(node) for node in nodes if isinstance(node, ast.Constant | ast.JoinedStr))
    return {text for text in texts if EVENT_TYPE.fullmatch(text)}


def event(event_type, **data):
    return {"type": event_type, "data": {"decision": "D1", **data}}


def test_every_type_of_event_is_reported_or_excused():
    types = list_event_types()
    assert {"slack:chairs-action:withdrawn", "slack:correction:*", "slack:paper:issued"} <= types
    unknown = [
        event_type
        for event_type in sorted(types)
        if not any(is_accounted_for(event_type, {}, is_of_workspace=value) for value in (False, True))
    ]
    assert unknown == [], ADVICE


def test_no_event_is_listed_twice():
    names = [*chain(*TO_REDO.values()), *ANNOUNCED, *chain(*EXCUSED.values())]
    assert len(names) == len(set(names))


@pytest.mark.parametrize("language", ["en", "cy"])
def test_each_line_of_the_officers_list_has_its_own_words(language):
    assert len({words(language).say("restore-redo-item", what=line) for line in TO_REDO}) == len(TO_REDO)


@pytest.mark.parametrize(
    ("lost", "lines", "is_named"),
    [
        (event("slack:invention:made"), ["other"], True),
        (event("slack:decision:struck-out"), ["corrections"], True),
        (event("slack:decision:retitled"), ["decisions"], True),
        (event("slack:entry:refused", seat=""), ["approvals"], True),
        (event("slack:casting:given"), [], True),
        (event("slack:signature:refused", code="not-signatory"), [], False),
        (event("slack:decision:reminded"), [], False),
    ],
)
def test_only_an_excused_event_goes_unmentioned(lost, lines, is_named):
    assert list_redo_lines([lost]) == lines
    assert list_changed_decisions([lost]) == ({"D1"} if is_named else set())
