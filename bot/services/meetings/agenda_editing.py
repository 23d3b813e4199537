"""Edit an agenda before its meeting: add, change, move and remove items. Every change is saved and logged at once."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import is_label, read_agenda
from bot.rules.parsing.links import PAPERS_LIMIT, links_typed
from bot.services.agenda.agenda import LeftOut, check_may_agree, leave_off
from bot.services.agenda.agreement import ask_setters, note_edit
from bot.services.agenda.coming import prepared
from bot.services.agenda.items import is_late_from, lies_ahead
from bot.services.agenda.order import is_listed, list_part, move_within_part
from bot.services.agenda.outside_minutes import (
    add_outside_minutes,
    check_minutes_date,
    is_typed_minutes,
    remove_outside_minutes,
)
from bot.services.agenda.paper_changes import replace_links
from bot.services.agenda.pasted import check_lines, clean_agenda
from bot.services.agenda.removing import check_carried_over
from bot.services.agenda.separating import separate_item
from bot.services.agenda.sub_items import (
    adopt_current_numbering,
    can_renumber,
    follow_new_number,
    store_headings,
    would_spread_safeguards,
)
from bot.services.common.fields import FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.agenda_check import AgendaCheck, LineAnswers, apply_answers, build_check, check_answers
from bot.services.meetings.agenda_renaming import check_not_in_notice, check_title, find_title_links, rename
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_hours import is_agenda_past
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.sitting_changes import change
from storage.facts import Act, Agreement, Consent, ItemKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.people.meeting_facts import ItemQuery, MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

EDIT = "agenda-edit"
MAX_MINUTES_ALLOWED = 480
OWN_KINDS = (ItemKind.MATTER, ItemKind.STANDING)
"""The kinds of item that can be renamed, removed or moved to the other part. The rest have to be on the agenda."""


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


@dataclass(frozen=True, slots=True, kw_only=True)
class MoveItem:
    act: Act
    item: str
    by: int
    """How many places down. A negative number moves it up. It stays in its part."""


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
    return None if lines else FieldErrors(errors={"titles": _build_error("title-empty")})


def _prepare_check(tx: Transaction, meeting: MeetingFacts, command: AddItems) -> AgendaCheck:
    stored = {item.id for item in tx.items(command.meeting)}
    if command.minutes_date:
        add_outside_minutes(tx, meeting, command.minutes_date)
        note_edit(tx, meeting)
    meeting = prepared(tx, _keep_business(tx, meeting), tx.now())
    return build_check(tx, meeting, clean_agenda(command.titles), command.line_answers, stored)


def edit_item(tx: Transaction, command: EditItem) -> AgendaEdited | Refusal | FieldErrors:
    """Change an item's title, number, position, presenter, time or papers."""
    loaded = _load_item(tx, command.item)
    if isinstance(loaded, Refusal):
        return loaded
    meeting, item = loaded
    title = None if command.title is None else clean_text(command.title)
    title = None if title == (item.proposed_title or item.title) else title
    details, errors = _read_details(item, command)
    numbers = _list_numbers(tx, item)
    if command.position is not None and command.position not in numbers:
        errors["position"] = _build_error("position-unknown")
    is_separated = bool(item.heading) and command.leaves_heading == item.heading
    if "label" in details and not is_separated:
        errors["label"] = errors["label"] or _check_number(tx, item, clean_text(command.label or "") or None)
    if title is not None:
        errors["title"] = _check_title(meeting, item, title)
    if (error := wrong_fields(errors)) is not None:
        return error
    links = find_title_links(tx, item, title, command.same_matter)
    if links.questions is not None:
        return links.questions

    before = tx.items(item.meeting)
    is_changed = command.position is not None and _move_and_log(tx, item, numbers.index(command.position))
    _store_details(tx, meeting, item, details)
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
        return _build_error("heading-fixed")
    return _build_error("heading-spreads") if would_spread_safeguards(tx, item, number) else None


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
    if is_listed(item) and _move_and_log(tx, item, list_part(tx.items(item.meeting), item).index(item) + command.by):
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
        errors["label"] = _build_error("item-number-unreadable") if label and not is_label(label) else None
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
            errors["minutes"] = _build_error("minutes-allowed-unreadable", most=MAX_MINUTES_ALLOWED)
    return {name: value for name, value in values.items() if value != getattr(item, name)}, errors


def _list_numbers(tx: Transaction, item: AgendaItem) -> list[str]:
    """Return the positions that an item can have without leaving its part."""
    listed = [other for other in tx.items(item.meeting) if is_listed(other)]
    return [str(listed.index(other) + 1) for other in list_part(listed, item)]


def _move_and_log(tx: Transaction, item: AgendaItem, index: int) -> bool:
    is_moved = move_within_part(tx, item, index)
    if is_moved:
        store_headings(tx, item.meeting)  # Moving changes the numbers that Quorate gave.
        order = [other.id for other in tx.items(item.meeting)]
        tx.log(item.body, "slack:agenda:item-moved", {"item": item.id, "meeting": item.meeting, "order": order})
    return is_moved


def _check_title(meeting: MeetingFacts, item: AgendaItem, title: str) -> Finding | None:
    if item.kind not in OWN_KINDS:
        return not_met(meeting.terms, "item-required", "meeting")
    return check_title(meeting, item, title)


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
    return check_not_in_notice(meeting, item)


def _build_error(code: str, **facts: int) -> Finding:
    return Finding(code=code, met=False, facts=facts, reading="entry")
