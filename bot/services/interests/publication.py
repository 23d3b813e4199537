"""Tell members that their interests will be published, and let them have the details withheld.

An interest's details may be published only after that notice.
"""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot.rules.facts.findings import Refusal
from bot.rules.terms.interests import NOTHING
from bot.services.checks.permissions import Role, check_role
from bot.services.interests.form import day_in
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import members
from bot.services.participants.contacts import select_outside, told_alone
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Conflict, Interest, ItemConflict
from storage.facts.disclosures import Disclosure, DisclosureKind
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

NOTICE_PERIOD = timedelta(days=7)
"""The time that a member has to ask for an interest's details to be withheld before they are first published."""

PUBLIC_FOR = timedelta(days=183)
"""How long an interest stays in the public register after it ends."""
CHOICES = frozenset({DisclosureKind.WITHHELD, DisclosureKind.ALLOWED})
Declaration = Interest | Conflict | ItemConflict


@dataclass(frozen=True, slots=True, kw_only=True)
class Publication:
    is_withheld: bool = False
    public_from: datetime | None = None
    """The end of the notice period, which starts on delivery. None until the notice has reached the member."""

    def is_public(self, now: datetime) -> bool:
        return not self.is_withheld and self.public_from is not None and self.public_from <= now


def find_publication(tx: Transaction, interest_id: str) -> Publication:
    """Return the publication status of a registered interest, or of an interest in a matter."""
    disclosures = tx.all(Disclosure, interest=interest_id)
    deliveries = (tx.delivered_at(notice.message) for notice in _map_notices(disclosures).values())
    choices = [entry.kind for entry in disclosures if entry.kind in CHOICES]
    return Publication(
        is_withheld=choices[-1:] == [DisclosureKind.WITHHELD],
        public_from=next((at + NOTICE_PERIOD for at in deliveries if at is not None), None),
    )


def _map_notices(disclosures: Iterable[Disclosure]) -> dict[str, Disclosure]:
    """Return the notice that stands for each interest, by the interest's ID."""
    notices: dict[str, Disclosure] = {}
    for entry in disclosures:
        if entry.kind is DisclosureKind.NOTIFIED:
            notices.setdefault(entry.interest, entry)
        elif entry.kind is DisclosureKind.LAPSED:
            notices.pop(entry.interest, None)
    return notices


def lapse_notices(tx: Transaction, body: str) -> None:
    """Keep a body's interests private until their members have had a new notice, and the time to answer it."""
    for interest in _map_notices(tx.all(Disclosure, body=body)):
        record_disclosure(tx, body, interest, DisclosureKind.LAPSED)


def is_publishable(tx: Transaction, interest_id: str) -> bool:
    """Return whether readers outside the committee may be given what a member wrote about an interest.

    For an interest in a matter, pass the ID from `get_interest_id`. Confidential business is the caller's to leave out.
    """
    return find_publication(tx, interest_id).is_public(tx.now())


def record_disclosure(tx: Transaction, body: str, interest_id: str, kind: DisclosureKind, message: str = "") -> None:
    disclosure = Disclosure(
        team=tx.team, id=tx.new_id(), body=body, interest=interest_id, kind=kind, at=tx.now(), message=message
    )
    tx.add(disclosure)
    tx.log(body, f"slack:disclosure:{kind}", {"disclosure": disclosure.id, "interest": interest_id})


def keep_withheld(tx: Transaction, interest: Interest) -> None:
    """Withhold a new version of a registered interest if the version that it replaces was withheld."""
    if interest.replaces and find_publication(tx, interest.replaces).is_withheld:
        record_disclosure(tx, interest.body, interest.id, DisclosureKind.WITHHELD)


@dataclass(frozen=True, slots=True, kw_only=True)
class PublicInterest:
    """An interest that the site shows, or will show unless its details are withheld."""

    declaration: Declaration
    publication: Publication


@dataclass(frozen=True, slots=True, kw_only=True)
class BodyRequest:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnInterests:
    body: Body
    zone: str
    now: datetime
    interests: tuple[PublicInterest, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class WithholdInterest:
    """With `withheld` false, the member takes back an earlier request."""

    act: Act
    interest: str
    withheld: bool = True


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestWithheld:
    body: str


def get_declarer(declaration: Declaration) -> str:
    return declaration.person if isinstance(declaration, Interest) else declaration.declared_by


def list_public_register(tx: Transaction, body: str, day: date) -> list[Interest]:
    """Return the current members' register entries that are current on a day, or ended recently."""
    seated = set(tx.holders(body).values())
    entries = (*tx.interests(body), *tx.interests_ended(body))
    return [
        entry
        for entry in entries
        if entry.person in seated and (entry.ends_on is None or entry.ends_on >= day - PUBLIC_FOR)
    ]


def list_declarations(tx: Transaction, body: Body, skip: Collection[str] = ()) -> list[Declaration]:
    """Return the interests that the public register or minutes could show, newest first, apart from IDs in `skip`."""
    register = list_public_register(tx, body.id, day_in(tx.terms(body.terms), tx.now()))
    declarations: dict[str, Declaration] = {entry.id: entry for entry in register if entry.kind != NOTHING}
    occasions: list[Conflict | ItemConflict] = [*tx.conflicts_of(body.id), *tx.item_conflicts_of(body.id)]
    by_id = {entry.id: entry for entry in occasions}
    for entry in occasions:
        first = by_id.get(entry.interest or entry.id, entry)
        if first.id not in skip and first.id not in declarations and not _is_confidential(tx, entry):
            declarations[first.id] = first
    included = (entry for entry in declarations.values() if entry.id not in skip)
    return sorted(included, key=lambda entry: entry.declared_at, reverse=True)


def _is_confidential(tx: Transaction, entry: Conflict | ItemConflict) -> bool:
    occasion = tx.decision(entry.decision) if isinstance(entry, Conflict) else tx.item(entry.item)
    return occasion is None or occasion.confidential is not None


def list_unnotified(tx: Transaction, body: Body) -> list[Declaration]:
    """Return the interests whose members have still to be sent a notice. There are none while publishing is off."""
    if not body.public:
        return []
    disclosures = tx.all(Disclosure, body=body.id)
    notified = set(_map_notices(disclosures))
    latest = {entry.interest: entry.kind for entry in disclosures if entry.kind in CHOICES}
    withheld = {interest for interest, kind in latest.items() if kind is DisclosureKind.WITHHELD}
    return list_declarations(tx, body, notified | withheld)


def send_notices(tx: Transaction, command: BodyRequest) -> int:
    """Send one notice to each person with an interest that is to be published, and return how many were sent."""
    body = tx.lock_body(command.body)
    return 0 if body is None else _queue_notices(tx, body, ())


def announce_publishing(tx: Transaction, body: Body) -> None:
    """Tell the channel and every member that publishing has started."""
    if body.channel:
        data = {"body": body.id, "body_name": body.name, "by": tx.act.person}
        tx.post("publishing-started", body=body.id, to=body.channel, key=make_key("publishing", tx.new_id()), data=data)
    everyone = tuple(members(tx, body))
    _queue_notices(tx, body, told_alone(everyone) or select_outside(tx, everyone))


def _queue_notices(tx: Transaction, body: Body, everyone: Collection[str]) -> int:
    by_person: dict[str, list[Declaration]] = {person: [] for person in everyone}
    for declaration in list_unnotified(tx, body):
        by_person.setdefault(get_declarer(declaration), []).append(declaration)
    data = {"body": body.id, "body_name": body.name}
    for person, declarations in by_person.items():
        key = make_key("publication-notice", tx.new_id(), person)
        for declaration in declarations:
            record_disclosure(tx, body.id, declaration.id, DisclosureKind.NOTIFIED, key)
        tx.post("publication-notice", body=body.id, to=person, key=key, data={**data, "count": len(declarations)})
    return len(by_person)


def load_own_interests(tx: Transaction, query: BodyRequest) -> OwnInterests | None:
    """Return the reader's interests that may be published. None if the body does not exist or they have none."""
    body = tx.body(query.body)
    if body is None:
        return None
    interests = tuple(
        PublicInterest(declaration=declaration, publication=find_publication(tx, declaration.id))
        for declaration in list_declarations(tx, body)
        if get_declarer(declaration) == query.act.person
    )
    zone = tx.terms(body.terms).time_zone
    return OwnInterests(body=body, zone=zone, now=tx.now(), interests=interests) if interests else None


def withhold_interest(tx: Transaction, command: WithholdInterest) -> InterestWithheld | Refusal:
    """Keep an interest's details off the site, or allow them again. Only the person whose interest it is may."""
    declaration = (
        tx.get(Interest, command.interest)
        or tx.get(Conflict, command.interest)
        or tx.get(ItemConflict, command.interest)
    )
    owner = tx.decision(declaration.decision) if isinstance(declaration, Conflict) else declaration
    body = tx.lock_body(owner.body) if owner is not None else None
    if declaration is None or body is None:
        return refuse_unknown("no-such-interest")
    roles = frozenset({Role.DECLARANT} if get_declarer(declaration) == command.act.person else ())
    if finding := check_role("interest-change", roles, tx.terms(body.terms)):
        return refuse_in(tx, "interest-change", finding, body=body.id)
    before = find_publication(tx, declaration.id)
    if before.is_withheld != command.withheld:
        kind = DisclosureKind.WITHHELD if command.withheld else DisclosureKind.ALLOWED
        record_disclosure(tx, body.id, declaration.id, kind)
        if before.is_public(tx.now()):
            _ask_to_republish(tx, body)
    return InterestWithheld(body=body.id)


def _ask_to_republish(tx: Transaction, body: Body) -> None:
    """Ask the secretariat or Chair to republish. The site is static, so withheld details stay on it until then."""
    data = {"body_name": body.name, "key": body.key, "person": tx.act.person}
    for person in tx.officers(body.id, SECRETARIAT) or list_acting_chairs(tx, body):
        key = make_key("details-withheld", tx.new_id(), person)
        tx.post("details-withheld", body=body.id, to=person, key=key, data=data)
