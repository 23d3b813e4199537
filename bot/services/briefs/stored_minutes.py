"""Choose the stored minutes, or the secretary's own file, that a reader may have, and check them against the log."""

import hashlib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from bot.services.briefs.items import ItemBrief
from bot.services.checks.visibility import Readers
from bot.services.interests.publication import is_publishable
from bot.services.minutes.stored import (
    Copy,
    Edition,
    StoredMinutes,
    describe_reopening,
    find_stored,
    list_confidential_items,
    list_in_doubt,
    load_copy,
)
from bot.services.participants.attendance import latest
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.results.disputes import Dispute
from bot.services.results.meeting_records import MinutesFile
from bot.services.results.status import Conditions
from storage.facts import Act, Meeting, MinutesState, Sitting, StepKind
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.uploads import Upload
from storage.transaction import Transaction

ALTERED, NOW_CONFIDENTIAL = "minutes-altered", "minutes-now-confidential"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadersCopy:
    """The stored minutes for one reader. If `problem` is set, it is the code of the refusal and there are no copies."""

    copies: Mapping[str, Copy] = field(default_factory=dict)
    problem: str = ""
    is_approved: bool = False
    part_two: bool = False
    results: Mapping[str, str] = field(default_factory=dict)
    """See `StoredMinutes.results`. This has only the decisions that the reader's edition describes."""
    corrections: tuple[str, ...] = ()
    awaited: tuple[str, ...] = ()
    approved_again_by: Meeting | None = None
    """The meeting whose approval stands, if another one's proved to have had no quorum."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Reader:
    """An empty `person` may read nothing confidential. `sees_interests` is for people who belong to the body."""

    person: str = ""
    readers: Readers = Readers.MEMBERS
    sees_interests: bool = False


def find_last_stored(tx: Transaction, sitting: Sitting) -> StoredMinutes | None:
    """Return the last minutes that were stored, even if the meeting has been reopened since."""
    is_unsent = sitting.minutes is MinutesState.NONE and sitting.minutes_sent_at is None
    return None if is_unsent else find_stored(tx, sitting.body, sitting.meeting)


def find_readers_copy(
    tx: Transaction, sitting: Sitting, reader: Reader, stored: StoredMinutes | None = None
) -> ReadersCopy | None:
    """Return the fullest stored edition that the reader may have, or None if the minutes must be rendered."""
    stored = stored or find_last_stored(tx, sitting)
    if stored is None or sitting.minutes is MinutesState.NONE or not is_current(tx, stored):
        return None
    editions = [edition for edition in stored.editions if edition.readers is reader.readers]
    editions.sort(key=lambda edition: (len(edition.items) + len(edition.decisions), edition.part_two), reverse=True)
    edition = next((edition for edition in editions if _can_read_edition(tx, edition, reader.person)), None)
    if edition is None:
        return ReadersCopy(problem=NOW_CONFIDENTIAL)
    copies, valid = {}, sitting.valid_approver
    for language, commitment in edition.hashes.items():
        copy = load_copy(tx, commitment)
        if copy is None:
            return ReadersCopy(problem=ALTERED)
        copies[language] = copy if reader.sees_interests else _withhold_natures(tx, copy)
    return ReadersCopy(
        copies=copies,
        is_approved=stored.is_approved,
        part_two=edition.part_two,
        results={decision: result for decision, result in stored.results.items() if decision in edition.decisions},
        corrections=stored.corrections,
        awaited=stored.awaited,
        approved_again_by=tx.meeting(valid) if sitting.void_approvals and valid else None,
    )


def is_current(tx: Transaction, stored: StoredMinutes) -> bool:
    """Return False for a draft that a correction, a reopening, a confirmation or a change of Part II has outdated."""
    if stored.is_approved:
        return True
    if any(entry.taken and entry.id not in stored.corrections for entry in tx.corrections(stored.meeting)):
        return False
    if stored.reopened != describe_reopening(tx.sitting(stored.meeting)):
        return False
    if stored.in_doubt and not set(stored.in_doubt) <= set(list_in_doubt(tx, stored.meeting)):
        return False
    part_one = next(edition for edition in stored.editions if not edition.part_two)
    return stored.confidential_items == list_confidential_items(tx, stored.meeting) and _can_read_edition(
        tx, part_one, ""
    )


def is_only_confirmed(tx: Transaction, before: StoredMinutes, after: StoredMinutes) -> bool:
    """Return whether the only news in a draft is that entries were confirmed as they had been recorded."""
    if not is_current(tx, replace(before, in_doubt=())):
        return False
    settled = set(before.in_doubt) - set(after.in_doubt)
    changed = {name for name, result in before.results.items() if after.results.get(name) != result}
    return changed <= settled and all(_was_confirmed(tx, name, before) for name in settled)


def _was_confirmed(tx: Transaction, name: str, before: StoredMinutes) -> bool:
    if (entry := tx.get(MeetingEntry, name)) is not None:
        return entry.is_correct is True
    if (request := tx.sending(name)) is not None:
        answer = latest(tx.sendings(request.meeting)).get((request.seat, request.person))
        return answer is not None and answer.sent is True and not answer.attends
    was_undisputed = _summarise_dispute(None) in before.results.get(name, "").split()
    return was_undisputed and any(step.kind is StepKind.ENTRY_CONFIRMED for step in tx.steps(name))


def _can_read_edition(tx: Transaction, edition: Edition, person: str) -> bool:
    """Apply today's rulings and markings, which may be stricter than those at the time of storing."""
    if edition.part_two and not person:
        return False
    return _can_read_file(tx, edition, person)


def _withhold_natures(tx: Transaction, copy: Copy) -> Copy:
    natures = {number: nature for number, nature in copy.natures.items() if is_publishable(tx, nature.interest)}
    return replace(copy, natures=natures)


def list_results(items: Iterable[ItemBrief]) -> dict[str, str]:
    """Summarise how each decision that was put to a meeting, or ratified at it, stands."""
    results = {}
    for item in items:
        for put in item.put:
            result = put.outcome.result.value if put.outcome is not None else "none"
            results[put.decision.id] = f"{result} {_summarise_dispute(put.dispute)}{_mark_approval(put.conditions)}"
        if item.about is not None and item.answer is not None:
            results[item.about.id] = f"{item.answer.ratified} {_summarise_dispute(item.dispute)}"
    return results


def _mark_approval(conditions: Conditions) -> str:
    """A member can say that their organisation must approve after the draft has been sent."""
    return " unapproved" if conditions.needs_approval else ""


def _summarise_dispute(dispute: Dispute | None) -> str:
    if dispute is None:
        return "undisputed"
    flags = [
        name for name in ("stands", "refused", "overtaken", "fallen", "again", "rescinded") if getattr(dispute, name)
    ]
    return " ".join(("disputed", str(len(dispute.seats) + len(dispute.denials)), *flags))


@dataclass(frozen=True, slots=True, kw_only=True)
class FileBrief:
    """A meeting's own file of minutes, as one reader may know of it."""

    upload: Upload | None = None
    """What the reader may download: the file itself or, outside the committee, its public copy."""
    sha256: str = ""
    is_erased: bool = False
    is_suspended: bool = False
    """It may describe something that is now confidential, so only those who may read that can have it."""
    is_note_changed: bool = False
    has_public_copy: bool = False
    is_public_copy_suspended: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class FileQuery:
    act: Act
    file: FileBrief


def describe_file(tx: Transaction, stored: StoredMinutes | None, reader: Reader) -> FileBrief | None:
    """Return None if the minutes are Quorate's own text. A file can't be redacted, so a reader gets all or nothing."""
    if stored is None or (file := stored.file) is None:
        return None
    upload, copy = tx.upload(file.upload), stored.public_copy
    public = tx.upload(copy.upload) if copy else None
    is_fit = (
        copy is not None and _can_read_file(tx, copy, "") and all(is_publishable(tx, key) for key in copy.interests)
    )
    if reader.readers is not Readers.MEMBERS:
        return FileBrief(upload=public, sha256=copy.sha256) if copy and is_fit else FileBrief()
    return FileBrief(
        upload=upload if reader.sees_interests and _can_read_file(tx, file, reader.person) else None,
        sha256=file.sha256,
        is_erased=upload is None,
        is_suspended=upload is not None and not _can_read_file(tx, file, ""),
        is_note_changed=file.is_note_changed and not stored.is_approved and upload is not None,
        has_public_copy=public is not None,
        is_public_copy_suspended=public is not None and not is_fit,
    )


def _can_read_file(tx: Transaction, file: MinutesFile | Edition, person: str) -> bool:
    decisions = filter(None, map(tx.decision, file.decisions))
    return not any(is_item_hidden(tx, item, person) for item in file.items) and all(
        can_read_decision(tx, decision, person) for decision in decisions
    )


def read_file_data(tx: Transaction, query: FileQuery) -> bytes | None:
    """Return the file's bytes, or None if they are missing or don't match the logged hash."""
    data = tx.upload_data(query.file.upload.id) if query.file.upload else None
    return data if data is not None and hashlib.sha256(data).hexdigest() == query.file.sha256 else None
