"""`quorate file` and `quorate letterhead`: save a committee's documents, and set or remove its letterhead."""

import io
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, TextIO

from bot.cli.database import find_bodies, find_body, run_with_store
from bot.cli.options import CommandError, stage_files
from bot.delivery.files import AlteredFileError, issue, make_file
from bot.delivery.slack_client import in_plain_words
from bot.documents.writers.letterhead import MAX_BYTES, check_size, unfit
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.days import DateOrder, day_typed
from bot.services.briefs.documents import OF_A_MEETING, OF_REGISTERS, Document, DocumentQuery, document
from bot.services.checks.fields import LocalTimeQuery, read_local_time
from bot.services.documents.letterheads import KeepLetterhead, keep_letterhead
from bot.services.shared_writes.files import ORIGINAL
from bot.text import plainly, words
from bot.upgrades.runner import upgrade_data
from bot.views.bodies.letterheads import refused
from bot.views.papers.downloads import DOCUMENTS
from storage.database.failures import NotStoredError
from storage.facts import Act
from storage.store import Store

if TYPE_CHECKING:
    from bot.documents.writers.letterhead import Problem
    from bot.views.papers.downloads import Form

DONE, NOT_THERE, COULD_NOT = 0, 1, 2
OF_DAYS = frozenset({*OF_REGISTERS, Document.LOG})
GOES_WITH = {"--meeting": OF_A_MEETING, "--decision": {Document.NOTICE}, "--from": OF_DAYS, "--until": OF_DAYS}
"""The documents to which each option applies."""

REFUSED = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """The options of `quorate file`.

    `body` is a committee's key and `decision` a reference. If `form` is None, the document's default format is used.
    """

    what: str
    body: str
    meeting: date | str | None
    since: date | str | None
    until: date | str | None
    language: str
    form: Form | None
    out: Path
    decision: str = ""
    team: str = ""


def write_file(wanted: Wanted, *, database: str, out: TextIO, err: TextIO) -> int:
    """Run `quorate file`: write the document, print its path and return the exit status.

    The status is 0 if it was written, 1 if the document does not exist yet, and 2 if an option is invalid.
    """
    if wanted.what not in DOCUMENTS:
        print(f"{wanted.what}: no such document; choose from {', '.join(sorted(DOCUMENTS))}", file=err)
        return COULD_NOT
    if misfit := _check_options(wanted):
        print(misfit, file=err)
        return COULD_NOT
    forms = DOCUMENTS[Document(wanted.what)].forms
    if wanted.form is not None and wanted.form not in forms:
        print(f"--form {wanted.form}: this document is available as {', '.join(forms)}", file=err)
        return COULD_NOT
    return run_with_store(database, lambda store: _write_in_each_workspace(store, wanted, (out, err)), err)


def _check_options(wanted: Wanted) -> str:
    """Return an error message if an option does not apply to the chosen document, or "" if all do."""
    options = {
        "--meeting": wanted.meeting,
        "--decision": wanted.decision,
        "--from": wanted.since,
        "--until": wanted.until,
    }
    for flag, documents in GOES_WITH.items():
        if options[flag] and wanted.what not in documents:
            return f"{flag} goes with {', '.join(sorted(documents))}"
    return ""


async def _write_in_each_workspace(store: Store, wanted: Wanted, to: tuple[TextIO, TextIO]) -> int:
    if not wanted.body:
        raise CommandError(words().say("replay-no-body", body=wanted.body))
    await store.refuse_unfinished_restore()
    bodies = await find_bodies(store, wanted.body, wanted.team)
    await upgrade_data(store)
    return max([await write_for(store, body.team, wanted, len(bodies) > 1, to) for body in bodies])


def _read_day(typed: date | str | None, order: DateOrder) -> date | None:
    if not isinstance(typed, str):
        return typed
    if (day := day_typed(typed, order)) is None:
        raise CommandError(f"{typed} is not a date such as 2027-01-14")
    return day


async def write_for(store: Store, team: str, wanted: Wanted, several: bool, to: tuple[TextIO, TextIO]) -> int:  # noqa: FBT001
    """Write one workspace's document to a file, and return the exit status.

    If `several` workspaces have a committee with this key, each gets its own subfolder. `to` is stdout and stderr.
    """
    kind = Document(wanted.what)
    act = Act(team=team, person="", via="terminal")
    order = (await store.read(read_local_time, LocalTimeQuery(act=act, body=wanted.body))).date_order
    on, since, until = (_read_day(typed, order) for typed in (wanted.meeting, wanted.since, wanted.until))
    query = DocumentQuery(
        act=act, document=kind, body=wanted.body, on=on, about=wanted.decision, since=since, until=until, owed=True,
    )  # fmt: skip
    brief = await store.read(document, query)
    if isinstance(brief, Refusal):
        print(words().finding(brief.finding, None), file=to[1])
        return NOT_THERE
    forms = (*((ORIGINAL,) if brief.minutes_file else ()), wanted.form or DOCUMENTS[kind].forms[0])
    try:
        files = [await make_file(store, query.act, brief, wanted.language, form) for form in forms]
    except AlteredFileError as error:
        print(error, file=to[1])
        return NOT_THERE
    folder = wanted.out / team if several else wanted.out
    with stage_files(folder) as staging:  # The file appears only once the audit log has recorded it.
        for file in files:
            if kind is Document.EVIDENCE:
                (staging / file.name).touch(mode=0o600)
            (staging / file.name).write_bytes(file.data)
            await issue(store, query.act, brief, file)
    print(*(folder / file.name for file in files), sep="\n", file=to[0])
    if any(file.has_missing_letters for file in files):
        print(words().say("pdf-missing-letters"), file=to[1])
    return DONE


def give_letterhead(
    file: Path | None, key: str, folder: Path, *, database: str, out: TextIO, err: TextIO, team: str = ""
) -> int:
    """Set a committee's letterhead and save a sample in `folder`, or remove the letterhead if `file` is None.

    Return 0 on success, 1 if the file is refused as a letterhead, or 2 if the file or committee does not exist.
    """
    try:
        data, problems = _read_letterhead(file) if file is not None else (b"", [])
    except OSError as error:
        print(f"{file}: {error.strerror}", file=err)
        return COULD_NOT
    if file is not None and problems:
        print("\n".join(plainly(line) for line in refused(problems, file.name, words())), file=err)
        return REFUSED
    command = KeepLetterhead(
        act=Act(team=team, person="", request="", via="terminal"), body=key, name=file.name if file else "", data=data
    )
    return run_with_store(database, lambda store: _store_letterhead(store, command, folder, (out, err)), err)


def _read_letterhead(file: Path) -> tuple[bytes, list[Problem]]:
    """Return a file's contents and its problems. A file that is too large is not read."""
    if problems := check_size(file.stat().st_size):
        return b"", problems
    with file.open("rb") as opened:
        data = opened.read(MAX_BYTES + 1)  # A pipe reports no size.
    return data, unfit(data)


async def _store_letterhead(store: Store, command: KeepLetterhead, folder: Path, to: tuple[TextIO, TextIO]) -> int:
    body = await find_body(store, command.body, command.act.team)
    result = await store.run(keep_letterhead, replace(command, act=replace(command.act, team=body.team), body=body.id))
    if isinstance(result, Refusal):
        print(plainly(words().finding(result.finding, None)), file=to[1])
        return REFUSED
    done = "letterhead-given" if command.data else "letterhead-ended"
    print(plainly(words().say(done, body=body.name, name=command.name)), file=to[0])
    if command.data:
        wanted = Wanted(
            what="minutes", body=body.key, meeting=None, since=None, until=None, language="en", form="word", out=folder
        )
        try:
            await write_for(store, body.team, wanted, False, (to[0], io.StringIO()))
        except (OSError, CommandError, NotStoredError) as error:  # The letterhead itself is stored.
            print(words().say("letterhead-no-sample", reason=in_plain_words(error) or str(error)), file=to[1])
    return DONE
