"""What a meeting left over, and which agenda it goes on: none of a meeting whose notice names its matters."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.invitations import carry_invitations
from bot.services.agenda.items import enter_item, names_matters
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_hours import TOGETHER
from bot.services.record.dispute_stage import ended_dispute, goes_to_dispute
from storage.facts import Consent, ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision, Meeting, Sitting
    from storage.transaction import Transaction

CARRIED = frozenset({ItemState.DEFERRED, ItemState.REFERRED, ItemState.ACCEPTED, ItemState.PROPOSED})
"""What becomes of an item that a meeting has not settled: it goes on the next agenda."""

LOOKED_BACK = 12
"""Meetings: what so many running have not come to, nobody waits for."""


def next_agenda(tx: Transaction, house: MeetingFacts) -> MeetingFacts | None:
    """The next meeting that is called and takes what others left over; None where there is none."""
    return next_after(tx, house.body.id, house.meeting.held_at)


def next_after(tx: Transaction, body: str, at: datetime) -> MeetingFacts | None:
    """A body's first meeting after a moment that takes what comes to it; None where none is called."""
    for meeting in tx.meetings(body, after=at):
        later = load_meeting(tx, meeting.id)
        if later is not None and not names_matters(later):
            return later
    return None


def take_leftovers(tx: Transaction, house: MeetingFacts, now: datetime, *, first: bool) -> None:
    """Put on this agenda what earlier meetings left over, back to the last that took leftovers itself.

    `first`: nothing stands on it yet. Later it only gets back what a meeting was to take that was never held.
    """
    for meeting, sitting in _back_to_the_last(tx, house, now):
        if sitting.state is SittingState.CALLED:
            _give_back(tx, house, meeting, now)
        elif first:
            carry_over(tx, house, meeting, now)


def _back_to_the_last(tx: Transaction, house: MeetingFacts, now: datetime) -> list[tuple[Meeting, Sitting]]:
    """The meetings before this one that may have left something over, the earliest first.

    What came before one that is still to be held is for that one.
    """
    found: list[tuple[Meeting, Sitting]] = []
    for meeting in reversed(_earlier(tx, house)):
        before = load_meeting(tx, meeting.id, lock=False)
        if before is None:
            continue
        state = before.sitting.state
        missed = state is SittingState.CALLED and now > meeting.held_at + TOGETHER
        stood_down = state is SittingState.STOOD_DOWN
        if missed or stood_down or state is SittingState.CLOSED:
            found.append((meeting, before.sitting))
        if not (missed or stood_down or names_matters(before)):
            break
    return found[::-1]


def _earlier(tx: Transaction, house: MeetingFacts) -> list[Meeting]:
    """The last meetings before this one, with those that were stood down."""
    gone = (one.meeting for one in tx.sittings(house.body.id) if one.state is SittingState.STOOD_DOWN)
    known = [*tx.meetings(house.body.id), *(one for ident in gone if (one := tx.meeting(ident)) is not None)]
    earlier = [one for one in known if one.held_at < house.meeting.held_at]
    return sorted(earlier, key=lambda one: one.held_at)[-LOOKED_BACK:]


def carry_over(tx: Transaction, house: MeetingFacts, earlier: Meeting, now: datetime) -> None:
    """Put on this agenda what an earlier meeting put off or did not come to, or was to take and was stood down.

    Not what came back from it already, because nobody had begun it here in time.
    """
    sitting = tx.sitting(earlier.id)
    if sitting is None or sitting.state not in (SittingState.CLOSED, SittingState.STOOD_DOWN):
        return
    over = earlier.held_at + TOGETHER
    for item in _left(tx, earlier):
        if not any(_same(tx, item, one) and one.proposed_at > over for one in tx.items(house.meeting.id)):
            _enter_again(tx, house, item, now, since=sitting.closed_at or _stood_down_at(tx, earlier))


def _stood_down_at(tx: Transaction, meeting: Meeting) -> datetime | None:
    """When the last of those who had to agree did."""
    return max((one.at for one in tx.agreements(meeting.id) if one.about is Consent.STAND_DOWN), default=None)


def _give_back(tx: Transaction, house: MeetingFacts, missed: Meeting, now: datetime) -> None:
    """A meeting was called, took items from this agenda, and was never held: they are for this one again."""
    for item in _left(tx, missed):
        twin = next((one for one in tx.items(house.meeting.id) if _same(tx, item, one)), None)
        if twin is None:
            _enter_again(tx, house, item, now, since=None)
        elif twin.state is ItemState.NOT_TAKEN and not twin.left_off_by:
            tx.update_item(twin.id, state=ItemState.ACCEPTED, settled_at=None)
            tx.log(house.body.id, "slack:agenda:item-given-back", {"item": twin.id})


def _left(tx: Transaction, earlier: Meeting) -> list[AgendaItem]:
    return [one for one in tx.items(earlier.id) if one.kind is ItemKind.MATTER and one.state in CARRIED]


def _enter_again(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, now: datetime, *, since: datetime | None
) -> None:
    twin = _taken_from(tx, house, item, since)
    tried = last_tried(tx, item)
    later = enter_item(
        tx,
        house,
        now,
        title=item.title,
        words=item.words,
        papers=item.papers,
        decision=tried,
        confidential=item.confidential,
        matter=item.matter,
    )
    carry_invitations(tx, twin or item, house, later)


def _taken_from(tx: Transaction, house: MeetingFacts, item: AgendaItem, since: datetime | None) -> AgendaItem | None:
    """An item that was put off stands on one agenda only: a meeting called before the next takes it from there."""
    if since is None:
        return None
    for meeting in tx.meetings(house.body.id, after=house.meeting.held_at):
        for one in tx.items(meeting.id):
            if one.state is ItemState.ACCEPTED and one.proposed_at >= since and _same(tx, item, one):
                take_off(tx, house, one)
                return one
    return None


def bring(
    tx: Transaction,
    house: MeetingFacts,
    now: datetime,
    *,
    title: str,
    words: str = "",
    papers: str = "",
    late: bool = False,
    confidential: str | None = None,
) -> AgendaItem:
    """Enter a matter that somebody brings. One under whose name a vote came to nothing is that matter again."""
    waiting = _tried_before(tx, house, title)
    tried = "" if waiting is None else last_tried(tx, waiting)
    return enter_item(
        tx,
        house,
        now,
        title=title,
        words=words,
        papers=papers,
        late=late,
        decision=tried,
        confidential=confidential,
    )


def _tried_before(tx: Transaction, house: MeetingFacts, title: str) -> AgendaItem | None:
    """The item of this name that waits to be put again: on a later agenda, which loses it to this one, or left over."""
    called = title.casefold()
    for meeting in tx.meetings(house.body.id, after=house.meeting.held_at):
        for one in tx.items(meeting.id):
            if one.state is ItemState.ACCEPTED and one.decision and one.title.casefold() == called:
                take_off(tx, house, one)
                return one
    for decision in disputed(tx, house.body.id):
        item = _put_under(tx, decision)
        if item is not None and item.title.casefold() == called:
            return item
    earlier = [meeting for meeting, _ in _back_to_the_last(tx, house, now=tx.now())]
    for meeting in (house.meeting, *reversed(earlier)):
        for one in _left(tx, meeting):
            if one.title.casefold() == called and last_tried(tx, one):
                return one
    return None


def disputed(tx: Transaction, body: str) -> list[Decision]:
    """What the dispute procedure deals with, or has, and no vote has settled since."""
    return [one for one in tx.unsettled(body) if goes_to_dispute(tx, one)]


def _put_under(tx: Transaction, decision: Decision) -> AgendaItem | None:
    tabled = tx.tabled(decision.id)
    return None if tabled is None else tx.item(tabled.item)


def enter_disputed(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    """Once the dispute procedure has ended, the matter comes on the next agenda, so that its end can be voted on."""
    for decision in disputed(tx, house.body.id):
        over, item = ended_dispute(tx, decision), _put_under(tx, decision)
        if over is None or item is None:
            continue
        meetings = tx.meetings(house.body.id, after=decision.closed_at)
        there = [one for meeting in meetings for one in tx.items(meeting.id) if one.decision == decision.id]
        if not any(one.state in CARRIED or one.proposed_at > over.at for one in there):
            enter_item(tx, house, now, title=item.title, words=item.words, papers=item.papers, decision=decision.id)


def take_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> None:
    """An item went to an earlier meeting, so it stands on this agenda no more; nobody left it off."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now())
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})


def stood_there(tx: Transaction, meeting: Meeting, item: AgendaItem) -> bool:
    """Whether an item was on the agenda of an earlier meeting already."""
    return any(_same(tx, one, item) for one in tx.items(meeting.id) if one.kind is ItemKind.MATTER)


def _same(tx: Transaction, item: AgendaItem, other: AgendaItem) -> bool:
    """Whether an item of a later agenda is the one that an earlier meeting left over. Papers may have come since."""
    tried = last_tried(tx, item)
    said = (ItemKind.MATTER, item.title, item.words)
    return (other.kind, other.title, other.words) == said and other.decision in (tried, item.decision)


def last_tried(tx: Transaction, item: AgendaItem) -> str:
    """The decision that was put under an item and not settled, so that the next one counts as another attempt."""
    tried = [one.decision for one in tx.tabled_at(item.meeting) if one.item == item.id]
    return tried[-1] if tried else item.decision
