"""Take a meeting through its agenda item by item, finish or defer what is left, and close it."""

import hashlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import may_close_meeting
from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Finding, Outcome, Refusal, Result, Waiting
from bot.services.agenda.automatic_items import prepared, update_agendas
from bot.services.agenda.declarations import NOBODY_DECLARES, declarations_item, silent_seats
from bot.services.agenda.items import (
    AFTER_A_VOTE,
    announce_carried_rulings,
    find_imposed_state,
    is_automatic,
    is_held_ratification,
    lies_ahead,
    note_outcome,
    pass_on_deferral,
)
from bot.services.agenda.notes import NOTE_LIMIT, is_joined, merge_notes, save_meeting_drafts
from bot.services.agenda.order import is_listed
from bot.services.agenda.sub_committees import answer_below
from bot.services.agenda.unfinished_business import CARRIED, is_only_passed_on, is_unfinished, next_agenda
from bot.services.alternates.at_meetings import return_seats
from bot.services.alternates.messages import retire_past_cover
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Phase, not_met
from bot.services.decisions.casting_vote import review_ties
from bot.services.decisions.interests import release_warnings_at_close
from bot.services.decisions.outdated_notices import name_next_meeting
from bot.services.decisions.recorded_attendance import tell_unused
from bot.services.decisions.reminders import tell_missed
from bot.services.decisions.signature import bring_vetoes_forward
from bot.services.matters.headings import NOT_REACHED, find_followed_heading, label_items, list_headings, list_parts
from bot.services.matters.interests import list_interests
from bot.services.matters.kept_out import NO_OUTCOME, list_secretaries
from bot.services.meetings.attendance import note
from bot.services.meetings.quorum import find_lost_quorum
from bot.services.meetings.write_up_attendance import restore_list
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.confidentiality import is_item_hidden, item_told
from bot.services.participants.cover import find_away, find_away_since_start
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery, before_its_time, is_in_progress
from bot.services.participants.meeting_roles import (
    actors_at,
    first_met,
    load_meeting,
    lock_item,
    members,
    open_at,
    out_of_phase,
    unfit_at,
    unsettled,
)
from bot.services.results.outcomes import A_WORD, decided_under, ended, is_unconfirmed, list_motions, put_before
from bot.services.results.referrals import find_deciding_motion, led_to, list_referrals
from bot.services.results.roll import take_roll
from bot.services.shared_writes.meeting_messages import (
    announce_at,
    refresh_panel,
    release_batches,
    retell_at,
    reuse_summary,
    tell_at,
)
from bot.services.shared_writes.messages import release_receipts
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import NO_TIMES, EnteredTimes, change, check_times, record_times
from storage.facts import Act, AgendaItem, ItemKind, ItemState, PresenceState, SittingState, StandingItem
from storage.facts.around_meetings import NothingDeclared
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

LEAVE_PARTS = "leave"
"""The answer that leaves a heading's untouched parts open. Their fingerprint finishes them."""
_STATE_AFTER = AFTER_A_VOTE | {Result.INQUORATE: ItemState.DEFERRED}

LACKS_AUTHORITY = "lacks-authority"
"""The name of the form's field."""

HIDDEN_ITEM_REQUEST = "hidden-item-request"

OUTCOMES = (ItemState.DONE, ItemState.DEFERRED, ItemState.REFERRED)

LOG_LIMIT = 1500
"""The most that can be added to the financial log when a meeting is closed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteUpAnswers:
    dealt_with: str = ""
    """The fingerprint of the untouched items that were dealt with: all, or those passed. Empty if none was reached."""
    in_agenda_order: bool = False
    """The meeting followed its agenda, although the items were entered in another order."""
    is_item_by_item: bool = False
    """It is closed from an item's screen, as a live meeting is, so the current item has a question of its own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinished:
    """The IDs of the items that are still open, by what closing the meeting does with them."""

    entered: tuple[str, ...] = ()
    """What was entered under them shows that they were dealt with."""
    untouched: tuple[str, ...] = ()
    """Ordinary items with nothing entered. One question covers them all."""
    passed: tuple[str, ...] = ()
    """Those of them that come before the last open business that was entered, as if time ran out after that."""
    formal: tuple[str, ...] = ()
    """These are never presumed to have been dealt with. A heading is left out if one of its parts was reached."""
    kept_out: tuple[str, ...] = ()
    """The formal items that the person who is closing can't read, for any reason, and so can't answer for."""


def fingerprint(items: Iterable[str]) -> str:
    return hashlib.sha256(" ".join(sorted(items)).encode()).hexdigest()[:16]


def sort_unfinished(tx: Transaction, meeting: MeetingFacts, person: str) -> Unfinished:
    """Sort the open items for the person who is closing. They can't answer for an item that they may not read."""
    ident = meeting.meeting.id
    with_actions = {action.item for action in tx.actions(meeting.body.id) if action.meeting == ident}
    from_below = {sent.item for sent in tx.sent_here(meeting.body.id)}
    hidden = _find_hidden(tx, ident, person)
    entered, untouched, formal = [], [], []
    for item in unsettled(tx.items(ident)):
        if find_deciding_motion(tx, item) is not None:
            continue  # It stays open, so that it comes back if that motion does not stand.
        has_entry = bool(item.note) or item.id in with_actions
        is_written_up = has_entry and not _is_being_taken(tx, meeting, item)
        if led_to(tx, item) is not None or item.first_settled_at is not None:
            entered.append(item.id)
        elif item.id in from_below or not _is_ordinary(tx, item) or (item.id in hidden and not is_written_up):
            formal.append(item.id)
        elif has_entry or item.standing == StandingItem.WELCOME:
            entered.append(item.id)
        else:
            untouched.append(item.id)
    reached = _list_reached_headings(tx, ident, {*untouched, *formal})
    return Unfinished(
        entered=(*entered, *(item for item in untouched if item in reached)),
        untouched=tuple(item for item in untouched if item not in reached),
        formal=tuple(item for item in formal if item not in reached),
        kept_out=_select_kept_out(tx.items(ident), set(formal) - reached, hidden),
    )


def _find_hidden(tx: Transaction, meeting: str, person: str) -> set[str]:
    """Return the IDs of the items that a person can't read, and so can't record. The reason makes no difference."""
    items = (item for item in tx.items(meeting) if item.confidential is not None or item.motion_covers is not None)
    return {item.id for item in items if is_item_hidden(tx, item.id, person)}


def _is_being_taken(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> bool:
    return item.id == meeting.sitting.item and is_in_progress(meeting.meeting, meeting.sitting, tx.now())


def _select_kept_out(items: Sequence[AgendaItem], ids: Collection[str], hidden: set[str]) -> tuple[str, ...]:
    """Leave out a part that needs no outcome of its own, because it follows a heading that is hidden too."""
    followed = {item.id: find_followed_heading(item, items) for item in items if item.id in hidden and item.id in ids}
    return tuple(item for item, heading in followed.items() if heading is None or heading.id not in hidden)


def sort_for_closing(
    tx: Transaction, meeting: MeetingFacts, parts: Collection[str], *, is_item_by_item: bool
) -> Unfinished:
    """Leave out the items whose outcome is settled separately.

    Those are the `parts` that follow their heading and, going item by item, the current item and any with a motion.
    No one is asked about a current item that they can't read, so that is sorted with the rest.
    An untouched part with no number may be only a note, so it is asked about only if its list was being taken.
    """
    separate = set(parts)
    if is_item_by_item:
        if not is_item_hidden(tx, meeting.sitting.item, tx.act.person):
            separate.add(meeting.sitting.item)
        separate.update(item.id for item in unsettled(tx.items(meeting.meeting.id)) if list_motions(tx, item))
    unfinished = sort_unfinished(tx, meeting, tx.act.person)
    items = tx.items(meeting.meeting.id)
    unnumbered = {item.id for item in items if item.id in unfinished.untouched and find_followed_heading(item, items)}
    current = meeting.sitting.item if is_item_by_item else ""
    asked = unnumbered & _list_rest_of_lists(tx, items, {current, *unfinished.entered})
    separate = (separate | unnumbered) - asked
    untouched = [item for item in items if item.id in unfinished.untouched and item.id not in separate]
    taken = (item for item in items if item.id in unfinished.entered or (is_listed(item) and not lies_ahead(item)))
    last = max((item.place for item in taken if item.confidential is None), default=0)
    return Unfinished(
        entered=tuple(item for item in unfinished.entered if item not in separate),
        untouched=tuple(item.id for item in untouched),
        passed=tuple(item.id for item in untouched if item.place < last),
        formal=tuple(item for item in unfinished.formal if item not in separate),
        kept_out=unfinished.kept_out,
    )


def _list_rest_of_lists(tx: Transaction, items: Sequence[AgendaItem], reached: Collection[str]) -> set[str]:
    """Return each heading's parts, starting with the first that the meeting took by itself."""
    begun, rest = set(), set()
    for part in (item for item in items if item.heading and item.state is not ItemState.NOT_TAKEN):
        if part.id in reached or part.settled_at is not None or list_motions(tx, part):
            begun.add(part.heading)
        if part.heading in begun:
            rest.add(part.id)
    return rest


def _list_reached_headings(tx: Transaction, meeting: str, blank: set[str]) -> set[str]:
    """Return the items that have something entered under one of their sub-items."""
    headings = {item: label.heading for item, label in label_items(tx.items(meeting)).items()}
    return {heading for item in headings if item not in blank for heading in list_headings(item, headings)}


def _is_ordinary(tx: Transaction, item: AgendaItem) -> bool:
    """An item is not ordinary if it needs a formal step, or an earlier vote referred it to this meeting."""
    if item.kind is ItemKind.STANDING:
        return item.standing != StandingItem.CONFIRMATION
    return item.kind is ItemKind.MATTER and not item.decision and not (is_automatic(item) and put_before(tx, item))


def list_untouched_parts(tx: Transaction, meeting: MeetingFacts, heading: AgendaItem) -> tuple[str, ...]:
    """Return the IDs of the parts that the acting user finishes with this heading.

    A part in Part II waits for Part II. If a motion was said to cover some parts, the rest are still to be taken.
    """
    parts = list_parts(tx.items(heading.meeting), heading.id)
    if not parts or heading.state is not ItemState.ACCEPTED:
        return ()
    if any(tabled.item == heading.id and tabled.covers_chosen for tabled in tx.tabled_at(heading.meeting)):
        return ()
    untouched = sort_unfinished(tx, meeting, tx.act.person).untouched
    beside = (part for part in parts if (part.confidential is None) == (heading.confidential is None))
    return tuple(part.id for part in beside if part.id in untouched and not part.motion_text)


def list_closing_parts(tx: Transaction, meeting: MeetingFacts, *, with_current: bool = False) -> tuple[str, ...]:
    """Return the untouched parts of the headings that have a decision and, if asked, of the current item.

    Those with no number are left out, because no answer would carry them over without their heading.
    """
    items = tx.items(meeting.meeting.id)
    with_parts = {item.heading for item in items}
    current = meeting.sitting.item if with_current else ""
    headings = (item for item in unsettled(items) if item.id in with_parts and find_imposed_state(tx, item) is None)
    finished = (item for item in headings if item.id == current or decided_under(tx, item))
    parts = (part for item in finished for part in list_untouched_parts(tx, meeting, item))
    following = {item.id for item in items if find_followed_heading(item, items)}
    return tuple(dict.fromkeys(part for part in parts if part != current and part not in following))


def finish_untouched(tx: Transaction, meeting: MeetingFacts, ids: Collection[str]) -> None:
    """Complete items that were not taken by themselves. With a time, each would be minuted as the last one taken."""
    for item in unsettled(tx.items(meeting.meeting.id)):
        if item.id in ids:
            note_outcome(tx, meeting, item, ItemState.DONE, item.note)
            tx.update_item(item.id, settled_at=None)


def has_list_changed(
    tx: Transaction, meeting: MeetingFacts, answers: WriteUpAnswers, parts: Collection[str] = ()
) -> bool:
    """Return whether the untouched items are no longer those that were said to have been dealt with."""
    unfinished = sort_for_closing(tx, meeting, parts, is_item_by_item=answers.is_item_by_item)
    return bool(answers.dealt_with) and _find_dealt_with(unfinished, answers) is None


def _find_dealt_with(unfinished: Unfinished, answers: WriteUpAnswers) -> tuple[str, ...] | None:
    lists = (unfinished.untouched, unfinished.passed)
    return next((items for items in lists if fingerprint(items) == answers.dealt_with), None)


def finish_write_up(
    tx: Transaction, meeting: MeetingFacts, answers: WriteUpAnswers, parts: Collection[str] = ()
) -> MeetingFacts:
    """Complete the items that were dealt with, other than `parts`. The rest stay open, and so were not reached."""
    unfinished = sort_for_closing(tx, meeting, parts, is_item_by_item=answers.is_item_by_item)
    dealt_with = {*unfinished.entered, *(_find_dealt_with(unfinished, answers) or ())}
    items = tx.items(meeting.meeting.id)
    for item in (item for item in items if item.id in dealt_with):
        if (result := led_to(tx, item)) is not None:
            note_outcome(tx, meeting, item, _STATE_AFTER.get(result, ItemState.DONE), item.note)
    finish_untouched(tx, meeting, dealt_with)
    for item in items:
        if item.id in unfinished.untouched and item.id not in dealt_with and find_followed_heading(item, items):
            tx.update_item(item.id, progress=NOT_REACHED)
    if answers.in_agenda_order:
        order = [item.id for item in items if is_listed(item)]
        tx.log(meeting.body.id, "slack:meeting:order-recorded", {"meeting": meeting.meeting.id, "items": order})
        meeting = change(tx, meeting, taken_order=" ".join(order))
    return meeting if answers.is_item_by_item else change(tx, restore_list(tx, meeting), item="")


def list_nameable(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """Return the seats in which the person present could say for themselves that they need authority first."""
    terms = meeting.terms
    if terms.deferral is None or item.kind is not ItemKind.MATTER:
        return ()
    if any(motion.outcome for motion in list_motions(tx, item)):
        return ()
    roll = take_roll(tx, meeting, item)
    able = (meeting.there.keys() & terms.voters) - roll.ruled_out - roll.unconfirmed_seats
    return tuple(seat.id for seat in terms.seats if seat.id in able)


def check_named(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, seat: str, *, outcome: ItemState, until: str
) -> dict[str, Finding]:
    """Return the errors, by field, in giving this seat's lack of authority as the reason for an item's outcome."""
    if is_item_hidden(tx, item.id, tx.act.person) or seat not in list_nameable(tx, meeting, item):
        return {LACKS_AUTHORITY: Finding(code="authority-not-nameable", met=False, reading="entry")}
    if outcome is not ItemState.DEFERRED:
        return {LACKS_AUTHORITY: not_met(meeting.terms, "authority-defers", "deferral")}
    return {"until": not_met(meeting.terms, "authority-next-meeting", "deferral")} if until else {}


def record_named(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, seat: str) -> None:
    """Store and log who lacks authority for a deferred item. An empty `seat` names no one."""
    person = meeting.there.get(seat)
    if (seat or None, person) == (item.authority_seat, item.authority_person):
        return
    recorder = tx.act.person if seat else None
    tx.update_item(item.id, authority_seat=seat or None, authority_person=person, authority_recorded_by=recorder)
    tx.log(item.body, "slack:agenda:authority-lacking", {"item": item.id, "of_seat": seat})


def tell_named(tx: Transaction, meeting: MeetingFacts) -> None:
    """Tell those whom someone else named, and a named deputy's member, who has the task of seeking approval.

    This waits for the close, when slips are over and corrections can start.
    """
    for item in tx.items(meeting.meeting.id):
        named, recorder = item.authority_person, item.authority_recorded_by
        readers = {named, meeting.holders.get(item.authority_seat or "")} - {recorder} if named else set()
        for person in sorted(filter(None, readers)):
            tell_at(tx, "authority-recorded", meeting, person, item.id, item=item.id, member=named, by=recorder)


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleItem:
    """`outcome` is done, deferred to the next meeting, or referred elsewhere. `note` is for the minutes."""

    act: Act
    item: str
    outcome: ItemState
    note: str = ""
    shown: str | None = None
    """The note that the form opened with. Anything saved since is kept. With None, `note` replaces the saved note."""
    until: str = ""
    """For a deferral, the first day (ISO) on which a meeting may take the item again."""
    lacks_authority: str | None = None
    """For a deferral, the seat in which the person present lacks authority, or "" for none. None changes nothing."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemSettled:
    """`following` is the ID of the next item, or empty if none is left."""

    item: str
    meeting: str
    title: str
    following: str
    has_joined_notes: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeItem:
    act: Act
    item: str
    reopen: bool = False
    """Go back to the item even if it has been completed, where `can_reopen` allows that."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemTaken:
    item: str
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseMeeting:
    """Command to close a meeting. `confirmed` means that the financial log is complete, even if it is empty.

    `log` is text to add to the financial log. `taken` means that the current item was dealt with, although no motion
    was put under it.
    """

    act: Act
    meeting: str
    confirmed: bool = False
    log: str = ""
    taken: bool = False
    times: EnteredTimes = NO_TIMES
    write_up: WriteUpAnswers | None = None
    """What happened to the items that were not finished one by one. Without it, they were not reached."""
    parts: str = ""
    """The fingerprint of the parts to finish with their headings, or `LEAVE_PARTS`. Empty if none were listed."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingClosed:
    meeting: str


def settle_item(tx: Transaction, command: SettleItem) -> ItemSettled | Refusal | FieldErrors:
    """Record an agenda item's outcome for the minutes, and move to the next item.

    If the result of a vote on the item dictates its outcome, that overrides the chosen one.
    """
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "item", meeting, command.act.person) or not_yet(tx, meeting)
    finding = finding or _check_readable(tx, item)
    if finding is None and item.state not in (ItemState.ACCEPTED, *OUTCOMES):
        finding = not_met(meeting.terms, "item-settled", "meeting", title=item_told(tx, item, tx.act.person).title)
    if finding is not None:
        return refuse_at(tx, "item", finding, meeting)
    note = merge_notes(item.note if command.shown is None else command.shown, command.note, item.note)
    if (error := check_words(note, name="note", limit=NOTE_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": error})

    if (error := _check_return_day(meeting, command.until)) is not None:
        return FieldErrors(errors={"until": error})
    seat = command.lacks_authority
    if seat and (errors := check_named(tx, meeting, item, seat, outcome=command.outcome, until=command.until)):
        return FieldErrors(errors=errors)
    result = led_to(tx, item)
    outcome = command.outcome if result is None else AFTER_A_VOTE.get(result, command.outcome)
    if is_held_ratification(item, tx.decision(item.decision) if item.kind is ItemKind.RATIFICATION else None):
        outcome = ItemState.DEFERRED
    note_outcome(tx, meeting, item, ItemState.DONE if item.standing else outcome, note)
    until = command.until if outcome is ItemState.DEFERRED and result not in AFTER_A_VOTE else ""
    if until != (item.deferred_until or ""):
        tx.update_item(item.id, deferred_until=until or None)
        tx.log(meeting.body.id, "slack:agenda:item-deferred-until", {"item": item.id, "until": until})
    if seat is not None:
        record_named(tx, meeting, item, seat)
    pass_on_deferral(tx, item)
    save_meeting_drafts(tx, meeting)
    following = find_next_item(tx, item)
    meeting = return_seats(tx, change(tx, meeting, item=following), following)

    return ItemSettled(
        item=item.id,
        meeting=meeting.meeting.id,
        title=item_told(tx, item, tx.act.person).title,
        following=following,
        has_joined_notes=is_joined(note, command.note, item.note),
    )


def _check_readable(tx: Transaction, item: AgendaItem) -> Finding | None:
    is_hidden = is_item_hidden(tx, item.id, tx.act.person)
    return Finding(code="item-hidden", met=False, reading="state") if is_hidden else None


def find_next_item(tx: Transaction, item: AgendaItem) -> str:
    """Like `find_following`, but pass over the parts that a motion under their heading has dealt with."""
    return find_following([other for other in tx.items(item.meeting) if find_deciding_motion(tx, other) is None], item)


def find_following(items: Sequence[AgendaItem], item: AgendaItem) -> str:
    """Return the ID of the item to take after this one, or "". Any that were skipped follow the last, in order."""
    remaining = [other for other in unsettled(tuple(items)) if other.id != item.id]
    later = (other for other in remaining if other.place > item.place)
    return next((other.id for other in (*later, *remaining)), "")


def _check_return_day(meeting: MeetingFacts, until: str) -> Finding | None:
    if not until:
        return None
    try:
        day = date.fromisoformat(until)
    except ValueError:
        return Finding(code="day-unreadable", met=False, reading="entry")
    is_later = day > meeting.meeting.held_at.astimezone(ZoneInfo(meeting.meeting.zone)).date()
    return None if is_later else Finding(code="return-day-early", met=False, reading="entry")


def take_item(tx: Transaction, command: TakeItem) -> ItemTaken | Refusal:
    """Make another agenda item the current one."""
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "item", meeting, command.act.person) or _check_no_open_vote(tx, meeting)
    is_reopened = command.reopen and _can_go_back(tx, item) and not is_item_hidden(tx, item.id, command.act.person)
    if finding is None and item.state is not ItemState.ACCEPTED and not is_reopened:
        finding = not_met(meeting.terms, "item-settled", "meeting", title=item_told(tx, item, tx.act.person).title)
    if finding is not None:
        return refuse_at(tx, "item", finding, meeting)

    save_meeting_drafts(tx, meeting)
    if is_reopened:
        first_settled_at = item.first_settled_at or item.settled_at
        tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None, first_settled_at=first_settled_at)
        pass_on_deferral(tx, item)
    meeting = return_seats(tx, change(tx, meeting, item=item.id), item.id)
    tx.log(meeting.body.id, "slack:agenda:item-taken", {"item": item.id, **({"reopened": True} if is_reopened else {})})

    return ItemTaken(item=item.id, meeting=meeting.meeting.id)


def can_reopen(item: AgendaItem, outcomes: Iterable[Outcome | None]) -> bool:
    """Return whether a meeting can go back to an item, given the outcomes of its motions.

    It can't if the item has moved on to another meeting or committee, or a result awaits a ruling or a casting vote.
    But after a split vote has passed it on, the meeting can still try a compromise, or put a separate motion.
    """
    outcomes = list(outcomes)
    if is_split(item, outcomes):
        return True
    if item.state is not ItemState.DONE or item.kind not in (ItemKind.MATTER, ItemKind.STANDING):
        return False
    results, questions = filter(None, outcomes), A_WORD - {Waiting.CONFIRMATION, Waiting.MEMBER}
    return all(not is_referred_to_parent(result) and result.waiting_for.isdisjoint(questions) for result in results)


def is_split(item: AgendaItem, outcomes: Sequence[Outcome | None]) -> bool:
    """Return whether the vote on one of an item's motions referred it, deferred it or began the dispute procedure."""
    own = (outcome for outcome in outcomes if outcome is not None and not is_referred_to_parent(outcome))
    return any(AFTER_A_VOTE.get(outcome.result) is item.state for outcome in own)


def _can_go_back(tx: Transaction, item: AgendaItem) -> bool:
    outcomes = [ended(tx, motion) for motion in list_motions(tx, item)]
    return is_split(item, outcomes) or (can_reopen(item, outcomes) and not is_unfinished(tx, item, is_over=False))


def not_yet(tx: Transaction, house: MeetingFacts) -> Finding | None:
    """Return why an item or the meeting cannot be finished now (too early, or a vote is open), or None."""
    return before_its_time(house, tx.now()) or _check_no_open_vote(tx, house)


def _check_no_open_vote(tx: Transaction, meeting: MeetingFacts) -> Finding | None:
    open_votes = open_at(tx, meeting.meeting.id)
    return not_met(meeting.terms, "vote-still-open", "meeting", ref=open_votes[0].ref) if open_votes else None


def close_meeting(tx: Transaction, command: CloseMeeting) -> MeetingClosed | Refusal | FieldErrors:
    """Close a meeting once no vote is open and the financial log is confirmed, where the terms ask for one.

    The minutes are drafted from the record, and what was not settled goes on the agenda of the next meeting.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = _check_closer(tx, meeting, command) or out_of_phase(meeting, Phase.DURING) or not_yet(tx, meeting)
    if finding is not None:
        return refuse_at(tx, "meeting-closing", finding, meeting)
    if (refusal := _ask_writers(tx, meeting)) is not None:
        return refusal
    has_current = command.write_up is not None and command.write_up.is_item_by_item
    parts = list_closing_parts(tx, meeting, with_current=has_current) if command.parts else ()
    have_parts_changed = command.parts not in ("", LEAVE_PARTS, fingerprint(parts))
    if have_parts_changed or (command.write_up is not None and has_list_changed(tx, meeting, command.write_up, parts)):
        return refuse_unknown("step-changed")
    log = clean_text(command.log, lines=True)
    errors = check_times(meeting, command.times)
    if (error := check_words(log, name="note", limit=LOG_LIMIT, required=False)) is not None:
        errors["log"] = error
    if errors:
        return FieldErrors(errors=errors)

    save_meeting_drafts(tx, meeting)
    meeting = record_times(tx, meeting, command.times)
    if command.write_up is not None:
        meeting = finish_write_up(tx, meeting, command.write_up, parts)
    _complete_items(tx, meeting, taken=command.taken and meeting.sitting.item not in _list_kept_out(tx, meeting))
    if command.parts == fingerprint(parts):
        finish_untouched(tx, meeting, _select_under_finished(tx, meeting, parts))
    _mark_unrecorded(tx, meeting)
    meeting = return_seats(tx, meeting, "")
    now = tx.now()
    _record_absentees(tx, meeting, now)
    meeting = change(
        tx, meeting, state=SittingState.CLOSED, closed_at=now, financial_log=log if command.confirmed else None, item=""
    )
    data = {"meeting": meeting.meeting.id, "log": tx.text(log) if log else None}
    tx.log(meeting.body.id, "slack:meeting:closed", data)
    bring_vetoes_forward(tx, meeting.body.id, meeting.meeting.id)
    reuse_summary(tx, meeting.meeting.id, meeting.body.channel, make_key("meeting-over", meeting.meeting.id))
    tell_unused(tx, meeting.meeting)
    release_batches(tx, meeting.meeting.id)
    release_receipts(tx, meeting.meeting.id)
    release_warnings_at_close(tx, meeting.meeting)
    tell_named(tx, meeting)
    announce_carried_rulings(tx, meeting.meeting.id)
    review_ties(tx, meeting.meeting.id)
    tx.checkpoint(meeting.body.id)
    _defer_unfinished(tx, meeting, now)
    answer_below(tx, meeting.body)

    refresh_panel(tx, meeting)
    tell_missed(tx, meeting.body, now, after=meeting.meeting.id, votes=False)
    _announce_closure(tx, meeting, command.act.person)
    return MeetingClosed(meeting=meeting.meeting.id)


def choose_writer(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, *, skip: Collection[str] = ()) -> str:
    """Return who is to write up an item that is hidden from someone, or "" if no one who can read it may do so."""
    act = "minutes-noting" if meeting.sitting.state is SittingState.CLOSED else "item"

    def can_write(person: str) -> bool:
        is_allowed = person not in skip and unfit_at(tx, act, meeting, person) is None
        return is_allowed and not is_item_hidden(tx, item.id, person)

    chairs = (*filter(None, (meeting.presider,)), *list_acting_chairs(tx, meeting.body, may=can_write))
    people = (*list_secretaries(tx, meeting.body.id, item), *chairs, *members(meeting))
    return next(filter(can_write, people), "")


def find_absent_writers(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return who is away now, or sent apologies. A secretary who is not a member can only do the latter."""
    apologies = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    return {*find_away(tx, meeting.body.id), *apologies.values()}


def _list_kept_out(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the IDs of the items that the acting user can't answer for. Most meetings have none to sort."""
    person = tx.act.person
    return sort_unfinished(tx, meeting, person).kept_out if _find_hidden(tx, meeting.meeting.id, person) else ()


def _list_awaited_writers(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who must write up items before the acting user can close. No one who is absent is waited for."""
    if not (kept_out := _list_kept_out(tx, meeting)):
        return ()
    away = find_absent_writers(tx, meeting)
    writers = (
        choose_writer(tx, meeting, item, skip=away) for item in tx.items(meeting.meeting.id) if item.id in kept_out
    )
    return tuple(dict.fromkeys(filter(None, writers)))


def _ask_writers(tx: Transaction, meeting: MeetingFacts) -> Refusal | None:
    """Refuse to close a meeting that waits for a write-up, and ask for that."""
    if not (writers := _list_awaited_writers(tx, meeting)):
        return None
    for person in writers:
        tell_at(tx, HIDDEN_ITEM_REQUEST, meeting, person, by=tx.act.person)
    finding = Finding(code="write-up-awaited", met=False, facts={"people": writers}, reading="state")
    return refuse_at(tx, "meeting-closing", finding, meeting)


def is_write_up_awaited(tx: Transaction, query: MeetingQuery) -> bool:
    """Return whether someone who runs a meeting could close it now, but for an item that they can't read."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or unfit_at(tx, "item", meeting, query.act.person) or not_yet(tx, meeting):
        return False
    return bool(_list_awaited_writers(tx, meeting))


def ask_for_write_up(tx: Transaction, command: MeetingQuery) -> Refusal | None:
    """Give the answer that closing would, before the user fills in its form. None means that they can go on."""
    meeting = load_meeting(tx, command.meeting)
    return _ask_writers(tx, meeting) if meeting is not None and is_write_up_awaited(tx, command) else None


def _mark_unrecorded(tx: Transaction, meeting: MeetingFacts) -> None:
    """Mark the open items that the closer can't answer for, so that they are not minuted as not reached."""
    kept_out = _list_kept_out(tx, meeting)
    for item in tx.items(meeting.meeting.id):
        if (item.id in kept_out) != (item.progress == NO_OUTCOME):
            tx.update_item(item.id, progress=NO_OUTCOME if item.id in kept_out else "")


def _check_closer(tx: Transaction, meeting: MeetingFacts, command: CloseMeeting) -> Finding | None:
    """The person in the chair has the Chair's right to close, and a secretary records that they used it."""
    person, terms = command.act.person, meeting.terms
    actors = actors_at(tx, meeting, person)
    finding = first_met([may_close_meeting(terms, by=actor, financial_log=command.confirmed) for actor in actors])
    if finding.code == "may-not-close" and person in (meeting.presider, *tx.officers(meeting.body.id, SECRETARIAT)):
        finding = may_close_meeting(terms, by=next(iter(terms.may_preside), None), financial_log=command.confirmed)
    return None if finding.met else finding


def _announce_closure(tx: Transaction, meeting: MeetingFacts, closer: str) -> None:
    """Post a summary in the channel, and ask for the draft minutes to be checked. That request offers their files."""
    announce_at(tx, "meeting-over", meeting)
    reopened = meeting.sitting.reopened_at
    retire_past_cover(tx, meeting.body.id, meeting=meeting.meeting.id)
    secretariat = tx.officers(meeting.body.id, SECRETARIAT)
    for person in dict.fromkeys((closer, *secretariat)):
        (retell_at if reopened else tell_at)(tx, "minutes-ready", meeting, person)


def _complete_items(tx: Transaction, meeting: MeetingFacts, *, taken: bool) -> None:
    """Mark items that were decided or dealt with as done, so that only the rest move to the next agenda.

    The current item is deferred if interests left it without a quorum, because the meeting did reach it. So is a
    ratification that a correction left undecided, which keeps the time at which it was taken.
    """
    for item in unsettled(tx.items(meeting.meeting.id)):
        if decided_under(tx, item) or ((taken or item.standing) and item.id == meeting.sitting.item):
            note_outcome(tx, meeting, item, find_imposed_state(tx, item) or ItemState.DONE, item.note)
        elif item.id == meeting.sitting.item and _has_lost_quorum(tx, meeting, item):
            note_outcome(tx, meeting, item, ItemState.DEFERRED, item.note)
        elif item.decision and (answer := tx.undecided_answer(item.decision, item.meeting)) is not None:
            note_outcome(tx, meeting, item, ItemState.DEFERRED, item.note)
            tx.update_item(item.id, settled_at=answer.at)


def _select_under_finished(tx: Transaction, meeting: MeetingFacts, parts: Iterable[str]) -> set[str]:
    """Leave out the current item's parts, if it was not completed."""
    current = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    if current is None or current.state is ItemState.DONE:
        return set(parts)
    return set(parts).difference(item.id for item in list_parts(tx.items(current.meeting), current.id))


def _has_lost_quorum(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> bool:
    interests = list_interests(tx, item.matter) if item.kind is ItemKind.MATTER else ()
    return (
        bool(interests) and find_lost_quorum(tx, meeting.meeting, replace(item, settled_at=None), interests) is not None
    )


def _record_absentees(tx: Transaction, meeting: MeetingFacts, now: datetime) -> None:
    """Record the members who were expected and did not come, because the membership may change later.

    An absence that has been entered since the start counts as their apologies.
    """
    attendance = load_attendance_list(tx, meeting.meeting.id, meeting.holders)
    away = find_away_since_start(tx, meeting.meeting, meeting.sitting.began_at or now)
    rows = (row for row in attendance.entries if row.state is not PresenceState.EXPECTED or row.person not in away)
    recorded = {*meeting.unlisted_seats, *(key for row in rows for key in (row.seat, row.person))}
    for seat in meeting.terms.seats:
        person = meeting.holders.get(seat.id)
        if person is not None and recorded.isdisjoint((seat.id, person)):
            note(
                tx, meeting, seat.id, person, PresenceState.APOLOGIES if person in away else PresenceState.EXPECTED, now
            )


def _defer_unfinished(tx: Transaction, meeting: MeetingFacts, now: datetime) -> None:
    """Move unfinished items to the next agenda. If no meeting is called yet, the next one picks them up."""
    if (following := next_agenda(tx, meeting)) is not None:
        prepared(tx, following, now)
    update_agendas(tx, meeting.body.id)  # The rulings that go with the business are announced next.
    name_next_meeting(tx, meeting.body.id)


def list_moving(tx: Transaction, meeting: str, undecided: Collection[str] = ()) -> frozenset[str]:
    """Return their IDs. An item that was deferred until a date is left out, because it may skip the next meeting.

    So is a part that follows a heading which closing will finish, or whose outcome is still `undecided`.
    """
    items = tx.items(meeting)
    moving = {item.id: item for item in items if not item.deferred_until and _will_move(tx, item)}
    finished = {item.id for item in unsettled(items) if item.id not in moving and decided_under(tx, item)}
    headings = {item.id: find_followed_heading(item, items) for item in moving.values() if not list_motions(tx, item)}
    following = {part for part, heading in headings.items() if heading and heading.id in {*finished, *undecided}}
    return frozenset(moving.keys() - following)


def _will_move(tx: Transaction, item: AgendaItem) -> bool:
    if item.kind in (ItemKind.STANDING, ItemKind.DECLARATIONS) or item.state is ItemState.NOT_TAKEN:
        return False
    if item.kind is not ItemKind.MATTER:
        return item.state in CARRIED
    if item.state is ItemState.ACCEPTED and decided_under(tx, item):
        item = replace(item, state=find_imposed_state(tx, item) or ItemState.DONE)
    if item.state is ItemState.DONE and any(is_unconfirmed(tx, motion) for motion in list_motions(tx, item)):
        return bool(list_referrals(tx, item.matter))  # Otherwise it moves only if no one confirms it in time.
    return is_only_passed_on(tx, item) or is_unfinished(tx, item, is_over=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclares:
    """Command to record that everyone present was asked, and has nothing to declare unless already declared."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclared:
    """`seats` is the number of seats that had not answered before."""

    meeting: str
    seats: int


def nobody_declares(tx: Transaction, command: NobodyDeclares) -> NobodyDeclared | Refusal | FieldErrors:
    """Record nothing to declare for each member present who has not answered, and complete the declarations item.

    A member can still declare an interest later, on the item concerned. If the agenda has declarations after the
    current item, as after an election of officers, they are still taken there.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding: Finding | None = unfit_at(tx, "item", meeting, command.act.person) or not_yet(tx, meeting)
    if finding is not None:
        return refuse_at(tx, "item", finding, meeting)

    silent = [seat for seat in silent_seats(tx, meeting) if seat in meeting.there]
    for seat in silent:
        fact = NothingDeclared(
            team=tx.team, id=tx.new_id(), meeting=meeting.meeting.id, seat=seat, person=meeting.there[seat], at=tx.now()
        )
        tx.add(fact)
    tx.log(meeting.body.id, NOBODY_DECLARES, {"meeting": meeting.meeting.id, "of_seats": silent})
    item = declarations_item(tx, meeting)
    if item is not None and item.id == meeting.sitting.item:
        settled = settle_item(tx, SettleItem(act=command.act, item=item.id, outcome=ItemState.DONE, note=item.note))
        if not isinstance(settled, ItemSettled):
            return settled
    elif item is not None and item.state is ItemState.ACCEPTED and not _is_still_to_come(tx, meeting, item):
        note_outcome(tx, meeting, item, ItemState.DONE, item.note)
    return NobodyDeclared(meeting=meeting.meeting.id, seats=len(silent))


def _is_still_to_come(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> bool:
    current = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    return current is not None and current.kind is ItemKind.MATTER and current.place < item.place
