"""Tell the secretaries, once, of each task that waits for an absent Chair because no one else may do it."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.services.alternates.chairs_deputy import can_members_name_deputy
from bot.services.duties.duty import Duty
from bot.services.duties.tasks import AT_HOME, select_tasks
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.reminders.reminders import owed_now
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import Act, Body
from storage.message_keys import make_key, name_task
from storage.transaction import Transaction

KIND = "task-waits"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportWaitingTasks:
    act: Act
    body: str


def list_unreported(tx: Transaction, body: Body, duties: Iterable[Duty]) -> Iterator[tuple[Duty, str]]:
    """Yield each waiting task that is near enough to be on Home, with each secretary who has yet to be told."""
    now, waiting = tx.now(), [duty for duty in duties if duty.waits_for]
    for secretary in tx.officers(body.id, SECRETARIAT) if waiting else ():
        for duty in select_tasks(tx, waiting, now, now + AT_HOME, secretary):
            decision = tx.decision(duty.decision) if duty.decision else None
            is_told = tx.has_message(make_key(KIND, name_task(body.id, duty.key), secretary))
            if not is_told and list_acting_chairs(tx, body, decision, may=secretary.__eq__):
                yield duty, secretary


def report_waiting_tasks(tx: Transaction, command: ReportWaitingTasks) -> int:
    """Queue the messages, and return their number."""
    if (body := tx.body(command.body)) is None:
        return 0
    unreported = list(list_unreported(tx, body, owed_now(tx, body, tx.now())))
    for duty, secretary in unreported:
        data = {
            "task": name_task(body.id, duty.key),
            "body": body.name,
            "name": duty.name,
            "title": duty.title,
            "due_on": duty.on.isoformat(),
            "held_on": day_of(duty.held_at, ZoneInfo(duty.zone)).isoformat() if duty.held_at else "",
            "person": duty.waits_for,
            "words": dict(duty.words),
            "needs_deputy": body.id if can_members_name_deputy(tx, body) else "",
        }
        notify_about_body(tx, KIND, body, secretary, name_task(body.id, duty.key), data=data)
    return len(unreported)
