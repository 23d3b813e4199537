"""The financial log says which statuses may be paid, by how they start. That must hold for every status."""

from dataclasses import fields, replace
from itertools import combinations, product
from types import SimpleNamespace

import pytest

from bot.exports import for_export
from bot.rules.facts.findings import Result, Waiting
from bot.services.registers.financial_log import LogLine
from bot.services.registers.registers import DecisionLine
from bot.services.results.disputes import Dispute
from bot.services.results.status import Conditions, MayAct
from bot.text import words
from bot.views.papers.financial_log import _describe_status
from storage.facts import DecisionState
from tests.support.views import briefs
from tests.views.decisions.helpers.status import OBJECTED, outcome

HOLDS = tuple(field.name for field in fields(Conditions) if field.name != "is_spending")
DISPUTES = (None, OBJECTED, replace(OBJECTED, overtaken=True), Dispute(seats=(), stands=True, fallen="M1"))


def list_subsets(values):
    return [subset for size in range(3) for subset in combinations(values, size)]


def list_lines():
    decision = SimpleNamespace(current_state=DecisionState.CLOSED, corrected_as=None, amount_pence=None)
    line = DecisionLine(decision=decision, terms=briefs.terms(), outcome=None)
    yield line
    for result, waits, holds, dispute in product(Result, list_subsets(Waiting), list_subsets(HOLDS), DISPUTES):
        is_ratifiable = Waiting.RATIFICATION in waits
        if not is_ratifiable and ("has_waiting_refusal" in holds or (dispute and dispute.fallen)):
            continue  # Either of these leaves the ratification outstanding.
        if result is Result.CARRIED or not (holds or is_ratifiable):
            conditions = Conditions(is_spending=True, **dict.fromkeys(holds, True))
            yield replace(line, outcome=outcome(*waits, result=result), dispute=dispute, conditions=conditions)


@pytest.mark.parametrize("language", ["en", "cy"])
def test_a_status_starts_as_the_guide_says_only_if_the_money_may_be_paid(language):
    say = for_export(words(language))
    payable = (say.say("status-final"), say.say("status-ratification"))
    assert all(f"“{start}”" in say.say("log-guide") for start in payable)
    found = {(_describe_status(LogLine(line=line), say), line.status.may_act) for line in list_lines()}
    allowed = {text for text, may_act in found if may_act in (MayAct.YES, MayAct.PROVISIONALLY)}
    forbidden = {text for text, may_act in found if may_act not in (MayAct.YES, MayAct.PROVISIONALLY)}
    assert {text for text in forbidden if text.startswith(payable)} == set()
    assert allowed
    assert all(text.startswith(payable) for text in allowed)
