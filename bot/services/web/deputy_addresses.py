"""Confirm or refuse a deputy's email address, and keep requests about addresses with those who can answer them."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.services.alternates.address_checks import announce_answer, list_confirmers, request_address_checks
from bot.services.bodies.profiles import approve_address
from bot.services.participants.body_roles import find_people_of
from bot.services.participants.contacts import find_unconfirmed
from bot.services.shared_writes.refusals import refuse_in
from bot.services.web.address_changes import check_in_charge, forward_address_changes
from bot.services.web.sign_in import AboutPerson
from storage.facts import Act
from storage.facts.addresses import Address
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerAddressCheck:
    act: Act
    body: str
    person: str
    confirm: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ReviewAddresses:
    act: Act
    body: str


def read_address_to_check(tx: Transaction, query: AboutPerson) -> Address | Refusal:
    """Return a deputy's unconfirmed address, to an officer who may confirm it."""
    if isinstance(body := check_in_charge(tx, query.body, ""), Refusal):
        return body
    is_known = query.person in find_people_of(tx, body, query.act.person)
    address = find_unconfirmed(tx, body.id, query.person) if is_known else None
    if address is None:
        return Refusal(finding=Finding(code="offer-ended", met=False, reading="entry"))
    if query.act.person not in list_confirmers(tx, body, address.person):
        return Refusal(finding=Finding(code="address-check-by-another", met=False, reading="entry"))
    return address


def answer_address_check(tx: Transaction, command: AnswerAddressCheck) -> Refusal | None:
    """Record an officer's answer. A refusal can be reversed, and ends no cover, because the officer may have a vote."""
    body, officer = tx.lock_body(command.body), command.act.person
    tx.address_of(command.person, lock=True)
    address = read_address_to_check(tx, AboutPerson(act=command.act, body=command.body, person=command.person))
    if isinstance(address, Refusal):
        return refuse_in(tx, "address", address.finding, body=body.id) if body else address
    if command.confirm:
        approve_address(tx, address.person)
    else:
        tx.update(Address, address.id, refused_by=officer)
    tx.log("", "slack:address:checked", {"person": address.person, "confirmed": command.confirm})
    announce_answer(tx, address, is_confirmed=command.confirm)
    return None


def review_addresses(tx: Transaction, command: ReviewAddresses) -> None:
    """Start the checks on addresses from before the upgrade, and pass waiting requests on to new officers."""
    people = {entry.person for entry in tx.addresses() if entry.sponsors} | {link.person for link in tx.account_links()}
    for person in sorted(people):
        for address in tx.addresses_ever(person):
            if address.sponsors and address.check_from is None:
                tx.update(Address, address.id, check_from=tx.now())
                tx.log("", "sweep:address:check-started", {"address": address.id, "person": person})
    request_address_checks(tx, command.body)
    forward_address_changes(tx, command.body)
