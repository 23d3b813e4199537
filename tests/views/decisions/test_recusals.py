"""Who may not vote because of a conflict, who may instead, and what those hear whose vote nobody casts any more."""

import dataclasses

import pytest

from bot.rules.facts.record import Ruling
from bot.text import words
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from storage.facts import Person
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read

SAY = words()
UNTIL = "Tuesday 1 December 2026 at 17:00 GMT"
IT = "“Wound-care clinic” (£12,500)"
ALL = [
    "vote.for",
    "vote.against",
    "vote.abstain",
    "conflict.declare",
    "away.open",
    "decision.needed",
]


def lead_out(*, awaits, **changes):
    """The Lead is ruled to have a conflict."""
    seats = [dataclasses.replace(s, awaits_alternate=awaits and s.recused) for s in b.seats(recused=("lead",))]
    return b.opened(seats=tuple(seats), outlook=b.outlook(missing_heads=0), **changes)


def said(kind, brief, data):
    drawn = RENDER[kind](brief, data, SAY)
    return read(drawn.blocks), [one["action_id"] for one in buttons(drawn.blocks)]


@pytest.mark.parametrize(
    ("awaits", "line"),
    [
        (True, "Not quorate until a deputy takes part for the Lead"),
        (
            False,
            ("Not quorate without the Lead, who can’t vote"),
        ),
    ],
)
def test_the_card_says_who_must_answer_where_the_chair_may_not(awaits, line):
    shown = " ".join(said("card", lead_out(awaits=awaits), {})[0])
    assert line in shown
    assert ("A deputy can vote for Cluster Lead." in shown) is awaits


def test_what_is_still_needed_offers_a_deputy_only_where_one_may_vote():
    for awaits in (True, False):
        reader = b.reader("lead", recused=True, owes=False)
        page = " ".join(read(pages.needed(lead_out(awaits=awaits, reader=reader), SAY)["blocks"]))
        assert ("Not quorate until a deputy takes part for the Lead" in page) is awaits
        assert ("A deputy with no interest can vote instead." in page) is awaits


def test_a_member_who_may_send_somebody_is_told_so_with_the_button():
    brief = b.opened(conflicts=(b.conflict(ruled_by="U0LEAD", ruling=Ruling.SEND_ALTERNATE, asked=None),))
    shown, tapped = said("conflict-ruled", brief, {"conflict": "C000000001", "ruling": "send-alternate"})
    assert shown[0] == "You can’t vote, but a deputy without the interest can."
    assert tapped == ["alternate.send"]


def test_nobody_is_let_in_instead_of_an_alternate_with_a_conflict():
    brief = b.opened(conflicts=(b.conflict(bars_seat=False),))
    _, tapped = said("conflict-ruling", brief, {"conflict": "C000000001"})
    assert tapped == ["conflict.rule.take-part", "conflict.rule.speak", "conflict.rule.withdraw", "decision.needed"]


def test_the_member_whose_alternate_is_ruled_out_can_vote_from_the_message():
    brief = b.opened(nominations=(b.nomination(),), reader=b.reader("optometry"))
    shown, tapped = said("alternate-ended", brief, {"nomination": "N000000001", "why": "recused"})
    assert shown == [
        "@U0ALTERNATE1 can’t vote for you on this decision.",
        "Wound-care clinic",
        "This follows a ruling on an interest.",
        "You can vote or ask someone else until Tue 1 Dec 2026, 5pm.",
        "cluster-2026-3",
    ]
    assert tapped == ALL


def test_whoever_gave_a_proxy_that_nobody_may_vote_by_can_vote_from_the_message():
    proxy = b.proxy(state=b.OfferState.ENDED)
    giver = b.reader(proxy.grantor)
    brief = b.opened(proxies=(dataclasses.replace(proxy, lodged_by=giver.person.id),), reader=giver)
    shown, tapped = said("proxy-void", brief, {"proxy": proxy.id, "why": "holder-recused"})
    assert shown[2] == "The member who held it has an interest and can’t vote."
    assert shown[3] == "You can vote or choose another proxy until Tue 1 Dec 2026, 5pm."
    assert tapped == ALL


def test_whoever_is_sent_because_of_a_conflict_is_told_of_it_and_can_declare_their_own():
    offer = b.nomination(seat="dental", nominated_by="U0DENTAL")
    ruled = b.conflict(ruled_by="U0LEAD", ruling=Ruling.SEND_ALTERNATE, asked=None)
    brief = b.opened(conflicts=(ruled,), nominations=(offer,))
    asked, _ = said("alternate-offer", brief, {"nomination": offer.id})
    assert asked[0] == "Can you deputise for @U0DENTAL?"
    assert "has declared an interest. Accept only if you don’t share it." in asked[-1]
    acts = b.reader("nobody", person=Person(team="T0", id=offer.person, name="Somebody"), acting_for=("dental",))
    accepted = dataclasses.replace(offer, state=b.OfferState.ACCEPTED)
    brief = dataclasses.replace(brief, nominations=(accepted,), reader=acts)
    told, tapped = said("alternate-answered", brief, {"nomination": offer.id, "accepted": True})
    assert told[4].startswith("The member has an interest. If you share it,")
    assert tapped == [*ALL[:4], "decision.needed", "away.open"]  # A deputy is offered no deputy or proxy.


def test_a_member_with_a_conflict_is_not_told_to_vote_when_nobody_comes_instead():
    ruled = b.conflict(ruled_by="U0LEAD", ruling=Ruling.SEND_ALTERNATE, asked=None)
    offer = b.nomination(seat="dental", nominated_by="U0DENTAL", state=b.OfferState.DECLINED)
    brief = b.opened(conflicts=(ruled,), nominations=(offer,), reader=b.reader("dental", recused=True))
    told, _ = said("alternate-answered", brief, {"nomination": offer.id, "accepted": False})
    assert told[1:3] == ["@U0ALTERNATE1 can’t vote on your behalf.", "You can ask someone else."]
