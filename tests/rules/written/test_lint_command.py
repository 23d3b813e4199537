"""`quorate lint` on the shipped terms and on a body's own: what is printed, and how it ends."""

import io
import json
from pathlib import Path

import pytest

from bot.cli.command import main
from bot.cli.lint import run_lint
from bot.rules.lint.run import lint
from bot.terms.strict_yaml import read_yaml
from tests.rules.lint_example import ABSENT, BLANK, EXAMPLE, SHOWN, TERMS, TWO_THIRDS, changed, run


class TestTheShippedTerms:
    def test_a_quorum_of_six_of_the_cluster_carries_nothing_contested(self):
        out = io.StringIO()
        assert run_lint("cluster", out=out, err=io.StringIO()) == 0
        said = out.getvalue()
        assert "A quorum of 6 is too small to carry a proposal (Ordinary): 7 in favour" in said
        assert "too small to carry a proposal (Financial and Agreed in the plan (IMTP)): 9 in favour" in said
        assert "can decide only by consensus" in said
        assert "Items already in the plan are approved unless a member votes" in said
        assert "No clause covers a tie" in said

    def test_the_groups_terms_cannot_be_used_before_the_quorum_and_the_chair_are_filled(self):
        out = io.StringIO()
        assert run_lint("pcpg", out=out, err=io.StringIO()) == 1
        filled = ["quorum=7", "chair=county-director", "vice_chair=cluster-lead"]
        assert run_lint("pcpg", fill=filled, out=io.StringIO(), err=io.StringIO()) == 0
        assert "Every member needs an alternate" in out.getvalue()
        assert "13 roles have none" in out.getvalue()

    def test_a_blank_that_is_filled_with_a_gap_is_remarked_on_as_if_nobody_had_filled_it(self):
        told = {}
        for value in ("xx", "Cwm"):
            run_lint("cluster", fill=[f"cluster_name={value}"], out=(out := io.StringIO()), err=io.StringIO())
            told[value] = "What is the cluster called?" in out.getvalue()
        assert told == {"xx": True, "Cwm": False}

    def test_a_question_ends_with_its_own_mark(self):
        out = io.StringIO()
        run_lint("cluster", out=out, err=io.StringIO())
        assert "The blank “cluster_name” is empty: What is the cluster called?\n" in out.getvalue()
        assert "How many? (clause 3.1.1).\n" in out.getvalue()
        assert "?." not in out.getvalue()

    def test_the_partnerships_unanimity_has_no_perverse_vote_and_no_silent_tie(self):
        document = read_yaml(Path("bot/terms/pmg.yaml").read_text("utf-8"), "pmg.yaml")
        kinds = {one.kind for one in lint(document.data, cited=())}
        assert kinds <= {"blank-open", "clause-without-case"}


class TestTheCommand:
    def test_cases_that_stand_beside_the_terms_are_read(self, tmp_path):
        (tmp_path / "own-cases.yaml").write_text(
            "terms: own.yaml\ncases:\n  - {name: x, clause: '7', meeting: {held: '2026-03-12T19:00'}, "
            "expect: {due: {minutes: '2026-03-26'}}}\n"
        )
        status, out, _ = run(tmp_path, TERMS)
        assert (status, "No case tests" in out) == (0, False)
        status, out, _ = run(tmp_path, TERMS, notes=True)
        assert status == 0
        assert out.count("No case tests this clause") == 6
        assert "(clause 7)" not in out

    def test_a_file_of_cases_stands_for_the_terms_it_names(self):
        out = io.StringIO()
        assert run_lint(str(EXAMPLE.with_name("allotments-cases.yaml")), out=out, err=io.StringIO()) == 0
        assert "allotments.yaml: no problems found." in out.getvalue()

    @pytest.mark.parametrize(
        ("text", "said"), [("a: [", "is not YAML"), ("a: 1\na: 2", "appears twice"), ("", "is empty")]
    )
    def test_what_cannot_be_read_is_named_with_its_line(self, tmp_path, text, said):
        status, out, err = run(tmp_path, text)
        assert (status, out) == (2, "")
        assert said in err

    def test_its_options_and_one_json_object_a_line(self, tmp_path, capsys):
        changes, *_ = SHOWN["alternate-demanded"]
        path = tmp_path / "own.yaml"
        path.write_text(changed(*changes), "utf-8")
        assert main(["lint", str(path), "--alternates", "chair,secretary", "--json"]) == 0
        found = [json.loads(line) for line in capsys.readouterr().out.splitlines()]
        assert [one["line"] for one in found] == sorted(one["line"] for one in found)
        demanded = next(one for one in found if one["kind"] == "alternate-demanded")
        assert demanded["facts"]["count"] == 5
        assert (demanded["grade"], demanded["clause"], demanded["file"]) == ("warning", "6", str(path))

    def test_holidays_of_no_place_that_is_known(self, tmp_path):
        status, said, _ = run(tmp_path, changed(("holidays: Wales", "holidays: Wails")))
        assert status == 1
        assert "holidays: is not a country or region with known holidays ('Wails'); did you mean 'Wales'?" in said

    def test_a_file_that_is_not_there(self):
        assert run_lint("nowhere.yaml", out=io.StringIO(), err=io.StringIO()) == 2

    @pytest.mark.parametrize("word", ["quorum", "=7", "quorum="])
    def test_a_value_that_is_not_clear(self, tmp_path, word):
        status, _, err = run(tmp_path, TERMS, fill=[word])
        assert status == 2
        assert "such as quorum=7" in err

    def test_a_value_that_does_not_fit_its_blank(self, tmp_path):
        status, out, _ = run(tmp_path, changed(("# 1 ", BLANK)), fill=["least=few"])
        assert status == 1
        assert "must be a whole number" in out

    def test_terms_that_are_no_group_of_names_are_told_so(self, tmp_path):
        status, out, _ = run(tmp_path, "- 1\n")
        assert status == 1
        assert "own.yaml" in out

    def test_terms_without_a_remark_are_clean(self, tmp_path):
        cases = EXAMPLE.with_name("allotments-cases.yaml")
        (tmp_path / "own-cases.yaml").write_text(cases.read_text("utf-8").replace("allotments.yaml", "own.yaml"))
        simple = changed(*ABSENT["against-makes-quorum"], (TWO_THIRDS, TWO_THIRDS.replace("eligible", "votes_cast")))
        assert run(tmp_path, simple)[:2] == (0, f"{tmp_path / 'own.yaml'}: no problems found.\n")
