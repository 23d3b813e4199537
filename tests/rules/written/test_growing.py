"""Seats that a body names itself: a lead for each cluster, members besides the model's, and what follows in numbers."""

import pytest

from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Choice, Record
from bot.rules.terms.reading import TermsError, from_canonical, read_terms
from bot.terms.reading import read_terms_data
from tests.support.rules.bodies import AGAINST, FOR
from tests.support.rules.terms_text import canonical

PCPG = {"quorum": 7, "chair": "director-of-public-health", "vice_chair": "county-director"}
LEADS = "Rhydfelin\nBlaenau; Glan-y-môr"
THREE = ("cluster-lead-rhydfelin", "cluster-lead-blaenau", "cluster-lead-glan-y-mor")


def pcpg(**fill):
    return read_terms(read_terms_data("pcpg"), {**PCPG, **fill})


def cluster(**fill):
    return read_terms(read_terms_data("cluster"), fill)


def problems(read, **fill):
    with pytest.raises(TermsError) as found:
        read(**fill)
    return [(one.path, one.message, one.value) for one in found.value.problems]


def proposed(terms):
    return {one.name: one.proposed for one in terms.blanks if one.proposed is not None}


class TestOneSeatForEachName:
    def test_without_names_there_is_the_one_seat(self):
        assert "cluster-lead" in pcpg().seat_by_id

    def test_each_name_has_a_seat_with_a_title_in_both_languages(self):
        terms = pcpg(cluster_leads=LEADS)
        assert [one.id for one in terms.seats if one.id.startswith("cluster-lead")] == [*THREE]
        title = terms.seat("cluster-lead-glan-y-mor").title
        assert (title, title.within("cy")) == ("Cluster Lead (Glan-y-môr)", "Arweinydd Clwstwr (Glan-y-môr)")
        assert len(terms.seats) == 15
        assert len(terms.units) == 7

    @pytest.mark.parametrize(
        ("votes", "cast"),
        [((FOR, FOR, FOR), 1), ((FOR, None, None), 1), ((FOR, AGAINST, FOR), 0), ((None, None, None), 0)],
    )
    def test_they_have_one_vote_among_them_and_each_counts_as_present(self, votes, cast):
        given = [(seat, choice) for seat, choice in zip(THREE, votes, strict=True) if choice is not None]
        ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in given)
        outcome = decide(
            pcpg(cluster_leads=LEADS), Record(decision_class="ordinary", present=frozenset(THREE), ballots=ballots)
        )
        assert (outcome.votes_for, outcome.present) == (cast, 3)

    def test_whoever_held_an_office_in_the_one_seat_holds_it_in_the_first(self):
        terms = pcpg(cluster_leads=LEADS, chair="cluster-lead")
        assert terms.chair == "cluster-lead-rhydfelin"
        assert from_canonical(canonical(terms)).chair == terms.chair

    def test_a_name_stands_once(self):
        assert problems(pcpg, cluster_leads="Aeron\naeron") == [
            (("fill", "cluster_leads"), "appears twice", "Aeron"),
            (("fill", "cluster_leads"), "appears twice", "aeron"),
        ]

    def test_a_quorum_can_be_all_of_them_and_no_more(self):
        assert pcpg(cluster_leads=LEADS, quorum=15).seat_by_id
        assert problems(pcpg, cluster_leads=LEADS, quorum=16) == [(("fill", "quorum"), "must be at most 15", "16")]


class TestMoreMembers:
    def test_numbers_follow(self):
        assert proposed(cluster()) == {"members": 12, "quorum": 4, "majority": 7, "three_quarters": 9}
        more = cluster(other_members="Social Prescribing Lead, Age Cymru\nCarers' representative")
        assert proposed(more) == {"members": 14, "quorum": 5, "majority": 8, "three_quarters": 11}
        assert more.seat("member-social-prescribing-lead-age-cymru").title == "Social Prescribing Lead, Age Cymru"

    def test_where_organisations_vote_a_member_shares_the_vote_or_brings_a_new_one_or_has_none(self):
        terms = pcpg(other_members="Head of Housing, local authority\nChief Officer, Town Council\nYouth Champion")
        housing, town, youth = terms.seats[-3:]
        assert (housing.title, housing.organisations, housing.votes) == ("Head of Housing", ("local-authority",), True)
        assert (town.organisations, terms.organisations["town-council"]) == (("town-council",), "Town Council")
        assert (youth.organisations, youth.votes) == ((), False)
        assert len(terms.units) == 8


class TestOwnNumbers:
    @pytest.mark.parametrize(("votes", "result"), [(5, "lost"), (6, "carried"), (7, "carried")])
    def test_the_body_can_set_another_number_for_what_carries_a_vote(self, votes, result):
        terms = cluster(majority=6)
        everybody = frozenset(terms.seat_by_id)
        ballots = tuple(Ballot(seat=seat.id, choice=Choice.FOR) for seat in terms.seats[:votes])
        outcome = decide(terms, Record(decision_class="ordinary", present=everybody, ballots=ballots))
        assert (outcome.result, outcome.needed) == (result, 6)

    def test_a_number_that_only_confirms_the_share_leaves_it_a_share(self):
        vote = cluster(majority=7).classes["ordinary"].vote.condition
        assert vote == cluster().classes["ordinary"].vote.condition

    def test_the_same_words_have_the_same_number(self):
        terms = cluster(majority=6)
        assert terms.classes["planned"].vote.condition == terms.classes["financial"].vote.condition
        assert terms.classes["financial"].vote.condition == cluster().classes["financial"].vote.condition

    def test_members_are_as_many_as_there_are_seats(self):
        assert problems(cluster, members=13) == [(("fill", "members"), "must be 12, as the clause requires", "13")]
