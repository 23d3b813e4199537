"""What somebody who looks at a meeting is to it, and why they may not open a form about it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.looking import get_viewer_roles
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.people.at_meeting import load_meeting, roles_at
from storage.facts import Act

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MayQuery:
    """`to`: the act, as the table of who may do what calls it."""

    act: Act
    meeting: str
    to: str


def seen_at(tx: Transaction, house: MeetingFacts, person: str, channel: str = "") -> frozenset[Role]:
    """What somebody who asks in `channel` is to a meeting; before it, whoever is to take the chair presides."""
    roles = roles_at(tx, house, person) | get_viewer_roles(tx, house.body.id, person, channel)
    presides = bool(person) and presides_or_will(house) == person
    return roles | {Role.PRESIDING} if presides else roles - {Role.PRESIDING}


def presides_or_will(house: MeetingFacts) -> str | None:
    """Who presides; before the meeting whoever is to stand in for the chair, else the chair."""
    seat = house.stand_in or next(iter(house.terms.may_preside), "")
    return house.presider or house.holders.get(seat)


def why_not(tx: Transaction, query: MayQuery) -> Finding | None:
    """Why whoever asks has no right to this at a meeting, at whatever time, or None."""
    house = load_meeting(tx, query.meeting, lock=False)
    if house is None:
        return refuse_unknown("no-such-meeting-here").finding
    return check_role(query.to, roles_at(tx, house, query.act.person), house.terms, presiding=house.chair_seat)
