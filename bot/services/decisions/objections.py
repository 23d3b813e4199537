"""Let a member object to a vote that was recorded for them, or deny that they were present or agreed."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_permission, not_met
from bot.services.decisions.interests import reseat_interests
from bot.services.decisions.ratification import settle_answer
from bot.services.decisions.recorded_attendance import (
    Counted,
    Counts,
    copy_denial,
    counted_as,
    find_departure,
    list_business_ids,
    list_counted_at,
    list_covered_seats,
    log_denial,
    said_of,
    told_of,
)
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.presiding import presides_there
from bot.services.participants.recusals import recusals_on
from bot.services.results.denials import denials, is_minuted, is_overruled
from bot.services.results.disputes import check_withdrawable, dispute_of, is_stopped
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import apply_denials, load_facts
from bot.services.shared_writes.messages import announce, is_new_post, notify, refresh_notification
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.set_aside_votes import end_set_aside, restore_members_vote
from bot.services.votes.ballots import BallotCast, CastBallot, cast_ballot
from bot.services.votes.proxies import CastForProxy, ProxyVoteCast, cast_for_proxy
from storage.facts import Act, Decision, DecisionState, RecordedVote
from storage.facts.around_meetings import Denial, Denies
from storage.message_keys import make_key, name_ballot, name_withdrawn_objection
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Deny:
    """A denial from someone who was recorded as present or agreeing. `words` is an optional explanation."""

    act: Act
    decision: str
    said: Denies
    words: str = ""
    claim: str = ""
    """With `agreeing`, the `Claim` that says what was true."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Denied:
    """`disputed` says whether the decision would fall without the members who deny being counted."""

    decision: str
    ref: str
    seat: str
    disputed: bool


def deny(tx: Transaction, command: Deny) -> Denied | Refusal | FieldErrors:
    """Record a member's denial of how they were counted at a meeting, replacing any earlier one.

    The announced result stays on record. The decision is disputed if it would not stand without them. Absence
    applies to the whole meeting, and any answer that has them present withdraws it.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts, person = load_facts(tx, decision), command.act.person
    recorded = counted_as(tx, facts, person)
    counted = recorded or (_find_objector(tx, decision) if command.said is Denies.NOTHING else None)
    roles = frozenset({Role.RECORDED_FOR} if counted else ())
    finding = check_permission("objection", roles, decision=decision, terms=tx.terms_on(decision), now=tx.now())
    if finding is not None or counted is None:
        return refuse(tx, "objection", finding, decision) if finding else refuse_unknown("no-recorded-vote")
    awaited = counted.seat in apply_denials(facts).presence_unsure
    if not awaited and (finding := _check_in_time(tx, decision, counted, command.said)) is not None:
        return refuse(tx, "objection", finding, decision)
    if (error := _check_answer(command, counted)) is not None:
        return FieldErrors(errors={"said": error})
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"words": problem})

    denial = _build_denial(tx, replace(command, decision=decision.id, words=words), counted)
    is_new = awaited or _is_new(tx, denial)
    is_covered = is_new and is_new_post(tx, "count-denied", decision, _name_notice(denial))
    if is_new:
        tx.add(denial)
        facts = load_facts(tx, decision)
        _process_denial(tx, facts, [denial])
        if recorded is not None:
            _refresh_notice(tx, decision, recorded)
    others = [] if denial.of_proxy else apply_to_meeting(tx, denial, is_announced=is_covered)
    if is_new:
        _announce_denial(tx, facts, denial, others)
    return Denied(decision=decision.id, ref=decision.ref, seat=counted.seat, disputed=_is_disputed(tx, facts))


def _check_answer(command: Deny, counted: Counted) -> Finding | None:
    """Return a finding if the answer repeats the record, or is not one that the form now offers."""
    is_absent_already = command.said is Denies.ABSENT and counted.how is Counts.UNLISTED
    is_offered = command.said is Denies.AGREEING and command.claim in counted.other_answers
    if not is_absent_already and (is_offered or not command.claim):
        return None
    is_same = bool(command.claim) and command.claim == counted.choice
    return Finding(code="objection-same" if is_same else "objection-stale", met=False, reading="entry")


def _refresh_notice(tx: Transaction, decision: Decision, counted: Counted) -> None:
    """Update the member's own notice of how they were counted, if they have one as well as the meeting's receipt."""
    about = told_of(decision, counted)
    if tx.posted_at(make_key("counted", about, counted.person)) is not None:
        refresh_notification(tx, "counted", decision, counted.person, about, data=said_of(counted))


def _find_objector(tx: Transaction, decision: Decision) -> Counted | None:
    """Find the actor's objection on a decision that has a vote for them, or no longer counts them, to withdraw it."""
    for denial in denials(tx, decision.id):
        if denial.person == tx.act.person:
            how = Counts.BY_PROXY if denial.of_proxy else Counts.SILENT
            return Counted(meeting=denial.meeting, seat=denial.seat, person=denial.person, by="", how=how, held_at="")
    return None


def _build_denial(tx: Transaction, command: Deny, counted: Counted) -> Denial:
    return Denial(
        team=tx.team,
        id=tx.new_id(),
        meeting=counted.meeting,
        decision=command.decision,
        seat=counted.seat,
        person=counted.person,
        said=Denies.AGREEING if counted.how.is_of_proxy and command.said is Denies.ABSENT else command.said,
        words=command.words,
        at=tx.now(),
        of_proxy=counted.how.is_of_proxy or None,
        claim=str(command.claim) or None,
    )


def apply_to_meeting(tx: Transaction, denial: Denial, *, is_announced: bool = False) -> list[str]:
    """Apply a member's answer on one decision to the others at that meeting, and follow up each that it affects.

    Each changed result is announced. With `is_announced`, its reference is returned for the caller's message instead.
    """
    is_late, affected = is_minuted(tx, denial.meeting), []
    for ident in list_business_ids(tx, denial.meeting):
        decision = tx.lock_decision(ident, exclusive=True) if ident != denial.decision else None
        if decision is None:
            continue
        facts = load_facts(tx, decision)
        changes = _list_changes(tx, facts, denial, is_late=is_late)
        if changes:
            was_stopped, before = is_stopped(tx, facts), outcome_now(tx, facts)
            copies = [copy_denial(tx, replace(denial, said=said), ident, seat) for seat, said in changes.items()]
            facts = load_facts(tx, decision)
            is_news = is_stopped(tx, facts) is not was_stopped or outcome_now(tx, facts) != before
            _process_denial(tx, facts, copies)
            if is_news and is_announced:
                affected.append(decision.ref)
            elif is_news:
                _announce_denial(tx, facts, copies[0], [])
    return affected


def _list_changes(tx: Transaction, facts: DecisionFacts, denial: Denial, *, is_late: bool) -> dict[str, Denies]:
    """Return the new answer for each of the member's seats on another decision. A late denial covers nothing new."""
    rows = [
        row for row in tx.denials(facts.decision.id) if (row.meeting, row.person) == (denial.meeting, denial.person)
    ]
    current = {row.seat: row.said for row in rows}
    changes = dict.fromkeys(() if is_late else list_covered_seats(tx, facts, denial), denial.said)
    if denial.said is Denies.ABSENT:
        if Denies.AGREEING in current.values() and is_stopped(tx, facts):
            return {}  # Replacing the objection that stops a decision could release its money.
    else:
        withdrawn = [row.seat for row in rows if _is_withdrawn_by(tx, row, denial)]
        if withdrawn and check_withdrawable(tx, facts.decision) is None:
            changes = dict.fromkeys(withdrawn, Denies.NOTHING) | changes
    return {seat: said for seat, said in changes.items() if said is not current.get(seat, Denies.NOTHING)}


def _is_withdrawn_by(tx: Transaction, earlier: Denial, denial: Denial) -> bool:
    """Return whether an answer other than absence takes back what the member said on another decision.

    Accepting that they missed a decision does not say that they were present for the others.
    """
    accepted_departure = find_departure(tx, denial) if denial.said is Denies.NOTHING else ""
    if earlier.said is Denies.ABSENT:
        return not accepted_departure
    is_same_departure = bool(accepted_departure) and accepted_departure == find_departure(tx, earlier)
    return earlier.said is Denies.AGREEING and is_same_departure


def record_absence(
    tx: Transaction, decision: Decision, seat: str, *, is_absent: bool, is_announced: bool = False
) -> list[str]:
    """Record or withdraw the absence of a member who objects to a vote that was recorded for them at a meeting.

    The caller announces the objection to that vote. `is_announced` and the result are as in `apply_to_meeting`.
    """
    tabled, person = tx.tabled(decision.id), tx.act.person
    if tabled is None or (is_absent and is_minuted(tx, tabled.meeting)):
        return []
    claims = [row for row in tx.denials(decision.id) if (row.meeting, row.person) == (tabled.meeting, person)]
    if not is_absent and all(row.said is not Denies.ABSENT for row in claims):
        return []
    for own_seat in [row.seat for row in claims] or [seat]:
        denial = Denial(
            team=decision.team,
            id=tx.new_id(),
            meeting=tabled.meeting,
            decision=decision.id,
            seat=own_seat,
            person=person,
            said=Denies.ABSENT if is_absent else Denies.NOTHING,
            words="",
            at=tx.now(),
        )
        tx.add(denial)
        log_denial(tx, decision.body, denial, disputed=_is_disputed(tx, load_facts(tx, decision)))
    return apply_to_meeting(tx, denial, is_announced=is_announced)


def dispute_attendance(tx: Transaction, meeting: str, seat: str, person: str) -> None:
    """Apply an officer's word that someone was never at a meeting to the decisions that have already counted them.

    A result that depends on them is disputed. Ticking them again does not undo that, as they may have arrived later.
    """
    denial = Denial(
        team=tx.team,
        id=tx.new_id(),
        meeting=meeting,
        decision="",
        seat=seat,
        person=person,
        said=Denies.ABSENT,
        words="",
        at=tx.now(),
        recorded_by=tx.act.person if tx.act.person != person else None,
    )
    apply_to_meeting(tx, denial)


def _check_in_time(tx: Transaction, decision: Decision, counted: Counted, kind: Denies) -> Finding | None:
    """Return a finding if it is too late to deny (minutes approved) or to retract a denial (matter reopened)."""
    terms = tx.terms_on(decision)
    if kind is Denies.NOTHING:
        return check_withdrawable(tx, decision)
    settled = (row for row in tx.settled_denials(counted.meeting) if (row.person, row.said) == (counted.person, kind))
    overruled = [row for row in settled if is_overruled(tx, row)]
    if any(kind is Denies.ABSENT or row.decision == decision.id for row in overruled):
        return not_met(terms, "objection-overruled", "minutes")
    approved = is_minuted(tx, counted.meeting)
    return not_met(terms, "counted-in-minutes", "minutes", ref=decision.ref) if approved else None


def _is_new(tx: Transaction, denial: Denial) -> bool:
    """Return whether a denial differs from the member's previous one. Having none counts as denying nothing."""
    last = next(
        (
            prior
            for prior in tx.denials(denial.decision)
            if (prior.meeting, prior.seat) == (denial.meeting, denial.seat)
        ),
        None,
    )
    if last is None or last.person != denial.person:
        return denial.said is not Denies.NOTHING
    return (last.said, last.claim, last.words) != (denial.said, denial.claim, denial.words or last.words)


def _is_disputed(tx: Transaction, facts: DecisionFacts) -> bool:
    dispute = dispute_of(tx, facts)
    return dispute is not None and not dispute.stands


def _process_denial(tx: Transaction, facts: DecisionFacts, stored: list[Denial]) -> None:
    """Log one member's denials, and resume any ratification that is no longer blocked."""
    decision = facts.decision
    for denial in stored:
        log_denial(tx, decision.body, denial, disputed=_is_disputed(tx, facts))
    settle_answer(tx, facts)


def _name_notice(denial: Denial) -> str:
    denied = f"{denial.decision}:{denial.meeting}:{denial.seat}"
    return f"{denied}:{Denies.NOTHING}" if denial.said is Denies.NOTHING else denied


def _announce_denial(tx: Transaction, facts: DecisionFacts, denial: Denial, others: list[str]) -> None:
    """Tell the channel, the secretariat and the recorder once about a denial, and once about its retraction.

    Further changes of mind update those two messages. `others` has the references of the other results that it affects.
    """
    decision, about = facts.decision, _name_notice(denial)
    recorders = {counted.by for counted in list_counted_at(tx, facts, denial.meeting, denial.person)}
    said = {"person": denial.person, "seat": denial.seat, "said": denial.said.value, "words": denial.words}
    data, author = {**said, "others": others}, denial.recorded_by or denial.person
    announce(tx, "count-denied", decision, data, about=about)
    for person in sorted({*recorders, *tx.officers(decision.body, SECRETARIAT), denial.person} - {author}):
        notify(tx, "count-denied", decision, person, about, data=data)


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectToVote:
    """An objection from the member for whom a vote was recorded. `words` is an optional reason."""

    act: Act
    decision: str
    words: str = ""
    ballot: str = ""
    """Which vote, for someone who also holds a proxy. By default it is the latest one in their own seat."""
    was_absent: bool = False
    """They were not at the meeting at which the vote was recorded. This applies to all of its business."""
    claim: str = ""
    """How they say that they voted: a `Choice`, or "none". Empty if they were not asked."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Objected:
    """`voided` says whether the ballot stopped counting. It is False after the close or for a replaced ballot."""

    decision: str
    ref: str
    ballot: str
    voided: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawObjection:
    """A member's request to withdraw their objection. `ballot` picks the vote, if they objected to several."""

    act: Act
    decision: str
    ballot: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectionWithdrawn:
    decision: str
    ref: str
    ballot: str


def object_to_vote(tx: Transaction, command: ObjectToVote) -> Objected | Refusal | FieldErrors:
    """Record a member's objection to a vote recorded in their name, void it, and notify those concerned.

    After the close the ballot is not voided, and the announced result stays on record with the objection. The decision
    is then disputed if it would not stand without that vote. The member can change or renew the objection for as long
    as the vote counts, unless a meeting has overruled it.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    votes = _list_disputable(tx, decision, command.ballot)
    roles = frozenset({Role.RECORDED_FOR} if votes else ())
    finding = check_permission("objection", roles, decision=decision, terms=terms, now=now)
    facts = load_facts(tx, decision)
    if (
        finding is None
        and votes[-1].objected_at
        and (votes[-1].overruled_by or votes[-1].ballot not in facts.live_votes)
    ):
        finding = not_met(terms, "already-objected", "membership", ballot=votes[-1].ballot)
    if (finding := finding or _check_minutes_open(tx, decision, votes[-1])) is not None:
        return refuse(tx, "objection", finding, decision)
    claim = command.claim if command.claim in (*Choice, "none") and not command.was_absent else None
    if claim is not None and claim == facts.live_votes.get(votes[-1].ballot):
        return FieldErrors(errors={"claim": Finding(code="objection-same", met=False, reading="entry")})
    words = clean_text(command.words, lines=True)
    if (problem := check_words(words, name="words", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"words": problem})
    return _store_objection(tx, facts, votes[-1], replace(command, words=words, claim=claim or ""))


def _store_objection(tx: Transaction, facts: DecisionFacts, vote: RecordedVote, command: ObjectToVote) -> Objected:
    """Store and announce an objection. One that replaces a standing objection keeps its time."""
    decision, now, words = facts.decision, tx.now(), command.words
    since, earlier_words = (vote.objected_at, vote.objection) if vote.disowned else (None, "")
    tx.object_to_recorded(decision.id, vote.ballot, since or now, words or earlier_words, command.claim or None)
    in_time = decision.state is DecisionState.OPEN and (decision.closes_at is None or now < decision.closes_at)
    voided = in_time and void_recorded_vote(tx, decision, vote, "objected")
    about, others = name_ballot(decision.id, vote.ballot), list[str]()
    if command.was_absent or (vote.disowned and vote.proxy is None):
        seat = next((other.seat for other in _list_disputable(tx, decision, "") if other.proxy is None), vote.seat)
        is_covered = is_new_post(tx, "vote-objected", decision, about)
        others = record_absence(tx, decision, seat, is_absent=command.was_absent, is_announced=is_covered)
    facts = load_facts(tx, decision)
    dispute = dispute_of(tx, facts)
    disputed = dispute is not None and not dispute.stands
    data = {"ballot": vote.ballot, "of_seat": vote.seat, "voided": voided, "disputed": disputed}
    logged_text = tx.text(words) if words else None
    tx.log(decision.body, "slack:ballot:objected", {**data, "words": logged_text}, decision=decision.id)

    notice = {"ballot": vote.ballot, "seat": vote.seat, "voided": voided}
    _notify_concerned(tx, decision, vote, about, {**notice, "absent": command.was_absent, "others": others})
    _refresh_receipt(tx, decision, vote, notice)
    return Objected(decision=decision.id, ref=decision.ref, ballot=vote.ballot, voided=voided)


def _check_minutes_open(tx: Transaction, decision: Decision, vote: RecordedVote) -> Finding | None:
    """Return a finding if a raised hand is in minutes that have been approved."""
    tabled = tx.tabled(decision.id) if vote.by_show_of_hands else None
    sitting = tx.sitting(tabled.meeting) if tabled else None
    if sitting is None or not sitting.has_approved_minutes:
        return None
    return not_met(tx.terms_on(decision), "counted-in-minutes", "minutes", ref=decision.ref)


def _list_disputable(tx: Transaction, decision: Decision, ballot: str) -> list[RecordedVote]:
    """Return the votes that others recorded for the actor, or only `ballot` if it is given. Proxy votes come first."""
    votes = (vote for vote in tx.recorded_votes(decision.id) if vote.can_be_disputed_by(tx.act.person))
    return sorted((vote for vote in votes if ballot in ("", vote.ballot)), key=lambda vote: vote.proxy is None)


def void_recorded_vote(tx: Transaction, decision: Decision, vote: RecordedVote, why: str) -> bool:
    """Stop a recorded vote from counting. Return False if it had already been replaced or had ended."""
    end_set_aside(tx, decision, {vote.ballot}, why)
    if vote.proxy is not None:
        if all(live.id != vote.ballot for live in tx.proxy_votes(decision.id)):
            return False
        tx.end_proxy_votes(vote.proxy, why)
        refresh_notification(tx, "proxy-ballot", decision, vote.person, vote.proxy, data={"proxy": vote.proxy})
        return True
    standing = tx.live_ballot(decision.id, vote.seat)
    if standing is None or standing.id != vote.ballot:
        return False
    tx.void_ballots(decision.id, vote.seat, why)
    if standing.capacity is Capacity.ALTERNATE:
        restore_members_vote(tx, decision, vote.seat)
    reseat_interests(tx, decision)
    return True


def _refresh_receipt(tx: Transaction, decision: Decision, vote: RecordedVote, data: Mapping[str, object]) -> None:
    """Update the vote's own receipt. One on a meeting's receipt gets its own only while the member can vote instead."""
    about = name_ballot(decision.id, vote.ballot)
    key = make_key("recorded-receipt", about, vote.person)
    if decision.state is DecisionState.OPEN or tx.posted_at(key) is not None:
        refresh_notification(tx, "recorded-receipt", decision, vote.person, about, data=data)


def withdraw_objection(tx: Transaction, command: WithdrawObjection) -> ObjectionWithdrawn | Refusal:
    """Withdraw an objection to a recorded vote, and resume whatever it had held up.

    While voting is open, the member casts the vote that was set aside as their own. This is refused once a new vote has
    taken the disputed result's place, because both would then be in force.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    votes = _list_disputable(tx, decision, command.ballot)
    roles = frozenset({Role.RECORDED_FOR} if votes else ())
    finding = check_permission("objection-end", roles, decision=decision, terms=terms, now=tx.now())
    vote = next((vote for vote in votes if _is_standing(facts, vote)), None)
    if finding is None and vote is not None:
        finding = check_withdrawable(tx, decision)
    if finding is not None or vote is None:
        return refuse(tx, "objection-end", finding or not_met(terms, "no-objection", "membership"), decision)
    choice = facts.live_votes.get(vote.ballot) or _cast_again(tx, decision, vote)
    if isinstance(choice, Refusal):
        return choice

    tx.withdraw_objection(decision.id, vote.ballot, tx.now())
    is_covered = is_new_post(tx, "vote-objected", decision, name_withdrawn_objection(decision.id, vote.ballot))
    others = record_absence(tx, decision, vote.seat, is_absent=False, is_announced=is_covered)
    facts = load_facts(tx, tx.decision(decision.id) or decision)
    _resume_decision(tx, facts, vote, choice, others)
    return ObjectionWithdrawn(decision=decision.id, ref=decision.ref, ballot=vote.ballot)


def _is_standing(facts: DecisionFacts, vote: RecordedVote) -> bool:
    """Return whether an objection still has an effect: it disputes a counted vote, or leaves an open one uncast."""
    if facts.decision.state is DecisionState.CLOSED or vote.ballot in facts.live_votes:
        return vote.disowned and vote.ballot in facts.live_votes
    return vote.disowned and vote.seat not in {*facts.answered, *(cast.seat for cast in facts.proxy_votes)}


def _cast_again(tx: Transaction, decision: Decision, vote: RecordedVote) -> Choice | Refusal:
    """Cast the vote that an objection set aside, with the checks that any vote of the member's own has."""
    result: object = None
    if vote.proxy is not None and (ended := tx.proxy_vote(vote.ballot)) is not None:
        result = cast_for_proxy(tx, CastForProxy(act=tx.act, proxy=vote.proxy, choice=ended.choice))
    for ballot in tx.ballots(decision.id, live_only=False):
        if ballot.id == vote.ballot:
            cast = CastBallot(
                act=tx.act, decision=decision.id, choice=ballot.choice, seat=vote.seat, reason=ballot.reason or ""
            )
            result = cast_ballot(tx, cast)
    if isinstance(result, BallotCast | ProxyVoteCast):
        return result.choice
    return result if isinstance(result, Refusal) else refuse_unknown("no-recorded-vote")


def _resume_decision(
    tx: Transaction, facts: DecisionFacts, vote: RecordedVote, choice: Choice, others: list[str]
) -> None:
    """Log and announce a withdrawn objection, and resume any pending ratification."""
    decision, dispute = facts.decision, dispute_of(tx, facts)
    data = {"ballot": vote.ballot, "of_seat": vote.seat}
    disputed = dispute is not None and not dispute.stands
    tx.log(decision.body, "slack:objection:withdrawn", {**data, "disputed": disputed}, decision=decision.id)
    about = name_withdrawn_objection(decision.id, vote.ballot)
    _notify_concerned(tx, decision, vote, about, {**data, "withdrawn": True, "others": others})
    receipt = {**data, "received": vote.received.value, "choice": choice.value}
    _refresh_receipt(tx, decision, vote, receipt)
    if decision.state is DecisionState.CLOSED:
        settle_answer(tx, facts)


def _notify_concerned(
    tx: Transaction, decision: Decision, vote: RecordedVote, about: str, data: Mapping[str, object]
) -> None:
    """Tell the channel, the recorder, the secretariat and the chair about an objection or its withdrawal."""
    announce(tx, "vote-objected", decision, data, about=about)
    people = {vote.recorded_by, *tx.officers(decision.body, SECRETARIAT)}
    people.update(list_acting_chairs(tx, get_body(tx, decision), decision))
    if (chair := presides_there(tx, decision)) and chair[1] not in recusals_on(tx, decision.id).people:
        people.add(chair[1])
    tabled = tx.tabled(decision.id)
    is_meeting_open = tabled is not None and tx.sitting_now(decision.body) == tabled.meeting
    prompt = {**data, "prompt": "meeting" if is_meeting_open else "vote"}
    for person in sorted(people - {vote.person}):
        notify(tx, "vote-objected", decision, person, about, data=prompt)
