"""Choose what is in a meeting's financial log. The form that confirms it and the minutes both print this list."""

from collections.abc import Iterator
from dataclasses import dataclass

from bot.services.briefs.items import ItemBrief, PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.ledger.budgets import FundingBrief
from bot.services.ledger.spending import SpendingStatus
from bot.services.results.status import DecisionStatus
from storage.facts import Decision, ItemKind, ItemState


@dataclass(frozen=True, slots=True, kw_only=True)
class LogEntry:
    decision: Decision
    status: DecisionStatus
    spending: SpendingStatus | None
    funding: FundingBrief | None
    item: ItemBrief | None = None
    """None for spending that has stopped, and is not on the agenda."""
    motion: PutBrief | None = None
    """None for a decision that was taken before the meeting."""


def list_log_entries(brief: MeetingBrief) -> list[LogEntry]:
    """Return the spending that the meeting decided, noted or was asked to ratify, and then any that has stopped."""
    on_agenda = (entry for _, item in brief.agenda for entry in _list_under_item(item, brief))
    entries = {entry.decision.id: entry for entry in on_agenda if entry.decision.names_spending}
    for row in brief.minuted.stopped:
        stopped = LogEntry(decision=row.decision, status=row.status, spending=row.spending, funding=row.funding)
        entries.setdefault(row.decision.id, stopped)
    return list(entries.values())


def _list_under_item(item: ItemBrief, brief: MeetingBrief) -> Iterator[LogEntry]:
    for put in item.put:
        yield LogEntry(
            decision=put.decision, status=put.status, spending=put.spending, funding=put.funding, item=item, motion=put
        )
    if item.about is not None and item.status is not None and _is_reported(item, brief):
        yield LogEntry(decision=item.about, status=item.status, spending=item.spending, funding=item.funding, item=item)


def _is_reported(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether the meeting notes an earlier decision, answers on its ratification or leaves it to be ratified."""
    if item.item.kind is ItemKind.NOTING:
        return item.item.state in (ItemState.ACCEPTED, ItemState.DONE)
    return item.answer is not None or awaits_answer(item, brief)


def awaits_answer(item: ItemBrief, brief: MeetingBrief) -> bool:
    """Return whether an item's decision awaited ratification at the meeting's close or, before then, still does."""
    closed, answer = brief.sitting.closed_at, item.ratification
    if item.item.kind is not ItemKind.RATIFICATION or item.answer is not None:
        return False
    return answer is None or (closed is not None and answer.at > closed)
