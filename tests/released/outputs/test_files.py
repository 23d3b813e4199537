"""Exported tables and file names are those of 0.2.0 and later releases, or of 0.1 with `QUORATE_COMPAT=0.1`."""

from __future__ import annotations

import json
import re
from itertools import takewhile

import pytest

from bot.text import catalogue, words
from tests.released.outputs.commands import record_files, run
from tests.released.outputs.samples import read_samples
from tests.released.outputs.vocabulary import record_vocabulary

CODE = re.compile(r"\w+_codes?|waiting_for")
COUNTED_TWICE = "valley-2026-8: takes no part; "
"""0.1 listed a ruling again for the decision that inherited it. It is now listed once, under either setting."""
CHAIR, SENT_BY = (
    "Cadeirydd Glan‑y‑môr",
    {"Cydweithiwr 1 o Gaer‑ŵyl": "Person U09", "Cydweithiwr 2 o Gaer‑ŵyl": "Person U11"},
)
"""For a deputy at a meeting, releases gave the person who put the motion as the member. It is now the deputy's own."""
WARNINGS_KEPT = {
    "decisions.title": "CONFIDENTIAL · MEMBERS ONLY · Register of decisions of Clwstwr Glan‑y‑môr",
    "titles": "CONFIDENTIAL · MEMBERS ONLY · Clwstwr Glan‑y‑môr, Registers",
}
"""0.1 did not mark a confidential table. The mark stays under either setting."""

SET_ASIDE = re.compile(
    r" (Votes that were set aside are not in the figures: 1 in"
    r"|Nid yw’r ffigurau’n cynnwys pleidleisiau a roddwyd o’r neilltu: 1 yn) cluster-2026-1\."
)
"""A ruling voided one vote in the sample. A table's description, which programs may not parse, now says so."""
NEW_LAST_SHEET = {"sheet wordings", "sheet Wording of motions", "sheet Geiriad cynigion"}
"""The registers and the financial log have gained a sheet, which a release may do. It comes last, so the others keep their places."""


def correct_released(row):
    """Apply the two corrections of fact to a line that a release before 0.3.0 wrote."""
    member = next(
        (member for deputy, member in SENT_BY.items() if deputy in row and re.search("cluster-2026-[78]", row)), CHAIR
    )
    return row.replace(COUNTED_TWICE, "").replace(CHAIR, member)


@pytest.fixture(params=["0.3.0", "0.2.0", "0.1"])
def release(request, monkeypatch):
    if request.param == "0.1":
        monkeypatch.setenv("QUORATE_COMPAT", "0.1")
    return request.param


@pytest.fixture
def reworded_screens(monkeypatch):
    """Put a word before every message and attribute of the screens' catalogue, in both languages."""
    source, caches = catalogue.source, (catalogue.catalogue, catalogue._format_constant)
    with monkeypatch.context() as patch:
        patch.setattr(catalogue, "source", lambda code: re.sub(r"(?m)^( *\.?[\w-]+ =)", r"\1 REWORDED", source(code)))
        for cache in caches:
            cache.cache_clear()
        yield
    for cache in caches:
        cache.cache_clear()


def remove_new_codes(line, released_codes):
    """Return a line of a sample without the keys that JSON has gained since a release."""
    if not (match := re.fullmatch(r"(  (?:columns )?)(\{.*\})", line)):
        return line
    row = json.loads(match[2])
    kept = {key: value for key, value in row.items() if key in released_codes or not CODE.fullmatch(key)}
    return match[1] + json.dumps(kept, ensure_ascii=False)


def remove_new_sheet(rows, release):
    return rows if release == "0.1" else takewhile(lambda row: row not in NEW_LAST_SHEET, rows)


def get_case(line):
    return line.split(" | ")[0]


def correct_statuses(lines):
    """Releases called these two results final, although nothing was decided. They get the status of a deferral."""
    no_decision = next(line for line in lines if get_case(line) == "deferred").removeprefix("deferred")
    for case in ("disputed", "undetermined"):
        lines[lines.index(f"{case} | Final | Terfynol")] = case + no_decision


def assert_vocabulary(today, release):
    released = read_samples(release, "vocabulary")
    today = {section: [SET_ASIDE.sub("", line) for line in lines] for section, lines in today.items()}
    correct_statuses(released["decisions.status"])
    if release != "0.1":
        assert today.pop("registers: wordings")
        assert today == released
        return
    for section, title in WARNINGS_KEPT.items():
        assert today[section].pop().startswith(f"confidential | {title} | CYFRINACHOL")
        released[section].pop()
    for section, lines in released.items():
        cases = set(map(get_case, lines))
        assert [line for line in today[section] if get_case(line) in cases] == lines, section


def test_every_heading_value_and_file_name_is_that_of_the_release(briefs, release):
    assert_vocabulary(record_vocabulary(briefs), release)


def test_rewording_the_screens_changes_nothing(briefs, release, reworded_screens):
    assert [words(code).say("status-open") for code in ("en", "cy")] == ["REWORDED Open", "REWORDED Ar agor"]
    today = record_vocabulary(briefs)
    assert "REWORDED" not in str(today)
    assert_vocabulary(today, release)


def test_commands_write_the_files_of_the_release(database, tmp_path, release):
    released = read_samples(release, "files")
    if release != "0.3.0":
        released = {line: list(map(correct_released, rows)) for line, rows in released.items()}
    codes = set(CODE.findall(str(released)))
    today = record_files(tmp_path, database)
    assert {
        line: [remove_new_codes(SET_ASIDE.sub("", row), codes) for row in remove_new_sheet(rows, release)]
        for line, rows in today.items()
    } == released


def test_the_vocabulary_is_exactly_that_of_the_releases_since_0_4_0(briefs):
    today = record_vocabulary(briefs)
    for version in ("0.4.0", "0.5.0", "0.6.0", "0.7.0"):
        assert today == read_samples(version, "vocabulary"), version


def test_the_files_are_exactly_those_of_the_releases_since_0_4_0(database, tmp_path):
    today = record_files(tmp_path, database)
    for version in ("0.4.0", "0.5.0", "0.6.0", "0.7.0"):
        assert today == read_samples(version, "files"), version


def test_cases_that_0_1_could_not_tell_apart_get_its_values(briefs, monkeypatch):
    monkeypatch.setenv("QUORATE_COMPAT", "0.1")
    today = record_vocabulary(briefs)
    assert "urgent, delegated | Urgently, by the Lead | Ar frys, gan un person: Arweinydd" in today["decisions.how"]
    assert "replacement | Final | Terfynol" in today["log.status"]
    assert today["log-earlier.sheet"] == ["imported | (no such sheet) | (no such sheet)"]
    assert today["log.about"][-1].count("Decisions recorded before Quorate are not listed.") == 1
    assert "minutes-parts-1-and-2-confidential" in today["file names"][-1]


def test_the_public_site_does_not_follow_the_setting(database, tmp_path, monkeypatch):
    monkeypatch.setenv("QUORATE_COMPAT", "0.1")
    assert run("publish --body valley", "--database", database, "--out", str(tmp_path))[0] == 0
    assert "No register entry yet" in (tmp_path / "interests.html").read_text("utf-8")


def test_a_wrong_setting_writes_no_file(database, tmp_path, monkeypatch):
    monkeypatch.setenv("QUORATE_COMPAT", "0.1.0")
    assert run("file decisions --body valley", "--database", database, "--out", str(tmp_path)) == (2, "")
    assert list(tmp_path.iterdir()) == []
