"""The card and the result say why a number is needed, and the card names only the cover that the terms allow."""

from dataclasses import replace

import pytest

from bot.rules.facts.findings import Result
from bot.text import words
from bot.views.decisions.buttons import offer_cover
from bot.views.decisions.majorities import describe_need, explain_need
from tests.support.views import briefs as b

SAY, TERMS = words(), b.opened().terms
ORDINARY, FINANCIAL = TERMS.classes["ordinary"], TERMS.classes["financial"]
LOST = replace(b.CARRIED, result=Result.LOST, votes_for=8, votes_against=0, abstentions=0, base=12, refused={})


def change_rule(kind, **changes):
    vote = replace(FINANCIAL.vote, condition=replace(FINANCIAL.vote.condition, **changes))
    return replace(TERMS, classes={**TERMS.classes, kind.id: replace(kind, vote=vote)})


@pytest.mark.parametrize(
    ("terms", "kind", "needed", "base", "reason"),
    [
        (TERMS, "financial", 9, 12, " (75% for spending)"),
        (TERMS, "ordinary", 7, 12, " (more than half of the members)"),
        (TERMS, "ordinary", 6, 11, " (more than half of the members who can vote)"),
        (change_rule(ORDINARY), "financial", 9, 12, " (three quarters of the members)"),
        (change_rule(FINANCIAL, plus=1), "financial", 10, 12, ""),
        (TERMS, "financial", 10, 12, ""),
    ],
)
def test_the_card_gives_only_a_reason_that_accounts_for_the_number(terms, kind, needed, base, reason):
    brief = b.opened(terms=terms, decision_class=kind, outlook=b.outlook(needed=needed, base=base))
    assert describe_need(brief, SAY) == f"Needs {needed} in favour{reason}"


@pytest.mark.parametrize(
    ("changes", "recused", "expected"),
    [
        ({}, (), "all 12 members. 4 did not vote."),
        ({"abstentions": 1, "votes_against": 2}, (), "all 12 members. 1 did not vote."),
        ({"base": 11, "refused": {"dental": "recused"}}, ("dental",), "the 11 who could vote. 3 did not vote."),
        ({"refused": {"dental": "late"}}, (), "all 12 members."),
    ],
)
def test_a_result_says_why_eight_were_not_enough(changes, recused, expected):
    outcome = replace(LOST, **changes)
    brief = b.closed(outcome=outcome, seats=b.seats(recused=recused))
    assert explain_need(brief, outcome, SAY) == f"Spending needs 75% of {expected}"


@pytest.mark.parametrize(
    ("changes", "label"),
    [
        ({}, "Deputy or proxy"),
        ({"proxies": None}, "Ask deputy"),
        ({"alternates": None}, "Ask proxy"),
        ({"alternates": None, "proxies": None}, None),
    ],
)
def test_the_card_names_the_cover_that_the_terms_allow(changes, label):
    button = offer_cover(b.opened(terms=replace(TERMS, **changes)), SAY)
    assert (button and button["text"]["text"]) == label
