"""Edit an agenda's items and heading before its meeting, and send it out.

Every change is saved and logged at once. Whatever needs agreement goes first to those who set the agenda.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import is_label, read_agenda
from bot.rules.parsing.text import PAPERS_LIMIT, links_typed
from bot.services.agenda.adding_items import (
    AgreeAgenda,
    LeftOut,
    agenda_waits_for,
    agree_agenda,
    check_may_agree,
    leave_off,
)
from bot.services.agenda.agreement_requests import (
    anything_on,
    ask_setters,
    find_last_change,
    get_change_time,
    has_late_request,
    has_unagreed_changes,
    note_edit,
    setters,
)
from bot.services.agenda.automatic_items import (
    add_outside_minutes,
    apply_move,
    check_minutes_date,
    is_typed_minutes,
    prepared,
    remove_outside_minutes,
)
from bot.services.agenda.items import is_late_from, lies_ahead
from bot.services.agenda.later_business import keep_from
from bot.services.agenda.order import is_listed, list_group, move_to_position
from bot.services.agenda.papers import circulate_agenda, has_unsent_papers, replace_links
from bot.services.agenda.pasting import check_lines, clean_agenda
from bot.services.agenda.schedule import Schedule
from bot.services.agenda.sub_items import (
    adopt_current_numbering,
    can_renumber,
    follow_new_number,
    separate_item,
    store_headings,
    would_spread_safeguards,
)
from bot.services.agenda.unfinished_business import Move, check_carried_over
from bot.services.agenda.yearly_business import plan_year
from bot.services.checks.fields import FieldErrors, check_words, clean_text, entry_error, wrong_fields
from bot.services.checks.permissions import not_met
from bot.services.meetings.agenda_check import (
    AgendaCheck,
    LineAnswers,
    apply_answers,
    build_check,
    check_answers,
    check_not_in_notice,
    check_title,
    find_title_links,
    rename,
)
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.kept_out import (
    KEPT_FROM,
    NO_CHANGE,
    KeptOutChange,
    check_kept_out_change,
)
from bot.services.participants.meeting_facts import ItemQuery, MeetingFacts, MeetingQuery, is_agenda_past
from bot.services.participants.meeting_roles import list_agreeing_seats, load_meeting, unfit_at
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, AgendaItem, Agreement, Consent, ItemKind
from storage.message_keys import make_key, name_agenda
from storage.queries.inbox import service_result
from storage.transaction import Transaction

EDIT = "agenda-edit"
MAX_MINUTES_ALLOWED = 480
OWN_KINDS = (ItemKind.MATTER, ItemKind.STANDING)
"""The kinds of item that can be renamed, removed or moved to the other part. The rest have to be on the agenda."""

NAME_LIMIT, OPENING_LIMIT = 100, 1500


@dataclass(frozen=True, slots=True, kw_only=True)
class PrepareAgenda:
    act: Act
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AddItems:
    act: Act
    meeting: str
    titles: str
    """One per line."""
    minutes_date: str = ""
    """The day (YYYY-MM-DD) of a meeting that Quorate does not have, whose minutes are to be approved."""
    line_answers: LineAnswers | None = None
    """The answers to the check. If no one can be asked, a line places a standing item or one with its title."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EditItem:
    """The fields are as typed. One that is None stays as it is."""

    act: Act
    item: str
    title: str | None = None
    position: str | None = None
    """The item's new position on the agenda, from 1."""
    label: str | None = None
    """The number to show. If it is empty, Quorate gives it one."""
    presenter: str | None = None
    minutes: str | None = None
    papers: str | None = None
    same_matter: Mapping[str, str] = field(default_factory=dict)
    """As in `OpenDecision`."""
    leaves_heading: str | None = None
    """The ID of the heading that it is no longer a part of."""
    kept_out: KeptOutChange = NO_CHANGE


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveItem:
    act: Act
    item: str
    by: int
    """How many places down. A negative number moves it up."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveItem:
    act: Act
    item: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaEdited:
    meeting: str
    needs_agreement: bool = False
    """Whether the change waits for those who set the agenda."""
    has_waiting_title: bool = False
    """Whether a pasted line gave an item a title that waits for them."""


def prepare_agenda(tx: Transaction, command: PrepareAgenda) -> AgendaEdited | Refusal:
    """Give a scheduled meeting its standing items and outstanding business, if no one has touched its agenda yet."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    prepared(tx, _keep_business(tx, meeting), tx.now())
    return AgendaEdited(meeting=command.meeting)


def add_items(tx: Transaction, command: AddItems) -> AgendaEdited | Refusal | FieldErrors:
    """Place or add an item for each line. A new one is linked to earlier matters, and is late, as if added alone."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    if (errors := _check_form(tx, meeting, command)) is not None:
        return errors
    with tx.rehearse() as trial:
        errors = check_answers(trial, _prepare_check(trial, meeting, command), command.line_answers, "titles")
    if errors is not None:
        return errors

    check = _prepare_check(tx, meeting, command)
    meeting = check.meeting
    before = tx.items(command.meeting)
    pasted = apply_answers(tx, check, command.line_answers, late=is_late_from(tx, meeting, tx.act.person))
    added = pasted.added
    for item in added:
        data = {"item": item.id, "late": item.late, "title": tx.text(item.title)}
        tx.log(meeting.body.id, "slack:agenda:item-added", data)
    late = [item.id for item in added if item.late]
    if late:
        ask_setters(tx, meeting, late[-1])
    if pasted.has_matched_line and tx.items(command.meeting) != before:
        note_edit(tx, meeting)
    return AgendaEdited(meeting=command.meeting, needs_agreement=bool(late), has_waiting_title=pasted.has_waiting_title)


def preview_added_items(tx: Transaction, command: AddItems) -> AgendaCheck | None:
    """Return the check for these lines, or None if they would be refused. It writes, so only rehearse it."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal) or _check_form(tx, meeting, command):
        return None
    return _prepare_check(tx, meeting, command)


def _check_form(tx: Transaction, meeting: MeetingFacts, command: AddItems) -> FieldErrors | None:
    lines = read_agenda(clean_agenda(command.titles))
    if (error := check_lines(lines)) is not None:
        return FieldErrors(errors={"titles": error})
    if command.minutes_date:
        return wrong_fields({"minutes_date": check_minutes_date(tx, meeting, command.minutes_date)})
    return None if lines else FieldErrors(errors={"titles": entry_error("title-empty")})


def _prepare_check(tx: Transaction, meeting: MeetingFacts, command: AddItems) -> AgendaCheck:
    stored = {item.id for item in tx.items(command.meeting)}
    if command.minutes_date:
        add_outside_minutes(tx, meeting, command.minutes_date)
        note_edit(tx, meeting)
    meeting = prepared(tx, _keep_business(tx, meeting), tx.now())
    return build_check(tx, meeting, clean_agenda(command.titles), command.line_answers, stored)


def edit_item(tx: Transaction, command: EditItem) -> AgendaEdited | Refusal | FieldErrors:
    """Change an item's title, number, position, presenter, time or papers, or who it is kept from."""
    loaded = _load_item(tx, command.item)
    if isinstance(loaded, Refusal):
        return loaded
    meeting, item = loaded
    title = None if command.title is None else clean_text(command.title)
    title = None if title == (item.proposed_title or item.title) else title
    details, errors = _read_details(item, command)
    numbers = _list_numbers(tx, item)
    if command.position is not None and command.position not in numbers:
        errors["position"] = entry_error("position-unknown")
    is_separated = bool(item.heading) and command.leaves_heading == item.heading
    if "label" in details and not is_separated:
        errors["label"] = errors["label"] or _check_number(tx, item, clean_text(command.label or "") or None)
    if title is not None:
        errors["title"] = _check_title(tx, meeting, item, title)
    errors[KEPT_FROM] = check_kept_out_change(tx, item, command.kept_out, item.confidential)
    if (error := wrong_fields(errors)) is not None:
        return error
    links = find_title_links(tx, item, title, command.same_matter)
    if links.questions is not None:
        return links.questions

    before = tx.items(item.meeting)
    is_changed = command.position is not None and _move_and_log(tx, item, numbers.index(command.position))
    _store_details(tx, meeting, item, details)
    keep_from(tx, item, command.kept_out.added, command.kept_out.removed)
    if is_separated:
        separate_item(tx, tx.item(item.id) or item, before)
    elif "label" in details:
        follow_new_number(tx, item.id, before)
    waits = title is not None and rename(tx, meeting, item, title, links)
    if is_changed or is_separated or details or title is not None:
        note_edit(tx, meeting)
    return AgendaEdited(meeting=item.meeting, needs_agreement=waits)


def _check_number(tx: Transaction, item: AgendaItem, number: str | None) -> Finding | None:
    if not can_renumber(tx, item, number):
        return entry_error("heading-fixed")
    return entry_error("heading-spreads") if would_spread_safeguards(tx, item, number) else None


def _store_details(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, details: Mapping[str, str | int | None]
) -> None:
    if not details:
        return
    tx.update_item(item.id, **details)
    logged = {**details, **({"papers": tx.text(str(details["papers"]))} if details.get("papers") else {})}
    tx.log(item.body, "slack:agenda:item-edited", {"item": item.id, **logged})
    if "papers" in details:
        replace_links(tx, meeting, item, str(details["papers"]))


def move_item(tx: Transaction, command: MoveItem) -> AgendaEdited | Refusal:
    loaded = _load_item(tx, command.item)
    if isinstance(loaded, Refusal):
        return loaded
    meeting, item = loaded
    if is_listed(item) and _move_and_log(tx, item, list_group(tx.items(item.meeting), item).index(item) + command.by):
        note_edit(tx, meeting)
    return AgendaEdited(meeting=item.meeting)


def remove_item(tx: Transaction, command: RemoveItem) -> LeftOut | Refusal:
    """Leave an item off. Only those who set the agenda can remove an agreed item or someone else's late item."""
    loaded = _load_item(tx, command.item)
    if isinstance(loaded, Refusal):
        return loaded
    meeting, item = loaded
    if (finding := _check_removable(tx, meeting, item)) is not None:
        return refuse_at(tx, EDIT, finding, meeting)
    if item.kind is ItemKind.MINUTES:
        remove_outside_minutes(tx, meeting, item)
        return LeftOut(item=item.id, meeting=item.meeting, title=item.title)
    return leave_off(tx, meeting, item)


def check_removal(tx: Transaction, query: ItemQuery) -> Refusal | None:
    """Return why someone who can edit an agenda can't remove this item from it. Read-only."""
    item = tx.item(query.about)
    meeting = load_meeting(tx, item.meeting, lock=False) if item else None
    if item is None or meeting is None or unfit_at(tx, EDIT, meeting, query.act.person) is not None:
        return None
    finding = _check_removable(tx, meeting, item)
    return None if finding is None else Refusal(finding=finding)


def load_editable(tx: Transaction, meeting_id: str) -> MeetingFacts | Refusal:
    """Return a meeting if the acting user can edit its agenda now."""
    meeting = load_meeting(tx, meeting_id)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, EDIT, meeting, tx.act.person)
    return meeting if finding is None else refuse_at(tx, EDIT, finding, meeting)


def _keep_business(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """Note that a past meeting's agenda is being entered, so that its items are not passed to the next meeting yet."""
    is_past = is_agenda_past(meeting.meeting, meeting.sitting, tx.now())
    return change(tx, meeting, agenda_edited_at=tx.now()) if is_past else meeting


def _load_item(tx: Transaction, item_id: str) -> tuple[MeetingFacts, AgendaItem] | Refusal:
    unlocked = tx.item(item_id)
    meeting = load_editable(tx, unlocked.meeting if unlocked else "")
    if isinstance(meeting, Refusal):
        return meeting
    adopt_current_numbering(tx, meeting.meeting.id)
    item = next(item for item in tx.items(meeting.meeting.id) if item.id == item_id)
    if is_item_hidden(tx, item.id, tx.act.person):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "item-hidden", "meeting"), meeting)
    if not lies_ahead(item):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "item-gone", "meeting"), meeting)
    return meeting, item


def _read_details(item: AgendaItem, command: EditItem) -> tuple[dict[str, str | int | None], dict[str, Finding | None]]:
    """Return the columns that the command changes, and any errors in them."""
    values: dict[str, str | int | None] = {}
    errors: dict[str, Finding | None] = {}
    if command.label is not None:
        label = clean_text(command.label)
        values["label"] = label or None
        errors["label"] = entry_error("item-number-unreadable") if label and not is_label(label) else None
    if command.presenter is not None:
        values["presenter"] = command.presenter
    if command.papers is not None:
        values["papers"] = papers = clean_text(links_typed(command.papers), lines=True)
        errors["papers"] = check_words(papers, name="note", limit=PAPERS_LIMIT, required=False)
    if command.minutes is not None:
        allowed = {str(number): number for number in range(1, MAX_MINUTES_ALLOWED + 1)}
        typed = clean_text(command.minutes)
        values["minutes_allowed"] = allowed.get(typed)
        if typed and typed not in allowed:
            errors["minutes"] = entry_error("minutes-allowed-unreadable", most=MAX_MINUTES_ALLOWED)
    return {name: value for name, value in values.items() if value != getattr(item, name)}, errors


def _list_numbers(tx: Transaction, item: AgendaItem) -> list[str]:
    """Return the positions that an item can have."""
    listed = [other for other in tx.items(item.meeting) if is_listed(other)]
    return [str(listed.index(other) + 1) for other in list_group(listed, item)]


def _move_and_log(tx: Transaction, item: AgendaItem, index: int) -> bool:
    is_moved = move_to_position(tx, item, index)
    if is_moved:
        store_headings(tx, item.meeting)  # Moving changes the numbers that Quorate gave.
        order = [other.id for other in tx.items(item.meeting)]
        tx.log(item.body, "slack:agenda:item-moved", {"item": item.id, "meeting": item.meeting, "order": order})
    return is_moved


def _check_title(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, title: str) -> Finding | None:
    if item.kind not in OWN_KINDS:
        return not_met(meeting.terms, "item-required", "meeting")
    return check_title(tx, meeting, item, title)


def _check_removable(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Finding | None:
    if item.kind is ItemKind.MINUTES and is_typed_minutes(tx.meeting(item.decision)):
        return None
    if item.kind not in OWN_KINDS:
        return not_met(meeting.terms, "item-required", "meeting")
    if (finding := check_carried_over(tx, meeting.terms, item)) is not None:
        return finding
    agreed_at = [
        agreement.at for agreement in tx.all(Agreement, meeting=item.meeting) if agreement.about is Consent.AGENDA
    ]
    is_own_and_unagreed = item.proposed_by == tx.act.person and all(at <= item.proposed_at for at in agreed_at)
    needs_setter = bool(agreed_at) if is_listed(item) else not is_own_and_unagreed
    needs_setter = needs_setter and not is_agenda_past(meeting.meeting, meeting.sitting, tx.now())
    if needs_setter and check_may_agree(tx, meeting, tx.act.person) is not None:
        return not_met(meeting.terms, "removal-needs-setter", "meeting")
    return check_not_in_notice(tx, meeting, item)


@dataclass(frozen=True, slots=True, kw_only=True)
class EditHeading:
    """An empty field removes what the meeting had."""

    act: Act
    meeting: str
    name: str = ""
    opening_words: str = ""


def edit_heading(tx: Transaction, command: EditHeading) -> AgendaEdited | Refusal | FieldErrors:
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    name, opening = clean_text(command.name), clean_text(command.opening_words, lines=True)
    errors = {
        "name": check_words(name, name="text", limit=NAME_LIMIT, required=False),
        "opening_words": check_words(opening, name="text", limit=OPENING_LIMIT, required=False),
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    if (name, opening) != (meeting.sitting.name or "", meeting.sitting.opening_words or ""):
        note_edit(tx, change(tx, meeting, name=name or None, opening_words=opening or None))
        texts = {key: tx.text(text) if text else None for key, text in (("title", name), ("words", opening))}
        tx.log(meeting.body.id, "slack:agenda:heading-edited", {"meeting": command.meeting, **texts})
    return AgendaEdited(meeting=command.meeting)


class Sent(StrEnum):
    AGENDA = "agenda"
    UPDATE = "update"
    FOR_AGREEMENT = "for-agreement"


@dataclass(frozen=True, slots=True, kw_only=True)
class SendAgenda:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaSent:
    meeting: str
    sent: Sent


def send_agenda(tx: Transaction, command: SendAgenda) -> AgendaSent | Refusal:
    """Send the agenda as it stands. If the sender is one of those who set it, this is their agreement."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    if is_agenda_past(meeting.meeting, meeting.sitting, tx.now()):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-past", "meeting"), meeting)
    meeting = prepared(tx, meeting, tx.now())
    if not anything_on(tx, meeting):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-still-empty", "meeting"), meeting)
    missing, is_update = agenda_waits_for(tx, meeting), meeting.sitting.agenda_agreed_at is not None
    if is_update and not missing and not has_unagreed_changes(tx, meeting):
        return _send_update(tx, meeting)

    if not _can_agree(tx, meeting, missing, command.act.person):
        _ask_for_agreement(tx, meeting, missing)
        return AgendaSent(meeting=command.meeting, sent=Sent.FOR_AGREEMENT)
    agreed = agree_agenda(tx, AgreeAgenda(act=command.act, meeting=command.meeting))
    if isinstance(agreed, Refusal):
        return agreed
    sent = Sent.UPDATE if is_update else Sent.AGENDA
    return AgendaSent(meeting=command.meeting, sent=Sent.FOR_AGREEMENT if agreed.missing else sent)


def _can_agree(tx: Transaction, meeting: MeetingFacts, missing: tuple[str, ...], person: str) -> bool:
    is_awaited = not missing or not set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))
    return is_awaited and check_may_agree(tx, meeting, person) is None


def is_with_others(tx: Transaction, query: MeetingQuery) -> bool:
    """Return whether the agenda as it stands has been sent for agreement, and the reader has nothing to add to that."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or _can_agree(tx, meeting, agenda_waits_for(tx, meeting), query.act.person):
        return False
    if any(_is_already_asked(tx, meeting, person) for person in setters(tx, meeting)):
        return True
    changed_at = find_last_change(tx, meeting)
    moments = {
        *map(get_change_time, tx.items(query.meeting)),
        *(agreement.at for agreement in tx.all(Agreement, meeting=query.meeting)),
    }
    return any(
        tx.posted_at(make_key("agenda-asked", name_agenda(query.meeting, moment), person)) is not None
        for moment in moments
        if changed_at is None or moment >= changed_at
        for person in setters(tx, meeting)
    )


def _is_already_asked(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Until an agenda is first agreed, a request about a late item does not say that the rest is ready."""
    return meeting.sitting.agenda_agreed_at is not None and has_late_request(tx, meeting, person)


def _send_update(tx: Transaction, meeting: MeetingFacts) -> AgendaSent | Refusal:
    if meeting.sitting.agenda_edited_at is None and not has_unsent_papers(tx, meeting):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-unchanged", "meeting"), meeting)
    circulate_agenda(tx, meeting, is_update=True)
    tx.log(meeting.body.id, "slack:agenda:update-sent", {"meeting": meeting.meeting.id})
    return AgendaSent(meeting=meeting.meeting.id, sent=Sent.UPDATE)


def _ask_for_agreement(tx: Transaction, meeting: MeetingFacts, missing: tuple[str, ...]) -> None:
    """Ask each person whose agreement is needed. They are asked again only if an item has been added or renamed."""
    changed_at = max(map(get_change_time, tx.items(meeting.meeting.id)))
    for person in setters(tx, meeting):
        is_awaited = not missing or not set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))
        if is_awaited and not _is_already_asked(tx, meeting, person):
            tell_at(tx, "agenda-asked", meeting, person, name_agenda(meeting.meeting.id, changed_at))
    tx.log(meeting.body.id, "slack:agenda:agreement-asked", {"meeting": meeting.meeting.id})


@dataclass(frozen=True, slots=True, kw_only=True)
class BringForward:
    act: Act
    meeting: str
    """The meeting that is to take it."""
    task: str


def bring_forward(tx: Transaction, command: BringForward) -> AgendaEdited | Refusal:
    """Put a task's business on an earlier agenda as the acting user's own item. Removing that item undoes this."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    year = plan_year(tx, Schedule(tx, meeting.body))
    business = next((business for business in year if business.due.key == command.task), None)
    if business is None or business.earlier is None or business.earlier.id != command.meeting:
        return refuse_at(tx, EDIT, not_met(meeting.terms, "business-moved", "meeting"), meeting)
    if business.source is not None and is_item_hidden(tx, business.source.id, tx.act.person):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "item-hidden", "meeting"), meeting)
    is_late = is_late_from(tx, meeting, tx.act.person)
    move = Move(
        remove=business.pending,
        to=command.meeting,
        source=business.source,
        task=business.due,
        is_proposed=True,
        is_late=is_late,
    )
    if (item := apply_move(tx, move)) is not None:
        data = {"item": item.id, "late": is_late, "title": tx.text(item.title)}
        tx.log(meeting.body.id, "slack:agenda:item-added", data)
        if is_late:
            ask_setters(tx, meeting, item.id)
    return AgendaEdited(meeting=command.meeting, needs_agreement=is_late)
