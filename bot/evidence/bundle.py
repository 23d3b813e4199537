"""Writes one committee's audit bundle: its log, the data that the log commits to, and the verifier."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from bot.evidence.one_file import verifier
from bot.evidence.verifier.texts import WITHHELD_FIELD, find_vote_marks
from bot.rules.parsing.money import STERLING
from bot.services.bodies.terms import list_cases
from bot.services.registers.evidence import has_confidential_business
from bot.services.results.rules_input import build_record, load_facts, serialize_record
from storage.facts import Act, Checkpoint, DecisionState
from storage.proof import phrases

if TYPE_CHECKING:
    from storage.facts import Body, Decision
    from storage.transaction import Transaction

ALL = 1_000_000
_MARK = re.compile(r'"([0-9a-f]{64})"')
_CHECKPOINTS = "# How many entries the log had, the hash that stands for them (RFC 6962), its four words, and when.\n"


@dataclass(frozen=True, slots=True, kw_only=True)
class Export:
    """A request to write an audit bundle to `folder`. `body` is the committee's key or ID."""

    act: Act
    body: str
    folder: Path


@dataclass(frozen=True, slots=True, kw_only=True)
class BundleQuery:
    """A request for an audit bundle in memory. `body` is the committee's ID."""

    act: Act
    body: str


def bundled(tx: Transaction, query: BundleQuery) -> bytes:
    """Return a committee's audit bundle as zip bytes. Raises ValueError if the workspace has no such committee."""
    if (body := tx.body(query.body)) is None:
        raise ValueError(query.body)
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as file:
        _write_bundle(tx, body, file)
    return buffer.getvalue()


def export(tx: Transaction, query: Export) -> Path | None:
    """Write a committee's audit bundle and return its path, or None if the workspace has no such committee."""
    body = tx.body_by_key(query.body) or tx.body(query.body)
    if body is None:
        return None
    label = "confidential-evidence" if has_confidential_business(tx, body.id) else "evidence"
    path = query.folder / f"{body.key}-{tx.now().date().isoformat()}-{label}.zip"
    query.folder.mkdir(parents=True, exist_ok=True)
    partial = path.with_suffix(".part")
    partial.unlink(missing_ok=True)
    partial.touch(mode=0o600, exist_ok=False)  # It holds votes and confidential words.
    try:
        with ZipFile(partial, "w", ZIP_DEFLATED) as file:
            _write_bundle(tx, body, file)
            for upload in tx.uploads(body.id):  # Only here, because they could make a download too large for Slack.
                file.writestr(f"uploads/{upload.id}.{upload.ending}", tx.upload_data(upload.id) or b"", ZIP_STORED)
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)
    return path


def export_all(tx: Transaction, query: Export) -> tuple[Path, ...]:
    """Write an audit bundle for each of the workspace's committees, in a subfolder named after the workspace."""
    folder = query.folder / tx.team
    written = (export(tx, replace(query, body=body.id, folder=folder)) for body in tx.bodies())
    return tuple(path for path in written if path is not None)


def _write_bundle(tx: Transaction, body: Body, file: ZipFile) -> None:
    decisions = {row.id: row for row in (*tx.decisions(body=body.id, limit=ALL), *tx.removed_motions(body.id))}
    shown = {row.id for row in decisions.values() if _can_show_votes(tx, row)}
    marks, papers, people, logged = [], [], set[str](), set[str]()
    with file.open("events.jsonl", "w", force_zip64=True) as log:
        for kind, decision, entry in tx.written(body.id):
            log.write(entry + b"\n")
            event = json.loads(entry)
            people.add(event["actor"]["user"])
            withheld = {event["data"].get(WITHHELD_FIELD)}
            if decision not in shown:
                withheld.update(find_vote_marks(event["data"]))
            marks += [mark for mark in _MARK.findall(entry.decode()) if mark not in withheld]
            if kind == "clock:decision:closed" and b'"record":' in entry:
                logged.add(str(decision))
            if ":paper:" in kind:
                papers.append(event)
    texts = ({"commitment": mark, "salt": salt, "words": words} for mark, salt, words in tx.texts_behind(marks))
    _write_lines(file, "texts.jsonl", texts)
    _write_lines(file, "electorates.jsonl", _list_electorates(tx, decisions, people))
    _write_lines(
        file, "records.jsonl", _list_records(tx, [row for row in decisions.values() if row.id in shown - logged])
    )
    if papers:
        _write_lines(file, "papers.jsonl", ({"entry": row["seq"], "at": row["at"], **row["data"]} for row in papers))
    known = tx.people(sorted(people - {""}))
    _write_lines(file, "people.jsonl", ({"id": person.id, "name": person.name} for person in known.values()))
    for sha in sorted({row.terms for row in decisions.values()} | {row.terms for row in tx.versions(body.id)}):
        file.writestr(f"terms/{sha}.json", tx.terms_as_written(sha))
    _write_cases(tx, body, file)
    taken = (f"{row.size} {row.root} {row.words} {row.at.isoformat()}\n" for row in tx.all(Checkpoint, body=body.id))
    file.writestr("checkpoints.txt", _CHECKPOINTS + "".join(taken))
    file.writestr("words.txt", phrases.SOURCE.read_bytes())
    file.writestr("verify.py", verifier())
    notes = Path(__file__).with_name("READ-ME.txt").read_text("utf-8").replace("{body}", body.name)
    if has_confidential_business(tx, body.id):
        notes = f"CONFIDENTIAL: this file includes confidential business.\n\n{notes}"
    if (currency := tx.terms(body.terms).currency) != STERLING:
        notes += f"\nEvery amount is in {currency}. A field whose name ends in pence holds hundredths of {currency}.\n"
    file.writestr("READ-ME.txt", notes)


def _write_cases(tx: Transaction, body: Body, file: ZipFile) -> None:
    """Write the cases for each version of the terms that has any, under the same name as its terms."""
    for sha, number in {version.terms: version.version for version in tx.versions(body.id)}.items():
        if cases := list_cases(tx, body.id, number):
            file.writestr(f"cases/{sha}.json", json.dumps({"cases": cases}, ensure_ascii=False, indent=1))


def _can_show_votes(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision's individual votes may be disclosed."""
    was_closed = decision.state is DecisionState.CLOSED or decision.correction is not None
    return was_closed and tx.terms_on(decision).ballots.shown != "never"


def _list_electorates(tx: Transaction, decisions: Iterable[str], people: set[str]) -> Iterator[dict[str, object]]:
    """Yield each decision's electorate in the form that the log hashes, and add its members to `people`."""
    for ident in decisions:
        electorate = sorted([voter.seat, voter.person or ""] for voter in tx.frozen_electorate(ident))
        people.update(person for _, person in electorate)
        yield {"decision": ident, "electorate": electorate}


def _list_records(tx: Transaction, older: Iterable[Decision]) -> Iterator[dict[str, object]]:
    """Yield the rules engine's input for decisions that closed before the log began to commit to it."""
    for decision in older:
        yield {
            "decision": decision.id,
            "record": json.loads(serialize_record(build_record(load_facts(tx, decision), at_close=True))),
        }


def _write_lines(file: ZipFile, name: str, rows: Iterable[Mapping[str, object]]) -> None:
    with file.open(name, "w", force_zip64=True) as opened:
        for row in rows:
            opened.write(json.dumps(row, ensure_ascii=False, separators=(",", ":")).encode() + b"\n")
