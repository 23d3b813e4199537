"""Add items to an agenda before, during or after its meeting, leave them off, and agree the agenda."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.rules.conduct.meetings import may_set_agenda, sets_agenda
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.agendas import SUB_ITEM, AgendaLine, read_agenda
from bot.rules.parsing.text import PAPERS_LIMIT, links_typed
from bot.rules.terms.offices import map_second_seats
from bot.services.agenda.agreement_requests import (
    anything_on,
    ask_setters,
    find_last_change,
    has_unagreed_changes,
    has_unanswered_request,
    list_up_to_date,
    note_edit,
    proposed,
    setters,
)
from bot.services.agenda.automatic_items import prepared, update_agendas
from bot.services.agenda.items import (
    enter_item,
    find_item_deadline,
    is_item_pending,
    is_late_from,
    is_other_business,
    set_title,
)
from bot.services.agenda.later_business import KEPT_OPEN, choose_confidentiality, keep_from
from bot.services.agenda.order import gather_parts, keep_sent_numbers, list_with_parts, place_item, store_order
from bot.services.agenda.papers import circulate_agenda
from bot.services.agenda.pasting import check_lines
from bot.services.agenda.sub_items import set_heading, store_added_heading, store_headings
from bot.services.agenda.unfinished_business import (
    add_linked_item,
    check_remover,
    find_item_links,
    find_line_links,
    find_numbered_heading,
    has_title,
    next_after,
)
from bot.services.checks.fields import (
    ITEM_TITLE_LIMIT,
    REASON_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    wrong_fields,
)
from bot.services.checks.permissions import Phase, check_permission, not_met
from bot.services.matters.headings import (
    Label,
    get_sort_key,
    has_own_numbering,
    is_part_of,
    label_items,
    list_headings,
    list_parts,
)
from bot.services.matters.resemblance import Wording
from bot.services.participants.body_roles import roles_in
from bot.services.participants.confidentiality import check_not_kept_out, is_item_hidden, item_told
from bot.services.participants.kept_out import KEPT_FROM, check_kept_from
from bot.services.participants.meeting_facts import MeetingFacts, was_observed
from bot.services.participants.meeting_roles import (
    actors_at,
    find_excused_setters,
    first_met,
    list_agreeing_seats,
    list_covered_offices,
    load_meeting,
    lock_item,
    out_of_phase,
    unfit_at,
)
from bot.services.results.earlier_matters import Links, NewBusiness
from bot.services.results.outcomes import overtaken
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.proxy_messages import tell_proxy_voters
from bot.services.shared_writes.refusals import refuse, refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, AgendaItem, Agreement, Consent, Decision, ItemKind, ItemState, Meeting, StandingItem
from storage.message_keys import name_agenda
from storage.queries.inbox import service_result
from storage.transaction import Transaction

WORDS_LIMIT = 1500

_LAST_PART = re.compile(r"(\d+|(?<![a-zA-Z])[a-yA-Y])(?=\W*$)")


# Take a matter that is raised under "Any other business".
# Each one gets an ordinary item, so that it has its own interests, confidentiality and attempts, and can be deferred.


def can_raise(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person can record that the meeting agreed to take a new matter as other business."""
    current = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    if current is None or current.standing != StandingItem.OTHER_BUSINESS or meeting.presider is None:
        return False
    return unfit_at(tx, "tabling", meeting, person) is None and not _needs_absent_setter(meeting)


def _needs_absent_setter(meeting: MeetingFacts) -> bool:
    """Return whether the terms have a deadline for items, and someone who must agree to waive it is absent.

    The person in the chair answers for the Chair, unless their own agreement is needed as well.
    """
    if find_item_deadline(meeting) is None:
        return False
    seconds, chair = map_second_seats(meeting.terms, meeting.holders), meeting.terms.chair or ""
    required = {seconds.get(seat, seat) for seat in sets_agenda(meeting.terms) if meeting.holders.get(seat)}
    absent = required - {seconds.get(seat, seat) for seat in meeting.there}
    return bool(absent if meeting.chair_seat in required else absent - {seconds.get(chair, chair)})


def find_waiting_item(tx: Transaction, meeting: MeetingFacts, title: str) -> AgendaItem | None:
    """Return the late item with this title that awaits agreement, if the acting user may read it."""
    namesakes = (item for item in proposed(tx, meeting) if has_title(item, title))
    return next((item for item in namesakes if not is_item_hidden(tx, item.id, tx.act.person)), None)


def take_raised_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> MeetingFacts:
    """Accept a late item on the word of the acting user, and make it the current one."""
    tx.update_item(item.id, state=ItemState.ACCEPTED)
    place_item(tx, item)
    tx.log(meeting.body.id, "slack:agenda:item-taken", {"item": item.id, "allowed_by_seat": meeting.chair_seat})
    return change(tx, meeting, item=item.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class AddItem:
    """`papers` has one link per line. `confidential` is the reason to limit the item to members, or empty."""

    act: Act
    meeting: str
    title: str
    words: str = ""
    papers: str = ""
    confidential: str = ""
    kept_from: tuple[str, ...] = ()
    same_matter: Mapping[str, str] = field(default_factory=dict)
    is_reason_preset: bool = False
    """This and `same_matter` are as in `OpenDecision`."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemAdded:
    """`late` means that the item awaits the agreement of those who set the agenda."""

    item: str
    meeting: str
    title: str
    late: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreeAgenda:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaAgreed:
    """`missing` lists the seats that still have to agree. If it is empty, the agenda is agreed."""

    meeting: str
    missing: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaveOut:
    act: Act
    item: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LeftOut:
    item: str
    meeting: str
    title: str


def add_item(tx: Transaction, command: AddItem) -> ItemAdded | Refusal | FieldErrors:
    """Add an agenda item. If it is late, or the agenda is already agreed, it needs the agenda setters' agreement.

    Under "Any other business", someone who runs the meeting records that agreement, and the item is taken at once.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "agenda-item", meeting, command.act.person)
    if finding is not None:
        return refuse_at(tx, "agenda-item", finding, meeting)
    line = next(iter(read_agenda(clean_text(command.title))), AgendaLine("", ""))
    command = replace(
        command,
        title=line.title,
        words=clean_text(command.words, lines=True),
        papers=clean_text(links_typed(command.papers), lines=True),
        confidential=clean_text(command.confidential, lines=True),
    )
    errors = {
        "title": check_words(command.title, name="title", limit=ITEM_TITLE_LIMIT),
        "words": check_words(command.words, name="text", limit=WORDS_LIMIT, required=False),
        "papers": check_words(command.papers, name="note", limit=PAPERS_LIMIT, required=False),
        "confidential": check_words(command.confidential, name="reason", limit=REASON_LIMIT, required=False),
    }
    if (error := wrong_fields(errors)) is not None:
        return error
    is_raised = can_raise(tx, meeting, command.act.person)
    # With anything more than a title, taking the waiting item would lose what was typed.
    is_title_only = not (command.words or command.papers or command.confidential or command.kept_from)
    item = find_waiting_item(tx, meeting, command.title) if is_raised and is_title_only else None
    if item is None:
        links = _find_links(tx, meeting, command, line.label)
        if links.questions is not None:
            return links.questions
        reason = choose_confidentiality(tx, command, links)
        if (finding := check_kept_from(tx, meeting.body.id, command.kept_from, reason)) is not None:
            return FieldErrors(errors={KEPT_FROM: finding})
        meeting = prepared(tx, meeting, tx.now())
        item = _enter_item(
            tx, meeting, command, links, line.label, late=is_raised or is_late_from(tx, meeting, tx.act.person)
        )
    if is_raised:
        meeting = take_raised_item(tx, meeting, item)
        store_headings(tx, item.meeting)
    if needs_agreement := item.late and not is_raised:
        ask_setters(tx, meeting, item.id)
    return ItemAdded(item=item.id, meeting=meeting.meeting.id, title=command.title, late=needs_agreement)


def _find_links(tx: Transaction, meeting: MeetingFacts, command: AddItem, label: str) -> Links:
    new = NewBusiness(
        body=meeting.body.id,
        person=command.act.person,
        wording=Wording(command.title, command.words),
        answers=command.same_matter,
        can_ask=True,
        heading=find_numbered_heading(tx.items(meeting.meeting.id), label),
    )
    return find_item_links(tx, new)


def _enter_item(
    tx: Transaction, meeting: MeetingFacts, command: AddItem, links: Links, label: str, *, late: bool
) -> AgendaItem:
    typed = {"title": command.title, "words": command.words, "papers": command.papers, "label": label or None}
    if label:
        keep_sent_numbers(tx, meeting.meeting.id, tx.items(meeting.meeting.id))
    reason = choose_confidentiality(tx, command, links) or None
    item = add_linked_item(tx, meeting, tx.now(), links, late=late, confidential=reason, **typed)
    tx.log(meeting.body.id, "slack:agenda:item-added", {"item": item.id, "late": late, "title": tx.text(item.title)})
    if command.is_reason_preset and item.confidential is None:
        tx.log(meeting.body.id, KEPT_OPEN, {"item": item.id})
    store_added_heading(tx, item)
    keep_from(tx, item, command.kept_from)
    return item


def agreed_seats(tx: Transaction, house: MeetingFacts) -> frozenset[str]:
    """Return the seats that have agreed to the current agenda, plus those whose agreement is not needed.

    Once it has gone out, someone who returns or is appointed is not awaited until it changes.
    """
    changed_at, sent_at = find_last_change(tx, house), house.sitting.agenda_agreed_at
    if sent_at is not None and (changed_at is None or changed_at <= sent_at):
        return frozenset(sets_agenda(house.terms))
    agreed = {
        seat
        for agreement in tx.all(Agreement, meeting=house.meeting.id)
        if agreement.about is Consent.AGENDA and (changed_at is None or agreement.at >= changed_at)
        for seat in (agreement.seat, *house.seats_of(agreement.person))
    }
    vacant = {seat for seat in sets_agenda(house.terms) if house.in_post.get(seat) is None}
    return frozenset(agreed | vacant | find_excused_setters(tx, house))


def agenda_waits_for(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return the seats that still have to agree to the agenda."""
    agreed = agreed_seats(tx, house)
    return tuple(seat for seat in sets_agenda(house.terms) if seat not in agreed)


def agree_agenda(tx: Transaction, command: AgreeAgenda) -> AgendaAgreed | Refusal:
    """Record agreement to the current agenda. The last agreement accepts any late items and sends it to everyone."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding = check_may_agree(tx, meeting, person) or out_of_phase(meeting, Phase.OPEN)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, meeting)
    now = tx.now()
    meeting = prepared(tx, meeting, now)
    missing_before = agenda_waits_for(tx, meeting)
    if not anything_on(tx, meeting):
        return refuse_at(tx, "agenda-agreement", not_met(meeting.terms, "agenda-still-empty", "meeting"), meeting)
    if meeting.sitting.agenda_agreed_at is not None and not missing_before and not has_unagreed_changes(tx, meeting):
        return refuse_at(tx, "agenda-agreement", not_met(meeting.terms, "agenda-already-set", "meeting"), meeting)

    seat = next(iter(list_agreeing_seats(tx, meeting, person)), "")
    fact = Agreement(
        team=meeting.meeting.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        about=Consent.AGENDA,
        seat=seat,
        person=person,
        at=now,
    )
    tx.add(fact)
    tx.log(meeting.body.id, "slack:agenda:agreed", {"meeting": meeting.meeting.id, "seat": seat})
    missing = agenda_waits_for(tx, meeting)

    if missing:
        for setter in setters(tx, meeting):
            is_awaited = setter != person and not set(list_agreeing_seats(tx, meeting, setter)).isdisjoint(missing)
            if is_awaited and not has_unanswered_request(tx, meeting, setter):
                tell_at(tx, "agenda-asked", meeting, setter, name_agenda(meeting.meeting.id, now))
    else:
        _finalise_agenda(tx, meeting, now)
    return AgendaAgreed(meeting=meeting.meeting.id, missing=missing)


def _finalise_agenda(tx: Transaction, meeting: MeetingFacts, now: datetime) -> None:
    agreed_by = list_up_to_date(tx, meeting)
    raised = {item.id for item in tx.items(meeting.meeting.id) if is_other_business(item)}
    for item in proposed(tx, meeting):
        tx.update_item(item.id, state=ItemState.ACCEPTED)
        place_item(tx, item)
        gather_parts(tx, item.meeting, {part.id for part in list_parts(tx.items(item.meeting), item.id)})
    store_headings(tx, meeting.meeting.id)
    for item in tx.items(meeting.meeting.id):
        if item.proposed_title and item.state is ItemState.ACCEPTED:
            set_title(tx, item, item.proposed_title)
    change(tx, meeting, agenda_agreed_at=now)  # Results that are still to be confirmed now join the agenda.
    update_agendas(tx, meeting.body.id, revived=meeting.meeting.id)  # They are notified below.
    for item in tx.items(meeting.meeting.id):
        if item.notified_at is None and item.state is ItemState.ACCEPTED and item.id not in raised:
            tx.update_item(item.id, notified_at=now)
    meeting = change(tx, meeting, agenda_agreed_at=now)
    circulate_agenda(tx, meeting, agreed_by=agreed_by)


def check_may_agree(tx: Transaction, house: MeetingFacts, person: str) -> Finding | None:
    """Return why the person has no part in setting the agenda, or None. Everyone named in the terms has a part."""
    if not set(sets_agenda(house.terms)).isdisjoint(list_agreeing_seats(tx, house, person)):
        return None
    kind = house.meeting.kind
    capacities = (*list_covered_offices(tx, house.body.id, house.terms, person), *actors_at(tx, house, person))
    findings = [may_set_agenda(house.terms, by=actor, kind=kind) for actor in capacities]
    finding = first_met(findings)
    return None if finding.met else finding


def leave_out(tx: Transaction, command: LeaveOut) -> LeftOut | Refusal:
    """Leave an item off the agenda, and notify the person who proposed it."""
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = check_may_agree(tx, meeting, command.act.person) or out_of_phase(meeting, Phase.OPEN)
    if finding is None and item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        finding = not_met(meeting.terms, "item-settled", "meeting", title=item_told(tx, item, tx.act.person).title)
    finding = finding or check_remover(tx, meeting.terms, item)
    if finding is not None:
        return refuse_at(tx, "agenda-agreement", finding, meeting)
    return leave_off(tx, meeting, item)


def leave_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> LeftOut:
    """Record that the acting user left an item off, and tell the people concerned."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now(), left_off_by=tx.act.person)
    place_item(tx, item)
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})
    tell_proxy_voters(tx, item)

    if item.state is ItemState.ACCEPTED:
        note_edit(tx, house)
    if item.proposed_by not in ("", tx.act.person) and item.kind is ItemKind.MATTER:
        tell_at(tx, "item-left-out", house, item.proposed_by, item.id, item=item.id)
    return LeftOut(item=item.id, meeting=house.meeting.id, title=item.title)


# Add an item or sub-item that a meeting took, while it is being written up.
# Like the rest of a past meeting's agenda, it needs no one's agreement. Members had no notice of it, so a motion that
# needs notice is still refused. No other item's number changes.


@dataclass(frozen=True, slots=True, kw_only=True)
class AddMissingItem:
    """It follows the item `after` and that item's sub-items, and keeps any number that starts its `title`.

    A sub-item keeps only a number that belongs under `after`, and is as confidential as that item.
    """

    act: Act
    after: str
    title: str
    is_sub_item: bool = False
    confidential: str = ""
    kept_from: tuple[str, ...] = ()


def map_main_items(labels: Mapping[str, Label]) -> dict[str, list[str]]:
    """Return the IDs of each main item's sub-items, by its ID."""
    headings = {ident: label.heading for ident, label in labels.items()}
    main: dict[str, list[str]] = {ident: [] for ident, heading in headings.items() if heading is None}
    for ident in labels:
        if above := list_headings(ident, headings):
            main[above[-1]].append(ident)
    return main


def add_missing_item(tx: Transaction, command: AddMissingItem) -> ItemAdded | Refusal | FieldErrors:
    after = tx.item(command.after)
    meeting = load_meeting(tx, after.meeting) if after else None
    if after is None or meeting is None or (command.is_sub_item and is_item_hidden(tx, after.id, command.act.person)):
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "agenda-item", finding, meeting)
    items = tx.items(after.meeting)
    labels = label_items(items)
    parts = map_main_items(labels).get(after.id)
    if parts is None or was_observed(meeting.meeting, meeting.sitting, tx.now()):
        return refuse_unknown("step-changed")
    after = next(item for item in items if item.id == after.id)
    last = list_with_parts(items, after)[-1].id
    title, reason = clean_text(command.title), clean_text(command.confidential, lines=True)
    line = next(iter(read_agenda(title)), AgendaLine("", ""))
    if command.is_sub_item and line.label and not _is_number_under(line.label, after, last, items):
        line = AgendaLine("", title)
    errors = {
        "title": check_words(line.title, name="title", limit=ITEM_TITLE_LIMIT) or check_lines([line], items),
        "confidential": check_words(reason, name="reason", limit=REASON_LIMIT, required=False),
        KEPT_FROM: check_kept_from(tx, after.body, command.kept_from, reason),
    }
    if (error := wrong_fields(errors)) is not None:
        return error

    confidential = after.confidential if command.is_sub_item else reason or None
    siblings = [labels[part] for part in parts if labels[part].heading == after.id]
    number = None
    if command.is_sub_item:
        number = SUB_ITEM if has_own_numbering(items) else _number_sub_item(labels[after.id], siblings)
    links = find_line_links(tx, meeting, line.title, after.id if command.is_sub_item else "")
    fields = {"title": line.title, "label": line.label or number, "confidential": confidential}
    if line.label and not command.is_sub_item:
        keep_sent_numbers(tx, after.meeting, items)
    item = add_linked_item(tx, meeting, tx.now(), links, **fields)
    _insert(tx, item, last, labels)
    if command.is_sub_item:
        tx.update_item(item.id, inherits_confidentiality=confidential is not None or None)
        set_heading(tx, item, after)
    keep_from(tx, item, command.kept_from)
    store_headings(tx, item.meeting)
    tx.log(meeting.body.id, "slack:agenda:item-added", {"item": item.id, "late": False, "title": tx.text(item.title)})
    return ItemAdded(item=item.id, meeting=item.meeting, title=line.title, late=False)


def _is_number_under(number: str, heading: AgendaItem, last: str, items: Sequence[AgendaItem]) -> bool:
    """Return whether a number that follows the item `last` is a part of `heading`. A planning reference is not."""
    position = [item.id for item in items].index(last) + 1
    labels = label_items([*items[:position], replace(heading, id="", label=number, heading=None), *items[position:]])
    own, above = labels[""], labels[heading.id]
    return own.is_numbered == above.is_numbered and is_part_of(own.cited, above.cited)


def _number_sub_item(heading: Label, parts: list[Label]) -> str:
    """Continue the numbering of an item's parts, as in 3.3 or c), or start it."""
    numbered = [part for part in parts if is_part_of(part.cited, heading.cited)]
    alike = [part.shown for part in sorted(numbered, key=lambda part: get_sort_key(part.cited))]
    last = _LAST_PART.search(alike[-1]) if alike else None
    if last is None:
        return f"{heading.cited}.{len(alike) + 1}"
    following = str(int(last[0]) + 1).zfill(len(last[0])) if last[0].isdigit() else chr(ord(last[0]) + 1)
    return _LAST_PART.sub(following, alike[-1])


def _insert(tx: Transaction, item: AgendaItem, after: str, before: Mapping[str, Label]) -> None:
    """Move an item into place. If that would renumber others, store the numbers that they had."""
    others = [other for other in tx.items(item.meeting) if other.id != item.id]
    position = [other.id for other in others].index(after) + 1
    store_order(tx, [*others[:position], tx.item(item.id) or item, *others[position:]])
    now = label_items(tx.items(item.meeting))
    if any(now[ident].cited != label.cited for ident, label in before.items() if label.is_numbered):
        for other in others:
            if other.id in before and not other.label and before[other.id].is_numbered:
                tx.update_item(other.id, label=before[other.id].shown, can_be_unnumbered=False)


@dataclass(frozen=True, slots=True, kw_only=True)
class BringToMeeting:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Brought:
    """`held_at` is the meeting's time in ISO format, or "" if no suitable meeting is planned and nothing was done.

    `before` means that it was already on the agenda. `waits` means that those who set the agenda must agree to it.
    """

    decision: str
    held_at: str = ""
    zone: str = ""
    before: bool = False
    waits: bool = False


def bring_to_meeting(tx: Transaction, command: BringToMeeting) -> Brought | Refusal:
    """Put an undecided proposal, with its text and papers, on the agenda of the next planned meeting."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    body = tx.body(decision.body) if decision else None
    if decision is None or body is None:
        return refuse_unknown("no-such-decision")
    terms, now = tx.terms_on(decision), tx.now()
    finding = check_permission(
        "agenda-after-vote", roles_in(tx, body, command.act.person), decision=decision, terms=terms, now=now
    )
    finding = finding or check_not_kept_out(tx, decision, command.act.person)
    if (finding := finding or overtaken(tx, decision, "meeting")) is not None:
        return refuse(tx, "agenda-after-vote", finding, decision)
    if (existing := _find_existing_item(tx, decision)) is not None:
        return _build_result(decision, *existing, before=True)
    meeting = next_after(tx, body.id, now)
    if meeting is None:
        return Brought(decision=decision.id)
    return _build_result(decision, meeting.meeting, put_on_agenda(tx, meeting, decision))


def _find_existing_item(tx: Transaction, decision: Decision) -> tuple[Meeting, AgendaItem] | None:
    """Return the latest meeting that has still to take the decision, with its item."""
    for meeting in reversed(tx.meetings(decision.body, after=decision.closed_at)):
        for item in tx.items(meeting.id):
            if item.decision == decision.id and item.kind is ItemKind.MATTER and is_item_pending(tx, item):
                return meeting, item
    return None


def put_on_agenda(tx: Transaction, house: MeetingFacts, decision: Decision) -> AgendaItem:
    """Add an agenda item for a decision, with its text and papers, and return the item."""
    now = tx.now()
    house = prepared(tx, house, now)
    item = enter_item(
        tx,
        house,
        now,
        title=decision.stored_title,
        words=decision.text,
        papers=decision.papers or "",
        late=is_late_from(tx, house, tx.act.person),
        decision=decision.id,
    )
    data = {"item": item.id, "late": item.late, "title": tx.text(item.title)}
    tx.log(house.body.id, "slack:agenda:item-added", data, decision=decision.id)
    if item.late:
        ask_setters(tx, house, item.id)
    return item


def _build_result(decision: Decision, meeting: Meeting, item: AgendaItem, *, before: bool = False) -> Brought:
    return Brought(
        decision=decision.id,
        held_at=meeting.held_at.isoformat(),
        zone=meeting.zone,
        before=before,
        waits=item.state is ItemState.PROPOSED,
    )
