"""Work out who must be warned that absences or vacancies leave a coming meeting without a quorum."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.decision.in_person import find_needed_in_person
from bot.services.common.cover import lasts, list_failed_cover
from bot.services.meetings.apologies import (
    chair_is_covered,
    list_requests,
    load_absent,
    sent_apologies,
    will_be_inquorate,
)
from bot.services.people.at_meeting import load_meeting
from bot.services.people.attendance import list_apologies_ever, load_attendance_list
from bot.services.people.away import find_away
from bot.services.people.chair_order import find_absentees, find_alternate_chairs
from bot.services.people.clocks import when_awake
from bot.services.people.coming_vacancies import list_vacated_seats
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import SittingState
from storage.message_keys import is_key_of, make_key

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping
    from datetime import datetime

    from bot.services.meetings.apologies import Absent
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting
    from storage.queries.outbox import StatusMessage
    from storage.transaction import Transaction

COVER_WAIT = timedelta(days=2)
"""How long a request for cover that would keep the quorum can go unanswered before officers are warned."""


@dataclass(frozen=True, slots=True, kw_only=True)
class WarningPlan:
    officers: tuple[str, ...] = ()
    members: tuple[str, ...] = ()
    lifted: tuple[str, ...] = ()
    """The keys of the warnings that no longer apply. Their readers are warned again if the quorum is lost again."""
    number: int = 0
    """How many warnings were lifted before. It gives each loss of the quorum its own keys, in every process."""

    @property
    def has_work(self) -> bool:
        return bool(self.officers or self.members or self.lifted)


def plan_warnings(tx: Transaction, meeting: Meeting, reminder_at: datetime) -> WarningPlan:
    """Return the warnings to send or lift. `reminder_at` is the time of the reminder on the day before. Read-only."""
    is_anyone_away = list_apologies_ever(tx, meeting.id) or find_away(tx, meeting.body, meeting)
    if not (is_anyone_away or _is_first_with_vacancy(tx, meeting) or _was_warned(tx, meeting)):
        return WarningPlan()
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None or facts.sitting.state is not SittingState.CALLED:
        return WarningPlan()
    absent = load_absent(tx, facts)
    warnings = _list_warnings(tx, facts)
    live = [warning for warning in warnings if not warning.data.get("is_lifted")]
    if not will_be_inquorate(tx, facts, absent):
        return WarningPlan(lifted=tuple(warning.key for warning in live))
    warned = {warning.to for warning in live}
    return WarningPlan(
        officers=tuple(person for person in _list_officers(tx, facts, absent, reminder_at) if person not in warned),
        members=tuple(person for person in _list_uncovered_members(tx, facts, absent) if person not in warned),
        number=len(warnings) - len(live),
    )


def _is_first_with_vacancy(tx: Transaction, meeting: Meeting) -> bool:
    """Return whether this is the first coming meeting that a vacancy affects. It may be filled before any other."""
    earlier = [other for other in tx.meetings(meeting.body, after=tx.now()) if other.held_at < meeting.held_at]
    if earlier:
        return bool(list_vacated_seats(tx, meeting) - list_vacated_seats(tx, earlier[-1]))
    return not all(tx.holders(meeting.body).values()) or bool(list_vacated_seats(tx, meeting))


def _was_warned(tx: Transaction, meeting: Meeting) -> bool:
    return any(is_key_of(message.key, "meeting-tomorrow") for message in tx.meeting_messages(meeting.id))


def _list_warnings(tx: Transaction, facts: MeetingFacts) -> list[StatusMessage]:
    """Return a meeting's warnings, and the officers' reminders that gave one."""
    officers = {*_list_possible_chairs(facts), *tx.officers(facts.body.id, SECRETARIAT)}
    return [
        message
        for message in tx.meeting_messages(facts.meeting.id)
        if is_key_of(message.key, "meeting-tomorrow")
        if message.data.get("is_warning") or (message.data.get("was_inquorate") and message.to in officers)
    ]


def _list_possible_chairs(facts: MeetingFacts) -> list[str]:
    return [person for seat in (facts.stand_in, *facts.terms.may_preside) if (person := facts.holders.get(seat))]


def _list_likely_chairs(tx: Transaction, facts: MeetingFacts) -> list[str]:
    """Return the first in line for the chair who is coming. If Chairs take turns, it could be any of them."""
    away = find_absentees(tx, facts)
    coming = [person for person in _list_possible_chairs(facts) if person not in away]
    in_turn = {facts.holders.get(seat) for seat in find_alternate_chairs(facts)}
    return [person for person in coming if person == coming[0] or {coming[0], person} <= in_turn]


def _list_officers(
    tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent], reminder_at: datetime
) -> Iterator[str]:
    """Yield those who may chair and the secretaries, unless it is too soon or another message tells them."""
    now = tx.now()
    recent = [request for request in list_requests(absent) if now < min(request.given_at + COVER_WAIT, reminder_at)]
    if recent and not will_be_inquorate(tx, facts, absent, recent):
        return
    has_own_warning = _has_own_warning(tx, facts, absent)
    for person in dict.fromkeys((*_list_likely_chairs(tx, facts), *tx.officers(facts.body.id, SECRETARIAT))):
        is_told = has_own_warning and tx.has_message(make_key("chair-absent", facts.meeting.id, person))
        is_reminder_next = now < reminder_at <= when_awake(tx, person, facts.terms, now, facts.meeting.held_at)
        if not (is_told or is_reminder_next or sent_apologies(tx, facts, person)):
            yield person


def _has_own_warning(tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent]) -> bool:
    """Return whether the warning of an empty chair, or of a member needed in person, was sent for these apologies."""
    needed = find_needed_in_person(facts.terms)
    if not chair_is_covered(tx, facts):
        needed |= frozenset(facts.terms.may_preside)
    apologies = [seat for seat in list_apologies_ever(tx, facts.meeting.id) if seat in needed]
    # If earlier apologies were withdrawn, that warning is only edited, which notifies no one.
    return 0 < len(apologies) == len(needed.intersection(absent))


def _list_uncovered_members(tx: Transaction, facts: MeetingFacts, absent: Mapping[str, Absent]) -> Iterator[str]:
    """Yield the members whose cover would have kept the quorum, but has fallen through since the last apologies.

    Their receipt gave no warning, and an edit to it notifies no one.
    """
    requests = list_requests(absent)
    if not will_be_inquorate(tx, facts, absent, requests):
        return
    meeting = facts.meeting
    replies = load_attendance_list(tx, meeting.id, facts.holders).entries
    replied_at = {reply.person: reply.at for reply in replies}
    since = max((reply.at for reply in replies if reply.seat in absent), default=None)
    if since is None:  # No one has sent apologies, so there was no receipt to go out of date.
        return
    for seat, cover in absent.items():
        lost = [
            mandate
            for mandate in list_failed_cover(tx, facts.body.id, seat)
            if lasts(mandate, meeting.held_at, meeting.id)
            and (mandate.ended_at or mandate.answered_at or since) > since
        ]
        excused = {deputy for deputy in cover.absent_deputies if replied_at[deputy] > since}
        lost += [mandate for mandate in cover.mandates if mandate.person in excused]
        if lost and not will_be_inquorate(tx, facts, absent, [*requests, *lost]):
            yield lost[0].given_by
