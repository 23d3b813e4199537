"""A document that somebody asks for as a file: what it is about, and whether they may have it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum
from typing import TYPE_CHECKING, TypeAlias
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.looking import drop_one_off_alternate_role, find_visible_decision, get_viewer_roles
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.common.visibility import Readers, Shown
from bot.services.people.in_body import bodies_for, body_asked, roles_in
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.parents import above
from bot.services.read_models.agenda_papers import Enclosure, add_open_actions, list_enclosures
from bot.services.read_models.meeting import MeetingBrief, meeting_brief, told_to, with_stored_minutes
from bot.services.read_models.outside import NoticeBrief, last_closed, notice, told_outside
from bot.services.read_models.report import ReportBrief, may_read, report
from bot.services.record.checkpoints import latest_checkpoint
from bot.services.registers.asked import Asked
from bot.services.registers.evidence import EvidenceBrief, evidence
from bot.services.registers.financial_log import FinancialLog, financial_log
from bot.services.registers.registers import Register, Registers, registers
from storage.facts import Act, DecisionState, MinutesState, SittingState

if TYPE_CHECKING:
    from datetime import date

    from storage.facts import Body, Checkpoint
    from storage.transaction import Transaction


class Document(StrEnum):
    """What can leave the program as a file."""

    AGENDA = "agenda"
    PACK = "pack"
    MINUTES = "minutes"
    NOTE = "note"
    NOTICE = "notice"
    """Of one decision."""
    REPORT = "report"
    """To the body above: one that was sent, or a draft of the next."""
    LOG = "log"
    """The financial log of a year: the one in which the first day asked for lies, or this one."""
    REGISTERS = "registers"
    DECISIONS = "decisions"
    INTERESTS = "interests"
    ATTENDANCE = "attendance"
    ACTING = "acting"
    """Who may act or vote for whom."""
    TO_RATIFY = "to-ratify"
    TERMS = "terms"
    EVIDENCE = "evidence"
    """Of the whole record, for an auditor."""
    EARLIER = "earlier"
    """The empty workbook for what a body had before it had Quorate."""


OF_A_MEETING = frozenset({Document.AGENDA, Document.PACK, Document.MINUTES, Document.NOTE})
OF_REGISTERS = (Document.REGISTERS, *(Document(one.value) for one in Register))
"""All registers in one book, and each of them alone."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentQuery:
    """`body`: its key or id, or else the body that meets in `channel`; `about`: a meeting, or a decision as typed.

    `on`: the day of the meeting, where `about` does not name it.
    `since`, `until`: of registers, the days between which their entries lie. `owed`: for a message that is owed to its
    reader, or for the command line, whatever whoever asks is to the body.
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
    """Of a meeting's document: include the confidential items that the reader may read."""


About: TypeAlias = MeetingBrief | NoticeBrief | ReportBrief | FinancialLog | Registers | EvidenceBrief | Asked


@dataclass(frozen=True, slots=True, kw_only=True)
class DocumentBrief:
    """`key`: of the body it is about, for the file's name; `day`: the day, or the reference, that the name has."""

    document: Document
    body: Body
    day: str
    about: About
    readers: Readers
    checked: Checkpoint | None = None
    """The newest checkpoint of the body's record: by its words the document can be held against it."""
    part_two: bool = False
    """Whether the document includes confidential items. It doesn't if the reader may read none of them."""
    enclosures: tuple[Enclosure, ...] = ()
    """The documents that a pack contains."""


def document(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """What the document is drawn from, or why this reader cannot have it."""
    found = _found(tx, query)
    return found if isinstance(found, Refusal) else replace(found, checked=latest_checkpoint(tx, found.body.id))


def _found(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    if query.document is Document.NOTICE:
        return _of_decision(tx, query)
    return _of_meeting(tx, query) if query.document in OF_A_MEETING else _of_body(tx, query)


def _of_body(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """What is asked for as tables."""
    body = _body(tx, query) or next(iter(bodies_for(tx, query.act.person)), None)
    if body is None:
        return refuse_unknown("no-such-body")
    asked = _asked(tx, query, body)
    about: FinancialLog | ReportBrief | Registers | EvidenceBrief | Asked | None
    if query.document is Document.REPORT:
        allowed = query.owed or may_read(tx, body, query.about, query.act.person)
        if allowed and above(tx, body) is None:
            return Refusal(finding=not_met(asked.terms, "no-parent", "membership"))
        about = report(tx, asked, query.about) if allowed else None
        day = about.asked.last.isoformat() if about is not None else ""
    elif query.document is Document.LOG:
        about = financial_log(tx, asked) if query.owed or asked.sees(Shown.BUDGETS) else None
        day = f"{asked.year[0].year}-{asked.year[1]:%y}"
    elif query.document is Document.EVIDENCE:
        given, day = evidence(tx, asked), asked.today.isoformat()
        if isinstance(given, Finding):
            return Refusal(finding=given)
        about = given
    elif query.document is Document.EARLIER:
        about, day = asked if query.owed or check_role("earlier", asked.roles, asked.terms) is None else None, ""
    else:
        whole = query.document is Document.REGISTERS
        which = frozenset(Register) if whole else frozenset({Register(query.document)})
        about, day = registers(tx, asked, which) if query.owed or asked.roles else None, asked.last.isoformat()
    if about is None or (isinstance(about, Registers) and about.nothing):
        return Refusal(finding=_no(code="file-not-for-you"))
    return DocumentBrief(document=query.document, body=body, day=day, about=about, readers=query.readers)


def _of_decision(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    """The notice of a decision; where none is named, of the last one that was closed."""
    here = _body(tx, query) or next(iter(() if query.body else bodies_for(tx, query.act.person)), None)
    about = query.about or (last_closed(tx, here.id) if here is not None else "")
    decision = (
        find_visible_decision(tx, about, "" if query.owed else query.act.person, query.channel) if about else None
    )
    body = tx.body(decision.body) if decision is not None else None
    elsewhere = bool(query.body) and here is not None and body is not None and body.id != here.id
    if decision is None or body is None or elsewhere:
        return refuse_unknown(
            "no-such-reference" if query.about else "no-such-decision", typed=query.about, near="none"
        )
    if decision.state is DecisionState.OPEN:
        closes = decision.closes_at.isoformat() if decision.closes_at is not None else ""
        facts = {"ref": decision.ref, "closes_at": closes}
        return Refusal(finding=Finding(code="decision-still-open", met=False, facts=facts, reading="state"))
    told = notice(tx, _asked(tx, query, body), decision)
    day = decision.ref.removeprefix(f"{body.key}-")
    return DocumentBrief(document=query.document, body=body, day=day, about=told, readers=query.readers)


def _asked(tx: Transaction, query: DocumentQuery, body: Body) -> Asked:
    """What is confidential stands in it for nobody but whoever reads it themselves."""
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


def _of_meeting(tx: Transaction, query: DocumentQuery) -> DocumentBrief | Refusal:
    meeting = query.about or _meant(tx, query)
    person = None if query.owed else query.act.person
    asked = MeetingQuery(act=query.act, meeting=meeting, reader=person, channel=query.channel, owed=query.owed)
    brief = meeting_brief(tx, asked) if meeting else None
    if brief is None:
        return refuse_unknown("no-such-meeting-here")
    if finding := unready(query.document, brief):
        return Refusal(finding=finding)
    if query.readers is not Readers.MEMBERS:
        if query.readers is Readers.PUBLIC and brief.sitting.minutes is not MinutesState.APPROVED:
            return Refusal(finding=_no(code="file-not-for-you"))
        brief = told_outside(tx, _asked(tx, query, brief.body), brief)
    elif not query.part_two:
        brief = told_to(tx, brief, "")
    day = brief.meeting.held_at.astimezone(ZoneInfo(brief.terms.time_zone)).date().isoformat()
    part_two = query.part_two and brief.has_part_two
    if query.document is Document.MINUTES:
        reader = person if person and query.part_two and query.readers is Readers.MEMBERS else ""
        brief = with_stored_minutes(tx, brief, reader, query.readers)
        if brief.stored is not None and brief.stored.problem:
            return Refusal(finding=_no(code=brief.stored.problem))
        part_two = part_two if brief.stored is None else brief.stored.part_two
    elif query.document in (Document.AGENDA, Document.PACK) and query.readers is Readers.MEMBERS:
        brief = add_open_actions(tx, brief, (person or "") if query.part_two else "")
    return DocumentBrief(
        document=query.document,
        body=brief.body,
        day=day,
        about=brief,
        readers=query.readers,
        part_two=part_two,
        enclosures=_find_enclosures(tx, query, brief),
    )


def _find_enclosures(tx: Transaction, query: DocumentQuery, brief: MeetingBrief) -> tuple[Enclosure, ...]:
    """Return a pack's reports, and Part I of the earlier minutes as this reader would download it."""

    def read_minutes(meeting: str) -> MeetingBrief | None:
        found = _of_meeting(tx, replace(query, document=Document.MINUTES, about=meeting, part_two=False))
        return found.about if isinstance(found, DocumentBrief) and isinstance(found.about, MeetingBrief) else None

    has_enclosures = query.document is Document.PACK and query.readers is Readers.MEMBERS
    return list_enclosures(tx, brief, read_minutes) if has_enclosures else ()


def unready(document: Document, brief: MeetingBrief) -> Finding | None:
    """Why there is no such document of this meeting, or none for this reader."""
    if document in (Document.AGENDA, Document.PACK):
        return None if Shown.AGENDA in brief.shown else _no(code="file-not-for-you")
    if brief.sitting.state is not SittingState.CLOSED:
        return _no(code="file-not-closed")
    first = document is Document.MINUTES and brief.sitting.minutes is MinutesState.NONE
    return None if (Shown.NOTES if first else Shown.MINUTES) in brief.shown else _no(code="file-not-for-you")


def _no(code: str) -> Finding:
    return Finding(code=code, met=False, reading="state")


def _body(tx: Transaction, query: DocumentQuery) -> Body | None:
    return tx.body_by_key(query.body) or body_asked(tx, query.body, query.channel)


def _meant(tx: Transaction, query: DocumentQuery) -> str:
    """The meeting that is meant where none is named: for an agenda the next one, for minutes the last one closed."""
    body = _body(tx, query)
    meetings = tx.meetings(body.id) if body is not None else ()
    if query.on is not None and body is not None:
        zone = ZoneInfo(tx.terms(body.terms).time_zone)
        meetings = tuple(one for one in meetings if one.held_at.astimezone(zone).date() == query.on)
        return meetings[0].id if meetings else ""
    if query.document in (Document.AGENDA, Document.PACK):
        ahead = (one for one in meetings if one.held_at >= tx.now())
        return next((one.id for one in ahead), meetings[-1].id if meetings else "")
    for one in reversed(meetings):
        sitting = tx.sitting(one.id)
        if sitting is not None and sitting.state is SittingState.CLOSED:
            return one.id
    return ""
