"""Which role counts, as "Someone with two roles" in docs/reference/decisions.md sets out."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.record import FOURTH_EDITION
from bot.rules.terms.offices import list_officer_seats, list_own_seats, map_rival_seats, map_second_seats, rank_seats
from tests.support.rules.bodies import FOR, MEETING, record, votes
from tests.support.rules.terms_text import parse_terms

TEXT = """
id: partners
title: Partners
time_zone: Europe/London
holidays: England
organisations: [{id: north, title: North}, {id: south, title: South}]
seats:
  - {id: observer, title: Observer, organisations: [south], votes: false}
  - {id: north-member, title: North Member, organisations: [north]}
  - {id: north-lead, title: North Lead, organisations: [north], leads: north}
  - {id: south-member, title: South Member, organisations: [south]}
  - {id: vice, title: Vice Chair, organisations: [south]}
  - {id: chair, title: Chair, organisations: [north]}
offices: [{office: chair, seat: chair}, {office: vice-chair, seat: vice}]
membership: {}
attendance: {}
quorum: {to_decide: {clause: "1", words: x, rule: {count: present, at_least: 1}}}
ballots: {}
conflicts: {}
classes:
  - id: ordinary
    title: Ordinary
    clause: "2"
    words: x
    financial: false
    vote: {clause: "2", words: x, rule: {count: for, at_least: 2}}
channels:
  meeting: {allowed: true, opened_by: [member]}
  remote: {allowed: false}
  urgent: {allowed: false}
tie: {casting_vote: false}
"""
ORGANISATIONS_VOTE = ("ballots: {}", "ballots: {unit: organisation}")
CHAIR_IN_QUORUM = ("count: present,", "count: present, who: {office: chair},")
CHAIR_MUST_AGREE = ("count: for, at_least: 2", "count: for, who: {office: chair}, at_least: 1")
ONLY_CASTING_VOTE = ("casting_vote: false", "casting_vote: true, only_vote: true")
VOTELESS_CHAIR = ("title: Chair,", "title: Chair, votes: false,")
SOUTH_CHOSEN = ("membership:", "counts_first: [south-member]\nmembership:")


def build_terms(*changes):
    text = TEXT
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    return parse_terms(text)


@pytest.mark.parametrize(
    ("changes", "first", "second"),
    [
        pytest.param([], "north-member", "observer", id="a vote"),
        pytest.param([VOTELESS_CHAIR, CHAIR_IN_QUORUM], "north-member", "chair", id="a vote before a needed office"),
        pytest.param([CHAIR_IN_QUORUM], "chair", "vice", id="an office in the quorum"),
        pytest.param([CHAIR_MUST_AGREE], "chair", "vice", id="an office in the majority"),
        pytest.param([ONLY_CASTING_VOTE], "chair", "vice", id="only a casting vote"),
        pytest.param([ORGANISATIONS_VOTE, CHAIR_IN_QUORUM], "chair", "north-lead", id="a needed office before a lead"),
        pytest.param([ORGANISATIONS_VOTE], "north-lead", "north-member", id="a lead"),
        pytest.param([ORGANISATIONS_VOTE], "south-member", "north-member", id="an organisation with no lead"),
        pytest.param([ORGANISATIONS_VOTE, SOUTH_CHOSEN], "south-member", "north-lead", id="the answer at set-up"),
        pytest.param([], "chair", "north-lead", id="an office"),
        pytest.param([ORGANISATIONS_VOTE], "north-member", "chair", id="not an office if organisations vote"),
        pytest.param([], "north-member", "north-lead", id="the first in the rules"),
        pytest.param([], "observer", "removed", id="a role that the rules still have"),
    ],
)
def test_which_role_counts(changes, first, second):
    terms = build_terms(*changes)
    assert rank_seats(terms, [first, second]) == (first, second)
    assert rank_seats(terms, [second, first]) == (first, second)


def test_an_earlier_decision_keeps_the_role_in_which_it_counted_someone():
    terms = build_terms(ORGANISATIONS_VOTE)
    holders = {"chair": "Ann", "north-lead": "Ann"}
    assert map_second_seats(terms, holders) == {"chair": "north-lead"}
    assert map_second_seats(terms, holders, FOURTH_EDITION) == {"north-lead": "chair"}


def test_a_chairs_action_is_taken_as_chair_even_without_a_vote():
    holders = {"vice": "Ann", "chair": "Ann"}
    assert map_second_seats(build_terms(VOTELESS_CHAIR), holders, alone=True) == {"vice": "chair"}


@pytest.mark.parametrize(("person", "seats"), [("Ann", ("chair", "observer")), ("Bob", ("vice",)), ("Cai", ())])
def test_a_persons_own_roles_start_with_the_one_that_counts(person, seats):
    assert list_own_seats(build_terms(), {"observer": "Ann", "vice": "Bob", "chair": "Ann"}, person) == seats


def test_vacant_and_removed_roles_are_no_ones_second_role():
    holders = {"north-member": None, "south-member": None, "chair": "Ann", "removed": "Ann"}
    assert map_second_seats(build_terms(), holders) == {}


@pytest.mark.parametrize(("chair", "result"), [("Ann", "carried"), ("Cai", "inquorate")])
def test_a_chair_who_counts_in_another_role_still_makes_the_quorum(chair, result):
    terms = build_terms(VOTELESS_CHAIR, CHAIR_IN_QUORUM)
    seconds = map_second_seats(terms, {"chair": chair, "north-lead": "Ann", "vice": "Bob", "south-member": "Cai"})
    facts = record(
        channel=MEETING,
        present=frozenset({"north-lead", "vice"}),
        ballots=votes(north_lead=FOR, vice=FOR),
        vacant=frozenset(seconds),
        officer_seats=list_officer_seats(terms, seconds),
    )
    assert decide(terms, facts).result.value == result


@pytest.mark.parametrize(
    ("changes", "seats", "is_asked"),
    [
        ([ORGANISATIONS_VOTE], ("north-lead", "south-member"), True),
        ([ORGANISATIONS_VOTE], ("north-member", "south-member"), False),
        ([ORGANISATIONS_VOTE], ("north-lead", "observer"), False),
        ([ORGANISATIONS_VOTE], ("south-member", "vice"), False),
        ([ORGANISATIONS_VOTE, CHAIR_IN_QUORUM], ("chair", "north-lead", "south-member"), False),
        ([], ("north-lead", "south-member"), False),
    ],
)
def test_set_up_asks_only_if_it_must_choose_between_two_organisations_votes(changes, seats, is_asked):
    rivals = map_rival_seats(build_terms(*changes), dict.fromkeys(seats, "Ann"))
    assert rivals == ({"Ann": seats} if is_asked else {})


def test_no_role_is_second_if_everyone_holds_one():
    holders = {"chair": "U1", "vice": "U2", "observer": None, "north-member": None}
    assert map_second_seats(parse_terms(TEXT), holders) == {}
