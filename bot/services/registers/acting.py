"""Build the register of deputies and proxies, whether for one decision, a meeting or a period."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import ends
from bot.rules.facts.record import Channel
from bot.services.people.meeting_dates import date_decision
from storage.facts import DecisionState, MandateKind, OfferState
from storage.facts.acting import ProxyInstruction

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.rules.facts.record import Choice
    from bot.services.registers.asked import Asked
    from storage.facts import Decision, LodgedProxy, Mandate, Nomination
    from storage.transaction import Transaction

INSTANT = timedelta(microseconds=1)
"""Subtracted from a period's end, which is exclusive, to get its last day."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingLine:
    """A line in the register of deputies and proxies.

    It applies to the decision `ref`, the meeting on the day `meeting`, or the period from `first` to `last`. With none
    of those, it lasts until it is ended. `told` means that the reader may see the proxy's instruction, `choice`, which
    is None for a free proxy.
    """

    seat: str
    member: str
    kind: MandateKind
    person: str
    given_at: datetime
    state: OfferState
    ref: str = ""
    meeting: date | None = None
    first: date | None = None
    last: date | None = None
    told: bool = False
    choice: Choice | None = None
    entered_at: datetime | None = None
    """It orders the lines that are dated at the same meeting."""


def acting_lines(tx: Transaction, asked: Asked) -> tuple[ActingLine, ...]:
    """List the deputies and proxies that were named or in force in the requested period, newest first."""
    proxies, named = tx.proxies_of(asked.body.id), tx.nominations(body=asked.body.id)
    tx.together("decisions", {*(row.decision for row in proxies), *(row.decision for row in named if row.decision)})
    mandates = tx.mandates_ever(asked.body.id)
    tx.together("meetings", {mandate.meeting for mandate in mandates if mandate.meeting})
    lines = [_build_mandate_line(tx, asked, mandate) for mandate in mandates]
    for proxy in proxies:
        decision = tx.decision(proxy.decision) if proxy.mandate is None and proxy.holder else None
        if decision is not None and not decision.is_removed:
            lines.append(_build_proxy_line(tx, asked, proxy, decision))
    for nomination in named:
        decision = tx.decision(nomination.decision) if nomination.decision and nomination.mandate is None else None
        if decision is not None and not decision.is_removed:
            lines.append(_build_nomination_line(tx, nomination, decision))
    shown = [row for row in lines if _is_in_period(row, asked)]
    return tuple(sorted(shown, key=lambda row: (row.given_at, row.entered_at or row.given_at, row.seat), reverse=True))


def _build_nomination_line(tx: Transaction, nomination: Nomination, decision: Decision) -> ActingLine:
    """At a meeting, the deputy's vote is entered by the person who puts the motion, perhaps days later."""
    electors = tx.electorate(decision.id) if decision.channel is Channel.MEETING else ()
    member = next((elector.person for elector in electors if elector.seat == nomination.seat), None)
    return ActingLine(
        seat=nomination.seat,
        member=member or nomination.nominated_by,
        kind=MandateKind.ALTERNATE,
        person=nomination.person,
        given_at=date_decision(tx, decision, nomination.nominated_at),
        state=nomination.state,
        ref=decision.ref,
        entered_at=nomination.nominated_at,
    )


def _build_mandate_line(tx: Transaction, asked: Asked, mandate: Mandate) -> ActingLine:
    meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
    return ActingLine(
        seat=mandate.seat,
        member=mandate.given_by,
        kind=mandate.kind,
        person=mandate.person,
        given_at=_date_mandate(tx, asked, mandate),
        state=mandate.state,
        meeting=asked.day(meeting.held_at) if meeting is not None else None,
        first=asked.day(mandate.begins_at) if mandate.begins_at is not None else None,
        last=asked.day(mandate.ends_at - INSTANT) if mandate.ends_at is not None else None,
        told=mandate.kind is MandateKind.PROXY and asked.within and asked.reader == mandate.given_by,
        choice=mandate.instruction,
    )


def _date_mandate(tx: Transaction, asked: Asked, mandate: Mandate) -> datetime:
    """A proxy that an officer lodged was given on the day that it reached them, even if they entered it later."""
    rows = (
        tx.all(ProxyInstruction, meeting=mandate.meeting)
        if mandate.meeting and mandate.kind is MandateKind.PROXY
        else ()
    )
    days = (row.received_on for row in rows if row.mandate == mandate.id and row.received_on)
    return min([mandate.given_at, *(ends(day, ZoneInfo(asked.terms.time_zone)) - INSTANT for day in days)])


def _build_proxy_line(tx: Transaction, asked: Asked, proxy: LodgedProxy, decision: Decision) -> ActingLine:
    """Build a proxy's line. Its giver sees the instruction, as do members after the close if votes are shown."""
    open_to_all = decision.state is DecisionState.CLOSED and tx.terms_on(decision).ballots.shown != "never"
    return ActingLine(
        seat=proxy.grantor,
        member=proxy.lodged_by,
        kind=MandateKind.PROXY,
        person=proxy.holder_person,
        given_at=proxy.lodged_at,
        state=proxy.state,
        ref=decision.ref,
        told=asked.within and (open_to_all or (bool(asked.reader) and asked.reader == proxy.lodged_by)),
        choice=proxy.instruction,
    )


def _is_in_period(line: ActingLine, asked: Asked) -> bool:
    """Return whether a line's deputy or proxy was named in the requested period, or still applied in it."""
    if asked.until is not None and asked.day(line.given_at) > asked.until:
        return False
    if asked.since is None or asked.day(line.given_at) >= asked.since:
        return True
    over = line.last or line.meeting
    return line.state is OfferState.ACCEPTED and not line.ref and (over is None or over >= asked.since)
