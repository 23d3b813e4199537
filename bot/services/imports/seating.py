"""Give each row of a list a place: the next free one of a numbered role, or a new one if roles can be added."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.imports.headings import folded
from bot.rules.facts.findings import Finding
from bot.services.imports.roles import Kind, Role
from bot.services.imports.rosters import CHAIR_FIELD, NOBODY, VOTES_FIELD, Doubt
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from bot.services.imports.known import KnownPlaces
    from bot.services.imports.rosters import Claim, Place, Roster

_ATTENDEE = "Attendee"
"""The title of someone without a vote whose row gives no other."""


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
    _tickable: dict[str, str] = field(default_factory=dict)
    _ticked: list[str] = field(default_factory=list)
    _is_unsure: bool = False

    @property
    def has_repeats(self) -> bool:
        """Whether an earlier row must be read again because of a later one."""
        is_twice = any(person in self.officers for _, person in self._numbered)
        return is_twice or any(len(rows) > 1 for rows in self.addresses.values())

    def settle(self, roster: Roster, role: Role, claim: Claim) -> Role:
        """Apply the answers about who votes and who chairs to a row's role."""
        ordinary = replace(role, kind=Kind.ORDINARY, called=self.places.ordinary_title, places=())
        if not self.can_add_roles:
            if role.kind is Kind.UNSURE and role.called:
                return replace(role, kind=Kind.KNOWN)
            return ordinary if role.kind is Kind.NAMED and self.places.ordinary else role
        if role.kind in {Kind.NAMED, Kind.UNSURE, Kind.ATTENDING} and not claim.is_vacant:
            if not self._has_vote(role, claim):
                role = replace(role, kind=Kind.ATTENDING)
            else:
                role = replace(role, kind=Kind.NAMED) if role.is_own_role else ordinary
        is_chair = (role.places or self.places.called(role.called)) == (self.places.chair,)
        roster.chair_rows += [claim.row] if is_chair else []
        if self.said.get(CHAIR_FIELD) == claim.at:
            return replace(role, kind=Kind.KNOWN, called=self.places.chair[1], places=())
        return ordinary if is_chair and CHAIR_FIELD in self.said else role

    def _has_vote(self, role: Role, claim: Claim) -> bool:
        row, answer = claim.at, self.said.get(VOTES_FIELD)
        has_vote = role.kind is Kind.NAMED if answer is None else row in answer.split(",")
        self._tickable[row] = f"{claim.name} ({role.title})" if role.title else claim.name
        self._ticked += [row] if has_vote else []
        self._is_unsure |= role.kind is Kind.UNSURE
        return has_vote

    def ask_who_votes(self, roster: Roster) -> None:
        """If any row leaves it open, offer one list of everyone whose role the terms lack. It is already answered."""
        if self._is_unsure:
            finding, labels = Finding(code="list-votes-unclear", met=False, reading="entry"), self._tickable
            answer = ",".join(self._ticked) or NOBODY
            roster.questions.append(
                Doubt(at="0", about="votes", finding=finding, choices=tuple(labels), labels=labels, answer=answer)
            )

    def find_places(self, roster: Roster, role: Role, claim: Claim, person: str) -> tuple[Place, ...] | None:
        """Return the places that a row could mean, or None if its person already has a seat."""
        if role.places:
            is_one_role = list(role.places) == self.places.copies.get(role.places[0])
            return (free,) if is_one_role and (free := self.find_free(role.places)) else role.places
        if role.kind is Kind.ATTENDING and not role.is_secretary:
            title = "" if self.places.alike(role.title) else role.title
            return () if claim.is_vacant else (self._add_role(roster, PlaceKind.ATTENDEE, title or _ATTENDEE, claim),)
        if role.kind is Kind.NAMED and self.can_add_roles:
            if person in self._seated_officers:
                return None
            if folded(role.title) not in map(folded, roster.new_roles.values()):
                return (self._add_role(roster, PlaceKind.SEAT, role.title, claim),)
            return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
        if self.places.alike(role.called):
            return self._find_copy(roster, role, claim, person)
        matches = self.places.called(role.called) if role.called else ()
        if self.can_add_roles and len(matches) == 1 and self._is_anothers(matches[0], person) and not claim.is_vacant:
            if self.places.is_voting_seat(matches[0]):
                return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
            return (self._add_role(roster, PlaceKind.ATTENDEE, role.title, claim),)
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
        if role.title and not self.places.alike(role.title) and not role.is_secretary:
            roster.read_as.setdefault(role.called, {})[role.title] = None
        return (place,)

    def has_copy(self, place: Place, person: str) -> bool:
        """Tell whether an earlier row gave someone a seat in this numbered role."""
        return place in self.places.copies and (self.places.copies[place][0], person) in self._numbered

    def find_free(self, alike: Sequence[Place]) -> Place | None:
        """Return the next of some interchangeable seats that no row has taken."""
        seats = self._free.setdefault((alike[0], alike[-1]), iter(alike)) if alike else ()
        return next((place for place in seats if place not in self._taken), None)

    def _add_role(self, roster: Roster, kind: PlaceKind, title: str, claim: Claim) -> Place:
        roster.new_roles[kind, f"+{claim.at}"] = title[:1].upper() + title[1:]
        roster.claimed_by[kind, f"+{claim.at}"] = claim.name
        return kind, f"+{claim.at}"

    def take(self, roster: Roster, place: Place, claim: Claim, person: str) -> None:
        """Record that a row has a place."""
        self._taken[place] = person
        if person and place in self.places.copies:
            self._numbered.add((self.places.copies[place][0], person))
        if place in self.places.copies and self.places.copies[place] is self.places.ordinary:
            roster.ordinary[place] = self.places.ordinary_title
        if self.places.is_voting_seat(place) or (place[0] is PlaceKind.SEAT and place[1].startswith("+")):
            roster.claims[place] = claim
            if person and place not in roster.ordinary and place not in self.places.copies:
                self.officers.add(person)
                self._seated_officers.add(person)
