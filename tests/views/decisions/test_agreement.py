"""Agreement is sought first: what is shown while it is, and once it was found or not."""

import pytest

from bot.demo.simulator.blocks.surfaces import check_message
from bot.rules.facts.findings import Finding, Outcome, Result
from bot.views.decisions.card import card
from bot.views.decisions.result import result
from bot.views.duties.tasks import duty_buttons
from bot.views.votes import explanation as pages
from tests.support.views import briefs as b
from tests.support.views.duty_briefs import waiting
from tests.support.views.reading import buttons, read
from tests.views.decisions.seeking import SAY, message, own_terms, seeking


def test_the_card_asks_for_agreement_first_and_details_show_each_concern():
    drawn = card(seeking(), SAY)
    check_message(list(drawn.blocks))
    shown = "\n".join(read(drawn.blocks))
    assert "5 of 12 have responded  ●●●●●○○○○○○○\nGoes to a vote unless everyone agrees\n1 concern raised" in shown
    details = "\n".join(read(pages.needed(seeking(), SAY)["blocks"]))
    assert "Members are first asked whether they agree (clause 3.2.1)." in details
    assert "1 member agrees.\nDental Collaborative Lead raised a concern: “The rent" in details
    assert "If it goes to a vote:\nNeeds 9 of 12 in favour" in details
    assert [one["text"]["text"] for one in buttons(drawn.blocks)][:2] == ["Agree", "Raise a concern"]
    tapped = [one["action_id"] for one in buttons(drawn.blocks)]
    assert tapped[:2] == ["consensus.agree", "consensus.concern"]
    assert "vote.for" not in tapped
    assert drawn.text.startswith("Respond by Tue 1 Dec")


def test_where_members_can_block_the_card_has_a_button_for_it():
    drawn = card(seeking(terms=own_terms()), SAY)
    assert [one["action_id"] for one in buttons(drawn.blocks)][:3] == [
        f"consensus.{k}" for k in ("agree", "concern", "block")
    ]
    assert "Goes to a vote if anyone blocks it" in drawn.text


def test_a_concern_reaches_the_chair_with_the_step_to_the_vote():
    text, tapped = message("concern-raised", seeking(), {"statement": "S000000001"})
    assert text.startswith("<@U0DENTAL> has raised a concern.")
    assert tapped == ["consensus.vote"]
    text, tapped = message("concern-raised", b.opened(), {"statement": "S000000001"})
    assert (text, tapped) == ("This concern no longer needs a response. Wound-care clinic", [])


@pytest.mark.parametrize("kind", ["nudge", "reminder"])
def test_while_agreement_is_sought_people_are_offered_its_buttons_and_not_those_of_a_vote(kind):
    _, tapped = message(kind, seeking())
    assert tapped[:2] == ["consensus.agree", "consensus.concern"]
    _, tapped = message(kind, b.opened())
    assert tapped[:3] == ["vote.for", "vote.against", "vote.abstain"]


def test_agreement_is_told_as_agreement_and_not_as_votes():
    found = Finding(code="consensus", clause="3.2.1", met=True, facts={"objectors": (), "count": 0})
    agreed = Outcome(result=Result.CARRIED, quorate=True, present=6, quorum=6, votes_for=6, findings=(found,))
    drawn = result(b.closed(outcome=agreed, announced=agreed, consenting=True, seats=b.seats()), SAY)
    assert "6 agreed" in drawn.text


def test_a_block_is_offered_beside_agreement_and_concern_only_where_the_terms_know_it():
    offered = [one["action_id"] for one in duty_buttons(waiting("consent").owed, SAY)]
    assert offered == ["consensus.agree", "consensus.concern"]
    known = [one["action_id"] for one in duty_buttons(waiting("consent-or-block").owed, SAY)]
    assert known == ["consensus.agree", "consensus.concern", "consensus.block"]


def test_the_page_tells_each_reader_whether_they_have_answered_and_speaks_of_no_vote():
    def you(seat, **changes):
        return read(pages.needed(seeking(reader=b.reader(seat, **changes)), SAY)["blocks"])

    assert you("dental", owes=False)[3] == "You raised a concern."
    assert you("nursing")[3] == "You haven’t responded."


def test_after_a_search_for_agreement_in_vain_the_lead_is_offered_the_vote_and_nobody_else():
    vain = Outcome(result=Result.NO_CONSENSUS, quorate=True, present=7, quorum=6, votes_for=6)

    def tapped(seat):
        return message("result-notice", b.closed(outcome=vain, announced=vain, reader=b.reader(seat)))[1]

    assert tapped("lead") == ["decision.explain", "decision.again"]
    assert tapped("gp") == ["decision.explain"]
