"""What is owed around a meeting by those who set, run and write it up, and by those who will not be there."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta
from typing import TYPE_CHECKING, Unpack

from bot.rules.conduct.meetings import stands_down
from bot.services.agenda.agenda import agenda_waits_for
from bot.services.agenda.agreement import anything_on
from bot.services.agenda.coming import waiting_from_before
from bot.services.duties.body_that_day import DUTY_DONE, at_meeting, on_decision
from bot.services.duties.duty import TO_RATIFY
from bot.services.duties.owners import MEMBERS
from bot.services.meetings.apologies import arranged, chair_is_covered
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.meetings.standing_down import agreed_to_stand_down
from bot.services.minutes.copies import copying_of
from bot.services.people.meeting_hours import TAKEN_DOWN
from storage.facts import MinutesState, PresenceState, SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.calendar.duties import Due
    from bot.services.duties.body_that_day import BodyThatDay
    from bot.services.duties.duty import Duty, DutyFields
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Meeting

DAY = timedelta(days=1)
PAPERS = "papers"
MINUTES = "minutes"
ACCURACY = "accuracy"
RELEASE = "minutes-release"
HELD = "held"
"""Whether a meeting was held that nobody began here."""


def before(here: BodyThatDay, meeting: Meeting, dues: tuple[Due, ...]) -> Iterator[Duty]:
    """Agreeing to the agenda, agreeing to stand the meeting down, beginning it on its day. `dues`: around it."""
    held_on = here.day(meeting.held_at)
    agenda_on = next((due.on for due in dues if due.name == PAPERS), held_on - DAY)
    house = here.house(meeting)
    if agenda_on > here.last and not house.stored:
        return
    ahead = meeting.held_at > here.now
    since: DutyFields = {"since": house.sitting.called_at if house.stored else None}
    if ahead and anything_on(here.tx, house) and (missing := agenda_waits_for(here.tx, house)):
        fields: DutyFields = {"clause": here.terms.meetings.agenda.clause, **since}
        yield here.about(meeting, "agenda", agenda_on, here.in_seats(missing), "meeting-agenda", **fields)
    agreed = agreed_to_stand_down(here.tx, house) if ahead and house.stored else frozenset()
    if agreed and (missing := tuple(seat for seat in stands_down(here.terms) if seat not in agreed)):
        fields = {"clause": here.terms.meetings.stand_down.clause, "due": meeting.held_at, **since}
        yield here.about(meeting, "stand-down", held_on, here.in_seats(missing), "meeting-stand-down", **fields)
    if held_on <= here.today:
        yield from _begin(here, house, held_on)


def _begin(here: BodyThatDay, house: MeetingFacts, held_on: date) -> Iterator[Duty]:
    """Beginning it on its day; once that is over, saying whether it was held. Until then nothing else is owed of it."""
    meeting, over = house.meeting, held_on < here.today
    key = f"begin:{meeting.id}"
    if key in here.done or house.there:  # Record outcome stored its attendance, so it went ahead.
        return
    kind = here.terms.meetings.kinds.get(meeting.kind)
    run: DutyFields = {
        "key": key,
        "clause": "" if kind is None else kind.clause,
        "since": here.now,
        "helpers": here.running(house),
    }
    act = "meeting-begin" if not over else "meeting-held" if here.now <= meeting.held_at + TAKEN_DOWN else DUTY_DONE
    pending = find_pending_ratifications(here.tx, here.body.id, here.now)
    if act == "meeting-held" and (waiting := [decision for decision, asked in pending if asked.id == meeting.id]):
        act, run["words"] = "meeting-outcome", {**here.terms.words, TO_RATIFY: str(len(waiting))}
        run["title"] = on_decision(waiting[0])["title"] if len(waiting) == 1 else ""
    made = here.about(meeting, HELD if over else "begin", held_on, here.presiding, act, **run)
    yield replace(made, ladder=replace(made.ladder, before=(0,), again=0))


def during(here: BodyThatDay, meeting: Meeting) -> Duty:
    """Running a meeting that is being held, and closing it."""
    house = here.house(meeting)
    people = (house.presider,) if house.presider else here.presiding
    fields: DutyFields = {"since": house.sitting.began_at or here.now, "helpers": here.running(house)}
    return here.about(meeting, "run", date.max, people, "meeting-run", **fields)


def minutes_to_send(here: BodyThatDay, meeting: Meeting) -> Duty:
    """The draft goes to the members, where no clause says by when."""
    fields: DutyFields = {"since": meeting.held_at, "helpers": here.running(here.house(meeting))}
    return here.about(meeting, MINUTES, date.max, here.secretariat, "meeting-minutes", **fields)


def from_before(here: BodyThatDay, following: Meeting | None) -> Iterator[Duty]:
    """The next meeting approves minutes from before the body had Quorate, too."""
    if following is None:
        return
    for meeting in waiting_from_before(here.tx, here.body):
        yield _to_approve(here, meeting, following, name="minutes-approval-earlier")


def _to_approve(here: BodyThatDay, meeting: Meeting, following: Meeting, /, **more: Unpack[DutyFields]) -> Duty:
    held, form = here.sittings.get(following.id), here.form(MINUTES)
    sits = held is not None and held.state is SittingState.SITTING
    act = "minutes-approval" if sits else "minutes-approval-later"
    fields: DutyFields = {"clause": "" if form is None else form.clause, **more}
    return here.about(meeting, "minutes-approval", here.day(following.held_at), here.presiding, act, **fields)


def after(here: BodyThatDay, meeting: Meeting, following: Meeting | None) -> Iterator[Duty]:
    """What becomes of the minutes: checked by the members, approved at the next meeting, copied, released."""
    sitting = here.sittings[meeting.id]
    form = here.form(MINUTES)
    clause = "" if form is None else form.clause
    if sitting.minutes is MinutesState.DRAFT and following is not None:
        on = here.day(following.held_at)
        yield _to_approve(here, meeting, following)
        to_members = form is None or form.to == MEMBERS
        if to_members and following.held_at > here.now and (silent := _unchecked(here, meeting)):
            fields: DutyFields = {"clause": clause, "due": following.held_at}
            yield here.about(meeting, ACCURACY, on, silent, DUTY_DONE, **fields)
    release = here.form(RELEASE)
    if release is not None and sitting.minutes_approved_at is not None and sitting.released_at is None:
        on = here.day(sitting.minutes_approved_at) + timedelta(days=release.due.days_after or 0)
        yield here.about(meeting, RELEASE, on, here.who(release.owner), RELEASE, clause=release.clause)
    elif release is None:
        yield from release_for_site(here, meeting)
    copying = copying_of(here.tx, here.house(meeting, with_attendance=False))
    if copying is not None and copying.due is not None and (copying.missing or not copying.recipients):
        fields = {"clause": copying.clause}
        yield here.about(meeting, "minutes-copies", copying.due, here.secretariat, "minutes-copies", **fields)


def release_for_site(here: BodyThatDay, meeting: Meeting) -> Iterator[Duty]:
    """The public site shows approved minutes only once they are released, even if the terms ask for no release."""
    sitting = here.sittings[meeting.id]
    if here.body.public and not meeting.earlier and sitting.minutes_approved_at and sitting.released_at is None:
        fields: DutyFields = {"name": "minutes-release-site", "since": sitting.minutes_approved_at}
        yield here.about(meeting, RELEASE, date.max, here.secretariat, RELEASE, **fields)


def apologies_cover(here: BodyThatDay, meeting: Meeting, due: Due) -> Duty | None:
    """Members who will not be there name an alternate, give a proxy, or share their views."""
    house = here.house(meeting)
    away = [
        one.seat
        for one in here.tx.presences(meeting.id)
        if one.state is PresenceState.APOLOGIES and here.holders.get(one.seat) == one.person
    ]
    open_seats = [seat for seat in away if not _covered(here, house, seat)]
    if not open_seats:
        return None
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id, "due": min(here.end(due.on), meeting.held_at)}
    return here.of_terms(due, meeting.id, here.in_seats(open_seats), "meeting-cover", **fields)


def chair_cover(here: BodyThatDay, meeting: Meeting, due: Due) -> Duty | None:
    """The chair makes sure that somebody presides while away."""
    if chair_is_covered(here.tx, here.house(meeting)):
        return None
    fields: DutyFields = {**at_meeting(meeting), "subject": meeting.id, "due": min(here.end(due.on), meeting.held_at)}
    return here.of_terms(due, meeting.id, here.who(due.owner), "meeting-cover", **fields)


def _covered(here: BodyThatDay, house: MeetingFacts, seat: str) -> bool:
    one = arranged(here.tx, house, seat)
    return bool(one.alternates) or one.proxy or one.view


def _unchecked(here: BodyThatDay, meeting: Meeting) -> tuple[str, ...]:
    """Members who neither corrected the draft nor said that it is accurate."""
    corrected = {one.person for one in here.tx.corrections(meeting.id) if not one.answers}
    said = {person for person in here.members if f"{ACCURACY}:{meeting.id}:{person}" in here.done}
    return tuple(person for person in here.members if person not in corrected and person not in said)
