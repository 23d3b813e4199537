"""Who will read a message or screen: their language, their time zones, and whether they take part by email."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.bodies.languages import ENGLISH
from bot.services.common.messages import list_members
from bot.services.common.roles import Role
from storage.facts import Act, PersonKind

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import Person
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AudienceQuery:
    """A query about the acting person, or about the channel of `body`."""

    act: Act
    body: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    language: str = ""
    """Empty for a channel, whose language is read with the message."""
    zones: frozenset[str] = frozenset()
    is_outside: bool = False


def read_private_audience(tx: Transaction, query: AudienceQuery) -> Audience:
    person = tx.person(query.act.person)
    if person is None:
        return Audience(language=ENGLISH)
    return Audience(language=person.language, zones=_list_zones([person]), is_outside=person.kind is PersonKind.OUTSIDE)


def read_channel_audience(tx: Transaction, query: AudienceQuery) -> Audience:
    """Return the time zones of a committee's members, attendees and secretaries who use Slack."""
    body = query.body
    people = tx.people({*list_members(tx, body), *tx.attendees(body).values(), *tx.officers(body, Role.SECRETARIAT)})
    return Audience(zones=_list_zones(person for person in people.values() if person.kind is not PersonKind.OUTSIDE))


def _list_zones(people: Iterable[Person]) -> frozenset[str]:
    """Return people's time zones, leaving out any that is missing or not recognised."""
    zones = set()
    for name in {person.zone for person in people}:
        with suppress(KeyError, ValueError, OSError):
            zones.add(ZoneInfo(name).key)
    return frozenset(zones)
