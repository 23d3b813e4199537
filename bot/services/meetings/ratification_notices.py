"""Tell the Chair, a few days before a meeting, which decisions it is to ratify."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.hours import morning, working_day
from bot.services.common.messages import notify
from bot.services.matters.labels import label_items
from bot.services.people.at_meeting import days_off
from bot.services.record.outdated_notices import NOTICE, list_current_notices, retire_outdated_notices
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
    """Yield each notice that is due. A person gets one for a meeting, and another only if the meeting is moved."""
    for meeting in list_coming_meetings(tx, body):
        told = {notice.to for _, notice in list_current_notices(tx, meeting)}
        for person, number, decision in _list_due(tx, meeting):
            if person in told:
                continue
            told.add(person)
            data: dict[str, object] = {"meeting": meeting.id, "held_at": meeting.held_at.isoformat(), "item": number}
            earlier = sum(notice.to == person for notice in tx.status_messages(decision.id, NOTICE))
            yield decision, person, f"{decision.id}:{earlier}" if earlier else decision.id, data


def _list_due(tx: Transaction, meeting: Meeting) -> Iterator[tuple[str, str, Decision]]:
    """Yield each person who is due to hear of a decision, with its item's number if that has one."""
    items = tx.items(meeting.id)
    labels = label_items(items)
    for item in items:
        is_due = item.kind is ItemKind.RATIFICATION and item.state is ItemState.ACCEPTED and item.id in labels
        decision = tx.decision(item.decision) if is_due else None
        if decision is not None and tx.now() >= compute_notice_time(tx.terms_on(decision), meeting):
            for person in list_prompted(tx, decision, meeting):
                yield person, labels[item.id].cited if labels[item.id].is_numbered else "", decision
