"""Store and withdraw the votes that a member lodges for a meeting. Only the member's own withdrawal removes them."""

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.services.alternates.vote_cover import end_proxy
from bot.services.checks.permissions import not_met
from bot.services.participants.decision_roles import is_meeting_over
from bot.services.participants.meeting_facts import MeetingFacts, was_observed
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.proxy_instructions import (
    REST,
    Instructions,
    find_instructions,
    list_general_proxies,
    map_titles,
)
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, DecisionState, Mandate, OfferState, SittingState
from storage.facts.acting import NO_VOTE, ProxyInstruction
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawProxyVotes:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ProxyVotesWithdrawn:
    meeting: str


def has_begun(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether a meeting is under way or over, in Quorate or elsewhere."""
    return meeting.sitting.state is not SittingState.CALLED or tx.now() >= meeting.meeting.held_at


def can_instruct(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether members can give proxy votes now. Once it begins, only a live meeting shows what is left."""
    is_live = meeting.sitting.state is SittingState.SITTING and was_observed(meeting.meeting, meeting.sitting, tx.now())
    return is_live or not has_begun(tx, meeting)


def build_instruction(
    tx: Transaction, meeting: MeetingFacts, mandate: Mandate, item: str, answer: str
) -> ProxyInstruction:
    return ProxyInstruction(
        team=tx.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        mandate=mandate.id,
        item=item,
        person=mandate.given_by,
        answer=answer,
        at=tx.now(),
    )


def store_instruction(tx: Transaction, meeting: MeetingFacts, row: ProxyInstruction) -> None:
    """Store and log an instruction. Like a ballot, its choice is logged as a commitment."""
    if row.titles is None:
        row = replace(row, titles=map_titles({item.id: item for item in tx.items(row.meeting)}, row.item))
    tx.add(row)
    data: dict[str, object] = {"meeting": row.meeting, "mandate": row.mandate, "item": row.item, "of": row.person}
    data["instruction"] = tx.text(row.answer) if row.answer else None
    if row.recorded_by:
        data |= {"received": row.received, "received_on": str(row.received_on)}
    tx.log(meeting.body.id, "slack:proxy:instructed", data)


def withdraw_proxy_votes(tx: Transaction, command: WithdrawProxyVotes) -> ProxyVotesWithdrawn | Refusal:
    """Withdraw the actor's votes for a meeting, and leave their cover as it is."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    tx.lock_mandates(meeting.body.id)
    if not can_instruct(tx, meeting):
        finding = not_met(meeting.terms, "proxy-withdrawal-late", "proxies")
        return refuse_in(tx, "mandate-end", finding, body=meeting.body.id)
    if (instructions := find_instructions(tx, meeting.meeting, command.act.person)) is not None:
        _withdraw(tx, meeting, instructions)
    return ProxyVotesWithdrawn(meeting=command.meeting)


def withdraw_with_proxy(tx: Transaction, mandate: Mandate) -> bool:
    """Withdraw the votes that go with a proxy which its member is ending. Return whether there were any.

    A proxy for a period is only cover, so the votes for its meetings stay. So they do if a request is cancelled.
    """
    if mandate.state is not OfferState.ACCEPTED or mandate.holder is None:
        return False
    meeting = load_meeting(tx, mandate.meeting, lock=False) if mandate.meeting else None
    if meeting is None:
        _end_on_open_votes(tx, mandate)
        return mandate.instruction is not None
    instructions = find_instructions(tx, meeting.meeting, mandate.given_by)
    if instructions is None or not instructions.has_votes or not can_instruct(tx, meeting):
        return False
    _withdraw(tx, meeting, instructions)
    return True


def _withdraw(tx: Transaction, meeting: MeetingFacts, instructions: Instructions) -> None:
    mandate = instructions.mandate
    for item in sorted(instructions.current.keys() - {REST}):
        store_instruction(tx, meeting, build_instruction(tx, meeting, mandate, item, ""))
    for general in list_general_proxies(tx, meeting.meeting):
        if general.given_by == mandate.given_by:
            store_instruction(tx, meeting, build_instruction(tx, meeting, general, REST, NO_VOTE))
    _end_on_open_votes(tx, mandate, meeting.meeting.id)
    tx.changed(meeting=meeting.meeting.id)


def _end_on_open_votes(tx: Transaction, mandate: Mandate, meeting: str = "") -> None:
    """End the member's instructed votes on what is open at a meeting or, without one, those that a proxy gave."""
    motions = {tabled.decision for tabled in tx.tabled_at(meeting)} if meeting else set()
    for ident in sorted(vote.id for vote in tx.unsettled(mandate.body) if vote.state is DecisionState.OPEN):
        decision = tx.lock_decision(ident, exclusive=True)
        if decision is None or decision.state is not DecisionState.OPEN or is_meeting_over(tx, decision):
            continue
        for proxy in tx.proxies(ident):
            is_own = proxy.lodged_by == mandate.given_by and proxy.instruction and proxy.state in LIVE_OFFER_STATES
            if is_own and (ident in motions if meeting else proxy.mandate == mandate.id):
                end_proxy(tx, decision, proxy, "revoked")
