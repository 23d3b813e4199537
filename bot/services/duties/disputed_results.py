"""The task of settling a result that turns on something a member disputes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.agenda.items import lies_ahead
from bot.services.duties.body_that_day import at_meeting, on_decision
from bot.services.record.disputes import dispute_on, is_disputed
from bot.services.record.spending_reports import with_cost
from storage.facts import ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from storage.facts import Decision, Meeting

VOTE_AGAIN, ADD_TO_AGENDA, CORRECT_MINUTES = "vote-again", "agenda-bring", "correct-minutes"


def list_dispute_tasks(here: BodyThatDay, decision: Decision) -> Iterator[Duty]:
    """Yield the Chair's and secretary's task, which lasts until a new vote starts or the result stands again."""
    tx = here.tx
    if not is_disputed(tx, decision):
        return
    owners = tuple(dict.fromkeys((*here.presiding, *here.secretariat)))
    since, open_meeting = _find_last_objection(here, decision), tx.sitting_now(decision.body)
    fields: DutyFields = {**on_decision(with_cost(tx, decision)), "subject": decision.id, "since": since}
    tabled, correctable = tx.tabled(decision.id), _find_correctable(here, decision)
    if tabled is not None and tabled.meeting == open_meeting:
        fields["subject"], act = tabled.meeting, "meeting-run"
    elif (meeting := _find_meeting(here, decision)) is not None:
        fields.update(at_meeting(meeting))
        meanwhile = (correctable, CORRECT_MINUTES) if correctable else (decision.id, "explain")
        fields["subject"], act = (meeting.id, "meeting-run") if meeting.id == open_meeting else meanwhile
        yield here.owed(
            "disputed-motion", f"{decision.id}:{meeting.id}", here.day(meeting.held_at), owners, act, **fields
        )
        return
    elif correctable:
        fields["subject"], act = correctable, CORRECT_MINUTES
    else:
        act = VOTE_AGAIN if here.terms.channels[Channel.REMOTE].allowed else ADD_TO_AGENDA
    yield here.owed("disputed-result", decision.id, here.within(since), owners, act, **fields)


def _find_correctable(here: BodyThatDay, decision: Decision) -> str:
    """Return the closed meeting whose minutes could be corrected to settle the dispute, or ""."""
    dispute = dispute_on(here.tx, decision)
    sitting = here.tx.sitting(dispute.meeting) if dispute is not None and dispute.meeting else None
    return sitting.meeting if sitting is not None and sitting.closed_at is not None else ""


def _find_last_objection(here: BodyThatDay, decision: Decision) -> datetime:
    moments = [vote.objected_at for vote in here.tx.recorded_votes(decision.id) if vote.disowned and vote.objected_at]
    moments += [denial.at for denial in here.tx.denials(decision.id)]
    return max((*moments, decision.closed_at or decision.opened_at))


def _find_meeting(here: BodyThatDay, decision: Decision) -> Meeting | None:
    """Return the first meeting that has the matter on its agenda and has yet to deal with it."""
    items = (item for item in here.tx.matter_items(decision.matter) if item.kind is ItemKind.MATTER)
    listed = {item.meeting for item in items if item.state is ItemState.ACCEPTED and lies_ahead(item)}
    closed = {sitting.meeting for sitting in here.sittings.values() if sitting.state is SittingState.CLOSED}
    return next((meeting for meeting in here.meetings if meeting.id in listed - closed), None)
