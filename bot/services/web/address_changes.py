"""Change the email address of someone who takes part without Slack.

Whoever reads the mailbox can vote in all the person's committees. So someone else's address changes only when two
people of each committee agree, and one's own only when the new address has been used to sign in.
"""

from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import combinations

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.parsing.addresses import email_typed
from bot.services.alternates.address_checks import announce_answer
from bot.services.bodies.profiles import (
    NAME_LIMIT,
    add_outside_person,
    approve_address,
    end_address,
    end_browsers,
    give_address,
    store_person,
    unlink_account,
)
from bot.services.checks.fields import FieldErrors, check_words, clean_text, entry_error
from bot.services.checks.permissions import check_role
from bot.services.decisions.reminders import repeat_requests
from bot.services.participants.body_roles import get_officer_roles, has_part, in_charge, list_bodies_with, may_sit
from bot.services.participants.contacts import are_independent, find_unconfirmed
from bot.services.shared_writes.messages import describe_body, list_members, notify_about_body, notify_channel
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Person, PersonKind
from storage.facts.addresses import Address, AddressChange
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

OWN_CHANGE_LIFETIME = timedelta(hours=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToChangeAddress:
    """An officer's request: a new `email` for the same person, or else the `name` of who now has their address."""

    act: Act
    body: str
    person: str
    is_successor: bool = False
    email: str = ""
    name: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerAddressChange:
    act: Act
    change: str
    agree: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeOwnAddress:
    act: Act
    email: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AddressChangeAsked:
    change: str
    asked: tuple[str, ...]


def can_be_given_address(tx: Transaction, person: Person | None) -> bool:
    """Return whether someone takes part by email, or could because their Slack account is closed.

    So can someone who moved to Slack, because an intruder may have linked the account.
    """
    if person is None:
        return False
    is_without_slack = person.kind in (PersonKind.OUTSIDE, PersonKind.DEACTIVATED)
    return is_without_slack or any(link.person == person.id for link in tx.account_links())


def check_in_charge(tx: Transaction, body_id: str, person: str) -> Body | Refusal:
    """Return the body if the actor is in charge of it, and `person`, if given, has a part in it."""
    if (body := tx.body(body_id)) is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (bar := check_role("address", get_officer_roles(tx, body.id, terms, tx.act.person), terms)) is not None:
        return Refusal(finding=bar)
    return refuse_unknown("address-not-changeable") if person and not has_part(tx, body.id, person) else body


def ask_to_change_address(tx: Transaction, command: AskToChangeAddress) -> AddressChangeAsked | FieldErrors | Refusal:
    """Ask for approval of a change. This replaces any earlier request, which may have had a typing mistake."""
    if isinstance(body := check_in_charge(tx, command.body, command.person), Refusal):
        return body
    address = tx.address_of(command.person, lock=True)
    email, name = email_typed(command.email).lower(), clean_text(command.name) if command.is_successor else ""
    if command.is_successor and address is not None:
        email = address.email
        if (error := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
            return FieldErrors(errors={"name": error})
    elif command.is_successor or command.person == command.act.person:
        return refuse_unknown("address-not-changeable")
    elif (error := _check_email(tx, email)) is not None:
        return FieldErrors(errors={"email": error})
    change = _make_change(tx, command.person, email, body=body.id, successor=name)
    if (bar := _check_change(tx, change)) is not None:
        return refuse_in(tx, "address", bar, body=body.id)
    close_requests(tx, change.person)
    tx.add(change)
    tx.log(body.id, "slack:address:asked", {"change": change.id, "person": change.person, "successor": bool(name)})
    return AddressChangeAsked(change=change.id, asked=_ask_for_approval(tx, change))


def answer_address_change(tx: Transaction, command: AnswerAddressChange) -> Refusal | None:
    """Count an approval, and make the change if it was the last one needed. Anyone involved can stop the request."""
    change, person = tx.lock_address_change(command.change), command.act.person
    if change is None or change.is_own or person not in (change.asked_by, *change.asked.split()):
        return refuse_unknown("no-such-offer")
    bar: Finding | None = None
    if change.ended_at is not None:
        bar = entry_error(code="offer-ended")
    elif command.agree:
        is_awaited = person in _list_awaited(tx, change)
        bar = _check_change(tx, change) if is_awaited else entry_error(code="address-needs-another")
    if bar is not None:
        return refuse_in(tx, "address", bar, body=change.body)
    tx.log(change.body, "slack:address:answered", {"change": change.id, "agreed": command.agree})
    if not command.agree:
        _settle(tx, change, "declined")
        return None
    change = replace(change, agreed_by=f"{change.agreed_by} {person}")
    tx.update(AddressChange, change.id, agreed_by=change.agreed_by)
    if not _ask_for_approval(tx, change):
        apply_change(tx, change)
    return None


def change_own_address(tx: Transaction, command: ChangeOwnAddress) -> FieldErrors | Refusal | None:
    """Let the person sign in with a new address for an hour. Doing so makes the change, so a typing mistake is safe."""
    person, email = command.act.person, email_typed(command.email).lower()
    if not command.act.browser or tx.address_of(person, lock=True) is None:
        return refuse_unknown("address-not-changeable")
    if (error := _check_email(tx, email)) is not None:
        return FieldErrors(errors={"email": error})
    for earlier in tx.address_changes():
        if earlier.is_own and (earlier.person == person or earlier.email == email):
            tx.update(AddressChange, earlier.id, ended_at=tx.now())
    tx.add(_make_change(tx, person, email))
    return None


def list_own_changes(tx: Transaction) -> list[AddressChange]:
    """Return the changes that signing in with the new address would complete."""
    recent = (change for change in tx.address_changes() if tx.now() < change.asked_at + OWN_CHANGE_LIFETIME)
    return [change for change in recent if change.is_own and tx.address_by_email(change.email) is None]


def apply_change(tx: Transaction, change: AddressChange) -> None:
    """Sign the person out everywhere, change the address, and tell everyone concerned."""
    old, person = tx.address_of(change.person, lock=True), tx.person(change.person)
    _settle(tx, change, "agreed")
    close_requests(tx, change.person)
    if change.successor:
        end_address(tx, change.person)
        successor = add_outside_person(tx, name=change.successor, email=change.email)
        approve_address(tx, successor.id)
        announce_change(tx, change.person, old, "successor", successor=successor.id, by=change.agreed_by.split())
        return
    end_browsers(tx, change.person)  # Someone who has left Slack has no address to end.
    if person is not None and person.kind is not PersonKind.OUTSIDE:
        _leave_slack(tx, person)
    was_unconfirmed = not change.is_own and find_unconfirmed(tx, change.body, change.person) is not None
    address = give_address(tx, change.person, change.email, entered_by=change.asked_by)
    if not change.is_own:
        approve_address(tx, change.person)
    if was_unconfirmed:
        announce_answer(tx, address, is_confirmed=True)
    announce_change(tx, change.person, old, "own" if change.is_own else "changed", by=change.agreed_by.split())


def _leave_slack(tx: Transaction, person: Person) -> None:
    """Make someone take part by email. Undoing a move to Slack also restores the name that the account replaced."""
    link = next((link for link in tx.account_links() if link.person == person.id), None)
    name = tx.name_at(person, link.linked_at - timedelta.resolution) if link and may_sit(person) else person.name
    if name != person.name:
        tx.rename(person.id, person.name, tx.now())
    unlink_account(tx, person.id)
    store_person(tx, replace(person, name=name, kind=PersonKind.OUTSIDE))


def announce_change(tx: Transaction, person: str, old: Address | None, how: str, **facts: object) -> None:
    """Tell each committee's channel, the old address and the person. None of these messages has an address in it."""
    about, bodies = tx.new_id(), list_bodies_with(tx, person)
    data = {"person": person, "how": how, **facts}
    # After a move to Slack, a mention shows only the account's name.
    named = {"name": profile.name} if how == "slack" and (profile := tx.person(person)) else {}
    for body in bodies:
        tx.log(body.id, "slack:address:changed", data)
        notify_channel(tx, "address-changed", body, f"{about}:{body.id}", data | named)
        own = data | describe_body(body, tx.terms(body.terms))
        if old is not None and body is bodies[0]:
            notify_about_body(tx, "address-ended", body, person, about, data={**own, "address": old.id})
        if how == "changed" and body is bodies[0]:
            notify_about_body(tx, "address-given", body, person, f"{about}:{body.id}", data=own)
        if how == "changed":
            repeat_requests(tx, body.id, person, about)


def forward_address_changes(tx: Transaction, body: str) -> None:
    """Send a body's open requests to anyone who can now approve them and has not been asked."""
    for listed in tx.address_changes():
        change = tx.lock_address_change(listed.id) if listed.body == body else None
        if change and change.ended_at is None and _list_awaited(tx, change).keys() - change.asked.split():
            _ask_for_approval(tx, change)


def close_requests(tx: Transaction, person: str) -> None:
    for change in tx.address_changes():
        if change.person == person:
            _settle(tx, change, "replaced")


def _make_change(tx: Transaction, person: str, email: str, *, body: str = "", successor: str = "") -> AddressChange:
    asker = {"asked_by": tx.act.person, "agreed_by": tx.act.person, "asked": ""}
    facts = {"person": person, "body": body, "email": email, "successor": successor, **asker}
    return AddressChange(team=tx.team, id=tx.new_id(), asked_at=tx.now(), ended_at=None, **facts)


def _check_email(tx: Transaction, email: str) -> Finding | None:
    if not email or email_typed(email) != email:
        return entry_error(code="address-unreadable")
    return entry_error(code="address-taken") if tx.address_by_email(email) is not None else None


def _check_change(tx: Transaction, change: AddressChange) -> Finding | None:
    """Return why a change cannot be made as things are now. This is checked again at each approval."""
    bodies = list_bodies_with(tx, change.person)
    if change.is_own or not bodies or not can_be_given_address(tx, tx.person(change.person)):
        return entry_error(code="address-not-changeable")
    if any(not _has_two_people(tx, _list_approvers(tx, body, change)) for body in bodies):
        return entry_error(code="address-no-one-to-ask")
    if change.successor:
        address = tx.address_of(change.person)
        return None if address is not None and address.email == change.email else entry_error(code="offer-ended")
    return _check_email(tx, change.email)


def _list_approvers(tx: Transaction, body: Body, change: AddressChange) -> set[str]:
    """Return the body's officers and, if it lacks two, its members too. None may depend on the requester."""
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    able = {
        person
        for person in {*chairs, *secretariat, *list_members(tx, body.id)} - {change.person}
        if may_sit(tx.person(person)) and (person == change.asked_by or are_independent(tx, change.asked_by, person))
    }
    officers = able & (chairs | secretariat)
    return officers if _has_two_people(tx, officers) else able


def _has_two_people(tx: Transaction, people: set[str]) -> bool:
    return any(are_independent(tx, *pair) for pair in combinations(people, 2))


def _list_awaited(tx: Transaction, change: AddressChange) -> dict[str, Body]:
    """Return everyone whose approval would still count, each with a body that needs it."""
    agreed = set(change.agreed_by.split())
    awaited: dict[str, Body] = {}
    for body in list_bodies_with(tx, change.person):
        approvers = _list_approvers(tx, body, change)
        if not _has_two_people(tx, approvers & agreed):
            awaited |= dict.fromkeys(approvers - agreed, body)
    return awaited


def _ask_for_approval(tx: Transaction, change: AddressChange) -> tuple[str, ...]:
    """Send or refresh the request to everyone involved. Return those whose approval would still count."""
    awaited = _list_awaited(tx, change)
    involved = {change.asked_by, *change.asked.split(), *awaited}
    tx.update(AddressChange, change.id, asked=" ".join(sorted(involved)))
    for person in sorted(involved) if awaited else ():
        state = "asked" if person in awaited else "waiting"
        _post(tx, "address-asked", change, person, state, body=awaited[person].id if person in awaited else "")
    return tuple(sorted(awaited))


def _settle(tx: Transaction, change: AddressChange, state: str) -> None:
    tx.update(AddressChange, change.id, ended_at=tx.now())
    has_answer = not change.is_own and state != "replaced" and tx.act.person != change.asked_by
    for person in change.asked.split():
        _post(tx, "address-asked", change, person, "answered" if has_answer and person == change.asked_by else state)
    if has_answer:
        _post(tx, "address-answered", change, change.asked_by, state)


def _post(tx: Transaction, kind: str, change: AddressChange, to: str, state: str, *, body: str = "") -> None:
    data = {"change": change.id, "person": change.person, "email": change.email, "successor": change.successor}
    data |= {"by": change.asked_by, "state": state, "answered_by": tx.act.person}
    tx.post(kind, body=body or change.body, to=to, key=make_key(kind, change.id, to), data=data, share=True)
