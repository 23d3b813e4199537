"""Let the secretary record how the casting vote was used. The person who had it is asked to confirm that."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal, Result
from bot.rules.facts.record import CastingEnd, Choice
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.casting_vote import end_tie, follow_step
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.confirmers import list_authors
from bot.services.record.entries import ENTRY_EVENTS, add_entry_step
from bot.services.record.outcomes import opened_again
from bot.services.record.rules_input import load_facts
from bot.services.record.ties import (
    find_casting_end,
    find_casting_voter,
    is_awaiting_ruling,
    is_tie_in_doubt,
    is_tied_as_recorded,
)
from storage.facts import Act, StepKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.people.presiding import Presider
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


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
    return CastingRecorded(decision=motion.id, result=follow_step(tx, motion, ""))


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
