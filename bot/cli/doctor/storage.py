"""Check that the database is reachable, current and safe from lost commits, with free space and a recent backup."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

from sqlalchemy import make_url

from bot.cli.doctor.remarks import Remark, note, trouble, well
from bot.delivery.slack_client import in_plain_words
from bot.runtime.clock import Clock
from storage.database.care import DatabaseHealth, inspect_database
from storage.database.disk import MIN_FREE_BYTES, get_free_bytes
from storage.database.failures import NewerSchemaError
from storage.database.sqlite_file import refuse_orphaned_journal

APART = timedelta(seconds=30)
"""Clocks further apart than this make times in messages look wrong."""

MEGABYTE = 1_000_000
LOW_BYTES = 100 * MEGABYTE
"""Room for the write-ahead log at its largest. An upgrade or a restore needs the size of the database besides."""

MAX_AGE = timedelta(days=2)
"""The timer runs every night, so one missed night is allowed for."""


@dataclass(frozen=True, slots=True)
class DatabaseReport:
    """The results of the database checks. `can_read` is whether the app could open the database as it is now."""

    remarks: list[Remark]
    can_read: bool = False
    is_newer: bool = False


def check_database(url: str) -> DatabaseReport:
    """Inspect the database without creating or changing it."""
    sqlite, file = make_url(url).get_backend_name() == "sqlite", Path(str(make_url(url).database))
    try:
        if sqlite and (not file.exists() or file.stat().st_size == 0):
            refuse_orphaned_journal(file)
            advice = "`quorate serve` creates it. If Quorate has run before, check DATABASE_URL and the working folder."
            return DatabaseReport([note(f"There is no database yet at {file.absolute()}.", advice)])
        state = inspect_database(url)
    except NewerSchemaError:
        problem = "The database was made by a newer version of Quorate, so this version cannot use it."
        return DatabaseReport([trouble(problem, "Upgrade Quorate. Do not run `quorate migrate`.")], is_newer=True)
    except Exception as error:  # noqa: BLE001  # any error here is a result that the operator needs to see
        problem = in_plain_words(error) or f"The database cannot be read: {type(error).__name__}."
        advice = "the file's permissions and the disk" if sqlite else "and that the server is running"
        return DatabaseReport([trouble(problem, f"Check DATABASE_URL, {advice}.")])
    remarks = list(_check_sqlite(state) if sqlite else _of_server(state))
    return DatabaseReport(remarks, can_read=state.current and state.fsync and not state.shared_sessions)


def _check_sqlite(state: DatabaseHealth) -> Iterator[Remark]:
    if state.empty:
        yield note("The database has none of Quorate's tables.", "Check DATABASE_URL. `quorate serve` creates them.")
    elif not state.current:
        yield note("The database is from an older version of Quorate.", "Back it up. `quorate serve` upgrades it.")
    if state.remote:
        advice = "Move the file to a local disk, or use PostgreSQL."
        yield trouble(f"The database is on a network drive ({state.remote}), where SQLite can lose votes.", advice)
    yield well("Connected to the database: SQLite.")


def _of_server(state: DatabaseHealth) -> Iterator[Remark]:
    if state.empty:
        yield trouble("The database has none of Quorate's tables.", "Check DATABASE_URL, then run `quorate migrate`.")
    elif not state.current:
        yield trouble("The database is from an older version of Quorate.", "Back it up, then run `quorate migrate`.")
    if not state.fsync:
        advice = "Set fsync = on in postgresql.conf, and restart the server."
        yield trouble("PostgreSQL has fsync off, so a power cut can lose votes.", advice)
    if state.unwaited:
        message = (
            f"Replication to {state.unwaited} standby servers is asynchronous, so a failover can lose recent votes."
        )
        yield note(message, "Set synchronous_standby_names on the primary.")
    if state.shared_sessions:
        problem = "The connection pooler is in transaction mode, in which votes fail. Quorate will not start."
        yield trouble(problem, "Set pool_mode = session in PgBouncer, or connect directly.")
    elif state.pooler:
        yield note("The connection goes through a pooler such as PgBouncer, in session mode.", "Keep it in that mode.")
    if (apart := abs(state.clock - Clock().now())) > APART:
        message = f"The clocks of this machine and of the database are {apart.total_seconds():.0f} seconds apart."
        yield trouble(message, "Synchronise both with NTP, for example with chrony.")
    yield well("Connected to the database: PostgreSQL.")


def check_disk(database: str) -> Remark:
    url = make_url(database)
    free = get_free_bytes(url)
    if free is None:
        return note("Quorate cannot see the disk space of a PostgreSQL server.", "Monitor it on that server.")
    if free < MIN_FREE_BYTES:
        return trouble("The disk that holds the database is full, so votes cannot be recorded.", "Free some space now.")
    file = Path(str(url.database))
    wanted = LOW_BYTES + (file.stat().st_size if file.is_file() else 0)
    if free < wanted:
        problem = f"The disk that holds the database has only {free / MEGABYTE:,.1f} MB free."
        return note(problem, f"Keep at least {wanted / MEGABYTE:,.0f} MB free. Votes fail when the disk is full.")
    return well(f"The disk that holds the database has {free / MEGABYTE:,.0f} MB free.")


def check_backup_age(taken_at: datetime | None, now: datetime) -> Remark:
    if taken_at is None:
        advice = "Enable the nightly timer. See “Back up” in docs/guides/administrator.md."
        return note("`quorate backup` has not backed up this database yet.", advice)
    age = max(now - taken_at, timedelta())
    count, unit = (age.days, "day") if age > MAX_AGE else (age // timedelta(hours=1), "hour")
    said = f"The last backup is {count} {unit}{'s' * (count != 1)} old ({taken_at.astimezone(UTC):%Y-%m-%d %H:%M} UTC)."
    if age > MAX_AGE:
        return trouble(said, "Take one now, and find out why the nightly one stopped: `journalctl -u quorate-backup`.")
    return well(said)
