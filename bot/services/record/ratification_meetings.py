"""Which meeting is asked to ratify a decision, and who records what it answers."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import in_time_to_ratify, may_ratify
from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, working_day
from bot.rules.facts.findings import Waiting
from bot.services.common.messages import refresh_result
from bot.services.common.permissions import not_met
from bot.services.matters.interests import list_ruled_out
from bot.services.people.at_meeting import days_off
from bot.services.people.on_decision import ROLE_SECRETARIAT, SECRETARIAT
from bot.services.people.presiding import in_the_chair
from bot.services.people.seats import seated_under
from bot.services.record.outcomes import ended
from bot.services.record.presence_denials import fallen, ratified_since
from bot.services.record.ratification_roll import asked_at
from bot.services.record.ratification_votes import too_few
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, ItemKind, ItemState, SittingState

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Meeting, Ratification
    from storage.transaction import Transaction

LOOKED_THROUGH = 200


def meeting_since(tx: Transaction, decision: Decision, now: datetime) -> Meeting | None:
    """The latest meeting since the decision closed whose time has come, of those on which the terms let one ratify.

    Not one whose answer does not stand for those who deny having been there, unless it is still being held.
    Where all of them came too early or too late, the latest, which is asked nothing.
    """
    held = [m for m in tx.meetings(decision.body, after=decision.closed_at) if m.held_at <= now]
    held = [m for m in held if not passed_over(tx, decision, m)]
    in_vain = {one.meeting for one in tx.meeting_answers(decision.id) if not one.waits and fallen(tx, decision, one)}
    held = [m for m in held if m.id not in in_vain or m.id == tx.sitting_now(decision.body)]
    terms = tx.terms_on(decision)
    return next(reversed([m for m in held if _in_time(terms, decision, m)] or held), None)


def may_be_asked(tx: Transaction, decision: Decision, now: datetime) -> Meeting | None:
    """The meeting that is asked to ratify now; None where none was held, or none that may."""
    meeting = meeting_since(tx, decision, now)
    return meeting if meeting is not None and _in_time(tx.terms_on(decision), decision, meeting) else None


def can_ratify_at(tx: Transaction, decision: Decision, meeting: Meeting) -> bool:
    """Return whether a meeting starts after a decision closed, and within any period that the terms set to ratify."""
    is_later = decision.closed_at is not None and decision.closed_at < meeting.held_at
    return is_later and _in_time(tx.terms_on(decision), decision, meeting)


def _in_time(terms: Terms, decision: Decision, meeting: Meeting) -> bool:
    rule = terms.ratification
    return rule is None or in_time_to_ratify(rule, *days(terms, decision, meeting)).met is True


def days(terms: Terms, decision: Decision, meeting: Meeting) -> tuple[date, date]:
    """The day of the decision and the day of the meeting, where the body is."""
    zone = ZoneInfo(terms.time_zone)
    return (decision.closed_at or meeting.held_at).astimezone(zone).date(), meeting.held_at.astimezone(zone).date()


def recorders(tx: Transaction, decision: Decision, terms: Terms) -> tuple[str, ...]:
    """Who is asked: the chair; where there is none in post the vice-chair, else the secretariat.

    While a meeting is held, whoever presides there as well.
    """
    now = in_the_chair(tx, tx.sitting_now(decision.body) or "")
    presiding, holders = [now[1]] if now else [], seated_under(tx, decision.body, terms)
    for seat in (terms.chair, terms.vice_chair):
        person = holders.get(seat) if seat else None
        if person is not None:
            return tuple(dict.fromkeys((*presiding, person)))
    return tuple(dict.fromkeys((*presiding, *tx.officers(decision.body, SECRETARIAT))))


def list_free_recorders(tx: Transaction, decision: Decision, terms: Terms) -> tuple[str, ...]:
    """Return who is asked to record a ratification. The secretary is asked in place of anyone who is ruled out."""
    usual, ruled_out = recorders(tx, decision, terms), list_ruled_out(tx, decision.matter)
    if ruled_out.isdisjoint(usual):
        return usual
    people = dict.fromkeys((*usual, *tx.officers(decision.body, SECRETARIAT)))
    may_record = may_ratify(terms, by=ROLE_SECRETARIAT).met
    return tuple(person for person in people if may_record and person not in ruled_out) or usual


def no_meeting(tx: Transaction, decision: Decision) -> Finding:
    """That no meeting was held since, and when the next one is."""
    after = tx.meetings(decision.body, after=tx.now())
    coming = after[0].held_at.isoformat() if after else ""
    return not_met(tx.terms_on(decision), "no-meeting-yet", "ratification", next_meeting=coming)


def passed_by(tx: Transaction, terms: Terms, before: Decision, now: Decision) -> dict[str, str]:
    """The meeting that was to ratify, where a deadline has moved past it, and the next one: ISO instants ("": none).

    Empty where no meeting was passed, or none is to ratify.
    """
    if terms.ratification is None or before.closes_at is None or now.closes_at is None:
        return {}
    kinds = (terms.decision_class(now.judged_as), terms.decision_class(now.decision_class))
    if not (terms.channels[now.channel].needs_ratification or any(one.needs_ratification for one in kinds)):
        return {}
    first, later = (_first_after(tx, terms, one) for one in (before, now))
    if first is None or first.held_at > now.closes_at:
        return {}
    return {
        "passed": first.held_at.isoformat(),
        "next": later.held_at.isoformat() if later is not None else "",
        "zone": first.zone,
    }


def _first_after(tx: Transaction, terms: Terms, decision: Decision) -> Meeting | None:
    """The first meeting that may ratify an open decision, if it closes at its deadline."""
    closed = replace(decision, closed_at=decision.closes_at)
    return next((one for one in tx.meetings(closed.body, after=closed.closed_at) if _in_time(terms, closed, one)), None)


def passed_over(tx: Transaction, decision: Decision, meeting: Meeting) -> bool:
    """Return whether a meeting closed without reaching a decision's ratification, or without the quorum to answer.

    A meeting that was never started in Quorate counts only if the ratification was recorded as not reached.
    """
    sitting = tx.sitting(meeting.id)
    if sitting is None or sitting.state is SittingState.SITTING:
        return False
    if sitting.state is not SittingState.CLOSED and meeting.held_at > tx.now():
        return False
    items = [one for one in tx.items(meeting.id) if (one.kind, one.decision) == (ItemKind.RATIFICATION, decision.id)]
    if sitting.state is not SittingState.CLOSED:
        return any(item.state is ItemState.DEFERRED for item in items)
    if all(item.state is not ItemState.DONE for item in items):
        return True
    if any(answer.meeting == meeting.id for answer in tx.meeting_answers(decision.id)):
        return False
    facts = load_facts(tx, decision)
    return too_few(tx, facts, asked_at(tx, facts, meeting)) is not None


def compute_follow_up_time(terms: Terms, meeting: Meeting) -> datetime:
    """Return the first working morning after a meeting, when a missing answer on a ratification is asked for."""
    zone = ZoneInfo(terms.time_zone)
    day_after = meeting.held_at.astimezone(zone).date() + DAY
    return morning(working_day(day_after, days_off(terms, meeting.held_at), back=False), zone)


def is_meeting_over(tx: Transaction, terms: Terms, meeting: Meeting) -> bool:
    """Return whether a meeting was closed, or its time is so long past that it must have ended."""
    sitting = tx.sitting(meeting.id)
    is_closed = sitting is not None and sitting.state is SittingState.CLOSED
    return is_closed or tx.now() >= compute_follow_up_time(terms, meeting)


def answer_at(tx: Transaction, meeting: str, facts: DecisionFacts) -> Ratification | None:
    """What a meeting answered, for its page and minutes; else what another did, if that stands."""
    if facts.ratification is None:
        return None
    here = [one for one in tx.meeting_answers(facts.decision.id) if one.meeting == meeting and not one.waits]
    return here[-1] if here else None if facts.fallen else facts.ratification


def has_answered(tx: Transaction, terms: Terms, meeting: Meeting) -> Finding | None:
    """Why a meeting is neither moved nor stood down: it is on record that it was held, and what it answered."""
    if not tx.answered_by(meeting.id) and not tx.present_seats(meeting.id):
        return None
    return not_met(terms, "meeting-has-answered", "ratification", held_at=meeting.held_at.isoformat())


def name_next_meeting(tx: Transaction, body: str) -> None:
    """Refresh each result that awaits ratification, after a meeting was called, moved, cancelled or closed."""
    for decision in tx.decisions(body=body, state=DecisionState.CLOSED, limit=LOOKED_THROUGH):
        outcome = ended(tx, decision)
        waits = outcome is not None and Waiting.RATIFICATION in outcome.waiting_for
        if waits and ratified_since(tx, decision) is None:
            refresh_result(tx, decision)
