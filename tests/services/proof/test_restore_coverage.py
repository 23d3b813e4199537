"""A restore reports the loss of every type of audit event, unless that type is excused.

These tests read the types from the source. `tests/support/services/logged.py` checks each event that a service test logs.
"""

from itertools import chain

import pytest

from bot.services.restore.lost_changes import ANNOUNCED, EXCUSED, TO_REDO, list_changed_decisions, list_redo_lines
from bot.text import words
from tests.support.event_types import list_event_types
from tests.support.lost_events import ADVICE, is_accounted_for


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
