"""Tell the Chair, a few days before a meeting, which decisions it is to ratify."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.hours import morning, working_day
from bot.services.common.messages import notify
from bot.services.matters.labels import label_items
from bot.services.people.at_meeting import days_off
from bot.services.record.outdated_notices import NOTICE, find_meeting_change, retire_outdated_notices
from bot.services.record.ratification_meetings import list_prompted
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Meeting
    from storage.transaction import Transaction

AHEAD = timedelta(days=3)
LOOK_AHEAD = timedelta(days=14)
"""Longer than `AHEAD` and any run of days off."""


def compute_notice_time(terms: Terms, meeting: Meeting) -> datetime:
    """Return the morning three days before a meeting, or the last working morning before that."""
    zone = ZoneInfo(terms.time_zone)
    day = meeting.held_at.astimezone(zone).date() - AHEAD
    return morning(working_day(day, days_off(terms, meeting.held_at), back=True), zone)


def list_coming_meetings(tx: Transaction, body: str) -> list[Meeting]:
    now = tx.now()
    return [meeting for meeting in tx.meetings(body, after=now) if now < meeting.held_at <= now + LOOK_AHEAD]


def has_notices_due(tx: Transaction, body: str) -> bool:
    return any(True for _ in _list_unsent(tx, body))


def send_notices(tx: Transaction, body: str) -> None:
    for decision, person, about, data in list(_list_unsent(tx, body)):
        retire_outdated_notices(tx, decision)  # The meeting may have moved under an earlier release.
        notify(tx, NOTICE, decision, person, about, data=data)


def _list_unsent(tx: Transaction, body: str) -> Iterator[tuple[Decision, str, str, dict[str, object]]]:
    """Yield each notice that is due. It is about a person's first decision at the meeting, and covers their others."""
    for meeting in list_coming_meetings(tx, body):
        for person, due in _map_unannounced(tx, meeting).items():
            (number, decision), *others = due
            data: dict[str, object] = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat(), "item": number}
            data |= {"others": " ".join(other.id for _, other in others)} if others else {}
            earlier = sum(notice.to == person for notice in tx.status_messages(decision.id, NOTICE))
            yield decision, person, f"{decision.id}:{earlier}" if earlier else decision.id, data


def _map_unannounced(tx: Transaction, meeting: Meeting) -> dict[str, list[tuple[str, Decision]]]:
    """Return the decisions that each person is due to hear of, with their item numbers.

    A decision is announced once, and again only if that meeting is moved or cancelled.
    """
    items = tx.items(meeting.id)
    labels = label_items(items)
    due: dict[str, list[tuple[str, Decision]]] = {}
    announced: set[tuple[str, str]] = set()
    for item in (item for item in items if item.id in labels):
        decision = tx.decision(item.decision) if item.kind is ItemKind.RATIFICATION else None
        if decision is None or tx.now() < compute_notice_time(tx.terms_on(decision), meeting):
            continue
        for notice in tx.status_messages(decision.id, NOTICE):
            if not find_meeting_change(tx, decision, notice):
                covered = (decision.id, *str(notice.data.get("others", "")).split())
                announced.update((notice.to, ident) for ident in covered)
        for person in list_prompted(tx, decision, meeting) if item.state is ItemState.ACCEPTED else ():
            due.setdefault(person, []).append((labels[item.id].cited, decision))
    left = {person: [entry for entry in due[person] if (person, entry[1].id) not in announced] for person in due}
    return {person: entries for person, entries in left.items() if entries}
