"""Queries for email addresses, signed-in browsers and one-time codes."""

from typing import TYPE_CHECKING

from sqlalchemy import bindparam, delete, select, update

from storage.database.connection import DbConnection
from storage.facts.addresses import AccountLink, Address, AddressChange, Browser, Code
from storage.facts.base import table_of
from storage.queries.scope import TransactionScope

if TYPE_CHECKING:
    from datetime import datetime

_a, _b, _c = table_of(Address).c, table_of(Browser).c, table_of(Code).c

_in_force = Address.select().where(_a.ended_at.is_(None))
_SELECT_IN_FORCE = _in_force.order_by(_a.entered_at, _a.id)
_SELECT_OF_PERSON = _in_force.where(_a.person == bindparam("person"))
_LOCK_OF_PERSON = _in_force.where(_a.person == bindparam("person")).with_for_update(key_share=True)
_SELECT_BY_EMAIL = _in_force.where(_a.email == bindparam("email"))
_SELECT_EVER = Address.select().where(_a.person == bindparam("person"))
_SELECT_ENTERED_BY = Address.select().where(_a.entered_by == bindparam("person"), _a.entered_at > bindparam("since"))
_SELECT_BROWSER = Browser.select().where(_b.digest == bindparam("digest"), _b.ended_at.is_(None))
_LOCK_CODE = Code.select().where(_c.lookup == bindparam("lookup")).with_for_update(key_share=True)
_SELECT_CODES = Code.select().where(_c.person == bindparam("person"), _c.made_at > bindparam("since"))
_SELECT_SIGNED_IN = select(_b.person).where(_b.team == bindparam("team"), _b.ended_at.is_(None))

_SELECT_OPEN_CHANGES = AddressChange.select().where(table_of(AddressChange).c.ended_at.is_(None))
_LOCK_CHANGE = (
    AddressChange.select().where(table_of(AddressChange).c.id == bindparam("id")).with_for_update(key_share=True)
)
_SELECT_LINKS = AccountLink.select().where(table_of(AccountLink).c.ended_at.is_(None))
_END_ALL = [
    (
        update(table)
        .where(table.c.team == bindparam("by_team"), table.c.ended_at.is_(None))
        .values(ended_at=bindparam("ended_at"))
    )
    for table in (table_of(Browser), table_of(Code), table_of(AddressChange))
]
DELETE_OF_PERSON = [
    delete(table).where(table.c.team == bindparam("by_team"), table.c.person == bindparam("by_person"))
    for table in (table_of(Address), table_of(Browser), table_of(Code), table_of(AddressChange), table_of(AccountLink))
]


def read_links(link: DbConnection, team: str) -> dict[str, str]:
    """Return the Slack account of each linked person, by the person's ID."""
    return {row.person: row.account for row in link.facts(AccountLink, _SELECT_LINKS, team=team)}


class AddressQueries(TransactionScope):
    """Transaction methods for people who take part by email."""

    def addresses(self) -> tuple[Address, ...]:
        """Return every address that is in force in the workspace, oldest first."""
        return self._all(Address, _SELECT_IN_FORCE)

    def address_of(self, person: str, *, lock: bool = False) -> Address | None:
        """Return the person's address that is in force."""
        return self._one(Address, _LOCK_OF_PERSON if lock else _SELECT_OF_PERSON, person=person)

    def addresses_ever(self, person: str) -> tuple[Address, ...]:
        """Return the person's addresses, including those that have ended."""
        return self._all(Address, _SELECT_EVER, person=person)

    def address_by_email(self, email: str) -> Address | None:
        return self._one(Address, _SELECT_BY_EMAIL, email=email.lower())

    def addresses_entered_by(self, person: str, since: datetime) -> tuple[Address, ...]:
        """Return the addresses that someone entered after a given time, including those that have ended."""
        return self._all(Address, _SELECT_ENTERED_BY, person=person, since=since)

    def browser_by_digest(self, digest: str) -> Browser | None:
        """Return the browser whose cookie has this hash, unless it was signed out. It may have expired."""
        return self._one(Browser, _SELECT_BROWSER, digest=digest)

    def lock_code(self, lookup: str) -> Code | None:
        """Return a code and lock it, so that guesses made at the same time are all counted."""
        return self._one(Code, _LOCK_CODE, lookup=lookup)

    def codes_of(self, person: str, since: datetime) -> tuple[Code, ...]:
        return self._all(Code, _SELECT_CODES, person=person, since=since)

    def people_with_browsers(self) -> set[str]:
        """Return everyone who has a browser that was not signed out. It may have expired."""
        return {person for (person,) in self._link.rows(_SELECT_SIGNED_IN, team=self.team)}

    def end_all_sign_ins(self) -> None:
        """End every browser, code and request to change an address in the workspace."""
        for statement in _END_ALL:
            self._link.change(statement, by_team=self.team, ended_at=self.now())

    def address_changes(self) -> tuple[AddressChange, ...]:
        """Return the open requests."""
        return self._all(AddressChange, _SELECT_OPEN_CHANGES)

    def lock_address_change(self, change: str) -> AddressChange | None:
        return self._one(AddressChange, _LOCK_CHANGE, id=change)

    def account_links(self) -> tuple[AccountLink, ...]:
        """Return the links that are in force."""
        return self._all(AccountLink, _SELECT_LINKS)
