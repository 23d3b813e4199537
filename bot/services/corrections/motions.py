"""Bring a motion's votes and proxies into line with the corrected record, and count it again.

After a slip, a motion waits for the second person that a right entry would have needed, and for no other.
"""

import json
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from bot.rules.engine.decide import decide
from bot.rules.facts.record import Choice, Entry, UnnamedCount
from bot.services.alternates.applied_mandates import list_ended_by_rulings, renew_proxy
from bot.services.alternates.at_meetings import let_act
from bot.services.corrections.meeting_record import (
    Edits,
    Recount,
    can_restore,
    counts_as_consensus,
    is_consensus,
    list_closed_motions,
    list_hands,
    list_own_votes,
    list_voters,
    map_choices,
)
from bot.services.corrections.ratifications import list_questions
from bot.services.decisions.budgets import store_funding
from bot.services.decisions.closing import RECOUNTED, STRUCK_OUT, describe_result
from bot.services.decisions.opening import describe_cost, text_digest
from bot.services.matters.headings import Scope, find_motion_scope, find_scope
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import JUST_AFTER, load_meeting
from bot.services.participants.presiding import Presider, presides_there
from bot.services.participants.proxy_instructions import list_set_aside, load_instructions, read_choice
from bot.services.participants.recusals import recusals_on
from bot.services.results.denials import CORRECTED
from bot.services.results.doubts import list_awaited_on_motion
from bot.services.results.facts import DecisionFacts, is_casting_vote_disowned
from bot.services.results.how_reached import was_agreed_without_count
from bot.services.results.meeting_records import list_entries
from bot.services.results.roll import list_mandates
from bot.services.results.rules_input import build_record, load_facts, serialize_record
from bot.services.results.second_person import find_motion_doubt, list_recorders, needs_witness
from bot.services.results.ties import find_casting_voter, is_tied_as_recorded, is_waiting_tie
from bot.services.shared_writes.confirmations import ENTRY_EVENTS, HOLD_LIFTED, add_entry_step, hold_if_unchecked
from bot.services.shared_writes.set_aside_votes import (
    SET_ASIDE,
    list_last_cast,
    list_stakes,
    restore_vote,
    tell_restored,
)
from bot.services.votes.show_of_hands import Hand, store_count, store_hand
from storage.facts import CastBallotFact, Decision, DecisionState, Mandate, MandateKind, OfferState, ProxyVote, StepKind
from storage.facts.meeting_entries import EntryKind
from storage.facts.record_corrections import HowDecided, MissingVote, Preview, ProxyChange
from storage.transaction import Transaction

_STEPS_OF_ENTERING = frozenset({StepKind.VOTE, StepKind.AGREED, StepKind.TO_CONFIRM})

_Voter = tuple[str, str]
"""A seat, and the person who votes in it."""


def hold_as_if_new(tx: Transaction, before: DecisionFacts, after: DecisionFacts) -> DecisionFacts:
    """Add, change or lift a motion's hold, and return its facts. `is_slip` decides whether the change is kept."""
    motion = after.decision
    meeting = load_meeting(tx, after.room.meeting) if after.room else None
    if meeting is None or motion.closed_at is None:
        return after
    if any(step.kind is StepKind.TO_CONFIRM for step in after.steps):
        if not (_can_lift(tx, meeting, before) and _has_wrong_hold(tx, meeting, after)):
            return after
        tx.delete_hold(motion.id)
        tx.log(motion.body, HOLD_LIFTED, {"correction": motion.correction}, decision=motion.id)
    hold_if_unchecked(tx, _with_chair_of(tx, meeting, motion), motion, motion.closed_at)
    return load_facts(tx, motion)


def is_own_motion(tx: Transaction, facts: DecisionFacts) -> bool:
    return {facts.decision.opened_by, *list_recorders(tx, facts)} == {tx.act.person}


def _can_lift(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """A hold also puts any backdated appointment up for confirmation, and that can't be taken back."""
    if any(entry.kind is EntryKind.APPOINTMENT for entry in list_entries(tx, meeting.meeting)):
        return False
    return is_own_motion(tx, facts) and all(step.kind in _STEPS_OF_ENTERING for step in facts.steps)


def _with_chair_of(tx: Transaction, meeting: MeetingFacts, motion: Decision) -> MeetingFacts:
    """Return the meeting with the chair that a motion had. Taking the chair later must not avoid their word."""
    seat, _ = presides_there(tx, motion) or ("", "")
    there = tx.present_seats(meeting.meeting.id, until=motion.closed_at)
    return replace(meeting, there=there, item_chairs={meeting.sitting.item: seat})


def leaves_wrong_hold(tx: Transaction, meeting: MeetingFacts, preview: Preview) -> bool:
    """Return whether applied changes leave a motion waiting for a different confirmation from the one it needs."""
    decisions = filter(None, (tx.decision(effect.decision) for effect in preview.effects))
    motions = (row for row in decisions if row.state is DecisionState.CLOSED and tx.tabled(row.id))
    return any(_has_wrong_hold(tx, meeting, load_facts(tx, motion)) for motion in motions)


def _has_wrong_hold(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """A motion is held either for a witness or for an absent member's word."""
    kinds = {step.kind for step in facts.steps}
    if StepKind.ENTRY_REFUSED in kinds:
        return StepKind.ENTRY_CONFIRMED in kinds
    if StepKind.TO_CONFIRM not in kinds:
        return False
    is_in_doubt = find_motion_doubt(tx, _with_chair_of(tx, meeting, facts.decision), facts.as_confirmed) is not None
    if needs_witness(facts):
        return not is_in_doubt
    return is_in_doubt or not list_awaited_on_motion(tx, facts.as_confirmed)


@dataclass(frozen=True, slots=True, kw_only=True)
class Poll:
    """A motion's facts, with who could vote on it and who would be listed for its show of hands."""

    facts: DecisionFacts
    able: frozenset[_Voter]
    hands: tuple[Hand, ...]
    listed: frozenset[_Voter]
    casting_voter: Presider | None = None
    """Who has the casting vote, if the vote was tied."""


def take_poll(tx: Transaction, motion: Decision, correction: str, *, is_slip: bool = False) -> Poll:
    """Load a motion as a correction counts it, which is without regard to the result that was announced."""
    facts = load_facts(tx, replace(motion, outcome=None, hold=None, correction=correction, had_slip=is_slip or None))
    able, unvoted = list_voters(tx.terms_on(motion), facts, set())
    hands = list_hands(tx, facts, everyone=(able, unvoted))
    is_tie = is_waiting_tie(motion.outcome) or (motion.casting_until is not None and is_tied_as_recorded(tx, facts))
    return Poll(
        facts=facts,
        able=frozenset((voter.seat, voter.person) for voter in able),
        hands=hands,
        listed=frozenset((voter.seat, voter.person) for hand in hands for voter in hand.voters),
        casting_voter=find_casting_voter(tx, facts) if is_tie else None,
    )


def recount_motion(tx: Transaction, stored: Decision, before: Poll, edits: Edits, moved: Collection[str]) -> Recount:
    """Store the motion's new result if anything that it rests on has changed.

    `moved` has the people whose attendance or interests were corrected.
    """
    correction = before.facts.decision.correction or ""
    if edits.how is HowDecided.NOT_PUT:
        return strike_out(tx, stored, correction, is_slip=edits.is_slip)
    motion = _apply_edits(stored, edits, before)
    is_restored = bool(edits.how or edits.wording) and can_restore(tx, before.facts)
    if is_restored:
        add_entry_step(tx, motion, StepKind.ENTRY_CONFIRMED)
        tx.log(motion.body, ENTRY_EVENTS[StepKind.ENTRY_CONFIRMED], {"seat": ""}, decision=motion.id)
    _restore_proxies(tx, motion, moved)
    for mandate in edits.proxies:
        renew_proxy(tx, motion, mandate)
    poll = partial(take_poll, tx, motion, correction, is_slip=edits.is_slip)
    after = poll()
    if _admit_deputies(tx, before, after):
        after = poll()
    was_agreed = is_consensus(before.facts) or was_agreed_without_count(tx, stored)
    is_agreed = was_agreed if edits.how is None else edits.how is HowDecided.AGREED
    if is_agreed:
        if counts_as_consensus(tx, after.facts, edits) is not is_consensus(after.facts):
            motion = replace(motion, agreed=not is_consensus(after.facts))
            poll = partial(take_poll, tx, motion, correction, is_slip=edits.is_slip)
            after = poll()
        edits = _add_agreeing(before, after, edits)
    set_aside = _end_lost_votes(tx, before, after, edits, moved)
    has_votes_back = not is_reworded(stored, motion) and _restore_own_votes(tx, before, after)
    missing = _record_votes(tx, before, poll() if set_aside or has_votes_back else after, edits)
    facts = load_facts(tx, after.facts.decision)
    set_aside |= _find_departed_voters(tx, before.facts, facts)
    casting = facts.casting
    if casting is not None and is_casting_vote_disowned(facts) and not is_casting_vote_disowned(before.facts):
        set_aside.add(casting.person)
    is_changed = is_restored or motion != stored or _summarise(facts) != _summarise(before.facts)
    is_changed = is_changed or is_agreed is not was_agreed
    if is_changed:
        facts = hold_as_if_new(tx, before.facts, facts) if edits.is_slip else facts
        has_same_voter = before.casting_voter is not None and before.casting_voter == find_casting_voter(tx, facts)
        _store_result(tx, stored, facts, edits, has_same_voter=has_same_voter)
    was, now = _map_answers(before.facts), _map_answers(facts)
    revoted = frozenset(voter[1] for voter in was.keys() & now.keys() if was[voter] is not now[voter])
    recount = Recount(is_changed=is_changed, missing=missing, set_aside=frozenset(set_aside), revoted=revoted)
    # A result that is still to be confirmed asks these members itself.
    if not is_changed or facts.entry is Entry.UNCONFIRMED:
        return recount
    return replace(recount, givers=frozenset(list_awaited_on_motion(tx, facts).values()))


def _find_departed_voters(tx: Transaction, before: DecisionFacts, after: DecisionFacts) -> set[str]:
    """Return those whose own votes a late departure has set aside."""
    if after.departures == before.departures:
        return set()
    own, kept = list_own_votes(tx, before), {ballot.cast_by for ballot in after.ballots}
    return {ballot.cast_by for ballot in before.ballots if ballot.id in own} - kept


def _add_agreeing(before: Poll, after: Poll, edits: Edits) -> Edits:
    """Count as in favour those who are newly part of an agreement that the rule for a vote decides."""
    if is_consensus(after.facts):
        return edits
    voters = after.listed if edits.how or is_consensus(before.facts) else after.listed - before.listed
    return replace(edits, votes={**{seat: Choice.FOR for seat, _ in voters}, **edits.votes})


def _map_answers(facts: DecisionFacts) -> dict[_Voter, Choice | None]:
    """Return how the record says that each person present voted. A count without names says nothing of anyone."""
    if facts.room is None or facts.unnamed is not None:
        return {}
    return {**dict.fromkeys(facts.room.there.items(), Choice.FOR if facts.room.agreed else None), **map_choices(facts)}


def _summarise(facts: DecisionFacts) -> object:
    return build_record(facts, at_close=True), facts.live_votes, facts.room and facts.room.there


def _apply_edits(motion: Decision, edits: Edits, before: Poll) -> Decision:
    was_agreed = is_consensus(before.facts)
    if edits.how is not None and (edits.how is HowDecided.AGREED) is not was_agreed:
        motion = replace(motion, agreed=not was_agreed)
    if (new := edits.wording) is not None:
        # Unchanged words keep their translations.
        title = motion.title if motion.stored_title == new.title else new.title
        text = motion.text if motion.text == new.text else new.text
        motion = replace(
            motion, title=title, text=text, decision_class=new.decision_class, amount_pence=new.amount_pence
        )
        motion = replace(
            motion, cost_confirmed_by=new.cost_confirmed_by, named_pence=new.named_pence, lacks_cost=new.lacks_cost
        )
    return motion


def _restore_proxies(tx: Transaction, motion: Decision, moved: Collection[str]) -> None:
    """Put back each proxy that was ended by a ruling which the correction has lifted."""
    proxies = tx.proxies(motion.id)
    live = {proxy.grantor for proxy in proxies if proxy.state is OfferState.ACCEPTED}
    ended = [row for row in proxies if row.grantor not in live and {row.lodged_by, row.holder_person} & set(moved)]
    by_rulings, ruled = (list_ended_by_rulings(tx, motion) if ended else ()), recusals_on(tx, motion.id)
    for proxy in {proxy.grantor: proxy for proxy in ended if proxy.id in by_rulings}.values():
        is_holder_barred = proxy.instruction is None and proxy.holder_person in ruled.people
        if not is_holder_barred and proxy.grantor not in ruled.barred({proxy.grantor: proxy.lodged_by}):
            tx.answer_proxy(proxy.id, OfferState.ACCEPTED, proxy.lodged_at)


def _admit_deputies(tx: Transaction, before: Poll, after: Poll) -> bool:
    """Give the seat's vote to each deputy whom the correction adds. Return whether there are any."""
    room, motion = after.facts.room, after.facts.decision
    earlier = before.facts.room.there if before.facts.room else {}
    added = (
        {seat: room.there[seat] for seat in sorted(room.sent) if earlier.get(seat) != room.there[seat]} if room else {}
    )
    for seat, person in added.items():
        let_act(tx, motion, seat, person, motion.opened_at)
    return bool(added)


def _end_lost_votes(tx: Transaction, before: Poll, after: Poll, edits: Edits, moved: Collection[str]) -> set[str]:
    """End the votes of those who can no longer vote, and hands that are replaced. Return whose own votes ended."""
    facts, set_aside = after.facts, set()
    own = list_own_votes(tx, facts)
    has_no_hands = edits.numbers is not None or is_consensus(facts)
    votes: list[CastBallotFact | ProxyVote] = [*facts.ballots, *facts.proxy_votes]
    for vote in votes:
        voter = vote.seat, vote.cast_by
        could, can = (before.able, after.able) if vote.id in own else (before.listed, after.listed)
        is_lost = voter not in can and (voter in could or vote.cast_by in moved)
        is_replaced = vote.id not in own and (
            has_no_hands or edits.votes.get(vote.seat, vote.choice) is not vote.choice
        )
        if not (is_lost or is_replaced):
            continue
        set_aside |= {vote.cast_by} if vote.id in own else set()
        if isinstance(vote, ProxyVote):
            tx.end_proxy_votes(vote.proxy, CORRECTED)
        else:
            tx.void_ballots(vote.decision, vote.seat, CORRECTED)
    return set_aside


def _restore_own_votes(tx: Transaction, before: Poll, after: Poll) -> bool:
    """Count again the vote that each person who can now vote had cast personally. Return whether there are any."""
    motion, returning = after.facts.decision, after.able - before.able
    if not returning or is_consensus(after.facts):
        return False
    hands = {vote.ballot for vote in tx.recorded_votes(motion.id) if vote.by_show_of_hands}
    ballots, choices = tx.ballots(motion.id, live_only=False), tx.proxy_votes_ever(motion.id)
    proxies = {proxy.id for proxy in after.facts.proxies_in_force}
    cast: list[CastBallotFact | ProxyVote] = [*list_last_cast(ballots)]
    cast += (choice for choice in list_last_cast(choices) if choice.proxy in proxies)
    voted = {ballot.seat for ballot in ballots if ballot.live}
    votes = [
        vote
        for vote in cast
        if (vote.seat, vote.cast_by) in returning and vote.ended in SET_ASIDE | {CORRECTED}
        if vote.id not in hands and vote.seat not in voted
    ]
    if not votes or _was_reworded(tx, motion):
        return False
    stakes = list_stakes(tx, motion)
    for vote in votes:
        restore_vote(tx, motion, vote)
    tell_restored(tx, motion, list_stakes(tx, motion) - stakes)
    return True


def _was_reworded(tx: Transaction, motion: Decision) -> bool:
    """Return whether a correction has changed the words or cost, so that an earlier vote was on something else."""
    recounts = (json.loads(event.bytes)["data"] for event in tx.entries_of(motion.body, RECOUNTED))
    return any(data["decision"] == motion.id and "text_sha" in data for data in recounts)


def _record_votes(tx: Transaction, before: Poll, after: Poll, edits: Edits) -> tuple[MissingVote, ...]:
    """Store the corrected hands or numbers. Return the new voters whose hands have not been given."""
    motion, room = after.facts.decision, after.facts.room
    is_agreed, count = room is None or room.agreed, after.facts.unnamed
    if edits.numbers is not None:
        count = UnnamedCount(votes_for=edits.numbers[0], votes_against=edits.numbers[1], abstentions=edits.numbers[2])
    elif is_agreed or edits.votes:
        count = None
    if count != after.facts.unnamed:
        store_count(tx, motion, count, by=edits.author)
    if is_agreed or count is not None:
        return ()
    cast = {(vote.seat, vote.cast_by) for votes in (tx.ballots, tx.proxy_votes) for vote in votes(motion.id)}
    missing = []
    at = min(motion.opened_at, (motion.closed_at or motion.opened_at) - JUST_AFTER)
    for hand in after.hands:
        for voter in (voter for voter in hand.voters if (voter.seat, voter.person) not in cast):
            if (choice := edits.votes.get(voter.seat)) is not None:
                store_hand(tx, motion, voter, choice, at=at, recorded_by=edits.author)
            elif voter.seat not in edits.votes and (voter.seat, voter.person) not in before.listed:
                missing.append(
                    MissingVote(decision=motion.id, seat=voter.seat, person=voter.person, is_proxy=bool(voter.proxy))
                )
    return tuple(missing)


def _store_result(
    tx: Transaction, stored: Decision, facts: DecisionFacts, edits: Edits, *, has_same_voter: bool
) -> None:
    motion, record = facts.decision, build_record(facts, at_close=True)
    outcome = decide(tx.terms_on(motion), record, at=motion.closed_at)
    changes: dict[str, Any] = {"outcome": outcome, "correction": motion.correction, "agreed": motion.agreed}
    is_still_waiting = has_same_voter and (is_waiting_tie(outcome) or is_tied_as_recorded(tx, facts))
    if not (edits.is_slip or is_still_waiting):  # A correction neither revives a casting vote nor passes it on.
        changes["casting_until"] = None
    data = describe_result(facts, outcome)
    if not tx.is_rehearsal:  # A preview's log is discarded, and this is a fifth of its work.
        data |= {"record": tx.text(serialize_record(record))}
    if is_reworded(stored, motion):
        changes |= _reword(tx, motion)
        words = {"title": tx.text(motion.stored_title), "text": tx.text(motion.text), "text_sha": changes["text_sha"]}
        data |= {**words, "class": motion.decision_class, "amount_pence": motion.amount_pence, **describe_cost(motion)}
    tx.update_decision(motion.id, had_slip=motion.had_slip, **changes)
    tx.log(motion.body, RECOUNTED, {**data, "correction": motion.correction}, decision=motion.id)
    if edits.wording is not None and edits.wording.budget and tx.funding(motion) is None:
        store_funding(tx, motion, edits.wording.budget, project="")


def is_reworded(before: Decision, after: Decision) -> bool:
    """Return whether the words, type or cost differ, so that a signature would no longer be for this motion."""
    names = ("stored_title", "text", "decision_class", "amount_pence", "lacks_cost")
    return any(getattr(before, name) != getattr(after, name) for name in names)


def _reword(tx: Transaction, motion: Decision) -> dict[str, Any]:
    """Void the signatory's answer, and return the changes that give a motion its new words and cost."""
    if (signature := tx.signature(motion.id)) is not None:
        tx.add(replace(signature, signed=False, reason="", at=tx.now(), voided_by=motion.correction))
    kept = {name: ids for name, ids in (motion.translated or {}).items() if hasattr(getattr(motion, name), "elsewhere")}
    return {
        "title": str(motion.stored_title),
        "text": str(motion.text),
        "translated": kept or None,
        "decision_class": motion.decision_class,
        "amount_pence": motion.amount_pence,
        "cost_confirmed_by": motion.cost_confirmed_by,
        "named_pence": motion.named_pence,
        "lacks_cost": motion.lacks_cost,
        "text_sha": text_digest(motion),
        "veto_until": None,
        "unopposed_at": None,
    }


def strike_out(tx: Transaction, motion: Decision, correction: str, *, is_slip: bool) -> Recount:
    """Take a motion that was never put out of the record. The form offers this only if no one voted personally."""
    for ballot in tx.ballots(motion.id):
        tx.void_ballots(motion.id, ballot.seat, CORRECTED)
    tx.update_decision(
        motion.id,
        state=DecisionState.WITHDRAWN,
        outcome=None,
        closed_at=None,
        correction=correction,
        had_slip=is_slip or None,
    )
    if is_slip:
        tx.update_decision(motion.id, is_removed=True)
    tx.log(motion.body, STRUCK_OUT, {"ref": motion.ref, "correction": correction}, decision=motion.id)
    return Recount(is_changed=True)


class _Counted(NamedTuple):
    scope: Scope
    decision: str
    entered_at: datetime
    choice: Choice | None


def add_proxy_edits(tx: Transaction, meeting: MeetingFacts, change: ProxyChange, edits: Mapping[str, Edits]) -> None:
    """Mark each decision under the change's items as one to which the proxy must be applied again."""
    mandate = find_counted_proxy(tx, meeting, change.person, change.mandate)
    if mandate is None:
        return
    for counted in _list_counted(tx, meeting, mandate.seat):
        if counted.scope.item.id in change.items:
            edits[counted.decision].proxies.append(mandate)


def find_counted_proxy(tx: Transaction, meeting: MeetingFacts, member: str, lodged_under: str) -> Mandate | None:
    """Return the proxy through which a member's votes count at a meeting, or else the one they were lodged under."""
    proxies = (mandate for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.PROXY)
    return next((mandate for mandate in proxies if mandate.given_by == member), None) or tx.mandate(lodged_under)


def list_miscounted(tx: Transaction, meeting: MeetingFacts, mandate: Mandate, items: Collection[str]) -> list[str]:
    """Return the items that were decided with another vote than the one that has since been lodged on `items`."""
    instructions = load_instructions(tx, mandate, meeting.meeting.id)
    lodged_at = {row.item: row.at for row in instructions.rows if row.recorded_by and row.item in items}
    miscounted = []
    for scope, _, entered_at, choice in _list_counted(tx, meeting, mandate.seat):
        times = (lodged_at.get(item.id) for item in (scope.item, *scope.headings, *scope.parts))
        is_lodged_since = any(at >= entered_at for at in times if at)
        if is_lodged_since and choice != read_choice(instructions.find_vote(scope).answer):
            miscounted.append(scope.item.id)
    return list(dict.fromkeys(miscounted))


def _list_counted(tx: Transaction, meeting: MeetingFacts, seat: str) -> Iterator[_Counted]:
    """Yield each decision with the instruction counted for the seat, unless that was set aside."""
    for motion in list_closed_motions(tx, meeting.meeting.id):
        proxies, tabled = tx.proxies(motion.id), tx.tabled(motion.id)
        live = (proxy for proxy in proxies if proxy.grantor == seat and proxy.state is OfferState.ACCEPTED)
        if tabled is not None and seat not in list_set_aside(proxies):
            choice = next((proxy.instruction for proxy in live), None)
            yield _Counted(find_motion_scope(tx, tabled), motion.id, motion.opened_at, choice)
    for question in list_questions(tx, meeting):
        if question.item is not None and question.answer is not None:
            yield _Counted(find_scope(tx, question.item), question.decision.id, question.at, question.choices.get(seat))
