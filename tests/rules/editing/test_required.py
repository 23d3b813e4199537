"""Who must be in the quorum, and a quorum of organisations, as real counts at a meeting and between meetings."""

import pytest

from bot.rules.editing.edit import Written
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.offices import assign_offices
from bot.text import words
from bot.views.bodies.rule_changes import describe_topics
from tests.support.rules.editing.editing import change, get_answers, read, refuse, start_own

SCHOOL = "Chair\nVice Chair\nHeadteacher\n2 x Parent governor\n4 x Governor"
GOVERNORS = [f"governor-{number}" for number in range(1, 5)]
OFFICERS = "Chair\nVice Chair\nTreasurer\n5 x Member"
PRACTICES = "Chair / A\n2 x Doctor / A\n2 x Partner / B\nNurse / C\nManager / D\nPharmacist / E"
"""Five practices, with eight people between them."""
CHANNELS = pytest.mark.parametrize("channel", [Channel.MEETING, Channel.REMOTE])


def set_quorum(roles, *, unit="seat", **answers):
    written = change(start_own(voters=roles), "members", unit=unit)
    written = change(written, "remote", carries="same", starters="chair")
    return change(written, "quorum", **{"share": "no", **answers})


def count(written, *seats, channel=Channel.MEETING, **facts):
    """Return the result if only these members take part, and all vote For."""
    room = {"present": frozenset(seats), "presiding": seats[0]} if channel is Channel.MEETING else {}
    ballots = tuple(Ballot(seat=seat, choice=Choice.FOR) for seat in seats)
    record = Record(channel=channel, ballots=ballots, **{"decision_class": "ordinary", **room, **facts})
    return decide(read(written), record).result.value


def describe(written):
    return describe_topics(read(written), words(), cites=False)["quorum"][0]


@CHANNELS
def test_three_governors_and_the_headteacher(channel):
    written = set_quorum(SCHOOL, least="4", needs="role:headteacher")
    assert count(written, "chair", *GOVERNORS, channel=channel) == "inquorate"
    assert count(written, "headteacher", *GOVERNORS[:2], channel=channel) == "inquorate"
    assert count(written, "headteacher", *GOVERNORS[:3], channel=channel) == "carried"
    assert "including Headteacher" in describe(written)


@CHANNELS
def test_the_chair_or_vice_chair(channel):
    written = set_quorum(SCHOOL, least="3", needs="chair,role:vice-chair", needed="1")
    assert count(written, "vice-chair", *GOVERNORS[:2], channel=channel) == "carried"
    assert count(written, "chair", *GOVERNORS[:2], channel=channel) == "carried"
    assert count(written, *GOVERNORS, channel=channel) == "inquorate"
    assert describe(written).endswith("including Chair or Vice Chair")


def test_without_a_number_each_is_needed():
    written = set_quorum(SCHOOL, needs="chair,role:headteacher,role:parent-governor")
    assert count(written, "chair", "headteacher", "parent-governor-2") == "carried"
    assert count(written, "chair", "parent-governor-1", "parent-governor-2") == "inquorate"
    assert count(written, "chair", "headteacher", *GOVERNORS) == "inquorate"
    assert get_answers(written, "quorum")["needs"] == "chair,role:headteacher,role:parent-governor"


def elect_chair(written, seat):
    data, fill = assign_offices(read(written), {"chair": seat})
    return Written(data=data, fill=fill)


def test_a_treasurer_who_is_elected_chair_is_still_needed_as_treasurer():
    written = elect_chair(set_quorum(OFFICERS, least="3", needs="role:treasurer"), "treasurer")
    assert get_answers(written, "quorum")["needs"] == "role:treasurer"
    written = elect_chair(change(written, "quorum", least="2"), "member-1")
    assert count(written, "treasurer", "member-2") == "carried"
    assert count(written, "member-1", "member-2") == "inquorate"


@pytest.mark.parametrize(
    ("needs", "seat"), [("chair,role:vice-chair", "treasurer"), ("chair,role:treasurer", "member-1")]
)
def test_a_group_that_has_the_chair_still_shows_the_office_after_an_election(needs, seat):
    written = elect_chair(set_quorum(OFFICERS, least="3", needs=needs, needed="1"), seat)
    assert set(get_answers(written, "quorum")["needs"].split(",")) == set(needs.split(","))


def test_two_of_the_officers():
    written = set_quorum(OFFICERS, least="3", needs="chair,role:vice-chair,role:treasurer", needed="2")
    assert count(written, "treasurer", "member-1", "member-2", "member-3") == "inquorate"
    assert count(written, "treasurer", "vice-chair", "member-1") == "carried"
    assert count(written, "chair", "treasurer", "vice-chair") == "carried"
    assert "including at least 2 from Chair, Vice Chair and Treasurer" in describe(written)


@CHANNELS
def test_two_conditions(channel):
    groups = {"needs": "organisation:a", "needed": "2", "also_needs": "organisation:b,organisation:c"}
    written = set_quorum(PRACTICES, **groups, also_needed="1")
    assert count(written, "chair", "doctor-2", "nurse", channel=channel) == "carried"
    assert count(written, "chair", "partner-1", "nurse", channel=channel) == "inquorate"
    assert count(written, "chair", "doctor-1", "doctor-2", "manager", channel=channel) == "inquorate"
    answers = get_answers(written, "quorum")
    assert [answers[name] for name in ("needs", "needed", "also-needs", "also-needed")] == [*groups.values(), "1"]


def test_one_from_each_of_two_organisations():
    written = set_quorum(PRACTICES, least="3", needs="organisation:a,organisation:b")
    assert count(written, "doctor-1", "partner-2", "nurse") == "carried"
    assert count(written, "chair", "doctor-1", "nurse") == "inquorate"
    assert "at least 1 from A and at least 1 from B" in describe(written)


@CHANNELS
@pytest.mark.parametrize("answers", [{"share": "half"}, {"least": "3"}], ids=["share", "number"])
def test_a_quorum_of_organisations(answers, channel):
    written = set_quorum(PRACTICES, unit="organisation", base="organisations", **answers)
    spending = {"channel": channel, "decision_class": "spending", "cost_pence": 2_000_000}
    assert count(written, "chair", "doctor-1", "partner-1", "partner-2", **spending) == "inquorate"
    assert count(written, "nurse", "manager", "pharmacist", **spending) == "carried"
    assert "3 of 5 organisations" in describe(written)
    assert get_answers(written, "quorum").items() >= {"base": "organisations", **answers}.items()


def test_a_missed_quorum_of_organisations_says_how_they_were_counted():
    written = set_quorum(PRACTICES, unit="organisation", base="organisations", share="half", least="2")
    record = Record(channel=Channel.MEETING, decision_class="ordinary", present=frozenset({"chair", "doctor-1"}))
    finding = next(finding for finding in decide(read(written), record).findings if finding.met is False)
    assert "1 organisation took part. 3 were needed" in words().why(finding, read(written))
    assert describe(written) == "3 of 5 organisations"


def test_organisations_are_offered_as_a_base_only_if_they_vote():
    assert refuse(start_own(voters=PRACTICES), "quorum", base="organisations") == ("base", "unanswered")


@pytest.mark.parametrize(
    ("line", "seats"),
    [
        ("3 x Parent governor", ["parent-governor-1", "parent-governor-3"]),
        ("Parent governor", ["parent-governor"]),
        ("2 x Parent trustee", ["parent-governor-2"]),
    ],
)
def test_a_named_role_is_followed_when_the_roles_change(line, seats):
    written = set_quorum(SCHOOL, least="2", needs="role:parent-governor")
    written = change(written, "members", voters=SCHOOL.replace("2 x Parent governor", line))
    assert [count(written, "chair", seat) for seat in seats] == ["carried"] * len(seats)
    assert count(written, "chair", *GOVERNORS) == "inquorate"
    assert get_answers(written, "quorum")["needs"] == "role:parent-governor"


def test_a_single_role_can_become_several():
    written = change(set_quorum(SCHOOL, needs="role:headteacher"), "members", voters=SCHOOL.replace("He", "2 x He"))
    assert (count(written, "headteacher-2"), count(written, "chair")) == ("carried", "inquorate")


def test_a_change_of_roles_never_drops_a_condition_or_makes_it_impossible():
    written = set_quorum(SCHOOL, needs="role:headteacher", also_needs="role:governor", also_needed="3")
    assert refuse(written, "members", voters=SCHOOL.replace("Headteacher\n", "")) == ("voters", "role-in-quorum")
    assert refuse(written, "members", voters=SCHOOL.replace("4 x", "2 x")) == ("voters", "quorum-never-met")


@pytest.mark.parametrize(
    ("answers", "why"),
    [
        ({"needed": "1"}, "no-group"),
        ({"needs": "role:doctor", "needed": "3"}, "group-too-small"),
        ({"needs": "organisations", "needed": "2"}, "every-organisation"),
    ],
)
def test_a_number_that_fits_no_group_is_refused(answers, why):
    assert refuse(start_own(voters=PRACTICES), "quorum", **answers) == ("needed", why)


@pytest.mark.parametrize(("typed", "needed"), [("40%", 4), ("more than 40%", 5), ("41%", 5), ("2/5", 4)])
def test_a_typed_share(typed, needed):
    written = set_quorum("Chair\n9 x Member", share="other", share_typed=typed)
    members = [f"member-{number}" for number in range(1, 10)]
    assert [count(written, *members[:size]) for size in (needed - 1, needed)] == ["inquorate", "carried"]
    assert get_answers(written, "quorum")["share-typed"] == typed
