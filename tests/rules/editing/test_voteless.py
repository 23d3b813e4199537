"""Members without a vote count towards the quorum only if the committee says so."""

from dataclasses import replace

import pytest

from bot.rules.editing.history import History, save_answers
from bot.rules.editing.quorum import has_more_voteless_counted
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from tests.support.rules.editing.editing import change, get_answers, load, read, refuse, start_own, vote

FOUR = {"share": "no", "least": "4"}
LEFT_OUT = "Members without a vote don’t count towards the quorum"


def is_quorate(written, voters, **facts):
    """Return whether so many voting members, with every member who has no vote, are a quorum."""
    terms = read(written)
    there = [seat.id for seat in terms.seats if seat.votes and seat.id not in facts.get("absent", ())][:voters]
    return vote(written, voters, present=frozenset(there) | (terms.seat_ids - terms.voters), **facts).quorate


def describe(written):
    return describe_topics(read(written), words(), cites=False, gives_shares=True)["quorum"]


def save(written, *forms):
    history = History(start=written, current=written)
    for topic, answers in forms:
        history = save_answers(history, topic, answers)
    return history.current


@pytest.mark.parametrize(
    "forms",
    [
        [("members", {"voteless": "Associate"}), ("quorum", FOUR)],
        [("quorum", FOUR), ("members", {"voteless": "Associate"})],
        [
            ("members", {"voters": "Chair\n8 x Member"}),
            ("quorum", FOUR | {"base": "seats"}),
            ("members", {"voters": "Chair\n9 x Member", "voteless": "Associate"}),
        ],
    ],
    ids=["members first", "quorum first", "members amended"],
)
def test_they_are_left_out_whichever_form_comes_first(forms):
    written = save(start_own(), *forms)
    assert [is_quorate(written, voters) for voters in (3, 4)] == [False, True]
    assert describe(written)[1] == LEFT_OUT
    counted = change(written, "quorum", voteless="yes")
    assert [is_quorate(counted, voters) for voters in (2, 3)] == [False, True]
    assert describe(counted)[1] == "Members without a vote count towards the quorum"


@pytest.mark.parametrize("model", ["school", "council", "charity", "company", "cluster"])
def test_they_change_nothing_in_the_quorum_of_a_model(model):
    before = load(model)
    written = change(before, "members", voteless="6 x Associate")
    sizes = range(1, len(read(before).seats) + 1)
    assert [is_quorate(written, size) for size in sizes] == [is_quorate(before, size) for size in sizes]
    assert LEFT_OUT in describe(written)
    assert get_answers(written, "quorum") == get_answers(before, "quorum") | {"voteless": "no"}
    assert not has_more_voteless_counted(read(before), read(written))
    assert save(before, ("members", {"voteless": "Associate"}), ("members", {"voteless": ""})).data == before.data


def test_a_quorum_that_counts_them_keeps_its_meaning_and_is_shown_again():
    before = load("pcpg")
    written = change(before, "members", voteless=get_answers(before, "members")["voteless"] + "\nAssociate")
    assert written.data["quorum"] == before.data["quorum"]
    assert has_more_voteless_counted(read(before), read(written))
    assert not has_more_voteless_counted(read(before), read(before))
    assert LEFT_OUT in describe(change(before, "quorum", voteless="no"))


@pytest.mark.parametrize("needs", ["organisation:trust", "organisations"])
def test_one_does_not_stand_for_an_organisation_that_has_a_voting_member(needs):
    written = start_own(voters="Chair / Council\n3 x Member / Council\nDelegate / Trust")
    written = change(change(written, "quorum", needs=needs), "members", voteless="Observer / Trust")
    assert is_quorate(written, 5)
    assert not is_quorate(written, 4, absent=("delegate",))
    assert get_answers(written, "quorum")["needs"] == needs


def test_one_whom_the_quorum_names_is_still_needed():
    written = change(start_own(voters="Chair\n7 x Member", voteless="Clerk"), "quorum", needs="role:clerk")
    assert [is_quorate(written, 3), is_quorate(written, 4), vote(written, 8).quorate] == [False, True, False]
    assert describe(written)[1] == "Members without a vote count only where the quorum names them"


def test_a_first_quorum_counts_organisations_if_they_have_the_votes():
    roles = {"voters": "Chair / A\nDirector / A\nNurse / B\nDoctor / C", "voteless": "Observer / D"}
    written = change(change(load("nothing"), "members", **roles), "members", unit="organisation")
    assert refuse(written, "quorum") == ("share", "no-quorum")
    assert refuse(written, "quorum", least="2", voteless="yes") == ("voteless", "organisations-counted")
    written = change(written, "quorum", least="2")
    assert [is_quorate(written, voters) for voters in (2, 3)] == [False, True]


def test_two_groups_are_kept_apart_and_a_missing_role_is_named():
    written = start_own(voters="Chair\nVice Chair\nHeadteacher\n4 x Governor")
    written = change(
        written, "quorum", **FOUR, needs="chair,role:vice-chair", needed="1", also_needs="role:headteacher"
    )
    assert describe(written) == ["4 of 7 members, including Chair or Vice Chair, and also Headteacher"]
    findings = vote(written, 5, absent=("headteacher",)).findings
    (failed,) = (finding for finding in findings if finding.code == "quorum-some" and not finding.met)
    sentence = words().finding(replace(failed, reading=""), read(written))
    assert sentence == "Headteacher must be present for a quorum, and did not take part."
