"""The vote card in each of its states. It never shows how anyone voted before the rules allow it."""

import dataclasses

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.rules.forecast.progress import Missing
from bot.text import words
from bot.views.decisions.card import MAX_DOTS, card, history, render_dots, render_vote
from bot.views.messages import RENDER
from storage.facts import DecisionState
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, controls, read
from tests.support.views.vote_briefs import NAMES, in_state

SAY = words().at(b.OPENED)
VOTE_BY = "Vote by Tue 1 Dec, 5pm · £12,500"
TURNOUT, NEEDS = "5 of 12 have voted  ●●●●●○○○○○○○", "Needs 9 in favour (75% for spending)"
CHOICES, OTHERS = ["For", "Against", "Abstain"], ["Declare an interest", "Deputy or proxy", "Details"]


def render(brief):
    return RENDER["card"](brief, {}, SAY)


def list_labels(message):
    return [button["text"]["text"] for button in buttons(message.blocks)]


def test_an_open_card():
    drawn = render(in_state("plain"))
    assert read(drawn.blocks) == [
        "Wound-care clinic",
        VOTE_BY,
        f"> {b.TEXT}",
        TURNOUT,
        NEEDS,
        "Proposed by Carys Llewellyn · Votes stay hidden until the close · cluster-2026-3",
    ]
    assert drawn.text == f"Vote by Tue 1 Dec, 5pm: Wound-care clinic, £12,500. {b.TEXT} 5 of 12 have voted. {NEEDS}."


def test_its_buttons_are_in_two_rows_and_none_is_highlighted():
    drawn = render(in_state("plain"))
    rows = [block["elements"] for block in drawn.blocks if block["type"] == "actions"]
    assert [[element["type"] for element in row] for row in rows] == [["button"] * 3, ["button"] * 3]
    assert list_labels(drawn) == [*CHOICES, *OTHERS]
    assert {button["value"] for button in buttons(drawn.blocks)} == {"D000000001", "vote:D000000001"}
    assert rows[0][0]["accessibility_label"] == "Vote For: Wound-care clinic"
    assert not any("style" in element for element in controls(drawn.blocks))


@pytest.mark.parametrize(
    ("state", "status", "lines"),
    [
        ("interest declared", VOTE_BY, [TURNOUT, NEEDS, "Huw Bevan has declared an interest. Ruling awaited."]),
        (
            "interest ruled on",
            VOTE_BY,
            ["5 of 11 have voted  ●●●●●○○○○○○", NEEDS, "Huw Bevan has declared an interest and can’t vote."],
        ),
        (
            "at a meeting",
            "Vote now · Open to members present · £12,500",
            ["1 of 7 has voted  ●○○○○○○", "Needs all 7 in favour"],
        ),
        (
            "consensus",
            "Respond by Tue 1 Dec, 5pm · £12,500",
            ["5 of 12 have responded  ●●●●●○○○○○○○", "Goes to a vote unless everyone agrees"],
        ),
        ("discussion", "Voting opens Tue 24 Nov, 9:30am · £12,500", ["Closes Tue 1 Dec, 5pm"]),
        ("quorum at risk", VOTE_BY, [TURNOUT, NEEDS, "Not quorate until the Lead votes"]),
        ("everyone has voted", VOTE_BY, ["All 12 have voted  ●●●●●●●●●●●●", "Votes can be changed until the close"]),
    ],
)
def test_each_state(state, status, lines):
    drawn = render(in_state(state))
    assert read(drawn.blocks)[1:-1] == [status, f"> {b.TEXT}", *lines]
    assert lines[-1].partition("  ")[0] in drawn.text
    assert "U0" not in drawn.text + str(drawn.blocks), "people are named, not mentioned"
    assert b.conflict().declaration.nature not in drawn.text + str(drawn.blocks)


def test_there_are_no_vote_buttons_during_the_discussion_period():
    assert list_labels(render(in_state("discussion"))) == OTHERS[:3]


@pytest.mark.parametrize(
    ("changes", "warning"),
    [
        ({"needed": 6}, None),
        ({"needed": 5, "missing_heads": 2}, "Not quorate until 2 more vote"),
        ({"needed": None, "base": None}, "Not quorate until 1 more votes"),
        ({"needed": None, "quorate": True}, None),
        ({"needed": 12, "missing_offices": ("chair",)}, None),
        (
            {"missing": (Missing(what="class", names=("core",), lacking=1, whose=("gp",), clause=""),)},
            "Not quorate without more from the “core” members",
        ),
    ],
)
def test_the_quorum_is_mentioned_only_if_enough_votes_in_favour_could_still_miss_it(changes, warning):
    lines = read(render(b.opened(outlook=b.outlook(**{"missing_offices": (), **changes}))).blocks)
    assert [line for line in lines if "quorate" in line] == ([warning] if warning else [])


def test_proxies_can_put_the_quorum_at_risk():
    proxy = b.proxy(state=b.OfferState.ACCEPTED)
    brief = b.opened(outlook=b.outlook(needed=6, missing_offices=()), proxies=(proxy,))
    assert "Not quorate until 1 more votes" in read(render(brief).blocks)


def test_several_interests_are_counted():
    brief = b.opened(seats=b.seats(recused=("dental", "gp", "ahp")))
    assert "3 members have declared an interest and can’t vote." in read(render(brief).blocks)


def test_a_member_who_was_asked_to_abstain_is_not_said_to_have_declared():
    asked = b.conflict(ruling=Ruling.SPEAK, asked=None, raised_by="U0LEAD")
    brief = b.opened(seats=b.seats(recused=("dental",)), conflicts=(asked,), names=NAMES)
    assert read(render(brief).blocks)[-2] == "Huw Bevan was asked to abstain and can’t vote."


@pytest.mark.parametrize(("voters", "dots"), [(MAX_DOTS, MAX_DOTS), (MAX_DOTS + 1, 0)])
def test_a_large_committee_has_no_dots(monkeypatch, voters, dots):
    monkeypatch.setattr("bot.views.decisions.card.count_turnout", lambda _brief: (1, voters))
    assert len(render_dots(b.opened())) == dots


def test_the_menu_offers_spending_and_authority_only_where_they_apply():
    ordinary = b.opened(decision_class="ordinary", amount_pence=None)
    assert list_labels(render(ordinary))[-1] == "This involves spending"
    partnership = b.opened(terms=b.terms("pmg"), decision_class="ordinary", seats=())
    assert list_labels(render(partnership))[-2:] == ["Details", "I need authority first"]


def test_a_long_proposal_is_cut_and_a_long_title_leaves_the_cost():
    lines = read(render(b.opened(title="Clinic " * 40, text="word " * 200)).blocks)
    assert lines[1] == VOTE_BY
    assert lines[2].endswith("… Full text in Details")
    assert 580 < len(lines[2]) <= 602


def test_papers_are_on_the_card_and_in_the_request_with_working_links():
    brief = b.opened(papers="Rota: https://files.example/rota\nThe map, in the hub", reader=b.reader(owes=True))
    link = {"type": "link", "url": "https://files.example/rota", "text": "https://files.example/rota"}
    for kind in ("card", "reminder"):
        drawn = RENDER[kind](brief, {"seat": "gp", "slot": "opened"}, SAY)
        lines = read(drawn.blocks)
        assert lines[lines.index("Papers: Rota: https://files.example/rota") + 1] == "The map, in the hub"
        assert str(drawn.blocks).count(str(link)) == str(drawn.blocks).count("'link'") == 1
        assert "Papers: Rota" in drawn.text


def test_a_confidential_card_shows_only_the_reference_the_reason_and_the_status():
    assert read(render(in_state("confidential", conflicts=(b.conflict(),))).blocks) == [
        "Confidential vote",
        "Vote by Tue 1 Dec, 5pm",
        "Confidential: Staffing. Members have the details privately.",
        TURNOUT,
        "Votes stay hidden until the close · cluster-2026-3",
    ]


@pytest.mark.parametrize("kind", ["card", "reminder", "nudge"])
def test_a_members_confidential_copy_reveals_nothing_in_its_preview(kind):
    drawn = RENDER[kind](in_state("confidential copy", reader=b.reader()), {}, SAY)
    preview = drawn.text + str(drawn.blocks[0])
    assert [secret for secret in ("Wound-care", "12,500", "nurse-led") if secret in preview] == []
    assert {"Wound-care clinic", f"> {b.TEXT}"} <= set(read(drawn.blocks))


def test_no_choice_changes_a_single_byte_of_an_open_card():
    mine = b.reader("gp", my_ballot=(Choice.AGAINST, "7Q3F-2K"), owes=False)
    cards = [card(b.opened(reader=reader), SAY) for reader in (None, b.reader("gp", owes=False), mine)]
    assert cards[0] == cards[1] == cards[2]


def test_a_closed_card_follows_the_result_and_has_one_button():
    drawn = render(b.closed())
    assert read(drawn.blocks)[1:-1] == ["Closed 1 Dec · Carried, not yet final", f"> {b.TEXT}"]
    assert list_labels(drawn) == ["How this was decided"]
    done = dataclasses.replace(b.CARRIED, waiting_for=frozenset())
    final = read(render(b.closed(outcome=done, signature=b.signature(), ratification=b.ratification())).blocks)[1]
    assert final.startswith("Closed 1 Dec · Carried")
    assert "not yet final" not in final


def test_the_history_has_the_signature_and_how_the_meeting_ratified():
    brief = b.closed(signature=b.signature(), ratification=b.ratification(vote=b.MEETING_VOTE))
    signed, ratified = history(brief, SAY)
    assert signed.endswith("on Tuesday 1 December 2026.")
    assert ratified.startswith("Ratified on Thursday 14 January 2027. 9 of 11 ")
    refused = dataclasses.replace(brief, ratification=b.ratification(ratified=False, vote=b.MEETING_VOTE))
    assert history(refused, SAY)[1].startswith("Not ratified on Thursday 14 January 2027. 9 of 11 ")


def test_a_withdrawn_card_says_so_and_has_no_buttons():
    drawn = render(b.opened(state=DecisionState.WITHDRAWN, outlook=None))
    assert read(drawn.blocks)[1].startswith("Withdrawn")
    assert buttons(drawn.blocks) == []


def test_a_vote_in_full_needs_no_outlook_and_can_let_slack_write_a_near_deadline():
    blocks = render_vote(b.opened(outlook=None), words().at(b.CLOSES), live=True)
    assert read(blocks) == ["Wound-care clinic", VOTE_BY, f"> {b.TEXT}"]
    assert "<!date^" in blocks[0]["text"]["text"]
