"""A path in a YAML file is used as it was typed, although the rest of the file is cleaned up."""

import shutil

import pytest

from bot.terms.cases.run import read_case_file
from bot.terms.strict_yaml import ReadingError, read_yaml
from tests.imports.helpers.earlier_given import known
from tests.support.commands import run
from tests.support.terminal import OWN, own_file

__all__ = ["known"]

pytestmark = pytest.mark.e2e

NAME = "Ty\N{COMBINING CIRCUMFLEX ACCENT}\N{NO-BREAK SPACE}Gwyn"
LONG = "a-folder-with-a-long-name/" * 4
TERMS = OWN.with_name("allotments.yaml")


def test_adopt_finds_each_file_under_the_name_that_was_typed(tmp_path, known):
    shutil.copy(TERMS, tmp_path / f"{NAME}.yaml")
    (tmp_path / f"{NAME}.csv").write_text("Role,Name\n", encoding="utf-8")
    file = own_file(tmp_path, **{f"terms: {TERMS}": f"terms: {NAME}.yaml\n    earlier: {NAME}.xlsx"})
    _, out, _ = run(tmp_path, "adopt", file, "--workbook", DATABASE_URL=known)
    assert ((tmp_path / f"{NAME}.xlsx").is_file(), f"{NAME}.xlsx" in out) == (True, True)
    status, _, err = run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)
    assert (status, err) == (0, "")
    file = own_file(tmp_path, **{f"terms: {TERMS}": f"terms: {TERMS}\n    people: {NAME}.csv"})
    assert "has a heading but no rows" in run(tmp_path, "adopt", file, "--team", "T1", DATABASE_URL=known)[2]


@pytest.mark.parametrize("terms", ["ours.yaml", "ours.txt"])
def test_adopt_gives_the_whole_path_of_a_file_that_it_cannot_read(tmp_path, terms):
    paths = f"terms: {LONG}{terms}\n    earlier: {LONG}ours.xlsx\n    people: {LONG}ours.csv"
    status, _, err = run(tmp_path, "adopt", own_file(tmp_path, **{f"terms: {TERMS}": paths}), "--team", "T1")
    assert status == 2
    assert [f"('{LONG}{name}')" in err for name in (terms, "ours.xlsx", "ours.csv")] == [True] * 3


def test_a_file_of_cases_names_its_terms_in_the_same_way(tmp_path):
    shutil.copy(TERMS, tmp_path / f"{NAME}.yaml")
    text = TERMS.with_name("allotments-cases.yaml").read_text(encoding="utf-8")
    path = tmp_path / "cases.yaml"
    path.write_text(text.replace("terms: allotments.yaml", f"terms: {NAME}.yaml"), encoding="utf-8")
    assert run(tmp_path, "lint", str(path))[0] == 0
    path.write_text(text.replace("terms: allotments.yaml", f"terms: {LONG}ours.yaml"), encoding="utf-8")
    with pytest.raises(ReadingError, match=f"{LONG}ours.yaml"):
        read_case_file(path)


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize(
    "written",
    [
        "{name}",
        '"{name}"',
        "'{name}'\u200b",
        "“{name}”",
        "\u202a{name}\u202c\u00a0 # copied",
        ">-\n\u00a0\u00a0\u00a0\u00a0{name}",
    ],
)
def test_the_rest_of_a_pasted_file_is_still_cleaned_up(written, newline):
    name = f"{NAME}\N{SOFT HYPHEN} cafe\N{COMBINING ACUTE ACCENT}"
    lines = [
        f"\ufefffirst: {{name: 🙂{NAME}, file: {name}}}",
        "second:",
        f"\u00a0\u00a0file:\u00a0{written.format(name=name)}",
        f"  name: {NAME}",
    ]
    text = "\n".join(lines).replace("\n", newline)
    assert read_yaml(text, "pasted", file_keys={("first", "file"), ("second", "file")}).data == {
        "first": {"name": "🙂Tŷ Gwyn", "file": name},
        "second": {"name": "Tŷ Gwyn", "file": name},
    }
