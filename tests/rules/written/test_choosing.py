"""Doubtful points of the shipped terms: each is answered as usual, and each other answer gives terms that hold."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel, Choice, Record
from bot.rules.lint.remarks import Grade
from bot.rules.lint.run import lint
from bot.rules.terms.reading import TermsError, from_canonical, read_terms
from bot.terms.reading import read_terms_data
from bot.terms.strict_yaml import ReadingError
from tests.rules.written.helpers.terms import text_of
from tests.support.rules.bodies import AGAINST, FOR, finding, record, votes
from tests.support.rules.terms_text import canonical, parse_terms

FILL = {"pcpg": {"quorum": 2, "chair": "director-of-public-health", "vice_chair": "county-director"}}
ANSWERS = [
    (name, blank["name"], answer["name"])
    for name in ("cluster", "pcpg", "pmg")
    for blank in read_terms_data(name)["blanks"]
    for answer in blank.get("answers", ())
]
ABSTAIN = Choice.ABSTAIN
SIX = ("lead", "gp", "pharmacy", "dental", "optometry", "nursing")


def terms_of(name, **fill):
    return read_terms(read_terms_data(name), {**FILL.get(name, {}), **fill})


def decided(name, fill, **facts):
    outcome = decide(terms_of(name, **fill), record(**facts))
    return outcome.result.value


@pytest.mark.e2e
@pytest.mark.parametrize(("name", "blank", "answer"), ANSWERS)
def test_every_answer_gives_sound_terms_that_name_it_and_none_of_the_others(name, blank, answer):
    terms = terms_of(name, **{blank: answer})
    (form,) = (one for one in read_terms_data(name)["blanks"] if one["name"] == blank)
    readings = {one["name"]: one["reading"] for one in form["answers"]}
    assert terms.readings.keys() & set(readings.values()) == {readings[answer]}
    assert from_canonical(canonical(terms)).readings == terms.readings
    remarks = lint(read_terms_data(name), {**FILL.get(name, {}), blank: answer})
    assert [one for one in remarks if one.grade is Grade.ERROR and "blank" not in one.facts] == []


@pytest.mark.parametrize(("name", "blank", "answer"), ANSWERS)
def test_the_usual_answer_is_what_the_terms_say_without_any(name, blank, answer):
    (form,) = (one for one in read_terms_data(name)["blanks"] if one["name"] == blank)
    usual = form["answers"][0]["name"] == answer
    chosen, bare = terms_of(name, **{blank: answer}), terms_of(name)
    slots = ("classes", "quorums", "conflicts", "vacancies", "alternates", "consensus", "signature", "stand_in")
    same = all(getattr(chosen, slot) == getattr(bare, slot) for slot in (*slots, "meetings", "seats"))
    assert same is usual


def test_an_answer_that_is_none_is_refused():
    with pytest.raises(TermsError, match="must be one of: members, votes"):
        terms_of("cluster", majority_of="everybody")


@pytest.mark.parametrize(("against", "members", "cast"), [(1, "lost", "carried"), (3, "lost", "lost")])
def test_a_majority_of_those_who_vote_at_a_quorate_meeting(against, members, cast):
    choices = {seat: AGAINST if at < against else FOR for at, seat in enumerate(SIX)}
    facts = {"present": frozenset(SIX), "ballots": votes(**choices)}
    assert decided("cluster", {}, **facts) == members
    assert decided("cluster", {"majority_of": "votes"}, **facts) == cast


@pytest.mark.parametrize(("fill", "needed"), [({}, 7), ({"majority": 8}, 8)])
@pytest.mark.parametrize("in_favour", [4, 6, 7, 8, 9])
def test_a_majority_chosen_for_meetings_changes_nothing_between_them(fill, needed, in_favour):
    seats = [seat.id for seat in terms_of("cluster").seats]
    ballots = votes(**dict.fromkeys(seats[:in_favour], FOR), **dict.fromkeys(seats[-2:], AGAINST))
    result = decided("cluster", {"majority_of": "votes", **fill}, channel=Channel.REMOTE, ballots=ballots)
    assert result == ("carried" if in_favour >= needed else "lost")


@pytest.mark.parametrize(("signed", "after", "first"), [(None, "carried", "undetermined"), (True, "carried", "carried"), (False, "carried", "undetermined")])  # fmt: skip
def test_what_the_lead_decides_alone_counts_only_once_it_is_signed(signed, after, first):
    facts = {"decision_class": "financial", "channel": Channel.URGENT, "decided_by": "lead", "signed": signed}
    assert decided("cluster", {}, **facts) == after
    assert decided("cluster", {"signatory_asked": "first"}, **facts) == first
    outcome = decide(terms_of("cluster", signatory_asked="first"), record(**facts))
    assert (Waiting.SIGNATURE in outcome.waiting_for) is (signed is not True)
    assert finding(outcome, "signature").reading == "signatory-agrees-first"


@pytest.mark.parametrize(("there", "left_out", "counted"), [(5, True, False), (6, True, True)])
def test_vacant_seats_count_as_members(there, left_out, counted):
    facts = Record(decision_class="ordinary", vacant=frozenset({"ahp", "medicines"}), present=frozenset(SIX[:there]))
    assert decide(terms_of("cluster"), facts).quorate is left_out
    assert decide(terms_of("cluster", vacant_seats="counted"), facts).quorate is counted


def test_a_recused_member_in_the_room_counts_to_the_quorum():
    facts = Record(decision_class="ordinary", recused=frozenset({"gp"}), present=frozenset(SIX))
    assert decide(terms_of("cluster"), facts).quorate is False
    assert decide(terms_of("cluster", recused_present="counted"), facts).quorate is True


def test_joint_posts_share_their_employers_vote_where_its_lead_casts_none():
    cast = votes(**{"senior-nurse": FOR, "director-of-social-services": FOR})
    alone = Record(decision_class="ordinary", ballots=cast)
    assert decide(terms_of("pcpg"), alone).votes_for == 1
    assert decide(terms_of("pcpg", joint_posts="health-board"), alone).votes_for == 2
    led = votes(**{"senior-nurse": FOR, "county-director": AGAINST})
    outcome = decide(terms_of("pcpg", joint_posts="health-board"), Record(decision_class="ordinary", ballots=led))
    assert (outcome.votes_for, outcome.votes_against) == (0, 1)


def test_a_quorum_of_organisations_counts_each_once():
    there = frozenset({"county-director", "director-of-planning"})
    assert decide(terms_of("pcpg"), Record(decision_class="ordinary", present=there)).quorate is True
    assert decide(terms_of("pcpg", quorum_of="organisations"), Record(decision_class="ordinary", present=there)).quorate is False  # fmt: skip
    both = there | {"director-of-social-services"}
    assert decide(terms_of("pcpg", quorum_of="organisations"), Record(decision_class="ordinary", present=both)).quorate is True  # fmt: skip


@pytest.mark.parametrize(("second", "refuse", "agree"), [(ABSTAIN, "referred", "carried"), (AGAINST, "referred", "referred"), (FOR, "carried", "carried")])  # fmt: skip
def test_a_partner_who_abstains_does_not_stand_in_the_way(second, refuse, agree):
    facts = {"ballots": votes(**{"ccg-chief-finance-officer": FOR, "council-chief-executive": second})}
    assert decided("pmg", {}, **facts) == refuse
    assert decided("pmg", {"abstentions": "agree"}, **facts) == agree


def test_terms_of_ones_own_are_told_of_an_answer_that_they_could_not_be_read_with():
    text = text_of("cluster").replace("id: cluster", "id: ours", 1)
    assert parse_terms(text).id == "ours"
    with pytest.raises(ReadingError, match="did you mean 'counts_as_present'"):
        parse_terms(text.replace("conflicts.counts_as_present", "conflicts.count_as_present"))
