"""Use a secretary's own file as a meeting's minutes, keep it when the record changes, and add a public copy."""

from dataclasses import dataclass, replace
from functools import partial

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.papers import CheckedFile, save_upload
from bot.services.checks.fields import FieldErrors, check_words, clean_text, reject_field
from bot.services.checks.permissions import not_met
from bot.services.documents.minutes import Contents, Renderer, list_contents, store_new_draft
from bot.services.minutes.corrections import WORDS_LIMIT, AnswerCorrection, answer_correction, list_as_accepted
from bot.services.minutes.minutes import SendMinutes, approved_already, send_minutes
from bot.services.minutes.stored import StoredMinutes, find_stored, log_stored
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.results.meeting_records import MinutesFile, has_minutes_file
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, MinutesState
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ENDINGS = ("docx", "pdf")


@dataclass(frozen=True, slots=True, kw_only=True)
class UseOwnMinutes:
    """Send `file` as the next draft, or Quorate's own text again if it is None.

    `confirmed` is from `Contents.name_confirmation`. If a draft has been sent, the new one either makes the requested
    `correction`, or is described by `summary`.
    """

    act: Act
    meeting: str
    file: CheckedFile | None
    confirmed: str = ""
    summary: str = ""
    correction: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepOwnMinutes:
    act: Act
    meeting: str
    confirmed: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AddPublicCopy:
    """Without a `file`, the approved file is the public copy too."""

    act: Act
    meeting: str
    file: CheckedFile | None = None
    confirmed: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovePublicCopy:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFileSaved:
    meeting: str


def use_own_minutes(
    tx: Transaction, command: UseOwnMinutes, *, renderer: Renderer
) -> MinutesFileSaved | Refusal | FieldErrors:
    """Store the file and send it to the members, with Quorate's note of attendance and decisions."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None or meeting.meeting.earlier:
        return refuse_unknown("no-such-meeting-here")
    finding = _check_sender(tx, meeting)
    if finding is None and command.file is None and not has_minutes_file(tx, meeting.body.id, command.meeting):
        finding = _build_refusal("no-minutes-file")
    if finding is not None:
        return refuse_at(tx, "minutes-sending", finding, meeting)
    is_sent, contents = meeting.sitting.minutes is MinutesState.DRAFT, list_contents(tx, meeting)
    summary, is_answer = clean_text(command.summary, lines=True), _is_open_request(tx, command)
    if error := check_words(summary, name="text", limit=WORDS_LIMIT, required=is_sent and not is_answer):
        return FieldErrors(errors={"summary": error})
    if command.file is not None and command.file.ending not in ENDINGS:
        return reject_field("file", "minutes-file-type")
    if command.file is not None and (errors := _check_confirmation(command.confirmed, contents, is_public=False)):
        return errors

    file = None if command.file is None else _store_file(tx, meeting, command.file, contents)
    store_copies = partial(store_new_draft, file=file, renderer=renderer)
    upload = file.upload if file else ""
    if is_answer:
        answer = AnswerCorrection(act=command.act, meeting=command.meeting, correction=command.correction, taken=True)
        answer_correction(tx, answer, store_copies, upload=upload)
    elif is_sent:
        list_as_accepted(tx, meeting, [(command.act.person, summary)], store_copies, upload=upload)
    if not is_sent:
        send_minutes(tx, SendMinutes(act=command.act, meeting=command.meeting), store_copies)
    return MinutesFileSaved(meeting=command.meeting)


def keep_own_minutes(tx: Transaction, command: KeepOwnMinutes) -> MinutesFileSaved | Refusal | FieldErrors:
    """Keep the file although the note has changed, or an item has become confidential. That ends a suspension."""
    if isinstance(loaded := _load(tx, command.meeting, "minutes-sending"), Refusal):
        return loaded
    meeting, stored, file = loaded
    if tx.upload(file.upload) is None:
        return refuse_at(tx, "minutes-sending", _build_refusal("no-minutes-file"), meeting)
    contents = list_contents(tx, meeting)
    if errors := _check_confirmation(command.confirmed, contents, is_public=False):
        return errors
    kept = replace(file, by=tx.act.person, items=contents.items, decisions=contents.decisions, is_note_changed=False)
    tx.log(meeting.body.id, "slack:minutes:file-kept", {"meeting": command.meeting, "upload": file.upload})
    log_stored(tx, meeting.body.id, replace(stored, file=kept))
    return MinutesFileSaved(meeting=command.meeting)


def add_public_copy(tx: Transaction, command: AddPublicCopy) -> MinutesFileSaved | Refusal | FieldErrors:
    """Give outsiders and the site a PDF of approved minutes, in place of any earlier one."""
    if isinstance(loaded := _load(tx, command.meeting, "minutes-release"), Refusal):
        return loaded
    meeting, stored, file = loaded
    if not stored.is_approved:
        return refuse_at(tx, "minutes-release", not_met(meeting.terms, "minutes-not-approved", "minutes"), meeting)
    source = command.file or tx.upload(file.upload)
    if source is None or source.ending != "pdf":
        return reject_field("file", "public-copy-type")
    contents = list_contents(tx, meeting)
    if errors := _check_confirmation(command.confirmed, contents, is_public=True):
        return errors
    copy = file if command.file is None else _store_file(tx, meeting, command.file, contents)
    copy = replace(
        copy, by=tx.act.person, items=contents.items, decisions=contents.decisions, interests=contents.interests
    )
    tx.log(meeting.body.id, "slack:minutes:public-copy-added", {"meeting": command.meeting, "upload": copy.upload})
    log_stored(tx, meeting.body.id, replace(stored, public_copy=copy))
    return MinutesFileSaved(meeting=command.meeting)


def remove_public_copy(tx: Transaction, command: RemovePublicCopy) -> MinutesFileSaved | Refusal:
    """Leave outsiders and the site with Quorate's note alone. The PDF stays in the record until it is erased."""
    if isinstance(loaded := _load(tx, command.meeting, "minutes-release"), Refusal):
        return loaded
    meeting, stored, _ = loaded
    if stored.public_copy is not None:
        data = {"meeting": command.meeting, "upload": stored.public_copy.upload}
        tx.log(meeting.body.id, "slack:minutes:public-copy-removed", data)
        log_stored(tx, meeting.body.id, replace(stored, public_copy=None))
    return MinutesFileSaved(meeting=command.meeting)


def can_upload(tx: Transaction, ident: str) -> bool:
    """Return whether the acting user could send a file as this meeting's draft minutes."""
    meeting = load_meeting(tx, ident, lock=False) if ident else None
    return meeting is not None and not meeting.meeting.earlier and _check_sender(tx, meeting) is None


def _check_sender(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    return unfit_at(tx, "minutes-sending", meeting, tx.act.person) or approved_already(meeting)


def _load(tx: Transaction, ident: str, action: str) -> tuple[MeetingFacts, StoredMinutes, MinutesFile] | Refusal:
    meeting = load_meeting(tx, ident)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding, stored = unfit_at(tx, action, meeting, tx.act.person), find_stored(tx, meeting.body.id, ident)
    if finding is not None or stored is None or stored.file is None:
        return refuse_at(tx, action, finding or _build_refusal("no-minutes-file"), meeting)
    return meeting, stored, stored.file


def _is_open_request(tx: Transaction, command: UseOwnMinutes) -> bool:
    corrections = tx.corrections(command.meeting)
    requests = {entry.id for entry in corrections if not entry.answers}
    return command.correction in requests - {entry.answers for entry in corrections}


def _check_confirmation(confirmed: str, contents: Contents, *, is_public: bool) -> FieldErrors | None:
    """A confirmation counts only for the list that was shown with it."""
    wanted = contents.name_confirmation(is_public=is_public)
    return reject_field("confirmed", "minutes-file-unconfirmed") if wanted and confirmed != wanted else None


def _store_file(tx: Transaction, meeting: MeetingFacts, file: CheckedFile, contents: Contents) -> MinutesFile:
    upload, logged = save_upload(tx, meeting.body.id, file, meeting=meeting.meeting.id)
    tx.log(meeting.body.id, "slack:minutes:file-uploaded", {"meeting": meeting.meeting.id, **logged})
    return MinutesFile(
        upload=upload.id,
        form=upload.ending,
        sha256=logged["sha256"],
        by=tx.act.person,
        items=contents.items,
        decisions=contents.decisions,
    )


def _build_refusal(code: str) -> Finding:
    return Finding(code=code, met=False, reading="state")
