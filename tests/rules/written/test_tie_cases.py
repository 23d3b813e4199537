"""Cases of ties: their results, their explanations on the command line, and the auditor's count of them."""

import io
import json
from dataclasses import replace

import pytest

from bot.cli.explained import explain_case
from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.rules.engine.decide import decide
from bot.rules.facts.record import EDITION, THIRD_EDITION, Alternate
from bot.terms.cases.answers import record_of
from bot.terms.cases.run import read_case_file
from tests.support.evidence.random_records import written
from tests.support.rules.terms_text import canonical

PLANNING_GROUP = """
terms: pcpg
fill: {quorum: 7, chair: director-of-public-health, vice_chair: county-director, meeting_day: Thursday}
cases:
  - name: A tie
    decision: {class: ordinary}
    present: [director-of-public-health, executive-sponsor, senior-nurse, senior-ahp]
    ballots: {director-of-social-services: for, county-director: for, cluster-lead: against, cvc-chief-officer: %s}
    casting: %s
    expect: {result: %s}
"""
CLUSTER = """
terms: cluster
cases:
  - name: A tie
    decision: {class: ordinary}
    ballots: {
      lead: for, gp: for, dental: for, optometry: for, medicines: for, third-sector: for, pharmacy: against,
      nursing: against, mental-health: against, senior-manager: against, development-manager: against, ahp: %s
    }
    expect: {result: lost}
"""


@pytest.fixture
def explain(tmp_path):
    def run(text):
        (file := tmp_path / "cases.yaml").write_text(text)
        out = io.StringIO()
        assert explain_case(file, "1", out=out, err=out) == 0, out.getvalue()
        return out.getvalue()

    return run


@pytest.mark.parametrize(("casting", "why"), [("declined", "was declined"), ("lapsed", "lapsed")])
def test_a_tie_is_lost_if_the_casting_vote_is_declined_or_lapses(explain, casting, why):
    text = explain(PLANNING_GROUP % ("against", casting, "lost, waiting_for: []"))
    assert f"Not carried, as the vote was tied and the casting vote {why}" in text
    assert f"Casting vote: {casting}" in text


@pytest.mark.parametrize(("entry", "waits"), [("unconfirmed", "confirmation"), ("refused", "")])
def test_a_casting_vote_decides_nothing_while_the_record_is_not_confirmed(explain, entry, waits):
    text = explain(PLANNING_GROUP % ("against", f"for\n    entry: {entry}", f"undetermined, waiting_for: [{waits}]"))
    assert ("Result awaiting confirmation" if waits else "No decision: not confirmed") in text


def test_declining_changes_nothing_without_a_tie(explain):
    assert "Not carried" not in explain(PLANNING_GROUP % ("for", "declined", "carried"))


def test_an_abstention_does_not_read_as_a_casting_vote(explain):
    text = explain(PLANNING_GROUP % ("against", "abstain", "tied"))
    assert "An abstention is not a casting vote" in text
    assert "gave the casting vote" not in text


@pytest.mark.parametrize(
    ("casting", "result", "totals"),
    [("for", "carried", "3 for and 2 against"), ("against", "lost", "2 for and 3 against")],
)
def test_a_casting_vote_is_never_unmet_and_comes_with_the_totals(explain, casting, result, totals):
    text = explain(PLANNING_GROUP % ("against", casting, result))
    assert "Not met" not in text
    assert "Before the casting vote" in text
    assert totals in text


@pytest.mark.parametrize(("last_vote", "is_tie"), [("against", True), ("abstain", False)])
def test_a_tie_that_the_terms_make_lost_is_called_a_tie(explain, last_vote, is_tie):
    assert ("6 for, 6 against. A tied proposal falls" in explain(CLUSTER % last_vote)) is is_tie


@pytest.mark.parametrize(
    ("edition", "recused", "result"),
    [(EDITION, True, "tied"), (EDITION, False, "carried"), (THIRD_EDITION, True, "carried")],
)
def test_a_presiding_deputy_who_is_ruled_out_has_no_casting_vote(tmp_path, edition, recused, result):
    (file := tmp_path / "cases.yaml").write_text(PLANNING_GROUP % ("against", "for", "carried"))
    cases = read_case_file(file)
    deputy = Alternate(seat="director-of-public-health", recused=recused)
    record = record_of(cases.cases[0])
    record = replace(record, alternates=(deputy,), present=record.present | {"team-leader"}, edition=edition)
    assert decide(cases.terms, record).result == result
    assert decided(Terms(json.loads(canonical(cases.terms))), written(record)).result == result


def test_a_tie_that_a_correction_revealed_decides_nothing(explain):
    text = explain(PLANNING_GROUP % ("against", "corrected", "undetermined, waiting_for: []"))
    assert "The corrected count is a tie" in text
