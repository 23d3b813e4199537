"""Show people where they are signed in, and let them or their officers sign those browsers out."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.bodies.outside_addresses import end_browsers
from bot.services.common.messages import describe_body
from bot.services.common.refusals import refuse_unknown
from bot.services.people.in_body import has_part, list_bodies_with
from bot.services.people.officer_messages import tell_those_in_charge
from bot.services.reminders.calendars import revoke_feeds
from bot.services.web.address_changes import can_be_given_address, check_in_charge
from bot.services.web.parts import list_own_bodies
from bot.services.web.sign_in import is_signed_in
from storage.facts import Act
from storage.facts.addresses import Browser

if TYPE_CHECKING:
    from bot.services.web.parts import OwnQuery
    from storage.facts import Person
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Access:
    """How someone can use the web page. `email` is empty if they have no address."""

    person: Person
    email: str
    browsers: tuple[Browser, ...]
    zone: str
    can_change: bool = True
    """Whether officers can give them an address."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AboutPerson:
    """An officer's query or command about someone who has a part in their body."""

    act: Act
    body: str
    person: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndOwnBrowser:
    act: Act
    browser: str


def read_own_access(tx: Transaction, query: OwnQuery) -> Access | None:
    person, bodies = tx.person(query.act.person), list_own_bodies(tx, query.act.person)
    return _read_access(tx, person, tx.terms(bodies[0].terms).time_zone) if person and bodies else None


def list_access(tx: Transaction, query: AboutPerson) -> list[Access] | Refusal:
    """Return the people of a body who are signed in somewhere, or who have or need an address."""
    if isinstance(body := check_in_charge(tx, query.body, query.person), Refusal):
        return body
    signed_in, zone = tx.people_with_browsers(), tx.terms(body.terms).time_zone
    people = (person for person in tx.everybody() if query.person in ("", person.id))
    candidates = (person for person in people if can_be_given_address(tx, person) or person.id in signed_in)
    entries = (_read_access(tx, person, zone) for person in candidates if has_part(tx, body.id, person.id))
    return [entry for entry in entries if entry.browsers or entry.can_change]


def _read_access(tx: Transaction, person: Person, zone: str) -> Access:
    address, now = tx.address_of(person.id), tx.now()
    browsers = tuple(browser for browser in reversed(tx.all(Browser, person=person.id)) if is_signed_in(browser, now))
    email, can_change = address.email if address else "", can_be_given_address(tx, person)
    return Access(person=person, email=email, browsers=browsers, zone=zone, can_change=can_change)


def end_own_browser(tx: Transaction, command: EndOwnBrowser) -> None:
    for browser in tx.all(Browser, person=command.act.person):
        if browser.id == command.browser and browser.ended_at is None:
            tx.update(Browser, browser.id, ended_at=tx.now())
            tx.log("", "slack:browser:ended", {"person": browser.person, "browser": browser.id})


def end_browsers_of(tx: Transaction, command: AboutPerson) -> Refusal | None:
    """Sign someone out everywhere, as an officer of one of their bodies."""
    if not command.person:
        return refuse_unknown("no-such-body")
    if isinstance(body := check_in_charge(tx, command.body, command.person), Refusal):
        return body
    end_browsers(tx, command.person)
    tx.log("", "slack:browser:ended", {"person": command.person})
    return None


def disown_browser(tx: Transaction, command: EndOwnBrowser) -> None:
    """Sign the person out everywhere, end their calendar links, and tell their officers of the intruder."""
    person = command.act.person
    end_browsers(tx, person)
    for scope in sorted({feed.body or "" for feed in tx.feeds_of(person)}):
        revoke_feeds(tx, scope, tx.now())
    tx.log("", "slack:browser:disowned", {"person": person, "browser": command.browser})
    for body in list_bodies_with(tx, person):
        data = {**describe_body(body, tx.terms(body.terms)), "person": person, "body": body.id}
        data["by_email"] = tx.address_of(person) is not None
        tell_those_in_charge(tx, "browser-disowned", body, f"{body.id}:{person}:{command.browser}", data)
