"""A majority of all members, as the forms write it: its casting vote and its wording."""

import json
from dataclasses import replace

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.lint.run import lint
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from tests.support.evidence.random_records import written as as_evidence
from tests.support.rules.editing.editing import change, read, start_own
from tests.support.rules.terms_text import canonical

ONLY_VOTE, HALF = ("majority", {"tie": "only-vote"}), ("remote", {"carries": "half"})


def build(others, *forms):
    written = start_own(voters=f"Chair\n{others} x Member")
    for topic, answers in forms:
        written = change(written, topic, **answers)
    return written


def break_tie(written, decision_class="ordinary", channel=Channel.REMOTE):
    """Return the result of five votes each way and a casting vote for, on which the auditor's verifier must agree."""
    terms = read(written)
    ballots = tuple(
        Ballot(seat=f"member-{number}", choice=Choice.FOR if number <= 5 else Choice.AGAINST) for number in range(1, 11)
    )
    room = {"present": terms.seat_ids} if channel is Channel.MEETING else {}
    record = Record(channel=channel, decision_class=decision_class, ballots=ballots, casting=Choice.FOR, **room)
    result = decide(terms, record).result
    assert decided(Terms(json.loads(canonical(terms))), as_evidence(record)).result == result
    return result


@pytest.mark.parametrize(("others", "result"), [(10, "carried"), (11, "lost"), (12, "lost")])
def test_a_casting_vote_that_is_the_only_vote_joins_the_total(others, result):
    assert break_tie(build(others, ONLY_VOTE, HALF)) == break_tie(build(others, HALF, ONLY_VOTE)) == result
    of_all = {"share": "majority", "base": "members"}
    special = build(others, ONLY_VOTE, ("business", {"name": "Policy", **of_all}))
    assert break_tie(special, "business-policy", Channel.MEETING) == result
    assert break_tie(build(others, ONLY_VOTE, ("majority", of_all)), channel=Channel.MEETING) == result


def test_terms_that_do_not_say_so_keep_their_result():
    written = build(11, ONLY_VOTE, HALF)
    old = replace(written, data={**written.data, "tie": {"casting_vote": True, "only_vote": True}})
    assert break_tie(old) == break_tie(change(old, "quorum", share="third")) == "carried"


def describe(written):
    return " ".join(describe_topics(read(written), words(), cites=False, gives_shares=True)["business"])


def test_two_rules_that_need_the_same_number_give_it_once():
    written = build(4, HALF, ("business", {"name": "Policy", "share": "majority", "base": "roles"}))
    rule = "Between meetings: 3 of 5 in favour (more than half of the voting members; vacancies count)"
    assert describe(written).endswith(rule)


@pytest.mark.parametrize(
    ("typed", "shown"),
    [("80%", "80%"), ("7/10", "70%"), ("62.5%", "62.5%"), ("75%", "three quarters"), ("5/7", "5/7")],
)
def test_a_share_is_shown_as_a_percentage_if_that_is_exact(typed, shown):
    written = build(9, ("business", {"name": "Policy", "share": "other", "share_typed": typed, "base": "voting"}))
    assert f"at least {shown} of the votes cast" in describe(written)


def test_a_tie_that_was_answered_without_a_clause_is_not_reported_as_a_gap():
    written = start_own()
    assert "tie-silent" not in {remark.kind for remark in lint(written.data, written.fill)}
