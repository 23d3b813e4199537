"""Minutes say when their figures count organisations rather than people."""

import re

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.documents import Document
from bot.services.checks.visibility import Readers
from bot.services.decisions.closing import find_result_recipients
from bot.services.results.rules_input import load_facts
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.text import words
from bot.views.meetings.show_of_hands import render_show_of_hands
from bot.views.papers.downloads import drawn
from tests.model.product import find_hands
from tests.services.meetings.helpers.show_of_hands import Motion
from tests.services.minutes.helpers.one_status import close, load, read
from tests.support.views.reading import read as read_blocks

BY_ORGANISATION = "Votes were counted by organisation."
SPLIT = "members of the same organisation voted differently."


@pytest.mark.parametrize(
    ("committee", "against", "is_explained"),
    [("pcpg", ["cluster-lead"], True), ("pcpg", [], False), ("cluster", ["dental"], False)],
)
def test_only_a_divided_vote_of_organisations_is_explained(committee, against, is_explained):
    motion = Motion(committee)
    motion.record(motion.enter(against=against))
    text = read(motion.life, Document.MINUTES, close(motion.life))
    assert (BY_ORGANISATION in text) is is_explained
    assert SPLIT not in text


def test_the_minutes_say_why_an_organisation_lost_its_vote():
    motion = Motion("pcpg", absent=["county-director"])
    first, second = "director-of-planning", "director-of-primary-care"
    for person, choice in ((first, Choice.FOR), (second, Choice.AGAINST)):
        motion.life.run(cast_ballot, CastBallot, person, decision=motion.id, choice=choice)
    motion.record(motion.enter())
    meeting = close(motion.life)
    text, note = (read(motion.life, paper, meeting) for paper in (Document.MINUTES, Document.NOTE))
    assert BY_ORGANISATION in text
    assert text.count(SPLIT) + text.count("because its members differed") == 1
    assert SPLIT in note
    assert "set aside" not in text + note
    assert "unanimously" not in text


def read_form(motion, entered):
    return "\n".join(read_blocks(render_show_of_hands(find_hands(motion.database, motion.id), entered, words())))


def test_a_divided_organisation_leaves_a_tie_and_its_dissenter_is_named_as_against():
    motion = Motion("pcpg", absent=["county-director"])
    entered = motion.enter(against=["director-of-planning", "cluster-lead", "cvc-chief-officer", "chc-representative"])
    form = read_form(motion, entered)
    assert "By organisation: 3 for, 3 against" in form
    assert "Health Board: no vote" in form
    motion.record(entered)
    assert motion.tally == ("tied", 3, 3, 0)
    text = read(motion.life, Document.MINUTES, close(motion.life))
    assert SPLIT not in text
    assert list_side(text, "For") == ["Local Authority", "Public Health Wales", "RPB Partnership Organisation"]
    assert list_side(text, "Against") == ["Clusters", "Community Health Council", "Third Sector"]
    assert re.search(r"Health Board cast no vote, because its members differed: .+ \(against\) and .+ \(for\)", text)


def test_a_member_who_differs_from_their_lead_is_not_named_on_the_leads_side():
    motion = Motion("pcpg")
    entered = motion.enter(against=["director-of-planning"])
    assert "Health Board: its vote was cast by its lead" in read_form(motion, entered)
    motion.record(entered)
    assert motion.tally == ("carried", 7, 0, 0)
    meeting = close(motion.life)
    text = read(motion.life, Document.MINUTES, meeting)
    assert len(list_side(text, "For")) == 7
    assert re.search(r"Not counted, because the lead for Health Board cast its vote: [^(]+ \(against\)\.", text)
    outside = load(motion.life, Document.NOTE, meeting, readers=Readers.OUTSIDE, owed=True).about
    assert [put.organisation_hands for item in outside.items for put in item.put] == [()]


def test_only_a_colleague_who_differed_from_their_lead_is_sent_the_result():
    motion = Motion("pcpg")
    motion.record(motion.enter(against=["director-of-planning"]))
    tx = motion.database.read()
    decision = tx.decision(motion.id)
    told = find_result_recipients(tx, load_facts(tx, decision), decision.outcome)
    assert "director-of-planning" in told
    assert "director-of-primary-care" not in told


def list_side(minutes, side):
    names = minutes.partition(f"{side}: ")[2].partition(".")[0]
    return [entry.partition(" \N{EN DASH} ")[0] for entry in names.split("; ")]


@pytest.mark.parametrize("committee", ["pmg", "cluster"])
def test_the_register_says_whom_members_represent_only_where_organisations_vote(committee):
    life = Motion(committee).life
    book = drawn(load(life, Document.ATTENDANCE), words())
    rows = [row[1:] for sheet in book.sheets if sheet.key == "organisations" for row in sheet.rows]
    partners = [("Council Chief Executive", "City Council", "Yes"), ("Council s151 Officer", "City Council", "No")]
    assert rows[2:4] == (partners if committee == "pmg" else [])
    assert [sheet.key for sheet in book.csv_sheets] == ["attendance"]
