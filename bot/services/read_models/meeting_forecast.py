"""What a meeting's officers need to know beforehand: whether it can be quorate, and which items have proxy votes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.cover import list_meeting_cover
from bot.services.meetings.quorum import quorum_at
from bot.services.people.meeting_hours import dispersed
from bot.services.people.proxy_instructions import apply_instructions, load_instructions, read_choice
from bot.services.people.proxy_items import is_votable
from bot.services.record.roll import assemble_roll
from storage.facts import MandateKind, SittingState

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
    """The quorum if everyone else attends, with the deputies who have accepted. None if there are no apologies."""
    proxy_items: frozenset[str]
    """The IDs of the items to which a proxy vote would apply."""


def forecast_meeting(
    tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief], absent: Mapping[str, Absent]
) -> MeetingForecast | None:
    """Return the forecast, or None once the meeting has started, been cancelled or must have ended."""
    if meeting.sitting.state is not SittingState.CALLED or dispersed(meeting.terms, meeting.meeting, tx.now()):
        return None
    return MeetingForecast(
        quorum=forecast_quorum(tx, meeting, absent) if absent else None,
        proxy_items=frozenset(_list_proxy_items(tx, meeting, items)),
    )


def forecast_quorum(tx: Transaction, meeting: MeetingFacts, absent: Mapping[str, Absent]) -> Quorum:
    away = {meeting.holders[seat] for seat in absent}
    members = {person for person in meeting.holders.values() if person and person not in away}
    there = {seat: person for person in sorted(members) for seat in meeting.seats_of(person)[:1]}
    there |= {seat: cover.alternates[0] for seat, cover in absent.items() if cover.accepted}
    chair = next((seat for seat in (meeting.stand_in, *meeting.officers.values()) if seat in there), "")
    expected = replace(meeting, there=there, sitting=replace(meeting.sitting, presiding=chair))
    mandates = apply_instructions(tx, list_meeting_cover(tx, meeting.meeting), meeting.meeting.id, None)
    return quorum_at(meeting.terms, expected, record=assemble_roll(expected, mandates=mandates).to_record())


def _list_proxy_items(tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief]) -> Iterator[str]:
    if meeting.terms.proxies is None:
        return
    for proxy in list_meeting_cover(tx, meeting.meeting, MandateKind.PROXY, with_requests=True):
        instructions = load_instructions(tx, proxy, meeting.meeting.id)
        for entry in items:
            row = instructions.find_row(entry.item.id)
            answer = row.answer if row else instructions.rest
            if is_votable(entry.item) and read_choice(answer) and proxy.seat not in entry.recused:
                yield entry.item.id
