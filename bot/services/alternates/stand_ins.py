"""Let the Chair name a member to chair one meeting, or to meet the quorum's condition on one vote.

That member keeps their own seat.
"""

from collections.abc import Collection
from dataclasses import dataclass

from bot.rules.decision.money import allows_stand_in, lacks_chair
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import check_permission, check_timing, not_met
from bot.services.participants.body_roles import may_sit
from bot.services.participants.decision_roles import offices, seat_held
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import after_votes, load_meeting, unfit_at
from bot.services.participants.presiding import find_absentees
from bot.services.participants.seats import seated_under
from bot.services.results.facts import STAND_IN_CHANGED, DecisionFacts
from bot.services.results.rules_input import build_record, load_facts
from bot.services.shared_writes.meeting_messages import retell_at
from bot.services.shared_writes.messages import notify, retire_request
from bot.services.shared_writes.refusals import refuse, refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import Act, Decision, SittingState
from storage.facts.around_meetings import Chairing
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NameStandIn:
    """`person` must be a member of the body."""

    act: Act
    meeting: str
    person: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class StandInNamed:
    meeting: str
    seat: str
    person: str


def name_stand_in(tx: Transaction, command: NameStandIn) -> StandInNamed | Refusal:
    """Name a member to chair one meeting, replacing anyone who was named before."""
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    seat = next(iter(meeting.seats_of(command.person)), "")
    finding = unfit_at(tx, "standing-in", meeting, command.act.person) or _check_stand_in(
        tx, meeting, seat, command.person
    )
    if finding is not None:
        return refuse_at(tx, "standing-in", finding, meeting)

    before = meeting.stand_in
    tx.add(
        Chairing(
            team=meeting.meeting.team,
            id=tx.new_id(),
            meeting=meeting.meeting.id,
            seat=seat,
            said_by=command.act.person,
            at=after_votes(tx, meeting.meeting.id, tx.now()),
        )
    )
    if meeting.sitting.state is SittingState.CALLED or seat in meeting.there:
        meeting = change(tx, meeting, presiding=seat)
    tx.log(meeting.body.id, "slack:meeting:stand-in-named", {"meeting": meeting.meeting.id, "of_seat": seat})

    if seat != before:
        retire_request(tx, "stand-in-named", meeting.meeting.id, command.person)
    for affected in dict.fromkeys((before, seat)):
        if (person := meeting.holders.get(affected)) is not None:
            retell_at(tx, "stand-in-named", meeting, person, seat=affected)
    return StandInNamed(meeting=meeting.meeting.id, seat=seat, person=command.person)


def _check_stand_in(tx: Transaction, meeting: MeetingFacts, seat: str, person: str) -> Finding | None:
    """Return why this person cannot take the chair at this meeting, or None."""
    if meeting.terms.stand_in is None:
        return not_met(meeting.terms, "no-stand-in", "membership")
    if not seat or seat == meeting.terms.chair:
        return not_met(meeting.terms, "stand-in-is-a-member", "stand-in", person=person)
    away = person in find_absentees(tx, meeting)
    return not_met(meeting.terms, "stand-in-is-away", "stand-in", person=person) if away else None


# Let the Chair name a member to meet the quorum's condition on one vote between meetings.
# That member keeps their one vote, and gains none of the Chair's powers.


@dataclass(frozen=True, slots=True, kw_only=True)
class NameVoteStandIn:
    act: Act
    decision: str
    person: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class VoteStandInNamed:
    decision: str
    person: str


@dataclass(frozen=True, slots=True, kw_only=True)
class StandIn:
    """Who stands in for the Chair on an open vote whose terms allow it."""

    is_needed: bool
    """Neither the Chair nor the Chair's deputy has taken part."""
    person: str = ""
    """Empty if no one is named, or that member is barred."""
    has_responded: bool = False
    candidates: tuple[str, ...] = ()
    """The members whom the reader can name now."""


def name_vote_stand_in(tx: Transaction, command: NameVoteStandIn) -> VoteStandInNamed | Refusal:
    """Name a member and tell them. This replaces anyone who has yet to respond, or is barred."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts, terms, person = load_facts(tx, decision), tx.terms_on(decision), command.person
    if (finding := check_may_name(tx, facts, command.act.person)) is not None:
        return refuse(tx, "vote-stand-in", finding, decision)
    seat = seat_held(tx, decision, terms, person)
    if isinstance(seat, Finding) or _map_candidates(tx, facts, command.act.person).get(seat) != person:
        return refuse(tx, "vote-stand-in", not_met(terms, "stand-in-not-free", "stand-in", person=person), decision)
    if (person, seat) != (facts.stand_in, decision.stand_in_seat):
        _store_stand_in(tx, decision, person, seat)
        notify(tx, "vote-stand-in", decision, person, tx.new_id())
    return VoteStandInNamed(decision=decision.id, person=person)


def check_may_name(tx: Transaction, facts: DecisionFacts, person: str) -> Finding | None:
    """Return why this person can't name a stand-in now, or None. A ruling on the Chair is no obstacle."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    roles = offices(tx, decision, terms, person)
    if (finding := check_permission("vote-stand-in", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    stand_in = describe_stand_in(terms, facts)
    if stand_in is None:
        return not_met(terms, "no-vote-stand-in", "stand-in")
    if not stand_in.is_needed:
        return Finding(code="stand-in-not-needed", met=False, reading="state")
    if stand_in.has_responded:
        return Finding(code="stand-in-has-responded", met=False, facts={"person": stand_in.person}, reading="state")
    return None


def describe_stand_in(terms: Terms, facts: DecisionFacts) -> StandIn | None:
    """Return who stands in on an open vote, or None if the terms provide for no stand-in on it."""
    if not _may_apply(terms, facts.decision) or not allows_stand_in(terms, record := build_record(facts)):
        return None
    person, is_needed = facts.stand_in, lacks_chair(terms, record)
    if person is None or person in facts.ruled.people or facts.decision.stand_in_seat in facts.recused:
        return StandIn(is_needed=is_needed)
    return StandIn(is_needed=is_needed, person=person, has_responded=facts.stand_in_seat in facts.responded)


def _may_apply(terms: Terms, decision: Decision) -> bool:
    """Rule out most decisions before their facts are loaded or converted."""
    return terms.stand_in is not None and decision.channel is Channel.REMOTE


def list_candidates(tx: Transaction, facts: DecisionFacts, person: str) -> tuple[str, ...]:
    """Return the members whom this person can name now."""
    if check_may_name(tx, facts, person) is not None:
        return ()
    return tuple(dict.fromkeys(_map_candidates(tx, facts, person).values()))


def _map_candidates(tx: Transaction, facts: DecisionFacts, chair: str) -> dict[str, str]:
    """Return, by seat, the other members who have voted themselves or are free to."""
    seats = tx.terms_on(facts.decision).voters - facts.recused - facts.lapses.voteless.keys()
    excluded, responders = {chair, *facts.ruled.people, *facts.unruled.people}, facts.responders
    members = {seat: person for seat, person in facts.holders.items() if person and seat in seats}
    profiles = tx.people(members.values())
    return {
        seat: person
        for seat, person in members.items()
        if person not in excluded and responders.get(seat, person) == person and may_sit(profiles.get(person))
    }


def ask_for_stand_in(tx: Transaction, decision: Decision) -> None:
    """Ask the Chair to name a member, if a ruling bars the Chair or the member who was named."""
    terms = tx.terms_on(decision)
    if not _may_apply(terms, decision):
        return
    facts = load_facts(tx, decision)
    if (facts.stand_in or _find_chair(tx, decision)) in facts.ruled.people:
        _ask_chair(tx, facts)


def end_leavers_stand_in(tx: Transaction, decision: Decision, seats: Collection[str]) -> None:
    """End a naming when its member or the Chair leaves one of these seats. A response that was given stands."""
    if decision.stand_in is None or check_timing("vote-stand-in", decision, tx.now()) is not None:
        return
    facts, is_chair = load_facts(tx, decision), tx.terms_on(decision).chair in seats
    if facts.stand_in_seat in facts.responded or not (is_chair or decision.stand_in_seat in seats):
        return
    _store_stand_in(tx, decision, None, None)
    if not is_chair:
        _ask_chair(tx, facts)


def _find_chair(tx: Transaction, decision: Decision) -> str | None:
    terms = tx.terms_on(decision)
    return seated_under(tx, decision.body, terms).get(terms.chair or "")


def _ask_chair(tx: Transaction, facts: DecisionFacts) -> None:
    """Ask once at first, and once more for each member who can no longer stand in."""
    decision, former = facts.decision, facts.stand_in or ""
    if (chair := _find_chair(tx, decision)) and list_candidates(tx, facts, chair):
        notify(tx, "stand-in-request", decision, chair, f"{decision.id}:{former}", data={"former": former})


def _store_stand_in(tx: Transaction, decision: Decision, person: str | None, seat: str | None) -> None:
    tx.update_decision(decision.id, stand_in=person, stand_in_seat=seat)
    tx.log(decision.body, STAND_IN_CHANGED, {"person": person, "of_seat": seat}, decision=decision.id)
