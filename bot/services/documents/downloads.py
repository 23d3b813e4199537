"""List the documents that a user can download, queue their delivery, and record each file that is issued.

The record has the file's content, which can be erased, and a hash that identifies it.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import Enum, auto

from bot.documents.model.kept import unpacked
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import APRIL
from bot.services.briefs.documents import (
    Document,
    DocumentBrief,
    DocumentQuery,
    build_paper_query,
    check_meeting_documents,
    document,
    has_part_two,
    list_body_documents,
)
from bot.services.briefs.editions import as_recorded
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.stored_minutes import ALTERED, FileQuery, list_results, read_file_data
from bot.services.checks.visibility import Shown, can_see
from bot.services.minutes.stored import list_in_doubt
from bot.services.participants.body_roles import body_asked
from bot.services.participants.body_roles import roles_in as roles_in_body
from bot.services.participants.cover import MEETING_LENGTH
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.viewers import drop_one_off_alternate_role
from bot.services.registers.financial_log import has_confidential_entries, list_log_years
from bot.services.registers.registers import can_read_any_confidential
from bot.services.registers.scope import Asked
from bot.services.shared_writes.files import FILE, ORIGINAL, Tongue, Wanted, send_file
from storage.database.failures import FrozenError
from storage.facts import Act, Body, MinutesState, OutboxMessage, SittingState
from storage.facts.issued import Issued
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction


class OwnMinutes(Enum):
    """What to send of minutes that are the secretary's own file."""

    BOTH = auto()
    """The file, if the reader may have it, and Quorate's note."""
    FILE = auto()
    """The file, or a refusal. The note comes too if the file alone could mislead."""
    NOTE = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class AskFile:
    """A request for a file. `query` identifies the document and `forms` lists the file formats."""

    act: Act
    query: DocumentQuery
    forms: tuple[str, ...]
    tongue: Tongue = Tongue.MINE
    minutes: OwnMinutes = OwnMinutes.BOTH
    with_papers: bool = False
    """With a pack, also send each paper that it does not contain."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FileAsked:
    """The result of requesting a file. `message` is the key of the outbox message that delivers it."""

    message: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageQuery:
    act: Act
    key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class FilesBarred:
    """A report that Slack refused a file upload. `why` is Slack's error code and `body` the file's committee."""

    act: Act
    body: str
    why: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """A document that a user can download.

    `about` is the ID of its meeting or decision, `held_at` the meeting's time and `ref` the decision's reference.
    """

    document: Document
    body: Body
    about: str = ""
    ref: str = ""
    held_at: datetime | None = None
    zone: str = ""
    has_part_two: bool = False
    """The meeting or log has confidential business that the person asking may read."""
    years: tuple[int, ...] = ()
    """The financial years that a log can cover, each as the calendar year in which it starts."""
    current_year: int = 0
    year_start_month: int = APRIL


@dataclass(frozen=True, slots=True, kw_only=True)
class OfferQuery:
    """A request to list the documents of the meeting or decision `about`, or else of the body in `channel`.

    `about` can also be `=` and a body's ID. With neither, it covers all of the user's bodies.
    """

    act: Act
    about: str = ""
    channel: str = ""
    chosen: str = ""
    """The meeting that is chosen on the form. Of past minutes, only this one is loaded to see if it has a Part II."""


def offered(tx: Transaction, query: OfferQuery) -> tuple[Offer, ...]:
    """List the documents that the user can download: of current meetings, of the whole body, then past minutes."""
    decision = tx.decision(query.about) if query.about else None
    if decision is not None and (body := tx.body(decision.body)) is not None:
        brief = document(tx, DocumentQuery(act=query.act, document=Document.NOTICE, about=decision.id))
        notice = Offer(document=Document.NOTICE, body=body, about=decision.id, ref=decision.ref)
        return (*(() if isinstance(brief, Refusal) else (notice,)), *_list_body_offers(tx, body, query))
    named = query.about.removeprefix("=") if query.about.startswith("=") else ""
    if query.about and not named:
        facts = load_meeting(tx, query.about, lock=False)
        return (
            (*_list_meeting_offers(tx, query.about, query), *_list_body_offers(tx, facts.body, query))
            if facts is not None
            else ()
        )
    channel_body = body_asked(tx, named, query.channel)
    offers: list[Offer] = []
    earlier: list[Offer] = []
    for body in (channel_body,) if channel_body is not None else _list_own_bodies(tx, query.act.person):
        ahead = [meeting.id for meeting in tx.meetings(body.id) if meeting.held_at >= tx.now()][:1]
        over = [meeting.id for meeting in tx.meetings(body.id) if meeting.held_at < tx.now()][-1:]
        offers += [offer for meeting in (*over, *ahead) for offer in _list_meeting_offers(tx, meeting, query)]
        offers += _list_body_offers(tx, body, query)
        earlier += _list_past_minutes(tx, body, query, skip={*over, *ahead})
    return (*offers, *sorted(earlier, key=lambda offer: offer.held_at or tx.now(), reverse=True))


def _list_own_bodies(tx: Transaction, person: str) -> list[Body]:
    """Include those to whose meeting the person is only invited."""
    since = tx.now() - MEETING_LENGTH
    return [
        body
        for body in tx.bodies()
        if roles_in_body(tx, body, person) or any(person in tx.guests(held.id) for held in tx.meetings(body.id, since))
    ]


def _list_past_minutes(tx: Transaction, body: Body, query: OfferQuery, skip: set[str]) -> list[Offer]:
    """Offer all the minutes that the reader can have, however many meetings have followed."""
    person, sittings = query.act.person, tx.sittings(body.id)
    roles = drop_one_off_alternate_role(tx, body.id, person, roles_in_body(tx, body, person))
    if not can_see(Shown.MINUTES, roles):
        return []
    readable = {sitting.meeting for sitting in sittings if sitting.minutes is not MinutesState.NONE}
    if can_see(Shown.NOTES, roles):
        readable |= {sitting.meeting for sitting in sittings if sitting.state is SittingState.CLOSED}
    return [
        Offer(
            document=Document.MINUTES,
            body=body,
            about=meeting.id,
            held_at=meeting.held_at,
            zone=meeting.zone,
            has_part_two=meeting.id == query.chosen and _has_part_two(tx, meeting.id, query),
        )
        for meeting in tx.meetings(body.id)
        if meeting.id in readable - skip and not meeting.earlier
    ]


def _has_part_two(tx: Transaction, meeting: str, query: OfferQuery) -> bool:
    return any(offer.has_part_two for offer in _list_meeting_offers(tx, meeting, query))


def _list_meeting_offers(tx: Transaction, meeting: str, query: OfferQuery) -> list[Offer]:
    """List a meeting's available documents. Minutes come first, because people usually want them."""
    found = check_meeting_documents(tx, query.act, meeting)
    if found is None:
        return []
    brief, obstacles = found
    held = brief.meeting
    return [
        Offer(
            document=kind,
            body=brief.body,
            about=meeting,
            held_at=held.held_at,
            zone=held.zone,
            has_part_two=has_part_two(kind, brief),
        )
        for kind in (Document.MINUTES, Document.NOTE, Document.AGENDA, Document.PACK)
        if obstacles[kind] is None
    ]


def _list_body_offers(tx: Transaction, body: Body, query: OfferQuery) -> list[Offer]:
    if not roles_in_body(tx, body, query.act.person):
        return []
    return [
        _offer_for_body(tx, kind, body, query.act.person)
        for kind in list_body_documents(tx, query.act, body)
        if kind is not Document.EARLIER or not tx.earlier_marks(body.id)
    ]


def _offer_for_body(tx: Transaction, kind: Document, body: Body, person: str) -> Offer:
    if kind is Document.LOG:
        return _offer_log(tx, body, person)
    has_part_two = kind is Document.DECISIONS and can_read_any_confidential(tx, body.id, person)
    return Offer(document=kind, body=body, has_part_two=has_part_two)


def _offer_log(tx: Transaction, body: Body, person: str) -> Offer:
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), reader=person)
    years, first = list_log_years(tx, asked), asked.year[0]
    return Offer(
        document=Document.LOG,
        body=body,
        years=years,
        current_year=first.year,
        year_start_month=first.month,
        has_part_two=has_confidential_entries(tx, asked),
    )


def ask_file(tx: Transaction, command: AskFile) -> FileAsked | Refusal:
    """Check that the user may have a document and queue it. The file is rendered when it is sent."""
    brief = document(tx, command.query)
    if isinstance(brief, Refusal):
        return brief
    if (file := brief.minutes_file) is not None and command.minutes is not OwnMinutes.NOTE:
        if read_file_data(tx, FileQuery(act=command.act, file=file)) is None:
            return Refusal(finding=Finding(code=ALTERED, met=False, reading="state"))
        has_note = command.minutes is OwnMinutes.BOTH or needs_note(tx, brief)
        command = replace(command, forms=(ORIGINAL, *command.forms) if has_note else (ORIGINAL,))
    elif command.minutes is OwnMinutes.FILE:
        return Refusal(finding=Finding(code="minutes-file-not-for-you", met=False, reading="state"))
    asked = FileAsked(message=owe_file(tx, replace(command, query=replace(command.query, body=brief.body.id))))
    for paper in brief.uploads if command.with_papers else ():
        if not paper.is_in_pack:
            query = replace(build_paper_query(command.act, command.query.about, paper), body=brief.body.id)
            owe_file(tx, AskFile(act=command.act, query=query, forms=(ORIGINAL,)))  # The pack has any note.
    return asked


def needs_note(tx: Transaction, brief: DocumentBrief) -> bool:
    """Return whether Quorate's note must go with the secretary's own file.

    It must if it has Part II, if any result is unconfirmed or disputed, or if the record has changed since the upload.
    """
    meeting, file = brief.about, brief.minutes_file
    if not isinstance(meeting, MeetingBrief) or file is None or file.upload is None or meeting.stored is None:
        return True
    redrafts = (*meeting.minuted.redrafted_at, *(update.at for update in meeting.minuted.updates))
    if brief.part_two or file.is_note_changed or any(at > file.upload.added_at for at in redrafts):
        return True
    results = list_results(as_recorded(meeting, meeting.stored.awaited).items)
    is_changed = any(results.get(decision, result) != result for decision, result in meeting.stored.results.items())
    return is_changed or meeting.sitting.needs_new_approval or bool(list_in_doubt(tx, meeting.meeting.id))


def owe_file(tx: Transaction, command: AskFile, about: str = "") -> str:
    """Queue a document of the body `command.query.body` for the acting user, and return the message key.

    `about` is a deduplication key, for a file that the user did not request.
    """
    query = command.query
    days = {name: str(getattr(query, name) or "") for name in ("on", "since", "until")}
    wanted = Wanted(
        document=query.document.value,
        about=query.about,
        days=days,
        forms=command.forms,
        tongue=command.tongue,
        part_two=query.part_two,
        part_one=query.part_one,
        is_for_editing=query.is_for_editing,
    )
    return send_file(tx, query.body, command.act.person, wanted, once=about)


def owed_file(body: str, data: Mapping[str, object], act: Act) -> DocumentQuery:
    """Rebuild the document query from the data of a queued file message, on behalf of its recipient."""

    def day(name: str) -> date | None:
        return date.fromisoformat(str(data[name])) if data.get(name) else None

    named, about = Document(str(data["document"])), str(data["about"])
    return DocumentQuery(
        act=act,
        document=named,
        body=body,
        about=about,
        on=day("on"),
        since=day("since"),
        until=day("until"),
        part_two=bool(data.get("part_two")),
        part_one=bool(data.get("part_one")),
        is_for_editing=bool(data.get("for_editing")),
    )


def message_asked(tx: Transaction, query: MessageQuery) -> OutboxMessage | None:
    """Return the outbox message with this key, if it delivers a file to the acting user."""
    message = tx.message(query.key)
    return message if message is not None and message.kind == FILE and message.to == query.act.person else None


def files_barred(tx: Transaction, command: FilesBarred) -> bool:
    """Tell each secretary, once per reason, that Slack refuses files. Return False if there is no secretary."""
    people = tx.officers(command.body, SECRETARIAT)
    body = tx.body(command.body)
    for person in people:
        data = {"body_name": body.name if body else "", "why": command.why}
        key = make_key("files-barred", command.why, person)
        tx.post("files-barred", body=command.body, to=person, key=key, data=data)
    return bool(people)


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueFile:
    """A file to record as issued.

    `about` is the date or reference of its subject, `tree` its packed content and `sha256` the hex digest of its bytes.
    `person` is the recipient, or "" on the command line. The audit event's source says how it was delivered.
    """

    act: Act
    body: str
    document: str
    about: str
    language: str
    form: str
    tree: str
    sha256: str
    person: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueFiles:
    """Files that are logged together or not at all, such as the pages of a site."""

    act: Act
    files: tuple[IssueFile, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FileIssued:
    """The result of recording a file. `version` numbers the document's distinct contents in this language."""

    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class IssuedQuery:
    """A request for the issued versions of a document. The fields are as in `IssueFile`."""

    act: Act
    body: str
    document: str
    about: str
    language: str


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepWith:
    """Data to store on a file's outbox message for the next delivery attempt."""

    act: Act
    message: OutboxMessage
    data: Mapping[str, object]


@dataclass(frozen=True, slots=True, kw_only=True)
class HoldQuery:
    act: Act
    body: str


def require_no_hold(tx: Transaction, query: HoldQuery) -> None:
    """Raise FrozenError if the body is on hold after a restore, which may have undone erasures or withholding.

    Logging a file raises it too, but an email is logged after it is sent, and a repeated file may not be logged again.
    """
    if (since := tx.frozen_since(query.body)) is not None:
        raise FrozenError(since, query.body)


def issued_before(tx: Transaction, query: IssuedQuery) -> tuple[str, ...]:
    """Return the packed content of each distinct issued version, latest first, skipping any that was erased."""
    files = (
        file
        for file in reversed(tx.all(Issued, body=query.body, document=query.document, about=query.about))
        if file.language == query.language
    )
    texts = (tx.text_of(tree) for tree in dict.fromkeys(file.tree for file in files))
    return tuple(text for text in texts if text is not None)


def was_issued(tx: Transaction, query: IssueFile) -> bool:
    """Return whether exactly this file has been logged before."""
    return any(
        file.sha256 == query.sha256
        for file in tx.all(Issued, body=query.body, document=query.document, about=query.about)
    )


def keep_with(tx: Transaction, command: KeepWith) -> bool:
    """Store data on an outbox message for the next attempt. Return whether this process may still send it."""
    return tx.keep_with(command.message, command.data)


def issue_file(tx: Transaction, command: IssueFile) -> FileIssued:
    """Record an issued file and add an audit event. Content that was issued before is stored only once."""
    before = [
        file
        for file in tx.all(Issued, body=command.body, document=command.document, about=command.about)
        if file.language == command.language
    ]
    trees = {file.tree: file.version for file in before}
    known = next((tree for tree in reversed(trees) if _is_same_tree(tx.text_of(tree), command.tree)), "")
    tree = known or tx.text(command.tree)
    version = trees[known] if known else 1 + max(trees.values(), default=0)
    facts = {name: getattr(command, name) for name in ("document", "about", "language", "form", "sha256", "person")}

    tx.add(Issued(team=tx.team, id=tx.new_id(), body=command.body, version=version, tree=tree, at=tx.now(), **facts))
    source = command.act.via if command.act.via in ("terminal", "site", "mail") else "slack"
    tx.log(command.body, f"{source}:paper:issued", {**facts, "version": version, "tree": tree})
    return FileIssued(version=version)


def issue_files(tx: Transaction, command: IssueFiles) -> None:
    for file in command.files:
        issue_file(tx, file)


def _is_same_tree(stored: str | None, tree: str) -> bool:
    """Compare two packed trees by content, because the same content can be packed differently."""
    return stored is not None and (stored == tree or unpacked(stored) == unpacked(tree))
