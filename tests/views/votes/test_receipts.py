"""A receipt says what is recorded, in what right, whether it counts, and how to change it."""

from datetime import UTC, datetime

import pytest

from bot.rules.facts.record import Ruling
from bot.services.briefs.decision import RecordingBrief
from bot.text import words
from bot.views.votes.receipts import receipt, render_own_vote
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read
from tests.views.decisions.helpers.messages import VOTING
from tests.views.decisions.private import as_read

CAST = {"ballot": "7Q3F-2K", "seat": "dental", "capacity": "self", "choice": "for", "replaced": None, "stands": True}
NOW = words().at(b.OPENED)
VOTER = b.reader(my_ballot=(b.Choice.FOR, "7Q3F-2K"), owes=False, voted_at=datetime(2026, 11, 25, 9, 14, tzinfo=UTC))


def test_a_receipt_says_how_you_voted_and_its_notification_does_not():
    drawn = receipt(b.opened(reader=VOTER), CAST, NOW)
    assert read(drawn.blocks) == [
        "Wound-care clinic",
        "You voted For.",
        "You can change it until Tue 1 Dec, 5pm.",
        "Recorded 25 Nov, 9:14am · cluster-2026-3",
    ]
    assert [one["text"]["text"] for one in buttons(drawn.blocks)] == ["Change vote", "Comment", "Details"]
    assert drawn.text == "Vote recorded: Wound-care clinic, £12,500. You can change it until Tue 1 Dec, 5pm."


def list_actions(message):
    return [one["action_id"] for one in buttons(message.blocks)]


def test_check_my_vote_shows_the_receipt_and_change_vote_swaps_its_buttons():
    brief = b.opened(reader=VOTER)
    assert render_own_vote(brief, NOW) == receipt(brief, CAST, NOW)
    assert list_actions(render_own_vote(brief, NOW, changing=True)) == VOTING
    assert list_actions(render_own_vote(b.closed(reader=VOTER), NOW, changing=True)) == ["decision.explain"]


def test_check_my_vote_offers_the_buttons_only_to_someone_who_can_vote():
    owing = render_own_vote(b.opened(reader=b.reader()), NOW)
    assert (read(owing.blocks)[1], list_actions(owing)) == ("You haven’t voted.", [*VOTING, "decision.needed"])
    for reader in (b.reader(recused=True, owes=False), b.reader("finance", attendee="finance", owes=False)):
        offered = list_actions(render_own_vote(b.opened(reader=reader), NOW, changing=True))
        assert offered == ["comment.add"] * reader.recused + ["decision.needed"]


def test_check_my_vote_says_who_recorded_it():
    brief = b.opened(
        reader=VOTER, recording=RecordingBrief(votes=(b.recorded(),), taken_down=frozenset({CAST["ballot"]}))
    )
    drawn = render_own_vote(brief, NOW)
    assert read(drawn.blocks)[1] == "@U0DEVELOPMENTMANAGER recorded your vote as For (by phone)."
    assert list_actions(drawn) == ["vote.object", "vote.change"]
    assert list_actions(render_own_vote(brief, NOW, changing=True)) == VOTING


def test_a_confidential_receipt_has_its_title_in_neither_the_notification_nor_the_first_block():
    drawn = receipt(b.opened(reader=VOTER, confidential="Staffing"), CAST, NOW)
    assert "Wound-care" not in drawn.text + str(drawn.blocks[0])
    assert "12,500" not in drawn.text
    assert "Wound-care clinic" in read(drawn.blocks)


@pytest.mark.parametrize(
    ("data", "first"),
    [
        ({"choice": "abstain"}, "You abstained."),
        (
            {"capacity": "alternate"},
            "You voted For on behalf of @U0DENTAL.",
        ),
    ],
)
def test_a_receipt_says_in_what_right_and_what_was_cast(data, first):
    assert as_read("receipt", b.opened(), {**CAST, **data})[0][1] == first


def test_an_overtaken_vote_says_that_it_does_not_count():
    said, tapped, text = as_read("receipt", b.opened(), {**CAST, "replaced": "against", "stands": False})
    assert (said[1], tapped) == ("This vote does not count, because you voted again later.", [])
    assert text.startswith("This vote does not count")


def test_a_receipt_that_arrives_after_the_close_offers_no_vote():
    said, tapped, _ = as_read("receipt", b.closed(), CAST)
    assert said[1:3] == ["You voted For.", "Voting has closed."]
    assert tapped == ["decision.explain"]


def test_a_refusal_cites_the_clause_and_says_that_nothing_was_recorded():
    data = {"finding": {"code": "not-entitled", "clause": "2.2", "met": False, "facts": {"by": "finance"}}}
    said, tapped, _ = as_read("refusal", b.opened(), {**data, "act": "ballot"})
    assert said == [
        (
            "Your vote was not recorded. Only members can vote (Quorate’s reading of clause 2.2). "
            "To deputise for a member, ask them to choose “I’m away”."
        ),
        "“Wound-care clinic” (cluster-2026-3). Voting closes Tue 1 Dec 2026, 5pm.",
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
        ("8ABC-2K", "You have since changed this vote."),
        (None, "This vote no longer counts."),
    ],
)
def test_the_receipt_of_a_vote_that_counts_no_more_says_so_and_has_no_buttons(counts, last):
    reader = b.reader(my_ballot=(b.Choice.AGAINST, counts) if counts else None)
    said, tapped, _ = as_read("receipt", b.opened(reader=reader), CAST)
    assert (said[1], tapped) == (last, [])
    standing = as_read("receipt", b.opened(reader=b.reader(my_ballot=(b.Choice.FOR, CAST["ballot"]))), CAST)
    assert standing[1] == ["vote.change", "comment.add", "decision.needed"]


def test_a_receipt_says_that_the_vote_may_fall_with_a_ruling_that_is_still_to_come():
    mine = b.reader(my_ballot=(b.Choice.FOR, CAST["ballot"]))
    falls = "Your interest is awaiting a ruling, so this vote may not count."
    ruled = b.conflict(ruling=Ruling.TAKE_PART, asked=None)
    anothers = b.conflict(seat="gp", declared_by="U0GP")
    for conflict, may_fall in ((b.conflict(), True), (ruled, False), (anothers, False)):
        lines, *_ = as_read("receipt", b.opened(reader=mine, conflicts=(conflict,)), CAST)
        assert (falls in "\n".join(lines)) is may_fall


def test_somebody_who_never_accepted_is_not_told_that_they_acted():
    ended = b.opened(nominations=(b.nomination(state=b.OfferState.ENDED),))
    told = {"nomination": "N000000001", "why": "replaced"}
    assert as_read("alternate-ended", ended, {**told, "was": "offered"})[0][0].startswith(
        "You no longer need to deputise for"
    )
    assert as_read("alternate-ended", ended, {**told, "was": "accepted"})[0][0].startswith(
        "You’re no longer deputising"
    )


def test_a_void_ballot_is_told_to_its_caster():
    said, _, _ = as_read("ballot-void", b.opened(), {"ballot": "7Q3F-2K", "seat": "dental", "why": "recused"})
    assert said[:4] == [
        "Your vote no longer counts.",
        "Wound-care clinic",
        "It was set aside by a ruling on an interest.",
        "It stays on record.",
    ]
