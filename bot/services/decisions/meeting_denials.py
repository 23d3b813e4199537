"""Apply a member's denial to the rest of a meeting's business.

Denials are stored for each decision. Two of them say more than that: "I was absent" covers the whole meeting, and "I
stayed and disagreed" covers everything that was decided after the member was recorded as leaving. They are copied to
each decision that they cover, so that every reader of a decision sees them.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.decisions.presence_counted import Counts, list_counted_at
from bot.services.people.attendance import load_attendance_list
from bot.services.record.presence_denials import find_latest_denials
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState
from storage.facts.around_meetings import Claim, Denial, Denies

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

DENIED = "slack:count:denied"


def list_business(tx: Transaction, meeting: str) -> list[str]:
    """Return the IDs of a meeting's motions and ratifications, in the order in which to lock them."""
    return sorted({entry.decision for entries in (tx.tabled_at(meeting), tx.answered_by(meeting)) for entry in entries})


def list_covered_seats(tx: Transaction, facts: DecisionFacts, denial: Denial) -> list[str]:
    """Return the seats on this decision that are covered by a denial which was made on another."""
    if facts.decision.state is not DecisionState.CLOSED or denial.said is Denies.NOTHING:
        return []
    counted = list_counted_at(tx, facts, denial.meeting, denial.person)
    if denial.said is Denies.AGREEING:
        gone = [member for member in counted if member.how is Counts.GONE]
        departure = find_departure(tx, denial) if gone else ""
        return [member.seat for member in gone if member.about == departure]
    if facts.room is None or facts.room.meeting != denial.meeting:
        return [member.seat for member in counted if member.how is not Counts.GONE]
    if _has_voted_personally(tx, facts, denial.person):
        return []
    present = (seat for seat, person in facts.room.there.items() if person == denial.person)
    return sorted({*present, *(ballot.seat for ballot in facts.ballots if ballot.cast_by == denial.person)})


def find_departure(tx: Transaction, denial: Denial) -> str:
    """Return the ID of the departure that a denial contradicts, or "" if its maker was not recorded as leaving."""
    decision = tx.decision(denial.decision)
    counted = list_counted_at(tx, load_facts(tx, decision), denial.meeting, denial.person) if decision else ()
    return next((member.about for member in counted if member.how is Counts.GONE), "")


def _has_voted_personally(tx: Transaction, facts: DecisionFacts, person: str) -> bool:
    recorded = {vote.ballot for vote in tx.recorded_votes(facts.decision.id) if vote.can_be_disputed_by(person)}
    cast = {vote.id for votes in (facts.ballots, facts.proxy_votes) for vote in votes if vote.cast_by == person}
    return bool(cast - recorded) or (facts.casting is not None and facts.casting.person == person)


def copy_denial(tx: Transaction, denial: Denial, decision: str, seat: str) -> Denial:
    """Store a denial for another decision. Its explanation is left out, because the first may be confidential.

    A vote is claimed on one decision only. On the others, a member who was not against says only that they had stayed.
    """
    has_stayed = denial.said is Denies.AGREEING and denial.claim not in (None, Claim.AGAINST)
    claim = Claim.PRESENT.value if has_stayed else None
    copy = replace(denial, id=tx.new_id(), decision=decision, seat=seat, words="", claim=claim)
    tx.add(copy)
    return copy


def confirm_proxy_vote(tx: Transaction, decision: Decision, meeting: str, awaited: Mapping[str, str]) -> bool:
    """Store the actor's confirmation if they are among the `awaited` members, by seat. Return whether they are."""
    seats = [seat for seat, member in awaited.items() if member == tx.act.person]
    for seat in seats:
        answer = Denial(
            team=tx.team,
            id=tx.new_id(),
            meeting=meeting,
            decision=decision.id,
            seat=seat,
            person=tx.act.person,
            said=Denies.NOTHING,
            words="",
            at=tx.now(),
            of_proxy=True,
        )
        tx.add(answer)
        tx.log(decision.body, "slack:proxy:confirmed", {"meeting": meeting, "grantor": seat}, decision=decision.id)
    return bool(seats)


def log_denial(tx: Transaction, body: str, denial: Denial, *, disputed: bool | None = None) -> None:
    """Log a denial. `disputed` is left out for one that was made before the decision was taken."""
    data = {"meeting": denial.meeting, "of_seat": denial.seat, "said": denial.said.value}
    effect: dict[str, object] = {} if disputed is None else {"disputed": disputed}
    effect |= {"of": denial.person} if disputed is None or denial.recorded_by else {}
    effect |= {"of_proxy": True} if denial.of_proxy else {}
    effect |= {"about": denial.kind} if denial.claim else {}
    words = tx.text(denial.words) if denial.words else None
    tx.log(body, DENIED, {**data, **effect, "words": words}, decision=denial.decision)


def apply_earlier_denials(tx: Transaction, ident: str, meeting: str) -> None:
    """Apply what members have already said about a meeting to a motion or ratification that it has just decided.

    A member who has checked in since is left out. So is one whose proxy depends on whether they were there, because
    they are asked again. An officer's correction is left out too, because the attendance list already has it.
    """
    own = (denial for denial in find_latest_denials(tx, meeting) if denial.recorded_by is None)
    standing = [denial for denial in own if denial.said is not Denies.NOTHING]
    decision = tx.decision(ident) if standing else None
    if decision is None:
        return
    facts, attendance = load_facts(tx, decision), load_attendance_list(tx, meeting)
    answered = {
        denial.person for denial in tx.denials(ident) if denial.meeting == meeting and denial.said is not Denies.NOTHING
    }
    for denial in standing:
        has_come = any(at > denial.at for at in attendance.list_times_recorded_by(denial.person))
        if denial.person in answered or (has_come and denial.said is Denies.ABSENT):
            continue
        for seat in list_covered_seats(tx, facts, denial):
            if facts.ratification is not None or seat not in facts.presence_unsure:
                log_denial(tx, decision.body, copy_denial(tx, denial, ident, seat))
