"""The entry point to storage: runs services in transactions and gives delivery access to the outbox."""

import asyncio
import math
import time
from collections.abc import Callable, Sequence
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any, Protocol

from storage.bookmarks import Bookmarks
from storage.cleanup import Cleanup
from storage.database.care import refuse_damaged
from storage.database.connection import DbConnection, Sql
from storage.database.disk import is_disk_full
from storage.database.engine import Engine, Work
from storage.database.failures import NotStoredError, OutdatedError
from storage.database.grants import grant, require_role
from storage.database.reloading import record_location, refuse_reloaded
from storage.database.schema import refuse_newer, require_current
from storage.database.sqlite import SqliteEngine
from storage.facts import Act, Body, Decision, OutboxMessage
from storage.facts.feeds import Feed
from storage.facts.limits import RecentEdits, TokenBucket
from storage.installed import Installations
from storage.linked_accounts import LinkedAccounts
from storage.migrations import migrate, read_revisions
from storage.queries import everywhere, inbox, limits, next_check, outbox
from storage.queries.channels import PRACTICES_OVER
from storage.queries.claiming import backlog, claim, list_retried_emails, next_message_at
from storage.queries.deliveries import is_timed_delivery, record_delivery
from storage.queries.feeds import feed_of
from storage.queries.heartbeat import record_heartbeat
from storage.queries.log import lock_head
from storage.queries.redraws import SUMMARY, mark_announced, mark_linked
from storage.queries.repeated_requests import retire_earlier_requests, retire_request
from storage.queries.restoring import read_holds
from storage.queries.upgrades import PENDING_UPGRADES
from storage.recent_activity import RecentActivity
from storage.transaction import Consequences, Transaction
lazy from storage.database.postgres import PostgresEngine


class Command(Protocol):
    """The input to a service. Its `act` names the tenant, the user and the idempotency key."""

    @property
    def act(self) -> Act: ...


def create_engine(url: str) -> Engine:
    """Create the engine for `sqlite:///path` or `postgresql://...`."""
    scheme = url.partition(":")[0].partition("+")[0]
    if scheme == "sqlite":
        return SqliteEngine(url)
    if scheme in ("postgresql", "postgres"):
        return PostgresEngine(url)
    raise ValueError(f"a database is sqlite:///path or postgresql://..., not {scheme}:...")


class Store:
    """Runs each service in one transaction, scoped to one tenant, and leases outbox messages to senders.

    The methods that end or renew a lease return False, and change nothing, if another sender has claimed the message
    since.
    """

    def __init__(self, engine: Engine, offset: Callable[[], timedelta] | None, consequences: Consequences) -> None:
        self._engine = engine
        self._offset = offset or timedelta
        self._consequences = consequences
        self._messages_queued = asyncio.Event()
        self._running = False
        self._last_clock_reading = datetime.now(UTC), time.monotonic()
        self.acts = self.under_way = 0
        """The number of commands started in this process, and the number still in flight."""
        self.lately = RecentActivity()
        self.installations, self.clearing = Installations(self._read, self._write), Cleanup(self._write)
        self.linked_accounts = LinkedAccounts(self._read)
        self.bookmarks = Bookmarks(engine)
        self._teams_without_hold: set[str] = set()

    async def start(self) -> None:
        """Start accepting work. Raises SchemaError if the schema is older than this version, or NewerSchemaError."""
        await asyncio.to_thread(lambda: require_current(read_revisions(self._engine.database)))
        await self._engine.start(self._messages_queued.set)
        self._running = True

    async def refuse_unfinished_restore(self) -> None:
        """Raise if this is known to be a backup that `pg_restore` loaded, or has proved to be an older copy."""
        await asyncio.to_thread(refuse_reloaded, self._engine.database)
        await self.bookmarks.check(())

    async def refuse_damaged(self) -> None:
        """Raise DamagedError if the database is damaged. On SQLite, this reads the whole file."""
        await asyncio.to_thread(refuse_damaged, self._engine.database)

    async def mark_in_use(self) -> None:
        """Record that this is the current database, so that a backup of it is recognised."""
        await asyncio.to_thread(record_location, self._engine.database)

    async def has_hold(self, team: str) -> bool:
        """Return whether any body is on hold after a restore. No is remembered, as a restore needs Quorate stopped."""
        if team not in self._teams_without_hold and not await self._read(lambda link: read_holds(link, team)):
            self._teams_without_hold.add(team)
        return team not in self._teams_without_hold

    async def stop(self) -> None:
        """Refuse new work, and wait up to ten seconds for transactions in flight."""
        self._running = False
        await self._engine.stop()

    async def run[C: Command, R](self, service: Callable[[Transaction, C], R], command: C) -> R:
        """Run a service in a transaction, and return its result after the commit.

        A duplicate request returns the stored result of the first. If the service raises, the transaction is rolled
        back and the exception propagates. Raises NotStoredError if the commit fails or its outcome is unknown.
        """
        self.acts += 1
        self.lately.note(command.act.person)
        self.under_way += 1
        try:
            self._require_running()
            return await self._engine.write(
                partial(self._run_idempotently, service, command), repeatable=bool(command.act.request)
            )
        finally:
            self.under_way -= 1

    async def run_together(self, steps: Sequence[tuple[Callable[[Transaction, Any], object], Command]]) -> list[object]:
        """Run several services in order, in any tenants, and commit all or none. Each sees the earlier ones' events."""
        return await self._write(lambda link: [self._run_idempotently(*step, link) for step in steps], repeatable=False)

    async def read[C: Command, R](self, query: Callable[[Transaction, C], R], command: C) -> R:
        """Run a read-only query on a snapshot of committed data, without blocking writers."""
        return await self._read(lambda link: query(self._transaction(link, command.act, writing=False), command))

    async def read_together[R](
        self, team: str, queries: Sequence[tuple[Callable[[Transaction, Any], R], Command]]
    ) -> list[R]:
        """Run several people's queries on one snapshot. They share its rows, and whatever they `derive_once`."""
        if any(command.act.team != team for _, command in queries):
            raise ValueError("queries that share a read must be in one workspace")

        def work(link: DbConnection) -> list[R]:
            shared = self._transaction(link, Act(team=team, person=""), writing=False)
            return [
                query(Transaction(link, command.act, self._clock, writing=False, shared=shared), command)
                for query, command in queries
            ]

        return await self._read(work)

    def migrate(self, role: str = "") -> None:
        """Upgrade the schema, keeping the data.

        `role` is the PostgreSQL role that runs the app, if that role does not own the tables.
        """
        refuse_newer(read_revisions(self._engine.database))
        if role:
            require_role(self._engine.database, role)
        migrate(self._engine.database)
        if role:
            grant(self._engine.database, role)

    @property
    def keeps_erased_text(self) -> bool:
        """Whether text erased by this process may still be read in SQLite's files. Always False on PostgreSQL."""
        return isinstance(self._engine, SqliteEngine) and self._engine.keeps_erased_text

    def dispose(self) -> None:
        """Close the connections of a store that was never started, such as one opened only to migrate."""
        self._engine.database.dispose()

    async def ping(self) -> None:
        """Commit a small write to disk. Raises if the database could not record a vote now.

        Free space is checked too, because on a full disk a small write can still fit into the files as they are.
        """
        if await asyncio.to_thread(is_disk_full, self._engine.database.url):
            raise NotStoredError("the disk is full")
        await self._write(lambda link: link.change(everywhere.PING, at=self._engine.clock(link)), repeatable=True)

    async def record_heartbeat(self, *, can_hear_slack: bool = True) -> None:
        """Record that a server is running, and add any downtime since the last heartbeat to the open votes."""
        await self._write(
            lambda link: record_heartbeat(
                link, self._engine.clock(link), self._offset(), can_hear_slack=can_hear_slack
            ),
            repeatable=True,
        )

    async def now(self) -> datetime:
        """Return the database's time, plus the demo's offset."""
        return await self._read(self._clock)

    async def last_backup_at(self) -> datetime | None:
        """Return when the last backup was taken, or None if `quorate backup` has never recorded one."""
        row = await self._read(lambda link: link.row(everywhere.LAST_BACKUP))
        return None if row is None else row[0]

    async def save_demo_offset(self) -> None:
        """Store the demo's offset. Call this after moving its clock, and before doing anything at the new time."""
        seconds = math.ceil(self._offset().total_seconds())
        await self._write(lambda link: link.change(everywhere.SAVE_DEMO_OFFSET, seconds=seconds), repeatable=True)

    async def read_demo_offset(self) -> timedelta:
        """Return the offset with which the demo last ran on this database, or zero."""
        row = await self._read(lambda link: link.row(everywhere.DEMO_OFFSET))
        return timedelta(seconds=(row and row[0]) or 0)

    async def due(self, now: datetime) -> list[tuple[str, str]]:
        """Return `(team, decision)` for each open decision whose deadline has passed, earliest first."""
        return [(decision.team, decision.id) for decision in await self._decisions(everywhere.DUE, now=now)]

    async def practices_over(self, now: datetime) -> list[tuple[str, str]]:
        """Return `(team, practice)` for each practice vote that has expired."""
        return [
            (team, practice) for team, practice in await self._read(lambda link: link.rows(PRACTICES_OVER, now=now))
        ]

    async def overdue(self, now: datetime) -> tuple[int, datetime | None]:
        """Return the number of open decisions past their deadline, and the earliest of those deadlines."""
        row = await self._read(lambda link: link.row(everywhere.OVERDUE, now=now))
        return (0, None) if row is None else (row[0], row[1])

    async def bodies_to_check(self, now: datetime, *, rest: timedelta, most: int) -> list[tuple[str, str]]:
        """Return `(team, body)` for each body that is due a periodic check. See `storage.queries.next_check`."""
        return await self._read(lambda link: next_check.bodies_to_check(link, now, rest=rest, most=most))

    async def next_check_at(self, now: datetime) -> datetime | None:
        """Return the time of the next scheduled check of any body."""
        return await self._read(lambda link: next_check.next_check_at(link, now))

    async def feed(self, feed: str) -> Feed | None:
        """Find a private calendar feed by ID in any tenant, even if it has been revoked."""
        return await self._read(lambda link: feed_of(link, feed))

    async def bodies(self) -> tuple[Body, ...]:
        """Return the bodies of all tenants."""
        return await self._read(lambda link: link.facts(Body, everywhere.BODIES))

    async def busy_officers(self, bodies: int) -> list[tuple[str, str]]:
        """Return `(team, person)` for everyone who holds an office in more than this many bodies."""
        return await self._read(lambda link: link.rows(everywhere.BUSY_OFFICERS, bodies=bodies))

    async def pending_upgrades(self) -> list[tuple[str, str, str]]:
        """Return `(team, step, subject)` for each step that data from an earlier release still needs."""
        return await self._read(lambda link: link.rows(PENDING_UPGRADES))

    def time(self) -> datetime:
        """Estimate the database's time without a query: its time at the last claim, plus the time elapsed since."""
        database_time, read_at = self._last_clock_reading
        return database_time + timedelta(seconds=time.monotonic() - read_at)

    def estimate_now(self) -> datetime:
        """Like `time`, but with the demo's offset."""
        return self.time() + self._offset()

    async def claim(
        self,
        limit: int,
        now: datetime | None,
        lease_seconds: int,
        redraws: int | None = None,
        meeting_redraws: int = 0,
        *,
        bucket: TokenBucket | None = None,
    ) -> list[OutboxMessage]:
        """Lease up to `limit` ready messages, oldest first and at most one per recipient.

        Other senders can claim them once the lease expires. If `now` is None, the database's clock is used.
        Redraws come last, and `redraws` limits their number. Those about one meeting may number `meeting_redraws`.
        Raises NoTokensError if there is a `bucket`, and it is empty.
        """
        lease = partial(claim, lease=timedelta(seconds=lease_seconds), redraws=redraws, meeting_redraws=meeting_redraws)

        def work(link: DbConnection) -> list[OutboxMessage] | None:
            at = now or self._delivery_clock(link)
            if bucket is None:
                return lease(link, limit=limit, now=at)
            tokens = limits.count_tokens(link, bucket, at)
            messages = lease(link, limit=min(limit, tokens), now=at) if tokens > 0 else None
            limits.spend_tokens(link, bucket, at, sum(not message.redraw for message in messages or ()))
            return messages

        claimed = await self._write(work, repeatable=False)
        if claimed is None:
            raise limits.NoTokensError
        return claimed

    async def change_edits[R](self, team: str, change: Callable[[RecentEdits, float], tuple[RecentEdits, R]]) -> R:
        """Pass a workspace's recent edits and the time to `change`, and store the first thing that it returns."""
        work = partial(limits.change_edits, team=team, clock=self._delivery_clock, change=change)
        return await self._write(work, repeatable=True)  # At worst, one edit is counted twice.

    async def renew(self, message: OutboxMessage, now: datetime, lease_seconds: int) -> bool:
        """Extend the lease to `lease_seconds` from `now`."""
        work = partial(outbox.renew, message=message, until=now + timedelta(seconds=lease_seconds))
        return await self._write(work, repeatable=True)

    async def claim_emails(self, limit: int, lease_seconds: int) -> list[OutboxMessage]:
        """Like `claim`, but only copies of minutes and the messages for people who take part by email."""
        work = partial(claim, limit=limit, lease=timedelta(seconds=lease_seconds), only_emails=True)
        return await self._write(lambda link: work(link, now=self._delivery_clock(link)), repeatable=False)

    async def take_place(self, message: OutboxMessage, earlier: str) -> tuple[str, str] | None:
        """Make a claimed message replace the one sent under the key `earlier`, and return where that is."""
        locked: set[str] = set()

        def work(link: DbConnection) -> tuple[str, str] | None:
            lock_head(link, message.team, message.body)
            place = outbox.take_place(link, message, earlier)
            if place is not None:
                locked.update(retire_earlier_requests(link, message, place[0]))
            return place

        taken = await self._write(work, repeatable=False)
        await self._retire_locked(message, locked)
        return taken

    async def _retire_locked(self, posted: OutboxMessage, keys: set[str]) -> None:
        for key in keys:
            await self._write(partial(retire_request, posted=posted, key=key, can_wait=True), repeatable=True)

    async def mark_sent(
        self, message: OutboxMessage, sent_channel: str, sent_ts: str, rest_until: datetime | None = None
    ) -> bool:
        """Mark a message as sent, and hold back the recipient's other messages until `rest_until`."""
        locked: set[str] = set()

        def work(link: DbConnection) -> bool:
            if is_timed_delivery(message, sent_ts):
                record_delivery(link, message.team, message.key, self._clock(link))
            is_marked = outbox.mark_sent(link, message, sent_channel, sent_ts, rest_until)
            if is_marked and message.kind == "card" and message.decision and sent_ts not in ("", message.sent_ts):
                mark_linked(link, message.team, message.decision)
            if is_marked and message.kind == SUMMARY and sent_ts and not message.sent_ts:
                mark_announced(link, message.team, message.data)
            if is_marked and sent_ts and not message.sent_ts:
                locked.update(retire_earlier_requests(link, message, sent_channel))
            return is_marked

        is_sent = await self._write(work, repeatable=True)
        await self._retire_locked(message, locked)
        return is_sent

    async def redraw_place(self, message: OutboxMessage, channel: str, ts: str) -> None:
        """Have the Slack message that a sender wrote without its lease rendered again."""
        await self._write(lambda link: outbox.redraw_place(link, message, channel, ts), repeatable=True)

    async def postpone(
        self,
        message: OutboxMessage,
        until: datetime,
        why: str,
        rest_until: datetime | None = None,
        *,
        unsent: bool = False,
    ) -> bool:
        """Schedule a retry at `until`, and hold back the recipient's other messages until `rest_until`.

        Pass `unsent` if this attempt definitely sent nothing. The retry then searches Slack for a duplicate only if an
        earlier attempt may have got through.
        """
        work = partial(outbox.postpone, message=message, until=until, why=why, rest_until=rest_until, unsent=unsent)
        return await self._write(work, repeatable=True)

    async def delay_edit(self, message: OutboxMessage, until: datetime, if_changed: datetime | None) -> bool:
        """Put off an edit that is over the limit. See `outbox.delay_edit`."""
        work = partial(outbox.delay_edit, message=message, until=until, if_changed=if_changed)
        return await self._write(work, repeatable=True)

    async def post_afresh(self, message: OutboxMessage) -> bool:
        """Send a message again as a new one. See `outbox.post_afresh`."""
        is_queued = await self._write(partial(outbox.post_afresh, message=message), repeatable=True)
        self.wake()
        return is_queued

    async def dead_letter(self, message: OutboxMessage, why: str, *, is_unreachable: bool = False) -> bool:
        """Mark a message as permanently undeliverable."""
        work = partial(outbox.dead_letter, message=message, why=why, is_unreachable=is_unreachable)
        return await self._write(work, repeatable=True)

    async def backlog(self, now: datetime) -> tuple[int, datetime | None]:
        """Return the number of pending messages that are due, and when the oldest became due."""
        return await self._read(lambda link: backlog(link, now))

    async def retried_emails(self) -> list[tuple[str, str, datetime]]:
        """Return the workspace, cause of failure and first attempt of each email that is waiting to be tried again."""
        return await self._read(list_retried_emails)

    async def next_message_at(self, now: datetime) -> datetime | None:
        """Return when the next delayed message becomes due."""
        return await self._read(lambda link: next_message_at(link, now))

    async def wait_for_messages(self, timeout: float) -> None:  # noqa: ASYNC109 - a timeout is not an error here
        """Wait until a transaction in this process queues a message, or for `timeout` seconds."""
        try:
            await asyncio.wait_for(self._messages_queued.wait(), timeout)
        except TimeoutError:
            return
        self._messages_queued.clear()

    def wake(self) -> None:
        """Wake the delivery loop if it is waiting for messages."""
        self._messages_queued.set()

    def _run_idempotently[C: Command, R](
        self, service: Callable[[Transaction, C], R], command: C, link: DbConnection
    ) -> R:
        previous = None if link.hopeful else inbox.find_result(link, command.act)
        if previous is not None:
            first_answer: R = previous.value
            if previous.recorded or command.act.via != "form":
                return first_answer
            inbox.delete_result(link, command.act)  # a refused form was resubmitted, and may be acceptable now
        return self._transaction(link, command.act, writing=True).perform(service, command)

    def _transaction(self, link: DbConnection, act: Act, *, writing: bool) -> Transaction:
        return Transaction(link, act, self._clock, writing=writing, consequences=self._consequences)

    def _clock(self, link: DbConnection) -> datetime:
        return self._engine.clock(link) + self._offset()

    def _delivery_clock(self, link: DbConnection) -> datetime:
        """Return the time used for outbox delays and leases, and remember it for `time`."""
        database_time = self._engine.pace(link)
        self._last_clock_reading = database_time, time.monotonic()
        return database_time + self._offset()

    async def _decisions(self, statement: Sql, **values: datetime) -> tuple[Decision, ...]:
        return await self._read(lambda link: link.facts(Decision, statement, **values))

    async def _write[R](self, work: Work[R], *, repeatable: bool) -> R:
        self._require_running()
        return await self._engine.write(work, repeatable=repeatable)

    async def _read[R](self, work: Work[R]) -> R:
        self._require_running()
        return await self._engine.read(work)

    def _require_running(self) -> None:
        if not self._running:
            raise NotStoredError("the store is not running")
        if self.bookmarks.is_outdated:
            raise OutdatedError
