"""Store agenda items with their outcomes, interests and dates of papers, and work out which are late.

Standing items take no motions, and are never carried to another meeting.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime
from typing import TypedDict, Unpack
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.facts.findings import Finding, Result
from bot.rules.parsing.agendas import Standing, find_standing, list_readings, read_agenda
from bot.rules.parsing.text import lines_typed
from bot.rules.terms.parts import Terms
from bot.services.agenda.notes import build_note
from bot.services.agenda.order import is_listed, place_item, store_letters
from bot.services.checks.permissions import Phase, not_met
from bot.services.checks.visibility import WITHHELD
from bot.services.matters.headings import find_scope, has_business_ahead, is_done_with_heading, list_parts
from bot.services.matters.interests import (
    MatterInterest,
    choose_seat,
    copy_fields,
    get_interest_id,
    list_item_interests,
)
from bot.services.matters.notices import is_line_taken
from bot.services.participants.meeting_facts import MeetingFacts, is_agenda_past
from bot.services.participants.meeting_roles import days_off, load_meeting, out_of_phase, unfit_at, unsettled
from bot.services.participants.presiding import asked_to_rule, find_heading_entry
from bot.services.results.outcomes import decided_under, ended, list_motions
from bot.services.results.referrals import find_deciding_motion, is_referred, led_to
from bot.services.shared_writes.proxy_messages import tell_proxy_voters
from bot.services.shared_writes.ruling_requests import announce_earlier_ruling, forward_requests
from storage.facts import (
    ActionPoint,
    AgendaItem,
    Decision,
    InError,
    ItemConflict,
    ItemKind,
    ItemState,
    Meeting,
    Sitting,
    SittingState,
    StandingItem,
)
from storage.facts.record_corrections import Hold
from storage.transaction import Transaction

UNDATED = "-"
_ADDRESS = re.compile(r"https?://\S+$")

AFTER_A_VOTE = {
    Result.REFERRED: ItemState.REFERRED,
    Result.DEFERRED: ItemState.DEFERRED,
    Result.DISPUTED: ItemState.DONE,
}
"""The item state that each of these results imposes, whichever outcome the meeting chooses."""

_DEFERRED_KINDS = (ItemKind.MATTER, ItemKind.MINUTES, ItemKind.NOTING)
"""A standing item is never deferred, and a ratification has its own procedure."""


def is_item_pending(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether a meeting that is not over has yet to decide or ratify this item."""
    if item.kind not in (ItemKind.MATTER, ItemKind.RATIFICATION):
        return False
    sitting = tx.sitting(item.meeting)
    is_over = sitting is not None and sitting.state in (SittingState.CLOSED, SittingState.STOOD_DOWN)
    return not is_over and has_business_ahead(tx, item)


def _takes_interests(tx: Transaction, item: AgendaItem) -> bool:
    """A part that is over still takes a new interest in its heading, because it may come back or be recounted."""
    if item.kind not in (ItemKind.MATTER, ItemKind.RATIFICATION) or item.state is ItemState.NOT_TAKEN:
        return False
    return any(is_item_pending(tx, business) for business in (item, *find_scope(tx, item).headings))


def apply_to_item(tx: Transaction, item: AgendaItem, *, announce: bool = True) -> None:
    """Give a pending agenda item an entry for each interest in it or its headings, with the ruling that applies now.

    With `announce`, the people concerned are told of each earlier ruling that it takes on.
    """
    interests = list_item_interests(tx, item, covers=())
    meeting = load_meeting(tx, item.meeting, lock=False) if interests and _takes_interests(tx, item) else None
    if meeting is None:
        return
    entries = {get_interest_id(entry): entry for entry in tx.item_conflicts(item.meeting, item.id)}
    for interest in sorted(interests, key=lambda interest: interest.ruling is None):
        entry = entries.get(interest.id)
        seat = choose_seat(interest.seat, meeting.seats_of(interest.declared_by))
        if entry is None and _needs_entry(tx, item, interest) and seat in meeting.terms.seat_ids:
            fields = copy_fields(tx, interest, is_confidential=item.confidential is not None)
            entry = ItemConflict(**fields, body=item.body, meeting=item.meeting, item=item.id, seat=seat)
            entry = replace(entry, ruling=interest.ruling, ruled_by=interest.ruled_by, ruled_at=interest.ruled_at)
            entry = replace(entry, asked=asked_to_rule(tx, meeting, entry))
            tx.add(entry)
            data = {"conflict": entry.id, "item": item.id, "of_seat": seat, "interest": interest.id}
            tx.log(item.body, "slack:item-conflict:brought", data)
            if announce and not _comes_from_open_meeting(tx, item) and not _awaits_write_up(tx, item, entry):
                _announce(tx, item, entry)
        elif (
            entry
            and (entry.ruling is None or is_item_pending(tx, item))
            and interest.ruling
            and interest.ruled_by
            and interest.ruled_at
            and (entry.ruling, entry.in_error) != (interest.ruling, interest.in_error)
        ):
            tx.rule_item_conflict(entry.id, interest.ruling, interest.ruled_by, interest.ruled_at)
            data = {"conflict": entry.id, "item": item.id, "of_seat": entry.seat, "ruling": interest.ruling.value}
            tx.log(item.body, "slack:item-conflict:ruled", data)
            if entry.in_error is not interest.in_error:
                tx.mark_in_error(entry, interest.in_error)


def _comes_from_open_meeting(tx: Transaction, item: AgendaItem) -> bool:
    """Until that meeting is closed, the deferral or the ruling may turn out to be a slip."""
    current = tx.sitting_now(item.body)
    return current != item.meeting and any(other.meeting == current for other in tx.matter_items(item.matter))


def _awaits_write_up(tx: Transaction, item: AgendaItem, entry: ItemConflict) -> bool:
    """Return whether a past meeting with no record yet had this matter and interest. It may have decided the matter."""
    for other in tx.matter_items(item.matter):
        sitting = tx.sitting(other.meeting) if other.meeting != item.meeting else None
        if sitting is None or sitting.state is not SittingState.CALLED:
            continue
        meeting, interests = tx.meeting(other.meeting), map(get_interest_id, tx.item_conflicts(other.meeting, other.id))
        if meeting is not None and meeting.held_at <= tx.now() and get_interest_id(entry) in interests:
            return True
    return False


def announce_carried_rulings(tx: Transaction, meeting: str) -> None:
    """When a meeting is closed or cancelled, announce the rulings that went with its business to another agenda."""
    declared = {entry.item for entry in tx.item_conflicts(meeting)}
    matters = dict.fromkeys(item.matter for item in tx.items(meeting) if item.id in declared)
    carried = (item for matter in matters for item in tx.matter_items(matter) if item.meeting != meeting)
    for item in carried:
        if is_item_pending(tx, item):
            for entry in tx.item_conflicts(item.meeting, item.id):
                _announce(tx, item, entry)


def _announce(tx: Transaction, item: AgendaItem, entry: ItemConflict) -> None:
    if item.kind is ItemKind.MATTER and find_heading_entry(tx, item, entry) is None:
        announce_earlier_ruling(tx, item, entry)


def _needs_entry(tx: Transaction, item: AgendaItem, interest: MatterInterest) -> bool:
    """A ruling that a vote lacks is requested on that vote, and only if its ratification depends on it."""
    if interest.ruling is not None or item.kind is ItemKind.MATTER:
        return interest.in_error is not InError.AGREED
    return all(get_interest_id(entry) != interest.id for entry in tx.conflicts(item.decision))


def list_links(item: AgendaItem) -> list[tuple[str, datetime | None]]:
    """Return each line of an item's papers, and when it was added if that is known."""
    lines, dates = _split(item.papers), (item.link_dates or "").split()
    if len(dates) != len(lines):  # Earlier releases stored no dates, and an erasure can join two lines.
        return [(line, None) for line in lines]
    return [
        (line, None if at == UNDATED else datetime.fromisoformat(at)) for line, at in zip(lines, dates, strict=True)
    ]


def date_links(papers: str, earlier: Iterable[AgendaItem], now: datetime | None) -> str | None:
    """Return the `link_dates` for `papers`. A link from an `earlier` item keeps its date, and others get `now`."""
    known = {_identify(line): at for item in earlier for line, at in list_links(item)}
    dates = [known.get(_identify(line), now) for line in _split(papers)]
    return " ".join(at.isoformat() if at else UNDATED for at in dates) if any(dates) else None


def count_missing(papers: str, others: str) -> int:
    """Return how many of the links in `papers` are not in `others`."""
    return len(set(map(_identify, _split(papers))) - set(map(_identify, _split(others))))


def list_withdrawals(item: AgendaItem) -> list[datetime]:
    return [datetime.fromisoformat(at) for at in (item.papers_withdrawn or "").split()]


def _split(papers: str) -> list[str]:
    return list(filter(None, map(str.strip, papers.split("\n"))))


def _identify(line: str) -> str:
    """Return a link's address, so that giving it another title doesn't make it another paper."""
    return match[0] if (match := _ADDRESS.search(line)) else line


def find_imposed_state(tx: Transaction, item: AgendaItem) -> ItemState | None:
    """Return the state that an item must take because one of its motions is still passed on, or None."""
    if not any(is_referred(tx, motion) for motion in list_motions(tx, item)):
        return None
    result = led_to(tx, item)
    return None if result is None else AFTER_A_VOTE.get(result)


def is_late(house: MeetingFacts, now: datetime, *, by_compiler: bool = False) -> bool:
    """Return whether an item added now would be late.

    It is late after the deadline in the terms, once the agenda is agreed, or if the meeting is limited to its notice.
    Nothing is late on an agenda that is entered after its meeting. The deadline is for submitting items to the people
    who compile the agenda, so it doesn't apply to theirs.
    """
    if is_agenda_past(house.meeting, house.sitting, now):
        return False
    if house.sitting.agenda_agreed_at is not None or names_matters(house):
        return True
    due = None if by_compiler else find_item_deadline(house)
    return due is not None and now.astimezone(ZoneInfo(house.terms.time_zone)).date() > due


def is_late_from(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether an item that this person added now would be late."""
    return is_late(meeting, tx.now(), by_compiler=unfit_at(tx, "agenda-edit", meeting, person) is None)


def find_item_deadline(meeting: MeetingFacts) -> date | None:
    """Return the last day for submitting items to a meeting, or None if the terms set none."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    day = held_at.astimezone(ZoneInfo(terms.time_zone)).date()
    duties = from_meeting(terms, day, days_off(terms, held_at), kind=meeting.meeting.kind)
    return next((duty.on for duty in duties if duty.name == "agenda-items"), None)


def is_other_business(item: AgendaItem) -> bool:
    """Return whether an item was raised under "Any other business": it is late, and accepted without being sent out."""
    return item.late and is_listed(item) and item.notified_at is None


def lies_ahead(item: AgendaItem) -> bool:
    """Return whether an item has yet to be taken."""
    return item.state in (ItemState.PROPOSED, ItemState.ACCEPTED)


def is_held_ratification(item: AgendaItem, about: Decision | None) -> bool:
    """Return whether a ratification can't be taken yet, because a correction that would change it is waiting."""
    is_held = about is not None and about.hold is Hold.CORRECTION
    return is_held and item.kind is ItemKind.RATIFICATION and lies_ahead(item)


def too_late(house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return a finding if the item is settled or its meeting is over, so that nothing can be added to it."""
    if item.state not in (ItemState.PROPOSED, ItemState.ACCEPTED):
        title = item.title if item.confidential is None else WITHHELD
        return not_met(house.terms, "item-settled", "meeting", title=title)
    return out_of_phase(house, Phase.OPEN)


def matters_of(notice: str) -> list[str]:
    """Split the matters in a meeting's notice into agenda item titles, one per line, without their numbering."""
    return [line.title for line in read_agenda(notice)]


def is_in_notice(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> bool:
    """Return whether the meeting's notice names this item. Earlier releases left numbers such as 3.1 in a title."""
    title, notice = item.title, house.sitting.matters
    has_title = any(title in list_readings(line) for line in read_agenda(notice)) or title in lines_typed(notice)
    return has_title and not is_line_taken(notice, tx.items(item.meeting), item)


def set_title(tx: Transaction, item: AgendaItem, title: str) -> None:
    """Rename an item. It remembers its earlier titles, and members have had no notice of it under the new one."""
    former = "\n".join(dict.fromkeys(earlier for earlier in item.titles if earlier and earlier != title))
    tx.update_item(
        item.id, title=title, former_titles=former or None, proposed_title=None, notified_at=None, on_summons=None
    )
    tx.log(item.body, "slack:agenda:item-renamed", {"item": item.id, "title": tx.text(title)})
    if item.kind is ItemKind.MATTER and title != item.title:
        tell_proxy_voters(tx, item)


def name_action(action: ActionPoint, item: AgendaItem | None) -> str:
    """Return an action's words and the title of its item. Pass the item as the reader may see it."""
    is_named = item is not None and not item.standing and item.title not in ("", WITHHELD)
    return f"{action.words} ({item.title})" if item and is_named else action.words


def is_automatic(item: AgendaItem) -> bool:
    """Return whether Quorate put an item on the agenda without anyone proposing it."""
    return not item.proposed_by


def is_withdrawn(item: AgendaItem) -> bool:
    """Return whether Quorate took an item off the agenda, because it moved to another meeting or no longer applies."""
    return item.state is ItemState.NOT_TAKEN and not item.left_off_by


def names_matters(house: MeetingFacts) -> bool:
    """Return whether the meeting can decide only the matters that its notice named."""
    return is_limited_to_notice(house.terms, house.meeting, house.sitting)


def is_limited_to_notice(terms: Terms, meeting: Meeting, sitting: Sitting) -> bool:
    """Return whether a meeting can decide only the business that its notice named."""
    kind = terms.meetings.kinds.get(meeting.kind)
    return kind is not None and kind.names_matters and bool(sitting.called_by)


def not_in_notice(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> Finding | None:
    """Return a finding if the meeting is limited to its notice and that omits the item, so it cannot be decided."""
    if not names_matters(house) or is_in_notice(tx, house, item):
        return None
    kind, facts = house.terms.meetings.kinds[house.meeting.kind], {"title": item.title}
    return Finding(code="not-in-the-notice", clause=kind.clause, met=False, facts=facts, reading=kind.reading)


class ItemDetails(TypedDict, total=False):
    """The fields of an `AgendaItem` that `enter_item` stores as they are given."""

    presenter: str
    minutes_allowed: int | None
    standing: str
    former_titles: str | None
    uploads: str
    link_dates: str | None
    label: str | None
    task: str | None


def enter_item(
    tx: Transaction,
    house: MeetingFacts,
    now: datetime,
    *,
    title: str,
    kind: ItemKind = ItemKind.MATTER,
    words: str = "",
    papers: str = "",
    late: bool = False,
    decision: str = "",
    confidential: str | None = None,
    matter: str = "",
    automatic: bool = False,
    is_placed: bool = True,
    **details: Unpack[ItemDetails],
) -> AgendaItem:
    """Store an item in its usual position on the agenda. A late item is only proposed.

    An item about a decision takes that decision's confidentiality and matter. Otherwise it continues `matter`, or
    starts a matter of its own. An `automatic` item has no proposer. Unless `is_placed`, it is left at the end.
    """
    about = tx.decision(decision) if decision else None
    items, item_id = tx.items(house.meeting.id), tx.new_id()
    details.setdefault("link_dates", None if automatic else date_links(papers, (), now))
    item = AgendaItem(
        team=house.meeting.team,
        id=item_id,
        body=house.body.id,
        meeting=house.meeting.id,
        place=max((other.place for other in items), default=0) + 1,
        kind=kind,
        title=title,
        words=words,
        papers=papers,
        proposed_by="" if automatic else tx.act.person,
        proposed_at=now,
        late=late,
        state=ItemState.PROPOSED if late else ItemState.ACCEPTED,
        decision=decision,
        confidential=about.confidential if about and confidential is None else confidential,
        matter=about.matter if about else matter or item_id,
        has_current_numbering=True,
        can_be_unnumbered=True,
        line_titles="" if automatic else None,
        **details,
    )
    return _store_item(tx, item, is_placed=is_placed)


def _store_item(tx: Transaction, item: AgendaItem, *, is_placed: bool) -> AgendaItem:
    tx.add_item(item)
    if is_placed:
        place_item(tx, item)
        if item.confidential is not None:
            store_letters(tx, item.meeting)
    if item.matter != item.id:
        apply_to_item(tx, item)
        forward_requests(tx, item.matter)
    return item


def note_outcome(tx: Transaction, house: MeetingFacts, item: AgendaItem, outcome: ItemState, note: str) -> None:
    """Store and log an item's outcome, with its note for the minutes (which may be empty)."""
    if note != item.note:
        note = build_note(item.note, note)
    tx.update_item(item.id, state=outcome, note=note, settled_at=tx.now())
    data = {"item": item.id, "outcome": outcome.value, "note": tx.text(note) if note else None}
    tx.log(house.body.id, "slack:agenda:item-settled", data)


def pass_on_deferral(tx: Transaction, before: AgendaItem, otherwise: ItemState = ItemState.ACCEPTED) -> None:
    """Make an item's parts follow a change to its outcome. `before` is the item as it was.

    If it is no longer deferred, the parts that were deferred with it take the state `otherwise`. If it is no longer
    finished, nor are the parts that were finished with it.
    """
    items = tx.items(before.meeting)
    heading = next(item for item in items if item.id == before.id)
    parts = [part for part in list_parts(items, heading.id) if part.kind in _DEFERRED_KINDS]
    if not parts:
        return
    is_reopened = before.state is ItemState.DONE and heading.state is ItemState.ACCEPTED
    for part in parts:
        is_deferred = _is_deferred_with(tx, heading, part)
        has_followed = part.state is before.state is ItemState.DEFERRED and part.settled_at == before.settled_at
        has_followed = has_followed or (is_reopened and is_done_with_heading(part))
        if not (has_followed or (is_deferred and _is_untaken(part))) or _has_result(tx, part):
            continue
        if is_deferred:
            state = ItemState.DEFERRED
            tx.update_item(part.id, state=state, settled_at=heading.settled_at, deferred_until=heading.deferred_until)
        else:
            state = otherwise
            tx.update_item(part.id, state=state, settled_at=None, deferred_until=None)
        tx.log(part.body, "slack:agenda:item-settled", {"item": part.id, "outcome": state.value, "note": None})


def _is_deferred_with(tx: Transaction, heading: AgendaItem, part: AgendaItem) -> bool:
    """If a vote deferred the heading, it deferred only the parts that it covered."""
    if heading.state is not ItemState.DEFERRED:
        return False
    result = led_to(tx, heading)
    if result is not Result.DEFERRED:
        # Fewer members may be barred from a part than from a motion on them all, so it may still have a quorum.
        return result is not Result.INQUORATE
    votes = (tx.tabled(motion.id) for motion in list_motions(tx, heading) if is_referred(tx, motion))
    return any(vote.covers is None or part.id in vote.covers.split() for vote in votes if vote is not None)


def _is_untaken(part: AgendaItem) -> bool:
    """A part that is done but has no time was only presumed to be, when its write-up was closed."""
    return part.state is ItemState.ACCEPTED or (part.state is ItemState.DONE and part.settled_at is None)


def _has_result(tx: Transaction, part: AgendaItem) -> bool:
    """A meeting that defers a heading after its motion has failed wants to try again, so the parts go with it."""
    deciding = find_deciding_motion(tx, part)
    if deciding and (motion := tx.decision(deciding.decision)) and (outcome := ended(tx, motion)):
        return outcome.result not in (Result.LOST, Result.TIED)
    return decided_under(tx, part) or led_to(tx, part) in AFTER_A_VOTE


def is_welcome(item: AgendaItem) -> bool:
    """Return whether this is "Welcome and apologies", or the line that was pasted for it, and was not renamed since."""
    return item.standing == StandingItem.WELCOME and item.renamed_at is None


def is_place_for_minutes(item: AgendaItem) -> bool:
    """Return whether an item holds the place of the next minutes to approve. Matters arising alone does not."""
    is_unrenamed = item.standing == StandingItem.MATTERS_ARISING and item.renamed_at is None
    return is_unrenamed and find_standing(item.title) is not Standing.MATTERS_ARISING


def complete_welcome(tx: Transaction, meeting: str) -> None:
    """Mark "Welcome and apologies" as taken if it comes first, because starting the meeting is that item.

    It gets no time, so that people who are marked present just after the start are not minuted as late.
    """
    first = next(iter(unsettled(tx.items(meeting))), None)
    if first is not None and is_welcome(first):
        tx.update_item(first.id, state=ItemState.DONE)
        tx.log(first.body, "slack:agenda:item-settled", {"item": first.id, "outcome": "done", "note": None})
