"""Runs `quorate` commands in process, and describes what a program would read from each."""

import gzip
import io
import json
import shlex
import shutil
import zipfile
from contextlib import chdir, contextmanager, redirect_stderr, redirect_stdout
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import patch

import openpyxl

import bot
from bot.cli.command import main
from storage.database.sqlite import SqliteEngine

HERE = Path(__file__).parent
DATABASES = HERE.parents[1] / "storage" / "released"
NOW = datetime(2026, 12, 5, 12, tzinfo=UTC)
"""The day after the story of the stored databases ends."""
HEADING_ROW = 3
WITHOUT_DATABASE = (
    "check cases.yaml --json",
    "check missing.yaml --json",
    "lint cluster --json",
    "lint cluster --fill quorum=13 --json",
    "lint pmg --json",
    "lint missing.yaml --json",
    "schema",
    "explain cases.yaml 1",
    "whatif cases.yaml 1 --ballots gp=against",
    "whatif cases.yaml 1 --ballots gp=perhaps",
    "no-such-command",
)
WITH_DATABASE = (
    "migrate",
    "verify",
    "verify --body nobody",
    "explain cluster-2026-1",
    "explain cluster-2026-99",
    "whatif cluster-2026-1 --ballots gp=against",
    "replay --terms cluster --fill quorum=4 --body cluster",
    "replay --terms cluster --fill quorum=12 --body cluster",
    "backup backup.db",
    "backup cases.yaml",
    "restore missing.db",
    "verify missing.zip",
    "letterhead missing.docx --body cluster",
    "erase anything --reason Asked --body nobody",
)
DOCUMENTS = (
    *("agenda", "pack", "minutes", "note", "notice", "report", "evidence", "log", "registers"),
    *("decisions", "interests", "attendance", "acting", "to-ratify", "terms"),
)
FOR_CONTENTS = (
    *(f"file {what} --body valley --form {form}" for what in ("registers", "log") for form in ("csv", "json")),
    *(
        f"file {what} --body cluster --form {form} --language {language}"
        for what in ("registers", "log")
        for form, language in (("csv", "en"), ("csv", "cy"), ("json", "cy"), ("workbook", "en"), ("workbook", "cy"))
    ),
    *(f"file attendance --body cluster --form {form}" for form in ("csv", "json", "workbook")),
    "file earlier --body cluster",
    "file earlier --body cluster --language cy",
)
FOR_NAMES = (
    *(f"file {what} --body cluster" for what in DOCUMENTS),
    "file minutes --body valley --meeting 2026-12-02",
    "file minutes --body cluster --form pdf --language cy",
    "file minutes --body residents",
    "file minutes --body nobody",
    "file minutes --body cluster --form csv",
    "file nothing --body cluster",
    "export --body cluster",
    "publish --body valley",
    "publish --body pmg",
)


@contextmanager
def fixed_clock():
    with patch.object(SqliteEngine, "clock", lambda _engine, _link: NOW):
        yield


def run(line, *more):
    """Return the exit status and standard output of a command."""
    out = io.StringIO()
    with redirect_stdout(out), redirect_stderr(io.StringIO()), fixed_clock():
        try:
            status = main([*shlex.split(line), *more])
        except SystemExit as stop:
            status = stop.code
    return status, out.getvalue()


def open_database(folder):
    """Return the URL of a copy of a stored database, upgraded by the code that is running."""
    path = folder / "quorate.db"
    path.write_bytes(gzip.decompress((DATABASES / "0062" / "sqlite.db.gz").read_bytes()))
    url = f"sqlite:///{path}"
    assert run("migrate", "--database", url)[0] == 0
    return url


def record_commands(folder, database):
    """Return the exit status of each command, with its output if that is JSON."""
    shutil.copy(HERE / "cases.yaml", folder)
    samples = {}
    with chdir(folder):
        for line in (*WITHOUT_DATABASE, *WITH_DATABASE):
            status, out = run(line, *(() if line in WITHOUT_DATABASE else ("--database", database)))
            shipped = f"{Path(bot.__file__).parents[1]}/"
            samples[line] = [f"exit {status}", *(out.replace(shipped, "").splitlines() if "--json" in line else ())]
    return samples


def record_files(folder, database, lines=(*FOR_CONTENTS, *FOR_NAMES)):
    """Return the exit status of each command and the names of its files, with the contents of its tables."""
    samples = {}
    for number, line in enumerate(lines):
        out = folder / f"out-{number}"
        out.mkdir()
        status, _ = run(line, "--database", database, "--out", str(out))
        samples[line] = [f"exit {status}"]
        for path in sorted(path for path in out.rglob("*") if path.is_file()):
            samples[line].append(f"file {path.relative_to(out).as_posix()}")
            samples[line] += describe(path.suffix, path.read_bytes()) if line in FOR_CONTENTS else ()
            samples[line] += _list_members(path) if line.startswith("export") else ()
    return samples


def _list_members(path):
    with zipfile.ZipFile(path) as archive:
        return [f"member {name}" for name in archive.namelist()]


def describe(suffix, data):
    match suffix:
        case ".csv":
            return [f"  {row}" for row in data.decode("utf-8-sig").splitlines()]
        case ".zip":
            with zipfile.ZipFile(io.BytesIO(data)) as archive:
                tables = {name: describe(".csv", archive.read(name)) for name in archive.namelist()}
            return [line for name, rows in tables.items() for line in (f"member {name}", *rows)]
        case ".json":
            return list(_describe_json(json.loads(data)))
        case _:
            return list(_describe_workbook(openpyxl.load_workbook(io.BytesIO(data))))


def _describe_json(book):
    yield f"  {_dump({key: value for key, value in book.items() if key != 'sheets'})}"
    for key, sheet in book["sheets"].items():
        yield f"sheet {key}"
        yield from (f"  {name} {_dump(value)}" for name, value in sheet.items() if name != "rows")
        yield from (f"  {_dump(row)}" for row in sheet["rows"])


def _describe_workbook(workbook):
    for sheet in workbook:
        yield f"sheet {sheet.title}"
        yield f"  row {HEADING_ROW} {_dump([cell.value for cell in sheet[HEADING_ROW] if cell.value])}"


def _dump(value):
    return json.dumps(value, ensure_ascii=False)
