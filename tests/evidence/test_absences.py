"""Members who were left out for what they missed: the log must leave room for it, below, on and above the number."""

import pytest

from bot.evidence.verifier.absences import Absences


class Terms:
    def __init__(self, **rule):
        self.form = {"meetings": {"missed": [{"clause": 6, **rule}]}}


def log(*, meetings=0, votes=0):
    """So many to which only the chair came, after one to which everybody had come, and so many that only they answered."""
    found = Absences()
    for number in range(meetings + 1):
        for seat in ("chair", "reader"):
            state = "present" if seat == "chair" or not number else "apologies"
            found.add("slack:meeting:presence", {"meeting": number, "of_seat": seat, "state": state})
        found.add("slack:meeting:presence", {"meeting": number, "of_seat": "chair", "state": "left"})
        found.add("slack:meeting:closed", {"meeting": number})
    for _ in range(votes):
        found.voted({"chair"})
    return found


def record(seat="reader", *, channel="remote", present=(), answered=()):
    ballots = [{"seat": one} for one in answered]
    return {"lapsed": {seat: "6"}, "channel": channel, "present": present, "ballots": ballots}


@pytest.mark.parametrize(("number", "fits"), [(1, False), (2, True), (3, True)])
@pytest.mark.parametrize("what", ["meetings", "votes", "without_word"])
def test_it_takes_as_many_as_the_clause_names(number, fits, what):
    terms, there = Terms(**{what: 2}, then="not-counted"), log(**{"votes" if what == "votes" else "meetings": number})
    assert there.leave_out(terms, record()) is fits
    assert not there.leave_out(terms, record("chair")), "was at each, and answered each"


def test_whoever_answers_or_comes_is_not_left_out():
    there, counted, lost = log(meetings=2), Terms(meetings=2, then="not-counted"), Terms(meetings=2, then="no-vote")
    assert not there.leave_out(counted, record(answered=["reader"]))
    assert there.leave_out(lost, record(answered=["reader"]))
    assert not there.leave_out(lost, record(channel="meeting", present=["reader"]))


def test_another_clause_or_none_leaves_nobody_out():
    assert not log(meetings=9).leave_out(Terms(meetings=2, then="taken-up"), record())
    assert not log(meetings=9).leave_out(Terms(meetings=2, then="no-vote", clause="7"), record())
    assert log().leave_out(Terms(meetings=2, then="no-vote"), {"present": [], "ballots": []}), "records of before"
