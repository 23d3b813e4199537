"""Refuse an act at a meeting."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.at_meeting import load_meeting, roles_at
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import Act

if TYPE_CHECKING:
    from storage.transaction import Transaction


def refuse_at(tx: Transaction, act: str, finding: Finding, house: MeetingFacts) -> Refusal:
    """Log that an act on a meeting was refused, and tell the person why."""
    return refuse_in(tx, act, finding, body=house.body.id)


@dataclass(frozen=True, slots=True, kw_only=True)
class MayQuery:
    """A permission check at a meeting. `to` is the name of the act in the permissions table."""

    act: Act
    meeting: str
    to: str


def why_not(tx: Transaction, query: MayQuery) -> Finding | None:
    """Return why the user's roles don't permit an act at a meeting, ignoring timing, or None if they do."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here").finding
    return check_role(query.to, roles_at(tx, meeting, query.act.person), meeting.terms, presiding=meeting.chair_seat)
