"""`quorate adopt`: set up committees, with their terms, members and earlier records, from a YAML file."""

import asyncio
import json
import shlex
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import TextIO

from pydantic import ValidationError

from bot.adoption import (
    EXAMPLE,
    FILE_KEYS,
    TEAM,
    BodiesFile,
    BodyEntry,
    Previewer,
    adopt,
    find_body_order,
    problems_in,
    read_bodies,
)
from bot.cli.database import COULD_NOT, open_existing_store
from bot.cli.options import stage_files
from bot.documents.writers.workbook import write
from bot.rules.facts.findings import Finding
from bot.rules.facts.problems import problems_of
from bot.rules.parsing.money import STERLING, list_currencies
from bot.runtime.clock import Clock
from bot.services.bodies.adoption import EARLIER, Adopted
from bot.services.checks.fields import FieldErrors
from bot.services.imports.rosters import NAMES_NOBODY, Roster
from bot.services.participants.contacts import list_invitees
from bot.terms.reading import read_terms_data
from bot.terms.strict_yaml import Document, ReadingError, read_file, read_yaml
from bot.text import plainly, words
from bot.views.bodies.member_lists import describe_no_members, describe_unused
from bot.views.bodies.record_imports import doubts, taken
from bot.views.bodies.setup import describe_invitees
from bot.views.papers.workbooks import empty_workbook, name_currency

LANGUAGES = {"cy": ("cy",), "both": ("cy", "en")}

ALL = 10_000


def write_workbooks(bodies: Iterable[BodyEntry], beside: Path, out: TextIO, err: TextIO) -> int:
    """Create each committee's empty workbook in its language, keeping any file that already exists.

    Return 0, or 2 if no committee names a workbook.
    """
    named = [entry for entry in bodies if entry.earlier]
    for body in named:
        path = beside / str(body.earlier)
        if path.exists():
            print(words().say("adopt-there", key=str(path)), file=out)
            continue
        currency = _read_currency(body, beside)
        languages = [words(language).in_currency(currency) for language in LANGUAGES.get(body.language, ("en",))]
        book = name_currency(
            empty_workbook(body.name, languages, Clock().now(), find_body_order(body, beside)), currency
        )
        with stage_files(path.parent) as staging:
            (staging / path.name).write_bytes(write(book))
        print(words().say("adopt-workbook", file=str(path)), file=out)
    if not named:
        print(words().say("adopt-workbook-unnamed"), file=err)
    return 0 if named else COULD_NOT


def _read_currency(body: BodyEntry, beside: Path) -> str:
    """The terms may not have been written yet. If they turn out to have another currency, the import notices."""
    try:
        currency = read_terms_data(body.terms, relative_to=beside).get("currency")
    except ReadingError:
        return STERLING
    return currency if isinstance(currency, str) and currency in list_currencies() else STERLING


def _read_file(path: Path, *, look: bool = True) -> tuple[Document, tuple[BodyEntry, ...]]:
    """Parse the committees file. Raises ReadingError listing every problem with its line.

    Keys other than `bodies` are for the demo, and are ignored. With `look`, also check the values and the files that
    they name.
    """
    document = read_yaml(read_file(path), str(path), file_keys=FILE_KEYS)
    data = document.data if isinstance(document.data, dict) else {}
    try:
        bodies = read_bodies({key: value for key, value in data.items() if key == "bodies"})
    except ValidationError as error:
        raise document.error(problems_of(error, BodiesFile)) from None
    if problems := tuple(problems_in(bodies, path.parent)) if look else ():
        raise document.error(problems)
    return document, bodies


def adopt_file(
    path: Path, *, team: str, database: str, out: TextIO, err: TextIO, ask: Callable[[str], str] | None = None
) -> int:
    """Run `quorate adopt`, and return its exit status.

    The status is 0 if every committee was set up or already existed, 1 if none was set up (every reason is printed),
    and 2 if the file or the workspace ID is unusable.
    """
    if not TEAM.fullmatch(team):
        print(words().say("adopt-team", team=team), file=err)
        return COULD_NOT
    try:
        document, bodies = _read_file(path)
    except ReadingError as error:
        print(error, file=err)
        return COULD_NOT

    async def run() -> Sequence[Adopted | FieldErrors]:
        async with open_existing_store(database) as store:
            on_list = partial(_print_unused, out)
            return await adopt(store, team, bodies, path.parent, on_list, previewer=Previewer(out, ask, err))

    return _report(asyncio.run(run()), bodies, document, path, out=out, err=err)


def _report(
    answers: Sequence[Adopted | FieldErrors],
    bodies: tuple[BodyEntry, ...],
    document: Document,
    path: Path,
    *,
    out: TextIO,
    err: TextIO,
) -> int:
    """Print each committee's result, and return the exit status. `answers` is empty if a preview was declined."""
    if bodies and not answers:
        print(words().say("preview-declined"), file=err)
        return 1
    has_errors = False
    for number, (body, answer) in enumerate(zip(bodies, answers, strict=True)):
        if isinstance(answer, Adopted):
            print(words().say("adopt-there" if answer.before else "adopt-done", key=body.key), file=out)
            if answer.by_email:
                print(f"{body.key}: {plainly(describe_invitees(answer.by_email, words()))}", file=out)
            if answer.earlier is not None:
                print(f"{body.earlier}: {plainly(taken(answer.earlier, words()))}", file=out)
            continue
        import_errors = {
            name.removeprefix(EARLIER): finding for name, finding in answer.errors.items() if name.startswith(EARLIER)
        }
        for problem in doubts(import_errors, words(), ALL):
            has_errors = True
            print(f"{body.key}: {path.parent / str(body.earlier)}: {plainly(problem)}", file=err)
        for place, finding in answer.errors.items() if not import_errors else ():
            has_errors = True
            line = document.line_of(("bodies", number, *_to_yaml_path(place)))
            print(f"{body.key}: {path}:{line}: {place}: {_explain(finding, body, path.parent)}", file=err)
    if has_errors:
        print(words().say("adopt-none"), file=err)
    return int(has_errors)


def _explain(finding: Finding, body: BodyEntry, beside: Path) -> str:
    if finding.code == "terms-faults-unreadable":
        fill = (f"--fill={name}={json.dumps(value, ensure_ascii=False)}" for name, value in body.fill.items())
        command = shlex.join(("quorate", "lint", str(beside / body.terms), *fill))
        return words().say("adopt-lint", problem=words().finding(finding, None).removesuffix("."), command=command)
    return describe_no_members(words()) if finding is NAMES_NOBODY else words().finding(finding, None)


def _print_unused(out: TextIO, body: BodyEntry, roster: Roster) -> None:
    for note in describe_unused(roster, words()):
        print(f"{body.people}: {plainly(note)}", file=out)
    if any(list_invitees(doubt.choices) for doubt in roster.doubts):
        print(f"{body.people}: {words().say('adopt-by-email', example=EXAMPLE)}", file=out)


def write_empty(path: Path, *, out: TextIO, err: TextIO) -> int:
    """Run `quorate adopt --workbook`: create the empty workbooks that the file names, and set nothing up."""
    try:
        _, bodies = _read_file(path, look=False)
    except ReadingError as error:
        print(error, file=err)
        return COULD_NOT
    return write_workbooks(bodies, path.parent, out, err)


def _to_yaml_path(place: str) -> tuple[str | int, ...]:
    """Convert a field name such as `meetings.1` to its zero-based path in the YAML file."""
    return tuple(int(step) - 1 if step.isdecimal() else step for step in place.split("."))
