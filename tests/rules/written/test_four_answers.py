"""Whoever is asked of a decision says the same: `check`, `explain`, `whatif`, and the service that decides live."""

import io
from functools import cache
from pathlib import Path

import pytest

from bot.cli import explained, recounts
from bot.rules.conduct.votes import check_voting_period, voting_begins
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Channel
from bot.services.results import rules_input
from bot.terms.cases.answers import local, outcome_of, record_of
from bot.terms.cases.form import DecisionCase
from bot.terms.cases.run import check, read_case_file
from bot.terms.countries import bank_holidays
from bot.text import words
from tests.rules.live import on_record

pytestmark = pytest.mark.e2e

RULES = Path(__file__).parents[1]
FILES = sorted(path for path in RULES.rglob("*.yaml") if "\ncases:" in path.read_text("utf-8"))
NUMBERS = ("result", "waiting_for", "quorate", "present", "quorum", "for", "against", "abstain", "needed", "base")


@cache
def told(path):
    """Every verdict of a file, with the case."""
    read = read_case_file(path)
    return read.terms, tuple(zip(read.cases, check(path), strict=True))


def test_all_files_of_cases_are_here():
    assert len(FILES) > 25
    assert sum(len(told(path)[1]) for path in FILES) > 400


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(RULES)))
def test_check_explain_whatif_and_the_live_service_give_one_answer(path, monkeypatch):
    terms, cases = told(path)
    monkeypatch.setattr(explained, "check", lambda _: [verdict for _, verdict in cases])
    for number, (case, verdict) in enumerate(cases, start=1):
        picked = explained.Picked(terms=terms, case=case, number=number)
        monkeypatch.setattr(explained, "pick", lambda *_, one=picked: one)
        monkeypatch.setattr(recounts, "pick", lambda *_, one=picked: one)
        assert said_by(explained.explain_case, path, "") == (0 if verdict.agrees else 1, None)
        if isinstance(case, DecisionCase):
            result = words().result(outcome_of(terms, record_of(case, terms)))
            assert str(outcome_of(terms, record_of(case, terms)).result) == verdict.got["result"]
            assert said_by(explained.explain_case, path, "", f"Result: {result}.") == (0 if verdict.agrees else 1, 1)
            unchanged = recounts.Changes(ballots={})
            assert said_by(recounts.whatif_case, path, "", unchanged, f"Current result: {result}.") == (0, 1), case.name
            assert said_by(recounts.whatif_case, path, "", unchanged, f"Result: {result}.") == (0, 1), case.name
            if opens_live(terms, case):
                assert live(terms, case) == {name: verdict.got[name] for name in NUMBERS}, case.name
            else:
                assert verdict.got["result"] == "undetermined", case.name


def said_by(command, *given):
    """The status, and how often a line stands in what is printed."""
    *asked, line = given if given[-1] and isinstance(given[-1], str) else (*given, None)
    out = io.StringIO()
    status = command(*asked, out=out, err=io.StringIO())
    return status, None if line is None else out.getvalue().splitlines().count(line)


def opens_live(terms, case):
    """Whether the service opens a vote for so long; in a meeting it asks for no time."""
    about = case.decision
    if about.opened is None or about.closed is None or about.channel is Channel.MEETING:
        return True
    span, kind = (local(terms, about.opened), local(terms, about.closed)), terms.decision_class(about.class_)
    off = bank_holidays(terms.holidays, about.opened.year)
    return check_voting_period(
        terms, kind, about.channel, (voting_begins(terms, kind, about.channel, span[0], off), span[1]), off
    ).met


def live(terms, case):
    """What the service announces of the same decision."""
    facts = on_record(terms, case)
    outcome = decide(terms, rules_input.build_record(facts), at=facts.decision.closed_at)
    return {
        "result": outcome.result.value,
        "waiting_for": sorted(map(str, outcome.waiting_for)),
        "quorate": outcome.quorate,
        "present": outcome.present,
        "quorum": outcome.quorum,
        "for": outcome.votes_for,
        "against": outcome.votes_against,
        "abstain": outcome.abstentions,
        "needed": outcome.needed,
        "base": outcome.base,
    }
