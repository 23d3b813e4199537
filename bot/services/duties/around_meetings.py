"""Duties before, during and after a meeting, for its officers and for members who will be absent."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from typing import TYPE_CHECKING, Unpack

from bot.rules.calendar.duties import count_forwards
from bot.rules.conduct.meetings import stands_down
from bot.rules.days.hours import working_day
from bot.services.agenda.agenda import agenda_waits_for
from bot.services.agenda.agreement import anything_on
from bot.services.agenda.coming import waiting_from_before
from bot.services.agenda.items import lies_ahead
from bot.services.corrections.confirmers import list_held, list_unanswered
from bot.services.corrections.waiting import get_preview, list_waiting
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting, on_decision
from bot.services.duties.duty import TO_RATIFY
from bot.services.duties.owners import MEMBERS
from bot.services.meetings.apologies import chair_is_covered, has_arranged_cover
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.meetings.standing_down import agreed_to_stand_down
from bot.services.minutes.copies import copying_of
from bot.services.people.at_meeting import days_off
from bot.services.people.attendance import load_attendance_list
from bot.services.people.held_meetings import is_held
from bot.services.record.confirmation_requests import map_other_entries
from storage.facts import ItemKind, MinutesState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.calendar.duties import Due
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting

DAY = timedelta(days=1)
CALL_FOR_ITEMS = "call-for-items"
PAPERS = "papers"
MINUTES = "minutes"
ACCURACY = "accuracy"
RELEASE = "minutes-release"
CONFIRM = "write-up-confirmation"
HELD = "held"
"""The duty to confirm whether a meeting went ahead, if no one started it in Quorate."""
MINUTES_ACTS = {
    SittingState.CALLED: "meeting-begin",
    SittingState.SITTING: "meeting-run",
    SittingState.CLOSED: "meeting-minutes",
}
"""The next step towards the draft minutes of a meeting that was held."""


def before(here: BodyThatDay, meeting: Meeting, dues: tuple[Due, ...]) -> Iterator[Duty]:
    """Yield the duties to approve a meeting's agenda, agree to its cancellation, and start it.

    `dues` are the deadlines that the terms set around this meeting.
    """
    held_on = here.day(meeting.held_at)
    agenda_on = next((due.on for due in dues if due.name == PAPERS), held_on - DAY)
    facts = here.house(meeting)
    if agenda_on > here.last and not facts.stored:
        return
    ahead = meeting.held_at > here.now
    since: DutyFields = {"since": facts.sitting.called_at if facts.stored else None}
    if ahead and anything_on(here.tx, facts) and (missing := agenda_waits_for(here.tx, facts)):
        fields: DutyFields = {"clause": here.terms.meetings.agenda.clause, **since}
        if _has_only_yearly_business(here, meeting):  # That can be there a year ahead.
            fields["since"] = None
        agenda_on = find_papers_day(here, meeting, agenda_on)
        yield here.about(meeting, "agenda", agenda_on, here.in_seats(missing), "meeting-agenda", **fields)
    agreed = agreed_to_stand_down(here.tx, facts) if ahead and facts.stored else frozenset()
    if agreed and (missing := tuple(seat for seat in stands_down(here.terms) if seat not in agreed)):
        fields = {"clause": here.terms.meetings.stand_down.clause, "due": meeting.held_at, **since}
        yield here.about(meeting, "stand-down", held_on, here.in_seats(missing), "meeting-stand-down", **fields)
    if held_on <= here.today:
        yield from _list_start_duty(here, facts, held_on)


def find_papers_day(here: BodyThatDay, meeting: Meeting, usual: date) -> date:
    """Return when the tasks for a meeting's agenda and papers are due.

    If the usual day was over when the meeting was called or moved, that is the next working day, or the meeting's.
    """
    sitting = here.sittings.get(meeting.id)
    if sitting is None or usual >= here.today:
        return usual
    moments = [move.at for move in here.tx.movings(meeting.id)] + ([sitting.called_at] if sitting.called_by else [])
    fixed_on = max(map(here.day, moments), default=usual)
    if fixed_on <= usual:
        return usual
    return min(working_day(fixed_on + DAY, days_off(here.terms, here.now), back=False), here.day(meeting.held_at))


def _has_only_yearly_business(here: BodyThatDay, meeting: Meeting) -> bool:
    matters = [item for item in here.tx.items(meeting.id) if item.kind is ItemKind.MATTER and lies_ahead(item)]
    return bool(matters) and all(item.task for item in matters) and meeting not in here.ahead[:1]


def _list_start_duty(here: BodyThatDay, facts: MeetingFacts, held_on: date) -> Iterator[Duty]:
    """Yield the duty to start the meeting or, once its day has passed, to confirm that it was held."""
    meeting, is_past = facts.meeting, held_on < here.today
    key = f"begin:{meeting.id}"
    if key in here.done or is_held(here.tx, meeting, facts.sitting):
        return
    kind = here.terms.meetings.kinds.get(meeting.kind)
    run: DutyFields = {
        "key": key,
        "clause": "" if kind is None else kind.clause,
        "since": here.now,
        "helpers": here.running(facts),
    }
    act = "meeting-held" if is_past else "meeting-begin"
    pending = find_pending_ratifications(here.tx, here.body.id, here.now)
    if act == "meeting-held" and (waiting := [decision for decision, due_at in pending if due_at.id == meeting.id]):
        act, run["words"] = "meeting-outcome", {**here.terms.words, TO_RATIFY: str(len(waiting))}
        run["title"] = on_decision(waiting[0])["title"] if len(waiting) == 1 else ""
    duty = here.about(meeting, HELD if is_past else "begin", held_on, here.presiding, act, **run)
    yield replace(duty, ladder=replace(duty.ladder, before=(0,), again=0))


def during(here: BodyThatDay, meeting: Meeting) -> Duty:
    """Return the duty to run and close a meeting that is under way."""
    facts = here.house(meeting)
    people = (facts.presider,) if facts.presider else here.presiding
    fields: DutyFields = {"since": facts.sitting.began_at or here.now, "helpers": here.running(facts)}
    return here.about(meeting, "run", date.max, people, "meeting-run", **fields)


def list_confirmation_duties(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield each confirmer's task for a write-up's ratifications, approvals of minutes and appointments."""
    if meeting.id not in here.sittings or meeting.held_at > here.now:
        return
    for person, (first, *_) in map_other_entries(here.tx, meeting.id).items():
        fields: DutyFields = {"key": f"{CONFIRM}:{meeting.id}:{person}", "subject": first.id, "since": first.at}
        yield here.about(meeting, CONFIRM, here.within(first.at), (person,), "confirm-write-up", **fields)
    if not here.sittings[meeting.id].has_approved_minutes:
        yield from _list_lifting_duties(here, meeting)


def _list_lifting_duties(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield the task to answer corrections that would lift a bar. If they hold a result, the task belongs to that."""
    waiting = list_waiting(here.tx, meeting.id)
    preview = get_preview(waiting)
    if preview.lifting and not list_held(preview) and (people := list_unanswered(here.tx, meeting, waiting, preview)):
        last = waiting[-1]
        fields: DutyFields = {"key": f"{CONFIRM}:{last.id}", "subject": meeting.id, "since": last.at}
        yield here.about(meeting, CONFIRM, here.within(last.at), people, "confirm-correction", **fields)


def minutes_to_send(here: BodyThatDay, meeting: Meeting) -> Duty:
    """Return an undated duty to send the draft minutes, for terms that set no deadline."""
    fields: DutyFields = {"since": meeting.held_at, "helpers": here.running(here.house(meeting))}
    act = MINUTES_ACTS[here.sittings[meeting.id].state]
    return here.about(meeting, MINUTES, date.max, here.secretariat, act, **fields)


def from_before(here: BodyThatDay, following: Meeting | None) -> Iterator[Duty]:
    """Yield the duties to approve, at the next meeting, minutes that predate the body's use of Quorate."""
    if following is None:
        return
    for meeting in waiting_from_before(here.tx, here.body):
        yield _build_approval_duty(here, meeting, following, name="minutes-approval-earlier")


def _build_approval_duty(
    here: BodyThatDay, meeting: Meeting, following: Meeting, /, **extra: Unpack[DutyFields]
) -> Duty:
    sitting, form = here.sittings.get(following.id), here.form(MINUTES)
    has_started = sitting is not None and sitting.state is SittingState.SITTING
    act = "minutes-approval" if has_started else "minutes-approval-later"
    fields: DutyFields = {"clause": "" if form is None else form.clause, **extra}
    return here.about(meeting, "minutes-approval", here.day(following.held_at), here.presiding, act, **fields)


def after(here: BodyThatDay, meeting: Meeting, following: Meeting | None) -> Iterator[Duty]:
    """Yield the duties to check, approve, release and send copies of a closed meeting's minutes."""
    sitting = here.sittings[meeting.id]
    form = here.form(MINUTES)
    clause = "" if form is None else form.clause
    if sitting.minutes is MinutesState.DRAFT and not sitting.has_approved_minutes and following is not None:
        on = here.day(following.held_at)
        yield _build_approval_duty(here, meeting, following)
        to_members = form is None or form.to == MEMBERS
        if to_members and following.held_at > here.now and (silent := _list_unconfirmed(here, meeting)):
            fields: DutyFields = {"clause": clause, "due": following.held_at}
            yield here.about(meeting, ACCURACY, on, silent, DUTY_DONE, **fields)
    release = here.form(RELEASE)
    if release is not None and sitting.minutes_approved_at is not None and sitting.released_at is None:
        approved = sitting.minutes_approved_at
        on = count_forwards(release.due, here.day(approved), days_off(here.terms, approved))
        yield here.about(meeting, RELEASE, on, here.who(release.owner), RELEASE, clause=release.clause)
    elif release is None:
        yield from release_for_site(here, meeting)
    copying = copying_of(here.tx, here.house(meeting, with_attendance=False))
    if copying is not None and copying.due is not None and (copying.missing or not copying.recipients):
        fields = {"clause": copying.clause}
        yield here.about(meeting, "minutes-copies", copying.due, here.secretariat, "minutes-copies", **fields)


def release_for_site(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield the duty to release approved minutes to the body's public site.

    The site shows only released minutes, even if the terms require no release.
    """
    sitting = here.sittings[meeting.id]
    if here.body.public and not meeting.earlier and sitting.minutes_approved_at and sitting.released_at is None:
        fields: DutyFields = {"name": "minutes-release-site", "since": sitting.minutes_approved_at}
        yield here.about(meeting, RELEASE, date.max, here.secretariat, RELEASE, **fields)


def apologies_cover(here: BodyThatDay, meeting: Meeting, due: Due) -> Duty | None:
    """Return the duty of members who sent apologies to name a deputy, give a proxy or share their views."""
    facts = here.house(meeting)
    apologies = load_attendance_list(here.tx, meeting.id, here.holders).apologies
    away = [seat for seat in apologies if seat in here.holders]
    open_seats = [seat for seat in away if not has_arranged_cover(here.tx, facts, seat)]
    if not open_seats:
        return None
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id, "due": min(here.end(due.on), meeting.held_at)}
    return here.of_terms(due, meeting.id, here.in_seats(open_seats), "meeting-cover", **fields)


def chair_cover(here: BodyThatDay, meeting: Meeting, due: Due) -> Duty | None:
    """Return the Chair's duty to arrange for someone to chair the meeting, or None if that is covered."""
    if chair_is_covered(here.tx, here.house(meeting)):
        return None
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id, "due": min(here.end(due.on), meeting.held_at)}
    return here.of_terms(due, meeting.id, here.who(due.owner), "meeting-cover", **fields)


def _list_unconfirmed(here: BodyThatDay, meeting: Meeting) -> tuple[str, ...]:
    """Return the members who have neither corrected the draft minutes nor confirmed their accuracy."""
    corrected = {correction.person for correction in here.tx.corrections(meeting.id) if not correction.answers}
    confirmed = {person for person in here.members if f"{ACCURACY}:{meeting.id}:{person}" in here.done}
    return tuple(person for person in here.members if person not in corrected and person not in confirmed)
