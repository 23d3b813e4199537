"""A new state or condition of a decision fails here until each place that has to know of it does."""

from __future__ import annotations

import pytest

from bot.services.read_models import decision_log
from bot.services.record.decision_status import IN_FORCE, NO_DECISION, PENDING, REJECTED, SUPERSEDED, State
from bot.text import words
from bot.views.meetings import result_status
from bot.views.papers import codes, in_short

TABLES = {
    "decision_log._OUTCOMES": decision_log._OUTCOMES,
    "codes._CODES": codes._CODES,
    "in_short._LABELS": in_short._LABELS,
    "result_status._AFTER_RATIFYING": result_status._AFTER_RATIFYING,
}


def test_every_state_is_in_exactly_one_group():
    grouped = [State.OPEN, State.WITHDRAWN, *IN_FORCE, *PENDING, *SUPERSEDED, *REJECTED, *NO_DECISION]
    assert sorted(grouped) == sorted(State)


@pytest.mark.parametrize("name", TABLES)
def test_a_table_has_every_state(name):
    assert set(State) - set(TABLES[name]) == set(), f"add it to {name}"


def test_a_meetings_summary_has_a_line_for_every_label():
    assert set(filter(None, result_status._AFTER_RATIFYING.values())) <= set(result_status._NAMES)
    assert {*in_short._LABELS.values(), *result_status._NAMES} <= set(in_short.ORDER)
    assert [label for label in in_short.ORDER if not words().has(f"paper-short-{label}")] == []
