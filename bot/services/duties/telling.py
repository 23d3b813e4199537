"""Who hears what somebody said of a duty: whoever presides, and each member where the terms want that."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.schema.basics import Actor
from bot.rules.terms.titles import titled
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import notify_about_body, notify_channel
from bot.services.duties.around_meetings import HELD, PAPERS
from bot.services.people.in_body import members, those_presiding

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.facts.duties import DutyDone
    from storage.transaction import Transaction

SAID = "duty-said"


def tell_of(tx: Transaction, body: Body, done: DutyDone, count: int) -> None:
    """Whoever presides hears of it, and can take it back; members too, where it is owed to each of them."""
    chairs, told = those_presiding(tx, body), told_of(tx, body, done, count)
    for chair in chairs:
        if chair != done.person:
            notify_about_body(tx, SAID, body, chair, done.id, data=told)
    if done.note and _is_for_each(tx.terms(body.terms), done):
        people = members(tx, body)
        if is_crowd(people):
            notify_channel(tx, SAID, body, done.id, told | {"to_read": True})
        for person in () if is_crowd(people) else people:
            if person not in (*chairs, done.person):
                notify_about_body(tx, SAID, body, person, done.id, data=told | {"to_read": True})


def _is_for_each(terms: Terms, done: DutyDone) -> bool:
    """Whether the terms want it to reach each member."""
    name = done.key.partition(":")[0]
    return any(one.name == name and one.to == Actor.MEMBER for one in terms.duties)


def held_on(tx: Transaction, done: DutyDone) -> str:
    """The local day (ISO) of the meeting that a duty was about; "" where its own title says what it was about."""
    meeting = tx.meeting(done.key.split(":")[1]) if done.name in (PAPERS, HELD) else None
    return "" if meeting is None else day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()


def told_of(tx: Transaction, body: Body, done: DutyDone, count: int) -> dict[str, object]:
    terms = tx.terms(body.terms)
    return {
        "held_on": held_on(tx, done),
        "needed": done.needed,
        "count": count,
        "done": done.id,
        "body": body.name,
        "name": done.name,
        "title": titled(terms, done.title),
        "due_on": done.due_on.isoformat(),
        "person": done.person,
        "note": done.note,
        "words": dict(terms.words),
    }
