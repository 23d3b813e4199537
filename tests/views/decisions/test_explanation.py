"""The explanation of a result, on its page and in the terminal."""

from dataclasses import replace

from bot.rules.terms.reading import read_terms
from bot.services.briefs.explanation import Explanation
from bot.views.components.clauses import clause_text
from bot.views.decisions.result import explanation_lines
from bot.views.votes import explanation as pages
from bot.views.votes.explanation import render_readings
from tests.support.services.world import FILL, terms_data
from tests.support.views import briefs as b
from tests.support.views.reading import read
from tests.views.decisions.helpers.result import SAY, carried


def test_the_terminal_says_who_signed_by_name():
    brief = b.closed(signature=b.signature(), names={"U0SIGNATORY": "Alun Griffiths"})
    lines = explanation_lines(Explanation(brief=brief, outcome=brief.outcome, announced_equals_replay=True), SAY)
    assert "Signed by Alun Griffiths on Tuesday 1 December 2026." in lines


def test_a_clause_is_quoted_once_with_the_numbers_that_the_body_filled_in():
    terms = read_terms(terms_data(), FILL)
    said = clause_text(terms, "3.2.2")
    assert said.count("members not at the meeting should ensure attendance") == 1
    assert "A proxy vote may be given." in said
    assert "NO financial implication … a majority vote (50% + 1) will secure the decision. (7 rep" in clause_text(
        terms, "3.2.4"
    )
    assert "no less than 75% of members will secure a decision (9 representatives)" in clause_text(terms, "3.2.4")
    unfilled = replace(terms, blanks=tuple(replace(blank, value=None) for blank in terms.blanks))
    assert clause_text(unfilled, "3.2.4").count("(xx representatives)") == 2


def test_the_terminal_gives_every_clause_and_the_modal_how_the_rules_were_interpreted():
    brief = b.closed(outcome=carried())
    lines = explanation_lines(Explanation(brief=brief, outcome=brief.outcome, announced_equals_replay=True), SAY)
    assert any("3.1.1: “A quorum shall consist of" in line for line in lines[lines.index("Clauses applied") :])
    shown, page = read(render_readings(brief, SAY)["blocks"]), pages.explanation(brief, SAY)["blocks"]
    assert "How the rules were interpreted" not in read(page)
    assert "decision.readings" in str(page)
    reading = f"{b.terms().readings['recusal-leaves-count-and-base'].words} (clause 3.2.7)"
    assert reading in shown[shown.index("How the rules were interpreted") :]


def test_the_terminal_gives_the_same_explanation_and_whether_the_replay_agrees():
    outcome = carried()
    brief = b.closed(outcome=outcome, announced=outcome)
    lines = explanation_lines(Explanation(brief=brief, outcome=outcome, announced_equals_replay=True), SAY)
    assert lines[0] == "cluster-2026-3: Wound-care clinic"
    assert "  - Do not spend until this is signed." in lines
    assert "  - Cluster to ratify on Thursday 14 January 2027." in lines
    assert lines[-1] == SAY.say("replay-agrees")
    differs = explanation_lines(Explanation(brief=brief, outcome=outcome, announced_equals_replay=False), SAY)
    assert differs[-1] == SAY.say("replay-differs")
