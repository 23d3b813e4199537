"""Find the meeting that is asked to ratify a decision, and the people who record its answer."""

from dataclasses import replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import in_time_to_ratify, may_ratify
from bot.rules.days.dates import DAY
from bot.rules.days.reminders import morning, working_day
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import not_met
from bot.services.matters.interests import list_ruled_out
from bot.services.matters.kept_out import list_secretaries
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import those_presiding
from bot.services.participants.decision_roles import ROLE_SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts, find_current_meeting
from bot.services.participants.meeting_roles import days_off, load_meeting
from bot.services.participants.presiding import find_absentees, in_the_chair, list_expected_chairs
from bot.services.participants.seats import seated_under
from bot.services.participants.short_notice import find_lack_of_consent
from bot.services.results.denials import fallen
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.meeting_records import find_entry
from bot.services.results.ratification_votes import too_few
from bot.services.results.roll import asked_at
from bot.services.results.rules_input import load_facts
from storage.facts import Decision, ItemKind, ItemState, Meeting, Ratification, Sitting, SittingState
from storage.transaction import Transaction

LOOKED_THROUGH = 200


def meeting_since(tx: Transaction, decision: Decision, now: datetime) -> Meeting | None:
    """Return the latest meeting held since a decision closed that may ratify it, or an earlier one being written up.

    A closed meeting whose answer was overturned by denials is skipped. If every meeting was too early or too late under
    the terms, return the latest, although it cannot ratify.
    """
    held = [m for m in tx.meetings(decision.body, after=decision.closed_at) if m.held_at <= now]
    held = [m for m in held if not passed_over(tx, decision, m)]
    in_vain = {row.meeting for row in tx.meeting_answers(decision.id) if not row.waits and fallen(tx, decision, row)}
    held = [m for m in held if m.id not in in_vain or m.id == tx.sitting_now(decision.body)]
    terms = tx.terms_on(decision)
    held = [m for m in held if _is_in_time(terms, decision, m)] or held
    earlier = (m for m in held[:-1] if _is_considering(tx, decision, m))
    return next(earlier, held[-1] if held else None)


def _is_considering(tx: Transaction, decision: Decision, meeting: Meeting) -> bool:
    """Return whether a meeting is open in Quorate, with the decision's ratification still to be taken."""
    return meeting.id == tx.sitting_now(decision.body) and any(
        (item.kind, item.decision, item.state) == (ItemKind.RATIFICATION, decision.id, ItemState.ACCEPTED)
        for item in tx.items(meeting.id)
    )


def may_be_asked(tx: Transaction, decision: Decision, now: datetime) -> Meeting | None:
    """Return the meeting that is asked to ratify a decision now, or None if no eligible meeting has been held."""
    meeting = meeting_since(tx, decision, now)
    return meeting if meeting is not None and _is_in_time(tx.terms_on(decision), decision, meeting) else None


def can_ratify_at(tx: Transaction, decision: Decision, meeting: Meeting) -> bool:
    """Return whether a meeting starts after a decision closed, and within any period that the terms set to ratify."""
    is_later = decision.closed_at is not None and decision.closed_at < meeting.held_at
    return is_later and _is_in_time(tx.terms_on(decision), decision, meeting)


def _is_in_time(terms: Terms, decision: Decision, meeting: Meeting) -> bool:
    rule = terms.ratification
    return rule is None or in_time_to_ratify(rule, *days(terms, decision, meeting)).met is True


def days(terms: Terms, decision: Decision, meeting: Meeting) -> tuple[date, date]:
    """Return the dates of the decision's close and of the meeting, in the body's time zone."""
    zone = ZoneInfo(terms.time_zone)
    return (decision.closed_at or meeting.held_at).astimezone(zone).date(), meeting.held_at.astimezone(zone).date()


def find_acting_chair(tx: Transaction, decision: Decision, meeting: Meeting) -> str | None:
    """Return who chairs a ratification in place of a Chair who is away, at a meeting not started in Quorate.

    A deputy is passed over if they, or their member, are ruled out.
    """
    facts = _load_if_chair_away(tx, decision, meeting)
    if facts is None:
        return None
    ruled_out = list_ruled_out(tx, decision.matter)
    chairs = list_expected_chairs(tx, facts)
    return next((person for seat, person in chairs if ruled_out.isdisjoint((person, facts.holders.get(seat)))), None)


def _load_if_chair_away(tx: Transaction, decision: Decision, meeting: Meeting) -> MeetingFacts | None:
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None or facts.sitting.began_at is not None:
        return None
    terms = tx.terms_on(decision)
    holders = seated_under(tx, decision.body, terms)
    officers = [person for seat in (terms.chair, terms.vice_chair) if seat and (person := holders.get(seat))]
    usual = (*_list_in_chair(tx, decision), *(officers[:1] or list_secretaries(tx, decision.body, decision)))
    return facts if facts.stand_in or find_absentees(tx, facts).issuperset(usual) else None


def _list_in_chair(tx: Transaction, decision: Decision) -> list[str]:
    chair = in_the_chair(tx, meeting) if (meeting := find_current_meeting(tx, decision.body)) else None
    return [chair[1]] if chair else []


def list_prompted(tx: Transaction, decision: Decision, meeting: Meeting) -> tuple[str, ...]:
    """Return who is asked to record a ratification: who chairs the meeting, and the first for the Chair who may.

    If she misses the meeting and no one is known to chair it, the secretaries are asked too.
    """
    terms, body, ruled_out = tx.terms_on(decision), get_body(tx, decision), list_ruled_out(tx, decision.matter)
    secretaries = list_secretaries(tx, body.id, decision) if may_ratify(terms, by=ROLE_SECRETARIAT).met else ()
    chairs = _list_in_chair(tx, decision)
    if _load_if_chair_away(tx, decision, meeting) is not None:
        acting = find_acting_chair(tx, decision, meeting)
        chairs += [acting] if acting else secretaries
    holders = seated_under(tx, body.id, terms)
    able = {*chairs, *secretaries, holders.get(terms.chair or ""), holders.get(terms.vice_chair or "")}
    people = (*chairs, *list_acting_chairs(tx, body, decision, may=able.__contains__))
    return tuple(dict.fromkeys(person for person in people if person not in ruled_out)) or those_presiding(tx, body)


def no_meeting(tx: Transaction, decision: Decision) -> Finding:
    """Return the finding that no meeting has been held since the decision, with the time of the next."""
    after = tx.meetings(decision.body, after=tx.now())
    coming = after[0].held_at.isoformat() if after else ""
    return not_met(tx.terms_on(decision), "no-meeting-yet", "ratification", next_meeting=coming)


def passed_by(tx: Transaction, terms: Terms, before: Decision, now: Decision) -> dict[str, str]:
    """Describe the ratifying meeting that a moved deadline has skipped, and the next one, as ISO timestamps.

    "next" is "" if there is none. The result is empty if no meeting was skipped or no ratification is needed.
    """
    if terms.ratification is None or before.closes_at is None or now.closes_at is None:
        return {}
    kinds = (terms.decision_class(now.judged_as), terms.decision_class(now.decision_class))
    if not (terms.channels[now.channel].needs_ratification or any(kind.needs_ratification for kind in kinds)):
        return {}
    first, later = (_find_first_after(tx, terms, version) for version in (before, now))
    if first is None or first.held_at > now.closes_at:
        return {}
    return {
        "passed": first.held_at.isoformat(),
        "next": later.held_at.isoformat() if later is not None else "",
        "zone": first.zone,
    }


def _find_first_after(tx: Transaction, terms: Terms, decision: Decision) -> Meeting | None:
    """Return the first meeting that may ratify an open decision, if it closes at its deadline."""
    closed = replace(decision, closed_at=decision.closes_at)
    return next(
        (
            meeting
            for meeting in tx.meetings(closed.body, after=closed.closed_at)
            if _is_in_time(terms, closed, meeting)
        ),
        None,
    )


def passed_over(tx: Transaction, decision: Decision, meeting: Meeting) -> bool:
    """Return whether a meeting closed without reaching a decision's ratification, or without the quorum to answer.

    A meeting that was never started in Quorate counts only if the ratification was recorded as not reached, or if
    it lacked consent to its short notice.
    """
    sitting = tx.sitting(meeting.id)
    if sitting is not None and _cannot_answer(tx, decision, meeting, sitting):
        return True
    if sitting is None or sitting.state is SittingState.SITTING:
        return False
    if sitting.state is not SittingState.CLOSED and meeting.held_at > tx.now():
        return False
    items = [row for row in tx.items(meeting.id) if (row.kind, row.decision) == (ItemKind.RATIFICATION, decision.id)]
    if sitting.state is not SittingState.CLOSED:
        called = None if sitting.consent is None else load_meeting(tx, meeting.id, lock=False)
        lacks_consent = called is not None and find_lack_of_consent(tx, called) is not None
        return lacks_consent or any(item.state is ItemState.DEFERRED for item in items)
    if all(item.state is not ItemState.DONE for item in items):
        return True
    if any(answer.meeting == meeting.id for answer in tx.meeting_answers(decision.id)):
        return False
    facts = load_facts(tx, decision)
    return too_few(tx, facts, asked_at(tx, facts, meeting)) is not None


def _cannot_answer(tx: Transaction, decision: Decision, meeting: Meeting, sitting: Sitting) -> bool:
    """Return whether a meeting that is entered afterwards lacked notice, or has an answer that is not confirmed.

    One that was not called in Quorate answers only in its write-up. A refused answer can be entered again until the
    meeting is closed.
    """
    if sitting.lacks_notice or (sitting.outside_notice is not None and sitting.began_at is None):
        return True
    entry = find_entry(tx, meeting, decision.id)
    if entry is None or entry.is_correct:
        return False
    return entry.is_correct is None or sitting.state is SittingState.CLOSED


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
    """Return this meeting's answer on ratification, or else another meeting's answer if that still holds."""
    if facts.ratification is None:
        return None
    answers = [row for row in tx.meeting_answers(facts.decision.id) if row.meeting == meeting and not row.waits]
    return answers[-1] if answers else None if facts.fallen else facts.ratification


def has_answered(tx: Transaction, terms: Terms, meeting: Meeting) -> Finding | None:
    """Return a finding if a meeting cannot be moved or cancelled, as its attendance or an answer is recorded."""
    if not tx.answered_by(meeting.id) and not tx.present_seats(meeting.id):
        return None
    return not_met(terms, "meeting-has-answered", "ratification", held_at=meeting.held_at.isoformat())
