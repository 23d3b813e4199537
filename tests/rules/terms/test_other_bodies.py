from io import StringIO

import pytest

from bot.cli.lint import run_lint
from bot.rules.terms.reading import from_canonical
from bot.terms.cases.run import check
from bot.terms.reading import load_terms
from tests.rules.terms.helpers.other_bodies import CASES, HERE
from tests.support.rules.terms_text import canonical

PUBLISHED = sorted(HERE.parent.glob("published/*-cases.yaml"))
"""Written by a model from published rules and the documentation alone, with a few cases each; each says what it lacks."""
TERMS = sorted(path for path in HERE.glob("*.yaml") if path not in CASES)


def test_every_body_has_its_cases():
    assert {path.stem for path in TERMS} == {path.stem.removesuffix("-cases") for path in CASES}
    assert len(TERMS) >= 15


@pytest.mark.parametrize("path", CASES + PUBLISHED, ids=lambda path: path.stem)
def test_other_bodies_decide_as_their_own_rules_say(path):
    verdicts = list(check(path))
    assert [f"{one.name}: {one.differences} {dict(one.got)}" for one in verdicts if not one.agrees] == []


@pytest.mark.parametrize("path", CASES, ids=lambda path: path.stem)
def test_each_body_has_a_case_on_either_side(path):
    results = {one.expected.get("result") for one in check(path)}
    assert "carried" in results
    assert results & {"lost", "inquorate"}


@pytest.mark.parametrize("path", TERMS, ids=lambda path: path.stem)
def test_terms_survive_being_frozen(path):
    terms = load_terms(str(path))
    assert canonical(from_canonical(canonical(terms))) == canonical(terms)


def test_the_ending_of_a_file_may_be_in_capitals(tmp_path):
    (tmp_path / "RULES.YAML").write_bytes((HERE / "jury.yaml").read_bytes())
    assert load_terms(str(tmp_path / "RULES.YAML")).id == "jury"


def test_lint_says_in_one_line_that_it_reads_one_file_of_terms():
    said = StringIO()
    assert run_lint(str(TERMS[0]), [TERMS[1]], out=said, err=said) == 2
    (line,) = said.getvalue().splitlines()
    assert "one set at a time" in line


@pytest.mark.e2e
@pytest.mark.parametrize("path", PUBLISHED, ids=lambda path: path.stem)
def test_published_rules_are_no_errors(path):
    said = StringIO()
    assert run_lint(str(path), out=said, err=said) == 0
    assert "A tie would be carried" not in said.getvalue()
