"""Codes that cross between Slack and the web page: one signs a browser in, and one moves a person to Slack."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.bodies.outside_addresses import end_address, store_person
from bot.services.common.refusals import refuse_unknown
from bot.services.people.addresses import CODE_LIFETIME
from bot.services.web.address_changes import announce_change, close_requests
from bot.services.web.parts import list_own_bodies
from bot.services.web.sign_in import use_code
from storage.facts import Act, Person, PersonKind
from storage.facts.addresses import AccountLink, Code, CodePurpose

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueCode:
    """Command to store the hash of a code that only the person is shown."""

    act: Act
    digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkAccount:
    """Command to use a code from the web page. `account` is the current profile of the Slack user who typed it."""

    act: Act
    digest: str
    account: Person


def issue_web_code(tx: Transaction, command: IssueCode) -> Refusal | None:
    if not list_own_bodies(tx, command.act.person):
        return refuse_unknown("web-no-part")
    _store_code(tx, CodePurpose.SLACK, command.digest)
    return None


def issue_link_code(tx: Transaction, command: IssueCode) -> Refusal | None:
    if not command.act.browser or tx.address_of(command.act.person) is None:
        return refuse_unknown("address-not-changeable")
    _store_code(tx, CodePurpose.LINK, command.digest)
    return None


def _store_code(tx: Transaction, purpose: CodePurpose, digest: str) -> None:
    person, now = tx.act.person, tx.now()
    for earlier in tx.codes_of(person, now - CODE_LIFETIME):
        if earlier.purpose is purpose and earlier.ended_at is None:
            tx.update(Code, earlier.id, ended_at=now)
    tx.add(
        Code(team=tx.team, id=tx.new_id(), person=person, purpose=purpose, lookup=digest, digest=digest, made_at=now)
    )


def link_account(tx: Transaction, command: LinkAccount) -> Refusal | None:
    """Move a person from email to Slack. They keep their ID, and so their roles and their record."""
    account, code = command.account, use_code(tx, CodePurpose.LINK, command.digest, command.digest)
    person = tx.person(code.person) if code and tx.address_of(code.person, lock=True) else None
    if person is None or account.kind not in (PersonKind.MEMBER, PersonKind.GUEST):
        return refuse_unknown("link-code-wrong")
    if account.id != person.id:
        if _has_record(tx, account.id):
            return refuse_unknown("link-has-record")
        link = AccountLink(team=tx.team, id=tx.new_id(), person=person.id, account=account.id, linked_at=tx.now())
        tx.add(link)
        # The account must not be offered as a second person with the same name.
        store_person(tx, Person(team=tx.team, id=account.id, name=account.id, kind=PersonKind.STRANGER))
    tx.log("", "slack:account:linked", {"person": person.id, "account": account.id})
    close_requests(tx, person.id)
    old = end_address(tx, person.id)
    store_person(tx, replace(person, kind=account.kind, zone=account.zone))
    announce_change(tx, person.id, old, "slack")
    return None


def _has_record(tx: Transaction, account: str) -> bool:
    is_linked = any(account in (link.account, link.person) for link in tx.account_links())
    return is_linked or bool(list_own_bodies(tx, account) or list(tx.find_involvement(account)))
