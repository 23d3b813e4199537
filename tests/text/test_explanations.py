"""The explanation of every decision case in the repository is true, and names who was missing or defeated it."""

import re
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from bot.cli.explained import outcome_lines
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import THIRD_EDITION, Choice
from bot.terms.cases.answers import outcome_of, record_of
from bot.terms.cases.form import DecisionCase
from bot.terms.cases.run import read_case_file
from bot.text import words
from bot.text.catalogue import languages
from bot.views.decisions.tallies import with_needed

RULES = Path(__file__).parent.parent / "rules"
FILES = sorted(
    [*(RULES / "terms").glob("*-cases.yaml"), *(RULES / "cases").glob("*.yaml"), *(RULES / "cases").glob("*/*.yaml")]
)
FILES = [path for path in FILES if re.search(r"^cases:", path.read_text(), re.MULTILINE)]
UNTRUE = re.compile(
    r"\b(of|o) 0\b|(?<![\d,.])1 were needed|All 1 were|whom the quorum names|this clause counts"
    r"|yn eu henwi|yn eu cyfrif|more than [a-z ]+ of \d+, which is|A rule in the terms of reference|[{}]"
)


@cache
def read_records(path):
    cases = read_case_file(path)
    return cases.terms, [record_of(case, cases.terms) for case in cases.cases if isinstance(case, DecisionCase)]


def explain(terms, record, language="en"):
    outcome, catalogue = outcome_of(terms, record), words(language)
    lines = [catalogue.finding(finding, terms) for finding in outcome.findings]
    assert list(outcome_lines(terms, outcome, catalogue))
    return "\n".join([*lines, with_needed("Votes.", outcome, catalogue)])


def with_all_abstaining(record):
    return replace(
        record, ballots=tuple(replace(ballot, choice=Choice.ABSTAIN) for ballot in record.ballots), casting=None
    )


def explain_all(name, language="en"):
    terms, records = read_records(next(path for path in FILES if path.stem.removesuffix("-cases") == name))
    return "\n".join(explain(terms, record, language) for record in records)


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize("path", FILES, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_no_explanation_is_absurd_or_leaves_a_group_unnamed(path, language):
    terms, records = read_records(path)
    for record in (*records, *map(with_all_abstaining, records)):
        text = explain(terms, record, language)
        assert UNTRUE.search(text) is None, text
        for in_favour, base in re.findall(r"(\d+) of (\d+) (?:organisations? )?in favour", text):
            assert int(in_favour) <= int(base), text
        for base, needed in re.findall(
            r"\d+ of (\d+) (?:organisations? )?in favour\. [^(\x0a]*?(\d+) w\w+ needed", text
        ):
            assert int(needed) <= int(base), text


@pytest.mark.parametrize("path", FILES, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_at_least_is_never_told_as_more_than(path):
    """The exception is the share that terms store for "a majority of the whole board". It must need the same votes."""
    terms, records = read_records(path)
    for record in (*records, *map(with_all_abstaining, records)):
        for finding in outcome_of(terms, record).findings:
            if finding.code == "share" and "more than" in words().finding(finding, terms):
                assert finding.facts["share"] == "5000/9999"
                assert finding.facts["needed"] == finding.facts["base"] // 2 + 1


@pytest.mark.parametrize(
    ("name", "language", "expected"),
    [
        ("un-security-council", "en", "One vote against from the “permanent” members is enough to defeat it"),
        ("un-security-council", "cy", " feto. Mae un bleidlais yn erbyn o blith"),
        ("ppg", "en", "From the “practice” members, 0 took part. 1 was needed for a quorum"),
        ("ppg", "cy", "O blith aelodau’r grŵp “practice”, cymerodd 0 ran"),
        (
            "allotments",
            "en",
            "From the “plot” members, 2 voted in favour. The rule is more than half of 4, so 3 were needed",
        ),
        ("pmg", "en", "No vote in favour came from City Council"),
    ],
)
def test_the_group_or_partner_is_named(name, language, expected):
    assert expected in explain_all(name, language)


def veto_by(*seats):
    terms, records = read_records(RULES / "terms" / "un-security-council-cases.yaml")
    record = next(record for record in records if record.decision_class == "substantive")
    ballot = record.ballots[0]
    votes = [
        replace(ballot, seat=seat.id, choice=Choice.AGAINST if seat.id in seats else Choice.FOR) for seat in terms.seats
    ]
    return terms, replace(record, ballots=tuple(votes))


def test_only_members_with_a_veto_are_named_as_vetoing():
    assert "Vetoed by France and Russia." in explain(*veto_by("france", "russia", "elected-one"))
    assert "Vetoed" not in explain(*veto_by("elected-one"))


def test_a_secret_ballot_names_the_group_but_not_who_vetoed():
    terms, record = veto_by("russia")
    secret = replace(terms, ballots=terms.ballots.model_copy(update={"shown": "never"}))
    assert "russia" not in repr(outcome_of(secret, record).findings)
    assert "Votes against: 1. The maximum is 0, counting only the “permanent” members" in explain(secret, record)


def test_an_earlier_decision_is_recounted_without_the_names():
    terms, record = veto_by("russia")
    ceiling = next(f for f in outcome_of(terms, replace(record, edition=THIRD_EDITION)).findings if f.code == "ceiling")
    assert ceiling.facts == {"count": 1, "needed": 0, "of": "against"}


@pytest.mark.parametrize(
    ("exact", "needed", "expected"),
    [
        ("50", 50, "Half of 100 is 50, so 50 were needed for a quorum."),
        ("50", 51, "The rule is more than half of 100, so 51 were needed for a quorum."),
        ("51", 51, "Half of 100 plus 1 is 51, so 51 were needed for a quorum."),
    ],
)
def test_the_arithmetic_leads_to_the_number_needed(exact, needed, expected):
    facts = {"present": 50, "needed": needed, "base": 100, "share": "1/2", "exact": exact, "of": "seats"}
    assert words().finding(Finding(code="quorum-heads", facts=facts), None).endswith(expected)
