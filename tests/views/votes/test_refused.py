"""A refusal calls people by name and its reader "you", and offers the button that does what can be done instead."""

import dataclasses

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.participants.viewers import Seated
from bot.text import words
from bot.views.votes import answers
from tests.support.rules.finding_codes import CODES as RULES
from tests.support.services.refusal_codes import CODES as SERVICES
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read
from tests.views.decisions.helpers.messages import VOTING
from tests.views.decisions.private import as_read

NAMES = {b.person("gp").id: "Ffion Morris", b.person("dental").id: "Anita Desai"}
BALLOT = (Choice.FOR, "7Q3F-2K")


def refusal(code, brief, **facts):
    return as_read("refusal", brief, {"finding": {"code": code, "clause": "3", "met": False, "facts": facts}})


def fixed():
    """Terms under which a vote stands once it is cast."""
    return dataclasses.replace(b.terms(), ballots=b.terms().ballots.model_copy(update={"may_change": False}))


def test_who_has_voted_already_is_you_and_can_change_it_there():
    voter = b.reader(owes=False, my_ballot=BALLOT)
    said, tapped, _ = refusal("already-voted", b.opened(names=NAMES, reader=voter), seat="dental")
    assert said == [
        (
            "Nothing was recorded. You’ve already voted, so no one else can vote for you. "
            "You can change your vote until voting closes."
        ),
        "“Wound-care clinic” (cluster-2026-3). Voting closes Tue 1 Dec 2026, 5pm.",
    ]
    assert tapped == VOTING


def test_where_a_vote_stands_no_button_offers_to_change_it():
    voter = b.reader(owes=False, my_ballot=BALLOT)
    said, tapped, _ = refusal("already-voted", b.opened(names=NAMES, reader=voter, terms=fixed()), seat="dental")
    assert said[0].endswith("Your vote counts, and can’t be changed.")
    assert tapped == []


@pytest.mark.parametrize(("seat", "called"), [("gp", "Ffion Morris"), ("lead", "Cluster Lead")])
def test_somebody_else_has_a_name_or_the_title_of_the_seat(seat, called):
    said, tapped, _ = refusal("already-voted", b.opened(names=NAMES, reader=b.reader()), seat=seat)
    assert said[0].startswith(f"Nothing was recorded. {called} has already voted, and that vote counts.")
    assert tapped == []


def test_nobody_is_told_their_own_name():
    brief = b.opened(names=NAMES, reader=b.reader())
    said = refusal("one-person-one-vote", brief, seat="dental")[0][0]
    assert said.startswith("Nothing was recorded. You’ve already voted as Dental Collaborative Lead, and no one can")


@pytest.mark.parametrize(
    ("code", "brief", "tapped"),
    [
        ("no-proxies", b.opened(reader=b.reader()), VOTING),
        ("no-proxies", b.opened(reader=b.reader(recused=True)), []),
        ("no-proxies", b.opened(reader=b.reader("finance", owes=False)), []),
        ("no-proxies", b.opened(), []),
        ("vote-comes-later", b.opened(reader=b.reader(), consenting=True), ["consensus.agree", "consensus.concern"]),
        ("decision-still-open", b.opened(reader=b.reader()), ["decision.needed"]),
        ("decision-closed", b.closed(reader=b.reader()), ["decision.explain"]),
        ("decision-closed", b.opened(reader=b.reader()), []),
        ("not-in-workspace", b.opened(reader=b.reader()), []),
    ],
)
def test_a_button_does_what_can_be_done_instead_and_stands_only_where_it_works(code, brief, tapped):
    facts = {
        "ref": brief.decision.ref,
        "closes_at": "2026-12-01T17:00:00+00:00",
        "closed_at": "2026-12-01T17:00:00+00:00",
    }
    assert refusal(code, brief, **facts)[1] == tapped


def test_a_page_in_the_place_of_a_form_offers_the_vote_and_no_further_page():
    def tapped(code, brief):
        shown = answers.page(Finding(code=code, met=False, facts={"ref": "x", "closed_at": ""}), brief, words())
        return [one["action_id"] for one in buttons(shown["blocks"])]

    assert tapped("no-proxies", b.opened(reader=b.reader())) == VOTING
    assert tapped("decision-closed", b.closed(reader=b.reader())) == []


def test_what_was_refused_in_a_body_knows_its_members_and_its_words():
    place = Seated(terms=b.terms(), held={"gp": "Ffion Morris"}, mine=frozenset({"dental"}))
    finding = {"code": "not-in-charge", "met": False, "facts": {}}
    assert "Only the Lead, a vice-chair" in as_read("refusal", place, {"finding": finding})[0][0]
    shown = answers.page(Finding(code="alternate-acts", met=False, facts={"seat": "gp"}), place, words())
    assert read(shown["blocks"])[0] == "Nothing was recorded. Ffion Morris already has a deputy, so needs no proxy."


@pytest.mark.parametrize(
    ("act", "code", "ballot", "outcome"),
    [
        ("ballot", "closed", None, "Your vote was not recorded."),
        ("ballot", "closed", BALLOT, "Your vote was not changed."),
        ("ballot", "recused", BALLOT, "Your vote was not recorded."),
        ("ballot", "ballot-stands", BALLOT, "Your vote was not changed."),
        ("proxy-vote", "closed", BALLOT, "Your vote was not recorded."),
        ("conflict", "closed", BALLOT, "Your declaration was not recorded."),
        ("withdrawal", "closed", None, "Nothing was recorded."),
    ],
)
def test_a_refusal_starts_with_what_did_not_happen(act, code, ballot, outcome):
    data = {"finding": {"code": code, "met": False}, "act": act}
    assert as_read("refusal", b.closed(reader=b.reader(my_ballot=ballot)), data)[0][0].startswith(outcome)


def test_each_button_belongs_to_a_refusal_that_is_given():
    assert answers.INSTEAD.keys() <= {*RULES, *SERVICES}
