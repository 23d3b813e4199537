"""What the terms say of changing and showing votes is what a card, a receipt and a page say."""

import dataclasses
from datetime import datetime, timedelta

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel, Choice
from bot.rules.forecast.progress import Missing, Numbers, Ruling
from bot.rules.schema.calendar import OpenFor
from bot.rules.schema.membership import EarlyCloseForm
from bot.services.decisions.form_data import OpeningBrief
from bot.text import words
from bot.views.decisions import opening
from bot.views.decisions.card import card
from bot.views.votes import explanation as pages
from bot.views.votes.receipts import receipt
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read

SAY = words()
VOTES = {"gp": Choice.FOR, "lead": Choice.AGAINST}


def under(**ballots):
    terms = b.terms()
    return dataclasses.replace(terms, ballots=terms.ballots.model_copy(update=ballots))


def early(when):
    terms = b.terms()
    remote = terms.channels[Channel.REMOTE].model_copy(update={"early_close": EarlyCloseForm(when=when, clause="3.9")})
    return dataclasses.replace(terms, channels={**terms.channels, Channel.REMOTE: remote})


def whole(view):
    return " ".join(read(view["blocks"] if isinstance(view, dict) else view.blocks))


@pytest.mark.parametrize(
    ("ballots", "said"),
    [
        ({"may_change": False}, "Votes can’t be changed"),
        ({"shown": "as-cast"}, "Votes are shown as they are cast"),
        ({"shown": "never"}, "Secret vote"),
    ],
)
def test_the_card_and_details_state_unusual_voting_rules(ballots, said):
    for render in (card, pages.needed):
        assert said in whole(render(b.opened(terms=under(**ballots)), SAY))
        assert said not in whole(render(b.opened(), SAY))


def test_votes_that_are_shown_as_they_are_cast_stand_on_the_card():
    shown = card(b.opened(terms=under(shown="as-cast"), seats=b.seats(voted=VOTES)), SAY)
    for line in ("For: General Practice Collaborative Lead", "Against: Cluster Lead"):
        assert line in read(shown.blocks)
        assert line in shown.text
        assert line not in whole(card(b.opened(seats=b.seats(voted=VOTES)), SAY))


def test_an_agreement_is_not_called_a_secret_ballot():
    brief = b.closed(terms=under(shown="never"))
    agreed = dataclasses.replace(brief, reached=dataclasses.replace(brief.reached, was_agreed=True))
    said = whole(pages.explanation(agreed, SAY))
    assert "Agreed without a count" in said
    assert "secret ballot" not in said


def test_where_votes_are_never_shown_the_result_says_so_and_names_nobody_as_silent():
    hidden = tuple(dataclasses.replace(seat, voted=None) for seat in b.closed().seats)
    said = whole(pages.explanation(b.closed(terms=under(shown="never"), seats=hidden), SAY))
    assert "This was a secret ballot." in said
    assert "Did not vote" not in said
    assert "secret ballot" not in whole(pages.explanation(b.closed(), SAY))


@pytest.mark.parametrize(
    ("ballots", "said", "row"),
    [
        ({}, "You can change it until", True),
        (
            {"may_change": False},
            "You can’t change it.",
            False,
        ),
        ({"shown": "as-cast"}, "Everyone can see it on the card.", True),
        ({"shown": "never"}, "You voted For.", True),
    ],
)
def test_a_receipt_says_the_same(ballots, said, row):
    data = {"choice": "for", "seat": "gp", "capacity": "self", "ballot": "7Q3F-2K"}
    told = receipt(b.opened(terms=under(**ballots)), data, SAY)
    assert said in whole(told)
    assert ("vote.change" in [one["action_id"] for one in buttons(told.blocks)]) is row


def test_a_member_whose_vote_stands_is_told_so_on_the_page():
    voted = b.reader("gp", my_ballot=(Choice.FOR, "7Q3F-2K"), owes=False)
    view = pages.needed(b.opened(reader=voted, terms=under(may_change=False)), SAY)
    assert "Votes can’t be changed" in whole(view)
    assert not [one for one in buttons(view["blocks"]) if one["action_id"].startswith("vote.")]


@pytest.mark.parametrize(
    ("when", "why"),
    [("all-answered", "everyone had voted"), ("outcome-certain", "the result was certain")],
)
def test_an_early_close_is_told_with_its_clause(when, why):
    at = b.CLOSES - timedelta(days=2)
    said = whole(pages.explanation(b.closed(terms=early(when), closed_at=at), SAY))
    assert f"Closed early on 29 Nov 2026, as {why} (clause 3.9)" in said
    assert "Closed 1 Dec 2026" in whole(pages.explanation(b.closed(terms=early(when)), SAY))


class TestDetails:
    def page(self, **changes):
        return whole(pages.needed(b.opened(outlook=b.outlook(**changes), reader=b.reader("gp")), SAY))

    def test_what_a_ruling_would_change(self):
        out = Numbers(present=5, quorum=6, quorate=False, needed=8, base=11)
        part = Numbers(present=6, quorum=None, quorate=True, needed=9, base=12)
        said = self.page(rulings=(Ruling(seat="dental", if_recused=out, if_taking_part=part),))
        assert (
            "Dental Collaborative Lead can vote until there is a ruling. "
            "If the member can’t vote, the proposal needs 8 of 11 in favour instead of 9 of 12." in said
        )

    def test_whose_answer_the_quorum_lacks(self):
        named = {"what": "class", "names": ("core",), "whose": ("gp", "dental"), "clause": "3.1"}
        said = self.page(missing=(Missing(lacking=1, **named), Missing(lacking=2, instead=True, **named)))
        assert (
            "Needs 1 more from: General Practice Collaborative Lead and Dental Collaborative Lead (clause 3.1)" in said
        )
        assert "Or 2 more from: General Practice" in said

    def test_that_nothing_more_is_needed_or_that_nothing_changes_any_more(self):
        assert "It would be carried if voting closed now." in self.page(nothing_more_needed=True)
        assert "No further vote can change the result." in self.page(can_change=False)
        both = self.page(can_change=None)
        assert "No further vote" not in both
        assert "It would be carried" not in both

    def test_a_quorum_without_a_number_of_heads_is_told_without_one(self):
        weighed = Finding(
            code="quorum-weighed", clause="3.1", met=False, facts={"by": "shares", "present": 3, "needed": 5}
        )
        assert "Not quorate yet" in self.page(quorum=None, missing_heads=0, missing_offices=(), findings=(weighed,))
        assert "Quorum" not in self.page(quorum=None, quorate=True, missing_offices=(), findings=())


def test_the_form_tells_the_earliest_deadline_of_the_class_that_was_chosen():
    terms = b.terms()
    own = dataclasses.replace(terms.classes["ordinary"], open_for=OpenFor(clause="9.9", at_least_days=5))
    terms = dataclasses.replace(terms, classes={**terms.classes, "ordinary": own})
    soon, later = (datetime(2026, 11, day, 9, 1, tzinfo=b.OPENED.tzinfo) for day in (25, 29))
    form = OpeningBrief(
        body=b.body(), terms=terms, may_open=Finding(code="in-order", met=True), earliest=soon,
        zone="Europe/London", earliest_of={"financial": soon, "ordinary": later},
    )  # fmt: skip
    said = {name: whole(opening.opening([form], SAY, {"class": name})) for name in ("financial", "ordinary", "")}
    assert "29 Nov" in said["ordinary"]
    assert "25 Nov" in said["financial"]
    assert "25 Nov" in said[""]
