"""Check and close a vote at a meeting, update its agenda item, and record how a casting vote was used."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from bot.rules.decision.franchise import find_proxies_against
from bot.rules.decision.money import find_money_class
from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Fact, Finding, Refusal, Result
from bot.rules.facts.record import CastingEnd, Choice
from bot.rules.terms.parts import Terms, as_for
from bot.services.agenda.items import AFTER_A_VOTE, find_imposed_state, pass_on_deferral
from bot.services.checks.permissions import check_timing, not_met
from bot.services.decisions.casting_vote import end_tie, read_tie_result
from bot.services.decisions.closing import Closed, close_and_announce
from bot.services.decisions.recorded_attendance import apply_earlier_denials, tell_counted
from bot.services.matters.interests import has_interest
from bot.services.meetings.chairing import check_chair_is_free
from bot.services.participants.confidentiality import check_not_kept_out, is_item_hidden
from bot.services.participants.meeting_facts import ItemQuery, MeetingFacts
from bot.services.participants.meeting_roles import JUST_AFTER, load_meeting, unfit_at
from bot.services.participants.presiding import Presider
from bot.services.results.facts import DecisionFacts
from bot.services.results.outcomes import opened_again
from bot.services.results.roll import MeetingRoll, take_roll
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import has_personal_votes, list_authors
from bot.services.results.ties import (
    find_casting_end,
    find_casting_voter,
    is_awaiting_ruling,
    is_tie_in_doubt,
    is_tied_as_recorded,
)
from bot.services.results.voters import list_outstanding_votes
from bot.services.shared_writes.confirmations import ENTRY_EVENTS, add_entry_step, hold_if_unchecked
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.votes.show_of_hands import check_count_stands, map_count_voters
from storage.facts import Act, AgendaItem, Decision, DecisionState, ItemState, MoneyWord, StepKind
from storage.queries.inbox import service_result
from storage.transaction import Transaction

PAUSE = timedelta(minutes=2)
"""How long someone who withdrew a spending flag must wait to close the vote, so that others can raise it again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Unheard:
    """The questions that the chair must ask before closing a vote.

    `money` is the ID of a spending flag's withdrawal.
    """

    findings: tuple[Finding, ...]
    terms: Terms
    money: str = ""
    deputies: Mapping[str, str] = field(default_factory=dict)
    """The name of each deputy who is present, by the seat in which they vote."""


def check_consensus(roll: MeetingRoll, decision_class: str = "") -> Finding | None:
    """Return a finding if a proxy prevents a consensus. With secret ballots any vote does, so that none is revealed."""
    terms = roll.meeting.terms
    if (as_for(terms, decision_class) if decision_class else terms).ballots.shown == "never":
        return Finding(code="proxy-needs-vote", met=False, reading="state") if roll.instructed_seats else None
    seats = find_proxies_against(terms, roll.to_record())
    return not_met(terms, "proxy-against", "proxies", seats=seats) if seats else None


def check_may_close(tx: Transaction, meeting: MeetingFacts, decision: Decision, person: str) -> Finding | None:
    """Return why a person can't close a vote, or None. The secretary records that the person in the chair closed it."""
    finding = unfit_at(tx, "vote-closing", meeting, person) or check_not_kept_out(tx, decision, person)
    if finding is not None or person == meeting.presider:
        return finding
    # No one confirms members' own votes, so someone with an interest must not choose when they stop.
    is_unchecked = has_interest(tx, decision.matter, person) and has_personal_votes(tx, decision)
    return not_met(meeting.terms, "chair-must-close", "meeting") if meeting.presider is None or is_unchecked else None


def tell_earlier_voters(tx: Transaction, house: MeetingFacts, decision: Decision) -> None:
    """Send the result to people who voted on an earlier motion under the same item and are no longer present."""
    tabled = tx.tabled(decision.id)
    motions = [
        motion.decision
        for motion in tx.tabled_at(house.meeting.id)
        if tabled is not None and motion.item == tabled.item
    ]
    voters = {ballot.cast_by for motion in motions if motion != decision.id for ballot in tx.ballots(motion)}
    voters.update(*(map_count_voters(tx, motion).values() for motion in motions if motion != decision.id))
    for person in sorted(voters.difference(house.there.values(), {tx.act.person})):
        notify(tx, "result-notice", decision, person, decision.id)


def check_outstanding_votes(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> tuple[Finding, ...]:
    """Return a finding for those present who have not voted, and one for the free proxies that have not been cast."""
    terms = tx.terms_on(decision)
    outstanding = list_outstanding_votes(terms, load_facts(tx, decision))
    findings = []
    if present := tuple(seat for seat in outstanding if seat in meeting.there):
        findings.append(not_met(terms, "not-all-voted", "meeting", seats=present))
    if by_proxy := tuple(seat for seat in outstanding if seat not in meeting.there):
        findings.append(not_met(terms, "proxy-not-cast", "meeting", seats=by_proxy))
    return tuple(findings)


def not_heard(tx: Transaction, house: MeetingFacts, decision: Decision, *, asked: bool, money: str) -> Finding | None:
    """Return why the vote cannot close yet, or else log what the chair asked and return None.

    `asked` means that those who have not voted were asked to. `money` is the ID of the withdrawn spending flag that the
    meeting was asked about.
    """
    outstanding = next(iter(check_outstanding_votes(tx, house, decision)), None)
    finding = just_taken_back(tx, decision) or (None if asked else outstanding) or money_taken_back(tx, decision, money)
    if finding is not None:
        return finding
    if outstanding is not None:
        seats = list_outstanding_votes(tx.terms_on(decision), load_facts(tx, decision))
        tx.log(house.body.id, "slack:vote:asked", {"seats": seats}, decision=decision.id)
    if (withdrawal := _find_withdrawal(tx, decision)) is not None:
        tx.log(house.body.id, "slack:money:asked", {"word": withdrawal.id}, decision=decision.id)
    return None


def money_taken_back(tx: Transaction, decision: Decision, known: str = "") -> Finding | None:
    """Return a finding if the spending flag was withdrawn and the meeting must be asked about it before closing.

    While one member's flag was raised, no one else could raise one. `known` is the ID of the withdrawal that everyone
    present has already been asked about.
    """
    withdrawal = _find_withdrawal(tx, decision)
    if withdrawal is None or withdrawal.id == known:
        return None
    terms = tx.terms_on(decision)
    kind = find_money_class(terms, decision.decision_class, decision.channel)
    planned = terms.decision_class(decision.decision_class).ratification_only
    clause, facts = kind.clause if kind else "", dict[str, Fact](by=withdrawal.person, planned=planned)
    return Finding(code="money-taken-back", clause=clause, met=False, facts=facts, reading="state")


def just_taken_back(tx: Transaction, decision: Decision) -> Finding | None:
    """Return a finding if the acting user withdrew the spending flag too recently to close the vote themselves."""
    withdrawal = _find_withdrawal(tx, decision)
    if withdrawal is None or withdrawal.person != tx.act.person or not timedelta() <= tx.now() - withdrawal.at < PAUSE:
        return None
    facts = {"minutes": PAUSE // timedelta(minutes=1)}
    return Finding(code="money-just-taken-back", met=False, facts=facts, reading="state")


def _find_withdrawal(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return the latest statement about a decision's spending, if it withdraws the claim that it commits money."""
    statements = tx.money_words(decision.id) if decision.money_class else ()
    return statements[-1] if statements and not statements[-1].commits else None


def still_to_ask(tx: Transaction, query: ItemQuery) -> Unheard | None:
    """Return what the chair must ask before closing a vote. Read-only.

    Return None if there is nothing to ask, or if the reader cannot close the vote.
    """
    tabled, decision = tx.tabled(query.about), tx.decision(query.about)
    meeting = load_meeting(tx, tabled.meeting, lock=False) if tabled else None
    if meeting is None or decision is None or decision.state is not DecisionState.OPEN:
        return None
    if check_may_close(tx, meeting, decision, query.act.person) or just_taken_back(tx, decision):
        return None
    if tabled is not None and take_roll(tx, meeting, tx.item(tabled.item)).needs_hand_over:
        return None
    findings = tuple(filter(None, (*check_outstanding_votes(tx, meeting, decision), money_taken_back(tx, decision))))
    if not findings:
        return None
    withdrawal = _find_withdrawal(tx, decision)
    acting = {seat: person for seat, person in meeting.there.items() if person != meeting.holders.get(seat)}
    people = tx.people(list(acting.values()))
    deputies = {seat: people[person].name for seat, person in acting.items() if person in people}
    return Unheard(
        findings=findings, terms=tx.terms_on(decision), money=withdrawal.id if withdrawal else "", deputies=deputies
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseVote:
    """Command to close a vote. `asked` means that those present who have not voted were asked to.

    `money` is the ID of a spending flag's withdrawal, if those present were asked and no one raised the flag again.
    """

    act: Act
    decision: str
    asked: bool = False
    money: str = ""


def close_vote(tx: Transaction, command: CloseVote) -> Closed | Refusal:
    """Close a vote at a meeting and announce its result."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    item = tx.item(tabled.item) if tabled else None
    if meeting is None or decision is None or item is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    finding = check_may_close(tx, meeting, decision, command.act.person) or check_timing("ballot", decision, now)
    finding = finding or check_chair_is_free(take_roll(tx, meeting, item))
    finding = finding or check_count_stands(tx, decision)
    finding = finding or not_heard(tx, meeting, decision, asked=command.asked, money=command.money)
    if finding is not None:
        return refuse_at(tx, "vote-closing", finding, meeting)
    return close_now(tx, meeting, decision, item, now)


def close_now(tx: Transaction, house: MeetingFacts, decision: Decision, item: AgendaItem, now: datetime) -> Closed:
    """Close the vote and update its agenda item. It closes after the last ballot and the last attendance change."""
    cast = [ballot.cast_at + JUST_AFTER for ballot in tx.ballots(decision.id)]
    closes_at = max([now, *cast, *tx.last_noted(house.meeting.id)])
    hold_if_unchecked(tx, house, decision, closes_at)
    closed = close_and_announce(tx, decision, now, early=closes_at)
    tell_earlier_voters(tx, house, decision)
    if item.motion_covers:
        tx.update_item(item.id, motion_covers="")
    state = AFTER_A_VOTE.get(closed.result)
    if (ended := tx.decision(decision.id)) and ended.outcome and is_referred_to_parent(ended.outcome):
        state = ItemState.DONE  # it goes to the parent committee, not to the next meeting
    if state is not None:
        tx.update_item(item.id, state=find_imposed_state(tx, item) or state, settled_at=now)
        pass_on_deferral(tx, item)
    data = {"meeting": house.meeting.id, "item": item.id, "result": closed.result.value}
    tx.log(house.body.id, "slack:vote:closed", data, decision=decision.id)
    apply_earlier_denials(tx, decision.id, house.meeting.id)
    tell_counted(tx, decision.id)
    return closed


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCastingVote:
    """`choice` is None if the casting vote was not used."""

    act: Act
    decision: str
    choice: Choice | None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CastingRecorded:
    decision: str
    result: Result


def record_casting_vote(tx: Transaction, command: RecordCastingVote) -> CastingRecorded | Refusal:
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    motion = tx.lock_decision(command.decision, exclusive=True)
    if meeting is None or motion is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, motion)
    voter = find_voter_to_record(tx, meeting, facts, command.act.person)
    if isinstance(voter, Finding):
        return refuse_at(tx, "casting", voter, meeting)
    if command.choice is Choice.FOR and is_tie_in_doubt(tx, facts):
        return refuse_at(tx, "casting", not_met(meeting.terms, "tie-in-doubt", "conflicts"), meeting)
    if command.choice not in (Choice.FOR, Choice.AGAINST):
        return CastingRecorded(decision=motion.id, result=end_tie(tx, facts, CastingEnd.LAPSED, tx.now()))
    add_entry_step(tx, motion, StepKind.CASTING_RECORDED, seat=voter.seat, choice=command.choice)
    data = {"seat": voter.seat, "choice": command.choice}
    tx.log(motion.body, ENTRY_EVENTS[StepKind.CASTING_RECORDED], data, decision=motion.id)
    return CastingRecorded(decision=motion.id, result=read_tie_result(tx, motion))


def find_voter_to_record(
    tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, person: str
) -> Presider | Finding:
    """Return whose casting vote a person may record, or why they can't.

    It is recorded only once. A deputy gives it themselves, because their cover may end before they could confirm it.
    So does someone whose record of the votes is to be confirmed, because they can't confirm both.
    """
    motion, room = facts.decision, facts.room
    if (finding := unfit_at(tx, "vote-closing", meeting, person)) is not None:
        return finding
    is_open = is_tied_as_recorded(tx, facts) and not opened_again(tx, motion)
    voter = find_casting_voter(tx, facts) if is_open and find_casting_end(tx, facts, tx.now()) is None else None
    was_recorded = any(step.kind is StepKind.CASTING_RECORDED for step in facts.steps)
    if voter is None or room is None or was_recorded or is_item_hidden(tx, room.item, person):
        return not_met(meeting.terms, "casting-not-recordable", "tie")
    is_recordable = voter.person not in (person, *list_authors(facts)) and voter.seat not in room.sent
    if not is_recordable or is_awaiting_ruling(tx, facts, voter):
        return not_met(meeting.terms, "casting-not-recordable", "tie")
    return voter
