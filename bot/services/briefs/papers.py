"""Load the papers that a reader may have with an agenda or a vote: uploads, actions, minutes and reports."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta

from bot.rules.decision.quorum import Quorum
from bot.services.agenda.papers import (
    LeftOut,
    can_read_upload,
    find_left_out,
    list_item_uploads,
    list_signatory_uploads,
)
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief, as_held, meeting_brief
from bot.services.briefs.meeting_details import list_open_actions
from bot.services.briefs.redacted import actions_shown
from bot.services.checks.permissions import check_role
from bot.services.checks.visibility import WITHHELD, Readers, Shown
from bot.services.decisions.editing import check_may_change_papers, is_party_to
from bot.services.ledger.budgets import BudgetBrief, sum_unbudgeted
from bot.services.ledger.spending import is_restated
from bot.services.meetings.quorum import quorum_at
from bot.services.participants.body_roles import get_officer_roles, in_charge
from bot.services.participants.confidentiality import can_read_decision, can_read_item, find_report_confidentiality
from bot.services.participants.meeting_facts import MeetingQuery, list_held
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.parents import above
from bot.services.participants.seats import signs_for
from bot.services.participants.viewers import find_visible_decision, get_viewer_roles
from bot.services.registers.financial_log import budgets_told
from bot.services.registers.registers import DecisionLine, decision_lines
from bot.services.registers.scope import Asked, names_told
from bot.services.results.disputes import is_disputed
from bot.services.results.facts import get_body
from storage.facts import (
    Act,
    Body,
    Decision,
    DecisionState,
    ItemKind,
    Meeting,
    MinutesState,
    SittingState,
    StandingItem,
)
from storage.facts.between import Asks, SentUp
from storage.facts.proposals import Proposal
from storage.facts.uploads import Upload
from storage.transaction import Transaction

LATELY = timedelta(days=92)


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldBrief:
    """A meeting since the last report, and whether it had a quorum."""

    day: date
    quorum: Quorum


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportBrief:
    """A report to the parent committee, which `to` names. `sent` is None for a draft.

    `own` is the sent report whose text it uses: for a draft, the last one. `since` is when the last report of the same
    type was sent.
    """

    asked: Asked
    to: str
    since: datetime
    until: datetime
    sent: SentUp | None = None
    own: SentUp | None = None
    decided: tuple[DecisionLine, ...] = ()
    budgets: tuple[BudgetBrief, ...] = ()
    are_budgets_restated: bool = False
    """A correction since it was sent has changed spending that `budgets` counts."""
    unbudgeted: int = 0
    """The pence that were decided while these budgets ran, and are in none of them."""
    disputed: int = 0
    """How much of what these budgets count as decided is disputed, in pence."""
    held: tuple[HeldBrief, ...] = ()
    next: Meeting | None = None
    names: Mapping[str, str] = field(default_factory=dict)
    is_first: bool = False
    """No report of its type came before it, so it covers the last quarter."""


def reports(tx: Transaction, body: str) -> tuple[SentUp, ...]:
    """Return the reports that a body has sent to its parent, earliest first, leaving out reviews."""
    sent = [entry for entry in tx.all(SentUp, body=body) if entry.asks is not Asks.REVIEW]
    return tuple(sorted(sent, key=lambda entry: (entry.at, entry.id)))


def kind_of(duty: str, asks: str) -> tuple[str, bool]:
    """Return the key of a report's series: the duty that it meets, and whether it asks for approval."""
    return duty.partition(":")[0], asks == Asks.APPROVE


def began(tx: Transaction, body: str, kind: tuple[str, bool], until: datetime) -> datetime:
    """Return the start of a report's period: the previous report of this type, or a quarter before `until`."""
    times = [sent.at for sent in reports(tx, body) if sent.at < until and kind_of(sent.duty, sent.asks) == kind]
    return max(times, default=until - LATELY)


def may_read(tx: Transaction, body: Body, about: str, person: str) -> bool:
    """Return whether a person may read a report: they send reports, or are an officer of the parent it went to."""
    terms = tx.terms(body.terms)
    if check_role("report-up", get_officer_roles(tx, body.id, terms, person), terms) is None:
        return True
    sent = next((entry for entry in reports(tx, body.id) if entry.id == about), None)
    parent = tx.body(sent.parent) if sent is not None and sent.parent else None
    return parent is not None and any(
        person in officers for officers in in_charge(tx, parent.id, tx.terms(parent.terms))
    )


def report(tx: Transaction, asked: Asked, about: str) -> ReportBrief | None:
    """Return the sent report with the ID `about`, or a draft of the next report if `about` is empty.

    Return None if the body has no parent or there is no such report. A report never includes confidential business,
    whoever asks for it.
    """
    asked, to = replace(asked, reader="", readers=Readers.OUTSIDE), above(tx, asked.body)
    known = reports(tx, asked.body.id)
    sent = next((entry for entry in known if entry.id == about), None)
    if to is None or (about and sent is None):
        return None
    if sent is not None and sent.own is None and find_report_confidentiality(tx, sent) is not None:
        sent = replace(sent, title=WITHHELD, words="")  # Any other report lists its decisions afresh.
    until = sent.at if sent is not None else asked.now
    last = sent or next((entry for entry in reversed(known) if entry.asks is not Asks.APPROVE), None)
    since = began(tx, asked.body.id, kind_of(last.duty, last.asks) if last is not None else ("", False), until)
    asked = replace(asked, since=asked.day(since), until=asked.day(until))
    decided = tuple(
        line
        for line in reversed(decision_lines(tx, asked))
        if line.decision.state is DecisionState.CLOSED and since < line.at <= until
    )
    people = [sent.sent_by] if sent is not None else []
    budgets = budgets_told(tx, asked)
    return ReportBrief(
        asked=asked,
        to=to.name,
        until=until,
        since=since,
        is_first=all(entry.at != since for entry in known),
        sent=sent,
        own=last,
        decided=decided,
        budgets=budgets,
        unbudgeted=sum_unbudgeted(tx, budgets, until),
        disputed=_sum_disputed(tx, budgets),
        are_budgets_restated=is_restated(tx, asked.body.id, until),
        held=_list_held(tx, asked, since, until),
        next=next(iter(tx.meetings(asked.body.id, after=until)), None),
        names=names_told(tx, asked, people),
    )


def _sum_disputed(tx: Transaction, budgets: tuple[BudgetBrief, ...]) -> int:
    used = (decision for budget in budgets for decision in budget.used)
    return sum(decision.amount_pence or 0 for decision in used if is_disputed(tx, tx.decision(decision.id) or decision))


def _list_held(tx: Transaction, asked: Asked, since: datetime, until: datetime) -> tuple[HeldBrief, ...]:
    meetings = [meeting for meeting in list_held(tx, asked.body.id) if since < meeting.held_at <= until]
    tx.together("meetings", [meeting.id for meeting in meetings])
    loaded = (load_meeting(tx, meeting.id, lock=False) for meeting in meetings)
    then = (as_held(tx, facts) for facts in loaded if facts is not None)
    return tuple(
        HeldBrief(day=asked.day(meeting.meeting.held_at), quorum=quorum_at(meeting.terms, meeting)) for meeting in then
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Enclosure:
    """A document that the pack contains for one item."""

    item: str
    document: MeetingBrief | ReportBrief
    """The meeting whose minutes are enclosed, or a sub-committee's report."""


def add_open_actions(tx: Transaction, brief: MeetingBrief, person: str) -> MeetingBrief:
    """Add the open actions from earlier meetings that `person` may read. The minutes of a closed meeting have them."""
    if Shown.MINUTES not in brief.shown or brief.sitting.state is SittingState.CLOSED:
        return brief
    minuted = list_open_actions(tx, brief.meeting, brief.terms.time_zone)
    actions = actions_shown(tx, minuted.earlier, person)
    owners = {ident: owner.name for ident, owner in tx.people({action.owner for action in actions}).items()}
    return replace(brief, minuted=replace(minuted, earlier=actions), names={**brief.names, **owners})


def list_enclosures(
    tx: Transaction, brief: MeetingBrief, read_minutes: Callable[[str], MeetingBrief | None]
) -> tuple[Enclosure, ...]:
    """Return the documents for the items that the reader may read.

    `read_minutes` returns a meeting as the reader's download of its Part I shows it, or None if they can't have that.
    """
    is_insider = brief.reader is None or brief.reader.belongs or brief.reader.may_run
    enclosures = []
    for _, entry in brief.agenda:
        if entry.is_withheld:
            continue
        if (meeting := _find_minuted_meeting(tx, brief, entry)) and (minutes := read_minutes(meeting)):
            enclosures.append(Enclosure(item=entry.item.id, document=minutes))
        elif is_insider and (received := _read_report(tx, entry)):
            enclosures.append(Enclosure(item=entry.item.id, document=received))
    return tuple(enclosures)


def _find_minuted_meeting(tx: Transaction, brief: MeetingBrief, entry: ItemBrief) -> str:
    """Return the meeting whose minutes go with an item. A pack is for circulation, so an unsent draft stays out."""
    meeting = entry.item.decision if entry.item.kind is ItemKind.MINUTES else ""
    holders = (other.item for _, other in brief.agenda)
    first = next(
        (item for item in holders if item.kind is ItemKind.MINUTES or item.standing == entry.item.standing), None
    )
    # Matters arising can be an item of its own, after the one that has the minutes.
    if entry.item.standing == StandingItem.MATTERS_ARISING and (not entry.item.title or entry.item == first):
        earlier = (
            previous.id for previous in tx.meetings_at_hand(brief.body.id) if previous.held_at < brief.meeting.held_at
        )
        closed = [
            previous for previous in earlier if (held := tx.sitting(previous)) and held.state is SittingState.CLOSED
        ]
        meeting = closed[-1] if closed else ""
    sitting = tx.sitting(meeting) if meeting else None
    return meeting if sitting is not None and sitting.minutes is not MinutesState.NONE else ""


def _read_report(tx: Transaction, entry: ItemBrief) -> ReportBrief | None:
    sent = entry.report
    sender = tx.body(sent.body) if sent is not None and sent.asks is not Asks.REVIEW else None
    if sent is None or sender is None:
        return None
    return report(tx, Asked(body=sender, terms=tx.terms(sender.terms), now=tx.now()), sent.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemPaper:
    """An uploaded paper under one item, vote or proposal. `is_open` means that it is not confidential."""

    item: str
    upload: Upload
    is_open: bool
    left_out: LeftOut | None = None
    minutes_of: str = ""
    """The ID of an earlier meeting, if this is the secretary's own file of its minutes."""

    @property
    def is_in_pack(self) -> bool:
        return bool(self.upload.pages) and self.left_out is None


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadQuery:
    act: Act
    upload: str


def list_uploads(tx: Transaction, brief: MeetingBrief, person: str) -> tuple[ItemPaper, ...]:
    """Return the papers that `person` may read, of the items in a brief that was made for them."""
    papers, left_out = list[ItemPaper](), find_left_out(tx, brief.meeting.id)
    for entry in brief.items:
        listed = {paper.upload.id for paper in papers}  # Two versions of a vote can share a paper.
        idents = [ident for ident in list_item_uploads(entry.item, entry.about) if ident not in listed]
        is_listed = idents and entry.item.state != "not-taken" and not entry.is_withheld
        if not is_listed or not can_read_item(tx, entry.item, person):
            continue
        for upload in filter(None, map(tx.upload, idents)):
            is_open = entry.confidential is None and can_read_upload(tx, upload, "")
            if can_read_upload(tx, upload, person):
                papers.append(
                    ItemPaper(item=entry.item.id, upload=upload, is_open=is_open, left_out=left_out.get(upload.id))
                )
    return tuple(papers)


def meeting_uploads(tx: Transaction, query: MeetingQuery) -> tuple[MeetingBrief, tuple[ItemPaper, ...]] | None:
    """Return a meeting and its uploaded papers as the acting user may see them, or None if they may not."""
    brief = meeting_brief(tx, query)
    if brief is None:
        return None
    earlier = (
        (entry.item.id, meeting_brief(tx, replace(query, meeting=entry.item.decision)))
        for _, entry in brief.agenda
        if entry.has_minutes_file and not entry.is_withheld
    )
    files = (find_minutes_file(item, minutes) for item, minutes in earlier if minutes)
    return brief, (*filter(None, files), *list_uploads(tx, brief, query.act.person))


def find_minutes_file(item: str, minutes: MeetingBrief) -> ItemPaper | None:
    """Return the secretary's own file as a paper of the item that approves it, if the reader may have it."""
    file = minutes.file
    if file is None or file.upload is None:
        return None
    return ItemPaper(item=item, upload=file.upload, is_open=not file.is_suspended, minutes_of=minutes.meeting.id)


def upload_data(tx: Transaction, query: UploadQuery) -> bytes | None:
    """Return a paper's bytes without checking permissions, or None if it has been erased."""
    return tx.upload_data(query.upload)


@dataclass(frozen=True, slots=True, kw_only=True)
class VotePapersQuery:
    """`subject` is the ID of a decision or a proposal."""

    act: Act
    subject: str


@dataclass(frozen=True, slots=True, kw_only=True)
class VotePapers:
    """A proposal has no `ref`, and no `opened_at`."""

    subject: str
    body: Body
    title: str
    zone: str
    papers: tuple[ItemPaper, ...]
    can_remove: bool
    ref: str = ""
    opened_at: datetime | None = None


def read_vote_papers(tx: Transaction, query: VotePapersQuery) -> VotePapers | None:
    """Return the papers, or None if the user may not have them. Being in the channel gives no access to uploads."""
    person = query.act.person
    if (proposal := tx.get(Proposal, query.subject)) is not None:
        return _read_proposal(tx, proposal, person) if is_party_to(tx, proposal, person) else None
    decision = tx.decision(query.subject)
    if decision is None or not person or not _can_read(tx, decision, person):
        return None
    from_agenda = (
        ItemPaper(item=decision.id, upload=upload, is_open=can_read_upload(tx, upload, ""))
        for upload in list_signatory_uploads(tx, decision, person)
    )
    return VotePapers(
        subject=decision.id,
        body=get_body(tx, decision),
        title=decision.title,
        zone=decision.zone,
        papers=(*_list_readable(tx, decision, person), *from_agenda),
        can_remove=check_may_change_papers(tx, decision, tx.terms_on(decision), person) is None,
        ref=decision.ref,
        opened_at=decision.opened_at,
    )


def _can_read(tx: Transaction, decision: Decision, person: str) -> bool:
    """Someone with no role in the committee, such as a deputy for this vote alone, reads them while it is open."""
    has_part = (
        bool(get_viewer_roles(tx, decision.body, person))
        or signs_for(tx, decision, tx.terms_on(decision), person)
        or (decision.state is DecisionState.OPEN and find_visible_decision(tx, decision.id, person) is not None)
    )
    return has_part and can_read_decision(tx, decision, person)


def _read_proposal(tx: Transaction, proposal: Proposal, person: str) -> VotePapers | None:
    """Once its vote has started, a proposal leads to that vote's papers."""
    if proposal.decision is not None:
        return read_vote_papers(tx, VotePapersQuery(act=tx.act, subject=proposal.decision))
    if (body := tx.body(proposal.body)) is None:
        return None
    return VotePapers(
        subject=proposal.id,
        body=body,
        title=proposal.title,
        zone=tx.terms(body.terms).time_zone,
        papers=_list_readable(tx, proposal, person),
        can_remove=proposal.answered_at is None,
    )


def _list_readable(tx: Transaction, subject: Decision | Proposal, person: str) -> tuple[ItemPaper, ...]:
    return tuple(
        ItemPaper(item=subject.id, upload=upload, is_open=upload.decision is None or can_read_upload(tx, upload, ""))
        for upload in filter(None, map(tx.upload, (subject.uploads or "").split()))
        if upload.decision is None or can_read_upload(tx, upload, person)
    )
