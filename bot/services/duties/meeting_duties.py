"""Derive the duties to call a meeting, and those before, during and after it."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Unpack

from bot.rules.calendar.duties import Due, count_forwards, from_meeting, ladder_of
from bot.rules.calendar.frequency import last_for_notice
from bot.rules.conduct.meetings import stands_down
from bot.rules.days.dates import DAY
from bot.rules.days.reminders import Ladder, working_day
from bot.rules.schema.calendar import DutyForm
from bot.rules.terms.titles import titled
from bot.services.agenda.adding_items import agenda_waits_for
from bot.services.agenda.agreement_requests import anything_on
from bot.services.agenda.automatic_items import waiting_from_before
from bot.services.agenda.items import is_limited_to_notice, lies_ahead
from bot.services.agenda.order import is_listed
from bot.services.agenda.schedule import Schedule, find_regular_kind
from bot.services.agenda.yearly_business import list_business_due, plan_business
from bot.services.corrections.confirming import get_preview, list_held, list_unanswered, list_waiting
from bot.services.duties.duty import MEMBERS, NO_DAY, TO_RATIFY, Duty, DutyFields
from bot.services.duties.snapshot import DUTY_DONE, BodyThatDay, at_meeting, has_merged_reminders, on_decision
from bot.services.matters.kept_out import NO_OUTCOME
from bot.services.meetings.apologies import chair_is_covered, has_arranged_cover
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.meetings.rescheduling import agreed_to_stand_down
from bot.services.meetings.running import HIDDEN_ITEM_REQUEST, choose_writer, find_absent_writers, sort_unfinished
from bot.services.minutes.copies import copying_of
from bot.services.participants.acting_chair import list_officers
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.cover import list_meeting_cover
from bot.services.participants.duty_dates import list_deadlines
from bot.services.participants.meeting_facts import MeetingFacts, is_held
from bot.services.participants.meeting_roles import days_off, load_meeting, unsettled
from bot.services.participants.recusals import list_declared_at
from bot.services.participants.seats import find_seat
from bot.services.petitions.meeting_requests import callers, last_day, meetings_wanted
from bot.services.shared_writes.confirmations import map_other_entries
from bot.services.votes.petitions import asking
from storage.facts import AgendaItem, ItemKind, MandateKind, Meeting, MinutesState, Sitting, SittingState
from storage.facts.around_meetings import NothingDeclared
from storage.message_keys import make_key

CALL_FOR_ITEMS = "call-for-items"
PAPERS = "papers"
MINUTES = "minutes"
ACCURACY = "accuracy"
RELEASE = "minutes-release"
CONFIRM = "write-up-confirmation"
WRITE_UP = "write-up-item"
HELD = "held"
"""The duty to confirm whether a meeting went ahead, if no one started it in Quorate."""
MINUTES_ACTS = {
    SittingState.CALLED: "meeting-begin",
    SittingState.SITTING: "meeting-run",
    SittingState.CLOSED: "meeting-minutes",
}
"""The next step towards the draft minutes of a meeting that was held."""

LAST = 3
"""How many of the latest past meetings still produce duties if they were never started or are fully minuted."""

NAME = "business-meeting"
WARNINGS = Ladder(before=(28, 14))
_LONGEST_NOTICE = timedelta(days=35)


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
        yield from _list_correction_duties(here, meeting)


def _list_correction_duties(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield the task to answer corrections that would lift a bar or change an approval of minutes.

    If they hold a result, the task belongs to that.
    """
    waiting = list_waiting(here.tx, meeting.id)
    preview = get_preview(waiting)
    is_own_task = (preview.lifting or preview.approvals) and not list_held(preview)
    if is_own_task and (people := list_unanswered(here.tx, meeting, waiting, preview)):
        last = waiting[-1]
        fields: DutyFields = {"key": f"{CONFIRM}:{last.id}", "subject": meeting.id, "since": last.at}
        yield here.about(meeting, CONFIRM, here.within(last.at), people, "confirm-correction", **fields)


def _list_write_up_duties(here: BodyThatDay, meeting: Meeting, sitting: Sitting) -> Iterator[Duty]:
    """Yield the task of writing up the items that are hidden from someone who runs the meeting.

    It is one task for each writer, however many items they have, and lasts until each item has an outcome.
    """
    tx, is_closed = here.tx, sitting.state is SittingState.CLOSED
    has_begun = is_closed or sitting.state is SittingState.SITTING
    if not has_begun or sitting.has_approved_minutes:
        return
    items = [
        item
        for item in unsettled(tx.items(meeting.id))
        if (item.progress == NO_OUTCOME if is_closed else item.confidential is not None)
    ]
    facts = load_meeting(tx, meeting.id, lock=False) if items else None
    if facts is None:
        return
    runners = {*here.secretariat, *list_officers(tx, here.body), *filter(None, (facts.presider,))}
    if is_closed:
        runners.add("")  # An empty ID is the public. It stands for the person who closed it, who may have left.
    barred = (person for person in runners if any(is_item_hidden(tx, item.id, person) for item in items))
    unwritten = {item for person in barred for item in sort_unfinished(tx, facts, person).kept_out}
    away = find_absent_writers(tx, facts) if unwritten else set()
    writers = [
        (choose_writer(tx, facts, item, skip=away) or choose_writer(tx, facts, item), item)
        for item in items
        if item.id in unwritten
    ]
    owners = (
        person for person, item in writers if person and (is_closed or _is_write_up_due(here, meeting, item, person))
    )
    for person in dict.fromkeys(owners):
        if (key := f"{WRITE_UP}:{meeting.id}:{person}") not in here.done:
            act = WRITE_UP if is_closed else "meeting-run"
            fields: DutyFields = {"key": key, "since": meeting.held_at}
            yield here.about(meeting, WRITE_UP, here.within(meeting.held_at), (person,), act, **fields)


def _is_write_up_due(here: BodyThatDay, meeting: Meeting, item: AgendaItem, writer: str) -> bool:
    """Return whether a writer has the task while the meeting is open. A secretary's task for the minutes covers it.

    It starts when someone tries to close the meeting or, if no secretary can read the item, after the meeting's day.
    """
    if writer in here.secretariat:
        return False
    if here.tx.has_message(make_key(HIDDEN_ITEM_REQUEST, meeting.id, writer)):
        return True
    is_over = here.day(meeting.held_at) < here.today
    return is_over and all(is_item_hidden(here.tx, item.id, person) for person in here.secretariat)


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
    if release is not None and (approved := _find_unreleased_approval(sitting)) is not None:
        on = count_forwards(release.due, here.day(approved), days_off(here.terms, approved))
        yield here.about(meeting, RELEASE, on, here.who(release.owner), RELEASE, clause=release.clause)
    elif release is None:
        yield from release_for_site(here, meeting)
    copying = copying_of(here.tx, here.house(meeting, with_attendance=False))
    if copying is not None and copying.due is not None and (copying.missing or not copying.recipients):
        fields = {"clause": copying.clause}
        yield here.about(meeting, "minutes-copies", copying.due, here.secretariat, "minutes-copies", **fields)


def _find_unreleased_approval(sitting: Sitting) -> datetime | None:
    return None if sitting.released_at else sitting.validly_approved_at


def release_for_site(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """Yield the duty to release approved minutes to the body's public site.

    The site shows only released minutes, even if the terms require no release.
    """
    if here.body.public and not meeting.earlier and (approved := _find_unreleased_approval(here.sittings[meeting.id])):
        fields: DutyFields = {"name": "minutes-release-site", "since": approved}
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


def by_meetings(here: BodyThatDay) -> Iterator[Duty]:
    """Yield the duties for each of the body's meetings that is not yet fully settled."""
    past, followers = len(here.meetings) - len(here.ahead), _list_next_meetings(here)
    yield from from_before(here, followers[0])
    for index, meeting in enumerate(here.meetings):
        sitting = here.sittings.get(meeting.id)
        if sitting is None and index < past - LAST:
            continue
        if sitting is not None and sitting.minutes is MinutesState.APPROVED and index < past - LAST:
            yield from release_for_site(here, meeting)
            continue
        yield from list_confirmation_duties(here, meeting)
        yield from _list_write_up_duties(here, meeting, sitting) if sitting else ()
        dues = from_meeting(
            here.terms, here.day(meeting.held_at), days_off(here.terms, meeting.held_at), kind=meeting.kind
        )
        for due in dues:
            if due.on <= here.last and (duty := _BUILDERS.get(due.name, _own)(here, meeting, sitting, due)) is not None:
                yield duty
        if sitting is None or sitting.state is SittingState.CALLED:
            yield from before(here, meeting, dues)
        elif sitting.state is SittingState.SITTING:
            yield during(here, meeting)
        elif sitting.state is SittingState.CLOSED:
            yield from after(here, meeting, followers[index + 1])
        is_running = sitting is not None and sitting.state is SittingState.SITTING  # That is a task already.
        if not is_running and all(due.name != "minutes" for due in dues) and _needs_minutes(here, meeting, sitting):
            yield minutes_to_send(here, meeting)


def _needs_minutes(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None) -> bool:
    is_unsent = sitting is not None and sitting.minutes is MinutesState.NONE and not sitting.has_approved_minutes
    return is_unsent and is_held(here.tx, meeting, sitting)


def _list_next_meetings(here: BodyThatDay) -> list[Meeting | None]:
    """Return the first meeting that can still take business, then the next such meeting after each one.

    A meeting that is limited to the business in its notice does not count.
    """
    following: list[Meeting | None] = [None]
    for meeting in reversed(here.meetings):
        sitting = here.sittings.get(meeting.id)
        is_open = meeting.held_at > here.now if sitting is None else sitting.state is not SittingState.CLOSED
        is_limited = (
            is_open
            and sitting is not None
            and (sitting.lacks_notice or is_limited_to_notice(here.terms, meeting, sitting))
        )
        following.append(meeting if is_open and not is_limited else following[-1])
    return following[::-1]


def _is_ahead(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Return whether a meeting is in the future and has not been started or closed."""
    return meeting.held_at > here.now and (sitting is None or sitting.state is SittingState.CALLED)


def _build_papers_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the task of sending the papers, until they are sent or the meeting starts.

    If the agenda went without any, there may be none to send, so the task then ends at its deadline.
    """
    if not _is_ahead(here, meeting, sitting) or (sitting is not None and sitting.papers_sent_at is not None):
        return None
    on = find_papers_day(here, meeting, due.on)
    if on < here.today and sitting is not None and sitting.agenda_agreed_at is not None:
        items = (item for item in here.tx.items(meeting.id) if is_listed(item))
        if not any(item.papers or item.uploads for item in items):
            return None
    at = min(here.end(on), meeting.held_at) if on != due.on else None
    return _build_duty(here, meeting, replace(due, on=on), here.who(due.owner), "meeting-agenda", at=at)


def _build_items_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the invitation to suggest items, if the terms list reminders of it. It is optional, so never overdue."""
    is_open = _is_ahead(here, meeting, sitting) and (sitting is None or sitting.agenda_agreed_at is None)
    if not is_open or due.on < here.today or not ladder_of(here.terms, due.name).before:
        return None
    duty = _build_duty(here, meeting, due, here.members if due.owner == MEMBERS else here.owing(due), "agenda-item")
    return None if has_merged_reminders(here.tx, duty) else duty


def _build_declare_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the members' duty to declare their interests, or make a nil return, before the meeting."""
    if not _is_ahead(here, meeting, sitting):
        return None
    nil_returns = here.tx.all(NothingDeclared, meeting=meeting.id)
    seats = (find_seat(here.tx, here.body.id, here.holders, answer.seat, answer.person) for answer in nil_returns)
    answered = {*(answer.person for answer in nil_returns), *map(here.holders.get, seats)}
    answered |= {conflict.declared_by for conflict in list_declared_at(here.tx, meeting.id)}
    silent = tuple(person for person in here.members if person not in answered)
    if not silent:
        return None
    deputies = tuple(
        mandate.person
        for mandate in list_meeting_cover(here.tx, meeting, MandateKind.ALTERNATE)
        if mandate.given_by in silent and mandate.person not in answered
    )
    return replace(_build_duty(here, meeting, due, silent, "meeting-declare", at=meeting.held_at), helpers=deputies)


def _build_log_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the duty to complete the financial log, while the meeting is under way."""
    if sitting is None or sitting.state is not SittingState.SITTING:
        return None
    duty = _build_duty(here, meeting, due, here.who(due.owner), "meeting-run")
    return replace(duty, ladder=replace(duty.ladder, before=(0,)))


def _build_minutes_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the duty to send the draft minutes of a meeting that was held, which must be closed first."""
    if sitting is None or not _needs_minutes(here, meeting, sitting):
        return None
    is_open = sitting.state is SittingState.SITTING
    duty = _build_duty(here, meeting, due, here.who(due.owner), MINUTES_ACTS[sitting.state])
    return replace(duty, since=NO_DAY if is_open else meeting.held_at, helpers=here.running(here.house(meeting)))


def _build_cover_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return apologies_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _build_chair_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    return chair_cover(here, meeting, due) if _is_ahead(here, meeting, sitting) else None


def _skip_duty(_here: BodyThatDay, _meeting: Meeting, _sitting: Sitting | None, _due: Due) -> Duty | None:
    """Return no task: it follows from a decision or the minutes."""
    return None


def _own(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return a custom duty that the terms set for each meeting, which someone must mark as done."""
    form = here.form(due.name)
    follows = form is not None and form.due.is_after_meeting
    if not _is_ahead(here, meeting, sitting) and not (follows and is_held(here.tx, meeting, sitting)):
        return None
    was_called_later = sitting is not None and sitting.called_by and here.end(due.on) <= sitting.called_at
    if was_called_later and form is not None and form.met_by is None:  # No one could have done it in time.
        return None
    if f"{due.name}:{meeting.id}" in here.done or _is_met(here, meeting, form):
        return None
    return _build_duty(here, meeting, due, here.owing(due), DUTY_DONE)


def _build_call_duty(here: BodyThatDay, meeting: Meeting, sitting: Sitting | None, due: Due) -> Duty | None:
    """Return the task of calling for agenda items, until the agenda is agreed."""
    if sitting is not None and sitting.agenda_agreed_at is not None:
        return None
    return _own(here, meeting, sitting, due)


def _is_met(here: BodyThatDay, meeting: Meeting, form: DutyForm | None) -> bool:
    """Return whether the duty's `met_by` duty was done when it last fell due before the meeting."""
    if form is None or form.met_by is None:
        return False
    held = here.day(meeting.held_at)
    dues = [due.on for due in list_deadlines(here.tx, here.body, held) if due.name == form.met_by and due.on < held]
    return not dues or f"{form.met_by}:{dues[-1].isoformat()}" in here.done


def _build_duty(
    here: BodyThatDay, meeting: Meeting, due: Due, owners: tuple[str, ...], act: str, *, at: datetime | None = None
) -> Duty:
    """Build a duty for a meeting. If `at` is given, it is due then instead of at the end of the day."""
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id}
    if at is not None:
        fields["due"] = at
    return here.of_terms(due, meeting.id, owners, act, **fields)


_BUILDERS: dict[str, Callable[[BodyThatDay, Meeting, Sitting | None, Due], Duty | None]] = {
    "agenda-items": _build_items_duty,
    "items-asked": _build_items_duty,
    CALL_FOR_ITEMS: _build_call_duty,
    "papers": _build_papers_duty,
    "declarations": _build_declare_duty,
    "financial-log": _build_log_duty,
    "minutes": _build_minutes_duty,
    "ratification": _skip_duty,
    "minutes-release": _skip_duty,
    "minutes-copies": _skip_duty,
    "apologies-cover": _build_cover_duty,
    "chair-cover": _build_chair_duty,
}


def on_petitions(here: BodyThatDay) -> Iterator[Duty]:
    """Yield a duty to call each meeting that enough members have requested.

    It belongs to those who may call meetings. After their deadline it passes to the requesters, if the terms allow.
    """
    rule = here.terms.meetings.on_request
    for petition in meetings_wanted(here.tx, here.body.id) if rule else ():
        since = petition.enough_at or petition.asked_at
        fields: DutyFields = {
            "subject": petition.id,
            "title": petition.title,
            "clause": rule.clause if rule else "",
            "since": since,
        }
        last = last_day(here.terms, petition)
        if last is None or here.today <= last or (rule and not rule.themselves):
            owners = callers(here.tx, here.body, here.terms)
            yield here.owed("asked-meeting", petition.id, last or here.within(since), owners, "call-asked", **fields)
        else:
            owners = tuple(dict.fromkeys(asking(here.tx, petition).values()))
            on = last + timedelta(days=here.terms.ladder.within)
            fields["since"] = here.end(last)
            yield here.owed("own-meeting", petition.id, on, owners, "call-asked", **fields)


def for_yearly_business(here: BodyThatDay) -> Iterator[Duty]:
    """Yield one task for each date, for the Chair and the secretaries. It ends once it is too late to give notice."""
    warned = max(WARNINGS.before) * DAY
    last = max(here.last, here.today + warned) + _LONGEST_NOTICE
    dues = [due for due in list_business_due(here.tx, here.body, last) if due.on > here.today]
    by_day: dict[date, list[Due]] = {}
    for business in plan_business(here.tx, Schedule(here.tx, here.body), dues) if dues else ():
        if business.lacks_meeting:
            by_day.setdefault(business.due.on, []).append(business.due)
    kind = find_regular_kind(here.terms)
    for day, (first, *others) in by_day.items() if kind else ():
        on = last_for_notice(here.terms, kind=kind, held=day, holidays=days_off(here.terms, here.end(day))) or day - DAY
        fields: DutyFields = {
            "subject": here.body.id,
            "name": f"{NAME}-several" if others else NAME,
            "title": titled(here.terms, first.agenda),
            "clause": first.clause,
            "held_at": here.end(day) - timedelta(hours=12),
            "since": here.end(on - warned - DAY),
            "ladder": WARNINGS,
        }
        if on >= here.today:
            owners = tuple(dict.fromkeys((*here.presiding, *here.secretariat)))
            yield here.owed(NAME, day.isoformat(), on, owners, "call-meeting", **fields)
