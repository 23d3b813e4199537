"""Duties on closed decisions: rulings, signatures, casting votes, confirmation, ratification, approvals, disputes."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Actor
from bot.services.corrections.confirmers import find_waiting, list_awaited
from bot.services.decisions import committed
from bot.services.decisions.casting_vote import awaits_chair
from bot.services.decisions.signature import signatories
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting, on_decision
from bot.services.duties.disputed_results import list_dispute_tasks
from bot.services.people.confidence import item_told
from bot.services.people.places import in_charge
from bot.services.people.presiding import list_vote_rulers, presider
from bot.services.people.seats import seated_under
from bot.services.record.approvals import APPROVAL, approvals_missing, is_taken_again
from bot.services.record.awaited_rulings import answered, awaited, to_rule, unanswered
from bot.services.record.confirmers import list_confirmers
from bot.services.record.dispute_stage import END, NOTICE, goes_to_dispute
from bot.services.record.disputes import waits_for
from bot.services.record.first_asked import find_first_asked
from bot.services.record.outcomes import list_later_votes, list_versions
from bot.services.record.ratification_meetings import list_free_recorders, passed_over, recorders
from bot.services.record.restored import list_checkers
from bot.services.record.rules_input import apply_denials, load_facts
from bot.services.record.signatories import naming_body, naming_of
from bot.services.record.spending import find_question_time
from bot.services.record.spending_reports import with_cost
from bot.services.record.ties import find_casting_end, find_casting_voter, is_awaiting_ruling, is_tied_as_recorded
from bot.services.record.unchecked_rules import map_rule_confirmers
from bot.services.record.urgency import is_signature_urgent
from storage.facts import DecisionState, ItemKind, ItemState
from storage.facts.record_corrections import Hold

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

RATIFICATION = "ratification"
_DUTY_NAMES = {
    "sign": "signature",
    "casting": "casting-vote",
    "confirm": "result-confirmation",
    "confirm-entry": "result-confirmation",
    "confirm-rules": "result-confirmation",
    "confirm-correction": "result-confirmation",
    "confirm-restored": "result-confirmation",
    "rule-after-close": "rule-on-conflict",
    "were-you-there": "presence",
    "call-meeting": "ratifying-meeting",
    "record-committed": "committed",
}
_REQUESTS = {"sign": "signature-request", "casting": "casting-request", "confirm": "confirmation-request"}
"""The request message from which each task's deadline is counted."""


def on_closed(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the outstanding duties on the body's closed decisions, however long ago they closed."""
    for decision in here.tx.unsettled(here.body.id):
        if decision.state is DecisionState.CLOSED and not _can_skip(here, decision):
            yield from _list_decision_duties(here, here.tx.terms_on(decision), load_facts(here.tx, decision))
            yield from list_dispute_tasks(here, decision)
        elif decision.state is DecisionState.WITHDRAWN:
            yield from _list_spent_duty(here, decision)


def _can_skip(here: BodyThatDay, decision: Decision) -> bool:
    """Return whether the reader can have no task on a closed decision.

    Outside a meeting, such tasks fall only to deputies and to people who hold an office or may preside, in this body or
    in the one that names its signatories.
    """
    tx = here.tx
    if not here.can_skip(()) or decision.channel is Channel.MEETING or decision.hold or tx.offices_of(here.reader):
        return False
    if (terms := tx.terms_on(decision)).unchecked:  # A rule can name any member to confirm it.
        return False
    holders, naming = seated_under(tx, decision.body, terms), naming_body(tx, here.body, terms)
    chairs, _ = in_charge(tx, naming.id, tx.terms(naming.terms))
    deputies = (nomination.person for nomination in tx.nominations(decision=decision.id))
    officers = (*map(holders.get, terms.may_preside), *here.presiding, *recorders(tx, decision, terms))
    return here.can_skip((*officers, *chairs, *deputies))


def _list_decision_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    decision = facts.decision
    waiting = waits_for(here.tx, facts)
    # No one has a duty to veto.
    if Waiting.SIGNATURE in waiting and decision.veto_until is None and not _is_followed_up(here.tx, facts):
        yield _build_signature_duty(here, terms, facts)
    pending = answered(here.tx, facts)
    for conflict in awaited(here.tx, facts):
        if not (owners := list_vote_rulers(here.tx, decision, conflict)):
            continue
        since = None if pending is None else pending.answer.at
        duty = _build_duty(here, decision, "rule-after-close", owners, terms.conflicts.clause, asked=since)
        key, ruling = f"{duty.name}:{decision.id}:{conflict.id}", to_rule(here.tx, facts, conflict.id)
        yield replace(duty, key=key, subject=conflict.id, to_rule=ruling)
    present = facts.room.there if facts.room is not None and Waiting.MEMBER in waiting else {}
    for seat in sorted(apply_denials(facts).presence_unsure & present.keys()):
        clause = "" if terms.proxies is None else terms.proxies.clause
        duty = _build_duty(here, decision, "were-you-there", (present[seat],), clause)
        yield replace(duty, key=f"{duty.name}:{decision.id}:{seat}")
    if Waiting.CASTING_VOTE in waiting or (Waiting.MEMBER in waiting and is_tied_as_recorded(here.tx, facts)):
        yield from _list_casting_duty(here, terms, facts)
    if Waiting.CONFIRMATION in waiting or decision.hold is not None:
        yield from _list_confirmation_duties(here, facts)
    if awaits_chair(here.tx, decision, terms, decision.outcome):
        clause = "" if terms.confirmation is None else terms.confirmation.clause
        presiding = presider(here.tx, decision, terms)
        yield _build_duty(here, decision, "confirm", () if presiding is None else (presiding.person,), clause)
    yield from _list_spent_duty(here, decision)
    ratifying = _build_ratification(here, terms, facts) or _build_call_duty(here, terms, decision)
    if Waiting.RATIFICATION in waiting and ratifying is not None:
        yield ratifying


def _list_spent_duty(here: BodyThatDay, decision: Decision) -> Iterator[Duty]:
    if (asked_at := find_question_time(here.tx, decision)) is not None:
        yield _build_duty(
            here, decision, "record-committed", committed.list_asked(here.tx, decision), "", asked=asked_at
        )


def _is_followed_up(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether a declined signature has gone back to the committee, in a vote or on an agenda."""
    decision, declined = facts.decision, facts.signature
    if declined is None:
        return False
    if any(version.state is DecisionState.OPEN for version in list_versions(tx, decision)):
        return True
    return any(vote.opened_at >= declined.at for vote in list_later_votes(tx, decision)) or any(
        item.kind is ItemKind.MATTER and item.state is not ItemState.NOT_TAKEN and item.proposed_at >= declined.at
        for item in tx.matter_items(decision.matter)
        if item.decision == decision.id
    )


def _list_casting_duty(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Yield the task of giving the casting vote, if anyone still can. It is never due later than it lapses."""
    voter = find_casting_voter(here.tx, facts)
    if voter is None or find_casting_end(here.tx, facts, here.now) is not None:
        return
    if is_awaiting_ruling(here.tx, facts, voter):  # The ruling comes first, and is someone else's task.
        return
    duty = _build_duty(here, facts.decision, "casting", (voter.person,), terms.tie.clause)
    deadline = facts.decision.casting_until
    last_day = duty.on if deadline is None else here.day(deadline - timedelta.resolution)
    yield duty if deadline is None or duty.on < last_day else replace(duty, on=last_day, due=deadline)


def _build_signature_duty(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Duty:
    """Return the signatories' duty to sign, or the duty to appoint a signatory if there is none.

    An urgent decision must be signed the same day. Once a signatory declines, the duty becomes the Chair's, to resolve
    the objection. Its time runs from the refusal, and no one is reminded to sign.
    """
    clause = "" if terms.signature is None else terms.signature.clause
    signers = signatories(here.tx, terms, facts)
    people = signers or naming_of(here.tx, here.body, terms).people
    duty = _build_duty(here, facts.decision, "sign", people, clause)
    if is_signature_urgent(terms, facts.decision) and duty.since is not None:
        on = here.day(duty.since)
        duty = replace(duty, on=on, due=here.end(on))
    if signers and facts.signature is not None:
        on, owners = here.within(facts.signature.at), here.presiding or here.secretariat
        duty = replace(duty, since=facts.signature.at, on=on, due=here.end(on))
        return replace(duty, name="signature-declined", act="settle-signature", owners=owners)
    return duty if signers else replace(duty, name="signatory", act="appoint", subject=here.body.id)


def _list_confirmation_duties(here: BodyThatDay, facts: DecisionFacts) -> Iterator[Duty]:
    decision = facts.decision
    if decision.hold is Hold.RESTORED:
        yield _build_duty(here, decision, "confirm-restored", list_checkers(here.tx, decision), "")
    elif confirmers := list_confirmers(here.tx, facts):
        yield _build_duty(here, decision, "confirm-entry", confirmers, "")
    elif asked := map_rule_confirmers(here.tx, decision):
        yield _build_duty(here, decision, "confirm-rules", tuple(asked), "")
    elif decision.hold is not None and (people := list_awaited(here.tx, decision)):
        entered_at = find_waiting(here.tx, decision)[-1].at
        yield _build_duty(here, decision, "confirm-correction", people, "", asked=entered_at)


def _build_duty(
    here: BodyThatDay,
    decision: Decision,
    act: str,
    owners: tuple[str, ...],
    clause: str,
    *,
    asked: datetime | None = None,
) -> Duty:
    """Build a duty with the default deadline, counted from its request or else from the decision's close."""
    if act in _REQUESTS:
        asked = find_first_asked(here.tx, _REQUESTS[act], decision, owners)
    since = asked or decision.closed_at or decision.opened_at
    fields: DutyFields = {
        **on_decision(with_cost(here.tx, decision)),
        "subject": decision.id,
        "clause": clause,
        "since": since,
    }
    return here.owed(_DUTY_NAMES[act], decision.id, here.within(since), owners, act, **fields)


def _build_ratification(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Duty | None:
    """Return the duty to ratify a decision, due at the latest meeting since it closed or else the next.

    The duty recurs at every meeting until it is settled.
    """
    decision, meeting = facts.decision, _find_ratifying_meeting(here, facts)
    if meeting is None:
        return None
    rule = terms.ratification
    fields: DutyFields = {
        **on_decision(decision),
        **at_meeting(meeting),
        "subject": decision.id,
        "since": meeting.held_at,
        "clause": "" if rule is None else rule.clause,
    }
    return here.owed(
        RATIFICATION,
        f"{decision.id}:{meeting.id}",
        here.day(meeting.held_at),
        list_free_recorders(here.tx, decision, terms),
        "ratify" if meeting.held_at <= here.now else "ratify-later",
        **fields,
    )


def _build_call_duty(here: BodyThatDay, terms: Terms, decision: Decision) -> Duty | None:
    """Return the task of calling a meeting to ratify. None if one is called, or one that was held can still answer."""
    since = [meeting for meeting in here.meetings if decision.closed_at and meeting.held_at > decision.closed_at]
    if decision.closed_at is None or not all(passed_over(here.tx, decision, meeting) for meeting in since):
        return None
    clause = "" if terms.ratification is None else terms.ratification.clause
    last_held_at = since[-1].held_at if since else None
    return _build_duty(here, decision, "call-meeting", here.presiding, clause, asked=last_held_at)


def _find_ratifying_meeting(here: BodyThatDay, facts: DecisionFacts) -> Meeting | None:
    """Return the meeting that should ratify the decision, or None if none is scheduled or still able to."""
    decision = facts.decision
    later = [
        meeting for meeting in here.meetings if decision.closed_at is not None and meeting.held_at > decision.closed_at
    ]
    later = [meeting for meeting in later if not passed_over(here.tx, decision, meeting)]
    if any(meeting.held_at <= here.now for meeting in later):
        return unanswered(here.tx, facts, here.now)
    return later[0] if later else None


def on_approvals(here: BodyThatDay) -> Iterator[Duty]:
    """Yield members' duties to obtain approval for decisions beyond their delegated authority.

    These cover decisions that were deferred and decisions that cannot yet be carried out.
    """
    for decision in here.tx.unsettled(here.body.id):
        for approval in approvals_missing(here.tx, decision):
            terms = here.tx.terms_on(decision)
            rule = terms.deferral or terms.approval
            since = max(approval.at, decision.closed_at or approval.at)
            fields: DutyFields = {
                **on_decision(decision),
                "subject": decision.id,
                "clause": rule.clause if rule else "",
                "since": since,
            }
            owner = here.holders.get(approval.seat) or approval.person
            about = f"{decision.id}:{approval.seat}"
            yield here.owed(APPROVAL, about, here.within(since), (owner,), DUTY_DONE, **fields)


def on_deferred_items(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the same duty for each member who was named as lacking authority when an item was deferred."""
    rule = here.terms.deferral
    if rule is None:
        return
    for item in here.tx.items_lacking_authority(here.body.id):
        about, meeting = f"{item.id}:{item.authority_seat}", here.tx.meeting(item.meeting)
        if meeting is None or f"{APPROVAL}:{about}" in here.done or is_taken_again(here.tx, item):
            continue
        since = item.settled_at or meeting.held_at
        title = item_told(here.tx, item, "").title
        fields: DutyFields = {**at_meeting(meeting), "title": title, "clause": rule.clause, "since": since}
        owner = here.holders.get(item.authority_seat or "") or item.authority_person or ""
        yield here.owed(APPROVAL, about, here.within(since), (owner,), DUTY_DONE, **fields)


def _list_notice_givers(here: BodyThatDay, decision: Decision, owner: str) -> tuple[str, ...]:
    """Where Chairs take turns, the Chair is the one who presided over the vote, for as long as they hold office."""
    owners = here.who(owner)
    if owner != Actor.CHAIR or len(owners) == 1:
        return owners
    chair = presider(here.tx, decision, here.tx.terms_on(decision))
    holder = here.holders.get(chair.seat) if chair else None
    return (holder,) if holder and holder in owners else here.presiding


def on_disputes(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the next dispute duty for each matter that failed its final attempt: give notice, then end it."""
    for decision in here.tx.unsettled(here.body.id):
        failure = here.tx.terms_on(decision).failure
        if failure is None or decision.state is not DecisionState.CLOSED or not goes_to_dispute(here.tx, decision):
            continue
        since = decision.closed_at or here.now
        fields: DutyFields = {**on_decision(decision), "subject": decision.id, "clause": failure.clause, "since": since}
        owners = _list_notice_givers(here, decision, failure.notice_by)
        if f"{NOTICE}:{decision.id}" not in here.done:
            yield here.owed(NOTICE, decision.id, here.within(since), owners, DUTY_DONE, **fields)
        elif f"{END}:{decision.id}" not in here.done:
            yield here.owed(END, decision.id, date.max, owners, DUTY_DONE, **fields)
