"""Find members who hold both an office and an ordinary place, and let an officer put that right.

Earlier releases left a newly elected officer in both, and ended the membership of the person whom they replaced.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from zoneinfo import ZoneInfo

from bot.rules.facts.findings import Refusal
from bot.services.bodies.appointments import tell_appointed
from bot.services.bodies.holders import is_meeting_under_way
from bot.services.bodies.moving import map_current_posts, reseat
from bot.services.bodies.seating import find_promised, get_title
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.came import get_first_day
from bot.services.people.in_body import may_sit
from bot.services.people.places import list_ordinary_seats, roles_in
from storage.facts import Act, Appointment, AppointmentState, Body, PlaceKind
from storage.queries.inbox import service_result
from storage.transaction import Transaction

VACANT = "vacant"


@dataclass(frozen=True, slots=True, kw_only=True)
class DoubleRole:
    """`person` holds `office` and the ordinary `seat`. `former` left when they took the office, or is ""."""

    seat: str
    person: str
    office: str
    title: str
    former: str
    former_name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CheckMembers:
    """`answers` gives, for each ordinary seat, the person who belongs in it or `VACANT`. A query needs none."""

    act: Act
    body: str
    answers: Mapping[str, str] | None = None


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MembersChecked:
    restored: tuple[str, ...]


def list_double_roles(tx: Transaction, body: Body) -> list[DoubleRole]:
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    offices = {holders.get(seat.id): seat for seat in terms.seats if seat.office is not None}
    cases: list[DoubleRole] = []
    for seat in list_ordinary_seats(terms):
        if (person := holders.get(seat)) and person in offices:
            post = _find_removed(tx, body, offices[person].id, {case.former for case in cases})
            former = tx.person(post.person) if post else None
            case = DoubleRole(
                seat=seat,
                person=person,
                office=offices[person].shown_title,
                title=get_title(terms, seat),
                former=former.id if former else "",
                former_name=former.name if former else "",
            )
            cases.append(case)
    return cases


def _find_removed(tx: Transaction, body: Body, office: str, offered: set[str]) -> Appointment | None:
    """Return the appointment of the last person who lost an office and is no longer a member.

    If the Vice Chair became Chair, the member who went missing held the other office, so that is tried next.
    """
    terms, posts = tx.terms(body.terms), tx.appointments(body.id)
    seated = [post for post in posts if post.kind is PlaceKind.SEAT]
    members = {post.person for post in seated if post.state is not AppointmentState.ENDED} | offered
    last = {post.person: post for post in seated}.values()
    offices = {seat.id for seat in terms.seats if seat.office is not None}
    removed = [post for post in last if post.place in offices and post.ended_why == "succeeded"]
    removed = [post for post in removed if post.person not in members and may_sit(tx.person(post.person))]
    return max(removed, key=lambda post: (post.ended_at or post.entered_at, post.place == office), default=None)


def read_double_roles(tx: Transaction, query: CheckMembers) -> list[DoubleRole] | None:
    """Return None if the reader may not change this committee's members."""
    body = tx.body(query.body)
    if body is None:
        return None
    terms = tx.terms(body.terms)
    is_barred = check_role("appointment", roles_in(tx, body.id, terms, query.act.person), terms) is not None
    return None if is_barred else list_double_roles(tx, body)


def check_members(tx: Transaction, command: CheckMembers) -> MembersChecked | Refusal:
    """Leave each officer with their office alone. Their other place is vacant, or goes back to the former officer."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms, answers = tx.terms(body.terms), command.answers or {}
    finding = check_role("appointment", roles_in(tx, body.id, terms, command.act.person), terms)
    if finding is None and is_meeting_under_way(tx, body):
        finding = not_met(terms, "members-in-meeting", "membership")
    if finding is not None:
        return refuse_in(tx, "appointment", finding, body=body.id)
    cases = [case for case in list_double_roles(tx, body) if answers.get(case.seat) in (VACANT, case.former or VACANT)]
    restored = {case.seat: case.former for case in cases if answers[case.seat] != VACANT}
    if not cases or not restored.keys().isdisjoint(find_promised(terms, tx.appointments(body.id))):
        return refuse_unknown("step-changed")
    ended = {post.person: post for post in tx.appointments(body.id) if post.kind is PlaceKind.SEAT}
    reseat(tx, body, tx.holders(body.id) | dict.fromkeys(case.seat for case in cases) | restored)
    for seat, person in restored.items():
        post, first_day = map_current_posts(tx, body.id)[seat], get_first_day(ended[person], ZoneInfo(terms.time_zone))
        tx.update(Appointment, post.id, member_since=first_day.isoformat())
        tell_appointed(tx, body, terms, replace(post, agreed=ended[person].agreed))
    return MembersChecked(restored=tuple(restored.values()))
