"""Ask "Who must not read this?" about confidential business: who can be chosen, and whether an answer is allowed.

It is for people who have no part in the vote. `bot.services.participants.confidentiality` applies the answer.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.checks.fields import entry_error
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Shown
from bot.services.participants.body_roles import get_officer_roles, list_needed_offices
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden, list_kept_from
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import list_current_deputies
from bot.services.participants.seats import signing_office
from bot.services.participants.viewers import can_see_in_body, get_viewer_roles
from storage.facts import Act, AgendaItem, Decision, DecisionState, OfferState
from storage.transaction import Transaction

KEPT_FROM = "kept_from"
"""The name of the question's field, on every form."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptOutChoices:
    """The question is not asked if it has no one to offer."""

    names: Mapping[str, str] = field(default_factory=dict)
    """By person ID."""
    chosen: tuple[str, ...] = ()
    fixed: tuple[str, ...] = ()
    """The names of those who stay out whatever the answer."""
    only_signatory: str = ""
    """The name of a secretary who is not offered, because no one else could sign."""


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptOutChange:
    """An answer about business that is already stored. It leaves alone anyone whom someone else chose meanwhile."""

    added: tuple[str, ...] = ()
    removed: tuple[str, ...] = ()


NO_CHANGE = KeptOutChange()


@dataclass(frozen=True, slots=True, kw_only=True)
class KeptOutQuery:
    """`about` is the ID of an item or a decision, or for new business, of its meeting or committee."""

    act: Act
    about: str


def read_kept_out_choices(tx: Transaction, query: KeptOutQuery) -> KeptOutChoices:
    """Return the question as this user may answer it."""
    business = tx.item(query.about) or tx.decision(query.about)
    subject = business or tx.meeting(query.about)
    body, person = subject.body if subject else query.about, query.act.person
    if tx.body(body) is None or not can_see_in_body(tx, Shown.PEOPLE, body, person):
        return KeptOutChoices()
    if business is not None and not _can_choose(tx, business, person):
        return KeptOutChoices()
    kept = list_kept_from(tx, business) if business else set()
    choices = _name_choices(tx, list_offered(tx, body, business), kept, is_fixed=not _is_officer(tx, body, person))
    return replace(choices, only_signatory=_name_only_signatory(tx, body, kept))


def offer_for_new(tx: Transaction, body: str, follows: Decision | None = None) -> KeptOutChoices:
    """Return the question for new business. It stays kept from anyone whom the decision that it `follows` is."""
    is_known = follows is not None and follows.confidential is not None and can_read_decision(tx, follows)
    kept = list_kept_from(tx, follows) if follows and is_known else set()
    choices = _name_choices(tx, list_offered(tx, body), kept, is_fixed=True)
    return replace(choices, only_signatory=_name_only_signatory(tx, body, kept))


def _name_only_signatory(tx: Transaction, body: str, kept: Collection[str]) -> str:
    """Return "" unless the only signatory is a secretary, whom a second signatory would let the form offer."""
    signatories = _list_signatories(tx, body)
    if len(signatories) != 1 or (person := signatories[0]) not in tx.officers(body, SECRETARIAT):
        return ""
    if person in (*kept, *tx.holders(body).values(), *list_current_deputies(tx, body)):
        return ""
    known = tx.people(signatories).get(person)
    return known.name if known else ""


def _name_choices(tx: Transaction, offered: Sequence[str], kept: Collection[str], *, is_fixed: bool) -> KeptOutChoices:
    people = tx.people(offered)
    names = {person: people[person].name for person in offered if person in people}
    chosen = tuple(person for person in names if person in kept)
    if not is_fixed:
        return KeptOutChoices(names=names, chosen=chosen)
    others = {person: name for person, name in names.items() if person not in chosen}
    return KeptOutChoices(names=others, fixed=tuple(names[person] for person in chosen))


def can_change_kept_out(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a decision's own form is worth offering. A motion's list is changed on its item."""
    is_own = decision.confidential is not None and decision.channel is not Channel.MEETING
    return is_own and _can_choose(tx, decision, person) and bool(list_offered(tx, decision.body, decision))


def list_offered(tx: Transaction, body: str, business: AgendaItem | Decision | None = None) -> list[str]:
    """Return who could read the business without having a part in its vote, and who is kept from it already."""
    signatories = _list_signatories(tx, body)
    kept = list_kept_from(tx, business) if business else set()
    people = [*tx.officers(body, SECRETARIAT), *signatories]
    if business is not None:
        author = business.proposed_by if isinstance(business, AgendaItem) else business.opened_by
        people += [author] if get_viewer_roles(tx, body, author) else []
    barred = {*list_current_deputies(tx, body), *_list_named_deputies(tx, body)}
    barred.update(signatories if len(signatories) == 1 else ())
    offered = [*(person for person in people if person not in barred), *sorted(kept)]
    members = set(tx.holders(body).values())
    return [person for person in dict.fromkeys(offered) if person not in members]


def check_kept_from(tx: Transaction, body: str, people: Collection[str], reason: str | None) -> Finding | None:
    """Return why new business, which is confidential for `reason`, can't be kept from these people. Otherwise None."""
    return _check_choice(tx, body, people, reason, None) if people else None


def check_kept_out_change(
    tx: Transaction, business: AgendaItem | Decision, change: KeptOutChange, reason: str | None
) -> Finding | None:
    """Return why the acting user can't change the list, or None. `reason` is the one that the business will have."""
    kept, person = list_kept_from(tx, business), tx.act.person
    added, removed = set(change.added) - kept, kept.intersection(change.removed)
    if not (added or removed):
        return None
    if not _can_choose(tx, business, person) or (removed and not _is_officer(tx, business.body, person)):
        return entry_error("kept-from-by-officer")
    return _check_choice(tx, business.body, added, reason, business, staying=kept - removed) if added else None


def _check_choice(
    tx: Transaction,
    body: str,
    people: Collection[str],
    reason: str | None,
    business: AgendaItem | Decision | None,
    *,
    staying: Collection[str] = (),
) -> Finding | None:
    if not reason:
        return entry_error("kept-from-public")
    signatories = set(_list_signatories(tx, body))
    if not signatories.isdisjoint(people) and signatories <= {*people, *staying}:
        return entry_error("kept-from-signatory")
    return None if set(list_offered(tx, body, business)).issuperset(people) else entry_error("kept-from-voter")


def _can_choose(tx: Transaction, business: AgendaItem | Decision, person: str) -> bool:
    """The person who makes business confidential gives the first answer. After that, only an officer does."""
    if business.confidential is not None and not _is_officer(tx, business.body, person):
        return False
    if isinstance(business, AgendaItem):
        return not is_item_hidden(tx, business.id, person)
    return can_read_decision(tx, business, person)


def _is_officer(tx: Transaction, body: str, person: str) -> bool:
    stored = tx.body(body)
    roles = get_officer_roles(tx, body, tx.terms(stored.terms), person) if stored else frozenset()
    return not roles.isdisjoint({Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT})


def _list_signatories(tx: Transaction, body: str) -> tuple[str, ...]:
    """Return no one if the rules need no signature."""
    stored = tx.body(body)
    terms = tx.terms(stored.terms) if stored else None
    if terms is None or signing_office(terms) not in list_needed_offices(terms):
        return ()
    return tx.officers(body, signing_office(terms))


def _list_named_deputies(tx: Transaction, body: str) -> set[str]:
    """Return the deputies for single votes that are still open."""
    votes = (vote for vote in tx.unsettled(body) if vote.state is DecisionState.OPEN)
    return {
        row.person for vote in votes for row in tx.nominations(decision=vote.id) if row.state is OfferState.ACCEPTED
    }
