"""`quorate letterhead` as whoever runs the program types it: the body's Word files are written into its own."""

import io
from pathlib import Path

import docx
import pytest

from bot.cli.command import main
from bot.documents.writers.letterhead import MAX_BYTES, Problem
from bot.text import words
from bot.views.bodies.letterheads import refused
from tests.cli.helpers.files_written import closed  # noqa: F401  a fixture
from tests.support.writers.letterheads import letterhead as made


def run(capsys, *typed):
    status = main(list(typed))
    said = capsys.readouterr()
    return status, said.out, said.err


def said_in(file: Path) -> list[str]:
    return [one.text for one in docx.Document(io.BytesIO(file.read_bytes())).paragraphs]


def test_whoever_gives_one_has_the_last_minutes_in_it_and_can_take_it_away(closed, tmp_path, capsys):  # noqa: F811
    own, there = tmp_path / "own.docx", ("--body", "cluster", "--database", closed, "--out", str(tmp_path))
    own.write_bytes(made("Cwm Taf Health Board", "{{paper}}"))
    status, out, err = run(capsys, "letterhead", str(own), *there)
    shown = tmp_path / "cluster-2026-12-03-minutes.docx"
    assert (status, err) == (0, "")
    assert out.splitlines() == [
        "Word documents for Cwm Taf North Cluster now use “own.docx”.",
        str(shown),
    ]
    assert said_in(shown)[0] == "Cwm Taf Health Board"
    run(capsys, "file", "agenda", "--meeting", "2026-12-10", *there)
    assert said_in(tmp_path / "cluster-2026-12-10-agenda.docx")[0] == "Cwm Taf Health Board"

    status, out, _ = run(capsys, "letterhead", "--remove", *there)
    assert (status, out.strip()) == (
        0,
        "Word documents for Cwm Taf North Cluster no longer use a letterhead.",
    )
    run(capsys, "file", "minutes", *there)
    assert "Cwm Taf Health Board" not in said_in(shown)
    assert run(capsys, "letterhead", "--remove", *there)[0] == 1


def test_a_file_that_cannot_be_one_changes_nothing(closed, tmp_path, capsys):  # noqa: F811
    own, there = tmp_path / "own.docx", ("--body", "cluster", "--database", closed, "--out", str(tmp_path))
    own.write_bytes(made("Health Board", "{{papr}}"))
    status, out, err = run(capsys, "letterhead", str(own), *there)
    assert (status, out) == (1, "")
    assert err.splitlines() == [
        "“own.docx” can’t be used as the letterhead.",
        "{{papr}} is not a placeholder. Did you mean {{paper}}?",
    ]
    assert run(capsys, "letterhead", "--remove", *there)[0] == 1, "the body has none"
    assert run(capsys, "letterhead", str(tmp_path / "none.docx"), *there)[0] == 2


@pytest.mark.parametrize(("size", "is_read"), [(MAX_BYTES - 1, True), (MAX_BYTES, True), (MAX_BYTES + 1, False)])
def test_a_file_over_the_limit_is_refused_without_being_opened(tmp_path, capsys, monkeypatch, size, is_read):
    file, opened, open_path = tmp_path / "own.docx", [], type(tmp_path).open
    file.write_bytes(bytes(size))
    monkeypatch.setattr(type(file), "open", lambda path, *a, **k: opened.append(path) or open_path(path, *a, **k))
    database = f"sqlite:///{tmp_path}/unused.db"
    status, _, err = run(capsys, "letterhead", str(file), "--body", "cluster", "--database", database)
    assert (status, file in opened, "the limit is 5 MB" in err) == (1, is_read, not is_read)


@pytest.mark.parametrize("language", ["en", "cy"])
def test_each_reason_is_a_sentence_with_its_figures(language):
    problems = [
        Problem(code="too-big", facts={"bytes": MAX_BYTES + 1, "most": MAX_BYTES}),
        Problem(code="too-big-unpacked", facts={"bytes": 50_000_001, "most": 50_000_000}),
        Problem(code="too-much-text", facts={"bytes": 2_000_001, "most": 2_000_000}),
        Problem(code="not-word"),
        Problem(code="macros"),
        Problem(code="no-place"),
        Problem(code="place-inside", facts={"name": "items"}),
    ]
    said = refused(problems, "own.docx", words(language))
    assert len(set(said)) == len(problems) + 1
    assert "5.1 MB" in said[1]
    assert " 5 MB" in said[1]
    assert "{{paper}}" in said[6]
    assert "{{items}}" in said[7]
