"""Which comparisons weigh the votes where the ballots name a weight, and in decisions of which edition."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.conditions import counts
from bot.rules.facts.record import EDITION, FIRST_EDITION, Ballot, Choice, Record
from bot.rules.terms.reading import from_canonical, in_edition, read_terms
from tests.support.rules.proof.primitives import HEAVY, HOMES, against, present, votes
from tests.support.rules.proof.small import body
from tests.support.rules.terms_text import canonical

LAY = {"classes": ["core"]}
HALF = votes("more_than", "1/2", "votes_cast")
BY_SIZE = {"ballots": {"by": "size"}, "seats": HEAVY}


def weighs(rule, **slots):
    """Of each comparison of the vote whether it weighs."""
    terms = read_terms(body(4, vote=rule, **(BY_SIZE | slots)))
    return [one.weighs for one in counts(terms.classes["ordinary"].vote.condition)]


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        (HALF, [True]),
        (votes("at_least", 5), [True]),
        ({"not": against("at_least", "1/3", "eligible")}, [True]),
        ({"any": [HALF, votes("at_least", 5)]}, [True, True]),
        ({"all": [HALF, votes("at_least", 2, who=LAY)]}, [True, False]),
        ({"all": [HALF, votes("more_than", "1/2", "eligible", who=LAY, of_who=LAY)]}, [True, True]),
        ({"all": [HALF, votes("at_least", 2, who={"votes": True})]}, [True, True]),
        ({"all": [HALF, present("at_least", 3)]}, [True, False]),
        ({"all": [votes("more_than", "1/2", "votes_cast", by="size"), HALF]}, [True, False]),
    ],
)
def test_a_rule_weighs_the_votes_unless_it_says_otherwise(rule, expected):
    assert weighs(rule) == expected


@pytest.mark.parametrize(
    "rule", [votes("at_least", 1, each="organisation"), votes("at_least", 2, each_organisation_at_most=1)]
)
def test_what_counts_organisations_weighs_nothing(rule):
    assert weighs(rule, seats={n: HOMES[n] | HEAVY[n] for n in range(1, 5)}) == [False]


def test_organisations_votes_are_not_weighed_against_heads():
    of_heads = votes("more_than", "1/2", "present")
    homes = {"ballots": {"clause": "1", "unit": "organisation", "by": "size"}, "seats": HOMES}
    assert weighs({"all": [HALF, of_heads]}, **homes) == [True, False]


def test_the_vote_that_is_enough_at_a_second_attempt_weighs_too():
    instead = {"quorum": present("at_least", 4), "fallback": present("at_least", 2), "instead": HALF}
    terms = read_terms(body(4, **BY_SIZE, **instead))
    assert [one.weighs for one in counts(terms.quorums.fallback.vote.condition)] == [True]


def test_a_number_of_votes_that_the_body_confirms_is_of_members():
    blanks = [{"name": "enough", "kind": "number", "question": "How many?", "confirms": "ordinary"}]
    assert weighs(HALF, blanks=blanks) == [False]


def test_a_decision_counts_by_the_edition_under_which_it_opened():
    terms = read_terms(body(3, vote=HALF, **BY_SIZE))
    choices = zip(("s1", "s2", "s3"), (Choice.FOR, Choice.AGAINST, Choice.AGAINST), strict=True)
    record = Record(decision_class="ordinary", ballots=tuple(Ballot(seat=seat, choice=one) for seat, one in choices))
    assert (decide(terms, record).needed, decide(terms, record).base) == (5, 8)
    first = from_canonical(canonical(terms), FIRST_EDITION)
    assert [one.weighs for one in counts(first.classes["ordinary"].vote.condition)] == [False]
    assert in_edition(first, EDITION).edition == EDITION
    assert in_edition(terms, EDITION) is terms
    plain = read_terms(body(3))
    assert in_edition(plain, FIRST_EDITION) is plain
