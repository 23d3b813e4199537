"""Build a person's calendar for Slack and for their private feed, and keep emailed invitations up to date."""

import hmac
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from enum import StrEnum
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.calendar.frequency import last_for_notice
from bot.rules.days.dates import day_of, ends
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.titles import titled
from bot.services.checks.permissions import check_role
from bot.services.checks.visibility import Shown
from bot.services.duties.duty import Duty
from bot.services.duties.snapshot import DUTY_DONE, read_ahead
from bot.services.duties.tasks import owed_by
from bot.services.meetings.calling import may_call_in
from bot.services.participants.body_roles import bodies_for, roles_in
from bot.services.participants.confidentiality import to_everybody
from bot.services.participants.contacts import select_outside
from bot.services.participants.cover import list_deputies_ever
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import days_off, load_meeting
from bot.services.participants.viewers import can_see_in_body
from bot.services.shared_writes.meeting_messages import list_invited, tell_at
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import (
    Act,
    Agreement,
    Body,
    Consent,
    Decision,
    DecisionState,
    Meeting,
    OutboxMessage,
    PersonKind,
    SittingState,
)
from storage.facts.feeds import Feed
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Mail
from storage.queries.feeds import MessageSummary
from storage.queries.inbox import service_result
from storage.transaction import Transaction

BACK, AHEAD = timedelta(days=31), timedelta(days=366)
"""The calendar's range: enough to look up recent events and to plan the next year."""
MAX_DECISIONS = 200
OF_THE_BODY = frozenset({DUTY_DONE, "action", "call-meeting"})
"""The actions of the duties that appear in a body's shared calendar. All other duties are personal."""
FOR_ALL = frozenset({"agenda-items", "papers", "minutes"})
"""The deadlines around a meeting that appear in everyone's calendar, regardless of who owns them."""
_HAS_DEADLINE_ENTRY = frozenset({"vote", "consent"})

NO_DIGEST = "0" * 64
"""The digest to compare with when a feed does not exist, so that the check takes the same time."""

UNINVITED, STOOD_DOWN, APPOINTED = "no-longer-invited", "meeting-stood-down", "appointed"
EMAILED = "email:"
"""Starts the `sent_channel` of a message that was emailed."""


class EntryKind(StrEnum):
    """The type of a calendar entry. `AROUND` is a named deadline before or after a meeting."""

    MEETING = "meeting"
    NOTICE = "notice"
    AROUND = "around"
    DEADLINE = "deadline"
    DUTY = "duty"


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A calendar entry, either at a time (`at`, UTC) or for a whole local day (`on`), but never both.

    `name` is a meeting's type, a duty's name or a decision's reference. `sequence` increases with every change that
    people are notified of, and `modified` is the time of the latest.
    """

    uid: str
    kind: EntryKind
    body: Body
    zone: str
    name: str
    modified: datetime
    title: str = ""
    at: datetime | None = None
    on: date | None = None
    about: datetime | None = None
    """The time of the related meeting."""
    place: str = ""
    lasts: int | None = None
    """A meeting's planned length in minutes, or None if it was not given."""
    clause: str = ""
    cancelled: bool = False
    sequence: int = 0
    duty: Duty | None = None
    given: date | None = None
    """The date on which notice of a meeting was given."""

    @property
    def over(self) -> datetime:
        """Return the time (UTC) from which the entry is in the past."""
        if self.at is not None:
            return self.at
        if self.on is None:
            raise ValueError(self.uid)
        return ends(self.on, ZoneInfo(self.zone))


def entries_of(tx: Transaction, body: Body, reader: str, *, own: bool) -> tuple[Entry, ...]:
    """Return the calendar entries that the reader may see, in order, from a month ago to a year ahead.

    With `own`, include the reader's own duties instead of those of the body as a whole.
    """
    meetings = _list_meeting_entries(tx, body) if can_see_in_body(tx, Shown.MEETING, body.id, reader) else ()
    entries = (*meetings, *_list_deadlines(tx, body, reader), *_list_duty_entries(tx, body, reader if own else None))
    return tuple(sorted(entries, key=lambda entry: (entry.over, entry.uid)))


def _list_meeting_entries(tx: Transaction, body: Body) -> Iterator[Entry]:
    for meeting in tx.meetings_ever(body.id, tx.now() - BACK):
        if (sitting := tx.sitting(meeting.id)) is None or sitting.outside_notice is None:
            yield from _build_meeting_entries(tx, body, meeting)


def build_meeting_entry(tx: Transaction, body: Body, meeting: Meeting) -> Entry:
    """Return the entry for a meeting itself, as every calendar has it."""
    return next(_build_meeting_entries(tx, body, meeting))


def _build_meeting_entries(tx: Transaction, body: Body, meeting: Meeting) -> Iterator[Entry]:
    """Yield the entries for a meeting and its related deadlines. All are cancelled if the meeting is."""
    terms, sitting = tx.terms(body.terms), tx.sitting(meeting.id)
    movings, versions = tx.date_and_venue_changes(meeting.id), tx.versions(body.id)
    off = sitting is not None and sitting.state is SittingState.STOOD_DOWN
    changed = [move.at for move in movings]
    changed += [
        consent.at for consent in tx.all(Agreement, meeting=meeting.id) if off and consent.about is Consent.STAND_DOWN
    ]
    called = sitting.called_at if sitting is not None and sitting.called_by else tx.adopted_at(body.id)
    zone = ZoneInfo(meeting.zone)
    held = day_of(meeting.held_at, zone)
    main = Entry(
        uid=f"meeting-{meeting.id}",
        kind=EntryKind.MEETING,
        body=body,
        zone=terms.time_zone,
        name=titled(terms, meeting.kind),
        modified=max((*changed, *(version.entered_at for version in versions), called or meeting.held_at)),
        at=meeting.held_at,
        about=meeting.held_at,
        place=sitting.place if sitting is not None else "",
        lasts=sitting.lasts if sitting is not None else None,
        cancelled=off,
        sequence=len(movings) + off + max(len(versions) - 1, 0),
        given=day_of(sitting.called_at, zone) if sitting is not None and sitting.called_by else None,
    )
    yield main
    holidays = days_off(terms, meeting.held_at)
    notice = last_for_notice(terms, kind=meeting.kind, held=held, holidays=holidays)
    bare = replace(main, at=None, place="", lasts=None, given=None)
    if notice is not None and main.given is None:
        clause = terms.meetings.kinds[meeting.kind].clause
        yield replace(bare, uid=f"notice-{meeting.id}", kind=EntryKind.NOTICE, on=notice, clause=clause)
    for due in from_meeting(terms, held, holidays, kind=meeting.kind):
        if due.name in FOR_ALL and due.on != held:
            uid = f"{due.name}-{meeting.id}"
            yield replace(bare, uid=uid, kind=EntryKind.AROUND, name=due.name, on=due.on, clause=due.clause)


def _list_deadlines(tx: Transaction, body: Body, reader: str) -> Iterator[Entry]:
    since = tx.now() - BACK
    everything = can_see_in_body(tx, Shown.DECISION, body.id, reader)
    for decision in tx.decisions(body=body.id, limit=MAX_DECISIONS):
        if decision.closes_at is None or decision.closes_at <= since:
            continue
        if everything or any(nomination.person == reader for nomination in tx.nominations(decision=decision.id)):
            yield _build_deadline(tx, body, decision, decision.closes_at)


def _build_deadline(tx: Transaction, body: Body, decision: Decision, closes_at: datetime) -> Entry:
    """Build the entry for a voting deadline, which moves if it is extended, spending is flagged or it closes early."""
    withdrawn = decision.state is DecisionState.WITHDRAWN
    changes = [flag.at for flag in tx.money_words(decision.id)] if decision.money_class else []
    changes += filter(None, (decision.extended_at, decision.chair_extended_at))
    if decision.state is DecisionState.CLOSED and decision.closed_at is not None and decision.closed_at < closes_at:
        closes_at = decision.closed_at
        changes.append(closes_at)
    return Entry(
        uid=f"deadline-{decision.id}",
        kind=EntryKind.DEADLINE,
        body=body,
        zone=decision.zone,
        name=decision.ref,
        title=to_everybody(decision).title,
        at=closes_at,
        cancelled=withdrawn,
        sequence=len(changes) + withdrawn,
        modified=max([(decision.closed_at or decision.opened_at) if withdrawn else decision.opened_at, *changes]),
    )


def _list_duty_entries(tx: Transaction, body: Body, person: str | None) -> Iterator[Entry]:
    now, adopted = tx.now(), tx.adopted_at(body.id)
    entered = [version.entered_at for version in tx.versions(body.id)] or [adopted or now]
    changes = [*entered[1:], *(sitting.called_at for sitting in tx.sittings(body.id)), *tx.rescheduled(body.id)]
    for duty in owed_by(tx, body, now, now + AHEAD):
        if _is_shown(duty, person) and duty.name not in FOR_ALL:
            flagged = [flag.at for flag in tx.money_words(duty.decision)] if duty.decision else []
            yield Entry(
                uid=f"duty-{duty.body}-{duty.key}",
                kind=EntryKind.DUTY,
                body=body,
                zone=tx.terms(body.terms).time_zone,
                name=duty.name,
                title=duty.title,
                on=duty.on,
                clause=duty.clause,
                sequence=len(changes) + len(flagged),
                modified=max([adopted or entered[0], entered[0], *changes, *flagged]).astimezone(UTC),
                duty=duty,
            )


def _is_shown(owed: Duty, person: str | None) -> bool:
    """Return whether a duty belongs in the person's calendar, or in the body's if `person` is None.

    Votes are left out, because their deadlines have their own entries.
    """
    if owed.name in _HAS_DEADLINE_ENTRY:
        return False
    if owed.confidential_item:  # A calendar service fetches the feed without signing in.
        return False
    return owed.act in OF_THE_BODY if person is None else person in owed.owners


@dataclass(frozen=True, slots=True, kw_only=True)
class CalendarQuery:
    """A query for the calendar of the body in `channel`, or else of all the requester's bodies."""

    act: Act
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class CalendarBrief:
    """The reader's calendar, with upcoming `entries` in date order.

    `alive` holds the IDs of the bodies for which the reader has a feed, with "" for the combined feed. `calls` is the
    first body in which the reader may call meetings, and so propose dates.
    """

    bodies: tuple[Body, ...]
    here: Body | None
    entries: tuple[Entry, ...]
    alive: frozenset[str]
    now: datetime
    calls: Body | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MakeFeed:
    """Command to create a calendar feed, replacing any earlier one.

    `digest` is the hash of the secret, which the service never sees. An empty `body` means all of the person's bodies.
    """

    act: Act
    digest: str
    body: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FeedMade:
    """A new feed. `digest` identifies the valid secret, because a form submitted twice generates a second."""

    feed: str
    body: str
    digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class StopFeed:
    act: Act
    body: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class FeedStopped:
    """`count` is the number of active feeds that were revoked."""

    body: str
    count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class FeedQuery:
    """A query for the contents of a calendar feed."""

    act: Act
    feed: Feed


@dataclass(frozen=True, slots=True, kw_only=True)
class FeedBrief:
    """The contents of a calendar feed. `body` is None if the feed covers all of the reader's bodies."""

    body: Body | None
    language: str
    entries: tuple[Entry, ...]


def calendar_of(tx: Transaction, query: CalendarQuery) -> CalendarBrief | None:
    """Return the requester's upcoming calendar entries, or None if they belong to no body."""
    person, now = query.act.person, tx.now()
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    if channel_body is not None and not roles_in(tx, channel_body, person):
        channel_body = None
    bodies = bodies_for(tx, person)
    if not bodies:
        return None
    selected = (channel_body,) if channel_body is not None else bodies
    read_ahead(tx, selected)
    entries = [entry for body in selected for entry in entries_of(tx, body, person, own=True) if entry.over > now]
    alive = frozenset(feed.body or "" for feed in tx.feeds_of(person))
    ahead = tuple(sorted(entries, key=lambda entry: (entry.over, entry.uid)))
    calls = next((body for body in selected if may_call_in(tx, body)), None)
    return CalendarBrief(bodies=bodies, here=channel_body, entries=ahead, alive=alive, now=now, calls=calls)


def make_feed(tx: Transaction, command: MakeFeed) -> FeedMade | Refusal:
    """Create a private calendar feed, and revoke the person's earlier feed for the same calendar."""
    refusal = _check_membership(tx, command.body)
    if refusal is not None:
        return refusal
    now, person = tx.now(), tx.act.person
    revoke_feeds(tx, command.body, now)
    feed = Feed(
        team=tx.team, id=tx.new_id(), person=person, body=command.body or None, digest=command.digest, made_at=now
    )
    tx.add(feed)
    tx.log(command.body, "slack:calendar-address:made", {"feed": feed.id, "person": person})
    return FeedMade(feed=feed.id, body=command.body, digest=feed.digest)


def stop_feed(tx: Transaction, command: StopFeed) -> FeedStopped:
    """Revoke the person's own calendar feed. This works even after they have left the body."""
    return FeedStopped(body=command.body, count=revoke_feeds(tx, command.body, tx.now()))


def _check_membership(tx: Transaction, ident: str) -> Refusal | None:
    """Return a refusal unless the acting person belongs to the body, or to any body if `ident` is empty."""
    person = tx.act.person
    own = next(iter(bodies_for(tx, person)), None)
    if not ident and own is None:
        return refuse_unknown("not-of-any-body")
    body = tx.lock_body(ident or (own.id if own else ""))  # Serialises double taps.
    if body is None:
        return refuse_unknown("no-such-body")
    finding: Finding | None = check_role("calendar-address", roles_in(tx, body, person), tx.terms(body.terms))
    return None if finding is None else refuse_in(tx, "calendar-address", finding, body=body.id)


def revoke_feeds(tx: Transaction, body: str, now: datetime) -> int:
    ended = [feed for feed in tx.feeds_of(tx.act.person) if (feed.body or "") == body]
    for feed in ended:
        tx.end_feed(feed.id, now)
        tx.log(body, "slack:calendar-address:stopped", {"feed": feed.id, "person": tx.act.person})
    return len(ended)


def opens(feed: Feed | None, digest: str) -> bool:
    """Return whether the feed is active and the digest matches. An unknown feed takes just as long."""
    expected = NO_DIGEST if feed is None else feed.digest
    return hmac.compare_digest(expected, digest) and feed is not None and feed.ended_at is None


def feed_of(tx: Transaction, query: FeedQuery) -> FeedBrief | None:
    """Return a feed's entries, or None if its owner is deactivated or no longer belongs to the body."""
    owner = tx.person(query.feed.person)
    if owner is None or owner.kind is PersonKind.DEACTIVATED:
        return None
    bodies = bodies_for(tx, owner.id)
    body = next((option for option in bodies if option.id == query.feed.body), None)
    if not bodies or (query.feed.body is not None and body is None):
        return None
    own, selected = body is None, (body,) if body else bodies
    read_ahead(tx, selected)
    entries = [entry for source in selected for entry in entries_of(tx, source, owner.id, own=own)]
    ordered = tuple(sorted(entries, key=lambda entry: (entry.over, entry.uid)))
    return FeedBrief(body=body, language=owner.language, entries=ordered)


# Keep emailed calendar invitations in step with who is invited to each meeting.
# There are many ways to stop being invited, and some come only with time. So the periodic check compares who is invited
# with what the outbox says that each person was sent.


@dataclass(frozen=True, slots=True, kw_only=True)
class UpdateInvitations:
    act: Act
    body: str


def build_invitation(tx: Transaction, body: Body, message: OutboxMessage) -> Entry | None:
    """Return the calendar entry that goes with an email, if any."""
    meeting = tx.meeting(str(message.data["meeting"])) if has_trait(message.kind, Mail.INVITES) else None
    if message.kind == APPOINTED and message.data.get("meeting"):  # A new member is told of the next meeting.
        meeting = next(iter(tx.meetings(message.body, after=tx.now())), None)
    if meeting is None:
        return None
    entry = build_meeting_entry(tx, body, meeting)
    history = _select_about(tx, meeting, tx.summarise_messages(body.id, [message.to], list_kinds(Mail.INVITES)))
    position = next((index for index, other in enumerate(history) if other.key == message.key), len(history))
    if has_trait(message.kind, Mail.INVITES_ONCE) and _has_invitation(tx, message.to, entry, history[:position]):
        return None
    # A calendar ignores a sequence that is no higher than its own, so each cancellation and each return adds one.
    sequence = entry.sequence + 2 * _count_cancellations(history[:position])
    if message.kind == UNINVITED:
        return replace(entry, cancelled=True, place="", sequence=sequence + 1)
    return replace(entry, sequence=sequence)


def _has_invitation(tx: Transaction, person: str, entry: Entry, history: Sequence[MessageSummary]) -> bool:
    """Return whether the entry as it stands has been emailed to the person's present address, and not cancelled."""
    address = tx.address_of(person)
    if address is None or not history or history[-1].kind == UNINVITED:
        return False
    since = max(entry.modified, address.entered_at)
    last = next((message for message in reversed(history) if not message.is_waiting), None)
    sent_at = tx.posted_at(last.key) if last is not None and last.kind != UNINVITED else None
    return sent_at is not None and sent_at >= since


def has_outdated_invitations(tx: Transaction, body: str) -> bool:
    """Return whether `update_invitations` would send anything. Read-only."""
    return any(_plan_updates(tx, body))


def update_invitations(tx: Transaction, command: UpdateInvitations) -> None:
    """Cancel the invitation of each person who is no longer invited, and send a new one if they are invited again."""
    for kind, meeting, person, cancellations in list(_plan_updates(tx, command.body)):
        tell_at(tx, kind, meeting, person, f"{meeting.meeting.id}:{cancellations}")


def _plan_updates(tx: Transaction, body: str) -> Iterator[tuple[str, MeetingFacts, str, int]]:
    """Yield each message that is due: its kind, meeting and reader, and how many cancellations they have had."""
    addressed = {address.person for address in tx.addresses()}
    meetings = tx.meetings_ever(body, tx.now()) if addressed else ()
    people = select_outside(tx, addressed & _list_ever_invited(tx, body, meetings)) if meetings else []
    messages = tx.summarise_messages(body, people, {*list_kinds(Mail.INVITES), APPOINTED}) if people else []
    for upcoming in meetings:
        sent = _select_about(tx, upcoming, messages)
        if not sent or (meeting := load_meeting(tx, upcoming.id, lock=False)) is None:
            continue
        invited, histories = list_invited(tx, meeting), dict[str, list["MessageSummary"]]()
        for message in sent:
            histories.setdefault(message.to, []).append(message)
        is_called = bool(meeting.sitting.called_by) and meeting.sitting.state is SittingState.CALLED
        for person, history in histories.items():
            if person not in invited and history[-1].kind not in (UNINVITED, STOOD_DOWN):
                yield UNINVITED, meeting, person, _count_cancellations(history)
            elif person in invited and history[-1].kind == UNINVITED and is_called:
                yield "meeting-notice", meeting, person, _count_cancellations(history)


def _list_ever_invited(tx: Transaction, body: str, meetings: Sequence[Meeting]) -> set[str]:
    """Return everyone who may have been invited, so that other committees' messages are never read."""
    people = {*(appointment.person for appointment in tx.appointments(body)), *list_deputies_ever(tx, body)}
    for meeting in meetings:
        people |= {*tx.guests(meeting.id), *(invitation.person for invitation in tx.invitations_ever(meeting.id))}
    return people


def _select_about(tx: Transaction, meeting: Meeting, messages: Sequence[MessageSummary]) -> list[MessageSummary]:
    """Return the messages about a meeting that were emailed or still will be.

    A cancellation counts even if it failed, so that it is not queued for ever. An appointment names the meeting's date.
    """
    dates = (meeting.held_at, *(move.was for move in tx.movings(meeting.id))) if messages else ()
    names = {meeting.id, *(date.isoformat() for date in dates)}
    return [
        message
        for message in messages
        if message.data.get("meeting") in names
        if message.kind == UNINVITED or message.is_waiting or message.sent_channel.startswith(EMAILED)
    ]


def _count_cancellations(history: Sequence[MessageSummary]) -> int:
    return sum(message.kind == UNINVITED for message in history)
