"""The interview can restate each supplied committee's quorum, majorities and notice, or says what it can't."""

from itertools import product

import pytest

from bot.rules.terms.reading import read_terms
from bot.terms.interview.examples import run_facts
from bot.terms.interview.steps import render_step
from bot.terms.reading import read_terms_data
from tests.support.interview.secretary import EN, PLAIN, begin, finish, terms_of

SUPPLIED = {
    "cluster": (
        {"members": 12, "quorum": 4, "majority": 7, "three_quarters": 9},
        {"quorum_number": "", "quorum_share": "50%", "quorum_of": "voting", "quorum_chair": "chair"}
        | {"vote_of": "members", "vote_other": "yes", "money_share": "75%", "money_of": "members", "tie": "lost"}
        | {"notice": "5 clear days", "extra_notice": "7 clear days"},
    ),
    "pmg": (
        {},
        {"quorum_number": "2", "quorum_of": "voting", "vote_share": "all", "vote_of": "members"}
        | {"extra_notice": "3 clear days"},
    ),
}
CLASSES = {"ordinary": "ordinary", "spending": "financial"}


def restate(name):
    """Return the supplied terms, and those from an interview with the same roles in the same order."""
    fill, answers = SUPPLIED[name]
    supplied = read_terms(read_terms_data(name), fill)
    roles = "\n".join(
        f"Role {n}{'' if seat.votes else ' (non-voting member)'}" for n, seat in enumerate(supplied.seats)
    )
    offices = {"members": roles, "chair_role": "role-0", "vice_chair_role": "no-vice-chair"}
    return supplied, terms_of(finish(begin(), PLAIN | offices | answers))


@pytest.mark.parametrize("name", SUPPLIED)
def test_every_attendance_and_vote_has_the_same_outcome(name):
    supplied, own = restate(name)
    size, outcomes = len(supplied.seats), set()
    for kind, first, last, yes in product(own.classes, range(3), range(1, size + 1), range(size + 1)):
        results = []
        for terms, class_id in ((supplied, CLASSES[kind]), (own, kind)):
            present = terms.seats[first:last]
            voters = [seat.id for seat in present if seat.votes]
            ballots = {seat: "for" if at < yes else "against" for at, seat in enumerate(voters)}
            facts = {"decision": {"class": class_id}, "present": [seat.id for seat in present], "ballots": ballots}
            result = run_facts(terms, facts)
            results.append((result["quorate"], result["result"] == "carried"))
        assert results[0] == results[1], (kind, first, last, yes)
        outcomes.add(results[0])
    assert outcomes == {(False, False), (True, False), (True, True)}


@pytest.mark.parametrize(
    ("name", "kind", "own_kind"),
    [
        ("cluster", "ordinary", "ordinary"),
        ("cluster", "additional", "extraordinary"),
        ("pmg", "extraordinary", "extraordinary"),
    ],
)
def test_the_earliest_day_for_a_meeting_is_the_same(name, kind, own_kind):
    supplied, own = restate(name)
    notice = {"given": "2027-03-01T10:00", "held": "2027-03-31T10:00"}
    earliest = run_facts(supplied, {"notice": {"kind": kind, **notice}})["earliest"]
    assert earliest is not None
    assert run_facts(own, {"notice": {"kind": own_kind, **notice}})["earliest"] == earliest


def test_one_vote_for_each_organisation_is_said_to_be_beyond_the_questions():
    """The planning group votes by organisation."""
    interview = finish(begin("6. Voting\n\n6.1 Each member organisation has one equal vote."), PLAIN)
    (field,) = render_step(interview, "leftovers-1", EN).fields
    assert "These questions can’t give each organisation one shared vote." in field.note
    assert [value for value, _ in field.options] == ["left", "none"]
