"""Correct draft minutes, answer members' requests for corrections, and send out the new draft.

Approved minutes list only some corrections. The drafts and the audit log have them all.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.titles import elsewhere_of
from bot.services.agenda.confidentiality import is_any_hidden
from bot.services.agenda.notes import check_notes, is_joined, merge_notes, store_note
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import not_met
from bot.services.checks.visibility import Shown, can_see
from bot.services.meetings.rescheduling import amend_venue, check_minuted_venue
from bot.services.minutes.minutes import approved_already, list_recipients, name_draft, refresh_approval_requests
from bot.services.minutes.stored import StoreCopies, find_stored, list_in_doubt
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, members, roles_at, unfit_at
from bot.services.shared_writes.files import ORIGINAL, Tongue, Wanted, send_file
from bot.services.shared_writes.meeting_messages import retell_at, tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import NO_TIMES, EnteredTimes, amend_times, check_times
from storage.facts import Act, Correction, ItemKind, MinutesState, PersonKind, SittingState
from storage.facts.issued import Issued
from storage.facts.record_corrections import CorrectionState, InterestChange, RecordCorrection
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

WORDS_LIMIT = 1500
REDRAFTED = "minutes-redrafted"


@dataclass(frozen=True, slots=True, kw_only=True)
class AmendNotes:
    """Command to change notes. `notes` maps an agenda item to its note; items that are not listed keep theirs.

    `elsewhere` maps an item to its translations, by language. `summary` says what has changed. It is needed once the
    draft has been sent, and is None if the form did not ask.
    """

    act: Act
    meeting: str
    notes: Mapping[str, str]
    elsewhere: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    summary: str | None = None
    shown: Mapping[str, str] = field(default_factory=dict)
    """The text that each field of the form opened with, by field. Anything saved since is kept."""
    times: EnteredTimes = NO_TIMES
    place: str | None = None
    """The venue, or None to keep it."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NotesAmended:
    meeting: str
    changed: int
    has_joined_notes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Correct:
    act: Act
    meeting: str
    words: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Corrected:
    meeting: str
    officer: str = ""
    """Who it went to, if not the secretaries."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerCorrection:
    """`taken` accepts the correction, and `words` is the reply. `notes` and `elsewhere` are as in `AmendNotes`."""

    act: Act
    meeting: str
    correction: str
    taken: bool
    words: str = ""
    notes: Mapping[str, str] = field(default_factory=dict)
    elsewhere: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    shown: Mapping[str, str] = field(default_factory=dict)
    """The text that each field of the form opened with, by field. Anything saved since is kept."""
    times: EnteredTimes = NO_TIMES
    needs_change: bool = False
    """Refuse to accept a request if nothing in the minutes has changed since it was made."""
    place: str | None = None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectionAnswered:
    meeting: str
    taken: bool
    has_joined_notes: bool = False


def amend_notes(
    tx: Transaction, command: AmendNotes, store_copies: StoreCopies | None = None
) -> NotesAmended | Refusal | FieldErrors:
    """Change the notes, times and venue of a meeting that has started. The log keeps each version.

    Once the draft has been sent, a change is an accepted correction: it is listed, and members get the new draft.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    permission = "item" if meeting.sitting.state is SittingState.SITTING else "minutes-noting"
    finding = unfit_at(tx, permission, meeting, command.act.person) or approved_already(meeting)
    is_sent = meeting.sitting.minutes is not MinutesState.NONE
    if finding is None and is_sent and command.summary is None:
        finding = not_met(meeting.terms, "minutes-sent-already", "meeting")
    if finding is not None:
        return refuse_at(tx, "minutes-noting", finding, meeting)
    notes, elsewhere, has_joined = _merge_with_saved(tx, command)
    errors = wrong_notes(notes, elsewhere) | check_times(meeting, command.times) | check_minuted_venue(command.place)
    summary = clean_text(command.summary or "", lines=True)
    if (error := check_words(summary, name="text", limit=WORDS_LIMIT, required=is_sent)) is not None:
        errors["summary"] = error
    if errors:
        return FieldErrors(errors=errors)
    changed = amended(tx, meeting, notes, elsewhere)
    count = len(changed) + amend_times(tx, meeting, command.times) + amend_venue(tx, meeting, command.place)
    if is_sent and count:
        request = _record_request(tx, meeting, summary)
        answer = _record_answer(tx, meeting, request, "", taken=True)
        if store_copies is not None:
            store_copies(tx, meeting.meeting.id)
        send_redraft(
            tx,
            meeting,
            next(correction for correction in tx.corrections(meeting.meeting.id) if correction.id == request),
            answer,
            changed,
        )
    return NotesAmended(meeting=meeting.meeting.id, changed=count, has_joined_notes=has_joined)


def _merge_with_saved(
    tx: Transaction, command: AmendNotes | AnswerCorrection
) -> tuple[dict[str, str], dict[str, dict[str, str]], bool]:
    """Return the form's notes and translations, with whatever has been saved since, and whether any were joined."""
    items = (item for item in tx.items(command.meeting) if not is_item_hidden(tx, item.id, command.act.person))
    saved = {item.id: item.note for item in items}
    joined: list[bool] = []

    def merge(name: str, typed: str, stored: str) -> str:
        if name not in command.shown:
            return typed
        merged = merge_notes(command.shown[name], typed, stored)
        joined.append(is_joined(merged, typed, stored))
        return merged

    notes = {item: merge(f"note.{item}", typed, saved.get(item, "")) for item, typed in command.notes.items()}
    elsewhere = {}
    for item, by_language in command.elsewhere.items():
        stored = elsewhere_of(saved.get(item, ""))
        elsewhere[item] = {
            language: merge(f"note-{language}.{item}", typed, stored.get(language, ""))
            for language, typed in by_language.items()
        }
    return notes, elsewhere, any(joined)


def wrong_notes(notes: Mapping[str, str], elsewhere: Mapping[str, Mapping[str, str]]) -> dict[str, Finding]:
    """Validate notes and return the errors by field: `note.<item>`, or `note-cy.<item>` for the Welsh text."""
    texts = {f"note.{item}": words for item, words in notes.items()}
    texts |= {
        f"note-{language}.{item}": words
        for item, by_language in elsewhere.items()
        for language, words in by_language.items()
    }
    checked = {name: check_notes(words) for name, words in texts.items()}
    return {name: error for name, error in checked.items() if error is not None}


def amended(
    tx: Transaction, house: MeetingFacts, notes: Mapping[str, str], elsewhere: Mapping[str, Mapping[str, str]]
) -> tuple[str, ...]:
    """Store and log the notes that have changed in any language, and return the IDs of their items."""
    changed = []
    for item in tx.items(house.meeting.id):
        if is_item_hidden(tx, item.id, tx.act.person):
            continue  # Their form did not show this note, so saving it would erase the note.
        if store_note(tx, item, notes.get(item.id, item.note), elsewhere.get(item.id)):
            changed.append(item.id)
    return tuple(changed)


def correct(tx: Transaction, command: Correct) -> Corrected | Refusal | FieldErrors:
    """Request a correction to the draft minutes. It goes to an officer, and is listed below the minutes."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "correction", meeting, command.act.person) or approved_already(meeting)
    if finding is not None:
        return refuse_at(tx, "correction", finding, meeting)
    words = clean_text(command.words, lines=True)
    if (error := check_words(words, name="text", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"words": error})

    if not (responders := _list_responders(tx, meeting)):
        return refuse_at(tx, "correction", Finding(code="correction-no-reader", met=False, reading="state"), meeting)

    request_id = _record_request(tx, meeting, words)
    for person in responders:
        tell_at(tx, "minutes-correction", meeting, person, request_id, correction=request_id)
    is_for_secretary = responders[0] in tx.officers(meeting.body.id, SECRETARIAT)
    return Corrected(meeting=meeting.meeting.id, officer="" if is_for_secretary else responders[0])


def answer_correction(
    tx: Transaction, command: AnswerCorrection, store_copies: StoreCopies | None = None, *, upload: str | None = None
) -> CorrectionAnswered | Refusal | FieldErrors:
    """Accept or reject a requested correction, update the notes, and notify the requester. It is answered once."""
    meeting = load_meeting(tx, command.meeting)
    corrections = {} if meeting is None else {entry.id: entry for entry in tx.corrections(meeting.meeting.id)}
    request = corrections.get(command.correction)
    if meeting is None or request is None or request.answers:
        return refuse_unknown("no-such-offer")
    finding = unfit_at(tx, "minutes-noting", meeting, command.act.person) or approved_already(meeting)
    if (finding := finding or _check_answerable(tx, meeting, request, corrections.values())) is not None:
        return refuse_at(tx, "minutes-noting", finding, meeting)
    words = clean_text(command.words, lines=True)
    notes, elsewhere, has_joined = _merge_with_saved(tx, command)
    errors = wrong_notes(notes, elsewhere) | check_times(meeting, command.times) if command.taken else {}
    errors |= check_minuted_venue(command.place) if command.taken else {}
    if (error := check_words(words, name="text", limit=WORDS_LIMIT, required=not command.taken)) is not None:
        errors["words"] = error
    if errors:
        return FieldErrors(errors=errors)

    changed = amended(tx, meeting, notes, elsewhere) if command.taken else ()
    is_changed = command.taken and (
        amend_times(tx, meeting, command.times) + amend_venue(tx, meeting, command.place) + len(changed)
    )
    if command.taken and command.needs_change and not is_changed and not _is_changed_since(tx, meeting, request):
        return FieldErrors(errors={"became": Finding(code="correction-not-made", met=False, reading="entry")})
    answer_id = _record_answer(tx, meeting, request.id, words, taken=command.taken)

    tell_at(tx, "minutes-corrected", meeting, request.person, answer_id, correction=request.id)
    if command.taken:
        if store_copies is not None and meeting.sitting.minutes is MinutesState.DRAFT:
            store_copies(tx, meeting.meeting.id)
        send_redraft(tx, meeting, request, answer_id, changed, upload=upload)
    for person in _list_responders(tx, meeting):
        retell_at(tx, "minutes-correction", meeting, person, request.id, correction=request.id)
    return CorrectionAnswered(
        meeting=meeting.meeting.id, taken=command.taken, has_joined_notes=has_joined and command.taken
    )


def _check_answerable(
    tx: Transaction, meeting: MeetingFacts, request: Correction, others: Iterable[Correction]
) -> Finding | None:
    if not _can_read_all(tx, meeting, tx.act.person):
        return not_met(meeting.terms, "item-hidden", "meeting")
    is_answered = any(entry.answers == request.id for entry in others)
    return not_met(meeting.terms, "correction-answered", "meeting") if is_answered else None


def _is_changed_since(tx: Transaction, meeting: MeetingFacts, request: Correction) -> bool:
    ident = meeting.meeting.id
    applied = (row.settled_at for row in tx.record_corrections(ident, CorrectionState.APPLIED))
    accepted = (row.at for row in tx.corrections(ident) if row.taken)
    return meeting.sitting.minutes is MinutesState.NONE or any(at and at >= request.at for at in (*applied, *accepted))


def list_as_accepted(
    tx: Transaction,
    meeting: MeetingFacts,
    reasons: Iterable[tuple[str, str]],
    store_copies: StoreCopies | None,
    *,
    applied: Iterable[str] = (),
    upload: str | None = None,
) -> None:
    """If the draft has been sent, list each (author, reason) below it as a correction, and send out the new draft.

    `applied` has the IDs of the corrections to the record that the reasons are for.
    """
    if meeting.sitting.minutes_sent_at is None:
        return
    for author, reason in dict.fromkeys(reasons):
        request = _record_request(tx, meeting, reason, author)
        answer = _record_answer(tx, meeting, request, "", taken=True)
    if store_copies is not None and meeting.sitting.minutes is MinutesState.DRAFT:
        store_copies(tx, meeting.meeting.id)
    asked = next(row for row in tx.corrections(meeting.meeting.id) if row.id == request)
    send_redraft(tx, meeting, asked, answer, (), applied=applied, upload=upload)


def _find_upload(tx: Transaction, meeting: MeetingFacts) -> str:
    stored = find_stored(tx, meeting.body.id, meeting.meeting.id)
    return stored.file.upload if stored is not None and stored.file is not None else ""


def _record_request(tx: Transaction, meeting: MeetingFacts, words: str, author: str = "") -> str:
    request = _keep(tx, meeting, words, author=author)
    tx.log(meeting.body.id, "slack:minutes:correction", {"meeting": meeting.meeting.id, "words": tx.text(words)})
    return request


def _record_answer(tx: Transaction, meeting: MeetingFacts, request: str, words: str, *, taken: bool) -> str:
    answer = _keep(tx, meeting, words, answers=request, taken=taken)
    data = {"meeting": meeting.meeting.id, "correction": request, "taken": taken}
    tx.log(meeting.body.id, "slack:minutes:correction-answered", {**data, "words": tx.text(words) if words else None})
    if taken:
        refresh_approval_requests(tx, meeting.meeting)
    return answer


def _keep(
    tx: Transaction,
    house: MeetingFacts,
    words: str,
    *,
    answers: str | None = None,
    taken: bool | None = None,
    author: str = "",
) -> str:
    correction_id = tx.new_id()
    tx.add(
        Correction(
            team=house.meeting.team,
            id=correction_id,
            meeting=house.meeting.id,
            person=author or tx.act.person,
            words=words,
            at=tx.now(),
            answers=answers,
            taken=taken,
        )
    )
    return correction_id


def _list_responders(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who answers requests for corrections: the secretaries, or else the first officer.

    A request may quote any item, so only someone who can read all of Part II is shown it.
    """

    def can_answer(person: str) -> bool:
        return unfit_at(tx, "minutes-noting", meeting, person) is None and _can_read_all(tx, meeting, person)

    secretaries = tuple(filter(can_answer, tx.officers(meeting.body.id, SECRETARIAT)))
    acting = secretaries or list_acting_chairs(tx, meeting.body, may=can_answer)
    return acting or tuple(filter(can_answer, members(meeting)))[:1]


def _can_read_all(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    ident = meeting.meeting.id
    decisions = [item.decision for item in tx.items(ident) if item.decision and item.kind is not ItemKind.MINUTES]
    return not is_any_hidden(tx, (ident, *decisions, *(row.decision for row in tx.tabled_at(ident))), person)


def send_redraft(
    tx: Transaction,
    house: MeetingFacts,
    asked: Correction,
    answer: str,
    items: Iterable[str],
    *,
    applied: Iterable[str] = (),
    upload: str | None = None,
) -> None:
    """Send the corrected draft after a correction is accepted. `items` lists the items whose notes changed.

    People who have the minutes as a file in Slack get a new file. Others who were sent a draft get a message, except
    the requester, who is notified separately. If the secretary's own file has not changed, it is not sent again,
    and all get the message.

    `upload` is the ID of the file that replaces the draft, "" if Quorate's own text does, or None if neither does.
    """
    if house.sitting.minutes is not MinutesState.DRAFT:
        return
    changed = {"correction": asked.id, "items": " ".join(items)}
    files = _list_issued_files(tx, house)
    uploaded = _find_upload(tx, house) if upload is None else upload
    is_same_file = upload is None and bool(uploaded) and tx.upload(uploaded) is not None
    told = changed | ({"corrections": names} if (names := " ".join(applied)) else {})
    told |= {"file": "same"} if is_same_file else {}
    original = (ORIGINAL,) if uploaded else ()
    note = () if upload and not list_in_doubt(tx, house.meeting.id) else ("pdf",)
    by_email = {person.id for person in tx.people(files).values() if person.kind is PersonKind.OUTSIDE}
    for person, issued in files.items():
        if is_same_file or person in by_email:
            tell_at(tx, REDRAFTED, house, person, answer, **told)
            continue
        forms = (*original, *(dict.fromkeys(file.form for file in issued if file.form != ORIGINAL) or note))
        tongue = _choose_languages(tx, person, {file.language for file in issued})
        wanted = Wanted(document="minutes", about=house.meeting.id, forms=forms, tongue=tongue, changed=changed)
        send_file(tx, house.body.id, person, wanted, once=answer)
    for person in list_recipients(tx, house):
        sent = tx.message(make_key("minutes-draft", name_draft(house), person)) is not None
        if sent and person not in files and person != asked.person:
            tell_at(tx, REDRAFTED, house, person, answer, **told)


def _list_issued_files(tx: Transaction, meeting: MeetingFacts) -> dict[str, list[Issued]]:
    """Return the files of these minutes that were issued, by person, for people who may still read them."""
    day = meeting.meeting.held_at.astimezone(ZoneInfo(meeting.terms.time_zone)).date().isoformat()
    by_person: dict[str, list[Issued]] = {}
    for file in tx.all(Issued, body=meeting.body.id, document="minutes", about=day):
        if file.person:
            by_person.setdefault(file.person, []).append(file)
    return {
        person: files for person, files in by_person.items() if can_see(Shown.MINUTES, roles_at(tx, meeting, person))
    }


def _choose_languages(tx: Transaction, person: str, languages: set[str]) -> Tongue:
    """Return whether the person has the minutes in their own language, the other language or both."""
    user = tx.person(person)
    own_language = user.language if user is not None else "en"
    if len(languages) > 1:
        return Tongue.BOTH
    return Tongue.MINE if own_language in languages else Tongue.OTHER


def find_minor_corrections(tx: Transaction, meeting: str) -> frozenset[str]:
    """Return the IDs of the accepted corrections that needed no second person and changed no interest."""
    corrections = tx.corrections(meeting)
    accepted = {answer.answers for answer in corrections if answer.taken}
    requests = [request for request in corrections if request.id in accepted]
    applied = tx.record_corrections(meeting, CorrectionState.APPLIED) if requests else ()
    listed = {_find_line(change, requests) for change in _list_major(applied)}
    return frozenset(request.id for request in requests if request.id not in listed)


def _list_major(applied: Sequence[RecordCorrection]) -> list[RecordCorrection]:
    """Return the changes to an interest, and those in a set that needed a second person."""
    major: list[RecordCorrection] = []
    unmatched = [row for row in applied if not row.is_slip]
    # Only the last change in a set has its preview, and one person settles the whole set.
    for last, preview in [(row, row.preview) for row in unmatched if row.preview is not None]:
        earlier = unmatched[: unmatched.index(last) + 1]
        together = [row for row in earlier if row.settled_by == last.settled_by and _is_settled_by_then(row, last)]
        unmatched = [row for row in unmatched if row not in together]
        authors = {row.author for row in together}
        needed_others = preview.needs_second_person or preview.lifting or set(preview.set_aside) - authors
        major += (row for row in together if needed_others or isinstance(row.change, InterestChange))
    return major


def _is_settled_by_then(change: RecordCorrection, last: RecordCorrection) -> bool:
    return (change.settled_at or change.at) <= (last.settled_at or last.at)


def _find_line(change: RecordCorrection, requests: Sequence[Correction]) -> str | None:
    """Return the ID of the line that was added to the draft, with this author and reason, when a change was applied."""
    later = (request for request in requests if request.at >= (change.settled_at or change.at))
    return next((row.id for row in later if (row.person, row.words) == (change.author, change.reason)), None)
