"""Where one vote is an organisation's, organisations are counted, and nobody without a vote is said to owe one."""

import dataclasses

import pytest

from bot.services.briefs.decision import SeatBrief
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.turnout import silent
from bot.views.messages import render
from bot.views.votes import explanation as pages
from tests.support.views import briefs as b
from tests.support.views.reading import read

SAY = words()


def planning_group(*voted):
    """The planning group, in which these seats have voted; each member goes by the title of the seat."""
    terms = b.terms("pcpg")
    seats = tuple(
        SeatBrief(
            seat=one.id, title=one.title, person=f"U0{at}", alternate=None, answered=one.id in voted, recused=False
        )
        for at, one in enumerate(terms.seats)
    )
    names = {seat.person: seat.title for seat in seats}
    return {"terms": terms, "decision_class": "ordinary", "seats": seats, "names": names}


def test_the_card_counts_organisations():
    voted = planning_group("county-director", "director-of-planning")
    shown = card(b.opened(outlook=b.outlook(needed=None, base=None), **voted), SAY)
    assert "1 of 7 organisations has voted" in " ".join(read(shown.blocks))


def test_both_partners_must_vote_for_it():
    partners = {**planning_group(), "outlook": b.outlook(needed=2, base=2)}
    assert "Needs both partners in favour" in " ".join(read(card(b.opened(**partners), SAY).blocks))


def test_whoever_has_no_vote_is_never_said_not_to_have_answered():
    """The Executive Sponsor and joint posts sit there without a vote, and a lead votes for the rest."""
    outcome = dataclasses.replace(b.CARRIED, findings=())
    told = read(pages.explanation(b.closed(outcome=outcome, **planning_group("county-director")), SAY)["blocks"])
    silent = told[told.index("Did not vote") + 1]
    quorate = b.outlook(quorate=True, missing_heads=0, missing_offices=())
    page = read(pages.needed(b.opened(outlook=quorate, **planning_group("county-director")), SAY)["blocks"])
    needed = page[page.index("Yet to vote") + 1]
    without = ("Executive Sponsor", "Senior Community Nurse", "Director of Planning", "County / Locality Director")
    for title in without:
        assert title not in silent
        assert title not in needed
    assert "Director of Social Services" in silent
    assert "Director of Social Services" in needed


@pytest.mark.parametrize(
    ("voted", "quorate", "listed"),
    [
        ((), True, True),
        (("county-director",), True, False),
        (("director-of-primary-care",), True, False),
        (("county-director",), False, True),
    ],
)
def test_whose_organisation_has_voted_is_not_missed_unless_the_quorum_is_short(voted, quorate, listed):
    brief = b.opened(outlook=b.outlook(quorate=quorate), **planning_group(*voted))
    assert ("director-of-planning" in [seat.seat for seat in silent(brief)]) is listed


def test_a_lead_is_still_asked_once_another_member_has_voted_for_the_organisation():
    brief = b.opened(outlook=b.outlook(quorate=True), **planning_group("director-of-planning"))
    assert "county-director" in [seat.seat for seat in silent(brief)]


def test_a_member_whose_organisation_has_voted_reads_that_nothing_more_is_asked_of_them():
    reader = b.reader("director-of-planning", seats=("director-of-planning",), owes=False)
    brief = b.opened(outlook=b.outlook(quorate=True), reader=reader, **planning_group("county-director"))
    told = render("reminder", brief, {"seat": "director-of-planning"}, (SAY,), again=True)
    assert told.text.startswith("Your organisation has voted: ")
    assert "Your organisation has voted." in read(pages.needed(brief, SAY)["blocks"])
