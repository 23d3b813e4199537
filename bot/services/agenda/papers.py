"""Add, upload and remove the papers for agenda items, send them with the agenda, and decide who may read them.

`find_left_out` alone decides which uploaded PDFs a meeting's pack leaves out.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import StrEnum
from functools import partial
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import Due, from_meeting
from bot.rules.days.dates import day_of, ends
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.text import LINK_LIMIT, PAPERS_LIMIT, link_typed
from bot.services.agenda.agreement_requests import note_edit, setters
from bot.services.agenda.items import count_missing, date_links, is_withdrawn, lies_ahead
from bot.services.agenda.order import is_listed
from bot.services.checks.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import PERMISSIONS, Phase, Role, not_met
from bot.services.matters.headings import find_motion_scope
from bot.services.matters.kept_out import lacks_secretary
from bot.services.participants.confidentiality import (
    can_read_decision,
    can_read_item,
    can_read_shared_paper,
    check_not_kept_out,
    is_excluded_from_item,
    is_item_hidden,
    item_told,
    privy,
    was_asked_to_sign,
)
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import TOGETHER, MeetingFacts, dispersed
from bot.services.participants.meeting_roles import (
    PAPERS_CHANGED,
    days_off,
    find_first_agenda_post,
    load_meeting,
    name_papers_offer,
    out_of_phase,
    roles_at,
    unfit_at,
)
from bot.services.participants.seats import signs_for
from bot.services.shared_writes.meeting_messages import post_agenda, tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, AgendaItem, Decision, ItemKind, ItemState, SittingState, Tabled
from storage.facts.proposals import Proposal
from storage.facts.uploads import Upload
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MAX_JOINED_BYTES = 50 * 2**20
"""The total size of the PDFs that go into one pack. The pack lists any others."""

MAX_UPLOADS = 10
"""The most papers that can be uploaded for one item or vote."""
GONE = Refusal(finding=Finding(code="no-such-paper", met=False, reading="state"))


def find_papers_deadline(meeting: MeetingFacts) -> Due | None:
    """Return when a meeting's papers must be sent, if the terms say."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    day = day_of(held_at, ZoneInfo(terms.time_zone))
    dues = from_meeting(terms, day, days_off(terms, held_at), kind=meeting.meeting.kind)
    return next((due for due in dues if due.name == "papers"), None)


def replace_links(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, papers: str) -> None:
    """Store an item's links, and date the new ones."""
    tx.update_item(item.id, papers=papers, link_dates=date_links(papers, [item], tx.now()))
    note_paper_change(tx, meeting, item, withdrawn=count_missing(item.papers, papers))


def note_paper_change(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, *, withdrawn: int = 0) -> None:
    """Correct the messages that show an item's papers. If members already had the agenda, an update is due."""
    sitting, now = meeting.sitting, tx.now()
    is_ahead = sitting.state in (SittingState.CALLED, SittingState.SITTING) and lies_ahead(item)
    is_ahead = is_ahead and dispersed(meeting.terms, meeting.meeting, now) is None
    if not (is_ahead and is_listed(item) and sitting.agenda_agreed_at):
        return
    if withdrawn:
        times = [*(item.papers_withdrawn or "").split(), *[now.isoformat()] * withdrawn]
        tx.update_item(item.id, papers_withdrawn=" ".join(times))
    note_edit(tx, meeting)
    for person in _choose_senders(tx, meeting, item):
        tell_at(tx, PAPERS_CHANGED, meeting, person, name_papers_offer(meeting))


def _choose_senders(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> list[str]:
    """Return who is offered the update: the user if they can send it, then the secretary, then the agenda's setters."""
    for people in ((tx.act.person,), tx.officers(meeting.body.id, SECRETARIAT), setters(tx, meeting)):
        editors = (person for person in people if person and unfit_at(tx, "agenda-edit", meeting, person) is None)
        if senders := [person for person in editors if not is_item_hidden(tx, item.id, person)]:
            return senders
    return []


@dataclass(frozen=True, slots=True, kw_only=True)
class AddPaper:
    """`link` is the URL of the paper."""

    act: Act
    item: str
    title: str
    link: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PaperAdded:
    item: str
    meeting: str
    left_out: str = ""
    """Why an uploaded PDF is not in the pack, if it is not."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PapersSent:
    """A result that the inbox of a release before 0.9.0 can hold. `late` is the number of days after the deadline."""

    meeting: str
    late: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Papers:
    """The status of a meeting's papers. `due` is the local deadline, if the terms set one; `late` is in days.

    `mine` lists the items to which the reader can add papers.
    """

    due: date | None = None
    clause: str = ""
    sent_at: datetime | None = None
    late: int = 0
    mine: tuple[str, ...] = ()
    are_unsent: bool = False
    """As in `has_unsent_papers`."""
    due_at: datetime | None = None
    """The end of the day `due`."""
    circulated_at: datetime | None = None
    """When the papers were sent or, failing that, when the agenda first was."""
    over_at: datetime | None = None
    """When the meeting must have ended. A paper that is added afterwards is only being filed."""

    def is_late(self, added_at: datetime) -> bool:
        """Return whether a paper missed both the sending and any deadline. `late` covers those sent together."""
        if self.circulated_at is None or added_at <= self.circulated_at:
            return False
        return (self.due_at is None or added_at >= self.due_at) and (self.over_at is None or added_at <= self.over_at)


def load_item_for_papers(tx: Transaction, ident: str) -> tuple[MeetingFacts, AgendaItem] | Refusal:
    """Lock an item's meeting and return both, if the user may change the item's papers."""
    item, person = tx.item(ident), tx.act.person
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(ident)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", meeting, person) or check_not_kept_out(tx, item, person)
    if finding is None and not _select_open_to_papers(tx, meeting, (item,), person):
        title = item_told(tx, item, person).title
        finding = not_met(meeting.terms, "not-your-papers", "meeting", title=title)
    return (meeting, item) if finding is None else refuse_at(tx, "agenda-item", finding, meeting)


def add_paper(tx: Transaction, command: AddPaper) -> PaperAdded | Refusal | FieldErrors:
    """Add a paper to an item, and update the agenda messages. The item's proposer or the secretariat can do this."""
    if isinstance(loaded := load_item_for_papers(tx, command.item), Refusal):
        return loaded
    meeting, item = loaded
    title, link = clean_text(command.title), link_typed(command.link) or clean_text(command.link)
    papers = "\n".join(filter(None, (item.papers, f"{title}: {link}")))
    errors: dict[str, Finding | None] = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "link": check_words(link, name="text", limit=LINK_LIMIT) or _check_link(link, papers),
    }
    if (error := wrong_fields(errors)) is not None:
        return error

    tx.log(meeting.body.id, "slack:agenda:paper-added", {"item": item.id, "paper": tx.text(f"{title}: {link}")})
    replace_links(tx, meeting, item, papers)
    return PaperAdded(item=item.id, meeting=meeting.meeting.id)


def _check_link(link: str, papers: str) -> Finding | None:
    if not link_typed(link):
        return Finding(code="link-unreadable", met=False, reading="entry")
    return Finding(code="papers-too-many", met=False, reading="entry") if len(papers) > PAPERS_LIMIT else None


def _select_open_to_papers(
    tx: Transaction, meeting: MeetingFacts, items: Iterable[AgendaItem], person: str
) -> tuple[str, ...]:
    """Return the IDs of the items to which a person can add a paper."""
    ahead = [item for item in items if lies_ahead(item) and can_read_item(tx, item, person)]
    if ahead and person not in tx.officers(meeting.body.id, SECRETARIAT):
        ahead = [item for item in ahead if _is_own_item(tx, meeting, item, person)]
    return tuple(item.id for item in ahead) if ahead and roles_at(tx, meeting, person) else ()


def _is_own_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, person: str) -> bool:
    """No one proposes the approval of minutes, so that item is the Chair's.

    One that is kept from every secretary is also that of anyone who may chair.
    """
    if item.kind is ItemKind.MINUTES:
        return Role.CHAIR in roles_at(tx, meeting, person)
    return item.proposed_by == person or (lacks_secretary(tx, item) and _can_run_meetings(tx, meeting, person))


def _can_run_meetings(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person runs the body's meetings: they are in the secretariat, or may chair."""
    return not roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["item"].roles)


def _has_papers(tx: Transaction, meeting: MeetingFacts) -> bool:
    return any(item.papers or item.uploads for item in tx.items(meeting.meeting.id) if is_listed(item))


def has_unsent_papers(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether the agenda has gone out, and papers that have a deadline have yet to follow it."""
    sitting = meeting.sitting
    is_waiting = sitting.agenda_agreed_at is not None and sitting.papers_sent_at is None
    is_due = is_waiting and out_of_phase(meeting, Phase.AHEAD) is None and find_papers_deadline(meeting) is not None
    return is_due and _has_papers(tx, meeting)


def circulate_agenda(
    tx: Transaction, meeting: MeetingFacts, *, is_update: bool = False, agreed_by: tuple[str, ...] = ()
) -> None:
    """Send the agenda with whatever papers it has, and record when they first went.

    One that has none leaves them outstanding while there is time, so that the secretary is still reminded.
    """
    now, due, has_papers = tx.now(), find_papers_deadline(meeting), _has_papers(tx, meeting)
    is_first = meeting.sitting.papers_sent_at is None and out_of_phase(meeting, Phase.AHEAD) is None
    if is_first and due is not None:
        is_last_chance = not is_update and day_of(now, ZoneInfo(meeting.terms.time_zone)) >= due.on
        if has_papers or is_last_chance:
            meeting = change(tx, meeting, papers_sent_at=now)
            data = {"meeting": meeting.meeting.id, "late": papers_of(tx, meeting, None).late}
            tx.log(meeting.body.id, "slack:agenda:papers-sent", data)
    with_papers = has_papers and (not is_update or (is_first and due is not None))
    post_agenda(tx, meeting, now, is_update=is_update and not with_papers, with_papers=with_papers, agreed_by=agreed_by)


def papers_of(tx: Transaction, house: MeetingFacts, reader: str | None) -> Papers:
    """Return the deadline and status of a meeting's papers, and what the reader can do about them."""
    zone, held_at = ZoneInfo(house.terms.time_zone), house.meeting.held_at
    due = find_papers_deadline(house)
    sent = house.sitting.papers_sent_at
    return Papers(
        due=None if due is None else due.on,
        clause="" if due is None else due.clause,
        sent_at=sent,
        due_at=None if due is None else ends(due.on, zone),
        circulated_at=sent or find_first_agenda_post(house),
        over_at=held_at + TOGETHER,
        late=0 if due is None or sent is None else max(0, (day_of(sent, zone) - due.on).days),
        mine=_select_open_to_papers(tx, house, tx.items(house.meeting.id), reader) if reader else (),
        are_unsent=has_unsent_papers(tx, house),
    )


def list_items_with(tx: Transaction, upload: Upload) -> list[AgendaItem]:
    """Return the items that have a paper. There are several if its business went on to a later meeting."""
    first = tx.item(upload.item)
    return [item for item in tx.matter_items(first.matter) if upload.id in item.uploads.split()] if first else []


def can_read_upload(tx: Transaction, upload: Upload, person: str) -> bool:
    """Return whether `person`, who is empty for an audience of anyone, may read a paper.

    A vote's paper is as confidential as the vote. Until the vote starts, it is treated as confidential.
    """
    if not upload.item:
        vote = tx.decision(upload.decision) if upload.decision else None
        return can_read_decision(tx, vote, person) if vote else bool(person and privy(tx, upload.body, person))
    current: list[AgendaItem | None] = [item for item in list_items_with(tx, upload) if not is_withdrawn(item)]
    items = current or [tx.item(upload.item)]
    if None in items:
        return False
    listing = list(filter(None, items))
    return can_read_shared_paper(tx, listing, person) or _supports_signature(tx, upload, listing, person)


def _supports_signature(tx: Transaction, upload: Upload, items: list[AgendaItem], person: str) -> bool:
    """Return whether a paper comes with a motion that this person was asked to sign."""
    if not person or not tx.offices_of(person) or any(is_excluded_from_item(tx, item, person) for item in items):
        return False
    for tabled in (row for meeting in {item.meeting for item in items} for row in tx.tabled_at(meeting)):
        motion = tx.decision(tabled.decision)
        is_theirs = motion and was_asked_to_sign(tx, motion, person) and can_read_decision(tx, motion, person)
        if is_theirs and upload.id in _list_motion_uploads(tx, tabled):
            return True
    return False


def _list_motion_uploads(tx: Transaction, tabled: Tabled) -> list[str]:
    scope = find_motion_scope(tx, tabled)
    items = (scope.item, *scope.headings, *scope.parts)
    return list(dict.fromkeys(ident for item in items for ident in item.uploads.split()))


def list_item_uploads(item: AgendaItem, about: Decision | None) -> list[str]:
    """Return the IDs of an item's papers, then those of the vote that it ratifies, notes or continues."""
    return [*item.uploads.split(), *((about.uploads or "").split() if about else ())]


def list_signatory_uploads(tx: Transaction, motion: Decision, person: str) -> list[Upload]:
    """Return the papers that a motion's signatory may read, from its item, its headings and the parts it covers."""
    tabled = tx.tabled(motion.id)
    if tabled is None or not signs_for(tx, motion, tx.terms_on(motion), person):
        return []
    uploads = filter(None, map(tx.upload, _list_motion_uploads(tx, tabled)))
    return [upload for upload in uploads if can_read_upload(tx, upload, person)]


class LeftOut(StrEnum):
    """Why a PDF is not in the pack."""

    NOT_COPIED = "not-copied"
    NO_ROOM = "no-room"
    NOT_JOINED = "not-joined"
    """A fault kept it out of one copy of the pack. The next copy may have it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class NotePackGaps:
    """The IDs of the PDFs that failed while a pack was made: those that can never be copied, and any others."""

    act: Act
    meeting: str
    not_copied: tuple[str, ...] = ()
    not_joined: tuple[str, ...] = ()


def find_left_out(tx: Transaction, meeting: str) -> dict[str, LeftOut]:
    """Return why each PDF is not in the pack, by ID. The answer is the same for every reader.

    Room goes to the earliest uploads, so a new paper displaces none that members have. Confidential papers get what
    is left, so that Part I says nothing about them.
    """
    items = (item for item in tx.items(meeting) if item.state != ItemState.NOT_TAKEN)
    item_of = {
        ident: item
        for item in items
        for ident in list_item_uploads(item, tx.decision(item.decision) if item.decision else None)
    }
    papers = [(item_of[upload.id], upload) for upload in filter(None, map(tx.upload, item_of))]
    papers.sort(key=lambda paper: (not is_listed(paper[0]), not can_read_upload(tx, paper[1], ""), paper[1].added_at))
    left_out, room = {}, MAX_JOINED_BYTES
    for upload in (upload for _, upload in papers if upload.ending == "pdf"):
        if not upload.pages:
            left_out[upload.id] = LeftOut.NOT_COPIED
        elif upload.size > room:
            left_out[upload.id] = LeftOut.NO_ROOM
        else:
            room -= upload.size
    return left_out


def note_pack_gaps(tx: Transaction, command: NotePackGaps) -> None:
    """Record what making a pack has shown, and tell the secretary of any PDF that they may not know is left out.

    An earlier version accepted PDFs that can't be copied, and a paper can lose its room when an item joins the agenda.
    """
    if (meeting := load_meeting(tx, command.meeting)) is None:
        return
    for upload in filter(None, map(tx.upload, command.not_copied)):
        if upload.pages:
            tx.update_upload(upload.id, pages=0)
            alert_secretaries(tx, meeting, {upload.id: LeftOut.NOT_COPIED})
    left_out = find_left_out(tx, command.meeting)
    alert_secretaries(tx, meeting, {ident: why for ident, why in left_out.items() if why is LeftOut.NO_ROOM})
    alert_secretaries(tx, meeting, dict.fromkeys(command.not_joined, LeftOut.NOT_JOINED))


def alert_secretaries(tx: Transaction, meeting: MeetingFacts, left_out: dict[str, LeftOut], but: str = "") -> None:
    """Tell each secretary once about each of these PDFs that they may read. Faults are reported once a meeting."""
    if meeting.sitting.state not in (SittingState.CALLED, SittingState.SITTING):
        return
    for upload in filter(None, map(tx.upload, left_out)):
        why = left_out[upload.id]
        about = f"{meeting.meeting.id}:{why}" + ("" if why is LeftOut.NOT_JOINED else f":{upload.id}")
        for person in tx.officers(meeting.body.id, SECRETARIAT):
            if person != but and can_read_upload(tx, upload, person):
                tell_at(tx, "paper-not-in-pack", meeting, person, about, left_out=why.value)


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckedFile:
    """A file that has been checked as one of the type `ending`. `pages` is as in `Upload`."""

    title: str
    ending: str
    data: bytes = field(repr=False)
    pages: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class UploadPaper:
    """`data` has already been checked as a file of the type `ending`. `pages` is as in `Upload`."""

    act: Act
    item: str
    title: str
    ending: str
    data: bytes = field(repr=False)
    pages: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class RemovePaper:
    act: Act
    item: str
    paper: str


def save_upload(
    tx: Transaction, body: str, file: CheckedFile, *, meeting: str = "", item: str = ""
) -> tuple[Upload, dict[str, str]]:
    """Store a file, and return it with the data that the caller must log."""
    upload = Upload(
        team=tx.team, id=tx.new_id(), body=body, meeting=meeting, item=item,
        title=file.title, mark=tx.text(file.title), ending=file.ending, size=len(file.data), pages=file.pages,
        added_at=tx.now(),
    )  # fmt: skip
    tx.add_upload(upload, file.data)
    data = {"upload": upload.id, "title": upload.mark, "form": upload.ending}
    data["sha256"] = hashlib.sha256(file.data).hexdigest()
    return upload, data


def store_upload(tx: Transaction, body: str, file: CheckedFile, item: AgendaItem | None = None) -> Upload:
    """Store a paper for an agenda item, or else for a vote, and log its hash."""
    upload, data = save_upload(tx, body, file, meeting=item.meeting if item else "", item=item.id if item else "")
    if item is None:
        tx.log(body, "slack:decision:paper-uploaded", data)
    else:
        tx.log(body, "slack:agenda:paper-uploaded", {"item": item.id, **data})
    return upload


def upload_paper(tx: Transaction, command: UploadPaper) -> PaperAdded | Refusal | FieldErrors:
    """Store a paper for an item, and log its hash. The item's proposer or the secretariat can do this."""
    if isinstance(loaded := load_item_for_papers(tx, command.item), Refusal):
        return loaded
    (meeting, item), title = loaded, clean_text(command.title)
    is_full = len(item.uploads.split()) >= MAX_UPLOADS
    errors = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "file": Finding(code="papers-too-many", met=False, reading="entry") if is_full else None,
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    before = find_left_out(tx, item.meeting)
    file = CheckedFile(title=title, ending=command.ending, data=command.data, pages=command.pages)
    upload = store_upload(tx, item.body, file, item)
    tx.update_item(item.id, uploads=f"{item.uploads} {upload.id}".strip())
    note_paper_change(tx, meeting, item)
    left_out = {ident: why for ident, why in find_left_out(tx, item.meeting).items() if ident not in before}
    why = left_out.pop(upload.id, None)
    alert_secretaries(tx, meeting, {upload.id: why} if why else {}, but=tx.act.person)  # The form tells its sender.
    alert_secretaries(tx, meeting, left_out)
    return PaperAdded(item=item.id, meeting=item.meeting, left_out=why.value if why else "")


def remove_paper(tx: Transaction, command: RemovePaper) -> PaperAdded | Refusal:
    """Take an uploaded paper off an item that has not been taken. It stays in the record until it is erased."""
    if isinstance(loaded := load_item_for_papers(tx, command.item), Refusal):
        return loaded
    (meeting, item), upload = loaded, tx.upload(command.paper)
    if upload is None or upload.id not in item.uploads.split() or not can_read_upload(tx, upload, tx.act.person):
        return GONE
    detach_upload(tx, item, upload)
    tx.log(item.body, "slack:agenda:paper-removed", {"item": item.id, "upload": upload.id})
    note_paper_change(tx, meeting, item, withdrawn=1)
    return PaperAdded(item=item.id, meeting=item.meeting)


def detach_upload(tx: Transaction, item: AgendaItem, upload: Upload) -> None:
    tx.update_item(item.id, uploads=" ".join(ident for ident in item.uploads.split() if ident != upload.id))


def detach_from_votes(tx: Transaction, upload: Upload) -> None:
    """Take a paper off every vote and proposal that has it."""
    for decision in filter(None, map(tx.decision, tx.decisions_with_upload(upload))):
        tx.update_decision(decision.id, uploads=drop_upload(decision.uploads, upload.id))
    for proposal in filter(None, map(partial(tx.get, Proposal), tx.proposals_with_upload(upload))):
        tx.update(Proposal, proposal.id, uploads=drop_upload(proposal.uploads, upload.id))


def drop_upload(uploads: str | None, upload: str) -> str | None:
    return " ".join(ident for ident in (uploads or "").split() if ident != upload) or None
