"""Find the absent members whose word a result needs, because their proxy vote was not used as they gave it."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import product
from typing import TYPE_CHECKING

from bot.rules.decision.entitled import assign_votes, list_entitled
from bot.rules.decision.franchise import find_proxies_against
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Choice, Entry, Proxy
from bot.rules.terms.by_class import as_for
from bot.services.matters.headings import find_scope
from bot.services.people.proxy_instructions import load_instructions, read_choice
from bot.services.record.hands_allowed import check_hands_allowed
from bot.services.record.ratification_roll import load_as_held
from bot.services.record.ratification_votes import find_ratification_item, judged_there
from bot.services.record.roll import list_mandates
from bot.services.record.rules_input import build_record
from storage.facts import MandateKind, OfferState, StepKind
from storage.facts.acting import ProxyInstruction
from storage.facts.around_meetings import Denies

if TYPE_CHECKING:
    from collections.abc import Callable, Hashable, Mapping

    from bot.rules.facts.record import Record
    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Mandate, Meeting, Ratification
    from storage.transaction import Transaction

    Votes = Mapping[str, Choice | None]

MAX_TRIED = 4
"""With more proxies in doubt than this, all their members are asked, rather than trying every combination."""


def list_awaited_on_motion(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return, by seat, the members who have yet to confirm something that a closed motion's result depends on."""
    room, decision = facts.room, facts.decision
    proxies = {
        proxy.grantor: proxy
        for proxy in facts.proxies
        if room is not None
        if proxy.grantor not in room.there or (proxy.is_binding and room.there[proxy.grantor] != proxy.lodged_by)
    }
    doubts: dict[str, set[Choice | None]] = {}
    for seat, proxy in proxies.items():
        if proxy.set_aside_by:
            doubts[seat] = {proxy.instruction}
        if proxy.unconfirmed_from and (proxy.set_aside_by or proxy.is_withdrawal or proxy.state is OfferState.ACCEPTED):
            doubts.setdefault(seat, set()).add(read_choice(proxy.unconfirmed_from))
    if not doubts or room is None:
        return {}
    terms, entered = tx.terms_on(decision), facts.as_confirmed

    def summarise(votes: Votes, *, counts_agreement: bool = True) -> Hashable:
        record = replace(build_record(entered.with_proxy_votes(votes)), stand_in_unconfirmed=False)
        if counts_agreement and room.agreed:
            record = _count_agreement(terms, record)
        outcome = decide(terms, record, at=decision.closed_at)
        if outcome.waiting_for & {Waiting.MEMBER, Waiting.RULING}:  # Once that is answered, any vote may decide it.
            return outcome.votes_for, outcome.votes_against, outcome.abstentions
        return outcome.result, outcome.waiting_for

    confirmed = _list_confirmed(tx, decision, room.meeting)
    doubts = {seat: votes for seat, votes in doubts.items() if seat not in confirmed}
    seats = _list_decisive(doubts, summarise)
    if not seats and _is_held_for_proxies(facts):  # Up to 0.6.0, a result waited for any proxy against a consensus.
        seats = _list_decisive(doubts, partial(summarise, counts_agreement=False))
    return {seat: proxies[seat].lodged_by for seat in seats}


def _count_agreement(terms: Terms, record: Record) -> Record:
    """Return a consensus as it would have been recorded with any proxy against: everyone in the room in favour."""
    can_count = check_hands_allowed(as_for(terms, record.decision_class, record.opened_as)) is None
    if not (can_count and find_proxies_against(terms, record)):
        return record
    vote = replace(record, objections=None)
    return assign_votes(vote, dict.fromkeys(list_entitled(terms, vote), Choice.FOR))


def _is_held_for_proxies(facts: DecisionFacts) -> bool:
    """Return whether a motion is as it was when it closed, and has waited since then for a member with a proxy."""
    is_held = any(step.kind is StepKind.TO_CONFIRM and step.seat for step in facts.steps)
    return is_held and facts.entry is Entry.UNCONFIRMED and facts.decision.correction is None


def list_awaited_on_answer(tx: Transaction, decision: Decision, answer: Ratification) -> dict[str, str]:
    """Return, by seat, the members who have yet to confirm a proxy vote that a ratification depends on."""
    vote, meeting = answer.vote, tx.meeting(answer.meeting)
    if vote is None or meeting is None or not (answer.ratified or vote.voted):
        return {}
    if not (vote.proxies or tx.all(ProxyInstruction, meeting=meeting.id)):
        return {}
    confirmed = _list_confirmed(tx, decision, meeting.id)
    doubts = {
        mandate: was for mandate, was in map_unconfirmed(tx, decision, meeting).items() if mandate.seat not in confirmed
    }

    def summarise(votes: Votes) -> Hashable:
        proxies = [replace(proxy, instruction=votes.get(proxy.grantor, proxy.instruction)) for proxy in vote.proxies]
        withdrawn = votes.keys() - {proxy.grantor for proxy in vote.proxies}
        proxies += [Proxy(grantor=seat, holder="", instruction=votes[seat], binding=True) for seat in sorted(withdrawn)]
        return judged_there(tx, decision, replace(vote, proxies=tuple(proxies)), ratified=True).met

    seats = _list_decisive({mandate.seat: {read_choice(was)} for mandate, was in doubts.items()}, summarise)
    return {mandate.seat: mandate.given_by for mandate in doubts if mandate.seat in seats}


def map_unconfirmed(tx: Transaction, decision: Decision, meeting: Meeting) -> dict[Mandate, str]:
    """Return the proxies whose vote on a ratification may need their member's word, with what stands without it."""
    item = find_ratification_item(tx, decision, meeting)
    scope = find_scope(tx, item) if item else None
    mandates = {m.seat: m for m in list_mandates(tx, load_as_held(tx, meeting)) if m.kind is MandateKind.PROXY}
    return {
        mandate: earlier
        for mandate in mandates.values()
        if (earlier := load_instructions(tx, mandate, meeting.id).find_unconfirmed_from(scope))
    }


def _list_confirmed(tx: Transaction, decision: Decision, meeting: str) -> set[str]:
    answers = (denial for denial in tx.denials(decision.id) if denial.of_proxy and denial.meeting == meeting)
    return {answer.seat for answer in answers if answer.said is Denies.NOTHING}


def _list_decisive(doubts: Mapping[str, set[Choice | None]], summarise: Callable[[Votes], Hashable]) -> list[str]:
    """Return the seats whose other possible vote changes the result, alone or together with others."""
    if len(doubts) > MAX_TRIED:
        return list(doubts)

    def matters(seat: str) -> bool:
        others = ([{}, *({name: vote} for vote in votes)] for name, votes in doubts.items() if name != seat)
        mixtures = ({name: vote for part in parts for name, vote in part.items()} for parts in product(*others))
        return any(summarise(votes) != summarise({**votes, seat: vote}) for votes in mixtures for vote in doubts[seat])

    return [seat for seat in doubts if matters(seat)]
