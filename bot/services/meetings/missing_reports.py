"""Reports that the terms want before a meeting, and that nobody has given since the last one."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from storage.facts import SittingState

if TYPE_CHECKING:
    from bot.rules.schema.duty_slots import DutyForm
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MissingReport:
    """`duty`: what the report is in the terms; `since`: the local day of the last one; None: there was none yet."""

    duty: DutyForm
    clause: str
    since: date | None


def missing_reports(tx: Transaction, body: str, terms: Terms) -> tuple[MissingReport, ...]:
    """Each report that is owed before every meeting, where none came since the last meeting that was held."""
    wanted = [one for one in terms.duties if one.met_by is not None and one.due.follows_a_meeting]
    if not wanted:
        return ()
    begun = [one.began_at for one in tx.sittings(body) if one.state is SittingState.CLOSED and one.began_at]
    last_met, zone = max(begun, default=None), ZoneInfo(terms.time_zone)
    said = tx.duties_done(body, date.min)
    found = []
    for one in wanted:
        given = [done.at for done in said if done.needed and done.key.partition(":")[0] in (one.name, one.met_by)]
        last = max(given, default=None)
        if last is None or (last_met is not None and last <= last_met):
            duty = next((other for other in terms.duties if other.name == one.met_by), one)
            since = None if last is None else day_of(last, zone)
            found.append(MissingReport(duty=duty, clause=one.clause, since=since))
    return tuple(found)
