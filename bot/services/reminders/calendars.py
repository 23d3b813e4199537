"""A person's calendar, in Slack and as a private feed, and creating and revoking feed links."""

from __future__ import annotations

import hmac
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.duties.reading_ahead import read_ahead
from bot.services.meetings.dates import may_call_in
from bot.services.people.in_body import bodies_for, roles_in
from bot.services.reminders.calendar_entries import entries_of
from storage.facts import Act, PersonKind
from storage.facts.feeds import Feed
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.services.reminders.calendar_entries import Entry
    from storage.facts import Body
    from storage.transaction import Transaction

NO_DIGEST = "0" * 64
"""The digest to compare with when a feed does not exist, so that the check takes the same time."""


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
