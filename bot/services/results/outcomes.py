"""Work out a decision's outcome, as announced or as it is now, and the approvals that it still needs."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Capacity, Channel
from bot.services.checks.permissions import not_met
from bot.services.participants.attendance import latest
from bot.services.results.facts import DecisionFacts
from bot.services.results.rules_input import build_record, load_facts
from storage.facts import AgendaItem, Decision, DecisionState, ItemState, Said, Statement
from storage.facts.record_corrections import CorrectionState, Hold
from storage.transaction import Transaction

SETTLED = frozenset({Result.CARRIED, Result.LOST, Result.TIED, Result.DISPUTED, Result.NOT_RATIFIED, Result.VETOED})
"""Results after which a matter is no longer for a meeting to decide."""
A_WORD = OPEN_QUESTIONS
UNDECIDED = frozenset({Result.INQUORATE, Result.NO_CONSENSUS, Result.REFERRED, Result.DEFERRED})
"""Results that leave a matter as it was before."""

APPROVAL = "approval"
"""The type of the task that a member marks as done once their organisation has approved."""
_FOLLOWS = frozenset({Result.CARRIED, Result.DEFERRED})
"""The results that need the approval: to carry a decision out, or to take it at the next meeting."""


def ended(tx: Transaction, decision: Decision) -> Outcome | None:
    """Return a decision's announced outcome, recomputed if it awaited a ruling, confirmation or casting vote.

    It is also recomputed if it counted a deputy whom the member has since disowned.
    """
    announced = decision.outcome if decision.withdrawn_at is None else None
    if announced is None:
        return None
    if decision.hold or announced.waiting_for & A_WORD or _has_disowned_deputy(tx, decision):
        return outcome_now(tx, load_facts(tx, decision))
    return announced


def _has_disowned_deputy(tx: Transaction, decision: Decision) -> bool:
    """Return whether the announced figures may include a deputy who was not sent, or was sent without a vote."""
    findings = decision.outcome.findings if decision.outcome else ()
    if all(finding.code != "alternates-unconfirmed" for finding in findings):
        return False
    tabled = tx.tabled(decision.id)
    answers = latest(tx.sendings(tabled.meeting)).values() if tabled else ()
    return any(answer.sent is False or answer.attends for answer in answers)


def outcome_now(tx: Transaction, facts: DecisionFacts) -> Outcome | None:
    """Recompute a decision's outcome, including later signatures and ratification. None if open or withdrawn."""
    return tx.derive_once(_decide_now, facts.decision.id, facts)


def _decide_now(tx: Transaction, facts: DecisionFacts) -> Outcome | None:
    if facts.decision.current_state is not DecisionState.CLOSED:
        return None
    record = build_record(heard_in_time(tx, facts))
    return decide(tx.terms_on(facts.decision), record, at=facts.decision.closed_at)


def awaits_second_person(outcome: Outcome | None) -> bool:
    """Return whether the votes are counted, and someone has yet to confirm the record, a nomination or a deputy."""
    if outcome is None:
        return False
    return Waiting.CONFIRMATION in outcome.waiting_for or outcome.awaits_nomination or outcome.awaits_deputy


def find_recorded_outcome(tx: Transaction, decision: Decision, outcome: Outcome | None) -> Outcome | None:
    """Return what `outcome` will be if all is confirmed as it was recorded, or None if it awaits no second person."""
    if not awaits_second_person(outcome):
        return None
    record = build_record(heard_in_time(tx, load_facts(tx, decision).as_confirmed))
    alternates = tuple(replace(alternate, unconfirmed=False) for alternate in record.alternates)
    record = replace(record, alternates=alternates, stand_in_unconfirmed=False)
    return decide(tx.terms_on(decision), record, at=decision.closed_at)


def opened_again(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return the later decisions that take the place of this one, so that nothing more follows from it.

    A carried decision gives way only to another that was carried. Any other gives way as soon as a new vote starts.
    A result that is waiting does not give way to a replacement that has yet to be confirmed.
    """
    if not has_later_version(tx, decision):
        return ()
    if _find_result(tx, decision, as_confirmed=True) is Result.CARRIED and not _is_left_unconfirmed(tx, decision):
        return list_replacements(tx, decision)
    return _list_overriding_votes(tx, decision)


def _list_overriding_votes(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return the later votes that stop a decision which is not in force.

    An unconfirmed defeat does stop it, or it could be completed and paid after members had turned it down. A tie is
    never revived, because its casting vote would hold up the meeting.
    """
    later = list_later_votes(tx, decision)
    outcome = ended(tx, decision) if later else None
    if outcome is None or outcome.result is not Result.UNDETERMINED or not outcome.waiting_for:
        return later
    overriding: list[Decision] = []
    for vote in later:
        if is_unconfirmed_replacement(tx, vote) or _await_one_nomination(tx, decision, vote):
            overriding += _list_overriding_votes(tx, vote)
        else:
            overriding.append(vote)
    return tuple(overriding)


def is_unconfirmed_replacement(tx: Transaction, vote: Decision) -> bool:
    """Return whether a later version will be carried once a second person confirms it."""
    return is_unconfirmed(tx, vote) and _find_result(tx, vote, as_confirmed=True) is Result.CARRIED


def _await_one_nomination(tx: Transaction, *motions: Decision) -> bool:
    """Return whether one answer from the Chair will decide all these motions together."""
    outcomes = [ended(tx, motion) for motion in motions]
    if not all(outcome is not None and outcome.awaits_nomination for outcome in outcomes):
        return False
    return len({tabled.meeting for motion in motions if (tabled := tx.tabled(motion.id))}) == 1


def has_later_version(tx: Transaction, decision: Decision) -> bool:
    """Return whether any decision could take this one's place. It counts no votes, so it is quick."""
    if tx.opened_again(decision.id):
        return True
    versions = list_versions(tx, decision) if decision.again_of else ()
    return any(get_closing_order(version) > get_closing_order(decision) for version in versions)


def list_stopped_by_corrections(tx: Transaction, meeting: str) -> list[Decision]:
    """Return the later decisions that followed from a result corrected at this meeting, and await a meeting's word."""
    previews = (row.preview for row in tx.record_corrections(meeting, CorrectionState.APPLIED) if row.preview)
    decisions = map(tx.decision, dict.fromkeys(name for preview in previews for name in preview.later))
    return [row for row in decisions if row and row.hold is Hold.RELIED and not opened_again(tx, row)]


def list_versions(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return every decision on the same proposal, oldest first: the original and all that were put in its place."""
    while decision.again_of is not None and (earlier := tx.decision(decision.again_of)) is not None:
        decision = earlier
    versions = [decision]
    for version in versions:
        versions.extend(tx.opened_again(version.id))
    return tuple(sorted(versions, key=lambda version: (version.opened_at, len(version.ref), version.ref)))


def get_closing_order(decision: Decision) -> tuple[datetime, datetime, int, str]:
    """Return a key that sorts decisions in the order in which they were taken."""
    return decision.closed_at or decision.opened_at, decision.opened_at, len(decision.ref), decision.ref


def can_replace(channel: Channel, earlier: Decision) -> bool:
    """Return whether a decision in this channel can replace another. Chair's action never replaces a vote."""
    return channel is not Channel.URGENT or earlier.channel is Channel.URGENT


def find_rescinded(tx: Transaction, decision: Decision) -> Decision | None:
    """Return the decision that a rescission is about, going back past earlier attempts. None for any other decision."""
    earlier = decision
    while earlier.rescinds and (before := tx.decision(earlier.again_of or "")) is not None:
        earlier = before
    return None if earlier.rescinds or not decision.rescinds else earlier


def would_end(tx: Transaction, later: Decision, earlier: Decision) -> bool:
    """Return whether a version of a proposal, once carried, takes the place of an earlier one.

    A rescission ends the decision that it names, and whatever had been put in that one's place without effect. It
    leaves alone a chair's action that was additional, and a replacement that was carried while it was open.
    """
    original = find_rescinded(tx, later)
    if original is None:
        return can_replace(later.channel, earlier)
    if (other := find_rescinded(tx, earlier)) is not None:
        return other.id == original.id
    order = get_closing_order(earlier)
    is_between = order > get_closing_order(original) and order[0] <= later.opened_at
    return earlier.id == original.id or (is_between and can_replace(earlier.channel, original))


def list_replacements(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return the later versions of a proposal that were carried, in the order in which they were.

    A replacement took effect even if its ratification was then refused, so that does not revive what it replaced. One
    that the signatory declines has no effect.
    """
    return tuple(
        version
        for version in sorted(list_versions(tx, decision), key=get_closing_order)
        if get_closing_order(version) > get_closing_order(decision)
        and would_end(tx, version, decision)
        and _find_result(tx, version) in (Result.CARRIED, Result.NOT_RATIFIED)
        and ((signature := tx.signature(version.id)) is None or signature.signed)
    )


def list_later_votes(tx: Transaction, decision: Decision) -> tuple[Decision, ...]:
    """Return the votes that reopened a decision and are open or reached a result. Chair's action is not a vote.

    A rescission does not put the question again, so it counts only once carried, and only for the decision it names.
    """
    return _list_later_votes(tx, decision, after=decision)


def _list_later_votes(tx: Transaction, decision: Decision, *, after: Decision) -> tuple[Decision, ...]:
    later: list[Decision] = []
    for vote in tx.opened_again(after.id):
        outcome = ended(tx, vote)
        undecided = outcome is not None and (outcome.result in UNDECIDED or outcome.is_void)
        undecided = undecided or vote.state is DecisionState.WITHDRAWN
        if not decision.rescinds and (named := find_rescinded(tx, vote)) is not None:
            undecided = named.id != decision.id or _find_result(tx, vote) not in (Result.CARRIED, Result.NOT_RATIFIED)
        if undecided or vote.channel is Channel.URGENT:
            later += _list_later_votes(tx, decision, after=vote)
        else:
            later.append(vote)
    return tuple(later)


def _find_result(tx: Transaction, decision: Decision, *, as_confirmed: bool = False) -> Result | None:
    facts = load_facts(tx, decision) if decision.state is DecisionState.CLOSED else None
    outcome = None if facts is None else outcome_now(tx, facts.as_confirmed if as_confirmed else facts.without_hold)
    return outcome.result if outcome else None


def is_unconfirmed(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result waits only for a second person to confirm how it was entered."""
    outcome = ended(tx, replace(decision, hold=None))
    return outcome is not None and Waiting.CONFIRMATION in outcome.waiting_for


def _is_left_unconfirmed(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result that is still to be confirmed was put again outside its own meeting."""
    tabled = tx.tabled(decision.id) if is_unconfirmed(tx, decision) else None
    if tabled is None:
        return False
    at_meeting = {motion.decision for motion in tx.tabled_at(tabled.meeting)}
    return any(vote.id not in at_meeting for vote in list_later_votes(tx, decision))


def heard_in_time(tx: Transaction, facts: DecisionFacts) -> DecisionFacts:
    """Return the facts without members' statements on attendance or alternates made after a new vote began."""
    closed, sendings = facts.decision.closed_at, facts.sendings
    heard = [*(entry.at for entry in sendings), *(entry.at for entry in facts.denials)]
    late = closed is not None and any(at > closed for at in heard)
    again = list_later_votes(tx, facts.decision) if late else ()
    if closed is None or not again:
        return facts
    until = max(closed, again[0].opened_at)
    denials = tuple(entry for entry in facts.denials if entry.at <= until)
    return replace(facts, sendings=tuple(entry for entry in sendings if entry.at <= until), denials=denials)


def settled_by(outcomes: Iterable[Outcome | None]) -> bool:
    """Return whether the last of an agenda item's outcomes settles the matter, or will once it is confirmed."""
    closed = [outcome for outcome in outcomes if outcome is not None]
    return bool(closed) and (closed[-1].result in SETTLED or Waiting.CONFIRMATION in closed[-1].waiting_for)


def decided_under(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether the last motion under an agenda item has settled it."""
    return settled_by([ended(tx, replace(motion, hold=None)) for motion in list_motions(tx, item)])


def list_motions(tx: Transaction, item: AgendaItem) -> list[Decision]:
    """Return the motions that were put under an agenda item, oldest first."""
    motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(item.meeting) if tabled.item == item.id)
    return sorted(filter(None, motions), key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref))


def put_before(tx: Transaction, item: AgendaItem) -> str:
    """Return the ID of the last motion on an item's matter, or of the vote that the item repeats. Empty if none."""
    decisions = reversed(tx.matter_decisions(item.matter))
    earlier = (
        decision for decision in decisions if decision.channel is Channel.MEETING or decision.id == item.decision
    )
    return next((decision.id for decision in earlier), "")


def attempt_at(tx: Transaction, item: AgendaItem, among: Sequence[Decision] | None = None) -> int:
    """Return which attempt a motion under this item is: one more than the other meetings at which its matter failed.

    The count starts again once another meeting or vote has carried the matter or refused it unanimously.
    `among` limits the count to some of the matter's decisions.
    """
    failed_at: set[str] = set()
    attempt = 1
    for decision in tx.matter_decisions(item.matter) if among is None else among:
        tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
        occasion = tabled.meeting if tabled else decision.id
        outcome = None if occasion == item.meeting else ended(tx, decision)
        if outcome is not None and _is_agreed(outcome):
            failed_at, attempt = set(), 1
            continue
        has_failed = outcome is not None and outcome.result in (Result.REFERRED, Result.DISPUTED, Result.LOST)
        failed_at |= {occasion} if has_failed else set()
        # A decision's own number can be higher, because some terms also count a missed quorum as an attempt.
        attempt = max(attempt, len(failed_at) + 1, decision.attempt + has_failed)
    return attempt


def _is_agreed(outcome: Outcome) -> bool:
    return outcome.result is Result.CARRIED or any(
        finding.code == "refused-unanimously" for finding in outcome.findings
    )


def outcome_at_close(tx: Transaction, facts: DecisionFacts) -> Outcome:
    """Replay the outcome of a decision as at its close, or at its deadline if it is still open."""
    at = facts.decision.closed_at or facts.decision.closes_at
    return decide(tx.terms_on(facts.decision), build_record(facts, at_close=True), at=at)


def overtaken(tx: Transaction, decision: Decision, rule: str) -> Finding | None:
    """Return a finding if a later decision has replaced this closed one, and otherwise None.

    `rule` names the part of the terms under which the next step would be taken.
    """
    again = opened_again(tx, decision) if decision.state is DecisionState.CLOSED else ()
    code = "rescinded" if is_rescinded_by(decision, again) else "overtaken"
    return not_met(tx.terms_on(decision), code, rule, ref=again[0].ref) if again else None


def is_rescinded_by(decision: Decision, successors: Sequence[Decision]) -> bool:
    """Return whether the first decision to take this one's place rescinded it."""
    return bool(successors and successors[0].rescinds and not decision.rescinds)


def is_being_written_up(tx: Transaction, decision: Decision) -> bool:
    """Return whether a result is to be confirmed, and its meeting is still being entered. The write-up can go on."""
    tabled = tx.tabled(decision.id) if is_unconfirmed(tx, decision) else None
    return tabled is not None and tabled.meeting == tx.sitting_now(decision.body)


def will_be_in_force(tx: Transaction, decision: Decision) -> bool:
    """Return whether confirming a result would put it in force."""
    outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
    return outcome is not None and outcome.result is Result.CARRIED and not opened_again(tx, decision)


def awaits_confirmation_to_stand(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision would be in force, but for the second person's confirmation."""
    return is_unconfirmed(tx, decision) and will_be_in_force(tx, decision)


def approvals_missing(tx: Transaction, decision: Decision) -> tuple[Statement, ...]:
    """Return the statements that an organisation must still approve, where no approval has been recorded.

    The result is empty if the matter was put again, or the decision was neither carried nor deferred.
    """
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.CLOSED or (terms.approval is None and terms.deferral is None):
        return ()
    statements = [entry for entry in tx.statements(decision.id) if entry.kind is Said.LACKS_AUTHORITY]
    outcome = ended(tx, decision) if statements or terms.deferral is not None else None
    if outcome is None or outcome.result not in _FOLLOWS or opened_again(tx, decision):
        return ()
    statements += _list_deputies_without_authority(
        tx, decision, outcome, stated={statement.seat for statement in statements}
    )
    done = tx.duties_said(decision.body)
    return tuple(entry for entry in statements if key_of(entry) not in done)


def _list_deputies_without_authority(
    tx: Transaction, decision: Decision, outcome: Outcome, *, stated: set[str]
) -> list[Statement]:
    """Return an unstored statement for each seat whose deputy deferred the item by attending without authority."""
    lacking = next((finding.facts["seats"] for finding in outcome.findings if finding.code == "lacks-authority"), ())
    electors = tx.electorate(decision.id) if lacking else ()
    return [
        Statement(
            team=decision.team,
            id=f"{decision.id}:{elector.seat}",
            decision=decision.id,
            seat=elector.seat,
            person=elector.person or "",
            capacity=Capacity.ALTERNATE,
            kind=Said.LACKS_AUTHORITY,
            words="",
            at=decision.opened_at,
        )
        for elector in electors
        if isinstance(lacking, tuple) and elector.seat in lacking and elector.seat not in stated
    ]


def is_taken_again(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether a later meeting has voted on or finished a deferred item, or named the same seat again."""
    held = tx.meeting(item.meeting)
    for other in tx.matter_items(item.matter):
        meeting = tx.meeting(other.meeting)
        if held is None or meeting is None or meeting.held_at <= held.held_at:
            continue
        is_finished = other.state in (ItemState.DONE, ItemState.REFERRED)
        has_vote = any(motion.state is not DecisionState.WITHDRAWN for motion in list_motions(tx, other))
        if is_finished or has_vote or other.authority_seat == item.authority_seat:
            return True
    return False


def key_of(one: Statement) -> str:
    """Return the key of the approval task for a statement."""
    return f"{APPROVAL}:{one.decision}:{one.seat}"
