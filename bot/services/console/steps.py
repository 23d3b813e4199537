"""Work out a meeting's next step from stored facts. It is the same for everyone who runs the meeting."""

import hashlib
from collections.abc import Collection
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.terms.offices import find_office_seat, map_offices
from bot.rules.terms.parts import Terms, as_for
from bot.services.agenda.declarations import undeclared
from bot.services.agenda.items import is_welcome
from bot.services.agenda.order import find_elected_office
from bot.services.agenda.summons import check_business_notified
from bot.services.alternates.at_meetings import return_seats
from bot.services.briefs.items import PutBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.decisions.casting_vote import awaits_chair
from bot.services.meetings.chairing import list_earlier_item_chairs
from bot.services.meetings.motions import AGREED, VOTE
from bot.services.meetings.quorum import inquorate, inquorate_there
from bot.services.meetings.ratification import is_awaiting_ratification
from bot.services.meetings.running import find_next_item, finish_untouched
from bot.services.meetings.write_up_attendance import EarlierList, offer_lists
from bot.services.participants.meeting_facts import MeetingFacts, map_opening_officers
from bot.services.participants.meeting_roles import load_meeting, open_at, unsettled
from bot.services.participants.presiding import asked_to_rule, presider, presiding_over, rank_chairs
from bot.services.participants.recusals import list_unanswered, list_unanswered_at
from bot.services.participants.seats import list_elected
from bot.services.results.disputes import disputed
from bot.services.results.outcomes import ended, list_motions, opened_again
from bot.services.results.ratification_votes import too_few
from bot.services.results.referrals import check_item_not_in_dispute
from bot.services.results.roll import asked_at, take_roll
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import find_casting_voter, list_unruled_interests, needs_casting_vote
from bot.services.results.voters import list_outstanding_votes
from bot.services.shared_writes.sittings import change
from bot.services.votes.show_of_hands import allows_show_of_hands
from storage.facts import (
    AgendaItem,
    Conflict,
    Decision,
    DecisionState,
    ItemConflict,
    ItemKind,
    ItemState,
    SittingState,
    StandingItem,
)
from storage.transaction import Transaction

HANDS = "hands"


class Stage(StrEnum):
    START = "start"
    CHAIR = "chair"
    """Someone has to take the chair: no one is in it, or that person is ruled out of the item."""
    LIST = "list"
    """People came or went, and a write-up is out of turn, so it asks who was there for the item."""
    DECLARATIONS = "declarations"
    MINUTES = "minutes"
    RATIFICATION = "ratification"
    RULING = "ruling"
    DISCUSSION = "discussion"
    NOTING = "noting"
    """An item under which no motion can be put."""
    MOTION = "motion"
    HANDS = "hands"
    VOTE = "vote"
    TIE = "tie"
    CONFIRMATION = "confirmation"
    RESULT = "result"
    NOT_QUORATE = "not-quorate"
    END = "end"
    OVER = "over"


STOPS_MOTION = frozenset({Stage.CHAIR, Stage.NOT_QUORATE})
"""The stages that replace a motion's form if a link to other business rules out the chair, or too many members."""
_COUNTS_THOSE_PRESENT = frozenset({Stage.DECLARATIONS, Stage.RATIFICATION, Stage.MOTION, Stage.VOTE})
"""The stages whose key depends on attendance. A show of hands is left out, as it checks its own list of voters."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingStep:
    stage: Stage
    item: str = ""
    decision: str = ""
    conflict: Conflict | ItemConflict | None = None
    actor: str = ""
    """The person who takes this step. Empty if anyone who runs the meeting can. A secretary may close a vote too."""
    chairs: tuple[str, ...] = ()
    """The seats that can take the chair."""
    lists: tuple[EarlierList, ...] = ()
    """The lists of people who may have been there for the item."""
    is_earlier_item: bool = False
    """The chair has changed hands since a write-up skipped the item, so it asks who chaired it."""
    key: str = ""
    """Identifies the step and the facts that it rests on. A screen with another key is out of date."""


def find_step(tx: Transaction, meeting: MeetingFacts) -> MeetingStep:
    """Return the meeting's next step, with a key that changes whenever the facts behind that step change."""
    item = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    step = _choose_step(tx, meeting, item)
    facts = (
        meeting.meeting.id,
        step.stage.value,
        step.item,
        "" if step.stage is Stage.MOTION else step.decision,  # Its own form can join the item to referred business.
        f"{step.conflict.id}{step.conflict.in_error or ''}" if step.conflict else "",
        len(tx.tabled_at(meeting.meeting.id)),
        (item.motion_text, item.motion_cost) if item and step.stage is Stage.MOTION else None,
        sorted(meeting.there.items()) if step.stage in _COUNTS_THOSE_PRESENT else None,
        *(earlier.key for earlier in step.lists),
    )
    return replace(step, key=hashlib.sha256(repr(facts).encode()).hexdigest()[:16])


def _choose_step(tx: Transaction, meeting: MeetingFacts, item: AgendaItem | None) -> MeetingStep:
    if meeting.sitting.state is not SittingState.SITTING:
        return MeetingStep(stage=Stage.START if meeting.sitting.state is SittingState.CALLED else Stage.OVER)
    if (vote := next(iter(open_at(tx, meeting.meeting.id)), None)) is not None:
        tabled = tx.tabled(vote.id)
        item = tx.item(tabled.item) if tabled else item
    if item is None:
        return MeetingStep(stage=Stage.END)
    if vote is not None:
        step = _find_vote_step(tx, meeting, item, vote)
    elif item.progress not in (Stage.DISCUSSION, Stage.MOTION) and (motion := _find_last_motion(tx, item)) is not None:
        step = _find_result_step(tx, motion)
        step = (_find_item_ruling(tx, meeting, item) or step) if step.stage is Stage.TIE else step
    else:
        step = _find_item_step(tx, meeting, item)
    return replace(step, item=item.id)


def _find_last_motion(tx: Transaction, item: AgendaItem) -> Decision | None:
    """Return the item's latest motion, unless it was withdrawn."""
    motions = list_motions(tx, item)
    return motions[-1] if motions and motions[-1].state is DecisionState.CLOSED else None


def _find_vote_step(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, vote: Decision) -> MeetingStep:
    if item.progress == Stage.HANDS and list_outstanding_votes(tx.terms_on(vote), load_facts(tx, vote)):
        step = MeetingStep(stage=Stage.HANDS)
    else:
        step = MeetingStep(stage=Stage.VOTE, actor=meeting.presider or "")
    step = _find_motion_ruling(tx, vote, meeting) or _find_chair_step(tx, meeting, item) or step
    return replace(step, decision=vote.id)


def _find_motion_ruling(tx: Transaction, motion: Decision, meeting: MeetingFacts | None = None) -> MeetingStep | None:
    """Return the first ruling that is awaited on a motion. With `meeting`, skip those that no one present can give."""
    for conflict in list_unanswered(tx, motion.id):
        if conflict.ruling is not None and motion.closed_at is not None:
            continue
        ruler = presiding_over(tx, motion, tx.terms_on(motion), conflict).person
        if ruler and (meeting is None or _is_present(tx, meeting, ruler)):
            return MeetingStep(stage=Stage.RULING, decision=motion.id, conflict=conflict, actor=ruler)
    return None


def _is_present(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person is at the meeting. Someone with no seat, such as the secretary, is assumed to be."""
    return person in meeting.there.values() or person not in tx.holders(meeting.body.id).values()


def _find_result_step(tx: Transaction, motion: Decision) -> MeetingStep:
    facts, terms, outcome = load_facts(tx, motion), tx.terms_on(motion), ended(tx, motion)
    awaits_ruling = outcome is not None and Waiting.RULING in outcome.waiting_for
    if awaits_ruling and (ruling := _find_motion_ruling(tx, motion)) is not None:
        return ruling
    if needs_casting_vote(tx, motion, outcome):
        if not opened_again(tx, motion) and (voter := find_casting_voter(tx, facts)) is not None:
            for conflict in list_unruled_interests(facts, voter):
                if ruler := presiding_over(tx, motion, terms, conflict).person:
                    return MeetingStep(stage=Stage.RULING, decision=motion.id, conflict=conflict, actor=ruler)
            return MeetingStep(stage=Stage.TIE, decision=motion.id, actor=voter.person)
    elif awaits_chair(tx, motion, terms, motion.outcome):
        chair = presider(tx, motion, terms)
        if chair is not None and disputed(tx, facts, "confirmation") is None:
            return MeetingStep(stage=Stage.CONFIRMATION, decision=motion.id, actor=chair.person)
    return MeetingStep(stage=Stage.RESULT, decision=motion.id)


def _find_item_step(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> MeetingStep:
    if item.kind is ItemKind.DECLARATIONS:
        return MeetingStep(stage=Stage.DECLARATIONS)
    if lists := offer_lists(tx, meeting, item):
        return MeetingStep(stage=Stage.LIST, lists=lists)
    stage = _find_business(tx, meeting, item)
    if stage is Stage.NOTING:
        to_confirm = item.decision if item.standing == StandingItem.CONFIRMATION else ""
        return _find_item_ruling(tx, meeting, item) or MeetingStep(stage=stage, decision=to_confirm)
    if (step := _find_item_ruling(tx, meeting, item) or _find_chair_step(tx, meeting, item)) is not None:
        return step
    if not _is_quorate(tx, meeting, item):
        return MeetingStep(stage=Stage.NOT_QUORATE, decision=item.decision)
    if stage in (Stage.MOTION, Stage.RATIFICATION) and undeclared(tx, meeting):
        return MeetingStep(stage=Stage.DECLARATIONS)
    return MeetingStep(stage=stage, decision=item.decision)


def _find_business(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> Stage:
    """Return the step that decides an item, or NOTING if there is nothing that the meeting can decide."""
    if item.state is not ItemState.ACCEPTED:
        return Stage.NOTING
    if item.kind is ItemKind.MINUTES:
        earlier = tx.sitting(item.decision)
        return Stage.MINUTES if earlier and earlier.awaits_approval else Stage.NOTING
    if item.kind is ItemKind.RATIFICATION:
        decision = tx.decision(item.decision)
        return (
            Stage.RATIFICATION if decision and is_awaiting_ratification(tx, load_facts(tx, decision)) else Stage.NOTING
        )
    if item.kind is not ItemKind.MATTER:
        return Stage.NOTING
    if check_business_notified(tx, meeting, item) or check_item_not_in_dispute(tx, item):
        return Stage.NOTING
    return Stage.MOTION if item.progress == Stage.MOTION else Stage.DISCUSSION


def _find_item_ruling(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> MeetingStep | None:
    for conflict in list_unanswered_at(tx, meeting.meeting.id, item.id) if item.state is ItemState.ACCEPTED else ():
        ruler = asked_to_rule(tx, meeting, conflict)
        if ruler and _is_present(tx, meeting, ruler):
            return MeetingStep(stage=Stage.RULING, conflict=conflict, actor=ruler)
    return None


def _find_chair_step(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> MeetingStep | None:
    roll = take_roll(tx, meeting, item)
    if earlier := list_earlier_item_chairs(tx, roll, item):
        return MeetingStep(stage=Stage.CHAIR, chairs=earlier, is_earlier_item=True)
    if meeting.presider is not None and not roll.needs_hand_over:
        return None
    seats = roll.possible_chairs if meeting.sitting.presiding in roll.ruled_out else list_chairs(meeting)
    return MeetingStep(stage=Stage.CHAIR, chairs=tuple(seats)) if seats else None


def list_chairs(meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the seats that are present and can take the chair, with the office holders first."""
    ranked = (seat for seat, _ in rank_chairs(meeting, meeting.there.items()))
    seats = dict.fromkeys((*ranked, *(seat.id for seat in meeting.terms.seats)))
    able = (seat for seat in seats if seat in meeting.officers.values() or may_take_chair(meeting.terms, seat))
    return tuple(seat for seat in able if seat in meeting.there)


def _is_quorate(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> bool:
    """Return whether the meeting is quorate for the item, by the same test as the service that would decide it.

    For a motion, a quorum for any one type of decision is enough.
    """
    if item.kind is ItemKind.MINUTES:
        return inquorate_there(meeting) is None
    if item.kind is ItemKind.RATIFICATION and (decision := tx.decision(item.decision)) is not None:
        facts = load_facts(tx, decision)
        return too_few(tx, facts, asked_at(tx, facts, meeting.meeting, with_nominee=True)) is None
    return any(inquorate(tx, meeting, item, name) is None for name in meeting.terms.classes)


def find_current_item(tx: Transaction, meeting: MeetingFacts) -> AgendaItem | None:
    """Return the item that the next step may finish. Starting the meeting finishes a welcome that comes first."""
    if meeting.sitting.state is SittingState.CALLED:
        return next(filter(is_welcome, unsettled(tx.items(meeting.meeting.id))[:1]), None)
    return tx.item(meeting.sitting.item) if meeting.sitting.item else None


def finish_with_heading(tx: Transaction, heading_id: str, parts: Collection[str]) -> None:
    """If the heading is now finished, finish these parts and move on past them."""
    heading = tx.item(heading_id)
    meeting = load_meeting(tx, heading.meeting) if heading else None
    if heading is None or meeting is None or heading.state is not ItemState.DONE:
        return
    finish_untouched(tx, meeting, parts)
    if meeting.sitting.item in parts:
        following = find_next_item(tx, heading)
        return_seats(tx, change(tx, meeting, item=following), following)


@dataclass(frozen=True, slots=True, kw_only=True)
class Incoming:
    """Someone who is to be Chair or Vice-Chair, but is not yet listed as such."""

    office: str
    person: str
    acts: bool
    """They act in the office at this meeting, because an earlier one elected them and they are a member."""
    is_agreed: bool


def list_incoming(tx: Transaction, meeting: MeetingFacts) -> tuple[Incoming, ...]:
    """List the changes of office that are outstanding when a meeting is about to start."""
    terms, elected = meeting.terms, list_elected(tx, meeting.terms, meeting.meeting)
    opening = map_opening_officers(terms, meeting.holders, elected)
    changes = {
        find_office_seat(terms, request.place): (request.person, False)
        for request in tx.handovers(meeting.body.id)
        if not (request.leaves or request.decision)
    }
    changes |= {election.office: (election.person, election.is_agreed) for election in elected}
    incoming = []
    for office, seat in map_offices(terms).items():
        person, is_agreed = changes.get(seat, ("", False))
        if person and person != meeting.holders.get(seat):
            acts = opening.get(seat) == person
            incoming.append(Incoming(office=office, person=person, acts=acts, is_agreed=is_agreed))
    return tuple(incoming)


def may_carry(outcome: Outcome | None) -> bool:
    return outcome is not None and (outcome.result is Result.CARRIED or Waiting.CONFIRMATION in outcome.waiting_for)


def list_unrecorded_elections(brief: MeetingBrief) -> list[tuple[str, AgendaItem, PutBrief]]:
    """Return (office, item, motion) for each motion that seems to have elected an officer, and has no appointment."""
    recorded = {election.office for election in brief.elected if not election.is_earlier}
    motions = ((entry.item, put) for entry in brief.items if not entry.is_withheld for put in entry.put)
    found = ((find_elected_office(brief.terms, put.decision.text, item.title), item, put) for item, put in motions)
    return [
        (office, item, put)
        for office, item, put in found
        if office and office not in recorded and may_carry(put.outcome)
    ]


def find_unrecorded_election(brief: MeetingBrief, tie: Decision, voter: str) -> Decision | None:
    """Return a motion with no appointment that seems to have elected whoever should have this tie's casting vote."""
    is_chair = voter == brief.holders.get(next(iter(brief.officers), ""))
    place = next((entry.item.place for entry in brief.items for put in entry.put if put.decision.id == tie.id), 0)
    for office, item, put in list_unrecorded_elections(brief):
        is_earlier = put.decision.opened_at < tie.opened_at
        if brief.is_recorded_afterwards and item.place != place:
            is_earlier = item.place < place
        matters = office == brief.terms.chair or not is_chair
        if matters and is_earlier:
            return put.decision
    return None


def list_ways(terms: Terms, *, has_dispersed: bool) -> list[str]:
    """List the ways that at least one type of decision allows."""
    by_class = [as_for(terms, name) for name in terms.classes]
    can_count = [allows_show_of_hands(rules) for rules in by_class]
    ways = {
        AGREED: any(can_count) or any(rules.consensus is not None for rules in by_class),
        HANDS: any(can_count),
        # Without a show of hands, this is the only way to open a vote so that each member's can be recorded.
        VOTE: not has_dispersed or not all(can_count),
    }
    return [way for way, is_allowed in ways.items() if is_allowed]
