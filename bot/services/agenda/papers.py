"""Papers for agenda items: added until the item is taken, and sent out with the agenda, on time or late."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.links import LINK_LIMIT, PAPERS_LIMIT, link_typed
from bot.services.agenda.items import lies_ahead
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import PERMISSIONS, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.people.at_meeting import (
    change,
    days_off,
    load_meeting,
    out_of_phase,
    post_agenda,
    redraw_agenda,
    refuse_at,
    roles_at,
    unfit_at,
)
from bot.services.people.confidence import item_told
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import Act, ItemKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AddPaper:
    """`link`: where the paper is read."""

    act: Act
    item: str
    title: str
    link: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PaperAdded:
    item: str
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SendPapers:
    """Whoever runs the meetings, the secretariat above all, says that agenda and papers are out."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class PapersSent:
    """`late`: by so many days."""

    meeting: str
    late: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Papers:
    """`due`: the local day by which they are to be out; None: the terms name none. `late`: by so many days.

    `mine`: the items to which the reader can add papers. `sends`: the reader says that they are out.
    """

    due: date | None = None
    clause: str = ""
    sent_at: datetime | None = None
    late: int = 0
    mine: tuple[str, ...] = ()
    sends: bool = False


def add_paper(tx: Transaction, command: AddPaper) -> PaperAdded | Refusal | FieldErrors:
    """Add a paper to an item: whoever brought it, or the secretariat. What was sent of the agenda is drawn anew."""
    item = tx.item(command.item)
    house = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", house, command.act.person)
    if finding is None and not _may_add(tx, house, item, command.act.person):
        title = item_told(tx, item, command.act.person).title
        finding = not_met(house.terms, "not-your-papers", "meeting", title=title)
    if finding is not None:
        return refuse_at(tx, "agenda-item", finding, house)
    title, link = clean_text(command.title), link_typed(command.link) or clean_text(command.link)
    papers = "\n".join(filter(None, (item.papers, f"{title}: {link}")))
    errors: dict[str, Finding | None] = {
        "title": check_words(title, name="title", limit=TITLE_LIMIT),
        "link": check_words(link, name="text", limit=LINK_LIMIT) or _no_link(link, papers),
    }
    if (wrong := wrong_fields(errors)) is not None:
        return wrong

    tx.update_item(item.id, papers=papers)
    tx.log(house.body.id, "slack:agenda:paper-added", {"item": item.id, "paper": tx.text(f"{title}: {link}")})
    redraw_agenda(tx, house)
    return PaperAdded(item=item.id, meeting=house.meeting.id)


def _no_link(link: str, papers: str) -> Finding | None:
    if not link_typed(link):
        return Finding(code="link-unreadable", met=False, reading="entry")
    return Finding(code="papers-too-many", met=False, reading="entry") if len(papers) > PAPERS_LIMIT else None


def _may_add(tx: Transaction, house: MeetingFacts, item: AgendaItem, person: str) -> bool:
    return (
        item.kind is ItemKind.MATTER
        and lies_ahead(item)
        and (person == item.proposed_by or person in tx.officers(house.body.id, SECRETARIAT))
    )


def _runs(tx: Transaction, house: MeetingFacts, person: str) -> bool:
    """Whether somebody runs the body's meetings: the secretariat, or who may preside."""
    return not roles_at(tx, house, person).isdisjoint(PERMISSIONS["item"].roles)


def send_papers(tx: Transaction, command: SendPapers) -> PapersSent | Refusal:
    """Record that agenda and papers are out, and post them; after the day that the terms name it is said to be late."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", house, command.act.person) or out_of_phase(house, Phase.AHEAD)
    if finding is None and not _runs(tx, house, command.act.person):
        finding = not_met(house.terms, "not-running-it", "meeting")
    if finding is None and house.sitting.agenda_agreed_at is None:
        finding = not_met(house.terms, "agenda-not-agreed", "meeting")
    if finding is None and house.sitting.papers_sent_at is not None:
        finding = not_met(house.terms, "papers-sent-already", "meeting")
    if finding is not None:
        return refuse_at(tx, "papers", finding, house)
    now = tx.now()
    house = change(tx, house, papers_sent_at=now)
    late = papers_of(tx, house, None).late
    tx.log(house.body.id, "slack:agenda:papers-sent", {"meeting": house.meeting.id, "late": late})
    post_agenda(tx, house, now)
    return PapersSent(meeting=house.meeting.id, late=late)


def papers_of(tx: Transaction, house: MeetingFacts, reader: str | None) -> Papers:
    """How it stands with the papers of a meeting, for a reader."""
    zone, held = ZoneInfo(house.terms.time_zone), house.meeting.held_at
    dues = from_meeting(house.terms, day_of(held, zone), days_off(house.terms, held), kind=house.meeting.kind)
    due = next((one for one in dues if one.name == "papers"), None)
    sent = house.sitting.papers_sent_at
    can_go = sent is None and house.sitting.agenda_agreed_at is not None and out_of_phase(house, Phase.AHEAD) is None
    return Papers(
        due=None if due is None else due.on,
        clause="" if due is None else due.clause,
        sent_at=sent,
        late=0 if due is None or sent is None else max(0, (day_of(sent, zone) - due.on).days),
        mine=tuple(one.id for one in tx.items(house.meeting.id) if reader and _may_add(tx, house, one, reader)),
        sends=reader is not None and can_go and due is not None and _runs(tx, house, reader),
    )
