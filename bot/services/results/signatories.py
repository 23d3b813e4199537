"""Check who may name authorised signatories: the officers of the responsible body, but never themselves."""

from collections.abc import Iterator
from dataclasses import dataclass

from bot.rules.facts.findings import OPEN_QUESTIONS, Fact, Finding, Waiting
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import check_role, not_met
from bot.services.participants.body_roles import get_officer_roles, in_charge
from bot.services.participants.parents import find_draft_parent, parent_here
from bot.services.participants.seats import signing_office
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from storage.facts import Body, Decision, DecisionState, Draft
from storage.transaction import Transaction

_MAY_BE_SIGNED = OPEN_QUESTIONS | {Waiting.SIGNATURE}


@dataclass(frozen=True, slots=True, kw_only=True)
class Naming:
    """Who names the signatories. `body` is the responsible body's name, and `people` those who may do so now."""

    body: str
    people: tuple[str, ...]

    def without(self, person: str) -> dict[str, Fact]:
        """Return the facts for a refusal: the responsible body, and who other than `person` may name a signatory."""
        return {"body": self.body, "people": tuple(officer for officer in self.people if officer != person)}


def naming_of(tx: Transaction, body: Body, terms: Terms) -> Naming:
    """Return who may name a signatory now, excluding anyone who opened a decision that is still to be signed."""
    home = naming_body(tx, body, terms)
    openers = {decision.opened_by for decision in to_be_signed(tx, body)}
    return Naming(body=home.name, people=tuple(sorted(_find_officers(tx, home) - openers)))


def bar_to_naming(tx: Transaction, body: Body, terms: Terms, *, by: str, person: str) -> Finding | None:
    """Return why `by` may not name `person` as a signatory, or None if they may.

    An empty `person` checks the right to record that a signatory leaves. Officers of `body` have that right, and so do
    officers of the body that the terms say the signatories belong to.
    """
    entitled = by in _find_officers(tx, naming_body(tx, body, terms))
    bar = check_role("appointment", get_officer_roles(tx, body.id, terms, by), terms)
    if (bar is not None and not entitled) or not person:
        return None if entitled else bar
    naming = naming_of(tx, body, terms)
    if not entitled:
        return not_met(terms, "signatory-named-elsewhere", "signature", **naming.without(person))
    if by == person:
        return not_met(terms, "own-signatory", "signature", **naming.without(person))
    if by not in naming.people:
        return not_met(terms, "opener-names-signatory", "signature", **naming.without(person))
    return None


def bar_in_draft(tx: Transaction, draft: Draft, terms: Terms) -> Finding | None:
    """Return why the author of a draft may not name the signatories in it, or None if they may."""
    people = draft.officers.get(signing_office(terms))
    if terms.signature is None or not people:
        return None
    above = _find_owner(tx, terms, find_draft_parent(tx, draft, terms))
    if above is not None and draft.started_by not in _find_officers(tx, above):
        naming = Naming(body=above.name, people=tuple(sorted(_find_officers(tx, above))))
        return not_met(terms, "signatory-named-elsewhere", "signature", **naming.without(""))
    if draft.started_by in people:  # type: ignore[operator]  # a list of people
        return not_met(terms, "own-signatory", "signature", body=draft.name, people=())
    return None


def names_for(tx: Transaction, body: Body, person: str) -> bool:
    """Return whether a person is an officer of another body that names this body's signatories."""
    above = naming_body(tx, body, tx.terms(body.terms))
    return above.id != body.id and person in _find_officers(tx, above)


def to_be_signed(tx: Transaction, body: Body) -> Iterator[Decision]:
    """Yield the decisions that need a signature and are open, or await it or an earlier step such as a ruling.

    Disputed decisions are included, because they must be signed if the objections are withdrawn.
    """
    for decision in tx.unsettled(body.id):
        terms = tx.terms_on(decision)
        if terms.signature is None or decision.rescinds or not terms.classes[decision.judged_as].needs_signature:
            continue
        waits = decision.outcome is not None and not decision.outcome.waiting_for.isdisjoint(_MAY_BE_SIGNED)
        outcome = outcome_now(tx, load_facts(tx, decision)) if waits else None
        still = outcome is not None and not outcome.waiting_for.isdisjoint(_MAY_BE_SIGNED)
        if decision.state is DecisionState.OPEN or still:
            yield decision


def naming_body(tx: Transaction, body: Body, terms: Terms) -> Body:
    """Return the body whose officers name this body's signatories, which may be the body itself."""
    return (_find_owner(tx, terms, parent_here(tx, body)) if terms.signature else None) or body


def _find_owner(tx: Transaction, terms: Terms, parent: Body | None) -> Body | None:
    """Return the other body in this workspace that the signatories belong to, if there is one.

    A model's short names for its own committee and for the parent may belong to unrelated committees here.
    """
    if terms.signature is None or terms.signature.of_body == terms.id:
        return None
    return parent if terms.signature.of_body == terms.parent else tx.body_by_key(terms.signature.of_body)


def _find_officers(tx: Transaction, body: Body) -> frozenset[str]:
    return frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))
