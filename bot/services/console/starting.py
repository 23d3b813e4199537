"""Start a meeting and record who has come, in one transaction."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.order import is_listed
from bot.services.alternates.at_meetings import follow_rulings
from bot.services.checks.fields import FieldErrors
from bot.services.console.notes import SaveNotes, save_notes
from bot.services.corrections.late_entries import correct_opening_list
from bot.services.meetings.attendance import (
    Cover,
    NoteActing,
    Noted,
    NoteOthers,
    find_plain_cover,
    guest_key,
    list_covers,
    note_acting,
    note_others,
)
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.cover import find_away
from bot.services.participants.decision_roles import SECRETARIAT, THERE
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import list_notified_seats, load_meeting, map_secretary_lines
from bot.services.participants.presiding import find_alternate_chairs, has_equal_chairs, rank_chairs
from bot.services.participants.recusals import find_replaced_at
from bot.services.results.roll import list_mandates
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.shared_writes.sittings import store_presence
from storage.facts import Act, Mandate, MandateKind, PresenceState
from storage.facts.record_corrections import AttendanceChange
from storage.transaction import Transaction

CHAIR_FIELD = "in-chair"


@dataclass(frozen=True, slots=True, kw_only=True)
class Expected:
    """A member, deputy, attendee or guest who may have come. `key` identifies them in the form."""

    key: str
    person: str
    name: str
    seat: str = ""
    is_deputy: bool = False
    is_away: bool = False
    """They have sent apologies or a deputy."""
    is_on_leave: bool = False
    """They are recorded as away, perhaps without apologies."""
    is_recorded: bool = False
    """They were already reported to have been present."""
    is_only_named: bool = False
    """They were not expected, but may have come: a deputy who is only named, or a secretary appointed since."""
    is_secretary: bool = False
    """They are listed only as a secretary."""
    covers: tuple[Cover, ...] = ()
    """The seats in which this person can deputise."""
    shares_chair: bool = False
    """Their role takes turns with another to chair."""


@dataclass(frozen=True, slots=True)
class Ticks:
    """What the ticks mean: the seat that each deputy covers, and the choices of each about whom the form must ask."""

    seats: dict[str, str]
    questions: dict[str, list[Cover]]


@dataclass(frozen=True, slots=True, kw_only=True)
class StartMeeting:
    """`present` holds the keys of those who have come."""

    act: Act
    meeting: str
    present: tuple[str, ...]
    notes: str = ""
    """For the minutes of the first item, which is usually the welcome."""
    apologies: tuple[str, ...] = ()
    """The keys of the members and attendees whose apologies were given at the meeting."""
    covers: Mapping[str, str] = field(default_factory=dict)
    """By person, the seat that they were said to cover, or `NO_ONE`."""
    lists_secretaries: bool = False
    """The form had a line for each secretary, so one who is not ticked was not there."""
    chair: str = ""
    """The key of the person in the chair, where roles take turns to chair."""
    can_ask: bool = False
    """The form can ask who is in the chair."""


def list_expected(tx: Transaction, meeting: MeetingFacts, reader: str) -> tuple[Expected, ...]:
    """List the members in the order of the terms, each followed by their deputy, and then attendees and guests."""
    attendance = load_attendance_list(tx, meeting.meeting.id, meeting.holders)
    away = set(attendance.apologies)
    recorded = attendance.find_people(*THERE).items()
    mandates = list(_list_deputies(tx, meeting, away, reader))
    deputies = dict.fromkeys((mandate.seat, mandate.person) for mandate in mandates)
    covering = {(mandate.seat, mandate.person) for mandate in mandates if _is_covering(mandate, away, reader)}
    deputised = {seat for seat, person in covering if person != reader}
    on_leave = find_away(tx, meeting.body.id, meeting.meeting)
    rows: list[tuple[str, str, str, bool]] = []
    unlisted = meeting.unlisted_seats
    for seat in meeting.terms.seats:
        if (member := meeting.holders.get(seat.id)) and seat.id not in unlisted:
            rows.append((seat.id, member, seat.id, False))
        rows += [(f"{seat.id}:{person}", person, seat.id, True) for covered, person in deputies if covered == seat.id]
    rows += [(place, person, place, False) for place, person in tx.attendees(meeting.body.id).items()]
    secretaries, covers = map_secretary_lines(tx, meeting), list_covers(tx, meeting)
    others = dict.fromkeys((*secretaries, *tx.guests(meeting.meeting.id)))
    rows += [(guest_key(person), person, "", False) for person in others]
    people = tx.people([person for _, person, _, _ in rows])
    chairs = find_alternate_chairs(meeting)
    return tuple(
        Expected(
            key=key,
            person=person,
            name=people[person].name if person in people else "" if seat or person in secretaries else person,
            seat=seat,
            is_deputy=is_deputy,
            is_away=not is_deputy and (seat or person) in away | deputised,
            is_on_leave=not is_deputy and person in on_leave,
            is_recorded=(seat, person) in recorded,
            is_only_named=(seat, person) not in covering if is_deputy else not secretaries.get(person, True),
            is_secretary=not seat and person in secretaries,
            covers=tuple(cover for cover in covers if cover.person == person),
            shares_chair=seat in chairs and len(chairs) > 1,
        )
        for key, person, seat, is_deputy in rows
    )


def list_once(meeting: MeetingFacts, expected: Sequence[Expected]) -> tuple[Expected, ...]:
    """Give each person one line, under their own role if they have one. A member's role comes before any other."""
    lines: dict[str, Expected] = {}
    for entry in sorted(expected, key=lambda row: (row.is_deputy, row.seat not in meeting.holders, row.is_only_named)):
        lines.setdefault(entry.person, entry)
    recorded = {entry.person for entry in expected if entry.is_recorded}
    chairs = {entry.person for entry in expected if entry.shares_chair}
    return tuple(
        replace(entry, is_recorded=entry.person in recorded, shares_chair=entry.person in chairs)
        for entry in expected
        if lines[entry.person] is entry
    )


def read_ticks(lines: Sequence[Expected], ticked: Collection[str], answers: Mapping[str, str]) -> Ticks:
    """Work out who covers whom. No one covers a member who is ticked, or whom someone else already covers."""
    ticks = Ticks({}, {})
    for line in sorted(lines, key=lambda row: (not row.is_deputy, not any(cover.is_arranged for cover in row.covers))):
        free = [cover for cover in line.covers if cover.seat not in {*ticked, *ticks.seats.values()}]
        stated = [cover for cover in line.covers if cover.key in ticked and cover.seat not in ticked]
        if not stated and line.key not in ticked:
            continue
        if stated and (stated[0].key != line.key or not free):  # An older form has a line for each seat.
            ticks.seats[line.person] = stated[0].seat
        elif plain := find_plain_cover(free, has_own_role=not line.is_deputy):
            ticks.seats[line.person] = plain.seat
        elif free:
            ticks.questions[line.person] = free
            if answers.get(line.person) in {cover.seat for cover in free}:
                ticks.seats[line.person] = answers[line.person]
    return ticks


def _list_arrived(meeting: MeetingFacts, expected: Sequence[Expected], command: StartMeeting) -> list[Expected]:
    """Return an entry for each capacity in which someone who was ticked is there. No one covers a ticked member."""
    ticked = {meeting.holders.get(key) or key for key in command.present}  # Either of a member's roles will do.
    arrived = [entry for entry in expected if (meeting.holders.get(entry.key) or entry.key) in ticked]
    lines = list_once(meeting, expected)
    keys = {*command.present, *(seat for seat, member in meeting.holders.items() if member in ticked)}
    beside = {entry.person for entry in arrived if entry.is_deputy and entry.seat in keys}
    arrived = [entry for entry in arrived if not (entry.is_deputy and entry.seat in keys)]
    arrived += [line for line in lines if line.person in beside and not line.is_deputy]
    stated = {entry.person: entry.seat for entry in arrived if entry.is_deputy}
    seats = {**read_ticks(lines, keys, command.covers).seats, **stated, **command.covers}
    by_key = {entry.key: entry for entry in expected}
    for line in lines:
        if line.person not in seats:
            continue
        if line.person in command.covers:
            arrived = [entry for entry in arrived if not (entry.is_deputy and entry.person == line.person)]
        if not line.is_deputy:
            arrived.append(line)
        arrived += [
            replace(line, key=cover.key, seat=cover.seat, is_deputy=True, shares_chair=False)
            for cover in line.covers
            if cover.seat == seats[line.person] and cover.seat not in keys
        ]
    return list({entry.key: by_key.get(entry.key, entry) for entry in arrived}.values())


def _is_covering(mandate: Mandate, away: Collection[str], reader: str) -> bool:
    """Return whether a deputy is expected to take their member's place for the whole meeting."""
    if mandate.is_standing:
        return mandate.seat in away or mandate.person == reader
    return not mandate.only_when_away


def _list_deputies(tx: Transaction, meeting: MeetingFacts, away: set[str], reader: str) -> Iterator[Mandate]:
    """Yield who can be ticked.

    A standing deputy is listed only if their member is away or is replaced by a ruling, or they start the meeting.
    """
    replaced = find_replaced_at(tx, meeting.meeting.id)
    for mandate in list_mandates(tx, meeting):
        is_sent = mandate.only_when_away or _is_covering(mandate, away, reader) or mandate.given_by in replaced
        if (
            mandate.kind is MandateKind.ALTERNATE
            and is_sent
            and mandate.seat in list_notified_seats(tx, meeting, mandate.person)
        ):
            yield mandate


def start_meeting(tx: Transaction, command: StartMeeting) -> Noted | Refusal | FieldErrors:
    """Start the meeting with exactly the people who were ticked, and put the senior office holder in the chair.

    The person who starts it is not recorded as present if they are listed and were not ticked. If a deputy is refused,
    the meeting has still started with everyone else.
    """
    meeting, act = load_meeting(tx, command.meeting), command.act
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    expected = list_expected(tx, meeting, act.person)
    arrived, lists_secretaries = _list_arrived(meeting, expected, command), command.lists_secretaries
    own = [entry for entry in expected if entry.person == act.person and (lists_secretaries or not entry.is_secretary)]
    chosen = {entry.person for entry in expected if entry.key == command.chair}
    chair = next((entry for entry in arrived if entry.shares_chair and entry.person in chosen), None)
    must_ask = command.can_ask and has_equal_chairs(meeting, ((entry.seat, entry.person) for entry in arrived))
    if chair is None and (command.chair or must_ask):
        return FieldErrors(errors={CHAIR_FIELD: Finding(code="choose-chair", met=False, reading="entry")})
    # `begin` would seat a deputy in the first role that they can cover, whatever the form said.
    declined = {cover.key for entry in own for cover in entry.covers} - {entry.key for entry in arrived}
    attends = not own or (any(entry in arrived for entry in own) and not declined)
    takes_chair = chair is None or chair in own
    result = begin(
        tx,
        Begin(
            act=act,
            meeting=command.meeting,
            attends=attends,
            takes_chair=takes_chair,
            lists_secretaries=lists_secretaries,
        ),
    )
    if isinstance(result, Refusal):
        return result
    if any(entry.is_recorded for entry in expected):
        correct_opening_list(tx, meeting.meeting, _list_differences(meeting, expected, arrived))
    wrongly_recorded = (entry for entry in expected if entry.is_recorded and entry not in arrived)
    if never_there := {entry.seat or entry.key: PresenceState.EXPECTED.value for entry in wrongly_recorded}:
        note_others(tx, NoteOthers(act=act, meeting=command.meeting, seats=never_there))
    excused = (entry for entry in expected if entry.key in command.apologies and not entry.is_deputy)
    seats = {entry.key: PresenceState.APOLOGIES.value for entry in excused if entry not in arrived}
    present = tx.present_seats(command.meeting)
    if not lists_secretaries and not any(entry in arrived for entry in own):
        seats = _mark_absent_secretary(tx, meeting, own) | seats
    attending = {entry.person for entry in expected if entry.key in command.present} - {row.person for row in arrived}
    for line in list_once(meeting, expected):
        if line.is_deputy and line.person in attending:
            store_presence(tx, meeting, "", line.person, PresenceState.ATTENDING, now=tx.now())
    arrived = [entry for entry in arrived if present.get(entry.seat) != entry.person]
    seats |= {entry.key: PresenceState.PRESENT.value for entry in arrived if not entry.is_deputy}
    results = [note_others(tx, NoteOthers(act=act, meeting=command.meeting, seats=seats))]
    results += [
        note_acting(tx, NoteActing(act=act, meeting=command.meeting, seat=entry.seat, person=entry.person))
        for entry in arrived
        if entry.is_deputy
    ]
    _fill_chair(tx, command, chair.seat if chair else "")
    follow_rulings(tx, meeting.body.id)
    if command.notes and (first := next(filter(is_listed, tx.items(command.meeting)), None)) is not None:
        save_notes(tx, SaveNotes(act=act, item=first.id, shown="", typed=command.notes))
    return next((result for result in results if isinstance(result, Refusal)), results[-1])


def _mark_absent_secretary(tx: Transaction, meeting: MeetingFacts, own: Sequence[Expected]) -> dict[str, str]:
    """Return the entry for a secretary who left their own name unticked. Without it, the minutes would list them."""
    if tx.act.person not in tx.officers(meeting.body.id, SECRETARIAT):
        return {}
    apologies = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    return {
        entry.key: PresenceState.APOLOGIES.value if entry.seat in apologies else PresenceState.EXPECTED.value
        for entry in own
        if entry.seat and not entry.is_deputy and entry.seat not in meeting.there
    }


def _list_differences(
    meeting: MeetingFacts, expected: Sequence[Expected], arrived: Sequence[Expected]
) -> list[AttendanceChange]:
    """List the members and deputies whose ticks differ from the attendance that was reported earlier."""
    changes = []
    for entry in expected:
        if entry.seat not in meeting.holders or entry.is_recorded == (entry in arrived):
            continue
        arrival = PresenceState.ACTING if entry.is_deputy else PresenceState.PRESENT
        state = PresenceState.EXPECTED if entry.is_recorded else arrival
        changes.append(AttendanceChange(seat=entry.seat, person=entry.person, state=state))
    return changes


def _fill_chair(tx: Transaction, command: StartMeeting, chosen: str) -> None:
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return
    seat = chosen or next((seat for seat, _ in rank_chairs(meeting, meeting.there.items())), "")
    in_person = {held for held, person in meeting.there.items() if person == meeting.holders.get(held)}
    alternate_chairs = in_person & find_alternate_chairs(meeting)
    is_chair_there = meeting.officers.get(meeting.terms.chair or "") in in_person
    keeps_chair = meeting.chair_seat in alternate_chairs and not (is_chair_there or chosen)
    if seat and seat != meeting.chair_seat and not keeps_chair:
        preside(tx, Preside(act=command.act, meeting=command.meeting, seat=seat))
