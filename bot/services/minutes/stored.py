"""Store the draft minutes that members were sent and the text that was approved, and erase words from them.

Nothing but an erasure ever changes a validly approved text. If an approval proves void, the next one changes its date.
"""

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field, replace
from enum import StrEnum
from typing import Any

from bot.documents.model import Run
from bot.documents.model.kept import packed, unpacked
from bot.documents.model.paper import Paper, Runs, list_runs, map_runs, substitute, substitute_across
from bot.rules.facts.findings import Waiting
from bot.rules.parsing.note_places import remove_places
from bot.rules.parsing.text import blank_layout
from bot.services.checks.visibility import Readers
from bot.services.participants.attendance import latest
from bot.services.results.disputes import is_disputed
from bot.services.results.meeting_records import (
    DraftUpdate,
    MinutesFile,
    find_stored_data,
    is_waiting,
    list_entries,
    parse_file,
    parse_updates,
)
from bot.services.results.outcomes import ended
from storage.facts import Decision, Sitting
from storage.facts.acts import MINUTES_STORED
from storage.proof.matching import MIN_FRAGMENT, Phrase
from storage.transaction import Transaction

type StoreCopies = Callable[[Transaction, str], object]
"""Renders a meeting's minutes and stores them. Services cannot render, so their callers supply this."""

NATURE_PLACEHOLDER = re.compile(r"NATURE([0-9]+)OFINTEREST")
"""Marks the place of an interest's nature in a tree, because whether a reader may see it can change later."""


# The stored copies of minutes: the draft that members were sent, and then the text that was approved.
# Each copy is kept as erasable text, and one event in the audit log lists the salted hashes of them all. There is no
# other table to alter: the meeting's latest event says which copies are the minutes.


class Source(StrEnum):
    """Where the text came from, for minutes that were approved before drafts were stored."""

    DRAFT = "draft"
    ISSUED = "issued"
    """The first file that was issued after the approval, by a version that did not store drafts."""
    RECONSTRUCTED = "reconstructed"


@dataclass(frozen=True, slots=True, kw_only=True)
class Nature:
    """What a member wrote about an interest."""

    interest: str
    person: str
    words: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Copy:
    """One edition in one language. `tree` is packed, and `natures` fills its placeholders, by number."""

    tree: str
    natures: Mapping[str, Nature] = field(default_factory=dict)
    withheld: str = ""
    """What replaces the nature of an interest for a reader who may not see it."""
    erased_at: tuple[str, ...] = ()

    def unpack(self) -> Paper:
        paper = unpacked(self.tree)
        if not isinstance(paper, Paper):
            raise TypeError("minutes are a paper")
        return paper


@dataclass(frozen=True, slots=True, kw_only=True)
class Edition:
    """The minutes for one kind of reader, who must be allowed to read all of its `items` and `decisions`."""

    readers: Readers
    part_two: bool
    items: tuple[str, ...]
    decisions: tuple[str, ...]
    hashes: Mapping[str, str]
    """The commitment to each copy, by language."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredMinutes:
    """The contents of the logged event."""

    meeting: str
    is_approved: bool
    editions: tuple[Edition, ...]
    confidential_items: tuple[str, ...]
    corrections: tuple[str, ...]
    """The requests and answers that existed when the text was written."""
    results: Mapping[str, str]
    """Each decision's result when the text was written, so that a later change can be noted beneath it."""
    in_doubt: tuple[str, ...] = ()
    """The decisions and other entries that were disputed or to be confirmed when the text was written."""
    awaited: tuple[str, ...] = ()
    """What the text gives as it was recorded, although it awaited a second person. Text from before 0.8.0 has none."""
    updates: tuple[DraftUpdate, ...] = ()
    reopened: str = ""
    """When the meeting had last been reopened (ISO), if ever."""
    file: MinutesFile | None = None
    """The secretary's own file. If there is one, the editions are Quorate's note of attendance and decisions."""
    public_copy: MinutesFile | None = None
    """The PDF of that file for outsiders and the site."""


def make_placeholder(number: int) -> str:
    return f"NATURE{number}OFINTEREST"


def save_copy(tx: Transaction, copy: Copy) -> str:
    """Store a copy and return its commitment. As a JSON object, it is skipped by the erasure of plain texts."""
    return tx.text(json.dumps(asdict(copy), ensure_ascii=False))


def load_copy(tx: Transaction, commitment: str) -> Copy | None:
    """Load a stored copy of minutes. Return None if it is missing or does not match its commitment."""
    text = tx.verified_text(commitment)
    if text is None:
        return None
    data = json.loads(text)
    natures = {number: Nature(**nature) for number, nature in data["natures"].items()}
    return Copy(tree=data["tree"], natures=natures, withheld=data["withheld"], erased_at=tuple(data["erased_at"]))


def log_stored(tx: Transaction, body: str, stored: StoredMinutes) -> None:
    tx.log(body, MINUTES_STORED, {name: value for name, value in asdict(stored).items() if value is not None})


def list_stored(tx: Transaction, body: str) -> list[StoredMinutes]:
    """List every version of the body's stored minutes, earliest first."""
    return [_parse(json.loads(event.bytes)["data"]) for event in tx.stored_minutes_events(body)]


def find_stored(tx: Transaction, body: str, meeting: str) -> StoredMinutes | None:
    """Return the latest version of a meeting's stored minutes."""
    data = find_stored_data(tx, body, meeting)
    return None if data is None else _parse(data)


def describe_reopening(sitting: Sitting | None) -> str:
    return sitting.reopened_at.isoformat() if sitting and sitting.reopened_at else ""


def list_confidential_items(tx: Transaction, meeting: str) -> tuple[str, ...]:
    return tuple(sorted(item.id for item in tx.items(meeting) if item.confidential is not None))


def _parse(data: Mapping[str, Any]) -> StoredMinutes:
    editions = tuple(
        Edition(
            readers=Readers(edition["readers"]),
            part_two=edition["part_two"],
            items=tuple(edition["items"]),
            decisions=tuple(edition["decisions"]),
            hashes=edition["hashes"],
        )
        for edition in data["editions"]
    )
    return StoredMinutes(
        meeting=data["meeting"],
        is_approved=data["is_approved"],
        editions=editions,
        confidential_items=tuple(data["confidential_items"]),
        corrections=tuple(data["corrections"]),
        results=data["results"],
        in_doubt=tuple(data.get("in_doubt", ())),
        awaited=tuple(data.get("awaited", ())),
        updates=parse_updates(data),
        reopened=data.get("reopened", ""),
        file=parse_file(data.get("file")),
        public_copy=parse_file(data.get("public_copy")),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Erasure:
    """`person` loses their name, and also the nature of their interests if `interests` is set."""

    instead: str
    words: str = ""
    person: str = ""
    name: str = ""
    interests: bool = False
    full_names: tuple[str, ...] = ()
    """The person's present and former names that nobody else has. They are erased like `words`."""
    hidden: frozenset[str] = frozenset()
    """The IDs of the items and decisions that its user may not read. An edition that has any is not searched."""


def erase_from_paper(paper: Paper, erasure: Erasure) -> Paper:
    """Return the paper without the words, and without the person under any name that it gives them."""
    names = {run.words for run in list_runs(paper) if erasure.person and run.person == erasure.person}
    patterns = [rf"(?<!\w){re.escape(name)}(?!\w)" for name in sorted({*names, erasure.name} - {"", erasure.instead})]
    patterns = [*_list_patterns(erasure), *sorted(patterns, key=len, reverse=True)]
    if not patterns:
        return paper

    def choose_replacement(match: re.Match[str]) -> str:
        return match["placeholder"] or erasure.instead

    pattern, unmarked = (
        _compile(patterns),
        _compile(_list_patterns(replace(erasure, words=blank_layout(erasure.words)))),
    )
    paper = substitute_across(paper, lambda text: unmarked.finditer(blank_layout(text)), choose_replacement)
    return map_runs(paper, lambda runs: substitute(runs, pattern, choose_replacement))


def _compile(patterns: list[str]) -> re.Pattern[str]:
    return re.compile("|".join((f"(?P<placeholder>{NATURE_PLACEHOLDER.pattern})", *patterns)))


def _list_patterns(erasure: Erasure) -> list[str]:
    """Match the words however a layout has spaced them, split them into paragraphs or cut them short."""
    lines = [line for line in remove_places(erasure.words).splitlines() if len(line.strip()) >= MIN_FRAGMENT]
    phrase = Phrase(erasure.words, *lines, *erasure.full_names)
    return [phrase.pattern.pattern] if phrase else []


def find_in_minutes(tx: Transaction, body: str, erasure: Erasure) -> set[str]:
    """Return the meetings whose stored minutes, or an earlier draft of them, `erase_from_minutes` would change."""
    return {
        stored.meeting
        for stored in list_stored(tx, body)
        for commitment in _list_hashes(stored, erasure.hidden)
        if (copy := load_copy(tx, commitment)) is not None and _erase_from_copy(copy, erasure) is not None
    }


def erase_from_minutes(tx: Transaction, body: str, erasure: Erasure) -> int:
    """Rewrite the body's current copies and log their new hashes. Return the number of meetings affected.

    A superseded draft that contains the words is deleted.
    """
    for sitting in tx.sittings(body):
        if sitting.closed_at is not None and sitting.minutes_approved_at is None:
            tx.lock_meeting(sitting.meeting)  # Wait for a draft that is being sent or approved.
    versions = list_stored(tx, body)
    latest = {stored.meeting: stored for stored in versions}
    erased: dict[str, Copy] = {}
    for commitment in {commitment for stored in versions for commitment in _list_hashes(stored, erasure.hidden)}:
        copy = load_copy(tx, commitment)
        if copy is not None and (changed := _erase_from_copy(copy, erasure)) is not None:
            erased[commitment] = replace(changed, erased_at=(*copy.erased_at, tx.now().isoformat()))
            tx.forget_text(commitment)

    affected = [stored for stored in latest.values() if erased.keys() & _list_hashes(stored)]
    for stored in affected:
        new = {old: save_copy(tx, erased[old]) for old in erased.keys() & _list_hashes(stored)}
        editions = tuple(
            replace(edition, hashes={language: new.get(old, old) for language, old in edition.hashes.items()})
            for edition in stored.editions
        )
        log_stored(tx, body, replace(stored, editions=editions))
    if erased and not affected:
        tx.log(body, "system:minutes:draft-erased", {})  # The body's own log must account for the missing text.
    return len(affected)


def _list_hashes(stored: StoredMinutes, hidden: frozenset[str] = frozenset()) -> set[str]:
    editions = (edition for edition in stored.editions if hidden.isdisjoint((*edition.items, *edition.decisions)))
    return {commitment for edition in editions for commitment in edition.hashes.values()}


def _erase_from_copy(copy: Copy, erasure: Erasure) -> Copy | None:
    """Return the copy with the erasure applied, or None if it contains nothing to erase."""
    paper = copy.unpack()
    erased = erase_from_paper(paper, erasure)
    natures = {number: _erase_from_nature(nature, erasure) for number, nature in copy.natures.items()}
    if erased == paper and natures == copy.natures:
        return None
    return replace(copy, tree=packed(erased), natures=natures)


def _erase_from_nature(nature: Nature, erasure: Erasure) -> Nature:
    if erasure.interests and nature.person == erasure.person:
        return replace(nature, words=erasure.instead)
    runs: Runs = (Run(words=nature.words),)
    for pattern in _list_patterns(erasure):
        runs = substitute(runs, re.compile(pattern), lambda _: erasure.instead)
    return replace(nature, words="".join(run.words for run in runs))


def list_in_doubt(tx: Transaction, meeting: str) -> tuple[str, ...]:
    """Return the IDs of a meeting's decisions, deputies, nominees and other entries that are in doubt."""
    held = tx.meeting(meeting)
    entries = (entry.id for entry in (list_entries(tx, held) if held else ()) if is_waiting(tx, entry))
    names = (*(row.decision for row in tx.tabled_at(meeting)), *(row.decision for row in tx.items(meeting)))
    decisions = filter(None, map(tx.decision, dict.fromkeys(filter(None, names))))
    requests = latest(tx.sendings(meeting)).values()
    deputies = (request.id for request in requests if request.sent is None)
    return (*entries, *deputies, *(decision.id for decision in decisions if _is_in_doubt(tx, decision)))


def _is_in_doubt(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision)
    return outcome is not None and (Waiting.CONFIRMATION in outcome.waiting_for or is_disputed(tx, decision))
