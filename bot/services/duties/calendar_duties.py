"""Calendar duties: reviews, plans, reports, budgets and members' annual confirmations."""

from collections.abc import Iterator

from bot.rules.calendar.duties import Due, duty_of
from bot.rules.terms.interests import Confirms
from bot.rules.terms.titles import titled
from bot.services.agenda.yearly_business import is_agreed
from bot.services.duties.duty import Duty
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay, without_repeats
from bot.services.interests.confirmations import outstanding
from bot.services.participants.duty_dates import list_deadlines
from bot.services.participants.parents import goes_up

_CONFIRMATIONS = {duty_of(confirms): confirms for confirms in Confirms}


def by_calendar(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the outstanding calendar duties: those due by `here.until`, and those that were missed.

    Only the first missed duty of each type sends repeat reminders, which cover the later ones too.
    """
    yield from _list_confirmation_duties(here)
    past: dict[str, list[Due]] = {}
    for due in list_deadlines(here.tx, here.body, here.last):
        if due.name in _CONFIRMATIONS:
            continue
        if due.on < here.today:
            past.setdefault(due.name, []).append(due)
        else:
            yield from _list_if_outstanding(here, due)
    for dues in past.values():
        missed = [
            duty for due in dues if due is dues[-1] or here.keeps(due.on) for duty in _list_if_outstanding(here, due)
        ]
        yield from (*missed[:1], *map(without_repeats, missed[1:]))


def _list_if_outstanding(here: BodyThatDay, due: Due) -> Iterator[Duty]:
    """Yield the duty for a deadline, unless it has been marked as done or not needed, or a meeting has agreed it.

    Agreed business that is owed to the parent body has still to be sent.
    """
    if due.key in here.done:
        return
    if not (due.agenda and is_agreed(here.tx, here.body.id, due.key)):
        yield here.of_terms(due, due.on.isoformat(), here.owing(due), DUTY_DONE)
    elif goes_up(here.terms, due.to):
        title = titled(here.terms, due.agenda)
        yield here.of_terms(due, due.on.isoformat(), here.owing(due), DUTY_DONE, name="send-agreed", title=title)


def _list_confirmation_duties(here: BodyThatDay) -> Iterator[Duty]:
    """Yield a duty for each confirmation round that some members have not yet answered."""
    for name, confirms in _CONFIRMATIONS.items():
        form = here.form(name)
        latest = None if form is None else here.tx.latest_round(here.body.id, confirms)
        if latest is None:
            continue
        silent = outstanding(here.tx, here.body, latest)
        if silent:
            yield here.owed(
                name,
                latest.due_on.isoformat(),
                latest.due_on,
                silent,
                f"confirm-{confirms.value}",
                clause=latest.clause,
                since=latest.asked_at,
                subject=here.body.id,
                title=here.body.name,
            )
