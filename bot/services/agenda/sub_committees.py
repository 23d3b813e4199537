"""Agenda items from sub-committees: what they send up, and reviews of their terms of reference."""

from collections.abc import Iterable, Iterator
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import REVIEW, Due
from bot.rules.days.dates import DAY, day_of
from bot.rules.facts.findings import Result
from bot.rules.parsing.text import beginning
from bot.services.agenda.items import enter_item, is_late, is_withdrawn
from bot.services.agenda.schedule import ComingMeeting, Schedule, list_coming_meetings
from bot.services.agenda.unfinished_business import find_links_unasked, is_unfinished
from bot.services.checks.fields import TITLE_LIMIT
from bot.services.participants.body_roles import in_charge
from bot.services.participants.confidentiality import find_report_confidentiality
from bot.services.participants.duty_dates import list_deadlines
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.parents import children, goes_up
from bot.services.results.earlier_matters import NO_LINKS
from bot.services.results.outcomes import A_WORD, SETTLED, ended, list_motions
from bot.services.shared_writes.matter_questions import record_links
from bot.services.shared_writes.messages import notify_about_body
from storage.facts import AgendaItem, Body, Decision, DecisionState, ItemState, SittingState
from storage.facts.between import Asks, Became, SentUp
from storage.facts.duties import DutyDone
from storage.transaction import Transaction

UNTIL_THE_NEXT = timedelta(days=62)
"""A review that falls due within this time after a meeting, or before the next, goes on that meeting's agenda."""
_YEAR = timedelta(days=366)


def take_from_below(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    """Add to the agenda everything from sub-committees that no meeting has dealt with yet."""
    answer_below(tx, house.body)
    ask_for_reviews(tx, house, now)
    listed = (item for item in tx.items(house.meeting.id) if not is_withdrawn(item))
    by_wording = {(title, item.words): item for item in listed for title in item.titles}
    for sent in tx.sent_here(house.body.id):
        earlier = tx.item(sent.item) if sent.item and sent.became is None else None
        if sent.became is not None or sent.asks is Asks.NOTHING or (earlier and not _was_dropped(tx, earlier, house)):
            continue
        title, words, matter = _build_title(tx, sent), sent.words, earlier.matter if earlier else ""
        item = by_wording.get((title, words))
        if item is None:
            is_new_request = sent.asks is Asks.APPROVE and not matter
            links = find_links_unasked(tx, house, sent.title, words) if is_new_request else NO_LINKS
            matter = matter or links.matter
            late, reason = is_late(house, now), find_report_confidentiality(tx, sent)
            item = enter_item(tx, house, now, title=title, words=words, late=late, matter=matter, confidential=reason)
            record_links(tx, house.body, links, item, sent.sent_by)
        tx.update(SentUp, sent.id, item=item.id)


def answer_below(tx: Transaction, body: Body) -> None:
    """Follow what each sub-committee sent to its current item, and report the outcome once a meeting has finished it.

    If the result still waits for someone's answer, the report waits too.
    """
    for sent in tx.sent_here(body.id):
        linked = tx.item(sent.item) if sent.item and sent.became is None else None
        if linked is None:
            continue
        items = [item for item in tx.matter_items(linked.matter) if item.kind is linked.kind and not is_withdrawn(item)]
        item = max(reversed(items), key=lambda item: (not item.left_off_by, item.proposed_at), default=linked)
        item = linked if linked.left_off_by and item.proposed_at <= linked.proposed_at else item
        if item.id != linked.id:
            tx.update(SentUp, sent.id, item=item.id)
        sitting = tx.sitting(item.meeting)
        is_closed = sitting is not None and sitting.state is SittingState.CLOSED
        if is_closed and item.state is not ItemState.NOT_TAKEN and not is_unfinished(tx, item, is_over=True):
            _report_outcome(tx, body, sent, item)


def _report_outcome(tx: Transaction, parent: Body, sent: SentUp, item: AgendaItem) -> None:
    decision = _find_last_motion(tx, item)
    outcome = None if decision is None else ended(tx, decision)
    if outcome is not None and not outcome.waiting_for.isdisjoint(A_WORD):
        return
    became, now = _classify_outcome(sent, None if outcome is None else outcome.result), tx.now()
    tx.update(SentUp, sent.id, became=became, became_at=now)
    body, meeting = tx.body(sent.body), tx.meeting(item.meeting)
    if body is None or meeting is None:
        return
    tx.log(body.id, "slack:report:answered", {"sent": sent.id, "became": became.value})
    if sent.asks is Asks.REVIEW:
        reviewed(tx, sent, now)
    is_open = item.confidential is None and (decision is None or decision.confidential is None)
    data = {
        "title": sent.title,
        "became": became.value,
        "by": parent.name,
        "held_at": meeting.held_at.isoformat(),
        "zone": meeting.zone,
        "note": item.note if is_open else "",
        "decided": decision.text if is_open and decision is not None else "",
    }
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    for person in sorted({sent.sent_by, *chairs, *secretariat} - {""}):
        notify_about_body(tx, "report-answered", body, person, sent.id, data=data)


def _find_last_motion(tx: Transaction, item: AgendaItem) -> Decision | None:
    """Return the last closed motion under an item, or None."""
    closed = [motion for motion in list_motions(tx, item) if motion.state is DecisionState.CLOSED]
    return closed[-1] if closed else None


def _classify_outcome(sent: SentUp, result: Result | None) -> Became:
    """Return the outcome to report to the sub-committee. Without a settled result, it was noted or discussed."""
    if sent.asks is Asks.REVIEW:
        return Became.REVIEWED
    if result in SETTLED:
        return Became.APPROVED if result is Result.CARRIED else Became.NOT_APPROVED
    return Became.DISCUSSED if sent.asks is Asks.APPROVE else Became.NOTED


def _was_dropped(tx: Transaction, item: AgendaItem, facts: MeetingFacts) -> bool:
    """Return whether an item was left off the agenda of an earlier meeting. Any other goes forward by itself."""
    meeting = tx.meeting(item.meeting) if item.left_off_by and item.meeting != facts.meeting.id else None
    return meeting is not None and meeting.held_at <= tx.now()


def _build_title(tx: Transaction, sent: SentUp) -> str:
    """Return the agenda title for a sub-committee's submission, prefixed with the sub-committee's name."""
    body = tx.body(sent.body)
    return beginning(f"{body.name if body else ''}: {sent.title}", TITLE_LIMIT)


def ask_for_reviews(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    """Submit each sub-committee's terms for review on its behalf, once for each date on which a review is due.

    If the terms set a regular type of meeting, other types, such as urgent ones, take no reviews.
    """
    rhythm = house.terms.meetings.rhythm
    if rhythm is not None and house.meeting.kind != rhythm.kind:
        return
    submitted = {(earlier.body, earlier.duty) for earlier in tx.sent_here(house.body.id)}
    for body, key in _list_due_reviews(tx, house):
        if (body.id, key) in submitted:
            continue
        terms = tx.terms(body.terms)
        sent = SentUp(
            team=tx.team,
            id=tx.new_id(),
            body=body.id,
            parent=house.body.id,
            title=next((duty.title for duty in terms.duties if duty.name == REVIEW and duty.title), terms.title),
            words="",
            asks=Asks.REVIEW,
            duty=key,
            sent_by="",
            at=now,
        )
        tx.add(sent)
        tx.log(body.id, "clock:review:asked", {"sent": sent.id, "duty": key})


def reviewed(tx: Transaction, one: SentUp, now: datetime) -> None:
    """Mark a sub-committee's task to review its terms as done, unless it already is."""
    if one.duty in tx.duties_said(one.body):
        return
    done = DutyDone(
        team=tx.team,
        id=tx.new_id(),
        body=one.body,
        key=one.duty,
        name=REVIEW,
        title="",
        due_on=date.fromisoformat(one.duty.partition(":")[2]),
        person=tx.act.person,
        note="",
        at=now,
    )
    tx.add(done)
    tx.log(
        one.body,
        "slack:duty:done",
        {"done": done.id, "duty": done.key, "due_on": done.due_on.isoformat(), "note": None},
    )


def find_last_review_day(day: date, coming: Iterable[ComingMeeting]) -> date:
    """Return the last due date of the reviews that a regular meeting on `day` takes."""
    following = next((meeting.on for meeting in coming if meeting.is_regular and meeting.on > day), day)
    return max(day + UNTIL_THE_NEXT, following - DAY)


def _list_due_reviews(tx: Transaction, meeting: MeetingFacts) -> Iterator[tuple[Body, str]]:
    """Yield each sub-committee, with its task key, whose terms are due for review at this meeting and not reviewed."""
    day = day_of(meeting.meeting.held_at, ZoneInfo(meeting.terms.time_zone))
    if reviewed_here := list_reviewed_here(tx, meeting.body):
        coming = list_coming_meetings(tx, Schedule(tx, meeting.body), day + _YEAR)
        days = [other.on for other in coming if other.is_regular and other.takes_business]
        for body, due in list_reviews(tx, reviewed_here, find_last_review_day(day, coming)):
            if day <= due.on or all(other > due.on for other in days):  # Otherwise an earlier meeting is in time.
                yield body, due.key


def list_reviewed_here(tx: Transaction, parent: Body) -> list[Body]:
    """Return the sub-committees whose terms of reference this committee reviews."""
    pairs = ((body, tx.terms(body.terms)) for body in children(tx, parent))
    return [
        body
        for body, terms in pairs
        if any(duty.name == REVIEW and goes_up(terms, duty.owner) for duty in terms.duties)
    ]


def list_reviews(tx: Transaction, bodies: Iterable[Body], last: date) -> Iterator[tuple[Body, Due]]:
    """Yield each body with its latest review that is due by `last`, unless that is done."""
    for body in bodies:
        dues = [due for due in list_deadlines(tx, body, last) if due.name == REVIEW]
        yield from ((body, due) for due in dues[-1:] if due.key not in tx.duties_said(body.id))
