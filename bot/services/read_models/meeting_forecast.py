"""What people need to know before a meeting: whether it can be quorate, and which items have proxy votes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.meetings.apologies import forecast_quorum, list_requests, load_absent
from bot.services.people.meeting_hours import dispersed
from bot.services.people.proxy_instructions import list_live_instructions, read_choice
from bot.services.people.proxy_items import is_votable
from storage.facts import SittingState

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.rules.decision.quorum import Quorum
    from bot.services.meetings.apologies import Absent
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.read_models.items import ItemBrief
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingForecast:
    quorum: Quorum | None
    """The quorum if everyone else attends, with the deputies who have accepted. None if met with no one away."""
    proxy_items: frozenset[str]
    """The IDs of the items to which a proxy vote would apply."""


def forecast_meeting(tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief]) -> MeetingForecast | None:
    """Return the forecast, or None once the meeting has started, been cancelled or must have ended."""
    if not _is_ahead(tx, meeting):
        return None
    absent = load_absent(tx, meeting)
    quorum = forecast_quorum(tx, meeting, absent)
    return MeetingForecast(
        quorum=quorum if absent or quorum.met is False else None,
        proxy_items=frozenset(_list_proxy_items(tx, meeting, items)),
    )


def find_shortfall(
    tx: Transaction, meeting: MeetingFacts, absent: Mapping[str, Absent], reader: str | None
) -> Quorum | None:
    """Return the forecast for a reader who has sent apologies, unless it is met or requested cover would meet it."""
    if not reader or absent.keys().isdisjoint(meeting.seats_of(reader)) or not _is_ahead(tx, meeting):
        return None
    absent = load_absent(tx, meeting)
    if forecast_quorum(tx, meeting, absent, list_requests(absent)).met is not False:
        return None
    return forecast_quorum(tx, meeting, absent)


def _is_ahead(tx: Transaction, meeting: MeetingFacts) -> bool:
    return meeting.sitting.state is SittingState.CALLED and not dispersed(meeting.terms, meeting.meeting, tx.now())


def _list_proxy_items(tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief]) -> Iterator[str]:
    if meeting.terms.proxies is None:
        return
    for instructions in list_live_instructions(tx, meeting.meeting):
        for entry in items:
            row = instructions.find_row(entry.item.id)
            answer = row.answer if row else instructions.rest
            if is_votable(entry.item) and read_choice(answer) and instructions.mandate.seat not in entry.recused:
                yield entry.item.id
