"""A new state or condition of a decision fails here until each place that has to know of it does."""

import ast
import inspect
import textwrap
from dataclasses import fields
from types import SimpleNamespace

import pytest

from bot.rules.facts.findings import Outcome, Result
from bot.services.briefs import search
from bot.services.briefs.decision import DecisionBrief
from bot.services.checks.visibility import redact
from bot.services.duties import decision_duties
from bot.services.results.status import (
    IN_FORCE,
    NO_DECISION,
    PENDING,
    REJECTED,
    SUPERSEDED,
    Conditions,
    DecisionStatus,
    MayAct,
    State,
    read_conditions,
)
from bot.text import words
from bot.views import emails
from bot.views.meetings import items
from bot.views.papers import codes, minute_summaries
from storage.facts import DecisionState

CONDITIONS = {field.name for field in fields(Conditions)}
TABLES = {
    "decision_log._OUTCOMES": search._OUTCOMES,
    "codes._CODES": codes._CODES,
    "in_short._LABELS": minute_summaries._LABELS,
    "result_status._AFTER_RATIFYING": items._AFTER_RATIFYING,
}


def test_every_state_is_in_exactly_one_group():
    grouped = [State.OPEN, State.WITHDRAWN, *IN_FORCE, *PENDING, *SUPERSEDED, *REJECTED, *NO_DECISION]
    assert sorted(grouped) == sorted(State)


@pytest.mark.parametrize("name", TABLES)
def test_a_table_has_every_state(name):
    assert set(State) - set(TABLES[name]) == set(), f"add it to {name}"


def test_a_meetings_summary_has_a_line_for_every_label():
    assert set(filter(None, items._AFTER_RATIFYING.values())) <= set(items._NAMES)
    assert {*minute_summaries._LABELS.values(), *items._NAMES} <= set(minute_summaries.ORDER)
    assert [label for label in minute_summaries.ORDER if not words().has(f"paper-short-{label}")] == []


@pytest.mark.parametrize("reader", [read_conditions, DecisionBrief.conditions.fget], ids=["logs", "card"])
def test_every_condition_is_read(reader):
    """A condition has a default, so leaving it out is not a type error."""
    nodes = ast.walk(ast.parse(textwrap.dedent(inspect.getsource(reader))))
    (call,) = (node for node in nodes if isinstance(node, ast.Call) and ast.unparse(node.func) == "Conditions")
    assert {keyword.arg for keyword in call.keywords} == CONDITIONS, f"set it in {reader.__qualname__}"


def test_redaction_hides_only_the_conditions_that_reveal_spending():
    """A hidden condition is False, so an outsider could be told that a stopped decision is final."""
    shown = redact(Conditions(**dict.fromkeys(CONDITIONS, True)))
    assert {name for name in CONDITIONS if not getattr(shown, name)} == {"is_spending", "is_unauthorised"}


def test_any_state_that_stops_a_carried_decision_is_news_by_email():
    def summarise(state, may_act):
        brief = SimpleNamespace(status=DecisionStatus(state=state, may_act=may_act), signature=None, dispute=None)
        return emails._summarise_result(brief, Outcome(result=Result.CARRIED))

    unchanged = {state for state in State if summarise(state, MayAct.STOP) == summarise(State.FINAL, MayAct.YES)}
    assert unchanged == {State.DISPUTED, State.DECLINED, *SUPERSEDED}  # Their dispute or signature is the news.


@pytest.mark.parametrize("state", sorted(PENDING))
def test_a_pending_decision_is_not_settled_even_if_it_awaits_no_step(state, monkeypatch):
    """The search for decisions that are not final skips settled ones."""
    monkeypatch.setattr(decision_duties, "read_status", lambda *_: DecisionStatus(state=state))
    monkeypatch.setattr(decision_duties, "is_committed_amount_due", lambda *_: False)
    monkeypatch.setattr(decision_duties, "opened_again", lambda *_: ())
    assert not decision_duties.is_settled(None, SimpleNamespace(state=DecisionState.CLOSED))
