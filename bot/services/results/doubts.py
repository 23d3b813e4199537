"""Find the results at a meeting that depend on an unconfirmed deputy, an unused proxy vote or a correction."""

from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import partial
from itertools import product

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.decision.franchise import find_proxies_against
from bot.rules.decision.participation import assign_votes, list_entitled
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Alternate, Choice, Entry, MeetingVote, Proxy, Record
from bot.rules.terms.offices import map_second_seats
from bot.rules.terms.parts import Terms, as_for
from bot.services.matters.headings import find_scope
from bot.services.participants.attendance import unsent
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.proxy_instructions import load_instructions, read_choice
from bot.services.results.facts import DecisionFacts, check_hands_allowed
from bot.services.results.ratification_votes import (
    drop_void_casting_vote,
    find_ratification_item,
    find_tie_breaker,
    is_inquorate,
    judged_there,
)
from bot.services.results.roll import asked_at, assemble_roll, list_mandates, load_as_held
from bot.services.results.rules_input import build_record
from storage.facts import AgendaItem, Decision, Mandate, MandateKind, Meeting, OfferState, Ratification, StepKind
from storage.facts.acting import ProxyInstruction
from storage.facts.around_meetings import Denies
from storage.transaction import Transaction

MAX_DEPUTIES_TRIED = 5
"""With more deputies in doubt than this, the answer waits, rather than trying every combination."""

Votes = Mapping[str, Choice | None]

MAX_PROXIES_TRIED = 4
"""With more proxies in doubt than this, all their members are asked, rather than trying every combination."""


def list_unconfirmed_seats(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the seats in which a deputy is present whom the member has not confirmed."""
    return tuple(sorted(seat for seat, _ in unsent(tx, meeting.meeting.id).intersection(meeting.there.items())))


def list_awaited_deputies(
    tx: Transaction, decision: Decision, meeting: MeetingFacts, answer: Ratification
) -> tuple[str, ...]:
    """Return the seats of the unconfirmed deputies in an answer, unless it stands whatever their members say.

    `meeting` has the attendance on which the answer was counted.
    """
    if (recorded := answer.vote) is None:
        return ()
    counted = {seat: find_counted_seat(meeting, seat) for seat in list_unconfirmed_seats(tx, meeting)}
    seats = tuple(seat for seat in counted if counted[seat] in recorded.acting)
    if not seats or len(seats) > MAX_DEPUTIES_TRIED:
        return seats
    replies = [(True, False), (False, False), *([(True, True)] if asks_for_authority(meeting.terms) else [])]
    for combination in product(replies, repeat=len(seats)):
        vote = recorded
        for seat, (sent, attends) in zip(seats, combination, strict=True):
            vote = apply_member_answer(meeting, vote, counted[seat], sent=sent, attends=attends)
        vote = drop_void_casting_vote(tx, decision, vote)
        stands = judged_there(tx, decision, vote, ratified=answer.ratified).met
        if not stands or is_newly_tied(tx, decision, recorded, vote):
            return seats
    return ()


def is_newly_tied(tx: Transaction, decision: Decision, recorded: MeetingVote, vote: MeetingVote) -> bool:
    """Return whether counting a recorded vote again calls for a casting vote that its holder has not been asked for."""
    seat = find_tie_breaker(tx, decision, vote)
    return seat is not None and seat != find_tie_breaker(tx, decision, recorded)


def find_counted_seat(meeting: MeetingFacts, seat: str) -> str:
    """Return the seat in which the deputy in `seat` counts, which can differ if their member has two roles."""
    deputy = meeting.there[seat]
    seats = [offer.seat for offer in assemble_roll(meeting).facts.nominations if offer.person == deputy]
    return seat if seat in seats or not seats else seats[0]


def apply_member_answer(
    meeting: MeetingFacts, vote: MeetingVote, seat: str, *, sent: bool, attends: bool
) -> MeetingVote:
    """Return a vote as it counts once a member has said whether they sent their deputy, and if only to attend."""
    if seat not in vote.acting or (sent and not attends):
        return vote

    def drop(seats: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(other for other in seats if other != seat)

    others = {alternate.seat: alternate for alternate in vote.alternates}
    deputy = others.pop(seat, Alternate(seat=seat))
    vote = replace(vote, against=drop(vote.against), abstained=drop(vote.abstained), not_voting=drop(vote.not_voting))
    if sent:
        not_voting = (*vote.not_voting, seat) if vote.is_counted else vote.not_voting
        return replace(vote, alternates=(*others.values(), replace(deputy, attends=True)), not_voting=not_voting)
    if seat in map_second_seats(meeting.terms, meeting.holders):
        vote = replace(vote, vacant=(*vote.vacant, seat), doubled=(*vote.doubled, seat))
    if deputy.cleared:
        vote = replace(vote, recused=(*vote.recused, seat))
    return replace(vote, present=drop(vote.present), acting=drop(vote.acting), alternates=tuple(others.values()))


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
    if len(doubts) > MAX_PROXIES_TRIED:
        return list(doubts)

    def matters(seat: str) -> bool:
        others = ([{}, *({name: vote} for vote in votes)] for name, votes in doubts.items() if name != seat)
        mixtures = ({name: vote for part in parts for name, vote in part.items()} for parts in product(*others))
        return any(summarise(votes) != summarise({**votes, seat: vote}) for votes in mixtures for vote in doubts[seat])

    return [seat for seat in doubts if matters(seat)]


class Undecided(Enum):
    INQUORATE = auto()
    OTHER = auto()
    """It was tied, or another answer decides, by this meeting or a later one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SetAsideAnswer:
    """`number` is its place among all of the meeting's answers, counting from 1."""

    answer: Ratification
    number: int
    reason: Undecided


def list_set_aside(
    tx: Transaction, facts: DecisionFacts, item: AgendaItem, *, is_answered: bool
) -> tuple[SetAsideAnswer, ...]:
    """Return the answers under an item that decide nothing. `is_answered` means that it has another, which does."""
    answers = tx.set_aside_answers(facts.decision.id, item.meeting)
    times = [answer.at for answer in answers]
    if is_answered and item.settled_at is not None:
        times = sorted((*times, item.settled_at))
    return tuple(
        SetAsideAnswer(answer=answer, number=times.index(answer.at) + 1, reason=_explain(tx, facts, answer))
        for answer in answers
    )


def _explain(tx: Transaction, facts: DecisionFacts, answer: Ratification) -> Undecided:
    if answer.vote is None or (held := tx.meeting(answer.meeting)) is None:
        return Undecided.OTHER
    # Corrections stop updating the stored roll once another meeting has answered, so the attendance must still agree.
    rolls = (answer.vote, asked_at(tx, facts, held, until=answer.at).vote)
    return Undecided.INQUORATE if all(is_inquorate(tx, facts.decision, roll) for roll in rolls) else Undecided.OTHER
