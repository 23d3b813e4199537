"""Load the data for a requested document or its covering email, and check that the reader may have it."""

from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.papers import GONE
from bot.services.briefs.editions import NoticeBrief, last_closed, notice, told_outside
from bot.services.briefs.meeting import MeetingBrief, meeting_brief, told_to, with_stored_minutes
from bot.services.briefs.papers import (
    Enclosure,
    ItemPaper,
    ReportBrief,
    VotePapersQuery,
    add_open_actions,
    find_minutes_file,
    list_enclosures,
    list_uploads,
    may_read,
    meeting_uploads,
    read_vote_papers,
    report,
)
from bot.services.briefs.stored_minutes import FileBrief, FileQuery, read_file_data
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.checks.visibility import Readers, Shown
from bot.services.minutes.copies import copying_of
from bot.services.minutes.minutes import APPROVED_ALREADY
from bot.services.participants.batch_reads import read_bodies
from bot.services.participants.body_roles import bodies_for, body_asked, roles_in
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.parents import above
from bot.services.participants.viewers import drop_one_off_alternate_role, find_visible_decision, get_viewer_roles
from bot.services.registers.evidence import EvidenceBrief, evidence
from bot.services.registers.financial_log import FinancialLog, financial_log
from bot.services.registers.registers import Register, Registers, registers
from bot.services.registers.scope import Asked
from bot.services.results.checkpoints import latest_checkpoint
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, Body, Checkpoint, DecisionState, MinutesState, Sitting, SittingState
from storage.transaction import Transaction


class Document(StrEnum):
    """The types of document that can be exported as files."""

    AGENDA = "agenda"
    PACK = "pack"
    MINUTES = "minutes"
    NOTE = "note"
    NOTICE = "notice"
    """The notice of one decision."""
    REPORT = "report"
    """A report to the parent committee: a sent report, or a draft of the next."""
    LOG = "log"
    """The financial log for the year that contains the first requested day, or else the current year."""
    REGISTERS = "registers"
    DECISIONS = "decisions"
    INTERESTS = "interests"
    ATTENDANCE = "attendance"
    ACTING = "acting"
    """The register of deputies and proxies."""
    TO_RATIFY = "to-ratify"
    TERMS = "terms"
    EVIDENCE = "evidence"
    """The export of the whole record for an auditor."""
    EARLIER = "earlier"
    """The empty workbook for importing a body's records from before it used Quorate."""
    PAPER = "paper"
    """An uploaded paper. Its `about` is the IDs of the meeting, the item and the paper, separated by spaces.

    For a vote or a proposal, it is that ID and the paper's.
    """


OF_A_MEETING = frozenset({Document.AGENDA, Document.PACK, Document.MINUTES, Document.NOTE})
WITH_PART_ONE = frozenset({Document.DECISIONS, Document.LOG})
OF_REGISTERS = (Document.REGISTERS, *(Document(register.value) for register in Register))
"""The workbook of all registers, and each register on its own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentQuery:
    """A request for a document.

    `body` is a key or ID, and defaults to the body in `channel`. `about` is a meeting ID or a decision reference as
    typed, and `on` finds a meeting by date instead. `since` and `until` limit a register's entries. `owed` skips the
    check of the user's roles, for queued messages and the command line.
    """

    act: Act
    document: Document
    body: str = ""
    channel: str = ""
    about: str = ""
    on: date | None = None
    since: date | None = None
    until: date | None = None
    readers: Readers = Readers.MEMBERS
    owed: bool = False
    part_two: bool = False
    """For a meeting's document, whether to include the confidential items that the reader may read."""
    part_one: bool = False
    """For a log in `WITH_PART_ONE`, whether to leave out all confidential business, so that it can be forwarded."""
    is_for_editing: bool = False
    """For minutes, whether to give Part I with nothing that can go out of date, to be edited and uploaded."""


type About = MeetingBrief | NoticeBrief | ReportBrief | FinancialLog | Registers | EvidenceBrief | Asked


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentBrief:
    """The data for a document. `day` is the date or reference that appears in the file's name."""

    document: Document
    body: Body
    day: str
    about: About
    readers: Readers
    checked: Checkpoint | None = None
    """The latest checkpoint of the body's audit log. Its verification code ties the document to the log."""
    part_two: bool = False
    """Whether the document includes confidential items. It doesn't if the reader may read none of them."""
    part_one: bool = False
    """Whether it is the version of a log that has no confidential business."""
    is_for_editing: bool = False
    enclosures: tuple[Enclosure, ...] = ()
    """The documents that a pack contains."""
    uploads: tuple[ItemPaper, ...] = ()
    """The uploaded papers that an agenda or pack lists, or the one that was requested."""

    @property
    def currency(self) -> str:
        about = self.about
        return (about if isinstance(about, MeetingBrief | Asked) else about.asked).terms.currency

    @property
    def is_confidential(self) -> bool:
        """Whether the document has confidential words, which no message or title in Slack may repeat."""
        if isinstance(self.about, FinancialLog | Registers | NoticeBrief | EvidenceBrief):
            return self.about.is_confidential
        if self.document is Document.PAPER:
            return not all(paper.is_open for paper in self.uploads)
        return self.part_two or (self.minutes_file is not None and self.minutes_file.is_suspended)

    @property
    def minutes_file(self) -> FileBrief | None:
        """The secretary's own file, if the document is its note and the reader may have the file too."""
        file = self.about.file if self.document is Document.MINUTES and isinstance(self.about, MeetingBrief) else None
        return file if file is not None and file.upload is not None else None


def document(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """Return the data from which a document is rendered, or a refusal if the reader cannot have it."""
    brief = _load_document(tx, query)
    return brief if isinstance(brief, Refusal) else replace(brief, checked=latest_checkpoint(tx, brief.body.id))


def _load_document(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    if query.document is Document.NOTICE:
        return _load_notice(tx, query)
    if query.document is Document.PAPER:
        return _load_vote_upload(tx, query) if len(query.about.split()) == 2 else _load_upload(tx, query)  # noqa: PLR2004
    return _load_for_meeting(tx, query) if query.document in OF_A_MEETING else _load_for_body(tx, query)


def _load_upload(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    meeting, *wanted = query.about.split() or [""]
    found = meeting_uploads(tx, MeetingQuery(act=query.act, meeting=meeting, reader=query.act.person))
    if found is None or not query.act.person:
        return GONE
    brief = found[0]
    papers = tuple(paper for paper in found[1] if [paper.item, paper.upload.id] == wanted and not paper.minutes_of)
    day = _format_day(brief)
    result = DocumentBrief(document=query.document, body=brief.body, day=day, about=brief, readers=query.readers)
    return replace(result, uploads=papers) if papers else GONE


def _load_vote_upload(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    subject, wanted = query.about.split()
    vote = read_vote_papers(tx, VotePapersQuery(act=query.act, subject=subject))
    papers = tuple(paper for paper in vote.papers if paper.upload.id == wanted) if vote else ()
    if vote is None or not papers:
        return GONE
    asked = _build_context(tx, query, vote.body)
    day = vote.ref.removeprefix(f"{vote.body.key}-") or asked.today.isoformat()
    return DocumentBrief(
        document=query.document, body=vote.body, day=day, about=asked, readers=query.readers, uploads=papers
    )


def _load_for_body(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """Load a document about a whole body: a report, financial log, register, export or import workbook."""
    body = _find_body(tx, query) or next(iter(bodies_for(tx, query.act.person)), None)
    if body is None:
        return refuse_unknown("no-such-body")
    if query.document is not Document.EVIDENCE:  # A batch keeps what it reads, and an export reads everything.
        read_bodies(tx, [body])
    asked = _build_context(tx, query, body)
    if not _can_have(tx, query, asked):
        return Refusal(finding=_make_finding(code="file-not-for-you"))
    if not (query.part_one and query.document in WITH_PART_ONE):
        return _load_allowed(tx, query, asked)
    brief = _load_allowed(tx, query, replace(asked, reader=""))
    return brief if isinstance(brief, Refusal) else replace(brief, part_one=True)


def _load_allowed(tx: Transaction, query: DocumentQuery, asked: Asked) -> DocumentBrief | Refusal:
    body = asked.body
    about: FinancialLog | ReportBrief | Registers | EvidenceBrief | Asked | None
    if query.document is Document.REPORT:
        if above(tx, body) is None:
            return Refusal(finding=not_met(asked.terms, "no-parent", "membership"))
        about = report(tx, asked, query.about)
        day = about.asked.last.isoformat() if about is not None else ""
    elif query.document is Document.LOG:
        about = financial_log(tx, asked)
        first, last = asked.year
        day = str(first.year) if first.year == last.year else f"{first.year}-{last:%y}"
    elif query.document is Document.EVIDENCE:
        export, day = evidence(tx, asked), asked.today.isoformat()
        if isinstance(export, Finding):
            return Refusal(finding=export)
        about = export
    elif query.document is Document.EARLIER:
        about, day = asked, ""
    else:
        whole = query.document is Document.REGISTERS
        which = frozenset(Register) if whole else frozenset({Register(query.document)})
        about, day = registers(tx, asked, which), asked.last.isoformat()
    if about is None or (isinstance(about, Registers) and about.nothing):
        return Refusal(finding=_make_finding(code="file-not-for-you"))
    return DocumentBrief(document=query.document, body=body, day=day, about=about, readers=query.readers)


def list_body_documents(tx: Transaction, act: Act, body: Body) -> list[Document]:
    """List the documents about a whole body that the acting user may have, without loading them."""
    query = DocumentQuery(act=act, document=Document.LOG)
    asked = _build_context(tx, query, body)
    kinds = (Document.LOG, *OF_REGISTERS, Document.REPORT, Document.EVIDENCE, Document.EARLIER)
    return [kind for kind in kinds if _can_have(tx, replace(query, document=kind), asked)]


def _can_have(tx: Transaction, query: DocumentQuery, asked: Asked) -> bool:
    if query.owed:
        return True
    match query.document:
        case Document.REPORT:
            return may_read(tx, asked.body, query.about, query.act.person)
        case Document.LOG:
            return asked.sees(Shown.BUDGETS)
        case Document.EVIDENCE:
            return not asked.reader or asked.sees(Shown.EVIDENCE)
        case Document.EARLIER:
            return check_role("earlier", asked.roles, asked.terms) is None
        case _:
            return bool(asked.roles)


def _load_notice(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """Load the notice of the named decision, or else of the last decision that was closed."""
    home = _find_body(tx, query) or next(iter(() if query.body else bodies_for(tx, query.act.person)), None)
    about = query.about or (last_closed(tx, home.id) if home is not None else "")
    decision = (
        find_visible_decision(tx, about, "" if query.owed else query.act.person, query.channel) if about else None
    )
    body = tx.body(decision.body) if decision is not None else None
    elsewhere = bool(query.body) and home is not None and body is not None and body.id != home.id
    if decision is None or body is None or elsewhere:
        return refuse_unknown(
            "no-such-reference" if query.about else "no-such-decision", typed=query.about, near="none"
        )
    if decision.state is DecisionState.OPEN:
        closes = decision.closes_at.isoformat() if decision.closes_at is not None else ""
        facts = {"ref": decision.ref, "closes_at": closes}
        return Refusal(finding=Finding(code="decision-still-open", met=False, facts=facts, reading="state"))
    brief = notice(tx, _build_context(tx, query, body), decision)
    day = decision.ref.removeprefix(f"{body.key}-")
    return DocumentBrief(document=query.document, body=body, day=day, about=brief, readers=query.readers)


def _build_context(tx: Transaction, query: DocumentQuery, body: Body) -> Asked:
    """Build the context for reading a body's records. Only a member's own copy includes confidential business."""
    person, roles = query.act.person, frozenset[Role]()
    if person and not query.owed:
        roles = drop_one_off_alternate_role(tx, body.id, person, roles_in(tx, body, person)) | get_viewer_roles(
            tx, body.id, person, query.channel
        )
    return Asked(
        body=body,
        terms=tx.terms(body.terms),
        now=tx.now(),
        reader=person if query.readers is Readers.MEMBERS and not query.owed else "",
        roles=roles,
        readers=query.readers,
        since=query.since,
        until=query.until,
    )


def _load_for_meeting(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    meeting = query.about or _choose_meeting(tx, query)
    person = None if query.owed else query.act.person
    found = check_meeting_documents(tx, query.act, meeting, owed=query.owed) if meeting else None
    if found is None:
        return refuse_unknown("no-such-meeting-here")
    brief, obstacles = found
    if finding := obstacles[query.document]:
        return Refusal(finding=finding)
    if query.is_for_editing:
        return _load_for_editing(tx, brief)
    if query.readers is not Readers.MEMBERS:
        if query.readers is Readers.PUBLIC and brief.sitting.minutes is not MinutesState.APPROVED:
            return Refusal(finding=_make_finding(code="file-not-for-you"))
        brief = told_outside(tx, _build_context(tx, query, brief.body), brief)
    elif not query.part_two:
        brief = told_to(tx, brief, "")
    part_two = query.part_two and has_part_two(query.document, brief)
    if query.document is Document.MINUTES:
        reader = person if person and query.part_two and query.readers is Readers.MEMBERS else ""
        brief = with_stored_minutes(tx, brief, reader, query.readers)
        if brief.stored is not None and brief.stored.problem:
            return Refusal(finding=_make_finding(code=brief.stored.problem))
        part_two = part_two if brief.stored is None else brief.stored.part_two
    elif query.document in (Document.AGENDA, Document.PACK) and query.readers is Readers.MEMBERS:
        brief = add_open_actions(tx, brief, (person or "") if query.part_two else "")
    enclosures = _find_enclosures(tx, query, brief)
    return DocumentBrief(
        document=query.document,
        body=brief.body,
        day=_format_day(brief),
        about=brief,
        readers=query.readers,
        part_two=part_two,
        enclosures=enclosures,
        uploads=(*_find_enclosed_files(tx, query, enclosures), *_find_uploads(tx, query, brief)),
    )


def _format_day(brief: MeetingBrief) -> str:
    return brief.meeting.held_at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()


def _load_for_editing(tx: Transaction, brief: MeetingBrief) -> DocumentBrief | Refusal:
    if Shown.NOTES not in brief.shown:
        return Refusal(finding=_make_finding(code="file-not-for-you"))
    if brief.sitting.has_approved_minutes:
        return Refusal(finding=APPROVED_ALREADY)
    about = replace(told_to(tx, brief, ""), stored=None, file=None)
    return DocumentBrief(
        document=Document.MINUTES,
        body=brief.body,
        day=_format_day(brief),
        about=about,
        readers=Readers.MEMBERS,
        is_for_editing=True,
    )


def build_paper_query(act: Act, meeting: str, paper: ItemPaper) -> DocumentQuery:
    """Ask for one of a meeting's papers. A file of minutes stays a document of the meeting that it records."""
    if paper.minutes_of:
        return DocumentQuery(act=act, document=Document.MINUTES, about=paper.minutes_of)
    return DocumentQuery(act=act, document=Document.PAPER, about=f"{meeting} {paper.item} {paper.upload.id}")


def has_part_two(document: Document, brief: MeetingBrief) -> bool:
    """Return whether the reader's fullest copy of one of a meeting's documents has a Part II."""
    return brief.has_part_two_minutes if document is Document.MINUTES else brief.has_part_two


def _find_uploads(tx: Transaction, query: DocumentQuery, brief: MeetingBrief) -> tuple[ItemPaper, ...]:
    """Return the papers for a member's agenda or pack. A confidential one appears only in Part II."""
    if query.document not in (Document.AGENDA, Document.PACK) or query.readers is not Readers.MEMBERS:
        return ()
    person = query.act.person if query.part_two and not query.owed else ""
    part_two = {entry.item.id for _, entry in brief.part_two if person}
    listed = {entry.item.id for _, entry in brief.agenda}
    papers = list_uploads(tx, brief, person)
    return tuple(paper for paper in papers if paper.item in (listed if paper.is_open else part_two))


def _find_enclosed_files(tx: Transaction, query: DocumentQuery, enclosures: tuple[Enclosure, ...]) -> list[ItemPaper]:
    """Return the secretary's own files of the enclosed minutes. Only a PDF can join the pack."""
    papers: dict[str, ItemPaper] = {}
    for enclosure in enclosures:
        minutes = enclosure.document
        if isinstance(minutes, MeetingBrief) and minutes.file and (paper := find_minutes_file(enclosure.item, minutes)):
            is_intact = not paper.is_in_pack or read_file_data(tx, FileQuery(act=query.act, file=minutes.file))
            papers |= {paper.upload.id: paper} if is_intact and paper.upload.id not in papers else {}
    return list(papers.values())


def _find_enclosures(tx: Transaction, query: DocumentQuery, brief: MeetingBrief) -> tuple[Enclosure, ...]:
    """Return a pack's reports, and Part I of the earlier minutes as this reader would download it."""

    def read_minutes(meeting: str) -> MeetingBrief | None:
        minutes = _load_for_meeting(tx, replace(query, document=Document.MINUTES, about=meeting, part_two=False))
        return minutes.about if isinstance(minutes, DocumentBrief) and isinstance(minutes.about, MeetingBrief) else None

    has_enclosures = query.document is Document.PACK and query.readers is Readers.MEMBERS
    return list_enclosures(tx, brief, read_minutes) if has_enclosures else ()


def check_meeting_documents(
    tx: Transaction, act: Act, meeting: str, *, owed: bool = False
) -> tuple[MeetingBrief, dict[Document, Finding | None]] | None:
    """Return a meeting, with why the user can't have each of its documents, or None if they may not know of it.

    Being in the channel doesn't count, because a file is requested in a form and rendered when it is delivered.
    """
    brief = meeting_brief(tx, MeetingQuery(act=act, meeting=meeting, reader=None if owed else act.person, owed=owed))
    if brief is None or brief.meeting.earlier:  # Only its date is known, so any document would be invented.
        return None
    return (brief, {kind: _find_obstacle(kind, brief) for kind in OF_A_MEETING})


def _find_obstacle(document: Document, brief: MeetingBrief) -> Finding | None:
    """Return why a meeting's document is not available to this reader, or None if it is."""
    if document in (Document.AGENDA, Document.PACK):
        return None if Shown.AGENDA in brief.shown else _make_finding(code="file-not-for-you")
    if brief.sitting.state is not SittingState.CLOSED:
        return _make_finding(code="file-not-closed")
    first = document is Document.MINUTES and brief.sitting.minutes is MinutesState.NONE
    return None if (Shown.NOTES if first else Shown.MINUTES) in brief.shown else _make_finding(code="file-not-for-you")


def _make_finding(code: str) -> Finding:
    return Finding(code=code, met=False, reading="state")


def _find_body(tx: Transaction, query: DocumentQuery) -> Body | None:
    return tx.body_by_key(query.body) or body_asked(tx, query.body, query.channel)


def _choose_meeting(tx: Transaction, query: DocumentQuery) -> str:
    """Choose a meeting when none is named: by date, or the next for an agenda and the last closed for minutes."""
    body = _find_body(tx, query)
    meetings = tx.meetings(body.id) if body is not None else ()
    if query.on is not None and body is not None:
        zone = ZoneInfo(tx.terms(body.terms).time_zone)
        meetings = tuple(meeting for meeting in meetings if meeting.held_at.astimezone(zone).date() == query.on)
        return meetings[0].id if meetings else ""
    if query.document in (Document.AGENDA, Document.PACK):
        ahead = (meeting for meeting in meetings if meeting.held_at >= tx.now())
        return next((meeting.id for meeting in ahead), meetings[-1].id if meetings else "")
    for meeting in reversed(meetings):
        sitting = tx.sitting(meeting.id)
        if sitting is not None and sitting.state is SittingState.CLOSED:
            return meeting.id
    return ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterQuery:
    act: Act
    meeting: str
    contact: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterBrief:
    """A covering email. The recipient gets it because they hold `office`, as `clause` requires.

    It encloses the minutes if they are `approved`, and otherwise the note of decisions.
    """

    name: str
    email: str
    office: str
    clause: str
    held_at: datetime
    zone: str
    approved: bool
    enclosed: DocumentBrief

    @property
    def has_own_minutes(self) -> bool:
        """Whether the approved minutes are the secretary's own file, so that `enclosed` is its note."""
        return self.approved and isinstance(self.enclosed.about, MeetingBrief) and self.enclosed.about.file is not None


def build_copy_query(act: Act, sitting: Sitting) -> DocumentQuery:
    """Ask for what outsiders get of a meeting, by email or by hand: the note of decisions, or the approved minutes.

    What was said in discussion leaves the committee only once the minutes are approved.
    """
    kind = Document.MINUTES if sitting.has_approved_text else Document.NOTE
    return DocumentQuery(act=act, document=kind, about=sitting.meeting, readers=Readers.OUTSIDE, owed=True)


def letter_owed(tx: Transaction, query: LetterQuery) -> LetterBrief | None:
    """Return the email to send to a contact now, or None if they have a copy or no longer need one."""
    facts = load_meeting(tx, query.meeting, lock=False)
    copying = copying_of(tx, facts) if facts is not None else None
    contact = next((contact for contact in copying.missing if contact.key == query.contact), None) if copying else None
    if facts is None or copying is None or contact is None:
        return None
    approved = facts.sitting.has_approved_text
    enclosed = document(tx, build_copy_query(query.act, facts.sitting))
    if isinstance(enclosed, Refusal):
        return None
    return LetterBrief(
        name=contact.name, email=contact.email, office=copying.office, clause=copying.clause,
        held_at=facts.meeting.held_at, zone=facts.meeting.zone, approved=approved, enclosed=enclosed,
    )  # fmt: skip
