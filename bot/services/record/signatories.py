"""Who names the authorised signatories: those in charge of the body whose office it is, and nobody themselves."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.common.permissions import check_role, not_met
from bot.services.people.places import in_charge, roles_in
from bot.services.people.seats import signing_office
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.facts.findings import Fact, Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Decision, Draft
    from storage.transaction import Transaction

_MAY_BE_SIGNED = frozenset({Waiting.SIGNATURE, Waiting.CASTING_VOTE, Waiting.RULING, Waiting.MEMBER})


@dataclass(frozen=True, slots=True, kw_only=True)
class Naming:
    """`body`: the name of the body that names the signatories; `people`: those there who may do so now."""

    body: str
    people: tuple[str, ...]

    def without(self, person: str) -> dict[str, Fact]:
        """The facts of a refusal: who may do it instead, but not for themselves."""
        return {"body": self.body, "people": tuple(one for one in self.people if one != person)}


def naming_of(tx: Transaction, body: Body, terms: Terms) -> Naming:
    """Who may name a signatory now: not whoever opened a decision that is still to be signed."""
    home = _above(tx, terms) or body
    openers = {decision.opened_by for decision in to_be_signed(tx, body)}
    return Naming(body=home.name, people=tuple(sorted(_in_charge(tx, home) - openers)))


def bar_to_naming(tx: Transaction, body: Body, terms: Terms, *, by: str, person: str) -> Finding | None:
    """Why somebody does not name this person a signatory.

    `person` "": why they do not record that one leaves, which those in charge of either body may.
    """
    entitled = by in _in_charge(tx, _above(tx, terms) or body)
    bar = check_role("appointment", roles_in(tx, body.id, terms, by), terms)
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
    """Why a body does not begin with the signatories whom somebody has put into its draft."""
    people = draft.officers.get(signing_office(terms))
    if terms.signature is None or not people:
        return None
    above = _above(tx, terms)
    if above is not None and draft.started_by not in _in_charge(tx, above):
        naming = Naming(body=above.name, people=tuple(sorted(_in_charge(tx, above))))
        return not_met(terms, "signatory-named-elsewhere", "signature", **naming.without(""))
    if draft.started_by in people:  # type: ignore[operator]  # a list of people
        return not_met(terms, "own-signatory", "signature", body=draft.name, people=())
    return None


def names_for(tx: Transaction, body: Body, person: str) -> bool:
    """Whether somebody is in charge of another body that names the signatories of this one."""
    above = _above(tx, tx.terms(body.terms))
    return above is not None and above.id != body.id and person in _in_charge(tx, above)


def to_be_signed(tx: Transaction, body: Body) -> Iterator[Decision]:
    """The decisions that need a signature and are open, or closed and wait for it or for a casting vote before it.

    Also a disputed one: once objections are withdrawn it is to be signed.
    """
    for decision in tx.unsettled(body.id):
        terms = tx.terms_on(decision)
        if terms.signature is None or not terms.classes[decision.judged_as].needs_signature:
            continue
        waits = decision.outcome is not None and not decision.outcome.waiting_for.isdisjoint(_MAY_BE_SIGNED)
        outcome = outcome_now(tx, load_facts(tx, decision)) if waits else None
        still = outcome is not None and not outcome.waiting_for.isdisjoint(_MAY_BE_SIGNED)
        if decision.state is DecisionState.OPEN or still:
            yield decision


def naming_body(tx: Transaction, body: Body, terms: Terms) -> Body:
    """The body whose people name the signatories of this one: another, or itself."""
    return _above(tx, terms) or body


def _above(tx: Transaction, terms: Terms) -> Body | None:
    """The other body to which the office belongs, where it is known in this workspace."""
    return tx.body_by_key(terms.signature.of_body) if terms.signature else None


def _in_charge(tx: Transaction, body: Body) -> frozenset[str]:
    return frozenset().union(*in_charge(tx, body.id, tx.terms(body.terms)))
