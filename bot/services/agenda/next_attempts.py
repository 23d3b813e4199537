"""Work out which attempt at a matter a motion is, when an earlier attempt was inquorate."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.agenda.leftovers import stood_there
from bot.services.people.came import had_quorum
from bot.services.people.held_meetings import list_held
from bot.services.record.outcomes import attempt_at, ended, put_before

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def attempt_now(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str, among: Sequence[Decision] | None = None
) -> int:
    """Return the attempt number for a motion under this item. `among` is as in `attempt_at`.

    It goes up by one if the matter was inquorate last time and the terms allow a lower quorum at the next meeting.
    """
    attempt, terms = attempt_at(tx, item, among), house.terms
    fallback = terms.quorum_of(terms.decision_class(decision_class), Channel.MEETING).fallback
    if attempt > 1 or fallback is None or not fallback.at_next_meeting:
        return attempt
    return attempt + _was_inquorate(tx, house, item, decision_class)


def _was_inquorate(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, decision_class: str) -> bool:
    """Return whether the matter's last vote was inquorate, or it was on the agenda of an inquorate last meeting."""
    before = tx.decision(put_before(tx, item))
    outcome = None if before is None else ended(tx, before)
    if outcome is not None:
        return outcome.result is Result.INQUORATE
    last = [previous for previous in list_held(tx, meeting.body.id) if previous.held_at < meeting.meeting.held_at][-1:]
    return any(
        stood_there(tx, previous, item)
        and not had_quorum(tx, meeting.terms, previous.id, meeting.holders, of=decision_class)
        for previous in last
    )
