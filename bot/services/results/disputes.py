"""Find out whether a closed decision is disputed, has been replaced, or can be rescinded."""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Choice, UnnamedCount
from bot.services.checks.permissions import not_met
from bot.services.results.denials import denials, is_undermined, list_readings, without
from bot.services.results.facts import DecisionFacts
from bot.services.results.leavers import list_counts_without
from bot.services.results.meeting_records import has_waiting_refusal
from bot.services.results.outcomes import (
    find_rescinded,
    get_closing_order,
    has_later_version,
    is_being_written_up,
    is_rescinded_by,
    is_unconfirmed_replacement,
    list_later_votes,
    list_replacements,
    list_versions,
    opened_again,
    outcome_now,
    would_end,
)
from bot.services.results.rules_input import load_facts
from storage.facts import Decision, DecisionState
from storage.facts.around_meetings import Claim, Denial, Denies
from storage.transaction import Transaction

_RESCIND = re.compile(r"\b(?:rescind|rescission|d?diddym)", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Dispute:
    """The objections to a closed decision, or its replacement. The announced result stays on record."""

    seats: tuple[str, ...]
    """The seats whose recorded votes are disputed."""
    stands: bool
    """The result is the same whatever the objectors really did, and no later decision has overtaken it."""
    refused: bool = False
    """A meeting has refused to ratify it, which settled any dispute about the vote. The refusal can be disputed too."""
    ratifiable: bool = False
    """It waits for ratification, so a meeting can refuse that."""
    again: str = ""
    """The reference of the decision that opens the matter again."""
    overtaken: bool = False
    """It was carried, or still waited for something, when a later decision took its place."""
    rescinded: bool = False
    """That later decision rescinded it."""
    denials: tuple[Denial, ...] = ()
    """The statements of members who deny how they were counted at a meeting."""
    fallen: str = ""
    """The meeting whose answer on ratification fails without those members, so that the next one is asked."""
    is_left_to_new_vote: bool = False
    """A new vote began during the dispute, and ends it. Withdrawing an objection would revive this result."""
    meeting: str = ""
    """The meeting whose record is objected to, while its minutes can still be corrected."""
    deputies: tuple[tuple[str, str], ...] = ()
    """The seat and name of each objector who was not that seat's member."""
    has_leaver: bool = False
    """The result or its ratification rests on someone who has since been recorded as leaving before it."""
    leavers: tuple[str, ...] = ()
    """The names of those who took part and had left. It is empty in a secret ballot."""

    @property
    def stops_action(self) -> bool:
        """Whether nothing may be done or spent, because the result or its ratification is in doubt."""
        return not self.stands or bool(self.fallen)


def dispute_on(tx: Transaction, decision: Decision) -> Dispute | None:
    """Return a decision's dispute, if any. Its facts are loaded only if someone objects or it was put again."""
    if decision.state is not DecisionState.CLOSED:
        return None
    doubtful = has_objection(tx, decision) or has_later_version(tx, decision)
    return dispute_of(tx, load_facts(tx, decision)) if doubtful else None


def has_objection(tx: Transaction, decision: Decision) -> bool:
    """Return whether a member's objection, or a departure that was entered late, could put a result in dispute."""
    if decision.later_departures:
        return True
    return any(vote.disowned for vote in tx.recorded_votes(decision.id)) or bool(tx.denials(decision.id))


def is_disputed(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result turns on something that a member disputes, and no new vote has begun."""
    dispute = dispute_on(tx, decision) if has_objection(tx, decision) else None
    return dispute is not None and not dispute.stands and not dispute.again


def is_stopped(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether no one may act on a closed decision, because of a dispute or a replacement."""
    dispute = dispute_of(tx, facts)
    return (dispute is not None and dispute.stops_action) or has_waiting_refusal(tx, facts.decision)


def list_successors(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return the decisions that take the place of this one, including any vote that settles a dispute about it."""
    successors = opened_again(tx, decision)
    later_votes = () if successors else list_later_votes(tx, decision)
    dispute = dispute_on(tx, decision) if later_votes else None
    return later_votes if dispute is not None and not dispute.stands else successors


def is_in_force(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is carried and nothing has taken its place, whatever it still waits for."""
    outcome = outcome_now(tx, load_facts(tx, decision))
    return outcome is not None and outcome.result is Result.CARRIED and not list_successors(tx, decision)


def dispute_of(tx: Transaction, facts: DecisionFacts) -> Dispute | None:
    """Return the objections to a closed decision and what replaced it, or None if there is neither."""
    if facts.decision.state is not DecisionState.CLOSED:
        return None
    objected, denied = _find_objections(tx, facts)
    again = opened_again(tx, facts.decision)
    is_doubted = bool(objected or denied or facts.decision.later_departures)
    outcome = outcome_now(tx, facts.without_hold) if is_doubted or again else None
    gone = outcome is not None and bool(again) and (bool(outcome.waiting_for) or outcome.result is Result.CARRIED)
    if outcome is None or not (is_doubted or gone):
        return None
    has_leaver = _is_answer_undermined_by_leavers(tx, facts)
    if outcome.result is Result.NOT_RATIFIED and facts.ratification is not None:
        stands = not is_undermined(tx, facts.decision, facts.ratification)
    else:
        stands = not gone and not _could_change(tx, facts, outcome, denied, objected.keys())
        if facts.decision.later_departures and not gone:
            # If the objections are enough by themselves, a departure is a cause only if it is too.
            rests = rests_on_leavers(tx, facts, denied, objected.keys()) if stands else rests_on_leavers(tx, facts)
            stands, has_leaver = stands and not rests, has_leaver or rests
    if not (objected or denied or gone or has_leaver):
        return None
    is_left_to_new_vote = False
    if not stands and not again:  # A disputed decision is not in force, so any new vote takes its place.
        again = list_later_votes(tx, facts.decision)
        gone = bool(outcome.waiting_for) and not all(is_unconfirmed_replacement(tx, vote) for vote in again)
        is_left_to_new_vote = any(_was_objected_by(tx, facts, vote.opened_at) for vote in again)
    return Dispute(
        seats=tuple(objected.values()),
        stands=stands,
        refused=outcome.result is Result.NOT_RATIFIED,
        ratifiable=Waiting.RATIFICATION in outcome.waiting_for,
        again=again[0].ref if again else "",
        overtaken=gone,
        rescinded=gone and is_rescinded_by(facts.decision, again),
        denials=denied,
        fallen=facts.ratification.meeting if facts.ratification and facts.fallen else "",
        is_left_to_new_vote=is_left_to_new_vote,
        meeting=_find_correctable(tx, facts, denied, has_leaver=has_leaver),
        has_leaver=has_leaver,
        leavers=_name_leavers(tx, facts) if has_leaver else (),
        deputies=_name_deputies(tx, facts, objected, denied),
    )


def _find_objections(tx: Transaction, facts: DecisionFacts) -> tuple[dict[str, str], tuple[Denial, ...]]:
    """Return the seat of each recorded vote that is objected to, by its ID, and the denials of a meeting's record."""
    recorded, meetings = tx.recorded_votes(facts.decision.id), _list_meetings(facts)
    objected = {vote.ballot: vote.seat for vote in recorded if vote.disowned and vote.ballot in facts.live_votes}
    return objected, tuple(denial for denial in denials(tx, facts.decision.id) if denial.meeting in meetings)


def _list_meetings(facts: DecisionFacts) -> set[str]:
    return {source.meeting for source in (facts.room, facts.ratification) if source is not None}


def _name_deputies(
    tx: Transaction, facts: DecisionFacts, ballots: Collection[str], denied: Iterable[Denial]
) -> tuple[tuple[str, str], ...]:
    votes = (vote for vote in tx.recorded_votes(facts.decision.id) if vote.ballot in ballots and vote.proxy is None)
    objectors = {vote.seat: vote.person for vote in votes} | {denial.seat: denial.person for denial in denied}
    deputies = {seat: tx.person(who) for seat, who in objectors.items() if who != facts.holders.get(seat)}
    return tuple((seat, deputy.name) for seat, deputy in deputies.items() if deputy is not None)


def _name_leavers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Leave out anyone who left a role without a vote, unless they took part as a deputy."""
    if tx.terms_on(facts.decision).ballots.shown == "never":
        return ()
    took_part = {ballot.cast_by for ballot in facts.ballots}.union(facts.room.there.values() if facts.room else ())
    if (answer := facts.ratification) is not None:
        took_part.update(tx.present_seats(answer.meeting, until=answer.at).values())
    departures = (row.departure for row in facts.decision.later_departures or ())
    people = dict.fromkeys(row.person for row in departures if row.seat or row.person in took_part)
    return tuple(leaver.name for leaver in map(tx.person, people) if leaver is not None)


def _find_correctable(tx: Transaction, facts: DecisionFacts, denied: Iterable[Denial], *, has_leaver: bool) -> str:
    meetings = [denial.meeting for denial in denied]
    meetings += [source.meeting for source in (facts.room, facts.ratification) if source is not None and has_leaver]
    hands = (vote for vote in tx.recorded_votes(facts.decision.id) if vote.by_show_of_hands and vote.disowned)
    if facts.room is not None and any(vote.ballot in facts.live_votes for vote in hands):
        meetings.append(facts.room.meeting)
    sittings = filter(None, map(tx.sitting, dict.fromkeys(meetings)))
    return next((row.meeting for row in sittings if row.began_at and not row.has_approved_minutes), "")


def _could_change(
    tx: Transaction, facts: DecisionFacts, outcome: Outcome, denied: Collection[Denial], objected: Collection[str]
) -> bool:
    """Return whether upholding any of the objections could change the result, or the one that is to be confirmed."""
    entered = facts.as_confirmed
    expected = outcome if entered is facts else outcome_now(tx, entered)
    readings = _list_upheld(tx, entered, denied, objected)
    return any(changes_result(expected, outcome_now(tx, reading)) for reading in readings)


def rests_on_leavers(
    tx: Transaction, facts: DecisionFacts, denied: Collection[Denial] = (), objected: Collection[str] = ()
) -> bool:
    """Return whether the vote could have gone differently without its later departures, given these objections."""
    leavers = facts.decision.list_leavers()
    if any(row.seat == facts.alone for row in leavers):  # They took a chair's action.
        return True
    expected = outcome_now(tx, facts.as_confirmed)
    counts = list_counts_without(tx, facts, leavers)
    readings = (reading for left in counts for reading in _list_upheld(tx, left.as_confirmed, denied, objected))
    return any(changes_result(expected, outcome_now(tx, reading)) for reading in readings)


def _is_answer_undermined_by_leavers(tx: Transaction, facts: DecisionFacts) -> bool:
    answer, decision = facts.ratification, facts.decision
    return answer is not None and bool(decision.list_leavers(answer.meeting)) and is_undermined(tx, decision, answer)


def _list_upheld(
    tx: Transaction, facts: DecisionFacts, denied: Collection[Denial], objected: Collection[str]
) -> Iterator[DecisionFacts]:
    """Yield the facts as they would be for each way of upholding the objections."""
    by_others = {vote.ballot for vote in tx.recorded_votes(facts.decision.id) if vote.recorded_by != vote.person}
    at_motion = [denial for denial in denied if facts.room is not None and denial.meeting == facts.room.meeting]
    return (
        without(reading, upheld, by_others)
        for counted in _list_count_readings(facts, at_motion)
        for proxied in _list_proxy_readings(counted, denied)
        for reading in _list_corrections(proxied, objected)
        for upheld in list_readings(at_motion)
    )


def _was_objected_by(tx: Transaction, facts: DecisionFacts, moment: datetime) -> bool:
    decision, meetings = facts.decision, _list_meetings(facts)
    denied = (denial for meeting in meetings for denial in tx.denials_at(meeting) if denial.decision == decision.id)
    earlier = {(denial.meeting, denial.seat): denial.said for denial in denied if denial.at <= moment}
    times = [vote.objected_at for vote in tx.recorded_votes(decision.id) if vote.disowned]
    times += [row.entered_at for row in decision.later_departures or ()]
    return any(said is not Denies.NOTHING for said in earlier.values()) or any(at and at <= moment for at in times)


def check_withdrawable(tx: Transaction, decision: Decision) -> Finding | None:
    """Return a finding if an objection can't be withdrawn, because a new vote has taken the disputed result's place."""
    dispute = dispute_on(tx, decision)
    if dispute is None or not dispute.is_left_to_new_vote:
        return None
    return not_met(tx.terms_on(decision), "opened-again", "membership", ref=dispute.again)


def _list_count_readings(facts: DecisionFacts, denied: Iterable[Denial]) -> Iterator[DecisionFacts]:
    """Yield the facts as they are and, if someone says that the count is wrong, with every hand for or against."""
    yield facts
    if facts.unnamed is not None and any(denial.claim == Claim.COUNT for denial in denied):
        hands = max(facts.unnamed.total, len(facts.count_voters))
        for count in (UnnamedCount(votes_for=hands), UnnamedCount(votes_against=hands)):
            yield replace(facts, unnamed=replace(count, set_aside=facts.unnamed.set_aside))


def _list_proxy_readings(facts: DecisionFacts, denied: Iterable[Denial]) -> Iterator[DecisionFacts]:
    """Yield the facts as they are, then with the disputed proxy votes on a motion not cast, or cast in each way."""
    yield facts
    meeting = facts.room.meeting if facts.room else ""
    if seats := [denial.seat for denial in denied if denial.of_proxy and denial.meeting == meeting]:
        yield from (facts.with_proxy_votes(dict.fromkeys(seats, choice)) for choice in (None, *Choice))


def _list_corrections(facts: DecisionFacts, objected: Collection[str]) -> Iterator[DecisionFacts]:
    """Yield the ways in which the disputed votes may really have been cast: not at all, or as any other choice.

    A voter whom someone else marked as present may also have been absent. Any mixture of these answers gives a result
    between the extremes, so it is enough to give every objector the same one.
    """
    ballots = tuple(ballot for ballot in facts.ballots if ballot.id not in objected)
    proxy_votes = tuple(vote for vote in facts.proxy_votes if vote.id not in objected)
    silent = replace(facts, ballots=ballots, proxy_votes=proxy_votes)
    yield silent
    for choice in Choice if objected else ():
        yield replace(
            facts,
            ballots=tuple(replace(vote, choice=choice) if vote.id in objected else vote for vote in facts.ballots),
            proxy_votes=tuple(
                replace(vote, choice=choice) if vote.id in objected else vote for vote in facts.proxy_votes
            ),
        )
    room = facts.room
    absent = {ballot.seat for ballot in facts.ballots if ballot.id in objected}.intersection(
        room.vouched if room else ()
    )
    if room is not None and absent:
        there = {seat: person for seat, person in room.there.items() if seat not in absent}
        yield replace(silent, room=replace(room, there=there, sent=room.sent - absent))


def disputed(tx: Transaction, facts: DecisionFacts, rule: str) -> Finding | None:
    """Return a finding if a decision was replaced, or its result depends on disputed votes. Otherwise None.

    `rule` names the part of the terms under which the next step would be taken.
    """
    dispute = dispute_of(tx, facts)
    if dispute is None or dispute.stands:
        return None
    terms, ref = tx.terms_on(facts.decision), facts.decision.ref
    if dispute.overtaken:
        return not_met(terms, "rescinded" if dispute.rescinded else "overtaken", rule, ref=dispute.again)
    if dispute.has_leaver:
        return not_met(terms, "departure-disputed", rule, ref=ref)
    if not dispute.seats:
        return not_met(terms, "count-disputed", rule, ref=ref, count=len(dispute.denials))
    return not_met(terms, "votes-disputed", rule, ref=ref, count=len(dispute.seats))


def waits_for(tx: Transaction, facts: DecisionFacts) -> frozenset[Waiting]:
    """Return what a closed decision still waits for. A disputed decision waits for nothing, as no one can act."""
    outcome = outcome_now(tx, facts)
    return frozenset() if outcome is None or disputed(tx, facts, "membership") else outcome.waiting_for


def matters(tx: Transaction, facts: DecisionFacts, said: Iterable[Denial]) -> bool:
    """Return whether these denials, if true, would change the outcome of a closed decision."""
    return changes_result(outcome_now(tx, facts.as_confirmed), outcome_now(tx, without(facts.as_confirmed, said)))


def changes_result(outcome: Outcome | None, corrected: Outcome | None) -> bool:
    """Return whether a correction changes the result, what it waits for, or whether a casting vote decided it.

    A veto ends a decision however it passed.
    """
    if outcome is None or corrected is None or outcome.result is Result.VETOED:
        return False
    return _summarise(outcome) != _summarise(corrected)


def _summarise(outcome: Outcome) -> tuple[Result, frozenset[Waiting], bool]:
    by_casting_vote = any(finding.code == "casting-vote" and finding.met is not None for finding in outcome.findings)
    return outcome.result, outcome.waiting_for, by_casting_vote


def list_replaced(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the versions that a decision replaced, or would if it were carried, latest first.

    Those that are in force come before any whose result is still to come. An open vote also replaces what was decided
    after it started, such as a chair's action on the same spending.
    """
    if decision.rescinds or decision.state is DecisionState.WITHDRAWN:
        return []
    in_force, waiting = [], []
    for version in sorted(list_versions(tx, decision), key=get_closing_order, reverse=True):
        is_earlier = decision.state is DecisionState.OPEN or get_closing_order(version) < get_closing_order(decision)
        if not is_earlier or version.current_state is not DecisionState.CLOSED:
            continue
        if version.rescinds or not would_end(tx, decision, version):
            continue
        successors = list_successors(tx, version)
        if successors and successors[0].id != decision.id:
            continue
        facts = load_facts(tx, version)
        outcome = outcome_now(tx, facts.as_confirmed)
        if outcome is None or (facts.signature is not None and not facts.signature.signed):
            continue
        if outcome.result is Result.CARRIED:
            in_force.append(version)
        elif outcome.waiting_for and successors:
            waiting.append(version)
    return in_force + waiting


def list_revived_by_refusal(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the decisions that would be in force again if the signatory refused this replacement."""
    revived = []
    for version in list_replaced(tx, decision):
        facts = load_facts(tx, version)
        outcome = outcome_now(tx, facts)
        is_only_replacement = [later.id for later in list_replacements(tx, version)] == [decision.id]
        if outcome is not None and outcome.result is Result.CARRIED and is_only_replacement:
            objected, denied = _find_objections(tx, facts)
            is_objected = _could_change(tx, facts, outcome, denied, objected.keys())
            if not (is_objected or (version.later_departures and rests_on_leavers(tx, facts, denied, objected.keys()))):
                revived.append(version)
    return revived


def mentions_rescinding(text: str) -> bool:
    return _RESCIND.search(text) is not None


def can_rescind(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision is carried, or lacks only its signature, and nothing has finally taken its place.

    A rescission can't be rescinded, because that would revive nothing. One that is disputed or was not ratified can be
    put again.
    """
    if decision.rescinds or decision.state is not DecisionState.CLOSED:
        return False
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts.as_confirmed if is_being_written_up(tx, decision) else facts)
    if outcome is None or not (outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for):
        return False
    return all(
        later.rescinds and (is_disputed(tx, later) or not is_in_force(tx, later))
        for later in list_replacements(tx, decision)
    )


def find_rescindable(tx: Transaction, decision: Decision | None) -> Decision | None:
    """Return what a rescission that follows a decision would rescind: that one, or the one that it failed to end."""
    while decision is not None and not can_rescind(tx, decision):
        decision = tx.decision(decision.again_of) if decision.again_of else None
    return decision


def find_last_attempt(tx: Transaction, original: Decision) -> Decision:
    """Return the decision that a new rescission puts again: the last attempt to rescind `original`, or else that."""
    attempts = (
        version
        for version in reversed(list_versions(tx, original))
        if version.state is DecisionState.CLOSED and (ended := find_rescinded(tx, version)) and ended.id == original.id
    )
    return next(attempts, original)
