"""What goes out of the program: calendars under private addresses, with every meeting they have shown, and files."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, select

from storage import tables as t
from storage.database.connection import DbConnection, Prepared
from storage.facts import Consent, OutboxMessage
from storage.facts.feeds import Feed
from storage.facts.issued import Issued, Letterhead
from storage.facts.outcomes import Meeting
from storage.queries import outbox
from storage.queries.around_meetings import MOVINGS, MeetingDetailQueries
from storage.queries.claiming import find_message
from storage.queries.meetings import AGREEMENTS
from storage.queries.outcomes import MEETINGS, OutcomeQueries
from storage.queries.row_mapper import RowMapper

FEEDS = RowMapper(Feed, t.Feeds)
_f = FEEDS.table.c
_ALIVE = Prepared(
    FEEDS.select().where(_f.person == bindparam("person"), _f.ended_at.is_(None)).order_by(_f.made_at, _f.id)
)
ISSUED = RowMapper(Issued, t.IssuedFiles)
_i = ISSUED.table.c
_ISSUED = Prepared(
    ISSUED.select()
    .where(_i.body == bindparam("body"), _i.document == bindparam("document"), _i.about == bindparam("about"))
    .order_by(_i.at, _i.id)
)
_TREES = Prepared(
    select(_i.tree).distinct().where(_i.team == bindparam("team"), _i.body == bindparam("body")).order_by(_i.tree)
)
LETTERHEADS = RowMapper(Letterhead, t.Letterheads)
_l = LETTERHEADS.table.c
_LETTERHEAD = Prepared(LETTERHEADS.select().where(_l.body == bindparam("body"), _l.ended_at.is_(None)))
_m = MEETINGS.table.c


def _of_body(shelf: RowMapper[Any]) -> Prepared:
    """A query for what belongs to any meeting of a body."""
    c = shelf.table.c
    return Prepared(
        shelf.select().where(c.meeting.in_(select(_m.id).where(_m.team == c.team, _m.body == bindparam("body"))))
    )


_MOVINGS, _AGREEMENTS = _of_body(MOVINGS), _of_body(AGREEMENTS)
_o = outbox.TABLE.c
_OWED = Prepared(
    select(_o.id).where(_o.team == bindparam("team"), _o.key == bindparam("key"), _o.state == outbox.PENDING)
)
_ANY = Prepared(select(*FEEDS.columns).where(_f.id == bindparam("feed")))


def feed_of(link: DbConnection, feed: str) -> Feed | None:
    """The address of this id in whichever workspace, whether or not it still leads somewhere."""
    return FEEDS.one(link, _ANY, feed=feed)


class FeedQueries(MeetingDetailQueries):
    """The part of a transaction that knows the private addresses of calendars, and the files that went out."""

    def add_feed(self, feed: Feed) -> None:
        self._add(FEEDS, feed)

    def feeds_of(self, person: str) -> tuple[Feed, ...]:
        """Somebody's addresses that lead somewhere."""
        return self._all(FEEDS, _ALIVE, person=person)

    def end_feed(self, feed: str, at: datetime) -> None:
        """From now on the address leads nowhere."""
        FEEDS.update(self._link, self.team, feed, {"ended_at": at})

    def add_issued(self, file: Issued) -> None:
        self._add(ISSUED, file)

    def issued(self, body: str, document: str, about: str) -> tuple[Issued, ...]:
        """Every file of this document that went out, in whichever language and form; the earliest first."""
        return self._all(ISSUED, _ISSUED, body=body, document=document, about=about)

    def papers_kept(self, body: str) -> tuple[str, ...]:
        """What stands for the words of each document of a body that went out."""
        return tuple(tree for (tree,) in self._link.rows(_TREES, team=self.team, body=body))

    def letterhead(self, body: str) -> Letterhead | None:
        """The Word file that a body puts around its papers."""
        return self._one(LETTERHEADS, _LETTERHEAD, body=body)

    def add_letterhead(self, letterhead: Letterhead) -> None:
        self._add(LETTERHEADS, letterhead)

    def end_letterhead(self, ident: str, at: datetime) -> None:
        """From now on it is used no more; its file is not kept either."""
        LETTERHEADS.update(self._link, self.team, ident, {"ended_at": at, "data": b""})

    def keep_with(self, parcel: OutboxMessage, data: Mapping[str, object]) -> bool:
        """Keep with a message what its next try has to know. False: it is no longer ours to send."""
        return outbox.save_data(self._link, parcel, data)

    def is_owed(self, key: str) -> bool:
        """Whether the message under this key is still to be sent."""
        return self._link.row(_OWED, team=self.team, key=key) is not None

    def parcel(self, key: str) -> OutboxMessage | None:
        """The message that was owed under this key, sent or not."""
        return find_message(self._link, self.team, key)

    def meetings_ever(self, body: str, after: datetime | None = None) -> tuple[Meeting, ...]:
        """The body's meetings, those stood down too; or those held after a moment. The earliest first."""
        return OutcomeQueries.meetings(self, body, after)

    def rescheduled(self, body: str) -> tuple[datetime, ...]:
        """When meetings of the body were moved or stood down: what is due around others may move with them."""
        moved = [one.at for one in self._all(MOVINGS, _MOVINGS, body=body)]
        off = [one.at for one in self._all(AGREEMENTS, _AGREEMENTS, body=body) if one.about is Consent.STAND_DOWN]
        return (*moved, *off)
