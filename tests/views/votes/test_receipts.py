"""A receipt says what is recorded, in what right, whether it counts, and how to change it."""

from __future__ import annotations

import pytest

from bot.rules.facts.record import Ruling
from tests.views import briefs as b
from tests.views.decisions.private import as_read
from tests.views.decisions.test_messages import IT, UNTIL, VOTING

CAST = {"ballot": "7Q3F-2K", "seat": "dental", "capacity": "self", "choice": "for", "replaced": None, "stands": True}


def test_a_receipt_has_the_reference_and_how_to_change_the_vote():
    said, tapped, text = as_read("receipt", b.opened(), CAST)
    assert said == [
        f"You voted for {IT}. Your receipt is 7Q3F-2K.",
        (
            f"You can change your vote here until {UNTIL}. Nobody else sees your choice until voting closes; then the "
            "result shows it."
        ),
    ]
    assert tapped == VOTING
    assert text == f"Your vote on {IT} is recorded. Your receipt is 7Q3F-2K. Type /quorate votes to see how you voted."


@pytest.mark.parametrize(
    ("data", "first"),
    [
        ({"choice": "abstain"}, f"You abstained on {IT}. Your receipt is 7Q3F-2K."),
        (
            {"capacity": "alternate"},
            f"You voted for {IT}, in place of @U0DENTAL. Your receipt is 7Q3F-2K.",
        ),
    ],
)
def test_a_receipt_says_in_what_right_and_what_was_cast(data, first):
    assert as_read("receipt", b.opened(), {**CAST, **data})[0][0] == first


def test_a_changed_vote_says_what_it_replaces_and_an_overtaken_one_that_it_does_not_count():
    assert (
        "It replaces your earlier vote: Against." in as_read("receipt", b.opened(), {**CAST, "replaced": "against"})[0]
    )
    late = as_read("receipt", b.opened(), {**CAST, "replaced": "against", "stands": False})[0]
    assert "You tapped again later, and that vote counts. This one stays on record." in late


def test_a_receipt_that_arrives_after_the_close_offers_no_buttons():
    said, tapped, _ = as_read("receipt", b.closed(), CAST)
    assert said == [f"You voted for {IT}. Your receipt is 7Q3F-2K."]
    assert tapped == []


def test_a_refusal_cites_the_clause_and_says_that_nothing_was_recorded():
    data = {"finding": {"code": "not-entitled", "clause": "2.2", "met": False, "facts": {"by": "finance"}}}
    said, tapped, _ = as_read("refusal", b.opened(), {**data, "act": "ballot"})
    assert said == [
        (
            "Your vote was not recorded. Only members can vote (clause 2.2). "
            "To deputise for a member, ask them to choose “I’m away”."
        ),
        "This is about “Wound-care clinic” (cluster-2026-3), open until Tuesday 1 December 2026 at 17:00 GMT.",
    ]
    assert tapped == []


def test_a_member_without_a_vote_is_not_taken_for_somebody_in_attendance():
    facts = {"by": "gp", "seat": "gp"}
    data = {"finding": {"code": "not-entitled", "clause": "6", "met": False, "facts": facts}}
    said = as_read("refusal", b.opened(), data)[0][0]
    assert said.startswith("Nothing was recorded. General Practice Collaborative Lead can speak but not vote")


@pytest.mark.parametrize(
    ("counts", "last"),
    [
        ("8ABC-2K", "You voted again later. That vote, 8ABC-2K, counts."),
        (None, "It no longer counts. It stays on record."),
    ],
)
def test_the_receipt_of_a_vote_that_counts_no_more_says_so_and_has_no_buttons(counts, last):
    reader = b.reader(my_ballot=(b.Choice.AGAINST, counts) if counts else None)
    said, tapped, _ = as_read("receipt", b.opened(reader=reader), CAST)
    assert (said[-1], tapped) == (last, [])
    standing = as_read("receipt", b.opened(reader=b.reader(my_ballot=(b.Choice.FOR, CAST["ballot"]))), CAST)
    assert standing[1] == VOTING


def test_a_receipt_says_that_the_vote_may_fall_with_a_ruling_that_is_still_to_come():
    mine = b.reader(my_ballot=(b.Choice.FOR, CAST["ballot"]))
    falls = "If you may not vote, this vote will not count."
    ruled = b.conflict(ruling=Ruling.TAKE_PART, asked=None)
    anothers = b.conflict(seat="gp", declared_by="U0GP")
    for conflict, may_fall in ((b.conflict(), True), (ruled, False), (anothers, False)):
        lines, *_ = as_read("receipt", b.opened(reader=mine, conflicts=(conflict,)), CAST)
        assert (falls in "\n".join(lines)) is may_fall


def test_somebody_who_never_accepted_is_not_told_that_they_acted():
    ended = b.opened(nominations=(b.nomination(state=b.OfferState.ENDED),))
    told = {"nomination": "N000000001", "why": "replaced"}
    assert as_read("alternate-ended", ended, {**told, "was": "offered"})[0][0].startswith(
        "You are no longer asked to vote"
    )
    assert as_read("alternate-ended", ended, {**told, "was": "accepted"})[0][0].startswith("You no longer vote on")


def test_a_void_ballot_is_told_to_its_caster():
    said, _, _ = as_read("ballot-void", b.opened(), {"ballot": "7Q3F-2K", "seat": "dental", "why": "recused"})
    assert said[0] == f"Your vote 7Q3F-2K on {IT} no longer counts: it was ruled that there is a conflict."
