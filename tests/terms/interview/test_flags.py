"""`quorate new-terms` uses every flag or says that it did not."""

import io
from pathlib import Path

import pytest

from bot.cli.command import main
from bot.cli.new_terms import new_terms
from bot.terms.strict_yaml import read_yaml

MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}
TWO_THIRDS = {"count": "for", "at_least": "2/3", "of": "votes_cast"}
MOST_MEMBERS = {"count": "for", "at_least": "3/4", "of": "eligible"}
LARGE, OTHER = "Spending of £500 or more", "Other spending"


@pytest.fixture(autouse=True)
def unattended(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("sys.stdin", io.StringIO())


def read_classes():
    return read_yaml(Path("own.yaml").read_text(), "own").data["classes"]


def read_spending():
    return {entry["title"]: entry["vote"]["rule"] for entry in read_classes() if entry["financial"]}


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        ("", {}),
        ("--money-from 500", {LARGE: MAJORITY, OTHER: MAJORITY}),
        ("--money-from 500 --vote three-quarters-members", {LARGE: MOST_MEMBERS, OTHER: MOST_MEMBERS}),
        ("--money two-thirds", {"Spending": TWO_THIRDS}),
        ("--money two-thirds --money-from 500", {LARGE: TWO_THIRDS, OTHER: MAJORITY}),
        ("--money same", {}),
        ("--money same --money-from 500", {LARGE: MAJORITY, OTHER: MAJORITY}),
        ("--money three-quarters-members", {"Spending": MOST_MEMBERS}),
    ],
)
def test_the_majority_for_spending(capsys, flags, expected):
    assert main(["new-terms", "own.yaml", *flags.split()]) == 0
    assert read_spending() == expected
    out, err = capsys.readouterr()
    assert ("  - Spending" in out, err) == ("--money" not in flags.split(), "")
    assert ("  - A vote is carried" in out) is ("--vote" not in flags)


@pytest.mark.parametrize(
    ("answers", "flags", "spending", "count"),
    [
        ("vote_other: no", "--money-from 500", {LARGE: MAJORITY, OTHER: MAJORITY}, 3),
        ("optional_rules: none", "--money-from 500", {LARGE: MAJORITY, OTHER: MAJORITY}, 3),
        ("money_share: 2/3\nmoney_of: voting", "--money-from 500", {LARGE: TWO_THIRDS, OTHER: MAJORITY}, 3),
        ("money_share: 2/3\nmoney_of: voting\nvote_other: yes", "--money same", {}, 1),
        ("special_share: 2/3\nspecial_of: voting\nspecial_title: Rule changes", "--money same", {}, 2),
    ],
)
def test_a_flag_for_spending_overrides_only_its_own_answers_in_a_file(answers, flags, spending, count):
    Path("answers.yaml").write_text(answers)
    assert main(["new-terms", "own.yaml", "--answers", "answers.yaml", *flags.split()]) == 0
    assert (read_spending(), len(read_classes())) == (spending, count)


def test_at_a_terminal_an_amount_leads_to_the_question_about_its_majority():
    out = io.StringIO()

    def ask(_prompt):
        step = out.getvalue().rpartition("\n== ")[2]
        if "\n  1. Yes\n  2. No\n  3. " in step:
            return "3"
        return "2/3" if step.startswith("Other majorities") and step.count("\n\n") == 1 else next(blanks)

    blanks = iter([""] * 100)
    assert new_terms(Path("own.yaml"), {"money_from": "500"}, None, ask=ask, out=out, err=out) == 0
    assert read_spending() == {LARGE: TWO_THIRDS, OTHER: MAJORITY}


@pytest.mark.parametrize(("flags", "is_unused"), [("--vote all", True), ("--vote all --money majority", False)])
def test_a_flag_that_cannot_apply_gives_a_warning(capsys, flags, is_unused):
    assert main(["new-terms", "own.yaml", "--tie", "casting", *flags.split()]) == 0
    assert ("--tie casting was not used" in capsys.readouterr().err) is is_unused
