"""Queries for private calendar feeds and the meetings in them, and for issued files and letterheads."""

from collections.abc import Collection, Mapping
from datetime import datetime
from typing import NamedTuple

from sqlalchemy import bindparam, select

from storage.database.batch_reads import among, listed
from storage.database.connection import DbConnection, Sql
from storage.facts import Consent, OutboxMessage
from storage.facts.around_meetings import Moving
from storage.facts.base import Fact, columns_of, table_of
from storage.facts.feeds import Feed
from storage.facts.issued import Issued, Letterhead
from storage.facts.meetings import Agreement
from storage.facts.outcomes import Meeting
from storage.queries import outbox
from storage.queries.around_meetings import MeetingDetailQueries
from storage.queries.claiming import find_message
from storage.queries.outcomes import OutcomeQueries

_f = table_of(Feed).c
_SELECT_ACTIVE_FEEDS = (
    Feed.select().where(_f.person == bindparam("person"), _f.ended_at.is_(None)).order_by(_f.made_at, _f.id)
)
_i = table_of(Issued).c
_SELECT_TREES = (
    select(_i.tree).distinct().where(_i.team == bindparam("team"), _i.body == bindparam("body")).order_by(_i.tree)
)
_l = table_of(Letterhead).c
_SELECT_LETTERHEAD = Letterhead.select().where(_l.body == bindparam("body"), _l.ended_at.is_(None))
_m = table_of(Meeting).c


def _select_for_body(model: type[Fact]) -> Sql:
    """Build a query for the rows that belong to any meeting of a body."""
    c = table_of(model).c
    return model.select().where(c.meeting.in_(select(_m.id).where(_m.team == c.team, _m.body == bindparam("body"))))


_SELECT_MOVINGS, _SELECT_AGREEMENTS = _select_for_body(Moving), _select_for_body(Agreement)
_o = outbox.TABLE.c
_SELECT_PENDING = select(_o.id).where(
    _o.team == bindparam("team"), _o.key == bindparam("key"), _o.state == outbox.PENDING
)
_SELECT_SUMMARIES = (
    select(_o.key, _o.kind, _o.to, _o.data, _o.sent_channel, _o.state)
    .where(_o.team == bindparam("team"), _o.body == bindparam("body"), among(_o.to, "people"), among(_o.kind, "kinds"))
    .order_by(_o.number)
)
_SELECT_ANY_FEED = select(*columns_of(Feed)).where(_f.id == bindparam("feed"))


class MessageSummary(NamedTuple):
    """An outbox message. `is_waiting` means that it is queued and has never been sent."""

    key: str
    kind: str
    to: str
    data: Mapping[str, object]
    sent_channel: str
    is_waiting: bool


def feed_of(link: DbConnection, feed: str) -> Feed | None:
    """Find a calendar feed by ID in any workspace, even if it has been revoked."""
    return link.fact(Feed, _SELECT_ANY_FEED, feed=feed)


class FeedQueries(MeetingDetailQueries):
    """Transaction methods for calendar feeds and issued files."""

    def feeds_of(self, person: str) -> tuple[Feed, ...]:
        """Return a person's active calendar feeds."""
        return self._all(Feed, _SELECT_ACTIVE_FEEDS, person=person)

    def end_feed(self, feed: str, at: datetime) -> None:
        """Revoke a calendar feed, so that its URL stops working."""
        self._update(Feed, feed, ended_at=at)

    def papers_kept(self, body: str) -> tuple[str, ...]:
        """Return the distinct references (`Issued.tree`) to the stored text of a body's issued documents."""
        return tuple(tree for (tree,) in self._link.rows(_SELECT_TREES, team=self.team, body=body))

    def letterhead(self, body: str) -> Letterhead | None:
        """Return the current Word template for a body's papers, if any."""
        return self._one(Letterhead, _SELECT_LETTERHEAD, body=body)

    def end_letterhead(self, ident: str, at: datetime) -> None:
        """Retire a letterhead and delete its file."""
        self._update(Letterhead, ident, ended_at=at, data=b"")

    def keep_with(self, message: OutboxMessage, data: Mapping[str, object]) -> bool:
        """Replace a leased message's data, for its next attempt. Return False if another sender has claimed it."""
        return outbox.save_data(self._link, message, data)

    def is_owed(self, key: str) -> bool:
        """Return whether the outbox message with this key is still waiting to be sent."""
        return self._link.row(_SELECT_PENDING, team=self.team, key=key) is not None

    def message(self, key: str) -> OutboxMessage | None:
        """Return the outbox message with this key, whether or not it has been sent."""
        return find_message(self._link, self.team, key)

    def summarise_messages(self, body: str, people: Collection[str], kinds: Collection[str]) -> list[MessageSummary]:
        """Return a body's outbox messages of some kinds to some people, in the order in which they were queued."""
        wanted = {"people": listed(people), "kinds": listed(sorted(kinds))}
        rows = self._link.rows(_SELECT_SUMMARIES, team=self.team, body=body, **wanted)
        return [
            MessageSummary(key, kind, to, data, channel, state == "pending" and not channel)
            for key, kind, to, data, channel, state in rows
        ]

    def meetings_ever(self, body: str, after: datetime | None = None) -> tuple[Meeting, ...]:
        """Return a body's meetings, including cancelled ones, earliest first. `after` limits them to later meetings."""
        return OutcomeQueries.meetings(self, body, after)

    def rescheduled(self, body: str) -> tuple[datetime, ...]:
        """Return the times at which a body's meetings were moved or cancelled, which can shift other deadlines."""
        moved = [moving.at for moving in self._all(Moving, _SELECT_MOVINGS, body=body) if moving.is_new_date]
        cancelled = [
            consent.at
            for consent in self._all(Agreement, _SELECT_AGREEMENTS, body=body)
            if consent.about is Consent.STAND_DOWN
        ]
        return (*moved, *cancelled)
