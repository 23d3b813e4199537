"""Sign a browser in with a one-time code, list and sign out browsers, and move a person to Slack."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from hmac import compare_digest

from bot.rules.facts.findings import Refusal
from bot.services.bodies.languages import gets_both_languages
from bot.services.bodies.profiles import end_address, end_browsers, store_person
from bot.services.bodies.publishing import change_attaching
from bot.services.participants.body_roles import has_part, list_bodies_with
from bot.services.participants.contacts import CODE_LIFETIME
from bot.services.reminders.calendars import revoke_feeds
from bot.services.shared_writes.messages import describe_body, notify_about_body, tell_those_in_charge
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.web.address_changes import (
    announce_change,
    apply_change,
    can_be_given_address,
    check_in_charge,
    close_requests,
    list_own_changes,
)
from bot.services.web.pages import OwnQuery, list_own_bodies
from storage.facts import Act, Body, Person, PersonKind
from storage.facts.addresses import (
    OWN_DEVICE_LIFETIME,
    OWN_DEVICE_UNUSED,
    SHARED_DEVICE_LIFETIME,
    AccountLink,
    Address,
    Browser,
    Code,
    CodePurpose,
)
from storage.transaction import Transaction

DAY = timedelta(days=1)
CODE_UNSENT = "code-unsent"
MAX_TRIES = 5
MAX_CODES_A_DAY = 10
SECOND_TAP = timedelta(seconds=10)
FRESH_FOR = timedelta(minutes=15)
"""How long after signing in a browser may sign, give a casting vote or change the address."""


# Sign a browser in with a one-time code, recognise it later, and sign it out.
# These services see only hashes. The code and the cookie themselves never reach the database.


@dataclass(frozen=True, slots=True, kw_only=True)
class AskForCode:
    """Command to store a code for a typed address. `lookup` identifies the browser that asked."""

    act: Act
    email: str
    lookup: str
    digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CodeToSend:
    id: str
    email: str
    body_name: str
    language: str
    both_languages: bool
    person: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteUnsentCode:
    act: Act
    person: str
    code: str
    """The code's ID."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SignIn:
    """Command to use a code. `cookie` is the hash of the new cookie, and `old_cookie` of any that it replaces."""

    act: Act
    purpose: CodePurpose
    lookup: str
    digest: str
    cookie: str
    seal: str
    own_device: bool
    old_cookie: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class BrowserQuery:
    """Names a browser by the hash of its cookie."""

    act: Act
    cookie: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Visitor:
    """A signed-in person. With no `bodies` they have no part left, and must be signed out."""

    browser: Browser
    person: Person
    bodies: tuple[Body, ...]
    has_chosen_language: bool
    now: datetime

    @property
    def is_fresh(self) -> bool:
        return self.now < self.browser.made_at + FRESH_FOR


def ask_for_code(tx: Transaction, command: AskForCode) -> CodeToSend | None:
    """Store a code, and return whom to email. Return None for a stranger, or if the day's codes are used up."""
    change = next((change for change in list_own_changes(tx) if change.email == command.email.lower()), None)
    match = tx.address_of(change.person) if change else tx.address_by_email(command.email)
    address = tx.address_of(match.person, lock=True) if match else None
    person = tx.person(address.person) if address else None
    if address is None or address != match or person is None or not (bodies := list_own_bodies(tx, person.id)):
        return None
    now = tx.now()
    if sum(code.purpose is CodePurpose.EMAIL for code in tx.codes_of(person.id, now - DAY)) >= MAX_CODES_A_DAY:
        return None
    code = Code(
        team=tx.team,
        id=tx.new_id(),
        person=person.id,
        purpose=CodePurpose.EMAIL,
        made_at=now,
        lookup=command.lookup,
        digest=command.digest,
        change=change.id if change else None,
    )
    tx.add(code)
    return CodeToSend(
        id=code.id,
        email=(change or address).email,
        body_name=bodies[0].name,
        language=person.language,
        both_languages=gets_both_languages(tx, address, bodies),
        person=person.id,
    )


def note_unsent_code(tx: Transaction, command: NoteUnsentCode) -> None:
    """Queue an email that says to ask again, unless one is waiting.

    It takes the code's place in the outbox, so the failure is reported and retried like that of any other email.
    """
    for body in list_own_bodies(tx, command.person)[:1]:
        if not any(sent.is_waiting for sent in tx.summarise_messages(body.id, [command.person], (CODE_UNSENT,))):
            notify_about_body(tx, CODE_UNSENT, body, command.person, command.code, data={"body_name": body.name})


def use_code(tx: Transaction, purpose: CodePurpose, lookup: str, digest: str) -> Code | None:
    """Count a try, and return the code if it is right and still valid. It then never works again."""
    code = tx.lock_code(lookup)
    now = tx.now()
    if code is None or code.purpose is not purpose or code.ended_at is not None or now >= code.made_at + CODE_LIFETIME:
        return None
    is_right, tries = compare_digest(code.digest, digest), code.tries + 1
    tx.update(Code, code.id, tries=tries, ended_at=now if is_right or tries >= MAX_TRIES else None)
    return code if is_right else None


def sign_in(tx: Transaction, command: SignIn) -> Browser | None:
    """Sign a browser in. Return None if the code does not work, whatever the reason."""
    code = use_code(tx, command.purpose, command.lookup, command.digest)
    if code is None and (same := tx.browser_by_digest(command.cookie)) is not None and is_second_tap(same, tx.now()):
        return same
    if code is None or not (bodies := list_own_bodies(tx, code.person)):
        return None
    now, earlier = tx.now(), tx.browser_by_digest(command.old_cookie)
    if code.change is not None:
        if (change := next((change for change in list_own_changes(tx) if change.id == code.change), None)) is None:
            return None
        apply_change(tx, change)
    if earlier is not None:
        tx.update(Browser, earlier.id, ended_at=now)
    browser = Browser(
        team=tx.team,
        id=tx.new_id(),
        person=code.person,
        digest=command.cookie,
        seal=command.seal,
        own_device=command.own_device,
        made_at=now,
        seen_at=now,
    )
    tx.add(browser)
    address = tx.address_of(code.person)
    if address is not None and code.purpose is CodePurpose.EMAIL and (address.proven_at is None or address.failing):
        tx.update(Address, address.id, proven_at=address.proven_at or now, failing=False)
    tx.log("", "slack:browser:signed-in", {"browser": browser.id, "person": code.person, "code": code.purpose.value})
    if earlier is None or earlier.person != code.person or not is_signed_in(earlier, now):
        data = {"browser": browser.id, "at": now.isoformat(), "zone": tx.terms(bodies[0].terms).time_zone}
        notify_about_body(tx, "browser-new", bodies[0], code.person, browser.id, data=data)
    return browser


def is_second_tap(browser: Browser, now: datetime) -> bool:
    """Return whether a browser signed in so recently that the same request again is only a double tap."""
    return now < browser.made_at + SECOND_TAP


def is_signed_in(browser: Browser, now: datetime) -> bool:
    """Return whether a browser has neither been signed out nor expired."""
    if browser.own_device:
        ends_at = min(browser.made_at + OWN_DEVICE_LIFETIME, browser.seen_at + OWN_DEVICE_UNUSED)
    else:
        ends_at = browser.made_at + SHARED_DEVICE_LIFETIME
    return browser.ended_at is None and now < ends_at


def find_visitor(tx: Transaction, query: BrowserQuery) -> Visitor | None:
    browser = tx.browser_by_digest(query.cookie)
    if browser is None or not is_signed_in(browser, tx.now()) or (person := tx.person(browser.person)) is None:
        return None
    address = tx.address_of(person.id)
    bodies = list_own_bodies(tx, person.id)
    return Visitor(
        browser=browser,
        person=person,
        bodies=bodies,
        has_chosen_language=address is None or not gets_both_languages(tx, address, bodies),
        now=tx.now(),
    )


def note_visit(tx: Transaction, command: BrowserQuery) -> None:
    """Record that a browser is still in use."""
    if (browser := tx.browser_by_digest(command.cookie)) is not None:
        tx.update(Browser, browser.id, seen_at=tx.now())


def sign_out(tx: Transaction, command: BrowserQuery) -> None:
    if (browser := tx.browser_by_digest(command.cookie)) is not None:
        tx.update(Browser, browser.id, ended_at=tx.now())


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


@dataclass(frozen=True, slots=True, kw_only=True)
class SetAttaching:
    act: Act
    body: str
    attaches_files: bool


def set_attaching(tx: Transaction, command: SetAttaching) -> Refusal | None:
    """Record whether a body's emails have its open papers and minutes attached."""
    if isinstance(body := check_in_charge(tx, command.body, ""), Refusal):
        return body
    change_attaching(tx, body, attaches_files=command.attaches_files)
    return None


def is_attaching(tx: Transaction, query: AboutPerson) -> bool:
    return (body := tx.body(query.body)) is not None and body.attaches_files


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
