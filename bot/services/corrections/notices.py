"""Hold the results that a waiting correction would change, and tell people at each stage."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.services.common.messages import announce, notify, refresh_card, send_confidential_copies
from bot.services.common.outside_copies import list_outside
from bot.services.common.spending import is_spending
from bot.services.corrections.confirmers import list_confirmers, list_held
from bot.services.corrections.lifted_bars import map_rulers
from bot.services.corrections.options import list_attendance
from bot.services.corrections.timeline import list_history
from bot.services.decisions.matter_interests import apply_interests
from bot.services.decisions.presence_counted import refresh_ratifiers, tell_counted
from bot.services.decisions.ratification import lift_stop_notices
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import REQUEST as SIGNATURE_REQUEST
from bot.services.decisions.signature import signatories
from bot.services.decisions.spending_notices import list_spenders
from bot.services.minutes.corrections import list_as_accepted
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_messages import tell_at
from bot.services.people.presiding import presider
from bot.services.people.stays import ARRIVED
from bot.services.record.disputes import is_stopped, waits_for
from bot.services.record.first_asked import renew_request
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState
from storage.facts.around_meetings import Denies
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    Hold,
    InterestChange,
    ResultChange,
    VotesChange,
)
from storage.message_keys import make_key

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.record_corrections import Change, Effect, Preview, RecordCorrection
    from storage.transaction import Transaction

REQUEST, ANSWER, PERSONAL, RESULT = "correction-request", "correction-settled", "record-corrected", "result-corrected"


def update_holds(tx: Transaction, before: Preview, after: Preview) -> None:
    """Hold each result that the waiting corrections would change, and release those that they no longer would."""
    was_held, held = set(list_held(before)), set(list_held(after))
    for ident in sorted(was_held ^ held):
        if (decision := set_hold(tx, ident, Hold.CORRECTION if ident in held else None)) is not None:
            tell_result(tx, decision, "held" if ident in held else "stands")


def set_hold(tx: Transaction, ident: str, hold: Hold | None, *, ending: Hold = Hold.CORRECTION) -> Decision | None:
    """Put a hold on a decision or, with None, end the hold `ending`. Return the decision if that changed it."""
    decision = tx.lock_decision(ident, exclusive=True)
    if decision is None or decision.hold is hold or decision.hold not in (None, ending):
        return None
    tx.update_decision(ident, hold=hold)
    tx.log(decision.body, "slack:decision:held" if hold else "slack:decision:released", {"why": hold}, decision=ident)
    return tx.decision(ident)


def tell_result(tx: Transaction, decision: Decision, stage: str, effect: Effect | None = None) -> None:
    """Tell the channel, and anyone who could spend, that a result is held, stands or is corrected."""
    was = effect.before if effect else None
    has_cost = is_spending(tx, decision) or bool(was and was.pence)
    result = was.outcome.result.value if was and was.outcome else ""
    data: dict[str, object] = {"stage": stage, "was": result, "is_spending": has_cost}
    data["is_reworded"] = effect is not None and effect.earlier_text is not None
    if was is not None and was.pence and was.pence != decision.amount_pence:
        data["was_pence"] = was.pence
    about = f"{decision.id}:{tx.new_id()}"
    announce(tx, RESULT, decision, data, about=about)
    people = list_spenders(tx, decision)
    if stage == "corrected" and decision.confidential is None:  # An emailed summary can't be updated.
        people.update(list_outside(tx, decision.body))
    for person in sorted(people - lift_stop_notices(tx, decision, data)):
        notify(tx, RESULT, decision, person, about, data=data)
    _close_earlier_notices(tx, decision)
    refresh(tx, decision)


def _close_earlier_notices(tx: Transaction, decision: Decision) -> None:
    """Keep a reader's earlier notices from giving a later correction's result as their own."""
    told = tx.newly_told(decision.id, {RESULT})
    for notice in tx.status_messages(decision.id, RESULT):
        if notice.to in told and not notice.data.get("is_overtaken"):
            tx.replace_message_data(notice.key, {**notice.data, "is_overtaken": True})


def is_held_up(tx: Transaction, decision: Decision) -> bool:
    return is_stopped(tx, load_facts(tx, decision))


def refresh(tx: Transaction, decision: Decision) -> None:
    """Follow a correction to a decision: post what is missing, and lift any notice to stop."""
    tx.changed(decision=decision.id)
    refresh_card(tx, decision)
    send_confidential_copies(tx, decision)
    redraw_earlier(tx, decision)
    lift_stop_notices(tx, decision)


def ask(
    tx: Transaction, meeting: MeetingFacts, waiting: Sequence[RecordCorrection], preview: Preview, shown: str
) -> None:
    """Send the request to each person whose word the waiting corrections need."""
    authors = {correction.author for correction in waiting}
    names = " ".join(correction.id for correction in waiting)
    rulers = [person for group in map_rulers(tx, waiting, preview).values() for person in group]
    for person in dict.fromkeys((*list_confirmers(tx, meeting.meeting, waiting, preview), *preview.set_aside, *rulers)):
        if person not in authors or person in rulers:
            tell_at(tx, REQUEST, meeting, person, f"{meeting.meeting.id}:{shown}", shown=shown, corrections=names)


def tell_authors(tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection], answer: str) -> None:
    for author in sorted({correction.author for correction in corrections} - {tx.act.person}):
        names = " ".join(correction.id for correction in corrections if correction.author == author)
        tell_at(tx, ANSWER, meeting, author, tx.new_id(), answer=answer, by=tx.act.person, corrections=names)


def announce_applied(
    tx: Transaction,
    meeting: MeetingFacts,
    corrections: Sequence[RecordCorrection],
    preview: Preview,
    *,
    before: Preview,
    store_copies: StoreCopies | None,
) -> None:
    """Release what was held, announce each changed result, tell the people named, and send out the new draft."""
    was_held = set(list_held(before))
    for ident in sorted(was_held):
        set_hold(tx, ident, None)
    for effect in preview.effects:
        _follow_effect(tx, effect, was_held=effect.decision in was_held)
        _refresh_ratification(tx, meeting, effect.decision)
    for ident in sorted(was_held - {effect.decision for effect in preview.effects}):
        if (decision := tx.decision(ident)) is not None:
            tell_result(tx, decision, "stands")
    for ident in preview.later:
        _stop_later(tx, ident)
    _tell_named(tx, meeting, corrections, preview)
    tell_authors(tx, meeting, corrections, "confirmed")
    if (current := load_meeting(tx, meeting.meeting.id)) is not None:
        reasons = [(row.author, row.reason) for row in corrections]
        list_as_accepted(tx, current, reasons, store_copies, applied=[row.id for row in corrections])


def _follow_effect(tx: Transaction, effect: Effect, *, was_held: bool) -> None:
    decision = tx.decision(effect.decision)
    if decision is None:
        return
    facts = load_facts(tx, decision)
    if effect.changes_result or effect.earlier_text is not None:
        tell_result(tx, decision, "corrected", effect)
    elif was_held:
        tell_result(tx, decision, "stands")
    else:
        refresh(tx, decision)
    waits = waits_for(tx, facts)
    if Waiting.MEMBER in waits:
        tell_counted(tx, decision.id)
    is_news = effect.changes_result or effect.earlier_text is not None
    for person in signatories(tx, tx.terms_on(decision), facts) if is_news and Waiting.SIGNATURE in waits else ():
        key = make_key(SIGNATURE_REQUEST, decision.id, person)
        if tx.posted_at(key) is not None:  # It is far back in their messages.
            renew_request(tx, SIGNATURE_REQUEST, decision, person)


def _refresh_ratification(tx: Transaction, meeting: MeetingFacts, ident: str) -> None:
    """Refresh the messages that gave this meeting's answer, if it was asked to ratify the decision."""
    decision, tabled = tx.decision(ident), tx.tabled(ident)
    if decision is not None and (tabled is None or tabled.meeting != meeting.meeting.id):
        attenders = (entry.person for entry in list_history(tx, meeting.meeting.id))
        refresh_ratifiers(tx, decision, meeting.meeting.id, attenders)


def _stop_later(tx: Transaction, ident: str) -> None:
    """Tell the Chair of a decision that followed from a changed result, and stop its spending."""
    decision = tx.decision(ident)
    if decision is None:
        return
    outcome = outcome_now(tx, load_facts(tx, decision).as_confirmed)
    is_spent = decision.state is DecisionState.CLOSED and outcome is not None and outcome.result is Result.CARRIED
    if is_spent and is_spending(tx, decision) and (held := set_hold(tx, ident, Hold.RELIED)) is not None:
        tell_result(tx, held, "relied")
    chair = presider(tx, decision, tx.terms_on(decision))
    if chair is not None and chair.person not in tx.newly_told(ident, {RESULT}):
        notify(tx, RESULT, decision, chair.person, f"{ident}:{tx.new_id()}", data={"stage": "relied"})


def _tell_named(
    tx: Transaction, meeting: MeetingFacts, corrections: Sequence[RecordCorrection], preview: Preview
) -> None:
    """Tell each person whose attendance, interest, vote or chairing was corrected, or whose objection was met."""
    named: dict[str, list[str]] = {}
    ended = [row for row in tx.settled_denials(meeting.meeting.id) if row.settled_by == corrections[-1].id]
    voters_of = {row.id: _list_voters(tx, meeting, row.change) for row in corrections}
    all_voters = {person for voters in voters_of.values() for person in voters}
    attenders = {row.change.person for row in corrections if isinstance(row.change, AttendanceChange)}
    for correction in corrections:
        change = correction.change
        if isinstance(change, InterestChange) and (item := tx.item(change.item)) is not None:
            apply_interests(tx, item.matter)
        about = change.decision if isinstance(change, ResultChange) else ""
        objectors = {row.person for row in ended if row.decision == about and row.said is not Denies.NOTHING}
        people, voters = _list_named(tx, meeting, change, preview), voters_of[correction.id]
        if voters:  # Several changes can be about one result, and each goes only to its own voters.
            people = (people - (all_voters - voters)) | (voters & attenders)
        for person in (people | objectors) - {correction.author, tx.act.person}:
            if tx.person(person) is not None:
                named.setdefault(person, []).append(correction.id)
    for person, names in sorted(named.items()):
        tell_at(tx, PERSONAL, meeting, person, names[-1], corrections=" ".join(names))


def _list_voters(tx: Transaction, meeting: MeetingFacts, change: Change) -> set[str]:
    """Return the people in the seats whose votes a change lists."""
    if not isinstance(change, ResultChange | VotesChange):
        return set()
    seats = {vote.seat for vote in change.votes}
    return {row.person for row in list_attendance(tx, meeting) if row.seat in seats and row.state in ARRIVED}


def _list_named(tx: Transaction, meeting: MeetingFacts, change: Change, preview: Preview) -> set[str]:
    match change:
        case AttendanceChange() | InterestChange():
            return {change.person}
        case ChairChange():
            there = (row for row in list_attendance(tx, meeting) if row.state in ARRIVED)
            return {row.person for row in there if row.seat == change.seat}
        case ResultChange() | VotesChange():
            about = {change.decision} if isinstance(change, ResultChange) else {vote.decision for vote in change.votes}
            return {person for effect in preview.effects if effect.decision in about for person in effect.revoted}
    return set()
