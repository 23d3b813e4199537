"""Make room in a draft's rules for people who, by an answer about its list of members, have the same role."""

from __future__ import annotations

from dataclasses import replace
from itertools import count
from typing import TYPE_CHECKING

from bot.rules.terms.numbered import group_roles
from bot.services.imports.rosters import Roster
from bot.services.setup.listed_roles import RolePlan, check_plan, read_roles_form
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.imports.rosters import Place
    from storage.facts import Draft


def list_shareable(draft: Draft, terms: Terms) -> frozenset[Place]:
    """Return the roles that could have another person. The rules give the others a job that is one person's."""
    if draft.is_interviewed or not {"voters", "voteless", "attendees"} <= read_roles_form(draft, terms).keys():
        return frozenset()
    single = {seat.id for seat in terms.seats if seat.office or seat.leads or seat.chair_of}
    single |= {*terms.meetings.agenda.with_seats, *(duty.owner for duty in terms.duties)}
    seats = ((PlaceKind.SEAT, seat.id) for seat in terms.seats if seat.id not in single)
    return frozenset((*seats, *((PlaceKind.ATTENDEE, place.id) for place in terms.attendees)))


def plan_shared_roles(roster: Roster, draft: Draft, terms: Terms) -> RolePlan:
    """Answer the form for roles as the secretary would: `2 x Nurse` for members, and `Finance 2` for an attendee."""
    form = read_roles_form(draft, terms)
    plan = RolePlan(titles=_name_attendees(roster, terms))
    known = {attendee.title for attendee in terms.attendees}
    added = [title for title in plan.titles.values() if title not in known]
    plan.values["attendees"] = "\n".join((*form["attendees"].splitlines(), *added))
    for name, votes in (("voters", True), ("voteless", False)):
        groups = [group.seats for group in group_roles(terms) if bool(terms.seat(group.seats[0]).votes) is votes]
        lines = []
        for seats, line in zip(groups, form[name].splitlines(), strict=True):
            number = len(_list_places(roster, seats))
            lines.append(f"{number} x {line.removeprefix(f'{len(seats)} x ')}" if number > 1 else line)
        plan.values[name] = "\n".join(lines)
    check_plan(roster, draft, terms, plan)
    return plan


def move_to_shared_roles(roster: Roster, plan: RolePlan, before: Terms, after: Terms) -> Roster:
    """Return the roster with the IDs of the terms that the plan gave."""
    attendees = {attendee.title: attendee.id for attendee in after.attendees}
    ids = {place: attendees[title] for place, title in plan.titles.items()}
    for old, new in zip(group_roles(before), group_roles(after), strict=True):
        ids.update(zip(_list_places(roster, old.seats), new.seats, strict=True))
    moved = Roster()
    for entry in roster.entries:
        kind, ident = entry.place
        moved.enter(replace(entry, place=(kind, ids.get(entry.place, ident))))
    return moved


def _list_places(roster: Roster, seats: tuple[str, ...]) -> list[Place]:
    """Return a role's seats, followed by those that the list adds to it."""
    places = [(PlaceKind.SEAT, seat) for seat in seats]
    return places + [added for added, place in roster.shared.items() if place in places]


def _name_attendees(roster: Roster, terms: Terms) -> dict[Place, str]:
    known = {(PlaceKind.ATTENDEE, attendee.id): " ".join(attendee.title.split()) for attendee in terms.attendees}
    taken = {title for place, title in known.items() if place in roster.entered}
    titles: dict[Place, str] = {}
    for added, place in roster.shared.items():
        if place in known:
            numbered = (f"{known[place]} {number}" for number in count(2))
            titles[added] = next(title for title in numbered if title not in {*taken, *titles.values()})
    return titles
