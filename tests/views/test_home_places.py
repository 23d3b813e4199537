from __future__ import annotations

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.rules.facts.record import Choice
from bot.services.duties.home import HomePlace, Instructed
from bot.terms.reading import load_terms
from bot.text import words
from bot.views.duties.home import doors, home, places
from tests.views import briefs as b
from tests.views.duty_briefs import page, waiting
from tests.views.reading import buttons, read

SAY = words("en")
TERMS = load_terms("cluster")


def told(**changes):
    plain = {
        "body": b.body(), "terms": TERMS, "seats": ("dental",), "attends_as": "", "offices": (), "alternates": (),
        "acting_for": (), "proxies_given": (), "proxies_held": (), "declared": None, "next_meeting": None,
    }  # fmt: skip
    return json.dumps(places([HomePlace(**{**plain, **changes})], SAY), ensure_ascii=False)


def test_only_what_is_so_is_said():
    said = told()
    assert "Dental" in said
    assert "You have not declared your interests" in said
    for absent in ("nobody", "proxy", "act for", "Next meeting"):
        assert absent not in said, absent


def test_alternates_proxies_declarations_and_the_next_meeting_are_named():
    held = datetime(2026, 12, 15, 14, tzinfo=UTC)
    said = told(
        alternates=("U0COLLEAGUE",), acting_for=("gp",), proxies_given=("U0NURSE",), proxies_held=("ahp",), declared=2,
        next_meeting=held,
    )  # fmt: skip
    for words_said in (
        "U0COLLEAGUE",
        "General Practice",
        "U0NURSE",
        "Allied Health",
        "2 interests",
        "15 December 2026",
    ):
        assert words_said in said, words_said


def test_how_ones_own_proxy_votes_is_named_with_its_reference():
    given = Instructed(ref="cluster-2026-3", proxy="P000000001", choice=Choice.FOR, accepted=True)
    said = told(instructed=(given, replace(given, choice=None, accepted=False)))
    assert "On cluster-2026-3 your proxy would vote: " in said
    assert "(reference P000000001)." in said
    assert "As they decide" in said
    assert "It counts only if the member accepts." in said


def test_a_door_stands_only_where_it_opens():
    """A secretary holds no seat; a member may open nothing here; the lead may do all of it."""

    def shown(opens_in="", **changes):
        plain = {"seats": ("dental",), "attends_as": "", "offices": (), "alternates": (), "acting_for": ()}
        plain |= {"proxies_given": (), "proxies_held": (), "declared": None, "next_meeting": None, **changes}
        place = HomePlace(body=b.body(), terms=TERMS, **plain)
        bodies, places = (b.body(),), (place,)
        brief = page(bodies=bodies, places=places, opens_in=opens_in)
        return [one["text"]["text"] for one in buttons(doors(brief, SAY)[:1])]

    assert shown(seats=(), offices=("secretariat",)) == ["Declare an interest"]
    assert shown() == ["Declare an interest", "Name a deputy", "Give a proxy"]
    assert shown("B0")[0] == "Open a decision"


def test_what_waits_for_a_vote_says_for_how_much_and_about_what():
    said = read(home(page(waiting(text=b.TEXT, amount_pence=1_250_000)), SAY)["blocks"])
    assert said[1] == f"- Vote on “Wound clinic” by Wednesday 16 December 2026 at 17:00 GMT. £12,500. “{b.TEXT}”"


def test_only_whoever_belongs_to_several_bodies_reads_which_one_asks():
    several = page(waiting(), bodies=(b.body(), b.body(id="B1", name="Another")))
    assert read(home(several, SAY)["blocks"])[1].endswith(" – Rhydfelin Cluster.")


def test_what_is_due_comes_first_where_nothing_else_waits():
    later = waiting("duty-done", since=None)
    assert read(home(page(later), SAY)["blocks"])[0] == "Due soon, or late"


@pytest.mark.parametrize(
    ("final", "said", "acts"),
    [
        (
            False,
            "If the member may not vote, a vote already cast no longer counts.",
            ["take-part", "speak", "withdraw", "send-alternate"],
        ),
        (True, "Voting has closed, and the result depends on your ruling.", ["take-part", "speak"]),
    ],
)
def test_a_ruling_that_waits_is_given_on_ones_own_page_with_what_was_declared(final, said, acts):
    asked = replace(b.to_rule(), final=final)
    act = "rule-after-close" if final else "rule-on-conflict"
    blocks = home(page(waiting(act, "A clinic", subject="C1", text=b.TEXT, to_rule=asked)), SAY)["blocks"]
    told = read(blocks)[1]
    assert "the conflict that Huw Bevan (Dental Collaborative Lead) declared on “A clinic”" in told
    assert said in told
    assert told.endswith("“My practice would rent the room to the clinic.”")
    assert b.TEXT not in told
    rulings = [(one["action_id"], one["value"]) for one in buttons(blocks) if one["action_id"].startswith("conflict")]
    assert rulings == [(f"conflict.rule.{act}", "C1") for act in acts]


def test_nothing_to_declare_is_not_the_same_as_nothing_declared():
    assert "no interests" in told(declared=0)
    assert "You have not declared your interests" in told(declared=None)
