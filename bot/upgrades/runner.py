"""Run the upgrade steps that are pending.

`quorate serve` calls `upgrade_data` before it takes requests, and then every minute. The commands `migrate`, `restore`,
`erase`, `file` and `publish` call it too, but run only the steps that store minutes, headings and announced states. The
others wait for the server, because `migrate` also runs on a backup that has not been put on hold yet.
"""

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

import structlog

from bot.services.documents.confidential_files import recall_earlier_files
from bot.upgrades import drafts, records, steps
from bot.upgrades.steps import PendingUpgrade, complete
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import Act

if TYPE_CHECKING:
    from storage.store import Store
    from storage.transaction import Transaction

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class Step:
    name: str
    """As a migration stores it."""
    run: Callable[[Store, PendingUpgrade], Awaitable[None]]
    needs_server: bool = False
    """Commands leave it alone, because `migrate` also runs on a backup that `restore` has yet to compare and hold."""


def _make_notice_step(name: str, send: Callable[[Transaction, str], None]) -> Step:
    """Return a step that sends a committee messages. The audit log enforces a hold, but not all of these are logged."""

    def send_unless_held(tx: Transaction, body: str) -> None:
        if (since := tx.frozen_since(body)) is not None:
            raise FrozenError(since, body)
        send(tx, body)

    return Step(name, partial(complete, send_unless_held), needs_server=True)


STEPS = (
    Step("minutes", steps.store_minutes),
    Step("headings", partial(complete, steps.store_headings)),
    Step("states", partial(complete, steps.store_states)),
    Step("fingerprints", steps.fingerprint_rows, needs_server=True),
    Step(drafts.STEP, drafts.convert_draft, needs_server=True),
    Step("files", partial(complete, recall_earlier_files), needs_server=True),
    _make_notice_step("standing-deputies", steps.ask_about_standing_deputies),
    _make_notice_step("balances", steps.announce_changed_balances),
    _make_notice_step("members", steps.ask_to_check_members),
    _make_notice_step("records", records.ask_to_check_records),
)
"""In the order that they run."""


async def upgrade_data(store: Store, *, is_server: bool = False) -> None:
    """Run each pending step. Several processes can do this at once, and with nothing pending it costs one query.

    A step that fails, or meets the hold after a restore, stays pending for the next call and holds up no other. A
    fault is logged. If the database refused a step, NotStoredError is raised at the end.
    """
    rows = await store.pending_upgrades()
    work = [
        (step, PendingUpgrade(act=Act(team=team, person="", via="upgrade"), step=name, subject=subject))
        for step in STEPS
        for team, name, subject in rows
        if name == step.name and (is_server or not step.needs_server)
    ]
    not_stored = None
    for step, pending in work:
        try:
            await step.run(store, pending)
        except FrozenError:
            continue
        except NotStoredError as error:
            not_stored = error
            await store.now()  # Raises if the database is unavailable, when no other step could succeed.
        except Exception:
            log.exception("upgrade step failed", incident=secrets.token_hex(4), step=step.name, subject=pending.subject)
    if not_stored is not None:
        raise not_stored
