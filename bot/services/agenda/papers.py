"""Add papers to agenda items, and record when they are sent out with the agenda."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of, ends
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import LINK_LIMIT, PAPERS_LIMIT, link_typed
from bot.services.agenda.items import lies_ahead
from bot.services.agenda.paper_changes import find_papers_deadline, replace_links
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import PERMISSIONS, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.people.at_meeting import find_first_agenda_post, load_meeting, out_of_phase, roles_at, unfit_at
from bot.services.people.confidence import item_told
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.meeting_messages import post_agenda
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.sitting_changes import change
from storage.facts import Act, ItemKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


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


@dataclass(frozen=True, slots=True, kw_only=True)
class SendPapers:
    """Command to record that the agenda and papers have been sent. It is for those who run the meetings."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PapersSent:
    """`late` is the number of days after the deadline."""

    meeting: str
    late: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Papers:
    """The status of a meeting's papers. `due` is the local deadline, if the terms set one; `late` is in days.

    `mine` lists the items to which the reader can add papers. `sends` means that the reader can mark them as sent.
    """

    due: date | None = None
    clause: str = ""
    sent_at: datetime | None = None
    late: int = 0
    mine: tuple[str, ...] = ()
    sends: bool = False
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
    finding = unfit_at(tx, "agenda-item", meeting, person)
    if finding is None and not _can_add_paper(tx, meeting, item, person):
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


def _can_add_paper(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, person: str) -> bool:
    return (
        item.kind is ItemKind.MATTER
        and lies_ahead(item)
        and (person == item.proposed_by or person in tx.officers(meeting.body.id, SECRETARIAT))
        and bool(roles_at(tx, meeting, person))
    )


def _can_run_meetings(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person runs the body's meetings: they are in the secretariat, or may chair."""
    return not roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["item"].roles)


def send_papers(tx: Transaction, command: SendPapers) -> PapersSent | Refusal:
    """Record that the papers are sent, and post them unless that would repeat the agenda. The result says how late."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", meeting, command.act.person) or out_of_phase(meeting, Phase.AHEAD)
    if finding is None and not _can_run_meetings(tx, meeting, command.act.person):
        finding = not_met(meeting.terms, "not-running-it", "meeting")
    if finding is None and meeting.sitting.agenda_agreed_at is None:
        finding = not_met(meeting.terms, "agenda-not-agreed", "meeting")
    if finding is None and meeting.sitting.papers_sent_at is not None:
        finding = not_met(meeting.terms, "papers-sent-already", "meeting")
    if finding is not None:
        return refuse_at(tx, "papers", finding, meeting)
    now = tx.now()
    meeting = change(tx, meeting, papers_sent_at=now)
    late = papers_of(tx, meeting, None).late
    tx.log(meeting.body.id, "slack:agenda:papers-sent", {"meeting": meeting.meeting.id, "late": late})
    has_papers = any(item.papers or item.uploads for item in tx.items(meeting.meeting.id))
    if has_papers or meeting.sitting.agenda_edited_at is not None:
        post_agenda(tx, meeting, now, is_update=not has_papers, with_papers=has_papers)
    return PapersSent(meeting=meeting.meeting.id, late=late)


def papers_of(tx: Transaction, house: MeetingFacts, reader: str | None) -> Papers:
    """Return the deadline and status of a meeting's papers, and what the reader can do about them."""
    zone, held_at = ZoneInfo(house.terms.time_zone), house.meeting.held_at
    due = find_papers_deadline(house)
    sent = house.sitting.papers_sent_at
    can_go = sent is None and house.sitting.agenda_agreed_at is not None and out_of_phase(house, Phase.AHEAD) is None
    return Papers(
        due=None if due is None else due.on,
        clause="" if due is None else due.clause,
        sent_at=sent,
        due_at=None if due is None else ends(due.on, zone),
        circulated_at=sent or find_first_agenda_post(house),
        over_at=held_at + TOGETHER,
        late=0 if due is None or sent is None else max(0, (day_of(sent, zone) - due.on).days),
        mine=tuple(
            item.id for item in tx.items(house.meeting.id) if reader and _can_add_paper(tx, house, item, reader)
        ),
        sends=reader is not None and can_go and due is not None and _can_run_meetings(tx, house, reader),
    )
