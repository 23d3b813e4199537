"""What comes on an agenda by itself: declarations, minutes, ratifications, what was decided alone or put off."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.agenda.from_below import take_from_below
from bot.services.agenda.items import enter_item, names_matters
from bot.services.agenda.leftovers import enter_disputed, take_leftovers
from bot.services.people.at_meeting import change
from bot.services.people.meeting_hours import TOGETHER
from bot.services.record.outcomes import ended, opened_again
from bot.services.record.presence_denials import ratified_since
from storage.facts import DecisionState, ItemKind, ItemState, MinutesState, SittingState

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Body, Decision, Meeting
    from storage.transaction import Transaction

LOOKED_THROUGH = 100
MAX_MINUTES = 12
"""Of so many meetings the minutes can wait on one agenda."""


def prepared(tx: Transaction, house: MeetingFacts, now: datetime) -> MeetingFacts:
    """The meeting with what comes on its agenda by itself; where the notice names the matters, declarations alone."""
    if not house.stored:
        house = change(tx, house, called_at=now)
    there = tx.items(house.meeting.id)
    known = {(item.kind, item.decision) for item in there}
    if (ItemKind.DECLARATIONS, "") not in known:
        enter_item(tx, house, now, title="", kind=ItemKind.DECLARATIONS)
    if names_matters(house):
        return house
    before = _before(tx, house)
    for meeting in _unapproved(tx, house):
        if (ItemKind.MINUTES, meeting.id) not in known:
            papers = _where_kept(tx, meeting)
            enter_item(tx, house, now, title="", papers=papers, kind=ItemKind.MINUTES, decision=meeting.id)
    for decision in tx.decisions(body=house.body.id, state=DecisionState.CLOSED, limit=LOOKED_THROUGH):
        outcome = ended(tx, decision)
        waits = outcome is not None and Waiting.RATIFICATION in outcome.waiting_for
        waits = waits and (ItemKind.RATIFICATION, decision.id) not in known and not opened_again(tx, decision)
        if waits and _to_answer(tx, house, decision):
            enter_item(tx, house, now, title=decision.title, kind=ItemKind.RATIFICATION, decision=decision.id)
    _enter_noting(tx, house, before, now)
    take_leftovers(tx, house, now, first=not there)
    enter_disputed(tx, house, now)
    take_from_below(tx, house, now)
    return house


def _to_answer(tx: Transaction, house: MeetingFacts, decision: Decision) -> bool:
    """Whether a meeting is asked about a decision: none has answered, or somebody did for this one, ahead of it.

    Never one whose time had come before the decision was taken: the next is asked.
    """
    if decision.closed_at is not None and decision.closed_at >= house.meeting.held_at:
        return False
    answer = ratified_since(tx, decision)
    return answer is None or (answer.meeting == house.meeting.id and house.sitting.state is SittingState.CALLED)


def _enter_noting(tx: Transaction, house: MeetingFacts, before: tuple[Meeting, ...], now: datetime) -> None:
    """What was decided by one person alone since the last meeting is told to this one."""
    known = {item.decision for item in tx.items(house.meeting.id) if item.kind is ItemKind.NOTING}
    for decision in urgent_to_note(tx, house.body, before, now):
        if decision.id not in known:
            enter_item(tx, house, now, title=decision.title, kind=ItemKind.NOTING, decision=decision.id)


def _unapproved(tx: Transaction, house: MeetingFacts) -> list[Meeting]:
    """The earlier meetings whose minutes none has approved yet, however long ago they were held."""
    waiting = (
        *waiting_from_before(tx, house.body),
        *(
            tx.meeting(one.meeting)
            for one in tx.sittings(house.body.id)
            if one.state is SittingState.CLOSED and one.minutes is not MinutesState.APPROVED
        ),
    )
    found = [one for one in waiting if one is not None and one.held_at < house.meeting.held_at]
    return sorted(found, key=lambda one: one.held_at)[-MAX_MINUTES:]


def waiting_from_before(tx: Transaction, body: Body) -> tuple[Meeting, ...]:
    """The meetings from before the body had Quorate whose minutes still wait for their approval."""
    known = ((one, tx.sitting(one.id)) for one in tx.earlier_meetings(body.id))
    return tuple(one for one, sitting in known if sitting is not None and sitting.minutes is MinutesState.DRAFT)


def _where_kept(tx: Transaction, meeting: Meeting) -> str:
    """Where minutes are that were written before the body had Quorate."""
    sitting = tx.sitting(meeting.id) if meeting.earlier else None
    return sitting.place if sitting is not None else ""


def _before(tx: Transaction, house: MeetingFacts) -> tuple[Meeting, ...]:
    """The body's last few meetings before this one."""
    held = [one for one in tx.meetings(house.body.id) if one.held_at < house.meeting.held_at]
    return tuple(held[-3:])


def urgent_to_note(tx: Transaction, body: Body, before: Sequence[Meeting], now: datetime) -> tuple[Decision, ...]:
    """Urgent decisions closed since the last meeting that was held, or left over on its agenda; the earliest first.

    What is to be ratified comes as a ratification, and not twice. `before`: the meetings before the one prepared for.
    """
    since, left, waiting = _last(tx, before, now)
    found = [
        decision
        for decision in tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=LOOKED_THROUGH)
        if decision.id not in waiting
        and tx.terms_on(decision).channels[decision.channel].alone
        and decision.closed_at is not None
        and not (decision.outcome is not None and Waiting.RATIFICATION in decision.outcome.waiting_for)
        and (decision.id in left or since is None or decision.closed_at > since)
    ]
    return tuple(sorted(found, key=lambda decision: (decision.closed_at, decision.ref)))


def _last(
    tx: Transaction, before: Sequence[Meeting], now: datetime
) -> tuple[datetime | None, frozenset[str], frozenset[str]]:
    """When the last meeting that was held was closed, what it left without noting, and what a nearer one is to note.

    One whose time is over without having begun here notes nothing.
    """
    waiting: set[str] = set()
    for meeting in reversed(before):
        sitting = tx.sitting(meeting.id)
        items = [item for item in tx.items(meeting.id) if item.kind is ItemKind.NOTING]
        if sitting is not None and sitting.state is SittingState.CLOSED:
            left = frozenset(item.decision for item in items if item.state is not ItemState.DONE)
            return sitting.closed_at, left, frozenset(waiting)
        sits = sitting is not None and sitting.state is SittingState.SITTING
        if sits or now <= meeting.held_at + TOGETHER:
            waiting |= {item.decision for item in items}
    return None, frozenset(), frozenset(waiting)
