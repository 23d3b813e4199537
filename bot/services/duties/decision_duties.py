"""Derive the duties on open and closed decisions, such as voting, ruling, signing and settling a dispute.

An ended decision with nothing outstanding is skipped until someone acts on it.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Unpack

from bot.rules.days.reminders import Ladder
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Channel
from bot.rules.schema.basics import Actor
from bot.rules.terms.parts import Terms
from bot.services.agenda.items import lies_ahead
from bot.services.corrections.confirming import find_waiting, list_awaited
from bot.services.decisions import spending_notices
from bot.services.decisions.casting_vote import awaits_chair
from bot.services.decisions.reminders import list_asked_proxies
from bot.services.decisions.signature import signatories
from bot.services.duties.duty import IS_URGENT, NO_DAY, Duty, DutyFields
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay, at_meeting, on_decision
from bot.services.ledger.spending import find_question_time, is_committed_amount_due
from bot.services.matters.interests import awaits_answer
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.body_roles import in_charge
from bot.services.participants.confidentiality import item_told
from bot.services.participants.cover import list_current_cover
from bot.services.participants.presiding import find_expected_chair, list_vote_rulers, presider
from bot.services.participants.recusals import list_unanswered
from bot.services.participants.seats import seated_under
from bot.services.results.disputes import dispute_on, is_disputed, waits_for
from bot.services.results.facts import DecisionFacts
from bot.services.results.outcomes import (
    APPROVAL,
    approvals_missing,
    is_taken_again,
    list_later_votes,
    list_versions,
    opened_again,
)
from bot.services.results.periods import is_signature_urgent, is_urgent
from bot.services.results.ratification_meetings import list_prompted, passed_over
from bot.services.results.referrals import END, NOTICE, goes_to_dispute
from bot.services.results.rules_input import apply_denials, load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.results.signatories import naming_body, naming_of
from bot.services.results.status import APPROVAL as APPROVAL_STEP
from bot.services.results.status import PENDING, State, read_status, with_cost
from bot.services.results.ties import find_casting_end, find_casting_voter, is_awaiting_ruling, is_tied_as_recorded
from bot.services.results.voters import act_owed, find_instructed_seats, list_other_deputies, owing
from bot.services.shared_writes.confirmations import map_rule_confirmers
from bot.services.shared_writes.messages import find_first_asked
from bot.services.shared_writes.restored_bodies import list_checkers
from bot.services.shared_writes.ruling_requests import answered, awaited, to_rule, unanswered
from storage.facts import (
    Act,
    Decision,
    DecisionState,
    ItemKind,
    ItemState,
    MandateKind,
    Meeting,
    OfferState,
    SittingState,
)
from storage.facts.record_corrections import Hold
from storage.transaction import Transaction

VOTE_AGAIN, ADD_TO_AGENDA, CORRECT_MINUTES = "vote-again", "agenda-bring", "correct-minutes"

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


def on_open(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duties on each open decision whose deadline has not passed."""
    for decision in here.tx.unsettled(here.body.id):
        over = decision.closes_at is not None and decision.closes_at <= here.now
        if over or decision.state is not DecisionState.OPEN:
            continue
        terms = here.tx.terms_on(decision)
        is_chased = here.aside and here.with_overdue and _has_overdue_answer(here, decision)
        if here.aside and not is_chased and here.aside not in _list_involved(here.tx, terms, decision):
            continue
        facts = load_facts(here.tx, decision)
        yield from _list_vote_duties(here, terms, facts)
        yield from _list_ruling_duties(here, terms, facts)
        yield from _list_offer_duties(here, terms, facts)


def _has_overdue_answer(here: BodyThatDay, decision: Decision) -> bool:
    """Return whether a ruling, or the answer to an offer, is overdue. Nothing else can be while a vote is open."""
    tx = here.tx
    asked = [conflict.declared_at for conflict in list_unanswered(tx, decision.id) if conflict.ruling is None]
    asked += [offer.nominated_at for offer in tx.nominations(decision=decision.id) if offer.state is OfferState.OFFERED]
    asked += [offer.lodged_at for offer in tx.proxies(decision.id) if offer.state is OfferState.OFFERED]
    return bool(asked) and here.end(here.within(min(asked))) <= here.now


def _list_involved(tx: Transaction, terms: Terms, decision: Decision) -> Iterator[str | None]:
    """Yield everyone who could have a duty on the decision without currently holding a seat."""
    yield from seated_under(tx, decision.body, terms).values()
    yield from (elector.person for elector in tx.electorate(decision.id))
    yield from (nomination.person for nomination in tx.nominations(decision=decision.id))
    yield from (proxy.holder_person for proxy in tx.proxies(decision.id))
    if (tabled := tx.tabled(decision.id)) is not None:
        yield from load_attendance_list(tx, tabled.meeting).listed.values()
    for conflict in list_unanswered(tx, decision.id):
        yield from list_vote_rulers(tx, decision, conflict)


def _list_vote_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Yield each seat's duty to vote or respond, and the Chair's duty to call a vote if someone objects."""
    decision = facts.decision
    closes = decision.closes_at or NO_DAY
    name = "consent" if facts.consenting else "vote"
    rule = terms.consensus if facts.consenting else terms.ballots
    clause = "" if rule is None else rule.clause
    on, act = here.last_day(closes), act_owed(terms, facts)
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": closes, "subject": decision.id}
    fields |= {"clause": clause, "ladder": _get_ladder(here, terms, facts)}
    if is_urgent(terms, decision):
        fields["words"] = {**here.terms.words, IS_URGENT: "yes"}
    deputies = list_other_deputies(terms, facts)
    owners = dict(reversed(deputies)) | dict(owing(terms, facts))  # A deputy owes it if the member is ruled out.
    for seat, person in owners.items():
        fields["helpers"] = tuple(deputy for for_seat, deputy in deputies if for_seat == seat and deputy != person)
        yield here.owed(name, f"{decision.id}:{seat}", on, (person,), act, **fields)
    is_blocked = facts.objecting and facts.objecting - find_instructed_seats(terms, facts)
    if is_blocked and (presiding := presider(here.tx, decision, terms)) is not None:
        yield _build_open_duty(
            here, facts, "move-to-vote", (presiding.person,), closes, clause=clause, subject=decision.id
        )


def _get_ladder(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Ladder:
    """Return the reminder schedule for voters: the channel's own if it has one, or else the body's."""
    days = tuple(reminder.days_before for reminder in terms.channels[facts.decision.channel].reminders)
    return replace(here.terms.ladder, before=days) if days else here.terms.ladder


def _list_ruling_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    for conflict in facts.conflicts:
        if awaits_answer(conflict) and (owners := list_vote_rulers(here.tx, facts.decision, conflict)):
            closes = facts.decision.closes_at or NO_DAY
            by = closes if conflict.ruling else _answer_deadline(here, facts, conflict.declared_at)
            duty = _build_open_duty(
                here, facts, "rule-on-conflict", owners, by, about=conflict.id, clause=terms.conflicts.clause
            )
            yield replace(duty, since=conflict.declared_at, to_rule=to_rule(here.tx, facts, conflict.id))


def _list_offer_duties(here: BodyThatDay, terms: Terms, facts: DecisionFacts) -> Iterator[Duty]:
    """Yield the duties to answer nominations and proxy offers, and to cast uninstructed proxy votes."""
    alternates = "" if terms.alternates is None else terms.alternates.clause
    proxies = "" if terms.proxies is None else terms.proxies.clause
    for offer in facts.nominations:
        if offer.state is OfferState.OFFERED:
            by = _answer_deadline(here, facts, offer.nominated_at)
            yield _build_open_duty(
                here, facts, "answer-nomination", (offer.person,), by, about=offer.id, clause=alternates
            )
    for proxy in facts.proxies:
        if proxy.state is OfferState.OFFERED:
            by, owners = _answer_deadline(here, facts, proxy.lodged_at), (proxy.holder_person,)
            yield _build_open_duty(here, facts, "answer-proxy", owners, by, about=proxy.id, clause=proxies)
    for proxy in list_asked_proxies(terms, facts, here.tx.now()):
        by, owners = facts.decision.closes_at or NO_DAY, (proxy.holder_person,)
        yield _build_open_duty(here, facts, "vote-proxy", owners, by, about=proxy.id, clause=proxies)


def _answer_deadline(here: BodyThatDay, facts: DecisionFacts, asked: datetime) -> datetime:
    """Return the deadline for an answer: the default period, or the decision's close if that is sooner."""
    usual = here.end(here.within(asked))
    return usual if facts.decision.closes_at is None else min(usual, facts.decision.closes_at)


def _build_open_duty(
    here: BodyThatDay,
    facts: DecisionFacts,
    act: str,
    owners: tuple[str, ...],
    due: datetime,
    /,
    *,
    about: str = "",
    **extra: Unpack[DutyFields],
) -> Duty:
    """Build a duty that is due at an exact time and named after `act`.

    `about` is the seat or offer ID to include in its key.
    """
    decision = facts.decision
    key = f"{decision.id}:{about}" if about else decision.id
    fields: DutyFields = {**on_decision(decision), "since": decision.opened_at, "due": due, "subject": about, **extra}
    return here.owed(act, key, here.last_day(due), owners, act, **fields)


def list_dispute_tasks(here: BodyThatDay, decision: Decision) -> Iterator[Duty]:
    """Yield the Chair's and secretary's task, which lasts until a new vote starts or the result stands again."""
    tx = here.tx
    if not is_disputed(tx, decision):
        return
    owners = tuple(dict.fromkeys((*here.presiding, *here.secretariat)))
    since, open_meeting = _find_last_objection(here, decision), tx.sitting_now(decision.body)
    fields: DutyFields = {**on_decision(with_cost(tx, decision)), "subject": decision.id, "since": since}
    tabled, correctable = tx.tabled(decision.id), _find_correctable(here, decision)
    if tabled is not None and tabled.meeting == open_meeting:
        fields["subject"], act = tabled.meeting, "meeting-run"
    elif (meeting := _find_meeting(here, decision)) is not None:
        fields.update(at_meeting(meeting))
        meanwhile = (correctable, CORRECT_MINUTES) if correctable else (decision.id, "explain")
        fields["subject"], act = (meeting.id, "meeting-run") if meeting.id == open_meeting else meanwhile
        yield here.owed(
            "disputed-motion", f"{decision.id}:{meeting.id}", here.day(meeting.held_at), owners, act, **fields
        )
        return
    elif correctable:
        fields["subject"], act = correctable, CORRECT_MINUTES
    else:
        act = VOTE_AGAIN if here.terms.channels[Channel.REMOTE].allowed else ADD_TO_AGENDA
    yield here.owed("disputed-result", decision.id, here.within(since), owners, act, **fields)


def _find_correctable(here: BodyThatDay, decision: Decision) -> str:
    """Return the closed meeting whose minutes could be corrected to settle the dispute, or ""."""
    dispute = dispute_on(here.tx, decision)
    sitting = here.tx.sitting(dispute.meeting) if dispute is not None and dispute.meeting else None
    return sitting.meeting if sitting is not None and sitting.closed_at is not None else ""


def _find_last_objection(here: BodyThatDay, decision: Decision) -> datetime:
    moments = [vote.objected_at for vote in here.tx.recorded_votes(decision.id) if vote.disowned and vote.objected_at]
    moments += [denial.at for denial in here.tx.denials(decision.id)]
    moments += [row.entered_at for row in decision.later_departures or ()]
    return max((*moments, decision.closed_at or decision.opened_at))


def _find_meeting(here: BodyThatDay, decision: Decision) -> Meeting | None:
    """Return the first meeting that has the matter on its agenda and has yet to deal with it."""
    items = (item for item in here.tx.matter_items(decision.matter) if item.kind is ItemKind.MATTER)
    listed = {item.meeting for item in items if item.state is ItemState.ACCEPTED and lies_ahead(item)}
    closed = {sitting.meeting for sitting in here.sittings.values() if sitting.state is SittingState.CLOSED}
    return next((meeting for meeting in here.meetings if meeting.id in listed - closed), None)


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
    deputies = [nomination.person for nomination in tx.nominations(decision=decision.id)]
    deputies += [cover.person for cover in list_current_cover(tx, decision.body, MandateKind.ALTERNATE)]
    officers = (*map(holders.get, terms.may_preside), *here.presiding, *_list_meeting_chairs(here))
    return here.can_skip((*officers, *chairs, *deputies))


def _list_meeting_chairs(here: BodyThatDay) -> Iterator[str | None]:
    """Yield those who chair, or stand in at, a meeting that is not over, since they can record a ratification."""
    for meeting in here.meetings:
        if (sitting := here.sittings.get(meeting.id)) is not None and sitting.presiding and sitting.closed_at is None:
            yield find_expected_chair(here.tx, here.house(meeting))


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
        duty = _build_closed_duty(here, decision, "rule-after-close", owners, terms.conflicts.clause, asked=since)
        key, ruling = f"{duty.name}:{decision.id}:{conflict.id}", to_rule(here.tx, facts, conflict.id)
        yield replace(duty, key=key, subject=conflict.id, to_rule=ruling)
    present = facts.room.there if facts.room is not None and Waiting.MEMBER in waiting else {}
    for seat in sorted(apply_denials(facts).presence_unsure & present.keys()):
        clause = "" if terms.proxies is None else terms.proxies.clause
        duty = _build_closed_duty(here, decision, "were-you-there", (present[seat],), clause)
        yield replace(duty, key=f"{duty.name}:{decision.id}:{seat}")
    if Waiting.CASTING_VOTE in waiting or (Waiting.MEMBER in waiting and is_tied_as_recorded(here.tx, facts)):
        yield from _list_casting_duty(here, terms, facts)
    if Waiting.CONFIRMATION in waiting or decision.hold is not None:
        yield from _list_confirmation_duties(here, facts)
    if awaits_chair(here.tx, decision, terms, decision.outcome):
        clause = "" if terms.confirmation is None else terms.confirmation.clause
        presiding = presider(here.tx, decision, terms)
        yield _build_closed_duty(here, decision, "confirm", () if presiding is None else (presiding.person,), clause)
    yield from _list_spent_duty(here, decision)
    ratifying = _build_ratification(here, terms, facts) or _build_call_duty(here, terms, decision)
    if Waiting.RATIFICATION in waiting and ratifying is not None:
        yield ratifying


def _list_spent_duty(here: BodyThatDay, decision: Decision) -> Iterator[Duty]:
    if (asked_at := find_question_time(here.tx, decision)) is not None:
        yield _build_closed_duty(
            here, decision, "record-committed", spending_notices.list_asked(here.tx, decision), "", asked=asked_at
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
    duty = _build_closed_duty(here, facts.decision, "casting", (voter.person,), terms.tie.clause)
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
    duty = _build_closed_duty(here, facts.decision, "sign", people, clause)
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
        yield _build_closed_duty(here, decision, "confirm-restored", list_checkers(here.tx, decision), "")
    elif confirmers := list_confirmers(here.tx, facts):
        yield _build_closed_duty(here, decision, "confirm-entry", confirmers, "")
    elif asked := map_rule_confirmers(here.tx, decision):
        yield _build_closed_duty(here, decision, "confirm-rules", tuple(asked), "")
    elif decision.hold is not None and (people := list_awaited(here.tx, decision)):
        entered_at = find_waiting(here.tx, decision)[-1].at
        yield _build_closed_duty(here, decision, "confirm-correction", people, "", asked=entered_at)


def _build_closed_duty(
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
        list_prompted(here.tx, decision, meeting),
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
    return _build_closed_duty(here, decision, "call-meeting", here.presiding, clause, asked=last_held_at)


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


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleDecision:
    """Command to mark the decision whose ID is `decision` as settled."""

    act: Act
    decision: str


def is_settled(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision has ended and has nothing outstanding, now or as time passes.

    A disputed decision is not settled, because the objection can be withdrawn and its duties then return. Nor is a
    decision in the dispute procedure, until it has been put again.
    """
    if decision.state is not DecisionState.CLOSED:
        return decision.state is DecisionState.WITHDRAWN and not is_committed_amount_due(tx, decision)
    status = read_status(tx, decision)
    if status.is_disputed or status.conditions.awaits_chair or is_committed_amount_due(tx, decision):
        return False
    if opened_again(tx, decision):
        return True
    has_tasks = bool(status.steps) or status.conditions.needs_approval or status.conditions.has_casting_lapsed
    is_pending = status.state in PENDING and not status.successor
    return not (has_tasks or is_pending) and status.state not in (State.DISPUTE_PROCEDURE, State.REPLACED)


def settle_decision(tx: Transaction, command: SettleDecision) -> bool:
    """Mark a decision as settled. Return False if something has become outstanding in the meantime."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not is_settled(tx, decision):
        return False
    tx.settle(decision.id)
    return True


@dataclass(frozen=True, slots=True, kw_only=True)
class Awaited:
    """The counts include confidential decisions, because the decision log shows every reader their status."""

    unsigned: int = 0
    unratified: int = 0
    declined: int = 0
    """Decisions whose signature was declined. They are not among the unsigned."""
    unconfirmed: int = 0
    disputed: int = 0
    unapproved: int = 0


def count_awaited(tx: Transaction, body: str) -> Awaited:
    closed = (decision for decision in tx.unsettled(body) if decision.current_state is DecisionState.CLOSED)
    statuses = [read_status(tx, decision) for decision in closed]
    return Awaited(
        unsigned=sum(status.needs_signature for status in statuses),
        unratified=sum(Waiting.RATIFICATION in status.steps for status in statuses),
        declined=sum(status.state is State.DECLINED for status in statuses),
        unconfirmed=sum(Waiting.CONFIRMATION in status.steps for status in statuses),
        disputed=sum(status.is_disputed or status.is_ratification_disputed for status in statuses),
        unapproved=sum(APPROVAL_STEP in status.steps for status in statuses),
    )
