"""Lodge or disown proxy votes at any stage. If an item is already decided, the recount is a correction."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.corrections.proxies import find_counted_proxy, list_miscounted
from bot.services.corrections.waiting import (
    end_correction,
    enter_corrections,
    get_preview,
    list_waiting,
    review_waiting,
)
from bot.services.meetings.proxy_votes import ProxyVotesLodged
from bot.services.meetings.recorded_proxy_votes import disown_proxy_votes, record_proxy_votes
from bot.services.record.ratification_roll import load_as_held
from storage.facts.record_corrections import CorrectionState, ProxyChange, RecordCorrection

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.common.fields import FieldErrors
    from bot.services.meetings.recorded_proxy_votes import DisownProxyVotes, RecordProxyVotes
    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def lodge_and_recount(
    tx: Transaction, command: RecordProxyVotes, store_copies: StoreCopies | None = None
) -> ProxyVotesLodged | Refusal | FieldErrors:
    """Lodge a member's proxy votes, and count again whatever was decided without them."""
    lodged, held = record_proxy_votes(tx, command), tx.meeting(command.meeting)
    if not isinstance(lodged, ProxyVotesLodged) or held is None:
        return lodged
    meeting = load_as_held(tx, held)
    if (mandate := find_counted_proxy(tx, meeting, command.member, lodged.mandate)) is None:
        return lodged
    items = list_miscounted(tx, meeting, mandate, command.answers) if meeting.sitting.began_at else []
    if not items:
        _end_waiting(tx, meeting, command.member, CorrectionState.WITHDRAWN, store_copies)
        return lodged
    correction = RecordCorrection(
        team=tx.team,
        id=tx.new_id(),
        body=held.body,
        meeting=held.id,
        author=tx.act.person,
        change=ProxyChange(person=command.member, mandate=mandate.id, items=tuple(items)),
        state=CorrectionState.DRAFT,
        at=tx.now(),
        reason=command.reason,
    )
    return replace(lodged, is_recounted=True, is_waiting=enter_corrections(tx, meeting, [correction], store_copies))


def disown_and_withdraw(
    tx: Transaction, command: DisownProxyVotes, store_copies: StoreCopies | None = None
) -> ProxyVotesLodged | Refusal:
    """Take back what an officer lodged for the actor, and refuse any correction that would count it."""
    disowned, held = disown_proxy_votes(tx, command), tx.meeting(command.meeting)
    if isinstance(disowned, ProxyVotesLodged) and held is not None:
        _end_waiting(tx, load_as_held(tx, held), tx.act.person, CorrectionState.REFUSED, store_copies)
    return disowned


def _end_waiting(
    tx: Transaction, meeting: MeetingFacts, member: str, state: CorrectionState, store_copies: StoreCopies | None
) -> None:
    waiting = list_waiting(tx, meeting.meeting.id)
    ended = [row for row in waiting if isinstance(row.change, ProxyChange) and row.change.person == member]
    for correction in ended:
        end_correction(tx, correction, state)
    if ended:
        review_waiting(tx, meeting, store_copies, before=get_preview(waiting))
