"""Tell members how someone else's record counts them at a meeting, and apply a denial to its other business."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from functools import partial

from bot.rules.conduct.actors import find_casting_only
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import MeetingVote
from bot.rules.forecast.ratification import count_proxy_votes
from bot.services.matters.headings import find_scope
from bot.services.participants.attendance import load_attendance_list, map_deputies_at, unsent
from bot.services.participants.proxy_instructions import Instructions, find_motion_vote, map_instructions
from bot.services.results.denials import find_latest_denials, is_minuted
from bot.services.results.disputes import matters
from bot.services.results.facts import DecisionFacts, is_casting_vote_disowned
from bot.services.results.meeting_records import is_waiting, list_entries, read_held_answer
from bot.services.results.ratification_votes import MeetingAsked, find_ratification_item
from bot.services.results.roll import asked_at, load_as_held
from bot.services.results.rules_input import apply_denials, load_facts
from bot.services.results.second_person import list_awaited_givers
from bot.services.results.voters import find_instructed_seats, find_voteless_present, list_outstanding_votes
from bot.services.results.write_ups import RECEIPT, Batch, find_held_batch, list_held_batches
from bot.services.shared_writes.meeting_messages import add_to_batch, queue_receipts
from bot.services.shared_writes.messages import notify, refresh_notification
from storage.facts import (
    Decision,
    DecisionState,
    LodgedProxy,
    Meeting,
    OfferState,
    PresenceState,
    Ratification,
    StepKind,
)
from storage.facts.around_meetings import VOTE_CLAIMS, Claim, Denial, Denies
from storage.message_keys import make_key, name_decision_at
from storage.transaction import Transaction

SAID = (Denies.ABSENT, Denies.AGREEING)
_RATIFIERS_CHOICES = {
    "agreed": Claim.FOR,
    "against": Claim.AGAINST,
    "abstained": Claim.ABSTAIN,
    "no-vote": Claim.NONE,
    "casting": Claim.NONE,
}

UNUSED = "unused:"
"""Followed by an item's ID, this is a receipt's entry for a proxy vote that was not used."""

DENIED = "slack:count:denied"


class Counts(StrEnum):
    """How someone else's record counts a member at a meeting.

    `agreed` is among those who all agreed, `ratified` is among those asked to ratify, and `silent` is present without
    voting. `proxied` is like `silent` for a member whose proxy counts only if they were absent. `gone` is not counted,
    because someone else recorded that they had left. `unnamed` is among those whose hands were counted without names.
    `by-proxy` and `set-aside` were absent, and their proxy vote was counted, or was not cast on a different question.
    `unlisted` is a voting member whom no one recorded as present. Their receipt says so, unless they sent apologies.
    """

    AGREED = "agreed"
    RATIFIED = "ratified"
    SILENT = "silent"
    PROXIED = "proxied"
    GONE = "gone"
    UNLISTED = "unlisted"
    UNNAMED = "unnamed"
    BY_PROXY = "by-proxy"
    SET_ASIDE = "set-aside"

    @property
    def is_of_proxy(self) -> bool:
        return self in (Counts.BY_PROXY, Counts.SET_ASIDE)

    @property
    def is_left_out(self) -> bool:
        return self in (Counts.GONE, Counts.UNLISTED)


@dataclass(frozen=True, slots=True, kw_only=True)
class Counted:
    """A member whose presence or agreement on a decision was recorded by another person, `by`."""

    meeting: str
    seat: str
    person: str
    by: str
    how: Counts
    held_at: str
    """When the meeting was, in ISO form."""
    answer: str = ""
    """For a ratification, how the member voted, or `refused` if it was refused with no votes recorded.

    For a proxy vote, the `origin` of its `AppliedVote`. For `silent`, `casting` if they gave the casting vote.
    """
    about: str = ""
    """The deduplication key for a notice that covers several decisions. If empty, it covers only this one."""
    other_answers: tuple[str, ...] = ()
    """What the member can say was true instead: each is a `Denies` or a `Claim`. Only `counted_as` sets it."""
    is_final: bool = False
    """The minutes have been approved, so the member can no longer object. Only `counted_as` sets it."""
    deputy_for: str = ""
    """The member in whose place a deputy was counted on a ratification."""

    @property
    def voted_for(self) -> str:
        """The member on whose behalf this deputy voted on a ratification, or ""."""
        return self.deputy_for if self.choice in (Claim.FOR, Claim.AGAINST, Claim.ABSTAIN) else ""

    @property
    def choice(self) -> str:
        """The `Claim` that says what the record does, or "" if it has no vote for the member."""
        if self.how is Counts.RATIFIED:
            return _RATIFIERS_CHOICES.get(self.answer.removeprefix("refused-"), "")
        return {Counts.AGREED: Claim.FOR, Counts.SILENT: Claim.NONE, Counts.PROXIED: Claim.NONE}.get(self.how, "")


def counted_as(tx: Transaction, facts: DecisionFacts, person: str) -> Counted | None:
    """Return how others recorded a person on a closed decision, or None if they did not.

    The meeting that ratified the decision takes precedence over the one that took it.
    """
    counted = next((counted for counted in _list_all(tx, facts) if counted.person == person), None)
    counted = counted or next((member for member in _list_unlisted(tx, facts) if member.person == person), None)
    if counted is None:
        return None
    if is_minuted(tx, counted.meeting) and counted.seat not in apply_denials(facts).presence_unsure:
        return replace(counted, is_final=True)
    if counted.how.is_of_proxy:
        return counted
    votes = [answer for answer in _list_possible_votes(tx, facts, counted) if answer != counted.choice]
    return replace(counted, other_answers=tuple(votes if counted.how.is_left_out else [*votes, Denies.ABSENT]))


def _list_unlisted(tx: Transaction, facts: DecisionFacts, *, is_ratification: bool = True) -> list[Counted]:
    """List the voting members whose seats the record has as empty, except any who said themselves that they had left.

    This is about the decision's ratification if there was one, unless `is_ratification` is False.
    """
    answer, room = facts.ratification if is_ratification else None, facts.room
    vote = answer.vote if answer is not None else None
    meeting = tx.meeting(answer.meeting) if answer and vote else tx.meeting(room.meeting) if room else None
    if meeting is None or facts.decision.state is not DecisionState.CLOSED:
        return []
    if vote is not None:
        held, until = load_as_held(tx, meeting), answer.at if answer else None
        holders, voters = held.holders, held.terms.voters
        taken = {*vote.present, *vote.acting, *vote.vacant, *vote.barred, *vote.doubled}
    else:
        holders, voters, until = facts.holders, tx.terms_on(facts.decision).voters, facts.decision.closed_at
        taken = {*(room.there if room else ()), *facts.answered, *facts.doubled}
    empty = {seat: holder for seat, holder in holders.items() if holder and seat in voters and seat not in taken}
    if not empty:
        return []
    left = (row for row in load_attendance_list(tx, meeting.id).entries if row.state is PresenceState.LEFT)
    listed = {row.person for row in left if row.at <= (until or row.at)}
    listed.update(tx.present_seats(meeting.id, until=until).values())
    build = partial(Counted, meeting=meeting.id, by="", how=Counts.UNLISTED, held_at=meeting.held_at.isoformat())
    return [build(seat=seat, person=person) for seat, person in empty.items() if person not in listed]


def list_unexplained_absences(tx: Transaction, facts: DecisionFacts) -> list[Counted]:
    """List the members who have no attendance, apologies or proxy vote on a motion, which may be a slip."""
    unlisted = _list_unlisted(tx, facts, is_ratification=False)
    apologies = load_attendance_list(tx, unlisted[0].meeting).apologies if unlisted else {}
    explained = {*apologies, *(vote.seat for vote in facts.proxy_votes)}
    return [member for member in unlisted if member.seat not in explained]


def _list_possible_votes(tx: Transaction, facts: DecisionFacts, counted: Counted) -> tuple[str, ...]:
    """Return what a member who was present could have done, given how the meeting decided."""
    answer = facts.ratification
    vote = answer.vote if answer is not None and answer.meeting == counted.meeting else None
    if counted.how is Counts.UNNAMED:
        return (Claim.COUNT,)
    if answer is not None and vote is not None and (counted.how is Counts.RATIFIED or counted.how.is_left_out):
        if _has_no_vote(tx, facts.decision, vote, counted.seat):
            return (Claim.NONE,) if counted.how.is_left_out else ()
        if not (vote.is_counted or answer.ratified):  # A refusal without a count records no one as for or against.
            return (Claim.FOR, Claim.NONE) if counted.how.is_left_out else (Claim.FOR,)
        is_counted = vote.is_counted
    elif counted.seat in facts.recused or _lacks_ordinary_vote(tx, facts, counted.seat):
        return (Claim.NONE,) if counted.how.is_left_out else ()
    else:
        is_counted = facts.room is not None and not facts.room.agreed
    if not is_counted:
        return Claim.FOR, Denies.AGREEING, Claim.ABSTAIN
    return (Claim.OTHER, Claim.NONE) if tx.terms_on(facts.decision).ballots.shown == "never" else VOTE_CLAIMS


def _lacks_ordinary_vote(tx: Transaction, facts: DecisionFacts, seat: str) -> bool:
    """Return whether a motion was put to a vote in which this seat could at most break a tie."""
    if facts.room is None or facts.room.agreed:
        return False
    terms = tx.terms_on(facts.decision)
    return seat not in terms.voters or seat in find_voteless_present(terms, facts)


def list_counted_at(tx: Transaction, facts: DecisionFacts, meeting: str, person: str) -> list[Counted]:
    """Return how others recorded a person on a closed decision at one meeting, in each of their seats."""
    return [counted for counted in _list_all(tx, facts) if (counted.meeting, counted.person) == (meeting, person)]


def list_ratifying_deputies(tx: Transaction, facts: DecisionFacts, meeting: str, member: str) -> list[Counted]:
    """Return how a member's deputy was recorded as voting on a ratification at one meeting."""
    return [counted for counted in _list_all(tx, facts) if (counted.meeting, counted.voted_for) == (meeting, member)]


def _list_all(tx: Transaction, facts: DecisionFacts) -> tuple[Counted, ...]:
    return tx.derive_once(_derive_all, facts.decision.id, facts)


def _derive_all(tx: Transaction, facts: DecisionFacts) -> tuple[Counted, ...]:
    answer = facts.ratification
    meeting = tx.meeting(answer.meeting) if answer is not None else None
    ratifiers = _list_ratifiers(tx, facts, meeting, answer) if answer is not None and meeting is not None else ()
    return *ratifiers, *_list_counted(tx, facts)


def _list_ratifiers(tx: Transaction, facts: DecisionFacts, meeting: Meeting, answer: Ratification) -> Iterator[Counted]:
    """Yield the members who were counted on a ratification, and those recorded as having left before it."""
    vote = answer.vote
    asked = asked_at(tx, facts, meeting) if vote is not None else None
    people = _map_ratifiers(tx, asked, answer) if asked is not None else {}
    covered = {seat: asked.holders.get(seat, "") for seat in vote.acting} if asked and vote else {}
    for seat in vote.counted if vote is not None else ():
        if seat in people:
            yield Counted(
                meeting=meeting.id,
                seat=seat,
                person=people[seat],
                by=answer.recorded_by,
                how=Counts.RATIFIED,
                held_at=meeting.held_at.isoformat(),
                answer=_name_answer(tx, facts.decision, answer, seat),
                deputy_for="" if covered.get(seat) == people[seat] else covered.get(seat, ""),
            )
    if vote is None or asked is None:
        return
    yield from _list_departed(tx, meeting, answer.at)
    instructed = {proxy.grantor for proxy in asked.vote.proxies if proxy.instruction}
    for seat in count_proxy_votes(asked.terms, vote) if instructed and (answer.ratified or vote.voted) else ():
        if seat in instructed and seat in asked.holders:
            yield Counted(
                meeting=meeting.id,
                seat=seat,
                person=asked.holders[seat],
                by=answer.recorded_by,
                how=Counts.BY_PROXY,
                held_at=meeting.held_at.isoformat(),
                answer=_find_origin(tx, facts.decision, meeting, asked.holders[seat]) or "ratification",
            )


def _map_ratifiers(tx: Transaction, asked: MeetingAsked, answer: Ratification) -> dict[str, str]:
    """Return who was in each seat for the answer. A seat may have passed between a member and a deputy since."""
    acting = answer.vote.acting if answer.vote else ()
    members = {seat: asked.holders[seat] for seat in asked.people if seat in asked.holders and seat not in acting}
    deputies = map_deputies_at(tx, answer.meeting, acting, tx.answer_given_at(answer)) if acting else {}
    return {**asked.people, **members, **deputies}


def _find_origin(tx: Transaction, decision: Decision, meeting: Meeting, member: str) -> str:
    """Return `heading` if that is where a member gave their proxy vote on a ratification."""
    item = find_ratification_item(tx, decision, meeting)
    instructions = map_instructions(tx, meeting.id).get(member) if item and item.heading else None
    return instructions.find_vote(find_scope(tx, item)).origin if item and instructions else ""


def _list_departed(tx: Transaction, meeting: Meeting, at: datetime | None) -> Iterator[Counted]:
    """Yield the members whom someone else recorded as having left the meeting.

    Skip a seat that has since been filled by someone whom its member sent. A third party's word is not enough for that.
    """
    strangers, present = unsent(tx, meeting.id), tx.present_seats(meeting.id, until=at)
    departures = (entry for entry in tx.sent_away(meeting.id, until=at) if (entry.seat, entry.person) not in strangers)
    for seat, departure in {entry.seat: entry for entry in departures}.items():
        if seat in present and (seat, present[seat]) not in strangers:
            continue
        yield Counted(
            meeting=meeting.id,
            seat=seat,
            person=departure.person,
            by=departure.recorded_by,
            how=Counts.GONE,
            held_at=meeting.held_at.isoformat(),
            about=departure.id,
        )


def _has_no_vote(tx: Transaction, decision: Decision, vote: MeetingVote, seat: str) -> bool:
    """Return whether the seat had a deputy with no vote or, in a count, a chair who only breaks ties."""
    terms = tx.terms(vote.terms or decision.terms)
    if any(alternate.attends for alternate in vote.alternates if alternate.seat == seat):
        return True
    if seat in vote.acting and seat in count_proxy_votes(terms, vote):
        return True
    return vote.voted and seat == find_casting_only(terms, vote.presiding)


def _gave_only_casting_vote(tx: Transaction, decision: Decision, vote: MeetingVote, seat: str) -> bool:
    if vote.casting is None or vote.casting.choice is None or vote.casting.seat != seat:
        return False
    return seat in vote.not_voting or _has_no_vote(tx, decision, vote, seat)


def _name_answer(tx: Transaction, decision: Decision, answer: Ratification, seat: str) -> str:
    vote = answer.vote
    if vote is not None and _gave_only_casting_vote(tx, decision, vote, seat):
        return "casting"
    if vote is not None and _has_no_vote(tx, decision, vote, seat):
        return "present" if answer.ratified else "refused"
    if vote is None or not (answer.ratified or vote.voted):
        return "agreed" if answer.ratified else "refused"
    if seat in vote.not_voting:
        return "no-vote"
    choice = "against" if seat in vote.against else "abstained" if seat in vote.abstained else "agreed"
    return choice if answer.ratified else f"refused-{choice}"


def _list_counted(tx: Transaction, facts: DecisionFacts) -> Iterator[Counted]:
    """Yield the members whom someone else counted on a decision at a meeting. Those who voted are left out."""
    decision, room = facts.decision, facts.room
    if room is None or decision.state is not DecisionState.CLOSED:
        return
    voted = {ballot.cast_by for ballot in facts.ballots}
    meeting = tx.meeting(room.meeting)
    if meeting is None:
        return
    build = partial(Counted, meeting=meeting.id, held_at=meeting.held_at.isoformat())
    no_hand = _find_without_hand(tx, facts)
    agreed_by = next((step.person for step in facts.steps if step.kind is StepKind.AGREED), decision.opened_by)
    count = tx.unnamed_count(decision.id) if facts.unnamed else None
    instructed = find_instructed_seats(tx.terms_on(decision), facts)
    for seat, person in room.there.items():
        if room.agreed and seat in instructed:
            yield build(seat=seat, person=person, by=agreed_by, how=Counts.SILENT)
        elif room.agreed:
            yield build(seat=seat, person=person, by=agreed_by, how=Counts.AGREED)
        elif count is not None and person in facts.count_voters.values():
            yield build(seat=seat, person=person, by=count.recorded_by, how=Counts.UNNAMED)
        elif (by := no_hand.get(seat) or room.vouched.get(seat)) and person not in voted:
            how = Counts.PROXIED if seat in facts.presence_unsure else Counts.SILENT
            answer = "casting" if how is Counts.SILENT and _gave_casting_vote(facts, seat) else ""
            yield build(seat=seat, person=person, by=by, how=how, answer=answer)
    yield from (leaver for leaver in _list_departed(tx, meeting, decision.closed_at) if leaver.person not in voted)
    for proxy in list_absent_proxies(facts):
        how = Counts.SET_ASIDE if proxy.set_aside_by else Counts.BY_PROXY
        by = proxy.set_aside_by or decision.opened_by
        yield build(
            seat=proxy.grantor, person=proxy.lodged_by, by=by, how=how, answer=find_motion_vote(tx, proxy).origin
        )


def _gave_casting_vote(facts: DecisionFacts, seat: str) -> bool:
    casting = facts.casting or facts.recorded_casting
    return casting is not None and casting.seat == seat and not is_casting_vote_disowned(facts)


def list_absent_proxies(facts: DecisionFacts) -> Iterator[LodgedProxy]:
    """Yield the proxies on a motion whose absent member may not know what they were used for, or that they weren't."""
    there = facts.room.there if facts.room else {}
    for seat, proxy in {proxy.grantor: proxy for proxy in facts.proxies}.items():
        is_cast = any(vote.proxy == proxy.id for vote in facts.proxy_votes)
        is_used = proxy.state is OfferState.ACCEPTED and (proxy.instruction or (proxy.unconfirmed_from and is_cast))
        is_absent = seat not in {*there, *facts.answered}
        if proxy.is_binding:  # It counts even if a deputy is there.
            is_absent = there.get(seat) != proxy.lodged_by and seat not in facts.voted_themselves
        if (is_used or proxy.set_aside_by) and is_absent and seat not in facts.recused | facts.cleared:
            yield proxy


def _find_without_hand(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Map each seat that a show of hands left without a vote to the person who recorded it."""
    votes = [vote for vote in tx.recorded_votes(facts.decision.id) if vote.by_show_of_hands]
    if not votes:
        return {}
    seats = set(list_outstanding_votes(tx.terms_on(facts.decision), facts)).difference(vote.seat for vote in votes)
    return dict.fromkeys(seats, votes[-1].recorded_by)


def tell_counted(tx: Transaction, ident: str) -> None:
    """After the decision `ident` at a meeting, notify members whom someone else counted or left out.

    It goes on their receipt for the meeting. A vote in Slack doesn't wait for that, so notify at once those whose
    denial could change its result, whom a show of hands recorded as not voting, who were in a count without names, or
    who voted by proxy.
    """
    decision = tx.decision(ident)
    if decision is None:
        return
    facts = load_facts(tx, decision)
    counted = [member for member in _list_counted(tx, facts) if member.person not in {member.by, tx.act.person}]
    if (batch := find_held_batch(tx, decision)) is not None:  # Only a question that decides the result goes at once.
        absent = {member.person for member in list_unexplained_absences(tx, facts)} - {tx.act.person}
        queue_receipts(tx, batch, absent.union(member.person for member in counted))
        counted = [member for member in counted if _is_awaited(decision, member.how)]
    no_hand = _find_without_hand(tx, facts)
    for how in Counts:
        members = [member for member in counted if member.how is how]
        if how.is_of_proxy:  # A member who must confirm it gets that request instead.
            members = [member for member in members if member.seat not in list_awaited_givers(tx, facts)]
        elif how is not Counts.UNNAMED and not (
            members and (_is_awaited(decision, how) or _can_change_result(tx, facts, members))
        ):
            members = [member for member in members if member.seat in no_hand]
        for member in members:
            notify(tx, "counted", decision, member.person, told_of(decision, member), data=said_of(member))


def _is_awaited(decision: Decision, how: Counts) -> bool:
    """Return whether the result is waiting for members counted in this way to say if they were present."""
    return how is Counts.PROXIED and decision.outcome is not None and Waiting.MEMBER in decision.outcome.waiting_for


def _can_change_result(tx: Transaction, facts: DecisionFacts, members: list[Counted]) -> bool:
    """Return whether the result would differ if all these members made the same denial."""
    return any(matters(tx, facts, [_build_denial(facts.decision, member, kind) for member in members]) for kind in SAID)


def _build_denial(decision: Decision, member: Counted, kind: Denies) -> Denial:
    """Build a hypothetical denial by a counted member."""
    return Denial(
        team=decision.team,
        id="",
        meeting=member.meeting,
        decision=decision.id,
        seat=member.seat,
        person=member.person,
        said=kind,
        words="",
        at=decision.opened_at,
    )


def tell_ratified(tx: Transaction, decision: Decision, meeting: Meeting, answer: Ratification) -> None:
    """Put a ratification on the receipt of each member whom someone else counted on it, or recorded as having left."""
    counted = _list_ratifiers(tx, load_facts(tx, decision), meeting, answer)
    batch = add_to_batch(tx, decision.body, meeting.id, decision.id)
    people = (who for member in counted for who in (member.person, member.voted_for) if who not in ("", member.by))
    queue_receipts(tx, batch, people)


def refresh_ratifiers(tx: Transaction, decision: Decision, meeting: str, attenders: Iterable[str]) -> None:
    """Bring each ratification's own receipt, which earlier releases sent, into line with the corrected record."""
    facts, about = load_facts(tx, decision), name_decision_at(decision.id, meeting)
    counted = {
        member.person: said_of(member)
        for member in _list_all(tx, facts)
        if member.meeting == meeting and member.how in (Counts.RATIFIED, Counts.BY_PROXY)
    }
    for person in sorted({*counted, *attenders}):
        if tx.posted_at(make_key("counted", about, person)) is not None:
            refresh_notification(tx, "counted", decision, person, about, data=counted.get(person, {"is_over": True}))


def told_of(decision: Decision, one: Counted) -> str:
    """Return the deduplication key for the notice that tells a member how they were counted."""
    return one.about or name_decision_at(decision.id, one.meeting)


def said_of(one: Counted) -> dict[str, object]:
    """Return the message data for the notice that tells a member how they were counted."""
    data = {"meeting": one.meeting, "by": one.by, "how": one.how.value, "held_at": one.held_at}
    return {**data, "answer": one.answer}


def tell_unused(tx: Transaction, meeting: Meeting) -> None:
    """Put each unused vote on its member's receipt, once. Call this at the close, before the receipts are released."""
    lodged = map_instructions(tx, meeting.id)
    if not lodged:
        return
    held = list_held_batches(tx, meeting.body, meeting.id)
    batch = held[-1] if held else Batch(meeting=meeting.id, body=meeting.body, due_at=tx.now(), name=tx.new_id())
    receipts = tx.summarise_messages(meeting.body, lodged, [RECEIPT])
    told = {(receipt.to, entry) for receipt in receipts for entry in str(receipt.data.get("entries", "")).split()}
    for member, instructions in lodged.items():
        unused = (f"{UNUSED}{item}" for item in list_unused(tx, meeting, instructions))
        if entries := [entry for entry in unused if (member, entry) not in told]:
            queue_receipts(tx, replace(batch, due_at=tx.now(), entries=(*batch.entries, *entries)), [member])


def list_unused(tx: Transaction, meeting: Meeting, instructions: Instructions) -> list[str]:
    """Return the items whose vote was neither counted nor set aside. A receipt has its own words for those."""
    used = {*_list_used_on_motions(tx, meeting, instructions), *_list_used_on_ratifications(tx, meeting, instructions)}
    return [item for item in instructions.voted_items if item not in used]


def _list_used_on_motions(tx: Transaction, meeting: Meeting, instructions: Instructions) -> Iterator[str]:
    for tabled in tx.tabled_at(meeting.id):
        own = [row for row in tx.proxies(tabled.decision) if row.lodged_by == instructions.mandate.given_by]
        motion = tx.decision(tabled.decision) if own and own[-1].instruction else None
        if motion is None or motion.state is not DecisionState.CLOSED:
            continue
        if any(proxy.id == own[-1].id for proxy in list_absent_proxies(load_facts(tx, motion))):
            yield from find_motion_vote(tx, own[-1]).items


def _list_used_on_ratifications(tx: Transaction, meeting: Meeting, instructions: Instructions) -> Iterator[str]:
    waiting = (entry for entry in list_entries(tx, meeting) if entry.is_ratification and is_waiting(tx, entry))
    for answer in (*tx.answered_by(meeting.id), *map(read_held_answer, waiting)):
        decision = tx.decision(answer.decision)
        if decision is None or answer.vote is None or not (answer.ratified or answer.vote.voted):
            continue
        item = find_ratification_item(tx, decision, meeting)
        counted = count_proxy_votes(tx.terms(answer.vote.terms or decision.terms), answer.vote)
        if item is not None and instructions.mandate.seat in counted:
            yield from instructions.find_vote(find_scope(tx, item)).items


# Apply a member's denial to the rest of a meeting's business.
# Denials are stored for each decision. Two of them say more than that: "I was absent" covers the whole meeting, and "I
# stayed and disagreed" covers everything that was decided after the member was recorded as leaving. They are copied to
# each decision that they cover, so that every reader of a decision sees them.


def list_business_ids(tx: Transaction, meeting: str) -> list[str]:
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
