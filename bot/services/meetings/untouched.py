"""Finish the items that were not taken one by one: a heading's parts, and the rest of a meeting as it is closed."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.services.agenda.items import AFTER_A_VOTE, find_imposed_state, is_automatic, note_outcome
from bot.services.agenda.order import is_listed
from bot.services.matters.headings import find_followed_heading, list_parts
from bot.services.matters.labels import label_items, list_headings
from bot.services.meetings.earlier_lists import restore_list
from bot.services.people.at_meeting import unsettled
from bot.services.people.confidence import is_item_hidden
from bot.services.people.sitting_changes import change
from bot.services.record.decided_parts import find_deciding_motion
from bot.services.record.outcomes import decided_under, list_motions, put_before
from bot.services.record.referrals import led_to
from storage.facts import ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

LEAVE_PARTS = "leave"
"""The answer that leaves a heading's untouched parts open. Their fingerprint finishes them."""
_STATE_AFTER = AFTER_A_VOTE | {Result.INQUORATE: ItemState.DEFERRED}


@dataclass(frozen=True, slots=True, kw_only=True)
class WriteUpAnswers:
    dealt_with: str = ""
    """The fingerprint of the untouched items, if they were dealt with. Empty if they were not reached."""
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
    formal: tuple[str, ...] = ()
    """These are never presumed to have been dealt with. A heading is left out if one of its parts was reached."""


def fingerprint(items: Iterable[str]) -> str:
    return hashlib.sha256(" ".join(sorted(items)).encode()).hexdigest()[:16]


def sort_unfinished(tx: Transaction, meeting: MeetingFacts, person: str) -> Unfinished:
    """Sort the open items for the person who is closing. They can't answer for an item that they may not read."""
    ident = meeting.meeting.id
    with_actions = {action.item for action in tx.actions(meeting.body.id) if action.meeting == ident}
    from_below = {sent.item for sent in tx.sent_here(meeting.body.id)}
    entered, untouched, formal = [], [], []
    for item in unsettled(tx.items(ident)):
        if find_deciding_motion(tx, item) is not None:
            continue  # It stays open, so that it comes back if that motion does not stand.
        if led_to(tx, item) is not None or item.first_settled_at is not None:
            entered.append(item.id)
        elif item.id in from_below or not _is_ordinary(tx, item) or is_item_hidden(tx, item.id, person):
            formal.append(item.id)
        elif item.note or item.id in with_actions or item.standing == StandingItem.WELCOME:
            entered.append(item.id)
        else:
            untouched.append(item.id)
    reached = _list_reached_headings(tx, ident, {*untouched, *formal})
    return Unfinished(
        entered=(*entered, *(item for item in untouched if item in reached)),
        untouched=tuple(item for item in untouched if item not in reached),
        formal=tuple(item for item in formal if item not in reached),
    )


def sort_for_closing(
    tx: Transaction, meeting: MeetingFacts, parts: Collection[str], *, is_item_by_item: bool
) -> Unfinished:
    """Leave out the items whose outcome is settled separately.

    Those are the `parts` that follow their heading and, going item by item, the current item and any with a motion.
    No one is asked about an untouched part that has no number.
    """
    separate = set(parts)
    if is_item_by_item:
        separate.add(meeting.sitting.item)
        separate.update(item.id for item in unsettled(tx.items(meeting.meeting.id)) if list_motions(tx, item))
    unfinished = sort_unfinished(tx, meeting, tx.act.person)
    items = tx.items(meeting.meeting.id)
    separate.update(item.id for item in items if item.id in unfinished.untouched and find_followed_heading(item, items))
    return Unfinished(
        entered=tuple(item for item in unfinished.entered if item not in separate),
        untouched=tuple(item for item in unfinished.untouched if item not in separate),
        formal=tuple(item for item in unfinished.formal if item not in separate),
    )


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
    untouched = sort_for_closing(tx, meeting, parts, is_item_by_item=answers.is_item_by_item).untouched
    return answers.dealt_with not in ("", fingerprint(untouched))


def finish_write_up(
    tx: Transaction, meeting: MeetingFacts, answers: WriteUpAnswers, parts: Collection[str] = ()
) -> MeetingFacts:
    """Complete the items that were dealt with, other than `parts`. The rest stay open, and so were not reached."""
    unfinished = sort_for_closing(tx, meeting, parts, is_item_by_item=answers.is_item_by_item)
    dealt_with = {*unfinished.entered, *(unfinished.untouched if answers.dealt_with else ())}
    items = tx.items(meeting.meeting.id)
    for item in (item for item in items if item.id in dealt_with):
        if (result := led_to(tx, item)) is not None:
            note_outcome(tx, meeting, item, _STATE_AFTER.get(result, ItemState.DONE), item.note)
    finish_untouched(tx, meeting, dealt_with)
    if answers.in_agenda_order:
        order = [item.id for item in items if is_listed(item)]
        tx.log(meeting.body.id, "slack:meeting:order-recorded", {"meeting": meeting.meeting.id, "items": order})
        meeting = change(tx, meeting, taken_order=" ".join(order))
    return meeting if answers.is_item_by_item else change(tx, restore_list(tx, meeting), item="")
