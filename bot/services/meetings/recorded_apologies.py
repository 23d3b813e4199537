"""Let a secretary record members' apologies for a coming meeting. Each member is told, and can withdraw them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.cover import list_meeting_cover
from bot.services.common.fields import FieldErrors
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.apologies import ask_absent, sent_apologies
from bot.services.meetings.attendance import Noted, has_attended, note_reply, noted, own_place
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.attendance import load_attendance_list
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.sitting_changes import change
from storage.facts import Act, MandateKind, PresenceState, SittingState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts, MeetingQuery
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordApologies:
    """`people` are members, and may include the secretary."""

    act: Act
    meeting: str
    people: tuple[str, ...]
    removed: tuple[str, ...] = ()
    """The members whose apologies the secretary entered in error."""


def list_possible_absentees(tx: Transaction, query: MeetingQuery) -> tuple[tuple[str, str], ...]:
    """Return the ID and name of each other member whose apologies the user can record."""
    meeting, reader = load_meeting(tx, query.meeting, lock=False), query.act.person
    if meeting is None or unfit_at(tx, "apologies", meeting, reader) is not None:
        return ()
    members = {person for person in meeting.holders.values() if person and not sent_apologies(tx, meeting, person)}
    return _add_names(tx, members - {reader})


def list_removable_apologies(tx: Transaction, query: MeetingQuery) -> tuple[tuple[str, str], ...]:
    """Return the ID and name of each member whose apologies the user can remove."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or unfit_at(tx, "apologies", meeting, query.act.person) is not None:
        return ()
    return _add_names(tx, _find_removable(tx, meeting))


def _find_removable(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Only apologies that someone else entered can be removed, and not those that came with an absence or a proxy."""
    if meeting.sitting.state is not SittingState.CALLED:
        return set()
    entries = load_attendance_list(tx, meeting.meeting.id, meeting.holders).entries
    recorded = {e.person for e in entries if e.state is PresenceState.APOLOGIES and e.recorded_by != e.person}
    on_leave = {absence.person for absence in tx.absences(meeting.body.id) if meeting.meeting.id in absence.meeting_ids}
    givers = {proxy.given_by for proxy in list_meeting_cover(tx, meeting.meeting, MandateKind.PROXY)}
    return recorded.intersection(meeting.holders.values()) - on_leave - givers


def _add_names(tx: Transaction, people: set[str]) -> tuple[tuple[str, str], ...]:
    profiles = tx.people(people)
    named = ((person, profiles[person].name if person in profiles else "") for person in people)
    return tuple(sorted(named, key=lambda entry: (entry[1].casefold(), entry[0])))


def record_apologies(tx: Transaction, command: RecordApologies) -> Noted | Refusal | FieldErrors:
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "apologies", meeting, command.act.person)) is not None:
        return refuse_at(tx, "apologies", finding, meeting)
    if (problem := _check_people(meeting, command)) is not None:
        return FieldErrors(errors={"people": problem})
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=tx.now())
    for person in sorted(_find_removable(tx, meeting).intersection(command.removed)):
        seat, state = own_place(tx, meeting, person, PresenceState.EXPECTED)
        note_reply(tx, meeting, seat, person, state, tx.now())
        tell_at(tx, "absent-asked", meeting, person, tx.new_id(), seat=seat)
    for person in dict.fromkeys(command.people):
        if not (sent_apologies(tx, meeting, person) or has_attended(tx, meeting, person)):
            _record(tx, meeting, person)
    return noted(tx, meeting)


def _check_people(meeting: MeetingFacts, command: RecordApologies) -> Finding | None:
    is_valid = (command.people or command.removed) and {*meeting.holders.values(), command.act.person}.issuperset(
        command.people
    )
    return None if is_valid else not_met(meeting.terms, "apologies-for-members", "membership")


def _record(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    seat, state = own_place(tx, meeting, person, PresenceState.APOLOGIES)
    note_reply(tx, meeting, seat, person, state, tx.now())
    ask_absent(tx, meeting, seat, person)
