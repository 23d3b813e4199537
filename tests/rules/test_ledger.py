"""The ledger counts the larger of the cost in force and what was already spent. Times are days, and sums are pounds."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.rules.ledger import Signing, State, Stop, Sum, Version, build_ledger, restate

START = datetime(2027, 1, 1, tzinfo=UTC)


def day(number):
    return START + timedelta(days=number)


def version(name, on, cost, *, replaces="", signed=None, declined=None, stop=None, spent=None, **changes):
    answers = sorted(Signing(day(at), answer) for at, answer in ((signed, True), (declined, False)) if at is not None)
    facts = {
        "decision": name,
        "carried_at": None if on is None else day(on),
        "cost": cost,
        "replaces": frozenset(replaces),
        "needs_signature": True,
        "signings": tuple(answers),
        "stop": stop and Stop(day(stop[0]), stop[1]),
        "spent": spent and Sum(day(spent[0]), spent[1]),
    }
    return Version(**facts | changes)


def count(*versions, until=None):
    """Return the total, and the decisions about which the Chair is asked."""
    accounts = build_ledger(versions, None if until is None else day(until))
    return sum(row.pence for row in accounts), "".join(row.last_ended for row in accounts if row.question)


def list_lines(*versions):
    return [
        (line.decision, line.state, line.pence, line.budget) for row in build_ledger(versions) for line in row.lines
    ]


def test_a_decision_counts_from_when_it_is_carried_except_while_it_is_declined():
    first = version("A", 1, 6000, declined=2, signed=3)
    assert [count(first, until=until)[0] for until in range(4)] == [0, 6000, 0, 6000]
    states = [build_ledger([first], day(until))[0].lines[0].state for until in (1, 2, 3)]
    assert states == [State.AWAITING_SIGNATURE, State.DECLINED, State.IN_FORCE]


@pytest.mark.parametrize("state", [State.NOT_RATIFIED, State.WITHDRAWN, State.FALLEN])
def test_stopped_spending_is_held_only_if_it_was_allowed_to_start(state):
    assert count(version("A", 1, 6000, stop=(3, state))) == (0, "")
    assert count(version("A", 1, 6000, declined=2, stop=(3, state))) == (0, "")
    assert count(version("A", 1, 6000, signed=2, stop=(3, state))) == (6000, "A")
    assert count(version("A", 1, 6000, needs_signature=False, stop=(3, state))) == (6000, "A")
    answered = version("A", 1, 6000, signed=2, stop=(3, state), spent=(4, 2000))
    assert (count(answered, until=3), count(answered)) == ((6000, "A"), (2000, ""))


@pytest.mark.parametrize(("cost", "expected"), [(5999, (6000, "A")), (6000, (6000, "")), (6001, (6001, ""))])
def test_only_a_reduction_raises_the_question(cost, expected):
    assert count(version("A", 1, 6000, signed=2), version("B", 3, cost, replaces="A")) == expected
    assert count(version("A", 1, 6000), version("B", 3, cost, replaces="A")) == (cost, "")


@pytest.mark.parametrize(("cost", "total"), [(1999, 2000), (2000, 2000), (2001, 2001), (6000, 6000)])
def test_a_new_vote_after_a_refusal_includes_the_deposit(cost, total):
    refused = version("A", 1, 6000, signed=2, stop=(3, State.NOT_RATIFIED), spent=(4, 2000))
    assert count(refused, version("B", 5, cost, replaces="A", signed=6)) == (total, "")


def test_a_declined_replacement_leaves_the_earlier_decision_in_force_until_it_is_signed():
    first = version("A", 1, 6000, signed=2, spent=(4, 500))
    second = version("B", 3, 1000, replaces="A", declined=5, signed=6)
    totals = [count(first, second, until=until) for until in (3, 4, 5, 6)]
    assert totals == [(6000, "A"), (1000, ""), (6000, ""), (6000, "A")]


def test_refusing_a_declined_replacement_changes_nothing():
    second = version("B", 3, 9000, replaces="A", declined=4, stop=(5, State.NOT_RATIFIED))
    assert list_lines(version("A", 1, 6000, signed=2), second) == [
        ("A", State.IN_FORCE, 6000, ""),
        ("B", State.NOT_RATIFIED, 0, ""),
    ]


@pytest.mark.parametrize(("signed", "held"), [(None, 4000), (4, 6000)])
def test_a_refused_replacement_revives_nothing_and_holds_the_most_that_was_allowed(signed, held):
    second = version("B", 3, 6000, replaces="A", signed=signed, stop=(5, State.NOT_RATIFIED))
    assert count(version("A", 1, 4000, signed=2), second) == (held, "B")


@pytest.mark.parametrize("stop", [None, (4, State.NOT_RATIFIED)])
def test_a_rescission_stops_spending_whether_or_not_it_is_ratified(stop):
    rescission = version("B", 3, None, replaces="A", rescinds=True, needs_signature=False, stop=stop)
    assert list_lines(version("A", 1, 6000), rescission) == [("A", State.RESCINDED, 0, "")]
    assert count(version("A", 1, 6000, signed=2), rescission) == (6000, "A")


def test_a_replacement_that_falls_gives_way_to_the_earlier_decision():
    second = version("B", 3, 1000, replaces="A", signed=4, stop=(5, State.FALLEN))
    assert count(version("A", 1, 6000, signed=2), second) == (6000, "")


def test_a_vote_that_replaces_two_decisions_holds_both():
    vote, action = version("A", 1, 4000, signed=2), version("B", 3, 3000, signed=4)
    assert len(build_ledger([vote, action])) == 2
    assert count(vote, action, version("C", 5, 5000, replaces="AB")) == (7000, "B")
    assert count(vote, action, version("C", 5, 5000, replaces="AB"), until=4) == (7000, "")


def test_a_commitment_is_in_the_budget_of_the_decision_in_force():
    first = version("A", 1, 6000, signed=2, spent=(4, 2500), budget="old")
    assert list_lines(first, version("B", 3, 1000, replaces="A", budget="new")) == [
        ("A", State.REPLACED, 1500, "new"),
        ("B", State.AWAITING_SIGNATURE, 1000, "new"),
    ]


def test_what_was_spent_stays_in_the_last_budget_from_which_spending_was_allowed():
    first = version("A", 1, 6000, signed=2, spent=(5, 5000), budget="old")
    second = version("B", 3, 1000, replaces="A", signed=4, stop=(6, State.NOT_RATIFIED), budget="new")
    assert list_lines(first, second) == [("A", State.REPLACED, 5000, "new"), ("B", State.NOT_RATIFIED, 0, "new")]


@pytest.mark.parametrize(
    ("on", "cost", "expected"),
    [(None, 6000, (6000, "A")), (1, 600, (6000, "A")), (1, 6000, (6000, "")), (1, 9000, (9000, ""))],
)
def test_a_correction_holds_what_could_be_spent_before_it(on, cost, expected):
    corrected = version("A", on, cost, corrections=(Sum(day(3), 6000),))
    assert count(corrected) == expected
    assert count(corrected, until=2) == (cost if on else 0, "")


def test_stopped_spending_of_an_unknown_amount_is_asked_about():
    assert count(version("A", 1, 0, signed=2, stop=(3, State.NOT_RATIFIED))) == (0, "A")


@st.composite
def histories(draw):
    versions, now = [], 0
    for name in "ABCD"[: draw(st.integers(1, 4))]:
        offsets = {key: now + at for at, key in enumerate(("declined", "signed"), 2) if draw(st.booleans())}
        stop = draw(st.sampled_from([None, None, (now + 4, State.NOT_RATIFIED), (now + 4, State.WITHDRAWN)]))
        replaces = "".join(earlier.decision for earlier in versions)
        versions.append(version(name, now + 1, draw(st.integers(1, 9)), replaces=replaces, stop=stop, **offsets))
        now += 5
    return versions


@given(histories())
@settings(max_examples=60, derandomize=True, deadline=None)
def test_signed_money_never_returns_to_the_budget_without_an_answer(versions):
    signed = [row.cost for row in versions if any(answer.signed for answer in row.signings)]
    (account,) = build_ledger(versions)
    in_force = [line.pence for line in account.lines if line.state.is_in_force]
    assert len(in_force) <= 1
    assert account.pence == max([0, *signed, *in_force])
    assert (account.question is not None) is (account.pence > sum(in_force))


@pytest.mark.parametrize(
    ("on", "corrections", "changes", "pounds"),
    [
        (None, [(5, 6000)], {}, 6000),
        (None, [(5, 6000)], {"spent": (6, 2500)}, 2500),
        (1, [(5, 6000)], {"spent": (6, 100)}, 600),
        (None, [(5, 6000), (7, 600)], {"spent": (6, 100)}, 600),
        (None, [(5, 6000), (7, 600)], {"spent": (6, 900)}, 900),
        (1, [(5, 6000)], {"stop": (7, State.NOT_RATIFIED), "spent": (8, 100)}, 6000),
        (1, [(5, 6000)], {"stop": (4, State.NOT_RATIFIED), "spent": (6, 100)}, 600),
        (1, [(5, 600)], {"stop": (2, State.NOT_RATIFIED), "spent": (6, 100)}, 100),
        (1, [], {"stop": (2, State.NOT_RATIFIED), "signed": 1, "spent": (6, 100)}, 600),
        (1, [], {}, 600),
    ],
)
def test_a_past_balance_allows_for_later_corrections_but_not_for_later_business(on, corrections, changes, pounds):
    """The balance is for day 3, and the corrected cost is £600."""
    sums = tuple(Sum(day(at), cost) for at, cost in corrections)
    assert count(restate(version("A", on, 600, corrections=sums, **changes), day(3)), until=3)[0] == pounds
