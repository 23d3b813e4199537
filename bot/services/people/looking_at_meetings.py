"""Work out a viewer's roles at a meeting, and who is expected to chair it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.terms.parts import Terms
from bot.services.common.looking import get_viewer_roles
from bot.services.common.roles import Role
from bot.services.common.visibility import BODY_ROLES
from bot.services.people.at_meeting import load_meeting, roles_at
from bot.services.people.covered_business import map_meeting_deputies
from bot.services.people.in_body import rank_offices
from bot.services.people.meeting_facts import MeetingQuery
from bot.services.people.seats import signing_office

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def seen_at(tx: Transaction, house: MeetingFacts, person: str, channel: str = "") -> frozenset[Role]:
    """Return the roles of a person who views a meeting from `channel`. Before it, the expected chair presides."""
    roles = roles_at(tx, house, person) | get_viewer_roles(tx, house.body.id, person, channel)
    if Role.OFFICER in roles and person in tx.officers(house.body.id, signing_office(tx.terms(house.body.terms))):
        roles |= {Role.SIGNATORY}
    if person and roles.isdisjoint(BODY_ROLES) and person in map_meeting_deputies(tx, house):
        roles |= {Role.ALTERNATE}  # They left before the end.
    presides = (
        bool(person)
        and find_expected_chair(tx, house) == person
        and (house.presider is None or Role.PRESIDING in roles)
    )
    return roles | {Role.PRESIDING} if presides else roles - {Role.PRESIDING}


def find_expected_chair(tx: Transaction, meeting: MeetingFacts) -> str | None:
    """Return who chairs a meeting or is expected to. Of two alternate Chairs, that is the last one to preside."""
    return meeting.presider or presides_or_will(meeting, rank_offices(tx, meeting.body.id, meeting.terms))


def presides_or_will(house: MeetingFacts, offices: tuple[str, ...] = ()) -> str | None:
    """Return the person in the chair or, before the meeting, the Chair's stand-in or else the first of `offices`."""
    seat = house.stand_in or next(iter(offices or house.terms.may_preside), "")
    return house.presider or house.holders.get(seat)


def read_known_terms(tx: Transaction, query: MeetingQuery) -> Terms | None:
    """Return a meeting's terms to anyone who has ever had a role in its body, so that a refusal can use their words."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    posts = tx.appointments(meeting.body.id) if meeting else ()
    return meeting.terms if meeting and any(post.person == query.act.person for post in posts) else None
