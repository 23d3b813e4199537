"""Give each row of a list a place: the next free one of a numbered role, or a new one if roles can be added."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.imports.headings import folded
from bot.imports.role_words import SECRETARY, find_officer
from bot.services.imports.roles import Kind, Role
from bot.services.imports.rosters import CHAIR_FIELD, Part
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.services.imports.known import KnownPlaces
    from bot.services.imports.rosters import Claim, Place, Roster

_UNTITLED = {Part.MEMBER: "Non-voting member", Part.ATTENDS: "Attendee"}
"""The titles of people without a vote whose rows give no other."""


@dataclass(slots=True)
class Seating:
    """The places that one reading of a list has given out. A person is a member ID, a name and address, or ""."""

    places: KnownPlaces
    said: Mapping[str, str]
    can_add_roles: bool
    officers: set[str] = field(default_factory=set)
    """The people with a voting seat of their own, who don't also need an ordinary one."""
    addresses: dict[str, dict[str, int]] = field(default_factory=dict)
    """The addresses beside the name of each person in Slack, with their first rows."""
    _taken: dict[Place, str] = field(default_factory=dict)
    _seated_officers: set[str] = field(default_factory=set)
    _numbered: set[tuple[Place, str]] = field(default_factory=set)
    _free: dict[tuple[Place, Place], Iterator[Place]] = field(default_factory=dict)

    @property
    def has_repeats(self) -> bool:
        """Whether an earlier row must be read again because of a later one."""
        is_twice = any(person in self.officers for _, person in self._numbered)
        return is_twice or any(len(rows) > 1 for rows in self.addresses.values())

    def settle(self, roster: Roster, role: Role, claim: Claim) -> Role:
        """Apply the answers about who votes and who chairs to a row's role."""
        if role.part is not None:
            role = self._fit(role, role.part)
        elif role.kind is Kind.OWN:
            role = self._make_ordinary(role) if role.is_exact else replace(role, kind=Kind.ASKED)
        if not self.can_add_roles or role.part not in {Part.VOTES, None}:
            return role
        is_chair = (role.places or self.places.called(role.called)) == (self.places.chair,)
        roster.chair_rows += [claim.row] if is_chair else []
        if self.said.get(CHAIR_FIELD) == claim.at:
            return replace(role, kind=Kind.KNOWN, called=self.places.chair[1], places=())
        return self._make_ordinary(role) if is_chair and CHAIR_FIELD in self.said else role

    def _fit(self, role: Role, part: Part) -> Role:
        """Return a role that agrees with the answer about someone's vote, whatever their title suggests."""
        places = role.places or self.places.alike(role.called) or self.places.called(role.called)
        suitable = tuple(place for place in places if self.places.suits(place, part))
        if suitable:
            return replace(role, places=suitable) if role.places or len(suitable) < len(places) else role
        if find_officer(role.title) == SECRETARY:
            places = [(PlaceKind.OFFICE, SECRETARIAT)]
        role = replace(role, office=next((place for place in places if place[0] is PlaceKind.OFFICE), None))
        if part is Part.VOTES and self.can_add_roles and role.kind is Kind.OWN:
            return role
        if part is Part.VOTES and self.places.ordinary:
            return self._make_ordinary(role)
        if not self.can_add_roles:
            return replace(role, kind=Kind.ASKED)
        title = role.title if role.title and not self.places.is_title(role.title) else _UNTITLED[part]
        is_known = any(self.places.suits(place, part) for place in self.places.called(title))
        kind, called = (Kind.KNOWN, title) if is_known else (Kind.OWN, "")
        return replace(role, kind=kind, title=title, called=called, places=())

    def _make_ordinary(self, role: Role) -> Role:
        return replace(role, kind=Kind.ORDINARY, called=self.places.ordinary_title, places=())

    def find_places(self, roster: Roster, role: Role, claim: Claim, person: str) -> tuple[Place, ...] | None:
        """Return the places that a row could mean, or None if its person already has a seat."""
        if role.kind is Kind.ASKED:
            return ()
        if role.places:
            is_one_role = list(role.places) == self.places.copies.get(role.places[0])
            return (free,) if is_one_role and (free := self.find_free(role.places)) else role.places
        if role.kind is Kind.OWN and role.part is not Part.VOTES:
            return (self._add_role(roster, role, claim),)
        if role.kind is Kind.OWN:
            if person in self._seated_officers:
                return None
            if folded(role.title) not in map(folded, roster.new_roles.values()):
                return (self._add_role(roster, role, claim),)
            return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
        if self.places.alike(role.called):
            return self._find_copy(roster, role, claim, person)
        matches = self.places.called(role.called) if role.called else ()
        if self.can_add_roles and len(matches) == 1 and self._is_anothers(matches[0], person) and not claim.is_vacant:
            if self.places.is_voting_seat(matches[0]):
                return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
            return (self._add_role(roster, role, claim),)
        return matches

    def _is_anothers(self, place: Place, person: str) -> bool:
        return (
            place[0] is not PlaceKind.OFFICE and place in self._taken and not (person and self._taken[place] == person)
        )

    def _find_copy(self, roster: Roster, role: Role, claim: Claim, person: str) -> tuple[Place, ...] | None:
        alike = self.places.alike(role.called)
        is_ordinary = bool(self.places.ordinary) and role.called == self.places.ordinary_title
        if person and ((alike[0], person) in self._numbered or (is_ordinary and person in self.officers)):
            return None
        place = self.find_free(alike)
        if place is None and is_ordinary and self.can_add_roles:
            place = (PlaceKind.SEAT, f"+{claim.at}")
        if place is None:
            return ()
        self._numbered |= {(alike[0], person)} if person else set()
        roster.ordinary |= {place: self.places.ordinary_title} if is_ordinary else {}
        if role.title and not self.places.alike(role.title) and not role.office:
            roster.read_as.setdefault(role.called, {})[role.title] = None
        return (place,)

    def has_copy(self, place: Place, person: str) -> bool:
        """Tell whether an earlier row gave someone a seat in this numbered role."""
        return place in self.places.copies and (self.places.copies[place][0], person) in self._numbered

    def find_free(self, alike: Sequence[Place]) -> Place | None:
        """Return the next of some interchangeable seats that no row has taken."""
        seats = self._free.setdefault((alike[0], alike[-1]), iter(alike)) if alike else ()
        return next((place for place in seats if place not in self._taken), None)

    def _add_role(self, roster: Roster, role: Role, claim: Claim) -> Place:
        place = (PlaceKind.SEAT if role.part in {Part.VOTES, Part.MEMBER} else PlaceKind.ATTENDEE, f"+{claim.at}")
        roster.new_roles[place] = role.title[:1].upper() + role.title[1:]
        roster.claimed_by[place] = claim.name
        if role.part is Part.MEMBER:
            roster.voteless.add(place)
        return place

    def take(self, roster: Roster, place: Place, claim: Claim, person: str) -> None:
        """Record that a row has a place."""
        self._taken[place] = person
        if person and place in self.places.copies:
            self._numbered.add((self.places.copies[place][0], person))
        if place in self.places.copies and self.places.copies[place] is self.places.ordinary:
            roster.ordinary[place] = self.places.ordinary_title
        is_added = place[0] is PlaceKind.SEAT and place[1].startswith("+") and place not in roster.voteless
        if is_added or self.places.is_voting_seat(place):
            roster.claims[place] = claim
            if person and place not in roster.ordinary and place not in self.places.copies:
                self.officers.add(person)
                self._seated_officers.add(person)
