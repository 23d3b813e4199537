"""A rule that only a person can check holds a result, and its answer can stop a decision but never carry one."""

import pytest

from bot.rules.editing.edit import Written
from bot.rules.engine.decide import decide, judge_votes
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.reading import TermsError, read_terms
from tests.support.rules.editing.editing import change, start_own, summarise, vote

HELD, CARRIED, LOST = ("undetermined", "confirmation"), ("carried",), ("lost",)
VETO = {"id": "veto", "words": "The landlord must agree.", "clause": "9"}


def with_rules(*rules, written=None):
    written = written or change(start_own(), "remote", carries="same", starters="member")
    return Written(data={**written.data, "unchecked": list(rules)})


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({}, HELD),
        ({"rules_met": frozenset({"veto"})}, HELD),
        ({"rules_met": frozenset({"veto", "six-months"})}, CARRIED),
        ({"rules_not_met": frozenset({"veto"})}, LOST),
        ({"rules_met": frozenset({"veto", "six-months"}), "rules_not_met": frozenset({"veto"})}, LOST),
    ],
)
def test_every_rule_must_be_confirmed(answers, expected):
    assert summarise(vote(with_rules(VETO, {**VETO, "id": "six-months"}), 5, 3, **answers)) == expected


def test_no_one_is_asked_about_other_rules_once_one_is_not_met():
    written = with_rules(VETO, {**VETO, "id": "six-months"})
    assert vote(written, 5, 3, rules_met=frozenset({"veto"})).unchecked_rules == ("six-months",)
    assert vote(written, 5, 3, rules_not_met=frozenset({"veto"})).unchecked_rules == ()


@pytest.mark.parametrize(("in_favour", "against", "result"), [(4, 4, "lost"), (3, 0, "inquorate")])
@pytest.mark.parametrize("met", [frozenset(), frozenset({"veto"})])
def test_a_failed_count_is_neither_held_nor_carried(in_favour, against, result, met):
    assert summarise(vote(with_rules(VETO), in_favour, against, rules_met=met)) == (result,)


@pytest.mark.parametrize(
    ("scope", "expected"),
    [
        ({"applies": "every"}, (HELD, HELD, HELD)),
        ({"applies": "spending"}, (CARRIED, HELD, CARRIED)),
        ({"applies": "remote"}, (CARRIED, CARRIED, HELD)),
        ({"applies": "urgent"}, (CARRIED, CARRIED, CARRIED)),
        ({"applies": "class", "of_class": "ordinary"}, (HELD, CARRIED, HELD)),
    ],
)
def test_a_rule_holds_only_the_decisions_in_its_scope(scope, expected):
    written = with_rules(VETO | scope)
    outcomes = (vote(written, 5, 3), vote(written, 5, 3, pounds=100), vote(written, 5, 3, channel=Channel.REMOTE))
    assert tuple(map(summarise, outcomes)) == expected


def test_the_signatory_is_asked_only_once_the_rule_is_confirmed():
    written = with_rules(VETO, written=change(start_own(), "spending", signatory="own"))
    assert summarise(vote(written, 5, 3, pounds=100)) == HELD
    assert summarise(vote(written, 5, 3, pounds=100, signed=True)) == HELD
    assert summarise(vote(written, 5, 3, pounds=100, rules_met=frozenset({"veto"}))) == ("carried", "signature")


@pytest.mark.parametrize(
    "rules",
    [
        [VETO | {"words": " "}],
        [VETO | {"applies": "class"}],
        [VETO | {"of_class": "ordinary"}],
        [VETO | {"applies": "class", "of_class": "unknown"}],
        [VETO | {"confirmed_by": "unknown"}],
        [VETO, VETO],
    ],
)
def test_a_rule_that_no_one_could_answer_is_refused(rules):
    with pytest.raises(TermsError) as raised:
        read_terms(with_rules(*rules).data)
    assert raised.value.problems[0].path[0] == "unchecked"


def test_a_forecast_judges_the_votes_alone():
    terms = read_terms(with_rules(VETO).data)
    ballots = tuple(Ballot(seat=seat.id, choice=Choice.FOR) for seat in terms.seats)
    record = Record(channel=Channel.REMOTE, decision_class="ordinary", ballots=ballots)
    held, judged = decide(terms, record), judge_votes(terms, record)
    assert (summarise(held), summarise(judged)) == (HELD, CARRIED)
    assert (held.is_stopped_by_rule, judged.is_stopped_by_rule) == (True, False)
