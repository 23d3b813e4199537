"""Record that a meeting ratified several decisions without a count, in one entry."""

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.agenda.declarations import undeclared
from bot.services.agenda.items import is_held_ratification
from bot.services.checks.fields import FieldErrors, reject_field
from bot.services.console.steps import Stage, find_step
from bot.services.matters.interests import list_item_interests
from bot.services.meetings.ratification import (
    AskedToRatify,
    Ratified,
    Ratify,
    find_ratifying_meeting,
    is_awaiting_ratification,
    ratify,
)
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.proxy_instructions import list_voted_items, list_with_headings
from bot.services.results.disputes import is_disputed
from bot.services.results.ratification_votes import needs_secret_vote
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, AgendaItem, ItemKind, ItemState
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RatifySeveral:
    act: Act
    meeting: str
    items: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SeveralRatified:
    count: int
    item: str
    """The last item that was recorded, or else the one that needs more than this entry gives."""
    is_complete: bool
    is_unconfirmed: bool = False


def list_ratifiable(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the IDs of the ratifications that can be taken together, if there are at least two.

    One that is confidential or disputed, or has an interest or a proxy vote, needs its own step. None can be taken
    before declarations that the terms require.
    """
    agenda = {item.id: item for item in tx.items(meeting.meeting.id)}
    waiting = [
        item for item in agenda.values() if item.kind is ItemKind.RATIFICATION and item.state is ItemState.ACCEPTED
    ]
    voted = list_voted_items(tx, meeting.meeting) if waiting[1:] else set[str]()
    plain = (item for item in waiting if waiting[1:] and voted.isdisjoint(list_with_headings(agenda, item.id)))
    ratifiable = tuple(item.id for item in plain if _is_uncontested(tx, item))
    return ratifiable if ratifiable[1:] and not undeclared(tx, meeting) else ()


def _is_uncontested(tx: Transaction, item: AgendaItem) -> bool:
    decision = tx.decision(item.decision)
    if decision is None or item.confidential is not None or decision.confidential is not None:
        return False
    if is_held_ratification(item, decision) or is_disputed(tx, decision) or list_item_interests(tx, item, covers=()):
        return False
    return is_awaiting_ratification(tx, load_facts(tx, decision))


def ratify_several(tx: Transaction, command: RatifySeveral) -> SeveralRatified | Refusal | FieldErrors:
    """Take each item in turn, as its own step would. Stop at any that needs something first, such as a quorum."""
    if (meeting := load_meeting(tx, command.meeting)) is None:
        return refuse_unknown("no-such-meeting-here")
    if not command.items:
        return reject_field("items", "ratify-none-ticked")
    ratifiable = list_ratifiable(tx, meeting)
    if not set(command.items) <= set(ratifiable):
        return refuse_unknown("step-changed")
    items, results = [item for item in ratifiable if item in command.items], list[Ratified]()
    for item in items:
        taken = take_item(tx, TakeItem(act=command.act, item=item))
        result = taken if isinstance(taken, Refusal) else _ratify_current(tx, command)
        if isinstance(result, Refusal) and not results:
            return result
        if not isinstance(result, Ratified):
            break
        results.append(result)
    return SeveralRatified(
        count=len(results),
        item=items[min(len(results), len(items) - 1)],
        is_complete=len(results) == len(items),
        is_unconfirmed=any(result.is_unconfirmed for result in results),
    )


def _ratify_current(tx: Transaction, command: RatifySeveral) -> Ratified | Refusal | FieldErrors | None:
    meeting = load_meeting(tx, command.meeting)
    step = find_step(tx, meeting) if meeting else None
    if step is None or step.stage is not Stage.RATIFICATION:
        return None
    asked = find_ratifying_meeting(tx, AskedToRatify(act=command.act, decision=step.decision))
    if asked is None or needs_secret_vote(asked):
        return None
    return ratify(tx, Ratify(act=command.act, decision=step.decision, ratified=True))
