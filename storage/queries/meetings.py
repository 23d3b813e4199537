"""Queries for meetings: their state, agendas, agreements, attendance, motions, actions and corrections."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import bindparam, or_, select, text

from bot.rules.terms.titles import Title
from storage import tables as t
from storage.database.connection import Sql
from storage.facts import ActionPoint, AgendaItem, Correction, Invitation, Meeting, Presence, Sitting, Tabled
from storage.facts.base import Fact, columns_of, table_of
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.meetings import ItemState, PresenceState, SittingState
from storage.queries.outcomes import OutcomeQueries

_WithSittings = tuple[tuple[Meeting, ...], tuple[Sitting, ...]]


def of_meeting(model: type[Fact], *order: str) -> Sql:
    """Build a query for one meeting's rows, sorted by the named columns. It has the bind parameter `meeting`."""
    columns = table_of(model).c
    query = model.select().where(columns.meeting == bindparam("meeting"))
    return query.order_by(*(columns[name] for name in order))


_SELECT_ITEMS = of_meeting(AgendaItem, "place", "id")
_SELECT_PRESENCES = of_meeting(Presence, "number")
_p = table_of(Presence).c
_SELECT_ATTENDANCE = (
    select(_p.seat, _p.person, _p.state, _p.correction)
    .where(_p.team == bindparam("team"), _p.meeting == bindparam("meeting"))
    .order_by(_p.number)
)
_SELECT_INVITATIONS = of_meeting(Invitation, "number")
_tabled, _motion = table_of(Tabled).c, table_of(t.Decisions).c
_is_removed = (
    select(_motion.is_removed).where(_motion.team == _tabled.team, _motion.id == _tabled.decision).scalar_subquery()
)
_SELECT_TABLED = (
    Tabled.select().where(_tabled.meeting == bindparam("meeting"), _is_removed.is_(None)).order_by(_tabled.decision)
)
_SELECT_CORRECTIONS = of_meeting(Correction, "number")
_a = table_of(ActionPoint).c
_SELECT_ACTIONS = ActionPoint.select().where(_a.body == bindparam("body")).order_by(_a.due, _a.entered_at, _a.id)
_s = table_of(Sitting).c
_SELECT_IN_STATE = select(_s.meeting).where(
    _s.team == bindparam("team"), _s.body == bindparam("body"), _s.state == bindparam("state")
)
LATELY = timedelta(days=400)
_m = table_of(Meeting).c
_in_body = (_m.body == bindparam("body"), _m.earlier.is_(None))
_same_meeting = (_s.team == _m.team) & (_s.meeting == _m.id)
_not_cancelled = or_(_s.state.is_(None), text("sittings.state <> 'stood-down'"))
_active = (
    Meeting.select()
    .outerjoin(table_of(Sitting), _same_meeting)
    .where(*_in_body, _not_cancelled)
    .order_by(_m.held_at, _m.id)
)
_SELECT_ACTIVE, _SELECT_ACTIVE_AFTER = (_active), _active.where(_m.held_at > bindparam("after"))
_with_sitting = Meeting.select().add_columns(*columns_of(Sitting)).order_by(_m.held_at, _m.id)
_ever_called = _with_sitting.outerjoin(table_of(Sitting), _same_meeting).where(*_in_body)
_SELECT_EVER_CALLED = (_ever_called,)
# These are two queries because an OR across the two tables would join every meeting that was ever held.
_recent = _ever_called.where(_m.held_at > bindparam("after"))
_old_unapproved = _with_sitting.join(table_of(Sitting), _same_meeting).where(
    _s.body == bindparam("body"),
    text("sittings.minutes <> 'approved'"),
    _m.earlier.is_(None),
    _m.held_at <= bindparam("after"),
)
_SELECT_AT_HAND = (_old_unapproved), _recent
_unfinished = text("sittings.state IN ('called', 'sitting')")
_SELECT_LIVE = (
    _old_unapproved.where(_unfinished),
    _recent.where(or_(_s.state.is_(None), _unfinished, _m.held_at > bindparam("now"))),
)
_LOCK_MEETING = Meeting.select().where(table_of(Meeting).c.id == bindparam("by")).with_for_update()
_SELECT_DEFERRED_ITEMS = AgendaItem.select().where(
    table_of(AgendaItem).c.body == bindparam("body"), table_of(AgendaItem).c.deferred_until >= bindparam("day")
)
_SELECT_ITEMS_LACKING_AUTHORITY = AgendaItem.select().where(
    table_of(AgendaItem).c.body == bindparam("body"), table_of(AgendaItem).c.authority_seat.is_not(None)
)
_SELECT_TASK_ITEMS = (
    AgendaItem.select()
    .where(table_of(AgendaItem).c.body == bindparam("body"), table_of(AgendaItem).c.task.is_not(None))
    .order_by(table_of(AgendaItem).c.proposed_at, table_of(AgendaItem).c.id)
)
_SELECT_CONFIDENTIAL_ITEMS = AgendaItem.select().where(
    table_of(AgendaItem).c.body == bindparam("body"), table_of(AgendaItem).c.confidential.is_not(None)
)


def _apply_corrections(entries: tuple[Presence, ...]) -> tuple[Presence, ...]:
    """Drop the entries that corrections have replaced, and put the new ones in their places."""
    if not any(entry.correction for entry in entries):
        return entries
    by_place: dict[str, list[tuple[datetime, int, Presence]]] = {}
    for index, entry in enumerate(entries):
        own = by_place.setdefault(entry.seat or entry.person, [])
        if entry.correction and own and own[-1][2].correction != entry.correction:
            own.clear()
        own.append((entry.at, index, entry))
    return tuple(entry for _, _, entry in sorted(row for own in by_place.values() for row in own))


class MeetingQueries(OutcomeQueries):
    """Transaction methods for meetings, from the agenda to the minutes."""

    def meetings(self, body: str, after: datetime | None = None) -> tuple[Meeting, ...]:
        """Return a body's meetings, except cancelled ones, earliest first. `after` limits them to later meetings."""
        if after is None:
            return self._all(Meeting, _SELECT_ACTIVE, body=body)
        if not self._link.remembers:
            return self._all(Meeting, _SELECT_ACTIVE_AFTER, body=body, after=after)
        if after >= self.now():
            meetings = self._read_live(body)[0]
        else:
            meetings = self.meetings_at_hand(body) if after >= self.now() - LATELY else self.meetings(body)
        return tuple(meeting for meeting in meetings if meeting.held_at > after)

    def meetings_with_sittings(self, body: str) -> _WithSittings:
        """Return a body's `meetings` and its `sittings`, in one query."""
        return self._read_with_sittings(_SELECT_EVER_CALLED, body)

    def meetings_at_hand(self, body: str) -> tuple[Meeting, ...]:
        """Return a body's recent and future meetings, and older ones whose minutes are unapproved, earliest first.

        Recent means within `LATELY`. Cancelled meetings are left out.
        """
        return self._read_at_hand(body)[0]

    def sittings_at_hand(self, body: str) -> tuple[Sitting, ...]:
        """Return the states of a body's recent and future meetings, and of older ones whose minutes are unapproved."""
        return self._read_at_hand(body)[1]

    def unfinished_meetings(self, body: str) -> tuple[tuple[Meeting, SittingState], ...]:
        """Return those of `meetings_at_hand` that have not been closed, each with its state."""
        meetings, sittings = self._read_live(body)
        states = {sitting.meeting: sitting.state for sitting in sittings}
        pairs = ((meeting, states.get(meeting.id, SittingState.CALLED)) for meeting in meetings)
        return tuple(pair for pair in pairs if pair[1] is not SittingState.CLOSED)

    def _read_at_hand(self, body: str) -> _WithSittings:
        return self._read_with_sittings(_SELECT_AT_HAND, body)

    def _read_live(self, body: str) -> _WithSittings:
        """Return at least the meetings at hand that are unfinished or in the future. Most are neither."""
        return self._listed.get((_SELECT_AT_HAND, body)) or self._read_with_sittings(_SELECT_LIVE, body, now=self.now())

    def _read_with_sittings(self, queries: tuple[Sql, ...], body: str, **values: object) -> _WithSittings:
        if (known := self._listed.get((queries, body))) is None:
            values |= {"team": self.team, "body": body, "after": self.now() - LATELY}
            rows, split = (
                [row for query in queries for row in self._link.rows(query, **values)],
                len(Meeting.field_names),
            )
            sittings = tuple(Sitting.from_row(row[split:]) for row in rows if row[split] is not None)
            cancelled = {sitting.meeting for sitting in sittings if sitting.state is SittingState.STOOD_DOWN}
            meetings = (Meeting.from_row(row[:split]) for row in rows)
            standing = tuple(meeting for meeting in meetings if meeting.id not in cancelled)
            known = self._remember(standing), self._remember(sittings)
            if self._link.remembers:
                self._listed[queries, body] = known
                for meeting in standing:  # The join has also shown which meetings have no sitting.
                    self._listed.setdefault((Sitting, meeting.id), None)
        return known

    def lock_meeting(self, meeting: str) -> Meeting | None:
        """Return a meeting and lock it until this transaction commits. Lock a meeting before its decisions."""
        if not (self._writing and self._link.locks_rows):
            return self.meeting(meeting)
        return self._one(Meeting, _LOCK_MEETING, by=meeting)

    def sitting(self, meeting: str) -> Sitting | None:
        """Return a meeting's state, or None if the meeting has only been entered and nothing else has happened."""
        return self.get(Sitting, meeting)

    def sitting_now(self, body: str) -> str | None:
        """Return the ID of the body's meeting that is in progress, if any."""
        if (_SELECT_AT_HAND, body) in self._listed:  # Its minutes cannot be approved yet, so it has been read already.
            sittings = self.sittings_at_hand(body)
            return next((sitting.meeting for sitting in sittings if sitting.state is SittingState.SITTING), None)
        rows = self._link.rows(_SELECT_IN_STATE, team=self.team, body=body, state="sitting")
        return str(rows[0][0]) if rows else None

    def add_item(self, item: AgendaItem) -> None:
        self._add(replace(item, matter=item.matter or item.id))

    def items_deferred_beyond(self, body: str, day: str) -> tuple[AgendaItem, ...]:
        return self._all(AgendaItem, _SELECT_DEFERRED_ITEMS, body=body, day=day)

    def items_lacking_authority(self, body: str) -> tuple[AgendaItem, ...]:
        return self._all(AgendaItem, _SELECT_ITEMS_LACKING_AUTHORITY, body=body)

    def task_items(self, body: str) -> tuple[AgendaItem, ...]:
        """Return the items that were put on a body's agendas for its tasks, oldest first."""
        return self._all(AgendaItem, _SELECT_TASK_ITEMS, body=body)

    def confidential_items(self, body: str) -> tuple[AgendaItem, ...]:
        return self._all(AgendaItem, _SELECT_CONFIDENTIAL_ITEMS, body=body)

    def item(self, item: str) -> AgendaItem | None:
        stored = self._find(AgendaItem, item)
        return None if stored is None else self._noted((stored,))[0]

    def items(self, meeting: str) -> tuple[AgendaItem, ...]:
        """Return a meeting's agenda items in order."""
        return self._noted(self._all(AgendaItem, _SELECT_ITEMS, meeting=meeting))

    def _noted(self, items: tuple[AgendaItem, ...]) -> tuple[AgendaItem, ...]:
        """Return the agenda items with their translations attached to `note`."""
        texts = self._translations(ident for item in items for ident in (item.translated or {}).values())
        if not texts:
            return items
        return tuple(
            replace(item, note=Title(item.note, {name: texts[ident] for name, ident in item.translated.items()}))
            if item.translated
            else item
            for item in items
        )

    def update_item(self, item: str, **changes: Any) -> None:
        """Update fields of an agenda item. A note's translations change only if it is a `Title`.

        Any state other than deferred discards the record of whose lack of authority deferred it.
        """
        if changes.get("state", ItemState.DEFERRED) != ItemState.DEFERRED:
            changes |= dict.fromkeys(("authority_seat", "authority_person", "authority_recorded_by"))
        if isinstance(note := changes.get("note"), Title):
            changes["translated"] = self._translate(note) or None
        self._update(AgendaItem, item, **changes)

    def presences(self, meeting: str, until: datetime | None = None) -> tuple[Presence, ...]:
        """Return the latest attendance record for each seat, or each person without one, up to the time `until`."""
        latest: dict[str, Presence] = {}
        for presence in self.comings(meeting):
            if until is None or presence.at <= until:
                latest[presence.seat or presence.person] = presence
        return tuple(latest.values())

    def attendance(self, meeting: str) -> tuple[tuple[str, str, PresenceState], ...]:
        """Return `(seat, person, state)` for each of `presences`. It is much quicker for meetings in bulk."""
        return tuple({row[0] or row[1]: row for row in self.attendance_history(meeting)}.values())

    def attendance_history(self, meeting: str) -> tuple[tuple[str, str, PresenceState], ...]:
        """Return `(seat, person, state)` for each of `comings`."""
        rows = self._link.rows(_SELECT_ATTENDANCE, team=self.team, meeting=meeting)
        if any(row[3] for row in rows):
            return tuple((entry.seat, entry.person, entry.state) for entry in self.comings(meeting))
        return tuple([row[:3] for row in rows])

    def comings(self, meeting: str, *, without: Collection[str] = ()) -> tuple[Presence, ...]:
        """Return all of a meeting's attendance records as corrected, including arrivals and departures, in order.

        `without` has the IDs of corrections to ignore.
        """
        rows = self._all(Presence, _SELECT_PRESENCES, meeting=meeting)
        return _apply_corrections(tuple(row for row in rows if row.correction not in without) if without else rows)

    def sent_away(self, meeting: str, until: datetime | None = None) -> tuple[Presence, ...]:
        """Return the records in which someone else marked a person who had been present in a seat as no longer there.

        Only a person's latest record for the seat, up to `until`, counts.
        """
        present: set[tuple[str, str]] = set()
        gone: dict[tuple[str, str], Presence] = {}
        for presence in self.comings(meeting):
            if until is not None and presence.at > until:
                continue
            key = (presence.seat, presence.person)
            gone.pop(key, None)
            if presence.state in (PresenceState.PRESENT, PresenceState.ACTING):
                present.add(key)
            elif presence.recorded_by != presence.person and key in present:
                gone[key] = presence
        return tuple(gone.values())

    def presence_of(self, meeting: str, seat: str, person: str) -> Presence | None:
        """Return a person's latest attendance record for a seat, even if someone else has taken the seat since."""
        rows = (row for row in self.comings(meeting) if row.seat == seat)
        return next((row for row in reversed(tuple(rows)) if row.person == person), None)

    def guests(self, meeting: str) -> tuple[str, ...]:
        """Return the guests invited to a whole meeting, as user IDs or, for people outside the workspace, as names."""
        rows = self.comings(meeting)
        invited = (row for row in rows if row.state is PresenceState.EXPECTED and row.recorded_by != row.person)
        return tuple(dict.fromkeys(row.person for row in invited if not row.seat))

    def present_seats(self, meeting: str, until: datetime | None = None) -> dict[str, str]:
        """Map each occupied seat or attendee's place at a meeting to the holder or alternate who is present in it."""
        present = (PresenceState.PRESENT, PresenceState.ACTING)
        return {row.seat: row.person for row in self.presences(meeting, until) if row.state in present}

    def invitations(self, meeting: str) -> tuple[Invitation, ...]:
        """Return a meeting's invitations to agenda items, oldest first."""
        return self._all(Invitation, _SELECT_INVITATIONS, meeting=meeting)

    def tabled(self, decision: str) -> Tabled | None:
        """Return the record of the meeting that a decision was put to, or None if it was not taken at a meeting."""
        return self.get(Tabled, decision)

    def tabled_at(self, meeting: str) -> tuple[Tabled, ...]:
        """Return a meeting's motions by their random IDs. That is the order for locks, not the order they were put."""
        return self._all(Tabled, _SELECT_TABLED, meeting=meeting)

    def answer_meeting_entry(self, entry: str, person: str, *, is_correct: bool) -> None:
        answer = {"is_correct": is_correct, "answered_by": person, "answered_at": self.now()}
        self._update(MeetingEntry, entry, **answer)

    def set_awaited_deputies(self, entry: MeetingEntry, seats: tuple[str, ...]) -> MeetingEntry:
        updated = replace(entry, deputy_seats=" ".join(seats) or None)
        self._update(MeetingEntry, entry.id, deputy_seats=updated.deputy_seats)
        return updated

    def actions(self, body: str) -> tuple[ActionPoint, ...]:
        """Return a body's actions by due date, with undated actions first. Removed actions are left out."""
        return tuple(action for action in self.all_actions(body) if action.removed_at is None)

    def all_actions(self, body: str) -> tuple[ActionPoint, ...]:
        return self._all(ActionPoint, _SELECT_ACTIONS, body=body)

    def correct_action(self, action: ActionPoint) -> None:
        names = ("meeting", "words", "owner", "due", "earlier")
        self._update(ActionPoint, action.id, **{name: getattr(action, name) for name in names})

    def finish_action(self, action: str, at: datetime | None, meeting: str | None = None) -> None:
        self.update(ActionPoint, action, done_at=at, done_meeting=meeting)

    def corrections(self, meeting: str) -> tuple[Correction, ...]:
        return self._all(Correction, _SELECT_CORRECTIONS, meeting=meeting)
