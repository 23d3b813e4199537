"""Apply a matter's interests and rulings to its votes and agenda items.

A ruling sets votes aside, restores them or changes a closed outcome. An interest stays with its person when a seat
changes hands. One that is found after a decision brings a warning, and the count stands.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.rules.decision.participation import set_aside_lost_votes
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Capacity, Channel, Ruling
from bot.services.agenda.items import apply_to_item
from bot.services.agenda.later_business import share_kept_from
from bot.services.alternates.applied_mandates import restore_mandates
from bot.services.alternates.at_meetings import restore_deputies
from bot.services.alternates.cover import settle_cover
from bot.services.alternates.mandates import record_choice
from bot.services.alternates.stand_ins import ask_for_stand_in
from bot.services.alternates.vote_cover import (
    end_nomination,
    end_proxy,
    find_proxy_bar,
    restore_nominations,
    restore_proxies,
)
from bot.services.checks.permissions import check_timing
from bot.services.decisions.casting_vote import EndTie, end_due_tie
from bot.services.decisions.proposals import may_open_some
from bot.services.decisions.ratification import settle_answer
from bot.services.matters.headings import list_governed_motions
from bot.services.matters.interests import (
    MatterInterest,
    choose_seat,
    copy_fields,
    get_interest_id,
    has_interest,
    list_current_interests,
    list_decision_interests,
    list_heading_matters,
    list_part_matters,
    list_ruled_matters,
)
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.decision_roles import get_seat_holders, seats_of
from bot.services.participants.meeting_roles import list_arranging_actors
from bot.services.participants.presiding import Presiding, find_recorded_lift, presiding_over
from bot.services.participants.recusals import NOBODY, Recusals, has_declared, list_declared_on, recusals_on
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.disputes import list_successors
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.outcomes import outcome_now, overtaken
from bot.services.results.roll import list_participants
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.write_ups import find_release_time
from bot.services.shared_writes.messages import announce, notify, notify_each_time
from bot.services.shared_writes.ruling_requests import (
    announce_earlier_ruling,
    announce_predecessors_ruling,
    awaited,
    forward_awaited,
    forward_requests,
)
from bot.services.shared_writes.set_aside_votes import (
    RECUSED,
    is_ruled_out,
    list_stakes,
    restore_cover_votes,
    restore_own_votes,
    tell_restored,
)
from bot.services.votes.full_votes import call_vote_if_opposed, start_as_vote_if_contested
from storage.facts import (
    AgendaItem,
    CastBallotFact,
    Conflict,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    MatterRuling,
    Meeting,
    OfferState,
    Statement,
)
from storage.facts.absences import CoverAnswer
from storage.queries.outbox import StatusMessage
from storage.transaction import Transaction

_MOMENT = timedelta(microseconds=1)

KIND = "interest-after-decision"
TIME_TO_ANSWER = timedelta(minutes=15)


def can_bar_seat(tx: Transaction, decision: Decision, seat: str, person: str) -> bool:
    """Return whether a ruling on this person can bar the seat: they hold it, and no predecessor's vote counts."""
    if seat not in seats_of(tx, decision, person):
        return False
    ballot = tx.live_ballot(decision.id, seat)
    if ballot is None:
        return not _has_predecessors_proxy_vote(tx, decision, seat, person)
    if ballot.cast_by == person:
        return True
    if ballot.capacity is Capacity.SELF:
        return False
    named = (offer for offer in tx.nominations(decision=decision.id) if offer.seat == seat)
    senders = {offer.nominated_by for offer in named if offer.person == ballot.cast_by}
    return person in senders or seat in tx.elector_seats(decision.id, person)


def _has_predecessors_proxy_vote(tx: Transaction, decision: Decision, seat: str, person: str) -> bool:
    accepted = (proxy for proxy in tx.proxies(decision.id) if proxy.state is OfferState.ACCEPTED)
    return any(
        proxy.instruction or any(vote.proxy == proxy.id for vote in tx.proxy_votes(decision.id))
        for proxy in accepted
        if proxy.grantor == seat and proxy.lodged_by != person
    )


def reseat_interests(tx: Transaction, decision: Decision) -> None:
    """Update the seat that each interest bars, after a seat has changed hands or a predecessor's vote was set aside.

    A successor starts clear, and the person who rules is told of the predecessor's ruling.
    """
    conflicts = tx.conflicts(decision.id)
    holders = get_seat_holders(tx, decision, tx.electorate(decision.id)) if conflicts else {}
    for conflict in conflicts:
        held = seats_of(tx, decision, conflict.declared_by)
        # A seat that they gain during the vote is already counted in it, so the bar stays on the one that they had.
        seat = conflict.seat if conflict.seat in held else choose_seat(conflict.seat, held)
        is_vacated = conflict.bars_seat and holders.get(seat) is None
        bars_seat = is_vacated or can_bar_seat(tx, decision, seat, conflict.declared_by)
        if (seat, bars_seat) == (conflict.seat, conflict.bars_seat):
            continue
        tx.reseat_conflict(conflict.id, seat, bars_seat=bars_seat)
        data = {"conflict": conflict.id, "of_seat": seat, "bars_seat": bars_seat}
        tx.log(decision.body, "slack:conflict:reseated", data, decision=decision.id)
        if conflict.bars_seat and holders.get(conflict.seat) not in (None, conflict.declared_by):
            announce_predecessors_ruling(tx, decision, conflict, holders[conflict.seat])


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingEffect:
    """What a ruling did to the votes on an open decision."""

    voided: tuple[str, ...] = ()
    """The IDs of the ballots that it set aside."""
    own: str = ""
    """The one among them that the member cast."""
    restored: tuple[str, ...] = ()
    """What counts again for the member who is told of the ruling, as values of `Counting`."""
    lodged: str = ""
    """What it did to the member's votes on agenda items that are still to be taken, as `find_lodged_effect` says."""


NO_EFFECT = RulingEffect()


def carry_out_ruling(
    tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, *, by: str, at: datetime, told: str = ""
) -> RulingEffect:
    """Record a ruling on an open decision, set aside what it bars, and restore what is no longer barred.

    `told` is a person who needs no separate notice about their own vote, because the ruling's message includes it.
    """
    earlier = recusals_on(tx, decision.id)
    can_restore = earlier != NOBODY or ruling is Ruling.SEND_ALTERNATE
    stakes = list_stakes(tx, decision) if can_restore else None
    tx.rule_conflict(conflict.id, ruling, by, at)
    voided = _withhold(tx, decision, told) if ruling.recuses else ()
    if stakes is not None:
        _restore(tx, decision, _list_seats_concerned(tx, decision, conflict))
    restore_mandates(tx, decision, earlier)
    restored = frozenset() if stakes is None else list_stakes(tx, decision) - stakes
    tell_restored(tx, decision, (stake for stake in restored if stake.person != told))
    ids = tuple(ballot.id for ballot in voided)
    data = {"conflict": conflict.id, "ruling": ruling.value, "voided": list(ids), "of_seat": conflict.seat}
    tx.log(decision.body, "slack:conflict:ruled", data, decision=decision.id)
    ask_for_stand_in(tx, decision)
    return RulingEffect(
        voided=ids,
        own=next((ballot.id for ballot in voided if ballot.cast_by == told), ""),
        restored=tuple(sorted({stake.what.value for stake in restored if stake.person == told})),
    )


def _list_seats_concerned(tx: Transaction, decision: Decision, conflict: Conflict) -> set[str]:
    """Return the seats in which the person with this interest has voted, or has given or held cover."""
    person, proxies = conflict.declared_by, tx.proxies(decision.id)
    return {
        conflict.seat,
        *(ballot.seat for ballot in tx.ballots(decision.id, live_only=False) if ballot.cast_by == person),
        *(answer.seat for answer in tx.statements(decision.id, standing_only=False) if answer.person == person),
        *(n.seat for n in tx.nominations(decision=decision.id) if person in (n.person, n.nominated_by)),
        *(proxy.grantor for proxy in proxies if person in (proxy.holder_person, proxy.lodged_by)),
    }


def _restore(tx: Transaction, decision: Decision, seats: set[str]) -> None:
    """A seat has one vote, so the member's own comes back first, then their proxy, and then a deputy's."""
    restore_own_votes(tx, decision, seats)
    restore_proxies(tx, decision, seats)
    restore_nominations(tx, decision, seats)
    restore_deputies(tx, decision)
    restore_cover_votes(tx, decision, seats)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)


def _withhold(tx: Transaction, decision: Decision, told: str) -> tuple[CastBallotFact, ...]:
    """Set aside the ballots, responses, proxies and nominations that rulings bar, and return those ballots."""
    facts = load_facts(tx, decision)
    ruled, voided = facts.ruled, tuple(ballot for ballot in facts.ballots if is_ruled_out(facts, ballot))
    for ballot in voided:
        tx.mark_ballot(ballot, RECUSED)
        if ballot.cast_by != told:
            data = {"ballot": ballot.id, "seat": ballot.seat, "why": RECUSED}
            notify_each_time(tx, "ballot-void", decision, ballot.cast_by, f"{decision.id}:{ballot.id}", data=data)
    # The count leaves out a response in a barred seat. It has to make way only if someone else can respond there.
    for answer in facts.consensus.values():
        if answer.person in ruled.people and answer.seat not in ruled.seats - ruled.for_alternates:
            tx.update(Statement, answer.id, ended=RECUSED)
    for proxy in facts.proxies:
        if proxy.state in LIVE_OFFER_STATES and (why := find_proxy_bar(proxy, ruled)):
            end_proxy(tx, decision, proxy, why)
    if decision.channel is Channel.REMOTE:
        reseat_interests(tx, decision)
    _end_barred_alternates(tx, decision, recusals_on(tx, decision.id))
    return voided


def _end_barred_alternates(tx: Transaction, decision: Decision, recusals: Recusals) -> None:
    """End the nominations that rulings bar. If the seat keeps its vote and has not used it, notify its member.

    At a meeting no one is notified, because the deputy only sits out one item and covers the rest.
    """
    is_at_meeting = decision.channel is Channel.MEETING
    barred, holders = recusals.seats - recusals.for_alternates, tx.holders(decision.body)
    for offer in tx.nominations(decision=decision.id):
        if offer.state not in LIVE_OFFER_STATES or not (offer.seat in barred or offer.person in recusals.people):
            continue
        end_nomination(tx, decision, offer, RECUSED, is_silent=is_at_meeting)
        if is_at_meeting:
            continue
        member = holders.get(offer.seat)
        if offer.seat not in barred and member is not None and tx.live_ballot(decision.id, offer.seat) is None:
            data = {"nomination": offer.id, "why": RECUSED, "seat": offer.seat}
            notify_each_time(tx, "alternate-ended", decision, member, offer.id, data=data)


def too_late_to_rule(tx: Transaction, decision: Decision, conflict: Conflict, now: datetime) -> Finding | None:
    """Return why it is too late to rule on a conflict, or None if it is not.

    After the deadline, a ruling is allowed only if the result or a ratification is waiting for it, and an existing
    ruling cannot be changed.
    """
    late = check_timing("ballot", decision, now)
    if late is None or decision.state is not DecisionState.CLOSED:
        return late
    if conflict.ruling is None and (superseded := overtaken(tx, decision, "conflicts")) is not None:
        return superseded
    is_awaited = any(entry.id == conflict.id for entry in awaited(tx, load_facts(tx, decision)))
    return None if is_awaited else late


def rule_after_close(tx: Transaction, decision: Decision, conflict: Conflict, ruling: Ruling, now: datetime) -> None:
    """Record a ruling on a closed decision and announce the new outcome. Ballots and the stored result are kept."""
    tx.rule_conflict(conflict.id, ruling, tx.act.person, ruled_since(decision, now))
    facts = load_facts(tx, decision)
    outcome = outcome_now(tx, facts)
    if outcome is None:
        return
    data = {"conflict": conflict.id, "ruling": ruling.value, "of_seat": conflict.seat}
    effect = {"result": outcome.result.value, "waiting_for": sorted(outcome.waiting_for)}
    tx.log(decision.body, "slack:conflict:ruled-after-close", {**data, **effect}, decision=decision.id)
    notice = {**data, "by": tx.act.person}
    announce(tx, "ruling-given", decision, notice, about=conflict.id)
    notify(tx, "ruled-after-close", decision, conflict.declared_by, conflict.id, data=notice)
    settle_answer(tx, facts)


def ruled_since(decision: Decision, now: datetime) -> datetime:
    """Return the timestamp for a ruling given now. On a closed decision it is always later than the close."""
    return now if decision.closed_at is None else max(now, decision.closed_at + _MOMENT)


def warn_of_decisive_votes(tx: Transaction, matter: str, member: str) -> None:
    """Tell the Chair and signatories of each decision on the matter that would differ without the member."""
    for decision in _list_standing(tx, matter):
        if not has_declared(tx, decision.id, member):
            _warn_if_decisive(tx, decision, member)


def warn_of_later_bars(tx: Transaction, matter: str) -> None:
    """Give that warning for each bar that a decision on the matter, its parts or its headings was taken without.

    No one is told twice about one member and decision, so a ruling that follows a late declaration adds nothing.
    """
    for related in (matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)):
        for decision in _list_standing(tx, related):
            known = set(map(get_interest_id, list_declared_on(tx, decision.id)))
            for interest in list_current_interests(tx, decision):
                if interest.recuses and interest.id not in known:
                    _warn_if_decisive(tx, decision, interest.declared_by, interest.ruling)


def hold_warnings(tx: Transaction, item: AgendaItem) -> None:
    """Delay the warnings just given about an item, while its recorder is asked when the member stood back.

    Without an answer, they go out with the result itself, or soon if that has been announced.
    """
    soon = tx.now() + TIME_TO_ANSWER
    for motion in list_governed_motions(tx, item):
        tx.hold_about(motion.id, KIND, max(soon, find_release_time(tx, motion) or soon))


def release_warnings(tx: Transaction, item: AgendaItem, member: str) -> None:
    tx.release_messages([warning.key for warning in _list_warnings(tx, item, member)])


def discard_warnings(tx: Transaction, item: AgendaItem, member: str) -> None:
    """Drop the held warnings about a member, because a correction now says what they did."""
    if warnings := _list_warnings(tx, item, member):
        tx.discard_held_messages([warning.key for warning in warnings])


def release_warnings_at_close(tx: Transaction, meeting: Meeting) -> None:
    """Send any warnings that are still held. The meeting itself can no longer vote again."""
    for tabled in tx.tabled_at(meeting.id):
        for warning in tx.status_messages(tabled.decision, KIND):
            if warning.data.get("offer") == "meeting":
                offer = _choose_offer(tx, meeting.body, warning.to)
                tx.replace_message_data(warning.key, {**warning.data, "offer": offer})
            tx.release_messages([warning.key])


def _list_warnings(tx: Transaction, item: AgendaItem, member: str) -> list[StatusMessage]:
    warnings = (row for motion in list_governed_motions(tx, item) for row in tx.status_messages(motion.id, KIND))
    return [warning for warning in warnings if warning.data.get("member") == member]


def _list_standing(tx: Transaction, matter: str) -> list[Decision]:
    closed = (decision for decision in tx.matter_decisions(matter) if decision.current_state is DecisionState.CLOSED)
    return [decision for decision in closed if not list_successors(tx, decision)]


def _warn_if_decisive(tx: Transaction, decision: Decision, member: str, bar: Ruling | None = None) -> None:
    facts = load_facts(tx, decision).as_confirmed
    bars_deputy = bar not in (None, Ruling.SEND_ALTERNATE)
    if (result := _find_result_resting_on(tx, facts, member, bars_deputy=bars_deputy)) is not None:
        warn_officers(tx, KIND, decision, member, is_carried=result is Result.CARRIED, is_barred=bar is not None)


def _find_result_resting_on(tx: Transaction, facts: DecisionFacts, member: str, *, bars_deputy: bool) -> Result | None:
    """Return the result if barring the member would have changed it.

    In a secret ballot every voter is tried, so that the warning doesn't show how this one voted.
    """
    terms, record, closed_at = tx.terms_on(facts.decision), build_record(facts), facts.decision.closed_at
    outcome = judge_votes(terms, record, at=closed_at)
    result = outcome.result
    participants = [participant for participant in list_participants(tx, terms, facts, outcome) if participant.seat]
    seats = {
        participant.seat
        for participant in participants
        if participant.person == member and (bars_deputy or not participant.through_deputy)
    }
    if not seats or result not in (Result.CARRIED, Result.LOST):
        return None
    used = {participant.seat for participant in participants}
    trials = [{seat} for seat in used] if terms.ballots.shown == "never" else [seats]
    barred = (set_aside_lost_votes(record, replace(record, recused=record.recused | trial)) for trial in trials)
    return result if any(judge_votes(terms, other, at=closed_at).result is not result for other in barred) else None


def warn_officers(
    tx: Transaction, kind: str, decision: Decision, member: str, *, is_carried: bool, **details: object
) -> None:
    """Tell the Chair, who is offered a new vote, and any signatories that a result rests on a member."""
    terms, body = tx.terms_on(decision), get_body(tx, decision)
    tabled = tx.tabled(decision.id)
    is_in_session = tabled is not None and tabled.meeting == tx.sitting_now(decision.body)
    offered = list_acting_chairs(tx, body, decision, may=lambda person: not has_interest(tx, decision.matter, person))
    about = {"member": member, **details}
    for person in offered:
        data = {**about, "offer": "meeting" if is_in_session else _choose_offer(tx, decision.body, person)}
        notify(tx, kind, decision, person, f"{decision.id}:{member}", data=data)
    is_signed_for = terms.decision_class(decision.judged_as).needs_signature and not decision.rescinds
    if is_carried and terms.signature is not None and is_signed_for:
        for person in set(tx.officers(decision.body, terms.signature.office)).difference(offered):
            notify(tx, kind, decision, person, f"{decision.id}:{member}", data={**about, "offer": ""})


def _choose_offer(tx: Transaction, body_id: str, person: str) -> str:
    """Offer a vote between meetings to someone who may start one, and the next agenda to anyone else."""
    body = tx.body(body_id)
    terms = tx.terms(body.terms) if body else None
    capacities = list_arranging_actors(tx, body_id, terms, person) if terms else ()
    return (
        "vote" if terms and any(may_open_some(terms, actor, Channel.REMOTE).met for actor in capacities) else "agenda"
    )


# Apply a matter's interests and rulings to each of its votes and agenda items that is not over.
# The matter is the source. An occasion keeps an entry for each interest that applied to it, as it keeps its electorate,
# so that a closed vote can be recounted after a ruling has been changed.


def record_ruling(
    tx: Transaction,
    occasion: Decision | AgendaItem,
    entry: Conflict | ItemConflict,
    ruling: Ruling,
    reason: str = "",
    *,
    by: str = "",
    at: datetime | None = None,
    lifted: Mapping[str, Ruling] | None = None,
    told: str = "",
) -> tuple[str, ...]:
    """Store a ruling, by default the actor's, and apply it wherever the matter is open or waits for it.

    With `by`, the actor only records what happened. `lifted` has the bars that this lifts on their word, by matter.
    `told` is a member whose message about an item's ruling will say what counts again on its motion. Return that.
    `at` is when the ruling was first given, if a restore lost it.
    """
    interest = get_interest_id(entry)
    matters = list_ruled_matters(tx, occasion.matter, interest)
    for matter in matters:
        matter_ruling = MatterRuling(
            team=tx.team,
            id=tx.new_id(),
            body=occasion.body,
            matter=matter,
            interest=interest,
            ruling=ruling,
            ruled_by=by or tx.act.person,
            ruled_at=at or tx.now(),
            reason=reason,
            recorded_by=tx.act.person if by else None,
            lifted=lifted.get(matter) if lifted else None,
        )
        tx.add(matter_ruling)
    if reason:
        data = {"conflict": entry.id, "interest": interest, "ruling": ruling.value, "reason": tx.text(reason)}
        tx.log(occasion.body, "slack:conflict:ruling-changed", data)
    related = _list_related(tx, occasion.matter)
    restored = _apply_to_matters(tx, related, "" if ruling.recuses else told)
    for matter in matters:
        _apply_to_closed_votes(tx, matter, entry, ruling)
    for matter in related:
        request_rulings(tx, matter)
    if ruling.recuses:
        warn_of_later_bars(tx, occasion.matter)
    if ruling is Ruling.SEND_ALTERNATE:
        record_choice(tx, occasion.body, entry.declared_by, interest, CoverAnswer.AWAY)
    settle_cover(tx, occasion.body)  # The caller seats the deputy, or keeps the messages back after a restore.
    return restored


def _apply_to_closed_votes(tx: Transaction, matter: str, entry: Conflict | ItemConflict, ruling: Ruling) -> None:
    interest = get_interest_id(entry)
    for decision in _lock_decisions(tx, matter, DecisionState.CLOSED):
        for conflict in tx.conflicts(decision.id):
            if get_interest_id(conflict) == interest and too_late_to_rule(tx, decision, conflict, tx.now()) is None:
                if entry.in_error is InError.AGREED:
                    tx.mark_in_error(conflict, InError.AGREED)
                rule_after_close(tx, decision, conflict, ruling, tx.now())
        end_due_tie(tx, EndTie(act=tx.act, decision=decision.id))  # The ruling may take the casting vote away.


def join_matters(tx: Transaction, source: str, target: str) -> None:
    """Make the matter `source` part of `target`, so that each has the interests and rulings of both."""
    if source != target:
        share_kept_from(tx, source, target)
        tx.merge_matters(source, target)
        apply_interests(tx, target)
        warn_of_later_bars(tx, target)


def apply_interests(tx: Transaction, matter: str) -> None:
    """Bring every vote and agenda item of a matter that is not over up to date with its interests."""
    matters = _list_related(tx, matter)
    _apply_to_matters(tx, matters, "")
    for related in matters:
        request_rulings(tx, related)


def _list_related(tx: Transaction, matter: str) -> list[str]:
    return [matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)]


def _apply_to_matters(tx: Transaction, matters: list[str], told: str) -> tuple[str, ...]:
    """Items go first, because a motion reads its parts. Return what counts again on a motion for the person `told`."""
    for matter in matters:
        for item in tx.matter_items(matter):
            apply_to_item(tx, item, announce=False)
    return tuple(sorted({what for matter in matters for what in _apply_to_open_votes(tx, matter, told)}))


def request_rulings(tx: Transaction, matter: str) -> None:
    """Send each of a matter's outstanding requests to the people who can now answer it."""
    decisions = tx.matter_decisions(matter)
    if decisions or tx.matter_items(matter):
        forward_requests(tx, matter)
        forward_awaited(tx, decisions)


def _apply_to_open_votes(tx: Transaction, matter: str, told: str) -> list[str]:
    restored: list[str] = []
    for decision in _lock_decisions(tx, matter, DecisionState.OPEN):
        if decision.closes_at is None or tx.now() < decision.closes_at:
            restored += apply_to_decision(tx, decision, told=told if decision.channel is Channel.MEETING else "")
            call_vote_if_opposed(tx, decision)
            if decision.channel is Channel.MEETING:
                start_as_vote_if_contested(tx, decision)
    return restored


def _lock_decisions(tx: Transaction, matter: str, state: DecisionState) -> list[Decision]:
    listed = (decision for decision in tx.matter_decisions(matter) if decision.state is state)
    locked = (tx.lock_decision(decision.id, exclusive=True) for decision in listed)
    return [decision for decision in locked if decision is not None and decision.state is state]


def apply_to_decision(tx: Transaction, decision: Decision, *, told: str = "") -> list[str]:
    """Give an open decision an entry for each interest in its matter, with the ruling that applies now.

    Return what counts again for the person `told`, who gets no separate notice of it.
    """
    interests = [_as_applied(tx, decision, interest) for interest in list_decision_interests(tx, decision)]
    entries = {get_interest_id(conflict): conflict for conflict in tx.conflicts(decision.id)} if interests else {}
    added, restored = [], list[str]()
    # Rulings go first, because they affect who can rule on the other interests.
    for interest in sorted(interests, key=lambda interest: interest.ruling is None):
        conflict = entries.get(interest.id)
        if conflict is None and (conflict := _add_to_decision(tx, decision, interest)) is not None:
            added.append(conflict.id)
        if (
            conflict
            and interest.ruling
            and interest.ruled_by
            and interest.ruled_at
            and (conflict.ruling, conflict.in_error) != (interest.ruling, interest.in_error)
        ):
            if conflict.in_error is not interest.in_error:
                tx.mark_in_error(conflict, interest.in_error)
            ruling, by, at = interest.ruling, interest.ruled_by, interest.ruled_at
            restored += carry_out_ruling(tx, decision, conflict, ruling, by=by, at=at, told=told).restored
    if added:
        forward_requests(tx, decision.matter)
    if added and decision.channel is Channel.REMOTE and tx.now() < (decision.closes_at or tx.now()):
        for conflict in tx.conflicts(decision.id):
            if conflict.id in added:
                announce_earlier_ruling(tx, decision, conflict)
    return restored


def _as_applied(tx: Transaction, decision: Decision, interest: MatterInterest) -> MatterInterest:
    """A recorder's word that a barred member took part in a meeting is no ruling on a decision between meetings."""
    if decision.channel is Channel.MEETING or find_recorded_lift(tx, interest, decision.matter) is None:
        return interest
    return replace(interest, ruling=None, ruled_by=None, ruled_at=None)


def _add_to_decision(tx: Transaction, decision: Decision, interest: MatterInterest) -> Conflict | None:
    terms, held = tx.terms_on(decision), seats_of(tx, decision, interest.declared_by)
    seat = choose_seat(interest.seat, held)
    is_alone = terms.channels[decision.channel].alone
    # No one else votes on a chair's action, so it waits for no ruling on anyone else.
    is_irrelevant = is_alone and interest.ruling is None and interest.declared_by != decision.opened_by
    if seat not in terms.seat_ids or is_irrelevant or interest.in_error is InError.AGREED:
        return None
    fields = copy_fields(tx, interest, is_confidential=decision.confidential is not None)
    conflict = Conflict(
        **fields,
        decision=decision.id,
        part=interest.part,
        seat=seat,
        bars_seat=can_bar_seat(tx, decision, seat, interest.declared_by),
    )
    if interest.ruling is None and not is_alone:
        store_declaration(tx, decision, conflict, presiding_over(tx, decision, terms, conflict))
        return conflict
    asked = presiding_over(tx, decision, terms, conflict).person if interest.ruling is None else None
    tx.add(replace(conflict, asked=asked))
    data = {"conflict": conflict.id, "of_seat": seat, "interest": interest.id}
    tx.log(decision.body, "slack:conflict:brought", data, decision=decision.id)
    return conflict


def store_declaration(tx: Transaction, decision: Decision, conflict: Conflict, ruler: Presiding) -> None:
    """Store and log an interest in a decision that has no ruling yet, and refresh the messages that mention it."""
    tx.add(replace(conflict, asked=ruler.person))
    facts = {"conflict": conflict.id, "seat": conflict.seat, "kind": conflict.kind}
    data = {**facts, "nature": tx.text(conflict.nature), "asked": ruler.person, "as": ruler.as_what}
    if conflict.recorded_by:
        data["of"] = conflict.declared_by
    tx.log(decision.body, "slack:conflict:declared", data, decision=decision.id)
