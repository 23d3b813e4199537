"""The private messages: each says what happened, what it means and what can be done, in a few plain sentences."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Ruling
from bot.views.messages import AT_MEETINGS, RENDER, RENDER_EXPIRED, render
from bot.views.votes import explanation as pages
from storage.facts import DecisionState, Person
from tests.support.views import briefs as b
from tests.support.views.handed_in import vary
from tests.support.views.reading import buttons, read
from tests.views.decisions.helpers.messages import VOTING
from tests.views.decisions.private import SAY, as_read

TEXT = f"> {b.TEXT}"


def test_one_message_tells_the_ruling_and_that_the_vote_falls():
    brief = b.opened(conflicts=(b.conflict(ruled_by="U0LEAD", ruling=Ruling.SPEAK, asked=None),))
    data = {"conflict": "C000000001", "ruling": "speak", "ballot": "7Q3F-2K"}
    assert "Your earlier vote no longer counts." in as_read("conflict-ruled", brief, data)[0]
    assert "Your earlier vote no longer counts." not in as_read("conflict-ruled", brief, {**data, "ballot": ""})[0]


def test_whoever_presides_is_asked_with_buttons_that_carry_the_conflict():
    brief = b.opened(conflicts=(b.conflict(),), names={"U0DENTAL": "Huw Bevan"})
    drawn = RENDER["conflict-ruling"](brief, {"conflict": "C000000001"}, SAY)
    assert read(drawn.blocks) == [
        "Ruling needed",
        "Wound-care clinic",
        "Huw Bevan has declared a financial interest:",
        "> My practice would rent the room to the clinic.",
        "Voting closes Tue 1 Dec 2026, 5pm · cluster-2026-3",
    ]
    assert [(one["action_id"], one["value"]) for one in buttons(drawn.blocks)] == [
        ("conflict.rule.take-part", "C000000001"),
        ("conflict.rule.speak", "C000000001"),
        ("conflict.rule.withdraw", "C000000001"),
        ("conflict.rule.send-alternate", "C000000001"),
        ("decision.needed", brief.decision.id),
    ]


def test_somebody_who_rules_in_the_leads_place_is_told_as_what():
    brief = b.opened(conflicts=(b.conflict(asked="U0SECRETARY", asked_as="secretariat"),))
    said, _, _ = as_read("conflict-ruling", brief, {"conflict": "C000000001"})
    assert "You rule in place of the Lead, as the secretary." in said


def test_a_conflict_that_was_ruled_on_can_be_ruled_on_anew_until_the_close():
    brief = b.opened(conflicts=(b.conflict(ruling=Ruling.SPEAK, asked=None),), names={"U0DENTAL": "Huw Bevan"})
    said, tapped, _ = as_read("conflict-ruling", brief, {"conflict": "C000000001"})
    assert said[0] == "You ruled that Huw can speak but not vote."
    assert said[-1] == "Voting closes Tue 1 Dec 2026, 5pm · cluster-2026-3"
    assert tapped == [f"conflict.rule.{one}" for one in ("take-part", "withdraw", "send-alternate")]


@pytest.mark.parametrize(
    ("ruling", "said", "tapped"),
    [
        ("take-part", "You can vote.", VOTING),
        ("speak", "You can speak but not vote.", []),
        ("withdraw", "You must withdraw, and can’t vote.", []),
    ],
)
def test_the_member_is_told_the_ruling_and_who_gave_it(ruling, said, tapped):
    brief = b.opened(conflicts=(b.conflict(ruled_by="U0SECRETARY", ruling=Ruling(ruling), asked=None),))
    shown, buttons_shown, _ = as_read("conflict-ruled", brief, {"conflict": "C000000001", "ruling": ruling})
    assert shown[:3] == [said, "Wound-care clinic", "@U0SECRETARY has ruled on your interest."]
    assert buttons_shown == tapped


def test_a_signatory_who_taps_a_vote_reads_that_they_will_be_asked_to_sign():
    barred = {"finding": {"code": "not-a-voting-member", "clause": "2.2", "met": False}}
    signatory = b.reader("signatory", is_signatory=True)
    assert as_read("refusal", b.opened(reader=signatory), barred)[0][-1].startswith(
        "If this is carried, you’ll be asked"
    )
    for other in (b.opened(reader=b.reader()), b.opened(reader=signatory, decision_class="ordinary")):
        assert "asked to sign" not in as_read("refusal", other, barred)[2]


def test_an_alternate_is_asked_and_then_told_that_they_can_vote():
    offered = b.opened(nominations=(b.nomination(),))
    said, tapped, _ = as_read("alternate-offer", offered, {"nomination": "N000000001"})
    assert said == [
        "Can you deputise for @U0OPTOMETRY?",
        "Wound-care clinic",
        "Rhydfelin Cluster · Voting closes Tue 1 Dec 2026, 5pm",
        "You would take @U0OPTOMETRY’s place and decide how to vote.",
    ]
    assert tapped == ["alternate.accept", "alternate.decline"]
    signatory = replace(offered, reader=b.reader("nobody", is_signatory=True))
    warned, _, _ = as_read("alternate-offer", signatory, {"nomination": "N000000001"})
    assert "If you vote, you can’t also sign." in " ".join(warned)
    accepted = b.nomination(state=b.OfferState.ACCEPTED)
    them = b.reader("nobody", person=Person(team="T0", id="U0ALTERNATE1", name="Somebody"), acting_for=("optometry",))
    told = as_read(
        "alternate-answered",
        b.opened(nominations=(accepted,), reader=them),
        {"nomination": "N000000001", "accepted": True},
    )
    assert told[0][3:5] == ["You’re voting on behalf of @U0OPTOMETRY.", TEXT]
    assert told[1][:4] == [*VOTING, "conflict.declare"]


def test_the_member_is_told_what_the_alternate_answered():
    brief = b.opened(nominations=(b.nomination(),), reader=b.reader("optometry"))
    yes = as_read("alternate-answered", brief, {"nomination": "N000000001", "accepted": True})[0]
    no = as_read("alternate-answered", brief, {"nomination": "N000000001", "accepted": False})[0]
    assert yes[:2] == ["Wound-care clinic", "@U0ALTERNATE1 will vote on your behalf."]
    assert no[2].endswith("Vote yourself, or ask someone else.")


def test_a_proxy_request_says_who_asks_on_what_and_until_when():
    brief = b.opened(proxies=(b.proxy(),), names={"U0AHP": "Tomos Vaughan"})
    assert as_read("proxy-offer", brief, {"proxy": "P000000001"})[0] == [
        "Will you be Tomos Vaughan’s proxy?",
        "Wound-care clinic",
        "Rhydfelin Cluster · Voting closes Tue 1 Dec 2026, 5pm",
        "You would decide how to cast Tomos’s vote.",
    ]
    confidential = RENDER["proxy-offer"](vary(brief, confidential="Staff"), {"proxy": "P000000001"}, SAY)
    assert "Wound-care" not in confidential.text + str(confidential.blocks[0])


def test_the_holder_of_an_instructed_proxy_is_never_shown_the_vote_and_has_nothing_to_answer():
    brief = b.opened(proxies=(b.proxy(instruction=b.Choice.AGAINST, state=b.OfferState.ACCEPTED),))
    drawn = RENDER["proxy-offer"](brief, {"proxy": "P000000001"}, SAY)
    assert "Against" not in drawn.text + str(drawn.blocks)
    assert list(buttons(drawn.blocks)) == []


def test_an_accepted_proxy_can_be_taken_back_from_the_message_that_says_so():
    brief = b.opened(proxies=(b.proxy(state=b.OfferState.ACCEPTED),))
    drawn = RENDER["proxy-answered"](brief, {"proxy": "P000000001", "accepted": True}, SAY)
    assert [(one["action_id"], one["value"]) for one in buttons(drawn.blocks)] == [("proxy.revoke", "P000000001")]


def test_whoever_gave_a_proxy_sees_how_it_votes_and_counts_as_answered_for_on_their_own_page():
    given = b.proxy(state=b.OfferState.ACCEPTED, instruction=b.Choice.AGAINST)
    brief = b.opened(proxies=(given,), reader=b.reader("ahp", owes=False))
    told = as_read("proxy-answered", brief, {"proxy": "P000000001", "accepted": True})[0]
    assert told[3] == "A proxy does not count towards the quorum."
    assert told[2].startswith("Your instruction: Against.")
    seat = "@U0AHP"
    page = read(pages.needed(brief, SAY)["blocks"])
    assert page[3].endswith("holds your proxy.")
    assert page[4].startswith("Your instruction: Against.")
    assert seat not in page[page.index("Yet to vote") + 1]
    asked = b.opened(proxies=(replace(given, state=b.OfferState.OFFERED),), reader=b.reader("ahp"))
    page = read(pages.needed(asked, SAY)["blocks"])
    assert any("has not yet accepted your proxy." in line for line in page)
    assert seat in page[page.index("Yet to vote") + 1]


@pytest.mark.parametrize(
    ("why", "reason"),
    [
        ("alternate-acts", "A deputy is voting instead."),
        ("revoked", "It was withdrawn."),
        ("replaced", "Another proxy has replaced it."),
        ("recused", "This follows a ruling on an interest."),
    ],
)
def test_a_void_proxy_says_why(why, reason):
    said, _, _ = as_read(
        "proxy-void", b.opened(proxies=(b.proxy(),)), {"proxy": "P000000001", "seat": "ahp", "why": why}
    )
    effect = "does not count on this decision" if why == "recused" else "no longer counts"
    assert said == [f"The proxy for @U0AHP {effect}.", "Wound-care clinic", reason, "cluster-2026-3"]


@pytest.mark.parametrize("data", [{"slot": "opened"}, {"slot": "1d"}, {"here": True}])
def test_a_request_to_vote_has_the_whole_vote_in_it(data):
    brief = b.opened(reader=b.reader(), names={"U0LEAD": "Carys Llewellyn"})
    said, tapped, text = as_read("reminder", brief, {"seat": "dental", **data})
    assert said == [
        "Your vote is needed",
        "Wound-care clinic",
        "Vote by Tue 1 Dec 2026, 5pm · £12,500",
        TEXT,
        "Rhydfelin Cluster · Proposed by Carys Llewellyn · cluster-2026-3",
    ]
    assert tapped == [*VOTING, "conflict.declare", "away.open", "decision.needed"]
    assert text == f"Vote by Tue 1 Dec 2026, 5pm: Wound-care clinic, £12,500. {b.TEXT}"


def test_whoever_votes_in_somebodys_place_is_reminded_of_whose():
    acting = b.reader("nobody", seats=(), acting_for=("dental",))
    brief = b.opened(reader=acting, names={"U0DENTAL": "Huw Bevan"})
    said, _, _ = as_read("reminder", brief, {"seat": "dental"})
    assert "You’re voting on behalf of Huw Bevan." in said


def test_a_reminder_at_a_meeting_names_no_deadline():
    said, tapped, _ = as_read("reminder", b.opened(reader=b.reader(), closes_at=None), {"seat": "dental"})
    assert said[2] == "Vote now · £12,500"
    assert "vote.for" in tapped


def test_a_reminder_that_is_no_longer_owed_is_not_sent():
    assert RENDER["reminder"](b.opened(reader=b.reader(owes=False)), {"seat": "dental"}, SAY) is None
    assert RENDER["reminder"](b.closed(), {"seat": "dental"}, SAY) is None


NOT_VOTE_REQUESTS = {
    "comment",
    "matter-told",
    "proxy-ballot",
    "proxy-reminder",
    "matter-question",
    "quorum-warning",
    "ratification-notice",
    "interest-suggestion",
    "stand-in-request",
    "vote-stand-in",
}
"""These have their own words once they expire, and their own tests."""


@pytest.mark.parametrize("kind", sorted(RENDER_EXPIRED.keys() - AT_MEETINGS.keys() - NOT_VOTE_REQUESTS))
def test_what_was_sent_and_asks_for_nothing_more_says_so_without_a_voting_button(kind):
    answered, over = b.opened(reader=b.reader(owes=False)), b.closed()
    tongue = (SAY,)
    assert render(kind, over, {}, tongue) is None
    told = render(kind, over, {}, tongue, again=True)
    assert told.text == "Voting has closed: Wound-care clinic, £12,500."
    assert [one["action_id"] for one in buttons(told.blocks)] == ["decision.explain"]
    if kind != "nudge":
        told = render(kind, answered, {}, tongue, again=True)
        assert told.text.startswith("Nothing more is needed from you: Wound-care clinic")
        assert [one["action_id"] for one in buttons(told.blocks)] == ["decision.needed"]


@pytest.mark.parametrize(
    ("kind", "opening", "controls"),
    [
        ("interest-suggestion", "Voting has ended.", []),
        ("stand-in-request", "Voting has closed:", ["decision.explain"]),
        ("vote-stand-in", "Voting has closed:", ["decision.explain"]),
    ],
)
def test_a_prompt_about_a_closed_vote_is_updated_but_never_sent(kind, opening, controls):
    assert render(kind, b.closed(), {}, (SAY,)) is None
    updated = render(kind, b.closed(), {}, (SAY,), again=True)
    assert updated.text.startswith(opening)
    assert [button["action_id"] for button in buttons(updated.blocks)] == controls


def test_the_rehearsal_begins_with_three_things_to_do():
    said, _, _ = as_read(
        "welcome", None, {"body": "Rhydfelin Cluster", "words": {"alternate": "deputy", "chair": "Lead"}}
    )
    assert said == [
        "Welcome to Rhydfelin Cluster. Quorate runs its votes, meetings and minutes by its terms of reference."
    ]


def test_where_the_corrected_question_came_as_a_second_one_the_first_says_so_in_one_line():
    over = b.opened(state=DecisionState.WITHDRAWN, outlook=None, corrected_as="cluster-2026-4")
    told = render("reminder", over, {}, (SAY,), again=True)
    assert read(told.blocks)[1] == "This proposal was corrected and replaced by cluster-2026-4."
    assert not buttons(told.blocks)
