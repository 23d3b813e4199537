"""Put on each agenda what comes by itself: minutes, ratifications, and unfinished and yearly business.

For the minutes of a meeting that Quorate does not have, only that meeting's date is stored.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time
from functools import partial
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.facts.findings import Finding, Waiting
from bot.rules.facts.record import Channel
from bot.rules.parsing.agendas import can_mean_day
from bot.services.agenda.guests import carry_invitations
from bot.services.agenda.items import (
    date_links,
    enter_item,
    is_automatic,
    is_place_for_minutes,
    is_withdrawn,
    lies_ahead,
    names_matters,
)
from bot.services.agenda.schedule import Schedule, ScheduledMeeting, is_not_taken
from bot.services.agenda.sub_committees import answer_below, take_from_below
from bot.services.agenda.sub_items import carry_heading, put_under, rejoin_headings, restore_heading
from bot.services.agenda.unfinished_business import (
    CARRIED,
    Move,
    has_time_to_confirm,
    plan_matter,
    plan_referral,
    take_off,
    was_to_be_confirmed,
)
from bot.services.agenda.yearly_business import plan_yearly_moves
from bot.services.checks.fields import entry_error
from bot.services.participants.meeting_facts import TOGETHER, MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unsettled
from bot.services.participants.seats import judged_as_of
from bot.services.results.denials import ratified_since
from bot.services.results.disputes import list_successors
from bot.services.results.facts import is_spending
from bot.services.results.outcomes import A_WORD, ended
from bot.services.results.ratification_meetings import can_ratify_at
from bot.services.results.referrals import list_referrals
from bot.services.results.withdrawals import describe_withdrawal
from bot.services.shared_writes.confirmations import list_awaited_rules
from bot.services.shared_writes.sittings import change
from storage.facts import (
    Act,
    AgendaItem,
    Body,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    Meeting,
    MinutesState,
    Sitting,
    SittingState,
    StandingItem,
)
from storage.facts.record_corrections import Hold
from storage.transaction import Transaction

LOOKED_THROUGH = 100
MAX_MINUTES = 12
"""The maximum number of meetings whose minutes can await approval on one agenda."""

_MARK = "typed:"
"""Begins `Meeting.earlier`, which otherwise identifies an imported row."""
_FIRST_DAY = date(1900, 1, 1)


def awaits_ratification(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision needed ratification when its result became known, and has not been replaced."""
    outcome = ended(tx, decision)
    return outcome is not None and Waiting.RATIFICATION in outcome.waiting_for and not list_successors(tx, decision)


def plan_ratification(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that only the meeting that is to ratify a decision has it on its agenda.

    A meeting that has begun keeps the item while a correction waits, because the correction may answer it.
    """
    meetings = [
        entry for entry in schedule.list_receiving(decision.matter) if can_ratify_at(tx, decision, entry.meeting)
    ]
    if (answer := ratified_since(tx, decision)) is not None:
        # An answer that was entered ahead of a meeting is put to that meeting when it begins.
        meetings = [entry for entry in meetings if entry.meeting.id == answer.meeting]
    is_due = awaits_ratification(tx, decision)
    items = _list_items(tx, decision, ItemKind.RATIFICATION)
    move = _plan_move(schedule, decision, ItemKind.RATIFICATION, items, meetings if is_due else [])
    return _keep_if_begun(schedule, move) if decision.hold is Hold.CORRECTION else move


def _keep_if_begun(schedule: Schedule, move: Move) -> Move:
    ahead = (item for item in move.remove if schedule.by_id[item.meeting].state is not SittingState.SITTING)
    return replace(move, remove=tuple(ahead))


def plan_noting(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that a chair's action is on the next agenda until a meeting has noted it."""
    items = _list_items(tx, decision, ItemKind.NOTING)
    meetings = [entry for entry in schedule.list_receiving(decision.matter) if entry.could_hear_of(decision)]
    is_noted = any(item.state is ItemState.DONE for item in items)
    outcome = ended(tx, decision)
    # An action that a rule still holds, or has stopped, is not a decision that a meeting could note.
    is_refused = outcome is not None and (outcome.is_refused_entry or outcome.is_stopped_by_rule)
    is_due = not (is_noted or is_refused) and (decision.withdrawn_at is None or was_spendable(tx, decision))
    return _plan_move(schedule, decision, ItemKind.NOTING, items, meetings if is_due else [])


def plan_confirmation(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return what must change so that a result which no one has confirmed in time is on the next agenda.

    A meeting that has begun keeps the item, so that its numbers stay the same and its minutes give the answer.
    """
    items, tabled = _list_items(tx, decision, ItemKind.STANDING), tx.tabled(decision.id)
    heard = {tabled.meeting if tabled else "", *(item.meeting for item in items if item.state is ItemState.DONE)}
    meetings = [
        entry
        for entry in schedule.list_receiving(decision.matter)
        if entry.meeting.id not in heard and entry.could_hear_of(decision)
    ]
    is_due = bool(meetings and list_awaited_rules(tx, decision)) and not has_time_to_confirm(tx, decision, meetings[0])
    move = _plan_move(schedule, decision, ItemKind.STANDING, items, meetings if is_due else [])
    return replace(_keep_if_begun(schedule, move), standing=StandingItem.CONFIRMATION.value)


def was_spendable(tx: Transaction, decision: Decision) -> bool:
    """Return whether a chair's action was withdrawn after spending could start, so that a meeting must hear of it."""
    withdrawal = describe_withdrawal(tx, decision)
    return withdrawal is not None and withdrawal.had_effect and is_spending(tx, decision)


def _list_items(tx: Transaction, decision: Decision, kind: ItemKind) -> list[AgendaItem]:
    items = tx.matter_items(decision.matter)
    return [item for item in items if (item.kind, item.decision) == (kind, decision.id) and not is_withdrawn(item)]


def _plan_move(
    schedule: Schedule,
    decision: Decision,
    kind: ItemKind,
    items: Sequence[AgendaItem],
    meetings: Sequence[ScheduledMeeting],
) -> Move:
    """Place the item at the first of `meetings` that has not deferred it, and take it off every other open agenda."""
    deferred = {item.meeting for item in items if item.state in (ItemState.DEFERRED, ItemState.REFERRED)}
    target = next((entry.meeting.id for entry in meetings if entry.meeting.id not in deferred), "")
    pending = (item for item in items if lies_ahead(item) and schedule.by_id[item.meeting].ended_at is None)
    return Move(
        remove=tuple(item for item in pending if item.meeting != target),
        to="" if any(item.meeting == target for item in items) else target,
        kind=kind,
        about=decision,
    )


# Put on each agenda what comes automatically, such as minutes, ratifications, and unfinished and yearly business.
# Where business goes next is derived from its current state. `update_agendas` runs before each commit.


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
        if move.about is not None and move.kind is not ItemKind.MATTER:
            _carry_papers(tx, tx.matter_items(successor.matter), successor)
            _put_with_decisions(tx, tx.item(successor.id) or successor)
    for item in move.remove:
        if move.replaced_by is not None and not is_automatic(move.replaced_by):
            _hand_over_papers(tx, item, move.replaced_by)
        if (meeting := load_meeting(tx, item.meeting)) is not None:
            _remove_item(tx, meeting, item)
    return successor


def _put_with_decisions(tx: Transaction, item: AgendaItem) -> None:
    """Put a ratification or a chair's action under the item that was chosen for them, while that is open."""
    items = {other.id: other for other in tx.items(item.meeting)}
    heading = next((other for other in items.values() if other.takes_decisions), None)
    if heading is None or heading.state is not ItemState.ACCEPTED or heading.confidential is not None:
        return
    earlier = tx.item(item.heading) if item.heading else None
    if item.kind is not ItemKind.STANDING and item.heading not in items and not (earlier and earlier.confidential):
        put_under(tx, item, heading)


def leave_due(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> None:
    """Take due business off the agenda of a past meeting that did not take it. It goes to the next meeting."""
    meeting = load_meeting(tx, item.meeting) or meeting
    about = item.decision if item.kind is ItemKind.MINUTES else item.matter
    meeting = change(tx, meeting, not_taken=f"{meeting.sitting.not_taken or ''} {about}".strip())
    take_off(tx, meeting, item)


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


def return_minutes_to_agenda(tx: Transaction, approving: MeetingFacts) -> None:
    """Put minutes whose approval was void on the agenda of the meeting after it, if one has been called."""
    later = (entry.meeting for entry in Schedule(tx, approving.body).list_receiving())
    following = next((meeting for meeting in later if meeting.held_at > approving.meeting.held_at), None)
    if following is not None and (meeting := load_meeting(tx, following.id)) is not None:
        _enter_standing_items(tx, meeting, tx.now())


def _enter_standing_items(tx: Transaction, meeting: MeetingFacts, now: datetime) -> MeetingFacts:
    """Start a new agenda with the standing items and, unless the notice limits it, add the minutes to approve."""
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    items = tx.items(meeting.meeting.id)
    listed = {item.decision for item in items if item.kind is ItemKind.MINUTES and not is_withdrawn(item)}
    if all(item.kind is not ItemKind.DECLARATIONS for item in items):
        _start_agenda(tx, meeting, now)
    for earlier in _list_unapproved(tx, meeting) if takes_other_business(meeting) else ():
        if earlier.id not in listed and not is_not_taken(meeting.sitting, earlier.id):
            _carry_papers(tx, tx.items_since(earlier.body, earlier.held_at), _enter_minutes(tx, meeting, earlier, now))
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


def _enter_minutes(tx: Transaction, meeting: MeetingFacts, earlier: Meeting, now: datetime) -> AgendaItem:
    """Put an earlier meeting's minutes on the agenda, in the place that is held for them if there is one."""
    papers, kind = _get_minutes_location(tx, earlier), ItemKind.MINUTES
    day = day_of(earlier.held_at, ZoneInfo(earlier.zone))
    for item in unsettled(tx.items(meeting.meeting.id)):
        if is_place_for_minutes(item) and item.confidential is None and can_mean_day(item.title, day):
            papers = "\n".join(filter(None, (papers, item.papers)))
            dates = date_links(papers, [item], None)
            tx.update_item(item.id, kind=kind, standing="", decision=earlier.id, papers=papers, link_dates=dates)
            return tx.item(item.id) or item
    return enter_item(tx, meeting, now, title="", papers=papers, kind=kind, decision=earlier.id, automatic=True)


def _carry_papers(tx: Transaction, others: Iterable[AgendaItem], item: AgendaItem) -> None:
    """Give an item about minutes or a decision the papers that it had on its last agenda, which is among `others`."""
    same = [row for row in others if (row.kind, row.decision) == (item.kind, item.decision) and row.id != item.id]
    if same:
        _hand_over_papers(tx, max(same, key=lambda row: row.proposed_at), item)


def _list_unapproved(tx: Transaction, meeting: MeetingFacts) -> list[Meeting]:
    """Return the earlier meetings whose minutes are not yet approved, however long ago they were held."""
    waiting = (
        *waiting_from_before(tx, meeting.body),
        *(
            tx.meeting(sitting.meeting)
            for sitting in tx.sittings(meeting.body.id)
            if sitting.state is SittingState.CLOSED and sitting.awaits_approval
        ),
    )
    unapproved = [earlier for earlier in waiting if earlier is not None and earlier.held_at < meeting.meeting.held_at]
    return sorted(unapproved, key=lambda earlier: earlier.held_at)[-MAX_MINUTES:]


def waiting_from_before(tx: Transaction, body: Body) -> tuple[Meeting, ...]:
    """Return the meetings from before the body used Quorate whose minutes still await approval."""
    sittings = ((meeting, tx.sitting(meeting.id)) for meeting in tx.earlier_meetings(body.id))
    return tuple(
        meeting
        for meeting, sitting in sittings
        if sitting is not None and (sitting.minutes is MinutesState.DRAFT or sitting.needs_new_approval)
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


def is_typed_minutes(meeting: Meeting | None) -> bool:
    """Return whether a meeting is known only because someone put its minutes on an agenda."""
    return meeting is not None and (meeting.earlier or "").startswith(_MARK)


def check_minutes_date(tx: Transaction, meeting: MeetingFacts, typed: str) -> Finding | None:
    """Return why the minutes of a meeting on this day can't be added to the agenda, or None."""
    zone, body = ZoneInfo(meeting.meeting.zone), meeting.body.id
    try:
        day = date.fromisoformat(typed)
    except ValueError:
        return entry_error("minutes-date-late")
    if not takes_other_business(meeting):
        return entry_error("minutes-not-here")
    if not _FIRST_DAY <= day < day_of(meeting.meeting.held_at, zone) or day > day_of(tx.now(), zone):
        return entry_error("minutes-date-late")
    for other in (*tx.meetings(body), *tx.earlier_meetings(body)):
        sitting = tx.sitting(other.id) if day_of(other.held_at, zone) == day else None
        if sitting is not None and (sitting.began_at is not None or sitting.minutes is not MinutesState.NONE):
            return entry_error("minutes-known")
    return None


def add_outside_minutes(tx: Transaction, meeting: MeetingFacts, typed: str) -> str:
    """Store an earlier meeting whose minutes await approval, like one that was imported. Return its ID."""
    body, zone, ident = meeting.body, meeting.meeting.zone, tx.new_id()
    held_at = min(datetime.combine(date.fromisoformat(typed), time(12), ZoneInfo(zone)).astimezone(UTC), tx.now())
    kind = next(iter(meeting.terms.meetings.kinds))
    tx.add(
        Meeting(team=body.team, id=ident, body=body.id, kind=kind, held_at=held_at, zone=zone, earlier=_MARK + ident)
    )
    tx.add(
        Sitting(
            team=body.team,
            meeting=ident,
            body=body.id,
            called_by="",
            called_at=held_at,
            state=SittingState.CLOSED,
            closed_at=held_at,
            minutes=MinutesState.DRAFT,
            minutes_sent_at=tx.now(),
        )
    )
    tx.log(body.id, "slack:minutes:listed", {"meeting": ident, "day": typed})
    return ident


def remove_outside_minutes(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> None:
    """Undo `add_outside_minutes`, as when the date was wrong."""
    tx.update(Sitting, item.decision, minutes=MinutesState.NONE, minutes_sent_at=None)
    tx.log(meeting.body.id, "slack:minutes:unlisted", {"meeting": item.decision})
    drop_minutes_items(tx, meeting.body, item.decision)
