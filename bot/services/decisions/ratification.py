"""Store a meeting's answer to a request for ratification. The answer is final unless it depends on a ruling."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from bot.rules.facts.findings import Result
from bot.services.decisions.outdated_notices import list_current_notices, update_notice
from bot.services.decisions.recorded_attendance import apply_earlier_denials, tell_ratified
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, is_held
from bot.services.participants.seats import signing_under
from bot.services.results.disputes import disputed
from bot.services.results.doubts import list_awaited_deputies
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.meeting_records import has_waiting_refusal, read_held_answer
from bot.services.results.outcomes import outcome_now
from bot.services.results.ratification_meetings import is_meeting_over, list_prompted
from bot.services.results.ratification_votes import hangs
from bot.services.results.roll import find_awaited_nominee
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import is_answer_unchecked, list_answer_givers
from bot.services.shared_writes.confirmations import build_vote_fields, hold_entry
from bot.services.shared_writes.meeting_messages import remove_from_sent_receipts
from bot.services.shared_writes.messages import announce, list_deputies, list_members, notify
from bot.services.shared_writes.ruling_requests import answered
from bot.services.shared_writes.sittings import tick
from storage.facts import Decision, ItemKind, ItemState, Meeting, Ratification
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.message_keys import make_key, name_decision_at
from storage.transaction import Transaction

CORRECTED = "result-corrected"
PROMPT = "ratification-prompt"
STARTING = "starting"
"""Marks the prompt that is sent at a meeting's start time."""


def record_answer(tx: Transaction, decision: Decision, meeting: Meeting, answer: Ratification) -> None:
    """Store and announce a meeting's ratification or refusal.

    An answer that depends on a ruling requests that ruling, and takes effect once it is given.
    """
    tx.add(answer)
    data = {"meeting": meeting.id, "ratified": answer.ratified}
    details = {"note": tx.text(answer.note) if answer.note else None, **build_vote_fields(tx, decision, answer.vote)}
    action = "awaits-ruling" if answer.waits else "recorded"
    tx.log(decision.body, f"slack:ratification:{action}", {**data, **details}, decision=decision.id)
    tx.checkpoint(decision.body)
    if not answer.waits:
        apply_earlier_denials(tx, decision.id, meeting.id)
        announce_answer(tx, decision, meeting, answer)
    for meeting_id in dict.fromkeys((meeting.id, tx.sitting_now(decision.body) or meeting.id)):
        tick(tx, meeting_id, ItemKind.RATIFICATION, decision.id, answer.at)


def announce_answer(tx: Transaction, decision: Decision, meeting: Meeting, answer: Ratification) -> None:
    tell_ratified(tx, decision, meeting, answer)
    if not answer.ratified:
        corrected = len(tx.status_messages(decision.id, CORRECTED))  # An earlier notice may have been lifted.
        send_stop_notices(tx, decision, meeting, f"{meeting.id}:{corrected}" if corrected else meeting.id)


def needs_confirming(tx: Transaction, decision: Decision, meeting: MeetingFacts, answer: Ratification) -> bool:
    """Return whether an answer must wait for anyone's word. `meeting` has the attendance on which it was counted."""
    return bool(
        find_awaited_nominee(tx, decision, meeting, answer.vote)
        or list_awaited_deputies(tx, decision, meeting, answer)
        or is_answer_unchecked(tx, meeting, answer)
        or list_answer_givers(tx, decision, answer)
    )


def hold_answer(tx: Transaction, decision: Decision, meeting: MeetingFacts, answer: Ratification) -> None:
    """Keep a meeting's answer until it, or a nominee or deputy in it, is confirmed. A refusal stops spending."""
    kind = EntryKind.RATIFIED if answer.ratified else EntryKind.NOT_RATIFIED
    nominee = find_awaited_nominee(tx, decision, meeting, answer.vote) or None
    entry = hold_entry(
        tx,
        meeting,
        kind,
        decision.id,
        note=answer.note,
        vote=answer.vote,
        by=answer.recorded_by,
        nominee=nominee,
        deputies=list_awaited_deputies(tx, decision, meeting, answer),
    )
    if not answer.ratified:
        send_stop_notices(tx, decision, meeting.meeting, entry.id, is_unconfirmed=True)
    tick(tx, entry.meeting, ItemKind.RATIFICATION, decision.id, answer.at)


def release_answer(tx: Transaction, meeting: Meeting, entry: MeetingEntry, *, is_correct: bool) -> None:
    """Store an answer that has been confirmed, or ask the question again if it was refused."""
    decision = tx.lock_decision(entry.about, exclusive=True)
    if decision is None:
        return
    if is_correct and entry.vote is not None:
        remove_from_sent_receipts(tx, meeting.id, decision.id)
        answer = read_held_answer(entry)
        waits = hangs(tx, load_facts(tx, decision), entry.vote, ratified=answer.ratified)
        record_answer(tx, decision, meeting, replace(answer, at=tx.now(), waits=waits))
    elif not is_correct:
        lift_stop_notices(tx, decision)


def _list_stopped(tx: Transaction, decision: Decision) -> list[str]:
    """Return the members, deputies, secretaries and signatories, including one who signed and has since left."""
    terms, signature = tx.terms_on(decision), tx.signature(decision.id)
    people = {*list_members(tx, decision.body), *list_deputies(tx, decision), *tx.officers(decision.body, SECRETARIAT)}
    if any(terms.classes[name].needs_signature for name in (decision.judged_as, decision.decision_class)):
        people |= {*signing_under(tx, decision.body, terms), *([signature.person] if signature else [])}
    return sorted(people)


def send_stop_notices(
    tx: Transaction, decision: Decision, meeting: Meeting, occasion: str, *, is_unconfirmed: bool = False
) -> None:
    """Tell the channel and everyone who could act on a decision to stop. Each is told once for each `occasion`."""
    chair = next(iter(list_acting_chairs(tx, get_body(tx, decision), decision)), "")
    data: dict[str, object] = {"held_at": meeting.held_at.isoformat(), "chair": chair}
    data |= {"unconfirmed": True} if is_unconfirmed else {}
    announce(tx, "not-ratified", decision, data, about=f"{decision.id}:{occasion}")
    for person in _list_stopped(tx, decision):
        notify(tx, "not-ratified", decision, person, f"{decision.id}:{occasion}", data=data)


def lift_stop_notices(tx: Transaction, decision: Decision, data: Mapping[str, object] | None = None) -> set[str]:
    """If a refusal to ratify has left the record, tell those who were told to stop, once. Return who is told now."""
    stops = Counter(message.to for message in tx.status_messages(decision.id, "not-ratified"))
    if not stops or decision.hold is not None or _is_refused(tx, decision):
        return set()
    told = set()
    for person in filter(stops.__contains__, _list_stopped(tx, decision)):
        about = f"{decision.id}:lifted:{stops[person]}"
        if tx.posted_at(make_key(CORRECTED, about, person)) is None:
            notify(tx, CORRECTED, decision, person, about, data={**(data or {}), "stage": "corrected"})
            told.add(person)
    return told


def _is_refused(tx: Transaction, decision: Decision) -> bool:
    """Return whether a refusal to ratify is on record, even one that awaits a confirmation or a ruling."""
    outcome, answers = outcome_now(tx, load_facts(tx, decision)), tx.meeting_answers(decision.id)
    if outcome is not None and outcome.result is Result.NOT_RATIFIED:
        return True
    return has_waiting_refusal(tx, decision) or any(answer.waits and not answer.ratified for answer in answers[-1:])


def settle_answered_items(tx: Transaction, meeting: str) -> None:
    """Mark as done each ratification item whose answer was recorded before the meeting was started."""
    for item in tx.items(meeting):
        answers = tx.meeting_answers(item.decision) if item.kind is ItemKind.RATIFICATION else ()
        if answers and answers[-1].meeting == meeting and item.state is ItemState.ACCEPTED:
            tick(tx, meeting, ItemKind.RATIFICATION, item.decision, answers[-1].at)


def settle_answer(tx: Transaction, facts: DecisionFacts) -> None:
    """Re-evaluate a meeting's provisional answer on ratification, once the facts that it depended on are known.

    If the answer no longer stands, it is requested again. Nothing is ratified while the decision is disputed.
    """
    pending, decision = answered(tx, facts), facts.decision
    if pending is None or pending.waits:
        return
    if not pending.finding.met:
        ask_to_record(tx, decision, pending.meeting, anew=True)
    elif not pending.answer.ratified or disputed(tx, facts, "ratification") is None:
        record_answer(
            tx, decision, pending.meeting, replace(pending.answer, vote=pending.vote, waits=False, at=tx.now())
        )


def ask_to_record(tx: Transaction, decision: Decision, meeting: Meeting, *, anew: bool = False) -> None:
    """Prompt those who record a meeting's answer: to run the meeting or, once it is over, to record the outcome.

    A person's prompt covers all of the meeting's decisions. With `anew`, the recorded answer on this one does not
    stand, so the question is asked again at once.
    """
    if anew:
        ask_for_outcome(tx, decision, meeting, f"{decision.id}:{meeting.id}:ruled")
    elif is_meeting_over(tx, tx.terms_on(decision), meeting):
        ask_for_outcome(tx, decision, meeting)
    else:
        _offer_to_run(tx, decision, meeting)


def ask_for_outcome(tx: Transaction, decision: Decision, meeting: Meeting, occasion: str = "") -> None:
    """Ask what a meeting decided. Each person is asked once, and once more for each `occasion`."""
    data: dict[str, object] = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat()}
    if is_held(tx, meeting, tx.sitting(meeting.id)) or tx.answered_by(meeting.id):
        data["held"] = True
    for person in list_prompted(tx, decision, meeting):
        # Earlier releases asked about each decision separately.
        if occasion or tx.posted_at(make_key(PROMPT, name_decision_at(decision.id, meeting.id), person)) is None:
            notify(tx, PROMPT, decision, person, occasion or meeting.id, data=data)


def _offer_to_run(tx: Transaction, decision: Decision, meeting: Meeting) -> None:
    """Turn each advance notice into the offer to run the meeting. Only those who had none get a new message."""
    told = set()
    for subject, notice in list_current_notices(tx, meeting):
        update_notice(tx, subject, notice, starting=True)
        told.add(notice.to)
    data = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat(), STARTING: True}
    for person in dict.fromkeys((*list_prompted(tx, decision, meeting), *tx.officers(decision.body, SECRETARIAT))):
        if person not in told:
            notify(tx, PROMPT, decision, person, f"{meeting.id}:{STARTING}", data=data)
