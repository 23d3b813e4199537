"""Put on each agenda what comes automatically, such as minutes, ratifications, and unfinished and yearly business.

Where business goes next is derived from its current state. `update_agendas` runs before each commit.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.rules.parsing.agendas import can_mean_day
from bot.services.agenda.carried_parts import carry_heading, rejoin_headings, restore_heading
from bot.services.agenda.from_below import answer_below, take_from_below
from bot.services.agenda.invitations import carry_invitations
from bot.services.agenda.items import enter_item, is_automatic, is_withdrawn, lies_ahead, names_matters
from bot.services.agenda.leftovers import CARRIED, take_off
from bot.services.agenda.paper_dates import date_links
from bot.services.agenda.reporting import (
    awaits_ratification,
    plan_confirmation,
    plan_noting,
    plan_ratification,
    was_spendable,
)
from bot.services.agenda.schedule import Schedule
from bot.services.agenda.standing import is_place_for_minutes
from bot.services.agenda.unfinished import plan_matter, plan_referral, was_to_be_confirmed
from bot.services.agenda.yearly_business import plan_yearly_moves
from bot.services.people.at_meeting import load_meeting, unsettled
from bot.services.people.meeting_hours import TOGETHER
from bot.services.people.seats import judged_as_of
from bot.services.people.sitting_changes import change
from bot.services.record.outcomes import A_WORD
from bot.services.record.referrals import list_referrals
from bot.services.record.unchecked_rules import list_awaited_rules
from storage.facts import Act, DecisionState, ItemKind, ItemState, MinutesState, SittingState, StandingItem

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence
    from datetime import datetime

    from bot.services.agenda.unfinished import Move
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Body, Decision, Meeting
    from storage.transaction import Transaction

LOOKED_THROUGH = 100
MAX_MINUTES = 12
"""The maximum number of meetings whose minutes can await approval on one agenda."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckAgendas:
    act: Act
    body: str


def prepared(tx: Transaction, house: MeetingFacts, now: datetime) -> MeetingFacts:
    """Complete a meeting's agenda and return the meeting. One that is limited to its notice gets only declarations."""
    house = _enter_standing_items(tx, house, now)
    if takes_other_business(house):
        update_agendas(tx, house.body.id, revived=house.meeting.id)  # The caller goes on to use the agenda.
        take_from_below(tx, house, now)
    return house


def takes_other_business(meeting: MeetingFacts) -> bool:
    """Return whether a meeting can take minutes, ratifications and business that its notice did not name."""
    return not (names_matters(meeting) or meeting.sitting.lacks_notice)


def check_agendas(tx: Transaction, command: CheckAgendas) -> bool:
    """Periodic job: move business on from a meeting that no one started, and correct agendas after an upgrade."""
    return update_agendas(tx, command.body)


def has_outdated_agendas(tx: Transaction, body: Body) -> bool:
    """Return whether `update_agendas` would change anything. Read-only."""
    return _has_moves(tx, Schedule(tx, body))


def _has_moves(tx: Transaction, schedule: Schedule) -> bool:
    return any(_plan_moves(tx, schedule)) or any(plan_yearly_moves(tx, schedule))


def update_agendas(tx: Transaction, body_id: str, *, revived: str = "") -> bool:
    """Put each piece of outstanding business on the next agenda, and take off what no longer belongs on one.

    Return whether anything changed. `revived` is passed to `Schedule`.
    """
    body = tx.body(body_id)
    if body is None or not _has_moves(tx, schedule := Schedule(tx, body, revived)):
        return False
    for entry in schedule.list_open():
        tx.lock_meeting(entry.meeting.id)
    # Another transaction may have made the same changes before this one got the locks.
    for plan in (_plan_moves, plan_yearly_moves):  # Yearly business is planned around what was carried over.
        for move in list(plan(tx, Schedule(tx, body, revived))):
            apply_move(tx, move)
    for entry in schedule.list_open():
        rejoin_headings(tx, entry.meeting.id)
    answer_below(tx, body)
    return True


def _plan_moves(tx: Transaction, schedule: Schedule) -> Iterator[Move]:
    if not schedule.list_open():
        return
    items = [item for entry in schedule.list_recent() for item in tx.items(entry.meeting.id) if not is_withdrawn(item)]
    moves = (
        *(plan_ratification(tx, schedule, decision) for decision in _list_ratifications(tx, schedule, items)),
        *(plan_noting(tx, schedule, decision) for decision in _list_notings(tx, schedule, items)),
        *(plan_confirmation(tx, schedule, decision) for decision in _list_unconfirmed(tx, schedule, items)),
        *(plan_referral(tx, schedule, decision) for decision in _list_referrals(tx, schedule)),
        *(plan_matter(tx, schedule, matter) for matter in _list_matters(tx, schedule, items)),
    )
    yield from (move for move in moves if move.remove or move.to)


def _list_ratifications(tx: Transaction, schedule: Schedule, items: Sequence[AgendaItem]) -> list[Decision]:
    """Return the decisions that may need a ratification item, or have one that is no longer needed."""
    waiting = (decision for decision in tx.unsettled(schedule.body.id) if awaits_ratification(tx, decision))
    listed = (item for item in items if item.kind is ItemKind.RATIFICATION and lies_ahead(item))
    return _merge_decisions(tx, waiting, listed)


def _list_notings(tx: Transaction, schedule: Schedule, items: Sequence[AgendaItem]) -> list[Decision]:
    """Return the chair's actions that may not have been noted."""
    ordinary = (entry for entry in schedule.by_id.values() if not entry.is_limited)
    closed = [entry.meeting for entry in ordinary if entry.state is SittingState.CLOSED]
    listed = (item for item in items if item.kind is ItemKind.NOTING and item.state is not ItemState.DONE)
    return _merge_decisions(tx, urgent_to_note(tx, schedule.body, closed, tx.now()), listed)


def _list_unconfirmed(tx: Transaction, schedule: Schedule, items: Sequence[AgendaItem]) -> list[Decision]:
    """Return the results that wait for a rule to be confirmed, or have an item for that."""
    waiting = (decision for decision in tx.unsettled(schedule.body.id) if list_awaited_rules(tx, decision))
    listed = (item for item in items if item.standing == StandingItem.CONFIRMATION and lies_ahead(item))
    return _merge_decisions(tx, waiting, listed)


def _list_referrals(tx: Transaction, schedule: Schedule) -> list[Decision]:
    """Return the recent votes between meetings, oldest first, that could go to a meeting."""
    terms = tx.terms(schedule.body.terms)
    can_refer = terms.failure or terms.deferral or terms.tie.otherwise == "referred"
    closed = tx.decisions(body=schedule.body.id, state=DecisionState.CLOSED, limit=LOOKED_THROUGH)
    votes = (decision for decision in closed if decision.channel is Channel.REMOTE)
    return _merge_decisions(tx, (vote for vote in votes if can_refer or was_to_be_confirmed(vote)), ())


def _merge_decisions(tx: Transaction, decisions: Iterable[Decision], items: Iterable[AgendaItem]) -> list[Decision]:
    """Return these decisions and those that the items are about, each once, oldest first."""
    by_id = {decision.id: decision for decision in decisions}
    about = [by_id.get(item.decision) or tx.decision(item.decision) for item in items]
    by_id |= {decision.id: decision for decision in about if decision is not None}
    return sorted(by_id.values(), key=lambda decision: (decision.opened_at, len(decision.ref), decision.ref))


def _list_matters(tx: Transaction, schedule: Schedule, items: Sequence[AgendaItem]) -> list[str]:
    """Return the matters that may be unfinished, or may be on an agenda although they are finished."""

    def is_new(item: AgendaItem) -> bool:
        is_ahead = lies_ahead(item) and schedule.by_id[item.meeting].ended_at is None
        return is_ahead and not (is_automatic(item) or item.decision or tx.tabled_at(item.meeting))

    def may_return(item: AgendaItem) -> bool:
        if item.state in CARRIED:
            return not is_new(item)
        return item.matter != item.id and bool(list_referrals(tx, item.matter))

    carried = [item for item in items if item.kind is ItemKind.MATTER and may_return(item)]
    closed = tx.decisions(body=schedule.body.id, state=DecisionState.CLOSED, limit=LOOKED_THROUGH)
    late = (decision for decision in closed if decision.outcome and not decision.outcome.waiting_for.isdisjoint(A_WORD))
    motions = (decision for decision in (*late, *tx.unsettled(schedule.body.id)) if decision.channel is Channel.MEETING)
    # Each matter keeps the order that it had on its latest agenda.
    in_order = reversed(dict.fromkeys(item.matter for item in reversed(carried)))
    return list(dict.fromkeys((*in_order, *(motion.matter for motion in motions))))


def apply_move(tx: Transaction, move: Move) -> AgendaItem | None:
    """Make a change to the agendas, and return the item that the business now has."""
    successor = move.replaced_by
    if move.to and (meeting := load_meeting(tx, move.to)) is not None:
        successor = _add_item(tx, _enter_standing_items(tx, meeting, tx.now()), move)
    if successor is not None and (meeting := load_meeting(tx, successor.meeting)) is not None:
        for earlier in move.remove or filter(None, [move.source]):
            carry_invitations(tx, earlier, meeting, successor)
            carry_heading(tx, earlier, successor)
        restore_heading(tx, successor)
    for item in move.remove:
        if move.replaced_by is not None and not is_automatic(move.replaced_by):
            _hand_over_papers(tx, item, move.replaced_by)
        if (meeting := load_meeting(tx, item.meeting)) is not None:
            _remove_item(tx, meeting, item)
    return successor


def _hand_over_papers(tx: Transaction, carried: AgendaItem, typed: AgendaItem) -> None:
    """Give a carried-over item's papers to the one that takes its place, unless that has its own or is more public."""
    if carried.confidential is not None and typed.confidential is None:
        return
    if carried.papers and not typed.papers:
        tx.update_item(typed.id, papers=carried.papers, link_dates=carried.link_dates)
    if carried.uploads and not typed.uploads:
        tx.update_item(typed.id, uploads=carried.uploads)


def _add_item(tx: Transaction, meeting: MeetingFacts, move: Move) -> AgendaItem | None:
    enter = partial(enter_item, tx, meeting, tx.now(), automatic=not move.is_proposed, late=move.is_late)
    task = move.task.key if move.task else None
    if (source := move.source) is not None:
        return enter(
            title=source.title,
            words=source.words,
            papers=source.papers,
            uploads=source.uploads,
            link_dates=source.link_dates,
            decision=source.decision,
            confidential=source.confidential,
            matter=source.matter,
            presenter=source.presenter,
            minutes_allowed=source.minutes_allowed,
            former_titles=source.former_titles,
            task=task,
        )
    if move.task is not None:
        return enter(title=move.task.agenda, task=task)
    if (about := move.about) is None:
        return None
    words, papers = (about.text, about.papers or "") if move.kind is ItemKind.MATTER else ("", "")
    title = about.stored_title
    return enter(title=title, words=words, papers=papers, kind=move.kind, standing=move.standing, decision=about.id)


def _remove_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> None:
    take_off(tx, meeting, item)
    if meeting.sitting.item == item.id:
        remaining = unsettled(tx.items(meeting.meeting.id))
        change(tx, meeting, item=remaining[0].id if remaining else "")


def drop_minutes_items(tx: Transaction, body: Body, earlier: str) -> None:
    """Take a meeting's minutes off every agenda that has yet to reach them, as they no longer await approval."""
    for entry in Schedule(tx, body).by_id.values():
        items = tx.items(entry.meeting.id) if entry.state in (SittingState.CALLED, SittingState.SITTING) else ()
        for item in unsettled(items):
            is_listed = (item.kind, item.decision) == (ItemKind.MINUTES, earlier)
            if is_listed and (meeting := load_meeting(tx, item.meeting)) is not None:
                _remove_item(tx, meeting, item)


def _enter_standing_items(tx: Transaction, meeting: MeetingFacts, now: datetime) -> MeetingFacts:
    """Start a new agenda with the standing items and, unless the notice limits it, add the minutes to approve."""
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    existing = {(item.kind, item.decision) for item in tx.items(meeting.meeting.id)}
    if (ItemKind.DECLARATIONS, "") not in existing:
        _start_agenda(tx, meeting, now)
    for earlier in _list_unapproved(tx, meeting) if takes_other_business(meeting) else ():
        if (ItemKind.MINUTES, earlier.id) not in existing:
            _enter_minutes(tx, meeting, earlier, now)
    return meeting


def _start_agenda(tx: Transaction, meeting: MeetingFacts, now: datetime) -> None:
    """Enter the items that every agenda has. A committee's first meeting has no matters arising."""
    enter = partial(enter_item, tx, meeting, now, title="", automatic=True)
    enter(kind=ItemKind.STANDING, standing=StandingItem.WELCOME.value)
    enter(kind=ItemKind.DECLARATIONS)
    is_first = all(other.held_at >= meeting.meeting.held_at for other in tx.meetings_at_hand(meeting.body.id))
    if not (is_first or names_matters(meeting)):
        enter(kind=ItemKind.STANDING, standing=StandingItem.MATTERS_ARISING.value)
    enter(kind=ItemKind.STANDING, standing=StandingItem.OTHER_BUSINESS.value)


def _enter_minutes(tx: Transaction, meeting: MeetingFacts, earlier: Meeting, now: datetime) -> None:
    """Put an earlier meeting's minutes on the agenda, in the place that is held for them if there is one."""
    papers, kind = _get_minutes_location(tx, earlier), ItemKind.MINUTES
    day = day_of(earlier.held_at, ZoneInfo(earlier.zone))
    for item in unsettled(tx.items(meeting.meeting.id)):
        if is_place_for_minutes(item) and item.confidential is None and can_mean_day(item.title, day):
            papers = "\n".join(filter(None, (papers, item.papers)))
            dates = date_links(papers, [item], None)
            tx.update_item(item.id, kind=kind, standing="", decision=earlier.id, papers=papers, link_dates=dates)
            return
    enter_item(tx, meeting, now, title="", papers=papers, kind=kind, decision=earlier.id, automatic=True)


def _list_unapproved(tx: Transaction, meeting: MeetingFacts) -> list[Meeting]:
    """Return the earlier meetings whose minutes are not yet approved, however long ago they were held."""
    waiting = (
        *waiting_from_before(tx, meeting.body),
        *(
            tx.meeting(sitting.meeting)
            for sitting in tx.sittings(meeting.body.id)
            if sitting.state is SittingState.CLOSED and not sitting.has_approved_minutes
        ),
    )
    unapproved = [earlier for earlier in waiting if earlier is not None and earlier.held_at < meeting.meeting.held_at]
    return sorted(unapproved, key=lambda earlier: earlier.held_at)[-MAX_MINUTES:]


def waiting_from_before(tx: Transaction, body: Body) -> tuple[Meeting, ...]:
    """Return the meetings from before the body used Quorate whose minutes still await approval."""
    sittings = ((meeting, tx.sitting(meeting.id)) for meeting in tx.earlier_meetings(body.id))
    return tuple(
        meeting for meeting, sitting in sittings if sitting is not None and sitting.minutes is MinutesState.DRAFT
    )


def _get_minutes_location(tx: Transaction, meeting: Meeting) -> str:
    """Return the location of minutes that were written before the body used Quorate, or ""."""
    sitting = tx.sitting(meeting.id) if meeting.earlier else None
    return sitting.place if sitting is not None else ""


def urgent_to_note(tx: Transaction, body: Body, before: Sequence[Meeting], now: datetime) -> tuple[Decision, ...]:
    """Return the chair's actions to note, oldest first: those since the last meeting, or left over from it.

    Those that need ratification are left out, as they get their own item. `before` lists the meetings before the one
    being prepared.
    """
    since, left, waiting = _find_last_notings(tx, before, now)
    decisions = [
        decision
        for decision in tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=LOOKED_THROUGH)
        if decision.id not in waiting
        and tx.terms_on(decision).channels[decision.channel].alone
        and decision.closed_at is not None
        and (decision.id in left or since is None or (decision.withdrawn_at or decision.closed_at) > since)
        and _needs_noting(tx, decision)
    ]
    return tuple(sorted(decisions, key=lambda decision: (decision.closed_at, decision.ref)))


def _needs_noting(tx: Transaction, decision: Decision) -> bool:
    if decision.withdrawn_at is not None:
        return was_spendable(tx, decision)
    if decision.outcome is not None and Waiting.CONFIRMATION in decision.outcome.waiting_for:
        return not awaits_ratification(tx, decision) and tx.ratification(decision.id) is None
    return decision.outcome is None or Waiting.RATIFICATION not in decision.outcome.waiting_for


def _find_last_notings(
    tx: Transaction, before: Sequence[Meeting], now: datetime
) -> tuple[datetime | None, frozenset[str], frozenset[str]]:
    """Return when the last meeting closed, the decisions it left unnoted, and those that a later one is to note.

    A meeting whose time has passed without being started in Quorate notes nothing.
    """
    waiting: set[str] = set()
    for meeting in reversed(before):
        sitting = tx.sitting(meeting.id)
        items = [item for item in tx.items(meeting.id) if item.kind is ItemKind.NOTING and not is_withdrawn(item)]
        if sitting is not None and sitting.state is SittingState.CLOSED:
            left = frozenset(item.decision for item in items if item.state is not ItemState.DONE)
            return judged_as_of(meeting, sitting.closed_at or now), left, frozenset(waiting)
        is_sitting = sitting is not None and sitting.state is SittingState.SITTING
        if is_sitting or now <= meeting.held_at + TOGETHER:
            waiting |= {item.decision for item in items}
    return None, frozenset(), frozenset(waiting)
