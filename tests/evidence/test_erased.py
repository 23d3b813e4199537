"""`quorate erase` as whoever runs the program types it: words are gone from the record, which still holds."""

import asyncio
import io
import json
import zipfile

import pytest

from bot.cli.command import main
from bot.documents.model.kept import said_in, unpacked
from tests.support.databases import new_database
from tests.support.services.world import PEOPLE, World

SAID = "Mrs Jones of 12 Hill Street"


@pytest.fixture(params=["sqlite", "postgres"])
async def database(request, tmp_path):
    """A database in which a decision names a patient."""
    url = new_database(request.param, tmp_path)
    world = await World.start(url)
    await world.people()
    await world.adopt()
    await world.opened(title=f"Care of {SAID}")
    await world.store.stop()
    return url


def run(capsys, *words):
    status = main([*words])
    said = capsys.readouterr()
    return status, said.out, said.err


def looked_up(url):
    """The title of the decision, and what the log says of erasures."""

    async def read():
        world = await World.start(url)
        (body,) = await world.store.bodies()
        (decision,) = await world.look(lambda tx: tx.decisions(body=body.id))
        log = await world.look(lambda tx: tuple(tx.audit(body.id)))
        await world.store.stop()
        return decision.title, [json.loads(one.bytes) for one in log if one.type == "terminal:record:erased"]

    return asyncio.run(read())


def test_words_typed_or_read_as_input_are_erased_with_the_reason_and_all_still_holds(database, capsys, monkeypatch):
    there = ("--body", "cluster", "--database", database)
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{SAID}\n"))
    status, out, err = run(capsys, "erase", "-", "--reason", "It named a patient", *there)
    assert (status, err) == (0, "")
    assert out.startswith("Erased from the record of Cwm Taf North Cluster in ")
    title, log = looked_up(database)
    assert SAID not in title
    assert "It named a patient" in title
    assert {one["actor"]["user"] for one in log} == {""}
    assert run(capsys, "verify", "--database", database)[0] == 0
    status, out, err = run(capsys, "erase", SAID, "--reason", "It named a patient", *there)
    assert (status, out) == (1, "")
    assert "wasn’t found in this committee’s record" in err


def kept(url, folder):
    """All that the evidence of the record holds, also of the documents that went out, as somebody could read it."""
    assert main(["export", "--body", "cluster", "--out", str(folder), "--database", url]) == 0
    (file,) = folder.glob("*.zip")
    with zipfile.ZipFile(file) as opened:
        texts = [json.loads(line)["words"] for line in opened.read("texts.jsonl").splitlines()]
        rest = b"".join(opened.read(one) for one in opened.namelist() if one != "texts.jsonl").decode()
    trees = [said_in(unpacked(one)) for one in texts if len(one) > 500 and one.isascii() and " " not in one]
    file.unlink()
    return trees, "\n".join([*trees, *texts, rest])


def test_a_document_that_went_out_does_not_keep_what_was_erased(database, tmp_path, capsys):
    there = ("--body", "cluster", "--database", database)
    register = ("file", "decisions", *there, "--out", str(tmp_path))
    assert run(capsys, *register)[0] == 0
    trees, _ = kept(database, tmp_path)
    assert [SAID in one for one in trees] == [True]
    assert run(capsys, "erase", SAID, "--reason", "It named a patient", *there)[0] == 0
    trees, everything = kept(database, tmp_path)
    assert (trees, SAID in everything) == ([], False)
    assert run(capsys, *register)[0] == 0, "the next one is drawn from what is left"
    assert [SAID in one for one in kept(database, tmp_path)[0]] == [False]


def test_what_cannot_be_erased_is_said_and_nothing_is(database, capsys):
    there = ("--reason", "Asked for", "--database", database)
    assert run(capsys, "erase", SAID, "--body", "pcpg", *there)[0] == 2
    status, _, err = run(capsys, "erase", "--person", PEOPLE["gp"], "--body", "cluster", *there)
    assert (status, "still on a committee" in err) == (1, True)
    with pytest.raises(SystemExit):
        run(capsys, "erase", "--body", "cluster", *there)
    assert SAID in looked_up(database)[0]


@pytest.mark.parametrize(("answer", "status"), [("y\n", 0), ("\n", 1), ("no\n", 1), ("", 1)])
def test_on_a_terminal_the_places_are_shown_and_must_be_confirmed(database, capsys, monkeypatch, answer, status):
    monkeypatch.setattr("sys.stdin", io.StringIO(answer))
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    there = ("--body", "cluster", "--database", database)
    result, out, _ = run(capsys, "erase", SAID.upper(), "--reason", "It named a patient", *there)
    shown = out.partition("Erase permanently? [y/N]")[0]
    assert f"Decision cluster-2026-1: 1\n    Care of {SAID}\n" in shown
    assert (result, SAID in looked_up(database)[0]) == (status, bool(status))


def test_without_a_terminal_nothing_is_asked_and_nothing_is_quoted(database, capsys):
    status, out, _ = run(capsys, "erase", SAID, "--reason", "Asked for", "--body", "cluster", "--database", database)
    assert (status, out.splitlines()[1:]) == (0, ["  Decision cluster-2026-1: 1"])
