"""Store a member's proxy votes on a meeting's agenda items, and say which items are still open to them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import may_be_free
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.alternates.applied_mandates import renew_proxy
from bot.services.alternates.lodged_votes import build_instruction, can_instruct, store_instruction
from bot.services.alternates.mandate_answers import presume_accepted
from bot.services.alternates.mandate_messages import list_cut_short, update_own_message
from bot.services.common.fields import FieldErrors
from bot.services.matters.headings import Scope, find_motion_scope, find_scope
from bot.services.matters.interests import list_ruled_out
from bot.services.people.at_meeting import open_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.proxy_instructions import REST, Instructions, list_set_aside, load_instructions
from bot.services.people.proxy_items import is_votable, map_titles
from bot.services.people.proxy_vote_receipts import send_receipt
from storage.facts import (
    DecisionState,
    ItemKind,
    ItemState,
    Mandate,
    OfferState,
)
from storage.facts.acting import FREE, NO_VOTE
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

ITEM_FIELD = "item."
"""Followed by an item's ID, this names the field for the vote on it."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesLodged:
    """`count` is how many items now have a vote."""

    count: int
    is_removed: bool = False
    """An officer took back all that they had lodged, so the proxy has ended."""
    mandate: str = ""
    is_recounted: bool = False
    """Something had been decided without these votes."""
    is_waiting: bool = False
    """They would change its result, so the new count waits to be confirmed."""


def list_open_items(tx: Transaction, meeting: MeetingFacts, member: str) -> list[AgendaItem]:
    """Return the items on which the actor can lodge the member's vote. An officer can, even once it is decided."""
    is_own = member == tx.act.person
    if is_own and not can_instruct(tx, meeting):
        return []
    decided = set() if is_own else list_decided_items(tx, meeting)
    taken = list_scopes_put(tx, meeting, DecisionState.OPEN, DecisionState.CLOSED) if is_own else []
    closed = {item.id for scope in taken for item in (scope.item, *scope.headings)}
    return [
        item
        for item in tx.items(meeting.meeting.id)
        if is_votable(item) and item.id not in closed
        if item.state in (ItemState.PROPOSED, ItemState.ACCEPTED) or item.id in decided
        if not is_item_hidden(tx, item.id, tx.act.person) and member not in list_ruled_out(tx, item.matter)
    ]


def list_scopes_put(tx: Transaction, meeting: MeetingFacts, *states: DecisionState) -> list[Scope]:
    """Return the scope of each ratification that was answered, and of each motion in one of these states."""
    ratifications = (item for item in tx.items(meeting.meeting.id) if item.kind is ItemKind.RATIFICATION)
    scopes = [find_scope(tx, item) for item in ratifications if item.state is ItemState.DONE]
    for tabled in tx.tabled_at(meeting.meeting.id):
        motion = tx.decision(tabled.decision)
        if motion is not None and motion.state in states:
            scopes.append(find_motion_scope(tx, tabled))
    return scopes


def list_decided_items(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the items whose proxy votes apply to something that has been decided."""
    scopes = list_scopes_put(tx, meeting, DecisionState.CLOSED)
    return {item.id for scope in scopes for item in (scope.item, *scope.headings, *scope.parts)}


def check_items(
    tx: Transaction, meeting: MeetingFacts, member: str, answers: Mapping[str, str], current: Mapping[str, str]
) -> FieldErrors | None:
    """Return an error for each answer that would change a vote on an item that is no longer open to it."""
    allowed = {item.id for item in list_open_items(tx, meeting, member)}
    valid = {"", *Choice, NO_VOTE}
    changed = (item for item, answer in answers.items() if answer != current.get(item, ""))
    closed = (item for item in changed if item not in allowed or answers[item] not in valid)
    errors = {f"{ITEM_FIELD}{item}": Finding(code="proxy-item-taken", met=False, reading="entry") for item in closed}
    return FieldErrors(errors=errors) if errors else None


def lodge_own_votes(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, answers: Mapping[str, str]
) -> ProxyVotesLodged:
    """Store a member's checked answers."""
    current = load_instructions(tx, mandate, meeting.meeting.id)
    if mandate.recorded_by and may_be_free(meeting.terms, by=mandate.seat).met:
        answers = {**answers, REST: FREE}
    # Giving the same vote again confirms it for an item that has changed.
    outdated = {item for item, row in current.current.items() if row.titles != map_titles(current.agenda, item)}
    if outdated:
        outdated &= {item.id for item in list_open_items(tx, meeting, mandate.given_by)}
    for item, answer in answers.items():
        if answer != current.own.get(item, "") or item in current.recorded or item in outdated:
            store_instruction(tx, meeting, build_instruction(tx, meeting, mandate, item, answer))
    stored = load_instructions(tx, mandate, meeting.meeting.id)
    # A proxy that would cut a longer one short still waits for its holder, so that the member can be warned first.
    is_instructed = bool(stored.answers) or (stored.has_votes and can_instruct(tx, meeting))
    if is_instructed and mandate.state is OfferState.OFFERED and not list_cut_short(tx, mandate):
        stored = replace(stored, mandate=presume_accepted(tx, meeting.body, mandate))
    elif stored.has_votes != current.has_votes:
        update_own_message(tx, meeting.body, mandate)
    if stored.rows or is_instructed:
        send_receipt(tx, meeting, stored)
    return ProxyVotesLodged(count=len(stored.answers.keys() - {REST}))


def update_open_motions(tx: Transaction, meeting: MeetingFacts, before: Instructions, after: Instructions) -> None:
    """Apply a member's proxy again to each open motion on which its vote has changed, unless it was set aside there."""
    for listed in open_at(tx, meeting.meeting.id):
        motion, tabled = tx.lock_decision(listed.id, exclusive=True), tx.tabled(listed.id)
        proxies = tx.proxies(listed.id)
        if motion is None or tabled is None or after.mandate.seat in list_set_aside(proxies):
            continue
        is_applied, scope = any(proxy.mandate == after.mandate.id for proxy in proxies), find_motion_scope(tx, tabled)
        if not is_applied or before.find_vote(scope).answer != after.find_vote(scope).answer:
            renew_proxy(tx, motion, after.mandate)
